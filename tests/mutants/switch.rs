//! The switch that turns on one planted defect. `run.py` adds this module to its copy of `sim-core`.
use std::sync::LazyLock;

static ACTIVE: LazyLock<String> = LazyLock::new(|| std::env::var("SWARM_SIM_MUTANT").unwrap_or_default());

/// True if the environment selects the defect with this name.
pub(crate) fn mutant(name: &str) -> bool {
    *ACTIVE == name
}
