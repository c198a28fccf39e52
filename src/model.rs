//! Swarm's objects and their specs, faults, and the facts that a run records.
pub use sim_core::model::{
    Absence, AllocatedSubnet, Annotations, AppliedFault, Availability, BackendEvent, Cluster, ClusterId,
    ClusterSpec, CommandId, Constraint, ConstraintError, ContainerAction, ContainerEvent, ContainerSpec,
    DataCertainty, DataCopy, DataEvent, DataFact, DataState, EndSignal, Endpoint, EndpointMode, EndpointSpec,
    EngineDescription, ExplainRequest, Explanation, ExternalCa, Fact, FactId, FactRecord, Failure,
    FailureAction, FailureCause, FailureDetail, Fault, File, FileId, FileKind, FileReference, FileSpec,
    FileTarget, Firewall, GenericResource, HostId, InfrastructureEvent, IssuanceState, JobStatus, Labels,
    LeftCopy, LogOnFullDisk, Loss, ManagerEvent, MemoryShare, Meta, MissingNeed, NeedFact, NeedReaction,
    Network, NetworkAttachment, NetworkId, NetworkSpec, NoEffect, Node, NodeDescription, NodeId, NodeRole,
    NodeSpec, NodeState, NodeStatus, OomKill, OomScope, Packets, Place, Placement, Platform, PortConfig,
    ProxyFact, ProxyFailure, ProxyProblem, PublishMode, RaftConfig, RaftRole, RegistryState, RequestsFailed,
    Reservations, ResourceRequirements, Resources, RestartCondition, RestartPolicy, RootCertificate,
    Sabotage, Service, ServiceId, ServiceMode, ServiceSpec, SessionEvent, Slot, StandaloneEvent,
    StandaloneFact, Storage, Subject, Subnet, SubnetSpec, SwarmPort, Task, TaskId, TaskSpec, TaskState,
    TaskStatus, TokenGenerations, TrafficId, TransportProtocol, UpdateConfig, UpdateOrder, UpdateState,
    UpdateStatus, VirtualIp, Volume, VolumeSpec, ZoneId,
};

/// Parts of docker commands.
pub mod command {
    pub use sim_core::model::command::ChangeError;
}

/// Placement constraints.
pub mod constraint {
    pub use sim_core::model::constraint::Operator;
}

/// What a docker command has changed or been refused, as values.
pub mod details {
    pub use sim_core::model::details::{
        Action, CommandDetails, DockerError, ErrorKind, ErrorReason, LogRecord, LogStream, ObjectChange,
        ObjectKind,
    };
}

/// How the scheduler has judged the nodes for a task.
pub mod explanation {
    pub use sim_core::model::explanation::{FilterVerdict, NodeExplanation, PlacementOutcome, WonBy};
}

/// Parts of networks.
pub mod network {
    pub use sim_core::model::network::NetworkAttachmentConfig;
}

/// The settings of a network that have no effect on the simulation.
pub mod network_extras {
    pub use sim_core::model::network_extras::NetworkExtras;
}

/// Hosts, images, programs and clients, as a cluster is built from them.
pub mod setup {
    pub use sim_core::model::setup::{
        ClientBehaviour, EntryCheck, Exit, HealthBehaviour, HostSetup, ImageLogs, ImageProfile,
        ImageStoreKind, Load, MemoryUse, Need, Needs, Origin, PlacementStrategy, SecondWriter,
        ServerBehaviour, Settings, SlowStart, Spread, StartNeed, SwarmNetworking, SwarmPart, Ties, Traffic,
    };
}

/// Parts of the specs of services.
pub mod spec {
    pub use sim_core::model::spec::{
        DnsConfig, Driver, HealthConfig, Limits, Mount, MountKind, MountOptions,
    };
}

/// Templates in the specs of tasks.
pub mod template {
    pub use sim_core::model::template::TemplateError;
}
