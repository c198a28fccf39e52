//! The requests of a tally that fast-forward has counted in bulk, as copies of a sample.
use std::ops::Range;

use super::{Counts, Tally};
use crate::kernel::{SimDuration, SimTime};
use crate::model::IdMap;
use crate::traffic::seconds::Seconds;

/// An entry of a tally's seconds that stands for many.
#[derive(Clone, Debug)]
pub(super) struct BulkEntry {
    place: usize,
    seconds: Range<u64>,
}

/// The part of `count` that falls into `wanted`, if it is spread evenly over `whole`. The parts of adjacent ranges add up exactly.
pub(in crate::traffic) fn share(count: u64, whole: &Range<u64>, wanted: &Range<u64>) -> u64 {
    let up_to = |point: u64| {
        let passed = point.clamp(whole.start, whole.end) - whole.start;
        (u128::from(count) * u128::from(passed) / u128::from((whole.end - whole.start).max(1))) as u64
    };
    up_to(wanted.end).saturating_sub(up_to(wanted.start))
}

impl Counts {
    /// The counts with each number of ended requests replaced, and none under way.
    fn map_ended(&self, other: &Counts, change: impl Fn(u64, u64) -> u64) -> Counts {
        let mut changed = Counts {
            answered: change(self.answered, other.answered),
            late: change(self.late, other.late),
            failed: std::array::from_fn(|cause| change(self.failed[cause], other.failed[cause])),
            sent: 0,
        };
        changed.late = changed.late.min(changed.answered);
        changed.sent = changed.answered + changed.failed();
        changed
    }

    fn ended_since(&self, earlier: &Counts) -> Counts {
        self.map_ended(earlier, |count, before| count - before)
    }

    fn times(&self, copies: u64) -> Counts {
        self.map_ended(self, |count, _| count * copies)
    }

    /// The requests in the `wanted` seconds, if these counts are those of the seconds in `whole`.
    pub(super) fn part(&self, whole: Range<u64>, wanted: Range<u64>) -> Counts {
        if wanted.start <= whole.start && whole.end <= wanted.end {
            return *self;
        }
        self.map_ended(self, |count, _| share(count, &whole, &wanted))
    }
}

impl Tally {
    /// The number of requests that fast-forward has counted without simulating them.
    #[doc(hidden)]
    #[must_use]
    pub fn counted_in_bulk(&self) -> u64 {
        self.bulk.iter().map(|entry| self.seconds.get(entry.place).sent).sum()
    }

    /// A copy without the counts of each second.
    pub(in crate::traffic) fn totals(&self) -> Tally {
        Tally {
            seconds: Seconds::default(),
            bulk: Vec::new(),
            answered_by: self.answered_by.clone(),
            through: self.through.clone(),
            latencies: self.latencies.clone(),
            ..*self
        }
    }

    /// The totals of the requests that have ended since it had the `earlier` ones.
    pub(in crate::traffic) fn since(&self, earlier: &Tally) -> Tally {
        let mut ended = Tally {
            total: self.total.ended_since(&earlier.total),
            retries: self.retries - earlier.retries,
            answered_by: IdMap::new(),
            ..self.totals()
        };
        for (task, count) in self.answered_by.iter() {
            let answered = count - earlier.answered_by.get(task).unwrap_or(&0);
            if answered > 0 {
                ended.answered_by.insert(task, answered);
            }
        }
        for (host, counts) in self.through.iter() {
            ended
                .through
                .insert(host, counts.ended_since(earlier.through.get(host).unwrap_or(&Counts::default())));
        }
        ended.latencies.subtract(&earlier.latencies).expect("a histogram only grows");
        ended
    }

    /// Each latency of its answers with their number.
    pub(in crate::traffic) fn all_latencies(&self) -> impl Iterator<Item = (SimDuration, u64)> {
        let values = self.latencies.iter_recorded();
        values.map(|value| {
            let micros = self.latencies.median_equivalent(value.value_iterated_to());
            (SimDuration::from_micros(micros), value.count_at_value())
        })
    }

    /// Adds copies of the totals of a `sample` for each part of a pause. The parts are whole seconds, and follow all its requests.
    pub(in crate::traffic) fn add_copies(&mut self, sample: &Tally, parts: &[(Range<SimTime>, u64)]) {
        let mut all_copies = 0;
        for (period, copies) in parts {
            let [start, end] = [period.start, period.end].map(|time| time.since(SimTime::ZERO).as_secs());
            self.second(period.start).add(&sample.total.times(*copies));
            self.bulk.push(BulkEntry { place: self.place_of(start), seconds: start..end });
            all_copies += copies;
        }
        if all_copies == 0 {
            return;
        }
        self.total.add(&sample.total.times(all_copies));
        self.retries += sample.retries * all_copies;
        for (task, count) in sample.answered_by.iter() {
            *self.answered_by.get_or_insert_with(task, || 0) += count * all_copies;
        }
        for (host, counts) in sample.through.iter() {
            self.through.get_or_insert_with(host, Counts::default).add(&counts.times(all_copies));
        }
        for value in sample.latencies.iter_recorded() {
            let count = value.count_at_value() * all_copies;
            self.latencies.record_n(value.value_iterated_to(), count).expect("it has had this latency");
        }
    }

    /// The index of the entry that has a second, which must not be before the first one.
    #[inline(always)]
    pub(super) fn place_of(&self, second: u64) -> usize {
        if self.bulk.is_empty() {
            (second - self.first_second) as usize
        } else {
            self.place_among_bulk(second)
        }
    }

    #[inline(never)]
    fn place_among_bulk(&self, second: u64) -> usize {
        // A run asks for its latest seconds.
        let latest = self.bulk.last().filter(|entry| entry.seconds.start <= second);
        match latest
            .or_else(|| self.bulk[..self.bulk.partition_point(|entry| entry.seconds.start <= second)].last())
        {
            Some(entry) => entry.place + (second + 1).saturating_sub(entry.seconds.end) as usize,
            None => (second - self.first_second) as usize,
        }
    }

    /// The seconds for which an entry stands.
    pub(super) fn seconds_at(&self, place: usize) -> Range<u64> {
        let start = match self.bulk[..self.bulk.partition_point(|entry| entry.place <= place)].last() {
            Some(entry) if entry.place == place => return entry.seconds.clone(),
            Some(entry) => entry.seconds.end + (place - entry.place - 1) as u64,
            None => self.first_second + place as u64,
        };
        start..start + 1
    }
}
