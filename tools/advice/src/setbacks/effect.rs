//! What has become of an obstacle in a trial, as the record of that trial has it.
use std::ops::Range;

use reports::analysis::profile::Role;
use reports::analysis::repairs::RepairEffect;
use reports::analysis::roles::Roles;
use reports::analysis::setbacks::{Setback, SetbackKind};
use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::metrics::obstacles::{Breakdown, Trigger, UpdateOutcome};
use sim_core::model::ServiceId;
use sim_core::model::obstacle::ObstacleKind;

use super::Target;
use crate::repairs::Problem;

/// How much later than in the first run the same event may come in a trial.
const SLACK: SimDuration = SimDuration::from_secs(5);

/// A manager that joins counts before it runs, and can cost the quorum for a shorter time than this.
const JOIN_TIME: SimDuration = SimDuration::from_secs(1);

/// One problem of a setback, in a form that can be found again in another run.
pub(super) struct Goal {
    service: String,
    problem: Problem,
    /// None if any missing replica counts.
    kind: Option<ObstacleKind>,
    period: Range<SimTime>,
    is_first_start: bool,
    is_update: bool,
    /// False if the service is meant to end. Its short waits are then no setbacks.
    serves: bool,
    before: Standing,
}

/// How a service, or the managers, fare in the period of a goal.
#[derive(Clone, Copy, Default)]
struct Standing {
    ending: Ending,
    /// The time that went to the obstacle.
    time: SimDuration,
    /// The time that went to all obstacles.
    total: SimDuration,
    /// True if a task has failed with the obstacle, which may have taken no time.
    has_failed: bool,
    /// The outcome of the last update in the period.
    update: Option<UpdateOutcome>,
}

/// The worst comes last.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
enum Ending {
    #[default]
    Healed,
    RolledBack,
    Lasting,
}

impl Goal {
    /// A goal for each problem of each target, in order.
    pub(super) fn all(targets: &[Target], roles: &Roles, recording: &Recording) -> Vec<Goal> {
        let setbacks = if targets.is_empty() { Vec::new() } else { Setback::all(recording, roles) };
        let mut goals = Vec::new();
        for Target { setback, service, problems } in targets {
            for problem in problems.iter().copied() {
                let mut goal = Goal {
                    service: service.clone(),
                    problem,
                    kind: measured_kind(problem, setback),
                    period: setback.period.start..setback.period.end + SLACK,
                    is_first_start: setback
                        .recovery()
                        .is_some_and(|recovery| recovery.trigger == Trigger::FirstStart),
                    is_update: matches!(setback.kind, SetbackKind::Update(_)),
                    serves: roles.get(service) == Role::Serves,
                    before: Standing::default(),
                };
                goal.before = goal.standing(recording, &setbacks).unwrap_or_default();
                if goal.is_lasting() {
                    goal.period.end = SimTime::FAR_FUTURE;
                }
                goals.push(goal);
            }
        }
        goals
    }

    /// True if the service has not recovered in the first run.
    pub(super) fn is_lasting(&self) -> bool {
        self.before.ending == Ending::Lasting
    }

    /// True if the service has not recovered in the first run, or only by a rollback.
    pub(super) fn is_unsuccessful(&self) -> bool {
        self.before.ending != Ending::Healed
    }

    /// What a trial with these setbacks has achieved. None if that is not worth advising.
    pub(super) fn effect(&self, trial: &Recording, setbacks: &[Setback]) -> Option<RepairEffect> {
        let (before, after) = (self.before, self.standing(trial, setbacks)?);
        if self.kind == Some(ObstacleKind::NoQuorum) {
            return (after.time < JOIN_TIME.min(before.time)).then_some(RepairEffect::KeepsQuorum);
        }
        match after.ending {
            Ending::Lasting => None,
            Ending::RolledBack => {
                matches!(self.problem, Problem::FailedUpdate(_)).then_some(RepairEffect::RollsBack)
            }
            Ending::Healed if !self.is_unsuccessful() => self.effect_on_wait(after),
            Ending::Healed if matches!(self.problem, Problem::FailedUpdate(_)) => None,
            Ending::Healed
                if after.update == Some(UpdateOutcome::Completed)
                    && before.update.is_some_and(|outcome| outcome != UpdateOutcome::Completed) =>
            {
                Some(RepairEffect::CompletesUpdate)
            }
            Ending::Healed if self.is_first_start => Some(RepairEffect::Starts),
            Ending::Healed
                if self.serves && after.total.is_zero() || before.has_failed && !after.has_failed =>
            {
                self.kind.map(RepairEffect::Removes)
            }
            Ending::Healed => Some(RepairEffect::Recovers),
        }
    }

    /// The effect on a setback that has ended by itself in the first run.
    fn effect_on_wait(&self, after: Standing) -> Option<RepairEffect> {
        let before = self.before;
        let Some(kind) = self.kind else {
            return after.total.is_zero().then_some(RepairEffect::KeepsReplicas);
        };
        // Another obstacle may have taken its place.
        if before.total.saturating_sub(after.total).times(3) < before.time {
            return None;
        }
        if after.time.is_zero() && !after.has_failed {
            return Some(RepairEffect::Removes(kind));
        }
        let is_halved = !before.time.is_zero() && after.time.times(2) <= before.time;
        is_halved.then_some(RepairEffect::Shortens { kind, before: before.time, after: after.time })
    }

    /// None if the service does not exist in this run.
    fn standing(&self, recording: &Recording, setbacks: &[Setback]) -> Option<Standing> {
        let record = recording.obstacles();
        let overlaps =
            |period: &Range<SimTime>| period.start < self.period.end && self.period.start <= period.end;
        let mut standing = Standing::default();
        if self.kind == Some(ObstacleKind::NoQuorum) {
            let intervals: Vec<_> =
                record.managers().iter().filter(|interval| overlaps(&interval.period)).cloned().collect();
            standing.time = Breakdown::of(&intervals).time_of(ObstacleKind::NoQuorum);
            return Some(standing);
        }
        let named = recording.census.services().filter(|(_, service)| service.name == self.service);
        let ids: Vec<ServiceId> = named.map(|(id, _)| id).collect();
        let mut breakdowns = Vec::new();
        for setback in setbacks {
            if !setback.service.is_some_and(|id| ids.contains(&id)) || !overlaps(&setback.period) {
                continue;
            }
            // An update stays paused even if its tasks recover.
            let is_paused = matches!(&setback.kind, SetbackKind::Update(update) if update.outcome == UpdateOutcome::Paused);
            if self.is_update || !is_paused {
                standing.ending = standing.ending.max(ending(setback));
            }
            standing.has_failed |=
                setback.failure.is_some_and(|failure| Some(failure.obstacle.kind()) == self.kind);
            breakdowns.extend(setback.recovery().map(|recovery| recovery.breakdown.clone()));
            if let SetbackKind::Update(update) = &setback.kind {
                breakdowns.push(Breakdown::of(&update.intervals));
            }
        }
        for breakdown in breakdowns {
            standing.total = standing.total.max(breakdown.total());
            standing.time =
                standing.time.max(self.kind.map_or(SimDuration::ZERO, |kind| breakdown.time_of(kind)));
        }
        let mut updates = ids.iter().flat_map(|id| record.updates(*id));
        standing.update = updates.rfind(|update| overlaps(&update.period)).map(|update| update.outcome);
        (!ids.is_empty()).then_some(standing)
    }
}

fn ending(setback: &Setback) -> Ending {
    let is_rolled_back =
        matches!(&setback.kind, SetbackKind::Update(update) if update.outcome == UpdateOutcome::RolledBack);
    match (setback.is_lasting, is_rolled_back) {
        (true, _) => Ending::Lasting,
        (false, true) => Ending::RolledBack,
        (false, false) => Ending::Healed,
    }
}

/// The obstacle that a repair of a problem has to remove. None if no replica may be missing at all.
fn measured_kind(problem: Problem, setback: &Setback) -> Option<ObstacleKind> {
    match problem {
        Problem::Obstacle(obstacle) => Some(obstacle.kind()),
        Problem::LongStep(kind) => Some(kind),
        Problem::Deadlock | Problem::DeadlockOfChecks => Some(ObstacleKind::NeededService),
        Problem::MissingNode | Problem::StrandedTask => Some(ObstacleKind::NoSuitableNode),
        Problem::QuorumGap | Problem::QuorumGone | Problem::SwarmGone => Some(ObstacleKind::NoQuorum),
        Problem::Host(_) if matches!(setback.kind, SetbackKind::NeedlessRestart(_)) => None,
        Problem::Host(_) => setback.obstacle.map(|obstacle| obstacle.kind),
        Problem::FailedUpdate(_)
        | Problem::FailedUpdateWithoutRollback
        | Problem::FinishedInUpdate(_)
        | Problem::Anomaly(_)
        | Problem::Eviction
        | Problem::Drain
        | Problem::Replacement
        | Problem::Gathered
        | Problem::ExpiredToken
        | Problem::DataNotMounted
        | Problem::DataInOtherFolder
        | Problem::DataOfOtherVersion
        | Problem::MissingVariable
        | Problem::DataLeftBehind
        | Problem::DataDestroyed => None,
    }
}
