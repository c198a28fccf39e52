//! Makes the further runs about the incidents of a run, in parallel and with progress: without their causes, and with each piece of advice.
use advice::remedies::Runner;
use advice::setbacks::{RepairResult, RepairTrial};
use advice::{self, Trial};
use reports::{LossCounts, Remedy};
use scenarios::Scenario;
use scenarios::runner::RunOutcome;

use crate::{parallel, progress};

/// The repairs for the obstacles of a run, and the changes that were tried against its lost requests.
pub(crate) fn remedies(scenario: &Scenario, outcome: &RunOutcome) -> Vec<Remedy> {
    advice::remedies::remedies(scenario, outcome, &mut OnAllCpus)
}

struct OnAllCpus;

impl Runner for OnAllCpus {
    fn repair(&mut self, repair: RepairTrial) -> Option<RepairResult> {
        let variant = |repair: &RepairTrial| format!("with {}", repair.trial.with);
        run_all(vec![repair], "runs that try a repair", variant, RepairTrial::run).pop()?
    }

    fn trials(
        &mut self,
        runs: Vec<(&Trial, usize)>,
        run: fn((&Trial, usize)) -> Option<LossCounts>,
    ) -> Vec<Option<LossCounts>> {
        let what = "runs that try changes against failed and late requests";
        run_all(runs, what, |(trial, _)| format!("with {}", trial.with), run)
    }
}

/// Adds the runs that check the causes of failed requests, outages and lost data. A scenario with controllers gets none.
pub(crate) fn check_causes(scenario: &Scenario, outcome: &mut RunOutcome) {
    if !scenario.controllers.is_empty() {
        return;
    }
    advice::causes::check_causes(scenario, outcome, |forks, finish| {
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
