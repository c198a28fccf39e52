//! A new tag that looks like a mistake.
use std::cmp::Ordering;

use from_stack::words::list;
use scenarios::known_images::{self, tag_of};
use sim_core::model::setup::image_name;

use super::{data_not_checked, data_unusable};
use crate::findings::commands::{self, file_name};
use crate::findings::deployed::{self, DeployedService};
use crate::findings::versions::{Version, is_same_repository, printable_image};
use crate::findings::{Evidence, Finding, Kind, Level, Topic};

pub(crate) const KIND: Kind = Kind {
    code: "image-suspect",
    level: Level::Warning,
    topic: Topic::Settings,
    meaning: &[
        "a service gets an older version, a moving tag in place of a version, a tag that is spelled in another way, a name without its owner, or the image of another service; or it keeps a tag that others with its image leave",
    ],
    find,
};

/// The first words of tags that move.
const FLOATING_TAGS: [&str; 10] =
    ["", "latest", "dev", "develop", "edge", "main", "master", "nightly", "stable", "test"];

fn find(evidence: &Evidence<'_>) -> Vec<Finding> {
    let services = deployed::all(evidence);
    let findings = services.iter().filter_map(|service| {
        takes_image_of_sibling(service, &services)
            .or_else(|| duplicates_sibling(service, &services))
            .or_else(|| suspect_reference(service))
            .or_else(|| keeps_old_tag(service, &services))
    });
    findings.map(|finding| finding.at_keys(&["image"])).collect()
}

/// Reports a service that leaves the image named after it for the image of another service with the same command.
fn takes_image_of_sibling(
    service: &DeployedService<'_>,
    services: &[DeployedService<'_>],
) -> Option<Finding> {
    let old = &service.old_container()?.image;
    let new = &service.container().image;
    if !is_named_after(old, service.name)
        || is_named_after(new, service.name)
        || service.known_image().is_some()
    {
        return None;
    }
    let owner = services.iter().find(|other| {
        is_same_repository(&other.container().image, new)
            && is_named_after(new, other.name)
            && commands::words(other.container()) == commands::words(service.container())
    })?;
    let text = format!(
        "{} goes from {} to {}, the image of {}.",
        service.name,
        printable_image(old),
        printable_image(new),
        owner.name
    );
    Some(service.finding(&KIND, text, &["Both have the same command, so they run the same program."]))
}

/// True if the last part of the name of `image` contains the service `name`, or the other way round.
fn is_named_after(image: &str, name: &str) -> bool {
    let program = file_name(image_name(image.split('@').next().unwrap_or(image)));
    program.contains(name) || name.contains(program)
}

/// Reports a new service with the same image and settings as another one, although the other services with that image
/// prefix each have an image named after them.
fn duplicates_sibling(service: &DeployedService<'_>, services: &[DeployedService<'_>]) -> Option<Finding> {
    let container = service.container();
    if service.before.is_some()
        || service.known_image().is_some()
        || is_named_after(&container.image, service.name)
    {
        return None;
    }
    let image_prefix = &container.image[..=container.image.rfind('/')?];
    let related = || {
        services
            .iter()
            .filter(|other| other.name != service.name && other.container().image.starts_with(image_prefix))
    };
    if related().count() < 2 || !related().all(|other| is_named_after(&other.container().image, other.name)) {
        return None;
    }
    let original = related().find(|other| {
        let sibling = other.container();
        (&sibling.image, &sibling.env, &sibling.mounts, &sibling.configs, &sibling.secrets)
            == (&container.image, &container.env, &container.mounts, &container.configs, &container.secrets)
            && commands::words(sibling) == commands::words(container)
    })?;
    let text = format!(
        "The new service {} has {}, the image of {}.",
        service.name,
        printable_image(&container.image),
        original.name
    );
    Some(service.finding(
        &KIND,
        text,
        &["Both have the same command, variables and files, so they run the same program."],
    ))
}

/// Reports a new image reference that has lost its owner, is a downgrade, adds or drops a `v`, or has a floating tag.
fn suspect_reference(service: &DeployedService<'_>) -> Option<Finding> {
    let (old, new) = service.images()?;
    let is_reported_as_data_risk =
        data_not_checked::find(service).is_some_and(|finding| finding.level >= KIND.level);
    if is_reported_as_data_risk || data_unusable::find(service).is_some() {
        return None;
    }
    let name = service.name;
    let from = printable_image(old);
    let to = printable_image(new);
    if !is_same_repository(old, new) {
        let has_lost_owner =
            known_images::of_reference(new).is_none() && file_name(image_name(old)) == image_name(new);
        let text =
            format!("{name} goes from {from} to {to}, which nodes look for among Docker's official images.");
        return has_lost_owner.then(|| service.finding(&KIND, text, &[]));
    }
    let old_version = Version::of(old)?;
    let current_spec = service.current_spec()?;
    let releases = service.prepared.releases.get(&service.after.annotations.name);
    let has_failed = current_spec.task.container.image == old
        && releases.is_some_and(|releases| releases.has_failed(current_spec));
    // A `v` that is added to the same number mostly repairs a tag.
    let is_respelled = |new_version: &Version| match (old_version.prefix, new_version.prefix) {
        ("", "v") => {
            service.known_image().is_some() || new_version.compare(&old_version) != Some(Ordering::Equal)
        }
        prefixes => prefixes == ("v", ""),
    };
    let (text, reason) = match Version::of(new) {
        // A return from a failed release is intended.
        Some(_) if service.is_downgraded() && (current_spec.task.container.image == new || has_failed) => {
            return None;
        }
        Some(_) if service.is_downgraded() => (
            format!("{name} goes back from {from} to the older {to}."),
            "Unless this undoes a release, it is a typo or a stale branch.",
        ),
        Some(new_version) if is_respelled(&new_version) => (
            format!(
                "{name} goes from {from} to {to}, {} the `v`.",
                if new_version.prefix == "v" { "with" } else { "without" }
            ),
            "Most images have their tags in one spelling only. Check that this one exists.",
        ),
        None if !new.contains('@')
            && FLOATING_TAGS.contains(&tag_of(new).split('-').next().unwrap_or_default()) =>
        {
            (
                format!("{name} goes from {from} to {to}, which names no version."),
                "Any later deployment can then bring another one, and the old file cannot bring this one back.",
            )
        }
        Some(_) | None => return None,
    };
    Some(service.finding(&KIND, text, &[reason]))
}

/// Reports a service that keeps a tag which other services with its image leave. Known images are exempt: two
/// databases may well have different versions.
fn keeps_old_tag(service: &DeployedService<'_>, services: &[DeployedService<'_>]) -> Option<Finding> {
    let image = &service.container().image;
    if service.before.is_none() || service.images().is_some() || service.known_image().is_some() {
        return None;
    }
    let mut others = Vec::new();
    let mut first_new_image = None;
    for other in services {
        let Some((old, new)) = other.images() else { continue };
        if is_same_repository(old, image) && tag_of(old) == tag_of(image) && is_same_repository(new, image) {
            others.push(other.name);
            first_new_image.get_or_insert(new);
        }
    }
    let new = first_new_image?;
    let go = if others.len() == 1 { "goes" } else { "go" };
    let text = format!(
        "{} stays at {}, while {} {go} from there to {}.",
        service.name,
        printable_image(image),
        list(&others),
        printable_image(new)
    );
    Some(service.finding(&KIND, text, &[]))
}
