//! The state of the cluster as traffic needs it.
use std::net::Ipv4Addr;

use crate::kernel::{SimDuration, Stream};
use crate::mesh::{Refusal, Target};
use crate::model::{FactId, Failure, Fault, HostId, NetworkId, TaskId, TransportProtocol};
use crate::net::Link;
use crate::store::Store;

/// The first delay before a lost packet on an open connection is sent again. It doubles with each attempt.
const RETRANSMISSION: SimDuration = SimDuration::from_millis(200);
/// The longest delay between two attempts.
const RETRANSMISSION_MAX: SimDuration = SimDuration::from_millis(6_400);

/// The hosts, their networks and the links between them.
pub(crate) trait ClusterView {
    /// The fault that keeps a machine from answering, or `None` if it answers.
    fn outage(&self, host: HostId) -> Option<FactId>;

    /// The link between the containers of two machines, or the fault that cuts it.
    fn way(&self, from: HostId, to: HostId) -> Result<Link, FactId>;

    /// The link from a node to a backend, or the fault that cuts it for the backend's network.
    fn link_to(&self, entry: HostId, target: Target) -> Result<Link, FactId> {
        self.way(entry, target.host)
    }

    /// The link from a backend back to the entry node, or the fault that cuts it.
    fn link_back(&self, target: Target, entry: HostId) -> Result<Link, FactId> {
        self.way(target.host, entry)
    }

    /// True if the answers of a backend never reach an external client with this address.
    fn misroutes_answers(&self, _entry: HostId, _target: Target, _client: Ipv4Addr) -> bool {
        false
    }

    /// The fault that delays packets between the containers of two machines.
    fn hindrance(&self, from: HostId, to: HostId) -> Option<FactId>;

    /// False if it is certain that no link loses packets.
    fn may_lose_packets(&self) -> bool {
        true
    }

    /// The fault that drops packets between the containers of two machines.
    fn lossy(&self, from: HostId, to: HostId) -> Option<FactId>;

    /// Routes a new connection to a published port of a machine.
    fn connect_port(
        &mut self,
        entry: HostId,
        protocol: TransportProtocol,
        port: u16,
    ) -> Result<Target, Failure>;

    /// Routes a new connection from a container to an address on one of its networks.
    fn connect_address(
        &mut self,
        from: HostId,
        network: NetworkId,
        address: Ipv4Addr,
    ) -> Result<Target, Failure>;

    /// Resolves a name for a container. `None` if the name is unknown.
    fn addresses(&self, host: HostId, task: TaskId, name: &str) -> Option<(NetworkId, Vec<Ipv4Addr>)>;

    /// The endpoint with an address, as far as a machine knows.
    fn endpoint(&self, host: HostId, network: NetworkId, address: Ipv4Addr) -> Option<Target>;

    /// True if a port of a machine is open in the routing mesh.
    fn opens_in_mesh(&self, host: HostId, protocol: TransportProtocol, port: u16) -> bool;

    /// True if any load balancer of a machine still has the task as a backend.
    fn knows_backend(&self, host: HostId, task: TaskId) -> bool;

    /// True if any load balancer of a machine sends new connections to the task.
    fn has_enabled_backend(&self, host: HostId, task: TaskId) -> bool;

    /// Like `knows_backend`, but for the load balancers on one network.
    fn knows_backend_on(&self, host: HostId, network: NetworkId, task: TaskId) -> bool;

    /// True if a task of a machine is attached to a network.
    fn is_attached(&self, host: HostId, task: TaskId, network: NetworkId) -> bool;

    /// The fault that blocks all gossip sent directly from one machine to another.
    fn gossip_outage(&self, from: HostId, to: HostId) -> Option<FactId>;

    /// The fault that has blocked some of the gossip from one machine to another at any time since a fact.
    fn outage_since(&self, from: HostId, to: HostId, since: FactId) -> Option<FactId>;

    /// The fact that ended the engine of a machine that still has power. `None` if the engine runs.
    fn stopped(&self, host: HostId) -> Option<FactId>;

    /// True if a machine has joined the ingress network.
    fn takes_part(&self, host: HostId) -> bool;

    /// The container port behind a published port, in host mode or through the ingress network.
    fn target_port(
        &self,
        host: HostId,
        task: TaskId,
        protocol: TransportProtocol,
        published: u16,
    ) -> Option<u16>;

    /// The task whose container currently has an address on a machine.
    fn holder(&self, host: HostId, address: Ipv4Addr) -> Option<TaskId>;

    /// Changes whenever the addresses and endpoints that a node knows may have changed.
    fn version(&self, host: HostId) -> u64;

    /// The number of facts so far. While it stays the same, so do the reasons of failures.
    fn fact_count(&self) -> u64 {
        0
    }

    /// The fault that a fact has recorded. It only serves to name reasons.
    fn fault(&self, _id: FactId) -> Option<&Fault> {
        None
    }

    /// The latest state that the managers have agreed on, if they have a leader. It only serves to name reasons.
    fn store(&self) -> Option<&Store> {
        None
    }
}

/// The failure of a request whose connection was refused.
pub(crate) fn failure_of(refusal: Refusal) -> Failure {
    match refusal {
        Refusal::PortClosed => Failure::PortClosed,
        Refusal::NoBackend => Failure::NoBackend,
        Refusal::NoSuchAddress => Failure::NoAddress,
    }
}

/// The failure of a request when its entry node cannot reach the backend's machine.
pub(super) fn no_way(entry: HostId, cluster: &impl ClusterView) -> Failure {
    if cluster.outage(entry).is_some() { Failure::EntrySilent } else { Failure::Unreachable }
}

/// The latency of a datagram, or `None` if it is lost.
pub(super) fn flight(link: Link, rng: &mut Stream) -> Option<SimDuration> {
    if link.is_constant() {
        return Some(link.latency);
    }
    let early = link.latency.saturating_sub(link.jitter);
    let delay = rng.span(early, link.latency + link.jitter + SimDuration::from_nanos(1));
    (!rng.chance(link.loss)).then_some(delay)
}

/// The latency of a packet on a connection, including retransmissions.
pub(super) fn delay(link: Link, rng: &mut Stream) -> SimDuration {
    if link.is_constant() {
        return link.latency;
    }
    let early = link.latency.saturating_sub(link.jitter);
    let mut delay = rng.span(early, link.latency + link.jitter + SimDuration::from_nanos(1));
    let mut pause = RETRANSMISSION;
    // Stop at some point, even on a link that loses everything: the client times out first.
    while pause <= RETRANSMISSION_MAX && rng.chance(link.loss) {
        delay = delay + pause;
        pause = pause.times(2);
    }
    delay
}

/// The delay before the next retransmission on an established connection, after `earlier` ones.
pub(super) fn data_pause(earlier: u8) -> SimDuration {
    RETRANSMISSION.times(1 << earlier.min(10))
}
