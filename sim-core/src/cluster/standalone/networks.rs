//! The networks and ports of standalone containers.
//!
//! On an overlay network, a real container gets its address from the leader. Here it gets the highest free one, because the
//! leader gives out the lowest.
use std::net::Ipv4Addr;
use std::sync::Arc;

use super::SimulatedCluster;
use crate::client::{EngineError, NetworkSummary};
use crate::cluster::{LeaderAnswer, View};
use crate::kernel::SortedSet;
use crate::manager::api::find_network_among;
use crate::model::details::{ErrorKind, Precondition};
use crate::model::program::image_defaults::exposed_ports;
use crate::model::spec::hex_id;
use crate::model::standalone::{Connection, HostPort, NetworkRequest};
use crate::model::{
    AttachedNetwork, Availability, EndpointId, EndpointRecord, HostId, Network, NetworkAttachment, Subnet,
    TaskId, TransportProtocol,
};
use crate::node::Engine;
use crate::protocol::{Effects, NetworkOrder, Program};

/// The ports from which an engine chooses.
const EPHEMERAL: std::ops::RangeInclusive<u16> = 32_768..=60_999;
const SET_UP_FAILED: &str = "failed to set up container networking";

pub(super) fn refusal<T>(kind: ErrorKind, message: String) -> Result<T, EngineError> {
    Err(EngineError::new(kind, message))
}

impl SimulatedCluster {
    /// The networks of the swarm that standalone containers use, each with one of them.
    pub(in crate::cluster) fn attached_networks(&self) -> Vec<(Arc<Network>, TaskId)> {
        let containers = self.standalones.containers.values();
        containers
            .flat_map(|container| {
                container
                    .connections
                    .iter()
                    .filter_map(|connection| Some((connection.overlay.clone()?, container.id)))
            })
            .collect()
    }

    /// Asks the leader for a network that standalone containers may join.
    fn attachable_network(&self, host: HostId, reference: &str) -> Result<Arc<Network>, EngineError> {
        let (view, node) = (View::new(self), &self.host(host).node);
        let could_not =
            |kind, reason: &str| refusal(kind, format!("Could not attach to network {reference}: {reason}"));
        let leader = view.leader().filter(|leader| match self.host(host).engine() {
            Engine::Manager => self.reach(host) == LeaderAnswer::Answered,
            Engine::Worker | Engine::StartingManager => {
                node.agent.as_ref().is_some_and(|agent| agent.is_registered())
                    && self.manages_over(host, *leader)
            }
            Engine::Down | Engine::NoSwarm | Engine::Locked => false,
        });
        let Some(store) = view.store().filter(|_| leader.is_some()) else {
            return match node.identity() {
                None => refusal(ErrorKind::NotFound, format!("network {reference} not found")),
                Some(_) => could_not(ErrorKind::TimedOut, "context deadline exceeded"),
            };
        };
        let stored = node.identity().and_then(|identity| store.node(identity.node));
        let is_active = stored.is_none_or(|stored| stored.spec.availability == Availability::Active);
        let networks: Vec<_> = store.networks().filter(|network| network.is_overlay()).collect();
        match find_network_among(&networks, reference, self.seed) {
            // The attachment is a task, which the scheduler gives only to an active node.
            Ok(network) if network.spec.attachable && !is_active => refusal(
                ErrorKind::TimedOut,
                "attaching to network failed, make sure your network options are correct and check manager logs: context deadline exceeded".to_owned(),
            ),
            Ok(network) if network.spec.attachable => Ok(Arc::clone(network)),
            Ok(_) => could_not(
                ErrorKind::Forbidden,
                &format!(
                    "rpc error: code = PermissionDenied desc = network {reference} not manually attachable"
                ),
            ).map_err(|error| error.with_precondition(Precondition::NotAttachable)),
            Err(_) => could_not(
                ErrorKind::NotFound,
                &format!("rpc error: code = NotFound desc = network {reference} not found"),
            ),
        }
    }

    /// True if requests from a host reach the port of a manager, and their answers come back.
    fn manages_over(&self, host: HostId, manager: HostId) -> bool {
        use crate::model::{Heading, SwarmPort};
        !self.net.is_cut(host, manager, Heading::To(SwarmPort::Management))
            && !self.net.is_cut(manager, host, Heading::Back)
    }

    /// Finds the network of a request, and a free address on it.
    fn connection(
        &self,
        host: HostId,
        request: &NetworkRequest,
        effects: &Effects,
    ) -> Result<Connection, EngineError> {
        let (network, overlay) = match self.local_network(host, &request.network) {
            Some(local) => (local, None),
            None => {
                let overlay = self.attachable_network(host, &request.network)?;
                (NetworkSummary::of(&overlay, self.seed), Some(overlay))
            }
        };
        let neighbours = self
            .standalones
            .containers
            .values()
            .filter(|container| overlay.is_some() || container.host == host);
        let neighbours = neighbours
            .flat_map(|container| &container.connections)
            .filter(|connection| connection.request.network == network.name);
        let mut taken: SortedSet<Ipv4Addr> =
            neighbours.filter_map(|connection| Some(connection.address?.0)).collect();
        match overlay.as_deref().zip(View::new(self).store()) {
            Some((overlay, store)) => {
                taken.extend(crate::cluster::joined_networks::given_addresses(overlay, store))
            }
            None => taken.extend(
                self.addresses_of_tasks(host, &network.name, effects).into_iter().map(|(_, address)| address),
            ),
        }
        let in_subnet = |&(subnet, gateway): &(Subnet, Ipv4Addr)| {
            let is_free = |address: &Ipv4Addr| {
                *address != gateway && !subnet.reserves(*address) && !taken.contains(address)
            };
            let mut all = (subnet.address.to_bits()..subnet.last().to_bits()).map(Ipv4Addr::from_bits);
            let address = match request.address {
                Some(fixed) => Some(fixed).filter(|fixed| subnet.contains(*fixed) && is_free(fixed)),
                None if overlay.is_some() => all.rfind(is_free),
                None => all.find(is_free),
            };
            address.map(|address| (address, subnet, gateway))
        };
        let address = network.subnets.iter().find_map(in_subnet);
        if address.is_none() && !network.subnets.is_empty() {
            let name = &network.name;
            return match request.address {
                Some(fixed) if network.subnets.iter().any(|(subnet, _)| subnet.contains(fixed)) => {
                    refusal(ErrorKind::Forbidden, "Address already in use".to_owned())
                }
                Some(fixed) => {
                    refusal(ErrorKind::Invalid, format!("no configured subnet contains IP address {fixed}"))
                }
                None => refusal(
                    ErrorKind::Other,
                    format!("no available IPv4 addresses on this network's address pools: {name}"),
                ),
            };
        }
        Ok(Connection {
            request: NetworkRequest { network: network.name, ..request.clone() },
            overlay,
            address,
        })
    }

    /// Gives a container its addresses and the ports of its host.
    pub(super) fn plug_in(&mut self, id: TaskId, effects: &mut Effects) -> Result<(), EngineError> {
        // One that has been disconnected from all networks returns to its first.
        if self.standalone(id).connections.is_empty() {
            let first = self.standalone(id).spec.networks.first().map_or("bridge", |first| &first.network);
            let request = NetworkRequest { network: first.to_owned(), ..NetworkRequest::default() };
            self.standalone_mut(id).connections.push(Connection { request, overlay: None, address: None });
        }
        let container = Arc::clone(self.standalone(id));
        for (place, old) in container.connections.iter().enumerate() {
            let new = self.connection(container.host, &old.request, effects);
            self.standalone_mut(id).connections[place] =
                new.map_err(|error| error.with_context(SET_UP_FAILED))?;
        }
        self.bind_ports(id, effects)?;
        self.join_networks(id, effects);
        Ok(())
    }

    /// Binds the ports of a container, or frees them. They need an address on a network that is not internal.
    fn bind_ports(&mut self, id: TaskId, effects: &mut Effects) -> Result<(), EngineError> {
        let container = Arc::clone(self.standalone(id));
        let is_internal = |connection: &Connection| match &connection.overlay {
            Some(overlay) => overlay.spec.internal,
            None => self
                .standalones
                .bridges_on(container.host)
                .any(|bridge| bridge.spec.internal && bridge.spec.name == connection.request.network),
        };
        let has_address = self
            .standalone(id)
            .connections
            .iter()
            .any(|connection| connection.address.is_some() && !is_internal(connection));
        if !has_address {
            self.standalone_mut(id).ports.clear();
        }
        for wanted in container.spec.ports.iter().filter(|_| has_address && container.ports.is_empty()) {
            let bound = self.free_port(container.host, wanted, effects).map_err(|reason| {
                let endpoint = hex_id(self.seed, "endpoint", &[u64::from(id.0)]);
                let message = format!(
                    "{SET_UP_FAILED}: driver failed programming external connectivity on endpoint {} ({endpoint}): {reason}",
                    container.name
                );
                EngineError::new(ErrorKind::Other, message)
            })?;
            if wanted.port.published_port == 0 {
                self.standalones.last_ports.insert(container.host, bound.port.published_port);
            }
            self.standalone_mut(id).ports.push(bound);
        }
        Ok(())
    }

    /// A port with its number, or why it cannot be bound.
    fn free_port(&self, host: HostId, wanted: &HostPort, effects: &Effects) -> Result<HostPort, String> {
        let (protocol, address) = (wanted.port.protocol, wanted.address);
        let is_gateway = || {
            self.local_networks(host)
                .iter()
                .flat_map(|network| &network.subnets)
                .any(|(_, gateway)| *gateway == address)
        };
        if !(address.is_unspecified()
            || address.is_loopback()
            || self.host_with(address, effects) == Some(host)
            || is_gateway())
        {
            let (number, protocol) = (wanted.port.published_port, protocol.name());
            return Err(format!(
                "failed to bind host port {address}:{number}/{protocol}: cannot assign requested address"
            ));
        }
        let of_tasks = self.host(host).node.containers(effects).into_iter().flat_map(|listed| listed.ports);
        let overlaps = |other: &&HostPort| {
            other.address == address || other.address.is_unspecified() || address.is_unspecified()
        };
        let of_standalones = self
            .standalones
            .on(host)
            .flat_map(|container| &container.ports)
            .filter(overlaps)
            .map(|host_port| host_port.port.clone());
        let allocated: SortedSet<u16> = of_tasks
            .chain(of_standalones)
            .filter(|port| port.protocol == protocol)
            .map(|port| port.published_port)
            .collect();
        let is_open = |number: u16| {
            self.own_sockets(host).any(|socket| (socket.protocol, socket.port) == (protocol, number))
                || self.shared_ports(host).any(|port| port == (protocol, number))
        };
        let number = match wanted.port.published_port {
            0 => {
                let last = self.standalones.last_ports.get(&host).copied().unwrap_or_default();
                let mut numbers = EPHEMERAL.skip_while(|number| *number <= last).chain(EPHEMERAL);
                numbers.find(|number| !allocated.contains(number) && !is_open(*number))
            }
            number if allocated.contains(&number) => {
                return Err(format!("Bind for {address}:{number} failed: port is already allocated"));
            }
            number if is_open(number) => {
                return Err(format!(
                    "failed to bind host port {address}:{number}/{}: address already in use",
                    protocol.name()
                ));
            }
            number => Some(number),
        };
        let mut bound = wanted.clone();
        bound.port.published_port = number.ok_or("all ports are allocated")?;
        Ok(bound)
    }

    /// The ports of a host that lead to its standalone containers.
    pub(in crate::cluster) fn standalone_ports(&self, host: HostId) -> SortedSet<(TransportProtocol, u16)> {
        let ports = self.standalones.on(host).flat_map(|container| &container.ports);
        ports
            .map(|host_port| (host_port.port.protocol, host_port.port.published_port))
            .chain(self.shared_ports(host))
            .collect()
    }

    /// The ports on which standalone containers are known to listen in the network of their host.
    fn shared_ports(&self, host: HostId) -> impl Iterator<Item = (TransportProtocol, u16)> {
        let specs = self
            .standalones
            .on(host)
            .filter(|container| container.runs() && container.shares_host())
            .map(|container| &container.spec.task.container);
        let usual = specs.filter(|spec| spec.args.is_empty()).flat_map(|spec| exposed_ports(&spec.image));
        usual.map(|port| (TransportProtocol::Tcp, *port))
    }

    /// Lets the host join the overlay networks of a container.
    pub(super) fn join_networks(&mut self, id: TaskId, effects: &mut Effects) {
        let container = Arc::clone(self.standalone(id));
        let overlays = container.connections.iter().filter_map(|connection| connection.overlay.clone());
        let networks: Vec<_> =
            overlays.map(|network| AttachedNetwork::of(&NetworkAttachment::to(network))).collect();
        if !networks.is_empty() {
            self.host_mut(container.host).mesh.mark_standalone(id);
            self.order_network(
                container.host,
                effects.cause(),
                NetworkOrder::Attach { task: id, networks },
                effects,
            );
        }
    }

    /// Makes a container whose process runs known on its overlay networks.
    pub(super) fn announce(&mut self, id: TaskId, effects: &mut Effects) {
        let container = Arc::clone(self.standalone(id));
        let (host, spec) = (container.host, &container.spec.task);
        let record = |connection: &Connection| {
            Some(EndpointRecord {
                id: EndpointId { network: connection.overlay.as_ref()?.id, task: id },
                host,
                name: container.name.clone(),
                service: None,
                address: connection.address?.0,
                aliases: self.names_on(&container, connection),
                disabled: false,
            })
        };
        let records: Vec<EndpointRecord> = container.connections.iter().filter_map(record).collect();
        if records.is_empty() {
            return;
        }
        let service = container.sender(&self.setup.hosts[host].name);
        let program = Program { service, image: spec.container.image.clone(), spec: Arc::clone(spec) };
        let start = NetworkOrder::Start { task: id, program, host_ports: Vec::new() };
        self.order_network(host, effects.cause(), start, effects);
        self.order_network(host, effects.cause(), NetworkOrder::Enable { task: id, records }, effects);
    }

    /// The names of a container on a network, besides its own.
    pub(in crate::cluster) fn names_on(
        &self,
        container: &super::Standalone,
        connection: &Connection,
    ) -> Vec<String> {
        let hostname = Some(container.spec.task.container.hostname.clone()).filter(|name| !name.is_empty());
        let short_id = container.id.container_id(self.seed)[..12].to_owned();
        connection.request.aliases.iter().cloned().chain([short_id]).chain(hostname).collect()
    }

    /// Takes the addresses and ports from a container.
    pub(super) fn unplug(&mut self, id: TaskId, effects: &mut Effects) {
        self.leave_networks(id, true, effects);
        let container = self.standalone_mut(id);
        container.ports.clear();
        container
            .connections
            .iter_mut()
            .for_each(|connection| (connection.overlay, connection.address) = (None, None));
    }

    fn leave_networks(&mut self, id: TaskId, detaches: bool, effects: &mut Effects) {
        let host = self.standalone(id).host;
        if self.standalone(id).connections.iter().any(|connection| connection.overlay.is_some()) {
            self.order_network(host, effects.cause(), NetworkOrder::Remove { task: id }, effects);
            if detaches {
                self.order_network(host, effects.cause(), NetworkOrder::Detach { task: id }, effects);
            }
        }
    }

    /// Changes the networks of a container, and tells the other hosts if it has a process.
    fn reconnect(&mut self, id: TaskId, connections: Vec<Connection>, effects: &mut Effects) {
        let overlays =
            |all: &[Connection]| all.iter().filter(|connection| connection.overlay.is_some()).count();
        let (before, after) = (overlays(&self.standalone(id).connections), overlays(&connections));
        if before != after {
            self.leave_networks(id, after < before, effects);
        }
        self.standalone_mut(id).connections = connections;
        if before != after {
            self.join_networks(id, effects);
            if self.standalone(id).runs() {
                self.announce(id, effects);
            }
        }
    }

    pub(super) fn connect(
        &mut self,
        id: TaskId,
        request: &NetworkRequest,
        effects: &mut Effects,
    ) -> Result<(), EngineError> {
        let container = Arc::clone(self.standalone(id));
        let mut new = self.connection(container.host, request, effects)?;
        let name = &new.request.network;
        let is_alone = |name: &str| ["host", "none"].contains(&name);
        if container.connections.iter().any(|connection| connection.request.network == *name) {
            return refusal(
                ErrorKind::Forbidden,
                format!("endpoint with name {} already exists in network {name}", container.name),
            );
        }
        if container
            .connections
            .iter()
            .any(|connection| is_alone(&connection.request.network) || is_alone(name))
        {
            let message = "container cannot be connected to multiple networks with one of the networks in private (none) mode";
            let of_host = "container sharing network namespace with another container or host cannot be connected to any other network";
            let has_host = name == "host" || container.connections[0].request.network == "host";
            return refusal(ErrorKind::Invalid, if has_host { of_host } else { message }.to_owned());
        }
        if !container.is_alive() {
            (new.overlay, new.address) = (None, None);
        }
        self.reconnect(id, container.connections.iter().cloned().chain([new]).collect(), effects);
        self.bind_ports(id, effects)
    }

    pub(super) fn disconnect(
        &mut self,
        id: TaskId,
        network: &str,
        effects: &mut Effects,
    ) -> Result<(), EngineError> {
        let container = Arc::clone(self.standalone(id));
        let local = self.local_network(container.host, network);
        let is_meant = |connection: &&Connection| {
            connection.request.network == local.as_ref().map_or(network, |local| &local.name)
                || connection
                    .overlay
                    .as_ref()
                    .is_some_and(|overlay| find_network_among(&[overlay], network, self.seed).is_ok())
        };
        let (meant, kept): (Vec<_>, Vec<_>) = container.connections.iter().partition(is_meant);
        if meant.is_empty() {
            let name = local.as_ref().map_or(network, |local| &local.name);
            return refusal(
                ErrorKind::Forbidden,
                format!("container {} is not connected to network {name}", id.container_id(self.seed)),
            );
        }
        self.reconnect(id, kept.into_iter().cloned().collect(), effects);
        self.bind_ports(id, effects)
    }

    /// A host that has left its swarm disconnects its containers from the networks of that.
    pub(in crate::cluster) fn leave_overlays(&mut self, host: HostId, effects: &mut Effects) {
        for id in self.standalone_ids(host) {
            let local =
                self.standalone(id).connections.iter().filter(|connection| connection.overlay.is_none());
            self.reconnect(id, local.cloned().collect(), effects);
            self.bind_ports(id, effects).ok();
        }
    }
}
