//! Facts: what happened in a run, each with the fact that caused it (decisions: trace).
mod data;
pub mod encoding;
mod infrastructure;
mod memory;
mod needs;
mod part;
mod proxy;
mod standalone;

use std::borrow::Cow;
use std::net::Ipv4Addr;
use std::sync::Arc;

pub use self::data::{DataEvent, DataFact, LeftCopy};
pub use self::infrastructure::InfrastructureEvent;
pub use self::memory::{MemoryShare, OomKill, OomScope};
pub use self::needs::{Absence, MissingNeed, NeedFact, NeedReaction};
pub(crate) use self::part::FactPart;
pub use self::part::{FactValue, FactVisitor};
pub use self::proxy::{ProxyFact, ProxyFailure, ProxyProblem};
pub use self::standalone::{StandaloneEvent, StandaloneFact};
use super::{
    Availability, BackendEvent, Failure, Fault, HostId, NetworkId, NodeId, NodeRole, NodeState, Place,
    ServiceId, Slot, TaskId, TaskState, TrafficId, UpdateState,
};
pub use crate::kernel::trace::FactId;
use crate::kernel::trace::Record;
use crate::kernel::{SimDuration, SimTime, StateDigest};

/// Number of a docker command in the scenario, in the order of the timeline.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, StateDigest)]
pub struct CommandId(pub u32);

/// What a fact is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subject {
    /// The run as a whole.
    Run,
    /// A host.
    Host(HostId),
    /// A node.
    Node(NodeId),
    /// A service.
    Service(ServiceId),
    /// A task.
    Task(TaskId),
    /// A network.
    Network(NetworkId),
    /// A command of the scenario.
    Command(CommandId),
    /// A source of requests.
    Traffic(TrafficId),
}

/// A fact with its number, time and cause.
pub type FactRecord = Record<Fact>;

/// Role of a Raft member.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, FactPart, StateDigest)]
pub enum RaftRole {
    /// Follows a leader, or waits for one.
    #[default]
    Follower,
    /// Asks for votes.
    Candidate,
    /// Leads.
    Leader,
}

/// What happened to a manager process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, FactPart, StateDigest)]
pub enum ManagerEvent {
    /// It began.
    Started,
    /// It ended.
    Ended,
    /// It hands over its leadership, because a write has held the lock of its store for too long (spec control-plane
    /// 5.5).
    Wedged,
    /// It crashed together with its engine: the leader relies on Raft entries that it acknowledged and has lost
    /// since.
    Panicked,
}

/// What happened to an agent's session.
#[derive(Clone, Debug, PartialEq, Eq, FactPart, StateDigest)]
pub enum SessionEvent {
    /// The dispatcher accepted it.
    Registered,
    /// It failed or ended. The agent tries again after a delay.
    Failed {
        /// The error.
        error: Cow<'static, str>,
        /// Upper bound of the delay, which is chosen at random.
        backoff: SimDuration,
        /// Time until the next attempt.
        retry_in: SimDuration,
    },
    /// The heartbeat timeout of the previous session expired while this one was registered: DOWN is written over
    /// READY, and the node stays DOWN until its next session (spec control-plane 6.4, 6.7).
    Overtaken,
}

/// A loss of data on which a swarm relies. All of these happen in real swarms, too.
#[derive(Clone, Debug, PartialEq, Eq, FactPart, StateDigest)]
pub enum Loss {
    /// A manager returns as the same Raft member, but without its log: entries that it helped to commit may be lost,
    /// and none of Raft's guarantees hold any more (spec control-plane 3.3).
    Log,
    /// The leader drops reports of agents, because Raft accepts no proposals during a leadership transfer. Agents do
    /// not repeat them before their next sessions (spec control-plane 2.6, 6.6).
    Reports {
        /// Nodes whose state is not written.
        nodes: Vec<NodeId>,
        /// Tasks whose state is not written.
        tasks: Vec<TaskId>,
    },
}

/// What happened to a container.
#[derive(Clone, Copy, Debug, PartialEq, Eq, FactPart)]
pub enum ContainerEvent {
    /// The image is being pulled.
    Pulling,
    /// The image is there.
    Pulled,
    /// It was created.
    Created,
    /// Its process runs.
    Started,
    /// Its health check passed for the first time.
    Healthy,
    /// Its health check failed too often.
    Unhealthy,
    /// It was asked to stop.
    StopSignal,
    /// It did not stop in time and was killed.
    Killed,
    /// Its process ended.
    Exited {
        /// Exit code.
        code: i32,
    },
    /// It was lost with its host.
    Lost,
    /// Its process runs again after a restart by hand, but its task has ended.
    Unmanaged,
}

/// Something that happened in a run.
#[derive(Clone, Debug, PartialEq, Eq, FactPart)]
#[expect(missing_docs, reason = "most fields explain themselves")]
pub enum Fact {
    /// The run began.
    Start,
    /// A client ran a docker command on a host.
    Command {
        command: CommandId,
        #[fact(key = "on")]
        host: HostId,
        /// The words after `docker`.
        line: Arc<str>,
    },
    /// The command ended.
    Answer {
        command: CommandId,
        /// Exit code.
        exit: u8,
        stdout: Arc<str>,
        stderr: Arc<str>,
        took: SimDuration,
    },
    /// A fault or a repair.
    Fault { fault: Arc<Fault> },
    /// A fault, or a part of one, changed nothing.
    WithoutEffect(#[fact(key = "reason")] NoEffect),
    /// A note by the author of the scenario.
    Note { text: Arc<str> },
    /// A manager's Raft role, term or leader changed.
    RaftRole {
        host: HostId,
        role: RaftRole,
        term: u64,
        /// The leader, as far as this manager knows it.
        leader: Option<HostId>,
    },
    /// A manager's control loops started or stopped.
    Leadership {
        host: HostId,
        /// True if they started.
        active: bool,
    },
    /// A manager process started or ended, on its own or because its role changed.
    Manager { host: HostId, event: ManagerEvent },
    /// A host joined or left the Raft cluster (spec control-plane 3.3, 3.4).
    RaftMember {
        host: HostId,
        /// True if it joined.
        #[fact(key = "member")]
        is_member: bool,
    },
    /// The agent and the manager of a host ended because one of them failed. They restart after a pause, unless the
    /// host was joining a swarm or its engine was running them for the first time.
    NodeFailed { host: HostId, error: Arc<str> },
    /// A manager lost data, although everything works as designed.
    Lost { host: HostId, loss: Loss },
    /// An agent's session changed.
    Session {
        /// The agent's host.
        host: HostId,
        event: SessionEvent,
    },
    /// A node object was created.
    NodeCreated { node: NodeId, host: HostId },
    /// A node's status changed.
    NodeStatus {
        node: NodeId,
        from: NodeState,
        to: NodeState,
        /// The leader's message.
        message: Cow<'static, str>,
    },
    /// A node's availability changed.
    NodeAvailability { node: NodeId, from: Availability, to: Availability },
    /// A node's role changed.
    NodeRole { node: NodeId, from: NodeRole, to: NodeRole },
    /// A node's desired role changed.
    NodeDesiredRole { node: NodeId, from: NodeRole, to: NodeRole },
    /// Another part of a node changed: labels, description or certificate.
    NodeUpdated { node: NodeId },
    /// A node object was removed.
    NodeRemoved { node: NodeId },
    /// A service was created.
    ServiceCreated { service: ServiceId },
    /// A service's spec changed.
    ServiceUpdated { service: ServiceId },
    /// The state of a service's update changed; `None` means that it has no update status.
    ServiceUpdateStatus {
        service: ServiceId,
        from: Option<UpdateState>,
        to: Option<UpdateState>,
        /// The message of the `Updater`.
        message: Cow<'static, str>,
    },
    /// A service was removed.
    ServiceRemoved { service: ServiceId },
    /// A network was created or removed.
    Network {
        network: NetworkId,
        /// True if it was created.
        created: bool,
    },
    /// A task was created.
    TaskCreated {
        task: TaskId,
        #[fact(skip = "its name contains that of the service")]
        service: Option<ServiceId>,
        slot: Slot,
        /// The node, if it is known already.
        node: Option<NodeId>,
        /// Its first desired state.
        desired: TaskState,
    },
    /// A task was assigned to a node.
    TaskAssigned { task: TaskId, node: NodeId },
    /// A task's observed state or its error changed.
    TaskState {
        task: TaskId,
        from: TaskState,
        to: TaskState,
        message: Cow<'static, str>,
        /// Empty if there is no error.
        #[fact(key = "error")]
        err: Cow<'static, str>,
    },
    /// A task's desired state changed.
    TaskDesired { task: TaskId, from: TaskState, to: TaskState },
    /// A task was removed from the store.
    TaskRemoved { task: TaskId },
    /// Something happened to a task's container.
    Container { task: TaskId, host: HostId, event: ContainerEvent },
    /// Clients began to send requests.
    Traffic { traffic: TrafficId },
    /// Requests of one source failed for one reason within one second.
    #[fact(key = "request-failed")]
    RequestsFailed(Box<RequestsFailed>),
    /// Backends changed in a node's load balancer.
    Backends {
        /// The host of the load balancer.
        host: HostId,
        network: NetworkId,
        service: ServiceId,
        event: BackendEvent,
        /// The tasks behind the backends.
        tasks: Arc<[TaskId]>,
    },
    /// Something happened to a disk, a firewall or registry credentials.
    Infrastructure(#[fact(key = "event")] InfrastructureEvent),
    /// Something that a proxy has done.
    Proxy(#[fact(key = "event")] ProxyFact),
    /// The kernel killed a program for lack of memory.
    OutOfMemory(#[fact(key = "kill")] OomKill),
    /// A program used memory on a host that ran out of it.
    MemoryInUse(#[fact(key = "share")] MemoryShare),
    /// A program or its health check looked for another service.
    Need(#[fact(key = "event")] NeedFact),
    /// Something has happened to the data of a task whose image describes it.
    Data(Box<DataFact>),
    /// Something has happened to a container that belongs to no service.
    Standalone(StandaloneFact),
}

/// Requests of one source that failed for the same reason, at the same task, through the same node, within one
/// second.
#[derive(Clone, Debug, PartialEq, Eq, FactPart)]
pub struct RequestsFailed {
    /// The source.
    pub traffic: TrafficId,
    /// The reason.
    pub failure: Failure,
    /// The call that failed, if the program that received the requests could not answer them because of it. `entry`
    /// and `task` are then those of the call.
    pub via: Option<TrafficId>,
    /// Number of requests.
    pub count: u64,
    /// When the first of the failed requests was sent.
    pub first_sent: SimTime,
    /// When the last of the failed requests was sent.
    pub last_sent: SimTime,
    /// The node to which they were sent; for requests from inside the swarm, the node that sent them.
    pub entry: Option<HostId>,
    /// The task that was to answer the requests, if one was chosen.
    pub task: Option<TaskId>,
    /// The host of this task, as the sending node knew it.
    pub host: Option<HostId>,
    /// The address of this task; unspecified for a port published in host mode.
    pub address: Option<Ipv4Addr>,
}

// A long run keeps millions of facts. Box the content of a new kind if it is larger.
const _: () = assert!(size_of::<Fact>() <= 64);

impl Fact {
    /// What the fact is about.
    #[must_use]
    pub fn subject(&self) -> Subject {
        FactPart::subject(self)
    }

    /// The name of this kind of fact in trace files.
    #[must_use]
    pub fn kind(&self) -> &'static str {
        encoding::kind(self)
    }

    /// Passes the names and values that trace files have for this kind of fact, in order.
    #[doc(hidden)]
    pub fn visit<'a>(&'a self, visitor: &mut FactVisitor<'_, 'a>) {
        self.visit_fields(visitor);
    }

    /// The fault or repair that it records, if it is one.
    #[must_use]
    pub fn fault(&self) -> Option<&Fault> {
        if let Fact::Fault { fault } = self { Some(fault) } else { None }
    }

    /// True if it tells what goes on in a program, a proxy or a host, out of the swarm's sight. A detail is never the cause of
    /// another fact, and reports explain it in a remark instead of a line of the story.
    #[inline]
    #[must_use]
    pub fn is_detail(&self) -> bool {
        matches!(
            self,
            Fact::Infrastructure(_)
                | Fact::Proxy(_)
                | Fact::OutOfMemory(_)
                | Fact::MemoryInUse(_)
                | Fact::Need(_)
                | Fact::Data(_)
                | Fact::Standalone(_)
        )
    }
}

/// Why a fault changed nothing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoEffect {
    /// The host was without power already.
    HasNoPower(HostId),
    /// The host's engine was not running.
    EngineDown(HostId),
    /// The host's engine was running already.
    EngineRuns(HostId),
    /// The host's engine was frozen already.
    Frozen(HostId),
    /// The host's engine was not frozen.
    NotFrozen(HostId),
    /// No container of this task was running.
    NoContainer {
        /// The task's name.
        task: String,
    },
    /// The host has no manager, and only managers wait for the disk.
    NoManager(HostId),
    /// The link between the two places stays as it was.
    SameLink {
        /// One end of the link.
        from: Place,
        /// The other end of the link.
        to: Place,
        /// True if only messages from `from` to `to` were meant.
        one_way: bool,
    },
}

impl NoEffect {
    /// The host that the fault left unchanged, if it was about a host.
    #[must_use]
    pub fn host(&self) -> Option<HostId> {
        match self {
            NoEffect::HasNoPower(host)
            | NoEffect::EngineDown(host)
            | NoEffect::EngineRuns(host)
            | NoEffect::Frozen(host)
            | NoEffect::NotFrozen(host)
            | NoEffect::NoManager(host) => Some(*host),
            NoEffect::NoContainer { .. } | NoEffect::SameLink { .. } => None,
        }
    }
}
