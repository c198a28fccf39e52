//! What docker clients find when they contact the engine of a node (spec control-plane 8.6).
use super::requests::NO_MANAGER;
use super::{LOCKED, SwarmNode};
use crate::client::ClientError;
use crate::model::details::ErrorKind;
use crate::protocol::LocalState;

/// The error of an engine outside a swarm (spec control-plane 8.6), and of a worker that is asked to create an
/// overlay network.
pub(crate) const NO_SWARM: &str = "This node is not a swarm manager. Use \"docker swarm init\" or \"docker swarm join\" to connect this node to swarm and try again.";
/// The error of an engine whose manager is still starting (spec control-plane 8.6).
const STARTING: &str =
    "This node is not a swarm manager. Manager is being prepared or has trouble connecting to the cluster.";

/// The current state of the engine on the client's host.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Engine {
    /// The engine is not running.
    Down,
    /// The host is not in a swarm.
    NoSwarm,
    /// The host is a manager that waits for its unlock key.
    Locked,
    /// The host is a worker, or is joining a swarm.
    Worker,
    /// The host is a manager that is still starting.
    StartingManager,
    /// The host is a manager.
    Manager,
}

impl Engine {
    /// The error if the engine cannot pass a request on to a manager.
    pub(crate) fn refusal(self) -> Option<ClientError> {
        match self {
            Engine::Manager => None,
            Engine::Down => Some(ClientError::NoEngine),
            Engine::NoSwarm => Some(ClientError::engine(ErrorKind::Unavailable, NO_SWARM)),
            Engine::Locked => Some(ClientError::engine(ErrorKind::Unavailable, LOCKED)),
            Engine::Worker => Some(ClientError::engine(ErrorKind::Unavailable, NO_MANAGER)),
            Engine::StartingManager => Some(ClientError::engine(ErrorKind::Unavailable, STARTING)),
        }
    }
}

impl SwarmNode {
    /// The state of the running engine.
    pub(crate) fn engine(&self) -> Engine {
        match self.local_state() {
            _ if self.engine_ends() => Engine::Down,
            _ if self.manager_serves() => Engine::Manager,
            _ if self.manager.is_some() || self.manager_joins() => Engine::StartingManager,
            LocalState::Active if self.has_no_components() => Engine::NoSwarm,
            LocalState::Active | LocalState::Pending => Engine::Worker,
            LocalState::Locked => Engine::Locked,
            LocalState::Inactive | LocalState::Error => Engine::NoSwarm,
        }
    }
}
