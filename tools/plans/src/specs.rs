//! Questions about the spec of a service.
use sim_core::model::command::ServiceCreate;
use sim_core::model::{RestartCondition, ServiceMode, ServiceSpec, Setup, UpdateOrder};

/// The services that a cluster has from the start.
pub(crate) fn existing(setup: &Setup) -> impl Iterator<Item = &ServiceCreate> + Clone {
    setup.initial.existing.services.iter().map(|service| &service.create)
}

/// True if an update starts each new task before it stops the old one.
pub(crate) fn starts_first(spec: &ServiceSpec) -> bool {
    spec.update.unwrap_or_default().order == UpdateOrder::StartFirst
}

/// The number of tasks that a service wants; none if that depends on the nodes.
pub(crate) fn replicas(spec: &ServiceSpec) -> Option<u64> {
    match spec.mode {
        ServiceMode::Replicated { replicas } => Some(replicas),
        ServiceMode::Global | ServiceMode::GlobalJob | ServiceMode::ReplicatedJob { .. } => None,
    }
}

/// True for a job, and for a service without a port whose tasks are never restarted.
pub(crate) fn runs_once(spec: &ServiceSpec) -> bool {
    let has_port = spec.endpoint.iter().any(|endpoint| !endpoint.ports.is_empty());
    spec.mode.is_job()
        || !has_port && spec.task.restart.is_some_and(|policy| policy.condition == RestartCondition::None)
}
