//! Hosts become nodes. Managers run the control plane.
use std::sync::Arc;

use kubernetes::NodeId;
use kubernetes::setup::{Action, Command, NodeSpec, Resources, ZONE};
use sim_core::Recording;
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::command::{NodeChange, NodeReference};
use sim_core::model::setup::{HostSetup, Start, SwarmPart};
use sim_core::model::{self, Availability, Fact, FactRecord, GenericResource, HostId, NodeRole};

use super::Translator;

const TAINTS: &str = "pods avoid the managers, which are tainted";
const ROLE: &str = "node.role";
/// The label that stands for the zone if the scenario has no zones.
const ZONE_LABEL: &str = "node.labels.zone";
/// A cluster with fewer workers, or with fewer than it has managers, runs pods on its control plane.
const WORKERS_MIN: usize = 3;

pub(super) fn node_of(host: HostId) -> NodeId {
    NodeId(host.0 as usize)
}

/// The label for the key of a constraint or preference. `None` if nodes have no such label.
pub(super) fn label_of(key: &str) -> Option<String> {
    let custom = ["node.labels.", "engine.labels."]
        .into_iter()
        .find_map(|prefix| model::constraint::label_name(key, prefix).map(|name| format!("{prefix}{name}")));
    let built_in = [ROLE, "node.hostname", "node.platform.os", "node.platform.arch"];
    custom.or_else(|| built_in.into_iter().find(|known| known.eq_ignore_ascii_case(key)).map(str::to_owned))
}

pub(super) fn resources(resources: &model::Resources) -> Resources {
    let millicores = resources.nano_cpus.unsigned_abs().div_ceil(1_000_000);
    let mut converted = Resources::new(millicores, resources.memory_bytes.unsigned_abs());
    for generic in &resources.generic {
        *converted.extended.entry(generic.kind().to_owned()).or_default() += match generic {
            GenericResource::Discrete { value, .. } => value.unsigned_abs(),
            GenericResource::Named { .. } => 1,
        };
    }
    converted
}

/// The nodes that are created during a run, each with its first role and availability.
pub(super) fn joiners(recording: &Recording) -> SortedMap<model::NodeId, (NodeRole, Availability)> {
    let mut states: SortedMap<_, _> =
        recording.census.nodes().map(|(id, node)| (id, (node.role, node.availability))).collect();
    let mut joiners = SortedMap::new();
    // Undoes the changes, latest first.
    for record in recording.facts.iter().rev() {
        if let Fact::NodeDesiredRole { node, from, .. } = record.fact {
            states.entry(node).and_modify(|(role, _)| *role = from);
        } else if let Fact::NodeAvailability { node, from, .. } = record.fact {
            states.entry(node).and_modify(|(_, availability)| *availability = from);
        } else if let Fact::NodeCreated { node, .. } = record.fact {
            joiners.extend(states.remove(&node).map(|state| (node, state)));
        }
    }
    joiners
}

impl Translator<'_> {
    /// True if the cluster, with the nodes that join later, has too few workers to keep pods off its control plane.
    fn is_small_cluster(&self) -> bool {
        let is_formed = self.swarm.start != Start::Empty;
        let initial = self.swarm.hosts.values().filter(|host| is_formed && host.part != SwarmPart::None);
        let initial = initial.map(|host| (host.part == SwarmPart::Manager, host.availability));
        let later = self
            .joiners
            .iter()
            .filter(|(node, _)| self.recording.census.node(**node).is_some_and(|node| node.number == 1));
        let later = later.map(|(_, (role, availability))| (*role == NodeRole::Manager, *availability));
        let (managers, workers): (Vec<_>, Vec<_>) =
            initial.chain(later).partition(|(is_manager, _)| *is_manager);
        let managers_run_tasks =
            managers.iter().any(|(_, availability)| *availability == Availability::Active);
        workers.is_empty() || managers_run_tasks && workers.len() < WORKERS_MIN.max(managers.len())
    }

    /// Creates a node for each host, and decides whether the control plane is tainted.
    pub(super) fn translate_initial_nodes(&mut self) {
        let is_formed = self.swarm.start != Start::Empty;
        let is_small = self.is_small_cluster();
        self.has_taints = !is_small && !self.choices.lifts_taints;
        for (id, host) in self.swarm.hosts.iter() {
            let mut spec = self.node(host, host.part == SwarmPart::Manager, host.availability);
            spec.joins_later = !is_formed || host.part == SwarmPart::None;
            spec.is_off = self.swarm.start == Start::Off;
            self.down.extend(spec.is_off.then_some(id));
            self.nodes.push(spec);
        }
        self.output.setup.nodes.clone_from(&self.nodes);
        match self.has_taints {
            true => self.output.assumed.add(TAINTS, ""),
            false if is_small => {
                self.output.assumed.add("managers run pods too, as in any small cluster", "")
            }
            false => {
                self.output.assumed.highlight("managers run pods too, because the workers lack room", "")
            }
        }
        let zones: SortedSet<&String> = self.nodes.iter().filter_map(|node| node.labels.get(ZONE)).collect();
        if zones.len() > 1 {
            let source = if self.swarm.zones.len() > 1 { "zones are" } else { "the label `zone` is" };
            self.output.assumed.add(&format!("{source} `{ZONE}`"), "");
        }
    }

    /// Highlights the note about taints if Swarm has used a manager for a service whose pods do not tolerate them.
    pub(super) fn highlight_taints(&mut self) {
        let census = &self.recording.census;
        let is_kept_off = |record: &FactRecord| {
            let Fact::Container { task, host, .. } = record.fact else { return None };
            let name = &census.service(census.task(task)?.service?)?.name;
            Some(
                self.nodes[node_of(host).0].is_tainted
                    && !self.services.get(name)?.template.tolerates_control_plane,
            )
        };
        if self.recording.facts.iter().any(|record| is_kept_off(record) == Some(true)) {
            self.output.assumed.highlight(TAINTS, "");
        }
    }

    /// The node for a host. The values of its labels are in lower case, because Swarm's constraints ignore case.
    fn node(&self, host: &HostSetup, is_manager: bool, availability: Availability) -> NodeSpec {
        let mut spec = NodeSpec::new(&host.name, resources(&host.resources));
        let built_in = [
            ("node.hostname", host.hostname()),
            ("node.platform.os", &host.platform.os),
            ("node.platform.arch", &host.platform.architecture),
        ];
        spec.labels.extend(built_in.map(|(key, value)| (key.to_owned(), value.to_lowercase())));
        for (prefix, labels) in [("node.labels.", &host.labels), ("engine.labels.", &host.engine_labels)] {
            spec.labels
                .extend(labels.iter().map(|(key, value)| (format!("{prefix}{key}"), value.to_lowercase())));
        }
        spec.site = host.zone.0;
        spec.is_cordoned = availability != Availability::Active;
        self.set_role_and_zone(&mut spec, is_manager);
        spec
    }

    fn set_role_and_zone(&self, spec: &mut NodeSpec, is_manager: bool) {
        spec.is_control_plane = is_manager;
        spec.is_tainted = is_manager && self.has_taints;
        spec.labels.insert(ROLE.to_owned(), if is_manager { "manager" } else { "worker" }.to_owned());
        let of_scenario =
            self.swarm.zones.get(model::ZoneId(spec.site)).filter(|_| self.swarm.zones.len() > 1);
        match of_scenario.or(spec.labels.get(ZONE_LABEL)).cloned() {
            Some(zone) => spec.labels.insert(ZONE.to_owned(), zone),
            None => spec.labels.remove(ZONE),
        };
    }

    /// Lets a host join Kubernetes at the moment at which it has become `node` of the swarm.
    pub(super) fn join(&mut self, node: model::NodeId, host: HostId) {
        let (Some(setup), id) = (self.swarm.hosts.get(host), node_of(host)) else { return };
        let Some((role, availability)) = self.joiners.get(&node).copied() else { return };
        if self.recording.census.node(node).is_some_and(|node| node.number > 1) {
            self.rejoined.insert(host);
        }
        self.nodes[id.0] = self.node(setup, role == NodeRole::Manager, availability);
        self.left.remove(&host);
        let words = format!(
            "{} joins as a {}",
            setup.name,
            if role == NodeRole::Manager { "manager" } else { "worker" }
        );
        self.add_story_input(self.now, reports::Tone::Command, &words);
        self.reason = words.into();
        self.add_step(Action::Join(id, Arc::new(self.nodes[id.0].clone())));
        self.output.assumed.add("hosts join when they have joined the swarm, and at once", "");
    }

    /// Leaving ends the containers and the kubelet. The node stays until it is removed.
    pub(super) fn leave(&mut self, host: HostId) {
        self.left.insert(host);
        self.note_disruption(host);
        self.add_step(Action::PowerOff(node_of(host)));
        self.output.assumed.highlight("`swarm leave` is `kubeadm reset`, and neither drains the node", "");
    }

    /// The host of a node that a command names.
    pub(super) fn host_of(&self, node: &NodeReference, client_host: HostId) -> Option<HostId> {
        let named =
            |name: &str| self.swarm.hosts.iter().find(|(_, host)| host.hostname() == name).map(|(id, _)| id);
        match node {
            NodeReference::Own => Some(client_host),
            NodeReference::Nth { hostname, .. } => self.swarm.host(hostname),
            NodeReference::Name(name) => named(name).or_else(|| {
                let census = &self.recording.census;
                let mut nodes = census.nodes();
                nodes
                    .find(|(id, _)| id.text(census.names().seed()).starts_with(name))
                    .map(|(_, node)| node.host)
            }),
        }
    }

    /// Translates `docker node update`: first the labels and the role, then the availability.
    pub(super) fn change_node(&mut self, host: HostId, change: &NodeChange) {
        let id = node_of(host);
        let mut spec = self.nodes[id.0].clone();
        for name in &change.labels.remove {
            spec.labels.remove(&format!("node.labels.{name}"));
        }
        let added = change
            .labels
            .add
            .iter()
            .map(|(name, value)| (format!("node.labels.{name}"), value.to_lowercase()));
        spec.labels.extend(added);
        let is_manager = change.role.map_or(spec.is_control_plane, |role| role == NodeRole::Manager);
        if is_manager != spec.is_control_plane {
            self.output.assumed.add("a node joins and leaves the control plane at once", "");
        }
        self.set_role_and_zone(&mut spec, is_manager);
        if spec != self.nodes[id.0] {
            let before = &self.nodes[id.0].labels;
            for (name, service) in &self.services {
                if service.spec.mode != model::ServiceMode::Global
                    && service.template.selects(before)
                    && !service.template.selects(&spec.labels)
                {
                    self.output
                        .assumed
                        .highlight("running pods stay when a label changes, as a node affinity has it", name);
                }
            }
            self.nodes[id.0] = spec.clone();
            self.add_step(Action::Kubectl(Command::ChangeNode(id, Arc::new(spec))));
        }
        if change.availability == Some(Availability::Drain) {
            self.note_disruption(host);
        }
        if let Some(availability) = change.availability {
            self.add_step(Action::Kubectl(match availability {
                Availability::Active => Command::Uncordon(id),
                Availability::Pause => Command::Cordon(id),
                Availability::Drain => Command::Drain(id),
            }));
        }
    }

    /// Deletes the node of `host`, unless the host has joined again and runs: then Swarm only removes its old node.
    pub(super) fn remove_node(&mut self, host: HostId) {
        if !self.rejoined.contains(&host) || self.left.contains(&host) || self.down.contains(&host) {
            self.add_step(Action::Kubectl(Command::DeleteNode(node_of(host))));
        }
    }
}
