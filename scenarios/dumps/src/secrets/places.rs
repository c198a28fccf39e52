//! Every place where the objects of a swarm have a value that may be secret, except the content of configs and secrets.

use docker_api::{ConfigSpec, Pairs, SecretSpec, ServiceSpec, TaskSpec};
use sim_core::kernel::SortedMap;
use stacks::Objects;

use super::readable::split_name;
use super::{Secret, is_wrapped_line};
use crate::Dump;

/// Where a value is.
#[derive(Clone, Copy, Debug)]
pub struct Place<'a> {
    /// What it is.
    pub kind: Kind,
    /// What tells it from others of its kind and name in its service, such as the target of a mount or the key of a command line.
    pub within: &'a str,
    /// The name of its variable, label or option. Its digest covers it.
    pub name: &'a str,
    /// The ID of its service in a dump.
    pub(super) service: &'a str,
    /// The targets of the mounts of its container.
    pub(super) mounts: &'a [String],
    /// True for the first word of a health check, or of the entry point and the command together.
    pub(super) begins_line: bool,
}

/// A kind of value. The words of a command line come in their order, each with its index.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[expect(missing_docs, reason = "the variants explain themselves")]
pub enum Kind {
    Variable,
    Label,
    Sysctl,
    NetworkOption,
    VolumeOption,
    DriverOption,
    CredentialSpec,
    Entrypoint(usize),
    Command(usize),
    Check(usize),
    TaskError,
    /// What follows a colon or white space in the name of a variable, label or option, or all of a name that is a line of
    /// a wrapped value.
    RestOfName,
}

/// Returns what a place gets instead of its value.
type Visitor<'a> = dyn FnMut(Place<'_>, Secret) -> String + 'a;

const NOWHERE: Place<'static> =
    Place { kind: Kind::Label, within: "", name: "", service: "", mounts: &[], begins_line: false };

/// Visits a dump. Of tasks in a row with the same spec, as most of a service have, only the first is visited.
pub fn visit_dump(dump: &mut Dump, visitor: &mut Visitor<'_>) {
    visit_all_but_specs(dump, visitor);
    for service in &mut dump.services {
        let specs = std::iter::once(&mut service.spec).chain(&mut service.previous_spec);
        specs.for_each(|spec| visit_service(&service.id, spec, visitor));
    }
    let mut latest: SortedMap<&String, (TaskSpec, TaskSpec)> = SortedMap::new();
    for task in &mut dump.tasks {
        match latest.get(&task.service_id).filter(|(before, _)| *before == task.spec) {
            Some((_, after)) => task.spec = after.clone(),
            None => {
                let before = task.spec.clone();
                visit_task(&task.service_id, &mut task.spec, visitor);
                latest.insert(&task.service_id, (before, task.spec.clone()));
            }
        }
    }
}

pub(super) fn visit_all_but_specs(dump: &mut Dump, visitor: &mut Visitor<'_>) {
    let networks = dump.networks.iter_mut().map(|network| [&mut network.labels, &mut network.options]);
    visit_others(networks, &mut dump.secrets, &mut dump.configs, visitor);
    dump.tasks
        .iter_mut()
        .for_each(|task| NOWHERE.of(Kind::TaskError, "").visit(&mut task.status.err, visitor));
}

/// Visits the objects of a stack.
pub fn visit_objects(objects: &mut Objects, visitor: &mut Visitor<'_>) {
    let networks = objects.networks.iter_mut().map(|network| [&mut network.labels, &mut network.options]);
    visit_others(networks, &mut objects.secrets, &mut objects.configs, visitor);
    objects.services.iter_mut().for_each(|spec| visit_service("", spec, visitor));
}

fn visit_others<'a>(
    networks: impl Iterator<Item = [&'a mut Pairs; 2]>,
    secrets: &mut [SecretSpec],
    configs: &mut [ConfigSpec],
    visitor: &mut Visitor<'_>,
) {
    for [labels, options] in networks {
        NOWHERE.pairs(labels, visitor);
        NOWHERE.of(Kind::NetworkOption, "").pairs(options, visitor);
    }
    let secrets = secrets
        .iter_mut()
        .map(|secret| (&mut secret.labels, [secret.driver.as_mut(), secret.templating.as_mut()]));
    let configs = configs.iter_mut().map(|config| (&mut config.labels, [None, config.templating.as_mut()]));
    for (labels, drivers) in secrets.chain(configs) {
        NOWHERE.pairs(labels, visitor);
        let place = NOWHERE.of(Kind::DriverOption, "");
        drivers.into_iter().flatten().for_each(|driver| place.pairs(&mut driver.options, visitor));
    }
}

/// Visits a spec of the service with this ID.
pub fn visit_service(id: &str, spec: &mut ServiceSpec, visitor: &mut Visitor<'_>) {
    NOWHERE.of(Kind::Label, "deploy").pairs(&mut spec.labels, visitor);
    visit_task(id, &mut spec.task_template, visitor);
}

fn visit_task(service: &str, task: &mut TaskSpec, visitor: &mut Visitor<'_>) {
    let container = &mut task.container_spec;
    let mounts: Vec<String> = container.mounts.iter().map(|mount| mount.target.clone()).collect();
    let place = Place { service, mounts: &mounts, ..NOWHERE };
    task.log_driver
        .iter_mut()
        .for_each(|log| place.of(Kind::DriverOption, "").pairs(&mut log.options, visitor));
    for (index, network) in task.networks.iter_mut().enumerate() {
        place.of(Kind::DriverOption, &index.to_string()).pairs(&mut network.driver_opts, visitor);
    }
    place.pairs(&mut container.labels, visitor);
    place.of(Kind::Sysctl, "").pairs(&mut container.sysctls, visitor);
    for entry in &mut container.env {
        let (name, value) =
            entry.split_once('=').map_or((entry.as_str(), None), |(name, value)| (name, Some(value)));
        let place = Place { kind: Kind::Variable, name, ..place };
        let is_wrapped = is_wrapped_line(name, value.unwrap_or_default());
        let value = value.map(|value| format!("={}", visitor(place, Secret::new(value))));
        *entry = place.visit_name(is_wrapped, visitor) + &value.unwrap_or_default();
    }
    let mut line = |key, kind: fn(usize) -> Kind, words: &mut [String], is_first: bool| {
        for (index, word) in words.iter_mut().enumerate() {
            Place { begins_line: is_first && index == 0, ..place.of(kind(index), key) }.visit(word, visitor);
        }
    };
    line("entrypoint", Kind::Entrypoint, &mut container.command, true);
    line("command", Kind::Command, &mut container.args, container.command.is_empty());
    container
        .healthcheck
        .iter_mut()
        .for_each(|check| line("healthcheck", Kind::Check, &mut check.test, true));
    for mount in &mut container.mounts {
        let Some(volume) = &mut mount.volume_options else { continue };
        place.of(Kind::Label, &mount.target).pairs(&mut volume.labels, visitor);
        let place = place.of(Kind::VolumeOption, &mount.target);
        volume.driver_config.iter_mut().for_each(|driver| place.pairs(&mut driver.options, visitor));
    }
    let sources =
        container.privileges.credential_spec.iter_mut().flat_map(|spec| [&mut spec.file, &mut spec.registry]);
    for source in sources.filter(|source| !source.is_empty()) {
        Place { kind: Kind::CredentialSpec, name: "credential spec", ..place }.visit(source, visitor);
    }
}

impl<'a> Place<'a> {
    fn of(self, kind: Kind, within: &'a str) -> Self {
        Place { kind, within, ..self }
    }

    fn visit(self, value: &mut String, visitor: &mut Visitor<'_>) {
        *value = visitor(self, Secret(std::mem::take(value)));
    }

    fn visit_name(self, is_wrapped: bool, visitor: &mut Visitor<'_>) -> String {
        let parts = if is_wrapped { Some(("", self.name)) } else { split_name(self.name) };
        let Some((name, rest)) = parts else { return self.name.to_owned() };
        name.to_owned() + &visitor(Place { kind: Kind::RestOfName, name, ..self }, Secret::new(rest))
    }

    fn pairs(self, pairs: &mut Pairs, visitor: &mut Visitor<'_>) {
        for (name, mut value) in std::mem::take(pairs) {
            let place = Place { name: &name, ..self };
            let is_wrapped = is_wrapped_line(&name, &value);
            if !value.is_empty() {
                place.visit(&mut value, visitor);
            }
            pairs.insert(place.visit_name(is_wrapped, visitor), value);
        }
    }
}
