//! What the kinds of findings about services that do not get all their tasks share.
use std::collections::BTreeSet;

use reports::plural;
use sim_core::internal::RestartLoop;
use sim_core::model::{ServiceMode, UpdateState};

use super::{causes, how_often};
use crate::specs::{end_of_loop, names_node};
use crate::trial::exits::Fate;
use crate::trial::{End, Obstacle, Runs, ServiceOutcome, ServicePlan, TaskEnd};
use crate::words::{list, plain};

/// The first run in which a service ends in a certain way, and how often that is so. None if its data is the cause, which is a
/// finding of its own.
pub(super) fn first_failure<'a>(
    seen: &[&'a ServiceOutcome],
    is_meant: fn(&End) -> bool,
) -> Option<(&'a ServiceOutcome, String)> {
    if seen.iter().flat_map(|run| &run.data).any(|(note, _)| note.fact.event.ends_the_program()) {
        return None;
    }
    let failed: Vec<&ServiceOutcome> = seen.iter().copied().filter(|run| is_meant(&run.end)).collect();
    Some((failed.first()?, how_often(failed.len(), seen.len())))
}

/// `. 2 of 3 tasks keep running.`, or only the full stop if none does.
pub(super) fn survivors(service: &ServicePlan, seen: &ServiceOutcome) -> String {
    // Tasks that fail in turn never leave the service without one, but none of them keeps running.
    let lasting = seen.lasting().unwrap_or(service.fewest);
    match (service.fewest.min(lasting), service.before()) {
        (_, 0) | (0, _) => ".".to_owned(),
        (fewest, all) if fewest >= all => ". All its tasks keep running.".to_owned(),
        (fewest, all) if fewest < lasting => {
            format!(". At least {fewest} of {all} tasks {} all the time.", plural(fewest, "runs", "run"))
        }
        (fewest, all) => format!(". {fewest} of {all} tasks {} running.", plural(fewest, "keeps", "keep")),
    }
}

/// ` on worker-1`, if new tasks end by themselves on some of their nodes only.
pub(super) fn where_tasks_end(seen: &[&ServiceOutcome]) -> String {
    let nodes: BTreeSet<String> = seen.iter().flat_map(|run| &run.ended_on).map(|node| plain(node)).collect();
    match !nodes.is_empty() && seen.iter().all(|run| nodes.len() < run.eligible) {
        true => format!(" on {}", list(&Vec::from_iter(nodes))),
        false => String::new(),
    }
}

/// Why an update pauses or is rolled back.
pub(super) fn why_update_fails(
    service: &ServicePlan,
    seen: &ServiceOutcome,
    all: &[&ServiceOutcome],
) -> String {
    let name = format!("{}{}", service.name, where_tasks_end(all));
    let why = match &seen.task_end {
        Some(TaskEnd::Failed(error)) => format!("A new task of {name} fails. {}", causes::docker_says(error)),
        Some(TaskEnd::Unhealthy) => {
            format!("A new task of {name} fails its health check, so Swarm stops it.")
        }
        Some(TaskEnd::Completed) => {
            format!(
                "A new task of {name} ends with code 0 within update_config.monitor, which docker counts as a failure."
            )
        }
        None => format!(
            "A new task of {name} stops within update_config.monitor, which docker counts as a failure."
        ),
    };
    let fates = &seen.fates;
    let then = match seen.restart_loop() {
        Some(RestartLoop::Crash) => " Its successors fail too, in a crash loop.",
        Some(RestartLoop::Completion) => " It is restarted again and again.",
        None if fates.contains(&Fate::GivenUp) || fates.contains(&Fate::Done) => {
            " In the end, the restart policy does not replace it."
        }
        None if seen.replaced > 0 && !fates.is_empty() && fates.iter().all(|fate| *fate == Fate::Lasts) => {
            match seen.update == Some(UpdateState::RollbackPaused) {
                true => " In the end all replicas run, but the rollback stays paused.",
                false => " In the end all replicas run, but the update stays paused.",
            }
        }
        None => "",
    };
    let limit = seen.restart_loop().and(seen.after.as_deref()).and_then(end_of_loop);
    why + then + &limit.map(|limit| format!(" {limit}")).unwrap_or_default()
}

/// True if a service may lack a node only because of the number, size or labels of assumed nodes.
pub(super) fn lacks_assumed_node(runs: &Runs<'_>, seen: &ServiceOutcome) -> bool {
    let (End::Stuck(Obstacle::Unschedulable(nodes)), Some(spec)) = (&seen.end, &seen.after) else {
        return false;
    };
    let constraints = spec.task.constraints();
    let is_tied = spec.mode == ServiceMode::Global || constraints.iter().any(names_node);
    let excluded_by = |filter: &str| nodes.iter().any(|reason| reason.filter == filter);
    let prepared = runs.prepared;
    let has_assumed_labels = constraints.iter().any(|one| prepared.assumes(one));
    let has_assumed_size =
        !prepared.stated.has_sizes_for(spec, &crate::inputs::assumed::eligible(&prepared.setup, spec));
    // Assumed nodes have every plugin that can exist.
    prepared.basis.cluster.is_none()
        && !excluded_by("plugins")
        && match nodes.iter().all(|reason| reason.filter == "constraints") {
            true => has_assumed_labels,
            false => {
                excluded_by("resources") && has_assumed_size
                    || !is_tied
                        && (!prepared.knows_nodes() || has_assumed_labels && excluded_by("constraints"))
            }
        }
}

/// Why the program of the new tasks exits, if that is known.
pub(super) fn why_program_exits(
    runs: &Runs<'_>,
    service: &ServicePlan,
    seen: &ServiceOutcome,
) -> Option<String> {
    let container = &seen.after.as_ref()?.task.container;
    let killed = |kill| {
        causes::of_kill(
            kill,
            runs.prepared.basis.cluster.is_none() && !runs.prepared.stated.has_size("memory"),
        )
    };
    let need = || {
        Some(format!(
            "The program needs {}, which does not answer at that time.",
            plain(seen.missing_need.as_ref()?)
        ))
    };
    let reason = reports::why_proxy_exits(&runs.prepared.setup, &service.name, container);
    reason.map(|reason| format!("{reason}.")).or(seen.memory_kill.map(killed)).or_else(need)
}
