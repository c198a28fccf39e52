//! The images of the simulated engine. They have names and ids, and no contents.
use docker_commands::shell::quote;
use serde_json::{Value, json};
use sim_core::client::with_digest;
use sim_core::model::setup::{HostImage, tagged};

use super::pending::Success;
use super::{Call, Engine, Reply, objects, with_force};
use crate::container::Container;
use crate::filters::{Filters, is_true};
use crate::http::{Response, merge_patch};

/// The filters of `GET /images/json`.
pub(super) const FILTERS: [&str; 3] = ["reference", "dangling", "label"];

pub(super) fn list(engine: Engine<'_>, filters: &Filters) -> Value {
    let all = engine.local().images();
    let matches = |image: &&HostImage| {
        let repository = image.name.rsplit_once(':').map_or("", |(repository, _)| repository);
        filters.accept(|filter, value| match filter {
            "reference" => matches_glob(&image.name, value) || matches_glob(repository, value),
            "dangling" => image.name.is_empty() == is_true(value),
            // None has labels.
            _ => false,
        })
    };
    let (shown, mut seen): (Vec<HostImage>, _) =
        (all.iter().filter(matches).cloned().collect(), std::collections::BTreeSet::new());
    shown.iter().filter(|image| seen.insert(&image.id)).map(|image| summary(engine, image, &shown)).collect()
}

pub(super) fn find(engine: Engine<'_>, reference: &str) -> Result<HostImage, Response> {
    engine
        .local()
        .image(reference)
        .ok_or_else(|| Response::error(404, &format!("No such image: {}", tagged(reference))))
}

pub(super) fn inspect(engine: Engine<'_>, reference: &str) -> Result<Value, Response> {
    let image = find(engine, reference)?;
    let mut document = summary(engine, &image, &engine.local().images());
    let created = engine.clock.rfc3339_seconds(image.created_at);
    merge_patch(
        &mut document,
        json!({ "Created": created, "Os": "linux", "Architecture": "amd64", "Config": {} }),
    );
    Ok(document)
}

/// `NAME:TAG` of a request that has them apart. The parameter `tag` may also be a digest.
fn with_tag(call: &Call<'_>, name: &str) -> String {
    let tag = call.request.parameter("tag").filter(|tag| !tag.is_empty() && !tag.contains(':'));
    tag.map_or_else(|| tagged(name), |tag| tagged(&format!("{name}:{tag}")))
}

pub(super) fn pull(mut call: Call<'_>) -> Result<Reply, Response> {
    let name =
        call.request.parameter("fromImage").ok_or_else(|| Response::error(400, "no image specified"))?;
    call.send(&format!("pull {}", objects::operand(&with_tag(&call, name))), None, Success::Progress)
}

pub(super) fn push(mut call: Call<'_>, name: &str) -> Result<Reply, Response> {
    call.send(&format!("push {}", objects::operand(&with_tag(&call, name))), None, Success::Progress)
}

pub(super) fn tag(mut call: Call<'_>, source: &str) -> Result<Reply, Response> {
    let target = with_tag(
        &call,
        call.request.parameter("repo").ok_or_else(|| Response::error(400, "no repository specified"))?,
    );
    call.send(&format!("tag {} {}", objects::operand(source), quote(&target)), None, Success::Empty(201))
}

pub(super) fn remove(mut call: Call<'_>, reference: &str) -> Result<Reply, Response> {
    let image = find(call.engine()?, reference)?;
    call.send(
        &format!("{} {}", with_force("rmi", call.request), objects::operand(reference)),
        None,
        Success::ImageRemoved(image),
    )
}

/// The response after an image has lost a name.
pub(super) fn removed(engine: Engine<'_>, image: &HostImage) -> Response {
    let untagged = (!image.name.is_empty()).then(|| json!({ "Untagged": image.name }));
    let id = format!("sha256:{}", image.id);
    let is_gone = engine.local().image(&image.id).is_none()
        && engine.containers().iter().all(|container| container.image_id != id);
    Response::json(200, &untagged.into_iter().chain(is_gone.then(|| json!({ "Deleted": id }))).collect())
}

/// True if a reference is the name of a container's image, its id, or a prefix of its id.
pub(super) fn refers_to(reference: &str, container: &Container) -> bool {
    let digits = reference.strip_prefix("sha256:").unwrap_or(reference);
    tagged(&container.image) == tagged(reference)
        || !digits.is_empty() && container.image_id.starts_with(&format!("sha256:{digits}"))
}

/// Matches a glob pattern in which `*` stands for anything but slashes.
fn matches_glob(text: &str, pattern: &str) -> bool {
    let Some((prefix, rest)) = pattern.split_once('*') else { return text == pattern };
    let Some(mut text) = text.strip_prefix(prefix) else { return false };
    let (middle, suffix) = rest.rsplit_once('*').unwrap_or(("", rest));
    for literal in middle.split('*') {
        let Some((skipped, after)) = text.split_once(literal) else { return false };
        if skipped.contains('/') {
            return false;
        }
        text = after;
    }
    text.strip_suffix(suffix).is_some_and(|skipped| !skipped.contains('/'))
}

/// An image with those of its names that are among `all`.
fn summary(engine: Engine<'_>, image: &HostImage, all: &[HostImage]) -> Value {
    let names = || {
        all.iter()
            .filter(|other| other.id == image.id && !other.name.is_empty())
            .map(|other| other.name.as_str())
    };
    json!({
        "Id": format!("sha256:{}", image.id), "RepoTags": Value::from_iter(names()),
        "RepoDigests": Value::from_iter(names().map(|name| with_digest(name, 0))), "ParentId": "",
        "Created": engine.clock.unix_seconds(image.created_at), "Size": 0, "SharedSize": -1, "Containers": -1, "Labels": {},
    })
}
