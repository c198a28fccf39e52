//! Docker commands become commands of kubectl. Each `*_command` method for a family of commands returns true if the
//! story shows the command.
use kubernetes::setup::{Action, Command};
use reports::{Tone, phrases};
use sim_core::model::command::{
    ContainerCommand, LabelChange, NodeChange, NodeCommand, NodeReference, STACK_LABEL, ServiceCommand,
    ServiceCreate, SpecChange, StackCommand, SwarmCommand, UpdateConfigChange, scale,
};
use sim_core::model::details::{CommandDetails, ErrorKind, ObjectKind};
use sim_core::model::{CommandId, DockerCommand, HostId, NodeRole, UpdateConfig};

use super::Translator;
use super::nodes::node_of;

/// A command that a client has sent.
struct SentCommand<'a> {
    host: HostId,
    line: &'a str,
    details: &'a CommandDetails,
    /// True if Swarm has rejected it, or a part of it, for another reason than a missing leader.
    is_rejected: bool,
    /// True if its host is a manager whose engine runs.
    is_from_manager: bool,
}

impl SentCommand<'_> {
    /// True if the command is valid as far as it concerns this object.
    fn counts_for(&self, kind: ObjectKind, name: &str) -> bool {
        !self.is_rejected
            || self.details.changes.iter().any(|change| change.kind == kind && change.name == name)
    }

    /// True if the user has said how many tasks a new service updates at a time, or in which order. A spec cannot tell
    /// that from docker's defaults, so a block of settings counts unless a command line has only other flags for it.
    fn sets_strategy(&self, update: Option<UpdateConfig>) -> bool {
        let has = |prefix: &str| self.line.split(' ').any(|word| word.starts_with(prefix));
        update.is_some() && (!has("--update-") || has("--update-parallelism") || has("--update-order"))
    }
}

impl Translator<'_> {
    /// Judges from Swarm's answer whether a command was valid, so that Kubernetes should get it too.
    fn judge<'a>(&self, host: HostId, line: &'a str, details: &'a CommandDetails) -> SentCommand<'a> {
        let node = &self.nodes[node_of(host).0];
        let is_from_manager = node.is_control_plane
            && !node.joins_later
            && !self.left.contains(&host)
            && !self.down.contains(&host);
        let lacks_leader =
            |kind| matches!(kind, ErrorKind::Unavailable | ErrorKind::TimedOut | ErrorKind::Other);
        let is_rejected = details
            .errors
            .iter()
            .any(|error| !lacks_leader(error.kind) || error.reason.is_some() || !is_from_manager);
        SentCommand { host, line, details, is_rejected, is_from_manager }
    }

    /// Translates the command that a client on `host` has sent, and adds it to the story unless it only reads or is
    /// skipped.
    pub(super) fn command(&mut self, id: CommandId, host: HostId, line: &str) {
        let recording = self.recording;
        let Some(command) = recording.census.names().command(id) else { return };
        let sent = self.judge(host, line, recording.command_details(id));
        let steps_before = self.output.setup.steps.len();
        self.reason = phrases::typed(line).into();
        self.addresses.extend(self.adoptions.get(&id).map(|address| (host, *address)));
        let is_shown = match command {
            DockerCommand::Node(NodeCommand::Replace { node, spec }) if !sent.is_rejected => {
                let Some(host) = self.host_of(node, host) else { return };
                // The API replaces the whole spec, so labels that it does not repeat are removed.
                let old_labels = self.nodes[node_of(host).0]
                    .labels
                    .keys()
                    .filter_map(|key| key.strip_prefix("node.labels."));
                let labels = LabelChange {
                    add: spec.annotations.labels.clone(),
                    remove: old_labels.map(str::to_owned).collect(),
                };
                let role = Some(spec.desired_role);
                let availability = Some(spec.availability);
                self.change_node(host, &NodeChange { role, availability, labels });
                true
            }
            DockerCommand::Volume(_) => self.skip_command("`docker volume`"),
            DockerCommand::Local(_) => self.skip_command("`docker run`, bridge networks and images"),
            DockerCommand::Service(command) => self.service_command(command, &sent),
            DockerCommand::Stack(command) => self.stack_command(command, &sent),
            DockerCommand::Node(command) => self.node_command(command, &sent),
            DockerCommand::Swarm(command) => self.swarm_command(command, &sent),
            DockerCommand::Container(command) => self.container_command(command, &sent),
            DockerCommand::Network(_) => self.skip_command("`docker network`"),
            DockerCommand::File(_) => self.skip_command("`docker secret` and `docker config`"),
            DockerCommand::Info
            | DockerCommand::FormattedInfo(_)
            | DockerCommand::Version(_)
            | DockerCommand::ContainerList { .. } => false,
        };
        if self.output.setup.steps.len() > steps_before {
            self.output.commands.insert(id);
        }
        if is_shown {
            self.add_story_input(self.now, Tone::Command, &phrases::typed(line));
            if sent.is_rejected && steps_before == self.output.setup.steps.len() {
                self.output.left_out.highlight(
                    "commands that Swarm has rejected",
                    &format!("at {}", crate::words::time(self.now)),
                );
            }
        }
    }

    /// Notes that a kind of command is not translated. Returns false: the story does not show it.
    fn skip_command(&mut self, what: &str) -> bool {
        self.output.left_out.add(what, "");
        false
    }

    /// The name of the service that a command names by its name or id. `None` if it is unknown, or the command was
    /// rejected for it.
    fn service_named(&self, name: &str, sent: &SentCommand<'_>) -> Option<String> {
        let census = &self.recording.census;
        let by_id = || {
            let mut services = census.services();
            services
                .find(|(id, _)| id.text(census.names().seed()).starts_with(name))
                .map(|(_, service)| &service.name)
        };
        let full_name = self.services.get_key_value(name).map(|(name, _)| name).or_else(by_id)?;
        let counts =
            sent.counts_for(ObjectKind::Service, name) || sent.counts_for(ObjectKind::Service, full_name);
        (counts && self.services.contains_key(full_name)).then(|| full_name.clone())
    }

    fn create(&mut self, create: &ServiceCreate, sent: &SentCommand<'_>) {
        let mut spec = create.spec.clone();
        if spec.annotations.name.is_empty() {
            // Swarm has made up a name, which is found by the id in its answer.
            let id = sent.details.changes.iter().find_map(|change| change.id.as_deref());
            let census = &self.recording.census;
            let mut services = census.services();
            let created = services
                .find(|(service_id, _)| id.is_some_and(|id| service_id.is_text(census.names().seed(), id)));
            let Some((_, service)) = created else { return };
            spec.annotations.name.clone_from(&service.name);
        } else if !sent.counts_for(ObjectKind::Service, &spec.annotations.name) {
            return;
        }
        let has_strategy = sent.sets_strategy(spec.update);
        self.deploy(spec, has_strategy, !create.networks.is_empty());
    }

    fn service_command(&mut self, command: &ServiceCommand, sent: &SentCommand<'_>) -> bool {
        match command {
            ServiceCommand::Create(create) | ServiceCommand::Replace(create) => self.create(create, sent),
            ServiceCommand::Update { service, changes, .. } => {
                let Some(name) = self.service_named(service, sent) else { return true };
                let mut spec = self.services[&name].spec.clone();
                let mut has_strategy = self.services[&name].has_strategy;
                let mut has_networks = false;
                for change in changes {
                    use UpdateConfigChange::{Order, Parallelism};
                    has_strategy |= matches!(change, SpecChange::Update(Parallelism(_) | Order(_)));
                    if matches!(change, SpecChange::Networks { .. }) {
                        has_networks = true;
                    } else if change.apply(&mut spec, &|_| None).is_err() {
                        self.withhold_service(
                            "a change that only fits what Swarm has made of a service",
                            &name,
                        );
                    }
                }
                self.deploy(spec, has_strategy, has_networks);
            }
            ServiceCommand::Scale { replicas, .. } => {
                for (service, replicas) in replicas {
                    let Some(name) = self.service_named(service, sent) else { continue };
                    let mut spec = self.services[&name].spec.clone();
                    if scale(&mut spec, *replicas).is_ok() {
                        self.deploy(spec, self.services[&name].has_strategy, false);
                    }
                }
            }
            ServiceCommand::Rollback { service, .. } => {
                // Swarm has no previous spec left after a rollback of its own, but Kubernetes may have one.
                let sent = SentCommand { is_rejected: !sent.is_from_manager, ..*sent };
                if let Some(name) = self.service_named(service, &sent) {
                    self.undo(&name);
                }
            }
            ServiceCommand::Remove { services } => {
                let names = services.iter().filter_map(|service| self.service_named(service, sent)).collect();
                self.remove(names);
            }
            ServiceCommand::List(_)
            | ServiceCommand::Tasks { .. }
            | ServiceCommand::Inspect { .. }
            | ServiceCommand::Logs { .. } => return false,
        }
        true
    }

    fn remove(&mut self, names: Vec<String>) {
        for name in names {
            self.services.remove(&name);
            self.add_step(Action::Kubectl(Command::Delete(name)));
        }
    }

    fn services_of_stack(&self, stack: &str, sent: &SentCommand<'_>) -> Vec<String> {
        let belongs = |name: &&String| {
            self.services[*name].spec.annotations.labels.get(STACK_LABEL).is_some_and(|label| label == stack)
        };
        self.services.keys().filter(belongs).filter_map(|name| self.service_named(name, sent)).collect()
    }

    fn stack_command(&mut self, command: &StackCommand, sent: &SentCommand<'_>) -> bool {
        match command {
            StackCommand::Deploy(deploy) => {
                if deploy.prune {
                    let mut gone = self.services_of_stack(&deploy.stack, sent);
                    gone.retain(|name| {
                        deploy.services.iter().all(|create| create.spec.annotations.name != *name)
                    });
                    self.remove(gone);
                }
                for create in &deploy.services {
                    // A deployment does not undo `--force`.
                    let mut create = create.clone();
                    if let Some(known) = self.services.get(&create.spec.annotations.name) {
                        std::sync::Arc::make_mut(&mut create.spec.task).force_update =
                            known.spec.task.force_update;
                    }
                    self.create(&create, sent);
                }
            }
            StackCommand::Remove { stacks } => {
                stacks.iter().for_each(|stack| self.remove(self.services_of_stack(stack, sent)));
            }
            StackCommand::List(_)
            | StackCommand::Services { .. }
            | StackCommand::Tasks { .. }
            | StackCommand::Config { .. } => return false,
        }
        true
    }

    fn node_command(&mut self, command: &NodeCommand, sent: &SentCommand<'_>) -> bool {
        let role = |role| Some(NodeChange { role: Some(role), ..NodeChange::default() });
        let (nodes, change) = match command {
            NodeCommand::Update { node, change } => (std::slice::from_ref(node), Some(change.clone())),
            NodeCommand::Promote { nodes } => (&nodes[..], role(NodeRole::Manager)),
            NodeCommand::Demote { nodes } => (&nodes[..], role(NodeRole::Worker)),
            NodeCommand::Remove { nodes, .. } => (&nodes[..], None),
            // One that was accepted has been translated before.
            NodeCommand::Replace { .. } => return true,
            NodeCommand::List(_) | NodeCommand::Tasks { .. } | NodeCommand::Inspect { .. } => {
                return false;
            }
        };
        let changed = |host: HostId| {
            let mut changes = sent.details.changes.iter();
            changes.any(|change| {
                self.host_of(&NodeReference::Name(change.name.clone()), sent.host) == Some(host)
            })
        };
        let hosts = nodes.iter().filter_map(|node| self.host_of(node, sent.host));
        for host in hosts.filter(|host| !sent.is_rejected || changed(*host)).collect::<Vec<_>>() {
            match &change {
                Some(change) => self.change_node(host, change),
                None => self.remove_node(host),
            }
        }
        true
    }

    fn swarm_command(&mut self, command: &SwarmCommand, sent: &SentCommand<'_>) -> bool {
        if let SwarmCommand::Init { change, .. } | SwarmCommand::Update(change) = command
            && sent.details.errors.is_empty()
        {
            self.has_autolock = change.auto_lock.unwrap_or(self.has_autolock);
        }
        if let SwarmCommand::Init { advertise: Some(advertised), .. }
        | SwarmCommand::Join { advertise: Some(advertised), .. } = command
            && sent.details.errors.is_empty()
            && !self.may_be_address_of(&advertised.text, sent.host)
        {
            self.withhold_all("nodes that advertise a wrong address");
        }
        match command {
            SwarmCommand::Leave { .. } if sent.details.errors.is_empty() => self.leave(sent.host),
            SwarmCommand::Leave { .. } => {}
            SwarmCommand::Init { force_new_cluster: true, .. } => self.withhold_all("`--force-new-cluster`"),
            SwarmCommand::Init { .. }
                if sent.details.errors.is_empty() && std::mem::replace(&mut self.has_swarm, true) =>
            {
                self.withhold_all("a second swarm");
            }
            // The node follows from its fact.
            SwarmCommand::Init { .. } | SwarmCommand::Join { .. } => return false,
            SwarmCommand::Update(_)
            | SwarmCommand::Replace(_)
            | SwarmCommand::UnlockKey { .. }
            | SwarmCommand::Unlock { .. }
            | SwarmCommand::JoinToken { .. }
            | SwarmCommand::Ca { .. } => {
                return self.skip_command("the settings, tokens and keys of the swarm");
            }
        }
        true
    }

    /// False for an IP address, perhaps with a port, that a host does not have.
    fn may_be_address_of(&self, text: &str, host: HostId) -> bool {
        let address = text.split(':').next().and_then(|address| address.parse().ok());
        address.zip(self.swarm.hosts.get(host)).is_none_or(|(address, setup)| {
            *self.addresses.get(&host).unwrap_or(&setup.address) == address
                || setup.other_addresses.contains(&address)
        })
    }

    fn container_command(&mut self, command: &ContainerCommand, sent: &SentCommand<'_>) -> bool {
        match command {
            ContainerCommand::Latest { .. } | ContainerCommand::Logs { .. } => return false,
            ContainerCommand::Remove { force: false, .. } => return self.skip_command("`docker rm`"),
            _ if !sent.details.errors.is_empty() => {}
            ContainerCommand::Kill { containers }
            | ContainerCommand::Act { containers, .. }
            | ContainerCommand::Remove { containers, .. } => {
                let is_graceful = matches!(command, ContainerCommand::Act { .. });
                containers.iter().for_each(|container| self.kill_container(container, is_graceful));
            }
        }
        true
    }
}
