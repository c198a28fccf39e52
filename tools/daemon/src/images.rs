//! The images of a host: those of its containers, and those that clients have pulled.
use std::collections::BTreeSet;

use serde_json::{Value, json};
use sim_core::client::with_digest;
use sim_core::model::HostId;

use crate::clock::START;
use crate::filters;
use crate::http::{Request, Response};
use crate::session::{Reply, Session};

/// The images that clients have pulled, with their tags.
#[derive(Clone, Debug, Default)]
pub(crate) struct PulledImages(BTreeSet<(u32, String)>);

impl Session {
    /// The images of a host, each with its tag.
    fn images(&self, host: HostId) -> BTreeSet<String> {
        let pulled =
            self.aside.images.0.iter().filter(|(of, _)| *of == host.0).map(|(_, image)| image.clone());
        let containers = self.containers(host).unwrap_or_default();
        let used = containers.iter().filter_map(|one| one["Image"].as_str()).map(tagged);
        pulled.chain(used).collect()
    }

    pub(crate) fn list_images(&self, host: HostId, filters: &[(String, String)]) -> Response {
        if let Err(refused) = filters::check(filters, &["reference", "dangling", "label"]) {
            return refused;
        }
        let mut images = self.images(host);
        images.retain(|image| {
            filters::matches(filters, |filter, value| match filter {
                "reference" => has_form(image, value) || has_form(name(image), value),
                // All images have a name, and none has labels.
                "dangling" => !["true", "1"].contains(&value),
                _ => false,
            })
        });
        Response::json(200, Value::from_iter(images.iter().map(|image| summary(image))).to_string())
    }

    /// The name and tag of an image by its name, its id, or the beginning of its id if no other has it.
    pub(crate) fn image_called(&self, host: HostId, reference: &str) -> Result<String, Response> {
        let (images, wanted) = (self.images(host), tagged(reference));
        if images.contains(&wanted) {
            return Ok(wanted);
        }
        let mut similar = images.iter().filter(|image| is_called(image, reference));
        match (similar.next(), similar.next()) {
            (Some(only), None) => Ok(only.clone()),
            _ => Err(Response::error(404, &format!("No such image: {wanted}"))),
        }
    }

    pub(crate) fn image(&self, host: HostId, reference: &str) -> Result<Value, Response> {
        let mut image = summary(&self.image_called(host, reference)?);
        // Lists have a number here.
        image["Created"] = "2026-01-01T00:00:00Z".into();
        image["Os"] = "linux".into();
        image["Architecture"] = "amd64".into();
        image["Config"] = json!({});
        Ok(image)
    }

    /// `docker pull`.
    pub(crate) fn pull(&mut self, host: HostId, request: &Request) -> Reply {
        let name = request.parameter("fromImage").unwrap_or_default();
        let tag = request.parameter("tag").filter(|tag| !tag.is_empty() && !tag.contains(':'));
        let image = tag.map_or_else(|| tagged(name), |tag| tagged(&format!("{name}:{tag}")));
        if self.cluster().simulation().view().setup().images.is_missing(&image) {
            let problem = format!(
                "pull access denied for {name}, repository does not exist or may require 'docker login': denied: requested access to the resource is denied"
            );
            return Reply::Done(Response::error(404, &problem));
        }
        let lines = [
            json!({ "status": format!("Pulling from {name}"), "id": image.rsplit(':').next() }),
            json!({ "status": format!("Digest: {}", id(&image)) }),
            json!({ "status": format!("Status: Downloaded newer image for {image}") }),
        ];
        self.aside.images.0.insert((host.0, image));
        let lines = Response::json(200, lines.map(|line| line.to_string() + "\n").concat());
        Reply::Done(Response { in_chunks: true, ..lines })
    }

    pub(crate) fn remove_image(
        &mut self,
        host: HostId,
        request: &Request,
        reference: &str,
    ) -> Result<Response, Response> {
        let image = self.image_called(host, reference)?;
        let containers = self.containers(host)?;
        let user = containers.iter().find(|one| one["Image"].as_str().map(tagged).as_ref() == Some(&image));
        if let Some(container) = user.and_then(|one| one["Id"].as_str()).filter(|_| !request.is_set("force"))
        {
            let problem = format!(
                "conflict: unable to remove repository reference \"{image}\" (must force) - container {} is using its referenced image {}",
                &container[..12],
                &id(&image)["sha256:".len()..][..12]
            );
            return Err(Response::error(409, &problem));
        }
        let deleted = user.is_none().then(|| json!({ "Deleted": id(&image) }));
        let untagged = json!({ "Untagged": image });
        self.aside.images.0.remove(&(host.0, image));
        Ok(Response::json(200, Value::from_iter(std::iter::once(untagged).chain(deleted)).to_string()))
    }
}

/// True if a reference means this image: its name, its digest, its id, or the beginning of its id.
pub(crate) fn is_called(image: &str, reference: &str) -> bool {
    let digits = reference.rsplit_once("sha256:").map_or(reference, |(_, digits)| digits);
    let begins = id(image).strip_prefix("sha256:").is_some_and(|id| id.starts_with(digits));
    image == tagged(reference) || (!digits.is_empty() && begins)
}

/// The name of an image without its tag.
fn name(image: &str) -> &str {
    image.rsplit_once(':').map_or(image, |(name, _)| name)
}

/// True if a text has the form of a pattern, in which `*` stands for anything but slashes.
fn has_form(text: &str, pattern: &str) -> bool {
    let Some((begin, rest)) = pattern.split_once('*') else { return text == pattern };
    let Some(mut text) = text.strip_prefix(begin) else { return false };
    let (middle, end) = rest.rsplit_once('*').unwrap_or(("", rest));
    for part in middle.split('*') {
        let Some((skipped, after)) = text.split_once(part) else { return false };
        if skipped.contains('/') {
            return false;
        }
        text = after;
    }
    text.strip_suffix(end).is_some_and(|skipped| !skipped.contains('/'))
}

/// A reference as `docker images` shows it: with a tag, and without a digest and the name of the usual registry.
pub(crate) fn tagged(reference: &str) -> String {
    let name = reference.split_once('@').map_or(reference, |(name, _)| name);
    let name = name.strip_prefix("docker.io/").unwrap_or(name);
    let name = name.strip_prefix("library/").unwrap_or(name);
    let has_tag = name.rsplit('/').next().is_some_and(|last| last.contains(':'));
    if has_tag { name.to_owned() } else { format!("{name}:latest") }
}

/// The id of an image.
pub(crate) fn id(image: &str) -> String {
    with_digest(&tagged(image), 0).split_once('@').map_or(String::new(), |(_, digest)| digest.to_owned())
}

fn summary(image: &str) -> Value {
    let digest = with_digest(image, 0);
    json!({
        "Id": id(image), "RepoTags": [image], "RepoDigests": [digest], "ParentId": "", "Created": START,
        "Size": 0, "SharedSize": -1, "Containers": -1, "Labels": {},
    })
}
