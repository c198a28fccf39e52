//! The disk of one manager, as far as Raft uses it (spec control-plane 3.1, 5.6).

use super::entries::EntryList;
use super::{ConfChange, Entry, EntryData, EntryId, EntryPayload, HardState, Persist, RaftId, Snapshot};
use crate::kernel::{SortedSet, StateDigest};

/// The durable state of a member. A new one stands for an empty directory, also after the loss of a disk.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct Disk<P: EntryPayload> {
    pub(super) hard_state: HardState,
    pub(super) snapshot: Option<Snapshot<P>>,
    pub(super) entries: EntryList<P>,
}

impl<P: EntryPayload> Disk<P> {
    /// The disk of a manager that has never been in a cluster.
    pub(crate) fn empty() -> Self {
        Disk {
            hard_state: HardState::default(),
            snapshot: None,
            entries: EntryList::following(EntryId::START),
        }
    }

    /// The disk of a member that has only this snapshot and this vote.
    pub(crate) fn from_snapshot(snapshot: Snapshot<P>, vote: Option<RaftId>) -> Self {
        let hard_state = HardState { term: snapshot.last.term, vote, commit: snapshot.last.index };
        let entries = EntryList::following(snapshot.last);
        Disk { hard_state, snapshot: Some(snapshot), entries }
    }

    /// Whether nothing was ever written. A manager then bootstraps or joins instead of restarting.
    #[cfg(test)]
    pub(crate) fn is_empty(&self) -> bool {
        let Disk { hard_state, snapshot, entries } = self;
        *hard_state == HardState::default() && snapshot.is_none() && entries.last() == EntryId::START
    }

    /// The newest snapshot, whose data a restarting manager loads before entries are applied again.
    pub(crate) fn snapshot(&self) -> Option<&Snapshot<P>> {
        self.snapshot.as_ref()
    }

    /// The last entry on it.
    pub(crate) fn last(&self) -> EntryId {
        self.entries.last()
    }

    /// The durable term, vote and commit index.
    pub(crate) fn hard_state(&self) -> HardState {
        self.hard_state
    }

    /// Writes the durable part of a Ready. After a crash, either all of it is there or nothing.
    pub(crate) fn write(&mut self, persist: &Persist<P>) {
        if let Some(snapshot) = &persist.snapshot {
            self.entries = EntryList::following(snapshot.last);
            self.snapshot = Some(snapshot.clone());
        }
        if let Some(first) = persist.entries.first() {
            self.entries.truncate(first.id.index);
            persist.entries.iter().for_each(|entry| self.entries.push(entry.clone()));
        }
        if let Some(hard_state) = persist.hard_state {
            self.hard_state = hard_state;
        }
    }

    /// Writes a snapshot of the member's own applied state. The entries that it covers are never read again: a
    /// restarted member has none before its snapshot, although it kept some in memory for slow followers.
    pub(crate) fn save_snapshot(&mut self, snapshot: &Snapshot<P>) {
        if self.snapshot.as_ref().is_some_and(|newest| newest.last.index >= snapshot.last.index) {
            return;
        }
        self.entries.compact(snapshot.last.index);
        self.snapshot = Some(snapshot.clone());
    }

    /// Loses the commit index, which no real disk does: a defect for tests.
    pub(crate) fn forget_commit(&mut self) {
        self.hard_state.commit = self.entries.base().index;
    }

    /// Rewrites the log so that this member is the only one (spec control-plane 5.6). Uncommitted entries are dropped. Changes that
    /// remove all others, and one that adds the member if the others had removed it, count as committed. Returns the
    /// removed members. The member campaigns once it has applied the changes.
    pub(crate) fn force_new_cluster(&mut self, own_id: RaftId, member: P::Member) -> Vec<RaftId> {
        let HardState { term, commit, .. } = self.hard_state;
        self.entries.truncate(commit + 1);
        let mut others = self.committed_members();
        let changes =
            if others.remove(&own_id) { None } else { Some(ConfChange::AddNode { id: own_id, member }) };
        let removals = others.iter().map(|id| ConfChange::RemoveNode { id: *id });
        // This member is added first, because the last voter cannot be removed.
        for change in changes.into_iter().chain(removals) {
            let id = EntryId { term, index: self.entries.last().index + 1 };
            self.entries.push(Entry { id, data: EntryData::ConfChange(change) });
        }
        self.hard_state.commit = self.entries.last().index;
        others.into_iter().collect()
    }

    fn committed_members(&self) -> SortedSet<RaftId> {
        let mut members: SortedSet<RaftId> =
            self.snapshot.iter().flat_map(|snapshot| snapshot.voters.iter().copied()).collect();
        for entry in self.entries.starting_at(self.entries.first_index()) {
            match &entry.data {
                EntryData::ConfChange(ConfChange::AddNode { id, .. }) => drop(members.insert(*id)),
                EntryData::ConfChange(ConfChange::RemoveNode { id }) => drop(members.remove(id)),
                EntryData::ConfChange(ConfChange::UpdateNode { .. })
                | EntryData::Empty
                | EntryData::Normal(_) => {}
            }
        }
        members
    }
}
