//! Requests that fail because the kernel has killed the program that was to answer them.
use std::collections::BTreeMap;

use sim_core::Recording;
use sim_core::internal::{AppliedFault, Event, Events, FaultKind, Faults, Replica, replica};
use sim_core::kernel::SimTime;
use sim_core::model::{
    Availability, ContainerEvent, Fact, FactId, FactRecord, Failure, HostId, OomKill, OomScope,
    RequestsFailed, ServiceId, TaskId, TaskState, size_text,
};
use sim_core::record::Existence;

use super::{ends_container, is_fault_cause};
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
    /// A command or fault that takes the replica away, with or without the kill.
    Other(FactId),
}

/// Decides that for the requests of a run.
pub(crate) struct Kills<'a> {
    run: &'a Run<'a>,
    /// The fact and the time of the start of each container. Empty if the run has no kills.
    starts: BTreeMap<TaskId, (FactId, SimTime)>,
    /// For each replica, when its tasks were told to stop, and the command or fault behind that. Likewise.
    stops: BTreeMap<Replica, Vec<(SimTime, FactId)>>,
}

impl<'a> Kills<'a> {
    pub(crate) fn of(run: &'a Run<'a>) -> Self {
        let (recording, mut kills) =
            (run.recording, Kills { run, starts: BTreeMap::new(), stops: BTreeMap::new() });
        let has_kills = recording.further_events().any(|record| matches!(record.fact, Event::OutOfMemory(_)));
        let mut drains = BTreeMap::new();
        for record in recording.facts.iter().take_while(|_| has_kills) {
            if let Fact::Container { task, event: ContainerEvent::Started, .. } = record.fact {
                kills.starts.insert(task, (record.id, record.time));
            } else if let Fact::NodeAvailability { node, to, .. } = record.fact {
                drains.insert(node, origin_of(recording, record.id).filter(|_| to == Availability::Drain));
            } else if let Fact::TaskDesired { task, to: TaskState::Shutdown | TaskState::Remove, .. } =
                record.fact
            {
                // A drain removes a task that waits for its restart only when the delay ends, as part of the restart.
                let node = recording.census.task(task).and_then(|task| task.node);
                let drain = node.and_then(|node| *drains.get(&node)?);
                let origin = drain.or_else(|| origin_of(recording, record.id));
                if let Some((replica, origin)) = replica(task, &recording.census).zip(origin) {
                    kills.stops.entry(replica).or_default().push((record.time, origin));
                }
            }
        }
        kills
    }

    /// None unless the nearest end of a container in the chain of causes of the requests is a kill, of a program that
    /// would have answered them.
    pub(crate) fn blame(&self, record: &FactRecord, failed: &RequestsFailed) -> Option<AfterKill> {
        let (recording, objects) = (self.run.recording, &self.run.recording.census);
        if self.starts.is_empty() && self.stops.is_empty() || !ABSENT.contains(&failed.failure) {
            return None;
        }
        let (end, kill) = kill_behind(record, recording)?;
        let replica @ (service, ..) = replica(kill.task, objects)?;
        // A container that runs from the start of the run has no fact of its own.
        let (start, started) = self.starts.get(&kill.task).copied().unwrap_or_default();
        if let Existence::Present(spec) = recording.specs.at(&objects.service_name(service), started)
            && let profile = self.run.view.setup().images.profile(&spec.task.container.image, kill.host)
            && profile.server.hangs_after.is_some_and(|age| started + age <= end.time)
        {
            return None;
        }
        let faults = &objects.faults().all()[objects.faults().before(start).len()..];
        let is_outage = |fault: &&AppliedFault| matches!(fault.kind.repair(), Some(FaultKind::Restart { hosts }) if hosts.contains(&kill.host));
        let outage = faults.iter().take_while(|fault| fault.time <= failed.last_sent).find(is_outage);
        // The restart of a task that has failed leads back to whatever had started it.
        let stops = self.stops.get(&replica).map_or(&[][..], Vec::as_slice);
        let stops = stops[stops.partition_point(|(time, _)| *time < started)..].iter();
        let stop = stops
            .take_while(|(time, _)| *time <= failed.last_sent)
            .find(|(_, origin)| *origin > start && Some(*origin) != origin_of(recording, end.id));
        let other = outage.map(|fault| fault.id).into_iter().chain(stop.map(|(_, origin)| *origin)).min();
        Some(match other {
            Some(other) => AfterKill::Other(other),
            None if kill.scope == OomScope::Host => AfterKill::Kill(Shortage::Host(kill.host)),
            None => AfterKill::Kill(Shortage::Limit(service, kill.available_bytes)),
        })
    }
}

/// The nearest end of a container in the chain of causes of a fact, if it is a kill.
fn kill_behind<'a>(record: &FactRecord, recording: &'a Recording) -> Option<(&'a FactRecord, &'a OomKill)> {
    let mut replacements = 0;
    let end = recording.causes(record.id).find(|cause| {
        replacements += u32::from(matches!(cause.fact, Fact::TaskCreated { .. }));
        // If the first replacement did not get to run, that has another reason.
        replacements > 1 || is_fault_cause(&cause.fact) || ends_container(&cause.fact)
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
