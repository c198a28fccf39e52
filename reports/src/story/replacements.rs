//! Finds out which tasks replace others.
use std::collections::BTreeMap;

use sim_core::Recording;
use sim_core::kernel::SimTime;
use sim_core::metrics::ObjectIndex;
use sim_core::model::{Fact, FactId, FactRecord, NodeId, ServiceId, ServiceMode, Slot, TaskId, TaskState};

use crate::words::Age;

/// A replica: a slot of a service, or a node for a global service.
type ReplicaKey = (ServiceId, Slot, Option<NodeId>);

/// The replacements among all tasks of a run.
#[derive(Debug, Default)]
pub(super) struct Replacements {
    /// The latest task of every desired replica.
    latest: BTreeMap<ReplicaKey, TaskId>,
    /// The task that each successor replaced.
    predecessors: BTreeMap<TaskId, TaskId>,
    /// Replaced tasks, with the creation of their successor and its time.
    replaced: BTreeMap<TaskId, (FactId, SimTime)>,
    /// The fact with which each successor reached `Running`.
    started: BTreeMap<TaskId, FactId>,
}

impl Replacements {
    pub(super) fn of(recording: &Recording) -> Self {
        let mut replacements = Replacements::default();
        for record in &recording.facts {
            replacements.note(record, &recording.census);
        }
        replacements
    }

    /// True if no task replaced another one.
    pub(super) fn is_empty(&self) -> bool {
        self.predecessors.is_empty()
    }

    /// True if the task replaced another one.
    pub(super) fn is_successor(&self, task: TaskId) -> bool {
        self.predecessors.contains_key(&task)
    }

    /// The task that this one replaced.
    pub(super) fn predecessor(&self, task: TaskId) -> Option<TaskId> {
        self.predecessors.get(&task).copied()
    }

    /// True if another task replaced this one at exactly this time.
    pub(super) fn is_replaced_at(&self, task: TaskId, time: SimTime) -> bool {
        self.replaced.get(&task).is_some_and(|(_, at)| *at == time)
    }

    /// What a task is at a fact: old once it has a successor, and new until it runs and its predecessor has ended.
    pub(super) fn age(&self, task: TaskId, at: FactId, objects: &ObjectIndex) -> Age {
        if self.replaced.get(&task).is_some_and(|(replaced, _)| *replaced < at) {
            return Age::Old;
        }
        let Some(predecessor) = self.predecessor(task) else { return Age::Current };
        let has_started = self.started.get(&task).is_some_and(|started| *started < at);
        let is_alone =
            objects.task(predecessor).and_then(|entry| entry.ended).is_some_and(|ended| ended < at);
        if has_started && is_alone { Age::Current } else { Age::New }
    }

    fn note(&mut self, record: &FactRecord, objects: &ObjectIndex) {
        if let Fact::TaskCreated { task, .. } = record.fact
            && let Some(replica) = replica(task, objects)
            && let Some(before) = self.latest.insert(replica, task)
        {
            self.predecessors.insert(task, before);
            self.replaced.insert(before, (record.id, record.time));
        }
        if let Fact::TaskState { task, to: TaskState::Running, .. } = record.fact
            && self.is_successor(task)
        {
            self.started.entry(task).or_insert(record.id);
        }
        // A replica that the user removed counts as new when it comes back.
        if let Fact::TaskDesired { task, to: TaskState::Remove, .. } = record.fact
            && let Some(replica) = replica(task, objects)
        {
            self.latest.remove(&replica);
        }
    }
}

fn replica(task: TaskId, objects: &ObjectIndex) -> Option<ReplicaKey> {
    let entry = objects.task(task)?;
    let service = entry.service?;
    let global = matches!(objects.service(service)?.mode, ServiceMode::Global | ServiceMode::GlobalJob);
    Some((service, entry.slot, entry.node.filter(|_| global)))
}
