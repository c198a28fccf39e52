//! Finds the values of stack files among the digests of a dump.
use docker_commands::unknown::Unknown;
use dumps::Dump;
use dumps::secrets::{CONFIG, Place, Secret, readable_name, visit_dump, visit_objects, visit_service};
use sim_core::kernel::{SortedMap, SortedSet};
use stacks::Objects;

use super::digest::{self, Digests, KEY_VARIABLE};
use crate::assumption::Assumption;
use crate::error::PlanError;
use crate::words::{key, list, plain};

/// The most salts in the files of a dump. Each call of `swarm-sim dump` has one.
const SALTS_MAX: usize = 16;

/// Replaces each digest by its value, if the objects of a stack have that value. The remaining digests differ from all
/// values of the stack, as the values behind them do. `variables` may have the key.
///
/// # Errors
/// If the digests were made with a key, and that is missing or another one.
pub(crate) fn recognize(dump: &mut Dump, objects: &mut Objects, keys: &[&str]) -> Result<(), PlanError> {
    let mut values = SortedMap::new();
    let mut contents = SortedMap::new();
    for digests in digests_of(dump, keys)? {
        visit_objects(objects, &mut |place, value| {
            values.insert(digests.of(place.name, value.expose()), value.clone());
            value.expose().to_owned()
        });
        for config in &objects.configs {
            contents.insert(digests.of(CONFIG, &config.data).into_bytes(), config.data.clone());
        }
    }
    let restore = &mut |_: Place<'_>, value: Secret| {
        let known = digest::find(value.expose()).and_then(|(digest, _)| values.get(digest));
        known.unwrap_or(&value).expose().to_owned()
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
pub fn has_digest(value: &str) -> bool {
    digest::find(value).is_some()
}

/// A [`Digests`] for each salt in a dump. It fails if there are too many, or if none of the keys is the right one.
fn digests_of(dump: &mut Dump, keys: &[&str]) -> Result<Vec<Digests>, PlanError> {
    let mut salts = SortedSet::new();
    let mut note = |value: &str| salts.extend(digest::find(value).map(|(_, salt)| salt.to_owned()));
    visit_dump(dump, &mut |_, value| {
        note(value.expose());
        value.expose().to_owned()
    });
    dump.configs.iter().filter_map(|config| str::from_utf8(&config.data).ok()).for_each(note);
    if salts.len() > SALTS_MAX {
        let problem = format!("the files have digests of more than {SALTS_MAX} dumps");
        return Err(PlanError::refused(problem, "give --cluster one file of `swarm-sim dump`"));
    }
    let of_salt = |salt: &String| {
        let mut tried = keys.iter().map(|key| Some(*key)).chain([None]);
        tried.find_map(|key| Digests::of_salt(salt, key))
    };
    salts.iter().map(of_salt).collect::<Option<_>>().ok_or_else(|| {
        let problem = match keys {
            [] => "the dump was made with a key, without which its values cannot be compared",
            _ => "the dump was made with another key than yours",
        };
        let help = format!(
            "set {KEY_VARIABLE} to the key of the user who ran `swarm-sim dump`: the value of that variable, or else the \
             content of ~/.config/swarm-sim/dump-key"
        );
        PlanError::refused(problem, &help)
    })
}

/// Replaces each value of the stack that has an unknown part by the digest that the dump has in the same place, so that
/// it counts as unchanged. Returns the assumption that names the partly known values.
pub(crate) fn take_unknown(
    dump: &Dump,
    objects: &mut Objects,
    stack: &str,
    unknown: &Unknown,
) -> Option<Assumption> {
    let id = |place: Place<'_>| {
        let has_value = unknown.has_word(place.name) || has_digest(place.name);
        (
            place.kind,
            place.within.to_owned(),
            if has_value { readable_name(place.name) } else { place.name.to_owned() },
        )
    };
    let mut subjects = SortedSet::new();
    for spec in objects.services.iter_mut().filter(|_| !unknown.is_empty()) {
        let Some(deployed) = dump.services.iter().find(|service| service.spec.name == spec.name) else {
            continue;
        };
        let mut digests = SortedMap::new();
        let service = key(stack, &deployed.spec.name);
        visit_service("", &mut deployed.spec.clone(), &mut |place, value| {
            digests.extend(has_digest(value.expose()).then(|| (id(place), value.clone())));
            String::new()
        });
        visit_service("", spec, &mut |place, value| {
            let digest = digests.get(&id(place)).filter(|_| unknown.has_word(value.expose()));
            if digest.is_some() && !unknown.is_word(value.expose()) {
                let name = if place.name.is_empty() { place.within } else { place.name };
                subjects.insert(plain(&format!("{} of {service}", readable_name(name))));
            }
            digest.unwrap_or(&value).expose().to_owned()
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
        "Partly unknown, so not compared with the dump's digests, and assumed unchanged: {}.",
        list(&subjects)
    );
    (!subjects.is_empty()).then_some(Assumption { code: "uncompared-values", subjects, text })
}
