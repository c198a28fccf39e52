//! How virtual time follows wall-clock time.
use std::time::Instant;

use sim_core::kernel::{SimDuration, SimTime};

/// A clock that runs faster or slower, or stands still.
pub(super) struct Clock {
    since: Instant,
    at: SimTime,
    speed: f64,
    /// True if not even clients that wait let time pass.
    is_paused: bool,
    /// True while the simulation cannot keep up. Requests then do not wait for it.
    pub(super) is_ahead: bool,
    /// How often a client has paused or gone back, which ends the jumps in progress.
    pub(super) interruptions: u64,
}

impl Clock {
    pub(super) fn new(at: SimTime, speed: f64) -> Self {
        Clock { since: Instant::now(), at, speed, is_paused: false, is_ahead: false, interruptions: 0 }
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
        self.set(self.now());
        (self.speed, self.is_paused) = (speed, false);
    }

    pub(super) fn pause(&mut self) {
        self.set_speed(0.0);
        self.is_paused = true;
        self.interruptions += 1;
    }

    /// True if time passes only for clients that wait.
    pub(super) fn runs_on_demand(&self) -> bool {
        self.speed == 0.0 && !self.is_paused
    }

    /// Continues from another virtual time.
    pub(super) fn set(&mut self, at: SimTime) {
        (self.since, self.at) = (Instant::now(), at);
    }
}
