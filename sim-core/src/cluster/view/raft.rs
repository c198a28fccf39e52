//! The Raft cluster as each of its managers sees it.
use super::View;
use crate::manager::{Manager, raft_role};
use crate::model::{HostId, RaftRole};
use crate::protocol::MemberList;
use crate::raft::RaftId;

/// The number of log entries to show.
const TAIL: u64 = 4;

/// A manager as a member of the Raft cluster, from its own point of view.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RaftMember {
    /// Its host.
    pub host: HostId,
    /// Its Raft role.
    pub role: RaftRole,
    /// Its current term.
    pub term: u64,
    /// The candidate that it voted for in this term.
    pub vote: Option<HostId>,
    /// The leader that it follows.
    pub leader: Option<HostId>,
    /// The index of the last entry that it knows to be committed.
    pub commit: u64,
    /// The index of the last entry that it has applied.
    pub applied: u64,
    /// The index of the last entry in its newest snapshot.
    pub snapshot: u64,
    /// The index of the first entry in its log.
    pub log_first: u64,
    /// Term and index of its last entries, oldest first.
    pub log_tail: Vec<(u64, u64)>,
    /// The voters, in the order in which they joined.
    pub voters: Vec<HostId>,
}

impl View<'_> {
    /// All running managers, in host order.
    #[must_use]
    pub fn raft_members(&self) -> Vec<RaftMember> {
        self.cluster.managers().map(|(host, manager)| member(host, manager)).collect()
    }

    /// The members with their status, as the leader sees them. `None` without a leader.
    pub(crate) fn members_of_leader(&self) -> Option<MemberList> {
        Some(self.leading_manager()?.member_list())
    }
}

fn member(host: HostId, manager: &Manager) -> RaftMember {
    let raft = manager.raft();
    let host_of = |id: RaftId| manager.host_of(id);
    RaftMember {
        host,
        role: raft_role(raft.role()),
        term: raft.term().0,
        vote: raft.vote().and_then(host_of),
        leader: raft.leader().and_then(host_of),
        commit: raft.commit_index(),
        applied: raft.applied_index(),
        snapshot: raft.snapshot_index(),
        log_first: raft.first_index(),
        log_tail: raft.log_tail(TAIL).map(|entry| (entry.term.0, entry.index)).collect(),
        voters: raft.members().ids().filter_map(host_of).collect(),
    }
}
