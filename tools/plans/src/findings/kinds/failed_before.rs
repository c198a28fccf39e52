//! A service gets settings with which its tasks have failed before.
use sim_core::internal::FailureScope;
use sim_core::model::ServiceSpec;

use crate::fields::Field;
use crate::findings::deployed::{self, Deployed};
use crate::findings::{Kind, Level, ReportedFinding, Topic};
use crate::inputs::releases::{FailedRelease, changes};
use crate::words::list;

pub(crate) const KIND: Kind = Kind {
    code: "failed-before",
    level: Level::Warning,
    topic: Topic::Settings,
    meaning: &["a service gets settings again with which tasks in the history of the dump have failed"],
    find: |evidence| deployed::each(evidence, find),
};

fn find(service: &Deployed<'_>) -> Option<ReportedFinding> {
    let releases = service.prepared.releases.get(&service.after.annotations.name)?;
    let (present, new) = (service.present()?, service.after);
    // The runs show what comes of the present spec.
    if !service.plan.converges
        || service.plan.new + service.plan.replaced == 0
        || changes(present, new).is_empty()
    {
        return None;
    }
    let repeated = |failed: &FailedRelease| {
        let suspects = |from: &ServiceSpec| -> Vec<Field> {
            let all = changes(from, &failed.spec);
            let blamed: Vec<Field> =
                all.iter().filter(|own| is_about(failed.scope, &own.path)).cloned().collect();
            if blamed.is_empty() { all } else { blamed }
        };
        if changes(&failed.spec, new).is_empty() {
            return Some(suspects(present));
        }
        let has = |spec: &ServiceSpec, fields: &[Field]| {
            changes(&failed.spec, spec).iter().all(|other| fields.iter().all(|own| own.path != other.path))
        };
        // The files bring back what set it apart from a spec that has worked, and no other spec has worked with that.
        let others = || releases.worked.iter().filter(|spec| !changes(&failed.spec, spec).is_empty());
        others().map(suspects).find(|fields| {
            has(new, fields) && !has(present, fields) && !others().any(|spec| has(spec, fields))
        })
    };
    let (failed, fields) = releases.failed.iter().find_map(|failed| Some((failed, repeated(failed)?)))?;
    let setting = |field: &Field| match field.present_values() {
        Some((_, Some(value))) => format!("{} {value}", field.path),
        Some((_, None)) => format!("no {}", field.path),
        None => field.path.clone(),
    };
    let settings = list(&fields.iter().map(setting).collect::<Vec<_>>());
    let text =
        format!("{} gets settings again with which its tasks have failed before: {settings}.", service.name);
    let evidence = format!("The last such task: {}.", failed.evidence);
    let why = "The new tasks end the same way unless the cause is gone, which the runs assume.";
    Some(service.finding(&KIND, text, &[&evidence, why]))
}

/// True if an error names a setting as its cause.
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
