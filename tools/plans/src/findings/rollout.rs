//! What the kinds of findings about services that do not get all their tasks share.
use reports::plural;

use super::how_often;
use crate::plan::{Runs, ServicePlan};
use crate::trial::{End, ServiceOutcome};

/// The first run in which a service does not converge, and how often that is so. None if its data is the cause, which is a
/// finding of its own.
pub(super) fn first_failure<'a>(seen: &[&'a ServiceOutcome]) -> Option<(&'a ServiceOutcome, String)> {
    if seen.iter().flat_map(|run| &run.data).any(|(note, _)| note.fact.event.ends_the_program()) {
        return None;
    }
    let failed: Vec<&ServiceOutcome> = seen.iter().copied().filter(|run| run.end != End::Converged).collect();
    Some((failed.first()?, how_often(failed.len(), seen.len())))
}

/// ` 2 of 3 tasks keep running.`, or nothing if none does.
pub(super) fn survivors(service: &ServicePlan, seen: &ServiceOutcome) -> String {
    match (seen.fewest, service.before()) {
        (_, 0) | (0, _) => String::new(),
        (fewest, all) if fewest >= all => " All its tasks keep running.".to_owned(),
        (fewest, all) => format!(" {fewest} of {all} tasks {} running.", plural(fewest, "keeps", "keep")),
    }
}

/// Why the program of the new tasks exits, if that is known.
pub(super) fn why_program_exits(
    runs: &Runs<'_>,
    service: &ServicePlan,
    seen: &ServiceOutcome,
) -> Option<String> {
    let container = &seen.after.as_ref()?.task.container;
    reports::why_proxy_exits(&runs.prepared.setup, &service.name, container)
        .map(|reason| format!("{reason}."))
}
