//! The column of times in a load file. What could be meant in two ways is an error.
use super::calendar::{self, DateOrder};
use super::column::{Column, DAY, HOUR, MINUTE, SECOND, TableError, nanos_in, unit_in, words};
use super::numbers;
use crate::units;

/// The values of `time_format`.
pub(super) const FORMATS: &[(&str, TimeFormat)] = &[
    ("milliseconds", TimeFormat::Number(SECOND / 1000)),
    ("seconds", TimeFormat::Number(SECOND)),
    ("minutes", TimeFormat::Number(MINUTE)),
    ("hours", TimeFormat::Number(HOUR)),
    ("days", TimeFormat::Number(DAY)),
    ("day-first", TimeFormat::Date(DateOrder::Day)),
    ("month-first", TimeFormat::Date(DateOrder::Month)),
    ("year-first", TimeFormat::Date(DateOrder::Year)),
];
/// The units of Unix timestamps, each after its value in September 2001.
const TIMESTAMP_UNITS: [(f64, u64); 4] = [(1e18, 1), (1e15, 1_000), (1e12, 1_000_000), (1e9, SECOND)];
/// Numbers that begin this late count from an epoch, such as that of Unix or of a spreadsheet.
const EPOCH_AGE_MIN: u64 = 10 * 365 * DAY;
const HELP: &str =
    "write durations (`90s`), times of day (`13:30`) or dates (`2026-03-31 13:30`) in all rows";

/// What a scenario states about the times.
#[derive(Clone, Copy, Debug)]
pub(super) enum TimeFormat {
    /// Plain numbers, whose unit has this many nanoseconds.
    Number(u64),
    Date(DateOrder),
}

/// What the times in a file are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum TimeKind {
    Elapsed,
    TimeOfDay,
    /// Dates or timestamps, which count from the earliest one.
    Date,
}

/// The times of all rows.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct RowTimes {
    pub(super) nanos: Vec<u64>,
    pub(super) kind: TimeKind,
}

/// Reads the times in the stated format, or else in that of the first cell.
pub(super) fn read(column: &Column<'_>, format: Option<TimeFormat>) -> Result<RowTimes, TableError> {
    match format {
        Some(TimeFormat::Number(unit)) => return from_numbers(column, unit),
        Some(TimeFormat::Date(order)) => return from_dates(column, order),
        None => {}
    }
    let (line, first) = column.cells[0];
    if let Some(nanos) = column.all(&calendar::compact_date) {
        return Ok(since_earliest(nanos));
    }
    if let Some(number) = numbers::with_any_mark(first) {
        let Some(unit) = timestamp_unit(number).or_else(|| unit_in(column.name)) else {
            let problem = format!("the time `{first:.40}` has no unit");
            let error = TableError::new(Some(line), &problem, "state the unit of the times");
            return Err(error.solved_by("time_format: seconds"));
        };
        return from_numbers(column, unit);
    }
    if let [order, others @ ..] = &calendar::possible_orders(first)[..] {
        return from_unambiguous_dates(column, *order, others);
    }
    if words(column.name).any(|word| word == "ss") && first.matches(':').count() == 1 {
        let problem = format!("`{first:.40}` could be hours and minutes, or minutes and seconds");
        return Err(TableError::new(Some(line), &problem, HELP));
    }
    let kind = if calendar::time_of_day(first).is_some() { TimeKind::TimeOfDay } else { TimeKind::Elapsed };
    Ok(RowTimes { nanos: column.each("a time", HELP, &elapsed)?, kind })
}

/// True if a cell is a time, whatever its column is called.
pub(super) fn is_time(cell: &str) -> bool {
    match numbers::with_any_mark(cell) {
        Some(number) => timestamp_unit(number).is_some(),
        None => elapsed(cell).is_some() || !calendar::possible_orders(cell).is_empty(),
    }
}

/// The unit of a number that is large enough to be a Unix timestamp.
fn timestamp_unit(number: f64) -> Option<u64> {
    TIMESTAMP_UNITS.iter().find(|(min, _)| number >= *min).map(|(_, unit)| *unit)
}

fn from_numbers(column: &Column<'_>, unit: u64) -> Result<RowTimes, TableError> {
    let mut nanos = Vec::new();
    for (number, (line, cell)) in numbers::read(column)?.into_iter().zip(&column.cells) {
        let time = number * unit as f64;
        if time >= u64::MAX as f64 {
            let problem = format!("the time `{cell:.40}` is more than 500 years");
            let error = TableError::new(Some(*line), &problem, "check the unit of the times");
            return Err(error.solved_by("time_format: milliseconds"));
        }
        nanos.push(time as u64);
    }
    if nanos[0] >= EPOCH_AGE_MIN {
        return Ok(since_earliest(nanos));
    }
    Ok(RowTimes { nanos, kind: TimeKind::Elapsed })
}

fn from_dates(column: &Column<'_>, order: DateOrder) -> Result<RowTimes, TableError> {
    let example = match order {
        DateOrder::Year => "2026-03-31",
        DateOrder::Day => "31.03.2026",
        DateOrder::Month => "03/31/2026",
    };
    let help = format!("write dates such as `{example} 13:30` in all rows");
    column.each("a date", &help, &|cell| calendar::date(cell, order)).map(since_earliest)
}

/// Reads dates whose first cell fits `order` and `others`. All orders that fit every cell must give the same times.
fn from_unambiguous_dates(
    column: &Column<'_>,
    order: DateOrder,
    others: &[DateOrder],
) -> Result<RowTimes, TableError> {
    let mut best = from_dates(column, order);
    for order in others {
        let reading = from_dates(column, *order);
        let is_better = match (&best, &reading) {
            (Ok(one), Ok(other)) if one != other => {
                let (line, first) = column.cells[0];
                let problem = format!("it is not clear which part of `{first:.40}` is the day");
                let help = "state whether dates are `day-first`, `month-first` or `year-first`";
                return Err(TableError::new(Some(line), &problem, help).solved_by("time_format: day-first"));
            }
            (Ok(_), _) => false,
            (Err(_), Ok(_)) => true,
            (Err(one), Err(other)) => other.line > one.line,
        };
        if is_better {
            best = reading;
        }
    }
    best
}

fn since_earliest(mut nanos: Vec<u64>) -> RowTimes {
    let earliest = nanos.iter().copied().min().unwrap_or(0);
    for time in &mut nanos {
        *time -= earliest;
    }
    RowTimes { nanos, kind: TimeKind::Date }
}

/// `90s`, `13:30`, or `2 days 13:30:00` as pandas writes a `Timedelta`.
fn elapsed(cell: &str) -> Option<u64> {
    if let Ok(duration) = units::duration(cell) {
        return Some(duration.as_nanos());
    }
    let mut parts = cell.splitn(3, ' ');
    let days = parts.next()?;
    if parts.next().and_then(nanos_in) != Some(DAY) {
        return calendar::time_of_day(cell);
    }
    Some(u64::from(days.parse::<u16>().ok()?) * DAY + calendar::time_of_day(parts.next().unwrap_or("0:00"))?)
}
