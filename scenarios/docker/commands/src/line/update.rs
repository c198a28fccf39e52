//! `docker service update`: each flag is a change, in the order in which docker applies them.
use clap::Args;
use sim_core::kernel::SortIndirect;
use sim_core::model::command::{ListChange, NetworkReference, ServiceCommand, SpecChange};
use sim_core::model::spec::Mount;
use sim_core::model::{FileKind, FileReference};

use super::CommandError;
use super::container::{discrete, network, option_changes, published};
use super::flags::ServiceFlags;
use super::{file, mounts, values};

#[derive(Debug, Args)]
pub(super) struct UpdateArgs {
    #[arg(long)]
    image: Option<String>,
    #[arg(long, allow_hyphen_values = true)]
    args: Option<String>,
    #[arg(long)]
    force: bool,
    #[arg(long)]
    rollback: bool,
    #[arg(long, value_parser = values::replicas)]
    replicas: Option<u64>,
    #[arg(long, value_parser = values::number)]
    replicas_max_per_node: Option<u64>,
    /// Docker ignores it, which a note in the story says (`docker::ignored_flags`).
    #[arg(long, value_parser = values::replicas)]
    max_concurrent: Option<u64>,
    #[command(flatten)]
    labels: LabelFlags,
    #[command(flatten)]
    container: ContainerFlags,
    #[command(flatten)]
    placement: PlacementFlags,
    #[arg(long, value_parser = network)]
    network_add: Vec<NetworkReference>,
    #[arg(long)]
    network_rm: Vec<String>,
    #[arg(long, value_parser = file::reference)]
    secret_add: Vec<FileReference>,
    #[arg(long)]
    secret_rm: Vec<String>,
    #[arg(long, value_parser = file::reference)]
    config_add: Vec<FileReference>,
    #[arg(long)]
    config_rm: Vec<String>,
    #[arg(long)]
    publish_add: Vec<String>,
    #[arg(long)]
    publish_rm: Vec<String>,
    #[command(flatten)]
    flags: ServiceFlags,
    service: String,
}

#[derive(Debug, Args)]
struct LabelFlags {
    #[arg(long, value_parser = values::label)]
    label_add: Vec<(String, String)>,
    #[arg(long)]
    label_rm: Vec<String>,
    #[arg(long, value_parser = values::label)]
    container_label_add: Vec<(String, String)>,
    #[arg(long)]
    container_label_rm: Vec<String>,
}

#[derive(Debug, Args)]
struct ContainerFlags {
    #[arg(long, value_parser = values::env)]
    env_add: Vec<String>,
    #[arg(long)]
    env_rm: Vec<String>,
    #[arg(long, value_parser = mounts::mount)]
    mount_add: Vec<Mount>,
    #[arg(long)]
    mount_rm: Vec<String>,
    #[arg(long, value_parser = values::extra_host)]
    host_add: Vec<String>,
    #[arg(long)]
    host_rm: Vec<String>,
    #[arg(long, value_parser = values::nameserver)]
    dns_add: Vec<String>,
    #[arg(long)]
    dns_rm: Vec<String>,
    #[arg(long, value_parser = values::domain)]
    dns_search_add: Vec<String>,
    #[arg(long)]
    dns_search_rm: Vec<String>,
    #[arg(long)]
    dns_option_add: Vec<String>,
    #[arg(long)]
    dns_option_rm: Vec<String>,
    #[command(flatten)]
    options: OptionFlags,
}

/// Lists that do not affect the simulation.
#[derive(Debug, Args)]
struct OptionFlags {
    #[arg(long)]
    cap_add: Vec<String>,
    #[arg(long)]
    cap_drop: Vec<String>,
    #[arg(long)]
    group_add: Vec<String>,
    #[arg(long)]
    group_rm: Vec<String>,
    #[arg(long, value_parser = values::sysctl)]
    sysctl_add: Vec<String>,
    #[arg(long)]
    sysctl_rm: Vec<String>,
    #[arg(long, value_parser = values::ulimit)]
    ulimit_add: Vec<String>,
    #[arg(long)]
    ulimit_rm: Vec<String>,
}

#[derive(Debug, Args)]
struct PlacementFlags {
    #[arg(long)]
    constraint_add: Vec<String>,
    #[arg(long)]
    constraint_rm: Vec<String>,
    #[arg(long, value_parser = values::preference)]
    placement_pref_add: Vec<String>,
    #[arg(long, value_parser = values::preference)]
    placement_pref_rm: Vec<String>,
    #[arg(long)]
    generic_resource_add: Vec<String>,
    #[arg(long)]
    generic_resource_rm: Vec<String>,
}

impl UpdateArgs {
    pub(super) fn into_command(self) -> Result<ServiceCommand, CommandError> {
        let resolve_image = !self.flags.no_resolve_image;
        let rollback = self.rollback;
        let wait = self.flags.wait.wait();
        let service = self.service.clone();
        let changes = self.into_changes()?;
        match (rollback, changes.is_empty()) {
            (false, _) => Ok(ServiceCommand::Update { service, changes, wait, resolve_image }),
            (true, true) => Ok(ServiceCommand::Rollback { service, wait }),
            (true, false) => Err(CommandError::usage("other flags may not be combined with --rollback")),
        }
    }

    fn into_changes(self) -> Result<Vec<SpecChange>, CommandError> {
        let UpdateArgs { labels, container, placement, network_add, network_rm, .. } = self;
        let mut changes = Vec::new();
        labels.add_to(&mut changes);
        changes.extend(self.image.map(SpecChange::Image));
        if let Some(text) = self.args {
            changes.push(SpecChange::Args(values::shell_words("--args", &text)?));
        }
        container.add_to(&mut changes)?;
        placement.add_to(&mut changes)?;
        if !network_add.is_empty() || !network_rm.is_empty() {
            changes.push(SpecChange::Networks { add: network_add, remove: network_rm });
        }
        let files = [
            (FileKind::Secret, self.secret_add, self.secret_rm),
            (FileKind::Config, self.config_add, self.config_rm),
        ];
        let files = files.into_iter().filter(|(_, add, remove)| !add.is_empty() || !remove.is_empty());
        changes.extend(files.map(|(kind, add, remove)| SpecChange::Files { kind, add, remove }));
        changes.extend(self.replicas.map(SpecChange::Replicas));
        changes.extend(self.replicas_max_per_node.map(SpecChange::MaxReplicasPerNode));
        let add = published("--publish-add", &self.publish_add)?;
        let remove = published("--publish-rm", &self.publish_rm)?;
        if !add.is_empty() || !remove.is_empty() {
            changes.push(SpecChange::Ports { add, remove });
        }
        let mut flags = self.flags;
        flags.forget_health_start_interval();
        changes.extend(flags.into_changes()?);
        if self.force {
            changes.push(SpecChange::Force);
        }
        Ok(changes)
    }
}

impl LabelFlags {
    fn add_to(self, changes: &mut Vec<SpecChange>) {
        push_list(changes, self.label_rm, SpecChange::LabelRemove);
        push_list(changes, self.label_add, |labels| SpecChange::LabelAdd(labels.into_iter().collect()));
        push_list(changes, self.container_label_rm, SpecChange::ContainerLabelRemove);
        push_list(changes, self.container_label_add, |labels| {
            SpecChange::ContainerLabelAdd(labels.into_iter().collect())
        });
    }
}

impl ContainerFlags {
    fn add_to(self, changes: &mut Vec<SpecChange>) -> Result<(), CommandError> {
        push_list(changes, self.env_rm, SpecChange::EnvRemove);
        push_list(changes, self.env_add, SpecChange::EnvAdd);
        let mut targets: Vec<&str> = self.mount_add.iter().map(|mount| mount.target.as_str()).collect();
        targets.sort_indirect();
        if targets.windows(2).any(|pair| pair[0] == pair[1]) {
            return Err(CommandError::usage("duplicate mount target"));
        }
        if !self.mount_add.is_empty() || !self.mount_rm.is_empty() {
            changes.push(SpecChange::Mounts { add: self.mount_add, remove: self.mount_rm });
        }
        push_list(changes, self.host_rm, SpecChange::HostRemove);
        push_list(changes, self.host_add, SpecChange::HostAdd);
        let servers = ListChange { add: self.dns_add, remove: self.dns_rm };
        let search = ListChange { add: self.dns_search_add, remove: self.dns_search_rm };
        let options = ListChange { add: self.dns_option_add, remove: self.dns_option_rm };
        changes.extend((!servers.is_empty()).then_some(SpecChange::Nameservers(servers)));
        changes.extend((!search.is_empty()).then_some(SpecChange::DnsSearch(search)));
        changes.extend((!options.is_empty()).then_some(SpecChange::DnsOptions(options)));
        changes.extend(self.options.into_changes());
        Ok(())
    }
}

impl OptionFlags {
    fn into_changes(self) -> Vec<SpecChange> {
        let groups = ListChange { add: self.group_add, remove: self.group_rm };
        let sysctls = ListChange { add: self.sysctl_add, remove: self.sysctl_rm };
        let ulimits = ListChange { add: self.ulimit_add, remove: self.ulimit_rm };
        option_changes((&self.cap_add, &self.cap_drop), [groups, sysctls, ulimits])
    }
}

impl PlacementFlags {
    fn add_to(self, changes: &mut Vec<SpecChange>) -> Result<(), CommandError> {
        let generic = discrete("--generic-resource-add", &self.generic_resource_add)?;
        push_list(changes, generic, SpecChange::GenericAdd);
        push_list(changes, self.generic_resource_rm, SpecChange::GenericRemove);
        let add = self.constraint_add;
        let remove = self.constraint_rm;
        if !add.is_empty() || !remove.is_empty() {
            changes.push(SpecChange::Constraints { add, remove });
        }
        let add = self.placement_pref_add;
        let remove = self.placement_pref_rm;
        if !add.is_empty() || !remove.is_empty() {
            changes.push(SpecChange::Preferences { add, remove });
        }
        Ok(())
    }
}

/// Adds the change of a flag that was given at least once.
fn push_list<T>(changes: &mut Vec<SpecChange>, list: Vec<T>, change: impl FnOnce(Vec<T>) -> SpecChange) {
    if !list.is_empty() {
        changes.push(change(list));
    }
}
