//! Times of `--since` and `--until`: `10s` before the command, or a date. Second 0 of a run is the beginning of 2026.
use sim_core::kernel::SimTime;
use sim_core::model::command::LogMoment;

use super::values::{self, Refused};

const DAY: i64 = 86_400;
/// The days from 1970 to 2026, which is how seconds since 1970 are told from others.
const FIRST_DAY: i64 = 20_454;

/// A duration, a date such as `2026-01-01T00:00:30Z`, or seconds since 1970.
pub(super) fn moment(text: &str) -> Result<LogMoment, Refused> {
    if let Ok(span) = values::duration(text) {
        return Ok(LogMoment::Ago(span));
    }
    let seconds = text.parse::<i64>().ok().or_else(|| date(text));
    match seconds {
        // Nothing is older than the run.
        Some(seconds) => {
            let since_start = u64::try_from(seconds - FIRST_DAY * DAY).unwrap_or(0);
            Ok(LogMoment::At(SimTime::from_secs(since_start)))
        }
        None => {
            Err(Refused("expected a duration such as 10s, or a date such as 2026-01-01T00:00:30Z".to_owned()))
        }
    }
}

/// The seconds from 1970 to a date in UTC, with or without a time.
fn date(text: &str) -> Option<i64> {
    let (date, clock) = text.trim_end_matches('Z').split_once('T').unwrap_or((text, "00:00:00"));
    let numbers = |text: &str, separator| -> Option<Vec<i64>> {
        text.split(separator).map(|number| number.parse::<i64>().ok().filter(|number| *number >= 0)).collect()
    };
    let (date, clock) = (numbers(date, '-')?, numbers(clock, ':')?);
    let [year, month @ 1..=12, day @ 1..=31] = date[..] else { return None };
    let (hour, minute, second) = match clock[..] {
        [hour, minute] => (hour, minute, 0),
        [hour, minute, second] => (hour, minute, second),
        _ => return None,
    };
    // Counted from March, the leap day is the last one of a year.
    let (year, month) = if month > 2 { (year, month - 3) } else { (year - 1, month + 9) };
    let days = year * 365 + year / 4 - year / 100 + year / 400 + (month * 153 + 2) / 5 + day - 719_469;
    Some(days * DAY + hour * 3_600 + minute * 60 + second)
}

#[cfg(test)]
mod tests {
    use sim_core::kernel::SimDuration;

    use super::*;

    #[test]
    fn times_are_relative_or_dates() {
        assert_eq!(moment("10s"), Ok(LogMoment::Ago(SimDuration::from_secs(10))));
        let seconds = |text| match moment(text) {
            Ok(LogMoment::At(time)) => time.as_nanos() / 1_000_000_000,
            other => panic!("{other:?}"),
        };
        assert_eq!(seconds("2026-01-01T00:00:30Z"), 30);
        assert_eq!(seconds("2026-03-01"), 59 * 86_400);
        assert_eq!(seconds("1767225605"), 5);
        assert_eq!(seconds("1999-01-01"), 0);
        assert!(moment("soon").is_err());
    }
}
