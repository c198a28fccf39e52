//! Tasks of a global service that no longer fit their nodes stop together, whatever the file says about updates.
use reports::counted;
use sim_core::model::ServiceMode;

use crate::findings::{Kind, Level, ReportedFinding, Topic};
use crate::trial::{ServiceOutcome, ServicePlan};

pub(crate) const KIND: Kind = Kind {
    code: "stops-at-once",
    level: Level::Warning,
    topic: Topic::Rollout,
    meaning: &["tasks of a global service no longer fit their nodes, and stop together"],
    find: |evidence| evidence.each_deployed(|_, service, seen| simultaneous_stop(service, seen)),
};

fn simultaneous_stop(service: &ServicePlan, seen: &ServiceOutcome) -> Option<ReportedFinding> {
    let is_placement = |path: &str| path.starts_with("deploy.placement");
    let moved = service.fields.iter().any(|field| is_placement(&field.path));
    let replaces = service.fields.iter().any(|field| field.replaces_tasks);
    // The tasks of a replicated service move in an ordinary update.
    let is_global = seen.after.as_ref().is_some_and(|spec| spec.mode == ServiceMode::Global);
    let gone = seen.stopped + seen.replaced;
    if !moved || replaces || !is_global || gone < 2 {
        return None;
    }
    let all = counted(service.before(), "task");
    let text =
        format!("{gone} of {all} of {} stop at once: update_config does not apply here.", service.name);
    Some(KIND.finding(Some(&service.name), text))
}
