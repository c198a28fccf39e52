//! The times of `--since` and `--until`, as docker's `GetTimestamp` parses them.
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::command::LogMoment;
use stacks::Timestamp;

use super::values::{Refused, refused};

const SECOND: i128 = 1_000_000_000;
/// The Unix time at which every run starts: 2026-01-01T00:00:00Z.
const RUN_START_SECONDS: i128 = 1_767_225_600;

/// The value of `--since` or `--until`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum LogTime {
    /// Empty or `0`: no limit.
    Unlimited,
    /// Before every line.
    BeforeRun,
    During(LogMoment),
}

impl LogTime {
    /// The limit for a lower bound, or for an upper bound that is not [`LogTime::BeforeRun`].
    pub(super) fn moment(self) -> Option<LogMoment> {
        match self {
            LogTime::Unlimited => None,
            LogTime::BeforeRun => Some(LogMoment::At(SimTime::ZERO)),
            LogTime::During(moment) => Some(moment),
        }
    }
}

/// Later than every line.
pub(super) const FUTURE: LogMoment = LogMoment::At(SimTime::FAR_FUTURE);

/// Parses a duration before now, an RFC 3339 date, or Unix seconds.
pub(super) fn parse(text: &str) -> Result<LogTime, Refused> {
    if text.is_empty() || text == "0" {
        return Ok(LogTime::Unlimited);
    }
    if let Ok(duration) = stacks::units::duration(text) {
        // A negative duration points to the future.
        let ago = u64::try_from(duration.0).map(SimDuration::from_nanos);
        return Ok(LogTime::During(ago.map_or(FUTURE, LogMoment::Ago)));
    }
    let Some(nanos) = unix_nanos(text).or_else(|| Timestamp::parse_flag(text).map(Timestamp::unix_nanos))
    else {
        return refused(
            "expected a duration such as 10s, a valid date such as 2026-01-01T00:00:30Z, or Unix seconds",
        );
    };
    Ok(match nanos - RUN_START_SECONDS * SECOND {
        ..0 => LogTime::BeforeRun,
        elapsed => {
            LogTime::During(u64::try_from(elapsed).map(SimTime::from_nanos).map_or(FUTURE, LogMoment::At))
        }
    })
}

/// Parses `seconds[.fraction]`. Fractions of a nanosecond are dropped.
fn unix_nanos(text: &str) -> Option<i128> {
    let (seconds, fraction) = text.split_once('.').unwrap_or((text, "0"));
    let is_digits = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    if !is_digits(seconds.strip_prefix('+').unwrap_or(seconds)) || !is_digits(fraction) {
        return None;
    }
    let nanos: i128 = format!("{fraction:0<9.9}").parse().ok()?;
    Some(i128::from(seconds.parse::<i64>().ok()?) * SECOND + nanos)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn all_forms_of_dates_and_unix_times_are_accepted() {
        for (text, millis) in [
            ("2026-01-01T00:00:30Z", 30_000),
            ("2026-01-01T00:00:30", 30_000),
            ("2026-01-01T00:00:30.25", 30_250),
            ("2026-01-01T00:00:30.250000000999Z", 30_250),
            ("2026-01-01T09:00:30.5+09:00", 30_500),
            ("2025-12-31T19:00:30-05:00", 30_000),
            ("2026-01-01T00:02", 120_000),
            ("2026-01-01T01:02+01:00", 120_000),
            ("2026-01-01T01", 3_600_000),
            ("2026-01-01T01Z", 3_600_000),
            ("2026-01-01-01:00", 3_600_000),
            ("2026-01-02Z", 86_400_000),
            ("2026-03-01", 59 * 86_400_000),
            ("2028-02-29", (2 * 365 + 59) * 86_400_000),
            ("1767225605", 5_000),
            ("1767225605.25", 5_250),
        ] {
            assert_eq!(
                parse(text),
                Ok(LogTime::During(LogMoment::At(SimTime::from_millis(millis)))),
                "{text}"
            );
        }
    }

    #[test]
    fn durations_count_back_from_now() {
        assert_eq!(parse("1m10s"), Ok(LogTime::During(LogMoment::Ago(SimDuration::from_secs(70)))));
        assert_eq!(parse("0s"), Ok(LogTime::During(LogMoment::Ago(SimDuration::ZERO))));
        assert_eq!(parse("0"), Ok(LogTime::Unlimited));
    }

    #[test]
    fn times_outside_the_run_do_not_overflow() {
        for text in ["1767225600000", "9223372036854775807.9", "9999-01-01", "-5m"] {
            assert_eq!(parse(text), Ok(LogTime::During(FUTURE)), "{text}");
        }
        for text in ["1", "1999-01-01", "0000-01-01T00:00:00+24:00"] {
            assert_eq!(parse(text), Ok(LogTime::BeforeRun), "{text}");
        }
    }

    #[test]
    fn impossible_times_are_refused() {
        let dates = ["2026-02-31", "2027-02-29", "2026-13-01", "99999999999999999-01-01", "2026-01-01T"];
        let times = ["2026-01-01T24:00", "2026-01-01T00:60", "2026-01-01T00:00:60", "2026-01-01T00:00.5"];
        let others =
            ["2026-01-01T00:00:00.", "2026-01-01T00+99:00", "soon", "9223372036854775808", "1.", "-1"];
        for text in dates.into_iter().chain(times).chain(others) {
            assert!(parse(text).is_err(), "{text}");
        }
    }

    proptest! {
        #[test]
        fn no_text_makes_it_panic(text in "[0-9]{4}-[0-9]{2}-[-+0-9TZ:.é]{0,30}|[-+0-9.hs]{0,30}|.{0,20}") {
            let _ = parse(&text);
        }
    }
}
