//! The programs among the solutions of a class. Only a runner that the teacher has named executes one.
use std::path::Path;

use indicatif::ProgressBar;
use levels::{CASES, LEVELS, Level, Verdict};
use reports::locale::Locale;
use reports::{Table, Text, Tone, say};
use scenarios::limits;
use serde_json::{Value, json};

use super::program::{self, Invocation};
use super::prose;
use crate::files;

/// A program by the name of its file.
pub(crate) struct MarkedProgram {
    name: String,
    level: &'static Level,
    outcome: Outcome,
}

enum Outcome {
    Passed,
    /// With the smallest failure in words.
    Failed(String),
    /// With the reason.
    NotRun(String),
}

/// The level whose name is in a part of a path.
pub(crate) fn level_in(part: &str) -> Option<&'static Level> {
    LEVELS.iter().find(|level| part.contains(level.name))
}

impl MarkedProgram {
    /// `runners` are commands by the extensions of files.
    pub(crate) fn of(
        name: String,
        path: &Path,
        level: &'static Level,
        runners: &[(String, String)],
        locale: Locale,
    ) -> Self {
        let extension = path.extension().unwrap_or_default().to_string_lossy();
        let runner = runners.iter().rev().find(|(known, _)| known.eq_ignore_ascii_case(&extension));
        let outcome = match (runner, files::read_regular(path, &limits::SOLUTION_FILE)) {
            (_, Err(error)) => {
                Outcome::NotRun(say!(locale, "mission-unreadable", problem = error.to_string()))
            }
            (None, Ok(_)) => Outcome::NotRun(say!(locale, "level-no-runner", extension = *extension)),
            (Some((_, runner)), Ok(_)) => {
                match program::test(level, &Invocation::Runner(runner, path), &ProgressBar::hidden()) {
                    Ok(Verdict::Passed { .. }) => Outcome::Passed,
                    Ok(Verdict::Failed(failure)) => Outcome::Failed(failure.summary(locale)),
                    Err(error) => {
                        Outcome::NotRun(format!("{}; {}", error.problem, say!(locale, "level-see-error")))
                    }
                }
            }
        };
        MarkedProgram { name, level, outcome }
    }

    pub(crate) fn passed(&self) -> bool {
        matches!(self.outcome, Outcome::Passed)
    }

    pub(crate) fn to_json(&self) -> Value {
        let (failure, refusal) = match &self.outcome {
            Outcome::Passed => (None, None),
            Outcome::Failed(failure) => (Some(failure), None),
            Outcome::NotRun(reason) => (None, Some(reason)),
        };
        json!({ "file": self.name, "level": self.level.name, "passed": self.passed(), "failure": failure, "refusal": refusal })
    }
}

pub(crate) fn table(all: &[MarkedProgram], has_runners: bool, locale: Locale) -> Text {
    let header = [
        say!(locale, "mission-column-solution"),
        say!(locale, "level-column-level"),
        say!(locale, "mission-column-result"),
        String::new(),
    ];
    let mut table = Table::with_header(header);
    for MarkedProgram { name, level, outcome } in all {
        let (tone, key, reason) = match outcome {
            Outcome::Passed => (Tone::Good, "mission-passes", ""),
            Outcome::Failed(failure) => (Tone::Bad, "mission-fails", failure.as_str()),
            Outcome::NotRun(reason) => (Tone::Plain, "level-not-tested", reason.as_str()),
        };
        table.toned_row(vec![
            (Tone::Plain, reports::on_one_line(name)),
            (Tone::Plain, level.name.to_owned()),
            (tone, say!(locale, key)),
            (Tone::Plain, reports::on_one_line(reason)),
        ]);
    }
    let mut text = table.to_text();
    text.end_line();
    let passed = all.iter().filter(|program| program.passed()).count();
    let total = if has_runners {
        say!(locale, "level-class", passed, count = all.len(), cases = CASES)
    } else {
        say!(locale, "level-needs-runner")
    };
    text.append(prose::paragraph("", &total));
    text
}
