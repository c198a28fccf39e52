//! Parts of reports for texts that other crates write, in English.
use sim_core::Recording;
use sim_core::kernel::SimTime;

use crate::locale::Locale;
use crate::text::is_unit;
use crate::untested::{UNTESTED_MAX, UntestedList, untested_section};
pub use crate::words::typed;
use crate::{ExpectationStatus, Run, Text, expectation_lines, summary};

/// A list of names, with ranges for consecutive numbers: `web.1 to web.3 and db.1`. A long one is cut short.
#[must_use]
pub fn list(names: impl IntoIterator<Item = String>) -> String {
    Locale::ENGLISH.enumerate(names).text
}

/// `a`, `a or b`, `a, b or c`, with any conjunction.
#[must_use]
pub fn joined<S: AsRef<str>>(items: &[S], conjunction: &str) -> String {
    match items.iter().map(AsRef::as_ref).collect::<Vec<&str>>().as_slice() {
        [most @ .., last] if !most.is_empty() => format!("{} {conjunction} {last}", most.join(", ")),
        items => items.concat(),
    }
}

/// The faults and repairs of a run as the story groups them: the time, true for a repair, and `crash of w1`.
#[must_use]
pub fn faults(recording: &Recording) -> Vec<(SimTime, bool, String)> {
    let groups = crate::fault_groups::fault_groups(recording, Locale::ENGLISH);
    groups.into_iter().map(|group| (group.time, group.is_repair, group.headline)).collect()
}

/// The first lines of a report: the scenario, its hosts and its seed.
#[must_use]
pub fn heading(run: &Run<'_>) -> Text {
    let mut text = Text::new();
    summary::heading(run, &mut text, Locale::ENGLISH);
    text
}

/// The last lines of a report: the expectations that failed, a caveat, the verdict and the hashes.
#[must_use]
pub fn ending(run: &Run<'_>, caveat: Text) -> Text {
    let failed = run.expectations.iter().filter(|result| result.verdict == ExpectationStatus::Failed);
    let mut text = expectation_lines(&failed.cloned().collect::<Vec<_>>());
    text.append(untested_section(&UntestedList::of(run.recording).entries, UNTESTED_MAX, Locale::ENGLISH));
    if !caveat.is_empty() {
        text.plain("Swarm: ");
        text.append(caveat);
    }
    text.plain("Swarm: ");
    summary::verdict(run, &mut text, Locale::ENGLISH);
    text
}

/// The beginning of a text that is too long for a title or a cell.
#[must_use]
pub fn shortened(text: &str) -> String {
    const CHARACTERS_MAX: usize = 300;
    text.char_indices()
        .nth(CHARACTERS_MAX)
        .map_or_else(|| text.to_owned(), |(end, _)| format!("{}…", &text[..end]))
}

/// Wraps a text. A longer word has a line of its own, and a number keeps its unit.
#[must_use]
pub fn wrap(text: &str, width: usize) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        match words.last_mut() {
            Some(last) if is_unit(word) && last.ends_with(|c: char| c.is_ascii_digit()) => {
                last.push(' ');
                last.push_str(word);
            }
            _ => words.push(word.to_owned()),
        }
    }
    let mut lines: Vec<String> = Vec::new();
    for word in words {
        match lines.last_mut() {
            Some(line) if line.chars().count() + 1 + word.chars().count() <= width => {
                line.push(' ');
                line.push_str(&word);
            }
            _ => lines.push(word),
        }
    }
    lines
}
