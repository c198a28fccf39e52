//! Task objects and their states (spec orchestration 1.1, 2).
use std::borrow::Cow;
use std::fmt;
use std::sync::Arc;

use super::network::{Endpoint, NetworkAttachment};
use super::resources::GenericResource;
use super::spec::{Annotations, DEFAULT_RESTART_DELAY, Driver, PortConfig, TaskSpec};
use super::{Meta, NodeId, ObjectId, ServiceId, TaskId};
use crate::kernel::{SimDuration, SimTime, StateDigest};

/// Number of a replica within its service: from 1, for jobs from 0, and always 0 for global services.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, StateDigest)]
pub struct Slot(pub u32);

impl ObjectId for Slot {
    fn from_index(index: usize) -> Self {
        Slot(u32::try_from(index).expect("a service has fewer than four billion slots"))
    }

    fn index(self) -> usize {
        self.0 as usize
    }
}

/// Identifies a slot: by number, or by node in a service with one task per node (spec orchestration 1.4).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, StateDigest)]
pub(crate) struct SlotTuple {
    pub(crate) service: ServiceId,
    pub(crate) slot: Slot,
    pub(crate) node: Option<NodeId>,
}

/// How far a task is, or how far it should get. The order of the variants is the order of the states.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, StateDigest)]
#[digest(value = *self as u32)]
#[repr(u16)]
pub enum TaskState {
    /// Created; nothing has been allocated yet.
    #[default]
    New = 0,
    /// Waits for the scheduler.
    Pending = 64,
    /// Assigned to a node.
    Assigned = 192,
    /// The agent has accepted it.
    Accepted = 256,
    /// Its image and networks are being prepared.
    Preparing = 320,
    /// Prepared, and may be started.
    Ready = 384,
    /// Is being started.
    Starting = 448,
    /// Runs, and is healthy if it has a health check.
    Running = 512,
    /// Ended with exit code 0.
    Complete = 576,
    /// Stopped because a manager asked for it.
    Shutdown = 640,
    /// Ended with an error, at its start or later.
    Failed = 704,
    /// Could not be prepared, or its node no longer fits.
    Rejected = 768,
    /// Only used as a desired state: stop the task, then delete it.
    Remove = 800,
    /// Its node was unreachable for too long or is gone.
    Orphaned = 832,
}

impl TaskState {
    /// All states in order.
    pub const ALL: [TaskState; 14] = [
        TaskState::New,
        TaskState::Pending,
        TaskState::Assigned,
        TaskState::Accepted,
        TaskState::Preparing,
        TaskState::Ready,
        TaskState::Starting,
        TaskState::Running,
        TaskState::Complete,
        TaskState::Shutdown,
        TaskState::Failed,
        TaskState::Rejected,
        TaskState::Remove,
        TaskState::Orphaned,
    ];

    /// SwarmKit's name: `RUNNING`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            TaskState::New => "NEW",
            TaskState::Pending => "PENDING",
            TaskState::Assigned => "ASSIGNED",
            TaskState::Accepted => "ACCEPTED",
            TaskState::Preparing => "PREPARING",
            TaskState::Ready => "READY",
            TaskState::Starting => "STARTING",
            TaskState::Running => "RUNNING",
            TaskState::Complete => "COMPLETE",
            TaskState::Shutdown => "SHUTDOWN",
            TaskState::Failed => "FAILED",
            TaskState::Rejected => "REJECTED",
            TaskState::Remove => "REMOVE",
            TaskState::Orphaned => "ORPHANED",
        }
    }

    /// The state with this name, in any case.
    #[must_use]
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|state| state.name().eq_ignore_ascii_case(name))
    }

    /// True for an observed state in which the task has ended for good.
    #[must_use]
    pub fn is_terminal(self) -> bool {
        self > TaskState::Running
    }
}

impl fmt::Display for TaskState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.name())
    }
}

/// The observed status of a task.
#[derive(Clone, Debug, Default, PartialEq, Eq, StateDigest)]
pub struct TaskStatus {
    /// The observed state.
    pub state: TaskState,
    /// When the status was set, by the clock of the component that set it.
    pub timestamp: Option<SimTime>,
    /// When the dispatcher of a leader committed the agent's report.
    pub applied_at: Option<SimTime>,
    /// The leader that committed it.
    pub applied_by: Option<NodeId>,
    /// What happened.
    pub message: Cow<'static, str>,
    /// The error, if any.
    pub err: Cow<'static, str>,
    /// Exit code of the container, once it has ended.
    #[digest(value = exit_code.map_or(-1, i64::from))]
    pub exit_code: Option<i32>,
    /// Ports of its node that lead directly to its container, while the container runs.
    pub ports: Vec<PortConfig>,
}

/// A task of the swarm.
#[derive(Clone, Debug, PartialEq, Eq, StateDigest)]
pub struct Task {
    /// Its id.
    pub id: TaskId,
    /// Version and times.
    pub meta: Meta,
    /// The service that it belongs to; none for a task without a service.
    pub service: Option<ServiceId>,
    /// Replica number.
    pub slot: Slot,
    /// The node to which it is assigned, if any.
    pub node: Option<NodeId>,
    /// The task spec of the service when the task was created. Never changes.
    #[digest(skip = "never changes, and is hashed as part of the service")]
    pub spec: Arc<TaskSpec>,
    /// The version of the service's spec when the task was created.
    pub spec_version: Option<u64>,
    /// Name and labels of the service when the task was created.
    #[digest(skip = "never change, and are hashed as part of the service")]
    pub service_annotations: Arc<Annotations>,
    /// The service's endpoint when the task was created, with what was allocated for it.
    #[digest(skip = "added with `networks`")]
    pub endpoint: Option<Arc<Endpoint>>,
    /// The log driver that it uses.
    #[digest(skip = "never changes, and is hashed as part of the service")]
    pub log_driver: Option<Arc<Driver>>,
    /// Iteration of the job to which it belongs.
    pub job_iteration: Option<u64>,
    /// The observed status.
    #[digest(value = (*desired_state as u32, status))]
    pub status: TaskStatus,
    /// How far the task should get.
    #[digest(skip = "added with `status`")]
    pub desired_state: TaskState,
    /// The networks to which it is attached, with its addresses.
    #[digest(value = (endpoint, networks))]
    pub networks: Vec<NetworkAttachment>,
    /// Generic resources that were assigned to it.
    pub assigned_generic: Vec<GenericResource>,
}

// The store, the Raft log and the agent hold up to five versions of each task. Put the content of a rare field behind a pointer.
const _: () = assert!(size_of::<Task>() <= 304);

impl Task {
    /// Time between the end of the task and the start of its replacement, according to the task's own spec.
    #[must_use]
    pub fn restart_delay(&self) -> SimDuration {
        self.spec.restart.and_then(|restart| restart.delay).unwrap_or(DEFAULT_RESTART_DELAY)
    }

    /// A task in its first state: NEW, desired RUNNING, without service, node or network. Callers set the rest.
    #[must_use]
    pub fn new(id: TaskId, spec: Arc<TaskSpec>, now: SimTime) -> Self {
        Task {
            id,
            meta: Meta::default(),
            service: None,
            slot: Slot(0),
            node: None,
            spec,
            spec_version: None,
            service_annotations: Arc::default(),
            endpoint: None,
            log_driver: None,
            job_iteration: None,
            status: TaskStatus { timestamp: Some(now), message: "created".into(), ..TaskStatus::default() },
            desired_state: TaskState::Running,
            networks: Vec::new(),
            assigned_generic: Vec::new(),
        }
    }

    /// Shares the memory of the parts that are equal to those of another task.
    pub(crate) fn share_with(&mut self, other: &Task) {
        if self.service_annotations == other.service_annotations {
            self.service_annotations = Arc::clone(&other.service_annotations);
        }
        if self.endpoint == other.endpoint {
            self.endpoint.clone_from(&other.endpoint);
        }
    }

    /// True if two versions of a task mean the same to its node: they differ only in status and version.
    pub(crate) fn asks_the_same_as(&self, other: &Task) -> bool {
        let Task {
            id,
            meta: _,
            service,
            slot,
            node,
            spec,
            spec_version,
            service_annotations,
            endpoint,
            log_driver,
            job_iteration,
            status: _,
            desired_state,
            networks,
            assigned_generic,
        } = self;
        *desired_state == other.desired_state
            && *id == other.id
            && *service == other.service
            && *slot == other.slot
            && *node == other.node
            && *spec_version == other.spec_version
            && *job_iteration == other.job_iteration
            && *spec == other.spec
            && *service_annotations == other.service_annotations
            && *endpoint == other.endpoint
            && *log_driver == other.log_driver
            && *networks == other.networks
            && *assigned_generic == other.assigned_generic
    }

    /// The time by which the tasks of a slot are ordered and restart windows are measured: when the dispatcher
    /// committed the status, otherwise when it was set (spec orchestration 2.4).
    #[must_use]
    pub fn timestamp(&self) -> Option<SimTime> {
        self.status.applied_at.or(self.status.timestamp)
    }

    /// True if the scheduler counts it when it spreads tasks: its desired state is at most COMPLETE (spec scheduler).
    #[must_use]
    pub fn is_active(&self) -> bool {
        self.desired_state <= TaskState::Complete
    }
}

/// The error of a task whose container exited with a code other than zero. SwarmKit keeps only its text, which
/// `Display` writes and [`NonZeroExit::of`] reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NonZeroExit {
    /// The exit code.
    pub code: i32,
    /// True if the container was stopped because its health check failed.
    pub unhealthy: bool,
}

impl NonZeroExit {
    const PREFIX: &str = "task: non-zero exit (";
    const UNHEALTHY: &str = ": dockerexec: unhealthy container";

    /// Classifies the error of a task. None for all other errors.
    ///
    /// This is the only reader of that text, which is all that a real cluster and `Fact::TaskState` have.
    #[must_use]
    pub fn of(error: &str) -> Option<Self> {
        let (code, rest) = error.strip_prefix(Self::PREFIX)?.split_once(')')?;
        let unhealthy = rest == Self::UNHEALTHY;
        (unhealthy || rest.is_empty()).then_some(NonZeroExit { code: code.parse().ok()?, unhealthy })
    }
}

impl fmt::Display for NonZeroExit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}){}", Self::PREFIX, self.code, if self.unhealthy { Self::UNHEALTHY } else { "" })
    }
}
