//! What keeps packets of overlay networks from their containers, besides the faults of links (spec hosts-and-networks 3, 4).
use std::net::Ipv4Addr;

use super::traffic::TrafficView;
use crate::mesh::Target;
use crate::model::{FactId, Heading, HostId, Network, Packets, Place, SwarmPort};
use crate::net::Link;

impl TrafficView<'_> {
    /// The link between two hosts for packets to or from a container's address, or the fault that closes it.
    pub(super) fn overlay_link(&self, from: HostId, to: HostId, address: Ipv4Addr) -> Result<Link, FactId> {
        let link = self.net.data_link_by(from, to, self.heading(to))?;
        if from == to {
            return Ok(link);
        }
        let drops = |packets| match packets {
            Packets::DataPathPort(port) => self.moved_port(to) == Some(port),
            Packets::Esp => self.network_with(to, address).is_some_and(Network::is_encrypted),
        };
        self.effects.infrastructure.block(self.places(from), self.places(to), &drops).map_or(Ok(link), Err)
    }

    /// What the firewalls of links take packets for a host for. None of their ports matters if the swarm uses another one.
    pub(super) fn heading(&self, to: HostId) -> Heading {
        if self.moved_port(to).is_some() { Heading::Back } else { Heading::To(SwarmPort::Data) }
    }

    /// True if the answers to a client outside the swarm go into an overlay network, because its subnet has the client's
    /// address. In ingress mode they leave through the node's load balancer, in host mode through the container.
    pub(super) fn leads_into_overlay(&self, entry: HostId, target: Target, client: Ipv4Addr) -> bool {
        self.network_with(entry, client).is_some_and(|network| match target.address.is_unspecified() {
            true => self.host(entry).mesh.is_attached(target.task, network.id),
            false => network.spec.ingress,
        })
    }

    fn moved_port(&self, host: HostId) -> Option<u16> {
        let swarm = self.host(host).node.identity().map(|identity| identity.cluster);
        self.effects.infrastructure.networking(swarm).moved_port()
    }

    fn network_with(&self, host: HostId, address: Ipv4Addr) -> Option<&Network> {
        self.host(host).node.agent.as_ref()?.executor.network_with(address)
    }

    fn places(&self, host: HostId) -> [Place; 2] {
        [Place::Host(host), Place::Zone(self.setup.hosts[host].zone)]
    }
}
