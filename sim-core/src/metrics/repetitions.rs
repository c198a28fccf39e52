//! Counts of the repeated facts that a long run has omitted.
use std::ops::Range;

use crate::kernel::{BitSet, SimDuration, SimTime, SortedMap};
use crate::model::{Fact, FactId, ObjectId, ServiceId, Subject, TaskId};

/// What `Recorder::omit_repetitions` has left out.
#[derive(Clone, Debug, Default)]
pub struct Repetitions {
    pub(crate) tasks: BitSet,
    /// For a task that remains, how many of its successors in a row are left out.
    pub(crate) successors: SortedMap<TaskId, u64>,
    /// The facts about failed requests that stand for several, each with the tasks of the others.
    pub(crate) merged: SortedMap<FactId, Vec<TaskId>>,
    /// The remaining facts whose cause is left out.
    pub(crate) shortened: SortedMap<FactId, ()>,
    /// For each service, and by the start of each quiet span: from its first to just after its last fact that is left out.
    spans: SortedMap<ServiceId, SortedMap<SimTime, Range<SimTime>>>,
}

impl Repetitions {
    /// True if nothing is left out.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.spans.is_empty() && self.merged.is_empty()
    }

    /// True if the facts about a task are left out.
    #[must_use]
    pub fn has_task(&self, task: TaskId) -> bool {
        self.tasks.contains(task.index())
    }

    /// How many tasks are left out that followed this one, and ended as it has.
    #[must_use]
    pub fn after(&self, task: TaskId) -> u64 {
        self.successors.get(&task).copied().unwrap_or(0)
    }

    /// If a fact about failed requests stands for several, the tasks at which the others have failed.
    #[must_use]
    pub fn merged_into(&self, fact: FactId) -> Option<&[TaskId]> {
        self.merged.get(&fact).map(Vec::as_slice)
    }

    /// True if the cause of a fact is left out. The fact then names the nearest cause that remains.
    #[must_use]
    pub fn hides_cause_of(&self, fact: FactId) -> bool {
        self.shortened.contains_key(&fact)
    }

    /// The services of which tasks are left out.
    pub fn services(&self) -> impl Iterator<Item = ServiceId> {
        self.spans.keys().copied()
    }

    /// The spans of time in which tasks of a service are left out, in order.
    pub fn spans(&self, service: ServiceId) -> impl Iterator<Item = Range<SimTime>> {
        self.spans.get(&service).into_iter().flat_map(SortedMap::values).cloned()
    }

    /// True if `time` is in a span in which tasks of `service` are left out.
    #[must_use]
    pub fn covers(&self, service: ServiceId, time: SimTime) -> bool {
        let span = self.spans.get(&service).and_then(|spans| spans.range(..=time).next_back());
        span.is_some_and(|(_, span)| span.contains(&time))
    }

    /// Notes the time of a fact that is left out, in the quiet span that begins at `start`.
    pub(crate) fn cover(&mut self, service: ServiceId, start: SimTime, time: SimTime) {
        let after = time + SimDuration::from_nanos(1);
        let span = self.spans.entry(service).or_default().entry(start).or_insert(time..after);
        *span = span.start.min(time)..span.end.max(after);
    }

    pub(crate) fn is_about_omitted_tasks(&self, fact: &Fact) -> bool {
        if let Fact::Backends { tasks, .. } = fact {
            return !tasks.is_empty() && tasks.iter().all(|task| self.has_task(*task));
        }
        matches!(fact.subject(), Subject::Task(task) if self.has_task(task))
    }
}
