//! Leaves out the facts that only repeat others, so that a week of a crash loop takes little more memory than an hour.
//!
//! In a quiet span, far from all commands and faults, a task is left out if its neighbors in the loop have ended as it has,
//! and requests that fail in the same way for the same reason become one fact. The index of objects and all metrics stay
//! whole, and [`Repetitions`] has what the remaining facts no longer tell.
mod loops;
mod losses;
mod spans;

use std::ops::Range;

use self::loops::Loops;
use self::spans::QuietSpans;
use super::{Recorder, Recording, place};
use crate::kernel::{BitSet, SimDuration, SimTime, SortedMap};
use crate::model::{ExtendedFact, Fact, FactId, FactRecord, ObjectId, ProxyFact, ServiceId, Subject, TaskId};

/// What [`Recorder::omit_repetitions`] has left out.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Repetitions {
    tasks: BitSet,
    /// For a task that remains, how many of its successors in a row are left out.
    successors: SortedMap<TaskId, u64>,
    /// The facts about failed requests that stand for several, each with the tasks of the others.
    merged: SortedMap<FactId, Vec<TaskId>>,
    /// The remaining facts whose cause is left out.
    shortened: SortedMap<FactId, ()>,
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

    /// True if a time is in one of these spans.
    #[must_use]
    pub fn covers(&self, service: ServiceId, time: SimTime) -> bool {
        let span = self.spans.get(&service).and_then(|spans| spans.range(..=time).next_back());
        span.is_some_and(|(_, span)| span.contains(&time))
    }

    /// Notes the time of a fact that is left out, in the quiet span that begins at `start`.
    fn cover(&mut self, service: ServiceId, start: SimTime, time: SimTime) {
        let after = time + SimDuration::from_nanos(1);
        let span = self.spans.entry(service).or_default().entry(start).or_insert(time..after);
        *span = span.start.min(time)..span.end.max(after);
    }

    fn is_about_omitted_tasks(&self, fact: &Fact) -> bool {
        if let Fact::Backends { tasks, .. } = fact {
            return !tasks.is_empty() && tasks.iter().all(|task| self.has_task(*task));
        }
        matches!(fact.subject(), Subject::Task(task) if self.has_task(task))
    }
}

impl Recorder {
    /// Leaves out the kept facts that only repeat others: see [`Repetitions`]. `now` is the time of the run. It takes time in
    /// proportion to the kept facts. No hash and no metric changes.
    #[cold]
    pub fn omit_repetitions(&mut self, now: SimTime) {
        let Recorder { facts, extended_facts, repetitions, metrics, .. } = self;
        let spans = QuietSpans::of(facts, extended_facts, metrics.objects(), now);
        if spans.is_empty() {
            return;
        }
        let mut loops = Loops::of(facts, metrics.objects(), &spans);
        let merged = losses::merge(facts, extended_facts, metrics.origins(), (&spans, &loops), repetitions);
        loops.omit(facts, &merged, repetitions);

        // For each fact, the nearest one that remains in its chain of causes, itself included.
        let mut remaining: Vec<FactId> = Vec::with_capacity(facts.len());
        let nearest = |facts: &[FactRecord], remaining: &[FactId], cause: FactId| {
            place(facts, cause).and_then(|index| remaining.get(index).copied()).unwrap_or(cause)
        };
        for index in 0..facts.len() {
            let cause = nearest(facts, &remaining, facts[index].cause);
            let record = &mut facts[index];
            if merged.contains(index) || repetitions.is_about_omitted_tasks(&record.fact) {
                repetitions.shortened.remove(&record.id);
                if let Subject::Task(task) = record.fact.subject()
                    && let Some(service) = metrics.objects().task(task).and_then(|task| task.service)
                    && let Some(span) = spans.at(record.time)
                {
                    repetitions.cover(service, span.start, record.time);
                }
                remaining.push(cause);
                continue;
            }
            if std::mem::replace(&mut record.cause, cause) != cause {
                repetitions.shortened.insert(record.id, ());
            }
            remaining.push(record.id);
        }
        extended_facts.retain_mut(|record| {
            let cause = nearest(facts, &remaining, record.cause);
            let is_part_of_cause = matches!(record.fact, ExtendedFact::Proxy(ProxyFact::Loses(_)));
            std::mem::replace(&mut record.cause, cause) == cause || !is_part_of_cause
        });
        let (before, mut remaining) = (facts.len(), remaining.into_iter());
        facts.retain(|record| remaining.next() == Some(record.id));
        if facts.len() * 4 < before {
            facts.shrink_to(2 * facts.len());
        }
    }
}

impl Recording {
    /// What is left out of the facts, if [`Recorder::omit_repetitions`] was called.
    #[must_use]
    pub fn repetitions(&self) -> &Repetitions {
        &self.census.repetitions
    }
}
