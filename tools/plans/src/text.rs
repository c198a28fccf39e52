//! A plan as text for a terminal: what changes, what is new, what any update has too, and the assumptions.
pub(crate) mod basis;
pub(crate) mod details;
pub(crate) mod findings;
pub(crate) mod services;
pub(crate) mod standing;
pub(crate) mod summary;

use reports::{Text, Tone};

use crate::plan::{Plan, PlanReport, PlanSet};
use crate::words::{WIDTH, wrap};

impl Plan {
    /// The plan as text. The details add the story of a run, and what happens if something else goes wrong.
    ///
    /// It takes all findings to be new. [`PlanReport::to_text`] knows which are.
    #[must_use]
    pub fn to_text(&self, with_details: bool) -> Text {
        PlanReport::of(self.clone()).to_text(with_details)
    }
}

impl PlanReport {
    /// The plan as text, with what is new first. The details add the standing findings in full, the story of a run, and
    /// what happens if something else goes wrong.
    #[must_use]
    pub fn to_text(&self, with_details: bool) -> Text {
        let mut text = self.body(with_details);
        last_lines(&mut text, &[self], with_details);
        text
    }

    fn body(&self, with_details: bool) -> Text {
        let mut text = Text::new();
        text.push(Tone::Heading, self.heading());
        text.end_line();
        services::table(self, with_details, &mut text);
        findings::print(self, &self.news().collect::<Vec<_>>(), with_details, &mut text);
        let lines = self.closing_lines();
        if !lines.is_empty() {
            text.end_line();
        }
        for line in lines {
            paragraph(&mut text, &line, 0);
        }
        let details = if with_details { details::of(self, true) } else { Text::new() };
        if !details.is_empty() {
            text.append(details);
        }
        text
    }
}

impl PlanSet {
    /// The plans as text. Stacks about which there is nothing to say share one line.
    #[must_use]
    pub fn to_text(&self, with_details: bool) -> Text {
        if let [only] = self.reports.as_slice() {
            return only.to_text(with_details);
        }
        let mut text = Text::new();
        text.push(Tone::Heading, format!("{}.", self.heading()));
        text.end_line();
        let is_shown =
            |report: &&PlanReport| report.has_news() || with_details && !report.findings.is_empty();
        let (shown, quiet): (Vec<&PlanReport>, Vec<&PlanReport>) = self.reports.iter().partition(is_shown);
        for report in shown {
            text.end_line();
            text.append(report.body(with_details));
        }
        if let Some(line) = summary::unchanged(&quiet) {
            text.end_line();
            paragraph(&mut text, &line, 0);
        }
        last_lines(&mut text, &self.reports.iter().collect::<Vec<_>>(), with_details);
        text
    }
}

fn last_lines(text: &mut Text, reports: &[&PlanReport], with_details: bool) {
    let lines = wrap(&basis::sentences(reports, with_details).join(" "), WIDTH);
    if !lines.is_empty() {
        text.end_line();
    }
    for line in lines {
        text.push(Tone::Faint, line);
        text.end_line();
    }
}

/// Sentences in lines with an indent.
fn paragraph(text: &mut Text, sentences: &str, indent: usize) {
    for line in wrap(sentences, WIDTH - indent) {
        text.plain(format!("{}{line}", " ".repeat(indent)));
        text.end_line();
    }
}
