//! What prevents lost and late requests, in words.
use sim_core::kernel::{SimDuration, SortIndirect};
use sim_core::metrics::Names;

use crate::analysis::losses::{
    Advice, Drawback, Losses, Reason, Remedy, Saving, TestedAdvice, WithheldAdvice, depends_on_polls,
};
use crate::say;
use crate::wording::locale::Locale;
use crate::wording::text::{Text, Tone};

/// Maximum number of remedies for the same losses. JSON has all.
pub(super) const SHOWN_MAX: usize = 2;

impl<'r> TestedAdvice<'r> {
    /// The changes in words.
    pub(crate) fn with(&self) -> &'r str {
        if self.is_service_obvious { &self.remedy.with } else { &self.remedy.with_service }
    }

    /// `7 instead of 329 failed or were late, but web ends with 2 of 3 replicas`
    pub(crate) fn result(&self, names: &Names, locale: Locale) -> String {
        let line = self.measure.comparison(self.after, self.before, locale);
        let line = match self.sent {
            Some([before, after]) => say!(locale, "loss-more-sent", line, before, after),
            None => line,
        };
        say!(locale, "loss-drawback", line, drawback = drawbacks_text(&self.drawbacks, names, locale))
    }
}

/// What gets worse with a remedy, as one clause. None if nothing does.
pub(crate) fn drawbacks_text(drawbacks: &[Drawback], names: &Names, locale: Locale) -> Option<String> {
    let clause = |drawback: &Drawback| match drawback {
        Drawback::OthersFail { source, before, after } => {
            say!(locale, "loss-others-fail", source = names.traffic(*source), after, before)
        }
        Drawback::DownLonger { service, by } => {
            let time = locale.short_span(SimDuration::from_secs(by.as_secs()));
            say!(locale, "loss-down-longer", service, time)
        }
        Drawback::EndsIncomplete { service, running, desired } => {
            say!(locale, "loss-ends-incomplete", service, running, desired)
        }
    };
    let clauses: Vec<String> = drawbacks.iter().map(clause).collect();
    (!clauses.is_empty()).then(|| locale.conjoin(&clauses))
}

impl Losses<'_> {
    /// A line for each of the best remedies.
    pub(super) fn advice_lines(&self, reason: Reason, remedies: &[Remedy], text: &mut Text, locale: Locale) {
        let names = self.run.recording.census.names();
        let advice = self.advice(reason, self.only_source, remedies);
        for of_source in advice.chunk_by(|left, right| left.source == right.source) {
            for Advice { source, with, saving: Saving { without, with: left, added, delayed, .. }, remedy } in
                of_source.iter().take(SHOWN_MAX)
            {
                let name = source.filter(|_| self.only_source.is_none()).map(|id| names.traffic(id));
                let name = name.map_or_else(String::new, |name| format!("\"{name}\": "));
                let key = if *delayed > 0 { "loss-avoidable-but-late" } else { "loss-avoidable" };
                let line = say!(locale, key, with, left, without, added, delayed);
                let drawback = drawbacks_text(&self.drawbacks(remedy, *source), names, locale);
                let mut line = say!(locale, "loss-drawback", line, drawback);
                if left + added > 0 && depends_on_polls(self.run.recording) {
                    line = say!(locale, "loss-at-worst", line);
                }
                text.line(Tone::Good, format!("    {name}{line}"));
            }
        }
        if !remedies.is_empty() && advice.iter().all(|advice| advice.saving.remaining() > 0) {
            let mut notes: Vec<String> = self
                .withheld_advice(reason, remedies)
                .iter()
                .map(|withheld| withheld.clause(locale))
                .collect();
            notes.sort_indirect();
            for note in notes {
                text.line(Tone::Faint, format!("    {note}"));
            }
        }
    }
}

impl WithheldAdvice<'_> {
    pub(crate) fn clause(&self, locale: Locale) -> String {
        self.why.clause(self.service, "", locale)
    }
}
