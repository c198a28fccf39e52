//! What the control loops wait for and why the scheduler decides as it does, which no fact tells. A captured run keeps it.
//! It is part of no hash, and has a limited size: the oldest entries are dropped first.
use std::collections::VecDeque;
use std::sync::Arc;

use super::explanation::WonBy;
use super::{GenericResource, HostId, Node, NodeId, ServiceId, Task, TaskId};
use crate::kernel::queue::TimerId;
use crate::kernel::{SimTime, SortedMap};

/// The most waits that are kept.
const WAITS_MAX: usize = 20_000;
/// The most decisions that are kept.
const DECISIONS_MAX: usize = 4_000;
/// The most nodes and tasks that the kept decisions list in all.
const ROWS_MAX: usize = 150_000;
/// The number of nodes that are looked at for the decisions of one instant. Its further placements are not kept.
const VISITS_MAX: usize = 100_000;
/// In a cluster with more nodes, a decision lists only the best and a few of those that each filter rejects.
pub const ALL_NODES_MAX: usize = 128;

/// The waits and decisions of all leaders of a run.
#[derive(Clone, Debug, Default)]
pub struct Journal {
    waits: VecDeque<Wait>,
    /// The number of waits that were dropped.
    dropped: usize,
    /// The number of the wait of each timer, counted from the first one ever.
    timers: SortedMap<TimerId, usize>,
    decisions: VecDeque<Arc<PlacementDecision>>,
    rows: usize,
    /// The latest instant with decisions, and how many nodes they have looked at.
    visits: (SimTime, usize),
    /// The latest refusal of a task, by the first task that it lists.
    refusals: SortedMap<TaskId, Arc<PlacementDecision>>,
}

/// A timer of a control loop.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Wait {
    /// What is waited for.
    pub kind: WaitKind,
    /// The leader that waits. The timer ends with its leadership.
    pub leader: HostId,
    /// When it began. For a heartbeat, when that was overdue.
    pub since: SimTime,
    /// When the timer runs out.
    pub due: SimTime,
    /// When the loop cancelled it, if it did.
    pub cancelled: Option<SimTime>,
}

/// What a control loop waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WaitKind {
    /// A heartbeat of the node, which is overdue.
    Heartbeat(NodeId),
    /// The registration of the node with a new leader.
    Registration(NodeId),
    /// The restart delay of this replacement.
    RestartDelay(TaskId),
    /// The stop of the old task that this task replaces.
    OldTask(TaskId),
    /// The delay between two slots of an update.
    UpdateDelay(ServiceId),
    /// The monitoring period after the last slot of an update.
    UpdateMonitor(ServiceId),
}

/// A decision of the scheduler, with the nodes as it knew them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlacementDecision {
    /// When it was made.
    pub time: SimTime,
    /// The task, or all tasks of a group that found no node.
    pub tasks: Vec<TaskId>,
    /// The first of `tasks`, whose spec they all share.
    pub task: Arc<Task>,
    /// What was decided.
    pub verdict: Verdict,
    /// The names of the filters that apply, in the order in which they are tried.
    pub filters: Vec<&'static str>,
    /// The labels of the placement preferences, outermost first.
    pub levels: Vec<String>,
    /// The nodes in id order: see [`ALL_NODES_MAX`]. A task that was created for a node has only that one.
    pub nodes: Vec<NodeStanding>,
    /// The number of nodes that are not listed: those that each filter is the first to reject, then those that pass.
    pub unlisted: Vec<u32>,
}

/// What the scheduler decided.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The task gets this node.
    Placed(NodeId, WonBy),
    /// The task was created for this node, and may run there.
    Confirmed(NodeId),
    /// No node is suitable.
    Refused,
}

/// A node at the moment of a decision.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeStanding {
    /// The node, with its status and labels.
    pub node: Arc<Node>,
    /// One bit for each filter that rejects it, the lowest for the first.
    pub rejected_by: u8,
    /// Recent failures of this version of the service, as the ranking counts them: zero below five.
    pub failures: u32,
    /// Active tasks of the service.
    pub tasks_of_service: u32,
    /// Active tasks of all services.
    pub tasks: u32,
    /// CPU time that no task has reserved, in billionths of a CPU.
    pub free_nano_cpus: i64,
    /// Memory that no task has reserved, in bytes.
    pub free_memory_bytes: i64,
    /// Generic resources that no task has reserved.
    pub free_generic: Vec<GenericResource>,
    /// For each placement preference, the value of its label and the active tasks of the service in that branch.
    pub branch: Vec<(String, u32)>,
}

impl PlacementDecision {
    fn rows(&self) -> usize {
        self.nodes.len() + self.tasks.len()
    }
}

impl Journal {
    /// The timers that were set. Those of heartbeats are listed once they have ended; `View::missing_heartbeats` has the rest.
    pub fn waits(&self) -> impl Iterator<Item = &Wait> {
        self.waits.iter()
    }

    /// The decisions in order. A placement policy leaves none.
    pub fn decisions(&self) -> impl DoubleEndedIterator<Item = &PlacementDecision> {
        self.decisions.iter().map(|decision| &**decision)
    }

    /// Notes a wait, with its timer if that may still be cancelled.
    pub(crate) fn wait(&mut self, wait: Wait, timer: Option<TimerId>) {
        if let Some(timer) = timer {
            self.timers.insert(timer, self.dropped + self.waits.len());
        }
        self.waits.push_back(wait);
        if self.waits.len() > WAITS_MAX {
            self.waits.drain(..WAITS_MAX / 2);
            self.dropped += WAITS_MAX / 2;
            let dropped = self.dropped;
            self.timers.retain(|_, number| *number >= dropped);
        }
    }

    pub(crate) fn cancel(&mut self, timer: TimerId, now: SimTime) {
        let Some(number) = self.timers.remove(&timer) else { return };
        let wait = &mut self.waits[number - self.dropped];
        wait.cancelled = (now < wait.due).then_some(now);
    }

    /// True if another placement of this instant is kept, for which this many nodes are looked at.
    pub(crate) fn admits(&mut self, now: SimTime, nodes: usize) -> bool {
        let before = if self.visits.0 == now { self.visits.1 } else { 0 };
        self.visits = (now, before + nodes);
        before < VISITS_MAX
    }

    /// Keeps a decision, unless it repeats a refusal.
    pub(crate) fn decide(&mut self, decision: PlacementDecision) {
        let (first, decision) = (decision.task.id, Arc::new(decision));
        if decision.verdict == Verdict::Refused {
            let is_same = |last: &Arc<PlacementDecision>| {
                (&last.tasks, &last.nodes, &last.unlisted)
                    == (&decision.tasks, &decision.nodes, &decision.unlisted)
            };
            if self.refusals.get(&first).is_some_and(is_same) {
                return;
            }
            self.refusals.insert(first, Arc::clone(&decision));
        }
        self.rows += decision.rows();
        self.decisions.push_back(decision);
        while self.decisions.len() > DECISIONS_MAX || self.rows > ROWS_MAX && self.decisions.len() > 1 {
            let oldest = self.decisions.pop_front().expect("there is more than one");
            self.rows -= oldest.rows();
            if self.refusals.get(&oldest.task.id).is_some_and(|last| Arc::ptr_eq(last, &oldest)) {
                self.refusals.remove(&oldest.task.id);
            }
        }
    }
}
