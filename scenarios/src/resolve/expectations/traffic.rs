//! Expectations about requests: numbers, shares and latencies, for all requests or an interval.
use sim_core::model::{FailureCause, ObjectId, TrafficId};

use super::super::reader::Reader;
use super::ExpectationReader;
use super::objectives::{at_least, at_most};
use crate::error::{NameKind, Problem};
use crate::expect::objective::percentile_key;
use crate::expect::{Bounds, ExpectationSubject, Objective, RequestCount, TrafficCondition, When};
use crate::file::{NumberOrBounds, TextOrTable};

impl ExpectationReader<'_, '_> {
    pub(super) fn traffic(&mut self, when: Option<When>) -> Option<ExpectationSubject> {
        let known = &self.timeline.traffic;
        let name = self.reader.given(&self.file.traffic, "traffic", Reader::text)?;
        let Some(index) = known.iter().position(|traffic| traffic.name == name) else {
            let names = known.iter().map(|traffic| &traffic.name);
            return self.reader.unknown(&name, &self.at, NameKind::Traffic, names, "traffic sources");
        };
        let mut conditions = Vec::new();
        let file = self.file;
        let counts = [
            (RequestCount::Sent, &file.sent),
            (RequestCount::Answered, &file.ok),
            (RequestCount::Failed, &file.failed),
            (RequestCount::FailedBy(FailureCause::Refused), &file.refused),
            (RequestCount::FailedBy(FailureCause::BlackHole), &file.black_hole),
            (RequestCount::FailedBy(FailureCause::Reset), &file.reset),
            (RequestCount::FailedBy(FailureCause::Timeout), &file.timeout),
            (RequestCount::FailedBy(FailureCause::EntryDown), &file.entry_down),
            (RequestCount::FailedBy(FailureCause::Unresolved), &file.unresolved),
            (RequestCount::Retries, &file.retried),
            (RequestCount::Tasks, &file.tasks),
        ];
        for (count, number) in counts {
            conditions.extend(self.count(count, number));
        }
        let percentiles = [
            (500, &file.p50),
            (900, &file.p90),
            (950, &file.p95),
            (990, &file.p99),
            (999, &file.p99_9),
            (1_000, &file.max),
        ];
        for (permille, value) in percentiles {
            conditions.extend(self.latency(permille, value, when));
        }
        self.impact_objectives();
        let over = if let Some(When::Over(first, last)) = when {
            self.check_usable_with_over(&conditions)?;
            Some((first, last))
        } else {
            None
        };
        Some(ExpectationSubject::Traffic { traffic: TrafficId::from_index(index), name, over, conditions })
    }

    /// Rejects conditions on retries and tasks, which are only known for all requests together, not per second.
    fn check_usable_with_over(&mut self, conditions: &[TrafficCondition]) -> Option<()> {
        let needs_all_requests = |condition: &TrafficCondition| {
            matches!(condition, TrafficCondition::Count(RequestCount::Retries | RequestCount::Tasks, _))
        };
        if !conditions.iter().any(needs_all_requests) {
            return Some(());
        }
        let problem = Problem::Contradiction("retries and tasks cannot be checked with `over`");
        self.fail(problem, "use `at` or `by`, which cover all requests up to that time")
    }

    /// Reads a number of requests. A percentage is added to the objectives instead.
    fn count(&mut self, count: RequestCount, value: &Option<NumberOrBounds>) -> Option<TrafficCondition> {
        let key = count.key();
        let is_outcome =
            matches!(count, RequestCount::Answered | RequestCount::Failed | RequestCount::FailedBy(_));
        if !is_outcome || !self.is_share(key, value) {
            return Some(TrafficCondition::Count(count, self.bounds(key, value)?));
        }
        let allowed =
            self.share_bounds(key, value, if count == RequestCount::Answered { at_least } else { at_most })?;
        self.objectives.push(Objective::Share(count, allowed));
        None
    }

    /// Reads the number of late requests. A percentage is added to the objectives instead.
    pub(super) fn late(&mut self) -> Option<Bounds> {
        if !self.is_share("late", &self.file.late) {
            return self.bounds("late", &self.file.late);
        }
        let allowed = self.share_bounds("late", &self.file.late, at_most)?;
        self.objectives.push(Objective::LateShare(allowed));
        None
    }

    /// Reads a percentile of the latency. One that [`TrafficCondition`] cannot express is added to the objectives instead.
    fn latency(
        &mut self,
        permille: u16,
        value: &Option<NumberOrBounds>,
        when: Option<When>,
    ) -> Option<TrafficCondition> {
        let key = percentile_key(permille);
        if matches!(when, Some(When::Over(..) | When::AtEnd)) || matches!(permille, 950 | 999) {
            let allowed = self.duration_bounds(key, value)?;
            self.objectives.push(Objective::Latency(permille, allowed));
            return None;
        }
        let allowed = match value.as_ref()? {
            TextOrTable::Text(_) => self.duration_bounds(key, value)?,
            // Format 1 allows these bounds to be empty, or in the wrong order.
            TextOrTable::Table(table) => self.unchecked_duration_bounds(key, &table.value),
        };
        Some(TrafficCondition::Latency {
            percent: (permille / 10) as u8,
            min: *allowed.start(),
            max: *allowed.end(),
        })
    }
}
