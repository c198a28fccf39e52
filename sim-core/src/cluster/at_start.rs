//! Builds the cluster at time zero (decisions: the world at t = 0).
//!
//! The cluster is constructed, not simulated, because forming ten thousand nodes would cost more than most runs.
//! Everything that would have drifted by then is random: the phases of ticks, counters, heartbeats and batches, and
//! the manager that each worker is connected to.
mod existing;

use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;

use super::SimulatedCluster;
use super::host::{Host, Power};
use super::host_table::HostTable;
use crate::kernel::{Ppm, Shared, SimDuration, SimTime, SortedMap, SortedSet, Streams};
use crate::manager::Manager;
use crate::manager::bootstrap::{PREDEFINED_NETWORKS, ingress_network, predefined_network};
use crate::manager::dispatcher::{HeartbeatAtStart, SessionAtStart};
use crate::model::initial_state::{InitialIngress, TaskFlag};
use crate::model::setup::{HostSetup, InitialService, Start, SwarmPart};
use crate::model::{
    self, AllocatedSubnet, FactId, HostId, IdMap, Network, NetworkAttachment, NetworkId, Node, NodeId,
    NodeRole, NodeSpec, NodeState, NodeStatus, ObjectId, Service, Setup, Subnet, Task, TaskState,
};
use crate::net::{Link, Net, Topology};
use crate::node::{DockerClients, Identity, SwarmNode};
use crate::protocol::{Component, Effects, Generations, ManagerSnapshot, Member, ReplyTo, Validity};
use crate::raft::{Disk, EntryId, RaftId, Snapshot, Term};
use crate::store::{Store, Transaction};
use crate::traffic::TrafficEngine;
use crate::worker::{Agent, AgentAtStart, describe};

/// The index of the snapshot that every manager has applied at the start.
const INDEX_AT_START: u64 = 100;
/// The term of the first leader.
const TERM_AT_START: Term = Term(2);
/// Ticks of an election timeout, and between two quorum checks (spec control-plane 1.1).
const ELECTION_TICKS: u64 = 10;
/// The VXLAN id of the first network (spec networking 1).
const VXLAN_FIRST: u32 = 4096;

impl SimulatedCluster {
    /// Builds the cluster at time zero.
    pub(crate) fn new(setup: Arc<Setup>, seed: u64, effects: &mut Effects) -> Self {
        let mut streams = Streams::new(seed);
        let mut net_streams = IdMap::new();
        for (id, host) in setup.hosts.iter() {
            net_streams.insert(id, streams.of_host("net", &host.name));
        }
        let net = Net::new(topology(&setup), net_streams);
        let mut cluster = SimulatedCluster {
            dialled: SortedMap::new(),
            late_answers: SortedMap::new(),
            stalls: Default::default(),
            departing: Vec::new(),
            hosts: HostTable::new(setup.hosts.ids().map(|id| idle_host(&setup, id, &mut streams))),
            running_managers: SortedSet::new(),
            net,
            seed,
            messages: 0,
            fault_facts: SortedMap::new(),
            skipped: Default::default(),
            faults: Shared::default(),
            slow_disks: SortedMap::new(),
            shutting_down: SortedSet::new(),
            last_store: None,
            half_open_connections: SortedSet::new(),
            outbox: Vec::new(),
            record_changes: Vec::new(),
            awaited: SortedSet::new(),
            added_commands: SortedMap::new(),
            command_details: Default::default(),
            open_from: SimTime::ZERO,
            quiet: super::quiet::Quiet::default(),
            fast_forward: None,
            skipped_events: 0,
            omits_proxies: false,
            listing: None,
            gossip_bridge: super::gossip::GossipBridge::default(),
            traffic: TrafficEngine::new(&setup, &mut streams),
            programs: super::programs::Programs::of(&setup),
            standalones: Default::default(),
            second_awaited: false,
            service_events: Default::default(),
            setup,
        };
        match cluster.setup.start {
            Start::Empty => {}
            Start::Settled => cluster.set_up(effects, true),
            Start::Off => cluster.set_up(effects, false),
        }
        cluster.route_all(effects);
        cluster
    }

    fn set_up(&mut self, effects: &mut Effects, powered: bool) {
        let setup = Arc::clone(&self.setup);
        let members: Vec<HostId> =
            setup.hosts.iter().filter(|(_, host)| host.part != SwarmPart::None).map(|(id, _)| id).collect();
        let log_id = effects.ids.mint_log_id();
        let store = store_at_start(&setup, &members, powered, self.seed, effects);
        effects.history.skip_facts_through(log_id, INDEX_AT_START);
        store.nodes().for_each(|node| effects.history.node_at_start(node.host, node.id));
        let managers: Vec<(RaftId, Member)> = store
            .nodes()
            .filter(|node| node.role == NodeRole::Manager)
            .map(|node| (effects.ids.mint_raft_id(), Member { node: node.id, host: node.host }))
            .collect();
        let snapshot = Snapshot {
            last: EntryId { term: TERM_AT_START, index: INDEX_AT_START },
            voters: managers.iter().map(|(id, _)| *id).collect(),
            data: ManagerSnapshot {
                store: Arc::new(store.clone()),
                members: managers.iter().copied().collect(),
                removed: SortedSet::new(),
            },
        };
        let leads = |member: &Member| {
            setup
                .initial
                .leader
                .map_or(!setup.initial_state.down.contains(&member.host), |leader| leader == member.host)
        };
        let leader = managers.iter().find(|(_, member)| leads(member)).expect("one of the managers leads").0;
        for (id, member) in &managers {
            let raft = Disk::from_snapshot(snapshot.clone(), Some(leader));
            self.host_mut(member.host).node.write_disk(member.node, *id, log_id, raft);
        }
        let manager_hosts: Arc<[HostId]> = managers.iter().map(|(_, member)| member.host).collect();
        // The first manager has created the swarm, and so advertises the address that it had then.
        if let Some((_, Member { host, .. })) = managers.first() {
            self.host_mut(*host).node.has_founded_at(setup.hosts[*host].address);
        }
        let cluster = store.cluster().expect("the store has a cluster object").id;
        for node in store.nodes() {
            let host = self.hosts.get_mut(node.host).expect("nodes have hosts");
            let validity = Validity::of(SimTime::ZERO, setup.settings.cluster.certificate_validity);
            let description = node.description.clone().expect("nodes at the start are described");
            host.node.settle(
                Identity { cluster, node: node.id, role: node.role, validity },
                description,
                &manager_hosts,
            );
            host.power = if node.status.state == NodeState::Ready { Power::On } else { Power::Off };
        }
        if powered {
            self.open_sessions(&store, leader, &manager_hosts, effects);
        }
    }

    /// Starts all managers and agents, and opens the sessions between them.
    fn open_sessions(
        &mut self,
        store: &Store,
        leader: RaftId,
        managers: &Arc<[HostId]>,
        effects: &mut Effects,
    ) {
        let leader_host = managers[leader.0 as usize - 1];
        let setup = Arc::clone(&self.setup);
        let is_up = |host: &HostId| !setup.initial_state.down.contains(host);
        for id in managers.iter().filter(|host| is_up(host)) {
            let host = self.hosts.get_mut(*id).expect("managers have hosts");
            effects.enter(*id, host.node.generations, FactId::START);
            let disk = host.node.manager_disk.take().expect("managers have disks");
            host.node.manager = Some(Box::new(Manager::at_start(*disk, leader, ELECTION_TICKS, effects)));
            self.follow_manager(*id);
        }
        effects.enter(leader_host, Generations::default(), FactId::START);
        self.manager_at_start(leader_host).lead_at_start(effects);
        for node in store.nodes().filter(|node| is_up(&node.host)) {
            self.open_session(node, leader_host, effects);
            self.host_mut(node.host).node.ready_at_start(effects);
        }
        for task in store.tasks() {
            let Some(node) = task.node.and_then(|id| store.node(id)) else { continue };
            let is_last_writer = effects.task_flags.contains(&(task.id, TaskFlag::LastWriter));
            let is_writer =
                is_last_writer || effects.task_flags.contains(&(task.id, TaskFlag::EarlierWriter));
            if !is_writer && !(TaskState::Assigned..=TaskState::Running).contains(&task.status.state) {
                continue;
            }
            effects.enter(node.host, Generations::default(), FactId::START);
            let agent = self.agent_at_start(node.host);
            let is_stuck = effects.task_flags.contains(&(task.id, TaskFlag::Stuck));
            if task.status.state == TaskState::Running && !task.is_active() && !is_stuck && is_up(&node.host)
            {
                // An agent acts on changes of a task, so it learns of the desired state as one.
                let before = Task { desired_state: TaskState::Running, ..Task::clone(task) };
                agent.executor.set_up(Arc::new(before), effects);
                agent.assign_at_start(task, effects);
            } else if task.status.state == TaskState::Running {
                agent.executor.set_up(Arc::clone(task), effects);
            } else if is_writer {
                agent.executor.set_up_data(task, is_last_writer, effects);
            } else if !is_stuck {
                agent.assign_at_start(task, effects);
            }
        }
    }

    /// Opens the session of one agent, possibly through a manager that forwards to the leader.
    fn open_session(&mut self, node: &Node, leader: HostId, effects: &mut Effects) {
        let session = effects.ids.mint_session();
        let streams = [effects.ids.mint_call(Component::Agent), effects.ids.mint_call(Component::Agent)];
        let given = self.setup.initial.sessions.get(&node.host).copied();
        let via = given.unwrap_or_else(|| self.agent_at_start(node.host).choose_manager());
        let via = if self.setup.initial_state.down.contains(&via) { leader } else { via };
        let mut replies = streams.map(|call| ReplyTo { host: node.host, call });
        if via != leader {
            let passing = self.manager_at_start(via);
            replies = replies
                .map(|reply| ReplyTo { host: via, call: passing.stream_at_start(reply, leader, effects) });
        }
        effects.enter(leader, Generations::default(), FactId::START);
        let given = self.setup.initial.heartbeats.get(&node.host);
        let at_start = SessionAtStart {
            node: node.id,
            session,
            heartbeat: given.map(|given| HeartbeatAtStart { period: given.period, age: given.age }),
            session_reply: replies[0],
            assignments_reply: replies[1],
        };
        let next_heartbeat = self.manager_at_start(leader).set_up_session(at_start, effects);
        effects.enter(node.host, Generations::default(), FactId::START);
        let [session_call, assignments_call] = streams;
        let at_start = AgentAtStart { session, manager: via, session_call, assignments_call, next_heartbeat };
        let agent = self.agent_at_start(node.host);
        agent.set_up(at_start, effects);
        agent.executor.configure(&node.attachments, effects);
    }

    fn agent_at_start(&mut self, host: HostId) -> &mut Agent {
        self.host_mut(host).node.agent.as_mut().expect("nodes have agents")
    }

    fn manager_at_start(&mut self, host: HostId) -> &mut Manager {
        self.host_mut(host).node.manager.as_mut().expect("sessions go through managers")
    }
}

fn idle_host(setup: &Arc<Setup>, id: HostId, streams: &mut Streams) -> Host {
    Host {
        power: Power::On,
        frozen: None,
        node: SwarmNode::new(id, setup, streams),
        mesh: Shared::default(),
        clients: Shared::new(DockerClients::new(streams.seed(), &setup.settings)),
        listed_as_manager: false,
    }
}

fn topology(setup: &Setup) -> Topology {
    let constant = |latency| Link { latency, jitter: SimDuration::ZERO, loss: Ppm(0) };
    let mut topology = Topology::new(constant(setup.settings.latency_between_zones));
    for _ in setup.zones.ids() {
        let zone = topology.add_zone();
        topology.connect(zone, zone, constant(setup.settings.latency_same_zone));
    }
    for host in setup.hosts.values() {
        topology.add_host(host.zone);
    }
    for link in &setup.links {
        let (one, other) = link.between;
        topology.connect(one, other, Link { latency: link.latency, jitter: link.jitter, loss: link.loss });
    }
    topology
}

/// The store of a swarm with its initial services.
fn store_at_start(setup: &Setup, members: &[HostId], ready: bool, seed: u64, effects: &mut Effects) -> Store {
    let mut store = Store::default();
    let cluster = effects.ids.mint_cluster();
    let networking = &setup.networking;
    effects.found_swarm(cluster, setup.managers().next().unwrap_or(HostId(0)), networking);
    let (now, cause) = (SimTime::ZERO, effects.cause());
    let mut transaction =
        Transaction::new(&mut store, &mut effects.ids.objects, now, INDEX_AT_START - 1, cause);
    transaction
        .create_cluster(model::Cluster::new(cluster, Arc::new(setup.settings.cluster.clone())))
        .expect("the store is empty");
    // Any other ingress network is added and allocated with the existing objects.
    let ingress = (setup.initial_state.ingress == InitialIngress::Standard).then(|| {
        let ingress =
            allocated_ingress(transaction.mint_network(), networking.ingress_at_start(members.len()));
        transaction.create_network(ingress.clone()).expect("the store is empty");
        Arc::new(ingress)
    });
    for name in PREDEFINED_NETWORKS {
        let network = predefined_network(transaction.mint_network(), name);
        transaction.create_network(network).expect("the names differ");
    }
    for host in members {
        let id = transaction.mint_node();
        let mut node =
            node_at_start(id, *host, &setup.hosts[*host], ready && !setup.initial_state.down.contains(host));
        node.attachments = ingress.iter().map(|ingress| ingress_attachment(ingress, id)).collect();
        transaction.create_node(node).expect("the id is new");
    }
    for service in &setup.initial.services {
        service_at_start(service, members, &mut transaction);
    }
    let changes = transaction.into_changes();
    store.apply(&changes);
    existing::add(setup, members, seed, &mut store, effects);
    store
}

/// The ingress network, which has the first subnet of the pool (spec networking 2, 3.2).
fn allocated_ingress(id: NetworkId, subnet: Subnet) -> Network {
    let gateway = Ipv4Addr::from_bits(subnet.address.to_bits() + 1);
    let allocated = AllocatedSubnet { subnet, gateway, vxlan: VXLAN_FIRST };
    Network { allocated: Some(vec![allocated]), ..ingress_network(id) }
}

/// Nodes get the addresses after the gateway, in the order of their ids (spec networking 4.2).
fn ingress_attachment(ingress: &Arc<Network>, node: NodeId) -> NetworkAttachment {
    let subnet = ingress.subnets().next().expect("the ingress network has a subnet");
    let address = Ipv4Addr::from_bits(subnet.address.to_bits() + 2 + node.0);
    NetworkAttachment { addresses: vec![address], ..NetworkAttachment::to(Arc::clone(ingress)) }
}

fn node_at_start(id: NodeId, host: HostId, setup: &HostSetup, ready: bool) -> Node {
    let role = if setup.part == SwarmPart::Manager { NodeRole::Manager } else { NodeRole::Worker };
    let mut spec = NodeSpec { desired_role: role, availability: setup.availability, ..NodeSpec::default() };
    spec.annotations.labels.clone_from(&setup.labels);
    let state = if ready { NodeState::Ready } else { NodeState::Down };
    Node {
        spec: Arc::new(spec),
        description: Some(Arc::new(describe(setup))),
        status: NodeStatus { state, message: "".into(), address: Some(IpAddr::V4(setup.address)) },
        ..Node::new(id, host, role)
    }
}

/// Creates a service whose tasks are already running. Nodes are numbered in the order of `members`.
fn service_at_start(given: &InitialService, members: &[HostId], transaction: &mut Transaction<'_>) {
    let id = transaction.mint_service();
    let spec = Arc::new(given.spec.clone());
    let service = Service { spec_version: Some(0), ..Service::new(id, Arc::clone(&spec)) };
    transaction.create_service(service).expect("initial services have different names");
    for (slot, host) in &given.tasks {
        let node = members.iter().position(|member| member == host).expect("tasks run on members");
        let now = transaction.now();
        let mut task = Task::new(transaction.mint_task(), Arc::clone(&spec.task), now);
        task.service = Some(id);
        task.slot = *slot;
        task.node = Some(NodeId::from_index(node));
        task.spec_version = Some(0);
        task.service_annotations = Arc::new(spec.annotations.clone());
        task.status.state = TaskState::Running;
        task.status.message = "started".into();
        transaction.create_task(task).expect("the id is new");
    }
}
