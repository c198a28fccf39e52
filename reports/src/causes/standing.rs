//! Requests that would also have failed without the command to which their chain of causes leads.
//!
//! While an update replaces the only task, the chain leads to the update, even if a firewall had kept every request from
//! that task. The cause that stood before is the one to name.
use std::collections::BTreeMap;

use sim_core::Recording;
use sim_core::internal::{AppliedFault, Event, Events, FaultKind};
use sim_core::kernel::SimTime;
use sim_core::model::{
    Fact, FactId, FactRecord, Failure, HostId, ObjectId, PublishMode, RequestsFailed, Setup, SwarmPort,
    TaskId, TaskState, TrafficId,
};
use sim_core::record::Existence;

use super::{LinkFaults, NewIngress};
use crate::updates::{command_behind, origin_of};
use crate::words::{Replica, initial_tasks, replica};

/// The node knew no backend that was running.
const NO_BACKEND: [Failure; 5] =
    [Failure::PortClosed, Failure::NoBackend, Failure::NoAddress, Failure::NoName, Failure::Gone];
/// Failures that last as long as nobody changes the program or its load.
const LASTING: [Failure; 4] = [Failure::WrongPort, Failure::Hangs, Failure::TooSlow, Failure::QueueFull];

/// The command or fault that had already made requests fail.
#[derive(Clone, Copy, Debug)]
pub(crate) struct StandingCause {
    pub(crate) origin: FactId,
    /// Since when it has.
    pub(crate) since: SimTime,
}

/// The standing cause of each fact about failed requests that has one.
pub(crate) fn standing_causes(
    recording: &Recording,
    setup: Option<&Setup>,
) -> BTreeMap<FactId, StandingCause> {
    let mut causes = BTreeMap::new();
    if recording.tallies.iter().all(|tally| tally.total().failed() == 0) {
        return causes;
    }
    let links = LinkFaults::of(recording, setup);
    let barriers = (!links.is_empty()).then(|| Barriers::new(recording, links));
    // For each source and lasting failure: its cause, and when the last request was sent.
    let mut streaks = BTreeMap::<(TrafficId, Failure), (StandingCause, SimTime)>::new();
    let ingress = NewIngress::of(recording);
    for (record, failed) in failures(recording) {
        if let Some(cause) = ingress.cause_of(failed) {
            causes.insert(record.id, cause);
            continue;
        }
        let is_lasting = LASTING.contains(&failed.failure);
        let barriers = barriers.as_ref().filter(|_| NO_BACKEND.contains(&failed.failure));
        if !is_lasting && barriers.is_none() {
            continue;
        }
        let Some(origin) = command_behind(recording, record.id) else { continue };
        if let Some(barriers) = barriers {
            let cause =
                |fault: &AppliedFault| (record.id, StandingCause { origin: fault.id, since: fault.time });
            causes.extend(barriers.before_all_tasks(failed).map(cause));
            continue;
        }
        let key = (failed.traffic, failed.failure);
        let earlier = streaks.get(&key).filter(|(_, last)| !was_answered_since(*last, failed, recording));
        let earlier = earlier.map(|(cause, _)| *cause);
        causes.extend(earlier.map(|cause| (record.id, cause)));
        streaks.insert(
            key,
            (earlier.unwrap_or(StandingCause { origin, since: failed.first_sent }), failed.last_sent),
        );
    }
    causes
}

fn failures(recording: &Recording) -> impl Iterator<Item = (&FactRecord, &RequestsFailed)> {
    recording.facts.iter().filter_map(|record| {
        if let Fact::RequestsFailed(failed) = &record.fact { Some((record, failed)) } else { None }
    })
}

/// True if the source got an answer to a request from the second of `since` up to that of these requests.
fn was_answered_since(since: SimTime, failed: &RequestsFailed, recording: &Recording) -> bool {
    let second = SimTime::from_secs(since.since(SimTime::ZERO).as_secs());
    let end = SimTime::from_nanos(failed.first_sent.max(since).as_nanos() + 1);
    recording.tallies[failed.traffic.index()].between(second, end).answered > 0
}

/// Finds the cuts and closed ports between a node and the tasks of a service.
struct Barriers<'a> {
    recording: &'a Recording,
    links: LinkFaults<'a>,
    /// By service name: when and where a task of each replica started, in order.
    starts: BTreeMap<&'a str, Vec<(SimTime, Replica, HostId)>>,
    /// For each source and node, the faults that have kept the node from knowing any backend.
    proven: BTreeMap<(TrafficId, HostId), Vec<FactId>>,
    /// True if a swarm has a data path port other than 4789.
    has_own_port: bool,
}

impl<'a> Barriers<'a> {
    fn new(recording: &'a Recording, links: LinkFaults<'a>) -> Self {
        let objects = &recording.census;
        let started = recording.facts.iter().filter_map(|record| {
            let Fact::TaskState { task, to: TaskState::Running, .. } = record.fact else { return None };
            Some((record.time, task))
        });
        let host = |task: TaskId| Some(objects.node(objects.task(task)?.node?)?.host);
        let mut starts = BTreeMap::<&str, Vec<_>>::new();
        for (time, task) in initial_tasks(recording).map(|task| (SimTime::ZERO, task)).chain(started) {
            if let Some((replica, host)) = replica(task, objects).zip(host(task))
                && let Some(service) = objects.service(replica.0)
            {
                starts.entry(&service.name).or_default().push((time, replica, host));
            }
        }
        let mut proven = BTreeMap::<_, Vec<FactId>>::new();
        for (record, failed) in failures(recording).filter(|(_, failed)| NO_BACKEND.contains(&failed.failure))
        {
            if let Some((entry, origin)) = failed.entry.zip(origin_of(recording, record.id)) {
                let origins = proven.entry((failed.traffic, entry)).or_default();
                if !origins.contains(&origin) {
                    origins.push(origin);
                }
            }
        }
        let has_own_port =
            recording.further_events().any(|record| matches!(record.fact, Event::DataPathPort { .. }));
        Barriers { recording, links, starts, proven, has_own_port }
    }

    /// False for a block of port 4789 in a swarm that uses another one.
    fn closes_data_path(&self, fault: &AppliedFault) -> bool {
        !self.has_own_port || matches!(*fault.kind, FaultKind::Cut { .. })
    }

    /// A fault that separated the node from the last task of every replica when these requests were sent.
    fn before_all_tasks(&self, failed: &RequestsFailed) -> Option<&'a AppliedFault> {
        let (entry, sent) = (failed.entry?, failed.first_sent);
        let service = self.recording.census.names().traffic_service(failed.via.unwrap_or(failed.traffic));
        let Existence::Present(spec) = self.recording.specs.at(service, sent) else { return None };
        let mut ports = spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
        // A port in host mode never leads to another node.
        if failed.failure == Failure::PortClosed && ports.any(|port| port.publish_mode == PublishMode::Host) {
            return None;
        }
        let starts = self.starts.get(service)?.iter().take_while(|(time, ..)| *time <= sent);
        let mut hosts = BTreeMap::new();
        hosts.extend(starts.map(|(_, replica, host)| (*replica, *host)));
        let faults: Vec<_> = hosts.values().map(|host| self.links.between([entry, *host], sent)).collect();
        let closing = |wanted: SwarmPort| {
            let closes = move |fault: &FaultKind| {
                matches!(fault, FaultKind::Cut { .. })
                    || matches!(fault, FaultKind::Block { port, .. } if *port == wanted)
            };
            let is_complete = faults.iter().all(|link| link.iter().any(|fault| closes(&fault.kind)));
            faults.iter().flatten().filter(move |fault| is_complete && closes(&fault.kind)).copied()
        };
        // Gossip can take a detour, and a node remembers what it has learned, so the block must have had this effect.
        let proven = self.proven.get(&(failed.traffic, entry)).map_or(&[][..], Vec::as_slice);
        closing(SwarmPort::Gossip)
            .find(|fault| proven.contains(&fault.id))
            .or_else(|| closing(SwarmPort::Data).find(|record| self.closes_data_path(record)))
    }
}
