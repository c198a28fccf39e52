//! The services that should run and have no task, each with what its tasks say.
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use scenarios::Cluster;
use scenarios::dump::internal::readable_error;
use scenarios::dump::{Dump, DumpedTask};
use sim_core::internal::{LOOP_LENGTH_MIN, RestartLoop};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::{ServiceId, Setup, TaskState};
use sim_core::record::Keep;

use crate::findings::causes;
use crate::specs::{end_of_loop, restart_delay};
use crate::trial::exits::{Fate, WAIT_MAX, fates, is_slow_loop, lifetime, memory_kill, time_to_fill_host};
use crate::trial::{Obstacle, start_cluster};

/// How long services with tasks that end are watched, besides the rounds of a loop.
const PROBATION: SimDuration = SimDuration::from_secs(60);

/// What happens to the tasks of a service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Symptom {
    /// They are rejected, or fail soon or for good.
    Fail,
    /// They fail soon, in a crash loop.
    Loop,
    /// They find no node.
    Wait,
    /// They run for a while, in a crash loop.
    Crash,
    /// They exit with code 0, and are restarted.
    Complete,
    /// They are stopped as unhealthy, and then exit with code 0.
    Unhealthy,
}

/// Why a service has no task that lasts.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Death {
    pub(super) symptom: Symptom,
    /// The error of its latest task, as far as it cannot be secret. Empty if nothing of it is readable.
    pub(super) error: String,
    /// The sentence about the lack of memory behind that error, if there is one.
    pub(super) kill: Option<String>,
    /// The sentence about the end of its loop, if it has one.
    pub(super) end: Option<String>,
    /// True if the error is whole.
    is_whole: bool,
    /// True if the simulation has no task of it either.
    pub(super) is_simulated: bool,
}

impl Death {
    /// That of a service whose tasks exit with code 0.
    pub(super) fn without_error(symptom: Symptom) -> Self {
        Death { symptom, error: String::new(), kill: None, end: None, is_whole: true, is_simulated: true }
    }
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
        let symptom = if waits(latest) { Symptom::Wait } else { Symptom::Fail };
        let death =
            Death { symptom, error: error.to_owned(), kill: None, end: None, is_whole, is_simulated: false };
        ((keeps_failing || waits(latest)) && !tasks.iter().any(|task| task.is_running())).then_some(death)
    };
    let dead =
        dump.services.iter().filter_map(|own| Some((own.spec.name.clone(), death(tasks.get(&own.id)?)?)));
    dead.collect()
}

/// The cluster some time after it has settled, with the facts that show restart loops.
pub(super) struct Outlook {
    pub(super) cluster: Cluster,
    /// The services whose tasks end by themselves, and none of which lasts.
    pub(super) exiting: BTreeSet<ServiceId>,
}

impl Outlook {
    /// None if no task has ended by itself, or is going to soon.
    pub(super) fn of(settled: &Cluster, setup: &Arc<Setup>) -> Option<Self> {
        let with_ends = |cluster: &Cluster| -> BTreeSet<ServiceId> {
            let ended = cluster.objects().tasks().filter(|(_, task)| task.ended.is_some());
            ended.filter_map(|(_, task)| RestartLoop::of_end(task.state).and(task.service)).collect()
        };
        let ended = with_ends(settled);
        let rounds = settled.store()?.services().filter_map(|service| {
            let lifetime = lifetime(setup, &service.spec).filter(|time| *time <= WAIT_MAX);
            let round = lifetime.map(|time| time + restart_delay(&service.spec).min(WAIT_MAX));
            Some((service.id, round.or(ended.contains(&service.id).then_some(SimDuration::ZERO))?))
        });
        let (mut exiting, rounds): (BTreeSet<ServiceId>, Vec<SimDuration>) = rounds.unzip();
        let filled = time_to_fill_host(setup, settled.store()?.services().map(|service| &*service.spec));
        let end =
            settled.now() + PROBATION + rounds.into_iter().chain(filled).max()?.times(LOOP_LENGTH_MIN as u64);
        let mut cluster = start_cluster(Arc::clone(setup), 0, Keep::Facts);
        cluster.run_for(end.since(cluster.now()));
        // The kernel may kill other programs than the one that grows.
        exiting.extend(with_ends(&cluster));
        exiting.retain(|service| !fates(*service, &cluster).contains(&Fate::Lasts));
        Some(Outlook { cluster, exiting })
    }
}

/// Why a service has no task in the simulation. None if none of its tasks has an error. `is_assumed` says that the nodes are.
pub(super) fn in_simulation(
    cluster: &Cluster,
    service: ServiceId,
    dumped: Option<&Death>,
    is_assumed: bool,
) -> Option<Death> {
    let store = cluster.store()?;
    let with_error = store.tasks_of_service(service).filter(|task| !task.status.err.is_empty());
    let simulated = with_error.max_by_key(|task| task.id).map(|task| {
        let (is_pending, mut error) = (task.status.state == TaskState::Pending, task.status.err.to_string());
        let obstacle = store.service(service).map(|stored| Obstacle::of(stored, store, cluster));
        if let (true, Some(Obstacle::Unschedulable(reasons))) = (is_pending, obstacle) {
            error.extend(reasons.first().map(|reason| format!("; {}: {}", reason.names[0], reason.detail)));
        }
        let setup = cluster.simulation().view().setup();
        let looping = store
            .service(service)
            .filter(|_| fates(service, cluster).contains(&Fate::Loops(RestartLoop::Crash)));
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
            .map(|kill| causes::of_kill(kill, is_assumed));
        Death { symptom, error, kill, end, is_whole: true, is_simulated: true }
    });
    // The simulation only supplies what the dump conceals.
    let adds = |own: &Death| {
        dumped.is_none_or(|real| {
            !real.is_whole && (real.symptom == Symptom::Wait) == (own.symptom == Symptom::Wait)
        })
    };
    let kill = simulated
        .as_ref()
        .zip(dumped)
        .filter(|(own, real)| own.error == real.error)
        .and_then(|(own, _)| own.kill.clone());
    simulated.filter(adds).or_else(|| Some(Death { kill, is_simulated: true, ..dumped?.clone() }))
}
