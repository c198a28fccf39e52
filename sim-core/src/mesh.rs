//! The networks of one node: published ports, virtual IPs and names (spec networking 6, 7, 9).
//!
//! A mesh knows the node's own containers and what it receives from other nodes by gossip. It never reads a manager's
//! state and shares nothing with other nodes: each node has its own backends, round-robin positions and names. Its
//! changes are collected as [`RecordChange`]s, for gossip to spread.
//!
//! Deliberately not modelled: packets, tunnels and address resolution. A connection reaches its target if the two
//! hosts can exchange messages, which the `net` module decides.
mod address_set;
mod balancer;
mod container;
mod lookup;
mod names;
mod network;
mod resolver;

#[cfg(test)]
mod tests;

pub(crate) use balancer::{KnownBackend, Target};
pub(crate) use resolver::RECORD_TTL;

use std::net::Ipv4Addr;
use std::sync::Arc;

use self::container::Container;
use self::network::{FirewallMark, MeshNetwork};
use crate::kernel::{Shared, SortedMap, SortedSet, StateDigest};
use crate::model::{
    AttachedNetwork, BackendChange, BackendEvent, EndpointRecord, HostId, NetworkId, PortConfig,
    RecordChange, RecordEvent, ServiceId, TaskId, TransportProtocol,
};

/// The firewall mark of the first load balancer on a node.
const FIRST_MARK: FirewallMark = 256;

/// Why a connection is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Refusal {
    /// The port is closed: no service is published on it at this node.
    PortClosed,
    /// There are backends, but none of them accepts new connections.
    NoBackend,
    /// No endpoint on the network has this address.
    NoSuchAddress,
}

/// The networks of one node.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct Mesh {
    networks: SortedMap<NetworkId, MeshNetwork>,
    /// The node's own containers, by task. Those without networks and ports are all alike, and share their memory.
    containers: SortedMap<TaskId, Shared<Container>>,
    /// Ports published in host mode, which lead to a container of this node.
    #[digest(skip = "follows from the containers")]
    host_ports: SortedMap<(TransportProtocol, u16), Target>,
    /// The containers that belong to no service. No manager assigns their networks to the node.
    #[digest(skip = "follows from the containers")]
    standalone: SortedSet<TaskId>,
    next_mark: FirewallMark,
    /// Changes for gossip to spread.
    #[digest(value = changes.len())]
    changes: Vec<RecordChange>,
    /// Changes of the backends that this node knows.
    #[digest(skip = "they never outlast an event")]
    backend_changes: Vec<BackendChange>,
    /// Grows whenever a name or an address may get another meaning.
    #[digest(skip = "it only tells whether a look-up has to be repeated")]
    revision: u64,
}

impl Default for Mesh {
    fn default() -> Self {
        Mesh {
            networks: SortedMap::new(),
            containers: SortedMap::new(),
            host_ports: SortedMap::new(),
            standalone: SortedSet::new(),
            next_mark: FIRST_MARK,
            changes: Vec::new(),
            backend_changes: Vec::new(),
            revision: 0,
        }
    }
}

impl Mesh {
    /// Sets the networks on which the node's load balancers have addresses. Every node has one on the ingress
    /// network, even without tasks (spec networking 3.6). Another network stays while it has active endpoints.
    pub(crate) fn configure(&mut self, networks: &[AttachedNetwork]) {
        let attached = |id: &NetworkId| {
            networks.iter().any(|network| network.network == *id)
                || self.standalone.iter().any(|task| self.is_attached(*task, *id))
                || self.own_records().any(|record| record.id.network == *id && !record.disabled)
                    && !self.networks[id].ingress
        };
        let stale: Vec<NetworkId> = self.networks.keys().filter(|id| !attached(id)).copied().collect();
        stale.into_iter().for_each(|id| self.leave(id));
        networks.iter().filter(|network| network.ingress).for_each(|network| self.join(network));
    }

    /// Says that a container which is about to be attached belongs to no service.
    pub(crate) fn mark_standalone(&mut self, task: TaskId) {
        self.standalone.insert(task);
    }

    /// Prepares a container: the node joins its networks (spec networking 8.1).
    pub(crate) fn attach(&mut self, task: TaskId, mut networks: Vec<AttachedNetwork>) {
        networks.iter().filter(|network| !network.node_local).for_each(|network| self.join(network));
        // Names are resolved in this order.
        networks.sort_by(|left, right| (left.internal, &left.name).cmp(&(right.internal, &right.name)));
        let container = Container { networks, ..Container::default() };
        let container = match self.containers.last_key_value() {
            Some((_, last)) if container.is_unconnected() && last.is_unconnected() => last.clone(),
            Some(_) | None => Shared::new(container),
        };
        self.containers.insert(task, container);
        self.revision += 1;
    }

    /// The process of a container starts. Its host-mode ports are open from now on.
    pub(crate) fn start(&mut self, task: TaskId, host: HostId, host_ports: Vec<PortConfig>) {
        for port in &host_ports {
            let target = Target { task, host, address: Ipv4Addr::UNSPECIFIED };
            self.host_ports.insert((port.protocol, port.published_port), target);
        }
        let container = self.containers.entry(task).or_default();
        if container.host_ports != host_ports {
            container.host_ports = host_ports;
        }
    }

    /// Adds a container to load balancing after it has started, and has become healthy if it has a health check.
    /// Networks that the node has left in the meantime are skipped.
    pub(crate) fn enable(&mut self, task: TaskId, mut records: Vec<EndpointRecord>) {
        records.retain(|record| self.networks.contains_key(&record.id.network));
        let container = self.containers.entry(task).or_default();
        if records.is_empty() && container.records.is_empty() {
            return;
        }
        for (before, after) in container.enable(records) {
            self.apply(before.as_ref(), Some(&after));
            self.changes.push(RecordChange::Publish(after));
        }
    }

    /// Removes a container from load balancing shortly before it is stopped.
    pub(crate) fn disable(&mut self, task: TaskId) {
        let Some(container) = self.containers.get_mut(&task) else { return };
        for (before, after) in container.disable() {
            self.apply(Some(&before), Some(&after));
            self.changes.push(RecordChange::Publish(after));
        }
    }

    /// The process of a container has ended, for whatever reason.
    pub(crate) fn remove(&mut self, task: TaskId) {
        let Some(container) = self.containers.get_mut(&task) else { return };
        for port in std::mem::take(&mut container.host_ports) {
            let key = (port.protocol, port.published_port);
            if self.host_ports.get(&key).is_some_and(|target| target.task == task) {
                self.host_ports.remove(&key);
            }
        }
        for record in std::mem::take(&mut container.records) {
            self.apply(Some(&record), None);
            self.changes.push(RecordChange::Withdraw(record.id));
        }
    }

    /// A container has been removed. The node leaves the networks that no other container needs.
    pub(crate) fn detach(&mut self, task: TaskId) {
        self.remove(task);
        self.standalone.remove(&task);
        self.revision += 1;
        let Some(container) = self.containers.remove(&task) else { return };
        for network in container.networks.iter().filter(|network| !network.ingress) {
            let needed =
                |other: &Container| other.networks.iter().any(|used| used.network == network.network);
            if !self.containers.values().any(|other| needed(other)) {
                self.leave(network.network);
            }
        }
    }

    /// Drops everything that lives in memory: networks, load balancers, names and containers. This happens after a
    /// loss of power, and when a new engine process starts.
    pub(crate) fn forget(&mut self) {
        *self = Mesh { revision: self.revision + 1, ..Mesh::default() };
    }

    /// The node leaves its swarm, or its engine stops. All networks are dropped, and the other nodes are notified.
    pub(crate) fn leave_swarm(&mut self) {
        let networks = std::mem::take(&mut self.networks);
        self.forget();
        let backends =
            networks.iter().flat_map(|(id, network)| network.backends().zip(std::iter::repeat(*id)));
        self.backend_changes = backends.map(|(backend, network)| removed_backend(network, backend)).collect();
        self.changes.push(RecordChange::LeaveCluster);
    }

    /// Applies a change of another node's record, received by gossip.
    pub(crate) fn handle(&mut self, event: &RecordEvent) {
        self.apply(event.previous.as_ref(), event.current.as_ref());
    }

    /// Takes the changes that gossip has not picked up yet, in order.
    pub(crate) fn take_changes(&mut self) -> Vec<RecordChange> {
        std::mem::take(&mut self.changes)
    }

    /// Takes the changes of backends since the last call, in order.
    pub(crate) fn take_backend_changes(&mut self) -> Vec<BackendChange> {
        std::mem::take(&mut self.backend_changes)
    }

    /// Moves the changes of backends since the last call to the end of a list.
    pub(crate) fn move_backend_changes(&mut self, to: &mut Vec<BackendChange>) {
        to.append(&mut self.backend_changes);
    }

    /// Routes a new connection to a published port of this node: to the next backend in the ingress network, or else
    /// to the container of a host-mode port.
    ///
    /// # Errors
    /// If the port is closed or no backend accepts connections.
    pub(crate) fn route_port(&mut self, protocol: TransportProtocol, port: u16) -> Result<Target, Refusal> {
        let ingress = self.networks.values_mut().find(|network| network.ingress);
        match ingress.and_then(|network| network.choose_by_port(protocol, port)) {
            Some(chosen) => chosen.ok_or(Refusal::NoBackend),
            None => self.host_ports.get(&(protocol, port)).copied().ok_or(Refusal::PortClosed),
        }
    }

    /// Routes a new connection from a container of this node to a virtual IP on one of its networks, to the next
    /// backend. Addresses of containers do not pass through load balancers and are not known here.
    ///
    /// # Errors
    /// If there is no such virtual IP or no backend accepts connections.
    pub(crate) fn route_virtual_ip(
        &mut self,
        network: NetworkId,
        address: Ipv4Addr,
    ) -> Result<Target, Refusal> {
        let network = self.networks.get_mut(&network).filter(|network| !network.ingress);
        let chosen = network.and_then(|network| network.choose_by_address(address));
        chosen.ok_or(Refusal::NoSuchAddress)?.ok_or(Refusal::NoBackend)
    }

    /// The container port that a packet reaches when it arrives at the container's address on the ingress network.
    /// `None` if the container does not publish the port, in which case its firewall drops the packet.
    #[must_use]
    pub(crate) fn ingress_target_port(
        &self,
        task: TaskId,
        protocol: TransportProtocol,
        port: u16,
    ) -> Option<u16> {
        let records = &self.containers.get(&task)?.records;
        let ports = records.iter().filter_map(|record| record.service.as_ref());
        let mut ports = ports.flat_map(|service| service.ingress_ports.iter());
        ports
            .find(|known| known.protocol == protocol && known.published_port == port)
            .map(|known| known.target_port)
    }

    /// The container port that a published port leads to, in host mode or through the ingress network.
    #[must_use]
    pub(crate) fn target_port(&self, task: TaskId, protocol: TransportProtocol, port: u16) -> Option<u16> {
        let host_ports = &self.containers.get(&task)?.host_ports;
        let leads = |known: &&PortConfig| known.protocol == protocol && known.published_port == port;
        let target = host_ports.iter().find(leads).map(|known| known.target_port);
        target.or_else(|| self.ingress_target_port(task, protocol, port))
    }

    /// The task of this node whose container currently has an address on a network.
    #[must_use]
    pub(crate) fn container_at(&self, network: NetworkId, address: Ipv4Addr) -> Option<TaskId> {
        let has = |container: &Container| {
            container.records.iter().any(|record| record.id.network == network && record.address == address)
        };
        self.containers.iter().find(|(_, container)| has(container)).map(|(task, _)| *task)
    }

    /// The records of this node's own containers.
    pub(crate) fn own_records(&self) -> impl Iterator<Item = &Arc<EndpointRecord>> {
        self.containers.values().flat_map(|container| &container.records)
    }

    /// The networks that this node has joined.
    pub(crate) fn joined(&self) -> impl Iterator<Item = NetworkId> + '_ {
        self.networks.keys().copied()
    }

    /// The backends that this node knows on a network, grouped by load balancer.
    pub(crate) fn backends(&self, network: NetworkId) -> impl Iterator<Item = KnownBackend> + '_ {
        self.networks.get(&network).into_iter().flat_map(MeshNetwork::backends)
    }

    /// The backends behind a published port on this node, or nothing if the port is closed.
    #[must_use]
    pub(crate) fn backends_of_port(&self, protocol: TransportProtocol, port: u16) -> Vec<KnownBackend> {
        let ingress = self.networks.values().find(|network| network.ingress);
        ingress.map_or_else(Vec::new, |network| network.backends_of_port(protocol, port))
    }

    /// The ingress ports that are open on this node.
    pub(crate) fn open_ports(&self) -> impl Iterator<Item = (TransportProtocol, u16)> + '_ {
        self.networks.values().filter(|network| network.ingress).flat_map(MeshNetwork::open_ports)
    }

    /// All open ports of this node, in ingress and host mode.
    pub(crate) fn all_open_ports(&self) -> impl Iterator<Item = (TransportProtocol, u16)> + '_ {
        self.open_ports().chain(self.host_ports.keys().copied())
    }

    /// True if this node has joined the ingress network.
    pub(crate) fn has_routing_mesh(&self) -> bool {
        self.networks.values().any(|network| network.ingress)
    }

    fn join(&mut self, attached: &AttachedNetwork) {
        let AttachedNetwork { network, name, ingress, .. } = attached;
        if !self.networks.contains_key(network) {
            self.networks.insert(*network, MeshNetwork::new(name.clone(), *ingress));
            self.changes.push(RecordChange::Join(*network));
        }
    }

    fn leave(&mut self, network: NetworkId) {
        if let Some(left) = self.networks.remove(&network) {
            self.backend_changes.extend(left.backends().map(|backend| removed_backend(network, backend)));
            self.changes.push(RecordChange::Leave(network));
            self.revision += 1;
        }
    }

    /// Applies the change of a record, by the decision table of spec networking 6.3.
    fn apply(&mut self, previous: Option<&Arc<EndpointRecord>>, current: Option<&Arc<EndpointRecord>>) {
        let id = previous.or(current).expect("a change has a previous or a current record").id;
        let Some(network) = self.networks.get_mut(&id.network) else { return };
        self.revision += 1;
        let mut tell = |record: &EndpointRecord, event: BackendEvent| {
            let change = |service: ServiceId| BackendChange {
                network: id.network,
                service,
                event,
                task: record.id.task,
            };
            self.backend_changes.extend(record.service.as_ref().map(|service| change(service.id)));
        };
        match (previous, current) {
            (Some(before), Some(after)) if before.is_equivalent(after) => {
                match (before.disabled, after.disabled) {
                    (false, true) => {
                        network.disable(after);
                        tell(after, BackendEvent::Disabled);
                    }
                    (true, false) => {
                        network.enable(after, &mut self.next_mark);
                        tell(after, BackendEvent::Added);
                    }
                    (true, true) | (false, false) => {}
                }
            }
            (before, after) => {
                if let Some(before) = before.filter(|before| network.remove(before)) {
                    tell(before, BackendEvent::Removed);
                }
                if let Some(after) = after.filter(|record| !record.disabled) {
                    network.enable(after, &mut self.next_mark);
                    tell(after, BackendEvent::Added);
                }
            }
        }
    }
}

fn removed_backend(network: NetworkId, backend: KnownBackend) -> BackendChange {
    let KnownBackend { service, task, .. } = backend;
    BackendChange { network, service, event: BackendEvent::Removed, task }
}
