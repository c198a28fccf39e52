//! The incidents and recoveries of a report as HTML: the worst in full, the others in a table. Each links to the player.
use std::ops::Range;

use sim_core::kernel::SimTime;
use sim_core::model::obstacle::ObstacleKind;

use super::{Writer, escape, label, sentences, tables};
use crate::formats::document::{Finding, Incident, RecoveryEntry};
use crate::say;
use crate::wording::obstacles::Segment;
use crate::wording::text::Tone;

/// The most recoveries that are shown in full: of one incident, and of those without an incident.
const RECOVERIES_MAX: usize = 4;
/// The most rows of a table of further incidents or recoveries.
const ROWS_MAX: usize = 200;
/// The number of colours that the style has for obstacles.
const HUES: usize = 8;

impl<'a> Writer<'a> {
    pub(super) fn incidents(&mut self, incidents: &'a [Incident]) {
        let mut rows = Vec::new();
        for incident in incidents {
            if incident.is_major {
                self.incident(incident);
            } else {
                let began = escape(&incident.began) + &self.link(&incident.period, &incident.began);
                rows.push(vec![began, sentences(&incident.cause), sentences(&incident.cost)]);
            }
        }
        self.folded_table(
            "report-further-incidents",
            &["column-began", "column-likely-cause", "column-cost"],
            rows,
        );
    }

    /// Writes the recoveries that no incident has shown.
    pub(super) fn recoveries(&mut self, recoveries: &[RecoveryEntry]) {
        let mut remaining: Vec<&RecoveryEntry> = recoveries.iter().collect();
        remaining.retain(|recovery| {
            let is_same =
                |shown: &&RecoveryEntry| shown.service == recovery.service && shown.period == recovery.period;
            !self.shown_recoveries.iter().any(is_same)
        });
        let mut rows = Vec::new();
        for (index, recovery) in remaining.into_iter().enumerate() {
            let began = self.locale.time(recovery.period.start);
            if index < RECOVERIES_MAX {
                self.begin_entry(&recovery.period, &began);
                self.recovery("h3", recovery);
                self.html += "</div></div>\n";
            } else {
                let cause =
                    recovery.cause.as_ref().map(|cause| format!("<small>{}</small>", sentences(cause)));
                rows.push(vec![
                    escape(&began) + &self.link(&recovery.period, &began),
                    escape(&recovery.sentence()) + &cause.unwrap_or_default(),
                ]);
            }
        }
        self.folded_table("report-further-recoveries", &["column-began", "column-recovery"], rows);
    }

    fn incident(&mut self, incident: &'a Incident) {
        self.begin_entry(&incident.period, &incident.began);
        let Finding { headline, further_costs, why, fixes, .. } = &incident.finding;
        self.html += &format!("<h3>{} {}</h3>\n", label(&incident.finding), sentences(headline));
        further_costs.iter().for_each(|costs| self.paragraph(Tone::Plain, costs));
        if !why.is_empty() {
            self.html += &format!(
                "<p><b>{}</b> {}</p>\n",
                escape(&say!(self.locale, "answer-why")),
                sentences(&why.join(" "))
            );
        }
        for fix in fixes {
            self.fix(&say!(self.locale, "answer-fix"), fix);
        }
        for recovery in incident.recoveries.iter().take(RECOVERIES_MAX) {
            self.recovery("h4", recovery);
            self.shown_recoveries.push(recovery);
        }
        self.html += "</div></div>\n";
    }

    /// Writes the heading of a recovery in the element `tag`, a bar with a segment for each obstacle, and its key in the same order.
    fn recovery(&mut self, tag: &str, recovery: &RecoveryEntry) {
        let (mut bar, mut key) = (String::new(), String::new());
        for Segment { kind, time, words } in &recovery.breakdown {
            let hue = format!("--hue:var(--hue{})", self.hue(*kind));
            bar += &format!("<i style=\"{hue};flex-grow:{}\"></i>", time.as_millis().max(1));
            key += &format!("<li style=\"{hue}\">{}</li>", escape(words));
        }
        self.html += &format!("<{tag}>{}</{tag}>\n", escape(&recovery.heading));
        recovery.cause.iter().for_each(|cause| self.paragraph(Tone::Plain, cause));
        self.html += &format!("<div class=\"r-bar\">{bar}</div><ol class=\"r-key\">{key}</ol>\n");
    }

    /// The number of the colour that a kind of obstacle has in all bars.
    fn hue(&mut self, kind: ObstacleKind) -> usize {
        let place = self.obstacles.iter().position(|known| *known == kind).unwrap_or_else(|| {
            self.obstacles.push(kind);
            self.obstacles.len() - 1
        });
        place % HUES
    }

    /// Writes the time of an entry, and leaves the elements of the entry and of its content open.
    fn begin_entry(&mut self, period: &Range<SimTime>, began: &str) {
        let link = self.link(period, began);
        self.html += &format!("<div class=\"r-entry\"><p><b>{}</b>{link}</p><div>\n", escape(began));
    }

    /// The link that opens the player at the start of a period, with the period on its axis.
    fn link(&self, period: &Range<SimTime>, began: &str) -> String {
        let [start, end] = [period.start, period.end].map(seconds);
        let words = escape(&say!(self.locale, "report-replay"));
        let name = format!("{words}: {}", escape(began));
        format!(" <a href=\"#{start}&amp;until={end}\" aria-label=\"{name}\">{words}</a>")
    }

    /// A table that opens on a click. `title` and `columns` are the keys of messages.
    fn folded_table(&mut self, title: &str, columns: &[&str], mut rows: Vec<Vec<String>>) {
        let (locale, count) = (self.locale, rows.len());
        if count == 0 {
            return;
        }
        rows.truncate(ROWS_MAX);
        let titles: Vec<String> = columns.iter().map(|key| say!(locale, key)).collect();
        self.html += &format!("<details><summary>{}</summary>\n", escape(&say!(locale, title, count)));
        self.html += &tables::of_markup(&titles, rows);
        if count > ROWS_MAX {
            self.paragraph(Tone::Faint, &say!(locale, "long-more", count = count - ROWS_MAX));
        }
        self.html += "</details>\n";
    }
}

/// A time as the address of the player has it: seconds, rounded up to microseconds so that the moment has come.
fn seconds(time: SimTime) -> String {
    let micros = time.as_nanos().div_ceil(1_000);
    format!("{}.{:06}", micros / 1_000_000, micros % 1_000_000)
}
