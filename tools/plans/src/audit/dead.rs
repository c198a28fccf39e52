//! The services that should run and have no task in the simulation, each with what its tasks say.
use std::sync::Arc;

use from_stack::specs::{end_of_loop, restart_delay};
use from_stack::trial::exits::{
    Fate, WAIT_MAX, fates, is_slow_loop, lifetime, memory_kill, time_to_fill_host,
};
use from_stack::trial::rejected_nodes;
use scenarios::Cluster;
use sim_core::kernel::{SimDuration, SimTime, SortedSet};
use sim_core::model::{ServiceId, Setup, TaskState};
use sim_core::record::Keep;
use sim_core::record::restart_loops::{LOOP_LENGTH_MIN, RestartLoop};
use trials::start_cluster;

use crate::findings::causes;

/// How long services with tasks that end are watched, besides the rounds of a loop.
const EXTRA_OBSERVATION_TIME: SimDuration = SimDuration::from_secs(60);

/// What happens to the tasks of a service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Symptom {
    /// Tasks are rejected, or fail soon or for good.
    Fail,
    /// Tasks fail soon, in a crash loop.
    Loop,
    /// Tasks find no node.
    Wait,
    /// Tasks run for a while, in a crash loop.
    Crash,
    /// Tasks exit with code 0, and are restarted.
    Complete,
    /// Tasks are stopped as unhealthy, and then exit with code 0.
    Unhealthy,
}

/// Why a service has no task that lasts.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct TaskFailure {
    pub(super) symptom: Symptom,
    /// The error of its latest task, as far as it cannot be secret. Empty if nothing of it is readable.
    pub(super) error: String,
    /// A sentence about the lack of memory that has caused the error, if it has.
    pub(super) kill: Option<String>,
    /// The sentence about the end of its loop, if it has one.
    pub(super) end: Option<String>,
}

impl TaskFailure {
    /// The failure of a service whose tasks exit with code 0, and so leave no error.
    pub(super) fn without_error(symptom: Symptom) -> Self {
        TaskFailure { symptom, error: String::new(), kill: None, end: None }
    }
}

/// The cluster some time after it has settled, with the facts that show restart loops.
pub(super) struct LongRun {
    pub(super) cluster: Cluster,
    /// The services whose tasks end by themselves, and none of which lasts.
    pub(super) exiting: SortedSet<ServiceId>,
}

impl LongRun {
    /// Runs the cluster again from its start, for long enough to see restart loops. None if no task has ended by
    /// itself, or is going to soon.
    pub(super) fn of(settled: &Cluster, setup: &Arc<Setup>) -> Option<Self> {
        let ended = services_with_ended_tasks(settled);
        let store = settled.store()?;
        let mut exiting = SortedSet::new();
        // The time from one start of a task to the next, for each service that may loop.
        let mut restart_periods = Vec::new();
        for service in store.services() {
            let period = match lifetime(setup, &service.spec).filter(|time| *time <= WAIT_MAX) {
                Some(lifetime) => lifetime + restart_delay(&service.spec).min(WAIT_MAX),
                None if ended.contains(&service.id) => SimDuration::ZERO,
                None => continue,
            };
            exiting.insert(service.id);
            restart_periods.push(period);
        }
        restart_periods.extend(time_to_fill_host(setup, store.services().map(|service| &*service.spec)));
        let longest_period = restart_periods.into_iter().max()?;
        let end = settled.now() + EXTRA_OBSERVATION_TIME + longest_period.times(LOOP_LENGTH_MIN as u64);
        let mut cluster = start_cluster(Arc::clone(setup), 0, Keep::Facts);
        cluster.omit_routing();
        cluster.run_for(end.since(cluster.now()));
        // The kernel may kill other programs than the one that grows.
        exiting.extend(services_with_ended_tasks(&cluster));
        exiting.retain(|service| !fates(*service, &cluster).contains(&Fate::Lasts));
        Some(LongRun { cluster, exiting })
    }
}

/// The services with a task that has ended in a way that can begin a restart loop.
fn services_with_ended_tasks(cluster: &Cluster) -> SortedSet<ServiceId> {
    let ended = cluster.objects().tasks().filter(|(_, task)| task.ended.is_some());
    ended.filter_map(|(_, task)| RestartLoop::of_end(task.state).and(task.service)).collect()
}

/// Why a service has no task in the simulation, going by its latest task with an error. None if no task has one.
pub(super) fn task_failure(
    cluster: &Cluster,
    service: ServiceId,
    are_nodes_assumed: bool,
) -> Option<TaskFailure> {
    let store = cluster.store()?;
    let with_error = store.tasks_of_service(service).filter(|task| !task.status.err.is_empty());
    let task = with_error.max_by_key(|task| task.id)?;
    let is_pending = task.status.state == TaskState::Pending;
    let mut error = task.status.err.to_string();
    if is_pending {
        let reasons = rejected_nodes(task, cluster);
        error.extend(reasons.first().map(|reason| format!("; {}: {}", reason.names[0], reason.detail)));
    }
    let setup = cluster.simulation().view().setup();
    let looping =
        store.service(service).filter(|_| fates(service, cluster).contains(&Fate::Loops(RestartLoop::Crash)));
    let symptom = match looping {
        _ if is_pending => Symptom::Wait,
        Some(stored) if is_slow_loop(setup, &stored.spec) => Symptom::Crash,
        Some(_) => Symptom::Loop,
        None => Symptom::Fail,
    };
    let end = looping.and_then(|stored| end_of_loop(&stored.spec));
    let kill = memory_kill(service, store, &cluster.recording(), SimTime::ZERO);
    let kill = kill
        .filter(|_| task.status.state == TaskState::Failed)
        .map(|kill| causes::of_kill(kill, are_nodes_assumed));
    Some(TaskFailure { symptom, error, kill, end })
}
