//! Programs that end by themselves, and what becomes of their replicas.
use scenarios::Cluster;
use scenarios::cluster::secs;
use scenarios::profile::{Clue, Role};
use sim_core::Store;
use sim_core::kernel::{SimDuration, SimTime, SortedSet};
use sim_core::model::setup::ImageProfile;
use sim_core::model::{
    ContainerEvent, Fact, FactRecord, HostId, NeedFact, OomKill, ServiceId, ServiceSpec, Setup, TaskId,
    TaskState,
};
use sim_core::record::Recording;
use sim_core::record::restart_loops::{RestartLoop, tasks_by_replica};
pub use trials::profiles;
pub(crate) use trials::time_to_fail_check;

use super::TaskEnd;
use crate::specs::{memory_limit, replicas, restart_delay};

/// The longest time that a trial waits for a program to use up its memory, for a command to end, or for a health check to pass.
pub const WAIT_MAX: SimDuration = secs(600);
/// The longest time that a trial waits for a program to hang or to turn unhealthy.
pub(crate) const ONSET_MAX: SimDuration = secs(3_600);
/// Tasks that are restarted more often than this are in a loop, even if they always were.
const PERIOD_MIN: SimDuration = secs(60);
/// The time in which the managers learn that a program has exited.
const REPORT_TIME: SimDuration = secs(2);

/// What has become of a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// Its task runs, and is not one of a loop.
    Lasts,
    /// Its tasks end and are restarted again and again.
    Loops(RestartLoop),
    /// Its task has failed or was stopped as unhealthy, and has no successor.
    GivenUp,
    /// Its task has exited with code 0, and has no successor.
    Done,
    /// Its task waits.
    Idle,
}

/// The fate of each replica that a service still has, in a cluster that keeps its facts.
pub fn fates(service: ServiceId, cluster: &Cluster) -> Vec<Fate> {
    let is_kept = |tasks: &&Vec<TaskId>| {
        let newest = tasks.last().and_then(|task| cluster.objects().task(*task));
        newest.is_some_and(|task| task.desired != TaskState::Remove && task.state != TaskState::Shutdown)
    };
    tasks_by_replica(service, cluster.objects())
        .iter()
        .filter(is_kept)
        .map(|tasks| fate(tasks, cluster))
        .collect()
}

/// The fate of the replica with these tasks, of which the oldest comes first.
pub(super) fn fate(tasks: &[TaskId], cluster: &Cluster) -> Fate {
    let objects = cluster.objects();
    let state = |task: &TaskId| Some(objects.task(*task)?.state);
    let has_failed =
        |task: &TaskId| state(task) == Some(TaskState::Failed) || has_ended_unhealthy(*task, cluster);
    match RestartLoop::ongoing(tasks, cluster.facts(), objects, cluster.now()) {
        Some((kind, _)) => Fate::Loops(kind),
        None if tasks.iter().any(|task| state(task) == Some(TaskState::Running)) => Fate::Lasts,
        None if tasks.last().is_some_and(has_failed) => Fate::GivenUp,
        None if tasks.last().and_then(state) == Some(TaskState::Complete) => Fate::Done,
        None => Fate::Idle,
    }
}

/// The nodes on which tasks of `service` that were created since `start` have ended as `end` says.
pub(super) fn nodes_of_ends(
    service: ServiceId,
    end: &TaskEnd,
    cluster: &Cluster,
    start: SimTime,
) -> SortedSet<String> {
    let objects = cluster.objects();
    let node = |record: &FactRecord| {
        let Fact::TaskCreated { task, .. } = record.fact else { return None };
        let entry = objects.task(task).filter(|entry| entry.service == Some(service))?;
        let has_same_end = match end {
            TaskEnd::Failed(_) => RestartLoop::of_end(entry.state) == Some(RestartLoop::Crash),
            TaskEnd::Unhealthy => has_ended_unhealthy(task, cluster),
            TaskEnd::Completed => entry.state == TaskState::Complete,
        };
        entry.node.filter(|_| has_same_end).map(|node| objects.node_name(node))
    };
    cluster.facts().iter().rev().take_while(|record| record.time >= start).filter_map(node).collect()
}

/// True if a task is complete only because Swarm has stopped it as unhealthy. No state or error shows that, only the facts.
pub fn has_ended_unhealthy(task: TaskId, cluster: &Cluster) -> bool {
    let is_verdict = |fact: &Fact| {
        let Fact::Container { task: checked_task, event, .. } = fact else { return false };
        *checked_task == task && matches!(event, ContainerEvent::Unhealthy)
    };
    cluster.objects().task(task).is_some_and(|entry| entry.state == TaskState::Complete)
        && cluster.facts().iter().rev().any(|record| is_verdict(&record.fact))
}

/// The out-of-memory kill that has ended the latest failed task of `service`. `None` if that task has failed
/// otherwise, or before `start`.
pub fn memory_kill(
    service: ServiceId,
    store: &Store,
    recording: &Recording,
    start: SimTime,
) -> Option<OomKill> {
    let failed = store.tasks_of_service(service).filter(|task| task.status.state == TaskState::Failed);
    let latest = failed.max_by_key(|task| task.status.timestamp)?;
    recording.details().rev().find_map(|record| {
        let Fact::OutOfMemory(kill) = &record.fact else { return None };
        (kill.task == latest.id && !kill.is_child && record.time >= start).then_some(*kill)
    })
}

/// The dependency, such as `db:5432`, that a task of `service` still lacked when it ended by itself. The latest such
/// fact since `start` counts.
pub(super) fn missing_need(service: ServiceId, recording: &Recording, start: SimTime) -> Option<String> {
    let mut visited_tasks = SortedSet::new();
    recording.details().rev().take_while(|record| record.time >= start).find_map(|record| {
        let Fact::Need(event) = &record.fact else { return None };
        let task = recording.census.task(event.task()).filter(|task| task.service == Some(service))?;
        let is_latest_of_task = visited_tasks.insert(event.task());
        let NeedFact::Missing(need) = event else { return None };
        let port = need.port.map(|port| format!(":{port}")).unwrap_or_default();
        RestartLoop::of_end(task.state).filter(|_| is_latest_of_task).map(|_| format!("{}{port}", need.name))
    })
}

/// True if the tasks of a service are meant to do some work, exit with code 0 and be restarted later, as a cron job is. That is its
/// role, unless its old tasks show more: `did_repeat` says whether they did so. It is `None` for a new service.
pub(super) fn is_periodic(setup: &Setup, spec: &ServiceSpec, did_repeat: Option<bool>) -> bool {
    let role = reports::analysis::roles::role_of(&[spec], false, setup);
    match did_repeat.filter(|_| role.clue != Clue::Stated) {
        Some(did_repeat) => {
            did_repeat && lifetime(setup, spec).unwrap_or_default() + restart_delay(spec) >= PERIOD_MIN
        }
        None => matches!(role.value, Role::Periodic(_)),
    }
}

/// The kind of the first restart loop among `fates`.
pub fn restart_loop(fates: &[Fate]) -> Option<RestartLoop> {
    fates.iter().find_map(|fate| if let Fate::Loops(kind) = fate { Some(*kind) } else { None })
}

/// How long a task runs until its program or command exits, runs out of memory or fails its health check. None if it lasts.
/// If that depends on the node, it is the longest such time.
pub fn lifetime(setup: &Setup, spec: &ServiceSpec) -> Option<SimDuration> {
    profiles(setup, &spec.task.container.image)
        .filter_map(|profile| lifetime_with(profile, setup, spec))
        .max()
}

/// True if the image of a service behaves differently on some nodes.
pub(super) fn differs_by_node(setup: &Setup, spec: &ServiceSpec) -> bool {
    profiles(setup, &spec.task.container.image).nth(1).is_some()
}

/// The [`lifetime`] of a task on a node where its image has `profile`.
fn lifetime_with(profile: &ImageProfile, setup: &Setup, spec: &ServiceSpec) -> Option<SimDuration> {
    let image = &spec.task.container.image;
    let time_to_kill = usable_memory(setup, spec)
        .and_then(|bytes| setup.memory_of(image).time_to_exceed(bytes.unsigned_abs()));
    let onset = profile.health.unhealthy_after.filter(|time| *time <= ONSET_MAX);
    let time_to_unhealthy = onset.zip(time_to_fail_check(setup, spec)).map(|(onset, checks)| onset + checks);
    // A command such as `sleep 1d` only keeps a container alive.
    let exit_of_command =
        || setup.images.natural_end(&spec.task.container).filter(|exit| exit.after <= WAIT_MAX);
    let exit = profile.exit.or_else(exit_of_command).map(|exit| exit.after + REPORT_TIME);
    time_to_kill.filter(|time| *time <= WAIT_MAX).into_iter().chain(time_to_unhealthy).chain(exit).min()
}

/// The age at which the program of a service hangs, on the node where that takes longest. None if no trial waits for that.
pub fn time_to_hang(setup: &Setup, spec: &ServiceSpec) -> Option<SimDuration> {
    let times = profiles(setup, &spec.task.container.image).filter_map(|profile| profile.server.hangs_after);
    times.filter(|time| *time <= ONSET_MAX).max()
}

/// True if an image hangs or turns unhealthy later than any trial looks.
pub fn fails_unseen(setup: &Setup, image: &str) -> bool {
    profiles(setup, image)
        .any(|profile| profile.server.hangs_after.max(profile.health.unhealthy_after) > Some(ONSET_MAX))
}

/// A kill for memory that follows from `--images`, and that no trial sees: it comes too late, or only hits a child process.
#[derive(Clone, Copy)]
pub struct UnseenKill {
    /// The bytes in use.
    pub bytes: i64,
    /// How long the task has run by then.
    pub age: SimDuration,
    /// True if only a child process is killed, so that the task keeps running.
    pub is_child: bool,
    /// False if the task fills the largest node.
    pub is_at_limit: bool,
}

/// Calculates the out-of-memory kill of a task of `spec`. `None` if there is none, or if trials show it.
pub fn unseen_kill(setup: &Setup, spec: &ServiceSpec) -> Option<UnseenKill> {
    let memory = setup.memory_of(&spec.task.container.image);
    let bytes = usable_memory(setup, spec)?;
    let age = memory
        .time_to_exceed(bytes.unsigned_abs())
        .filter(|age| lifetime(setup, spec).is_none_or(|end| *age <= end))?;
    (memory.in_child || age > WAIT_MAX).then_some(UnseenKill {
        bytes,
        age,
        is_child: memory.in_child,
        is_at_limit: memory_limit(spec) == Some(bytes),
    })
}

/// The most bytes that a task can use: its memory limit or the memory of the largest node, whichever is less.
fn usable_memory(setup: &Setup, spec: &ServiceSpec) -> Option<i64> {
    host_memories(setup).max().into_iter().chain(memory_limit(spec)).min()
}

/// How long to watch programs that would last alone, and that grow so much that they may fill a host together.
pub fn time_to_fill_host<'a>(
    setup: &Setup,
    specs: impl Iterator<Item = &'a ServiceSpec>,
) -> Option<SimDuration> {
    let mut total = 0_u64;
    let mut has_leak = false;
    for spec in specs {
        let memory = setup.memory_of(&spec.task.container.image);
        let grown = memory.initial.saturating_add(memory.growth_per_hour / 3_600 * WAIT_MAX.as_secs());
        let bounds = memory.ceiling.into_iter().chain(memory_limit(spec).map(i64::unsigned_abs));
        total =
            total.saturating_add(bounds.fold(grown, Ord::min).saturating_mul(replicas(spec).unwrap_or(1)));
        has_leak |= memory.growth_per_hour > 0 && lifetime(setup, spec).is_none();
    }
    (has_leak && total > host_memories(setup).min()?.unsigned_abs()).then_some(WAIT_MAX)
}

fn host_memories(setup: &Setup) -> impl Iterator<Item = i64> {
    setup.hosts.values().map(|host| host.resources.memory_bytes)
}

/// True if the tasks of a restart loop would serve for longer than they pause.
pub fn is_slow_loop(setup: &Setup, spec: &ServiceSpec) -> bool {
    let listens_after = setup.images.profile(&spec.task.container.image, HostId(0)).server.listens_after;
    let grows = setup.memory_of(&spec.task.container.image).growth_per_hour > 0;
    lifetime(setup, spec).or(grows.then_some(WAIT_MAX))
        > Some(restart_delay(spec) + listens_after.times(2) + REPORT_TIME)
}

/// True if the program of a service would listen for some seconds before it ends by itself.
pub(super) fn listens_for_a_while(setup: &Setup, spec: &ServiceSpec) -> bool {
    let listens_after = setup.images.profile(&spec.task.container.image, HostId(0)).server.listens_after;
    lifetime(setup, spec) >= Some(listens_after + REPORT_TIME + secs(3))
}
