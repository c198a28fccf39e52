//! Converts between virtual time, which starts at the beginning of 2026, and the real time that clients see.
use std::time::{Duration, UNIX_EPOCH};

use sim_core::kernel::{SimDuration, SimTime};

/// The beginning of 2026 as a Unix time, in seconds.
pub(crate) const START_UNIX_SECONDS: u64 = 1_767_225_600;
const SECOND: u64 = 1_000_000_000;

/// The current virtual time, and its offset from real time.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Clock {
    pub(crate) now: SimTime,
    /// The real time at virtual time zero, since the beginning of 2026. It never changes, so timestamps stay as given.
    pub(crate) epoch: SimDuration,
}

impl Clock {
    pub(crate) fn unix_nanos(self, time: SimTime) -> u64 {
        START_UNIX_SECONDS * SECOND + (time + self.epoch).as_nanos()
    }

    pub(crate) fn unix_seconds(self, time: SimTime) -> u64 {
        self.unix_nanos(time) / SECOND
    }

    pub(crate) fn rfc3339(self, time: SimTime) -> String {
        humantime::format_rfc3339_nanos(UNIX_EPOCH + Duration::from_nanos(self.unix_nanos(time))).to_string()
    }

    pub(crate) fn rfc3339_seconds(self, time: SimTime) -> String {
        humantime::format_rfc3339_seconds(UNIX_EPOCH + Duration::from_secs(self.unix_seconds(time)))
            .to_string()
    }

    /// True once virtual time or the clock of clients has reached a time. `real_time` counts from the beginning of 2026.
    pub(crate) fn has_reached(self, time: SimTime, real_time: SimDuration) -> bool {
        self.now >= time || real_time.as_nanos().saturating_sub(self.epoch.as_nanos()) >= time.as_nanos()
    }

    /// Parses a Unix time such as `1767225600.25` into virtual time. Times before the run become zero.
    pub(crate) fn parse(self, text: &str) -> Option<SimTime> {
        let (seconds, fraction) = text.split_once('.').unwrap_or((text, ""));
        let fraction = format!("{fraction:0<9}").get(..9)?.parse::<u64>().ok()?;
        let seconds = seconds.parse::<i64>().ok()?.max(0).unsigned_abs();
        let nanos = seconds.saturating_mul(SECOND).saturating_add(fraction);
        Some(SimTime::from_nanos(
            nanos.saturating_sub(START_UNIX_SECONDS * SECOND).saturating_sub(self.epoch.as_nanos()),
        ))
    }
}
