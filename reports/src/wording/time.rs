//! Formats times for people: seconds with three decimal places, rounded down. From one day on, they have the day and the time of
//! day, and the first day is day 0.
use sim_core::kernel::decimal::decimal;
use sim_core::kernel::{SimDuration, SimTime};

use crate::analysis::run::{DAY, TimeUnit};
use crate::say;
use crate::wording::locale::Locale;

/// `43.912 s`, or `41d 03:12:07.912`.
pub(crate) fn seconds(time: SimTime) -> String {
    match day_and_clock(time) {
        (0, _) => time.in_seconds(),
        (day, [hours, minutes, seconds]) => {
            format!("{day}d {hours:02}:{minutes:02}:{seconds:02}.{:03}", time.as_nanos() / 1_000_000 % 1_000)
        }
    }
}

/// A time as an option takes it, rounded down to a minute: `41d3h12m`.
pub(crate) fn as_argument(time: SimTime) -> String {
    let (day, [hours, minutes, _]) = day_and_clock(time);
    format!("{day}d{hours}h{minutes}m")
}

/// An exact time as a scenario or an option takes it: `43.912s`, or from one day on `41d3h12m7s`.
#[must_use]
pub fn time_as_written(time: SimTime) -> String {
    let (day, [hours, minutes, _]) = day_and_clock(time);
    if day == 0 {
        return time.to_string();
    }
    let mut text = format!("{day}d");
    for (count, unit) in [(hours, 'h'), (minutes, 'm')] {
        if count > 0 {
            text += &format!("{count}{unit}");
        }
    }
    let rest = SimDuration::from_nanos(time.as_nanos() % SimDuration::from_secs(60).as_nanos());
    if rest.is_zero() { text } else { format!("{text}{rest}") }
}

fn in_tenths(time: SimTime) -> u64 {
    (time.since(SimTime::ZERO).as_millis() + 50) / 100
}

fn day_and_clock(time: SimTime) -> (u64, [u64; 3]) {
    let seconds = time.since(SimTime::ZERO).as_secs();
    (seconds / DAY.as_secs(), [seconds / 3_600 % 24, seconds / 60 % 60, seconds % 60])
}

/// Microseconds since the start, as the page and viewers of traces have them.
pub(crate) fn micros(time: SimTime) -> u64 {
    time.as_nanos() / 1_000
}

/// As short as possible: `30 s`, `43.912 s`.
pub(crate) fn short(time: SimTime) -> String {
    decimal(time.as_nanos() / 1_000_000, 3) + " s"
}

/// A span in its two largest units, in English: `2 h 3 min`.
#[must_use]
pub fn rounded_span(span: SimDuration) -> String {
    Locale::ENGLISH.rounded_span(span)
}

impl Locale {
    /// [`short`] in a sentence, or `day 41 03:12:07`.
    pub(crate) fn time(self, time: SimTime) -> String {
        self.after_first_day(time).unwrap_or_else(|| self.in_largest_units(time.as_nanos() / 1_000_000, 3))
    }

    /// [`seconds`] in a sentence, or `day 41 03:12:07`.
    pub(crate) fn exact_time(self, time: SimTime) -> String {
        self.after_first_day(time).unwrap_or_else(|| self.with_unit(&seconds(time)))
    }

    /// A time of the answer, rounded to a tenth of a second: `30 s`, `45.9 s`, or `day 41 03:12`.
    pub(crate) fn moment(self, time: SimTime) -> String {
        if time < SimTime::ZERO + DAY {
            self.in_largest_units(in_tenths(time), 1)
        } else {
            self.day_and_minute(time)
        }
    }

    /// Like [`moment`](Self::moment), with a decimal even if that is zero, so that times are aligned.
    pub(crate) fn column_time(self, time: SimTime) -> String {
        let tenths = in_tenths(time);
        if time < SimTime::ZERO + DAY && self.time_unit() == TimeUnit::Seconds {
            self.with_unit(&format!("{}.{}", tenths / 10, tenths % 10))
        } else {
            self.moment(time)
        }
    }

    /// Seconds with so many decimal places, in the units of the scenario: `4032.5 s`, `67 min 12.5 s` or `1 h 7 min 12.5 s`.
    fn in_largest_units(self, mut amount: u64, places: u32) -> String {
        let mut parts = Vec::new();
        for (unit, seconds, key) in
            [(TimeUnit::Hours, 3_600, "span-hours"), (TimeUnit::Minutes, 60, "span-minutes")]
        {
            let size = seconds * 10_u64.pow(places);
            if self.time_unit() >= unit && amount >= size {
                parts.push(say!(self, key, count = (amount / size).to_string()));
                amount %= size;
            }
        }
        parts.extend((amount > 0 || parts.is_empty()).then(|| self.with_unit(&decimal(amount, places))));
        parts.join(" ")
    }

    fn after_first_day(self, time: SimTime) -> Option<String> {
        let (day, [hours, minutes, seconds]) = day_and_clock(time);
        let clock = || format!("{hours:02}:{minutes:02}:{seconds:02}");
        (day > 0).then(|| say!(self, "time-of-day", day = day.to_string(), clock = clock()))
    }

    /// `day 41 03:12`
    pub(crate) fn day_and_minute(self, time: SimTime) -> String {
        let (day, [hours, minutes, _]) = day_and_clock(time);
        say!(self, "time-of-day", day = day.to_string(), clock = format!("{hours:02}:{minutes:02}"))
    }

    /// A span in its two largest units, rounded down: `365 d`, `2 h 3 min`, `12.3 s`.
    pub(crate) fn rounded_span(self, span: SimDuration) -> String {
        let (days, [hours, minutes, seconds]) = day_and_clock(SimTime::ZERO + span);
        let amounts = [(days, "span-days"), (hours, "span-hours"), (minutes, "span-minutes")];
        let Some(largest) = amounts.iter().position(|(count, _)| *count > 0) else {
            return self.with_unit(&if seconds > 0 {
                decimal(span.as_millis() / 100, 1)
            } else {
                decimal(span.as_millis(), 3)
            });
        };
        let part = |index: usize| match amounts.get(index) {
            Some((count, key)) => (*count > 0).then(|| say!(self, key, count = count.to_string())),
            None => (seconds > 0).then(|| self.with_unit(&seconds.to_string())),
        };
        [largest, largest + 1].into_iter().filter_map(part).collect::<Vec<_>>().join(" ")
    }

    /// A span in a sentence: `43.912 s`.
    pub(crate) fn span(self, nanoseconds: u64) -> String {
        self.with_unit(&SimDuration::from_nanos(nanoseconds).in_seconds())
    }

    /// A span without needless decimals: `0 s`, `43.91 s`. From an hour on, it is [rounded](Self::rounded_span).
    pub(crate) fn short_span(self, span: SimDuration) -> String {
        if span.as_secs() < 3_600 { self.time(SimTime::ZERO + span) } else { self.rounded_span(span) }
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
    fn long_times_have_days_and_long_spans_two_units() {
        let time = SimTime::from_millis(3_553_927_912);
        assert_eq!(seconds(time), "41d 03:12:07.912");
        assert_eq!(Locale::ENGLISH.time(time), "day 41 03:12:07");
        assert_eq!([Locale::ENGLISH.day_and_minute(time), as_argument(time)], ["day 41 03:12", "41d3h12m"]);
        let spans = [250, 12_345, 61_000, 3_600_000, 7_399_000, 31_536_000_000];
        assert_eq!(
            spans.map(|millis| Locale::ENGLISH.rounded_span(SimDuration::from_millis(millis))),
            ["0.25 s", "12.3 s", "1 min 1 s", "1 h", "2 h 3 min", "365 d"]
        );
    }

    #[test]
    fn short_times_have_no_needless_decimals() {
        assert_eq!(short(SimTime::from_secs(30)), "30 s");
        assert_eq!(short(SimTime::ZERO), "0 s");
        assert_eq!(short(SimTime::from_millis(43_910)), "43.91 s");
    }
}
