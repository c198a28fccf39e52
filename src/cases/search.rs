//! The search among generated cases: new clusters from their seeds, and further steps where a guide has seen something new.
use rayon::iter::{IntoParallelIterator, ParallelIterator};
use scenarios::runner::paused::PausedRun;
use storms::around::{Budget, CaseObserver, Guide, StepKind, Tally};

use super::case::{Action, ClusterCase};
use super::check::{Check, Failed, Passed, attempt, judged, shrink_failure};
use super::space::GeneratedSpace;
use super::{CheckFailure, ClusterCases, CommandKind, Coverage, FaultKind, shrink};
use crate::Harness;

/// A case, and whether it branches off an earlier one.
type Tried = (ClusterCase, bool, Result<Passed, Failed>);

pub(super) fn check(
    limits: &ClusterCases,
    mut check: Check<'_>,
    budget: Budget,
) -> Result<Coverage, CheckFailure> {
    let (harness, space) = (check.harness, GeneratedSpace(limits));
    let hints = harness.hint_names();
    let (mut guide, mut tally) = (Guide::new(budget.seed, hints.len()), Tally::default());
    let mut seeds = (0..).map(|number| budget.seed.wrapping_add(number));
    let mut runs = 0;

    while runs < budget.runs && (runs == 0 || !budget.is_out_of_time()) {
        // New clusters keep coming, since a bug may need another one. Hints say that the user is after a situation.
        let size = Guide::<ClusterCase>::batch_size(runs);
        let mut branches = guide.next_cases(&space, if hints.is_empty() { size / 2 } else { size * 3 / 4 });
        let new_count = size - branches.iter().map(Vec::len).sum::<usize>();
        let left = budget.runs - runs;
        let new: Vec<u64> = seeds.by_ref().take(new_count.min(left)).collect();
        keep_first(&mut branches, left - new.len());

        let of_seeds = new.into_par_iter().map(|seed| {
            let case = limits.case(seed);
            let result = run_text(&case, harness);
            (case, false, result)
        });
        let of_guide = branches.into_par_iter().flat_map(|cases| run_branches(cases, harness));
        for (case, is_branch, result) in of_seeds.chain(of_guide).collect::<Vec<Tried>>() {
            runs += 1;
            let passed = match result {
                Ok(passed) => passed,
                Err(failed) => {
                    return Err(
                        counterexample(limits, harness, case, failed).repeated_by(budget.to_repeat(runs))
                    );
                }
            };
            guide.count(&passed.situations);
            guide.learn(&space, &case, is_branch, &passed.situations);
            tally.add(passed.exercise);
            check.count(passed.sightings);
        }
    }

    let kinds = wanted_kinds(limits);
    let untested = tally.unreached(&kinds, harness.has_policy());
    let fails_if_untested = limits.is_strict || tally.reaches_nothing(&kinds);
    let tried = format!("{runs} generated cases");
    let coverage =
        check.finish(tried, tally.exercised, guide.situations(&hints), untested, fails_if_untested);
    coverage.map_err(|failure| failure.repeated_by(budget.to_repeat(runs)))
}

/// Keeps the first `count` cases of some groups.
fn keep_first(groups: &mut Vec<Vec<ClusterCase>>, mut count: usize) {
    for group in groups.iter_mut() {
        group.truncate(count);
        count -= group.len();
    }
    groups.retain(|group| !group.is_empty());
}

/// The kinds of steps that have to occur.
fn wanted_kinds(limits: &ClusterCases) -> Vec<StepKind> {
    let mut kinds = StepKind::all(&limits.faults, &limits.commands);
    // By default, zones are lost only where there are some to lose.
    let can_lose_zones = limits.names_faults || limits.zones > 1 && !limits.spares_managers;
    kinds.retain(|kind| {
        *limits.steps.end() > 0 && (*kind != StepKind::Fault(FaultKind::ZoneOutage) || can_lose_zones)
    });
    kinds
}

fn counterexample(
    limits: &ClusterCases,
    harness: &Harness,
    case: ClusterCase,
    failed: Failed,
) -> CheckFailure {
    let simpler = |case: &ClusterCase| shrink::simplifications(case, limits);
    let run = |case: &mut ClusterCase| attempt(|| harness.trial(&case.scenario())).and_then(judged).map(drop);
    let (case, failed) = shrink_failure((case, failed), simpler, run);
    failed.in_file(&case.to_string(), harness)
}

fn run_text(case: &ClusterCase, harness: &Harness) -> Result<Passed, Failed> {
    let mut observer = CaseObserver::default().following(case.planned_steps());
    let trial = judged(attempt(|| harness.observed_trial(&case.scenario(), &mut observer))?)?;
    Ok(Passed::of(&trial, observer, None))
}

/// Runs cases that differ only in their last step, from forks of their common past. Unless a fork passes, the run of its text decides.
fn run_branches(cases: Vec<ClusterCase>, harness: &Harness) -> impl ParallelIterator<Item = Tried> {
    let forks = attempt(|| forks(&cases, harness)).ok().flatten().into_iter().flatten();
    let jobs: Vec<_> = cases.into_iter().zip(forks.chain(std::iter::repeat_with(|| None))).collect();
    jobs.into_par_iter().map(move |(case, fork)| {
        let passed = fork.and_then(|(run, mut observer)| {
            let trial = attempt(|| run.finish_trial(&mut observer)).and_then(judged).ok()?;
            Some(Passed::of(&trial, observer, None))
        });
        let result = passed.map_or_else(|| run_text(&case, harness), Ok);
        (case, true, result)
    })
}

/// For each case, its run just before its last step, if it can start from there. They all end with the longest one.
fn forks(cases: &[ClusterCase], harness: &Harness) -> Option<Vec<Option<(PausedRun, CaseObserver)>>> {
    let end = cases.iter().map(ClusterCase::end).max()?;
    let mut past = cases[0].clone();
    past.steps.pop();
    past.settle_time = past.settle_time + end.since(past.end());
    let mut run = PausedRun::new(&past.scenario(), Some(harness))?;
    let mut observer = CaseObserver::default().following(past.planned_steps());

    let mut forks = Vec::new();
    for case in cases {
        let (at, action) = case.timed_actions().last()?;
        // The past does not describe a new image.
        let can_fork = !matches!(action, Action::ServiceCommand { kind: CommandKind::NewImage, .. });
        let fork = can_fork.then(|| run.fork_with(case.added_entries(at, action), &mut observer));
        forks.push(fork.map(|fork| (fork, observer.following(case.planned_steps().pop()))));
    }
    Some(forks)
}
