//! What a packet would meet now: for `ping`, `nc` and `nslookup`, and for engines that look for a registry. Asking changes
//! nothing, and takes no time.
use std::net::{IpAddr, Ipv4Addr};

use super::traffic::TrafficView;
use super::{Power, SimulatedCluster};
use crate::client::ContainerDetails;
use crate::kernel::SimDuration;
use crate::mesh::{KnownBackend, Target};
use crate::model::program::image_defaults::exposed_ports;
use crate::model::program::usual::may_listen_on;
use crate::model::{Heading, HostId, ServiceId, SwarmPort, TaskId, TransportProtocol};
use crate::protocol::{ContainerState, Effects};
use crate::traffic::ClusterView;

const SSH: u16 = 22;

/// A protocol and a port; `None` for `ping`.
pub type Port = Option<(TransportProtocol, u16)>;

/// Where a packet is sent.
#[derive(Clone, Copy, Debug)]
pub struct Origin {
    /// The host.
    pub host: HostId,
    /// The container on it, if the host does not send it itself.
    pub container: Option<TaskId>,
}

/// What a packet meets.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the fields explain themselves")]
pub enum Reach {
    /// A host answers, or one of its own programs.
    Host { host: HostId, round_trip: SimDuration },
    /// A container answers.
    Container { host: HostId, task: TaskId, round_trip: SimDuration },
    /// A load balancer on this host takes the connection. These are the results with each backend that it may choose.
    Balancer { entry: HostId, service: ServiceId, backends: Vec<Reach> },
    /// Nothing listens on the port.
    Refused,
    /// Nothing comes back.
    Silent(Silence),
    /// The address is not in the cluster.
    Outside,
}

/// Why nothing comes back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Silence {
    /// This host has no power, or is frozen.
    HostDown(HostId),
    /// A cut or a firewall drops the packets between these hosts.
    Dropped(HostId, HostId),
    /// No container that the sender can reach has the address.
    NoSuchContainer,
    /// The sender is on no network that leads there.
    NoRoute,
}

/// A port on which a host listens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the fields explain themselves")]
pub struct Socket {
    pub protocol: TransportProtocol,
    pub port: u16,
    /// Unspecified for all addresses of the host.
    pub address: Ipv4Addr,
    /// Empty for the kernel.
    pub program: &'static str,
}

impl From<&KnownBackend> for Target {
    fn from(backend: &KnownBackend) -> Self {
        Target { task: backend.task, host: backend.host, address: backend.address }
    }
}

impl SimulatedCluster {
    /// The host that has an address now.
    pub(super) fn host_with(&self, address: Ipv4Addr, effects: &Effects) -> Option<HostId> {
        let mut hosts = self.setup.hosts.iter();
        hosts.find(|(id, host)| effects.addresses.has(*id, host, IpAddr::V4(address))).map(|(id, _)| id)
    }

    /// The ports of a host that lead to no single container.
    pub(super) fn own_sockets(&self, id: HostId) -> impl Iterator<Item = Socket> {
        use TransportProtocol::{Tcp, Udp};
        let host = self.host(id);
        let (runs, is_member) = (host.power == Power::On, host.mesh.has_routing_mesh());
        let gossip = SwarmPort::Gossip.number();
        let fixed = [
            (true, Tcp, SSH, "sshd"),
            (host.node.manager.is_some(), Tcp, SwarmPort::Management.number(), "dockerd"),
            (runs && is_member, Tcp, gossip, "dockerd"),
            (runs && is_member, Udp, gossip, "dockerd"),
        ];
        let published = host.mesh.open_ports().map(move |(protocol, port)| (runs, protocol, port, "dockerd"));
        let open = fixed.into_iter().chain(published).filter(|(is_open, ..)| *is_open);
        open.map(|(_, protocol, port, program)| Socket {
            protocol,
            port,
            address: Ipv4Addr::UNSPECIFIED,
            program,
        })
    }

    /// All ports on which a host listens.
    pub(super) fn sockets(&self, id: HostId, effects: &Effects) -> Vec<Socket> {
        let mut sockets: Vec<Socket> = self.own_sockets(id).collect();
        if self.host(id).mesh.has_routing_mesh() {
            let (protocol, port) = (TransportProtocol::Udp, self.data_port(id, effects));
            sockets.push(Socket { protocol, port, address: Ipv4Addr::UNSPECIFIED, program: "" });
        }
        for container in self.running(id, effects) {
            let shares_host = container.endpoints.iter().any(|endpoint| endpoint.network == "host");
            for &port in exposed_ports(&container.container.image).iter().filter(|_| shares_host) {
                let (protocol, address) = (TransportProtocol::Tcp, Ipv4Addr::UNSPECIFIED);
                sockets.push(Socket { protocol, port, address, program: "container" });
            }
            for bound in container.ports {
                let (protocol, port) = (bound.port.protocol, bound.port.published_port);
                sockets.push(Socket { protocol, port, address: bound.address, program: "docker-proxy" });
            }
        }
        sockets
    }

    fn data_port(&self, host: HostId, effects: &Effects) -> u16 {
        let swarm = self.host(host).node.identity().map(|identity| identity.cluster);
        effects.infrastructure.networking(swarm).moved_port().unwrap_or(SwarmPort::Data.number())
    }

    /// The containers of a host whose process runs.
    fn running(&self, host: HostId, effects: &Effects) -> impl Iterator<Item = ContainerDetails> {
        let listed = self
            .all_containers(host, effects)
            .into_iter()
            .filter(|container| container.state == ContainerState::Running);
        listed.map(|container| self.details(host, &container, effects)).collect::<Vec<_>>().into_iter()
    }

    fn running_one(&self, host: HostId, id: TaskId, effects: &Effects) -> Option<ContainerDetails> {
        let mut listed = self.all_containers(host, effects).into_iter();
        let found =
            listed.find(|container| container.task.id == id && container.state == ContainerState::Running)?;
        Some(self.details(host, &found, effects))
    }

    /// The addresses that the name server in a container gives for a name. Empty if it does not know the name.
    pub(super) fn resolve_in(&self, host: HostId, id: TaskId, name: &str) -> Vec<Ipv4Addr> {
        let standalone = self.standalones.containers.get(&id);
        let name = name.trim_end_matches('.');
        let on_bridge = standalone
            .iter()
            .flat_map(|standalone| &standalone.connections)
            .filter(|connection| connection.overlay.is_none())
            .map(|connection| {
                let (network, links) = (&connection.request.network, &connection.request.links);
                let linked = links
                    .iter()
                    .find(|(_, alias)| alias == name)
                    .map(|(linked, _)| linked.trim_start_matches('/'));
                // The default bridge has no names but those of links.
                let Some(name) = linked.or((network != "bridge").then_some(name)) else { return Vec::new() };
                let name = name.strip_suffix(&format!(".{network}")).unwrap_or(name);
                let bearers = self.standalones.on(host).filter(|other| other.runs()).filter_map(|other| {
                    let shared =
                        other.connections.iter().find(|connection| connection.request.network == *network)?;
                    let mut names = self.names_on(other, shared).into_iter().chain([other.name.clone()]);
                    names.any(|known| known.eq_ignore_ascii_case(name)).then_some(shared.address?.0)
                });
                bearers.collect()
            });
        let on_overlay = self.host(host).mesh.addresses(id, name).map(|(_, addresses)| addresses);
        on_bridge.chain(on_overlay).find(|addresses| !addresses.is_empty()).unwrap_or_default()
    }

    /// What a packet to an address meets.
    pub(super) fn probe(&self, from: Origin, address: Ipv4Addr, port: Port, effects: &Effects) -> Reach {
        let sender = from.container.and_then(|id| self.running_one(from.host, id, effects));
        let sender =
            sender.filter(|container| container.endpoints.iter().all(|endpoint| endpoint.network != "host"));
        if address.is_loopback() || address.is_unspecified() {
            return match sender {
                Some(sender) => self.answer_of(from.host, &sender, port, SimDuration::ZERO, effects),
                None => self.probe_host(from.host, None, port, effects),
            };
        }
        let is_inside = |endpoint: &&crate::client::ContainerEndpoint| {
            endpoint.address.is_some_and(|(_, subnet, _)| subnet.contains(address))
        };
        let shared = sender.iter().flat_map(|sender| &sender.endpoints).find(is_inside);
        let overlay = shared.and_then(|shared| {
            let mut attached = sender.iter().flat_map(|sender| &sender.container.task.networks);
            attached.find(|attachment| {
                attachment.network.is_overlay() && attachment.network.name() == shared.network
            })
        });
        if let Some(attachment) = overlay {
            // Each host has the gateway's address on its own bridge of the network.
            if attachment.network.allocated.iter().flatten().any(|pool| pool.gateway == address) {
                let answer = Reach::Host { host: from.host, round_trip: SimDuration::ZERO };
                return if port.is_none() { answer } else { Reach::Refused };
            }
            return self.probe_overlay(from.host, attachment.network.id, address, port, effects);
        }
        if sender
            .as_ref()
            .is_some_and(|sender| sender.endpoints.iter().all(|endpoint| endpoint.address.is_none()))
        {
            return Reach::Silent(Silence::NoRoute);
        }
        let local = self.local_networks(from.host);
        let mut pools =
            local.iter().flat_map(|network| network.subnets.iter().map(move |pool| (network, pool)));
        match (pools.find(|(_, (subnet, _))| subnet.contains(address)), self.host_with(address, effects)) {
            (_, Some(host)) => self.probe_host(from.host, Some(host), port, effects),
            (Some((_, (_, gateway))), _) if *gateway == address => {
                self.probe_host(from.host, Some(from.host), port, effects)
            }
            // Bridges are isolated from each other, and open to their host.
            (Some(_), _) if sender.is_some() && shared.is_none() => Reach::Silent(Silence::NoRoute),
            (Some((network, _)), _) if sender.is_some() && self.keeps_apart(from.host, &network.name) => {
                Reach::Silent(Silence::NoRoute)
            }
            (Some(_), _) => {
                let has = |container: &ContainerDetails| {
                    container
                        .endpoints
                        .iter()
                        .any(|endpoint| endpoint.address.is_some_and(|assigned| assigned.0 == address))
                };
                match self.running(from.host, effects).find(has) {
                    Some(target) => self.answer_of(from.host, &target, port, SimDuration::ZERO, effects),
                    None => Reach::Silent(Silence::NoSuchContainer),
                }
            }
            (None, None) => {
                let mut networks =
                    super::View::new(self).store().into_iter().flat_map(|store| store.networks());
                let is_overlay =
                    networks.any(|network| network.subnets().any(|subnet| subnet.contains(address)));
                if is_overlay { Reach::Silent(Silence::NoRoute) } else { Reach::Outside }
            }
        }
    }

    /// True for a bridge on which containers may not talk to each other.
    fn keeps_apart(&self, host: HostId, network: &str) -> bool {
        let mut bridges = self.standalones.bridges_on(host).filter(|bridge| bridge.spec.name == network);
        bridges.any(|bridge| {
            bridge
                .spec
                .options
                .get("com.docker.network.bridge.enable_icc")
                .is_some_and(|value| value == "false")
        })
    }

    /// What a packet meets that goes to a host, or without one to the loopback address.
    pub(super) fn probe_host(
        &self,
        from: HostId,
        to: Option<HostId>,
        port: Port,
        effects: &Effects,
    ) -> Reach {
        let (is_local, to) = (to.is_none(), to.unwrap_or(from));
        let target = self.host(to);
        if target.power == Power::Off || target.frozen.is_some() {
            return Reach::Silent(Silence::HostDown(to));
        }
        let is_data = port == Some((TransportProtocol::Udp, self.data_port(to, effects)));
        let heading = match port {
            Some((TransportProtocol::Tcp, 2_377)) => Heading::To(SwarmPort::Management),
            Some((_, 7_946)) => Heading::To(SwarmPort::Gossip),
            Some((TransportProtocol::Udp, 4_789)) => Heading::To(SwarmPort::Data),
            Some(_) | None => Heading::Back,
        };
        let there = self.net.connection_delay(from, to, heading);
        let Some((there, back)) = there.zip(self.net.connection_delay(to, from, Heading::Back)) else {
            return Reach::Silent(Silence::Dropped(from, to));
        };
        let mut hosts = self.hosts.clone();
        let view = TrafficView::of(self, &mut hosts, effects);
        let loses_datagrams =
            port == Some((TransportProtocol::Udp, 7_946)) && self.net.is_cut(from, to, heading);
        if loses_datagrams || is_data && view.way(from, to).is_err() {
            return Reach::Silent(Silence::Dropped(from, to));
        }
        let round_trip = there + back;
        let Some((protocol, number)) = port else { return Reach::Host { host: to, round_trip } };
        let backends = target.mesh.backends_of_port(protocol, number);
        if let Some(service) = backends.first().map(|first| first.service) {
            let reach = |backend: &KnownBackend| {
                let inside = self.host(backend.host).mesh.ingress_target_port(backend.task, protocol, number);
                self.probe_endpoint(to, backend.into(), Some((protocol, inside.unwrap_or(number))), effects)
            };
            let backends = backends.iter().filter(|backend| !backend.disabled).map(reach).collect();
            return Reach::Balancer { entry: to, service, backends };
        }
        for container in self.running(to, effects) {
            let mut bound =
                container.ports.iter().filter(|host_port| is_local || !host_port.address.is_loopback());
            let inside = bound.find(|host_port| {
                (host_port.port.protocol, host_port.port.published_port) == (protocol, number)
            });
            let usual = || exposed_ports(&container.container.image).contains(&number);
            let shares_host =
                container.endpoints.iter().any(|endpoint| endpoint.network == "host") && usual();
            if let Some(inside) =
                inside.map(|host_port| host_port.port.target_port).or(shares_host.then_some(number))
            {
                let reach = self.answer_of(to, &container, Some((protocol, inside)), round_trip, effects);
                // At the loopback address, docker-proxy accepts a connection before it tries the container.
                let is_proxied = is_local && !shares_host && protocol == TransportProtocol::Tcp;
                return if reach == Reach::Refused && is_proxied {
                    Reach::Host { host: to, round_trip }
                } else {
                    reach
                };
            }
        }
        let mut sockets =
            self.sockets(to, effects).into_iter().filter(|socket| socket.program != "docker-proxy");
        match sockets.any(|socket| (socket.protocol, socket.port) == (protocol, number)) {
            true => Reach::Host { host: to, round_trip },
            false => Reach::Refused,
        }
    }

    fn probe_overlay(
        &self,
        from: HostId,
        network: crate::model::NetworkId,
        address: Ipv4Addr,
        port: Port,
        effects: &Effects,
    ) -> Reach {
        let mesh = &self.host(from).mesh;
        if let Some(service) = mesh.service_at(network, address) {
            // The load balancer of the sender's own host answers a ping.
            return match port {
                None => Reach::Host { host: from, round_trip: SimDuration::ZERO },
                Some(_) => {
                    let backends = mesh
                        .backends(network)
                        .filter(|backend| backend.service == service && !backend.disabled);
                    let backends = backends
                        .map(|backend| self.probe_endpoint(from, (&backend).into(), port, effects))
                        .collect();
                    Reach::Balancer { entry: from, service, backends }
                }
            };
        }
        if let Some(owner) =
            self.setup.hosts.ids().find(|id| self.balancer_address(*id, network) == Some(address))
        {
            let tunnel = Some((TransportProtocol::Udp, self.data_port(owner, effects)));
            let reach = self.probe_host(from, Some(owner), tunnel, effects);
            return if port.is_some() && matches!(reach, Reach::Host { .. }) {
                Reach::Refused
            } else {
                reach
            };
        }
        let target = mesh.endpoint_at(network, address);
        target.map_or(Reach::Silent(Silence::NoSuchContainer), |target| {
            self.probe_endpoint(from, target, port, effects)
        })
    }

    /// What a packet meets that a host sends through a tunnel, to where it believes an address to be.
    fn probe_endpoint(&self, from: HostId, target: Target, port: Port, effects: &Effects) -> Reach {
        let mut hosts = self.hosts.clone();
        let view = TrafficView::of(self, &mut hosts, effects);
        if view.outage(target.host).is_some() {
            return Reach::Silent(Silence::HostDown(target.host));
        }
        let links = view.link_to(from, target).and_then(|there| Ok((there, view.link_back(target, from)?)));
        let Some((there, back)) = links.ok().filter(|(there, back)| !there.is_closed() && !back.is_closed())
        else {
            return Reach::Silent(Silence::Dropped(from, target.host));
        };
        match [target.task]
            .into_iter()
            .chain(view.holder(target.host, target.address))
            .find_map(|id| self.running_one(target.host, id, effects))
        {
            Some(holder) => self.answer_of(target.host, &holder, port, there.latency + back.latency, effects),
            None => Reach::Silent(Silence::NoSuchContainer),
        }
    }

    /// What a packet meets that has arrived at a container.
    fn answer_of(
        &self,
        host: HostId,
        details: &ContainerDetails,
        port: Port,
        round_trip: SimDuration,
        effects: &Effects,
    ) -> Reach {
        let (container, task) = (&details.container, details.container.task.id);
        let spec = &container.task.spec.container;
        let server = &self.setup.images.profile(&spec.image, host).server;
        let since = container.started_at.unwrap_or_default() + server.listens_after;
        let has_begun = effects.now() >= self.traffic.listens_from(task).unwrap_or(since);
        let standalone = details.standalone.as_ref().map(|standalone| &*standalone.spec);
        let always_serves = self.setup.images.profile(&spec.image, host).serves_with_any_command;
        let listens = |number: u16| always_serves || may_listen_on(number, spec, standalone, server);
        match port.is_none_or(|port| has_begun && server.has_port(port) && listens(port.1)) {
            true => Reach::Container { host, task, round_trip },
            false => Reach::Refused,
        }
    }
}
