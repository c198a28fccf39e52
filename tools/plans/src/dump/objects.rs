//! Conceals the objects of a dump. A value of a variable, label or option becomes a digest unless a rule here names it.
use std::collections::{BTreeMap, BTreeSet};

use scenarios::api::convert;
use scenarios::dump::Dump;
use scenarios::known_images;
use sim_core::model::command::{STACK_IMAGE_LABEL, STACK_LABEL, ServiceCreate};
use stacks::api::{Pairs, ServiceSpec, TaskSpec};

use super::arguments;
use super::digest::Digests;
use crate::calls;
use crate::readable::proxies::{self, Readers};
use crate::readable::{HIDDEN, is_place};

/// The names that digests cover for the content of a config, and for the source of a credential spec.
pub(super) const CONFIG: &str = "config content";
pub(super) const CREDENTIAL_SPEC: &str = "credential spec";

/// Readable values of the volume option `type`.
const FILE_SYSTEMS: [&str; 15] = [
    "bind",
    "btrfs",
    "ceph",
    "cifs",
    "ext4",
    "glusterfs",
    "lustre",
    "nfs",
    "nfs3",
    "nfs4",
    "none",
    "smb3",
    "smbfs",
    "tmpfs",
    "xfs",
];
/// Readable options of networks.
const NETWORK_OPTIONS: [&str; 2] =
    ["com.docker.network.driver.overlay.vxlanid_list", "com.docker.network.driver.mtu"];
/// Readable beginnings of the errors of tasks. What follows may quote a command or the options of a mount.
const ERRORS: [&str; 10] = [
    "No such image",
    "assigned node no longer meets constraints",
    "failed to mount local volume",
    "invalid mount config for type \"bind\": bind source path does not exist",
    "invalid mount target, must be an absolute path",
    "invalid pool request: Pool overlaps with other one on this address space",
    "no suitable node",
    "starting container failed",
    "task: non-zero exit",
    "dockerexec: unhealthy container",
];

struct Concealer<'a> {
    digests: &'a Digests,
    readers: Readers,
    /// The variables with which known images move their data.
    data_variables: BTreeSet<&'static str>,
    /// By the ID of each service.
    addresses: BTreeMap<String, Addresses>,
}

/// The services that entries of an environment name, by entry: `tcp://db:5432,`.
type Addresses = BTreeMap<String, String>;

fn addresses(dump: &Dump) -> BTreeMap<String, Addresses> {
    let converted =
        dump.services.iter().filter_map(|service| convert::service(&service.spec.clone().into()).ok());
    let converted: Vec<ServiceCreate> = converted.collect();
    let by_name: BTreeMap<&String, _> =
        dump.services.iter().map(|service| (&service.spec.name, service)).collect();
    let mut all: BTreeMap<String, Addresses> = BTreeMap::new();
    for call in calls::of(&converted.iter().collect::<Vec<_>>()) {
        let (caller, start) = (by_name[&call.caller], format!("{}=", call.variable));
        let env = &caller.spec.task_template.container_spec.env;
        let Some(entry) = env.iter().rfind(|entry| entry.starts_with(&start)) else { continue };
        let port = call.port.map_or(String::new(), |port| format!(":{port}"));
        let known = all.entry(caller.id.clone()).or_default().entry(entry.clone()).or_default();
        known.extend(["tcp://", &call.host, &port, ","]);
    }
    all
}

pub(super) fn conceal(dump: &mut Dump, digests: &Digests) {
    let mut readers = Readers::default();
    dump.services.iter().for_each(|service| readers.add(&service.spec.task_template.container_spec));
    let data_variables = known_images::all().iter().flat_map(|image| image.data_values("variable")).collect();
    let concealer = Concealer { digests, readers, data_variables, addresses: addresses(dump) };
    for node in &mut dump.nodes {
        node.status.message.clear();
    }
    for network in &mut dump.networks {
        concealer.labels(&mut network.labels);
        concealer.pairs(&mut network.options, |name, value, _| {
            NETWORK_OPTIONS.contains(&name).then(|| value.to_owned())
        });
    }
    for secret in &mut dump.secrets {
        concealer.labels(&mut secret.labels);
        secret.data.clear();
        secret
            .driver
            .iter_mut()
            .chain(&mut secret.templating)
            .for_each(|driver| concealer.all(&mut driver.options));
    }
    for config in &mut dump.configs {
        concealer.labels(&mut config.labels);
        if !config.data.is_empty() {
            config.data = digests.of(CONFIG, &config.data).into_bytes();
        }
        config.templating.iter_mut().for_each(|driver| concealer.all(&mut driver.options));
    }
    for service in &mut dump.services {
        std::iter::once(&mut service.spec)
            .chain(&mut service.previous_spec)
            .for_each(|spec| concealer.service(&service.id, spec));
        service.update_status.iter_mut().for_each(|status| status.message.clear());
    }
    // Most tasks of a service have the same spec.
    let mut latest: BTreeMap<String, (TaskSpec, TaskSpec)> = BTreeMap::new();
    for task in &mut dump.tasks {
        match latest.get(&task.service_id).filter(|(plain, _)| *plain == task.spec) {
            Some((_, concealed)) => task.spec = concealed.clone(),
            None => {
                let plain = task.spec.clone();
                concealer.task(&task.service_id, &mut task.spec);
                latest.insert(task.service_id.clone(), (plain, task.spec.clone()));
            }
        }
        task.status.message.clear();
        task.status.err = error(&task.status.err);
    }
}

impl Concealer<'_> {
    fn service(&self, id: &str, spec: &mut ServiceSpec) {
        self.labels(&mut spec.labels);
        self.task(id, &mut spec.task_template);
    }

    fn task(&self, service_id: &str, task: &mut TaskSpec) {
        task.log_driver.iter_mut().for_each(|driver| self.all(&mut driver.options));
        task.networks.iter_mut().for_each(|network| self.all(&mut network.driver_opts));
        let container = &mut task.container_spec;
        self.labels(&mut container.labels);
        self.all(&mut container.sysctls);
        let targets: Vec<&str> = container.mounts.iter().map(|mount| mount.target.as_str()).collect();
        container.env.iter_mut().for_each(|entry| *entry = self.variable(service_id, entry, &targets));
        arguments::conceal_command(&mut container.command, &mut container.args, self.digests);
        container
            .healthcheck
            .iter_mut()
            .for_each(|check| arguments::conceal_check(&mut check.test, self.digests));
        for volume in container.mounts.iter_mut().filter_map(|mount| mount.volume_options.as_mut()) {
            self.labels(&mut volume.labels);
            volume.driver_config.iter_mut().for_each(|driver| self.pairs(&mut driver.options, volume_option));
        }
        let sources = container.privileges.credential_spec.iter_mut();
        for source in
            sources.flat_map(|spec| [&mut spec.file, &mut spec.registry]).filter(|one| !one.is_empty())
        {
            *source = self.digests.of(CREDENTIAL_SPEC, &*source);
        }
    }

    /// An entry of the environment of a container that mounts something at `targets`.
    fn variable(&self, service_id: &str, entry: &str, targets: &[&str]) -> String {
        let Some((name, value)) = entry.split_once('=') else { return entry.to_owned() };
        let is_readable = value.is_empty()
            || self.data_variables.contains(name) && value.starts_with('/') && is_place(value)
            || proxies::flag_of(name).is_some_and(|flag| proxies::is_readable_flag(&flag, value));
        if is_readable {
            return entry.to_owned();
        }
        // A program may keep its data in a mount that a variable points into.
        let mount = targets.iter().map(|target| target.trim_end_matches('/'));
        let mount =
            mount.filter(|target| std::path::Path::new(value).starts_with(target) && !target.is_empty());
        let addresses = self.addresses.get(service_id).and_then(|addresses| addresses.get(entry));
        let known = addresses.cloned().or(mount.max().map(|target| format!("{target}/"))).unwrap_or_default();
        format!("{name}={known}{}", self.digests.of(name, value))
    }

    fn labels(&self, labels: &mut Pairs) {
        self.pairs(labels, |name, value, digest| match name {
            STACK_LABEL | STACK_IMAGE_LABEL => Some(value.to_owned()),
            _ => self.readers.label(name, value, digest),
        });
    }

    fn all(&self, pairs: &mut Pairs) {
        self.pairs(pairs, |_, _, _| None);
    }

    /// Replaces each value by what `shown` makes of its name, itself and its digest, or else by the digest.
    fn pairs(&self, pairs: &mut Pairs, shown: impl Fn(&str, &str, &str) -> Option<String>) {
        for (name, value) in pairs.iter_mut().filter(|(_, value)| !value.is_empty()) {
            let digest = self.digests.of(name, &*value);
            *value = shown(name, value, &digest).unwrap_or(digest);
        }
    }
}

/// Of the options of a volume, those that say where its files are stay readable.
fn volume_option(name: &str, value: &str, digest: &str) -> Option<String> {
    match name {
        "type" if FILE_SYSTEMS.contains(&value) => Some(value.to_owned()),
        "device" | "mountpoint" if value.contains('/') && is_place(value) => Some(value.to_owned()),
        "device" => {
            Some(format!("{digest}@{}", value.rsplit_once('@').filter(|(_, share)| is_place(share))?.1))
        }
        "o" if value == "bind" => Some(value.to_owned()),
        "o" => {
            let address = value.split(',').find_map(|option| option.strip_prefix("addr="));
            Some(format!("addr={},{digest}", address.filter(|address| is_place(address))?))
        }
        _ => None,
    }
}

/// The error of a task without what may be secret.
fn error(text: &str) -> String {
    match readable_error(text) {
        (whole, true) => whole.to_owned(),
        ("", false) => HIDDEN.to_owned(),
        (start, false) => format!("{start}: {HIDDEN}"),
    }
}

/// The readable beginning of the error of a task, with its exit code, and whether that is all of it.
pub(crate) fn readable_error(text: &str) -> (&str, bool) {
    let mut kept = 0;
    loop {
        let rest = text[kept..].trim_start_matches([':', ' ']);
        let code = rest.strip_prefix('(').and_then(|rest| rest.split_once(')'));
        let code =
            code.filter(|(code, _)| kept > 0 && code.parse::<i16>().is_ok()).map(|(code, _)| code.len() + 2);
        let known = ERRORS.iter().find(|known| rest.starts_with(**known)).map(|known| known.len());
        match known.or(code) {
            Some(length) => kept = text.len() - rest.len() + length,
            None if rest.is_empty() => return (text, true),
            None => return (&text[..kept], false),
        }
    }
}
