//! All advice for a run: the repairs of its obstacles, the changes against its lost requests, and what is withheld.
use reports::analysis::losses::is_advised;
use reports::analysis::run::is_long_run;
use reports::{LossCounts, Remedy, Run, ScenarioInfo};
use scenarios::Scenario;
use scenarios::profile::Profiles;
use scenarios::runner::RunOutcome;

use crate::safety::{DataRisk, Situation, withheld};
use crate::setbacks::{RepairResult, RepairTrial, find_repairs};
use crate::trial::{Trial, losses_of, search_after};

/// Makes the further runs, in parallel and with progress if it can.
pub trait Runner {
    /// Calls [`RepairTrial::run`].
    fn repair(&mut self, repair: RepairTrial) -> Option<RepairResult>;

    /// Calls `run` for each trial with its number of a run, and returns the results in their order.
    fn trials(
        &mut self,
        runs: Vec<(&Trial, usize)>,
        run: fn((&Trial, usize)) -> Option<LossCounts>,
    ) -> Vec<Option<LossCounts>>;
}

/// The advice for a run that has kept its facts. A scenario with controllers gets none, because each further run would run their
/// commands again from the start.
pub fn remedies(scenario: &Scenario, outcome: &RunOutcome, runner: &mut dyn Runner) -> Vec<Remedy> {
    if !scenario.controllers.is_empty() {
        return Vec::new();
    }
    let (mut remedies, spent) = find_repairs(scenario, outcome, &mut |repair| runner.repair(repair));
    remedies.extend(against_lost_requests(scenario, outcome, spent, runner));
    remedies.extend(withheld_tasks(scenario, outcome));
    remedies
}

/// Why a further task is not advised, for each service that was down or has lost requests.
fn withheld_tasks(scenario: &Scenario, outcome: &RunOutcome) -> Vec<Remedy> {
    let mut harmed = outcome.recording.impact();
    harmed.retain(|service| {
        !service.outages.is_empty() || service.sources.iter().any(|(_, requests)| requests.harmed() > 0)
    });
    if harmed.is_empty() {
        return Vec::new();
    }
    let profiles = Profiles::of_scenario(&scenario.setup, []);
    let mut remedies = Vec::new();
    for service in &harmed {
        let why = profiles
            .get(&service.name)
            .and_then(|profile| withheld(DataRisk::Concurrency, profile, Situation::default()));
        remedies.extend(why.map(|why| Remedy::withheld(&service.name, why)));
    }
    remedies
}

/// The changes that were tried, with the losses that remain. Empty if no request was lost, late or slow.
///
/// Behind a proxy, a change takes several runs, of which the worst counts. The first one rules out most changes, so only those
/// that would be advised get the others.
fn against_lost_requests(
    scenario: &Scenario,
    outcome: &RunOutcome,
    spent: usize,
    runner: &mut dyn Runner,
) -> Vec<Remedy> {
    if outcome.recording.tallies.is_empty() || is_long_run(&scenario.setup) {
        return Vec::new();
    }
    let first = losses_of(outcome);
    if first.harm(&first) == 0 {
        return Vec::new();
    }
    let mut measure = |runs: Vec<(&Trial, usize)>| {
        runner.trials(runs, |(trial, number)| Some(losses_of(&trial.run_number(number)?)))
    };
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
    loop {
        let remedies: Vec<Remedy> = tried.iter().map(|(remedy, _)| remedy.clone()).collect();
        let advised = tried.iter_mut().zip(is_advised(&run, &remedies));
        let due: Vec<Option<Trial>> =
            advised.map(|((_, trial), is_advised)| trial.take_if(|_| is_advised)).collect();
        if due.iter().all(Option::is_none) {
            return remedies;
        }
        let runs =
            due.iter().flatten().flat_map(|trial| (1..trial.run_count()).map(move |number| (trial, number)));
        let mut measured = measure(runs.collect()).into_iter();
        let completed = tried.into_iter().zip(due).filter_map(|((mut remedy, trial), due)| {
            let others: Vec<_> =
                measured.by_ref().take(due.as_ref().map_or(0, |due| due.run_count() - 1)).collect();
            if due.is_some_and(|due| due.helps_by_accident(&remedy.losses)) {
                return None;
            }
            remedy.losses =
                others.into_iter().try_fold(remedy.losses, |all, other| Some(all.or_else(other?)))?;
            Some((remedy, trial))
        });
        tried = completed.collect();
    }
}
