//! What has kept Swarm from recovering in an incident, as the record of obstacles has it.
use sim_core::Recording;
use sim_core::invariants::Exception;
use sim_core::kernel::{SimDuration, SortedSet};
use sim_core::metrics::keys;
use sim_core::metrics::obstacles::{GapEnd, ObstacleTime, Recovery, Trigger, UpdateReaction, UpdateRecord};
use sim_core::model::obstacle::{Obstacle, ObstacleKind};
use sim_core::model::{HostId, ServiceMode};

use super::episodes::Episode;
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
    Hindrance { setback, service, obstacle, reasons, outcome: Some(outcome) }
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
    if let Some(part) = obstacle {
        // That a container has to start goes without saying, and the absence of nodes says more than their missing sessions.
        // What kept a stranded task from a node is long over.
        let longest = setback.longest_wait(part, run.recording);
        // So do the usual steps of each restart in a crash loop.
        let is_in_loop = setback.failure.is_some_and(|failure| failure.count > 1) && part.kind.is_routine();
        let is_obvious = part.kind == ObstacleKind::Start && part.time < LONG_START
            || is_in_loop && longest < LONG_START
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
    match circumstance(setback, service, episode, run.recording) {
        // That all replicas went at once is why the usual steps did harm.
        Some(cause @ (Reason::DrainedAll { .. } | Reason::OneHost { .. }))
            if obstacle.is_none_or(|part| is_plain_failover(&part)) =>
        {
            reasons.insert(0, cause)
        }
        other => Reason::add_new(&mut reasons, other),
    }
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
fn circumstance(
    setback: &Setback,
    service: &str,
    episode: &Episode,
    recording: &Recording,
) -> Option<Reason> {
    let has_failed =
        episode.setbacks.iter().any(|other| other.service == setback.service && other.failure.is_some());
    match &setback.kind {
        SetbackKind::Update(update) => {
            let failed = update.failure?;
            // That a failure stops an update goes without saying.
            let is_obvious = failed.reaction == UpdateReaction::Acted && setback.failure.is_some();
            (!is_obvious)
                .then(|| Reason::UpdateReaction { service: service.to_owned(), update: update.clone() })
        }
        SetbackKind::NeedlessRestart(_) => Some(Reason::MissedHeartbeats),
        SetbackKind::Replicas(recovery) if episode.is_down(service) && !has_failed && !setback.is_lasting => {
            why_none_served(recovery, recording)
        }
        SetbackKind::Replicas(_) | SetbackKind::Quorum | SetbackKind::Nodes(_) => None,
    }
}

/// Why no task served while a service was recovering as usual.
fn why_none_served(recovery: &Recovery, recording: &Recording) -> Option<Reason> {
    let service = recovery.service.clone();
    let mode = recording.specs.until(&service, recovery.period.start).next_back()?.mode;
    if let (Trigger::Drain(node), replicas @ 2..) = (recovery.trigger, recovery.replicas)
        && mode == (ServiceMode::Replicated { replicas })
        && recording
            .obstacles()
            .gaps_during(recovery.id, &recovery.period)
            .all(|gap| gap.trigger == recovery.trigger)
    {
        return Some(Reason::DrainedAll { service, replicas, node });
    }
    if matches!(recovery.trigger, Trigger::Replacement | Trigger::Drain(_)) {
        let wait = recovery.breakdown.parts.iter().find(|part| part.kind == ObstacleKind::OldTaskStopping)?;
        return Some(Reason::Obstacle {
            service,
            part: *wait,
            is_lasting: false,
            is_sum: recovery.replicas > 1,
        });
    }
    if let Some(host) = common_host(recovery, recording) {
        return Some(Reason::OneHost { service, replicas: recovery.replicas, host });
    }
    // Another replica does not help a program that ends by itself.
    let is_alone = mode == ServiceMode::Replicated { replicas: 1 }
        && recovery.trigger != Trigger::Failure
        && is_plain_failover(&recovery.breakdown.main()?);
    // For a service with data, this would read as advice to add a replica.
    let has_data = recording.volumes().state_of(&service).is_some();
    (is_alone && !has_data).then_some(Reason::OnlyReplica { service })
}

/// The host of all replicas that were missing during a recovery, if several were lost with one host.
fn common_host(recovery: &Recovery, recording: &Recording) -> Option<HostId> {
    let (objects, mut hosts) = (&recording.census, SortedSet::new());
    for gap in recording.obstacles().gaps_during(recovery.id, &recovery.period) {
        let first = &gap.intervals[0];
        let is_unnoticed = matches!(first.obstacle, Obstacle::Undetected { .. } | Obstacle::NoLeader);
        if gap.trigger != recovery.trigger || gap.failure.is_some() || !is_unnoticed {
            return None;
        }
        hosts.insert(objects.node(objects.task(first.task?)?.node?)?.host);
    }
    hosts
        .first()
        .copied()
        .filter(|_| hosts.len() == 1 && recovery.replicas > 1 && objects.nodes().count() > 1)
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
