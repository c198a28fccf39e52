//! Remembers which backends nodes have lost, and why. This explains requests that find no backend.
//!
//! Each node has its own record: one node may receive the end of a task by gossip while another has not, one may
//! suspect a peer that others still reach, and a host-mode port closes with its container. Backends that have been
//! added since are the business of the load balancers, and missing news that of [`super::knowledge`].
use std::sync::Arc;

use crate::kernel::{SortedMap, StateDigest};
use crate::model::setup::{Origin, Traffic as Plan};
use crate::model::{FactId, HostId, TaskId, TransportProtocol};

/// A way for requests to reach the backends of a service.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum BackendPath {
    /// Through a published port.
    Port(TransportProtocol, u16),
    /// Through the names of the service on its networks.
    Names(Arc<str>),
}

impl BackendPath {
    /// The path that the requests of a source take.
    pub(super) fn of(plan: &Plan) -> Self {
        match plan.origin {
            Origin::Outside { .. } => BackendPath::Port(plan.protocol, plan.port),
            Origin::Tasks { .. } | Origin::Calls { .. } => BackendPath::Names(plan.service.as_str().into()),
        }
    }
}

/// The loss of a backend: a node has removed it, or sends it no new connections.
#[derive(Clone, Copy, Debug)]
pub(super) struct Departure {
    pub(super) task: TaskId,
    pub(super) because: FactId,
}

/// The latest departures.
#[derive(Clone, Debug, Default, StateDigest)]
pub(super) struct Departures {
    #[digest(value = at_node.len())]
    at_node: SortedMap<(HostId, BackendPath), Departure>,
    /// The fact of the latest departure for each path, on whatever node.
    #[digest(value = anywhere.len())]
    anywhere: SortedMap<BackendPath, FactId>,
}

impl Departures {
    /// Records that a node has lost a backend.
    pub(super) fn at_node(&mut self, node: HostId, path: BackendPath, departure: Departure) {
        self.at_node.insert((node, path), departure);
    }

    /// Records that a backend is gone for all nodes.
    pub(super) fn anywhere(&mut self, path: BackendPath, because: FactId) {
        self.anywhere.insert(path, because);
    }

    /// The last backend that a node has lost on a path since it last lost its knowledge.
    pub(super) fn last_at(&self, node: HostId, path: &BackendPath) -> Option<Departure> {
        self.at_node.get(&(node, path.clone())).copied()
    }

    /// Why a path last lost a backend, on whatever node.
    pub(super) fn last_anywhere(&self, path: &BackendPath) -> Option<FactId> {
        self.anywhere.get(path).copied()
    }

    /// Clears the record of a node that has lost its knowledge of other nodes. Departures of its own tasks remain.
    pub(super) fn forget(&mut self, node: HostId, is_own: impl Fn(TaskId) -> bool) {
        self.at_node.retain(|(at, _), departure| *at != node || is_own(departure.task));
    }
}
