//! A health check may give up before the program has started.
use from_stack::specs::check_always_passes;
use from_stack::words::span;
use scenarios::known_images::last_check;
use sim_core::kernel::SimDuration;
use sim_core::model::ContainerSpec;

use crate::findings::commands::disables_check;
use crate::findings::configured::ConfiguredService;
use crate::findings::{Finding, Kind, Level, Topic, settings};

pub(crate) const KIND: Kind = Kind {
    code: "check-too-strict",
    level: Level::Warning,
    topic: Topic::Rollout,
    meaning: &[
        "a health check gives up before the assumed start of a known image, or much sooner than it did; or the image's own check is no longer disabled",
    ],
    find: |evidence| settings::in_plan(evidence, rule),
};

/// A check that gives up this late leaves most programs enough time, whatever it was before.
const AMPLE_TIMEOUT: SimDuration = SimDuration::from_secs(60);

pub(in crate::findings) fn rule(services: &[ConfiguredService<'_>]) -> Vec<Finding> {
    services.iter().filter_map(|service| enabled_again(service).or_else(|| gives_up_early(service))).collect()
}

/// Reports that the health check of the image is no longer disabled.
fn enabled_again(service: &ConfiguredService<'_>) -> Option<Finding> {
    let name = service.name;
    let container = service.container();
    let uses_image_check = container.health.as_ref().is_none_or(|health| health.test.is_empty());
    let text = format!("{name} gets the health check of its image again, if that has one: it was disabled.");
    let reason = "Swarm stops a task that does not pass it, such as one that runs another command.";
    (disables_check(service.old_container()?) && uses_image_check)
        .then(|| service.finding(&KIND, text, &[reason]).at_keys(&["healthcheck"]).about("enabled"))
}

/// Reports a check that gives up before a known image has started, or much sooner than the old check.
fn gives_up_early(service: &ConfiguredService<'_>) -> Option<Finding> {
    let name = service.name;
    let container = service.container();
    if check_always_passes(service.context.setup, service.after) {
        return None;
    }
    let is_unknown = |key: &&str| service.is_unknown_setting(&format!("healthcheck.{key}"));
    let timeout =
        last_check(container).filter(|_| !["interval", "retries", "start_period"].iter().any(is_unknown))?;
    let period = |container: &ContainerSpec| container.health.as_ref().and_then(|health| health.start_period);
    let is_shortened = |old: &ContainerSpec, old_timeout: SimDuration| match period(container) < period(old) {
        true => timeout.times(4) <= old_timeout.times(3),
        false => timeout.times(2) <= old_timeout && timeout < AMPLE_TIMEOUT,
    };
    let old_timeout = service
        .old_container()
        .and_then(|old| last_check(old).filter(|old_timeout| is_shortened(old, *old_timeout)));
    let start_time = service
        .known_image()
        .and_then(|image| image.time_to_start())
        .filter(|start_time| timeout < *start_time);
    let (subject, contrast) = match (start_time, old_timeout) {
        (Some(start_time), _) => ("start", format!("but it needs {} to start (assumed)", span(start_time))),
        (None, Some(old_timeout)) => ("cut", format!("and no longer after {}", span(old_timeout))),
        (None, None) => return None,
    };
    let text = format!("The health check of {name} gives up after {}, {contrast}.", span(timeout));
    let reason = "A task that starts more slowly is stopped, again and again. A longer start_period does not delay a quick one.";
    Some(service.finding(&KIND, text, &[reason]).at_keys(&["healthcheck", "start_period"]).about(subject))
}
