//! A health check may give up before the program has started.
use scenarios::known_images::last_check;
use sim_core::kernel::SimDuration;
use sim_core::model::ContainerSpec;

use crate::findings::commands::disables_check;
use crate::findings::deployed::{self, Deployed};
use crate::findings::{Kind, Level, ReportedFinding, Topic};
use crate::words::span;

pub(crate) const KIND: Kind = Kind {
    code: "check-too-strict",
    level: Level::Warning,
    topic: Topic::Rollout,
    meaning: &[
        "a health check gives up before the assumed start of a known image, or much sooner than it did; or the image's own check is no longer disabled",
    ],
    find: |evidence| deployed::each(evidence, |service| enabled(service).or_else(|| impatient(service))),
};

/// A check that waits this long is patient enough for most programs, whatever it was before.
const PATIENT: SimDuration = SimDuration::from_secs(60);

fn enabled(service: &Deployed<'_>) -> Option<ReportedFinding> {
    let (name, container) = (service.name, service.container());
    let uses_own_check = container.health.as_ref().is_none_or(|health| health.test.is_empty());
    let text = format!("{name} gets the health check of its image again, if that has one: it was disabled.");
    let why = "Swarm stops a task that does not pass it, such as one that runs another command.";
    (disables_check(service.old_container()?) && uses_own_check)
        .then(|| service.finding(&KIND, text, &[why]).at_keys(&["healthcheck"]).about("enabled"))
}

fn impatient(service: &Deployed<'_>) -> Option<ReportedFinding> {
    let (name, container) = (service.name, service.container());
    let is_unknown = |key: &&str| service.is_unknown_setting(&format!("healthcheck.{key}"));
    let waits =
        last_check(container).filter(|_| !["interval", "retries", "start_period"].iter().any(is_unknown))?;
    let period = |container: &ContainerSpec| container.health.as_ref().and_then(|health| health.start_period);
    let is_cut = |old: &ContainerSpec, waited: SimDuration| match period(container) < period(old) {
        true => waits.times(4) <= waited.times(3),
        false => waits.times(2) <= waited && waits < PATIENT,
    };
    let waited =
        service.old_container().and_then(|old| last_check(old).filter(|waited| is_cut(old, *waited)));
    let needs = service.known_image().and_then(|image| image.time_to_start()).filter(|needs| waits < *needs);
    let (subject, contrast) = match (needs, waited) {
        (Some(needs), _) => ("start", format!("but it needs {} to start (assumed)", span(needs))),
        (None, Some(waited)) => ("cut", format!("and no longer after {}", span(waited))),
        (None, None) => return None,
    };
    let text = format!("The health check of {name} gives up after {}, {contrast}.", span(waits));
    let why = "A task that starts more slowly is stopped, again and again. A longer start_period does not delay a quick one.";
    Some(service.finding(&KIND, text, &[why]).at_keys(&["healthcheck", "start_period"]).about(subject))
}
