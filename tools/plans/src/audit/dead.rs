//! The services that should run and have no task, each with what its tasks say.
use std::collections::BTreeMap;

use scenarios::Cluster;
use scenarios::dump::internal::readable_error;
use scenarios::dump::{Dump, DumpedTask};
use sim_core::internal::{LOOP_LENGTH_MIN, RestartLoop, tasks_by_replica};
use sim_core::kernel::SimDuration;
use sim_core::model::{ServiceId, TaskId, TaskState};

use crate::trial::Obstacle;

/// A task that runs this long after a crash loop has ended the loop.
const PROBATION: SimDuration = SimDuration::from_secs(60);

/// Why a service has no task.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Death {
    /// True if its task finds no node. Otherwise its tasks are rejected or fail.
    pub(super) is_pending: bool,
    /// The error of its latest task, as far as it cannot be secret. Empty if nothing of it is readable.
    pub(super) error: String,
    /// True if the error is whole.
    is_whole: bool,
    /// True if the simulation has no task of it either.
    pub(super) is_simulated: bool,
}

/// The services that are dead in a dump, by name.
pub(super) fn in_dump(dump: &Dump) -> BTreeMap<String, Death> {
    let mut tasks: BTreeMap<&String, Vec<&DumpedTask>> = BTreeMap::new();
    dump.tasks.iter().for_each(|task| tasks.entry(&task.service_id).or_default().push(task));
    // A history that is no longer than a loop has room for one failure too few, so the oldest one counts twice. In a
    // shorter one, only several replicas together can show a loop.
    let limit = dump.settings.get("history").and_then(|limit| usize::try_from(*limit).ok());
    let is_history_short = limit.is_some_and(|limit| limit <= LOOP_LENGTH_MIN);
    let joins_replicas = limit.is_some_and(|limit| limit < LOOP_LENGTH_MIN);
    let death = |tasks: &[&DumpedTask]| {
        let state = |task: &&DumpedTask| TaskState::from_name(&task.status.state);
        let waits = |task: &DumpedTask| task.status.state == "pending" && !task.status.err.is_empty();
        let ended = tasks.iter().filter(|task| task.has_ended() || waits(task));
        let latest = ended.max_by_key(|task| &task.created_at)?;
        let mut replica = tasks.to_vec();
        replica.retain(|task| match joins_replicas {
            true => task.has_ended(),
            false => task.slot == latest.slot && (task.slot > 0 || task.node_id == latest.node_id),
        });
        replica.sort_by_key(|task| std::cmp::Reverse(&task.created_at));
        let history = replica.iter().chain(replica.last().filter(|_| is_history_short));
        let is_given_up = replica.len() > 1 && tasks.iter().all(|task| task.has_ended());
        let keeps_failing = state(latest).and_then(RestartLoop::of_end) == Some(RestartLoop::Crash)
            && (is_given_up || RestartLoop::of(history.filter_map(state)).is_some());
        let (error, is_whole) = readable_error(&latest.status.err);
        let death =
            Death { is_pending: waits(latest), error: error.to_owned(), is_whole, is_simulated: false };
        ((keeps_failing || waits(latest)) && !tasks.iter().any(|task| task.is_running())).then_some(death)
    };
    let dead =
        dump.services.iter().filter_map(|own| Some((own.spec.name.clone(), death(tasks.get(&own.id)?)?)));
    dead.collect()
}

/// True if all replicas of a service are in a restart loop, even though a task may run at this moment.
pub(super) fn keeps_restarting(cluster: &Cluster, service: ServiceId) -> bool {
    let state = |task: &TaskId, cluster: &Cluster| Some(cluster.objects().task(*task)?.state);
    let replicas = tasks_by_replica(service, cluster.objects());
    let has_looped = |tasks: &Vec<TaskId>| {
        RestartLoop::of(tasks.iter().rev().filter_map(|task| state(task, cluster))).is_some()
    };
    if !replicas.iter().all(has_looped) {
        return false;
    }
    // A program that has waited for another one may be over its loop.
    let mut later = cluster.fork();
    later.run_for(PROBATION);
    replicas.iter().filter_map(|tasks| state(tasks.last()?, &later)).all(TaskState::is_terminal)
}

/// Why a service has no task in the simulation. None if none of its tasks has an error.
pub(super) fn in_simulation(cluster: &Cluster, service: ServiceId, dumped: Option<&Death>) -> Option<Death> {
    let store = cluster.store()?;
    let with_error = store.tasks_of_service(service).filter(|task| !task.status.err.is_empty());
    let simulated = with_error.max_by_key(|task| task.id).map(|task| {
        let (is_pending, mut error) = (task.status.state == TaskState::Pending, task.status.err.to_string());
        let obstacle = store.service(service).map(|stored| Obstacle::of(stored, store, cluster));
        if let (true, Some(Obstacle::Unschedulable(reasons))) = (is_pending, obstacle) {
            error.extend(reasons.first().map(|reason| format!("; {}: {}", reason.names[0], reason.detail)));
        }
        Death { is_pending, error, is_whole: true, is_simulated: true }
    });
    // The simulation only supplies what the dump conceals.
    let adds = |own: &Death| dumped.is_none_or(|real| !real.is_whole && real.is_pending == own.is_pending);
    simulated.filter(adds).or_else(|| Some(Death { is_simulated: true, ..dumped?.clone() }))
}
