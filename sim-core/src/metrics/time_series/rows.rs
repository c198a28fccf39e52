//! The rows of the time series.
use crate::kernel::{SimDuration, SimTime};
use crate::metrics::history::ReplicaCounts;
use crate::model::{Availability, HostId, NodeState, ServiceId, TaskId, TaskState};
use crate::traffic::{Counts, LatencyHistogram, ServiceLoad};

/// The requests that one source first sent in a step, whenever they ended.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TrafficSample {
    /// Sent, answered and late requests, and failed ones by cause.
    pub counts: Counts,
    /// Their attempts after a failed one.
    pub retries: u64,
    /// The latencies of the answered ones.
    pub latency: LatencyHistogram,
    /// Keep-alive connections, idle or not, that tasks closed in this step because they stopped.
    pub closed_connections: u64,
}

/// One service in a step. Before its creation, all is zero.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct ServiceSample {
    /// Its replicas at the end of the step.
    pub replicas: ReplicaCounts,
    /// Its tasks that wait for a node at the end of the step.
    pub pending: u64,
    /// The part of the step in which it was down.
    pub downtime: SimDuration,
    /// Its mean queue length and utilization in the step.
    pub load: ServiceLoad,
}

/// One host and its node at the end of a step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct NodeSample {
    /// True if the host has power and is not frozen, whatever the managers believe.
    pub is_up: bool,
    /// Its STATUS in `docker node ls`. `None` while it is not in the swarm.
    pub status: Option<NodeState>,
    /// Its AVAILABILITY there.
    pub availability: Option<Availability>,
    /// The tasks that the managers list as running on it.
    pub tasks_listed: u64,
    /// The tasks whose containers really run on it.
    pub tasks_alive: u64,
    /// Its CPUs, in billionths.
    pub nano_cpus: u64,
    /// What the scheduler has reserved of them. A task holds its reservation until the managers learn of its end.
    pub reserved_nano_cpus: u64,
    /// Its memory.
    pub memory_bytes: u64,
    /// What the scheduler has reserved of it.
    pub reserved_memory_bytes: u64,
    /// What its programs use. Only images with a `memory` key use any.
    pub used_memory_bytes: u64,
}

/// The managers at the end of a step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct ClusterSample {
    /// The host whose control loops run, if any.
    pub leader: Option<HostId>,
    /// The Raft term of the leader or, without one, the highest of any manager. It stays while no manager runs.
    pub term: u64,
    /// The index of the last committed entry of the Raft log. It stays while no manager runs.
    pub commit_index: u64,
}

/// The life of one task. [`ObjectIndex::task`](crate::metrics::ObjectIndex::task) has its service, slot, node and last state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TaskTimes {
    /// The task.
    pub task: TaskId,
    /// For each of [`Self::STATES`].
    reached: [Option<SimTime>; Self::STATES.len()],
    /// When the managers recorded a state after RUNNING, such as COMPLETE or FAILED.
    pub ended: Option<SimTime>,
    /// When its container really started.
    pub container_started: Option<SimTime>,
    /// When its container really ended.
    pub container_ended: Option<SimTime>,
}

impl TaskTimes {
    /// The states of a task before its end.
    pub const STATES: [TaskState; 8] = [
        TaskState::New,
        TaskState::Pending,
        TaskState::Assigned,
        TaskState::Accepted,
        TaskState::Preparing,
        TaskState::Ready,
        TaskState::Starting,
        TaskState::Running,
    ];

    pub(crate) fn new(task: TaskId) -> Self {
        TaskTimes {
            task,
            reached: [None; Self::STATES.len()],
            ended: None,
            container_started: None,
            container_ended: None,
        }
    }

    pub(crate) fn reach(&mut self, state: TaskState, time: SimTime) {
        let index = Self::STATES.iter().position(|known| *known == state);
        index.map_or(&mut self.ended, |index| &mut self.reached[index]).get_or_insert(time);
    }

    /// When the managers recorded one of [`Self::STATES`]. `None` if they never did in this run: the task did not get that far,
    /// or its agent reported a later state first.
    #[must_use]
    pub fn reached(&self, state: TaskState) -> Option<SimTime> {
        self.reached[Self::STATES.iter().position(|known| *known == state)?]
    }

    /// The time from its creation until its container started.
    #[must_use]
    pub fn waiting_time(&self) -> Option<SimDuration> {
        Some(self.container_started?.since(self.reached(TaskState::New)?))
    }
}

/// One execution of a job. Each update of the job begins another one.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct JobRun {
    /// The job.
    pub service: ServiceId,
    /// The number that Docker gives this execution.
    pub iteration: u64,
    /// When its first task was created.
    pub started: SimTime,
    /// When the managers recorded the last completion that it needs. `None` if they have not.
    pub completed: Option<SimTime>,
    /// The completions that it needs. A global job needs one on each node that has got a task.
    pub completions_wanted: u64,
    /// The completions that it has.
    pub completions: u64,
    /// Its tasks, including those that failed, in the order of their creation.
    pub tasks: Vec<TaskId>,
}

impl JobRun {
    /// Its makespan: the time from its start to its completion.
    #[must_use]
    pub fn completion_time(&self) -> Option<SimDuration> {
        Some(self.completed?.since(self.started))
    }
}
