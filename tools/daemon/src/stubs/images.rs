//! The images of a host: those of its containers, and those that clients have pulled. They have no content.
use std::collections::BTreeSet;

use serde_json::{Value, json};
use sim_core::client::with_digest;
use sim_core::model::HostId;
use sim_core::model::setup::Images;

use super::{hex_id, unique};
use crate::clock::START_UNIX_SECONDS;
use crate::container::{Container, short_id};
use crate::filters::{Filters, is_true};
use crate::http::{Request, Response, merge_patch};

/// The filters of `GET /images/json`.
pub(crate) const FILTERS: [&str; 3] = ["reference", "dangling", "label"];

/// The images that clients have pulled to each host, as `NAME:TAG`.
#[derive(Clone, Debug, Default)]
pub(crate) struct PulledImages(BTreeSet<(HostId, String)>);

/// All images of one host, as `NAME:TAG`.
pub(crate) struct HostImages(BTreeSet<String>);

impl PulledImages {
    /// The images of a host that has these containers.
    pub(crate) fn on(&self, host: HostId, containers: &[Container]) -> HostImages {
        let pulled = self.0.iter().filter(|(owner, _)| *owner == host).map(|(_, image)| image.clone());
        HostImages(pulled.chain(containers.iter().map(|container| normalize(&container.image))).collect())
    }

    /// Records an image that [`requested_pull`] has returned, and responds with the progress messages.
    pub(crate) fn pull(&mut self, host: HostId, image: String) -> Response {
        let (name, tag) = name_and_tag(&image);
        let messages = [
            json!({ "status": format!("Pulling from {name}"), "id": tag }),
            json!({ "status": format!("Digest: {}", id(&image)) }),
            json!({ "status": format!("Status: Downloaded newer image for {image}") }),
        ];
        self.0.insert((host, image));
        let lines = messages.map(|message| format!("{message}\n")).concat();
        Response { in_chunks: true, ..Response::json_text(200, lines) }
    }

    /// Removes an image from a host that has these containers.
    pub(crate) fn remove(
        &mut self,
        host: HostId,
        reference: &str,
        force: bool,
        containers: &[Container],
    ) -> Result<Response, Response> {
        let image = self.on(host, containers).find(reference)?;
        let user = containers.iter().find(|container| normalize(&container.image) == image);
        if let Some(user) = user.filter(|_| !force) {
            let problem = format!(
                "conflict: unable to remove repository reference \"{image}\" (must force) - container {} is using its referenced image {}",
                short_id(&user.id),
                short_id(&hex_id(&image))
            );
            return Err(Response::error(409, &problem));
        }
        let mut steps = vec![json!({ "Untagged": image })];
        steps.extend(user.is_none().then(|| json!({ "Deleted": id(&image) })));
        self.0.remove(&(host, image));
        Ok(Response::json(200, &steps.into()))
    }
}

impl HostImages {
    pub(crate) fn list(&self, filters: &Filters) -> Value {
        let matches = |image: &&String| {
            filters.accept(|filter, value| match filter {
                "reference" => matches_glob(image, value) || matches_glob(name_and_tag(image).0, value),
                // All images have a name, and none has labels.
                "dangling" => !is_true(value),
                _ => false,
            })
        };
        self.0.iter().filter(matches).map(|image| summary_json(image)).collect()
    }

    /// The `NAME:TAG` of an image by its name, its id, or a unique prefix of its id.
    pub(crate) fn find(&self, reference: &str) -> Result<String, Response> {
        let name = normalize(reference);
        let found =
            self.0.get(&name).or_else(|| unique(self.0.iter().filter(|image| refers_to(reference, image))));
        found.cloned().ok_or_else(|| Response::error(404, &format!("No such image: {name}")))
    }

    pub(crate) fn inspect(&self, reference: &str) -> Result<Value, Response> {
        let mut image = summary_json(&self.find(reference)?);
        let details = json!({ "Created": "2026-01-01T00:00:00Z", "Os": "linux", "Architecture": "amd64", "Config": {} });
        merge_patch(&mut image, details);
        Ok(image)
    }
}

/// The `NAME:TAG` that a pull request asks for, unless the scenario calls it missing.
pub(crate) fn requested_pull(request: &Request, registry: &Images) -> Result<String, Response> {
    let name = request.parameter("fromImage").ok_or_else(|| Response::error(400, "no image specified"))?;
    // The parameter may also be a digest.
    let tag = request.parameter("tag").filter(|tag| !tag.contains(':'));
    let image = tag.map_or_else(|| normalize(name), |tag| normalize(&format!("{name}:{tag}")));
    if registry.is_missing(&image) {
        let problem = format!(
            "pull access denied for {name}, repository does not exist or may require 'docker login': denied: requested access to the resource is denied"
        );
        return Err(Response::error(404, &problem));
    }
    Ok(image)
}

/// True if a reference is the name of an image, its digest, its id, or a prefix of its id.
pub(crate) fn refers_to(reference: &str, image: &str) -> bool {
    let image = normalize(image);
    let digits = reference.rsplit_once("sha256:").map_or(reference, |(_, digits)| digits);
    image == normalize(reference) || (!digits.is_empty() && hex_id(&image).starts_with(digits))
}

/// The id of an image: `sha256:` and 64 hex digits.
pub(crate) fn id(image: &str) -> String {
    format!("sha256:{}", hex_id(&normalize(image)))
}

/// A reference as `docker images` shows it: with a tag, and without a digest or the default registry.
fn normalize(reference: &str) -> String {
    let name = reference.split_once('@').map_or(reference, |(name, _)| name);
    let name = name.strip_prefix("docker.io/").unwrap_or(name);
    let name = name.strip_prefix("library/").unwrap_or(name);
    let has_tag = name.rsplit('/').next().is_some_and(|last| last.contains(':'));
    if has_tag { name.to_owned() } else { format!("{name}:latest") }
}

/// Splits a normalized reference.
fn name_and_tag(image: &str) -> (&str, &str) {
    image.rsplit_once(':').unwrap_or((image, ""))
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

fn summary_json(image: &str) -> Value {
    json!({
        "Id": id(image), "RepoTags": [image], "RepoDigests": [with_digest(image, 0)], "ParentId": "",
        "Created": START_UNIX_SECONDS, "Size": 0, "SharedSize": -1, "Containers": -1, "Labels": {},
    })
}
