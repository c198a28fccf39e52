//! Takes what is unknown on one side of a change from the other side, so that it does not look changed.

use docker_api::{ConfigSpec, ServiceSpec};
use docker_commands::unknown::{Missing, Unknown, UnknownSetting};
use dumps::Dump;
use serde_json::{Map, Value, json};
use sim_core::kernel::{SortIndirect, SortedMap};
use sim_core::model::Setup;
use sim_core::model::command::StackDeploy;
use stacks::{IMAGE_LABEL, Objects};

use super::Draft;
use crate::assumption::Assumption;
use crate::inputs::assumed::provide_objects;
use crate::words::{key, list};

/// The keys that tell the items of a list of objects apart.
const IDENTITIES: [&str; 3] = ["Target", "SecretName", "ConfigName"];

/// Aligns the old and the new files. `uncompared` gets the configs and secrets that have another file on each side, of
/// which one is missing.
pub(super) fn align(
    new: &mut Draft,
    old: &mut Draft,
    unknown: &mut Unknown,
    uncompared: &mut Vec<String>,
) -> Option<Assumption> {
    if unknown.is_empty() {
        return None;
    }
    take_settings(new, &old.objects.services, |setting| !setting.is_distinct);
    take_settings(old, &new.objects.services, |setting| !setting.is_distinct);
    for spec in &mut new.objects.services {
        if let Some(other) = old.objects.services.iter_mut().find(|other| other.name == spec.name) {
            adopt_ports(spec, other, unknown);
            adopt_ports(other, spec, unknown);
        }
    }
    let configs = &old.objects.configs;
    let secrets = &old.objects.secrets;
    let before = configs.iter().map(|spec| (&spec.name, &spec.data));
    let before: SortedMap<_, _> = before.chain(secrets.iter().map(|spec| (&spec.name, &spec.data))).collect();
    // The content of a missing file is that of the other side, even if its path has changed.
    let configs = new.objects.configs.iter_mut().map(|spec| (&spec.name, &mut spec.data));
    for (name, data) in configs.chain(new.objects.secrets.iter_mut().map(|spec| (&spec.name, &mut spec.data)))
    {
        let old = before.get(name).filter(|old| unknown.file_with(old).or(unknown.file_with(data)).is_some());
        if let Some(old) = old.filter(|old| **old != data) {
            data.clone_from(old);
            uncompared.extend((!unknown.has_word(name)).then(|| name.clone()));
        }
    }
    rename_edited(&mut new.objects, unknown, |name, data, _| before.get(name).is_some_and(|old| *old != data))
}

/// Gives the unknown settings of services the values that these have on the other side.
fn take_settings(draft: &mut Draft, others: &[ServiceSpec], is_wanted: impl Fn(&UnknownSetting) -> bool) {
    for setting in draft.settings.iter().filter(|setting| is_wanted(setting)) {
        let Some((parent, last)) = setting.pointer.as_ref().and_then(|pointer| pointer.rsplit_once('/'))
        else {
            continue;
        };
        let has_setting = |spec: &&mut ServiceSpec| short_name(spec) == setting.service;
        let Some(spec) = draft.objects.services.iter_mut().find(has_setting) else { continue };
        let Some(other) = others.iter().find(|other| other.name == spec.name) else { continue };
        // The mode is known if only the number of replicas is not.
        let kind =
            |spec: &ServiceSpec| json!(spec.mode).as_object().and_then(|mode| mode.keys().next().cloned());
        if setting.path == "deploy.replicas" && kind(spec) != kind(other) {
            continue;
        }
        let mut ours = json!(spec);
        let theirs = json!(other);
        let Some(object) = ours.pointer_mut(parent).and_then(Value::as_object_mut) else { continue };
        match theirs.pointer(parent).and_then(|parent| parent.get(last)) {
            Some(value) => drop(object.insert(last.to_owned(), value.clone())),
            // The setting is new, or has its default there.
            None if setting.is_distinct || parent == "/Labels" || theirs.pointer(parent).is_none() => {}
            None => drop(object.remove(last)),
        }
        *spec = serde_json::from_value(ours).expect("both are specs");
    }
}

/// The name of a service without the prefix of its stack.
fn short_name(spec: &ServiceSpec) -> &str {
    key(spec.labels.get(stacks::STACK_LABEL).map_or("", String::as_str), &spec.name)
}

/// Configs and secrets cannot be edited, which is why scripts put a digest or a time into their names. So one whose name
/// has an unknown part gets a new name with its new content.
fn rename_edited(
    objects: &mut Objects,
    unknown: &mut Unknown,
    is_edited: impl Fn(&String, &Vec<u8>, &Unknown) -> bool,
) -> Option<Assumption> {
    let configs = objects.configs.iter().map(|spec| (&spec.name, &spec.data));
    let all = configs.chain(objects.secrets.iter().map(|spec| (&spec.name, &spec.data)));
    let edited = all.filter(|(name, data)| unknown.has_word(name) && is_edited(name, data, unknown));
    let edited: Vec<String> = edited.map(|(name, _)| name.clone()).collect();
    let subjects: Vec<String> = edited.iter().map(|name| unknown.show(name)).collect();
    let renamed = |name: String| {
        let new = unknown.fitted("", &format!("{name}{}", crate::fields::RENEWED), "");
        (name, new)
    };
    rename(objects, &edited.into_iter().map(renamed).collect());
    let text = format!(
        "The content of {} changes, so the unknown part of the name is assumed to change too. Otherwise docker refuses the \
         deployment.",
        list(&subjects)
    );
    (!subjects.is_empty()).then_some(Assumption { code: "unknown-name", subjects, text })
}

/// Replaces names of networks, configs and secrets, and constraints.
fn rename(objects: &mut Objects, names: &SortedMap<String, String>) {
    let networks =
        objects.networks.iter_mut().map(|spec| &mut spec.name).chain(&mut objects.external_networks);
    let configs = objects.configs.iter_mut().map(|spec| &mut spec.name);
    let secrets = objects.secrets.iter_mut().map(|spec| &mut spec.name);
    let references = objects.services.iter_mut().flat_map(|service| {
        let task = &mut service.task_template;
        let networks = task.networks.iter_mut().map(|network| &mut network.target);
        let configs = task.container_spec.configs.iter_mut().map(|file| &mut file.config_name);
        let secrets = task.container_spec.secrets.iter_mut().map(|file| &mut file.secret_name);
        networks.chain(configs).chain(secrets).chain(&mut task.placement.constraints)
    });
    for name in networks.chain(configs).chain(secrets).chain(references) {
        if let Some(new) = names.get(name) {
            name.clone_from(new);
        }
    }
}

/// Takes what is unknown in the new files from the services of a dump.
pub(super) fn adopt(new: &mut Draft, stack: &str, dump: &Dump, unknown: &mut Unknown) -> Vec<Assumption> {
    let deployed = dump
        .services
        .iter()
        .filter(|service| service.spec.labels.get(stacks::STACK_LABEL).is_some_and(|label| label == stack));
    let deployed: Vec<ServiceSpec> = deployed.map(|service| as_in_files(&service.spec, dump)).collect();
    let used = deployed.iter().flat_map(|spec| &spec.task_template.container_spec.configs);
    let used: Vec<&ConfigSpec> =
        used.filter_map(|file| dump.configs.iter().find(|config| config.name == file.config_name)).collect();
    let is_edited = |name: &String, data: &Vec<u8>, unknown: &Unknown| {
        let mut same = used.iter().filter(|config| unknown.matches(name, &config.name)).peekable();
        unknown.file_with(data).is_none()
            && same.peek().is_some()
            && same.all(|config| !config.data.is_empty() && config.data != *data)
    };
    let mut assumptions: Vec<Assumption> =
        rename_edited(&mut new.objects, unknown, is_edited).into_iter().collect();
    take_settings(new, &deployed, |_| true);
    let mut names = SortedMap::new();
    for spec in &mut new.objects.services {
        let Some(theirs) = deployed.iter().find(|other| other.name == spec.name) else { continue };
        adopt_environment(spec, theirs, unknown);
        adopt_ports(spec, theirs, unknown);
        let mut ours = json!(spec);
        Adoption { unknown, taken: &mut names }.value(&mut ours, &json!(theirs));
        *spec = serde_json::from_value(ours).expect("only texts have changed");
    }
    rename(&mut new.objects, &names);
    // Without content, a config or secret is as the cluster has it.
    for config in new.objects.configs.iter_mut().filter(|config| unknown.file_with(&config.data).is_some()) {
        let known = dump.configs.iter().find(|known| known.name == config.name && !known.data.is_empty());
        config.data = known.unwrap_or(config).data.clone();
    }
    assumptions.extend(drop_unknown_constraints(&mut new.objects, unknown));
    assumptions
}

/// Removes the constraints that still have an unknown part. Returns the assumption that lists them, if there are any.
fn drop_unknown_constraints(objects: &mut Objects, unknown: &Unknown) -> Option<Assumption> {
    let mut dropped = Vec::new();
    for spec in &mut objects.services {
        let constraints = &mut spec.task_template.placement.constraints;
        dropped
            .extend(constraints.iter().filter(|text| unknown.has_word(text)).map(|text| unknown.show(text)));
        constraints.retain(|text| !unknown.has_word(text));
    }
    dropped.sort_indirect();
    dropped.dedup();
    if dropped.is_empty() {
        return None;
    }
    let text = format!("All nodes are assumed to meet {}.", list(&dropped));
    Some(Assumption { code: "unknown-constraint", subjects: dropped, text })
}

/// A deployed service with the names of its networks, and with its image as the files had it.
fn as_in_files(spec: &ServiceSpec, dump: &Dump) -> ServiceSpec {
    let mut spec = spec.clone();
    for attachment in &mut spec.task_template.networks {
        if let Some(network) = dump.networks.iter().find(|network| network.id == attachment.target) {
            attachment.target.clone_from(&network.name);
        }
    }
    let is_pinned = spec.labels.get(IMAGE_LABEL).is_some_and(|image| image.contains('@'));
    let image = &mut spec.task_template.container_spec.image;
    if let Some(at) = image.find('@').filter(|_| !is_pinned) {
        image.truncate(at);
    }
    spec
}

/// Copies variables from the deployed service: those that the files name without a value and, if an env file is missing,
/// all that the files do not name.
fn adopt_environment(spec: &mut ServiceSpec, deployed: &ServiceSpec, unknown: &mut Unknown) {
    let name = |variable: &str| variable.split('=').next().unwrap_or_default().to_owned();
    let theirs = &deployed.task_template.container_spec.env;
    let ours = &mut spec.task_template.container_spec.env;
    for variable in ours.iter_mut().filter(|variable| !variable.contains('=')) {
        if let Some(set) = theirs.iter().find(|other| other.contains('=') && name(other) == *variable) {
            unknown.word(Missing::Variable(std::mem::replace(variable, set.clone())));
        }
    }
    let count = ours.len();
    ours.retain(|variable| !unknown.is_word(&name(variable)));
    if ours.len() < count {
        let names: Vec<String> = ours.iter().map(|variable| name(variable)).collect();
        ours.extend(theirs.iter().filter(|variable| !names.contains(&name(variable))).cloned());
    }
}

/// Gives unknown ports the numbers of ports on the other side that are otherwise the same.
fn adopt_ports(spec: &mut ServiceSpec, deployed: &ServiceSpec, unknown: &Unknown) {
    let is_unknown = |port: u32| u16::try_from(port).is_ok_and(|port| unknown.is_port(port));
    let ports = &mut spec.endpoint_spec.ports;
    for index in 0..ports.len() {
        let ours = ports[index].clone();
        let fits = |our_number: u32, their_number: u32| our_number == their_number || is_unknown(our_number);
        let is_taken = |other: &docker_api::PortConfig| {
            ports.iter().any(|port| {
                (port.published_port, port.target_port, &port.protocol)
                    == (other.published_port, other.target_port, &other.protocol)
            })
        };
        let found = deployed.endpoint_spec.ports.iter().find(|other| {
            fits(ours.published_port, other.published_port)
                && fits(ours.target_port, other.target_port)
                && (ours.protocol.is_empty() || ours.protocol == other.protocol)
                && !is_taken(other)
        });
        if let Some(other) = found {
            (ports[index].published_port, ports[index].target_port) =
                (other.published_port, other.target_port);
        }
    }
    ports.sort_indirect_by_key(|port| port.published_port);
}

/// Replaces texts with placeholders by the deployed ones that they can mean.
struct Adoption<'a> {
    unknown: &'a Unknown,
    /// What each text has become.
    taken: &'a mut SortedMap<String, String>,
}

impl Adoption<'_> {
    /// True if our text has placeholders, and some values for them would give their text.
    fn can_mean(&self, ours: &str, theirs: &str) -> bool {
        self.unknown.has_word(ours) && self.unknown.matches(ours, theirs)
    }

    fn value(&mut self, ours: &mut Value, theirs: &Value) {
        match (ours, theirs) {
            (Value::String(ours), Value::String(theirs)) if self.can_mean(ours, theirs) => {
                self.taken.insert(std::mem::replace(ours, theirs.clone()), theirs.clone());
            }
            (Value::Object(ours), Value::Object(theirs)) => self.object(ours, theirs),
            (Value::Array(ours), Value::Array(theirs)) => self.list(ours, theirs),
            _ => {}
        }
    }

    fn object(&mut self, ours: &mut Map<String, Value>, theirs: &Map<String, Value>) {
        // The source of a mount that begins with something unknown may be a volume as well as a path.
        let deployed = theirs.get("Source").and_then(Value::as_str).unwrap_or_default();
        let is_deployed = |source: &str| {
            self.unknown.starts_with_word(source.trim_start_matches('/')) && self.can_mean(source, deployed)
        };
        if ours.get("Source").and_then(Value::as_str).is_some_and(is_deployed) {
            for key in ["Type", "VolumeOptions"] {
                ours.remove(key);
                ours.extend(theirs.get(key).map(|value| (key.to_owned(), value.clone())));
            }
        }
        let keys: Vec<String> = ours.keys().filter(|key| self.unknown.has_word(key)).cloned().collect();
        for key in keys {
            let found = theirs.keys().find(|other| !ours.contains_key(*other) && self.can_mean(&key, other));
            if let Some((found, value)) = found.and_then(|found| Some((found, ours.remove(&key)?))) {
                ours.insert(found.clone(), value);
            }
        }
        for (key, value) in ours {
            self.value(value, theirs.get(key).unwrap_or(&Value::Null));
        }
    }

    /// Pairs each of our items with at most one of theirs, by its text or one of [`IDENTITIES`], and adopts from that.
    fn list(&mut self, ours: &mut [Value], theirs: &[Value]) {
        let identity = |item: &Value| {
            let text = item.as_str().or_else(|| IDENTITIES.iter().find_map(|key| item.get(key)?.as_str()));
            text.unwrap_or_default().to_owned()
        };
        let identities: Vec<String> = ours.iter().map(identity).collect();
        let mut others: Vec<Option<String>> = theirs.iter().map(|item| Some(identity(item))).collect();
        // Equal items find each other first, then those that say most.
        let mut order: Vec<usize> = (0..identities.len()).collect();
        order.sort_indirect_by_key(|index| {
            (self.unknown.has_word(&identities[*index]), self.unknown.is_word(&identities[*index]))
        });
        for index in order {
            let fits = |other: &Option<String>| {
                other.as_ref().is_some_and(|other| {
                    *other == identities[index] || self.can_mean(&identities[index], other)
                })
            };
            let same_place = others.get(index).filter(|other| fits(other)).map(|_| index);
            if let Some(found) = same_place.or_else(|| others.iter().position(fits)) {
                others[found] = None;
                self.value(&mut ours[index], &theirs[found]);
            }
        }
    }
}

/// Gives the cluster of a dump the external networks, secrets and configs whose names are unknown.
pub(crate) fn provide_unknown(setup: &mut Setup, deploy: &StackDeploy, unknown: &Unknown) {
    provide_objects(setup, deploy, |name| unknown.has_word(name));
}
