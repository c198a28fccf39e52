//! What the managers and the programs of a cluster still have ahead of them.
use std::cell::OnceCell;

use scenarios::Cluster;
use sim_core::Store;
use sim_core::kernel::{SimDuration, SortIndirect, SortedMap, SortedSet};
use sim_core::metrics::Readiness;
use sim_core::model::{NodeState, Service, ServiceId, ServiceMode, TaskId, TaskState, UpdateState};
use sim_core::record::restart_loops::RestartLoop;

use crate::specs::restart_delay;

/// What is going on in a service.
#[derive(Default)]
pub(crate) struct Activity {
    is_updating: bool,
    /// True if a task has no node.
    is_pending: bool,
    is_starting: bool,
    /// True if a task is ready, and waits for the end of its restart delay or for its predecessor.
    is_delayed: bool,
    /// True if a task is told to stop, on a node that can still do so.
    is_stopping: bool,
    /// True if a task whose container is gone is still listed as running.
    has_dead_task: bool,
}

impl Activity {
    /// Reads the activity of `service` from its update status and its tasks.
    pub(crate) fn of(service: &Service, store: &Store, cluster: &Cluster) -> Self {
        let mut activity = Activity { is_updating: is_updating(service), ..Activity::default() };
        for task in store.tasks_of_service(service.id) {
            let (state, is_wanted) = (task.status.state, task.desired_state <= TaskState::Complete);
            let node = || task.node.and_then(|node| store.node(node));
            let is_alive =
                || node().is_some_and(|node| cluster.simulation().view().runs_task(node.host, task.id));
            let is_lost = || node().is_none_or(|node| node.status.state == NodeState::Down);
            activity.is_pending |= is_wanted && state <= TaskState::Pending;
            let is_delayed = state == TaskState::Ready && task.desired_state == TaskState::Ready;
            activity.is_delayed |= is_delayed;
            activity.is_starting |=
                is_wanted && !is_delayed && state > TaskState::Pending && state < TaskState::Running;
            activity.is_stopping |= !is_wanted && state == TaskState::Running && !is_lost();
            activity.has_dead_task |= is_wanted && state == TaskState::Running && !is_alive();
        }
        activity
    }

    /// True if the service is being updated, or a task is pending, starting or stopping.
    pub(crate) fn is_unfinished(&self) -> bool {
        self.is_updating || self.is_pending || self.is_starting || self.is_delayed || self.is_stopping
    }
}

/// True if an update or a rollback of a service is in progress.
pub(crate) fn is_updating(service: &Service) -> bool {
    let update = service.update_status.as_ref().map(|status| status.state);
    matches!(update, Some(UpdateState::Updating | UpdateState::RollbackStarted))
}

/// What the managers still have to do for a service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Work {
    None,
    /// An update is in progress, and is between two tasks or has its task in a restart loop.
    Update,
    /// A task is starting or stopping, or has to be replaced.
    Tasks,
}

/// Looks at what a cluster has ahead of it at one moment. A restart loop is not waited for, and neither is a job.
pub(crate) struct Outlook<'a> {
    cluster: &'a Cluster,
    store: Option<&'a Store>,
    /// Only the tasks after this one can make a loop.
    newest: Option<TaskId>,
    /// The longest restart delay that counts as work. None if any does.
    delay_max: Option<SimDuration>,
    /// The services that are in a loop. Finding them takes a pass over all tasks.
    looping: OnceCell<SortedSet<ServiceId>>,
    /// The services with a program that is going to listen.
    starting: OnceCell<SortedSet<ServiceId>>,
}

impl<'a> Outlook<'a> {
    pub(crate) fn new(cluster: &'a Cluster, newest: Option<TaskId>) -> Self {
        Outlook {
            cluster,
            store: cluster.store(),
            newest,
            delay_max: None,
            looping: OnceCell::new(),
            starting: OnceCell::new(),
        }
    }

    pub(crate) fn with_delays_up_to(self, delay_max: Option<SimDuration>) -> Self {
        Outlook { delay_max, ..self }
    }

    pub(crate) fn work(&self, service: &Service) -> Work {
        let Some(store) = self.store.filter(|_| !service.spec.mode.is_job()) else {
            return Work::None;
        };
        let activity = Activity::of(service, store, self.cluster);
        let is_delayed =
            activity.is_delayed && self.delay_max.is_none_or(|most| restart_delay(&service.spec) <= most);
        let needs_start = activity.is_starting || is_delayed || activity.has_dead_task;
        // An update that is complete may still stop old tasks, one after the other.
        if activity.is_stopping || needs_start && !self.is_looping(service.id) {
            Work::Tasks
        } else if activity.is_updating && !activity.is_pending {
            Work::Update
        } else {
            Work::None
        }
    }

    /// The services with a program that is going to listen, each with the time until then.
    pub(crate) fn starting_programs(&self) -> impl Iterator<Item = (ServiceId, SimDuration)> {
        self.cluster.readiness().filter_map(|(service, readiness)| {
            let Readiness::ListensAt(time) = readiness else { return None };
            (!self.is_looping(service)).then(|| (service, time.since(self.cluster.now())))
        })
    }

    pub(crate) fn is_starting(&self, service: ServiceId) -> bool {
        let all = || self.starting_programs().map(|(service, _)| service).collect();
        self.starting.get_or_init(all).contains(&service)
    }

    fn is_looping(&self, service: ServiceId) -> bool {
        self.looping.get_or_init(|| self.looping_services()).contains(&service)
    }

    fn looping_services(&self) -> SortedSet<ServiceId> {
        let objects = self.cluster.objects();
        let mut tasks = Vec::new();
        for (_, task) in objects.tasks().filter(|(id, _)| Some(*id) > self.newest) {
            let Some(service) = task.service else { continue };
            let is_global =
                objects.service(service).is_some_and(|service| service.mode == ServiceMode::Global);
            tasks.push(((service, task.slot, task.node.filter(|_| is_global)), task.state));
        }
        // The sort is stable, so the tasks of each replica stay in the order of their age.
        tasks.sort_indirect_by_key(|(replica, _)| *replica);
        let mut looping = SortedSet::new();
        for of_replica in tasks.chunk_by(|(left, _), (right, _)| left == right) {
            let ((service, ..), _) = of_replica[0];
            looping
                .extend(RestartLoop::of(of_replica.iter().rev().map(|(_, state)| *state)).map(|_| service));
        }
        looping
    }
}

/// True if a task of a service is starting or stopping, or its program is about to listen, unless its tasks keep ending.
#[must_use]
pub fn is_under_way(service: &Service, cluster: &Cluster) -> bool {
    let outlook = Outlook::new(cluster, None);
    outlook.work(service) != Work::None || outlook.is_starting(service.id)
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
