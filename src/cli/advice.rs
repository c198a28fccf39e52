//! The further runs about failed requests: without their causes, and with each piece of advice.
use reports::{LossCounts, Remedy, Run, ScenarioInfo};
use scenarios::Scenario;
use scenarios::advice::{self, Trial};
use scenarios::runner::RunOutcome;

use crate::{parallel, progress};

/// The changes that were tried, with the losses that remain. Empty if the run lost no requests.
pub(crate) fn remedies(scenario: &Scenario, outcome: &RunOutcome) -> Vec<Remedy> {
    let mut remedies = Vec::new();
    let has_failures = outcome.recording.tallies.iter().any(|tally| tally.total().failed() > 0);
    if !has_failures || losses(outcome).is_empty() {
        return remedies;
    }
    advice::search(scenario, outcome, |trials| {
        let measured = run_all(
            trials.iter().collect(),
            "changes tried against failed requests",
            |trial| format!("with {}", trial.with),
            remedy,
        );
        let lost = measured.iter().map(|remedy| Some(remedy.as_ref()?.losses.total())).collect();
        remedies.extend(measured.into_iter().flatten());
        lost
    });
    remedies
}

/// Adds the runs that check the causes of failed requests, outages and lost data.
pub(crate) fn check_causes(scenario: &Scenario, outcome: &mut RunOutcome) {
    advice::internal::check_causes(scenario, outcome, |forks, finish| {
        run_all(forks, "runs that check causes", |_| "without a command or fault".to_owned(), finish)
            .into_iter()
            .flatten()
            .collect()
    });
}

fn remedy(trial: &Trial) -> Option<Remedy> {
    Some(Remedy {
        with: trial.with.clone(),
        with_service: trial.with_service(),
        service: trial.service.clone(),
        changes: trial.changes,
        losses: trial.runs()?.iter().map(losses).reduce(LossCounts::or_else)?,
    })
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
