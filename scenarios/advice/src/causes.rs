//! Checks the causes of failed requests, outages and lost data by runs without them.
use std::collections::BTreeSet;

use reports::internal::wanted_experiments;
use scenarios_core::Scenario;
use scenarios_core::internal::{Fork, work};
use scenarios_core::runner::RunOutcome;
use sim_core::internal::Counterfactual;

use super::search::budget;

/// Adds to a run, which must have kept its facts, the further runs that its reports need to check its causes. They take at most half
/// of the budget, and [`search`](super::search()) gets the rest. `run` makes some, and leaves out those that do not count.
pub fn check_causes(
    scenario: &Scenario,
    outcome: &mut RunOutcome,
    mut run: impl FnMut(Vec<Fork>) -> Vec<Counterfactual>,
) {
    let (budget, mut tried) = (budget(work(&outcome.simulation)).div_ceil(2), BTreeSet::new());
    let mut made = Vec::new();
    loop {
        Counterfactual::add(made, &mut outcome.recording);
        let mut wanted = wanted_experiments(&outcome.recording);
        wanted.retain(|without| tried.len() < budget && tried.insert(without.clone()));
        if wanted.is_empty() {
            return;
        }
        made = run(Fork::all(wanted, scenario, outcome));
    }
}
