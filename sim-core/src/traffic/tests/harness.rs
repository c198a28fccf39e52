//! A test harness with real meshes, a stand-in for gossip, and traffic.
use crate::model::ServiceSpec;
use std::net::Ipv4Addr;
use std::sync::Arc;

use crate::kernel::{Digest, Ppm, SimDuration, SimTime, SortedMap, SortedSet, StateDigest, Streams};
use crate::mesh::{Mesh, Refusal, Target};
use crate::model::{Setup, *};
use crate::net::Link;
use crate::protocol::{NetworkOrder, Program};
use crate::traffic::{ClusterView, Tally, TrafficEngine, failure_of};

pub(super) const INGRESS: NetworkId = NetworkId(0);
pub(super) const OVERLAY: NetworkId = NetworkId(1);

/// The hosts and networks that requests pass through.
pub(super) struct TestWorld {
    pub(super) meshes: Vec<Mesh>,
    known: Vec<SortedMap<EndpointId, Arc<EndpointRecord>>>,
    /// Records that have not reached a host yet, in order.
    held: Vec<(usize, EndpointId, Option<Arc<EndpointRecord>>)>,
    /// Hosts that currently receive no records of others.
    pub(super) deaf: SortedSet<usize>,
    pub(super) outage: SortedMap<HostId, FactId>,
    pub(super) cuts: SortedMap<(HostId, HostId), FactId>,
    /// The loss rate of every link.
    pub(super) loss: Ppm,
}

/// A test world with traffic.
pub(super) struct TrafficHarness {
    pub(super) world: TestWorld,
    pub(super) traffic: TrafficEngine,
    pub(super) now: SimTime,
    facts: u64,
    /// The failures since the start, or since the script last cleared them.
    pub(super) losses: Vec<(FactId, RequestsFailed)>,
}

/// A task with its host and its settings.
#[derive(Clone, Debug)]
pub(super) struct TestTask {
    pub(super) task: TaskId,
    pub(super) host: HostId,
    pub(super) service: String,
    pub(super) image: String,
    pub(super) port: u16,
    /// The last octet of its addresses.
    pub(super) address: u8,
    /// True if its service has no virtual IP.
    pub(super) round_robin: bool,
}

impl TrafficHarness {
    pub(super) fn new(setup: Setup, hosts: usize) -> Self {
        let ingress = AttachedNetwork {
            network: INGRESS,
            name: "ingress".to_owned(),
            ingress: true,
            internal: false,
            node_local: false,
        };
        let mut meshes = vec![Mesh::default(); hosts];
        meshes.iter_mut().for_each(|mesh| mesh.configure(std::slice::from_ref(&ingress)));
        let world = TestWorld {
            meshes,
            known: vec![SortedMap::new(); hosts],
            held: Vec::new(),
            deaf: SortedSet::new(),
            outage: SortedMap::new(),
            cuts: SortedMap::new(),
            loss: Ppm(0),
        };
        let traffic = TrafficEngine::new(&Arc::new(setup), &mut Streams::new(1));
        TrafficHarness { world, traffic, now: SimTime::ZERO, facts: 0, losses: Vec::new() }
    }

    /// Mints a fact to serve as a cause.
    pub(super) fn fact(&mut self) -> FactId {
        self.facts += 1;
        FactId(self.facts)
    }

    pub(super) fn begin(&mut self, source: TrafficId) {
        let fact = self.fact();
        self.traffic.begin(self.now, source, fact);
    }

    pub(super) fn start(&mut self, test_task: &TestTask) {
        let networks = [(INGRESS, "ingress"), (OVERLAY, "back")].map(|(network, name)| AttachedNetwork {
            network,
            name: name.to_owned(),
            ingress: network == INGRESS,
            internal: false,
            node_local: false,
        });
        let mesh = &mut self.world.meshes[test_task.host.0 as usize];
        mesh.attach(test_task.task, networks.into());
        let program = Program {
            service: test_task.service.clone(),
            image: test_task.image.clone(),
            spec: ServiceSpec::replicated("", &test_task.image, 1).task,
        };
        let order = NetworkOrder::Start { task: test_task.task, program, host_ports: Vec::new() };
        self.order(test_task.host, &order);
        let mesh = &mut self.world.meshes[test_task.host.0 as usize];
        mesh.enable(test_task.task, [INGRESS, OVERLAY].map(|network| record(test_task, network)).into());
        self.world.changed();
    }

    pub(super) fn disable(&mut self, test_task: &TestTask) {
        self.order(test_task.host, &NetworkOrder::Disable { task: test_task.task });
        self.world.meshes[test_task.host.0 as usize].disable(test_task.task);
        self.world.changed();
    }

    pub(super) fn remove(&mut self, test_task: &TestTask) {
        self.order(test_task.host, &NetworkOrder::Remove { task: test_task.task });
        self.world.meshes[test_task.host.0 as usize].detach(test_task.task);
        self.world.changed();
    }

    /// Cuts the power of a machine. Other hosts keep their records of it.
    pub(super) fn crash(&mut self, host: HostId) {
        let fact = self.fact();
        self.world.outage.insert(host, fact);
        self.world.meshes[host.0 as usize].forget();
        self.traffic.lose_host(self.now, host, fact);
    }

    /// Lets all other hosts detect that a machine is gone.
    pub(super) fn give_up(&mut self, host: HostId) {
        self.world.give_up(host);
    }

    pub(super) fn cut(&mut self, first: HostId, second: HostId) {
        let fact = self.fact();
        self.world.cuts.insert((first.min(second), first.max(second)), fact);
    }

    pub(super) fn heal(&mut self) {
        self.world.cuts.clear();
    }

    pub(super) fn go(&mut self, span: SimDuration) {
        self.now += span;
        self.traffic.run_until(self.now, &mut self.world);
        self.losses
            .extend(self.traffic.take_losses().into_iter().map(|(because, failed, _)| (because, failed)));
    }

    pub(super) fn tally(&self, source: TrafficId) -> &Tally {
        self.traffic.tallies().find(|(id, _)| *id == source).expect("the source exists").1
    }

    pub(super) fn hash(&self) -> u64 {
        let mut digest = Digest::new();
        self.traffic.digest(&mut digest);
        digest.finish()
    }

    fn order(&mut self, host: HostId, order: &NetworkOrder) {
        let fact = self.fact();
        self.traffic.follow(self.now, host, fact, order);
    }
}

fn record(test_task: &TestTask, network: NetworkId) -> EndpointRecord {
    let (net, service) = (network.0 as u8, test_task.service.as_bytes()[0]);
    let port = |protocol| PortConfig {
        name: String::new(),
        protocol,
        target_port: 80,
        published_port: test_task.port,
        publish_mode: PublishMode::Ingress,
    };
    let ports = Arc::from([TransportProtocol::Tcp, TransportProtocol::Udp].map(port));
    let virtual_ip = Ipv4Addr::new(10, 0, net, service);
    EndpointRecord {
        id: EndpointId { network, task: test_task.task },
        host: test_task.host,
        name: format!("{}.{}", test_task.service, test_task.task.0),
        service: Some(ServiceRecord {
            id: ServiceId(u32::from(service)),
            name: test_task.service.clone(),
            virtual_ip: (network == INGRESS || !test_task.round_robin).then_some(virtual_ip),
            ingress_ports: if network == INGRESS { ports } else { Arc::from([]) },
            aliases: Vec::new(),
        }),
        address: Ipv4Addr::new(10, 1, net, test_task.address),
        aliases: Vec::new(),
        disabled: false,
    }
}

impl TestWorld {
    /// Sends the changes of all meshes to the other hosts, which receive them unless they are deaf.
    fn changed(&mut self) {
        for origin in 0..self.meshes.len() {
            for change in self.meshes[origin].take_changes() {
                let (id, current) = match change {
                    RecordChange::Publish(record) => (record.id, Some(record)),
                    RecordChange::Withdraw(id) => (id, None),
                    RecordChange::Join(_) | RecordChange::Leave(_) | RecordChange::LeaveCluster => continue,
                };
                let others = (0..self.meshes.len()).filter(|other| *other != origin);
                self.held.extend(others.map(|other| (other, id, current.clone())));
            }
        }
        self.deliver();
    }

    /// Delivers the records that are in flight, except to deaf hosts.
    pub(super) fn deliver(&mut self) {
        for (host, id, current) in std::mem::take(&mut self.held) {
            if self.deaf.contains(&host) {
                self.held.push((host, id, current));
                continue;
            }
            let previous = match &current {
                Some(record) => self.known[host].insert(id, Arc::clone(record)),
                None => self.known[host].remove(&id),
            };
            if previous.is_some() || current.is_some() {
                self.meshes[host].handle(&RecordEvent { previous, current });
            }
        }
    }

    fn give_up(&mut self, lost: HostId) {
        for (host, known) in self.known.iter_mut().enumerate() {
            let gone: Vec<EndpointId> =
                known.iter().filter(|(_, record)| record.host == lost).map(|(id, _)| *id).collect();
            for id in gone {
                let previous = known.remove(&id);
                self.meshes[host].handle(&RecordEvent { previous, current: None });
            }
        }
    }
}

impl ClusterView for TestWorld {
    fn outage(&self, host: HostId) -> Option<FactId> {
        self.outage.get(&host).copied()
    }

    fn way(&self, from: HostId, to: HostId) -> Result<Link, FactId> {
        let cut = self.cuts.get(&(from.min(to), from.max(to)));
        let latency = if from == to { SimDuration::ZERO } else { SimDuration::from_millis(1) };
        match self.outage(from).or_else(|| self.outage(to)).or(cut.copied()) {
            Some(fault) => Err(fault),
            None => Ok(Link { latency, jitter: SimDuration::ZERO, loss: self.loss }),
        }
    }

    fn hindrance(&self, _: HostId, _: HostId) -> Option<FactId> {
        None
    }

    fn lossy(&self, _: HostId, _: HostId) -> Option<FactId> {
        None
    }

    /// Also checks that the chosen address has an enabled backend on the entry node.
    fn connect_port(
        &mut self,
        entry: HostId,
        protocol: TransportProtocol,
        port: u16,
    ) -> Result<Target, Failure> {
        let mesh = &mut self.meshes[entry.0 as usize];
        // Two tasks can share an address for a while. It gets connections as long as one of them is enabled.
        let ready: Vec<Ipv4Addr> = mesh
            .backends_of_port(protocol, port)
            .into_iter()
            .filter(|backend| !backend.disabled)
            .map(|backend| backend.address)
            .collect();
        let routed = mesh.route_port(protocol, port);
        match routed {
            Ok(target) => assert!(ready.contains(&target.address), "{target:?} is not in {ready:?}"),
            Err(_) => assert!(ready.is_empty(), "{ready:?}"),
        }
        routed.map_err(failure_of)
    }

    fn connect_address(
        &mut self,
        from: HostId,
        network: NetworkId,
        address: Ipv4Addr,
    ) -> Result<Target, Failure> {
        let mesh = &mut self.meshes[from.0 as usize];
        match mesh.route_virtual_ip(network, address) {
            Err(Refusal::NoSuchAddress) => mesh.endpoint_at(network, address).ok_or(Failure::NoAddress),
            routed => routed.map_err(failure_of),
        }
    }

    fn addresses(&self, host: HostId, task: TaskId, name: &str) -> Option<(NetworkId, Vec<Ipv4Addr>)> {
        self.meshes[host.0 as usize].addresses(task, name)
    }

    fn endpoint(&self, host: HostId, network: NetworkId, address: Ipv4Addr) -> Option<Target> {
        self.meshes[host.0 as usize].endpoint_at(network, address)
    }

    fn opens_in_mesh(&self, host: HostId, protocol: TransportProtocol, port: u16) -> bool {
        self.meshes[host.0 as usize].open_ports().any(|open| open == (protocol, port))
    }

    fn knows_backend(&self, host: HostId, task: TaskId) -> bool {
        self.meshes[host.0 as usize].knows_backend(task)
    }

    fn has_enabled_backend(&self, host: HostId, task: TaskId) -> bool {
        self.meshes[host.0 as usize].has_enabled_backend(task)
    }

    fn knows_backend_on(&self, host: HostId, network: NetworkId, task: TaskId) -> bool {
        self.meshes[host.0 as usize].knows_backend_on(network, task)
    }

    fn is_attached(&self, host: HostId, task: TaskId, network: NetworkId) -> bool {
        self.meshes[host.0 as usize].is_attached(task, network)
    }

    fn gossip_outage(&self, from: HostId, to: HostId) -> Option<FactId> {
        self.cuts.get(&(from.min(to), from.max(to))).copied()
    }

    fn outage_since(&self, from: HostId, to: HostId, _: FactId) -> Option<FactId> {
        self.gossip_outage(from, to)
    }

    fn stopped(&self, _: HostId) -> Option<FactId> {
        None
    }

    fn takes_part(&self, _: HostId) -> bool {
        true
    }

    fn target_port(
        &self,
        host: HostId,
        task: TaskId,
        protocol: TransportProtocol,
        published: u16,
    ) -> Option<u16> {
        self.meshes[host.0 as usize].target_port(task, protocol, published)
    }

    fn holder(&self, host: HostId, address: Ipv4Addr) -> Option<TaskId> {
        self.meshes[host.0 as usize].holder(address)
    }

    fn version(&self, host: HostId) -> u64 {
        self.meshes[host.0 as usize].revision()
    }
}
