//! Ties on the command line: the extra runs that show what they decided, and the setting in scenario texts.
use indicatif::ProgressBar;
use scenarios::runner::RunOutcome;
use scenarios::ties::{Scope, TieCheck, TieEffects};
use scenarios::{Scenario, edit};
use sim_core::model::setup::Ties;

use crate::failure::CliError;
use crate::parallel;

/// What ties decided in a run, found with one thread per CPU.
pub(crate) fn effects(scenario: &Scenario, outcome: &RunOutcome, scope: Scope) -> TieEffects {
    let check = TieCheck::new(scenario, outcome, scope);
    if check.tie_seeds().is_empty() {
        return check.effects(Vec::new());
    }
    parallel::run(None, &ProgressBar::hidden(), || run_draws(check))
}

/// Runs the draws of a check in the current thread pool.
pub(crate) fn run_draws(check: TieCheck<'_>) -> TieEffects {
    let variant = |tie_seed: &u64| format!("with `--ties seeded --set settings.tie_seed={tie_seed}`");
    let draws = parallel::further_runs(check.tie_seeds().to_vec(), &ProgressBar::hidden(), variant, |seed| {
        check.draw(seed)
    });
    check.effects(draws.into_iter().flatten().collect())
}

/// The text of a scenario with a rule for ties. `label` names it in the error.
pub(crate) fn written_into(text: &str, label: &str, ties: Ties) -> Result<String, CliError> {
    edit::with_ties(text, ties).ok_or_else(|| {
        let help = format!("write `ties: {}` under `cluster.settings` yourself", edit::ties_name(ties));
        CliError::refused(format!("cannot add the setting `ties` to {label}"), help)
    })
}
