//! Programs that end by themselves, and what becomes of their replicas.
use scenarios::Cluster;
use scenarios::cluster::secs;
use sim_core::internal::{RestartLoop, tasks_by_replica};
use sim_core::kernel::SimDuration;
use sim_core::model::{HostId, ServiceId, ServiceSpec, Setup, TaskId, TaskState};

use crate::specs::restart_delay;

/// The longest time that a trial waits for a program to use up its memory, or to become healthy or unhealthy.
pub(crate) const WAIT_MAX: SimDuration = secs(600);
/// The time in which the managers learn that a program has exited.
const REPORT_TIME: SimDuration = secs(2);

/// What has become of a replica.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Fate {
    /// Its task runs, and is not one of a loop.
    Lasts,
    Loops(RestartLoop),
    /// Its task has failed, and has no successor.
    GivenUp,
    /// Its task waits, or is done.
    Idle,
}

/// The fate of each replica of a service, in a cluster that keeps its facts.
pub(crate) fn fates(service: ServiceId, cluster: &Cluster) -> Vec<Fate> {
    let objects = cluster.objects();
    let state = |task: &TaskId| Some(objects.task(*task)?.state);
    let fate =
        |tasks: &Vec<TaskId>| match RestartLoop::ongoing(tasks, cluster.facts(), objects, cluster.now()) {
            Some((kind, _)) => Fate::Loops(kind),
            None if tasks.iter().any(|task| state(task) == Some(TaskState::Running)) => Fate::Lasts,
            None if tasks.last().and_then(state) == Some(TaskState::Failed) => Fate::GivenUp,
            None => Fate::Idle,
        };
    tasks_by_replica(service, objects).iter().map(fate).collect()
}

/// The loop that one of these replicas is in.
pub(crate) fn restart_loop(fates: &[Fate]) -> Option<RestartLoop> {
    fates.iter().find_map(|fate| if let Fate::Loops(kind) = fate { Some(*kind) } else { None })
}

/// How long a task runs until its program exits, reaches its memory limit or fails its health check. None if it lasts.
pub(crate) fn lifetime(setup: &Setup, spec: &ServiceSpec) -> Option<SimDuration> {
    let (task, image) = (&spec.task, &spec.task.container.image);
    let profile = setup.images.profile(image, HostId(0));
    let limit =
        task.resources.as_ref().and_then(|resources| u64::try_from(resources.limits?.memory_bytes).ok());
    let killed = limit
        .filter(|bytes| *bytes > 0)
        .and_then(|limit| setup.extensions().memory_of(image).time_to_exceed(limit));
    let unhealthy = profile.health.unhealthy_after.zip(time_to_fail_check(setup, spec));
    let gradual = killed.into_iter().chain(unhealthy.map(|(after, checks)| after + checks));
    gradual.filter(|time| *time <= WAIT_MAX).chain(profile.exit.map(|exit| exit.after + REPORT_TIME)).min()
}

/// How long the health check of a service needs to give up a task. None if it has no check.
pub(super) fn time_to_fail_check(setup: &Setup, spec: &ServiceSpec) -> Option<SimDuration> {
    let container = &spec.task.container;
    let of_image = &setup.images.profile(&container.image, HostId(0)).health.check;
    let check = container.health.as_ref().or(of_image.as_ref())?;
    let interval = check.interval.unwrap_or(secs(30));
    Some(check.start_period.unwrap_or_default() + interval.times(u64::from(check.retries.max(3))))
}

/// True if the tasks of a restart loop would serve for longer than they pause.
pub(crate) fn is_slow_loop(setup: &Setup, spec: &ServiceSpec) -> bool {
    let listens_after = setup.images.profile(&spec.task.container.image, HostId(0)).server.listens_after;
    lifetime(setup, spec) > Some(restart_delay(spec) + listens_after.times(2) + REPORT_TIME)
}
