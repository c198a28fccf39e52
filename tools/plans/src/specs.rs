//! Questions about the spec of a service.
use sim_core::model::{RestartCondition, ServiceMode, ServiceSpec};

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
