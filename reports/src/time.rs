//! Formats times for people: seconds with three decimal places, rounded down.
use sim_core::internal::decimal;
use sim_core::kernel::{SimDuration, SimTime};

use crate::locale::Locale;
use crate::say;

/// `43.912 s`
pub(crate) fn seconds(time: SimTime) -> String {
    time.in_seconds()
}

/// Microseconds since the start, as the page and viewers of traces have them.
pub(crate) fn micros(time: SimTime) -> u64 {
    time.as_nanos() / 1_000
}

/// As short as possible: `30 s`, `43.912 s`.
pub(crate) fn short(time: SimTime) -> String {
    decimal(time.as_nanos() / 1_000_000, 3) + " s"
}

impl Locale {
    /// [`short`] in a sentence.
    pub(crate) fn time(self, time: SimTime) -> String {
        self.with_unit(&short(time))
    }

    /// [`seconds`] in a sentence.
    pub(crate) fn exact_time(self, time: SimTime) -> String {
        self.with_unit(&seconds(time))
    }

    /// A span in a sentence: `43.912 s`.
    pub(crate) fn span(self, nanoseconds: u64) -> String {
        self.with_unit(&SimDuration::from_nanos(nanoseconds).in_seconds())
    }

    /// A span without needless decimals: `0 s`, `43.91 s`.
    pub(crate) fn short_span(self, span: SimDuration) -> String {
        self.time(SimTime::ZERO + span)
    }

    /// A latency in a sentence, rounded down: `0.4 ms`, `74 ms`, `2.3 s`.
    pub(crate) fn latency(self, latency: SimDuration) -> String {
        match latency.as_millis() {
            0..10 => decimal(latency.as_nanos() / 100_000, 1) + " ms",
            millis @ 10..1_000 => format!("{millis} ms"),
            millis => self.with_unit(&decimal(millis / 100, 1)),
        }
    }

    fn with_unit(self, seconds: &str) -> String {
        say!(self, "time-seconds", number = seconds.trim_end_matches(" s"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_rounded_down_to_milliseconds() {
        assert_eq!(seconds(SimTime::from_nanos(43_912_999_999)), "43.912 s");
        assert_eq!(seconds(SimTime::ZERO), "0.000 s");
    }

    #[test]
    fn short_times_have_no_needless_decimals() {
        assert_eq!(short(SimTime::from_secs(30)), "30 s");
        assert_eq!(short(SimTime::ZERO), "0 s");
        assert_eq!(short(SimTime::from_millis(43_910)), "43.91 s");
    }
}
