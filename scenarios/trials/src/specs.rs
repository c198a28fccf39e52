//! The times in the spec of a service and in the profile of its image, on which the length of a trial depends.
use scenarios::cluster::secs;
use sim_core::kernel::SimDuration;
use sim_core::model::setup::ImageProfile;
use sim_core::model::setup::by_image::find_by_image;
use sim_core::model::spec::{DEFAULT_RESTART_DELAY, HealthConfig};
use sim_core::model::{ContainerSpec, RestartCondition, RestartPolicy, ServiceSpec, Setup, TaskSpec};

/// The longest time that a trial waits for a first health check to pass. Some programs never become healthy.
const HEALTHY_AFTER_MAX: SimDuration = secs(600);

/// The restart policy of a task, with all defaults filled in.
#[must_use]
pub fn restart_policy(task: &TaskSpec) -> RestartPolicy {
    let policy = task
        .restart
        .unwrap_or(RestartPolicy { condition: RestartCondition::Any, ..RestartPolicy::default() });
    let delay = policy.delay.or(Some(DEFAULT_RESTART_DELAY));
    let window = policy.window.or(Some(SimDuration::ZERO));
    RestartPolicy { delay, window, ..policy }
}

/// How long the replacement of a task waits.
#[must_use]
pub fn restart_delay(spec: &ServiceSpec) -> SimDuration {
    restart_policy(&spec.task).delay.unwrap_or_default()
}

/// The time between SIGTERM and SIGKILL.
#[must_use]
pub fn stop_grace_period(container: &ContainerSpec) -> SimDuration {
    container.stop_grace_period.unwrap_or(SimDuration::from_secs(10))
}

/// The default profile of an image, followed by its profile on each node where that differs.
pub fn profiles<'a>(setup: &'a Setup, image: &'a str) -> impl Iterator<Item = &'a ImageProfile> {
    let entry = find_by_image(image, |key| setup.images.listed.get(key));
    let usual = entry.map_or(&setup.images.unlisted, |entry| &entry.profile);
    let on_hosts = entry.map(|entry| &entry.on).filter(|on_hosts| !on_hosts.is_empty());
    // Whether a node has the image already only matters if it cannot be pulled.
    let equivalent = (on_hosts.is_some() && !usual.missing)
        .then(|| ImageProfile { cached: !usual.cached, ..usual.clone() });
    let differs = move |profile: &&ImageProfile| *profile != usual && Some(*profile) != equivalent.as_ref();
    [usual].into_iter().chain(on_hosts.into_iter().flat_map(|on_hosts| on_hosts.values()).filter(differs))
}

/// How long the health check of a service needs to give up a task. None if it has no check.
#[must_use]
pub fn time_to_fail_check(setup: &Setup, spec: &ServiceSpec) -> Option<SimDuration> {
    let container = &spec.task.container;
    let checks = profiles(setup, &container.image)
        .filter_map(|profile| container.health.as_ref().or(profile.health.check.as_ref()));
    let time = |check: &HealthConfig| {
        let round = check.interval.unwrap_or(secs(30));
        check.start_period.unwrap_or_default() + round.times(u64::from(check.retries.max(3)))
    };
    checks.map(time).max()
}

/// How long the health check of a running task needs to give it up, if each attempt waits for its timeout.
pub(crate) fn time_to_fail_hanging_check(setup: &Setup, spec: &ServiceSpec) -> SimDuration {
    let container = &spec.task.container;
    let mut longest = SimDuration::ZERO;
    for profile in profiles(setup, &container.image) {
        let Some(check) = container.health.as_ref().or(profile.health.check.as_ref()) else { continue };
        let round = check.interval.unwrap_or(secs(30)) + check.timeout.unwrap_or(secs(30));
        longest = longest.max(round.times(u64::from(check.retries.max(3))));
    }
    longest
}

/// How long it may take to stop a task of a service, and to start another one until it runs or is given up.
pub(crate) fn time_to_replace_task(setup: &Setup, spec: &ServiceSpec) -> SimDuration {
    let container = &spec.task.container;
    let start_times = profiles(setup, &container.image).map(|profile| {
        profile.pull + profile.prepare + profile.start + profile.health.healthy_after.min(HEALTHY_AFTER_MAX)
    });
    start_times.max().unwrap_or_default()
        + time_to_fail_check(setup, spec).unwrap_or_default()
        + stop_grace_period(container)
        + DEFAULT_RESTART_DELAY
}
