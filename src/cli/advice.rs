//! The further runs about the incidents of a run: without their causes, and with each piece of advice. A scenario with controllers
//! gets none, because each would run their commands again from the start.
use reports::internal::{is_advised, is_long_run};
use reports::{LossCounts, Remedy, Run, ScenarioInfo};
use scenarios::Scenario;
use scenarios::advice::internal::{RepairTrial, find_repairs, search_after};
use scenarios::advice::{self, Trial};
use scenarios::internal::has_controllers;
use scenarios::runner::RunOutcome;
use sim_core::internal::Faults;

use crate::{parallel, progress};

/// The repairs for the obstacles of a run, and the changes that were tried against its lost requests.
pub(crate) fn remedies(scenario: &Scenario, outcome: &RunOutcome) -> Vec<Remedy> {
    if has_controllers(&scenario.setup) {
        return Vec::new();
    }
    let (mut remedies, spent) = find_repairs(scenario, outcome, &mut |repair| {
        let variant = |repair: &RepairTrial| format!("with {}", repair.trial.with);
        run_all(vec![repair], "runs that try a repair", variant, RepairTrial::run).pop()?
    });
    remedies.extend(against_lost_requests(scenario, outcome, spent));
    remedies
}

/// The changes that were tried, with the losses that remain. Empty if no request was lost, late or slow.
///
/// Behind a proxy, a change takes several runs, of which the worst counts. The first one rules out most changes, so only those
/// that would be advised get the others.
fn against_lost_requests(scenario: &Scenario, outcome: &RunOutcome, spent: usize) -> Vec<Remedy> {
    if outcome.recording.tallies.is_empty() || is_long_run(&scenario.setup) {
        return Vec::new();
    }
    let first = losses(outcome);
    if first.harm(&first) == 0 {
        return Vec::new();
    }
    // Each remedy, with its trial as long as runs of that are left.
    let mut tried: Vec<(Remedy, Option<Trial>)> = Vec::new();
    search_after(spent, scenario, outcome, |trials| {
        let measured = measure(trials.iter().map(|trial| (trial, 0)).collect());
        let lost = measured.iter().map(|losses| Some(losses.as_ref()?.harm(&first))).collect();
        let pairs = trials.iter().zip(measured);
        tried.extend(pairs.filter_map(|(trial, losses)| Some((trial.remedy(losses?), Some(trial.clone())))));
        lost
    });
    let info = ScenarioInfo::default();
    let run = Run::new(&info, &outcome.recording, &outcome.simulation);
    let mut timing = TimingCheck::of(scenario, outcome, &first);
    loop {
        let remedies: Vec<Remedy> = tried.iter().map(|(remedy, _)| remedy.clone()).collect();
        let advised = tried.iter_mut().zip(is_advised(&run, &remedies));
        let due: Vec<Option<Trial>> =
            advised.map(|((_, trial), is_advised)| trial.take_if(|_| is_advised)).collect();
        let runs =
            due.iter().flatten().flat_map(|trial| (1..trial.run_count()).map(move |number| (trial, number)));
        let measured = measure(runs.collect());
        if due.iter().all(Option::is_none) {
            return remedies;
        }
        let mut measured = measured.into_iter();
        let completed = tried.into_iter().zip(due).filter_map(|((mut remedy, trial), due)| {
            let others: Vec<_> =
                measured.by_ref().take(due.as_ref().map_or(0, |due| due.run_count() - 1)).collect();
            if due.is_some_and(|due| timing.rejects(&due, &remedy)) {
                return None;
            }
            remedy.losses =
                others.into_iter().try_fold(remedy.losses, |all, other| Some(all.or_else(other?)))?;
            Some((remedy, trial))
        });
        tried = completed.collect();
    }
}

/// Finds advice against lost requests that only helps because of the moment at which a fault strikes.
struct TimingCheck<'a> {
    scenario: &'a Scenario,
    first: &'a LossCounts,
    has_faults: bool,
    /// The harm without any change if the faults come a little later, once that run is made.
    unchanged: Option<Option<u64>>,
}

impl<'a> TimingCheck<'a> {
    fn of(scenario: &'a Scenario, outcome: &RunOutcome, first: &'a LossCounts) -> Self {
        TimingCheck {
            scenario,
            first,
            has_faults: !outcome.recording.census.faults().all().is_empty(),
            unchanged: None,
        }
    }

    /// True if a change that halves the harm of the run saves nothing with later faults. A smaller saving would be lost in the
    /// differences between the two timings.
    fn rejects(&mut self, trial: &Trial, remedy: &Remedy) -> bool {
        let first = self.first;
        if !self.has_faults || remedy.losses.harm(first) * 2 > first.harm(first) {
            return false;
        }
        let harm = |trial: &Trial| {
            let variant = |trial: &&Trial| format!("with {}", trial.with);
            let run = |trial: &Trial| trial.run_with_other_timing().map(|outcome| losses(&outcome));
            run_all(vec![trial], "runs with later faults", variant, run)
                .pop()?
                .map(|losses| losses.harm(first))
        };
        let unchanged = *self.unchanged.get_or_insert_with(|| harm(&trial.unchanged(self.scenario)));
        unchanged
            .is_some_and(|unchanged| unchanged > 0 && harm(trial).is_none_or(|changed| changed >= unchanged))
    }
}

/// The losses in runs of trials, by their numbers. None for those that do not count.
fn measure(runs: Vec<(&Trial, usize)>) -> Vec<Option<LossCounts>> {
    run_all(
        runs,
        "runs that try changes against failed and late requests",
        |(trial, _)| format!("with {}", trial.with),
        |(trial, number)| Some(losses(&trial.run_number(number)?)),
    )
}

/// Adds the runs that check the causes of failed requests, outages and lost data.
pub(crate) fn check_causes(scenario: &Scenario, outcome: &mut RunOutcome) {
    if has_controllers(&scenario.setup) {
        return;
    }
    advice::internal::check_causes(scenario, outcome, |forks, finish| {
        run_all(forks, "runs that check causes", |_| "without a command or fault".to_owned(), finish)
            .into_iter()
            .flatten()
            .collect()
    });
}

/// Makes further runs with one thread per CPU.
fn run_all<T: Send, R: Send>(
    all: Vec<T>,
    what: &str,
    variant: fn(&T) -> String,
    run: fn(T) -> Option<R>,
) -> Vec<Option<R>> {
    if all.is_empty() {
        return Vec::new();
    }
    let bar = progress::bar(all.len() as u64, &format!("{{bar:40}} {{pos}} of {{len}} {what}"));
    parallel::run(None, &bar, || parallel::further_runs(all, &bar, variant, run))
}

fn losses(outcome: &RunOutcome) -> LossCounts {
    LossCounts::of(&Run::new(&ScenarioInfo::default(), &outcome.recording, &outcome.simulation))
}
