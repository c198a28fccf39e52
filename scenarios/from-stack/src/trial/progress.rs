//! What the store and the metrics of a cluster tell about a service.
use std::sync::Arc;

use scenarios::Cluster;
use sim_core::Store;
use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use sim_core::metrics::{Label, METRICS};
use sim_core::model::initial_state::FailureEnd;
use sim_core::model::{
    Availability, Node, NodeState, Service, ServiceId, ServiceSpec, Task, TaskId, TaskState, UpdateState,
    constraint,
};
use sim_core::record::Recording;
use sim_core::record::restart_loops::RestartLoop;

use super::exits::has_ended_unhealthy;
use super::quotations::task_error;
use super::{Gap, NodeMemory, TaskEnd};
use crate::specs::{replicas, runs_once};

/// The ready nodes that meet the constraints of a service.
pub fn eligible_nodes<'a>(
    service: &Service,
    store: &'a Store,
    seed: u64,
) -> impl Iterator<Item = &'a Arc<Node>> {
    let constraints = service.spec.task.constraints();
    store.nodes().filter(move |node| takes_tasks(node) && constraint::node_matches(&constraints, node, seed))
}

/// True if a node is ready and active.
pub(super) fn takes_tasks(node: &Node) -> bool {
    node.status.state == NodeState::Ready && node.spec.availability == Availability::Active
}

/// The names of the nodes that pass `is_chosen` and meet the constraints of `spec`. They only matter for mounts, so
/// the set is empty for a spec without mounts.
pub(super) fn allowed_nodes(
    spec: &ServiceSpec,
    cluster: &Cluster,
    seed: u64,
    is_chosen: fn(&Node) -> bool,
) -> SortedSet<String> {
    let view = cluster.simulation().view();
    let constraints = spec.task.constraints();
    let nodes =
        view.store().filter(|_| !spec.task.container.mounts.is_empty()).into_iter().flat_map(Store::nodes);
    let allowed = nodes.filter(|node| is_chosen(node) && constraint::node_matches(&constraints, node, seed));
    allowed.map(|node| view.host_name(node.host).to_owned()).collect()
}

/// The memory of all nodes, with what tasks reserve of it now.
pub(super) fn node_memory(cluster: &Cluster) -> Vec<NodeMemory> {
    let view = cluster.simulation().view();
    let Some(store) = view.store() else { return Vec::new() };
    let of_node = |node: &Arc<Node>| {
        let total = total_memory(node);
        let reserved = total - free_memory(node, store);
        NodeMemory { node: view.host_name(node.host).to_owned(), total, before: reserved, after: reserved }
    };
    store.nodes().map(of_node).collect()
}

/// The bytes of memory of a node that no task reserves.
pub fn free_memory(node: &Node, store: &Store) -> i64 {
    let active =
        store.tasks_of_node(node.id).filter(|task| task.is_active() && !task.status.state.is_terminal());
    let reserved = active.filter_map(|task| task.spec.resources.as_ref()?.reservations.as_ref());
    total_memory(node) - reserved.map(|resources| resources.memory_bytes).sum::<i64>()
}

fn total_memory(node: &Node) -> i64 {
    let resources = node.description.as_ref().and_then(|description| description.resources.as_ref());
    resources.map_or(0, |resources| resources.memory_bytes)
}

/// The running tasks of a service with their nodes. `with_restarting` adds those that are about to run.
pub(super) fn running_tasks(
    service: ServiceId,
    store: &Store,
    cluster: &Cluster,
    with_restarting: bool,
) -> SortedMap<TaskId, String> {
    let runs = |task: &&Arc<Task>| {
        let state = task.status.state;
        (state == TaskState::Running || with_restarting && state < TaskState::Running)
            && task.desired_state <= TaskState::Complete
    };
    let node = |task: &Arc<Task>| {
        let host = task.node.and_then(|id| store.node(id)).map(|node| node.host);
        host.map(|host| cluster.simulation().view().host_name(host).to_owned()).unwrap_or_default()
    };
    store.tasks_of_service(service).filter(runs).map(|task| (task.id, node(task))).collect()
}

/// The time from `start` until the update of a service was complete and, if `with_tasks` is set, its last task ran.
pub(super) fn time_to_converge(
    service: &Service,
    store: &Store,
    start: SimTime,
    with_tasks: bool,
) -> SimDuration {
    let running = store.tasks_of_service(service.id).filter(|task| task.status.state == TaskState::Running);
    let last = running.filter_map(|task| task.status.timestamp).max().filter(|_| with_tasks);
    let updated = service.update_status.as_ref().and_then(|status| status.completed_at);
    let last = last.max(updated).filter(|last| *last > start);
    last.map_or(SimDuration::ZERO, |last| last.since(start))
}

/// How the latest of `tasks` has ended by itself. Any failed task takes precedence over the completed ones.
pub(super) fn last_end<'a>(tasks: impl Iterator<Item = &'a Arc<Task>>, cluster: &Cluster) -> Option<TaskEnd> {
    let ended = tasks.filter(|task| RestartLoop::of_end(task.status.state).is_some());
    let last = ended.max_by_key(|task| (task.status.state != TaskState::Complete, task.status.timestamp))?;
    Some(match last.status.state == TaskState::Complete {
        true if has_ended_unhealthy(last.id, cluster) => TaskEnd::Unhealthy,
        true => TaskEnd::Completed,
        false => TaskEnd::Failed(task_error(last, cluster.simulation().view().setup())),
    })
}

/// How the latest task of `service` has ended by itself since `settled`; a failure takes precedence. Unhealthy tasks
/// count from the `start` of the deployment, because a service looks converged once such a task is complete and not
/// replaced.
pub(super) fn recent_end(
    service: &Service,
    cluster: &Cluster,
    start: SimTime,
    settled: SimTime,
) -> Option<TaskEnd> {
    let recent = cluster.store()?.tasks_of_service(service.id).filter(|task| {
        task.status.timestamp > Some(settled) && task.status.state != TaskState::Rejected
            || task.status.timestamp >= Some(start) && has_ended_unhealthy(task.id, cluster)
    });
    last_end(recent, cluster)
}

/// The history of a metric that counts tasks, for each service.
pub(super) struct TaskCountHistory<'a>(SortedMap<ServiceId, &'a [(SimTime, u64)]>);

impl<'a> TaskCountHistory<'a> {
    /// Takes the history of the metric with the name `key` from `recording`.
    pub(super) fn of(recording: &'a Recording, key: &str) -> Self {
        let metric = METRICS.iter().position(|metric| metric.name == key);
        let mut counts = SortedMap::new();
        for measurement in &recording.measurements {
            if let [Label::Service(service)] = measurement.labels[..]
                && Some(measurement.metric) == metric
            {
                counts.insert(service, &measurement.history[..]);
            }
        }
        TaskCountHistory(counts)
    }

    /// The task count of `service` at the end of the run.
    pub(super) fn last(&self, service: ServiceId) -> u64 {
        self.0.get(&service).and_then(|history| history.last()).map_or(0, |(_, count)| *count)
    }

    /// How long after `start` the task count of `service` has last risen. `None` if it has not.
    pub(super) fn last_rise(&self, service: ServiceId, start: SimTime) -> Option<SimDuration> {
        let history = self.0.get(&service).copied().unwrap_or_default();
        let rise = history.windows(2).rfind(|pair| pair[1].0 > start && pair[1].1 > pair[0].1);
        rise.map(|pair| pair[1].0.since(start))
    }

    /// How long after `start` the task count of `service` first changed to a value above zero.
    pub(super) fn first_task(&self, service: ServiceId, start: SimTime) -> Option<SimDuration> {
        let history = self.0.get(&service)?;
        history.iter().find(|(time, count)| *time > start && *count > 0).map(|(time, _)| time.since(start))
    }

    /// The lowest task count of `service` between `start` and `end`, and its longest time without any task.
    pub(super) fn since(&self, service: ServiceId, start: SimTime, end: SimTime) -> (u64, Option<Gap>) {
        let history = self.0.get(&service).copied().unwrap_or_default();
        let first = history.partition_point(|(time, _)| *time <= start);
        let mut fewest = first.checked_sub(1).map_or(0, |last| history[last].1);
        let mut longest: Option<Gap> = None;
        for (index, (time, count)) in history.iter().enumerate().skip(first) {
            fewest = fewest.min(*count);
            if *count == 0 {
                let next = history.get(index + 1).map(|(next, _)| *next);
                let from = time.since(start);
                let length = next.unwrap_or(end).since(*time);
                if longest.is_none_or(|gap| length > gap.length) {
                    longest = Some(Gap { from, length, is_open: next.is_none() });
                }
            }
        }
        (fewest, longest)
    }
}

/// The tasks of a service that run and are not going to fail, or that have done their work during the run.
pub fn working<'a>(service: &Service, cluster: &'a Cluster) -> impl Iterator<Item = &'a Task> + use<'a> {
    let setup = cluster.simulation().view().setup();
    let id = service.id;
    let runs_once = runs_once(&service.spec, cluster.simulation().view().setup());
    cluster.store().into_iter().flat_map(move |store| {
        store.tasks_of_service(id).map(|task| &**task).filter(move |task| {
            let host = task.node.and_then(|node| store.node(node)).map(|node| node.host);
            let failure = host.and_then(|host| setup.initial_state.failure(task, host, setup));
            let lasts = failure.is_none_or(|failure| !matches!(failure.end, FailureEnd::Exit { .. }));
            task.status.state == TaskState::Running && task.desired_state <= TaskState::Complete && lasts
                || runs_once
                    && task.status.state == TaskState::Complete
                    && task.status.timestamp > Some(Default::default())
        })
    })
}

/// True if a service has all its tasks, none of them is going to fail, and no update is unfinished.
pub fn is_healthy(service: &Service, cluster: &Cluster) -> bool {
    let Some(store) = cluster.store() else { return false };
    let is_updated = service
        .update_status
        .as_ref()
        .is_none_or(|status| matches!(status.state, UpdateState::Completed | UpdateState::RollbackCompleted));
    let live = store
        .tasks_of_service(service.id)
        .filter(|task| task.desired_state <= TaskState::Complete && task.status.state != TaskState::Complete);
    is_updated
        && working(service, cluster).count() as u64
            >= replicas(&service.spec).unwrap_or(1).max(live.count() as u64)
}
