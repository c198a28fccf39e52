//! The result of each run, and tables of them for other programs.
use std::collections::BTreeMap;
use std::str::FromStr;

use reports::csv_cell;
use scenarios::runner::{RunOutcome, Verdict};
use serde::{Deserialize, Serialize};
use sim_core::kernel::SortedSet;

use crate::metrics::{Metrics, measure};

/// The result of a run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Row {
    /// The seed of the run.
    pub seed: u64,
    /// The values of the varied parameters.
    pub parameters: BTreeMap<String, String>,
    /// The hash of its trace.
    pub hash: String,
    /// True if no expectation failed.
    pub passed: bool,
    /// Whether each expectation held; none if the run ended before.
    pub expectations: BTreeMap<String, Option<bool>>,
    /// The metrics of the run.
    pub figures: Metrics,
}

impl Row {
    pub(crate) fn new(seed: u64, cell: &[(String, String)], outcome: &RunOutcome) -> Self {
        let held = |verdict| match verdict {
            Verdict::Passed => Some(true),
            Verdict::Failed => Some(false),
            Verdict::NotReached => None,
        };
        let expectations =
            outcome.judgements.iter().map(|judgement| (judgement.expected.clone(), held(judgement.verdict)));
        Row {
            seed,
            parameters: cell.iter().cloned().collect(),
            hash: format!("{:016x}", outcome.simulation.trace_hash()),
            passed: outcome.passed(),
            expectations: expectations.collect(),
            figures: measure(outcome),
        }
    }

    /// The row as a line of JSON.
    #[must_use]
    pub fn json(&self) -> String {
        serde_json::to_string(self).expect("a row is data") + "\n"
    }

    /// Reads a line of JSON. None if it is something else, such as a truncated row.
    #[must_use]
    pub fn read(line: &str) -> Option<Self> {
        serde_json::from_str(line).ok()
    }
}

/// A column of the table of all runs.
pub(crate) enum Column {
    Whole(Vec<Option<i64>>),
    Text(Vec<Option<String>>),
    Flag(Vec<Option<bool>>),
    Number(Vec<Option<f64>>),
}

/// The columns of all rows, with their names.
pub(crate) fn columns(rows: &[Row]) -> Vec<(String, Column)> {
    let mut columns = vec![(
        "seed".to_owned(),
        Column::Whole(rows.iter().map(|row| i64::try_from(row.seed).ok()).collect()),
    )];
    for name in names(rows.iter().map(|row| &row.parameters)) {
        let values = rows.iter().map(|row| row.parameters.get(name).cloned());
        columns.push((name.clone(), parameter_column(values.collect())));
    }
    columns.push(("passed".to_owned(), Column::Flag(rows.iter().map(|row| Some(row.passed)).collect())));
    for name in names(rows.iter().map(|row| &row.expectations)) {
        let held = rows.iter().map(|row| row.expectations.get(name).copied().flatten());
        columns.push((format!("holds: {name}"), Column::Flag(held.collect())));
    }
    for name in names(rows.iter().map(|row| &row.figures)) {
        let values = rows.iter().map(|row| row.figures.get(name).copied());
        columns.push((name.clone(), Column::Number(values.collect())));
    }
    columns.push(("hash".to_owned(), Column::Text(rows.iter().map(|row| Some(row.hash.clone())).collect())));
    columns
}

/// The keys that any of some rows has.
pub(crate) fn names<'a, T: 'a>(of: impl Iterator<Item = &'a BTreeMap<String, T>>) -> SortedSet<&'a String> {
    // Nearly all rows have the same names as the one before.
    let mut names = SortedSet::new();
    let mut last = None::<&BTreeMap<String, T>>;
    for row in of.filter(|row| last.replace(row).is_none_or(|last| !last.keys().eq(row.keys()))) {
        names.extend(row.keys());
    }
    names
}

/// The values of a parameter: numbers if all are written like numbers.
fn parameter_column(values: Vec<Option<String>>) -> Column {
    fn numbers<T: FromStr + ToString>(values: &[Option<String>]) -> Option<Vec<Option<T>>> {
        let number = |text: &String| text.parse().ok().filter(|number: &T| number.to_string() == *text);
        let values = values.iter().map(|value| match value {
            Some(text) => number(text).map(Some),
            None => Some(None),
        });
        values.collect()
    }
    numbers(&values)
        .map(Column::Whole)
        .or_else(|| numbers(&values).map(Column::Number))
        .unwrap_or(Column::Text(values))
}

/// A table with a line for each run.
#[must_use]
pub fn csv(rows: &[Row]) -> String {
    let columns = columns(rows);
    let line = |cells: Vec<String>| cells.join(",") + "\n";
    let header = line(columns.iter().map(|(name, _)| csv_cell(name)).collect());
    let cell = |column: &Column, row: usize| match column {
        Column::Whole(values) => values[row].map_or(String::new(), |value| value.to_string()),
        Column::Text(values) => values[row].as_deref().map_or(String::new(), csv_cell),
        Column::Flag(values) => values[row].map_or(String::new(), |value| value.to_string()),
        Column::Number(values) => values[row].map_or(String::new(), |value| value.to_string()),
    };
    let lines =
        (0..rows.len()).map(|row| line(columns.iter().map(|(_, column)| cell(column, row)).collect()));
    header + &lines.collect::<String>()
}

#[cfg(test)]
mod tests {

    use super::*;

    fn rows() -> Vec<Row> {
        let row = |seed: u64, image: &str, lost: f64| Row {
            seed,
            parameters: BTreeMap::from([("image".to_owned(), image.to_owned())]),
            hash: format!("{seed:016x}"),
            passed: lost == 0.0,
            expectations: BTreeMap::from([("at 1s, service web: running 1".to_owned(), None)]),
            figures: Metrics::from([("lost".to_owned(), lost)]),
        };
        vec![row(0, "=cmd()", 0.0), row(1, "a,b", 1.5)]
    }

    #[test]
    fn a_spreadsheet_shows_what_was_write_parquet() {
        let expected = "seed,image,passed,\"holds: at 1s, service web: running 1\",lost,hash\n\
             0,'=cmd(),true,,0,0000000000000000\n\
             1,\"a,b\",false,,1.5,0000000000000001\n";
        assert_eq!(csv(&rows()), expected);
    }

    #[test]
    fn parameters_that_are_numbers_become_numbers() {
        let kind = |values: &[&str]| match parameter_column(
            values.iter().map(|value| Some((*value).to_owned())).collect(),
        ) {
            Column::Whole(_) => "whole",
            Column::Number(_) => "number",
            Column::Text(_) => "text",
            Column::Flag(_) => "flag",
        };
        assert_eq!(
            [kind(&["1", "-2"]), kind(&["0.5", "1"]), kind(&["1.10", "2"])],
            ["whole", "number", "text"]
        );
    }

    #[test]
    fn rows_survive_a_file() {
        for row in rows() {
            assert_eq!(Row::read(&row.json()), Some(row.clone()));
            assert_eq!(Row::read(&row.json()[..20]), None);
        }
    }
}
