//! Dates and times of day in a load file, in nanoseconds. Dates count from the year 1900.
use jiff::civil::Date;

use super::column::{DAY, HOUR, MINUTE};
use crate::units;

/// The part with which a date begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum DateOrder {
    Year,
    Day,
    Month,
}

/// `13:30`, `13:30:15.5` or `1:30 PM`. The hours can go beyond a day.
pub(super) fn time_of_day(cell: &str) -> Option<u64> {
    let cell = cell.to_ascii_lowercase();
    let half =
        [("am", 0), ("pm", 12)].into_iter().find_map(|(word, hours)| Some((cell.strip_suffix(word)?, hours)));
    let mut parts = half.map_or(&cell[..], |(clock, _)| clock).trim_end().split(':');
    let hours = u64::from(parts.next()?.parse::<u16>().ok()?);
    let minutes: u64 = parts.next()?.parse().ok().filter(|minutes| *minutes < 60)?;
    let seconds = units::duration(&format!("{}s", parts.next().unwrap_or("0"))).ok()?.as_nanos();
    let hours = half.map_or(hours, |(_, offset)| hours % 12 + offset);
    (parts.next().is_none() && seconds < MINUTE).then(|| hours * HOUR + minutes * MINUTE + seconds)
}

/// The orders in which a cell is a date. By convention, a date with dots does not begin with its month.
pub(super) fn possible_orders(cell: &str) -> Vec<DateOrder> {
    let mut orders = vec![DateOrder::Year, DateOrder::Day];
    if !cell.trim_start_matches(|c: char| c.is_ascii_digit()).starts_with('.') {
        orders.push(DateOrder::Month);
    }
    orders.retain(|order| date(cell, *order).is_some());
    orders
}

/// `2026-03-31`, `31.03.2026`, `3/31/26` or `2026-03`, with or without a time and its offset from UTC.
pub(super) fn date(cell: &str, order: DateOrder) -> Option<u64> {
    let (date, time) = cell.split_once(['T', ' ']).unwrap_or((cell, "0:00"));
    let parts: Vec<&str> = date.trim_end_matches(',').splitn(4, ['-', '/', '.']).collect();
    let day_begins = match (order, &parts[..]) {
        (DateOrder::Year, [year, month, day])
        | (DateOrder::Day, [day, month, year])
        | (DateOrder::Month, [month, day, year]) => midnight(year, month, day)?,
        (DateOrder::Year, [year, month]) if date.find('-') == Some(4) => midnight(year, month, "1")?,
        _ => return None,
    };
    let time = time.trim_end_matches('Z').trim_end_matches("UTC").trim();
    let local = |clock| Some(day_begins + time_of_day(clock).filter(|nanos| *nanos <= DAY)?);
    match (time.split_once('+'), time.split_once('-')) {
        (Some((clock, offset)), _) => local(clock)?.checked_sub(utc_offset(offset)?),
        (_, Some((clock, offset))) => Some(local(clock)? + utc_offset(offset)?),
        (None, None) => local(time),
    }
}

/// `20260331`, which hours, minutes and seconds may follow, from 1990 on. As a Unix timestamp, `1990010100` would be in 2033.
pub(super) fn compact_date(cell: &str) -> Option<u64> {
    let is_digits = cell.bytes().all(|byte| byte.is_ascii_digit());
    if !is_digits || !matches!(cell.len(), 8 | 10 | 12 | 14) || cell < "1990" {
        return None;
    }
    let pair = |start: usize| cell.get(start..start + 2).unwrap_or("0");
    let time = time_of_day(&[pair(8), pair(10), pair(12)].join(":")).filter(|nanos| *nanos <= DAY)?;
    Some(midnight(&cell[..4], pair(4), pair(6))? + time)
}

/// The beginning of a day between 1901 and 2099. A year of two digits is between 1969 and 2068, as in POSIX.
fn midnight(year: &str, month: &str, day: &str) -> Option<u64> {
    let year = match (year.len(), year.parse::<i16>().ok()?) {
        (2, year @ 0..=68) => 2000 + year,
        (2, year) => 1900 + year,
        (_, year @ 1901..=2099) => year,
        _ => return None,
    };
    let day = Date::new(year, month.parse().ok()?, day.parse().ok()?).ok()?;
    day.duration_since(Date::constant(1900, 1, 1)).as_nanos().try_into().ok()
}

/// `01:00`, `0100` or `01`.
fn utc_offset(text: &str) -> Option<u64> {
    if text.contains(':') {
        return time_of_day(text);
    }
    let (hours, minutes) = text.split_at_checked(2)?;
    time_of_day(&format!("{hours}:0{minutes}"))
}
