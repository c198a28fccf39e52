//! Lost requests in words: a table for each reason.
mod delays;
mod description;
mod ongoing;

use sim_core::kernel::SortedSet;
use sim_core::model::FactId;

pub(crate) use self::delays::{append_delays, rise_text};
pub(crate) use self::ongoing::{answered, overdue};

use crate::analysis::losses::{LossKey, Losses, LostRequests, Reason};
use crate::analysis::updates::ServiceUpdate;
use crate::say;
use crate::wording::locale::Locale;
use crate::wording::table::Table;
use crate::wording::text::{Text, Tone};
use crate::wording::words::cause_name;

/// For each reason, a table of the lost requests . It lacks the rows whose facts are all
/// `omitted`, unless it would have no others. None if nothing was lost.
pub(crate) fn losses_text(losses: &Losses<'_>, omitted: &SortedSet<FactId>, locale: Locale) -> Option<Text> {
    let is_told =
        |(_, loss): &&(LossKey, LostRequests)| loss.facts.iter().any(|fact| !omitted.contains(fact));
    let mut text = Text::new();
    for reason in losses.reasons() {
        let words = losses.heading(reason, locale).unwrap_or_else(|| say!(locale, "loss-no-origin"));
        text.line(Tone::Faint, format!("  {words}"));
        let mut lost: Vec<&(LossKey, LostRequests)> = losses.of_reason(reason).collect();
        if lost.iter().any(is_told) {
            lost.retain(is_told);
        }
        text.append(losses.table(&lost, locale).to_text());
        let count = losses.failed_requests(reason, None).count;
        if let Some(line) = losses.cause(reason).evidence_below(count, locale) {
            text.line(Tone::Faint, format!("    {line}"));
        }
    }
    let unlisted = losses.unlisted();
    if unlisted > 0 {
        text.line(Tone::Faint, format!("  {}", say!(locale, "loss-last-second", count = unlisted)));
    }
    (!losses.by_key.is_empty()).then_some(text)
}

impl Losses<'_> {
    /// `105 requests from "users", sent from 20.04 s to 25.96 s, fail: black hole, web.2 could not be reached`
    pub(crate) fn sentence(&self, key: &LossKey, loss: &LostRequests, locale: Locale) -> String {
        let source = self.run.recording.census.names().traffic(key.traffic);
        let cause = cause_name(key.failure.cause(), locale);
        let why = format!("{cause}, {}", self.description(key, loss, locale));
        say!(locale, "loss-incident", count = loss.sent.count, source, when = loss.span(locale), why)
    }

    fn table(&self, lost: &[&(LossKey, LostRequests)], locale: Locale) -> Table {
        let names = self.run.recording.census.names();
        let mut table = Table::with_header(
            ["column-source", "column-sent-from", "column-failed", "column-cause", "column-why"]
                .map(|key| say!(locale, key)),
        )
        .indent(4);
        for (key, loss) in lost {
            let (first, last) = (locale.exact_time(loss.first_sent), locale.exact_time(loss.last_sent));
            table.toned_row(vec![
                (Tone::Plain, names.traffic(key.traffic).to_owned()),
                (Tone::Plain, say!(locale, "list-range", first, last)),
                (Tone::Bad, say!(locale, "loss-share", count = loss.sent.count, sent = self.sent(key, loss))),
                (Tone::Plain, cause_name(key.failure.cause(), locale)),
                (Tone::Plain, self.description(key, loss, locale)),
            ]);
        }
        table
    }

    /// `because of the crash of w1 at 30 s`, `during the update of web from 30.006 s to 38.871 s`. None for the initial
    /// state of the run.
    pub(crate) fn heading(&self, reason: Reason, locale: Locale) -> Option<String> {
        let Some(ServiceUpdate { service, began, ended, .. }) =
            reason.update.map(|index| &self.updates[index])
        else {
            return self.cause(reason).because(locale);
        };
        let name = self.run.recording.census.service_name(*service);
        let until = ended.map(|ended| locale.exact_time(ended));
        let outlasts = self
            .by_key
            .iter()
            .any(|(key, loss)| key.reason == reason && ended.is_some_and(|end| end < loss.last_sent));
        Some(say!(
            locale,
            if outlasts { "loss-after-update" } else { "loss-during-update" },
            name,
            began = locale.exact_time(*began),
            until
        ))
    }
}
impl LostRequests {
    /// When the requests were sent: `from 20.04 s to 25.96 s`.
    fn span(&self, locale: Locale) -> String {
        let (first, last) = (locale.exact_time(self.first_sent), locale.exact_time(self.last_sent));
        if first == last {
            say!(locale, "loss-sent-at", first)
        } else {
            say!(locale, "loss-sent-between", first, last)
        }
    }
}
