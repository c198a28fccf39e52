//! Counts the failed tasks of an update and compares them with the allowed ratio (spec orchestration 9.5).

use crate::kernel::{SimDuration, SimTime, SortedMap, SortedSet, StateDigest};
use crate::model::{TaskId, UpdateConfig};

const BILLION: u64 = 1_000_000_000;
/// The number of significant bits in single precision.
const SINGLE_DIGITS: u32 = 24;

/// The tasks that an updater has created, and those of them that have failed.
#[derive(Clone, Debug, Default, StateDigest)]
pub(super) struct Failures {
    /// When a task was first seen running or in a later state. None before that.
    started_at: SortedMap<TaskId, Option<SimTime>>,
    failed: SortedSet<TaskId>,
}

impl Failures {
    /// Tracks a task that the updater creates.
    pub(super) fn track(&mut self, task: TaskId) {
        self.started_at.insert(task, None);
    }

    /// Records that a worker has seen its task in state RUNNING or later.
    pub(super) fn started(&mut self, task: TaskId, now: SimTime) {
        self.started_at.insert(task, Some(now));
    }

    /// True for a task of the updater that no worker has seen in state RUNNING or later.
    pub(super) fn is_awaited(&self, task: TaskId) -> bool {
        self.started_at.get(&task) == Some(&None)
    }

    /// The number of failures so far.
    pub(super) fn count(&self) -> u64 {
        self.failed.len() as u64
    }

    /// Handles a task that has ended. True if this counts as a failure and exceeds the allowed ratio of `slots`.
    pub(super) fn exceeds_ratio(
        &mut self,
        task: TaskId,
        now: SimTime,
        monitor: SimDuration,
        config: &UpdateConfig,
        slots: u64,
    ) -> bool {
        let counts = match self.started_at.get(&task) {
            None => false,
            Some(None) => true,
            Some(Some(started_at)) => now.since(*started_at) <= monitor,
        };
        counts && self.failed.insert(task) && self.exceed(config.max_failure_ratio_ppb, slots)
    }

    fn exceed(&self, ratio_ppb: u32, slots: u64) -> bool {
        Single::quotient(self.count(), slots) > Single::quotient(u64::from(ratio_ppb), BILLION)
    }
}

/// A number in single precision. SwarmKit compares such numbers, so that one of three does not exceed 0.33333334.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Single {
    exponent: i32,
    /// From 2^23 up to below 2^24, times 2^exponent; or zero.
    mantissa: u64,
}

impl Single {
    /// The quotient of two numbers, rounded to the nearest value, and to the even one if two are equally near.
    fn quotient(of: u64, by: u64) -> Self {
        if of == 0 {
            return Single { exponent: i32::MIN, mantissa: 0 };
        }
        let bits = |number: u64| (u64::BITS - number.leading_zeros()) as i32;
        // With this shift, the quotient has 24 or 25 bits.
        let shift = SINGLE_DIGITS as i32 + bits(by) - bits(of);
        let scaled = |shift: i32| (u128::from(of) << shift.max(0), u128::from(by) << (-shift).max(0));
        let (above, below) = scaled(shift);
        let shift = shift - i32::from(above / below >= 1 << SINGLE_DIGITS);
        let (above, below) = scaled(shift);
        let (whole, rest) = ((above / below) as u64, above % below);
        let up = rest * 2 > below || (rest * 2 == below && whole % 2 == 1);
        match whole + u64::from(up) {
            mantissa if mantissa == 1 << SINGLE_DIGITS => {
                Single { exponent: 1 - shift, mantissa: mantissa / 2 }
            }
            mantissa => Single { exponent: -shift, mantissa },
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The largest number of failures in `slots` slots that is tolerated.
    fn tolerated(slots: u64, ratio_ppb: u32) -> u32 {
        let config = UpdateConfig { max_failure_ratio_ppb: ratio_ppb, ..UpdateConfig::default() };
        let mut failures = Failures::default();
        let exceeds_ratio = |task: &u32| {
            failures.track(TaskId(*task));
            failures.exceeds_ratio(TaskId(*task), SimTime::ZERO, SimDuration::ZERO, &config, slots)
        };
        (0..slots as u32).find(exceeds_ratio).unwrap_or(slots as u32)
    }

    #[test]
    fn an_update_fails_only_above_the_ratio_of_outdated_slots() {
        // UPD-012
        assert_eq!(tolerated(4, 400_000_000), 1);
        assert_eq!(tolerated(5, 200_000_000), 1, "reaching the ratio is tolerated");
        assert_eq!(tolerated(1, 0), 0);
        assert_eq!(tolerated(1, 1_000_000_000), 1);
        assert_eq!(tolerated(2, 400_000_000), 0);
    }

    #[test]
    fn ratios_are_compared_in_single_precision() {
        assert_eq!(tolerated(3, 333_333_333), 1);
        assert_eq!(tolerated(3, 333_333_300), 0);
        assert_eq!(tolerated(7, 142_857_143), 1);
        let parts = |of, by| {
            let Single { exponent, mantissa } = Single::quotient(of, by);
            (mantissa, exponent)
        };
        assert_eq!(parts(1, 3), (11_184_811, -25));
        assert_eq!(parts(7, 10), (11_744_051, -24));
        assert_eq!(parts(65_535, 7), (9_586_834, -10));
        assert_eq!(parts(33_554_431, 33_554_432), (8_388_608, -23), "rounded up to the next power of two");
    }

    #[test]
    fn a_task_counts_once_and_only_within_the_monitoring_period() {
        let config = UpdateConfig::default();
        let mut failures = Failures::default();
        let at = SimTime::from_secs;
        let counts = |failures: &mut Failures, task: u32, now: u64| {
            failures.exceeds_ratio(TaskId(task), at(now), SimDuration::from_secs(5), &config, 10)
        };
        assert!(!counts(&mut failures, 1, 0), "a task of another updater");
        failures.track(TaskId(2));
        failures.started(TaskId(2), at(10));
        assert!(!counts(&mut failures, 2, 16), "too late");
        assert!(counts(&mut failures, 2, 15));
        assert!(!counts(&mut failures, 2, 15), "seen before");
        assert_eq!(failures.count(), 1);
    }
}
