//! The setbacks and anomalies of a run, as rows of the table of repairs.
//!
//! The rows give the sentences for what cannot be simulated, and put the changes that can in order. `problems` finds the rows
//! for a setback, and `evidence` the values for rules. `anomalies` does both for anomalies.
mod anomalies;
pub(crate) mod evidence;
mod problems;
mod rollback;

use reports::Remedy;
use reports::analysis::anomalies::Anomaly;
use reports::analysis::remedy::ManualFix;
use reports::analysis::repairs::RepairSubject;
use reports::analysis::roles::Roles;
use reports::analysis::setbacks::Setback;
use scenarios::profile::Profiles;
use scenarios::runner::RunOutcome;
use sim_core::model::obstacle::Obstacle;

use crate::evidence::Evidence;
use crate::repairs::{AnomalyProblem, Problem, repairs_for};
use crate::safety::{DataRisk, Situation, withheld};

/// Something that has harmed a service.
pub(crate) struct Case {
    harm: CaseHarm,
    /// Empty for the managers, and for nodes.
    pub(crate) service: String,
    /// The root cause comes first. A plain failover has none.
    pub(crate) problems: Vec<Problem>,
}

enum CaseHarm {
    Setback(Box<Setback>),
    Anomaly(Box<Anomaly>),
}

/// The worst anomalies and setbacks of a run.
pub(crate) fn cases(outcome: &RunOutcome) -> Vec<Case> {
    let roles = Roles::of(&outcome.recording, outcome.simulation.view());
    let anomalies = anomalies::worst(outcome, &roles);

    let mut cases = Vec::new();
    for anomaly in &anomalies {
        let problems = Vec::from_iter(anomalies::problem(anomaly));
        cases.push(Case {
            harm: CaseHarm::Anomaly(Box::new(anomaly.clone())),
            service: anomaly.service.clone(),
            problems,
        });
    }
    cases.extend(problems::of_setbacks(outcome, &roles, &anomalies));
    cases
}

impl Case {
    /// All that rules may need to know about it.
    pub(crate) fn evidence(&self, outcome: &RunOutcome) -> Evidence {
        match &self.harm {
            CaseHarm::Setback(setback) => evidence::gather(&self.service, setback, outcome),
            CaseHarm::Anomaly(anomaly) => anomalies::evidence(anomaly, outcome),
        }
    }
}

/// The sentences of the table for some cases, and for harm to data.
pub(crate) fn manual_fixes(cases: &[Case], outcome: &RunOutcome, profiles: &Profiles) -> Vec<Remedy> {
    let mut fixes = Vec::new();
    for Case { harm, service, problems } in cases {
        let (subject, setback) = match harm {
            CaseHarm::Setback(setback) => (RepairSubject::of(setback), Some(setback)),
            CaseHarm::Anomaly(anomaly) => (RepairSubject::of_anomaly(anomaly), None),
        };

        // No run has shown that a missing node would have room, and it may have been drained on purpose.
        let (last_resorts, others): (Vec<Problem>, _) =
            problems.iter().partition(|problem| **problem == Problem::MissingNode);
        for mut problem in others.into_iter().chain(last_resorts) {
            if let (Problem::FailedUpdate(_), Some(setback)) = (problem, setback) {
                if !setback.is_lasting && !is_broken(service, cases) {
                    continue;
                }
                if rollback::is_futile(service, setback, outcome) {
                    problem = Problem::FailedUpdateWithoutRollback;
                }
            }
            let has_data = profiles
                .get(service)
                .is_some_and(|profile| withheld(risk(problem), profile, Situation::default()).is_some());
            fixes.extend(manual_fix(subject, service, problem, has_data));
        }
    }

    for (service, problems) in problems::of_data(&outcome.recording) {
        fixes.extend(
            problems
                .into_iter()
                .filter_map(|problem| manual_fix(RepairSubject::Data, &service, problem, true)),
        );
    }
    fixes
}

/// True if a service has a setback that lasts at the end of the run.
fn is_broken(service: &str, cases: &[Case]) -> bool {
    cases.iter().any(|case| {
        case.service == service && matches!(&case.harm, CaseHarm::Setback(setback) if setback.is_lasting)
    })
}

fn manual_fix(subject: RepairSubject, service: &str, problem: Problem, has_data: bool) -> Option<Remedy> {
    use Problem::{FailedUpdate, FailedUpdateWithoutRollback, QuorumGone, SwarmGone};
    let is_urgent = subject == RepairSubject::Data
        || matches!(
            problem,
            Problem::Obstacle(Obstacle::NoQuorum { .. })
                | QuorumGone
                | SwarmGone
                | FailedUpdate(_)
                | FailedUpdateWithoutRollback
        );
    let repair = repairs_for(problem).manual?;
    Some(Remedy::Manual(ManualFix { service: service.to_owned(), subject, repair, has_data, is_urgent }))
}

/// What the sentence for a problem could do to data, unless it has its careful form.
fn risk(problem: Problem) -> DataRisk {
    use AnomalyProblem::{FailedWork, UnfinishedWork, UnstartedWork};
    let runs_again = matches!(
        problem,
        Problem::FailedUpdate(_)
            | Problem::FailedUpdateWithoutRollback
            | Problem::Obstacle(Obstacle::StrandedJob { .. })
            | Problem::Anomaly(UnfinishedWork | UnstartedWork | FailedWork)
    );
    match (runs_again, problem == Problem::Drain) {
        (true, _) => DataRisk::Downgrade,
        (false, true) => DataRisk::Concurrency,
        (false, false) => DataRisk::Relocation,
    }
}
