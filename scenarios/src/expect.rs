//! The parts of an expectation: time, subject and conditions.
//!
//! Names are already resolved; the runner checks the conditions. A condition is checked at one instant, and the time
//! form determines which instants count.
pub(crate) mod budget;
mod expectation;
pub(crate) mod objective;

use std::fmt;

use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::{
    Availability, CommandId, FailureCause, HostId, NodeState, TaskState, TrafficId, UpdateState,
};

pub use self::expectation::{Expectation, Judgement, Verdict};
pub use self::objective::Objective;
use crate::placement::{GroupTasks, Grouping};

/// How many standalone containers with a label must run.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ContainerCount {
    /// The label, as `NAME` or `NAME=VALUE`.
    pub label: String,
    /// The hosts on which they count. Empty: all.
    pub hosts: Vec<HostId>,
    /// Their number.
    pub alive: Bounds,
}

/// How many tasks of a service each group of nodes must have.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct GroupCondition {
    /// What divides the nodes.
    pub per: Grouping,
    /// What is counted.
    pub count: GroupCount,
    /// Its number in each group.
    pub bounds: Bounds,
}

/// What is counted in each group of nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GroupCount {
    /// Tasks that are RUNNING and should be.
    Running,
    /// The containers whose processes really run.
    Alive,
}

impl GroupCount {
    pub(crate) fn of(self, tasks: &GroupTasks) -> u64 {
        match self {
            GroupCount::Running => tasks.running,
            GroupCount::Alive => tasks.alive,
        }
    }
}

/// The first group of nodes for which a condition has failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct UnmetGroup {
    /// Empty if no placement of the replicas could have met the condition.
    pub(crate) hosts: Vec<HostId>,
    /// False if it lacks a task.
    pub(crate) has_too_many: bool,
}

/// What has become of the data of a service so far. Of several replicas, the one that is worst off counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum DataCondition {
    /// Each task has found what its predecessor wrote, and none of it is damaged or destroyed.
    Kept,
    /// A task has started without what its predecessor wrote, or that no longer exists.
    Lost,
    /// The last task that started without its predecessor's data found an empty copy.
    Empty,
    /// The last task that started without its predecessor's data found an older copy.
    Older,
    /// Two writers have damaged the data.
    Damaged,
}

impl DataCondition {
    pub(crate) const ALL: [Self; 5] = [Self::Kept, Self::Lost, Self::Empty, Self::Older, Self::Damaged];

    /// The word in scenario files.
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            DataCondition::Kept => "kept",
            DataCondition::Lost => "lost",
            DataCondition::Empty => "empty",
            DataCondition::Older => "older",
            DataCondition::Damaged => "damaged",
        }
    }
}

/// The instants at which the conditions must hold. Bounds are included, unless stated otherwise.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum When {
    /// After all events at this time.
    At(SimTime),
    /// After all events at this time; the report also says since when.
    By(SimTime),
    /// Not at the first time, but at some later instant up to the second time.
    Between(SimTime, SimTime),
    /// At every instant.
    Always(SimTime, SimTime),
    /// At no instant.
    Never(SimTime, SimTime),
    /// At some instant.
    Sometimes(SimTime, SimTime),
    /// For the requests and the downtime from the first time until just before the second one, evaluated at the end of the run.
    Over(SimTime, SimTime),
    /// At the end of the run.
    AtEnd,
}

/// The subject of an expectation, with the conditions that must all hold.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ExpectationSubject {
    /// A service.
    Service {
        /// Its name.
        name: String,
        /// The conditions.
        conditions: Vec<ServiceCondition>,
    },
    /// A node.
    Node {
        /// Its host.
        host: HostId,
        /// The number of the host's node object, from 1; none means the last one.
        number: Option<u32>,
        /// The conditions.
        conditions: Vec<NodeCondition>,
    },
    /// The newest task of a replica.
    Task {
        /// The replica.
        task: TaskName,
        /// The conditions.
        conditions: Vec<TaskCondition>,
    },
    /// The cluster.
    Cluster {
        /// The conditions.
        conditions: Vec<ClusterCondition>,
    },
    /// A traffic source.
    Traffic {
        /// The source.
        traffic: TrafficId,
        /// Its name.
        name: String,
        /// The interval to which the counts are limited.
        over: Option<(SimTime, SimTime)>,
        /// The conditions.
        conditions: Vec<TrafficCondition>,
    },
    /// The commands of one entry of the timeline.
    Command {
        /// The `id` of the entry.
        name: String,
        /// The commands of the entry. Each must end as expected.
        commands: Vec<CommandId>,
        /// The expected result.
        outcome: CommandOutcome,
    },
}

/// A condition on a service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ServiceCondition {
    /// Tasks that are RUNNING and should be. Tasks of a job count until they complete.
    Running(Bounds),
    /// Tasks of a job that have completed since it was last started.
    Completed(Bounds),
    /// Docker's REPLICAS column: running tasks, including those on lost nodes, and desired ones.
    Replicas {
        /// The number before the slash.
        running: u64,
        /// The number after the slash.
        desired: u64,
    },
    /// Tasks that should be RUNNING but have no node.
    Pending(Bounds),
    /// All tasks in the store, in any state.
    Tasks(Bounds),
    /// The update state; none if there is no status.
    Update(Vec<Option<UpdateState>>),
    /// The containers whose processes really run, whatever the managers know.
    Alive(Bounds),
    /// What has become of its data.
    Data(Vec<DataCondition>),
    /// A service level objective.
    Objective(Objective),
    /// A count in each group of nodes.
    PerGroup(GroupCondition),
}

impl ServiceCondition {
    /// The key that a file writes for it.
    #[must_use]
    pub fn key(&self) -> &'static str {
        match self {
            ServiceCondition::Running(_)
            | ServiceCondition::PerGroup(GroupCondition { count: GroupCount::Running, .. }) => "running",
            ServiceCondition::Completed(_) => "completed",
            ServiceCondition::Replicas { .. } => "replicas",
            ServiceCondition::Pending(_) => "pending",
            ServiceCondition::Tasks(_) => "tasks",
            ServiceCondition::Update(_) => "update",
            ServiceCondition::Alive(_)
            | ServiceCondition::PerGroup(GroupCondition { count: GroupCount::Alive, .. }) => "alive",
            ServiceCondition::Data(_) => "data",
            ServiceCondition::Objective(objective) => objective.key(),
        }
    }

    /// True if it is about what the managers have stored. The others can be checked after the service is gone.
    pub(crate) fn reads_store(&self) -> bool {
        !matches!(
            self,
            ServiceCondition::Alive(_) | ServiceCondition::Data(_) | ServiceCondition::Objective(_)
        )
    }
}

/// A condition on a node. A state must be one of those in its list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NodeCondition {
    /// Its status; none if there is no such node object.
    Status(Vec<Option<NodeState>>),
    /// Its availability.
    Availability(Vec<Availability>),
    /// Docker's MANAGER STATUS column; none if it is empty.
    Manager(Vec<Option<ManagerCondition>>),
    /// Tasks on the node that are RUNNING and should be.
    Running(Bounds),
    /// The containers whose processes really run, whatever the managers know.
    Alive(Bounds),
}

/// Docker's MANAGER STATUS.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ManagerCondition {
    /// It is the leader.
    Leader,
    /// It is a member that the leader can reach.
    Reachable,
    /// It is a member that the leader cannot reach.
    Unreachable,
}

impl ManagerCondition {
    /// The condition of a manager, as the leader sees it.
    pub(crate) fn of(is_leader: bool, is_reachable: bool) -> Self {
        match (is_leader, is_reachable) {
            (true, _) => ManagerCondition::Leader,
            (false, true) => ManagerCondition::Reachable,
            (false, false) => ManagerCondition::Unreachable,
        }
    }

    /// Docker's word for it.
    pub(crate) fn word(self) -> &'static str {
        match self {
            ManagerCondition::Leader => "Leader",
            ManagerCondition::Reachable => "Reachable",
            ManagerCondition::Unreachable => "Unreachable",
        }
    }
}

/// A condition on a task. A state must be one of those in its list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TaskCondition {
    /// Its observed state.
    State(Vec<TaskState>),
    /// Its desired state.
    Desired(Vec<TaskState>),
    /// It is on one of these hosts.
    Node(Vec<HostId>),
    /// Its error contains this text.
    Error(String),
}

/// A condition on the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClusterCondition {
    /// One of these hosts is the leader; if the list is empty, there is no leader.
    Leader(Vec<HostId>),
    /// Nodes that are READY.
    Ready(Bounds),
    /// The standalone containers with a label whose processes run.
    Containers(ContainerCount),
}

/// A condition on requests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TrafficCondition {
    /// The number of requests of a kind.
    Count(RequestCount, Bounds),
    /// The latency within which this percentage of the answered requests stayed.
    Latency {
        /// 50, 90 or 99; 100 means the maximum.
        percent: u8,
        /// At least.
        min: SimDuration,
        /// At most.
        max: SimDuration,
    },
    /// The requests that were answered late.
    Late(Bounds),
    /// A service level objective.
    Objective(Objective),
}

/// A kind of counted requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestCount {
    /// All sent requests.
    Sent,
    /// Answered.
    Answered,
    /// All failed requests.
    Failed,
    /// Failed for one cause.
    FailedBy(FailureCause),
    /// Retries.
    Retries,
    /// The number of tasks that answered requests.
    Tasks,
}

impl RequestCount {
    /// The key in scenario files.
    #[must_use]
    pub fn key(self) -> &'static str {
        match self {
            RequestCount::Sent => "sent",
            RequestCount::Answered => "ok",
            RequestCount::Failed => "failed",
            RequestCount::FailedBy(cause) => cause.name(),
            RequestCount::Retries => "retried",
            RequestCount::Tasks => "tasks",
        }
    }
}

/// The key of a latency in scenario files.
pub(crate) fn latency_key(percent: u8) -> &'static str {
    objective::percentile_key(u16::from(percent) * 10)
}

/// The result of a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CommandOutcome {
    /// Exit code 0.
    Succeeds,
    /// A non-zero exit code, and this text in the output.
    Fails(String),
    /// Exit code 0, and each of these texts in the combined output of all commands of the entry.
    Prints(Vec<String>),
    /// At least one command of the entry has not ended: it has no answer, or its client still waits for tasks.
    Waits,
}

/// A replica of a service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TaskName {
    /// The service.
    pub service: String,
    /// Which of its replicas.
    pub replica: Replica,
}

/// Which replica of a service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Replica {
    /// By its slot.
    Slot(u32),
    /// By host, for a global service.
    Host(HostId),
}

/// Bounds of a number, both included.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bounds {
    /// At least.
    pub min: u64,
    /// At most.
    pub max: u64,
}

impl Bounds {
    /// Exactly this number.
    #[must_use]
    pub fn exactly(number: u64) -> Self {
        Bounds { min: number, max: number }
    }

    /// True if the number is within the bounds.
    #[must_use]
    pub fn contain(self, number: u64) -> bool {
        (self.min..=self.max).contains(&number)
    }
}

/// The times at which the run must stop for an expectation. Empty if it is only checked at the end.
pub(crate) fn named_times(when: When) -> Vec<SimTime> {
    match when {
        When::At(time) | When::By(time) => vec![time],
        When::Between(first, last)
        | When::Always(first, last)
        | When::Never(first, last)
        | When::Sometimes(first, last) => vec![first, last],
        When::Over(..) | When::AtEnd => Vec::new(),
    }
}

impl When {
    /// The latest instant at which it is decided; none for the end of the run.
    #[must_use]
    pub fn last(self) -> Option<SimTime> {
        match self {
            When::At(time) | When::By(time) => Some(time),
            When::Between(_, last)
            | When::Always(_, last)
            | When::Never(_, last)
            | When::Sometimes(_, last)
            | When::Over(_, last) => Some(last),
            When::AtEnd => None,
        }
    }
}

impl fmt::Display for When {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            When::At(time) => write!(f, "at {time}"),
            When::By(time) => write!(f, "by {time}"),
            When::Between(first, last) => write!(f, "between {first} and {last}"),
            When::Always(first, last) => write!(f, "always from {first} to {last}"),
            When::Never(first, last) => write!(f, "never from {first} to {last}"),
            When::Sometimes(first, last) => write!(f, "sometimes from {first} to {last}"),
            When::Over(first, last) => write!(f, "over {first} to {last}"),
            When::AtEnd => write!(f, "at the end"),
        }
    }
}

/// `6`, `6..8`, `at least 6`, `at most 8`.
impl fmt::Display for Bounds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.min, self.max) {
            (min, max) if min == max => write!(f, "{min}"),
            (0, max) => write!(f, "at most {max}"),
            (min, u64::MAX) => write!(f, "at least {min}"),
            (min, max) => write!(f, "{min} to {max}"),
        }
    }
}
