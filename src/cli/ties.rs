//! Ties on the command line: the extra runs that show what they decided, and the setting in scenario texts.
use indicatif::ProgressBar;
use scenarios::edit;
use scenarios::ties::{TieCheck, TieEffects};
use sim_core::model::setup::Ties;

use crate::failure::CliError;
use crate::parallel;

/// What ties decided in a run. This thread does other work meanwhile.
pub(crate) fn effects_beside<R>(check: Option<TieCheck<'_>>, other: impl FnOnce() -> R) -> (TieEffects, R) {
    match check {
        None => (TieEffects::default(), other()),
        Some(check) if check.seeds().is_empty() => (check.effects(Vec::new()), other()),
        Some(check) => parallel::beside(|| run_draws(check), other),
    }
}

/// Runs the draws of a check in the current thread pool.
pub(crate) fn run_draws(check: TieCheck<'_>) -> TieEffects {
    let variant = |seed: &u64| format!("with `--seed {seed} --ties seeded`");
    let draws = parallel::further_runs(check.seeds().to_vec(), &ProgressBar::hidden(), variant, |seed| {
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
