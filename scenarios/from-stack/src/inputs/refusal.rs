//! Files that docker refuses: errors without secrets.
use docker_commands::unknown::Reader;
use stacks::{Client, StackError, StackFile};

use crate::error::PlanError;
use crate::words::plain;

/// How many lines of docker's message a finding has.
const LINES_MAX: usize = 4;

/// An error without placeholders and values that may be secret.
pub(super) fn printable(error: StackError, files: &[StackFile], reader: &Reader<'_>) -> StackError {
    let line = error.at.as_ref().map(|at| at.excerpt.clone()).unwrap_or_default();
    // The details and the hint quote the file.
    let masked = StackError { detail: None, hint: None, ..error.masked(files) };
    reader.with_names(masked, &line)
}

/// Docker's message on one line. Files are named by their way from the folder of the stack.
pub fn message(error: &StackError, client: &Client<'_>) -> String {
    let lines: Vec<&str> = error.message.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
    let mut message = String::new();
    for line in lines.iter().take(LINES_MAX) {
        let gap = if message.is_empty() {
            ""
        } else if message.ends_with([':', '.']) {
            " "
        } else {
            "; "
        };
        message.extend([gap, line]);
    }
    let mut message = plain(message.trim_end_matches('.'));
    if lines.len() > LINES_MAX {
        message.push_str(&format!("; and {} more", lines.len() - LINES_MAX));
    }
    let folder = client.path_of(".");
    if folder.len() > 1 { message.replace(&format!("{folder}/"), "") } else { message }
}

/// The error about an input that this program cannot read.
pub(super) fn unreadable(mut error: StackError) -> PlanError {
    let help = std::mem::take(&mut error.help);
    PlanError::Refused { problem: error.to_string().trim_end().to_owned(), help }
}
