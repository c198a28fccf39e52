//! The voters, their majority, and the effect of a configuration change (spec control-plane 2.11).

use super::{ConfChange, EntryPayload, Progress, Raft, RaftId, Role};
use crate::kernel::{SortedMap, StateDigest};

/// The members of the configuration. All of them vote, and a leader tracks the progress of each.
#[derive(Clone, Debug, Default, PartialEq, Eq, StateDigest)]
pub(crate) struct Members(SortedMap<RaftId, Progress>);

impl Members {
    /// The members of a snapshot or of a new cluster.
    pub(super) fn of(ids: impl IntoIterator<Item = RaftId>, last_index: u64, max_inflight: usize) -> Self {
        let mut members = Members::default();
        ids.into_iter().for_each(|id| members.add(id, last_index, max_inflight));
        members
    }

    /// Adds a voter, unless it exists. The leader probes it at the last entry and considers it active, so that it
    /// does not fail the next quorum check.
    fn add(&mut self, id: RaftId, last_index: u64, max_inflight: usize) {
        self.0.entry(id).or_insert_with(|| {
            let mut progress = Progress::new(last_index.max(1), max_inflight);
            progress.recent_active = true;
            progress
        });
    }

    fn remove(&mut self, id: RaftId) {
        self.0.remove(&id);
    }

    pub(crate) fn contains(&self, id: RaftId) -> bool {
        self.0.contains_key(&id)
    }

    /// The members' ids, ascending.
    pub(crate) fn ids(&self) -> impl ExactSizeIterator<Item = RaftId> + '_ {
        self.0.keys().copied()
    }

    /// The members with their progress, which only a leader keeps up to date, in ascending order of ids.
    #[cfg(test)]
    pub(crate) fn iter(&self) -> impl ExactSizeIterator<Item = (RaftId, &Progress)> {
        self.0.iter().map(|(id, progress)| (*id, progress))
    }

    pub(super) fn iter_mut(&mut self) -> impl Iterator<Item = (RaftId, &mut Progress)> {
        self.0.iter_mut().map(|(id, progress)| (*id, progress))
    }

    pub(crate) fn progress(&self, id: RaftId) -> Option<&Progress> {
        self.0.get(&id)
    }

    pub(super) fn progress_mut(&mut self, id: RaftId) -> Option<&mut Progress> {
        self.0.get_mut(&id)
    }

    pub(crate) fn len(&self) -> usize {
        self.0.len()
    }

    /// The smallest majority.
    pub(crate) fn quorum(&self) -> usize {
        self.len() / 2 + 1
    }

    /// The highest index that a majority has stored.
    pub(super) fn quorum_index(&self) -> u64 {
        let stored = || self.0.values().map(|progress| progress.matched);
        let is_with_majority =
            |index: &u64| stored().filter(|matched| matched >= index).count() >= self.quorum();
        stored().filter(is_with_majority).max().unwrap_or(0)
    }

    /// Whether a majority has answered since the last check.
    pub(super) fn quorum_active(&self) -> bool {
        self.0.values().filter(|progress| progress.recent_active).count() >= self.quorum()
    }
}

impl<P: EntryPayload> Raft<P> {
    /// Applies a committed configuration change, which determines the voters from now on. The driver calls this for
    /// every change that it accepts, before it advances past the entry.
    ///
    /// # Panics
    /// If no voter would be left.
    pub(crate) fn apply_conf_change(&mut self, change: &ConfChange<P::Member>) {
        match change {
            ConfChange::AddNode { id, .. } => {
                self.members.add(*id, self.log.last_index(), self.config.max_inflight);
            }
            ConfChange::RemoveNode { id } => self.members.remove(*id),
            ConfChange::UpdateNode { .. } => {}
        }
        assert!(self.members.len() > 0, "the last voter {} cannot be removed", self.id);
        self.adapt_to_members();
    }

    /// A leader that is still a member acts on the new configuration at once: the change may complete a majority, and
    /// a new member does not have to wait for the next heartbeat. A leader that has removed itself continues to lead
    /// without being counted, until its process stops (spec control-plane 2.11).
    fn adapt_to_members(&mut self) {
        if self.role != Role::Leader || !self.members.contains(self.id) {
            return;
        }
        if self.advance_commit() {
            self.broadcast_append();
        } else {
            self.for_each_peer(|raft, peer| _ = raft.send_entries(peer));
        }
        if self.transferee.is_some_and(|transferee| !self.members.contains(transferee)) {
            self.transferee = None;
        }
    }

    /// Acts for each other member, in ascending order, in which every broadcast goes out.
    pub(super) fn for_each_peer(&mut self, mut act: impl FnMut(&mut Self, RaftId)) {
        let mut last = None;
        let next = |raft: &Self, last| raft.members.ids().find(|id| Some(*id) > last && *id != raft.id);
        while let Some(peer) = next(self, last) {
            act(self, peer);
            last = Some(peer);
        }
    }
}
