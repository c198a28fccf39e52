//! `docker system df`. Objects are counted, but no bytes are simulated.
use serde_json::{Value, json};

use super::{Engine, containers, images, versions, volumes};
use crate::filters::Filters;
use crate::http::{Request, Response};

/// Each value of the parameter `type`, with its field up to version 1.51 and its field since.
const KINDS: [(&str, &str, &str); 4] = [
    ("image", "Images", "ImageUsage"),
    ("container", "Containers", "ContainerUsage"),
    ("volume", "Volumes", "VolumeUsage"),
    ("build-cache", "BuildCache", "BuildCacheUsage"),
];

pub(super) fn answer(engine: Engine<'_>, request: &Request) -> Result<Response, Response> {
    let wanted = request.query.iter().filter(|(name, _)| name == "type" && !request.predates(42));
    let wanted: Vec<&str> = wanted.map(|(_, kind)| kind.as_str()).collect();
    if let Some(kind) = wanted.iter().find(|kind| KINDS.iter().all(|(known, ..)| known != *kind)) {
        return Err(Response::error(400, &format!("unknown object type: {kind}")));
    }
    let mut usage = json!({});
    let has_old_fields = request.predates(52) || !request.is_set("verbose");
    if has_old_fields {
        usage["LayersSize"] = json!(0);
    }
    for ((kind, old, new), (items, active)) in KINDS.into_iter().zip(objects(engine, request)) {
        if !wanted.is_empty() && !wanted.contains(&kind) {
            continue;
        }
        if !request.predates(52) {
            let total = items.as_array().map_or(0, Vec::len);
            usage[new] = json!({
                "ActiveCount": active, "TotalCount": total, "Reclaimable": 0, "TotalSize": 0, "Items": items,
            });
        }
        if has_old_fields {
            usage[old] = items;
        }
    }
    Ok(Response::json(200, &usage))
}

/// For each of [`KINDS`], its objects and the number of those in use.
fn objects(engine: Engine<'_>, request: &Request) -> [(Value, usize); 4] {
    let all = engine.containers();
    let used: Vec<String> = all.iter().map(|container| container.image_id.clone()).collect();
    let mut listed = images::list(engine, &Filters::default());
    let mut images_in_use = 0;
    for image in listed.as_array_mut().into_iter().flatten() {
        let users = used.iter().filter(|id| image["Id"] == **id).count();
        image["Containers"] = json!(users);
        images_in_use += usize::from(users > 0);
    }
    let of_host = || engine.view.volumes_of_host(engine.host);
    let documents = of_host().map(|volume| {
        let mut document = volumes::document(engine, volume);
        // The API's value for an unknown size.
        document["UsageData"] = json!({ "Size": -1, "RefCount": volume.containers.len() });
        document
    });
    [
        (versions::images(request, listed), images_in_use),
        (
            containers::summaries(&all, engine.clock, request),
            all.iter().filter(|container| container.is_running()).count(),
        ),
        (documents.collect(), of_host().filter(|volume| !volume.containers.is_empty()).count()),
        (json!([]), 0),
    ]
}
