//! The findings and warnings about a service, as the answer of the run has them, and where the time of its recoveries went.
use sim_core::kernel::SortIndirect;
use sim_core::model::Subject;

use super::Answer;
use super::lines::paragraph;
use crate::analysis::answer::Finding;
use crate::say;
use crate::wording::answer::{AnswerWords, Emphasis};
use crate::wording::obstacles::ObstacleWords;
use crate::wording::text::{Text, Tone};

/// Maximum number of findings in the text, and of recoveries. The worst ones are shown.
const SHOWN_MAX: usize = 5;

impl Answer<'_> {
    /// True if it lists findings, whose fixes come from [`with_remedies`](Self::with_remedies).
    #[must_use]
    pub fn lists_incidents(&self) -> bool {
        !self.findings().is_empty()
    }

    /// The name of the subject, if it is a service.
    pub(crate) fn service_name(&self) -> Option<String> {
        let Subject::Service(service) = self.subject else { return None };
        Some(self.recording().census.service_name(service))
    }

    /// The findings that concern the subject, if it is a service or a traffic source.
    pub(crate) fn findings(&self) -> Vec<&Finding> {
        match (self.subject, &self.of_run) {
            (Subject::Service(service), Some(answer)) => answer.findings_of(service),
            (Subject::Traffic(source), Some(answer)) => {
                answer.findings.iter().filter(|finding| finding.sources.contains(&source)).collect()
            }
            _ => Vec::new(),
        }
    }

    pub(super) fn append_incidents(&self, text: &mut Text) {
        let Some(answer) = &self.of_run else { return };
        let locale = self.narrator.locale;
        let words = AnswerWords::new(answer, locale);
        let findings = self.findings();
        let warnings = if let Subject::Service(service) = self.subject {
            words.warnings_of(service)
        } else {
            Vec::new()
        };
        if findings.is_empty() && warnings.is_empty() {
            return;
        }
        text.section(&say!(locale, "why-incidents"));
        for finding in findings.iter().take(SHOWN_MAX) {
            words.finding(finding, Emphasis::Share).write("  ", locale, text);
        }
        if let Some(count @ 1..) = findings.len().checked_sub(SHOWN_MAX) {
            text.line(Tone::Faint, format!("  {}", say!(locale, "answer-more-findings", count)));
        }
        for warning in warnings {
            warning.finding.write("  ", locale, text);
        }
    }

    pub(super) fn append_recoveries(&self, text: &mut Text) {
        let Some((name, answer)) = self.service_name().zip(self.of_run.as_ref()) else { return };
        let locale = self.narrator.locale;
        let mut recoveries: Vec<_> =
            answer.recoveries.iter().filter(|recovery| recovery.service == name).collect();
        let hidden = recoveries.len().saturating_sub(SHOWN_MAX);
        recoveries.truncate(SHOWN_MAX);
        recoveries.sort_indirect_by_key(|recovery| recovery.period.start);
        let words = ObstacleWords::of(self.run, locale);
        let mut lines: Vec<String> =
            recoveries.iter().map(|recovery| words.recovery(recovery, true)).collect();
        lines.extend((hidden > 0).then(|| say!(locale, "why-more-recoveries", hidden)));
        paragraph(&say!(locale, "why-recoveries"), lines.iter().map(String::as_str), text);
    }
}
