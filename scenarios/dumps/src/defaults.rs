//! The defaults that a manager fills in when it shows a service, and that its tasks lack.
use docker_api as api;
use sim_core::model::spec::DEFAULT_RESTART_DELAY;

/// What a task runs, without what a manager fills in when it shows a service.
pub(crate) fn task_without_defaults(task: &api::TaskSpec) -> api::TaskSpec {
    let mut spec = api::ServiceSpec { task_template: task.clone(), ..api::ServiceSpec::default() };
    without_defaults(&mut spec);
    if let Some(policy) = &mut spec.task_template.restart_policy {
        policy.delay = policy.delay.filter(|delay| delay.0 != DEFAULT_RESTART_DELAY.as_nanos().cast_signed());
    }
    spec.task_template
}

/// Removes values that are the defaults of the manager.
pub(crate) fn without_defaults(spec: &mut api::ServiceSpec) {
    const SECOND: i64 = 1_000_000_000;
    let task = &mut spec.task_template;
    let container = &mut task.container_spec;
    container.stop_grace_period = container.stop_grace_period.filter(|period| period.0 != 10 * SECOND);
    container.init = container.init.filter(|init| *init);
    if container.isolation == "default" {
        container.isolation.clear();
    }
    let is_default = |policy: &api::RestartPolicy| {
        matches!(policy.condition.as_str(), "" | "any")
            && policy.delay.is_none_or(|delay| delay.0 == 5 * SECOND)
            && policy.max_attempts.unwrap_or(0) == 0
            && policy.window.is_none_or(|window| window.0 == 0)
    };
    task.restart_policy = task.restart_policy.take().filter(|policy| !is_default(policy));
    let resources = &mut task.resources;
    resources.limits = resources.limits.take().filter(|limits| *limits != api::Resources::default());
    resources.reservations =
        resources.reservations.take().filter(|reserved| *reserved != api::Resources::default());
    for config in [&mut spec.update_config, &mut spec.rollback_config] {
        let usual = |config: &api::UpdateConfig| {
            config.parallelism == 1
                && config.delay.0 == 0
                && matches!(config.failure_action.as_str(), "" | "pause")
                && matches!(config.monitor.0, 0 | 5_000_000_000)
                && config.max_failure_ratio == 0.0
                && matches!(config.order.as_str(), "" | "stop-first")
        };
        *config = config.take().filter(|config| !usual(config));
    }
}
