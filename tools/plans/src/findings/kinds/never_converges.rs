//! A service never gets all its tasks.
use reports::{counted, plural};
use sim_core::internal::RestartLoop;
use sim_core::model::UpdateState;

use crate::findings::{Kind, Level, Proof, ReportedFinding, Topic, causes, claim, rollout};
use crate::specs::{end_of_loop, replicas};
use crate::trial::{End, Obstacle, Runs, ServiceOutcome, ServicePlan, TaskEnd};

pub(crate) const KIND: Kind = Kind {
    code: "never-converges",
    level: Level::Problem,
    topic: Topic::Rollout,
    meaning: &["a service never gets all its tasks, or they are in a crash loop"],
    find: |evidence| evidence.each_service(find),
};

fn find(runs: &Runs<'_>, service: &ServicePlan, seen: &[&ServiceOutcome]) -> Option<ReportedFinding> {
    let (first, often) = rollout::first_failure(seen, |end| matches!(end, End::Stuck(_) | End::Exits(..)))?;
    let (name, is_update) = (&service.name, service.before() > 0 && !first.runs_again && !service.stays());
    let finding = match &first.end {
        End::Converged | End::Paused | End::RolledBack => return None,
        _ if super::volume_suspect::lacks_driver(first) => return None,
        End::Stuck(Obstacle::Unschedulable(nodes)) if nodes.iter().any(|own| own.filter == "volumes") => {
            let text = format!(
                "{name} was not checked: it mounts a cluster volume (CSI), and those are not simulated."
            );
            let effect =
                "Its new tasks cannot be scheduled in the runs, which says nothing about your cluster.";
            return Some(KIND.finding(Some(name), text).because([effect]).at_level(Level::Warning));
        }
        End::Exits(restart_loop, error) => {
            let is_unhealthy = first.task_end == Some(TaskEnd::Unhealthy);
            let (what, rest) = match restart_loop {
                Some(_) if is_unhealthy => ("fail their health check, and are replaced again and again", "."),
                None if is_unhealthy => ("fail their health check, and in the end are not replaced", "."),
                Some(RestartLoop::Crash) => ("are in a crash loop", ": they exit again and again."),
                Some(RestartLoop::Completion) => ("exit with code 0, and are restarted again and again", "."),
                None if error.is_none() => ("exit with code 0, and in the end are not replaced", "."),
                None => ("fail, and in the end the restart policy does not replace them", "."),
            };
            let (new, nodes) = (if service.stays() { "" } else { "new " }, rollout::where_tasks_end(seen));
            let update = first.after.as_ref().and_then(|spec| spec.update).unwrap_or_default();
            let keys = match update.max_failure_ratio_ppb > 0 {
                true => "`max_failure_ratio` and `failure_action` say",
                false => "`failure_action` says",
            };
            let too_late = format!(
                "Nothing is rolled back: an update only reacts to tasks that fail within its `monitor` period, and as its {keys}."
            );
            KIND.finding(Some(name), claim(format!("The {new}tasks of {name}{nodes} {what}{often}"), rest))
                .because(error.as_deref().map(causes::docker_says))
                .because(is_unhealthy.then_some(causes::UNHEALTHY))
                .because(restart_loop.and(first.after.as_deref()).and_then(end_of_loop))
                .because(what_is_left(name, first))
                .because((is_update && service.replaced + service.stopped > 0).then_some(too_late))
        }
        End::Stuck(obstacle) => {
            let text = match is_update
                && first.update != Some(UpdateState::Completed)
                && service.fields.iter().any(|field| field.replaces_tasks)
            {
                true => claim(
                    format!("The update of {name} never ends{often}"),
                    &rollout::survivors(service, first),
                ),
                false => claim(
                    format!("{name} never gets all its tasks{often}"),
                    &format!(": {}.", running_tasks(first)),
                ),
            };
            let mut finding = KIND.finding(Some(name), text);
            finding.reasons.push(causes::of_obstacle(obstacle, first));
            if let Obstacle::Unschedulable(nodes) = obstacle {
                finding.nodes.clone_from(nodes);
            }
            finding.assumed_if(rollout::lacks_assumed_node(runs, first))
        }
    };
    Some(finding.shown_by(first, Proof::Ending).because(rollout::why_program_exits(runs, service, first)))
}

/// How many replicas keep a task, if Swarm gives up the others.
fn what_is_left(name: &str, seen: &ServiceOutcome) -> Option<String> {
    let (left, all) = (seen.lasting().filter(|_| seen.restart_loop().is_none())?, seen.fates.len() as u64);
    let keep = plural(left, "keeps", "keep");
    (0 < left && left < all).then(|| format!("{left} of the {all} replicas of {name} {keep} running."))
}

/// `1 of 3 run`.
fn running_tasks(seen: &ServiceOutcome) -> String {
    let running = seen.kept + seen.replaced + seen.new;
    match seen.after.as_deref().and_then(replicas) {
        Some(all) => format!("{running} of {all} run"),
        None => format!("{} {}", counted(running, "task"), plural(running, "runs", "run")),
    }
}
