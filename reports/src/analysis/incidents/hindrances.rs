//! What has kept Swarm from recovering in an incident, as the record of obstacles has it.
use std::ops::Range;

use sim_core::Recording;
use sim_core::invariants::Exception;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::metrics::keys;
use sim_core::metrics::obstacles::{GapEnd, ObstacleTime, Recovery, UpdateReaction, UpdateRecord};
use sim_core::model::obstacle::{Obstacle, ObstacleKind};
use sim_core::model::{HostId, ServiceId, ServiceMode};

use super::episodes::Episode;
use super::exposure::Exposure;
use super::origins;
use super::reasons::Reason;
use crate::Run;
use crate::analysis::setbacks::{Setback, SetbackKind, is_plain_failover, main_obstacle};

/// A start that takes this long does not go without saying.
const LONG_START: SimDuration = SimDuration::from_secs(20);

/// A setback as a part of an incident.
#[derive(Clone)]
pub(crate) struct Hindrance {
    pub(crate) setback: Setback,
    /// The name of its service. Empty for the managers, and for nodes.
    pub(crate) service: String,
    /// Its obstacle, as far as that has done the harm of the incident.
    pub(crate) obstacle: Option<ObstacleTime>,
    /// The most important first.
    pub(crate) reasons: Vec<Reason>,
    /// What it has cost besides requests and downtime.
    pub(crate) outcome: Option<Outcome>,
    /// The replicas that its trigger took.
    pub(crate) exposure: Option<Exposure>,
}

impl Hindrance {
    /// The service that its tasks wait for.
    pub(crate) fn provider(&self) -> Option<ServiceId> {
        let failure = self.setback.failure.map(|failure| failure.obstacle);
        let Obstacle::NeededService { provider, .. } = failure.or(self.obstacle.map(|part| part.obstacle))?
        else {
            return None;
        };
        provider
    }
}

/// What a setback has cost besides requests and downtime.
#[derive(Clone)]
pub(crate) enum Outcome {
    /// An update is stuck, was paused or rolled back, or has missed a failure.
    Update(UpdateRecord),
    /// The run ends without a quorum.
    NoQuorum,
    /// These hosts have not come back into the swarm.
    NodesOut(Vec<HostId>),
    /// Tasks were replaced although they ran.
    NeedlessRestart,
    /// Tasks have failed again and again.
    Failing { is_lasting: bool },
    /// Tasks have failed before they served, until one did.
    LateStart,
    /// The program has exited with code 0 again and again, and was restarted each time.
    Rerun,
    /// A replicated service ends with fewer replicas than it wants.
    Short { serving: u64, desired: u64 },
    /// Another service ends without all its tasks.
    Lacking,
    /// Replicas came late, while others served or none had yet.
    Delayed(Recovery),
    /// The managers had no quorum for so long.
    QuorumGap(SimDuration),
}

/// A hindrance for each setback of an episode.
pub(super) fn of_episode(episode: &Episode, run: &Run<'_>) -> Vec<Hindrance> {
    let recording = run.recording;
    let mut hindrances = Vec::new();
    for setback in &episode.setbacks {
        let service = setback.service.map(|id| recording.census.service_name(id)).unwrap_or_default();
        let obstacle = relevant_obstacle(setback, &service, episode, recording);
        hindrances.push(Hindrance {
            reasons: reasons(setback, &service, obstacle, episode, run),
            outcome: outcome(setback, &service, episode, recording),
            exposure: exposure(setback, &outages(setback, &service, episode), recording),
            setback: setback.clone(),
            service,
            obstacle,
        });
    }
    hindrances
}

/// The hindrance for a delay that is part of no incident.
pub(super) fn of_delay(setback: Setback, run: &Run<'_>) -> Hindrance {
    let service = setback.service.map(|id| run.recording.census.service_name(id)).unwrap_or_default();
    let outcome = match setback.recovery() {
        Some(recovery) => Outcome::Delayed(recovery.clone()),
        None => Outcome::QuorumGap(setback.period.end.since(setback.period.start)),
    };
    // Beside a failure, an ordinary restart goes without saying.
    let obstacle = setback.obstacle.filter(|part| setback.failure.is_none() || !is_plain_failover(part));
    let reasons = reasons(&setback, &service, obstacle, &Episode::default(), run);
    let exposure = exposure(&setback, &[], run.recording);
    Hindrance { setback, service, obstacle, reasons, outcome: Some(outcome), exposure }
}

/// The periods of a setback in which no replica of its service served.
fn outages(setback: &Setback, service: &str, episode: &Episode) -> Vec<Range<SimTime>> {
    let parts = episode.parts.iter().filter(|part| part.cost.downtime.contains_key(service));
    let spans = parts.flat_map(|part| &part.spans);
    spans.filter(|span| span.start < setback.period.end && setback.period.start < span.end).cloned().collect()
}

fn exposure(setback: &Setback, outages: &[Range<SimTime>], recording: &Recording) -> Option<Exposure> {
    // Tasks that were replaced while they ran were not taken from anybody.
    let SetbackKind::Replicas(recovery) = &setback.kind else { return None };
    let outage = outages.iter().map(|outage| outage.start).min();
    Exposure::of(recovery, outage.map(|start| start.max(recovery.period.start)), recording)
}

fn reasons(
    setback: &Setback,
    service: &str,
    obstacle: Option<ObstacleTime>,
    episode: &Episode,
    run: &Run<'_>,
) -> Vec<Reason> {
    let mut reasons = Vec::new();
    let exception = setback.exception(run.recording);
    if let Some(failure) = setback.failure {
        reasons.push(Reason::Failure { service: service.to_owned(), failure });
        reasons.extend(origins::of_failure(&failure, run));
    }
    let of_failure = reasons.len();

    // An outage that is over is told as a whole. Its usual steps get no sentences, which would pass off a part of a step as all of it.
    let outages = outages(setback, service, episode);
    let is_told_whole = !outages.is_empty() && !setback.is_lasting && setback.failure.is_none();
    let duration = setback.recovery().filter(|_| is_told_whole).map(|recovery| Reason::Duration {
        service: service.to_owned(),
        breakdown: run.recording.obstacles().breakdown(&[recovery.id], &outages),
        is_after_stop: episode.cost.user_outages.contains_key(service)
            && obstacle.is_some_and(|part| part.kind == ObstacleKind::OldTaskStopping),
    });

    if let Some(part) = obstacle {
        // That a container has to start goes without saying, and the absence of nodes says more than their missing sessions.
        // What kept a stranded task from a node is long over.
        let longest = setback.longest_wait(part, run.recording);
        // So do the usual steps of each restart in a crash loop.
        let is_in_loop = setback.failure.is_some_and(|failure| failure.count > 1) && part.kind.is_routine();
        let is_obvious = part.kind == ObstacleKind::Start && part.time < LONG_START
            || is_in_loop && longest < LONG_START
            || duration.is_some() && is_plain_failover(&part)
            || matches!(setback.kind, SetbackKind::Nodes(_))
            || exception == Some(Exception::StrandedTask);
        let is_lasting = setback.is_lasting;
        let waiting =
            if part.kind == ObstacleKind::NoQuorum && !is_lasting && setback.is_blackout(run.recording) {
                Reason::Blackout(part.time)
            } else {
                let is_sum = part.time > longest + SimDuration::from_secs(1);
                Reason::Obstacle { service: service.to_owned(), part, is_lasting, is_sum }
            };
        Reason::add_new(&mut reasons, (!is_obvious).then_some(waiting));
        if exception != Some(Exception::StrandedTask) {
            reasons.extend(origins::of_obstacle(setback, part, run));
        }
        reasons.extend(origins::dead_managers(setback, part, run.recording));
    }
    if setback.is_failure_secondary() {
        reasons.rotate_left(of_failure);
    }
    Reason::add_new(&mut reasons, circumstance(setback, service).into_iter().chain(duration));
    reasons.extend(exception.map(|exception| Reason::Exception { service: service.to_owned(), exception }));
    reasons
}

/// The obstacle of a setback, as far as it has done the harm of an episode. Where a service was down, that is what its first
/// replica to come back has waited for. A replica that merely restarts beside others explains no failed request.
fn relevant_obstacle(
    setback: &Setback,
    service: &str,
    episode: &Episode,
    recording: &Recording,
) -> Option<ObstacleTime> {
    let is_blocked = setback.is_incident && setback.is_lasting;
    match &setback.kind {
        SetbackKind::Replicas(recovery) | SetbackKind::NeedlessRestart(recovery)
            if !is_blocked && episode.is_down(service) =>
        {
            let parts = episode.parts.iter().filter(|part| part.is_about(service));
            let mut periods: Vec<_> = parts.flat_map(|part| part.spans.clone()).collect();
            if episode.cost.user_outages.contains_key(service) {
                periods = std::slice::from_ref(&episode.period).to_vec();
            }
            main_obstacle(&recording.obstacles().breakdown(&[recovery.id], &periods), setback.failure)
        }
        SetbackKind::NeedlessRestart(_) => None,
        SetbackKind::Replicas(_) | SetbackKind::Update(_) | SetbackKind::Quorum | SetbackKind::Nodes(_) => {
            let has_done_harm = setback.is_incident || episode.precedes_start(setback, service);
            setback.obstacle.filter(|part| has_done_harm || !is_plain_failover(part))
        }
    }
}

/// What else the record says about a setback.
fn circumstance(setback: &Setback, service: &str) -> Option<Reason> {
    match &setback.kind {
        SetbackKind::Update(update) => {
            // That a failure stops an update goes without saying.
            let is_obvious = update.failure?.reaction == UpdateReaction::Acted && setback.failure.is_some();
            (!is_obvious)
                .then(|| Reason::UpdateReaction { service: service.to_owned(), update: update.clone() })
        }
        SetbackKind::NeedlessRestart(_) => Some(Reason::MissedHeartbeats),
        SetbackKind::Replicas(_) | SetbackKind::Quorum | SetbackKind::Nodes(_) => None,
    }
}

fn outcome(setback: &Setback, service: &str, episode: &Episode, recording: &Recording) -> Option<Outcome> {
    match &setback.kind {
        _ if !setback.is_incident => None,
        SetbackKind::Update(update) => Some(Outcome::Update(update.clone())),
        SetbackKind::Quorum => Some(Outcome::NoQuorum),
        SetbackKind::Nodes(absent) => {
            Some(Outcome::NodesOut(absent.iter().map(|absence| absence.host).collect()))
        }
        SetbackKind::NeedlessRestart(_) => Some(Outcome::NeedlessRestart),
        SetbackKind::Replicas(recovery) => {
            let outcome = shortfall(recovery, recording);
            let is_downtime = episode.is_down(service) && !setback.is_lasting;
            (!is_downtime || matches!(outcome, Outcome::Rerun)).then_some(outcome)
        }
    }
}

fn shortfall(recovery: &Recovery, recording: &Recording) -> Outcome {
    let mut gaps = recording.obstacles().gaps_during(recovery.id, &recovery.period);
    let is_missing = recovery.remaining.is_some() && gaps.any(|gap| gap.end == GapEnd::Open);
    let is_crash_loop = recovery.failure.is_some_and(|failure| failure.has_served && failure.count > 1)
        && recovery.remaining.is_none_or(|remaining| remaining.kind != ObstacleKind::RestartsGivenUp);
    if is_crash_loop
        && recovery.failure.is_some_and(|failure| failure.obstacle == Obstacle::Exits { code: 0 })
    {
        return Outcome::Rerun;
    }
    if recovery.is_healed() && recovery.failure.is_some_and(|failure| !failure.has_served) {
        return Outcome::LateStart;
    }
    if is_crash_loop || !is_missing && recovery.failure.is_some() {
        return Outcome::Failing { is_lasting: recovery.remaining.is_some() };
    }
    let serving = recording.measurement(keys::REPLICAS_SERVING, recovery.id).and_then(|found| found.value);
    match recording.census.service(recovery.id).map(|service| service.mode).zip(serving) {
        Some((ServiceMode::Replicated { replicas: desired }, serving)) if serving < desired => {
            Outcome::Short { serving, desired }
        }
        _ => Outcome::Lacking,
    }
}
