//! Finds out which tasks replace others.

use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use sim_core::metrics::ObjectIndex;
use sim_core::model::{Fact, FactId, FactRecord, NodeId, NodeState, ServiceId, TaskId, TaskState};
use sim_core::record::restart_loops::{Replica, replica};

use crate::analysis::task_names::{Age, first_of_name, initial_tasks};

/// A new task that has waited this long for the old one has reached Swarm's limit of 60 s. The wait begins before the
/// commit that creates it.
const LONGEST_WAIT: SimDuration = SimDuration::from_secs(59);

/// The next task with the name of a replaced one.
#[derive(Clone, Copy, Debug)]
struct Successor {
    task: TaskId,
    creation: FactId,
    created_at: SimTime,
}

/// The replacements among all tasks of a run.
#[derive(Debug, Default)]
pub(crate) struct Replacements {
    /// The latest task of every desired replica.
    latest: SortedMap<Replica, TaskId>,
    /// The latest task of every replica that the user has removed, under the first service of its name.
    removed: SortedMap<Replica, TaskId>,
    /// Tasks of a replica that came back while its removed task was still running, with that task.
    overlapped: SortedMap<TaskId, TaskId>,
    /// The task that each successor replaced.
    predecessors: SortedMap<TaskId, TaskId>,
    /// The successor of each replaced task.
    replaced: SortedMap<TaskId, Successor>,
    /// The fact with which each successor reached `Running`.
    started: SortedMap<TaskId, FactId>,
    /// The facts that told a task to start because its predecessor took too long to stop.
    timeouts: SortedSet<FactId>,
    /// The nodes that are Down or removed. Nothing waits for their tasks.
    lost_nodes: SortedSet<NodeId>,
}

impl Replacements {
    pub(crate) fn of(recording: &Recording) -> Self {
        let mut replacements = Replacements::default();
        let objects = &recording.census;
        let first = first_of_name(&recording.census);
        replacements
            .latest
            .extend(initial_tasks(recording).filter_map(|task| Some((replica(task, objects)?, task))));
        for record in &recording.facts {
            replacements.note(record, objects, &first);
            replacements.note_timeout(record, objects);
        }
        replacements
    }

    /// True if the task replaced another one.
    pub(crate) fn is_successor(&self, task: TaskId) -> bool {
        self.predecessors.contains_key(&task)
    }

    /// The task that this one replaced.
    pub(crate) fn predecessor(&self, task: TaskId) -> Option<TaskId> {
        self.predecessors.get(&task).copied()
    }

    /// The fact that created a task, if that task replaced another one.
    pub(crate) fn creation_as_successor(&self, task: TaskId) -> Option<FactId> {
        Some(self.replaced.get(&self.predecessor(task)?)?.creation)
    }

    /// True if another task replaced this one at exactly this time.
    pub(crate) fn is_replaced_at(&self, task: TaskId, time: SimTime) -> bool {
        self.replaced.get(&task).is_some_and(|successor| successor.created_at == time)
    }

    /// True if this fact tells a task to start because its predecessor took too long to stop.
    pub(crate) fn is_timeout(&self, fact: FactId) -> bool {
        self.timeouts.contains(&fact)
    }

    /// What a task is at a fact: old once it has a successor, and new until it runs and its predecessor has ended.
    pub(crate) fn age(&self, task: TaskId, at: FactId, objects: &ObjectIndex) -> Age {
        let successor =
            |task| self.replaced.get(&task).filter(|next| next.creation < at).map(|next| next.task);
        if let Some(next) = successor(task) {
            return if successor(next).is_some() { Age::Older } else { Age::Old };
        }
        let Some(predecessor) = self.earlier_namesake(task) else { return Age::Current };
        let has_started = self.started.get(&task).is_some_and(|started| *started < at);
        let is_alone =
            objects.task(predecessor).and_then(|entry| entry.ended).is_some_and(|ended| ended < at);
        if has_started && is_alone { Age::Current } else { Age::New }
    }

    /// The task that had the name of this one, if they can be confused.
    fn earlier_namesake(&self, task: TaskId) -> Option<TaskId> {
        self.predecessor(task).or_else(|| self.overlapped.get(&task).copied())
    }

    /// Tracks the lost nodes, and notes a fact that starts a task because the wait for its predecessor has timed out.
    fn note_timeout(&mut self, record: &FactRecord, objects: &ObjectIndex) {
        if let Fact::NodeStatus { node, to: NodeState::Down, .. } | Fact::NodeRemoved { node } = record.fact {
            self.lost_nodes.insert(node);
        } else if let Fact::NodeStatus { node, to: NodeState::Ready, .. } = record.fact {
            self.lost_nodes.remove(&node);
        } else if let Fact::TaskDesired { task, to: TaskState::Running, .. } = record.fact
            && let Some(before) = self.predecessor(task)
            && self
                .replaced
                .get(&before)
                .is_some_and(|next| record.time.since(next.created_at) >= LONGEST_WAIT)
            && let Some(old) = objects.task(before)
            && old.ended.is_none_or(|end| end > record.id)
            && old.node.is_some_and(|node| !self.lost_nodes.contains(&node))
        {
            self.timeouts.insert(record.id);
        }
    }

    /// Notes the creation, start or removal of a task. `first` maps each service to the first one that had its name.
    fn note(&mut self, record: &FactRecord, objects: &ObjectIndex, first: &SortedMap<ServiceId, ServiceId>) {
        let by_name = |(service, slot, node): Replica| (first[&service], slot, node);
        if let Fact::TaskCreated { task, .. } = record.fact
            && let Some(replica) = replica(task, objects)
        {
            let successor = Successor { task, creation: record.id, created_at: record.time };
            if let Some(before) = self.latest.insert(replica, task) {
                self.predecessors.insert(task, before);
                self.replaced.insert(before, successor);
            } else if let Some(before) = self.removed.remove(&by_name(replica)) {
                self.replaced.insert(before, successor);
                let entry = objects.task(before);
                if entry.is_some_and(|entry| entry.has_run && entry.ended.is_none_or(|end| end > record.id)) {
                    self.overlapped.insert(task, before);
                }
            }
        }
        if let Fact::TaskState { task, to: TaskState::Running, .. } = record.fact
            && self.earlier_namesake(task).is_some()
        {
            self.started.entry(task).or_insert(record.id);
        }
        // A replica that the user removed is created, not replaced, when it comes back.
        if let Fact::TaskDesired { task, to: TaskState::Remove, .. } = record.fact
            && let Some(replica) = replica(task, objects)
            && let Some(last) = self.latest.remove(&replica)
        {
            self.removed.insert(by_name(replica), last);
        }
    }
}
