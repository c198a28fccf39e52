//! A single fact as a clause in the past tense, or as a reason.
use sim_core::model::{Fact, FactRecord, TaskState};

use crate::analysis::causes::is_heartbeat_timeout;
use crate::say;
use crate::wording::story::Narrator;
use crate::wording::words::{Wording, reason_of_fault, typed};

/// A fact as a reason: `because w1 went Down at 43 s`.
pub(super) fn because(record: &FactRecord, narrator: &Narrator<'_>) -> String {
    if let Fact::Traffic { traffic } = record.fact {
        let (locale, source) = (narrator.locale, narrator.recording.census.names().traffic(traffic));
        let entry = say!(locale, "loss-traffic", source, at = locale.time(record.time));
        return say!(locale, "loss-because-of", entry);
    }
    if matches!(record.fact, Fact::Command { .. }) || record.fact.fault().is_some() {
        return reason_of_fault(&narrator.fact(record), record.time, narrator.locale);
    }
    say!(narrator.locale, "story-because", clause = clause(record, narrator))
}

/// The fact in the past tense, with its time.
pub(super) fn clause(record: &FactRecord, narrator: &Narrator<'_>) -> String {
    let locale = narrator.locale;
    let objects = &narrator.recording.census;
    let at = locale.time(record.time);
    if let Fact::Command { line, host, .. } = &record.fact {
        return say!(locale, "why-was-run", line = typed(line), host = objects.names().host(*host), at);
    }
    if record.fact.fault().is_some() {
        return say!(locale, "fact-at", sentence = narrator.fault_words(record.id).past, at);
    }
    let Wording { kind, subject, detail, .. } = narrator.describe(record);
    let name = narrator.name(subject);
    if matches!(record.fact, Fact::TaskDesired { to: TaskState::Remove, .. }) {
        return say!(locale, "why-marked-for-removal", name, at);
    }
    // The fault behind the missing heartbeats follows, if there is one.
    let detail = if is_heartbeat_timeout(record) && record.cause.0 > 0 { "" } else { &detail };
    kind.in_the_past(&name, detail, Some(&at), locale)
}
