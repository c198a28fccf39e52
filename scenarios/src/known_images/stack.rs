//! Known images for the services of a stack, which get them without asking.

use serde_json::{Map, Value, json};
use sim_core::kernel::SortedMap;
use sim_core::model::image::ImageReference;
use sim_core::model::program::check::CheckVerdict;
use sim_core::model::setup::HealthChecks;
use sim_core::model::setup::by_image::{has_image_key, image_key};
use sim_core::model::{ContainerSpec, HostId, ServiceSpec, Setup};

use super::fit::{Usage, last_check};
use super::like::normalize_keys;
use super::{KnownImage, expand, of_reference, tag_of};
use crate::error::ScenarioErrors;
use crate::source::SourceText;
use crate::{edit, parse, resolve};

/// The most images that the sentence about them names.
const NAMED_MAX: usize = 12;

/// The user's own descriptions of images: a scenario of which only the key `images` counts.
#[derive(Clone, Debug)]
pub struct ImagesFile {
    pub(crate) name: String,
    pub(crate) text: String,
}

impl ImagesFile {
    /// Its entries as they are written, with their keys in docker's short form.
    #[must_use]
    pub fn entries(&self) -> Map<String, Value> {
        let images = edit::value(&self.text).and_then(|mut file| file.get_mut("images").map(Value::take));
        let Some(Value::Object(entries)) = images else { return Map::new() };
        let mut entries: Vec<(String, Value)> = entries.into_iter().collect();
        normalize_keys(entries.iter_mut().map(|(key, _)| key).collect());
        entries.into_iter().collect()
    }

    /// Gives a set-up the images of the file, with all that they say about programs. `like` is fitted to the services.
    /// Calls between services are left out, because they refer to requests of the file. Hosts are matched by name.
    ///
    /// # Errors
    /// If an entry contradicts its known image as these services use it, or names a host that neither the set-up nor the file has.
    pub fn add_to(&self, setup: &mut Setup, services: &[ServiceSpec]) -> Result<(), ScenarioErrors> {
        let source = SourceText::new(&self.name, &self.text);
        let file = parse::parse(&self.text, &source, |root| expand(root, &source, &[], services))?;
        let mut images = resolve::only_images(&file, &source, setup)?;
        for image in images.listed.values_mut() {
            image
                .on
                .values_mut()
                .chain([&mut image.profile])
                .for_each(|profile| profile.server.calls.clear());
        }
        setup.images.listed.extend(images.listed);
        setup.images.unlisted = images.unlisted;
        Ok(())
    }
}

/// An entry with `like` for each known image of these services, by reference. If the set-up evaluates the commands of health
/// checks, the entries leave these to decide.
#[must_use]
pub fn entries_for(setup: &Setup, services: &[ServiceSpec]) -> Map<String, Value> {
    let entry =
        |reference: &str| Some((reference.to_owned(), json!({ "like": of_reference(reference)?.name() })));
    let mut entries: Map<String, Value> = by_reference(services).into_keys().filter_map(entry).collect();
    if setup.health_checks == HealthChecks::ByImage {
        return entries;
    }
    for (reference, users) in by_reference(services) {
        let Some((entry, known)) = entries.get_mut(reference).zip(of_reference(reference)) else { continue };
        let containers = || users.iter().map(|service| &service.task.container);
        // What is known about the check of the image says nothing about the command of another one.
        let has_own_check =
            |container: &ContainerSpec| container.health.as_ref().is_some_and(|check| check.test.len() > 1);
        if known.entry["image"]["health"].is_object() && containers().all(has_own_check) {
            entry["health"] = Value::Null;
        }
        // `like` shortens the start for a check that would give up before, which one that always passes does not do.
        let Some(start) = known.time_to_start() else { continue };
        let is_impatient =
            |container: &&ContainerSpec| last_check(container).is_some_and(|last| last < start);
        let always_passes = |container: &ContainerSpec| {
            CheckVerdict::on_usual_host(container, setup).is_some_and(|verdict| verdict.always_passes())
        };
        let impatient: Vec<&ContainerSpec> = containers().filter(is_impatient).collect();
        if !impatient.is_empty() && impatient.into_iter().all(always_passes) {
            entry["server"]["listens_after"] = start.to_string().into();
        }
    }
    entries
}

/// Gives a set-up the known images of these services, except where `is_described` has an entry for the reference or its name.
/// Whether hosts have an image, and the time to pull it, stay as they are. Returns the references that it has described.
pub fn describe(
    setup: &mut Setup,
    services: &[ServiceSpec],
    is_described: &dyn Fn(&str) -> bool,
) -> Vec<String> {
    let mut entries = entries_for(setup, services);
    entries.retain(|reference, _| !has_image_key(reference, &mut |key| is_described(key)));
    if entries.is_empty() {
        return Vec::new();
    }
    let before = setup.images.clone();
    let text = json!({ "name": "images", "cluster": { "managers": 1 }, "images": entries }).to_string();
    let file = ImagesFile { name: "the known images".to_owned(), text };
    // An entry hides these tables of less specific ones, of which known images say nothing.
    let unrelated =
        (setup.needs.clone(), setup.memory.clone(), setup.on_stop.clone(), setup.error_rates.clone());
    file.add_to(setup, services).expect("known images are valid however they are used");
    (setup.needs, setup.memory, setup.on_stop, setup.error_rates) = unrelated;
    for reference in entries.keys() {
        let usual = before.profile(reference, HostId(0));
        let image = setup.images.listed.get_mut(&*image_key(reference));
        let profile = &mut image.expect("it has been added").profile;
        profile.cached = usual.cached;
        profile.pull = usual.pull;
        profile.prepare = usual.prepare;
        profile.start = usual.start;
        profile.stop = usual.stop;
    }
    setup.images.unlisted = before.unlisted;
    entries.into_iter().map(|(reference, _)| reference).collect()
}

/// One line that names the known images among these references, and what is assumed about them. None if there are none.
#[must_use]
pub fn sentence<'a>(
    setup: &Setup,
    references: impl IntoIterator<Item = &'a String>,
    services: &[ServiceSpec],
) -> Option<String> {
    let users = by_reference(services);
    let describe = |reference: &'a String| {
        let known: &KnownImage = of_reference(reference)?;
        let usage = usage(reference, users.get(reference.as_str()).map_or(&[], Vec::as_slice));
        let variants = known.variants(&usage);
        let left_out = known.why_data_is_left_out(&usage).map_or(String::new(), |why| format!("; {why}"));
        let start = setup.images.profile(reference, HostId(0)).server.listens_after;
        let checks = users.get(reference.as_str()).into_iter().flatten();
        let mut last_checks = checks.filter_map(|service| last_check(&service.task.container));
        let shortened =
            known.time_to_start().filter(|usual| start < *usual && last_checks.any(|last| last < *usual));
        let shortened = shortened.map_or(String::new(), |usual| {
            format!(
                " instead of the usual {} s, to fit its health check",
                usual.to_string().trim_end_matches('s')
            )
        });
        let name = ImageReference::parse(reference)?.without_digest().to_string();
        Some(match variants.iter().find_map(|variant| variant["note"].as_str()) {
            Some(note) => format!("{name} ({note})"),
            None => format!("{name} ({} s{shortened}{left_out})", start.to_string().trim_end_matches('s')),
        })
    };
    let mut images: Vec<String> = references.into_iter().filter_map(describe).collect();
    if images.len() > NAMED_MAX {
        let more = images.split_off(NAMED_MAX).len();
        images.push(format!("and {more} more"));
    }
    (!images.is_empty()).then(|| {
        format!(
            "Known images, with ports and data as in their docs and an assumed time to start: {}.",
            images.join(", ")
        )
    })
}

pub(super) fn usage<'a>(reference: &'a str, services: &'a [&'a ServiceSpec]) -> Usage<'a> {
    Usage { tag: tag_of(reference), is_version: true, services }
}

fn by_reference(services: &[ServiceSpec]) -> SortedMap<&str, Vec<&ServiceSpec>> {
    let mut users: SortedMap<&str, Vec<&ServiceSpec>> = SortedMap::new();
    for service in services {
        users.entry(&service.task.container.image).or_default().push(service);
    }
    users
}
