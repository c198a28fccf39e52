//! Makes the further runs about the incidents of a run, in parallel and with progress: without their causes, and with each piece of advice.
use advice::TrialRun;
use reports::Remedy;
use scenarios::Scenario;
use scenarios::runner::RunOutcome;

use crate::{parallel, progress};

/// The fixes for the findings of a run.
pub(crate) fn remedies(scenario: &Scenario, outcome: &RunOutcome) -> Vec<Remedy> {
    let variant = |run: &TrialRun<'_>| {
        run.with.map_or_else(|| "with another seed".to_owned(), |with| format!("with {with}"))
    };
    advice::remedies::remedies(scenario, outcome, &mut |runs| {
        run_all(runs, "runs that try fixes", variant, TrialRun::run)
    })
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
