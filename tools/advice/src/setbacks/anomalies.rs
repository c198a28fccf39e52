//! Under which row of the table an anomaly falls, and the values for its rules.
use reports::analysis::anomalies::{Anomaly, AnomalyKind, OverlapReason};

use reports::analysis::roles::Roles;
use reports::analysis::setbacks::Setback;
use reports::{Run, ScenarioInfo};
use scenarios::runner::RunOutcome;

use super::evidence::{has_users, hostname};
use crate::evidence::Evidence;
use crate::repairs::{AnomalyProblem, Problem};

/// The most anomalies of a run that get repairs.
const ANOMALIES_MAX: usize = 12;

/// The anomalies of a run that get repairs, the worst first.
pub(super) fn worst(outcome: &RunOutcome, roles: &Roles) -> Vec<Anomaly> {
    let info = ScenarioInfo::default();
    let mut anomalies = Anomaly::all(&Run::new(&info, &outcome.recording, &outcome.simulation), roles);
    anomalies.truncate(ANOMALIES_MAX);
    anomalies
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
    let mut evidence = Evidence {
        may_leave_data: setup.hosts.len() > 1,
        is_lasting: anomaly.is_lasting,
        ..Evidence::default()
    };
    evidence.has_users =
        matches!(anomaly.kind, AnomalyKind::Exited(_)) || has_users(&anomaly.service, &outcome.recording);
    if let AnomalyKind::UndoneScaling(scaling) = &anomaly.kind {
        evidence.scaled_replicas = Some(scaling.from);
    } else if let AnomalyKind::RanTwice(overlap) = &anomaly.kind {
        evidence.period = overlap.is_lasting.then(|| overlap.period.clone());
        evidence.lost_node = Some(hostname(overlap.hosts[0], setup));
    }
    evidence
}
