//! Requests that have failed, or were answered late or slowly, as an effect that can be measured in other runs.
use std::cell::LazyCell;
use std::ops::Range;

use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use sim_core::metrics::counterfactual::{Counterfactual, StepLatencies};
use sim_core::metrics::impact::is_from_users;
use sim_core::model::{Failure, FailureCause, ObjectId, RequestsFailed, TrafficId};
use sim_core::traffic::{Counts, LatencyHistogram, Tally};

use super::seconds::Seconds;

/// How far a change can move an incident in time without preventing it.
pub(super) const SHIFT_MAX: SimDuration = SimDuration::from_secs(15);

/// Which requests count. Failed ones always do, so that no run does better by not answering.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Measure {
    #[default]
    Failed,
    NotInTime,
    SlowerThan(SimDuration),
}

/// Some requests, and the seconds in which each source has sent them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct AffectedRequests {
    pub(crate) count: u64,
    pub(crate) measure: Measure,
    pub(super) seconds: Seconds,
    /// Their numbers by the source, the first second and the end of each batch.
    batches: SortedMap<(TrafficId, u64, u64), u64>,
    /// The ways in which they have failed.
    pub(crate) causes: SortedSet<FailureCause>,
    pub(crate) has_overload_failure: bool,
}

/// True for the failures that a queue at a program can bring about.
pub(super) fn is_overload_failure(failure: Failure) -> bool {
    matches!(failure, Failure::TooSlow | Failure::QueueFull)
}

pub(crate) fn second_of(time: SimTime) -> u64 {
    time.since(SimTime::ZERO).as_secs()
}

/// The number of answers that took longer than `limit`.
pub(crate) fn count_slower(latencies: &LatencyHistogram, limit: SimDuration) -> u64 {
    latencies.count() - latencies.count_within(limit)
}

impl AffectedRequests {
    pub(crate) fn new(measure: Measure) -> Self {
        AffectedRequests { measure, ..AffectedRequests::default() }
    }

    pub(crate) fn add(&mut self, failed: &RequestsFailed) {
        self.add_seconds(
            failed.traffic,
            second_of(failed.first_sent)..second_of(failed.last_sent) + 1,
            failed.count,
        );
        self.causes.insert(failed.failure.cause());
        self.has_overload_failure |= is_overload_failure(failed.failure);
    }

    /// Adds `count` requests that a source has sent in some seconds.
    pub(crate) fn add_seconds(&mut self, source: TrafficId, seconds: Range<u64>, count: u64) {
        self.count += count;
        *self.batches.entry((source, seconds.start, seconds.end)).or_default() += count;
        self.seconds.insert(source, seconds);
    }

    /// The numbers of requests as they were added, each with the source and the seconds in which they were sent.
    pub(crate) fn batches(&self) -> impl Iterator<Item = (TrafficId, Range<u64>, u64)> {
        self.batches.iter().map(|(&(source, first, end), &count)| (source, first..end, count))
    }

    /// Adds other requests, and keeps the measure.
    pub(crate) fn join(mut self, other: &AffectedRequests) -> Self {
        self.count += other.count;
        for (batch, count) in &other.batches {
            *self.batches.entry(*batch).or_default() += count;
        }
        for (source, seconds) in other.seconds.ranges() {
            self.seconds.insert(source, seconds);
        }
        self.causes.extend(other.causes.iter().copied());
        self.has_overload_failure |= other.has_overload_failure;
        self
    }

    /// Divides the requests among ordered periods. A batch that spans several, as the repeated failures of a long run do, is
    /// divided like all failed requests of its source.
    pub(crate) fn split(&self, periods: &[Range<SimTime>], tallies: &[Tally]) -> Vec<AffectedRequests> {
        let mut pieces = SortedMap::new();
        let index_of =
            |second| periods.partition_point(|period| period.start <= SimTime::from_secs(second)).max(1) - 1;
        for (&(source, first, end), &count) in &self.batches {
            let failed_in = |from, to| {
                tallies[source.index()].between(SimTime::from_secs(from), SimTime::from_secs(to)).failed()
            };
            let indices = index_of(first)..=index_of(end - 1);
            let all_failed = LazyCell::new(|| failed_in(first, end).max(1));
            let (mut failed, mut given) = (0, 0);
            for index in indices.clone() {
                let is_last = index == *indices.end();
                let period = &periods[index];
                let seconds =
                    first.max(second_of(period.start))..if is_last { end } else { second_of(period.end) };
                let due = if is_last {
                    count
                } else {
                    failed += failed_in(seconds.start, seconds.end);
                    (u128::from(count) * u128::from(failed) / u128::from(*all_failed)) as u64
                };
                if due > given {
                    let piece = pieces.entry(index).or_insert_with(|| self.without_requests());
                    piece.add_seconds(source, seconds, due - std::mem::replace(&mut given, due));
                }
            }
        }
        pieces.into_values().collect()
    }

    fn without_requests(&self) -> Self {
        let (causes, has_overload_failure) = (self.causes.clone(), self.has_overload_failure);
        AffectedRequests { causes, has_overload_failure, ..AffectedRequests::new(self.measure) }
    }

    /// True if some of these requests could be shifted into a second of their source.
    pub(crate) fn is_near(&self, (source, second): (TrafficId, u64)) -> bool {
        let shift = SHIFT_MAX.as_secs();
        self.seconds.has_any(source, second.saturating_sub(shift), second + shift)
    }

    /// For each source, the seconds from its first to its last affected one.
    pub(crate) fn spans(&self) -> SortedMap<TrafficId, Range<u64>> {
        let mut spans = SortedMap::new();
        for (source, Range { start, end }) in self.seconds.ranges() {
            spans.entry(source).or_insert(start..end).end = end;
        }
        spans
    }

    /// From the start of the first affected second to the end of the last.
    pub(crate) fn period(&self) -> Range<SimTime> {
        let first = self.seconds.ranges().map(|(_, seconds)| SimTime::from_secs(seconds.start)).min();
        let end = self.seconds.ranges().map(|(_, seconds)| SimTime::from_secs(seconds.end)).max();
        first.unwrap_or_default()..end.unwrap_or_default()
    }
}

/// The requests that a source has sent in some seconds of a run.
pub(super) fn sent_in(run: &Counterfactual, source: TrafficId, seconds: &Range<u64>) -> Counts {
    let [from, to] = [seconds.start, seconds.end].map(SimTime::from_secs);
    run.tallies.get(source.index()).map(|tally| tally.between(from, to)).unwrap_or_default()
}

impl Measure {
    /// How many of the requests count that a source has sent in some seconds of a run.
    pub(super) fn count(self, run: &Counterfactual, source: TrafficId, seconds: &Range<u64>) -> u64 {
        self.count_among(&sent_in(run, source, seconds), run, source, seconds)
    }

    pub(super) fn count_among(
        self,
        sent: &Counts,
        run: &Counterfactual,
        source: TrafficId,
        seconds: &Range<u64>,
    ) -> u64 {
        match self {
            Measure::Failed => sent.failed(),
            Measure::NotInTime => sent.failed() + sent.late() + sent.under_way(),
            Measure::SlowerThan(limit) => {
                let steps = run.latencies.range((source, seconds.start)..(source, seconds.end));
                sent.failed() + steps.map(|(_, latencies)| count_slower(latencies, limit)).sum::<u64>()
            }
        }
    }
}

/// The latencies of users' requests. Empty without time series.
pub(crate) fn step_latencies(recording: &Recording) -> StepLatencies {
    let mut latencies = StepLatencies::new();
    let Some(series) = recording.series() else { return latencies };
    for source in users(recording) {
        let steps =
            series.periods().zip(series.traffic(source)).filter(|(_, sample)| sample.latency.count() > 0);
        latencies.extend(steps.map(|(period, sample)| ((source, second_of(period.start)), sample.latency)));
    }
    latencies
}

pub(super) fn users(recording: &Recording) -> impl Iterator<Item = TrafficId> {
    let sources = recording.setup.traffic.iter().enumerate();
    sources.filter(|(_, source)| is_from_users(source)).map(|(index, _)| TrafficId::from_index(index))
}
