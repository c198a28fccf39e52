//! A service never gets all its tasks.
use from_stack::specs::{end_of_loop, replicas};
use from_stack::trial::{Blockage, End, Runs, ServiceOutcome, ServicePlan, TaskEnd};
use reports::{counted, plural};
use sim_core::model::UpdateState;
use sim_core::record::restart_loops::RestartLoop;

use crate::findings::{Finding, Kind, Level, Proof, Topic, causes, claim, rollout};

pub(crate) const KIND: Kind = Kind {
    code: "never-converges",
    level: Level::Problem,
    topic: Topic::Rollout,
    meaning: &["a service never gets all its tasks, or they are in a crash loop"],
    find: |evidence| evidence.each_service(find),
};

fn find(runs: &Runs<'_>, service: &ServicePlan, outcomes: &[&ServiceOutcome]) -> Option<Finding> {
    let (first, frequency) =
        rollout::first_failure(outcomes, |end| matches!(end, End::Stuck(_) | End::Exits(..)))?;
    let name = &service.name;
    let finding = match &first.end {
        End::Converged | End::Paused | End::RolledBack => return None,
        _ if super::volume_suspect::lacks_driver(first) => return None,
        End::Stuck(blockage) if blockage.has_filter("volumes") => {
            let text = format!(
                "{name} was not checked: it mounts a cluster volume (CSI), and those are not simulated."
            );
            let effect =
                "Its new tasks cannot be scheduled in the runs, which says nothing about your cluster.";
            return Some(KIND.finding(Some(name), text).because([effect]).at_level(Level::Warning));
        }
        End::Exits(restart_loop, error) => {
            exits_finding(service, first, outcomes, *restart_loop, error.as_deref(), &frequency)
        }
        End::Stuck(blockage) => stuck_finding(service, first, blockage, &frequency)
            .assumed_if(rollout::lacks_assumed_node(runs, first)),
    };
    Some(finding.shown_by(first, Proof::Ending).because(rollout::why_program_exits(runs, service, first)))
}

/// True if the deployment changes a service that had tasks, other than by running a job again.
fn is_update(service: &ServicePlan, run: &ServiceOutcome) -> bool {
    service.before() > 0 && !run.runs_again && !service.stays()
}

/// Reports tasks that exit in `run`, in a `restart_loop` or until the restart policy gives up. `error` is docker's error
/// for them, and `frequency` says in how many runs the service fails.
fn exits_finding(
    service: &ServicePlan,
    run: &ServiceOutcome,
    outcomes: &[&ServiceOutcome],
    restart_loop: Option<RestartLoop>,
    error: Option<&str>,
    frequency: &str,
) -> Finding {
    let name = &service.name;
    let is_unhealthy = run.task_end == Some(TaskEnd::Unhealthy);
    let (predicate, rest) = match restart_loop {
        Some(_) if is_unhealthy => ("fail their health check, and are replaced again and again", "."),
        None if is_unhealthy => ("fail their health check, and in the end are not replaced", "."),
        Some(RestartLoop::Crash) => ("are in a crash loop", ": they exit again and again."),
        Some(RestartLoop::Completion) => ("exit with code 0, and are restarted again and again", "."),
        None if error.is_none() => ("exit with code 0, and in the end are not replaced", "."),
        None => ("fail, and in the end the restart policy does not replace them", "."),
    };
    let new = if service.stays() { "" } else { "new " };
    let nodes = rollout::where_tasks_end(outcomes);
    let update = run.after.as_ref().and_then(|spec| spec.update).unwrap_or_default();
    let keys = match update.max_failure_ratio_ppb > 0 {
        true => "`max_failure_ratio` and `failure_action` say",
        false => "`failure_action` says",
    };
    let too_late = format!(
        "Nothing is rolled back: an update only reacts to tasks that fail within its `monitor` period, and as its {keys}."
    );
    KIND.finding(Some(name), claim(format!("The {new}tasks of {name}{nodes} {predicate}{frequency}"), rest))
        .because(error.map(causes::docker_says))
        .because(is_unhealthy.then_some(causes::UNHEALTHY))
        .because(restart_loop.and(run.after.as_deref()).and_then(end_of_loop))
        .because(surviving_replicas(name, run))
        .because((is_update(service, run) && service.replaced + service.stopped > 0).then_some(too_late))
}

/// Reports that `blockage` keeps a service from getting all its tasks in `run`.
fn stuck_finding(
    service: &ServicePlan,
    run: &ServiceOutcome,
    blockage: &Blockage,
    frequency: &str,
) -> Finding {
    let name = &service.name;
    let is_update_stuck = is_update(service, run)
        && run.update != Some(UpdateState::Completed)
        && service.fields.iter().any(|field| field.replaces_tasks);
    let text = match is_update_stuck {
        true => {
            claim(format!("The update of {name} never ends{frequency}"), &rollout::survivors(service, run))
        }
        false => claim(
            format!("{name} never gets all its tasks{frequency}"),
            &format!(": {}.", running_tasks(run)),
        ),
    };
    let mut finding = KIND.finding(Some(name), text);
    finding.reasons.push(causes::of_blockage(blockage, run));
    finding.nodes.clone_from(&blockage.nodes);
    finding
}

/// A sentence about how many replicas keep a task, if Swarm gives up the others.
fn surviving_replicas(name: &str, run: &ServiceOutcome) -> Option<String> {
    let left = run.lasting().filter(|_| run.restart_loop().is_none())?;
    let total = run.fates.len() as u64;
    let keep = plural(left, "keeps", "keep");
    (0 < left && left < total).then(|| format!("{left} of the {total} replicas of {name} {keep} running."))
}

/// How many tasks run at the end, in words: `1 of 3 run`.
fn running_tasks(run: &ServiceOutcome) -> String {
    let running = run.kept + run.replaced + run.new;
    match run.after.as_deref().and_then(replicas) {
        Some(total) => format!("{running} of {total} run"),
        None => format!("{} {}", counted(running, "task"), plural(running, "runs", "run")),
    }
}
