//! Virtual time as clients read it: it counts from the beginning of 2026, and is then moved to the present.
use std::time::{Duration, UNIX_EPOCH};

use scenarios::cluster::{SimDuration, SimTime};

use crate::session::Session;

/// The beginning of 2026 in seconds since 1970.
pub(crate) const START: u64 = 1_767_225_600;
const SECOND: u64 = 1_000_000_000;

impl Session {
    /// A virtual time in nanoseconds since 1970.
    pub(crate) fn nanoseconds(&self, time: SimTime) -> u64 {
        START * SECOND + (time + self.epoch()).as_nanos()
    }

    /// A virtual time as text.
    pub(crate) fn real_time(&self, time: SimTime) -> String {
        let time = UNIX_EPOCH + Duration::from_nanos(self.nanoseconds(time));
        humantime::format_rfc3339_nanos(time).to_string()
    }

    /// The virtual time of a parameter, which clients write as seconds since 1970: `1767225600.25`.
    pub(crate) fn virtual_time(&self, text: &str) -> Option<SimTime> {
        let (seconds, fraction) = text.split_once('.').unwrap_or((text, ""));
        let fraction = format!("{fraction:0<9}").get(..9)?.parse::<u64>().ok()?;
        let time = seconds.parse::<u64>().ok()?.saturating_mul(SECOND).saturating_add(fraction);
        let since_start = time.saturating_sub(START * SECOND).saturating_sub(self.epoch().as_nanos());
        Some(SimTime::ZERO + SimDuration::from_nanos(since_start))
    }
}
