//! A health check runs the placeholder that advice shows for a command that only the user knows.
use crate::findings::{Kind, Level, ReportedFinding, Topic};
use crate::trial::{ServiceOutcome, ServicePlan};

const PLACEHOLDER: &str = "your-check";

pub(crate) const KIND: Kind = Kind {
    code: "placeholder-check",
    level: Level::Problem,
    topic: Topic::Rollout,
    meaning: &[
        "a health check runs `your-check`, the placeholder of [advice](advice.md), so no task becomes healthy",
    ],
    find: |evidence| evidence.each_deployed(|_, service, seen| placeholder_check(service, seen)),
};

fn placeholder_check(service: &ServicePlan, seen: &ServiceOutcome) -> Option<ReportedFinding> {
    let test = &seen.after.as_ref()?.task.container.health.as_ref()?.test;
    if test.get(1)?.split_whitespace().next() != Some(PLACEHOLDER) {
        return None;
    }
    let name = &service.name;
    let text = format!(
        "The health check of {name} runs the placeholder `{PLACEHOLDER}`, so no new task becomes healthy."
    );
    let mut finding = KIND.finding(Some(name), text);
    finding.reasons.push("Replace it with a command that succeeds when the service answers.".to_owned());
    Some(finding.at_keys(&["healthcheck", "test"]))
}
