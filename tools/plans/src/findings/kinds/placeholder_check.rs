//! A health check runs the placeholder that advice shows for a command that only the user knows.
use crate::findings::configured::ConfiguredService;
use crate::findings::{Finding, Kind, Level, Topic, settings};

pub(crate) const KIND: Kind = Kind {
    code: "placeholder-check",
    level: Level::Problem,
    topic: Topic::Rollout,
    meaning: &[
        "a health check runs `your-check`, the placeholder of [advice](../reference/advice.md), so no task becomes healthy",
    ],
    find: |evidence| settings::in_plan(evidence, rule),
};

pub(in crate::findings) fn rule(services: &[ConfiguredService<'_>]) -> Vec<Finding> {
    services.iter().filter_map(placeholder_check).collect()
}

fn placeholder_check(service: &ConfiguredService<'_>) -> Option<Finding> {
    service.container().health.as_ref().filter(|check| check.is_placeholder())?;
    let name = service.name;
    let text = format!(
        "The health check of {name} runs the placeholder `your-check`, so no new task becomes healthy."
    );
    let remedy = "Replace it with a command that succeeds when the service answers.";
    Some(KIND.finding(Some(name), text).at_keys(&["healthcheck", "test"]).because([remedy]))
}
