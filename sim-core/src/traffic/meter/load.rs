//! How many requests the tasks of a service work on and keep waiting, integrated over time.
use crate::kernel::{Ratio, SimDuration, SimTime};

/// A number that is added up over the tasks of a service.
#[derive(Clone, Copy, Debug)]
pub(super) enum Quantity {
    /// Requests in queues.
    Queued,
    /// The part of the capacity that is in use.
    Busy,
    /// Requests that the running programs can work on at once. A program without a limit counts as one.
    Capacity,
}

/// The load of a service during a period, as averages over time.
#[derive(Clone, Copy, Debug, Default)]
#[non_exhaustive]
pub struct ServiceLoad {
    /// The mean number of requests that waited in the queues of all its tasks.
    pub queue_length: Ratio,
    /// How busy its running tasks were, from 0 to 1: the requests in progress divided by `at_once`. A program without that limit
    /// is busy while it works on any request. `None` if no task ran, or the run has no traffic.
    pub utilization: Option<Ratio>,
}

/// All changes of a number up to some time. Its integral from zero to any later time `t` is `level * t - weighted_times`, so
/// a change only takes two additions.
#[derive(Clone, Copy, Debug, Default)]
struct Sums {
    level: i64,
    /// The sum of each change multiplied by its time in nanoseconds.
    weighted_times: i128,
    /// The end of the step with the last change.
    step_end: SimTime,
}

/// A number over time. Steps without a change take no memory.
#[derive(Clone, Debug, Default)]
struct Integral {
    /// The sums after each earlier step that had a change.
    earlier: Vec<Sums>,
    latest: Sums,
}

impl Integral {
    #[cold]
    fn begin_step(&mut self, now: SimTime, step: SimDuration) {
        self.earlier.push(self.latest);
        self.latest.step_end = now.rounded_down(step) + step;
    }

    /// The integral in nanoseconds up to the boundary of a step, or to a time that is not before the latest change.
    fn until(&self, time: SimTime, step: SimDuration) -> u128 {
        let has_begun = |sums: &Sums| sums.step_end < time + step;
        let sums = if has_begun(&self.latest) {
            self.latest
        } else {
            self.earlier[self.earlier.partition_point(has_begun).saturating_sub(1)]
        };
        (i128::from(sums.level) * i128::from(time.as_nanos()) - sums.weighted_times).unsigned_abs()
    }
}

/// Each [`Quantity`] of a service over time.
#[derive(Clone, Debug, Default)]
pub(super) struct LoadHistory([Integral; 3]);

impl LoadHistory {
    /// Changes a quantity from `now` on.
    #[inline(always)]
    pub(super) fn add(&mut self, now: SimTime, step: SimDuration, quantity: Quantity, change: i64) {
        let integral = &mut self.0[quantity as usize];
        if now >= integral.latest.step_end {
            integral.begin_step(now, step);
        }
        integral.latest.level += change;
        integral.latest.weighted_times += i128::from(change).wrapping_mul(now.as_nanos().into());
    }

    /// The load between two times. Each must be the boundary of a step, or not before the latest change. `bulk` has the integrals
    /// of the queued and the busy requests that were not simulated.
    pub(super) fn between(
        &self,
        from: SimTime,
        to: SimTime,
        step: SimDuration,
        bulk: [u128; 2],
    ) -> ServiceLoad {
        let [queued, busy, capacity] =
            self.0.each_ref().map(|integral| integral.until(to, step) - integral.until(from, step));
        ServiceLoad {
            queue_length: Ratio::of_wide(queued + bulk[0], to.since(from).as_nanos().into())
                .unwrap_or_default(),
            utilization: Ratio::of_wide((busy + bulk[1]).min(capacity), capacity),
        }
    }

    /// The integrals of the queued and the busy requests up to `now`.
    pub(super) fn integrals(&self, now: SimTime, step: SimDuration) -> [u128; 2] {
        [Quantity::Queued, Quantity::Busy].map(|quantity| self.0[quantity as usize].until(now, step))
    }

    /// Frees what only periods before `time` need.
    pub(super) fn forget_before(&mut self, time: SimTime) {
        for Integral { earlier, .. } in &mut self.0 {
            let older = earlier.partition_point(|sums| sums.step_end <= time);
            earlier.drain(..older.saturating_sub(1));
        }
    }
}
