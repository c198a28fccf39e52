//! Allocates ids. The simulation does so, not a component, so that two components never assign the same one.
use super::{CallId, Component, LogId, SessionId};
use crate::model::ClusterId;
use crate::raft::RaftId;
use crate::store::Ids;

/// The next free ids.
#[derive(Clone, Debug, Default)]
pub(crate) struct IdSource {
    /// The next ids for the objects in the store.
    pub(crate) objects: Ids,
    calls: u64,
    sessions: u64,
    clusters: u32,
    raft_members: u64,
    log_ids: u32,
}

impl IdSource {
    /// The id of a new call.
    pub(crate) fn mint_call(&mut self, caller: Component) -> CallId {
        self.calls += 1;
        CallId { caller, number: self.calls }
    }

    /// The id of a new session.
    pub(crate) fn mint_session(&mut self) -> SessionId {
        self.sessions += 1;
        SessionId(self.sessions)
    }

    /// The id of a new swarm.
    pub(crate) fn mint_cluster(&mut self) -> ClusterId {
        self.clusters += 1;
        ClusterId(self.clusters - 1)
    }

    /// The id of a new member of a Raft cluster. Real ones are random numbers of 63 bits.
    pub(crate) fn mint_raft_id(&mut self) -> RaftId {
        self.raft_members += 1;
        RaftId(self.raft_members)
    }

    /// The id of a new history of a log.
    pub(crate) fn mint_log_id(&mut self) -> LogId {
        self.log_ids += 1;
        LogId(self.log_ids - 1)
    }
}
