//! Gives traffic its view of the cluster, and records failed requests.
use std::net::Ipv4Addr;

use super::host::Host;
use super::host_table::HostTable;
use super::{Power, SimulatedCluster};
use crate::kernel::{Shared, SimDuration, SimTime, SortedSet};
use crate::mesh::{Refusal, Target};
use crate::model::{
    BackendChange, BackendEvent, Fact, FactId, Failure, Fault, FaultLog, Heading, HostId, NetworkId,
    ProxyFact, SwarmPort, TaskId, TrafficId, TransportProtocol,
};
use crate::net::{Link, Net};
use crate::protocol::{Effects, Event, NetworkOrder};
use crate::store::Store;
use crate::traffic::{ClusterView, failure_of};

/// The state of the cluster between two of its events.
pub(super) struct TrafficView<'a> {
    pub(super) setup: &'a crate::model::Setup,
    hosts: &'a mut HostTable,
    pub(super) net: &'a Net,
    managers: &'a SortedSet<HostId>,
    faults: &'a Shared<FaultLog>,
    pub(super) effects: &'a Effects,
}

impl<'a> TrafficView<'a> {
    /// The view of a copy of the hosts, whose load balancers may turn without an effect on the run.
    pub(super) fn of(cluster: &'a SimulatedCluster, hosts: &'a mut HostTable, effects: &'a Effects) -> Self {
        let SimulatedCluster { setup, net, running_managers: managers, faults, .. } = cluster;
        TrafficView { setup, hosts, net, managers, faults, effects }
    }
}

impl SimulatedCluster {
    /// Runs traffic until just before a time.
    pub(crate) fn serve_until(&mut self, before: SimTime, effects: &Effects) {
        let SimulatedCluster { setup, hosts, net, running_managers: managers, faults, traffic, .. } = self;
        if !traffic.is_planned() {
            return;
        }
        traffic.run_until(before, &mut TrafficView { setup, hosts, net, managers, faults, effects });
    }

    /// The networks as the programs in containers find them now.
    pub(super) fn traffic_view<'a>(&'a mut self, effects: &'a Effects) -> impl ClusterView + 'a {
        let SimulatedCluster { setup, hosts, net, running_managers: managers, faults, .. } = self;
        TrafficView { setup, hosts, net, managers, faults, effects }
    }

    /// Starts a source of requests.
    pub(crate) fn begin_traffic(&mut self, traffic: TrafficId, effects: &mut Effects) {
        let fact = effects.fact(Fact::Traffic { traffic });
        self.traffic.begin(effects.now(), traffic, fact);
        self.await_second(effects);
    }

    /// Records the failures of the second that has just ended.
    pub(super) fn end_second(&mut self, effects: &mut Effects) {
        self.second_awaited = false;
        let facts_before = effects.history.trace().count();
        for (because, failed, at_proxy) in self.traffic.take_losses() {
            effects.set_cause(because);
            let fact = effects.fact(Fact::RequestsFailed(Box::new(failed)));
            if let Some(at_proxy) = at_proxy {
                let more = Fact::Proxy(ProxyFact::Loses(at_proxy));
                effects.because(fact, |effects| effects.fact(more));
            }
        }
        self.traffic.keep_answers(facts_before, effects.history.trace().count());
        if self.traffic.is_active() {
            self.await_second(effects);
        }
    }

    /// Ends all processes of a machine that has lost power, without notifying their clients.
    pub(crate) fn lose_servers(&mut self, host: HostId, effects: &Effects) {
        if self.traffic.is_planned() {
            self.traffic.lose_host(effects.now(), host, effects.cause());
        }
    }

    /// Tells traffic that a machine has a new engine process, which has not joined any networks yet.
    pub(crate) fn begin_networks(&mut self, host: HostId, effects: &Effects) {
        self.traffic.forget_networks(effects.now(), host, effects.cause());
    }

    /// Records the open ports of a machine whose engine is about to end.
    pub(crate) fn note_open_ports(&mut self, id: HostId) {
        if self.traffic.is_planned() {
            let open = self.host_mut(id).mesh.all_open_ports().collect();
            self.traffic.engine_ends(id, open);
        }
    }

    /// Passes an order to a host's networks on to traffic.
    pub(super) fn traffic_follows(
        &mut self,
        host: HostId,
        because: FactId,
        order: &NetworkOrder,
        now: SimTime,
    ) {
        if self.traffic.is_planned() {
            self.traffic.follow(now, host, because, order);
        }
    }

    /// Freezes and resumes programs when their machines are frozen or resumed.
    pub(crate) fn traffic_follows_machines(&mut self, effects: &Effects) {
        if !self.traffic.is_planned() {
            return;
        }
        for (id, host) in self.hosts.iter() {
            self.traffic.follow_machine(effects.now(), id, host.frozen.is_some());
        }
    }

    /// Passes changes of the backends that a host knows on to traffic.
    pub(super) fn update_traffic(
        &mut self,
        host: HostId,
        because: FactId,
        changes: &[BackendChange],
        now: SimTime,
    ) {
        let SimulatedCluster { hosts, traffic, .. } = self;
        if !traffic.is_planned() {
            return;
        }
        changes.iter().for_each(|change| traffic.before_change_of(now, change.task));
        traffic.backends_change(host, because, changes);
        let mesh = &hosts.get(host).expect("hosts come from the set-up").mesh;
        for change in changes.iter().filter(|change| change.event == BackendEvent::Added) {
            for port in mesh.ports_taken_over(change) {
                traffic.hand_over_port(now, host, port, because);
            }
        }
    }

    /// Schedules the end of the current second, or of the run, when failures are recorded.
    fn await_second(&mut self, effects: &mut Effects) {
        let now = effects.now();
        let next = SimTime::from_secs(now.as_nanos() / 1_000_000_000) + SimDuration::from_secs(1);
        let end = self.setup.until;
        let at = if now < end { next.min(end) } else { next };
        if !std::mem::replace(&mut self.second_awaited, true) {
            effects.queue.push(at, Event::Traffic);
        }
    }
}

impl TrafficView<'_> {
    /// The link for packets to or from the container with this address.
    #[inline(always)]
    fn link_for(&self, from: HostId, to: HostId, address: Ipv4Addr) -> Result<Link, FactId> {
        match self.outage(from).or_else(|| self.outage(to)) {
            Some(fault) => Err(fault),
            None if self.effects.infrastructure.has_usual_data_path() => self.net.data_link(from, to),
            None => self.overlay_link(from, to, address),
        }
    }

    pub(super) fn host(&self, host: HostId) -> &Host {
        self.hosts.get(host).expect("hosts come from the set-up")
    }
}

impl ClusterView for TrafficView<'_> {
    fn outage(&self, id: HostId) -> Option<FactId> {
        let host = self.host(id);
        let is_silent = host.power == Power::Off || host.frozen.is_some();
        // A host without an outage has never been on.
        is_silent.then(|| self.effects.outages.of_host(id).unwrap_or(FactId::START))
    }

    fn way(&self, from: HostId, to: HostId) -> Result<Link, FactId> {
        self.link_for(from, to, Ipv4Addr::UNSPECIFIED)
    }

    fn link_to(&self, entry: HostId, target: Target) -> Result<Link, FactId> {
        self.link_for(entry, target.host, target.address)
    }

    fn link_back(&self, target: Target, entry: HostId) -> Result<Link, FactId> {
        self.link_for(target.host, entry, target.address)
    }

    fn misroutes_answers(&self, entry: HostId, target: Target, client: Ipv4Addr) -> bool {
        self.leads_into_overlay(entry, target, client)
    }

    fn hindrance(&self, from: HostId, to: HostId) -> Option<FactId> {
        self.net.fault_between(from, to, self.heading(to))
    }

    fn may_lose_packets(&self) -> bool {
        !self.net.are_smooth()
    }

    fn lossy(&self, from: HostId, to: HostId) -> Option<FactId> {
        self.net.data_loss(from, to)
    }

    fn connect_port(
        &mut self,
        entry: HostId,
        protocol: TransportProtocol,
        port: u16,
    ) -> Result<Target, Failure> {
        let mesh = &mut self.hosts.get_mut(entry).expect("hosts come from the set-up").mesh;
        mesh.route_port(protocol, port).map_err(failure_of)
    }

    fn connect_address(
        &mut self,
        from: HostId,
        network: NetworkId,
        address: Ipv4Addr,
    ) -> Result<Target, Failure> {
        let mesh = &mut self.hosts.get_mut(from).expect("hosts come from the set-up").mesh;
        match mesh.route_virtual_ip(network, address) {
            Err(Refusal::NoSuchAddress) => mesh.endpoint_at(network, address).ok_or(Failure::NoAddress),
            routed => routed.map_err(failure_of),
        }
    }

    fn addresses(&self, host: HostId, task: TaskId, name: &str) -> Option<(NetworkId, Vec<Ipv4Addr>)> {
        self.host(host).mesh.addresses(task, name)
    }

    fn endpoint(&self, host: HostId, network: NetworkId, address: Ipv4Addr) -> Option<Target> {
        self.host(host).mesh.endpoint_at(network, address)
    }

    fn opens_in_mesh(&self, host: HostId, protocol: TransportProtocol, port: u16) -> bool {
        self.host(host).mesh.open_ports().any(|open| open == (protocol, port))
    }

    fn knows_backend(&self, host: HostId, task: TaskId) -> bool {
        self.host(host).mesh.knows_backend(task)
    }

    fn has_enabled_backend(&self, host: HostId, task: TaskId) -> bool {
        self.host(host).mesh.has_enabled_backend(task)
    }

    fn knows_backend_on(&self, host: HostId, network: NetworkId, task: TaskId) -> bool {
        self.host(host).mesh.knows_backend_on(network, task)
    }

    fn is_attached(&self, host: HostId, task: TaskId, network: NetworkId) -> bool {
        self.host(host).mesh.is_attached(task, network)
    }

    fn gossip_outage(&self, from: HostId, to: HostId) -> Option<FactId> {
        self.net.closed_by(from, to, Heading::To(SwarmPort::Gossip))
    }

    fn outage_since(&self, from: HostId, to: HostId, since: FactId) -> Option<FactId> {
        self.net.fault_since(from, to, Heading::To(SwarmPort::Gossip), since)
    }

    fn stopped(&self, id: HostId) -> Option<FactId> {
        let host = self.host(id);
        let ended_by = host.node.ended_by.unwrap_or(FactId::START);
        let is_ending = host.power == Power::On && host.node.engine_ends();
        (is_ending || host.power == Power::EngineStopped).then_some(ended_by)
    }

    fn takes_part(&self, host: HostId) -> bool {
        self.host(host).mesh.has_routing_mesh()
    }

    fn target_port(
        &self,
        host: HostId,
        task: TaskId,
        protocol: TransportProtocol,
        published: u16,
    ) -> Option<u16> {
        self.host(host).mesh.target_port(task, protocol, published)
    }

    fn holder(&self, host: HostId, address: Ipv4Addr) -> Option<TaskId> {
        self.host(host).mesh.holder(address)
    }

    fn version(&self, host: HostId) -> u64 {
        self.host(host).mesh.revision()
    }

    fn fact_count(&self) -> u64 {
        self.effects.history.trace().count()
    }

    fn fault(&self, id: FactId) -> Option<&Fault> {
        self.faults.get(id).map(|fault| &*fault.kind)
    }

    fn store(&self) -> Option<&Store> {
        let managers = self.managers.iter().filter_map(|host| self.hosts.get(*host)?.node.manager.as_deref());
        // A manager that knows no leader may still be reading its state from disk.
        let informed = managers.filter(|manager| manager.answering_host().is_some());
        informed.max_by_key(|manager| manager.raft().applied_index()).map(|manager| manager.store())
    }
}
