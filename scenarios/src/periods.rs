//! When something has held during a run.
use std::ops::Range;

use sim_core::kernel::SimTime;

/// The periods in which a condition has held, in order. One that still lasts ends in the far future.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Periods(Vec<Range<SimTime>>);

impl Periods {
    /// Takes the state of the condition at a time, which is not before that of the last call.
    pub(crate) fn update(&mut self, now: SimTime, holds: bool) {
        match self.0.last_mut().filter(|last| last.end == SimTime::FAR_FUTURE) {
            Some(open) if !holds => open.end = now,
            None if holds => self.0.push(now..SimTime::FAR_FUTURE),
            Some(_) | None => {}
        }
    }

    /// True if it has held at all, if only between two events of one instant.
    #[must_use]
    pub fn has_held(&self) -> bool {
        !self.0.is_empty()
    }

    /// The periods.
    #[must_use]
    pub fn ranges(&self) -> &[Range<SimTime>] {
        &self.0
    }
}
