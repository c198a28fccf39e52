//! Runs one event at a time, for callers that look at the whole simulation between events.
//!
//! Steps followed by the call that they name have the same effect and the same hashes as that call alone.
use super::{Observer, Simulation};
use crate::kernel::{SimDuration, SimTime};

const NANOSECOND: SimDuration = SimDuration::from_nanos(1);

impl Simulation {
    /// Handles the next event of [`Simulation::run_before`]. False if there is none left.
    #[doc(hidden)]
    pub fn step_before(&mut self, end: SimTime, observer: &mut dyn Observer) -> bool {
        self.cluster.open_from = end;
        self.resume(observer);
        self.step(end, observer)
    }

    /// Handles the next event of [`Simulation::run_towards`]. False if there is none left.
    #[doc(hidden)]
    pub fn step_towards(&mut self, end: SimTime, pause: SimTime, observer: &mut dyn Observer) -> bool {
        self.cluster.open_from = end + NANOSECOND;
        self.resume(observer);
        self.step(pause + NANOSECOND, observer)
    }

    /// The time to which [`Simulation::next_instant`] would move the clock.
    pub fn after_next_instant(&mut self, end: SimTime) -> SimTime {
        let next = self.effects.queue.peek_time().unwrap_or(end).max(self.now());
        (next + NANOSECOND).min(end)
    }
}
