//! Plain data: the objects of a cluster, the commands of its users, and the faults that can hit it.
//!
//! Nothing here has behaviour of its own. Objects of the replicated store are immutable behind `Arc`; their rarely
//! changed parts (specs, descriptions) have an `Arc` of their own, so that a new version of an object copies only a
//! few words.
pub mod calendar;
pub mod cluster;
pub mod command;
pub mod constraint;
pub mod csv;
pub mod details;
pub mod endpoint;
pub mod explanation;
pub mod fact;
pub mod failure;
pub mod fault;
pub mod file;
pub mod generic;
pub mod go_template;
pub mod hindrance;
pub mod host_paths;
pub mod ids;
pub mod image;
pub mod initial_state;
pub mod journal;
pub mod json;
pub mod network;
pub mod network_extras;
pub mod node;
pub(crate) mod notice;
pub mod obstacle;
pub(crate) mod paged;
pub mod program;
pub mod request_reason;
pub mod resources;
mod root_certificate;
pub mod sabotage;
pub mod service;
pub mod setup;
pub mod spec;
pub mod standalone;
pub mod task;
pub mod template;
pub mod token;
pub mod unix_path;
pub mod version;
pub mod volume;

use crate::kernel::{SimTime, StateDigest};
pub use cluster::{Cluster, ClusterSpec, ExternalCa, HEARTBEAT_EPSILON, RaftConfig, TokenGenerations};
pub use command::DockerCommand;
pub use constraint::{Constraint, ConstraintError};
pub use endpoint::{
    AttachedNetwork, BackendChange, BackendEvent, EndpointId, EndpointRecord, RecordChange, RecordEvent,
    ServiceRecord,
};
pub use explanation::{ExplainRequest, Explanation, Explanations};
pub use fact::{
    Absence, CommandId, ContainerEvent, DataEvent, DataFact, Fact, FactId, FactRecord, FactValue,
    InfrastructureEvent, LeftCopy, Loss, ManagerEvent, MemoryShare, MissingNeed, NeedFact, NeedReaction,
    NoEffect, OomKill, OomScope, ProxyFact, ProxyFailure, ProxyProblem, RaftRole, RequestsFailed,
    SessionEvent, StandaloneEvent, StandaloneFact, Subject,
};
pub use failure::{Failure, FailureCause, FailureDetail};
pub(crate) use fault::Heading;
pub use fault::{
    AppliedFault, ContainerAction, EndSignal, Fault, FaultLog, Firewall, LogOnFullDisk, Packets, Place,
    RegistryState, SwarmPort,
};
pub use file::{File, FileKind, FileReference, FileSpec, FileTarget};
pub use ids::{
    ClusterId, FileId, HostId, IdMap, NetworkId, NodeId, ObjectId, ServiceId, TaskId, TrafficId, ZoneId,
};
pub use network::{
    AllocatedSubnet, Endpoint, Network, NetworkAttachment, NetworkSpec, Subnet, SubnetSpec, VirtualIp,
};
pub use node::{
    Availability, EngineDescription, IssuanceState, Node, NodeDescription, NodeRole, NodeSpec, NodeState,
    NodeStatus,
};
pub(crate) use paged::PagedMap;
pub use resources::{GenericResource, Platform, Reservations, Resources, size_text};
pub use root_certificate::RootCertificate;
pub use sabotage::{Defect, Sabotage};
pub use service::{JobStatus, Service, UpdateState, UpdateStatus};
pub use setup::{Setup, Stimulus};
pub use spec::{
    Annotations, ContainerSpec, EndpointMode, EndpointSpec, FailureAction, Labels, Placement, PortConfig,
    PublishMode, ResourceRequirements, RestartCondition, RestartPolicy, ServiceMode, ServiceSpec, TaskSpec,
    TransportProtocol, UpdateConfig, UpdateOrder,
};
pub(crate) use task::SlotTuple;
pub use task::{Slot, Task, TaskState, TaskStatus};
pub use volume::{
    ANONYMOUS_LABEL, DataCertainty, DataCopy, DataState, LOCAL_DRIVER, Storage, Volume, VolumeSpec,
};

/// The metadata that the store keeps for every object (spec control-plane 4).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, StateDigest)]
pub struct Meta {
    /// The Raft commit index at the moment the last transaction that wrote this object began.
    pub version: u64,
    /// When the object was created, by the leader's clock.
    pub created_at: SimTime,
    /// When the object was last written, by the leader's clock.
    pub updated_at: SimTime,
}
