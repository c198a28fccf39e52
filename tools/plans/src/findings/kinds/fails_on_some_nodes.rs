//! New tasks fail on some nodes, until the scheduler puts them on others.
use from_stack::trial::{End, Runs, ServiceOutcome, ServicePlan, TaskEnd};

use crate::findings::{Finding, Kind, Level, Topic, causes, how_often, rollout};

pub(crate) const KIND: Kind = Kind {
    code: "fails-on-some-nodes",
    level: Level::Problem,
    topic: Topic::Rollout,
    meaning: &["new tasks fail on some nodes until they are placed on others"],
    find: |evidence| evidence.each_service(find),
};

fn find(_: &Runs<'_>, service: &ServicePlan, outcomes: &[&ServiceOutcome]) -> Option<Finding> {
    let has_failed =
        |run: &&ServiceOutcome| !run.ended_on.is_empty() && run.task_end != Some(TaskEnd::Completed);
    let failed: Vec<&ServiceOutcome> = outcomes.iter().copied().filter(has_failed).collect();
    let first = failed.first()?;
    let nodes = rollout::where_tasks_end(outcomes);
    if nodes.is_empty() || service.stays() || outcomes.iter().any(|run| run.end != End::Converged) {
        return None;
    }
    let reason = match &first.task_end {
        Some(TaskEnd::Failed(error)) => causes::docker_says(error),
        Some(TaskEnd::Unhealthy | TaskEnd::Completed) | None => causes::UNHEALTHY.to_owned(),
    };
    let name = &service.name;
    let frequency = how_often(failed.len(), outcomes.len());
    let finding = KIND.finding(Some(name), format!("New tasks of {name} fail{nodes}{frequency}."));
    let end = "In the end all replicas run, on other nodes.".to_owned();
    Some(finding.because([reason, end]))
}
