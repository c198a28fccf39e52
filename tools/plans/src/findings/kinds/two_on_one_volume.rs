//! The old and the new task of a service have the same data open.
use sim_core::model::UpdateOrder;

use crate::findings::data::local_volume;
use crate::findings::{Kind, Level, ReportedFinding, Topic};
use crate::plan::{ServicePlan, replicas};
use crate::trial::ServiceOutcome;

pub(crate) const KIND: Kind = Kind {
    code: "two-on-one-volume",
    level: Level::Warning,
    topic: Topic::Data,
    meaning: "with `start-first`, the old and the new task write to one local volume",
    find: |evidence| evidence.each_deployed(|_, service, seen| find(service, seen)),
};

fn find(service: &ServicePlan, seen: &ServiceOutcome) -> Option<ReportedFinding> {
    let (name, after) = (&service.name, seen.after.as_ref()?);
    let volume = local_volume(after)?;
    let order = after.update.unwrap_or_default().order;
    let text = format!("For a moment two tasks of {name} write to the volume {volume} (start-first).");
    let overlaps = seen.replaced > 0 && order == UpdateOrder::StartFirst && replicas(after) == Some(1);
    overlaps.then(|| KIND.finding(Some(name), text))
}
