//! The search around a scenario with a harness. It ends at the first case that fails.
use rayon::iter::{IntoParallelIterator, ParallelIterator};
use scenarios::Location;
use scenarios::cluster::Trial;
use scenarios::runner::{NoRunObserver, RunObserver};
use storms::around::{
    Base, Budget, Case, CaseFork, CaseObserver, ControllerOutcome, CrashPoints, Forks, Outcome, Reference,
    Window, coverage, expectation_lines, is_vacuous, search, simpler, untested,
};

use super::check::{Check, Failed, Passed, attempt, judged, shrink_failure};
use super::{CheckFailure, Coverage};
use crate::{Harness, RunFailure};

/// So many cases run before the search looks whether one has failed. It is fixed, so that no result depends on the number of threads.
const BATCH: usize = 64;

pub(super) fn check(
    base: &Base,
    harness: &Harness,
    budget: Budget,
    is_strict: bool,
) -> Result<Coverage, CheckFailure> {
    let runner = Runner { base, harness };
    let mut check = Check::new(harness, !base.read(&base.text(&Case::default())).expectations.is_empty())?;
    let reference = runner.reference(&mut check)?;
    let mut has_fault = reference.singles(base).any(|case| case.has_fault());

    let mut first_failure = None;
    let mut passed_singles = Vec::new();
    let report = search(base, &reference, 1, &harness.hint_names(), budget, &mut |cases| {
        let mut outcomes = Vec::new();
        for batch in cases.chunks(BATCH) {
            if first_failure.is_some() {
                break;
            }
            for (case, result) in runner.run_all(batch.to_vec()) {
                has_fault |= case.has_fault();
                match result {
                    _ if first_failure.is_some() => {}
                    Ok(passed) => {
                        passed_singles.extend(Some(case.clone()).filter(|case| case.step_count() == 1));
                        outcomes.push(outcome(case, passed, &mut check));
                    }
                    Err(failed) => first_failure = Some((case, failed)),
                }
            }
        }
        outcomes
    });

    let result = match first_failure {
        Some(first) => Err(runner.reduce(first, &passed_singles, budget.runs / 2)),
        None if !report.has_tried_anything() => {
            Err(RunFailure::NothingToCheck("the bounds leave no fault or command to try".to_owned()).into())
        }
        None if !base.bounds.faults.is_empty() && !has_fault => {
            Err(Check::without_faults(&base.bounds.faults))
        }
        None => {
            let untested = untested(base, &report, harness.has_policy());
            let fails_if_untested = is_strict || is_vacuous(base, &report, &untested);
            check.finish(
                coverage(&report),
                report.tally.exercised,
                report.situations,
                untested,
                fails_if_untested,
            )
        }
    };
    result.map_err(|failure| failure.repeated_by(report.to_repeat))
}

/// Counts a case that has passed, and returns what the search takes from it.
fn outcome(case: Case, Passed { sightings, exercise, situations }: Passed, check: &mut Check<'_>) -> Outcome {
    check.count(sightings);
    Outcome { case, broken: Vec::new(), situations, exercise, controllers: ControllerOutcome::default() }
}

/// The case with all the time that services get to recover, if they are expected to.
pub(super) fn with_recovery_time(base: &Base, case: Case) -> Case {
    (0..base.survival.len()).find_map(|need| base.with_long_timeout(&case, need)).unwrap_or(case)
}

/// Runs the cases of a scenario with a harness.
struct Runner<'a> {
    base: &'a Base,
    harness: &'a Harness,
}

impl Runner<'_> {
    /// Runs the scenario without added steps.
    fn reference(&self, check: &mut Check<'_>) -> Result<Reference, CheckFailure> {
        let mut observer = self.base.reference_observer();
        let mut case = Case::default();
        let trial = match self.run_text(&mut case, &mut observer) {
            Ok(trial) => trial,
            Err(failed) => return Err(self.reduce((case, failed), &[], 0)),
        };
        let outcome = outcome(case, Passed::of(&trial, observer.case, Some(self.base)), check);
        Ok(Reference {
            outcome,
            moments: observer.moments,
            points: CrashPoints::new(self.base, observer.changes),
        })
    }

    /// The results of some cases, in their order. One thread makes all forks of a group, so they do not depend on the number of threads.
    fn run_all(&self, cases: Vec<Case>) -> Vec<(Case, Result<Passed, Failed>)> {
        let jobs = Forks::groups(self.base, cases).into_par_iter().flat_map(|group| {
            let mut forks = Forks::new(self.base, Some(self.harness));
            let forked =
                |(index, case): (usize, Case)| (index, attempt(|| forks.fork(&case)).ok().flatten(), case);
            group.into_iter().map(forked).collect::<Vec<_>>()
        });
        let mut results: Vec<_> =
            jobs.map(|(index, fork, mut case)| (index, self.run(&mut case, fork), case)).collect();
        results.sort_by_key(|(index, ..)| *index);
        results.into_iter().map(|(_, result, case)| (case, result)).collect()
    }

    /// Unless the fork of a case passes, the run of its text decides.
    fn run(&self, case: &mut Case, fork: Option<CaseFork>) -> Result<Passed, Failed> {
        if let Some(CaseFork { run, mut observer }) = fork {
            let lines = expectation_lines(run.scenario());
            if let Ok(trial) = self.judge(|| run.finish_trial(&mut observer)) {
                return Ok(self.passed(&trial, observer, &lines));
            }
        }
        let mut observer = case.observer(self.base);
        let trial = self.run_text(case, &mut observer)?;
        let lines: Vec<Location> = trial.judgements.iter().map(|judgement| judgement.at.clone()).collect();
        Ok(self.passed(&trial, observer, &lines))
    }

    fn passed(&self, trial: &Trial, observer: CaseObserver, expectation_lines: &[Location]) -> Passed {
        let mut passed = Passed::of(trial, observer, Some(self.base));
        passed.exercise.end = passed.exercise.end.with_untested(trial.cluster.untested(), expectation_lines);
        passed
    }

    /// Makes a run, in which the goals among the expectations do not fail.
    fn judge(&self, run: impl FnOnce() -> Trial) -> Result<Trial, Failed> {
        let mut trial = attempt(run)?;
        if let Some(RunFailure::Expectations(_)) = trial.failure {
            let binding =
                trial.judgements.iter().enumerate().filter(|(index, _)| self.base.has_to_hold(*index));
            trial.failure = RunFailure::of_expectations(binding.map(|(_, judgement)| judgement));
        }
        judged(trial)
    }

    /// If a service has not recovered, the case gets much more time, and runs again.
    fn run_text(&self, case: &mut Case, observer: &mut dyn RunObserver) -> Result<Trial, Failed> {
        let Runner { base, harness } = self;
        let scenario = base.read(&base.text(case));
        let result = self.judge(|| harness.observed_trial(&scenario, observer));
        let Err(Failed { failure: RunFailure::Expectations(failed), .. }) = &result else { return result };
        let is_broken =
            |index: &usize| failed.iter().any(|unmet| unmet.at == scenario.expectations[*index].at);
        let mut broken = (0..scenario.expectations.len()).filter(is_broken);
        let Some(longer) = broken.find_map(|index| base.with_long_timeout(case, index)) else {
            return result;
        };
        *case = longer;
        self.judge(|| harness.trial(&base.read(&base.text(case))))
    }

    /// Reduces a failing case to the fewest steps, and finds the window of a single step with at most so many `runs`.
    fn reduce(&self, first: (Case, Failed), passed: &[Case], runs: usize) -> CheckFailure {
        let base = self.base;
        let run = |case: &mut Case| self.run_text(case, &mut NoRunObserver).map(drop);
        let (case, failed) = shrink_failure(first, |case| simpler(base, case), run);
        let mut does_harm = |mut moved: Case| match run(&mut moved) {
            Ok(()) => Some(false),
            Err(other) => other.is_like(&failed.failure).then_some(true),
        };
        let known = passed.iter().map(|case| (case, Some(false)));
        let window = if case.is_aimed_single() {
            Window::measure(base, &case, known, runs, &mut does_harm)
        } else {
            None
        };

        // After another failure, nobody has looked whether the services recover in less time.
        let is_of_expectations = matches!(failed.failure, RunFailure::Expectations(_));
        let case = if is_of_expectations { case } else { with_recovery_time(base, case) };
        let mut failure = failed.in_file(&base.counterexample(&case), self.harness);
        failure.window = window.filter(|_| failure.scenario.is_some()).map(Box::new);
        failure
    }
}
