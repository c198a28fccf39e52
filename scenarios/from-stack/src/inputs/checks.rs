//! What is assumed about the health checks of a stack.
use scenarios::health_checks;
use sim_core::model::{ServiceSpec, Setup};

use crate::words::Names;

/// Sentences about the checks of `specs` that are assumed to pass, or that ask a closed port.
pub fn notes<'a>(
    specs: impl IntoIterator<Item = &'a ServiceSpec>,
    names: Names<'_>,
    setup: &Setup,
) -> Vec<String> {
    health_checks::notes(specs.into_iter().map(|spec| (names.of(&spec.annotations.name), spec)), setup)
}
