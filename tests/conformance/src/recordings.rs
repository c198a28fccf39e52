//! Reads the files of a set of recordings, with one run or case per line.
//!
//! Nothing is skipped. Folders without recordings and files without lines are rejected, because a comparison
//! of nothing would always agree.
use std::collections::BTreeSet;
use std::fmt;
use std::path::{Path, PathBuf};

use serde::de::DeserializeOwned;
use serde_json::Value;

/// The most tasks that a service may have (decisions: commands).
const TASKS_MAX: f64 = 1_000_000.0;
/// One year.
const MS_MAX: f64 = 31_536_000_000.0;

/// Why a recording cannot be replayed.
#[derive(Debug)]
pub struct RecordingError {
    /// The file or folder.
    pub path: PathBuf,
    /// The line, counted from 1, if the problem is in one line.
    pub line: Option<usize>,
    /// Description of the problem.
    pub problem: String,
}

/// The file and line of a recorded run or case.
#[derive(Clone, Debug, Default)]
pub(crate) struct LinePlace {
    path: PathBuf,
    line: usize,
}

impl LinePlace {
    /// An error in this line.
    pub(crate) fn problem(&self, text: &dyn fmt::Display) -> RecordingError {
        problem(&self.path, Some(self.line), text)
    }
}

/// One recorded run or case, as text.
#[derive(Clone, Debug)]
pub(crate) struct RecordedLine {
    pub(crate) place: LinePlace,
    text: String,
}

impl RecordedLine {
    /// Parses the line.
    pub(crate) fn parse<T: DeserializeOwned>(&self) -> Result<T, RecordingError> {
        let value: Value = serde_json::from_str(&self.text).map_err(|error| self.place.problem(&error))?;
        check_numbers(&value["given"]).map_err(|error| self.place.problem(&error))?;
        serde_json::from_str(&self.text).map_err(|error| self.place.problem(&error))
    }
}

/// Rejects times and numbers of tasks that can only be mistakes, and that no replay would ever finish.
fn check_numbers(given: &Value) -> Result<(), String> {
    match given {
        Value::Object(fields) => fields.iter().try_for_each(|(name, value)| {
            let bound = match name.as_str() {
                "count" | "replicas" | "max_concurrent" | "total_completions" => TASKS_MAX,
                name if name.ends_with("_ms") => MS_MAX,
                _ => f64::INFINITY,
            };
            match value.as_f64().filter(|value| value.abs() > bound) {
                Some(_) => Err(format!("{name}: {value} is more than can be replayed")),
                None => check_numbers(value),
            }
        }),
        Value::Array(items) => items.iter().try_for_each(check_numbers),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => Ok(()),
    }
}

/// The lines of these files, and of the `.jsonl` files of these folders.
pub(crate) fn lines(paths: &[PathBuf]) -> Result<Vec<RecordedLine>, RecordingError> {
    let mut lines = Vec::new();
    for path in files(paths)? {
        let text = std::fs::read_to_string(&path).map_err(|error| problem(&path, None, &error))?;
        let before = lines.len();
        let written = text.lines().enumerate().filter(|(_, text)| !text.trim().is_empty());
        lines.extend(written.map(|(number, text)| {
            let place = LinePlace { path: path.clone(), line: number + 1 };
            RecordedLine { place, text: text.to_owned() }
        }));
        if lines.len() == before {
            return Err(problem(&path, None, &"the file has no recording"));
        }
    }
    Ok(lines)
}

/// True for a file of a folder that is read as a recording.
pub(crate) fn has_lines(path: &Path) -> bool {
    path.extension().is_some_and(|extension| extension == "jsonl")
}

/// The files among `paths`, and the `.jsonl` files in the folders among them.
pub(crate) fn files(paths: &[PathBuf]) -> Result<Vec<PathBuf>, RecordingError> {
    let mut files = Vec::new();
    for path in paths {
        if !path.is_dir() {
            files.push(path.clone());
            continue;
        }
        let entries = std::fs::read_dir(path).and_then(|entries| entries.collect::<Result<Vec<_>, _>>());
        let entries = entries.map_err(|error| problem(path, None, &error))?;
        let mut recordings: Vec<PathBuf> =
            entries.into_iter().map(|entry| entry.path()).filter(|path| has_lines(path)).collect();
        if recordings.is_empty() {
            return Err(problem(path, None, &"the folder has no .jsonl file"));
        }
        recordings.sort();
        files.append(&mut recordings);
    }
    Ok(files)
}

pub(crate) fn problem(path: &Path, line: Option<usize>, problem: &dyn fmt::Display) -> RecordingError {
    RecordingError { path: path.to_owned(), line, problem: problem.to_string() }
}

impl fmt::Display for RecordingError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let RecordingError { path, line, problem } = self;
        match line {
            Some(line) => write!(f, "{}:{line}: {problem}", path.display()),
            None => write!(f, "{}: {problem}", path.display()),
        }
    }
}

impl std::error::Error for RecordingError {}

/// Rejects duplicate names.
pub(crate) fn distinct<'a>(what: &str, names: impl Iterator<Item = &'a str>) -> Result<(), String> {
    let mut seen = BTreeSet::new();
    for name in names {
        if !seen.insert(name) {
            return Err(format!("duplicate {what}: {name}"));
        }
    }
    Ok(())
}
