//! Drives Raft: writes to the disk, sends and applies, in the order of spec control-plane 2.12.
use std::sync::Arc;

use super::transport::Handover;
use super::{Manager, raft_role};
use crate::model::{Defect, Fact, FactId, LogOnFullDisk, RaftRole};
use crate::protocol::{Effects, ManagerSnapshot, ManagerTimer, StoreEntry, Timer};
use crate::raft::{Body, Entry, EntryData, Ready, Role, SoftState};
use crate::store::ChangeSet;

impl Manager {
    /// Handles everything that Raft hands out, until it has nothing more or must wait for the disk or for a
    /// removed peer.
    pub(super) fn pump(&mut self, effects: &mut Effects) {
        self.release_reads(effects);
        self.take_requests(effects);
        if !self.is_held_up() && std::mem::take(&mut self.tick_waits) {
            self.tick_raft(effects);
        }
        while !self.is_held_up() {
            self.propose_next(effects);
            let Some(ready) = self.raft.ready() else { return };
            if ready.persist.must_sync {
                self.persisting = Some(ready);
                effects.set_timer(
                    Timer::Manager(ManagerTimer::Persisted),
                    effects.now() + self.resources.write_time(),
                );
            } else {
                self.perform(ready, effects);
            }
        }
    }

    /// Continues after a write to the disk, unless it has failed.
    pub(super) fn persisted(&mut self, effects: &mut Effects) {
        if let Some(full) = effects.infrastructure.full_disk(self.host)
            && full.log != LogOnFullDisk::Spared
        {
            self.failed_write = Some(full);
            return;
        }
        let ready = self.persisting.take().expect("a write was under way");
        self.perform(ready, effects);
    }

    /// True while the thread that drives Raft is blocked.
    pub(super) fn is_held_up(&self) -> bool {
        self.persisting.is_some() || self.transport.is_draining()
    }

    fn perform(&mut self, ready: Ready<StoreEntry>, effects: &mut Effects) {
        let cause = effects.cause();
        self.disk.write(&ready.persist);
        effects.because(cause, |effects| self.break_wedge(ready.soft_state, effects));
        for message in ready.messages {
            let hands_over = matches!(message.body, Body::TimeoutNow);
            let cause = self.transfer_cause.filter(|_| hands_over).unwrap_or(cause);
            effects.because(cause, |effects| {
                if !self.members.contains_key(&message.to) {
                    self.send_to_unknown(message, effects);
                } else if let Handover::Unreachable(reports) = self.transport.send(message, effects) {
                    self.report(reports);
                }
            });
        }
        if let Some(snapshot) = &ready.persist.snapshot {
            self.restore(&snapshot.data);
            self.connect_members(effects);
        }
        self.record_role(ready.soft_state, effects);
        let changes_members = |entry: &&Entry<_>| matches!(entry.data, EntryData::ConfChange(_));
        let applied: Vec<u64> =
            ready.committed.iter().filter(changes_members).map(|entry| entry.id.index).collect();
        for entry in ready.committed {
            self.apply(entry.id.index, entry.data, effects);
        }
        self.raft.advance();
        self.maybe_snapshot();
        self.campaign_if_alone();
        self.maybe_lead(effects);
        for index in applied {
            self.membership_applied(index, effects);
        }
    }

    /// A sole member campaigns without waiting for the election timeout (spec control-plane 3.1). The process
    /// checks this only once, after it has applied the first batch from its disk. If more entries follow, the
    /// batch may still contain members that were removed later, or Raft may refuse to campaign. Then the
    /// election timeout applies as usual.
    pub(super) fn campaign_if_alone(&mut self) {
        if self.sole_member_checked || self.members.is_empty() {
            return;
        }
        self.sole_member_checked = true;
        if self.raft.is_sole_voter() && self.raft.role() == Role::Follower {
            self.raft.campaign();
        }
    }

    /// Records a change of role or leader, and every further candidacy.
    fn record_role(&mut self, soft_state: Option<SoftState>, effects: &mut Effects) {
        let term = self.raft.term();
        let again = self.raft.role() == Role::Candidate && self.recorded_candidacy < term;
        let Some(soft_state) = soft_state.or(again.then(|| self.raft.soft_state())) else { return };
        let cause = self.role_causes.of_change.take().unwrap_or(effects.cause());
        if soft_state.role == Role::Candidate {
            self.recorded_candidacy = term;
        }
        let role = raft_role(soft_state.role);
        let (host, leader) = (self.host, self.leader_host());
        if let Some(leader) = leader {
            effects.outages.follows(host, leader);
        }
        effects.set_cause(cause);
        if self.resources.sabotage.is(Defect::InventCause) {
            effects.set_cause(FactId(u64::MAX));
        }
        let fact = effects.fact(Fact::RaftRole { host, role, term: term.0, leader });
        effects.set_cause(fact);
        self.role_causes.recorded = Some(fact);
        self.role_causes.leaderless =
            if leader.is_some() { None } else { self.role_causes.leaderless.or(Some(fact)) };
        if role != RaftRole::Leader {
            self.stop_leading(effects);
        }
    }

    fn apply(&mut self, index: u64, data: EntryData<StoreEntry>, effects: &mut Effects) {
        match data {
            EntryData::Empty => {}
            EntryData::Normal(StoreEntry(changes)) => self.apply_changes(index, &changes, effects),
            EntryData::ConfChange(change) => self.apply_conf_change(index, &change, effects),
        }
    }

    fn apply_changes(&mut self, index: u64, changes: &Arc<ChangeSet>, effects: &mut Effects) {
        let skips =
            self.resources.sabotage.is(Defect::SkipChanges) && !self.leads() && index.is_multiple_of(32);
        if !skips {
            self.store.apply(changes);
        }
        let mut causes = effects.record_commit(self.resources.log_id, index, changes);
        if self.resources.sabotage.is(Defect::ForgetCause) {
            causes.fill(FactId::START);
        }
        self.publish_applied(index, changes, causes, effects);
    }

    /// Takes a snapshot if enough entries were applied since the last one (spec control-plane 3.7).
    fn maybe_snapshot(&mut self) {
        let raft_config = self.store.cluster().map(|cluster| cluster.spec.raft).unwrap_or_default();
        let since = self.raft.applied_index().saturating_sub(self.raft.snapshot_index());
        if raft_config.snapshot_interval == 0 || since < raft_config.snapshot_interval {
            return;
        }
        let data = ManagerSnapshot {
            store: Arc::new(self.store.clone()),
            members: self.members.clone(),
            removed: self.removed.clone(),
        };
        if let Some(snapshot) = self.raft.snapshot_of(data) {
            self.disk.save_snapshot(&snapshot);
            self.raft.snapshot_saved(snapshot, raft_config.log_entries_for_slow_followers);
        }
    }
}
