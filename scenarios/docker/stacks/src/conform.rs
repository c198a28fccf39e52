//! Compares with recordings of the real docker client.
//!
//! A recording is a stack with the requests or the error that the client makes of it. There are two forms: `cases.json`,
//! which names files next to it, and lists of small probes, which contain their files. This module reads files; no other
//! does.
mod recording;

use std::collections::BTreeSet;
use std::path::Path;
use std::{fmt, io};

use serde_json::Value;

use self::recording::{Outcome, Recording};
use crate::{Client, FileError, Objects, Stack, StackError, paths};

/// The folder in which the recorded client ran.
const FOLDER: &str = "/srv/stacks/demo";
/// The name of all recorded stacks.
const NAME: &str = "demo";

/// If one recording agrees.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// The name of the recording.
    pub name: String,
    /// What differs; nothing if it agrees.
    pub differences: Vec<String>,
}

/// Compares all recordings in a folder, or in one file.
///
/// # Errors
/// If a recording cannot be read.
pub fn conform(path: &Path) -> io::Result<Vec<Verdict>> {
    let recordings = recording::read(path)?;
    Ok(recordings
        .iter()
        .map(|recording| Verdict { name: recording.name.clone(), differences: differences(recording) })
        .collect())
}

/// `agrees`, or `differs` and how.
impl fmt::Display for Verdict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let word = if self.differences.is_empty() { "agrees" } else { "differs" };
        writeln!(f, "{word:<9}{}", self.name)?;
        self.differences.iter().try_for_each(|difference| writeln!(f, "  {difference}"))
    }
}

fn differences(recording: &Recording) -> Vec<String> {
    let files = |path: &str| recording.file(path);
    let mut variables = recording.variables.clone();
    variables.insert("HOME".to_owned(), "/home/user".to_owned());
    variables.insert("PATH".to_owned(), "/usr/bin".to_owned());
    let client = Client { folder: FOLDER.to_owned(), variables, files: &files };
    let mut differences = Vec::new();
    let stack = Stack::read(&recording.files, &client);
    if let Some(expected) = &recording.merged {
        let found = stack.as_ref().map(Stack::to_yaml).unwrap_or_else(|error| error.message.clone());
        differences.extend(first_difference("docker stack config", expected, &found));
    }
    let warnings = stack.as_ref().map(Stack::warnings).unwrap_or_default();
    match (stack.and_then(|stack| stack.objects(NAME, &client)), &recording.outcome) {
        (Ok(mut found), Outcome::Objects { objects, has_external_networks, warnings: expected }) => {
            if !has_external_networks {
                found.external_networks.clear();
            }
            differences.extend(compare(objects, found));
            if sorted_lines(expected) != sorted_lines(&warnings.join("\n")) {
                differences.push(format!("warnings: expected {expected:?}, found {warnings:?}"));
            }
        }
        (Err(error), Outcome::Error { kind, messages }) => {
            differences.extend(compare_errors(&error, kind.as_deref(), messages));
        }
        (Ok(_), Outcome::Error { messages, .. }) => {
            differences.push(format!("expected an error: {messages:?}"))
        }
        (Err(error), Outcome::Objects { .. }) => {
            differences.push(format!("unexpected error: {}", error.message))
        }
    }
    differences
}

/// The lines in order, because the client prints most of them in any.
fn sorted_lines(text: &str) -> Vec<&str> {
    let mut lines: Vec<&str> = text.lines().map(without_level).filter(|line| !line.is_empty()).collect();
    lines.sort_unstable();
    lines
}

/// The text of a line from the client's logger.
fn without_level(line: &str) -> &str {
    let message = line.split_once("level=warning msg=\"").and_then(|(_, message)| message.strip_suffix('"'));
    message.unwrap_or(line)
}

fn compare_errors(error: &StackError, kind: Option<&str>, messages: &[String]) -> Option<String> {
    if let Some(kind) = kind.filter(|kind| *kind != error.kind.name()) {
        return Some(format!(
            "expected an error of kind {kind}, found {}: {}",
            error.kind.name(),
            error.message
        ));
    }
    // Warnings may come first.
    let is_found = |message: &String| message.trim_end().ends_with(error.message.trim_end());
    // If several services have the same error, the client names any of them.
    let about = |message: &str| message.split_once(": ").map(|(_, problem)| problem.trim_end().to_owned());
    let is_common =
        |message: &String| about(message).is_some_and(|subject| Some(subject) == about(&error.message));
    let agrees = messages.iter().any(is_found) || messages.len() > 1 && messages.iter().any(is_common);
    (!agrees).then(|| format!("error: expected {messages:?}, found {:?}", error.message))
}

fn compare(expected: &Objects, mut found: Objects) -> Vec<String> {
    // The client sorts ports by their published port, and leaves equal ones in any order.
    let mut expected = expected.clone();
    for service in expected.services.iter_mut().chain(&mut found.services) {
        let ports = &mut service.endpoint_spec.ports;
        ports.sort_by_key(|port| (port.published_port, port.target_port, port.protocol.clone()));
    }
    let mut differences = Vec::new();
    if expected != found {
        let json = |objects: &Objects| serde_json::to_value(objects).unwrap_or_default();
        compare_values("", &json(&expected), &json(&found), &mut differences);
    }
    differences
}

fn compare_values(path: &str, expected: &Value, found: &Value, differences: &mut Vec<String>) {
    match (expected, found) {
        (Value::Object(expected), Value::Object(found)) => {
            for key in expected.keys().chain(found.keys()).collect::<BTreeSet<_>>() {
                let side = |map: &serde_json::Map<String, Value>| map.get(key).cloned().unwrap_or_default();
                compare_values(&format!("{path}.{key}"), &side(expected), &side(found), differences);
            }
        }
        (Value::Array(expected), Value::Array(found)) if expected.len() == found.len() => {
            for (index, (expected, found)) in expected.iter().zip(found).enumerate() {
                compare_values(&format!("{path}[{index}]"), expected, found, differences);
            }
        }
        _ if expected == found => {}
        _ => differences.push(format!("{path}: expected {expected}, found {found}")),
    }
}

fn first_difference(what: &str, expected: &str, found: &str) -> Option<String> {
    if expected == found {
        return None;
    }
    let mut lines = expected.lines().zip(found.lines()).enumerate();
    let differs = lines.find(|(_, (expected, found))| expected != found);
    Some(match differs {
        Some((line, (expected, found))) => {
            format!("{what}, line {}: expected {expected:?}, found {found:?}", line + 1)
        }
        None => {
            format!("{what}: expected {} lines, found {}", expected.lines().count(), found.lines().count())
        }
    })
}

impl Recording {
    /// A file that the recorded client could read.
    fn file(&self, path: &str) -> Result<Vec<u8>, FileError> {
        let is_meant = |name: &str| paths::resolve(Path::new(FOLDER), Path::new(name)) == Path::new(path);
        match self.support_files.iter().find(|(name, _)| is_meant(name)) {
            Some((_, contents)) => Ok(contents.clone().into_bytes()),
            None if path == FOLDER => Err(FileError::IsFolder),
            None => Err(FileError::NotFound),
        }
    }
}
