//! The requests that a docker client sends to its own engine instead of the swarm: to join or leave a swarm, and to
//! describe the engine's membership.
use std::fmt::{self, Debug};
use std::net::IpAddr;

use super::{ContainerListing, EngineNetworks};
use crate::model::command::{Advertised, RemoteAddress};
use crate::model::details::{DockerError, ErrorKind, LogRemark};
use crate::model::standalone::LocalCommand;
use crate::model::{Availability, ContainerAction, NodeDescription, NodeId, NodeRole, Volume, VolumeSpec};

/// The addresses that a user has given for a node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct NodeAddresses {
    /// What it advertises; absent: the host's own address.
    pub advertise: Option<Advertised>,
    /// Where its manager listens; absent: at all addresses of the host.
    pub listen: Option<Advertised>,
}

/// A request to the engine itself.
#[derive(Clone, PartialEq, Eq)]
pub(crate) enum EngineRequest {
    /// It changes the host's part in a swarm, so it waits until earlier ones are done.
    Swarm(SwarmRequest),
    /// It concerns the engine and its containers alone.
    Host(HostRequest),
}

/// A request that changes a host's part in a swarm.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum SwarmRequest {
    /// Create a new swarm.
    InitSwarm {
        /// Availability of the first node.
        availability: Availability,
        /// Where its manager is found.
        addresses: NodeAddresses,
    },
    /// Continue alone with the existing state, and remove all other managers.
    ForceNewCluster {
        /// Availability of the node, if it has to be created because the engine is not in a swarm.
        availability: Availability,
        /// Where its manager is found from now on.
        addresses: NodeAddresses,
    },
    /// Join a swarm.
    JoinSwarm {
        /// The join token as text.
        token: String,
        /// The manager to which the request is sent.
        remote: RemoteAddress,
        /// Availability of the new node.
        availability: Availability,
        /// Where its manager is found.
        addresses: NodeAddresses,
    },
    /// Leave the swarm.
    LeaveSwarm {
        /// True to leave even if the manager is locked.
        force: bool,
    },
    /// Start the locked manager with the key that the user has typed.
    Unlock(String),
    /// Create a new swarm as the inner request says, with flags for its networks.
    WithNetworking(Box<SwarmRequest>, crate::model::setup::SwarmNetworking),
}

/// A request that concerns the engine and its containers alone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum HostRequest {
    /// Describe the engine's membership in a swarm.
    Info,
    /// Say which version it is.
    Version,
    /// List the containers of the host.
    Containers,
    /// Describe the networks that exist on the engine.
    Networks,
    /// Kill the process of a container.
    KillContainer(String),
    /// Stop, restart or signal a container. After a stop or restart, the answer waits for its end.
    ActOnContainer(String, ContainerAction),
    /// Remove a container. True if it may still run.
    RemoveContainer(String, bool),
    /// Do something with volumes.
    Volume(VolumeRequest),
    /// Do something with standalone containers, bridge networks or images.
    Local(Box<LocalCommand>),
}

/// A request about the volumes of an engine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum VolumeRequest {
    /// List all volumes.
    List,
    /// Create one, unless it exists.
    Create(Box<VolumeSpec>),
    /// Remove one. With `force`, it need not exist.
    Remove { name: String, force: bool },
    /// Remove the unused volumes that pass these filters.
    Prune(Vec<(String, String)>),
}

/// Names the request without its group. State hashes contain this text.
impl Debug for EngineRequest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            EngineRequest::Swarm(request) => request.fmt(f),
            EngineRequest::Host(request) => request.fmt(f),
        }
    }
}

/// An engine's answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum EngineResponse {
    /// The engine is the first manager of a swarm, or its only one from now on.
    Initialized(NodeId),
    /// The engine is a node of the swarm.
    Joined(NodeRole),
    /// The engine is no longer in a swarm.
    Left,
    /// The manager is unlocked, and its node is ready.
    Unlocked,
    /// The engine's membership in a swarm.
    Info(Box<EngineInfo>),
    /// It answers, so the client knows its version.
    Version,
    /// All containers of the host.
    Containers(Vec<ContainerListing>),
    /// The networks that exist on the engine.
    Networks(EngineNetworks),
    /// The volumes that the engine knows.
    Volumes(Vec<Volume>),
    /// The names of the volumes that a prune has removed.
    Pruned(Vec<String>),
    /// What was asked for has happened to this container or volume, as the client named it.
    Done(String),
    /// The result of a command for standalone containers, bridge networks or images.
    Local(Box<LocalAnswer>),
}

/// What a client prints about such a command.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct LocalAnswer {
    pub stdout: String,
    /// What standard error has before the errors.
    pub stderr: String,
    pub errors: Vec<DockerError>,
    /// The exit code, if the errors do not determine it.
    pub exit: Option<u8>,
    /// The id of the container or the network.
    pub created: Option<String>,
    pub remarks: Vec<LogRemark>,
}

impl LocalAnswer {
    pub(crate) fn printing(stdout: String) -> Self {
        LocalAnswer { stdout, ..LocalAnswer::default() }
    }

    /// The output of a template, or its error.
    pub(crate) fn of_template(filled: Result<String, String>) -> Self {
        filled.map_or_else(
            |error| {
                let error =
                    DockerError::of_client(ErrorKind::Invalid, format!("template parsing error: {error}"));
                LocalAnswer { errors: vec![error], ..LocalAnswer::default() }
            },
            LocalAnswer::printing,
        )
    }
}

/// An engine's membership in a swarm, as it describes it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct EngineInfo {
    /// State of the membership.
    pub state: LocalState,
    /// Why it failed, if it did.
    pub error: Option<String>,
    /// The engine's node.
    pub node: Option<NodeId>,
    /// True if its manager answers requests.
    pub control_available: bool,
    /// The address that it advertises to others.
    pub address: IpAddr,
    /// The managers that it knows, each with its port.
    pub managers: Vec<String>,
    /// The machine and its engine.
    pub description: NodeDescription,
    /// True if it runs with `--live-restore`.
    pub live_restore: bool,
    /// The number of containers that run.
    pub running: usize,
    /// The number of containers that do not run.
    pub stopped: usize,
}

/// State of an engine's membership in a swarm.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LocalState {
    /// It is not in a swarm.
    Inactive,
    /// It is joining a swarm.
    Pending,
    /// It is a node of a swarm.
    Active,
    /// It could not join a swarm, or its node cannot start.
    Error,
    /// Its manager waits for the unlock key.
    Locked,
}

impl LocalState {
    /// Docker's name: `active`.
    #[must_use]
    pub(crate) fn name(self) -> &'static str {
        match self {
            LocalState::Inactive => "inactive",
            LocalState::Pending => "pending",
            LocalState::Active => "active",
            LocalState::Error => "error",
            LocalState::Locked => "locked",
        }
    }
}
