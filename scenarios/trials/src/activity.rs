//! What the managers and the programs of a cluster still have ahead of them.
use scenarios_core::Cluster;
use sim_core::Store;
use sim_core::internal::measure::Readiness;
use sim_core::internal::{RestartLoop, tasks_by_replica};
use sim_core::kernel::{SimDuration, SortedMap};
use sim_core::model::{NodeState, Service, ServiceId, TaskId, TaskState, UpdateState};

/// What is going on in a service.
#[derive(Default)]
pub struct Activity {
    is_updating: bool,
    /// True if a task has no node.
    is_pending: bool,
    is_starting: bool,
    /// True if a task is told to stop, on a node that can still do so.
    is_stopping: bool,
    /// True if a task whose container is gone is still listed as running.
    has_dead_task: bool,
}

impl Activity {
    /// Reads the activity of `service` from its update status and its tasks.
    #[must_use]
    pub fn of(service: &Service, store: &Store, cluster: &Cluster) -> Self {
        let update = service.update_status.as_ref().map(|status| status.state);
        let is_updating = matches!(update, Some(UpdateState::Updating | UpdateState::RollbackStarted));
        let mut activity = Activity { is_updating, ..Activity::default() };
        for task in store.tasks_of_service(service.id) {
            let (state, is_wanted) = (task.status.state, task.desired_state <= TaskState::Complete);
            let node = || task.node.and_then(|node| store.node(node));
            let is_alive =
                || node().is_some_and(|node| cluster.simulation().view().runs_task(node.host, task.id));
            let is_lost = || node().is_none_or(|node| node.status.state == NodeState::Down);
            activity.is_pending |= is_wanted && state <= TaskState::Pending;
            activity.is_starting |= is_wanted && state > TaskState::Pending && state < TaskState::Running;
            activity.is_stopping |= !is_wanted && state == TaskState::Running && !is_lost();
            activity.has_dead_task |= is_wanted && state == TaskState::Running && !is_alive();
        }
        activity
    }

    /// True if the service is being updated, or a task is pending, starting or stopping.
    #[must_use]
    pub fn is_unfinished(&self) -> bool {
        self.is_updating || self.is_pending || self.is_starting || self.is_stopping
    }
}

/// True while the managers can still start or stop a task of a service, or go on with its update. A restart loop of the tasks
/// after `newest` is not waited for, and neither is a job.
pub(crate) fn has_work(service: &Service, store: &Store, cluster: &Cluster, newest: Option<TaskId>) -> bool {
    if service.spec.mode.is_job() {
        return false;
    }
    let activity = Activity::of(service, store, cluster);
    // An update that is complete may still stop old tasks, one after the other.
    activity.is_updating && !activity.is_pending
        || activity.is_stopping
        || (activity.is_starting || activity.has_dead_task) && !is_looping(service.id, store, cluster, newest)
}

/// True if the tasks of a replica that are newer than `newest` make a restart loop.
fn is_looping(service: ServiceId, store: &Store, cluster: &Cluster, newest: Option<TaskId>) -> bool {
    let is_loop = |tasks: &Vec<TaskId>| {
        let new = tasks.iter().rev().take_while(|task| Some(**task) > newest);
        RestartLoop::of(new.filter_map(|task| Some(cluster.objects().task(*task)?.state))).is_some()
    };
    let mut new = store.tasks_of_service(service).filter(|task| Some(task.id) > newest);
    new.any(|task| RestartLoop::of_end(task.status.state).is_some())
        && tasks_by_replica(service, cluster.objects()).iter().any(is_loop)
}

/// The services with a program that is going to listen, each with the time until then. Those in a restart loop of the tasks after
/// `newest` are left out, because they may never get that far.
pub(crate) fn starting_programs(
    cluster: &Cluster,
    newest: Option<TaskId>,
) -> impl Iterator<Item = (ServiceId, SimDuration)> {
    cluster.readiness().filter_map(move |(service, readiness)| {
        let Readiness::ListensAt(time) = readiness else { return None };
        let is_looping = cluster.store().is_some_and(|store| is_looping(service, store, cluster, newest));
        (!is_looping).then(|| (service, time.since(cluster.now())))
    })
}

/// True if a task of a service is starting or stopping, or its program is about to listen, unless its tasks keep ending.
#[must_use]
pub fn is_under_way(service: &Service, cluster: &Cluster) -> bool {
    cluster.store().is_some_and(|store| has_work(service, store, cluster, None))
        || starting_programs(cluster, None).any(|(starting, _)| starting == service.id)
}

/// The number of containers that serve now, for each service that has any.
#[must_use]
pub fn serving_replicas(cluster: &Cluster) -> SortedMap<ServiceId, u64> {
    let mut counts = SortedMap::new();
    for (service, readiness) in cluster.readiness() {
        if readiness == Readiness::Serving {
            *counts.entry(service).or_default() += 1;
        }
    }
    counts
}

pub(crate) fn newest_task(cluster: &Cluster) -> Option<TaskId> {
    cluster.objects().tasks().map(|(id, _)| id).max()
}
