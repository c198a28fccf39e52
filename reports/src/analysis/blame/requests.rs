//! The blame for failed requests.

use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap, SortedSet};
use sim_core::metrics::conditions::Conditions;
use sim_core::model::setup::Origin;
use sim_core::model::{
    Fact, FactId, FactRecord, Failure, FailureDetail, Fault, HostId, ObjectId, ProxyProblem, PublishMode,
    RequestsFailed, ServiceId, TrafficId,
};
use sim_core::record::Existence;

use super::access::{has_route, lacks_access};
use super::life::TaskLife;
use super::replicas::DEPTH_MAX;
use super::target::{service_of, target};
use super::tasks::Tasks;
use super::{Blame, Flaw, NewIngress, is_client, is_misconfigured};
use crate::analysis::updates::{ServiceUpdate, command_behind, updates};

/// Requests that have failed after this long were waiting for an answer. Failures are recorded at the end of their second.
const WAIT_MIN: SimDuration = SimDuration::from_secs(2);
/// How many seconds ago a proxy may have polled what it knows.
const POLL_AGES_SECONDS: [u64; 4] = [0, 5, 10, 15];
/// An overload that begins this soon after the loss of a replica is due to that loss, for as long as both last.
const OVERLOAD_DELAY: SimDuration = SimDuration::from_secs(30);
/// How many failures of a call are looked at.
const CALLS_MAX: usize = 8;

/// A fact about failed requests, and its content.
type Loss<'a> = (&'a FactRecord, &'a RequestsFailed);

/// Assigns the blame for failed requests in the order of their facts, and remembers what later failures need.
struct RequestBlamer<'a, 't> {
    tasks: &'t Tasks<'a>,
    recording: &'a Recording,
    updates: Vec<ServiceUpdate>,
    /// The creations and updates of all services.
    changes: Vec<&'a FactRecord>,
    ingress: NewIngress<'a>,
    /// The failures of each source that it has waited for, in the order of sending.
    waits: SortedMap<TrafficId, Vec<Loss<'a>>>,
    /// For each host, the faults of links that have kept it from learning of any backend.
    gossip_faults: SortedMap<HostId, SortedSet<FactId>>,
    /// For each source and lasting failure: the blame, and when the last request was sent.
    streaks: SortedMap<(TrafficId, Failure), (Blame, SimTime)>,
    /// The command that has left too few tasks: by source, number of running tasks, and number of changes of services so far.
    shortages: SortedMap<(TrafficId, usize, usize), Blame>,
}

/// The blame for each fact about failed requests.
pub(super) fn blames<'a>(tasks: &Tasks<'a>) -> Vec<(&'a FactRecord, Blame)> {
    let recording = tasks.recording;
    let losses = recording.facts.iter().filter_map(|record| {
        if let Fact::RequestsFailed(failed) = &record.fact { Some((record, &**failed)) } else { None }
    });
    let is_change = |record: &&FactRecord| {
        matches!(record.fact, Fact::ServiceCreated { .. } | Fact::ServiceUpdated { .. })
    };
    let changes = recording.facts.iter().filter(is_change).collect();
    let mut requests = RequestBlamer {
        tasks,
        recording,
        changes,
        updates: updates(recording),
        ingress: NewIngress::of(recording),
        waits: SortedMap::new(),
        gossip_faults: SortedMap::new(),
        streaks: SortedMap::new(),
        shortages: SortedMap::new(),
    };
    for loss in losses.clone().filter(has_waited) {
        requests.waits.entry(loss.1.traffic).or_default().push(loss);
    }
    for waits in requests.waits.values_mut() {
        waits.sort_indirect_by_key(|(_, failed)| failed.first_sent);
    }
    losses.map(|loss| (loss.0, requests.assign_blame(loss))).collect()
}

/// The fault of a link that has held up a request and was over when its client gave up, so that the task seems too slow.
/// A fault that still lasts then gives `Failure::SlowWay` instead.
fn slow_link(failed: &RequestsFailed, recording: &Recording) -> Option<FactId> {
    let entry = failed.entry?;
    let task_host = failed.host?;
    if failed.failure != Failure::TooSlow || entry == task_host {
        return None;
    }
    let faults = Conditions::at(failed.first_sent, &recording.census).between([entry, task_host]);
    faults
        .iter()
        .rfind(|fault| matches!(*fault.kind, Fault::Loss { .. } | Fault::Slow { .. }))
        .map(|fault| fault.id)
}

/// The last instant before `time`, at which a change of that time is not in force yet.
fn just_before(time: SimTime) -> SimTime {
    SimTime::from_nanos(time.as_nanos().saturating_sub(1))
}

fn has_waited((record, failed): &Loss<'_>) -> bool {
    record.time.since(failed.first_sent) >= WAIT_MIN
}

impl<'a> RequestBlamer<'a, '_> {
    /// The blame for the next loss, by the first rule that applies. Also updates the streaks and the gossip faults.
    fn assign_blame(&mut self, loss @ (record, failed): Loss<'a>) -> Blame {
        let key = (failed.traffic, failed.failure);
        if let Some(blame) = self.blame_for_settings(loss) {
            self.streaks.insert(key, (blame, failed.last_sent));
            return blame;
        }
        if let Some(blame) = self.blame_for_lost_route(loss).or_else(|| self.blame_for_program(loss, 0)) {
            return blame;
        }
        // The old tasks still lack a network that their service has been given.
        if let Some((blame, last)) = self.streaks.get_mut(&key)
            && failed.failure == Failure::NoName
            && failed.first_sent <= *last + WAIT_MIN
        {
            *last = failed.last_sent;
            return *blame;
        }
        if let Some(fault) = slow_link(failed, self.recording).filter(|_| !self.streaks.contains_key(&key)) {
            return Blame::on(fault);
        }
        if matches!(failed.failure, Failure::WrongPort | Failure::TooSlow | Failure::QueueFull) {
            let streak = self.streaks.get(&key).filter(|(_, last)| !self.was_answered_since(*last, failed));
            let blame = streak.map(|(blame, _)| *blame).or_else(|| self.blame_for_overload(loss));
            let blame =
                self.blame_for_shortage(loss, blame.unwrap_or_else(|| self.tasks.inherited_blame(record)));
            self.streaks.insert(key, (blame, failed.last_sent));
            return blame;
        }
        let trigger = self
            .tasks
            .inherited_blame(record)
            .entry
            .and_then(|entry| self.recording.census.faults().get(entry));
        if let Some((host, fault)) = failed.entry.zip(trigger).filter(|_| self.lacks_backend(loss))
            && matches!(*fault.kind, Fault::Block { .. })
        {
            self.gossip_faults.entry(host).or_default().insert(fault.id);
        }
        self.blame_for_path(loss)
    }

    /// The command behind ports or networks that let no request through, whatever else happens.
    fn blame_for_settings(&self, (record, failed): Loss<'a>) -> Option<Blame> {
        let new_ingress = self.ingress.cause_of(failed);
        if new_ingress.is_some() || !is_misconfigured(record, self.recording) {
            return new_ingress.map(Blame::on);
        }
        let earlier =
            &self.changes[..self.changes.partition_point(|change| change.time <= failed.first_sent)];
        let began =
            earlier.iter().rfind(|change| !lacks_access(failed, just_before(change.time), self.recording));
        let objects = &self.recording.census;
        let reuses_name = |id: ServiceId| {
            objects.services().any(|(other, service)| other < id && service.name == objects.service_name(id))
        };
        let is_recreated = began.is_some_and(
            |change| matches!(change.fact, Fact::ServiceCreated { service } if reuses_name(service)),
        );
        Some(Blame {
            entry: began.and_then(|change| command_behind(self.recording, change.id)),
            flaw: is_recreated.then_some(Flaw::Access),
        })
    }

    /// The change of labels that has taken the route of some requests away.
    fn blame_for_lost_route(&self, (record, failed): Loss<'a>) -> Option<Blame> {
        let recording = self.recording;
        recording
            .proxy_failure(record.id)
            .filter(|at_proxy| at_proxy.problem == Some(ProxyProblem::NoRoute))?;
        let source = &self.tasks.setup.traffic[failed.via.unwrap_or(failed.traffic).index()];
        let is_routed =
            |time| recording.specs.present(time).any(|spec| has_route(spec, source, recording) == Some(true));
        if is_routed(failed.first_sent) {
            return None;
        }
        let mut earlier = self.changes.iter().filter(|change| change.time <= failed.first_sent);
        let last = earlier.rfind(|change| is_routed(just_before(change.time)))?;
        command_behind(recording, last.id).filter(|_| !is_routed(last.time)).map(Blame::on)
    }

    /// The blame for requests whose program fails them, hangs, or waits for a call. `depth` counts the calls followed so far.
    fn blame_for_program(&self, loss @ (_, failed): Loss<'a>, depth: usize) -> Option<Blame> {
        let life = self.tasks.lives.get(&failed.task?)?;
        if failed.detail() == Some(FailureDetail::ErrorResponse) {
            return Some(self.tasks.blame_for_flaw(life, Flaw::Errors(life.service)));
        }
        if failed.failure == Failure::ClientGone {
            // The task is the one that has sent them.
            let service = service_of(failed.traffic, failed.first_sent, self.recording)
                .filter(|_| has_waited(&loss))?;
            return self.blame_for_stall(service, failed.first_sent, depth);
        }
        let until = if failed.failure == Failure::Hangs { loss.0.time } else { failed.first_sent };
        let waits = matches!(failed.failure, Failure::TooSlow | Failure::Ended | Failure::QueueFull);
        let waits = waits && (has_waited(&loss) || failed.failure != Failure::Ended);
        self.tasks
            .blame_for_hang(life, until)
            .or_else(|| self.blame_for_calls(life, failed.first_sent, depth).filter(|_| waits))
    }

    /// The blame for a stalled or failed call that a task makes at `time`, and waits for.
    fn blame_for_calls(&self, life: &TaskLife<'_>, time: SimTime, depth: usize) -> Option<Blame> {
        let name = self.recording.census.service_name(life.service);
        let Existence::Present(spec) = self.recording.specs.at(&name, life.created.0) else { return None };
        let sources = self.tasks.setup.traffic.iter().enumerate().take_while(|_| depth < DEPTH_MAX);
        let mut calls =
            sources.filter(|(_, call)| matches!(call.origin, Origin::Calls { .. }) && is_client(spec, call));
        calls.find_map(|(index, _)| {
            let call = TrafficId::from_index(index);
            let waits = self.waits.get(&call).map_or(&[][..], Vec::as_slice);
            let earlier = &waits[..waits.partition_point(|(_, failed)| failed.first_sent <= time + WAIT_MIN)];
            let is_concurrent = |(_, failed): &&Loss<'_>| {
                time <= failed.last_sent + WAIT_MIN && failed.failure != Failure::ClientGone
            };
            let failed = earlier.iter().rev().take(CALLS_MAX).find(is_concurrent);
            let of_failure = |loss: &Loss<'a>| {
                self.blame_for_program(*loss, depth + 1).unwrap_or_else(|| self.blame_for_path(*loss))
            };
            self.blame_for_stall(service_of(call, time, self.recording)?, time, depth + 1)
                .or_else(|| failed.map(of_failure))
        })
    }

    /// Why a task of a service does not answer although it runs.
    fn blame_for_stall(&self, service: ServiceId, time: SimTime, depth: usize) -> Option<Blame> {
        let hang = self.tasks.running(service, time).find_map(|life| self.tasks.blame_for_hang(life, time));
        hang.or_else(|| self.blame_for_calls(self.tasks.running(service, time).next()?, time, depth))
    }

    /// Returns `blame`, unless it is a fault and the same number of tasks was overloaded before without a fault. Then
    /// the earlier blame stands.
    fn blame_for_shortage(&mut self, (record, failed): Loss<'a>, blame: Blame) -> Blame {
        let Some(service) =
            target(record, failed, self.recording).filter(|_| failed.failure != Failure::WrongPort)
        else {
            return blame;
        };
        let changes = self.changes.partition_point(|change| change.time <= failed.first_sent);
        let key = (failed.traffic, self.tasks.running(service, failed.first_sent).count(), changes);
        if blame.entry.is_none_or(|entry| self.recording.census.faults().get(entry).is_none()) {
            self.shortages.insert(key, blame);
        }
        self.shortages.get(&key).copied().unwrap_or(blame)
    }

    /// The update or the loss of a replica that leaves too much to the other tasks.
    fn blame_for_overload(&self, (record, failed): Loss<'a>) -> Option<Blame> {
        let service =
            target(record, failed, self.recording).filter(|_| failed.failure != Failure::WrongPort)?;
        let update =
            self.updates.iter().find(|update| update.concerns(Some(service), failed, SimDuration::ZERO));
        let absence = self.tasks.latest_absence(service, failed.first_sent);
        let streak = self.streaks.get(&(failed.traffic, failed.failure));
        let is_recent = |(since, blame): &(SimTime, Blame)| {
            let last =
                streak.filter(|(known, _)| known == blame).map_or(*since, |(_, last)| *last.max(since));
            failed.first_sent <= last + OVERLOAD_DELAY
        };
        let recent = absence.filter(is_recent).map(|(_, blame)| blame);
        update.and_then(|update| update.command).map(Blame::on).or(recent)
    }

    /// The blame for requests that have not got to a program, or whose program has ended.
    fn blame_for_path(&self, loss @ (record, failed): Loss<'a>) -> Blame {
        let trigger = self.tasks.inherited_blame(record);
        let sent = failed.first_sent;
        let life = failed.task.and_then(|task| self.tasks.lives.get(&task));
        let specific_blame = if self.lacks_backend(loss) {
            self.blame_for_missing_backend(loss)
        } else if matches!(failed.failure, Failure::EntrySilent | Failure::EntryStopped) {
            let fault =
                failed.entry.and_then(|entry| Conditions::at(sent, &self.recording.census).of_host(entry));
            fault.map(|fault| Blame::on(fault.id))
        } else if failed.failure == Failure::NotListening {
            life.and_then(|life| Some(self.tasks.blame_for_need(life, life.need?, sent, 0)))
                .or_else(|| self.tasks.update_behind(failed.task?))
                .or_else(|| self.blame_for_missing_backend(loss))
        } else if let Some(life) =
            life.filter(|life| failed.failure == Failure::Unreachable && life.is_start(record.cause))
        {
            // The sender lacks the way to a task that nothing has happened to, as gossip can for a while after any fault.
            let fault = Conditions::at(sent, &self.recording.census).latest(None);
            let end = life.retired.filter(|(end, _)| *end <= record.time);
            end.map(|(_, blame)| blame).or(fault.map(|fault| Blame::on(fault.id)))
        } else {
            None
        };
        // The way may have been closed before anything else happened.
        let unreached = life.filter(|_| failed.failure == Failure::Unreachable);
        let barrier = unreached.and_then(|life| self.tasks.blocking_fault(failed.entry, life.host?, sent));
        let blame = specific_blame.unwrap_or(trigger);
        barrier.map(|(_, older)| older).filter(|older| older.entry < blame.entry).unwrap_or(blame)
    }

    /// True if a node or a proxy knew no task that it could have sent the requests to.
    fn lacks_backend(&self, (record, failed): Loss<'a>) -> bool {
        use Failure::{NoAddress, NoBackend, NoName, PortClosed, Unreachable};
        let is_missing = matches!(failed.failure, PortClosed | NoBackend | NoAddress | NoName | Unreachable);
        match self.recording.proxy_failure(record.id).and_then(|at_proxy| at_proxy.problem) {
            Some(problem) => {
                matches!(problem, ProxyProblem::NoTask | ProxyProblem::NoRoute | ProxyProblem::AllFailed)
            }
            None => is_missing && failed.task.is_none(),
        }
    }

    /// Why a node or a proxy knew no backend: the outage of the service, or an older fault that blocks gossip.
    fn blame_for_missing_backend(&self, (record, failed): Loss<'a>) -> Option<Blame> {
        let service = target(record, failed, self.recording)?;
        let sent = failed.first_sent;
        let has_proxy = self.recording.proxy_failure(record.id).is_some();
        if let Existence::Present(spec) =
            self.recording.specs.at(&self.recording.census.service_name(service), sent)
        {
            // A port in host mode never leads to another node.
            let mut ports = spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
            let is_local = ports.any(|port| port.publish_mode == PublishMode::Host);
            if is_local && failed.failure == Failure::PortClosed && !has_proxy {
                return None;
            }
        }
        let ages = POLL_AGES_SECONDS.into_iter().take(if has_proxy { POLL_AGES_SECONDS.len() } else { 1 });
        let times = ages.map(|age| SimTime::from_nanos(sent.as_nanos().saturating_sub(age * 1_000_000_000)));
        let outage = times
            .chain([failed.last_sent])
            .find_map(|time| self.tasks.blame_for_outage(service, failed.entry, time, 0))?;
        let gossip_fault = failed.entry.and_then(|entry| self.oldest_gossip_fault(entry, sent));
        Some(gossip_fault.filter(|fault| Some(*fault) < outage.entry).map_or(outage, Blame::on))
    }

    /// The oldest fault that is in force at `time` and has already kept a host from learning of backends.
    ///
    /// Gossip can take a detour, and a node remembers what it has learned, so a closed port alone proves nothing.
    fn oldest_gossip_fault(&self, host: HostId, time: SimTime) -> Option<FactId> {
        let proven = self.gossip_faults.get(&host)?;
        let conditions = Conditions::at(time, &self.recording.census);
        let in_force = self.tasks.setup.hosts.ids().flat_map(|other| conditions.between([host, other]));
        in_force.map(|fault| fault.id).filter(|fault| proven.contains(fault)).min()
    }

    /// True if the source got an answer to a request from the second of `since` up to that of these requests.
    fn was_answered_since(&self, since: SimTime, failed: &RequestsFailed) -> bool {
        let second = SimTime::from_secs(since.since(SimTime::ZERO).as_secs());
        let end = SimTime::from_nanos(failed.first_sent.max(since).as_nanos() + 1);
        self.recording.tallies[failed.traffic.index()].between(second, end).answered > 0
    }
}
