//! What an import removes: the values of environment variables, and credentials in commands, labels and options.
use sim_core::model::command::STACK_IMAGE_LABEL;
use stacks::api::ServiceSpec;

use super::credentials::{self, Expect, REMOVED};
use super::proxies::{Readers, with_readable_rules};
use super::{HIDDEN, Kind, Place, Secret, places};
use crate::Dump;

/// If values that may be secret are copied from a dump.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Values {
    /// Variables, labels and arguments lose values that may be secret, and configs their content.
    #[default]
    Remove,
    /// Everything is copied.
    Keep,
}

/// A copy without values that may be secret. Specs are left to [`from_service`], since tasks are told apart by them.
pub(crate) fn from_all_but_specs(original: &Dump, readers: &Readers) -> Dump {
    let mut dump = original.clone();
    places::visit_all_but_specs(&mut dump, &mut remover(readers));
    dump.secrets.iter_mut().for_each(|secret| secret.data.clear());
    dump.configs.iter_mut().for_each(|config| config.data.clear());
    let placements = original.services.iter().map(|service| &service.spec.task_template.placement);
    let constraints: Vec<&String> = placements.flat_map(|placement| &placement.constraints).collect();
    for node in &mut dump.nodes {
        for (name, value) in node.spec.labels.iter_mut().chain(&mut node.description.engine.labels) {
            // A value that a constraint asks for decides where tasks run, and stands in the file anyway.
            if !constraints.iter().any(|constraint| constraint.contains(name) && constraint.contains(&*value))
            {
                *value = credentials::in_pair(name, value);
            }
        }
    }
    dump
}

pub(crate) fn from_service(spec: &mut ServiceSpec, readers: &Readers) {
    places::visit_service("", spec, &mut remover(readers));
}

fn remover(readers: &Readers) -> impl FnMut(Place<'_>, Secret) -> String {
    let (mut expect, mut is_rule) = (Expect::Anything, false);
    move |place, Secret(value)| match place.kind {
        Kind::Variable | Kind::RestOfName => REMOVED.to_owned(),
        // A deployment compares this label with its image, whose digest looks like a key.
        Kind::Label if place.name == STACK_IMAGE_LABEL => value,
        Kind::Label if readers.configures(place.name) && !credentials::is_harmless(&value) => {
            let readable = readers.label(place.name, &value, HIDDEN).unwrap_or_else(|| HIDDEN.to_owned());
            credentials::in_text(&readable.replace(HIDDEN, REMOVED))
        }
        Kind::Label | Kind::NetworkOption | Kind::VolumeOption | Kind::DriverOption => {
            credentials::in_pair(place.name, &value)
        }
        // Their names say nothing: `net.ipv4.tcp_syncookies`.
        Kind::Sysctl | Kind::CredentialSpec | Kind::TaskError => credentials::in_text(&value),
        Kind::Entrypoint(_) | Kind::Command(_) | Kind::Check(_) => {
            // The entry point can end with a flag whose value is the first word of the command.
            if place.begins_line {
                (expect, is_rule) = (Expect::Anything, false);
            }
            credentials::in_argument(&with_readable_rules(&value, &mut is_rule), &mut expect)
        }
    }
}
