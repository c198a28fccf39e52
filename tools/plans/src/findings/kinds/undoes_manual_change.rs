//! The file has what the service had before its last change.
use from_stack::fields::Change;
use from_stack::words::list;
use sim_core::model::ObjectId;

use crate::findings::deployed::{self, DeployedService};
use crate::findings::{Finding, Kind, Level, Topic};

pub(crate) const KIND: Kind = Kind {
    code: "undoes-manual-change",
    level: Level::Warning,
    topic: Topic::Settings,
    meaning: &["the file has what the service had before its last change"],
    find: |evidence| deployed::each(evidence, reverted_change),
};

/// Reports the settings that the deployment changes back to their values in the previous spec of the service.
fn reverted_change(service: &DeployedService<'_>) -> Option<Finding> {
    if service.prepared.last_working(&service.after.annotations.name).is_some() {
        return None;
    }
    let first_run = service.outcomes[0];
    let before = service.before?;
    let previous = first_run.previous.as_ref()?;
    let after = first_run.after.as_ref()?;
    // A change to or from a spec that fails was a release, or its repair.
    let releases = service.prepared.releases.get(&service.after.annotations.name);
    if releases.is_some_and(|releases| releases.has_failed(before) || releases.has_failed(previous)) {
        return None;
    }
    let unlike_previous = from_stack::fields::differences(previous, after, &|id| id.index().to_string());
    let unlike_previous: Vec<&str> = unlike_previous.iter().map(|field| field.path.as_str()).collect();
    // An image that the stack has deployed itself was not changed by hand.
    let deployed = before.annotations.labels.get(sim_core::model::command::STACK_IMAGE_LABEL);
    let is_image_from_stack = deployed == Some(&before.task.container.image);
    let undone = service.plan.fields.iter().filter(|field| !unlike_previous.contains(&field.path.as_str()));
    let undone: Vec<_> = undone.filter(|field| field.path != "image" || !is_image_from_stack).collect();
    let (first, others) = undone.split_first()?;
    let name = service.name;
    let description = match &first.values {
        Some((now, then)) if others.is_empty() => format!("{} goes back from {now} to {then}", first.path),
        None if others.is_empty() && first.change == Change::Removed => format!("{} is removed", first.path),
        None if others.is_empty() => format!("{} goes back", first.path),
        _ => format!("{} go back", list(&undone.iter().map(|field| field.path.clone()).collect::<Vec<_>>())),
    };
    let text =
        format!("This undoes the last change of {name}, which may have been made by hand: {description}.");
    let only = first.values.as_ref().filter(|_| others.is_empty());
    let remedy = only.map(|(now, _)| format!("To keep it, write {}: {now}.", first.path));
    Some(KIND.finding(Some(name), text).because(remedy))
}
