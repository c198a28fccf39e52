//! Expectations about requests: numbers, for all requests or an interval, and latencies.
use sim_core::kernel::SimDuration;
use sim_core::model::{FailureCause, ObjectId, TrafficId};

use super::super::reader::Reader;
use super::ExpectationReader;
use crate::error::{NameKind, Problem};
use crate::expect::{ExpectationSubject, RequestCount, TrafficCondition, When, latency_key};
use crate::file::{self, NumberOrBounds, TextOrTable};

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
            let bounds = self.bounds(count.key(), number);
            conditions.extend(bounds.map(|bounds| TrafficCondition::Count(count, bounds)));
        }
        for (percent, number) in [(50, &file.p50), (90, &file.p90), (99, &file.p99), (100, &file.max)] {
            conditions.extend(self.latency(percent, number.as_ref()));
        }
        let over = if let Some(When::Over(first, last)) = when {
            self.check_usable_with_over(&conditions)?;
            Some((first, last))
        } else {
            None
        };
        Some(ExpectationSubject::Traffic { traffic: TrafficId::from_index(index), name, over, conditions })
    }

    /// Rejects conditions on latencies, retries and tasks, which are only known for all requests together, not per second.
    fn check_usable_with_over(&mut self, conditions: &[TrafficCondition]) -> Option<()> {
        let needs_all_requests = |condition: &TrafficCondition| match condition {
            TrafficCondition::Count(RequestCount::Retries | RequestCount::Tasks, _)
            | TrafficCondition::Latency { .. } => true,
            TrafficCondition::Count(..) => false,
        };
        if !conditions.iter().any(needs_all_requests) {
            return Some(());
        }
        let problem = Problem::Contradiction("latencies, retries and tasks cannot be checked with `over`");
        self.fail(problem, "use `at` or `by`, which cover all requests up to that time")
    }

    /// The maximum of a latency, or its bounds.
    fn latency(&mut self, percent: u8, number: Option<&NumberOrBounds>) -> Option<TrafficCondition> {
        let key = latency_key(percent);
        let (min, max) = match number? {
            TextOrTable::Text(text) => (SimDuration::ZERO, self.reader.given(text, key, Reader::duration)?),
            TextOrTable::Table(table) => {
                let file::BoundsFile { min, max } = &table.value;
                let min = self.reader.given(min, key, Reader::duration).unwrap_or_default();
                let longest = SimDuration::from_nanos(u64::MAX);
                (min, self.reader.given(max, key, Reader::duration).unwrap_or(longest))
            }
        };
        Some(TrafficCondition::Latency { percent, min, max })
    }
}
