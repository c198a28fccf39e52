//! Reads the points of a load file as the scenario states, and records for the report what was read.
use std::sync::Arc;

use reports::analysis::load_files::LoadSummary;
use sim_core::kernel::SimDuration;
use stacks::{Client, FileError};

use super::column::TableError;
use super::table::CsvTable;
use super::times::{self, RowTimes, TimeFormat, TimeKind};
use super::{RatePoint, selection, values};
use crate::error::{Location, Problem};
use crate::file::{RateTableFile, TextOrTable};
use crate::parse;
use crate::resolve::reader::{HERE, Reader, word};

/// The largest `scale`, and the inverse of the smallest.
const SCALE_MAX: f64 = 1e9;

/// What a scenario states about a load file.
#[derive(Default)]
struct StatedKeys {
    file: String,
    time: Option<String>,
    time_format: Option<TimeFormat>,
    column: Option<String>,
    per: Option<SimDuration>,
    scale: Option<f64>,
}

/// The points of a file, in order of time. `played` is the time after which the source ends or repeats.
pub(super) fn points(
    reader: &mut Reader<'_>,
    file: &TextOrTable<RateTableFile>,
    client: &Client<'_>,
    played: Option<SimDuration>,
) -> Option<Vec<RatePoint>> {
    let at = reader.place(file.at(), HERE);
    let keys = match file {
        TextOrTable::Text(path) => {
            StatedKeys { file: reader.given(path, HERE, Reader::text)?, ..StatedKeys::default() }
        }
        TextOrTable::Table(table) => stated_keys(reader, &table.value)?,
    };
    let name = &keys.file;
    let bytes = match (client.files)(&client.path_of(name)) {
        Ok(bytes) => bytes,
        Err(error) => return unreadable(reader, &at, name, error),
    };
    // Spreadsheets on Windows save in a code page, which only changes the letters of titles and names.
    let text = parse::any_size(&bytes).unwrap_or_else(|| String::from_utf8_lossy(&bytes));
    match read(&parse::with_line_feeds(&text), &keys, played) {
        Ok((points, summary)) => {
            // Another source may have read the same.
            let summary = Arc::new(summary);
            if !reader.load_files.contains(&summary) {
                reader.load_files.push(summary);
            }
            Some(points)
        }
        Err(TableError { line, problem, help, keys: solution }) => {
            let place = line.map_or(name.clone(), |line| format!("{name}, line {line}"));
            let help = match (solution, file) {
                (None, _) => help,
                (Some(keys), TextOrTable::Text(path)) => {
                    format!("{help}; for example `rates: {{ file: {:?}, {keys} }}`", path.value)
                }
                (Some(keys), TextOrTable::Table(_)) => format!("{help}; for example `{keys}` in `rates`"),
            };
            reader.reject(&at, Problem::Refused(format!("{place}: {problem}")), help)
        }
    }
}

fn stated_keys(reader: &mut Reader<'_>, file: &RateTableFile) -> Option<StatedKeys> {
    let errors = reader.errors.len();
    let keys = StatedKeys {
        file: reader.given(&file.file, "file", Reader::text)?,
        time: reader.given(&file.time, "time", Reader::text),
        time_format: reader.given(&file.time_format, "time_format", word("time format", times::FORMATS)),
        column: reader.given(&file.column, "column", Reader::text),
        per: reader.given(&file.per, "per", Reader::positive_duration),
        scale: reader.given(&file.scale, "scale", scale),
    };
    (reader.errors.len() == errors).then_some(keys)
}

fn scale(reader: &mut Reader<'_>, text: &str, at: &Location) -> Option<f64> {
    let factor = text.parse::<f64>().ok().filter(|factor| (1.0 / SCALE_MAX..=SCALE_MAX).contains(factor));
    factor.or_else(|| {
        reader.invalid(text, at, "scale", "write a factor from 1e-9 to 1e9, such as `0.1` or `1000`")
    })
}

fn unreadable<T>(reader: &mut Reader<'_>, at: &Location, name: &str, error: FileError) -> Option<T> {
    let reason = match error {
        FileError::NotFound => "there is no such file".to_owned(),
        FileError::IsFolder => "it is a folder".to_owned(),
        FileError::Other(reason) => reason,
    };
    let help = "`rates` is a CSV file, relative to the scenario, or a list such as `[{ at: 0s, rate: 5/s }]`";
    reader.reject(at, Problem::Refused(format!("cannot read {name}: {reason}")), help)
}

fn read(
    text: &str,
    keys: &StatedKeys,
    played: Option<SimDuration>,
) -> Result<(Vec<RatePoint>, LoadSummary), TableError> {
    let table = CsvTable::parse(text)?;
    let (time_column, rate_column) = selection::select(&table, keys.time.as_deref(), keys.column.as_deref())?;
    let mut times = times::read(&table.column(time_column), keys.time_format)?;
    let (mut rates, unit) = values::read(&table.column(rate_column), keys.per, keys.scale.unwrap_or(1.0))?;
    check_repeated_times(&table, &times.nanos)?;
    check_single_series(&table, &times.nanos, &rates)?;
    if is_newest_first(&times) {
        times.nanos.reverse();
        rates.reverse();
    }
    check_order(&table, &times.nanos)?;
    let is_excerpt = played.is_some_and(|played| is_excerpt_of_day(&times, played));
    let origin = if is_excerpt { times.nanos[0] } else { 0 };
    let mut points = Vec::new();
    for (nanos, &rate) in times.nanos.iter().zip(&rates) {
        points.push(RatePoint { at: SimDuration::from_nanos((nanos - origin).min(u64::MAX / 4)), rate });
    }
    let summary = LoadSummary {
        file: keys.file.clone(),
        time_column: selection::label(&table, time_column),
        rate_column: selection::label(&table, rate_column),
        unit,
        scale: keys.scale,
        points: points.len(),
        first: points[0].at,
        last: points[points.len() - 1].at,
        rate_min: rates.iter().copied().min().unwrap_or(0),
        rate_max: rates.iter().copied().max().unwrap_or(0),
        assumed_start: is_excerpt.then(|| table.data[0].cell(time_column).to_owned()),
    };
    Ok((points, summary))
}

fn is_newest_first(times: &RowTimes) -> bool {
    times.kind == TimeKind::Date && times.nanos.windows(2).all(|pair| pair[0] > pair[1])
}

/// True for times of day that count from their first row, and not from midnight as those of a daily curve do: the source would
/// never reach them, and they span less time than lies before them.
fn is_excerpt_of_day(times: &RowTimes, played: SimDuration) -> bool {
    let &[first, .., last] = &times.nanos[..] else { return false };
    times.kind == TimeKind::TimeOfDay && played.as_nanos() <= first && (1..first).contains(&(last - first))
}

fn check_repeated_times(table: &CsvTable, nanos: &[u64]) -> Result<(), TableError> {
    let Some(index) = nanos.windows(3).position(|three| three[0] == three[1] && three[1] == three[2]) else {
        return Ok(());
    };
    let help = "save times with all their digits, and only one series of rates";
    Err(TableError::new(Some(table.data[index + 2].line), "this is the third row with the same time", help))
}

/// Refuses two series whose rows alternate, which would otherwise be taken for steps. Their names alternate in some column.
fn check_single_series(table: &CsvTable, nanos: &[u64], rates: &[u64]) -> Result<(), TableError> {
    for (index, rows) in table.data.windows(4).enumerate() {
        let is_two_pairs = nanos[index] == nanos[index + 1] && nanos[index + 2] == nanos[index + 3];
        let is_staircase = rates[index + 1] == rates[index + 2];
        if !is_two_pairs || is_staircase {
            continue;
        }
        for (column, one) in rows[0].cells.iter().enumerate() {
            let other = rows[1].cell(column);
            let alternates = one != other && one == rows[2].cell(column) && other == rows[3].cell(column);
            if alternates && !one.is_empty() && !values::is_rate(one) {
                let problem = format!("the rows alternate between two series, `{one:.40}` and `{other:.40}`");
                let help = "keep the rows of one series, or export each series as a column";
                return Err(TableError::new(Some(rows[0].line), &problem, help));
            }
        }
    }
    Ok(())
}

fn check_order(table: &CsvTable, nanos: &[u64]) -> Result<(), TableError> {
    let Some(index) = nanos.windows(2).position(|pair| pair[1] < pair[0]) else { return Ok(()) };
    let help = "keep one series, sorted by time; after midnight, write the date too, or go on with `24:00`";
    Err(TableError::new(
        Some(table.data[index + 1].line),
        "this time is before that of the previous row",
        help,
    ))
}
