//! Gives a set-up the known images that its services and containers run, unless the user has described them.
//!
//! A scenario gets them when it is read. A running cluster gets them with each command.
use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::Value;
use sim_core::model::setup::by_image::{has_image_key, image_key};
use sim_core::model::setup::tagged;
use sim_core::model::{ServiceSpec, Setup};

use super::stack::{describe, entries_for, usage};
use super::{of_reference, tag_of};

/// The references that need another description, each with all the services to which it is fitted.
pub(crate) struct Fitting(BTreeMap<String, Vec<ServiceSpec>>);

impl Fitting {
    /// What a set-up lacks for these services. None if it describes them as it should.
    pub(crate) fn of(setup: &Setup, services: Vec<ServiceSpec>) -> Option<Self> {
        let mut changed: BTreeMap<String, Vec<ServiceSpec>> = BTreeMap::new();
        for mut service in services {
            let image = &service.task.container.image;
            if of_reference(image).is_none() || is_described_by_user(setup, image) {
                continue;
            }
            let key = key_of(image);
            Arc::make_mut(&mut service.task).container.image.clone_from(&key);

            // Only services that make a difference are kept, so that the list stays short.
            let before = changed.get(&key).or(setup.fitted_images.get(&key)).map_or(&[][..], Vec::as_slice);
            let after = [before, &[service]].concat();
            if before.is_empty() || description(setup, &key, before) != description(setup, &key, &after) {
                changed.insert(key, after);
            }
        }
        (!changed.is_empty()).then_some(Fitting(changed))
    }

    pub(crate) fn apply(mut self, setup: &mut Setup) {
        let services: Vec<ServiceSpec> = self.0.values().flatten().cloned().collect();
        describe(setup, &services, &|_| false);
        setup.fitted_images.append(&mut self.0);
    }
}

/// Takes the known images out of a set-up again, for commands that know more about their input than its scenario says.
pub fn remove(setup: &mut Setup) {
    for key in std::mem::take(&mut setup.fitted_images).keys() {
        setup.images.listed.remove(key);
        setup.data.remove(key);
        setup.proxies.remove(key);
    }
}

/// True if the known image of a reference is a proxy that routes by host name and path.
pub(crate) fn is_proxy(reference: &str) -> bool {
    of_reference(reference)
        .is_some_and(|known| known.keys(&usage(reference, &[]), false)["proxy"].is_string())
}

fn is_described_by_user(setup: &Setup, reference: &str) -> bool {
    has_image_key(reference, &mut |key| {
        setup.images.listed.contains_key(key) && !setup.fitted_images.contains_key(key)
    })
}

/// The key of the entry for a reference. It is the same before and after the client has added a tag and a digest.
fn key_of(reference: &str) -> String {
    let has_only_digest = reference.contains('@') && tag_of(reference).is_empty();
    if has_only_digest { image_key(reference).into_owned() } else { tagged(reference) }
}

/// All that the description of a reference takes from its services.
fn description(setup: &Setup, reference: &str, services: &[ServiceSpec]) -> (Option<Value>, Value) {
    let users: Vec<&ServiceSpec> = services.iter().collect();
    let keys = of_reference(reference).map(|known| known.keys(&usage(reference, &users), false));
    (keys, entries_for(setup, services).into())
}
