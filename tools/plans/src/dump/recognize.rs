//! Finds the values of stack files among the digests of a dump.
use std::collections::{BTreeMap, BTreeSet};

use scenarios::dump::Dump;
use stacks::Objects;
use stacks::api::{Pairs, ServiceSpec, TaskSpec};

use super::digest::{self, Digests, KEY_VARIABLE};
use super::objects::{CONFIG, CREDENTIAL_SPEC};
use crate::assumption::Assumption;
use crate::error::PlanError;
use crate::unknown::Unknown;
use crate::words::{key, list, plain};

/// The most salts in the files of a dump. Each call of `swarm-sim dump` has one.
const SALTS_MAX: usize = 16;

/// Where a value is in its service.
#[derive(Clone, Copy)]
struct Place<'a> {
    /// The key of stack files: `environment`.
    key: &'static str,
    /// The target of a mount, a network or the position of an argument.
    within: &'a str,
    /// The name that its digest covers.
    name: &'a str,
}

type Visitor<'a> = dyn FnMut(Place<'_>, &mut String) + 'a;

/// Replaces each digest by its value, if the objects of a stack have that value. The remaining digests differ from all
/// values of the stack, as the values behind them do. `variables` may have the key.
///
/// # Errors
/// If the digests were made with a key, and that is missing or another one.
pub(crate) fn recognize(
    dump: &mut Dump,
    objects: &mut Objects,
    variables: &BTreeMap<String, String>,
) -> Result<(), PlanError> {
    let (mut values, mut contents) = (BTreeMap::new(), BTreeMap::new());
    for digests in digests_of(dump, variables)? {
        visit_objects(objects, &mut |place, value| {
            values.insert(digests.of(place.name, &*value), value.clone());
        });
        for config in &objects.configs {
            contents.insert(digests.of(CONFIG, &config.data).into_bytes(), config.data.clone());
        }
    }
    let restore: &mut Visitor<'_> = &mut |_, value| {
        if let Some(known) = digest::find(value).and_then(|(digest, _)| values.get(digest)) {
            value.clone_from(known);
        }
    };
    visit_dump(dump, restore);
    // The objects have digests where they have taken unknown values from the dump.
    visit_objects(objects, restore);
    for config in dump.configs.iter_mut().chain(&mut objects.configs) {
        if let Some(known) = contents.get(&config.data) {
            config.data.clone_from(known);
        }
    }
    Ok(())
}

/// True if a value of a dump is concealed, wholly or in part.
pub(crate) fn has_digest(value: &str) -> bool {
    digest::find(value).is_some()
}

fn digests_of(dump: &mut Dump, variables: &BTreeMap<String, String>) -> Result<Vec<Digests>, PlanError> {
    let mut salts = BTreeSet::new();
    let mut note = |value: &str| salts.extend(digest::find(value).map(|(_, salt)| salt.to_owned()));
    visit_dump(dump, &mut |_, value| note(value));
    dump.configs.iter().filter_map(|config| str::from_utf8(&config.data).ok()).for_each(note);
    if salts.len() > SALTS_MAX {
        let problem = format!("the files have digests of more than {SALTS_MAX} dumps");
        return Err(PlanError::Refused {
            problem,
            help: "give --cluster one file of `swarm-sim dump`".to_owned(),
        });
    }
    let key = variables.get(KEY_VARIABLE).map(String::as_str).filter(|key| !key.is_empty());
    salts.iter().map(|salt| Digests::of_salt(salt, key)).collect::<Option<_>>().ok_or_else(|| {
        let problem = match key {
            Some(_) => format!("the dump was made with another key than the one in {KEY_VARIABLE}"),
            None => "the dump was made with a key, without which its values cannot be compared".to_owned(),
        };
        PlanError::Refused { problem, help: format!("set {KEY_VARIABLE} as it was set for `swarm-sim dump`") }
    })
}

/// A value with an unknown part has no digest. It is taken to be the one that its service has in the same place.
pub(crate) fn take_unknown(
    dump: &Dump,
    objects: &mut Objects,
    stack: &str,
    unknown: &Unknown,
) -> Option<Assumption> {
    let id = |place: Place<'_>| (place.key, place.within.to_owned(), place.name.to_owned());
    let mut subjects = BTreeSet::new();
    for spec in objects.services.iter_mut().filter(|_| !unknown.is_empty()) {
        let Some(deployed) = dump.services.iter().find(|service| service.spec.name == spec.name) else {
            continue;
        };
        let (mut digests, service) = (BTreeMap::new(), key(stack, &deployed.spec.name));
        visit_service(&mut deployed.spec.clone(), &mut |place, value| {
            digests.extend(digest::find(value).map(|_| (id(place), value.clone())));
        });
        visit_service(spec, &mut |place, value| {
            let Some(digest) = digests.get(&id(place)).filter(|_| unknown.has_word(value)) else { return };
            if !unknown.is_word(value) {
                let name = if place.name.is_empty() { place.key } else { place.name };
                subjects.insert(plain(&format!("{name} of {service}")));
            }
            value.clone_from(digest);
        });
    }
    for network in &mut objects.networks {
        let Some(deployed) = dump.networks.iter().find(|deployed| deployed.name == network.name) else {
            continue;
        };
        for (ours, theirs) in
            [(&mut network.options, &deployed.options), (&mut network.labels, &deployed.labels)]
        {
            for (name, value) in ours.iter_mut().filter(|(_, value)| unknown.has_word(value)) {
                theirs.get(name).into_iter().for_each(|deployed| value.clone_from(deployed));
            }
        }
    }
    let subjects: Vec<String> = subjects.into_iter().collect();
    let text = format!(
        "Partly unknown, so not compared with the dump's digests and taken to stay: {}.",
        list(&subjects)
    );
    (!subjects.is_empty()).then_some(Assumption { code: "uncompared-values", subjects, text })
}

/// Visits each text that may be a digest.
fn visit_dump(dump: &mut Dump, visitor: &mut Visitor<'_>) {
    for service in &mut dump.services {
        let specs = std::iter::once(&mut service.spec).chain(&mut service.previous_spec);
        specs.for_each(|spec| visit_service(spec, visitor));
    }
    dump.tasks.iter_mut().for_each(|task| visit_task(&mut task.spec, visitor));
    let networks = dump.networks.iter_mut().flat_map(|network| [&mut network.labels, &mut network.options]);
    let secrets = dump.secrets.iter_mut().map(|secret| &mut secret.labels);
    let configs = dump.configs.iter_mut().map(|config| &mut config.labels);
    networks.chain(secrets).chain(configs).for_each(|pairs| visit_pairs("", "", pairs, visitor));
}

fn visit_objects(objects: &mut Objects, visitor: &mut Visitor<'_>) {
    objects.services.iter_mut().for_each(|spec| visit_service(spec, visitor));
    let networks =
        objects.networks.iter_mut().flat_map(|network| [&mut network.labels, &mut network.options]);
    let secrets = objects.secrets.iter_mut().map(|secret| &mut secret.labels);
    let configs = objects.configs.iter_mut().map(|config| &mut config.labels);
    networks.chain(secrets).chain(configs).for_each(|pairs| visit_pairs("", "", pairs, visitor));
}

fn visit_service(spec: &mut ServiceSpec, visitor: &mut Visitor<'_>) {
    visit_pairs("deploy.labels", "", &mut spec.labels, visitor);
    visit_task(&mut spec.task_template, visitor);
}

fn visit_task(task: &mut TaskSpec, visitor: &mut Visitor<'_>) {
    for (index, network) in task.networks.iter_mut().enumerate() {
        visit_pairs("networks", &index.to_string(), &mut network.driver_opts, visitor);
    }
    task.log_driver.iter_mut().for_each(|driver| visit_pairs("logging", "", &mut driver.options, visitor));
    let container = &mut task.container_spec;
    visit_pairs("labels", "", &mut container.labels, visitor);
    visit_pairs("sysctls", "", &mut container.sysctls, visitor);
    for source in
        container.privileges.credential_spec.iter_mut().flat_map(|spec| [&mut spec.file, &mut spec.registry])
    {
        if !source.is_empty() {
            visitor(Place { key: "credential_spec", within: "", name: CREDENTIAL_SPEC }, source);
        }
    }
    for entry in &mut container.env {
        let Some(at) = entry.find('=') else { continue };
        let mut value = entry.split_off(at + 1);
        visitor(Place { key: "environment", within: "", name: &entry[..at] }, &mut value);
        entry.push_str(&value);
    }
    let check = container.healthcheck.iter_mut().map(|check| ("healthcheck", &mut check.test));
    for (key, line) in check.chain([("entrypoint", &mut container.command), ("command", &mut container.args)])
    {
        for (index, argument) in line.iter_mut().enumerate() {
            visitor(Place { key, within: &index.to_string(), name: "" }, argument);
        }
    }
    for mount in &mut container.mounts {
        let Some(volume) = &mut mount.volume_options else { continue };
        visit_pairs("volumes.labels", &mount.target, &mut volume.labels, visitor);
        if let Some(driver) = &mut volume.driver_config {
            visit_pairs("volumes.driver_opts", &mount.target, &mut driver.options, visitor);
        }
    }
}

fn visit_pairs(key: &'static str, within: &str, pairs: &mut Pairs, visitor: &mut Visitor<'_>) {
    pairs.iter_mut().for_each(|(name, value)| visitor(Place { key, within, name }, value));
}
