//! The restart policy of a service, on which the length of a trial depends.
use sim_core::kernel::SimDuration;
use sim_core::model::spec::DEFAULT_RESTART_DELAY;
use sim_core::model::{RestartCondition, RestartPolicy, ServiceSpec, TaskSpec};

/// The restart policy of a task, with all defaults filled in.
#[must_use]
pub fn restart_policy(task: &TaskSpec) -> RestartPolicy {
    let policy = task
        .restart
        .unwrap_or(RestartPolicy { condition: RestartCondition::Any, ..RestartPolicy::default() });
    let delay = policy.delay.or(Some(DEFAULT_RESTART_DELAY));
    let window = policy.window.or(Some(SimDuration::ZERO));
    RestartPolicy { delay, window, ..policy }
}

/// How long the replacement of a task waits.
#[must_use]
pub fn restart_delay(spec: &ServiceSpec) -> SimDuration {
    restart_policy(&spec.task).delay.unwrap_or_default()
}
