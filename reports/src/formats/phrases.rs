//! Parts of reports for texts that other crates write, in English.
use sim_core::Recording;
use sim_core::kernel::SimTime;

use crate::formats::document::terminal::sections_text;
use crate::formats::report;
use crate::formats::untested::{UNTESTED_MAX, untested_section};
use crate::formats::verdict::verdict_sections;
use crate::wording::locale::Locale;
pub use crate::wording::text::{shortened, wrap};
pub use crate::wording::words::typed;
use crate::{ExpectationStatus, Run, Text, expectation_lines};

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
    let groups = crate::analysis::fault_groups::fault_groups(recording);
    groups
        .into_iter()
        .map(|group| (group.time, group.is_repair, group.words(recording, Locale::ENGLISH).headline))
        .collect()
}

/// The first lines of a report: the scenario, its hosts and its seed.
#[must_use]
pub fn heading(run: &Run<'_>) -> Text {
    let mut text = Text::new();
    report::heading(run, &mut text, Locale::ENGLISH);
    text
}

/// The last lines of a report: the expectations that failed, a caveat, the verdict and the hashes.
#[must_use]
pub fn ending(run: &Run<'_>, caveat: Text) -> Text {
    let failed = run.expectations.iter().filter(|result| result.verdict == ExpectationStatus::Failed);
    let mut text = expectation_lines(&failed.cloned().collect::<Vec<_>>());
    text.append(untested_section(&run.notes.untested, UNTESTED_MAX, Locale::ENGLISH));
    if !caveat.is_empty() {
        text.plain("Swarm: ");
        text.append(caveat);
    }
    text.plain("Swarm: ");
    text.append(sections_text(&verdict_sections(run, None, Locale::ENGLISH), Locale::ENGLISH));
    text
}
