//! Everything that passes between components: events, timers, messages, and the `Effects` of a step.
mod addresses;
mod api;
pub mod capture;
mod cause_index;
mod container_times;
mod effects;
mod entry;
mod event_log;
mod generations;
mod history;
mod ids;
mod infrastructure;
mod loop_log;
mod messages;
mod network_orders;
mod outages;
mod request;
mod timers;
pub mod usage;
mod validity;

use crate::model::{FactId, Heading, HostId};
pub(crate) use addresses::ForeignAddress;
pub(crate) use api::decimal::{general_notation, json_notation};
pub use api::{
    ApiError, ApiRead, ApiRequest, ApiResponse, ApiWrite, FileError, Filters, ManagerStatus, MemberList,
    NetworkError, NodeListing, NodeQuery, ObjectKind, ServiceDetails, ServiceListing, SpecError,
    SwarmDetails, TaskListing,
};
pub(crate) use api::{
    ContainerHealth, ContainerListing, ContainerState, EngineInfo, EngineNetworks, EngineRequest,
    EngineResponse, HostRequest, JoinedNetwork, LocalAnswer, LocalState, NodeAddresses, SwarmRequest,
    VolumeRequest, find_container,
};
pub(crate) use container_times::ContainerTimes;
pub(crate) use effects::Effects;
pub(crate) use entry::{ManagerSnapshot, Member, StoreEntry};
pub(crate) use event_log::{ContainerChange, EventLog, EventSubject, LoggedEvent, LoggedTask};
pub(crate) use generations::Generations;
pub(crate) use infrastructure::{FullDisk, Infrastructure};
pub(crate) use loop_log::{LoopEntry, UpdaterAction, Writer};
pub(crate) use messages::{
    Assignment, Assignments, CallError, CallId, CallResult, Component, DueHeartbeat, Elided, Envelope,
    FileAssignment, JoinResponse, LogId, ReplyTo, Response, RpcMessage, SessionId, SessionMessage, Status,
    StatusCode, StatusUpdate, StreamItem,
};
pub(crate) use network_orders::{NetworkOrder, Program};
pub(crate) use request::{
    ApiCall, CaRequest, CertificateRequest, DispatcherRequest, RAFT_SEND_TIMEOUT, RaftRequest, ReadVersion,
    Request,
};
pub use timers::LoopKind;
pub(crate) use timers::{AgentTimer, ClientTimer, LoopTimer, ManagerTimer, NodeTimer, ProgramTimer, Timer};
pub(crate) use validity::{VALIDITY_MIN, Validity};

/// An event of the simulation. Events are ordered by time and sequence, never by content.
#[derive(Clone, Debug)]
pub(crate) enum Event {
    /// A timer of a component on a host. `generation` identifies the component that set it ([`Generations`]), so that
    /// it never fires for a successor.
    Fire { host: HostId, generation: u32, timer: Timer, cause: FactId },
    /// A message reaches a host. `generation` identifies the process for which it was meant when it was sent.
    Deliver(Box<Envelope>),
    /// A stalled connection between managers sends a packet again: from a host, to a host, with a heading.
    Retransmit(HostId, HostId, Heading),
    /// A timer of a program in a container, or of the kernel below it. These outlive the engine process.
    Program { host: HostId, timer: ProgramTimer },
    /// The proxy in a task may be due to poll.
    Poll(crate::model::TaskId),
    /// A second of traffic has ended.
    Traffic,
    /// Fast-forward looks at whether the cluster is steady.
    FastForward,
    /// Something comes from outside: a command, a fault or a note, given by its index in the timeline.
    Stimulus(u32),
}
