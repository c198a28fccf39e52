//! The configuration files of a service whose text is known, and the hosts in them. They are searched, not parsed.
use docker_commands::unknown::Unknown;
use scenarios::sites::calls::addresses;
use sim_core::kernel::SortedSet;
use sim_core::model::FileKind;
use sim_core::model::command::{ServiceCreate, StackDeploy};

use super::nearby::NearbyFiles;
use crate::words::key;

/// A config, a mounted file, or the example of a missing env file.
pub struct ConfigFile<'a> {
    /// `config site` or `file api.env.example`.
    pub name: String,
    /// The key of the service that refers to it.
    pub key: &'static str,
    /// Its path in the container. None for an example.
    pub target: Option<&'a str>,
    service: &'a ServiceCreate,
    text: &'a str,
}

/// The configuration files of `service` whose text is known. Secrets are never searched.
pub fn of<'a>(
    service: &'a ServiceCreate,
    deploy: &'a StackDeploy,
    nearby: &'a NearbyFiles,
    unknown: &'a Unknown,
) -> Vec<ConfigFile<'a>> {
    let container = &service.spec.task.container;
    let configs = container.configs.iter().filter_map(|reference| {
        let file = deploy
            .files
            .iter()
            .find(|file| file.kind == FileKind::Config && file.annotations.name == reference.name)?;
        let text =
            std::str::from_utf8(&file.data).ok().filter(|_| unknown.file_with(&file.data).is_none())?;
        let name = format!("config {}", key(&deploy.stack, &reference.name));
        Some(ConfigFile {
            name,
            key: "configs",
            target: Some(&reference.target.as_ref()?.name),
            service,
            text,
        })
    });
    let mounted = container.mounts.iter().filter_map(|mount| {
        Some((nearby.mounted.get(&mount.source)?, "volumes", Some(mount.target.as_str())))
    });
    let examples = container.env.iter().filter_map(|entry| {
        Some((nearby.examples.get(unknown.file_with(entry.as_bytes())?)?, "env_file", None))
    });
    let others = mounted.chain(examples).map(|(file, key, target)| ConfigFile {
        name: format!("file {}", file.name),
        key,
        target,
        service,
        text: file.text.expose(),
    });
    configs.chain(others).collect()
}

impl<'a> ConfigFile<'a> {
    /// Its settings without comments, each as its first word and the rest.
    pub fn settings(&self) -> impl Iterator<Item = (&'a str, &'a str)> + use<'a> {
        let lines = self.text.lines().filter_map(|line| line.trim().split('#').next());
        let lines = lines.filter(|line| !line.starts_with(';') && !line.starts_with("//"));
        lines.flat_map(|line| line.split(';')).flat_map(|part| part.split("{ ")).map(|setting| {
            let setting = setting.trim_start_matches([' ', '\t', '}']);
            match setting.split_once([' ', '\t', '=']) {
                Some((name, rest)) => {
                    (name.trim_matches(['"', ':']), rest.trim_matches([' ', '\t', '=', '{']))
                }
                None => ("", setting),
            }
        })
    }

    /// The words of the file that may be hosts, each with its port. They are parts of values that may be secret.
    pub fn hosts(&self) -> SortedSet<(&'a str, Option<u16>)> {
        let variables =
            || self.service.spec.task.container.env.iter().filter_map(|entry| entry.split_once('='));
        let is_overridden = |name: &str| self.target.is_none() && variables().any(|(set, _)| set == name);
        let settings = self.settings().filter(|(name, _)| !is_overridden(name));
        let mut hosts: SortedSet<_> = settings.flat_map(hosts_in).collect();
        // nginx refers to a group of servers as if it were a host.
        for (_, group) in self.settings().filter(|(name, _)| *name == "upstream") {
            hosts.remove(&(group, None));
        }
        hosts
    }
}

/// The words of one setting that may be hosts, each with its port.
pub fn hosts_in<'a>((name, value): (&str, &'a str)) -> Vec<(&'a str, Option<u16>)> {
    // In HAProxy's `server LABEL HOST:PORT`, the label is not a host.
    let name = if name == "server" && value.contains([' ', '\t']) { "" } else { name };
    let words = value.split(|c: char| c.is_whitespace() || ",\"'[]".contains(c));
    let tasks = words.filter(|word| word.starts_with("tasks.")).map(|host| (host, None));
    addresses(name, value).into_iter().chain(tasks).collect()
}
