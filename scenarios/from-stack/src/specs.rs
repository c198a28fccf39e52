//! Questions about the spec of a service.
pub use scenarios::profile::runs_once;
use sim_core::kernel::SimDuration;
use sim_core::model::command::ServiceCreate;
use sim_core::model::constraint::{Constraint, Operator};
use sim_core::model::program::check::CheckVerdict;
use sim_core::model::spec::HealthConfig;
use sim_core::model::{HostId, RestartCondition, ServiceMode, ServiceSpec, Setup, UpdateOrder};
pub(crate) use trials::stop_grace_period;
pub use trials::{restart_delay, restart_policy};

/// The services that a cluster has from the start.
pub fn existing(setup: &Setup) -> impl Iterator<Item = &ServiceCreate> + Clone {
    setup.initial.existing.services.iter().map(|service| &service.create)
}

/// The services that a cluster has from the start, and the older specs of their tasks, whose images may have written
/// data.
pub fn existing_and_older(setup: &Setup) -> impl Iterator<Item = &ServiceCreate> {
    let tasks = setup.initial.existing.services.iter().flat_map(|service| &service.tasks);
    existing(setup).chain(tasks.filter_map(|task| task.older.as_deref()))
}

/// True if an update starts each new task before it stops the old one.
pub fn starts_first(spec: &ServiceSpec) -> bool {
    spec.update.unwrap_or_default().order == UpdateOrder::StartFirst
}

/// True if a constraint is about the role of nodes.
pub fn is_about_role(constraint: &Constraint) -> bool {
    constraint.key().eq_ignore_ascii_case("node.role")
}

/// True if a constraint admits only nodes with this role.
pub fn asks_for_role(constraint: &Constraint, role: &str) -> bool {
    is_about_role(constraint)
        && constraint.value().eq_ignore_ascii_case(role) == (constraint.operator() == Operator::Equal)
}

/// True if a constraint asks for one node by its hostname or ID.
pub fn names_node(constraint: &Constraint) -> bool {
    constraint.operator() == Operator::Equal
        && ["node.hostname", "node.id"].iter().any(|key| constraint.key().eq_ignore_ascii_case(key))
}

/// The number of tasks that a service wants; none if that depends on the nodes.
pub fn replicas(spec: &ServiceSpec) -> Option<u64> {
    match spec.mode {
        ServiceMode::Replicated { replicas } => Some(replicas),
        ServiceMode::Global | ServiceMode::GlobalJob | ServiceMode::ReplicatedJob { .. } => None,
    }
}

/// True if each task that ends is replaced, however it ends and however often.
pub fn restarts_always(spec: &ServiceSpec) -> bool {
    let policy = restart_policy(&spec.task);
    policy.condition == RestartCondition::Any && policy.max_attempts == 0 && !spec.mode.is_job()
}

/// The sentence that says when the restart policy ends a loop, if it does.
pub fn end_of_loop(spec: &ServiceSpec) -> Option<String> {
    let policy = restart_policy(&spec.task);
    let attempts = reports::counted(policy.max_attempts, "attempt");
    // A job can get new tasks whose attempts are counted anew.
    (!spec.mode.is_job() && policy.max_attempts > 0 && policy.window.is_none_or(|window| window.is_zero()))
        .then(|| format!("After {attempts}, the restart policy gives up permanently."))
}

/// The memory limit of each task, in bytes.
pub fn memory_limit(spec: &ServiceSpec) -> Option<i64> {
    Some(spec.task.resources.as_ref()?.limits.as_ref()?.memory_bytes).filter(|limit| *limit > 0)
}

/// True if the service or its image has a health check, and the service does not disable it.
pub fn has_check(setup: &Setup, spec: &ServiceSpec) -> bool {
    match spec.task.container.health.as_ref().and_then(|check| check.test.first()) {
        Some(word) => word != "NONE",
        None => setup.images.profile(&spec.task.container.image, HostId(0)).health.check.is_some(),
    }
}

/// True if the health check of a service passes even while its program does not listen.
pub fn check_always_passes(setup: &Setup, spec: &ServiceSpec) -> bool {
    CheckVerdict::on_usual_host(&spec.task.container, setup).is_some_and(|verdict| verdict.always_passes())
}

/// True if a health check keeps requests away from a task of the service whose program does not answer.
pub fn has_effective_check(setup: &Setup, spec: &ServiceSpec) -> bool {
    has_check(setup, spec) && !check_always_passes(setup, spec)
}

/// When the broken program of a service exits: 1 s after Swarm has taken it for running. None if it has a health check
/// that asks the program, and so fails instead.
pub fn time_of_exit(setup: &Setup, spec: &ServiceSpec) -> Option<SimDuration> {
    let container = &spec.task.container;
    let running_after = match CheckVerdict::on_usual_host(container, setup) {
        None => SimDuration::ZERO,
        Some(CheckVerdict::AlwaysPasses { takes }) => time_to_first_check(container.health.as_ref()?) + takes,
        Some(
            CheckVerdict::Described
            | CheckVerdict::AsksProgram { .. }
            | CheckVerdict::NeverPasses { .. }
            | CheckVerdict::Unknown,
        ) => return None,
    };
    Some(running_after + SimDuration::from_secs(1))
}

/// Docker checks every 5 s during a start period, and otherwise every 30 s, unless the check has intervals of its own.
fn time_to_first_check(check: &HealthConfig) -> SimDuration {
    let given = |time: Option<SimDuration>| time.filter(|time| !time.is_zero());
    match given(check.start_period) {
        Some(_) => given(check.start_interval).unwrap_or(SimDuration::from_secs(5)),
        None => given(check.interval).unwrap_or(SimDuration::from_secs(30)),
    }
}

/// True if the health check of a service fails whatever its program does.
pub fn check_never_passes(setup: &Setup, spec: &ServiceSpec) -> bool {
    CheckVerdict::on_usual_host(&spec.task.container, setup).is_some_and(|verdict| verdict.never_passes())
}

/// True if a service mounts a cluster volume (CSI). No simulated node has one.
pub fn has_cluster_volume(spec: &ServiceSpec) -> bool {
    spec.task.container.mounts.iter().any(|mount| mount.kind == sim_core::model::spec::MountKind::Cluster)
}
