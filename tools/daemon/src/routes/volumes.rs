//! The volumes of the simulated engine. Each write is a command of the simulated client.
use docker_api::VolumeCreateRequest;
use docker_commands::shell::quote;
use serde_json::{Value, json};
use sim_core::model::{Labels, Volume};

use super::pending::Success;
use super::{Call, Engine, Reply, objects};
use crate::filters::{Filters, has_label, is_true, name_matches};
use crate::http::{Request, Response, field_mut};

pub(super) fn list(engine: Engine<'_>, request: &Request) -> Result<Response, Response> {
    let filters = Filters::among(request, &["name", "driver", "label", "dangling"])?;
    filters.check_boolean("dangling")?;
    let volumes = engine.view.volumes_of_host(engine.host).filter(|volume| {
        filters.accept(|filter, value| match filter {
            "name" => name_matches(&volume.spec.name, value),
            "driver" => volume.spec.driver == value,
            "label" => has_label(&volume.spec.labels, value),
            "dangling" => volume.containers.is_empty() == is_true(value),
            _ => false,
        })
    });
    let volumes: Value = volumes.map(|volume| document(engine, volume)).collect();
    Ok(Response::json(200, &json!({ "Volumes": volumes, "Warnings": null })))
}

pub(super) fn inspect(engine: Engine<'_>, name: &str) -> Result<Response, Response> {
    let found = engine.view.volumes_of_host(engine.host).find(|volume| volume.spec.name == name);
    let volume = found.ok_or_else(|| Response::error(404, &format!("get {name}: no such volume")))?;
    Ok(Response::json(200, &document(engine, volume)))
}

pub(super) fn create(mut call: Call<'_>) -> Result<Reply, Response> {
    let request = call.request;
    let is_cluster_volume =
        field_mut(&mut request.json()?, "ClusterVolumeSpec").is_some_and(|spec| !spec.is_null());
    if is_cluster_volume && !request.predates(42) {
        return Err(no_cluster_volumes());
    }
    let line =
        format!("api volume create {}", objects::caption(&request.json::<VolumeCreateRequest>()?.name));
    // Libraries send no body for an anonymous volume.
    let body = if matches!(request.body.trim(), "" | "null") { "{}" } else { &request.body };
    call.send(&line, Some(body), Success::VolumeCreated)
}

pub(super) fn prune(mut call: Call<'_>) -> Result<Reply, Response> {
    let Filters(mut filters) = Filters::among(call.request, &["all", "label", "label!"])?;
    if call.request.predates(42) {
        filters.push(("all".to_owned(), "true".to_owned()));
    }
    let flags =
        filters.iter().map(|(name, value)| format!(" --filter {}", quote(&format!("{name}={value}"))));
    call.send(&format!("volume prune --force{}", String::from_iter(flags)), None, Success::VolumesPruned)
}

pub(super) fn no_cluster_volumes() -> Response {
    Response::error(
        501,
        "cluster volumes (CSI) are not simulated; a volume of a plugin or with `type=nfs` is shared too",
    )
}

pub(super) fn document(engine: Engine<'_>, volume: &Volume) -> Value {
    let map = |pairs: &Labels| if pairs.is_empty() { Value::Null } else { json!(pairs) };
    let spec = &volume.spec;
    json!({
        "CreatedAt": engine.clock.rfc3339_seconds(volume.created_at), "Driver": spec.driver, "Labels": map(&spec.labels),
        "Mountpoint": volume.mountpoint(), "Name": spec.name, "Options": map(&spec.options), "Scope": volume.scope(),
    })
}
