//! Requests that fail because the kernel has killed the program that was to answer them.
use sim_core::Recording;
use sim_core::internal::{Event, Events};
use sim_core::model::{ContainerEvent, Fact, FactRecord, Failure, HostId, OomScope, ServiceId, size_text};

use super::is_fault_cause;
use crate::locale::Locale;
use crate::say;

/// The failures of requests to a program that has ended, or whose replacement does not serve yet.
const ABSENT: [Failure; 7] = [
    Failure::PortClosed,
    Failure::NoBackend,
    Failure::NoAddress,
    Failure::NoName,
    Failure::NotListening,
    Failure::Gone,
    Failure::Ended,
];

/// Memory that has run out. All kills of a loop have the same.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Shortage {
    /// A service has reached its limit of this many bytes.
    Limit(ServiceId, u64),
    Host(HostId),
}

impl Shortage {
    /// The shortage behind failed requests: the nearest end of a container in their chain of causes is a kill.
    pub(crate) fn behind(record: &FactRecord, failure: Failure, recording: &Recording) -> Option<Self> {
        if !ABSENT.contains(&failure) || recording.further_events().next().is_none() {
            return None;
        }
        let mut replacements = 0;
        let nearest = recording.causes(record.id).find(|cause| {
            replacements += u32::from(matches!(cause.fact, Fact::TaskCreated { .. }));
            // If the first replacement did not get to run, that has another reason.
            replacements > 1
                || is_fault_cause(&cause.fact)
                || matches!(
                    cause.fact,
                    Fact::Container { event: ContainerEvent::Exited { .. } | ContainerEvent::Lost, .. }
                )
        })?;
        let Event::OutOfMemory(kill) = recording.reason(nearest)?.fact else { return None };
        Some(match kill.scope == OomScope::Host {
            true => Shortage::Host(kill.host),
            false => Shortage::Limit(recording.census.task(kill.task)?.service?, kill.available_bytes),
        })
    }

    /// The end of a sentence: `because the kernel kills cache at its memory limit of 200 MiB`.
    pub(crate) fn because(self, recording: &Recording, locale: Locale) -> String {
        match self {
            Shortage::Limit(service, bytes) => {
                let limit = size_text(i64::try_from(bytes).unwrap_or(i64::MAX));
                say!(locale, "loss-memory-limit", service = recording.census.service_name(service), limit)
            }
            Shortage::Host(host) => {
                say!(locale, "loss-memory-host", host = recording.census.names().host(host))
            }
        }
    }
}
