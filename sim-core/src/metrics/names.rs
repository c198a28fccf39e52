//! Names of all objects. They are kept after the objects are removed.
use std::sync::Arc;

use super::object_index::{NodeEntry, ObjectIndex};
use crate::kernel::SortedMap;
use crate::model::command::DockerCommand;
use crate::model::command::created::created_services;
use crate::model::setup::{Setup, Stimulus, Traffic};
use crate::model::{
    CommandId, ContainerAction, Fault, HostId, IdMap, NoEffect, NodeId, ObjectId, Place, RegistryState,
    ServiceId, Subject, TaskId, TrafficId, ZoneId,
};

/// Names of hosts and zones, and the seed from which the text of ids is derived.
#[derive(Clone, Debug)]
pub struct Names {
    seed: u64,
    hosts: IdMap<HostId, Arc<str>>,
    zones: IdMap<ZoneId, Arc<str>>,
    /// The name of each source, and of the service that it sends to.
    traffic: Arc<[(String, String)]>,
    commands: Arc<SortedMap<CommandId, KnownCommand>>,
}

/// A command, and the services that it refers to.
#[derive(Clone, Debug)]
struct KnownCommand {
    command: Arc<DockerCommand>,
    services: Vec<String>,
}

impl KnownCommand {
    fn new(command: &Arc<DockerCommand>) -> Self {
        KnownCommand { command: Arc::clone(command), services: services_of(command) }
    }
}

impl Names {
    /// Collects the names of a set-up.
    #[doc(hidden)]
    #[must_use]
    pub fn new(setup: &Setup, seed: u64) -> Self {
        let traffic = setup.traffic.iter().map(named).collect();
        let commands = Arc::new(commands_of(setup));
        let mut names = Names { seed, hosts: IdMap::new(), zones: IdMap::new(), traffic, commands };
        for (id, host) in setup.hosts.iter() {
            names.hosts.insert(id, host.name.as_str().into());
        }
        for (id, zone) in setup.zones.iter() {
            names.zones.insert(id, zone.as_str().into());
        }
        names
    }

    /// Learns a command that was added during the run.
    pub(crate) fn add_command(&mut self, id: CommandId, command: &Arc<DockerCommand>) {
        if !self.commands.contains_key(&id) {
            Arc::make_mut(&mut self.commands).insert(id, KnownCommand::new(command));
        }
    }

    /// Learns the sources of requests that were added during the run.
    pub(crate) fn add_traffic(&mut self, sources: &[Traffic]) {
        if sources.len() > self.traffic.len() {
            self.traffic = sources.iter().map(named).collect();
        }
    }

    /// The seed of the run.
    #[must_use]
    pub fn seed(&self) -> u64 {
        self.seed
    }

    /// The name of a host.
    #[must_use]
    pub fn host(&self, host: HostId) -> &str {
        &self.hosts[host]
    }

    /// All hosts with their names, in id order.
    pub fn hosts(&self) -> impl Iterator<Item = (HostId, &str)> {
        self.hosts.iter().map(|(id, name)| (id, &**name))
    }

    /// The name of a source of requests.
    #[must_use]
    pub fn traffic(&self, traffic: TrafficId) -> &str {
        &self.traffic[traffic.index()].0
    }

    /// The name of the service that a source sends to.
    #[must_use]
    pub fn traffic_service(&self, traffic: TrafficId) -> &str {
        &self.traffic[traffic.index()].1
    }

    /// The services that a command refers to, as the user wrote them; see
    /// [`ServiceCommand::services`](crate::model::command::ServiceCommand::services).
    #[must_use]
    pub fn services_of(&self, command: CommandId) -> &[String] {
        self.commands.get(&command).map_or(&[], |known| &known.services)
    }

    /// A command of the timeline, or one that was added during the run and has started.
    #[doc(hidden)]
    #[must_use]
    pub fn command(&self, command: CommandId) -> Option<&DockerCommand> {
        self.commands.get(&command).map(|known| &*known.command)
    }

    /// The number of zones.
    #[must_use]
    pub fn zone_count(&self) -> usize {
        self.zones.len()
    }

    /// The name of a host or zone.
    #[must_use]
    pub fn place(&self, place: Place) -> &str {
        match place {
            Place::Host(host) => self.host(host),
            Place::Zone(zone) => &self.zones[zone],
        }
    }

    /// A fault in words: `crash of worker-2`.
    #[must_use]
    pub fn fault(&self, fault: &Fault) -> String {
        let target = if let [(from, to, one_way), others @ ..] = &fault.links()[..] {
            let more = if others.is_empty() {
                String::new()
            } else {
                format!(" and on {} more links", others.len())
            };
            self.link(*from, *to, *one_way) + &more
        } else if let Fault::KillTask { task } | Fault::ByHand { task, .. } = fault {
            task.clone()
        } else {
            self.enumerate(fault.hosts())
        };
        self.fault_on(fault, &target)
    }

    /// A fault in words, with `target` for its hosts, its task or its link.
    fn fault_on(&self, fault: &Fault, target: &str) -> String {
        match fault {
            Fault::Crash { .. } => format!("crash of {target}"),
            Fault::LoseDisk { .. } => format!("loss of the disk of {target}"),
            Fault::Kill { containers_survive: false, .. } => format!("SIGKILL to the engine on {target}"),
            Fault::Kill { containers_survive: true, .. } => {
                format!("SIGKILL to the engine on {target}, whose containers survive")
            }
            Fault::Shutdown { reboots: true, .. } => format!("reboot of {target}"),
            Fault::Shutdown { reboots: false, .. } => format!("shutdown of {target}"),
            Fault::Stop { .. } => format!("shutdown of the engine on {target}"),
            Fault::Restart { .. } => format!("restart of {target}"),
            Fault::Readdress { host, address } => {
                format!("new address {address} of {}", self.host(*host))
            }
            Fault::Freeze { .. } => format!("freeze of {target}"),
            Fault::Thaw { .. } => format!("thaw of {target}"),
            Fault::Cut { .. } => format!("cut {target}"),
            Fault::Heal { .. } => format!("recovery of the network {target}"),
            Fault::Slow { by, .. } => format!("delay of {by} {target}"),
            Fault::Loss { rate, .. } => format!("loss of {rate} {target}"),
            Fault::Block { port, .. } => format!("block of port {} {target}", port.number()),
            Fault::GossipLoss { rate, .. } => {
                format!("loss of {rate} of the gossip {target}")
            }
            Fault::KillTask { .. } => format!("SIGKILL to the container of {target}"),
            Fault::ByHand { action: ContainerAction::Stop(_), .. } => {
                format!("`docker stop` for the container of {target}")
            }
            Fault::ByHand { action: ContainerAction::Restart(_), .. } => {
                format!("`docker restart` for the container of {target}")
            }
            Fault::ByHand { action: ContainerAction::Signal(signal), .. } => {
                format!("SIG{} to the container of {target}", signal.name())
            }
            Fault::Push { image } => format!("push of another image as {image}"),
            Fault::Registry { name, state } => match state {
                RegistryState::Well => format!("recovery of the registry {name}"),
                RegistryState::Slow(by) => format!("delay of {by} at the registry {name}"),
                RegistryState::Away => format!("outage of the registry {name}"),
                RegistryState::Closed => format!("refused connections at the registry {name}"),
            },
            Fault::DiskFull { .. } => format!("full disk of {target}"),
            Fault::FreeDisk { .. } => format!("cleanup of the disk of {target}"),
            Fault::BlockPackets(rule) => format!("block of {} {target}", rule.packets.name()),
            Fault::UnblockPackets(rule) => {
                format!("end of the block of {} {target}", rule.packets.name())
            }
            Fault::SlowDisk { .. } if fault.is_repair() => format!("end of the disk delay on {target}"),
            Fault::SlowDisk { by, .. } => format!("disk delay of {by} on {target}"),
        }
    }

    /// Why a fault has no effect, in words: `worker-2 is already running`.
    #[must_use]
    pub fn no_effect(&self, reason: &NoEffect) -> String {
        match reason {
            NoEffect::HasNoPower(host) => format!("{} is already off", self.host(*host)),
            NoEffect::EngineDown(host) => format!("no engine is running on {}", self.host(*host)),
            NoEffect::EngineRuns(host) => format!("{} is already running", self.host(*host)),
            NoEffect::Frozen(host) => format!("{} is already frozen", self.host(*host)),
            NoEffect::NotFrozen(host) => format!("{} is not frozen", self.host(*host)),
            NoEffect::NoContainer { task } => format!("{task} has no running container"),
            NoEffect::NoManager(host) => format!("no manager is running on {}", self.host(*host)),
            NoEffect::SameLink { from, to, one_way } => {
                format!("nothing changes {}", self.link(*from, *to, *one_way))
            }
        }
    }

    /// The links between two places in words: `between w1 and w2`.
    fn link(&self, from: Place, to: Place, one_way: bool) -> String {
        let (from, to) = (self.place(from), self.place(to));
        if one_way { format!("from {from} to {to}") } else { format!("between {from} and {to}") }
    }

    fn enumerate(&self, hosts: &[HostId]) -> String {
        let names: Vec<&str> = hosts.iter().map(|host| self.host(*host)).collect();
        match &names[..] {
            [most @ .., last] if !most.is_empty() => format!("{} and {last}", most.join(", ")),
            names => names.concat(),
        }
    }
}

fn commands_of(setup: &Setup) -> SortedMap<CommandId, KnownCommand> {
    let lists = setup.timeline.iter().filter_map(|entry| match &entry.stimulus {
        Stimulus::Commands { commands, .. } => Some(commands),
        Stimulus::Fault(_) | Stimulus::Healing { .. } | Stimulus::Traffic(_) | Stimulus::Note(_) => None,
    });
    lists.flatten().map(|typed| (typed.id, KnownCommand::new(&typed.command))).collect()
}

/// The name of a source of requests, and of the service that it sends to.
fn named(source: &Traffic) -> (String, String) {
    (source.name.clone(), source.service.clone())
}

/// The services that a command refers to.
fn services_of(command: &DockerCommand) -> Vec<String> {
    if let DockerCommand::Service(command) = command {
        return command.services();
    }
    created_services(command).iter().map(|create| create.spec.annotations.name.clone()).collect()
}

impl ObjectIndex {
    /// The name of a node: its hostname, and `w1#2` for the second node object of a host.
    #[must_use]
    pub fn node_name(&self, node: NodeId) -> String {
        match self.node(node) {
            Some(NodeEntry { host, number: 1, .. }) => self.names().host(*host).to_owned(),
            Some(NodeEntry { host, number, .. }) => format!("{}#{number}", self.names().host(*host)),
            None => node.text(self.names().seed()),
        }
    }

    /// The name of a service.
    #[must_use]
    pub fn service_name(&self, service: ServiceId) -> String {
        self.service(service).map_or_else(|| service.text(self.names().seed()), |entry| entry.name.clone())
    }

    /// The name of a service in metrics. If several services had the same name, the last one keeps it, and earlier ones are
    /// numbered: `web#1`.
    #[must_use]
    pub fn unique_service_name(&self, service: ServiceId) -> String {
        let name = self.service_name(service);
        let namesakes: Vec<ServiceId> = self.namesakes(&name).collect();
        match namesakes.iter().position(|id| *id == service) {
            Some(index) if index + 1 < namesakes.len() => format!("{name}#{}", index + 1),
            Some(_) | None => name,
        }
    }

    /// The name of a task: `web.2`, or `web.w1` for a global service.
    #[must_use]
    pub fn task_name(&self, task: TaskId) -> String {
        let Some(entry) = self.task(task) else { return task.text(self.names().seed()) };
        let Some(service) = entry.service.and_then(|service| self.service(service)) else {
            return task.text(self.names().seed());
        };
        match entry.node.filter(|_| service.mode.is_per_node()) {
            Some(node) => format!("{}.{}", service.name, self.node_name(node)),
            None => format!("{}.{}", service.name, entry.slot.0),
        }
    }

    /// The subject of a fact, as traces print it: `task/web.7`.
    #[must_use]
    pub fn subject(&self, subject: Subject) -> String {
        match subject {
            Subject::Run => "run".to_owned(),
            Subject::Host(host) => format!("host/{}", self.names().host(host)),
            Subject::Node(node) => format!("node/{}", self.node_name(node)),
            Subject::Service(service) => format!("service/{}", self.service_name(service)),
            Subject::Task(task) => format!("task/{}", self.task_name(task)),
            Subject::Network(network) => {
                let name = self.network_name(network).filter(|name| !name.is_empty());
                format!("network/{}", name.map_or_else(|| network.text(self.names().seed()), str::to_owned))
            }
            Subject::Command(command) => format!("command/{}", command.0),
            Subject::Traffic(traffic) => format!("traffic/{}", self.names().traffic(traffic)),
        }
    }
}
