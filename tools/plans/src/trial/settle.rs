//! When a trial is over: the one rule for plans and audits, and what keeps the managers busy.
use scenarios::Cluster;
use scenarios::cluster::secs;
use sim_core::Store;
use sim_core::internal::{RestartLoop, tasks_by_replica};
use sim_core::kernel::SimDuration;
use sim_core::model::{NodeState, Service, TaskId, TaskState, UpdateState};

/// How long a cluster must stay calm before it has settled, besides the time that its programs need.
pub(crate) const STABLE_PERIOD: SimDuration = secs(3);

/// A sample of the state of a cluster. A trial takes one each second.
#[derive(Default)]
pub(crate) struct Sample {
    /// True if the managers have nothing left to do.
    pub(crate) is_idle: bool,
    /// True if nothing is missing that the trial waits for.
    pub(crate) is_healthy: bool,
    /// True if the managers have made progress since the previous sample.
    pub(crate) has_progress: bool,
    /// How long after the last progress the trial gives up, unless the cluster is healthy.
    pub(crate) timeout: SimDuration,
}

/// Consumes one sample for each second until the cluster is healthy and its managers have been idle for `stable`.
/// Returns how long they have been idle. `None` if the cluster stalls for longer than the timeout, or the samples
/// end.
pub(crate) fn settle(stable: SimDuration, samples: impl Iterator<Item = Sample>) -> Option<SimDuration> {
    let (mut idle_time, mut stalled_time) = (None, SimDuration::ZERO);
    for sample in samples {
        idle_time =
            sample.is_idle.then(|| idle_time.map_or(SimDuration::ZERO, |idle_time| idle_time + secs(1)));
        stalled_time = if sample.has_progress { SimDuration::ZERO } else { stalled_time + secs(1) };
        if sample.is_healthy && idle_time >= Some(stable) {
            return idle_time;
        } else if !sample.is_healthy && stalled_time > sample.timeout {
            return None;
        }
    }
    None
}

/// What is going on in a service.
#[derive(Default)]
pub(super) struct Activity {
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
    pub(super) fn of(service: &Service, store: &Store, cluster: &Cluster) -> Self {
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
    pub(super) fn is_unfinished(&self) -> bool {
        self.is_updating || self.is_pending || self.is_starting || self.is_stopping
    }
}

/// True while the managers can still start or stop a task, or go on with an update. A restart loop of the tasks after `newest` is
/// not waited for.
pub(crate) fn has_work(store: &Store, cluster: &Cluster, newest: Option<TaskId>) -> bool {
    let is_loop = |tasks: &Vec<TaskId>| {
        let new = tasks.iter().rev().take_while(|task| Some(**task) > newest);
        RestartLoop::of(new.filter_map(|task| Some(cluster.objects().task(*task)?.state))).is_some()
    };
    store.services().filter(|service| !service.spec.mode.is_job()).any(|service| {
        let is_looping = || {
            let mut new = store.tasks_of_service(service.id).filter(|task| Some(task.id) > newest);
            new.any(|task| RestartLoop::of_end(task.status.state).is_some())
                && tasks_by_replica(service.id, cluster.objects()).iter().any(is_loop)
        };
        let activity = Activity::of(service, store, cluster);
        // An update that is complete may still stop old tasks, one after the other.
        activity.is_updating && !activity.is_pending
            || activity.is_stopping
            || (activity.is_starting || activity.has_dead_task) && !is_looping()
    })
}
