//! Tasks of a global service that no longer fit their nodes stop together, whatever the file says about updates.
use reports::counted;
use sim_core::model::ServiceMode;

use crate::findings::deployed::{self, DeployedService};
use crate::findings::{Finding, Kind, Level, Topic};

pub(crate) const KIND: Kind = Kind {
    code: "stops-at-once",
    level: Level::Warning,
    topic: Topic::Rollout,
    meaning: &["tasks of a global service no longer fit their nodes, and stop together"],
    find: |evidence| deployed::each(evidence, simultaneous_stop),
};

/// Reports a global service of which a change of placement alone stops two or more tasks.
fn simultaneous_stop(service: &DeployedService<'_>) -> Option<Finding> {
    let is_placement = |path: &str| path.starts_with("deploy.placement");
    let moved = service.plan.fields.iter().any(|field| is_placement(&field.path));
    let replaces = service.plan.fields.iter().any(|field| field.replaces_tasks);
    // The tasks of a replicated service move in an ordinary update.
    let is_global = service.outcomes[0].after.as_ref().is_some_and(|spec| spec.mode == ServiceMode::Global);
    let gone = service.outcomes[0].stopped + service.outcomes[0].replaced;
    // An outage without end says this already.
    if !moved
        || replaces
        || !is_global
        || gone < 2
        || service.outcomes.iter().all(|run| run.requests.is_some() && run.stays_down())
    {
        return None;
    }
    let total = counted(service.plan.before(), "task");
    let text =
        format!("{gone} of {total} of {} stop at once: update_config does not apply here.", service.name);
    Some(KIND.finding(Some(service.name), text))
}
