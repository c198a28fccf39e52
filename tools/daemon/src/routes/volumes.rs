//! The volumes of the simulated engine. Clients can only read them.
use serde_json::{Value, json};
use sim_core::model::{Labels, Volume};

use super::Engine;
use crate::filters::{Filters, has_label, is_true, name_matches};
use crate::http::{Request, Response};

pub(super) fn list(engine: Engine<'_>, request: &Request) -> Result<Response, Response> {
    let filters = Filters::among(request, &["name", "driver", "label", "dangling"])?;
    filters.check_boolean("dangling")?;
    let volumes = engine.view.volumes_of_host(engine.host).filter(|volume| matches(volume, &filters));
    let volumes: Value = volumes.map(|volume| document(engine, volume)).collect();
    Ok(Response::json(200, &json!({ "Volumes": volumes, "Warnings": null })))
}

pub(super) fn inspect(engine: Engine<'_>, name: &str) -> Result<Response, Response> {
    Ok(Response::json(200, &document(engine, find(engine, name)?)))
}

/// Succeeds only if nothing has to change.
pub(super) fn remove(engine: Engine<'_>, name: &str, request: &Request) -> Result<Response, Response> {
    match find(engine, name) {
        Ok(_) => Err(not_served("removing")),
        Err(_) if request.is_set("force") => Ok(Response::empty(204)),
        Err(missing) => Err(missing),
    }
}

/// Removes nothing, and says so. Scripts that clean up must not fail.
pub(super) fn prune(request: &Request) -> Result<Response, Response> {
    Filters::among(request, &["all", "label", "label!"])?.check_boolean("all")?;
    Ok(Response::json(200, &json!({ "VolumesDeleted": null, "SpaceReclaimed": 0 })))
}

pub(super) fn not_served(action: &str) -> Response {
    let problem =
        format!("{action} a volume is not simulated here: use `docker volume` in the scenario's timeline");
    Response::error(501, &problem)
}

pub(super) fn document(engine: Engine<'_>, volume: &Volume) -> Value {
    let map = |pairs: &Labels| if pairs.is_empty() { Value::Null } else { json!(pairs) };
    let spec = &volume.spec;
    json!({
        "CreatedAt": engine.clock.rfc3339(volume.created_at), "Driver": spec.driver, "Labels": map(&spec.labels),
        "Mountpoint": volume.mountpoint(), "Name": spec.name, "Options": map(&spec.options), "Scope": volume.scope(),
    })
}

fn find<'a>(engine: Engine<'a>, name: &str) -> Result<&'a Volume, Response> {
    let found = engine.view.volumes_of_host(engine.host).find(|volume| volume.spec.name == name);
    found.ok_or_else(|| Response::error(404, &format!("get {name}: no such volume")))
}

fn matches(volume: &Volume, filters: &Filters) -> bool {
    filters.accept(|filter, value| match filter {
        "name" => name_matches(&volume.spec.name, value),
        "driver" => volume.spec.driver == value,
        "label" => has_label(&volume.spec.labels, value),
        "dangling" => volume.containers.is_empty() == is_true(value),
        _ => false,
    })
}
