//! The commands.
pub(crate) mod audit;
mod capacity;
pub(crate) mod compare;
pub(crate) mod completions;
pub(crate) mod conform;
pub(crate) mod ctl;
pub(crate) mod doctor;
pub(crate) mod dump;
pub(crate) mod fix;
pub(crate) mod import;
pub(crate) mod learn;
pub(crate) mod list;
pub(crate) mod man;
pub(crate) mod new;
pub(crate) mod open;
pub(crate) mod plan;
pub(crate) mod run;
mod scenario_folder;
pub(crate) mod schema;
pub(crate) mod serve;
pub(crate) mod shell;
pub(crate) mod size;
pub(crate) mod storm;
pub(crate) mod survive;
pub(crate) mod sweep;
pub(crate) mod test;
pub(crate) mod why;

use scenarios::kubernetes::End;
use scenarios::reporting::{describe, expectations};
use scenarios::{Scenario, ScenarioOptions, limits};
use sim_core::kernel::SimTime;

use crate::arguments::{AlsoArgument, ClusterArguments, Selection};
use crate::controllers::Programs;
use crate::failure::{CliError, catch_bug};
use crate::source::{Input, ScenarioSource, StackOptions};

/// Runs a scenario. A failed assertion in the simulator becomes an error instead of a panic.
fn simulate<R>(scenario: &Scenario, label: &str, run: impl FnOnce() -> R) -> Result<R, CliError> {
    catch_bug(&format!("the scenario {label} and the seed {}", scenario.seed), run)
}

/// Rejects a run that is too long for `--check`, which keeps a state hash for every virtual second.
fn check_duration(scenario: &Scenario) -> Result<(), CliError> {
    const NANOS_PER_DAY: u64 = 86_400_000_000_000;
    if scenario.setup.fast_forward.is_none() {
        limits::CHECKED_DAYS.check(scenario.setup.until.as_nanos().div_ceil(NANOS_PER_DAY))?;
    }
    Ok(())
}

/// When a comparison with Kubernetes ends: `--until` has the last word.
fn end_of_comparison(selection: &Selection) -> End {
    if selection.until.is_some() { End::AsPlanned } else { End::WhenSettled }
}

/// What both systems get instead of the first deployment of a stack: also an update, and the loss of a node. Refuses a long run.
fn stack_for_both(
    source: &ScenarioSource,
    scenario: &Scenario,
    until: Option<SimTime>,
) -> Result<Option<Scenario>, CliError> {
    if reports::analysis::run::is_long_run(&scenario.setup) {
        let problem = "a long run cannot be compared with Kubernetes, whose model has no fast-forward";
        return Err(CliError::refused(
            problem,
            "write one of its faults into the timeline, without `failures`",
        ));
    }
    let extend = || {
        let mut extended = scenarios::kubernetes::stack::with_update_and_loss(scenario);
        extended.setup.until = until.unwrap_or(extended.setup.until);
        extended
    };
    source.is_stack.then(|| simulate(scenario, &source.label, extend)).transpose()
}

/// Reads the scenario or stack of a command. `file` is its argument. The model of Kubernetes has no proxies.
fn load(
    file: Option<&str>,
    selection: &Selection,
    also: &AlsoArgument,
) -> Result<(Input, ScenarioSource, Scenario), CliError> {
    let input = Input::load(file, selection.stack, &selection.stacks)?;
    let mut options = scenario_options(selection)?;
    // A sweep prints what it has varied with `--set`.
    let nodes = take_cluster_values(&input, selection.stacks.nodes, &mut options.sets)?;
    let failures = selection.failures.rates()?;
    let adds_proxies = !also.has_kubernetes();
    let source = input.to_scenario(&StackOptions {
        nodes: Some(nodes),
        failures,
        adds_proxies,
        ..StackOptions::default()
    })?;
    let programs = Programs::of(&selection.controllers)?;
    let source = source.with_programs(&programs);
    let scenario = source.parse(&options)?;
    programs.check_used([&scenario])?;
    if also.has_kubernetes() && !scenario.controllers.is_empty() {
        let problem =
            "a scenario with controllers cannot be compared with Kubernetes, whose model has no Docker API";
        return Err(CliError::refused(problem, "leave out `--also`"));
    }
    Ok((input, source, scenario))
}

/// The flags for the cluster of a stack, with the `values` that name them. These are removed. For a scenario, all values
/// are parameters.
fn take_cluster_values(
    input: &Input,
    nodes: ClusterArguments,
    values: &mut Vec<(String, String)>,
) -> Result<ClusterArguments, CliError> {
    if !input.is_stack() {
        return Ok(nodes);
    }
    let nodes = with_values(nodes, values)?;
    values.retain(|(name, _)| !ClusterArguments::NAMES.contains(&name.as_str()));
    Ok(nodes)
}

/// The flags for the cluster, with the values that `--set` or `--vary` gives for them.
fn with_values(nodes: ClusterArguments, values: &[(String, String)]) -> Result<ClusterArguments, CliError> {
    let help = "give each of managers, workers, cpus and memory once, such as workers=3 or memory=8g";
    nodes.with(values).map_err(|problem| CliError::refused(problem, help))
}

/// What the flags change in a scenario.
fn scenario_options(selection: &Selection) -> Result<ScenarioOptions, CliError> {
    let Selection { seed, until, sets, ties, .. } = selection;
    let mut sets = sets.clone();
    if let Some((name, rule)) = ties.setting() {
        if let Some((_, other)) =
            sets.iter().find(|(other_name, other)| *other_name == name && *other != rule)
        {
            let problem = format!("`--ties {rule}` contradicts `--set {name}={other}`");
            return Err(CliError::refused(problem, "leave one of them out"));
        }
        sets.push((name, rule));
    }
    Ok(ScenarioOptions { seed: *seed, sets, until: *until })
}
