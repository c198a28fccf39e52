//! What the record of obstacles has to tell about a run: its recoveries, troubled updates and losses of the quorum.
//! Incidents are worded from these, and advice is looked for against them.
mod exceptions;

use std::ops::Range;

use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::metrics::conditions::Conditions;
use sim_core::metrics::obstacles::{
    Breakdown, Gap, GapEnd, Interval, ObstacleTime, Recovery, TaskFailure, Trigger, UpdateOutcome,
    UpdateReaction, UpdateRecord,
};
use sim_core::model::obstacle::{Obstacle, ObstacleKind, PlacementFilter};
use sim_core::model::{Fact, FactId, Fault, HostId, InfrastructureEvent, NodeState, ServiceId, TaskId};

pub use self::exceptions::has_exited_cleanly;
use crate::analysis::absences::{AbsenceReason, HostAbsence, absences, listed_managers};
use crate::analysis::anomalies::work::final_refusal;
use crate::analysis::deadlocks::{is_held_by_checks, lasting_cycle};
use crate::analysis::roles::{Role, Roles, intends, is_held_up_by, is_hindered_by};

/// A start or an update that has waited this long for one step at the end of a run is worth an incident, even if that step may end.
const LONG_WAIT: SimDuration = SimDuration::from_secs(60);
/// This is enough for a step without a timeout. Until then, the old task may still be giving up its place.
const SHORT_WAIT: SimDuration = SimDuration::from_secs(15);
/// A wait for anything but the steps of a failover is a delay from this length on, and one for such a step from the second.
const DELAY_MIN: SimDuration = SimDuration::from_secs(5);
const LONG_FAILOVER: SimDuration = SimDuration::from_secs(35);
/// The wait for a first replica is no downtime, and only worth a word from this length on.
pub(crate) const LONG_STARTUP: SimDuration = SimDuration::from_secs(30);
/// A host is back for about this long before the wait for it ends.
const RETURN_TIME: SimDuration = SimDuration::from_secs(2);
/// No monitor period is meant to catch a task that fails later than this.
const LATE_FAILURE_MAX: SimDuration = SimDuration::from_secs(1_800);

/// A time in which a service, an update or the managers could not do what was asked of them.
#[derive(Clone, Debug)]
pub struct Setback {
    /// What was held up.
    pub kind: SetbackKind,
    /// None for the managers, and for nodes.
    pub service: Option<ServiceId>,
    /// When it began and ended.
    pub period: Range<SimTime>,
    /// The command or fault at which its chain of causes begins. A task that fails by itself has none.
    pub entry: Option<FactId>,
    /// What still stands in the way, or else what has taken the most time. For an update, the failure of its task comes
    /// first. None if a fault or a command has ended that task.
    pub obstacle: Option<ObstacleTime>,
    /// The failure of a task that has led to it, or has prolonged it.
    pub failure: Option<TaskFailure>,
    /// True if it goes on at the end of the run.
    pub is_lasting: bool,
    /// True if it is an incident even without downtime or lost requests.
    pub is_incident: bool,
}

/// What was held up.
#[derive(Clone, Debug)]
pub enum SetbackKind {
    /// Replicas were missing.
    Replicas(Recovery),
    /// The managers gave up a node that they could not hear, and replaced tasks that were still running.
    NeedlessRestart(Recovery),
    /// An update is stuck, was paused or rolled back, or has missed the failure of a task.
    Update(UpdateRecord),
    /// The managers had no quorum.
    Quorum,
    /// The engines of these nodes run at the end, and one reason keeps them out of the swarm.
    Nodes(Vec<HostAbsence>),
}

impl Setback {
    /// All recoveries, including first starts, then the troubled updates, the losses of the quorum, and the nodes that stay out.
    /// The intended end of a program is none.
    #[must_use]
    pub fn all(recording: &Recording, roles: &Roles) -> Vec<Setback> {
        let record = recording.obstacles();
        let mut setbacks = Vec::new();
        for recovery in recording.recoveries() {
            match roles.get(&recovery.service) {
                Role::Serves => setbacks.push(Setback::of_recovery(recovery, recording)),
                role @ (Role::RunsOnce | Role::Periodic(_)) => {
                    setbacks.extend(Setback::of_work(recovery, role, recording))
                }
            }
        }
        for (id, service) in recording.census.services() {
            let role = roles.get(&service.name);
            setbacks.extend(
                record
                    .updates(id)
                    .iter()
                    .filter_map(|update| Setback::of_update(id, update, role, recording)),
            );
        }
        let is_alike = |first: &Interval, next: &Interval| {
            first.period.end == next.period.start && first.obstacle.kind() == next.obstacle.kind()
        };
        setbacks.extend(
            record
                .managers()
                .chunk_by(is_alike)
                .filter_map(|intervals| Setback::of_managers(intervals, recording)),
        );
        // Without a quorum, the absent managers explain that, and the states of nodes are outdated.
        if !setbacks.last().is_some_and(|last| last.service.is_none() && last.is_lasting) {
            setbacks.extend(Setback::of_nodes(recording));
        }
        setbacks
    }

    /// True if it is no incident, but is more than an ordinary start, update or failover: a task has failed by itself, or
    /// something has held up replicas or the managers for long.
    #[must_use]
    pub fn is_delay(&self, recording: &Recording) -> bool {
        let Some(part) = self.obstacle.filter(|_| !self.is_incident) else { return false };
        let is_long = part.time >= if is_plain_failover(&part) { LONG_FAILOVER } else { DELAY_MIN };
        match &self.kind {
            SetbackKind::Quorum => is_long && !self.is_lasting && !self.is_blackout(recording),
            // A global service wants no task on a node that is down.
            SetbackKind::Replicas(recovery) if part.kind != ObstacleKind::NodeUnavailable => {
                // A first start that takes as long as the file says is no news.
                let is_as_written =
                    recovery.trigger == Trigger::FirstStart && part.kind == ObstacleKind::NotListening;
                (is_long && !is_as_written || self.failure.is_some()) && is_notable(recovery, recording)
            }
            SetbackKind::Replicas(_)
            | SetbackKind::NeedlessRestart(_)
            | SetbackKind::Update(_)
            | SetbackKind::Nodes(_) => false,
        }
    }

    /// True if all nodes were down when it began, so that more managers would have changed nothing.
    #[must_use]
    pub fn is_blackout(&self, recording: &Recording) -> bool {
        let conditions = Conditions::at(self.period.start, &recording.census);
        let mut nodes = recording.census.nodes().filter(|(_, node)| !node.removed);
        nodes.all(|(_, node)| conditions.of_host(node.host).is_some())
    }

    /// Its recovery, if replicas were missing.
    #[must_use]
    pub fn recovery(&self) -> Option<&Recovery> {
        match &self.kind {
            SetbackKind::Replicas(recovery) | SetbackKind::NeedlessRestart(recovery) => Some(recovery),
            SetbackKind::Update(_) | SetbackKind::Quorum | SetbackKind::Nodes(_) => None,
        }
    }

    /// True if a task has only failed on the way back from something else, whose obstacle has taken more time.
    #[must_use]
    pub fn is_failure_secondary(&self) -> bool {
        let (Some(failure), Some(main), Some(recovery)) = (self.failure, self.obstacle, self.recovery())
        else {
            return false;
        };
        let is_other = main.kind != failure.obstacle.kind() && !main.kind.is_routine();
        is_other && !self.is_lasting && recovery.trigger != Trigger::Failure
    }

    /// The longest that one task, the update or the managers have waited for an obstacle.
    #[must_use]
    pub fn longest_wait(&self, part: ObstacleTime, recording: &Recording) -> SimDuration {
        let Some(recovery) = self.recovery() else { return part.time };
        let gaps = recording.obstacles().gaps_during(recovery.id, &recovery.period);
        let intervals = gaps.filter(|gap| gap.count == 1).flat_map(|gap| &gap.intervals);
        let waits = intervals.filter(|interval| interval.obstacle.kind() == part.kind);
        waits.map(|interval| interval.time).max().unwrap_or_default()
    }

    /// Why the hosts that an obstacle lacks were absent, just before the setback stopped waiting for it.
    #[must_use]
    pub fn absent_hosts(&self, obstacle: Obstacle, recording: &Recording) -> Vec<HostAbsence> {
        let hosts = match (&self.kind, obstacle) {
            (SetbackKind::Nodes(absent), _) => return absent.clone(),
            (_, Obstacle::NoLeader | Obstacle::NoQuorum { .. }) => listed_managers(recording),
            (_, Obstacle::NoSession { host } | Obstacle::NodeUnavailable { host }) => vec![host],
            (_, Obstacle::NoSuitableNode(refusal)) if lacks_nodes(obstacle) => {
                Vec::from_iter(refusal.only_host)
            }
            _ => return Vec::new(),
        };
        let gaps =
            self.service.into_iter().flat_map(|id| recording.obstacles().gaps_during(id, &self.period));
        let waits =
            gaps.flat_map(|gap| &gap.intervals).filter(|wait| wait.obstacle.kind() == obstacle.kind());
        let wait = waits.max_by_key(|wait| wait.time).filter(|_| !self.is_lasting);
        let Range { start, end } = *wait.map_or(&self.period, |wait| &wait.period);
        let margin = if self.is_lasting { SimDuration::ZERO } else { RETURN_TIME };
        absences(&hosts, start + end.since(start).saturating_sub(margin), recording)
    }

    /// The services that wait for each other at the end of the run, if the service of the setback is one of them.
    #[must_use]
    pub fn deadlock(&self, recording: &Recording) -> Vec<ServiceId> {
        let lacks_service = self.obstacle.is_some_and(|part| part.kind == ObstacleKind::NeededService);
        let service = self.service.filter(|_| lacks_service && self.is_lasting);
        service.map(|service| lasting_cycle(service, recording)).unwrap_or_default()
    }

    /// True if the services of its deadlock only wait for names, which their health checks keep from resolving.
    #[must_use]
    pub fn is_deadlock_of_checks(&self, recording: &Recording) -> bool {
        self.service.is_some_and(|service| is_held_by_checks(service, recording))
    }

    fn of_recovery(recovery: Recovery, recording: &Recording) -> Self {
        let is_job = recording.census.service(recovery.id).is_some_and(|service| service.mode.is_job());
        let blocking = recovery.remaining.filter(|remaining| !remaining.kind.is_routine());
        let is_planned = matches!(recovery.trigger, Trigger::FirstStart | Trigger::Replacement);
        let is_on_schedule =
            is_planned && recovery.remaining.is_some_and(|remaining| remaining.time < LONG_WAIT);
        // A global service wants no task on a node that is down.
        let ends_short = if is_job || is_on_schedule { blocking } else { recovery.remaining }
            .is_some_and(|remaining| remaining.kind != ObstacleKind::NodeUnavailable);
        let is_needless = is_needless(&recovery, recording) || follows_short_freeze(&recovery, recording);
        let entry = if let Trigger::Fault(fault) = recovery.trigger {
            Some(fault)
        } else {
            recording.origins.nearest(recovery.fact)
        };
        Setback {
            service: Some(recovery.id),
            period: recovery.period.clone(),
            entry: entry.filter(|_| recovery.trigger != Trigger::Failure),
            obstacle: blocking
                .or(main_obstacle(&recovery.breakdown, recovery.failure))
                .or(recovery.remaining),
            failure: recovery.failure,
            is_lasting: recovery.remaining.is_some(),
            is_incident: ends_short
                || is_needless
                || recovery.failure.is_some_and(|failure| failure.count > 2),
            kind: if is_needless {
                SetbackKind::NeedlessRestart(recovery)
            } else {
                SetbackKind::Replicas(recovery)
            },
        }
    }

    /// The recovery of a service that does not serve, as far as its work was kept from running or has kept failing.
    fn of_work(recovery: Recovery, role: Role, recording: &Recording) -> Option<Self> {
        let gaps = recording.obstacles().gaps_during(recovery.id, &recovery.period);
        let gaps: Vec<&Gap> = gaps.filter(|gap| gap.trigger == recovery.trigger).collect();
        // The exit of a program that runs once and is not started again is an anomaly.
        let is_final = role == Role::RunsOnce && gaps.iter().any(|gap| final_refusal(gap).is_some());
        let is_told = |failure: &TaskFailure| is_final && failure.obstacle.kind() == ObstacleKind::Exits;
        let failure = recovery.failure.filter(|failure| !intends(role, failure) && !is_told(failure));
        let holdups: Vec<&Gap> = gaps.into_iter().filter(|gap| is_held_up_by(role, gap)).collect();
        let mut setback = Setback { failure, ..Setback::of_recovery(recovery, recording) };
        if failure.is_some() {
            return Some(setback);
        }
        let worst = holdups.iter().max_by_key(|gap| (gap.end, gap.period.end.since(gap.period.start)))?;
        let parts = Breakdown::of(&worst.intervals).parts.into_iter();
        let longest = parts.filter(|part| is_hindered_by(role, part.kind)).max_by_key(|part| part.time);
        let last = Some(worst.last_obstacle())
            .filter(|last| worst.end == GapEnd::Open && is_hindered_by(role, last.kind));
        setback.obstacle = last.or(longest);
        setback.period = holdups[0].period.start..holdups.iter().map(|gap| gap.period.end).max()?;
        (setback.is_lasting, setback.is_incident) = (last.is_some(), last.is_some());
        Some(setback)
    }

    fn of_update(
        service: ServiceId,
        update: &UpdateRecord,
        role: Role,
        recording: &Recording,
    ) -> Option<Self> {
        let stuck = stuck_at(update);
        let is_intended = role != Role::Serves && has_exited_cleanly(update, recording);
        let failed = update.failure.filter(|failure| {
            let is_late = matches!(failure.reaction, UpdateReaction::AfterMonitor { ran_for, .. } if ran_for > LATE_FAILURE_MAX);
            !is_late && (!is_intended || failure.reaction == UpdateReaction::Acted)
        });
        if stuck.is_none() && failed.is_none() {
            return None;
        }
        let failure = failed.and_then(|failed| failed.failure).filter(|_| !is_intended);
        let of_failure =
            failure.map(|failure| ObstacleTime::new(failure.obstacle, SimDuration::ZERO, Some(failure.task)));
        let is_latest =
            recording.obstacles().updates(service).last().is_some_and(|latest| latest.fact == update.fact);
        let is_over = matches!(
            update.outcome,
            UpdateOutcome::Completed | UpdateOutcome::RolledBack | UpdateOutcome::Superseded
        );
        Some(Setback {
            kind: SetbackKind::Update(update.clone()),
            service: Some(service),
            period: update.period.start
                ..failed.map_or(update.period.end, |failed| failed.time.max(update.period.end)),
            entry: recording.origins.nearest(update.fact),
            obstacle: stuck.map(|last| ObstacleTime::new(last.obstacle, last.time, last.task)).or(of_failure),
            failure,
            is_lasting: is_latest && !is_over,
            is_incident: true,
        })
    }

    fn of_nodes(recording: &Recording) -> Vec<Self> {
        let objects = &recording.census;
        let down = objects.nodes().filter(|(_, node)| !node.removed && node.state == NodeState::Down);
        let hosts: Vec<HostId> = down.map(|(_, node)| node.host).collect();
        let mut absent = absences(&hosts, recording.ended, recording);
        absent.retain(|absence| !matches!(absence.reason, AbsenceReason::Down | AbsenceReason::Left));
        let mut setbacks = Vec::new();
        while let Some(first) = absent.first().copied() {
            let alike = absent.extract_if(.., |absence| absence.reason == first.reason).collect();
            let obstacle = Obstacle::NoSession { host: first.host };
            setbacks.push(Setback {
                kind: SetbackKind::Nodes(alike),
                service: None,
                period: first.since..recording.ended,
                entry: Conditions::at(first.since, objects).latest(Some(first.host)).map(|fault| fault.id),
                obstacle: Some(ObstacleTime::new(obstacle, recording.ended.since(first.since), None)),
                failure: None,
                is_lasting: true,
                is_incident: true,
            });
        }
        setbacks
    }

    fn of_managers(intervals: &[Interval], recording: &Recording) -> Option<Self> {
        let last = intervals.last().filter(|last| last.obstacle.kind() == ObstacleKind::NoQuorum)?;
        let period = intervals[0].period.start..last.period.end;
        let faults = recording.census.faults().all();
        let fault = faults.get(faults.partition_point(|fault| fault.time < period.start));
        let entry = fault.filter(|fault| fault.time == period.start).map(|fault| fault.id);
        let is_lasting = period.end == recording.ended;
        // A swarm whose only manager has left is over, and has not lost its quorum.
        let is_dissolved =
            faults.is_empty() && matches!(last.obstacle, Obstacle::NoQuorum { reachable: 0, .. });
        Some(Setback {
            kind: SetbackKind::Quorum,
            service: None,
            entry,
            obstacle: Some(ObstacleTime::new(last.obstacle, Breakdown::of(intervals).total(), None)),
            failure: None,
            is_lasting,
            is_incident: is_lasting && !is_dissolved,
            period,
        })
    }
}

/// True if a recovery has replaced tasks that were still running on a node that the managers had marked as down.
pub(crate) fn is_needless(recovery: &Recovery, recording: &Recording) -> bool {
    let is_unheard = matches!(recovery.trigger, Trigger::Fault(_) | Trigger::NodeLost(_));
    let mut gaps = recording.obstacles().gaps_during(recovery.id, &recovery.period);
    is_unheard
        && recovery.is_healed()
        && gaps.any(|gap| gap.fact == recovery.fact && gap.intervals[0].old_task_runs)
}

/// True for a wait that any replacement of a lost task can have.
pub(crate) fn is_plain_failover(part: &ObstacleTime) -> bool {
    part.kind.is_routine() || matches!(part.kind, ObstacleKind::Undetected | ObstacleKind::NoLeader)
}

/// True if a recovery is worth a line. A start or an update is only if one of its replicas was missing for long, and a job only
/// after a loss. A task that was replaced while it ran has not had to heal.
pub(crate) fn is_notable(recovery: &Recovery, recording: &Recording) -> bool {
    let is_planned = matches!(recovery.trigger, Trigger::FirstStart | Trigger::Replacement);
    let is_job = recording.census.service(recovery.id).is_some_and(|service| service.mode.is_job());
    let mut gaps = recording.obstacles().gaps_during(recovery.id, &recovery.period);
    let is_slow = gaps
        .any(|gap| gap.trigger == recovery.trigger && gap.period.end.since(gap.period.start) >= LONG_STARTUP);
    // A global service wants no task on a node that is down.
    let is_unwanted =
        recovery.remaining.is_some_and(|remaining| remaining.kind == ObstacleKind::NodeUnavailable);
    !recovery.breakdown.parts.is_empty()
        && !is_needless(recovery, recording)
        && !is_unwanted
        && (!is_planned || is_slow && !is_job)
}

/// The part of a breakdown with the most time. If that is a routine step which failures make Swarm repeat, the failure.
pub(crate) fn main_obstacle(breakdown: &Breakdown, failure: Option<TaskFailure>) -> Option<ObstacleTime> {
    let main = breakdown.main()?;
    let repeated = failure.filter(|failure| failure.count > 1 && main.kind.is_routine());
    let of_failure =
        repeated.and_then(|failure| breakdown.parts.iter().find(|part| part.kind == failure.obstacle.kind()));
    Some(*of_failure.unwrap_or(&main))
}

/// The last interval of an unfinished update, if that is more than a step that it was just taking.
pub(crate) fn stuck_at(update: &UpdateRecord) -> Option<&Interval> {
    use ObstacleKind::{NoAddress, NoQuorum, NoSuitableNode, NodeUnavailable, UpdateDelay, UpdateMonitor};
    let is_unfinished = matches!(update.outcome, UpdateOutcome::InProgress | UpdateOutcome::Superseded);
    let last = update.intervals.last().filter(|_| is_unfinished)?;
    let kind = last.obstacle.kind();
    let has_no_timeout = matches!(kind, NoAddress | NoQuorum | NoSuitableNode | NodeUnavailable);
    let patience =
        if has_no_timeout && update.outcome == UpdateOutcome::InProgress { SHORT_WAIT } else { LONG_WAIT };
    (last.time >= patience && !matches!(kind, UpdateDelay | UpdateMonitor)).then_some(last)
}

/// True if an obstacle is that nodes are missing from the swarm.
#[must_use]
pub fn lacks_nodes(obstacle: Obstacle) -> bool {
    use ObstacleKind::{NoLeader, NoQuorum, NoSession, NodeUnavailable};
    matches!(obstacle.kind(), NoLeader | NoQuorum | NoSession | NodeUnavailable)
        || matches!(obstacle, Obstacle::NoSuitableNode(refusal) if refusal.filter == PlacementFilter::Ready)
}

/// When the registry token expired, if a task has failed for that reason.
#[must_use]
pub fn token_expiry(obstacle: Obstacle, failed: Option<TaskId>, recording: &Recording) -> Option<SimTime> {
    if obstacle != Obstacle::PullFails {
        return None;
    }
    recording.details().find_map(|record| {
        let Fact::Infrastructure(InfrastructureEvent::TokenExpired { task, expired, .. }) = record.fact
        else {
            return None;
        };
        (Some(task) == failed).then_some(expired)
    })
}

/// True if a recovery has replaced tasks because their host was frozen for a moment.
fn follows_short_freeze(recovery: &Recovery, recording: &Recording) -> bool {
    let Trigger::Fault(id) = recovery.trigger else { return false };
    let Some(fault) = recording.census.faults().get(id) else { return false };
    let soon = Conditions::at(fault.time + LONG_WAIT, &recording.census);
    matches!(*fault.kind, Fault::Freeze { .. })
        && fault.kind.hosts().iter().all(|host| soon.of_host(*host).is_none())
        && recovery.is_healed()
        && !recovery.breakdown.time_of(ObstacleKind::Start).is_zero()
}
