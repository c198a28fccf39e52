//! Tries the advice against failed requests, each change in a run of its own.
use std::panic::{AssertUnwindSafe, catch_unwind};

use rayon::iter::{IndexedParallelIterator, IntoParallelRefIterator, ParallelIterator};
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
        let measured = run_all(trials);
        let lost = measured.iter().map(|remedy| Some(remedy.as_ref()?.losses.total())).collect();
        remedies.extend(measured.into_iter().flatten());
        lost
    });
    remedies
}

/// Runs trials in parallel. Those that do not count are None.
fn run_all(trials: &[Trial]) -> Vec<Option<Remedy>> {
    if trials.is_empty() {
        return Vec::new();
    }
    let bar =
        progress::bar(trials.len() as u64, "{bar:40} {pos} of {len} changes tried against failed requests");
    let run = |trial: &Trial| {
        // If a change trips an assertion of the simulator, it is not advised.
        let outcome = catch_unwind(AssertUnwindSafe(|| trial.run())).ok().flatten();
        bar.inc(1);
        Some(Remedy {
            with: trial.with.clone(),
            with_service: trial.with_service(),
            service: trial.service.clone(),
            changes: trial.changes,
            losses: losses(&outcome?),
        })
    };
    parallel::run(None, &bar, || trials.par_iter().with_max_len(1).map(run).collect())
}

fn losses(outcome: &RunOutcome) -> LossCounts {
    LossCounts::of(&Run::new(&ScenarioInfo::default(), &outcome.recording, &outcome.simulation))
}
