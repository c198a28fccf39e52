//! Applies the settings of Kubernetes that Swarm has no counterpart for.
use std::sync::Arc;

use kubernetes::setup::Workload;
pub use sim_core::model::setup::kubernetes::Settings;

/// Overrides in a workload what is set.
pub(crate) fn apply_settings(settings: Settings, workload: &mut Workload) {
    workload.min_ready = settings.min_ready.unwrap_or(workload.min_ready);
    workload.budget = settings.budget.or(workload.budget);

    let template = Arc::make_mut(&mut workload.template);
    template.toleration = settings.toleration.unwrap_or(template.toleration);
    template.pre_stop = settings.pre_stop.unwrap_or(template.pre_stop);
}
