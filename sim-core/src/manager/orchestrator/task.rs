//! Rules for single tasks: the content of a new task, and whether an existing one still matches its service
//! (spec orchestration 5.1 to 5.4).
use std::sync::Arc;

use crate::kernel::SimTime;
use crate::model::{
    Cluster, ContainerSpec, Endpoint, EndpointSpec, Node, NodeId, RestartCondition, Service, Slot, Task,
    TaskId, TaskSpec, TaskState, constraint,
};

/// The parameters of a new task.
#[derive(Clone, Debug)]
pub(crate) struct NewTask {
    pub(crate) service: Arc<Service>,
    pub(crate) slot: Slot,
    /// Set for tasks of global services and global jobs.
    pub(crate) node: Option<NodeId>,
    /// Set for tasks of jobs.
    pub(crate) iteration: Option<u64>,
}

impl NewTask {
    /// Builds the task. A job's task should complete, every other one should run.
    pub(crate) fn build(&self, id: TaskId, cluster: Option<&Cluster>, now: SimTime) -> Task {
        let NewTask { service, slot, node, iteration } = self;
        let spec = &service.spec;
        let cluster_default = || cluster.and_then(|cluster| cluster.spec.default_log_driver.clone());
        let endpoint = Endpoint { spec: spec.endpoint.clone().unwrap_or_default(), ..Endpoint::default() };
        Task {
            service: Some(service.id),
            slot: *slot,
            node: *node,
            spec_version: service.spec_version,
            service_annotations: Arc::new(spec.annotations.clone()),
            endpoint: Some(Arc::new(endpoint)),
            log_driver: spec.task.log_driver.clone().or_else(cluster_default).map(Arc::new),
            job_iteration: *iteration,
            desired_state: released_state(*iteration),
            ..Task::new(id, Arc::clone(&spec.task), now)
        }
    }
}

/// The desired state of a task that may start: COMPLETE in a job, otherwise RUNNING (spec orchestration 2.3).
pub(crate) fn released_state(iteration: Option<u64>) -> TaskState {
    if iteration.is_some() { TaskState::Complete } else { TaskState::Running }
}

/// When a task that has ended is replaced. The task's own spec decides, not the current one of its service.
pub(crate) fn restart_condition(task: &Task) -> RestartCondition {
    task.spec.restart.map_or(RestartCondition::Any, |restart| restart.condition)
}

/// True if the task must be replaced because it does not match its service. `node` is the node of the task,
/// if that exists; `seed` is the seed of the run.
pub(crate) fn is_task_dirty(service: &Service, task: &Task, node: Option<&Node>, seed: u64) -> bool {
    if task.spec_version.is_some() && task.spec_version == service.spec_version {
        return false;
    }
    let wanted = &service.spec.task;
    let may_stay = || node.is_some_and(|node| meets_constraints(wanted, node, seed));
    if only_placement_differs(wanted, &task.spec) && may_stay() {
        return false;
    }
    let same_spec = *wanted == task.spec
        || (has_pulled_its_image(task) && at_most_pull_options_differ(wanted, &task.spec));
    let no_endpoint = EndpointSpec::default();
    let endpoint = service.spec.endpoint.as_ref().unwrap_or(&no_endpoint);
    !same_spec || task.endpoint.as_ref().is_some_and(|current| current.spec != *endpoint)
}

/// True if the specs differ in their placement and in nothing else.
pub(crate) fn only_placement_differs(wanted: &TaskSpec, current: &TaskSpec) -> bool {
    wanted.placement != current.placement
        && TaskSpec { placement: current.placement.clone(), ..wanted.clone() } == *current
}

fn meets_constraints(spec: &TaskSpec, node: &Node, seed: u64) -> bool {
    constraint::node_matches(&spec.constraints(), node, seed)
}

/// True if different registry credentials no longer matter for the task.
fn has_pulled_its_image(task: &Task) -> bool {
    task.desired_state <= TaskState::Running
        && (TaskState::Ready..=TaskState::Running).contains(&task.status.state)
}

fn at_most_pull_options_differ(wanted: &TaskSpec, current: &TaskSpec) -> bool {
    let pull_options = current.container.pull_options.clone();
    let container = ContainerSpec { pull_options, ..wanted.container.clone() };
    TaskSpec { container, ..wanted.clone() } == *current
}

#[cfg(test)]
mod tests;
