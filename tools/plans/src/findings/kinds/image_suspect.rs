//! A new tag that looks like a mistake.
use std::cmp::Ordering;

use scenarios::known_images::{self, tag_of};
use sim_core::model::setup::image_name;

use super::{data_not_checked, data_unusable};
use crate::findings::commands::{self, file_name};
use crate::findings::deployed::{self, Deployed};
use crate::findings::versions::{Version, is_same_repository, shown};
use crate::findings::{Evidence, Kind, Level, ReportedFinding, Topic};
use crate::words::list;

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
const MOVING: [&str; 10] =
    ["", "latest", "dev", "develop", "edge", "main", "master", "nightly", "stable", "test"];

fn find(evidence: &Evidence<'_>) -> Vec<ReportedFinding> {
    let services = deployed::all(evidence);
    let moved: Vec<(&str, (&str, &str))> =
        services.iter().filter_map(|service| Some((service.name, service.images()?))).collect();
    let findings = services.iter().filter_map(|service| {
        of_sibling(service, &services)
            .or_else(|| copied(service, &services))
            .or_else(|| new_tag(service))
            .or_else(|| left_behind(service, &moved))
    });
    findings.map(|finding| finding.at_keys(&["image"])).collect()
}

/// A service leaves the image that is named after it for that of another service, and runs it in the same way.
fn of_sibling(service: &Deployed<'_>, services: &[Deployed<'_>]) -> Option<ReportedFinding> {
    let (old, new) = (&service.old_container()?.image, &service.container().image);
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
    let text =
        format!("{} goes from {} to {}, the image of {}.", service.name, shown(old), shown(new), owner.name);
    Some(service.finding(&KIND, text, &["Both have the same command, so they run the same program."]))
}

fn is_named_after(image: &str, name: &str) -> bool {
    let program = file_name(image_name(image.split('@').next().unwrap_or(image)));
    program.contains(name) || name.contains(program)
}

/// A new service runs the image of another one in the same way, although the others from that source each have their own.
fn copied(service: &Deployed<'_>, services: &[Deployed<'_>]) -> Option<ReportedFinding> {
    let own = service.container();
    if service.before.is_some() || service.known_image().is_some() || is_named_after(&own.image, service.name)
    {
        return None;
    }
    let source = &own.image[..=own.image.rfind('/')?];
    let related = || {
        services
            .iter()
            .filter(|other| other.name != service.name && other.container().image.starts_with(source))
    };
    if related().count() < 2 || !related().all(|other| is_named_after(&other.container().image, other.name)) {
        return None;
    }
    let original = related().find(|other| {
        let theirs = other.container();
        (&theirs.image, &theirs.env, &theirs.mounts, &theirs.configs, &theirs.secrets)
            == (&own.image, &own.env, &own.mounts, &own.configs, &own.secrets)
            && commands::words(theirs) == commands::words(own)
    })?;
    let text = format!(
        "The new service {} has {}, the image of {}.",
        service.name,
        shown(&own.image),
        original.name
    );
    Some(service.finding(
        &KIND,
        text,
        &["Both have the same command, variables and files, so they run the same program."],
    ))
}

fn new_tag(service: &Deployed<'_>) -> Option<ReportedFinding> {
    let (old, new) = service.images()?;
    let is_told = data_not_checked::find(service).is_some_and(|finding| finding.level >= KIND.level);
    if is_told || data_unusable::find(service).is_some() {
        return None;
    }
    let (name, from, to) = (service.name, shown(old), shown(new));
    if !is_same_repository(old, new) {
        let has_lost_owner =
            known_images::of_reference(new).is_none() && file_name(image_name(old)) == image_name(new);
        let text =
            format!("{name} goes from {from} to {to}, which nodes look for among Docker's official images.");
        return has_lost_owner.then(|| service.finding(&KIND, text, &[]));
    }
    let (was, present) = (Version::of(old)?, service.present()?);
    let releases = service.prepared.releases.get(&service.after.annotations.name);
    let has_failed =
        present.task.container.image == old && releases.is_some_and(|own| own.has_failed(present));
    // A `v` that is added to the same number mostly repairs a tag.
    let is_respelled = |is: &Version| match (was.prefix, is.prefix) {
        ("", "v") => service.known_image().is_some() || is.compare(&was) != Some(Ordering::Equal),
        prefixes => prefixes == ("v", ""),
    };
    let (text, why) = match Version::of(new) {
        // A return from a failed release is intended.
        Some(_) if service.is_downgraded() && (present.task.container.image == new || has_failed) => {
            return None;
        }
        Some(_) if service.is_downgraded() => (
            format!("{name} goes back from {from} to the older {to}."),
            "Unless this undoes a release, it is a typo or a stale branch.",
        ),
        Some(is) if is_respelled(&is) => (
            format!(
                "{name} goes from {from} to {to}, {} the `v`.",
                if is.prefix == "v" { "with" } else { "without" }
            ),
            "Most images have their tags in one spelling only. Check that this one exists.",
        ),
        None if !new.contains('@') && MOVING.contains(&tag_of(new).split('-').next().unwrap_or_default()) => {
            (
                format!("{name} goes from {from} to {to}, which names no version."),
                "Any later deployment can then bring another one, and the old file cannot bring this one back.",
            )
        }
        Some(_) | None => return None,
    };
    Some(service.finding(&KIND, text, &[why]))
}

/// A service that keeps the tag that it shared with others. Two databases may well have different versions.
fn left_behind(service: &Deployed<'_>, moved: &[(&str, (&str, &str))]) -> Option<ReportedFinding> {
    let own = &service.container().image;
    if service.before.is_none() || service.images().is_some() || service.known_image().is_some() {
        return None;
    }
    let shared = |(_, (old, new)): &&(&str, (&str, &str))| {
        is_same_repository(old, own) && tag_of(old) == tag_of(own) && is_same_repository(new, own)
    };
    let others: Vec<&str> = moved.iter().filter(shared).map(|(name, _)| *name).collect();
    let (_, (_, new)) = moved.iter().find(shared)?;
    let go = if others.len() == 1 { "goes" } else { "go" };
    let text = format!(
        "{} stays at {}, while {} {go} from there to {}.",
        service.name,
        shown(own),
        list(&others),
        shown(new)
    );
    Some(service.finding(&KIND, text, &[]))
}
