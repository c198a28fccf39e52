//! Containers that belong to no service. No manager knows them, so nothing replaces them.

use sim_core::Recording;
use sim_core::kernel::SortedMap;
use sim_core::model::{Fact, FactRecord, StandaloneEvent, Subject};

use super::Remark;
use crate::say;
use crate::wording::locale::Locale;

/// How many consecutive exits of a container get a remark each, if its restart policy starts it again.
const RESTARTS_SHOWN_MAX: u32 = 2;

pub(super) fn remarks(events: &[&FactRecord], recording: &Recording, locale: Locale) -> Vec<Remark> {
    let mut restarts = SortedMap::new();
    let mut remarks = Vec::new();
    for record in events {
        let Fact::Standalone(fact) = &record.fact else { continue };
        let container = &*fact.container;
        let host = recording.census.names().host(fact.host);
        let count = restarts.entry((fact.host, container)).or_insert(0);
        let is_exit = matches!(fact.event, StandaloneEvent::Exited { .. });
        *count = if fact.restarts && fact.event != StandaloneEvent::Lost {
            *count + u32::from(is_exit)
        } else {
            0
        };
        let sentence = match fact.event {
            StandaloneEvent::Renamed => continue,
            _ if *count == RESTARTS_SHOWN_MAX + 1 && is_exit => {
                say!(locale, "standalone-loop", container, host)
            }
            _ if *count > RESTARTS_SHOWN_MAX => continue,
            StandaloneEvent::Exited { code } => {
                say!(
                    locale,
                    "standalone-exited",
                    container,
                    host,
                    code = code.to_string(),
                    restarts = fact.restarts
                )
            }
            StandaloneEvent::Lost => {
                say!(locale, "standalone-lost", container, host, restarts = fact.restarts)
            }
            StandaloneEvent::Started | _ => {
                say!(locale, "standalone-started", container, host, restarts = fact.restarts)
            }
        };
        let has_failed = matches!(fact.event, StandaloneEvent::Exited { code } if code != 0);
        let is_warning = fact.event == StandaloneEvent::Lost || has_failed || *count > RESTARTS_SHOWN_MAX;
        remarks.push(Remark {
            at: record.time,
            sentence,
            is_warning,
            about: vec![Subject::Host(fact.host)],
            fix: None,
            notice: None,
        });
    }
    remarks
}
