//! Ties on the command line: the extra runs that show what they decided, and the setting in scenario texts.
use indicatif::ProgressBar;
use scenarios::edit;
use scenarios::ties::{TieCheck, TieEffects};
use sim_core::model::setup::Ties;

use crate::failure::CliError;
use crate::parallel;

/// The number of draws after which the others may be left out. It is fixed, so that no answer depends on the number of CPUs.
const FIRST_DRAWS: usize = 4;

/// What is read of the effects of ties.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Wanted {
    /// The line that names one difference.
    Line,
    /// All differences, as JSON lists them.
    All,
}

/// What ties decided in a run. This thread does other work meanwhile.
pub(crate) fn effects_beside<R>(
    check: Option<TieCheck<'_>>,
    wanted: Wanted,
    other: impl FnOnce() -> R,
) -> (TieEffects, R) {
    match check {
        None => (TieEffects::default(), other()),
        Some(check) if check.tie_seeds().is_empty() => (check.effects(Vec::new()), other()),
        Some(check) => parallel::beside(|| run_draws(check, wanted), other),
    }
}

/// Runs the draws of a check in the current thread pool.
pub(crate) fn run_draws(check: TieCheck<'_>, wanted: Wanted) -> TieEffects {
    let variant = |tie_seed: &u64| format!("with `--ties seeded --set settings.tie_seed={tie_seed}`");
    let run = |seeds: &[u64]| {
        let draws =
            parallel::further_runs(seeds.to_vec(), &ProgressBar::hidden(), variant, |seed| check.draw(seed));
        draws.into_iter().flatten().collect::<Vec<_>>()
    };
    let seeds = check.tie_seeds();
    let (first, others) =
        seeds.split_at(if wanted == Wanted::Line { FIRST_DRAWS.min(seeds.len()) } else { 0 });
    let mut draws = run(first);
    if !check.is_shown_by(&draws) {
        draws.extend(run(others));
    }
    check.effects(draws)
}

/// The text of a scenario with a rule for ties. `label` names it in the error.
pub(crate) fn written_into(text: &str, label: &str, ties: Ties) -> Result<String, CliError> {
    edit::with_ties(text, ties).ok_or_else(|| {
        let help = format!("write `ties: {}` under `cluster.settings` yourself", edit::ties_name(ties));
        CliError::refused(format!("cannot add the setting `ties` to {label}"), help)
    })
}
