//! Lists that only `service create` accepts as a whole: environment, mounts, placement, ports and the like.
use clap::Args;
use sim_core::model::command::{ListChange, NetworkReference, SpecChange};
use sim_core::model::spec::{DnsConfig, Mount};
use sim_core::model::{FileReference, GenericResource, PortConfig, generic};

use super::values::{self, Refused, refused};
use super::{CommandError, csv, file, mounts, ports};

#[derive(Debug, Args)]
pub(super) struct ListFlags {
    #[arg(short, long, value_parser = values::label)]
    pub(super) label: Vec<(String, String)>,
    #[arg(long, value_parser = values::label)]
    pub(super) container_label: Vec<(String, String)>,
    #[arg(short, long, value_parser = values::env)]
    env: Vec<String>,
    #[arg(long, value_parser = mounts::mount)]
    pub(super) mount: Vec<Mount>,
    #[arg(long)]
    pub(super) constraint: Vec<String>,
    #[arg(long, value_parser = values::preference)]
    pub(super) placement_pref: Vec<String>,
    #[arg(long, value_parser = network)]
    pub(super) network: Vec<NetworkReference>,
    #[arg(long, value_parser = file::reference)]
    pub(super) secret: Vec<FileReference>,
    #[arg(long, value_parser = file::reference)]
    pub(super) config: Vec<FileReference>,
    #[arg(short, long)]
    publish: Vec<String>,
    #[arg(long, value_parser = values::extra_host)]
    pub(super) host: Vec<String>,
    #[arg(long)]
    generic_resource: Vec<String>,
    #[arg(long, value_parser = values::nameserver)]
    dns: Vec<String>,
    #[arg(long)]
    dns_option: Vec<String>,
    #[arg(long, value_parser = values::domain)]
    dns_search: Vec<String>,
    #[command(flatten)]
    other: OtherFlags,
}

/// Lists that do not affect the simulation.
#[derive(Debug, Args)]
struct OtherFlags {
    #[arg(long)]
    cap_add: Vec<String>,
    #[arg(long)]
    cap_drop: Vec<String>,
    #[arg(long)]
    group: Vec<String>,
    #[arg(long, value_parser = values::sysctl)]
    sysctl: Vec<String>,
    #[arg(long, value_parser = values::ulimit)]
    ulimit: Vec<String>,
}

impl ListFlags {
    /// The environment. Of two values for one variable, the last one counts and keeps its position.
    pub(super) fn environment(&self) -> Vec<String> {
        let mut environment: Vec<String> = Vec::new();
        for entry in &self.env {
            if environment.contains(entry) {
                continue;
            }
            let name = entry.split_once('=').map_or(entry.as_str(), |(name, _)| name);
            environment.retain(|known| known.split_once('=').is_none_or(|(other, _)| other != name));
            environment.push(entry.clone());
        }
        environment
    }

    pub(super) fn ports(&self) -> Result<Vec<PortConfig>, CommandError> {
        published("--publish", &self.publish)
    }

    pub(super) fn generic_resources(&self) -> Result<Vec<GenericResource>, CommandError> {
        discrete("--generic-resource", &self.generic_resource)
    }

    pub(super) fn dns(&self) -> DnsConfig {
        DnsConfig {
            nameservers: self.dns.clone(),
            search: self.dns_search.clone(),
            options: self.dns_option.clone(),
        }
    }

    /// Options that are only kept because changing them makes tasks outdated.
    pub(super) fn others(&self) -> Vec<SpecChange> {
        let OtherFlags { cap_add, cap_drop, group, sysctl, ulimit } = &self.other;
        let added = |add: &[String]| ListChange { add: add.to_vec(), remove: Vec::new() };
        option_changes((cap_add, cap_drop), [added(group), added(sysctl), added(ulimit)])
    }
}

/// The changes of capabilities, and of groups, kernel parameters and limits, as far as they were requested.
pub(super) fn option_changes(
    (add, drop): (&[String], &[String]),
    [groups, sysctls, ulimits]: [ListChange; 3],
) -> Vec<SpecChange> {
    let capabilities = SpecChange::Capabilities { add: add.to_vec(), drop: drop.to_vec() };
    let capabilities = (!add.is_empty() || !drop.is_empty()).then_some(capabilities);
    let lists = [("group", groups), ("sysctl", sysctls), ("ulimit", ulimits)];
    let lists = lists.into_iter().filter(|(_, change)| !change.is_empty());
    let lists = lists.map(|(option, change)| SpecChange::OptionList { option: option.to_owned(), change });
    capabilities.into_iter().chain(lists).collect()
}

/// All ports of several flags.
pub(super) fn published(flag: &str, texts: &[String]) -> Result<Vec<PortConfig>, CommandError> {
    let mut all = Vec::new();
    for text in texts {
        all.extend(ports::ports(text).map_err(|error| CommandError::value(flag, text, &error.reason))?);
    }
    Ok(all)
}

/// The amounts of several flags. Nodes can offer named resources, but services cannot reserve them.
pub(super) fn discrete(flag: &str, texts: &[String]) -> Result<Vec<GenericResource>, CommandError> {
    if texts.is_empty() {
        return Ok(Vec::new());
    }
    let text = texts.join(",");
    let parsed =
        generic::parse(&text).map_err(|error| CommandError::value(flag, &text, &error.to_string()))?;
    match parsed.iter().find(|resource| matches!(resource, GenericResource::Named { .. })) {
        Some(_) => {
            let reason = "services cannot reserve named resources: expected an amount, such as gpu=2";
            Err(CommandError::value(flag, &text, reason))
        }
        None => Ok(parsed),
    }
}

/// A network: its name, or `name=...,alias=...,driver-opt=...`.
pub(super) fn network(text: &str) -> Result<NetworkReference, Refused> {
    if !csv::is_long_form(text) {
        return Ok(NetworkReference { network: text.to_owned(), ..NetworkReference::default() });
    }
    let mut network = NetworkReference::default();
    for field in csv::fields(text)? {
        let field = field.to_lowercase();
        match field.split_once('=').map(|(key, value)| (key.trim(), value.trim())) {
            Some(("name", name)) => name.clone_into(&mut network.network),
            Some(("alias", alias)) => network.aliases.push(alias.to_owned()),
            Some(("driver-opt", option)) => match option.split_once('=') {
                Some((name, value)) if !name.is_empty() => {
                    network.driver_options.insert(name.trim().to_owned(), value.trim().to_owned());
                }
                _ => return refused("invalid key value pair format in driver options"),
            },
            Some((key @ ("ip" | "ip6" | "mac-address" | "link-local-ip" | "gw-priority"), _)) => {
                return values::not_simulated(format!("docker ignores `{key}` for services: leave it out"));
            }
            Some((key, _)) => return refused(format!("invalid field key {key}")),
            None => return refused(format!("invalid field {field}")),
        }
    }
    if network.network.is_empty() { refused("network name/id is not specified") } else { Ok(network) }
}
