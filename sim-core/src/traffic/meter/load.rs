//! How many requests the tasks of a service work on and keep waiting, integrated over time.
use crate::kernel::{Ratio, SimDuration, SimTime};

/// The load of one task or of a whole service at one moment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Level {
    /// Requests in queues.
    pub(super) queued: u64,
    /// The part of the capacity that is in use.
    pub(super) busy: u64,
    /// Requests that the running programs can work on at once. A program without a limit counts as one.
    pub(super) capacity: u64,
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

/// A level, and the integrals of the levels before it in nanoseconds.
#[derive(Clone, Copy, Debug, Default)]
struct Checkpoint {
    time: SimTime,
    level: Level,
    queued: u128,
    busy: u128,
    capacity: u128,
}

impl Checkpoint {
    #[inline]
    fn advance(&mut self, time: SimTime) {
        let span = u128::from(time.since(self.time).as_nanos());
        self.queued += span * u128::from(self.level.queued);
        self.busy += span * u128::from(self.level.busy);
        self.capacity += span * u128::from(self.level.capacity);
        self.time = time;
    }
}

/// The load of a service over time. Steps without a change take no memory.
#[derive(Clone, Debug, Default)]
pub(super) struct LoadHistory {
    /// The last change of each earlier step that had one.
    earlier: Vec<Checkpoint>,
    latest: Checkpoint,
    /// The end of the step with the latest change.
    step_end: SimTime,
}

impl LoadHistory {
    /// Replaces the level of one task from `now` on.
    #[inline]
    pub(super) fn change(&mut self, now: SimTime, step: SimDuration, before: Level, after: Level) {
        if now >= self.step_end {
            self.earlier.push(self.latest);
            self.step_end = now.rounded_down(step) + step;
        }
        self.latest.advance(now);
        let level = &mut self.latest.level;
        level.queued = level.queued + after.queued - before.queued;
        level.busy = level.busy + after.busy - before.busy;
        level.capacity = level.capacity + after.capacity - before.capacity;
    }

    /// The load between two times. Each must be the boundary of a step, or not before the latest change.
    pub(super) fn between(&self, from: SimTime, to: SimTime) -> ServiceLoad {
        let (first, last) = (self.at(from), self.at(to));
        ServiceLoad {
            queue_length: Ratio::of_wide(last.queued - first.queued, to.since(from).as_nanos().into())
                .unwrap_or_default(),
            utilization: Ratio::of_wide(last.busy - first.busy, last.capacity - first.capacity),
        }
    }

    /// Frees what only periods before `time` need.
    pub(super) fn forget_before(&mut self, time: SimTime) {
        let older = self.earlier.partition_point(|checkpoint| checkpoint.time <= time);
        self.earlier.drain(..older.saturating_sub(1));
    }

    fn at(&self, time: SimTime) -> Checkpoint {
        let mut checkpoint = self.latest;
        if time < checkpoint.time {
            let older = self.earlier.partition_point(|checkpoint| checkpoint.time <= time);
            checkpoint = self.earlier[older.saturating_sub(1)];
        }
        checkpoint.advance(time);
        checkpoint
    }
}
