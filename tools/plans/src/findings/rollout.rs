//! What the kinds of findings about services that do not get all their tasks share.
use from_stack::specs::{end_of_loop, names_node};
use from_stack::trial::exits::Fate;
use from_stack::trial::{Blockage, End, Runs, ServiceOutcome, ServicePlan, TaskEnd};
use from_stack::words::{list, plain};
use reports::plural;
use sim_core::kernel::SortedSet;
use sim_core::model::{ServiceMode, UpdateState};
use sim_core::record::restart_loops::RestartLoop;

use super::{causes, how_often};

/// The first run whose end passes `is_failure`, and a text such as ` in 3 of 20 runs`. `None` if there is none, or if
/// the data of the service is the cause, which is a finding of its own.
pub(super) fn first_failure<'a>(
    outcomes: &[&'a ServiceOutcome],
    is_failure: fn(&End) -> bool,
) -> Option<(&'a ServiceOutcome, String)> {
    if outcomes.iter().flat_map(|run| &run.data).any(|(note, _)| note.fact.event.ends_the_program()) {
        return None;
    }
    let failed: Vec<&ServiceOutcome> = outcomes.iter().copied().filter(|run| is_failure(&run.end)).collect();
    Some((failed.first()?, how_often(failed.len(), outcomes.len())))
}

/// The end of a sentence about a failed update: `. 2 of 3 tasks keep running.`, or only the full stop if none does.
pub(super) fn survivors(service: &ServicePlan, outcome: &ServiceOutcome) -> String {
    // Tasks that fail in turn never leave the service without one, but none of them keeps running.
    let lasting = outcome.lasting().unwrap_or(service.fewest);
    match (service.fewest.min(lasting), service.before()) {
        (_, 0) | (0, _) => ".".to_owned(),
        (fewest, total) if fewest >= total => ". All its tasks keep running.".to_owned(),
        (fewest, total) if fewest < lasting => {
            format!(". At least {fewest} of {total} tasks {} all the time.", plural(fewest, "runs", "run"))
        }
        (fewest, total) => {
            format!(". {fewest} of {total} tasks {} running.", plural(fewest, "keeps", "keep"))
        }
    }
}

/// ` on worker-1`, if new tasks end by themselves on some of their nodes only.
pub(super) fn where_tasks_end(outcomes: &[&ServiceOutcome]) -> String {
    let nodes: SortedSet<String> =
        outcomes.iter().flat_map(|run| &run.ended_on).map(|node| plain(node)).collect();
    match !nodes.is_empty() && outcomes.iter().all(|run| nodes.len() < run.eligible) {
        true => format!(" on {}", list(&Vec::from_iter(nodes))),
        false => String::new(),
    }
}

/// Sentences that explain why an update pauses or is rolled back in the run with `outcome`, and what follows.
pub(super) fn why_update_fails(
    service: &ServicePlan,
    outcome: &ServiceOutcome,
    all_outcomes: &[&ServiceOutcome],
) -> String {
    let name = format!("{}{}", service.name, where_tasks_end(all_outcomes));
    let why = match &outcome.task_end {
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
    let fates = &outcome.fates;
    let aftermath = match outcome.restart_loop() {
        Some(RestartLoop::Crash) => " Its successors fail too, in a crash loop.",
        Some(RestartLoop::Completion) => " It is restarted again and again.",
        None if fates.contains(&Fate::GivenUp) || fates.contains(&Fate::Done) => {
            " In the end, the restart policy does not replace it."
        }
        None if outcome.replaced > 0
            && !fates.is_empty()
            && fates.iter().all(|fate| *fate == Fate::Lasts) =>
        {
            match outcome.update == Some(UpdateState::RollbackPaused) {
                true => " In the end all replicas run, but the rollback stays paused.",
                false => " In the end all replicas run, but the update stays paused.",
            }
        }
        None => "",
    };
    let limit = outcome.restart_loop().and(outcome.after.as_deref()).and_then(end_of_loop);
    why + aftermath + &limit.map(|limit| format!(" {limit}")).unwrap_or_default()
}

/// True if a service may lack a node only because of the number, size or labels of assumed nodes.
pub(super) fn lacks_assumed_node(runs: &Runs<'_>, outcome: &ServiceOutcome) -> bool {
    let (End::Stuck(Blockage { nodes, .. }), Some(spec)) = (&outcome.end, &outcome.after) else {
        return false;
    };
    if nodes.is_empty() {
        return false;
    }
    let constraints = spec.task.constraints();
    let is_pinned = spec.mode == ServiceMode::Global || constraints.iter().any(names_node);
    let excluded_by = |filter: &str| nodes.iter().any(|reason| reason.filter == filter);
    let prepared = runs.prepared;
    let has_assumed_labels = constraints.iter().any(|constraint| prepared.assumes(constraint));
    let has_assumed_size =
        !prepared.stated.has_sizes_for(spec, &from_stack::inputs::assumed::eligible(&prepared.setup, spec));
    // Assumed nodes have every plugin that can exist.
    if prepared.basis.cluster.is_some() || excluded_by("plugins") {
        return false;
    }
    if nodes.iter().all(|reason| reason.filter == "constraints") {
        return has_assumed_labels;
    }
    let may_have_more_nodes = !prepared.knows_nodes() || has_assumed_labels && excluded_by("constraints");
    excluded_by("resources") && has_assumed_size || !is_pinned && may_have_more_nodes
}

/// Why the program of the new tasks exits, if that is known.
pub(super) fn why_program_exits(
    runs: &Runs<'_>,
    service: &ServicePlan,
    outcome: &ServiceOutcome,
) -> Option<String> {
    let container = &outcome.after.as_ref()?.task.container;
    let killed = |kill| {
        causes::of_kill(
            kill,
            runs.prepared.basis.cluster.is_none() && !runs.prepared.stated.has_size("memory"),
        )
    };
    let need = || {
        Some(format!(
            "The program needs {}, which does not answer at that time.",
            plain(outcome.missing_need.as_ref()?)
        ))
    };
    let reason = reports::why_proxy_exits(&runs.prepared.setup, &service.name, container);
    reason.map(|reason| format!("{reason}.")).or(outcome.memory_kill.map(killed)).or_else(need)
}
