//! Calendar dates with a time and a UTC offset, as YAML and docker's time flags write them.
use std::fmt;

use jiff::civil::{DateTime, date};

/// The largest UTC offset that Go accepts.
const OFFSET_MINUTES_MAX: i32 = 25 * 60;

/// A valid date and time of the Gregorian calendar, with its UTC offset.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timestamp {
    local: DateTime,
    /// Minutes east of UTC.
    offset: i32,
}

impl Timestamp {
    /// Parses the dates of docker's `--since` and `--until`: RFC 3339, in which the seconds, the minutes, the whole time
    /// and the offset may be left out. Without an offset, the time is UTC. None for an impossible date.
    #[must_use]
    pub fn parse_flag(text: &str) -> Option<Self> {
        // The first two hyphens belong to the date.
        let day = text.match_indices('-').nth(1)?.0 + 1;
        let zone = text[day..].find(['Z', '+', '-']).map_or(text.len(), |at| day + at);
        let (local, zone) = text.split_at(zone);
        let (date, time) = local.split_once('T').unwrap_or((local, "0"));
        let omitted = ":0".repeat(2_usize.saturating_sub(time.matches(':').count()));
        let zone = if zone.is_empty() { "Z" } else { zone };
        let timestamp = Self::parse(&format!("{date}T{time}{omitted}{zone}"))?;
        let (_, fraction) = time.split_once('.').unwrap_or(("", "0"));
        let is_fraction = !fraction.is_empty() && fraction.bytes().all(|byte| byte.is_ascii_digit());
        (is_fraction && timestamp.offset.abs() <= OFFSET_MINUTES_MAX).then_some(timestamp)
    }

    /// Nanoseconds since the Unix epoch; negative before 1970.
    #[must_use]
    pub fn unix_nanos(self) -> i128 {
        let since_epoch = self.local.duration_since(date(1970, 1, 1).at(0, 0, 0, 0));
        since_epoch.as_nanos() - i128::from(self.offset) * 60_000_000_000
    }

    /// Parses the timestamps of YAML: `2024-1-31`, `2024-1-31 12:00:00.5` and `2024-1-31T12:00:00+02:00`.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let (date, time) = match text.find([' ', 'T', 't']) {
            Some(at) => (&text[..at], Some((&text[at..=at], &text[at + 1..]))),
            None => (text, None),
        };
        if date.find('-') != Some(4) {
            return None;
        }
        let [year, month, day] = numbers(date, '-', 4)?;
        let (time, offset) = match time {
            None => ("0:0:0", 0),
            Some((" ", time)) => (time, 0),
            Some((_, time)) => match time.find(['Z', '+', '-']) {
                Some(at) if &time[at..] == "Z" => (&time[..at], 0),
                Some(at) => {
                    let (hours, minutes) = time[at + 1..].split_once(':')?;
                    let minutes = number(hours, 2..=2)? * 60 + number(minutes, 2..=2)?;
                    let sign = if time[at..].starts_with('-') { -1 } else { 1 };
                    (&time[..at], sign * i32::try_from(minutes).ok()?)
                }
                None => return None,
            },
        };
        let (time, fraction) = time.split_once('.').map_or((time, ""), |(time, fraction)| (time, fraction));
        let [hour, minute, second] = numbers(time, ':', 2)?;
        let nanoseconds = if fraction.is_empty() { 0 } else { number(&format!("{fraction:0<9.9}"), 9..=9)? };

        // The numbers of digits keep each part within its type.
        let [month, day, hour, minute, second] = [month, day, hour, minute, second].map(|part| part as i8);
        let local = DateTime::new(year as i16, month, day, hour, minute, second, nanoseconds as i32).ok()?;
        Some(Timestamp { local, offset })
    }

    /// As JSON and YAML write it: `2024-01-31T00:00:00Z`.
    pub(crate) fn rfc3339(self) -> String {
        let offset = if self.offset == 0 { "Z".to_owned() } else { self.offset_text(":") };
        format!("{}{offset}", self.local)
    }

    fn offset_text(self, separator: &str) -> String {
        let sign = if self.offset < 0 { '-' } else { '+' };
        let minutes = self.offset.abs();
        format!("{sign}{:02}{separator}{:02}", minutes / 60, minutes % 60)
    }
}

/// As Go prints it by default: `2024-01-31 00:00:00 +0000 UTC`.
impl fmt::Display for Timestamp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let offset = self.offset_text("");
        let zone = if self.offset == 0 { "UTC" } else { &offset };
        write!(f, "{} {} {offset} {zone}", self.local.date(), self.local.time())
    }
}

/// Three numbers: one of up to `digits` digits, and two of up to two.
fn numbers(text: &str, separator: char, digits: usize) -> Option<[u32; 3]> {
    let mut parts = text.split(separator);
    let first = number(parts.next()?, 1..=digits)?;
    let numbers = [first, number(parts.next()?, 1..=2)?, number(parts.next()?, 1..=2)?];
    parts.next().is_none().then_some(numbers)
}

fn number(text: &str, digits: std::ops::RangeInclusive<usize>) -> Option<u32> {
    let is_number = digits.contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_digit());
    is_number.then(|| text.parse().ok()).flatten()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dates_are_recognized_and_printed_as_in_go() {
        let printed = |text| Timestamp::parse(text).map(|time| (time.to_string(), time.rfc3339()));
        let expected = |text: &str, json: &str| Some((text.to_owned(), json.to_owned()));
        assert_eq!(printed("2024-1-31"), expected("2024-01-31 00:00:00 +0000 UTC", "2024-01-31T00:00:00Z"));
        assert_eq!(
            printed("2024-02-29T1:2:3.50-05:30"),
            expected("2024-02-29 01:02:03.5 -0530 -0530", "2024-02-29T01:02:03.5-05:30"),
        );
        for text in ["2023-02-29", "24-01-31", "2024-01", "2024-01-31 25:00:00", "2024-01-31x", "1.2.3"] {
            assert_eq!(printed(text), None, "{text}");
        }
    }
}
