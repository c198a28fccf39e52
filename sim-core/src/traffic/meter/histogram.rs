//! A sparse histogram of latencies, small enough to keep one for each step of a run.
//!
//! Its buckets have three significant decimal digits and include their upper bound. So "how many took at most 250 ms" has an
//! exact answer, which objectives and the buckets of OpenMetrics need, and which binary buckets cannot give.
use crate::kernel::SimDuration;

/// The latencies of answered requests. Each is rounded up to three significant digits, which adds less than 1 %.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct LatencyHistogram {
    /// The upper bound in microseconds and the count of each bucket that is not empty, in ascending order.
    buckets: Vec<(u64, u64)>,
    sum_nanos: u128,
    max: SimDuration,
}

impl LatencyHistogram {
    /// Adds one latency.
    #[inline]
    pub fn record(&mut self, latency: SimDuration) {
        self.sum_nanos += u128::from(latency.as_nanos());
        self.max = self.max.max(latency);
        self.add_to_bucket(upper_bound(latency), 1);
    }

    /// Adds all latencies of another histogram.
    pub fn merge(&mut self, other: &LatencyHistogram) {
        self.sum_nanos += other.sum_nanos;
        self.max = self.max.max(other.max);
        for (bound, count) in &other.buckets {
            self.add_to_bucket(*bound, *count);
        }
    }

    /// The number of latencies.
    #[must_use]
    pub fn count(&self) -> u64 {
        self.buckets.iter().map(|(_, count)| count).sum()
    }

    /// The number of latencies of at most `limit`. It is exact if the limit has at most three significant digits.
    #[must_use]
    pub fn count_within(&self, limit: SimDuration) -> u64 {
        let within = self.buckets.iter().take_while(|(bound, _)| SimDuration::from_micros(*bound) <= limit);
        within.map(|(_, count)| count).sum()
    }

    /// The exact sum of all latencies, in nanoseconds.
    #[must_use]
    pub fn sum_nanos(&self) -> u128 {
        self.sum_nanos
    }

    /// The latency that `percent` of the requests did not exceed: 50 is the median, 100 the maximum. `None` if there are none.
    #[must_use]
    pub fn percentile(&self, percent: u8) -> Option<SimDuration> {
        self.permille(u16::from(percent) * 10)
    }

    /// Like [`Self::percentile`], in tenths of a percent: 999 is the 99.9th percentile.
    #[must_use]
    pub fn permille(&self, permille: u16) -> Option<SimDuration> {
        let rank = (self.count() * u64::from(permille.min(1_000))).div_ceil(1_000);
        let mut seen = 0;
        for (bound, count) in &self.buckets {
            seen += count;
            if seen >= rank {
                return Some(SimDuration::from_micros(*bound).min(self.max));
            }
        }
        None
    }

    #[inline]
    fn add_to_bucket(&mut self, bound: u64, count: u64) {
        match self.buckets.binary_search_by_key(&bound, |(bound, _)| *bound) {
            Ok(index) => self.buckets[index].1 += count,
            Err(index) => self.buckets.insert(index, (bound, count)),
        }
    }
}

/// A latency in microseconds, rounded up to three significant digits.
#[inline]
fn upper_bound(latency: SimDuration) -> u64 {
    let (mut digits, mut unit) = (latency.as_nanos().div_ceil(1_000), 1);
    while digits > 1_000 {
        digits = digits.div_ceil(10);
        unit *= 10;
    }
    digits * unit
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn histogram(nanos: &[u64]) -> LatencyHistogram {
        let mut histogram = LatencyHistogram::default();
        nanos.iter().for_each(|nanos| histogram.record(SimDuration::from_nanos(*nanos)));
        histogram
    }

    #[test]
    fn a_bucket_includes_its_upper_bound() {
        let histogram = histogram(&[249_999_999, 250_000_000, 250_000_001]);
        assert_eq!(histogram.count_within(SimDuration::from_millis(250)), 2);
        assert_eq!(LatencyHistogram::default().percentile(50), None);
    }

    proptest! {
        #[test]
        fn percentiles_exceed_those_of_a_sorted_list_by_at_most_one_percent(
            mut nanos in prop::collection::vec(100_000..20_000_000_000_u64, 2..200),
            percent in 1..=100_u8,
        ) {
            let (first, second) = nanos.split_at(nanos.len() / 2);
            let mut merged = histogram(first);
            merged.merge(&histogram(second));
            prop_assert_eq!(&merged, &histogram(&nanos));
            nanos.sort_unstable();
            let exact = nanos[(nanos.len() * usize::from(percent)).div_ceil(100) - 1];
            let rounded = merged.percentile(percent).expect("it is not empty").as_nanos();
            prop_assert!((exact..=exact + exact / 100).contains(&rounded));
        }
    }
}
