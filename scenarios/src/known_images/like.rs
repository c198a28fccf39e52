//! `like`: puts the keys of a known image beneath those of an entry of `images`, before the file is read.

use serde_json::Value;
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::ServiceSpec;
use sim_core::model::setup::by_image::{find_by_image, image_key};
use sim_core::model::setup::image_name;

use super::fit::Usage;
use super::{KnownImage, all, of_reference, tag_of};
use crate::error::{Location, Problem, ScenarioError};
use crate::source::SourceText;
use crate::suggest;
use crate::yaml::{Spanned, YamlEntries, YamlNode, YamlPosition, YamlValue};

/// Normalizes the keys of `images`, and completes the entries that have `like`, fitted to the services that run their images. An
/// entry for a name gets a copy for each tag that needs other keys. `sets` are the parameters of the command line.
pub(crate) fn expand(
    root: &mut YamlNode,
    source: &SourceText<'_>,
    sets: &[(String, String)],
    services: &[ServiceSpec],
) -> Vec<ScenarioError> {
    let mut errors = Vec::new();
    let parameters = root.get("params").cloned().unwrap_or_default();
    let YamlValue::Table(top) = &mut root.value else { return errors };
    let images = top.iter_mut().find(|(key, _)| key.value == "images").map(|(_, images)| &mut images.value);
    let Some(YamlValue::Table(entries)) = images else { return errors };
    normalize_keys(entries.iter_mut().map(|(key, _)| &mut key.value).collect());
    if entries.iter().all(|(_, entry)| entry.get("like").is_none()) {
        return errors;
    }
    let listed: SortedSet<String> = entries.iter().map(|(key, _)| key.value.clone()).collect();
    let mut users = services_by_entry(services, &listed);
    let mut copies = Vec::new();
    for (key, entry) in entries.iter_mut() {
        let Some(Spanned { value: YamlValue::Text(like), at }) = entry.get("like").cloned() else {
            continue;
        };
        let like = with_parameters(&like, &parameters, sets);
        let Some(known) =
            all().iter().find(|known| known.name() == image_name(&like)).or_else(|| of_reference(&like))
        else {
            errors.push(unknown_image(like, source.location(at, &format!("/images/{}/like", key.value))));
            continue;
        };
        let keeps_data = entry.get("data").is_some();
        let mut users = users.remove(key.value.as_str()).unwrap_or_default();
        let keys = |reference: &str, services: &[&ServiceSpec]| {
            let is_same_image = of_reference(reference).is_some_and(|image| image.name() == known.name());
            let tags = [tag_of(&like), tag_of(reference)];
            let tag = tags.into_iter().find(|tag| !tag.is_empty()).unwrap_or_default();
            let is_version = is_same_image || !tags[0].is_empty();
            let mut keys = known.keys(&Usage { tag, is_version, services }, keeps_data);
            // An image that is built on a known one may have further programs, and may set the required variables itself.
            if !is_same_image {
                keys["lacks"] = Value::Null;
            }
            if !is_same_image && keys["data"].is_object() {
                keys["data"]["requires"] = Value::Null;
            }
            // All tags of this image are the one version that `like` names.
            if !is_same_image && is_version && tag_of(&key.value).is_empty() && keys["data"].is_object() {
                keys["data"]["reads"] = Value::Null;
            }
            keys
        };
        let usual = keys(&key.value, &users.remove(key.value.as_str()).unwrap_or_default());
        for (reference, services) in users {
            let keys = keys(&reference, &services);
            if keys != usual {
                let mut copy = entry.clone();
                add_defaults(&mut copy, &keys, at);
                copies.push((Spanned { value: reference, at: key.at }, copy));
            }
        }
        add_defaults(entry, &usual, at);
    }
    entries.append(&mut copies);
    errors
}

/// Gives each key docker's short form. Of several spellings of one reference, the short one or else the first one counts.
pub(super) fn normalize_keys(keys: Vec<&mut String>) {
    let mut taken: SortedSet<String> = keys.iter().map(|key| (**key).clone()).collect();
    for key in keys {
        let short = image_key(key).into_owned();
        if taken.insert(short.clone()) {
            *key = short;
        }
    }
}

/// Groups services by the key of `images` that describes their image, and then by their image reference.
fn services_by_entry<'a>(
    services: &'a [ServiceSpec],
    listed: &SortedSet<String>,
) -> SortedMap<String, SortedMap<String, Vec<&'a ServiceSpec>>> {
    let mut groups: SortedMap<String, SortedMap<String, Vec<&ServiceSpec>>> = SortedMap::new();
    for service in services {
        let reference = image_key(&service.task.container.image);
        let Some(key) = find_by_image(&reference, |key| listed.contains(key).then(|| key.to_owned())) else {
            continue;
        };
        // The client adds the default tag.
        let has_default_tag = reference == format!("{key}:latest") || key == format!("{reference}:latest");
        let reference = if has_default_tag { key.clone() } else { reference.into_owned() };
        groups.entry(key).or_default().entry(reference).or_default().push(service);
    }
    groups
}

/// The error for a value of `like` that names no known image.
fn unknown_image(like: String, at: Location) -> ScenarioError {
    let mut help = suggest::help(image_name(&like), all().iter().map(KnownImage::name), "known images");
    help.push_str(". For another image, leave out `like` and write its keys");
    ScenarioError::new(at, Problem::Invalid { what: "known image", text: like }, help)
}

/// The text with its first `${name}` replaced by the value from `sets`, or else from `parameters`.
fn with_parameters(text: &str, parameters: &YamlNode, sets: &[(String, String)]) -> String {
    let Some((before, (name, after))) =
        text.split_once("${").and_then(|(before, rest)| Some((before, rest.split_once('}')?)))
    else {
        return text.to_owned();
    };
    let set = sets.iter().rfind(|(known, _)| known == name).map(|(_, value)| value);
    let given = parameters
        .get(name)
        .and_then(|node| if let YamlValue::Text(value) = &node.value { Some(value) } else { None });
    set.or(given).map_or_else(|| text.to_owned(), |value| format!("{before}{value}{after}"))
}

/// Adds the keys that a table does not have, at all depths. Errors in them point at `like`.
fn add_defaults(table: &mut YamlNode, known: &Value, like: YamlPosition) {
    let (YamlValue::Table(entries), Value::Object(known)) = (&mut table.value, known) else { return };
    for (key, value) in known {
        match entries.iter_mut().find(|(name, _)| name.value == *key) {
            Some((_, existing)) => add_defaults(existing, value, like),
            None => entries.push((Spanned { value: key.clone(), at: like }, node(value, like))),
        }
    }
}

/// A JSON value as a YAML tree whose nodes all have the position `at`.
fn node(value: &Value, at: YamlPosition) -> YamlNode {
    let entry = |(key, value): (&String, &Value)| (Spanned { value: key.clone(), at }, node(value, at));
    let value = match value {
        Value::Null => YamlValue::Empty,
        Value::String(text) => YamlValue::Text(text.clone()),
        Value::Bool(_) | Value::Number(_) => YamlValue::Text(value.to_string()),
        Value::Array(items) => YamlValue::List(items.iter().map(|item| node(item, at)).collect()),
        Value::Object(keys) => YamlValue::Table(keys.iter().map(entry).collect::<YamlEntries>()),
    };
    Spanned { value, at }
}
