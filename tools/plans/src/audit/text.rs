//! An audit for a terminal.
use reports::{Text, Tone, counted};

use super::summary::as_in_files;
use super::{Audit, Risk};
use crate::findings::Level;
use crate::words::{WIDTH, list, plain, wrap};

/// The lines of one screen.
const SCREEN: usize = 30;
/// The width of the number and the level of a row.
const MARGIN: usize = 12;

/// A line with a margin in its own tone.
struct Line {
    margin: (Tone, String),
    text: (Tone, String),
}

impl Risk {
    /// `DATA`, or its level in upper case.
    pub(super) fn label(&self) -> String {
        if self.is_of_data && self.level == Level::Problem {
            "DATA".to_owned()
        } else {
            self.level.name().to_uppercase()
        }
    }

    /// The fix with what remains, or why there is none.
    pub(super) fn fix_sentence(&self) -> String {
        self.fix.as_ref().map_or_else(
            || self.why_no_fix.clone(),
            |fix| format!("Fix: {}. Tried: {}.", fix.text, fix.remains),
        )
    }

    fn headline(&self, number: usize) -> Vec<Line> {
        let mut lines = indented(&self.text, Tone::Plain);
        let tone = match self.level {
            Level::Problem => Tone::Bad,
            Level::Warning => Tone::Fault,
            Level::Note => Tone::Faint,
        };
        lines[0].margin = (tone, format!("{number:>2} {:<width$}", self.label(), width = MARGIN - 3));
        lines
    }

    fn explanation(&self) -> Vec<Line> {
        let mut lines = indented(&self.cause, Tone::Faint);
        lines.extend(indented(
            &self.fix_sentence(),
            if self.fix.is_some() { Tone::Good } else { Tone::Faint },
        ));
        lines
    }

    fn details(&self) -> Vec<Line> {
        let commands = self.fix.iter().flat_map(|fix| &fix.commands);
        let command = |line: &String| Line {
            margin: (Tone::Plain, " ".repeat(MARGIN + 2)),
            text: (Tone::Command, line.clone()),
        };
        let cases = self
            .cases
            .iter()
            .filter(|_| self.cases.len() > 1)
            .flat_map(|case| indented(&case.text, Tone::Faint));
        commands
            .map(command)
            .chain(cases)
            .chain(indented(&format!("Scenario: {}", self.file_name), Tone::Faint))
            .collect()
    }
}

impl Audit {
    /// `12 services on 8 nodes: 2 problems, 3 warnings.`
    pub(super) fn headline(&self) -> String {
        let nodes = match self.is_assumed {
            true => format!(
                "an assumed cluster of {} and {}",
                counted(self.managers as u64, "manager"),
                counted(self.workers as u64, "worker")
            ),
            false => counted((self.managers + self.workers) as u64, "node"),
        };
        let count = |level: Level| {
            let count = self.risks.iter().filter(|risk| risk.level == level).count() as u64;
            (count > 0).then(|| counted(count, level.name()))
        };
        let counts: Vec<String> =
            [Level::Problem, Level::Warning, Level::Note].into_iter().filter_map(count).collect();
        let found = if counts.is_empty() { "no harm found".to_owned() } else { counts.join(", ") };
        let stack = self.stack.as_ref().map(|stack| format!(" of {}", plain(stack))).unwrap_or_default();
        format!("{}{stack} on {nodes}: {found}.", counted(self.services.len() as u64, "service"))
    }

    /// What is fine, as a sentence.
    pub(super) fn fine_sentence(&self) -> Option<String> {
        (!self.fine.is_empty()).then(|| format!("Fine: {}.", self.fine.join("; ")))
    }

    /// What the answer rests on, in sentences.
    pub(super) fn basis(&self) -> Vec<String> {
        let by_tasks = match self.without_requests.as_slice() {
            [] => None,
            all if all.len() == self.services.len() => {
                Some("No requests were sent: services are judged by their tasks.".to_owned())
            }
            some => Some(format!(
                "Judged by their tasks, without requests: {}.",
                as_in_files(&list(some), self.stack.as_deref())
            )),
        };
        let trials =
            format!("{}; times rest on assumed pulls and starts.", counted(self.trials as u64, "trial"));
        std::iter::once(trials).chain(by_tasks).chain(self.caveats.iter().cloned()).collect()
    }

    /// The audit as text of about one screen: the worst rows with cause and fix, and then others with one sentence each. With
    /// `has_details`, all rows with their commands and cases, and all assumptions.
    #[must_use]
    pub fn to_text(&self, has_details: bool) -> Text {
        let paragraph = |text: &str, tone| {
            let line = |text| Line { margin: (Tone::Plain, String::new()), text: (tone, text) };
            wrap(text, WIDTH).into_iter().map(line).collect::<Vec<Line>>()
        };
        let blank = || Line { margin: (Tone::Plain, String::new()), text: (Tone::Plain, String::new()) };
        let mut lines = paragraph(&self.headline(), Tone::Heading);
        lines.extend((!self.risks.is_empty()).then(blank));
        let mut foot = vec![blank()];
        foot.extend(self.fine_sentence().into_iter().flat_map(|fine| paragraph(&fine, Tone::Good)));
        let assumptions = self.assumptions.iter().filter(|_| has_details).cloned();
        foot.extend(paragraph(
            &self.basis().into_iter().chain(assumptions).collect::<Vec<_>>().join(" "),
            Tone::Faint,
        ));
        let room = if has_details { usize::MAX } else { SCREEN.saturating_sub(lines.len() + foot.len() + 1) };
        let (explained, shown) = self.fitting(room);
        for (index, risk) in self.risks.iter().enumerate().take(shown) {
            lines.extend(risk.headline(index + 1));
            lines.extend((index < explained).then(|| risk.explanation()).into_iter().flatten());
            lines.extend(has_details.then(|| risk.details()).into_iter().flatten());
        }
        if !has_details && !self.risks.is_empty() {
            let more = match self.risks.len() - shown {
                0 => "--details shows all causes, commands and assumptions".to_owned(),
                more => format!(
                    "--details shows {}, and all causes and commands",
                    counted(more as u64, "more row")
                ),
            };
            foot.extend(paragraph(&format!("{more}; --scenarios DIR writes the runs."), Tone::Faint));
        }
        let mut text = Text::new();
        for line in lines.into_iter().chain(foot) {
            text.push(line.margin.0, line.margin.1);
            text.push(line.text.0, line.text.1);
            text.end_line();
        }
        text
    }

    /// How many rows are explained, and how many are shown, in some lines. Every problem is shown, and the first three rows
    /// are explained, even if that takes more.
    fn fitting(&self, room: usize) -> (usize, usize) {
        let problems =
            self.risks.iter().rposition(|risk| risk.level == Level::Problem).map_or(0, |last| last + 1);
        let mut explained = self.risks.len().min(3);
        let mut shown = problems.max(explained);
        let height = |explained: usize, shown: usize| {
            let headlines = self.risks[..shown].iter().map(|risk| risk.headline(0).len());
            headlines
                .chain(self.risks[..explained].iter().map(|risk| risk.explanation().len()))
                .sum::<usize>()
        };
        while explained < problems && height(explained + 1, shown) <= room {
            explained += 1;
        }
        while shown < self.risks.len() && height(explained, shown + 1) <= room {
            shown += 1;
        }
        while explained < shown && height(explained + 1, shown) <= room {
            explained += 1;
        }
        (explained, shown)
    }
}

fn indented(text: &str, tone: Tone) -> Vec<Line> {
    let line = |text| Line { margin: (Tone::Plain, " ".repeat(MARGIN)), text: (tone, text) };
    wrap(text, WIDTH - MARGIN).into_iter().map(line).collect()
}
