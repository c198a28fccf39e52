//! The latency and the load of the periods that fast-forward has counted in bulk. Each is spread over the steps when they are read.
use std::ops::Range;
use std::sync::Arc;

use super::{LatencyHistogram, Meter, RequestStats};
use crate::kernel::SimTime;
use crate::model::{ObjectId, TrafficId};
use crate::traffic::tally::{Tally, share};

/// For each service, its queued and its busy requests, each integrated over nanoseconds.
pub(in crate::traffic) type LoadIntegrals = Vec<[u128; 2]>;

/// What the steps of a time series lack, because it was not simulated.
#[derive(Clone, Debug, Default)]
pub(super) struct BulkPeriods {
    /// For each source, its periods in order.
    requests: Vec<Vec<Copies>>,
    loads: Vec<(Range<SimTime>, LoadIntegrals)>,
}

/// Copies of a sample that stand for a period.
#[derive(Clone, Debug)]
struct Copies {
    period: Range<SimTime>,
    count: u64,
    sample: Arc<RequestStats>,
}

impl Copies {
    /// Adds the requests that fall into the `wanted` time to `sum`.
    fn add_part_to(&self, sum: &mut RequestStats, wanted: &Range<SimTime>) {
        let (whole, wanted) = (in_nanos(&self.period), in_nanos(wanted));
        let part = |number: u64| share(number * self.count, &whole, &wanted);
        sum.latency.merge(&self.sample.latency.with_counts(part));
        sum.late += part(self.sample.late);
        sum.failed += part(self.sample.failed);
        sum.retries += part(self.sample.retries);
    }
}

fn in_nanos(period: &Range<SimTime>) -> Range<u64> {
    period.start.as_nanos()..period.end.as_nanos()
}

impl BulkPeriods {
    /// Adds the requests of a source in the `wanted` time to `sum`.
    pub(super) fn add_requests_to(&self, sum: &mut RequestStats, source: TrafficId, wanted: &Range<SimTime>) {
        let all = self.requests.get(source.index()).map_or(&[][..], Vec::as_slice);
        let first = all.partition_point(|copies| copies.period.end <= wanted.start);
        for copies in all[first..].iter().take_while(|copies| copies.period.start < wanted.end) {
            copies.add_part_to(sum, wanted);
        }
    }

    /// The integrals of the service with this number in the `wanted` time.
    pub(super) fn load(&self, service: usize, wanted: &Range<SimTime>) -> [u128; 2] {
        let mut sums = [0; 2];
        let first = self.loads.partition_point(|(period, _)| period.end <= wanted.start);
        for (period, integrals) in
            self.loads[first..].iter().take_while(|(period, _)| period.start < wanted.end)
        {
            let overlap = period.end.min(wanted.end).since(period.start.max(wanted.start)).as_millis();
            let length = period.end.since(period.start).as_millis().max(1);
            for (sum, integral) in sums.iter_mut().zip(integrals.get(service).unwrap_or(&[0; 2])) {
                *sum += integral * u128::from(overlap) / u128::from(length);
            }
        }
        sums
    }
}

impl Meter {
    /// The load of all services from the start up to `now`.
    pub(in crate::traffic) fn load_integrals(&self, now: SimTime) -> LoadIntegrals {
        self.steps.as_ref().map(|steps| steps.load_integrals(now)).unwrap_or_default()
    }

    /// Adds copies of the totals of a `sample` for each part of a pause.
    pub(in crate::traffic) fn add_copies(
        &mut self,
        source: TrafficId,
        sample: &Tally,
        parts: &[(Range<SimTime>, u64)],
    ) {
        let total = sample.total();
        let sample = Arc::new(RequestStats {
            latency: LatencyHistogram::of_counts(sample.all_latencies()),
            late: total.late(),
            failed: total.failed(),
            retries: sample.retries(),
            closed_connections: 0,
        });
        for (period, count) in parts {
            let copies = Copies { period: period.clone(), count: *count, sample: Arc::clone(&sample) };
            for window in self.windows.iter_mut().filter(|window| window.source == source) {
                copies.add_part_to(&mut window.stats, &window.period);
            }
            if let Some(steps) = &mut self.steps {
                let all = &mut steps.bulk.requests;
                all.resize_with(all.len().max(source.index() + 1), Vec::new);
                all[source.index()].push(copies);
            }
        }
    }

    /// Adds copies of the load since it had the `earlier` integrals, for a pause that begins now.
    pub(in crate::traffic) fn add_copies_of_load(
        &mut self,
        earlier: &LoadIntegrals,
        pause: &Range<SimTime>,
        copies: u64,
    ) {
        let Some(steps) = &mut self.steps else { return };
        let mut integrals = steps.load_integrals(pause.start);
        for (sums, before) in integrals.iter_mut().zip(earlier) {
            *sums = [0, 1].map(|index| (sums[index] - before[index]) * u128::from(copies));
        }
        steps.bulk.loads.push((pause.clone(), integrals));
    }
}
