//! The verdict, the expectations and the incidents of a run on a terminal.
use super::Writer;
use crate::formats::document::{Check, Incident, Verdict};
use crate::say;
use crate::wording::table::Table;
use crate::wording::text::{Tone, on_one_line};

impl Writer {
    pub(super) fn sentence(&mut self, indent: &str, (tone, sentence): &(Tone, String)) {
        self.text.plain(indent);
        self.text.begin_sentence();
        self.text.line(*tone, on_one_line(sentence));
    }

    pub(super) fn verdict(&mut self, verdict: &Verdict) {
        self.text.keep_line();
        if let Some(word) = &verdict.word {
            self.text.push(verdict.tone, word);
            self.text.plain(" ");
        }
        self.text.plain(&verdict.text);
        for (tone, remark) in &verdict.remarks {
            self.text.plain("; ");
            self.text.push(*tone, remark);
        }
        self.text.end_line();
    }

    pub(super) fn check(&mut self, check: &Check, indent: &str) {
        let Check { result: (tone, word), expected, seen, failed_at, because } = check;
        let text = &mut self.text;
        text.plain(indent);
        text.push(*tone, word);
        text.plain("  ");
        text.begin_sentence();
        text.plain(expected);
        if let Some(place) = failed_at {
            text.end_line();
            text.push(Tone::Bad, format!("{indent}      {seen}"));
            text.push(Tone::Faint, format!(" ({place})"));
        } else if !seen.is_empty() {
            text.push(Tone::Faint, format!(" ({seen})"));
        }
        text.end_line();
        if let Some(because) = because {
            text.line(Tone::Faint, format!("{indent}      {because}"));
        }
    }

    pub(super) fn incident_table(&mut self, incidents: &[Incident], indent: &str) {
        let header = ["column-began", "column-likely-cause", "column-cost"].map(|key| say!(self.locale, key));
        let mut table = Table::with_header(header).indent(indent.len());
        for incident in incidents {
            table.row([&incident.began, &incident.cause, &incident.cost]);
        }
        self.text.append(table.to_text());
    }
}
