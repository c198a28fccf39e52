//! Requests of a docker client to the control API.
use crate::kernel::StateDigest;
use crate::model::command::{NodeChange, ServiceCreate, SpecChange, SwarmChange, SwarmUpdate};
use crate::model::{FileKind, FileSpec, NetworkSpec, NodeId, NodeRole, NodeSpec};

/// A single request to the swarm. A docker command can need several.
#[derive(Clone, Debug, PartialEq, Eq, StateDigest)]
#[digest(debug)]
pub enum ApiRequest {
    /// It only reads, and is answered at once from the store.
    Read(ApiRead),
    /// It changes something, so it has to wait for the store's lock.
    Write(ApiWrite),
}

/// A request that changes something.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ApiWrite {
    /// Create a service.
    CreateService(Box<ServiceCreate>),
    /// Change a service's spec. Here, the client and the manager read, change and write it in one step.
    UpdateService {
        /// Name, id, or beginning of an id.
        service: String,
        /// In the order in which docker applies them.
        changes: Vec<SpecChange>,
    },
    /// Give a service another spec, as `docker stack deploy` does. It finds the service by its name.
    ReplaceService {
        /// The whole spec.
        create: Box<ServiceCreate>,
        /// True if the counter of `--force` stays.
        keeps_force: bool,
        /// True if the present image stays, with its digest, as long as the stack names the same one.
        keeps_image: bool,
    },
    /// Change the number of tasks of a service.
    ScaleService {
        /// Name, id, or beginning of an id.
        service: String,
        /// Replicas, or completions of a job.
        replicas: u64,
    },
    /// Return to the previous spec.
    RollbackService {
        /// Name, id, or beginning of an id.
        service: String,
    },
    /// Remove a service.
    RemoveService {
        /// Name, id, or beginning of an id.
        service: String,
    },
    /// Change a node's role, availability or labels.
    UpdateNode {
        /// The node.
        node: NodeQuery,
        /// The change.
        change: NodeChange,
    },
    /// Replace the whole spec of a node.
    ReplaceNode {
        /// The node.
        node: NodeQuery,
        /// Its new spec.
        spec: Box<NodeSpec>,
    },
    /// Promote or demote a node. Nothing happens if it already has the role.
    SetNodeRole {
        /// The node.
        node: NodeQuery,
        /// The role that it should have.
        role: NodeRole,
    },
    /// Remove a node.
    RemoveNode {
        /// The node.
        node: NodeQuery,
        /// True to remove it even if it is not down.
        force: bool,
    },
    /// Create a network.
    CreateNetwork(Box<NetworkSpec>),
    /// Remove a network.
    RemoveNetwork {
        /// Name, id, or beginning of an id.
        network: String,
    },
    /// Create a secret or config.
    CreateFile(Box<FileSpec>),
    /// Give an existing secret or config other labels.
    UpdateFile(Box<FileSpec>),
    /// Remove a secret or config.
    RemoveFile {
        /// Whether it is a secret or a config.
        kind: FileKind,
        /// Name, id, or beginning of an id.
        file: String,
    },
    /// Change settings of the swarm.
    UpdateSwarm(SwarmChange),
    /// Lay the settings of `POST /swarm/init` over those of the new swarm.
    ConfigureSwarm(Box<SwarmUpdate>),
    /// Replace the whole spec of the swarm.
    ReplaceSwarm(Box<SwarmUpdate>),
    /// Create a new join token for a role.
    RotateJoinToken(NodeRole),
    /// Create a new key for managers that lock themselves.
    RotateUnlockKey,
}

/// A request that only reads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ApiRead {
    /// List services with the state of their tasks.
    ListServices(Filters),
    /// List the tasks of services.
    ListServiceTasks {
        /// Names, ids, or beginnings of ids.
        services: Vec<String>,
        /// Filters for the tasks.
        filters: Filters,
    },
    /// List tasks, whatever they belong to.
    ListTasks(Filters),
    /// List the tasks of nodes.
    ListNodeTasks {
        /// The nodes.
        nodes: Vec<NodeQuery>,
        /// Filters for the tasks.
        filters: Filters,
    },
    /// Describe services.
    InspectServices {
        /// Names, ids, or beginnings of ids.
        services: Vec<String>,
    },
    /// List networks.
    ListNetworks(Filters),
    /// Describe networks.
    InspectNetworks {
        /// Names, ids, or beginnings of ids.
        networks: Vec<String>,
    },
    /// List secrets or configs.
    ListFiles(FileKind, Filters),
    /// Describe secrets or configs.
    InspectFiles {
        /// Whether they are secrets or configs.
        kind: FileKind,
        /// Names, ids, or beginnings of ids.
        files: Vec<String>,
    },
    /// List nodes.
    ListNodes(Filters),
    /// Describe nodes.
    InspectNodes {
        /// The nodes.
        nodes: Vec<NodeQuery>,
    },
    /// Describe the swarm.
    InspectSwarm {
        /// The node of the client's engine, if it has one.
        own: Option<NodeId>,
    },
}

impl ApiRead {
    /// True if docker reads a node for it, if only to show its name.
    pub(crate) fn reads_nodes(&self) -> bool {
        match self {
            ApiRead::ListNodes(_)
            | ApiRead::InspectNodes { .. }
            | ApiRead::ListNodeTasks { .. }
            | ApiRead::ListServiceTasks { .. } => true,
            ApiRead::ListServices(_)
            | ApiRead::ListTasks(_)
            | ApiRead::InspectServices { .. }
            | ApiRead::ListNetworks(_)
            | ApiRead::InspectNetworks { .. }
            | ApiRead::ListFiles(..)
            | ApiRead::InspectFiles { .. }
            | ApiRead::InspectSwarm { .. } => false,
        }
    }
}

/// How a request refers to a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NodeQuery {
    /// By its full id, which is a number here.
    Id(NodeId),
    /// By an id, a hostname, or the beginning of an id.
    Text(String),
}

/// Filters of a listing, as (key, value). For each key, at least one value must match.
pub type Filters = Vec<(String, String)>;

impl From<ApiRead> for ApiRequest {
    fn from(request: ApiRead) -> Self {
        ApiRequest::Read(request)
    }
}

impl From<ApiWrite> for ApiRequest {
    fn from(request: ApiWrite) -> Self {
        ApiRequest::Write(request)
    }
}
