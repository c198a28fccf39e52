//! Formats the values of metrics, percentages, and text that users have written.
use reports::wording::time::rounded_span;
use sim_core::kernel::{Ratio, SimDuration};

/// The spaces between the columns of a table.
pub(crate) const COLUMN_GAP: usize = 3;

/// The unit of a metric.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Unit {
    Count,
    Seconds,
    /// A share, from 0 to 1.
    Ratio,
    /// 1 if something is true of a run, and otherwise 0. Its mean is a proportion of the runs.
    Flag,
}

/// A value with its unit, rounded to about three digits.
pub(crate) fn value(value: f64, unit: Unit) -> String {
    match (unit, value.abs()) {
        // Latencies are often so short.
        (Unit::Seconds, size) if size < 0.01 => format!("{} ms", round(value * 1_000.0, 10.0)),
        (Unit::Seconds, size) if size < 1.0 => format!("{:.0} ms", value * 1_000.0),
        (Unit::Seconds, size) if size < 100.0 => format!("{value:.1} s"),
        (Unit::Seconds, size) if size >= 3_600.0 => {
            let sign = if value < 0.0 { "-" } else { "" };
            format!("{sign}{}", rounded_span(SimDuration::from_secs(size as u64)))
        }
        (Unit::Seconds, _) => format!("{value:.0} s"),
        (Unit::Count, size) if size >= 10.0 => format!("{value:.0}"),
        (Unit::Count, _) => round(value, 100.0).to_string(),
        (Unit::Ratio, _) => ratio(value).percent_text(),
        (Unit::Flag, _) => percent(value),
    }
}

/// A stored share as a fraction, so that it prints as in `run`.
fn ratio(share: f64) -> Ratio {
    const WHOLE: u64 = 1_000_000_000_000;
    Ratio::of((share * WHOLE as f64).round() as u64, WHOLE).unwrap_or_default()
}

/// A proportion as a percentage. Only 0 and 1 become `0 %` and `100 %`.
pub(crate) fn percent(proportion: f64) -> String {
    let rounded = round(proportion * 100.0, 10.0);
    if rounded >= 100.0 && proportion < 1.0 {
        ">99.9 %".to_owned()
    } else if rounded <= 0.0 && proportion > 0.0 {
        "<0.1 %".to_owned()
    } else {
        format!("{rounded} %")
    }
}

/// Rounds to multiples of `1 / steps`.
fn round(value: f64, steps: f64) -> f64 {
    (value * steps).round_ties_even() / steps
}

/// A text with escape sequences for the characters that a terminal would act on or that XML forbids.
pub(crate) fn printable(text: &str) -> String {
    text.chars().map(|c| if is_unprintable(c) { c.escape_default().to_string() } else { c.into() }).collect()
}

fn is_unprintable(c: char) -> bool {
    c.is_control() || matches!(c, '\u{fffe}' | '\u{ffff}')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_are_rounded_for_reading() {
        assert_eq!([15.94, 0.25].map(|seconds| value(seconds, Unit::Seconds)), ["15.9 s", "250 ms"]);
        let counts = [3.0, 0.5, 56.5, 2.998, 0.001].map(|count| value(count, Unit::Count));
        assert_eq!(counts, ["3", "0.5", "56", "3", "0"]);
        let percentages = [1.0, 0.9999, 0.963, 0.5, 0.0001, 0.0].map(percent);
        assert_eq!(percentages, ["100 %", ">99.9 %", "96.3 %", "50 %", "<0.1 %", "0 %"]);
    }
}
