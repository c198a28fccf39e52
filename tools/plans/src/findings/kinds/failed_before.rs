//! A service gets settings with which its tasks have failed before.
use from_stack::fields::Field;
use from_stack::inputs::releases::{FailedRelease, Releases, changes};
use from_stack::words::list;
use sim_core::model::ServiceSpec;
use sim_core::model::initial_state::FailureScope;

use crate::findings::deployed::{self, DeployedService};
use crate::findings::{Finding, Kind, Level, Topic};

pub(crate) const KIND: Kind = Kind {
    code: "failed-before",
    level: Level::Warning,
    topic: Topic::Settings,
    meaning: &["a service gets settings again with which tasks in the history of the dump have failed"],
    find: |evidence| deployed::each(evidence, find),
};

fn find(service: &DeployedService<'_>) -> Option<Finding> {
    let releases = service.prepared.releases.get(&service.after.annotations.name)?;
    let current_spec = service.current_spec()?;
    let new = service.after;
    // The runs show what comes of the present spec.
    if !service.plan.converges
        || service.plan.new + service.plan.replaced == 0
        || changes(current_spec, new).is_empty()
    {
        return None;
    }
    let (failed, fields) = releases
        .failed
        .iter()
        .find_map(|failed| Some((failed, repeated_settings(failed, releases, current_spec, new)?)))?;
    let setting = |field: &Field| match field.present_values() {
        Some((_, Some(value))) => format!("{} {value}", field.path),
        Some((_, None)) => format!("no {}", field.path),
        None => field.path.clone(),
    };
    let settings = list(&fields.iter().map(setting).collect::<Vec<_>>());
    let text =
        format!("{} gets settings again with which its tasks have failed before: {settings}.", service.name);
    let evidence = format!("The last such task: {}.", failed.evidence);
    let reason = "The new tasks end the same way unless the cause is gone, which the runs assume.";
    Some(service.finding(&KIND, text, &[&evidence, reason]))
}

/// The suspect settings of the `failed` release that the `new` spec brings back. `None` if it brings back none.
fn repeated_settings(
    failed: &FailedRelease,
    releases: &Releases,
    current_spec: &ServiceSpec,
    new: &ServiceSpec,
) -> Option<Vec<Field>> {
    // The differences that the error points at, or else all of them.
    let suspects = |from: &ServiceSpec| -> Vec<Field> {
        let changed = changes(from, &failed.spec);
        let blamed: Vec<Field> =
            changed.iter().filter(|field| is_about(failed.scope, &field.path)).cloned().collect();
        if blamed.is_empty() { changed } else { blamed }
    };
    if changes(&failed.spec, new).is_empty() {
        return Some(suspects(current_spec));
    }
    let shares_with_failed = |spec: &ServiceSpec, fields: &[Field]| {
        changes(&failed.spec, spec).iter().all(|other| fields.iter().all(|field| field.path != other.path))
    };
    // The files bring back what set it apart from a spec that has worked, and no other spec has worked with that.
    let working_specs = || releases.worked.iter().filter(|spec| !changes(&failed.spec, spec).is_empty());
    working_specs().map(suspects).find(|fields| {
        shares_with_failed(new, fields)
            && !shares_with_failed(current_spec, fields)
            && !working_specs().any(|spec| shares_with_failed(spec, fields))
    })
}

/// True if a failure with `scope` points at the setting `path` as its cause.
fn is_about(scope: FailureScope, path: &str) -> bool {
    match scope {
        FailureScope::Image => path == "image",
        FailureScope::Mounts | FailureScope::Sources => path.starts_with("volume"),
        FailureScope::User => path == "user",
        FailureScope::Program => ["entrypoint", "command"].contains(&path),
        FailureScope::Limits => path.starts_with("deploy.resources"),
        FailureScope::Ports | FailureScope::Container | FailureScope::Node => false,
    }
}
