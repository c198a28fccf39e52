//! Splits a CSV file into its header and its data, as spreadsheets and dashboards save it.
use csv::{ReaderBuilder, StringRecord};

use super::column::{Column, RATE_NAMES, TableError, begins_with, unit_in};
use super::{times, values};
use crate::limits::{Limit, RATE_COLUMNS, RATE_POINTS};

/// The possible separators. A comma is last, because it can also be a decimal mark.
const SEPARATORS: [u8; 4] = *b"\t;|,";
/// The most rows that are parsed: the points, and room for titles and the header.
const ROWS_MAX: usize = RATE_POINTS.max as usize + 1_000;

/// The cells of a file, without its titles.
pub(super) struct CsvTable {
    /// The row above the data. It has no cells if there is none.
    pub(super) header: Row,
    /// At least one row.
    pub(super) data: Vec<Row>,
    separator: u8,
}

/// A row, without the empty cells at its end.
#[derive(Default)]
pub(super) struct Row {
    pub(super) line: u64,
    pub(super) cells: StringRecord,
}

impl CsvTable {
    pub(super) fn parse(text: &str) -> Result<Self, TableError> {
        let text = text.trim_start_matches('\u{feff}');
        if text.lines().filter(|line| line.contains(char::is_alphanumeric)).nth(ROWS_MAX).is_some() {
            return Err(above(&RATE_POINTS));
        }
        for separator in SEPARATORS {
            if !text.contains(char::from(separator)) {
                continue;
            }
            let is_too_wide =
                |line: &str| line.split(char::from(separator)).nth(RATE_COLUMNS.max as usize).is_some();
            if text.lines().any(is_too_wide) {
                return Err(above(&RATE_COLUMNS));
            }
            let mut rows = rows(text, separator);
            let Some(first) = first_data_row(&rows) else { continue };
            if rows.len() > ROWS_MAX || (rows.len() - first) as u64 > RATE_POINTS.max {
                return Err(above(&RATE_POINTS));
            }
            let data = rows.split_off(first);
            let mut table = CsvTable { header: rows.pop().unwrap_or_default(), data, separator };
            table.align_lone_name();
            table.check_widths()?;
            return Ok(table);
        }
        let help = "write a time and a rate in each row, such as `09:00,120` or `2026-03-31 09:00,120`; months must be numbers";
        Err(TableError::new(None, "no row has a time and a rate", help))
    }

    /// The number of columns.
    pub(super) fn width(&self) -> usize {
        let named = self.header.cells.len();
        if self.has_several_names() { named } else { named.max(self.data[0].cells.len()).max(2) }
    }

    /// False if the header is missing, or has a single cell, which may also be a title.
    pub(super) fn has_several_names(&self) -> bool {
        self.header.cells.iter().filter(|name| !name.is_empty()).nth(1).is_some()
    }

    pub(super) fn column(&self, index: usize) -> Column<'_> {
        Column {
            name: self.header.cell(index),
            cells: self.data.iter().map(|row| (row.line, row.cell(index))).collect(),
            has_decimal_point: self.separator == b',',
        }
    }

    /// Moves a header such as `requests per minute` from the times to the rates. R writes no cell above the names of rows.
    fn align_lone_name(&mut self) {
        let name = self.header.cell(0);
        let is_lone = self.header.cells.len() == 1 && self.data[0].cells.len() == 2;
        let is_above_times = !times::is_time(self.data[0].cell(1));
        if is_lone && is_above_times && begins_with(name, &RATE_NAMES) && unit_in(name).is_some() {
            self.header.cells = StringRecord::from(vec!["", name]);
        }
    }

    fn check_widths(&self) -> Result<(), TableError> {
        let width = self.width();
        let Some(row) = self.data.iter().find(|row| row.cells.len() > width) else { return Ok(()) };
        let problem = format!("this row has {} cells instead of {width}", row.cells.len());
        let help = "if a comma is a decimal mark here, put the number in quotes, or separate cells with `;`";
        Err(TableError::new(Some(row.line), &problem, help))
    }
}

impl Row {
    pub(super) fn cell(&self, index: usize) -> &str {
        self.cells.get(index).unwrap_or_default()
    }

    /// True if it could have a time and a rate.
    fn is_complete(&self) -> bool {
        self.cells.iter().filter(|cell| begins_like_number(cell)).nth(1).is_some()
    }
}

fn above(limit: &'static Limit) -> TableError {
    let exceeded = limit.exceeded();
    TableError::new(None, &exceeded.to_string(), exceeded.help())
}

/// The rows that are not empty, but at most one more than [`ROWS_MAX`].
fn rows(text: &str, separator: u8) -> Vec<Row> {
    let mut reader = ReaderBuilder::new()
        .delimiter(separator)
        .has_headers(false)
        .flexible(true)
        .from_reader(text.as_bytes());
    let mut record = StringRecord::new();
    let mut rows = Vec::new();
    let (mut line, mut counted) = (1, 0);
    // Reading cannot fail: the text is in memory, and rows may have any length.
    while rows.len() <= ROWS_MAX && matches!(reader.read_record(&mut record), Ok(true)) {
        let Some(last) = (0..record.len()).rfind(|index| !record[*index].trim().is_empty()) else { continue };
        // The position of a record is before the empty lines that precede it.
        let begins = record.position().map_or(0, |position| position.byte() as usize);
        let begins = text.len() - text[begins..].trim_start_matches(['\r', '\n']).len();
        line += text[counted..begins].matches('\n').count() as u64;
        counted = begins;
        rows.push(Row { line, cells: record.iter().take(last + 1).map(str::trim).collect() });
    }
    rows
}

/// The index of the row at which the data begins. An incomplete row at its beginning is a mistake, and not a header.
fn first_data_row(rows: &[Row]) -> Option<usize> {
    let complete = rows.iter().position(Row::is_complete)?;
    let only_words = rows[..complete].iter().rposition(|row| !row.cells.iter().any(begins_like_number));
    let after_words = only_words.map_or(0, |index| index + 1);
    // Names such as `2xx` or `50%` begin like numbers too, but their header has no number above the times.
    let sample = &rows.get(complete + 1).filter(|row| row.is_complete()).unwrap_or(&rows[complete]).cells;
    let time =
        sample.iter().position(times::is_time).or_else(|| sample.iter().position(begins_like_number))?;
    let has_full_header = only_words.is_some_and(|index| rows[index].cells.len() >= sample.len());
    let mut first = after_words;
    for (index, row) in rows[..=complete].iter().enumerate().skip(after_words) {
        if times::is_time(row.cell(time)) || has_full_header && row.cells.iter().any(values::is_rate) {
            break;
        }
        if !begins_like_number(row.cell(time)) {
            first = index + 1;
        }
    }
    Some(first)
}

fn begins_like_number(cell: &str) -> bool {
    cell.starts_with(|c: char| c.is_ascii_digit() || ".,-".contains(c))
}
