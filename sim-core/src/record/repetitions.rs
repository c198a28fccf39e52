//! Leaves out the facts that only repeat others, so that a week of a crash loop takes little more memory than an hour.
//!
//! In a quiet span, far from all commands and faults, a task is left out if its neighbors in the loop have ended as it has,
//! and requests that fail in the same way for the same reason become one fact. The index of objects and all metrics stay
//! whole, and [`Repetitions`] has what the remaining facts no longer tell.
mod loops;
mod losses;
mod spans;

use self::loops::Loops;
use self::spans::QuietSpans;
use super::{Recorder, Recording, place};
use crate::kernel::SimTime;
use crate::metrics::Repetitions;
use crate::model::{Fact, FactId, FactRecord, ProxyFact, Subject};

impl Recorder {
    /// Leaves out the kept facts that only repeat others: see [`Repetitions`]. `now` is the time of the run. It takes time in
    /// proportion to the kept facts. No hash and no metric changes.
    #[cold]
    pub fn omit_repetitions(&mut self, now: SimTime) {
        let Recorder { facts, repetitions, metrics, .. } = self;
        let spans = QuietSpans::of(facts, metrics.objects(), now);
        if spans.is_empty() {
            return;
        }
        let mut loops = Loops::of(facts, metrics.objects(), &spans);
        let merged = losses::merge(facts, metrics.origins(), (&spans, &loops), repetitions);
        loops.omit(facts, &merged, repetitions);

        // For each fact, the nearest one that remains in its chain of causes, itself included.
        let mut remaining: Vec<FactId> = Vec::with_capacity(facts.len());
        let nearest = |facts: &[FactRecord], remaining: &[FactId], cause: FactId| {
            place(facts, cause).and_then(|index| remaining.get(index).copied()).unwrap_or(cause)
        };
        for index in 0..facts.len() {
            let cause = nearest(facts, &remaining, facts[index].cause);
            let record = &mut facts[index];
            if record.fact.is_detail() {
                // The part of a proxy in failed requests goes with their fact. All other details remain.
                let has_lost_cause = std::mem::replace(&mut record.cause, cause) != cause;
                let is_omitted = has_lost_cause && matches!(record.fact, Fact::Proxy(ProxyFact::Loses(_)));
                remaining.push(if is_omitted { cause } else { record.id });
                continue;
            }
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
        let (before, mut remaining) = (facts.len(), remaining.into_iter());
        facts.retain(|record| remaining.next() == Some(record.id));
        if facts.len() * 4 < before {
            facts.shrink_to(2 * facts.len());
        }
    }
}

impl Recording {
    /// What is left out of the facts, if [`Recorder::omit_repetitions`] was called.
    #[doc(hidden)]
    #[must_use]
    pub fn repetitions(&self) -> &Repetitions {
        &self.census.repetitions
    }
}
