//! Requests that fail because the kernel has killed the program that was to answer them.
use sim_core::Recording;
use sim_core::internal::{AppliedFault, Event, Events, FaultKind, Faults};
use sim_core::model::{
    ContainerEvent, Fact, FactId, FactRecord, Failure, HostId, OomKill, OomScope, RequestsFailed, ServiceId,
    ServiceMode, Subject, size_text,
};
use sim_core::record::Existence;

use super::{is_fault_cause, is_start};
use crate::locale::Locale;
use crate::updates::origin_of;
use crate::{Run, say};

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

/// What is to blame for requests that fail after a kill.
pub(crate) enum AfterKill {
    Kill(Shortage),
    /// A later fault or command, which has the same effect by itself.
    Later(FactId),
}

impl AfterKill {
    /// None unless the nearest end of a container in the chain of causes of the requests is a kill, of a program that
    /// would have answered them.
    pub(crate) fn of(record: &FactRecord, failed: &RequestsFailed, run: &Run<'_>) -> Option<Self> {
        let (recording, objects) = (run.recording, &run.recording.census);
        let (end, kill) = kill_behind(record, recording).filter(|_| ABSENT.contains(&failed.failure))?;
        let service = objects.task(kill.task)?.service?;
        let spec_at = |time| recording.specs.at(&objects.service_name(service), time);
        if let Existence::Present(spec) = spec_at(end.time)
            && let Some(age) =
                run.view.setup().images.profile(&spec.task.container.image, kill.host).server.hangs_after
            && recording.causes(end.id).find(|cause| is_start(cause, Subject::Task(kill.task)))?.time + age
                <= end.time
        {
            return None;
        }
        let is_unwanted = match spec_at(failed.first_sent) {
            Existence::Present(spec) => spec.mode == ServiceMode::Replicated { replicas: 0 },
            Existence::NotYet | Existence::Removed => true,
        };
        let since = recording.facts[recording.place(end.id)?..]
            .iter()
            .take_while(|later| later.time <= failed.first_sent);
        let is_change = |later: &&FactRecord| matches!(later.fact, Fact::ServiceUpdated { service: changed } | Fact::ServiceRemoved { service: changed } if changed == service);
        if is_unwanted && let Some(change) = since.filter(is_change).last() {
            return origin_of(recording, change.id).map(AfterKill::Later);
        }
        let faults = objects.faults();
        let mut later = faults.all()[faults.before(end.id).len()..]
            .iter()
            .take_while(|fault| fault.time <= failed.first_sent);
        let is_outage = |fault: &&AppliedFault| matches!(fault.kind.repair(), Some(FaultKind::Restart { hosts }) if hosts.contains(&kill.host));
        Some(match later.find(is_outage) {
            Some(outage) => AfterKill::Later(outage.id),
            None if kill.scope == OomScope::Host => AfterKill::Kill(Shortage::Host(kill.host)),
            None => AfterKill::Kill(Shortage::Limit(service, kill.available_bytes)),
        })
    }
}

/// The nearest end of a container in the chain of causes of a fact, if it is a kill.
fn kill_behind<'a>(record: &FactRecord, recording: &'a Recording) -> Option<(&'a FactRecord, &'a OomKill)> {
    recording.further_events().next()?;
    let mut replacements = 0;
    let end = recording.causes(record.id).find(|cause| {
        replacements += u32::from(matches!(cause.fact, Fact::TaskCreated { .. }));
        // If the first replacement did not get to run, that has another reason.
        replacements > 1
            || is_fault_cause(&cause.fact)
            || matches!(
                cause.fact,
                Fact::Container { event: ContainerEvent::Exited { .. } | ContainerEvent::Lost, .. }
            )
    })?;
    let Event::OutOfMemory(kill) = recording.reason(end)?.fact else { return None };
    Some((end, kill))
}

impl Shortage {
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
