//! Commands that read stack files evaluate the commands of health checks, and so do the scenarios that they write.
use scenarios::health_checks::{self, BY_COMMAND, SETTING};
use serde_json::Value;
use sim_core::model::{ServiceSpec, Setup};

use crate::words::Names;

/// Lets the commands of health checks decide when they pass.
pub fn evaluate_in(setup: &mut Setup) {
    setup.evaluates_checks = true;
}

/// Adds the setting that evaluates the commands of health checks to the `cluster` of a scenario.
pub fn evaluate_in_scenario(cluster: &mut Value) {
    cluster["settings"][SETTING] = BY_COMMAND.into();
}

/// The line of YAML below `cluster` with the setting that evaluates the commands of health checks.
pub(crate) fn settings_line() -> String {
    format!("  settings: {{ {SETTING}: {BY_COMMAND} }}\n")
}

/// Sentences about the checks of `specs` that are assumed to pass, or that ask a closed port.
pub fn notes<'a>(
    specs: impl IntoIterator<Item = &'a ServiceSpec>,
    names: Names<'_>,
    setup: &Setup,
) -> Vec<String> {
    health_checks::notes(specs.into_iter().map(|spec| (names.of(&spec.annotations.name), spec)), setup)
}
