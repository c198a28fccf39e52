//! Finds the times and rates in a CSV file, as spreadsheets and dashboards save it.
use csv::{ReaderBuilder, StringRecord, Trim};

use super::RatePoint;
use super::cells::{self, Column};

/// The possible separators. A comma is last, because it can also be a decimal mark.
const SEPARATORS: [u8; 4] = [b'\t', b';', b'|', b','];
/// The first words of the names of columns.
const TIME_NAMES: [&str; 8] = ["time", "timestamp", "date", "datetime", "at", "hour", "minute", "second"];
const RATE_NAMES: [&str; 8] = ["rate", "request", "req", "rps", "rpm", "qps", "load", "value"];

/// Why a file cannot be read.
#[derive(Debug)]
pub(super) struct TableError {
    /// Counted from 1. None if it is about the whole file.
    pub(super) line: Option<u64>,
    pub(super) problem: String,
    pub(super) help: &'static str,
}

/// A row that is not empty, without the empty cells at its end.
struct Row {
    line: u64,
    cells: Vec<String>,
}

/// The points of a file, in order of time.
pub(super) fn points(text: &str) -> Result<Vec<RatePoint>, TableError> {
    let text = text.trim_start_matches('\u{feff}');
    let split = SEPARATORS.into_iter().map(|separator| (separator, rows(text, separator)));
    let mut tables = split.filter_map(|(separator, rows)| {
        let complete = rows.iter().position(|row| row.number_count() > 1)?;
        // An incomplete row before it is a mistake, and not a header.
        let first =
            rows[..complete].iter().rposition(|row| row.number_count() == 0).map_or(0, |last| last + 1);
        Some((separator, rows, first))
    });
    let Some((separator, rows, first)) = tables.next() else {
        let help = "write a time and a rate in each row, such as `09:00,120`";
        return Err(TableError { line: None, problem: "no row has a time and a rate".to_owned(), help });
    };
    let (above, data) = rows.split_at(first);
    let header = above.last().filter(|row| row.filled().count() > 1);
    let (time, rate) = columns(header, &data[0])?;
    let width = header.unwrap_or(&data[0]).cells.len();
    if let Some(row) = data.iter().find(|row| row.cells.len() > width) {
        let problem = format!("this row has {} cells instead of {width}", row.cells.len());
        let help = "if a comma is a decimal mark here, put the number in quotes, or separate cells with `;`";
        return Err(TableError { line: Some(row.line), problem, help });
    }
    let column = |index: usize| Column {
        name: header.and_then(|header| header.cells.get(index)).map(|name| name.to_lowercase()),
        cells: data.iter().map(|row| (row.line, row.cells.get(index).map_or("", String::as_str))).collect(),
        has_decimal_point: separator == b',',
    };
    let (times, rates) = (cells::times(&column(time))?, cells::rates(&column(rate))?);
    if let Some(index) = times.windows(2).position(|pair| pair[1] < pair[0]) {
        let problem = "this time is before that of the previous row".to_owned();
        let help = "sort the rows by time; after midnight, write the date too, or go on with `24:00`";
        return Err(TableError { line: Some(data[index + 1].line), problem, help });
    }
    if let Some(index) = times.windows(3).position(|three| three[0] == three[2]) {
        let problem = "this is the third row with the same time".to_owned();
        let help = "save times with all their digits, and only one series of rates";
        return Err(TableError { line: Some(data[index + 2].line), problem, help });
    }
    Ok(times.into_iter().zip(rates).map(|(at, rate)| RatePoint { at, rate }).collect())
}

fn rows(text: &str, separator: u8) -> Vec<Row> {
    let mut reader = ReaderBuilder::new();
    reader.delimiter(separator).has_headers(false).flexible(true).trim(Trim::All);
    let (mut line, mut counted) = (1, 0);
    let mut row = |record: StringRecord| {
        // The position of a record is before the empty lines that precede it.
        let begins = record.position().map_or(0, |position| position.byte() as usize);
        let begins = text.len() - text[begins..].trim_start_matches(['\r', '\n']).len();
        line += text[counted..begins].matches('\n').count() as u64;
        counted = begins;
        let mut cells: Vec<String> = record.iter().map(str::to_owned).collect();
        cells.truncate(cells.iter().rposition(|cell| !cell.is_empty())? + 1);
        Some(Row { line, cells })
    };
    // Reading cannot fail: the text is in memory, and rows may have any length.
    reader.from_reader(text.as_bytes()).records().flatten().filter_map(&mut row).collect()
}

/// The indices of the columns of times and of rates.
fn columns(header: Option<&Row>, first: &Row) -> Result<(usize, usize), TableError> {
    let named = |names: &[&str]| -> Vec<usize> {
        let is_named = |index: &usize| header.is_some_and(|header| begins_with(&header.cells[*index], names));
        header.into_iter().flat_map(Row::filled).filter(is_named).collect()
    };
    let filled: Vec<usize> = header.unwrap_or(first).filled().collect();
    match (&named(&TIME_NAMES)[..], &named(&RATE_NAMES)[..], &filled[..]) {
        ([time], [rate], _) => Ok((*time, *rate)),
        (times, rates, [left, right]) if times == [*right] || rates == [*left] => Ok((*right, *left)),
        (_, _, [left, right]) => Ok((*left, *right)),
        _ => Err(TableError {
            line: Some(header.unwrap_or(first).line),
            problem: format!(
                "it is not clear which of these {} columns are the time and the rate",
                filled.len()
            ),
            help: "name one `time` and one `rate` in a header, or remove the others; \
                   a number with a decimal comma needs quotes or the separator `;`",
        }),
    }
}

/// True if the first word of a name is one of these, or its plural.
fn begins_with(name: &str, words: &[&str]) -> bool {
    let first = name.split(|c: char| !c.is_alphabetic()).next().unwrap_or_default().to_lowercase();
    words.contains(&first.as_str()) || first.strip_suffix('s').is_some_and(|first| words.contains(&first))
}

impl Row {
    /// The indices of the cells that are not empty.
    fn filled(&self) -> impl Iterator<Item = usize> {
        (0..self.cells.len()).filter(|index| !self.cells[*index].is_empty())
    }

    /// How many of its cells begin like a number, which those of a title or a header do not.
    fn number_count(&self) -> usize {
        let is_number = |cell: &&String| cell.starts_with(|c: char| c.is_ascii_digit() || ".,-".contains(c));
        self.cells.iter().filter(is_number).count()
    }
}
