//! The services that should run and have no task, each with what its tasks say.
use std::collections::BTreeMap;

use scenarios::Cluster;
use scenarios::dump::{Dump, DumpedTask};
use sim_core::model::{ServiceId, TaskState};

use crate::dump::readable_error;
use crate::trial::Obstacle;

/// A service of a dump with this many failed tasks, and none that runs, is not just being restarted.
const LOOP_FAILURES: usize = 2;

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
    let death = |tasks: &[&DumpedTask]| {
        let has_failed = |task: &DumpedTask| matches!(task.status.state.as_str(), "failed" | "rejected");
        let waits = |task: &DumpedTask| task.status.state == "pending" && !task.status.err.is_empty();
        let ended = tasks.iter().filter(|task| task.has_ended() || waits(task));
        let latest = ended.max_by_key(|task| &task.created_at)?;
        let is_looping =
            has_failed(latest) && tasks.iter().filter(|task| has_failed(task)).count() >= LOOP_FAILURES;
        let (error, is_whole) = readable_error(&latest.status.err);
        let death =
            Death { is_pending: waits(latest), error: error.to_owned(), is_whole, is_simulated: false };
        ((is_looping || waits(latest)) && !tasks.iter().any(|task| task.is_running())).then_some(death)
    };
    let dead =
        dump.services.iter().filter_map(|own| Some((own.spec.name.clone(), death(tasks.get(&own.id)?)?)));
    dead.collect()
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
