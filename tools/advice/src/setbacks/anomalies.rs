//! Under which row of the table an anomaly falls, the values for its rules, and what a trial has made of it.
use reports::analysis::anomalies::{Anomaly, AnomalyKind, OverlapReason};
use reports::analysis::repairs::RepairEffect;
use reports::analysis::roles::Roles;
use reports::analysis::setbacks::Setback;
use reports::{Run, ScenarioInfo};
use scenarios::runner::RunOutcome;
use sim_core::Recording;

use super::evidence::hostname;
use crate::evidence::Evidence;
use crate::repairs::{AnomalyProblem, Problem};

/// The most anomalies of a run that get repairs.
const ANOMALIES_MAX: usize = 12;

/// The anomalies of a run that get repairs, the worst first.
pub(super) fn worst(outcome: &RunOutcome, roles: &Roles) -> Vec<Anomaly> {
    let mut anomalies = all(outcome, roles);
    anomalies.truncate(ANOMALIES_MAX);
    anomalies
}

pub(super) fn all(outcome: &RunOutcome, roles: &Roles) -> Vec<Anomaly> {
    Anomaly::all(&Run::new(&ScenarioInfo::default(), &outcome.recording, &outcome.simulation), roles)
}

/// None if the next task only has to start, for which a setback has the repair, or if the service is repaired already.
pub(super) fn problem(anomaly: &Anomaly) -> Option<Problem> {
    let problem = match &anomaly.kind {
        AnomalyKind::RanTwice(overlap) => match overlap.reason {
            OverlapReason::LostNode(_) if overlap.is_single => AnomalyProblem::SingleReplicaTwice,
            OverlapReason::LostNode(_) | OverlapReason::NewLeader => AnomalyProblem::ReplicaTwice,
            OverlapReason::StopTimeout => AnomalyProblem::SlowStop,
            OverlapReason::PausedUpdate | OverlapReason::ClearedStatus(_) | OverlapReason::Surplus => {
                AnomalyProblem::SurplusTask
            }
            OverlapReason::Unmanaged => AnomalyProblem::UnmanagedContainer,
        },
        AnomalyKind::Killed(kill) if kill.was_raised => AnomalyProblem::OldGracePeriod,
        AnomalyKind::Killed(kill) if kill.needs.is_some() => AnomalyProblem::ShortGracePeriod,
        AnomalyKind::Killed(_) => AnomalyProblem::IgnoredSignal,
        AnomalyKind::CutOff(work) if work.is_given_up => AnomalyProblem::UnfinishedWork,
        AnomalyKind::CutOff(work) => work.repeated_at.map(|_| AnomalyProblem::RepeatedWork)?,
        AnomalyKind::Failed(_) => AnomalyProblem::FailedWork,
        AnomalyKind::Exited(_) => AnomalyProblem::ExitedServer,
        AnomalyKind::WaitingClient { is_periodic: false, .. } => AnomalyProblem::WaitingClient,
        AnomalyKind::WaitingClient { is_periodic: true, .. } => AnomalyProblem::WaitingForPeriodic,
        AnomalyKind::UndoneScaling(scaling) if scaling.to == 0 => AnomalyProblem::UndoneStart,
        AnomalyKind::UndoneScaling(_) => AnomalyProblem::UndoneScaling,
        AnomalyKind::Idle(_) => AnomalyProblem::IdleReplicas,
        AnomalyKind::SharedName(_) => AnomalyProblem::SharedName,
    };
    Some(Problem::Anomaly(problem))
}

/// True if a single replica has run twice during a setback, because its node was given up.
pub(super) fn has_run_twice(setback: &Setback, service: &str, anomalies: &[Anomaly]) -> bool {
    let mut own = anomalies.iter().filter(|anomaly| anomaly.service == service);
    own.any(|anomaly| {
        problem(anomaly) == Some(Problem::Anomaly(AnomalyProblem::SingleReplicaTwice))
            && anomaly.period.start <= setback.period.end
            && setback.period.start <= anomaly.period.end
    })
}

/// All that the rules for an anomaly may need.
pub(super) fn evidence(anomaly: &Anomaly, outcome: &RunOutcome) -> Evidence {
    let setup = outcome.simulation.view().setup();
    let mut evidence = Evidence { may_leave_data: setup.hosts.len() > 1, ..Evidence::default() };
    evidence.has_users = matches!(anomaly.kind, AnomalyKind::Exited(_));
    if let AnomalyKind::UndoneScaling(scaling) = &anomaly.kind {
        evidence.scaled_replicas = Some(scaling.from);
    } else if let AnomalyKind::RanTwice(overlap) = &anomaly.kind {
        evidence.period = overlap.is_lasting.then(|| overlap.period.clone());
        evidence.lost_node = Some(hostname(overlap.hosts[0], setup));
    }
    evidence
}

/// What a trial has shown, beside its recording.
pub(super) struct Findings<'a> {
    pub(super) recording: &'a Recording,
    pub(super) setbacks: &'a [Setback],
    pub(super) anomalies: Vec<Anomaly>,
}

impl Findings<'_> {
    /// What the trial has achieved against an anomaly. None if that is still there, or if the service fares worse in another way.
    /// `known` has the anomalies of the first run.
    pub(super) fn effect(&self, anomaly: &Anomaly, known: &[Anomaly]) -> Option<RepairEffect> {
        let objects = &self.recording.census;
        let is_own = |id| objects.service(id).is_some_and(|service| service.name == anomaly.service);
        let is_like = |first: &Anomaly, second: &Anomaly| {
            first.service == second.service && problem(first) == problem(second)
        };
        let has_run = objects.tasks().any(|(_, task)| task.has_run && task.service.is_some_and(is_own));
        let mut problems = self.anomalies.iter().filter(|found| found.is_problem());
        if !has_run || problems.any(|found| !known.iter().any(|before| is_like(before, found))) {
            return None;
        }
        let mut remaining = self.anomalies.iter().filter(|found| is_like(anomaly, found));
        if problem(anomaly) == Some(Problem::Anomaly(AnomalyProblem::SurplusTask)) {
            let is_broken =
                self.setbacks.iter().any(|setback| setback.is_lasting && setback.service.is_some_and(is_own));
            return (!is_broken && remaining.all(|found| !found.is_lasting))
                .then_some(RepairEffect::StopsSurplus);
        }
        let effect = match anomaly.kind {
            AnomalyKind::RanTwice(_) => RepairEffect::RunsOneCopy,
            AnomalyKind::Killed(_) => RepairEffect::StopsInTime,
            AnomalyKind::Exited(_) => RepairEffect::Restarts,
            AnomalyKind::UndoneScaling(_) => RepairEffect::KeepsScaling,
            AnomalyKind::CutOff(_)
            | AnomalyKind::Failed(_)
            | AnomalyKind::WaitingClient { .. }
            | AnomalyKind::Idle(_)
            | AnomalyKind::SharedName(_) => return None,
        };
        // When its node returns, a pinned task starts while the old one stops. A trial in which that harms data does not count.
        let is_on_one_node = |found: &Anomaly| matches!(&found.kind, AnomalyKind::RanTwice(overlap) if overlap.hosts[0] == overlap.hosts[1]);
        remaining.all(is_on_one_node).then_some(effect)
    }
}
