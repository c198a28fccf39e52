//! How virtual time follows wall-clock time.
use std::time::Instant;

use sim_core::kernel::{SimDuration, SimTime};

/// A clock that runs faster or slower, or stands still.
pub(super) struct Clock {
    since: Instant,
    at: SimTime,
    speed: f64,
}

impl Clock {
    pub(super) fn new(at: SimTime, speed: f64) -> Self {
        Clock { since: Instant::now(), at, speed }
    }

    pub(super) fn now(&self) -> SimTime {
        #[expect(
            clippy::cast_possible_truncation,
            clippy::cast_sign_loss,
            reason = "speeds are not negative"
        )]
        let passed = (self.since.elapsed().as_secs_f64() * self.speed * 1e9) as u64;
        self.at + SimDuration::from_nanos(passed)
    }

    pub(super) fn set_speed(&mut self, speed: f64) {
        *self = Clock::new(self.now(), speed);
    }

    /// Continues from another virtual time.
    pub(super) fn set(&mut self, at: SimTime) {
        *self = Clock::new(at, self.speed);
    }
}
