//! Ties on the command line: the extra runs that show what they decided, and the setting in scenario texts.
use std::panic::{AssertUnwindSafe, catch_unwind};

use indicatif::ProgressBar;
use rayon::iter::{IndexedParallelIterator, IntoParallelRefIterator, ParallelIterator};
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
    let draw = |tie_seed: &u64| {
        catch_unwind(AssertUnwindSafe(|| check.draw(*tie_seed))).unwrap_or_else(|_| {
            crate::output::print_remark(&format!(
                "warning: with `--ties seeded --set settings.tie_seed={tie_seed}`, this run hits a defect of the simulator, \
                 so that outcome is not compared; please report it"
            ));
            None
        })
    };
    let draws: Vec<_> = check.tie_seeds().par_iter().with_max_len(1).map(draw).collect();
    check.effects(draws.into_iter().flatten().collect())
}

/// The text of a scenario with a rule for ties. `label` names it in the error.
pub(crate) fn written_into(text: &str, label: &str, ties: Ties) -> Result<String, CliError> {
    edit::with_ties(text, ties).ok_or_else(|| {
        let help = format!("write `ties: {}` under `cluster.settings` yourself", edit::ties_name(ties));
        CliError::refused(format!("cannot add the setting `ties` to {label}"), help)
    })
}
