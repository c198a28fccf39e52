//! One column of a load file, what its name says about it, and the errors of such files.
use reports::on_one_line;

pub(super) const SECOND: u64 = 1_000_000_000;
pub(super) const MINUTE: u64 = 60 * SECOND;
pub(super) const HOUR: u64 = 60 * MINUTE;
pub(super) const DAY: u64 = 24 * HOUR;

// Released scenarios rely on these three lists. Do not extend them: for other names, a scenario has `time`, `column` and `per`.
/// The first words of the names of columns.
pub(super) const TIME_NAMES: [&str; 8] =
    ["time", "timestamp", "date", "datetime", "at", "hour", "minute", "second"];
pub(super) const RATE_NAMES: [&str; 8] = ["rate", "request", "req", "rps", "rpm", "qps", "load", "value"];
/// The words of a header that do not change what its numbers mean. Any other word or digit might, as `thousand` or `5 minutes` do.
const PLAIN_WORDS: [&str; 20] = [
    "time", "elapsed", "offset", "since", "start", "in", "of", "rate", "request", "requests", "req", "reqs",
    "per", "load", "traffic", "value", "http", "mean", "average", "avg",
];

/// Why a file cannot be read.
#[derive(Debug)]
pub(super) struct TableError {
    /// Counted from 1. None if it is about the whole file.
    pub(super) line: Option<u64>,
    pub(super) problem: String,
    pub(super) help: String,
    /// The keys of `rates` that solve the problem, with example values.
    pub(super) keys: Option<String>,
}

/// A column of a table.
pub(super) struct Column<'a> {
    /// Its cell in the header. Empty if it has none.
    pub(super) name: &'a str,
    /// Its cells, each with its line. There is at least one.
    pub(super) cells: Vec<(u64, &'a str)>,
    /// True if a point is a decimal mark unless a cell shows otherwise.
    pub(super) has_decimal_point: bool,
}

impl TableError {
    pub(super) fn new(line: Option<u64>, problem: &str, help: &str) -> Self {
        TableError { line, problem: on_one_line(problem), help: on_one_line(help), keys: None }
    }

    pub(super) fn solved_by(self, keys: &str) -> Self {
        TableError { keys: Some(keys.to_owned()), ..self }
    }
}

impl Column<'_> {
    /// Reads each cell, which must be `what`.
    pub(super) fn each<T>(
        &self,
        what: &str,
        help: &str,
        read: &dyn Fn(&str) -> Option<T>,
    ) -> Result<Vec<T>, TableError> {
        let mut values = Vec::new();
        for &(line, cell) in &self.cells {
            if cell.is_empty() {
                let help = "fill in the cell, or remove the row";
                return Err(TableError::new(Some(line), &format!("{what} is missing"), help));
            }
            let Some(value) = read(cell) else {
                return Err(TableError::new(Some(line), &format!("`{cell:.40}` is not {what}"), help));
            };
            values.push(value);
        }
        Ok(values)
    }

    /// The values of all cells. None if one of them cannot be read in this way.
    pub(super) fn all(&self, read: &dyn Fn(&str) -> Option<u64>) -> Option<Vec<u64>> {
        self.cells.iter().map(|(_, cell)| read(cell)).collect()
    }
}

/// The words of a name, in lower case.
pub(super) fn words(name: &str) -> impl Iterator<Item = String> {
    name.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).map(str::to_lowercase)
}

/// True if a name has only [`PLAIN_WORDS`].
pub(super) fn is_plain(name: &str) -> bool {
    words(name).all(|word| PLAIN_WORDS.contains(&word.as_str()))
}

/// The only unit of time in a name, in nanoseconds. None unless all other words are plain.
pub(super) fn unit_in(name: &str) -> Option<u64> {
    let mut others = words(name).filter(|word| !is_plain(word));
    let unit = nanos_in(&others.next()?)?;
    others.next().is_none().then_some(unit)
}

/// True if the first word of a name is one of these, or its plural.
pub(super) fn begins_with(name: &str, words: &[&str]) -> bool {
    let first = name.split(|c: char| !c.is_alphabetic()).next().unwrap_or_default().to_lowercase();
    words.contains(&first.as_str()) || first.strip_suffix('s').is_some_and(|first| words.contains(&first))
}

/// The length of a unit of time, or of the one to which an abbreviation such as `rps` refers.
pub(super) fn nanos_in(unit: &str) -> Option<u64> {
    match unit {
        "ms" | "millisecond" | "milliseconds" => Some(SECOND / 1000),
        "s" | "sec" | "second" | "seconds" | "rps" | "qps" => Some(SECOND),
        "m" | "min" | "minute" | "minutes" | "rpm" => Some(MINUTE),
        "h" | "hour" | "hours" => Some(HOUR),
        "d" | "day" | "days" => Some(DAY),
        _ => None,
    }
}
