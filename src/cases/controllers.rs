//! The search around a scenario for a harness whose controllers are processes.
use rayon::iter::{IntoParallelIterator, ParallelIterator};
use storms::around::{
    Base, Budget, Case, ControllerOutcome, Ending, Exercise, Outcome, coverage, search_controllers,
};

use super::check::{Check, Failed, Sightings, attempt, judged};
use super::{CheckFailure, Coverage};
use crate::{Harness, RunFailure};

pub(super) fn check(
    base: &Base,
    harness: &Harness,
    budget: Budget,
    is_strict: bool,
) -> Result<Coverage, CheckFailure> {
    let expectations = base.read(&base.text(&Case::default())).expectations.len();
    let mut check = Check::new(harness, expectations > 0)?;
    // The first failure of each case. One that does not repeat itself may pass the next time.
    let mut failures: Vec<(Case, Failed)> = Vec::new();
    let mut run = |cases: Vec<Case>| {
        let results: Vec<_> = cases.into_par_iter().map(|case| run_case(base, harness, case)).collect();
        let mut outcomes = Vec::new();
        for (outcome, sightings, failed) in results {
            sightings.into_iter().for_each(|sightings| check.count(sightings));
            failures.extend(failed.map(|failed| (outcome.case.clone(), failed)));
            outcomes.push(outcome);
        }
        outcomes
    };
    let reference = run(vec![Case::default()]).remove(0);
    // All claims together are one more property.
    let properties = expectations + usize::from(harness.checks_anything());
    let report = search_controllers(base, reference, properties, budget, &mut run);
    let controllers = report.controllers.clone().unwrap_or_default();
    let decisive = match (controllers.defect, report.found.first()) {
        (Some((case, _)), _) => Some(case),
        (None, Some(found)) => Some(found.case.clone()),
        (None, None) => (!report.broken_anyway.is_empty()).then(Case::default),
    };
    if let Some((case, mut failed)) = failures.into_iter().find(|(case, _)| Some(case) == decisive.as_ref()) {
        if let (RunFailure::Expectations(unmet), Some(found)) = (&mut failed.failure, report.found.first()) {
            let expectations = base.read(&base.text(&case)).expectations;
            unmet
                .retain(|judgement| found.broken.iter().any(|index| expectations[*index].at == judgement.at));
        }
        let mut failure = failed.in_file(&base.text(&case), harness);
        let faults = base.words(&case).into_iter().map(|fault| format!("The fault: {fault}\n"));
        let caveats = controllers.untested.iter().map(|entry| format!("Not tested: {entry}\n"));
        failure.remarks = faults.chain([failure.remarks]).chain(caveats).collect();
        return Err(failure.repeated_by(report.to_repeat));
    }
    if !report.has_tried_anything() {
        let reason = "the controllers get no time to recover from a fault: expect something two ticks later";
        return Err(RunFailure::NothingToCheck(reason.to_owned()).into());
    }
    let fails_if_untested = is_strict || controllers.untested.iter().any(|entry| base.has_no_effect(entry));
    check.finish(
        coverage(&report),
        report.tally.exercised,
        report.situations,
        controllers.untested,
        fails_if_untested,
    )
}

/// The outcome of a case, in which the claims and all other failures count as the property after the expectations.
fn run_case(base: &Base, harness: &Harness, case: Case) -> (Outcome, Option<Sightings>, Option<Failed>) {
    let scenario = base.read(&base.text(&case));
    let mut steps = case.observer(base).steps;
    let trial = attempt(|| harness.observed_trial(&scenario, &mut steps));
    let (mut controllers, mut end, mut sightings) = Default::default();
    if let Ok(trial) = &trial {
        let (facts, hash) = (trial.cluster.facts(), trial.cluster.simulation().trace_hash());
        controllers =
            ControllerOutcome::new(trial.cluster.controller_logs().to_vec(), &scenario.setup, facts, hash);
        end = Ending::of(trial.cluster.objects());
        sightings = Some(Sightings::of(trial));
    }

    let failed = trial.and_then(judged).err();
    let expectations = &scenario.expectations;
    let broken = match failed.as_ref().map(|failed| &failed.failure) {
        None => Vec::new(),
        Some(RunFailure::Expectations(unmet)) => {
            let is_unmet =
                |index: &usize| unmet.iter().any(|judgement| judgement.at == expectations[*index].at);
            (0..expectations.len()).filter(is_unmet).collect()
        }
        Some(_) => vec![expectations.len()],
    };
    let exercise = Exercise { steps, end };
    (Outcome { case, broken, situations: Vec::new(), exercise, controllers }, sightings, failed)
}
