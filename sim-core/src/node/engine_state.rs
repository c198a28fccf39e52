//! What a docker client knows of its host.
use std::cell::RefCell;
use std::net::Ipv4Addr;
use std::sync::Arc;

use super::Engine;
use crate::client::{ContainerLog, LogSource, ManagerState, OwnHost, Program};
use crate::kernel::SimDuration;
use crate::model::setup::{PullRefusal, Registries, SwarmNetworking};
use crate::model::standalone::{Bridge, Standalone};
use crate::model::{
    Cluster, File, FileKind, HostId, Network, NodeId, Platform, Service, Setup, Task, TaskId, TaskState,
};
use crate::protocol::{ContainerTimes, Effects};
use crate::worker::expanded;

/// The state of a host, as its clients find it.
#[derive(Clone, Debug)]
pub(crate) struct EngineState {
    pub(crate) engine: Engine,
    /// True if the engine is currently unresponsive.
    pub(crate) is_silent: bool,
    /// True if the engine currently holds back information about its node.
    pub(crate) hides_node: bool,
    /// The host's own node.
    pub(crate) own: Option<NodeId>,
    /// All nodes that have ever existed, with their hosts, in the order of creation.
    pub(crate) nodes: Vec<(HostId, NodeId)>,
    /// The swarm networks that exist on this engine.
    pub(crate) networks: Vec<Arc<Network>>,
    /// The networks that were removed from the swarm, and that the engine keeps until its last container on them stops.
    pub(crate) removed_networks: Vec<Arc<Network>>,
    /// Contains the names of the hosts.
    pub(crate) setup: Arc<Setup>,
    /// The current state of the swarm.
    pub(crate) swarm: Option<Arc<Cluster>>,
    /// The options of the swarm that the host is in.
    pub(crate) networking: SwarmNetworking,
    /// The services of the swarm, while a client of the host reads logs.
    pub(crate) services: Vec<Arc<Service>>,
    /// What has happened to the registries.
    pub(crate) registries: Arc<Registries>,
    /// The images that clients have looked up in them since this state was read.
    pub(crate) looked_up: RefCell<Vec<String>>,
    pub(crate) host: HostId,
    /// The networks that users have created on it.
    pub(crate) bridges: Vec<Arc<Bridge>>,
    /// The networks of the swarm that standalone containers use, each with one of them.
    pub(crate) attached: Vec<(Arc<Network>, TaskId)>,
    /// Its standalone containers, and the secrets and configs of the swarm, while a client reads logs.
    pub(crate) standalone: Vec<Arc<Standalone>>,
    pub(crate) files: Vec<Arc<File>>,
}

impl OwnHost for EngineState {
    fn own_node(&self) -> Option<NodeId> {
        self.own
    }

    fn manager(&self) -> Option<ManagerState> {
        match self.engine {
            Engine::Manager => Some(ManagerState::Serving),
            Engine::StartingManager => Some(ManagerState::Starting),
            Engine::Down | Engine::NoSwarm | Engine::Locked | Engine::Worker => None,
        }
    }

    fn swarm(&self) -> Option<&Cluster> {
        self.swarm.as_deref()
    }

    fn networking(&self) -> SwarmNetworking {
        self.networking.clone()
    }

    fn ask_registry(&self, image: &str, has_credentials: bool) -> (Option<u32>, SimDuration) {
        self.looked_up.borrow_mut().push(image.to_owned());
        let usual = self.setup.images.usual(image);
        let answer = self.setup.ask_registry(image, self.host, usual, has_credentials, &self.registries);
        // The engine tries a registry that does not answer a second time (recorded).
        let tries = if answer.refusal == Some(PullRefusal::NoRoute) { 2 } else { 1 };
        (answer.refusal.is_none().then_some(answer.digest), answer.takes.times(tries))
    }

    fn bridges(&self) -> &[Arc<Bridge>] {
        &self.bridges
    }

    fn platforms(&self, image: &str) -> &[Platform] {
        self.setup.platforms(image)
    }

    fn nth_node(&self, hostname: &str, number: u32) -> Option<NodeId> {
        let is_named = |host| self.setup.hosts.get(host).is_some_and(|host| host.name == hostname);
        let mut of_host = self.nodes.iter().filter(|(host, _)| is_named(*host));
        of_host.nth(number.checked_sub(1)? as usize).map(|(_, node)| *node)
    }
}

impl EngineState {
    /// The output of the containers of tasks on any hosts. The real way of the lines, through the managers, takes no time
    /// here.
    pub(crate) fn logs(&self, tasks: Vec<Arc<Task>>, seed: u64, effects: &Effects) -> Vec<ContainerLog> {
        let addresses =
            self.setup.hosts.iter().flat_map(|(_, host)| {
                std::iter::once(host.address).chain(host.other_addresses.iter().copied())
            });
        let addresses: Arc<[Ipv4Addr]> = addresses.collect();
        let log = |task: Arc<Task>| {
            let standalone = self.standalone.iter().find(|standalone| standalone.id == task.id);
            let of_node =
                || self.nodes.iter().find(|(_, node)| Some(*node) == task.node).map(|(host, _)| *host);
            let host = standalone.map(|standalone| standalone.host).or_else(of_node);
            let source = host.map_or(LogSource::Command(Program::default()), |host| {
                let listed = self.setup.images.profile(&task.spec.container.image, host).logs.clone();
                let program = || Program { hosts: Arc::clone(&addresses), ..self.program(&task, host, seed) };
                let known = standalone.and_then(|standalone| standalone.known_output()).map(LogSource::Lines);
                // The command of `docker run` replaces the program that the scenario describes.
                let listed = listed.filter(|_| standalone.is_none() || task.spec.container.args.is_empty());
                listed.map(LogSource::Image).or(known).unwrap_or_else(|| LogSource::Command(program()))
            });
            let was_there = task.status.state == TaskState::Running;
            let of_task =
                || effects.history.container_times(task.id).or(was_there.then(ContainerTimes::at_start));
            let times = standalone.map(|standalone| ContainerTimes::of(standalone)).or_else(of_task);
            ContainerLog {
                task,
                times,
                earlier: standalone.map_or(Vec::new(), |standalone| standalone.earlier.clone()),
                source,
            }
        };
        tasks.into_iter().map(log).collect()
    }

    /// The command of a task, and what it sees in its container.
    fn program(&self, task: &Task, host: HostId, seed: u64) -> Program {
        let spec = &task.spec.container;
        let expand = |text: &String| match task.service {
            Some(_) => expanded(task, text, (&self.setup, host, seed)).into_owned(),
            None => text.clone(),
        };
        let file = |kind, reference: &crate::model::FileReference| {
            let file = self.files.iter().find(|file| Some(file.id) == reference.file)?;
            Some((reference.path(kind)?, String::from_utf8_lossy(&file.spec.data).into_owned()))
        };
        let files = FileKind::ALL
            .map(|kind| spec.files(kind).iter().filter_map(move |reference| file(kind, reference)));
        let short_id = || task.id.container_id(seed)[..12].to_owned();
        Program {
            command: [&spec.command[..], &spec.args].concat(),
            hostname: if spec.hostname.is_empty() { short_id() } else { expand(&spec.hostname) },
            env: spec.env.iter().map(expand).collect(),
            services: self.services.iter().flat_map(|service| names_for(task, service)).collect(),
            hosts: Arc::default(),
            files: files.into_iter().flatten().collect(),
            seed: seed ^ u64::from(task.id.0).rotate_left(32),
        }
    }
}

/// The names under which a task finds the virtual addresses of a service.
fn names_for(task: &Task, service: &Service) -> Vec<(String, Ipv4Addr)> {
    let mut names = Vec::new();
    for attachment in task.networks.iter().filter(|attachment| !attachment.network.spec.ingress) {
        let mut virtual_ips = service.endpoint.iter().flat_map(|endpoint| &endpoint.virtual_ips);
        let Some(address) =
            virtual_ips.find(|ip| ip.network == attachment.network.id).and_then(|ip| ip.address)
        else {
            continue;
        };
        let attachments =
            service.spec.task.networks.iter().filter(|other| other.network == attachment.network.id);
        let aliases = attachments.flat_map(|attachment| &attachment.aliases);
        names.extend(aliases.chain([&service.spec.annotations.name]).map(|name| (name.clone(), address)));
    }
    names
}
