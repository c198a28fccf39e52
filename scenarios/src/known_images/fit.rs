//! Fits a known image to the services that run it. If their settings may move its ports or data, those are left out.

use serde_json::{Value, json};
use sim_core::kernel::{SimDuration, SortedSet};
use sim_core::model::program::usual::is_idle;
use sim_core::model::setup::{DataVersion, Reads, runs_program};
use sim_core::model::spec::{Mount, MountKind};
use sim_core::model::{ContainerSpec, ServiceSpec};

use super::{KnownImage, tag_of, texts};
use crate::units;

/// Parts of the names of environment variables that can move a port.
const PORT_WORDS: [&str; 4] = ["PORT", "LISTEN", "ADDR", "BIND"];
/// Docker's default for the time between health checks.
const CHECK_INTERVAL: SimDuration = SimDuration::from_secs(30);
/// Docker's default for the failed checks that make a container unhealthy.
const CHECK_RETRIES: u32 = 3;

/// How an image is used.
pub(super) struct Usage<'a> {
    /// Its tag; empty if it has none.
    pub(super) tag: &'a str,
    /// True if the tag is certainly a version of the known image, and not only taken for one.
    pub(super) is_version: bool,
    /// The services that run it.
    pub(super) services: &'a [&'a ServiceSpec],
}

impl Usage<'_> {
    fn containers(&self) -> impl Iterator<Item = &ContainerSpec> {
        self.services.iter().map(|service| &service.task.container)
    }

    /// True if a condition of a variant holds.
    fn meets(&self, condition: &str, value: &Value) -> bool {
        let text = value.as_str().unwrap_or_default();
        let sets_variable = || self.containers().any(|container| variable(container, text).is_some());
        match condition {
            "majors" => {
                let number = |text: &str| text.parse::<u32>().ok();
                let major = self.tag.trim_start_matches('v').split(['.', '-']).next().and_then(number);
                let range: Vec<u32> = texts(value).filter_map(number).collect();
                major.is_some_and(|major| (range[0]..=range[1]).contains(&major))
            }
            "series" => DataVersion::parse(self.tag) == DataVersion::parse(text),
            "before" => {
                let versions = DataVersion::parse(self.tag).zip(DataVersion::parse(text));
                versions.is_some_and(|(own, limit)| !Reads::Older.allows(own, limit))
            }
            "tag" => self.tag.contains(text),
            "variable" => sets_variable(),
            "no_variable" => !sets_variable(),
            "argument" => self.containers().flat_map(words).any(|word| word.starts_with(text)),
            "mount" => {
                let has_mount = |container: &ContainerSpec| {
                    container.command.is_empty()
                        && container.mounts.iter().any(|mount| mount.target.trim_end_matches('/') == text)
                };
                self.is_version && !self.services.is_empty() && self.containers().all(has_mount)
            }
            other => unreachable!("the file of known images has no condition `{other}`"),
        }
    }
}

impl KnownImage {
    /// The variants that apply, in order.
    pub(super) fn variants(&self, usage: &Usage<'_>) -> Vec<&Value> {
        let applies = |variant: &&Value| {
            variant["if"]
                .as_object()
                .into_iter()
                .flatten()
                .all(|(condition, value)| usage.meets(condition, value))
        };
        self.entry["variants"].as_array().into_iter().flatten().filter(applies).collect()
    }

    /// Its keys, as under `images` of a scenario. `keeps_data` is true if the user has said something about its data.
    pub(super) fn keys(&self, usage: &Usage<'_>, keeps_data: bool) -> Value {
        let mut keys = self.entry["image"].clone();
        for variant in self.variants(usage).into_iter().filter_map(|variant| variant.get("image")) {
            merge(&mut keys, variant);
        }
        let lacking = self.variants(usage).into_iter().rev().find_map(|variant| variant.get("lacks"));
        if let Some(programs) = lacking.or(self.entry.get("lacks")) {
            keys["lacks"] = programs.clone();
        }
        let paths = data_paths(&keys);
        let moves_data = usage.containers().any(|container| may_move_data(container, &paths, &keys["data"]));
        let moves_ports =
            usage.containers().any(|container| !is_idle(container) && may_move_ports(container, &paths));
        if moves_data && !keeps_data {
            keys["data"] = json!({ "paths": [], "volumes": keys["data"]["volumes"] });
        }
        if !data_paths(&keys).is_empty() {
            for key in ["requires", "after_overlap"] {
                if let Some(value) = self.entry.get(key) {
                    keys["data"][key] = value.clone();
                }
            }
        }
        if let Some(server) = keys.get_mut("server") {
            if moves_ports {
                server["ports"] = Value::Null;
            }
            // The time is only assumed, so it must not be the reason for which a service never becomes healthy.
            let start = server["listens_after"].as_str().and_then(|time| units::duration(time).ok());
            let last_chance = usage.containers().filter_map(last_check).min();
            if let Some(last_chance) = last_chance.filter(|last| start.is_some_and(|start| *last < start)) {
                server["listens_after"] = format!("{}ns", last_chance.as_nanos()).into();
            }
        }
        keys
    }

    /// True if the image keeps data, wherever the settings of a service move it.
    #[must_use]
    pub fn keeps_data(&self, service: &ServiceSpec) -> bool {
        !data_paths(&self.keys_for(service)).is_empty()
    }

    /// Its keys for one service, with all that is known about its data.
    fn keys_for(&self, service: &ServiceSpec) -> Value {
        self.keys(
            &Usage { tag: tag_of(&service.task.container.image), is_version: true, services: &[service] },
            true,
        )
    }

    /// True if nothing suggests that a service listens elsewhere than the image does, so that its health check works.
    #[must_use]
    pub fn has_usual_ports(&self, service: &ServiceSpec) -> bool {
        let keys = self.keys_for(service);
        let usual: Vec<&str> = texts(&keys["server"]["ports"]).collect();
        let mut published = service.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
        !may_move_ports(&service.task.container, &data_paths(&keys))
            && (usual.is_empty()
                || published.all(|port| usual.contains(&port.target_port.to_string().as_str())))
    }

    /// Why what is known about its data does not apply to all of its services. None if it does, or if it has no data.
    pub(super) fn why_data_is_left_out(&self, usage: &Usage<'_>) -> Option<String> {
        let keys = self.keys(usage, true);
        if data_paths(&keys).is_empty() {
            return None;
        }
        if data_paths(&self.keys(usage, false)).is_empty() {
            return Some("data not applied: its settings may move it to another mount".to_owned());
        }
        let commands: Vec<String> = texts(&keys["data"]["commands"]).map(str::to_owned).collect();
        let others =
            usage.services.iter().filter(|service| !runs_program(&service.task.container, &commands));
        let others: SortedSet<&str> = others.map(|service| service.annotations.name.as_str()).collect();
        let more = if others.len() > 1 { format!(" and {} more", others.len() - 1) } else { String::new() };
        let first = reports::on_one_line(others.first()?);
        Some(format!("data not applied to {first}{more}: another entry point or command"))
    }
}

/// The folders in which an image with these keys keeps its data.
pub(super) fn data_paths(keys: &Value) -> Vec<&str> {
    texts(keys["data"].get("paths").unwrap_or(&keys["data"]["volumes"])).collect()
}

/// Replaces values. Tables are merged key by key.
fn merge(keys: &mut Value, changes: &Value) {
    match (keys, changes) {
        (Value::Object(keys), Value::Object(changes)) => {
            for (key, change) in changes {
                merge(keys.entry(key).or_insert(Value::Null), change);
            }
        }
        (keys, changes) => keys.clone_from(changes),
    }
}

fn variable<'a>(container: &'a ContainerSpec, name: &str) -> Option<&'a str> {
    container.env.iter().find_map(|variable| variable.strip_prefix(name)?.strip_prefix('='))
}

fn words(container: &ContainerSpec) -> impl Iterator<Item = &String> {
    container.command.iter().chain(&container.args)
}

/// True if a mount contains one of the paths, or lies in one.
fn touches(mount: &Mount, paths: &[&str]) -> bool {
    let contains = |outer: &str, inner: &str| std::path::Path::new(inner).starts_with(outer);
    paths.iter().any(|path| contains(&mount.target, path) || contains(path, &mount.target))
}

/// True if a container may have a configuration file of its own.
fn has_configuration(container: &ContainerSpec, data_paths: &[&str]) -> bool {
    let is_outside_data = |mount: &Mount| mount.kind != MountKind::Tmpfs && !touches(mount, data_paths);
    let is_placed = |target: &sim_core::model::FileTarget| target.name.starts_with('/');
    !container.configs.is_empty()
        || container.mounts.iter().any(|mount| is_outside_data(mount) && mount.kind == MountKind::Bind)
        || container.mounts.iter().any(|mount| is_outside_data(mount) && mount.target.contains("conf"))
        || container.mounts.iter().any(|mount| is_outside_data(mount) && mount.target.starts_with("/etc/"))
        || container.secrets.iter().any(|secret| secret.target.as_ref().is_some_and(is_placed))
}

/// True if the container has a command, a variable or a configuration file that could make it listen on other ports.
fn may_move_ports(container: &ContainerSpec, data_paths: &[&str]) -> bool {
    let names_port = |variable: &String| {
        let name = variable.split('=').next().unwrap_or_default().to_uppercase();
        PORT_WORDS.iter().any(|word| name.contains(word))
    };
    words(container).next().is_some()
        || container.env.iter().any(names_port)
        || has_configuration(container, data_paths)
}

/// True if the program has a place to write to that is not its usual one, and settings that may point there.
fn may_move_data(container: &ContainerSpec, paths: &[&str], data: &Value) -> bool {
    let commands: Vec<String> = texts(&data["commands"]).map(str::to_owned).collect();
    let follows_variable = data["variable"].as_str().is_some_and(|name| variable(container, name).is_some());
    if paths.is_empty() || follows_variable || !runs_program(container, &commands) {
        return false;
    }
    let writable =
        || container.mounts.iter().filter(|mount| !mount.read_only && mount.kind != MountKind::Tmpfs);
    if writable().any(|mount| touches(mount, paths)) {
        return false;
    }
    writable().any(|mount| {
        let others = container.mounts.iter().filter(|other| other.target != mount.target).cloned().collect();
        has_configuration(&ContainerSpec { mounts: others, ..container.clone() }, paths)
            || container.args.iter().any(|word| word.contains('/'))
            || container.env.iter().any(|variable| variable.contains(mount.target.trim_end_matches('/')))
    })
}

/// An age up to which the health check of a container certainly waits for its program.
#[must_use]
pub fn last_check(container: &ContainerSpec) -> Option<SimDuration> {
    let check =
        container.health.as_ref().filter(|check| check.test.first().is_none_or(|kind| kind != "NONE"))?;
    let given = |time: Option<SimDuration>| time.filter(|time| !time.is_zero());
    let interval = given(check.interval).unwrap_or(CHECK_INTERVAL);
    let retries = if check.retries == 0 { CHECK_RETRIES } else { check.retries };
    Some(given(check.start_period).unwrap_or(interval) + interval.times(u64::from(retries) - 1))
}
