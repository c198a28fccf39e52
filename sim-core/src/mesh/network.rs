//! The state of one network on a node: load balancers and names (spec networking 6.3).
use std::net::Ipv4Addr;
use std::sync::{Arc, OnceLock};

use super::balancer::{KnownBackend, LoadBalancer, Target};
use super::names::{NameChange, NameTable};
use crate::kernel::{SortedMap, SortedSet, StateDigest};
use crate::model::{EndpointRecord, PublishMode, ServiceId, ServiceRecord, TaskId, TransportProtocol};

/// Identifies a load balancer on a node: the mark that the firewall puts on its packets.
pub(super) type FirewallMark = u32;

/// Among up to so many load balancers, a backend is found without an index.
const UNINDEXED_MAX: usize = 4;

/// A network that a node has joined.
#[derive(Clone, Debug, Default, StateDigest)]
pub(super) struct MeshNetwork {
    pub(super) name: String,
    /// True for the ingress network, which has ports instead of names.
    pub(super) ingress: bool,
    balancers: SortedMap<FirewallMark, LoadBalancer>,
    #[digest(skip = "follows from the load balancers")]
    of_service: SortedMap<ServiceId, SortedSet<FirewallMark>>,
    #[digest(skip = "follows from the load balancers")]
    by_port: SortedMap<(TransportProtocol, u16), SortedSet<FirewallMark>>,
    #[digest(skip = "follows from the load balancers")]
    by_address: SortedMap<Ipv4Addr, SortedSet<FirewallMark>>,
    /// The address of each backend with its load balancer, once one was looked up. It may have further pairs.
    #[digest(skip = "follows from the load balancers")]
    backends_by_address: OnceLock<SortedSet<(Ipv4Addr, FirewallMark)>>,
    /// The endpoints that belong to no service, by their addresses.
    #[digest(skip = "the names have their addresses")]
    pub(super) standalone: SortedMap<Ipv4Addr, Target>,
    pub(super) names: NameTable,
}

impl MeshNetwork {
    pub(super) fn new(name: String, ingress: bool) -> Self {
        MeshNetwork { name, ingress, ..MeshNetwork::default() }
    }

    /// Adds an endpoint that accepts connections.
    pub(super) fn enable(&mut self, record: &Arc<EndpointRecord>, next_mark: &mut FirewallMark) {
        let (mut balanced, mut first) = (None, false);
        if let Some(service) = &record.service {
            let mark = self.mark_of(service).unwrap_or_else(|| self.open(service, next_mark));
            let balancer = self.balancers.get_mut(&mark).expect("a service has a load balancer after `open`");
            (balanced, first) = (balancer.virtual_ip, balancer.enable(record));
            if let Some(index) = self.backends_by_address.get_mut() {
                index.insert((record.address, mark));
            }
        } else {
            let (task, host, address) = (record.id.task, record.host, record.address);
            self.standalone.insert(address, Target { task, host, address });
        }
        self.change_names(record, NameChange::Enable { balanced, first });
    }

    fn change_names(&mut self, record: &Arc<EndpointRecord>, change: NameChange) {
        if !self.ingress {
            self.names.change(record, change);
        }
    }

    /// Stops new connections to an endpoint, which remains known.
    pub(super) fn disable(&mut self, record: &Arc<EndpointRecord>) {
        let mark = record.service.as_ref().and_then(|service| self.mark_of(service));
        if let Some(balancer) = mark.and_then(|mark| self.balancers.get_mut(&mark)) {
            balancer.disable(record.id.task);
        }
        self.change_names(record, NameChange::Disable);
    }

    /// Removes an endpoint. The load balancer goes with its last backend, and so do its ingress ports. True if the
    /// endpoint was a backend, enabled or not.
    pub(super) fn remove(&mut self, record: &Arc<EndpointRecord>) -> bool {
        let mark = record.service.as_ref().and_then(|service| self.mark_of(service));
        let (mut balanced, mut was_backend, mut emptied) = (None, false, None);
        if let Some((mark, balancer)) = mark.and_then(|mark| Some((mark, self.balancers.get_mut(&mark)?))) {
            was_backend = balancer.remove(record.id.task);
            balanced = balancer.virtual_ip;
            emptied = balancer.is_empty().then_some(mark);
            if let Some(index) = self.backends_by_address.get_mut()
                && balancer.endpoint_at(record.address).is_none()
            {
                index.remove(&(record.address, mark));
            }
        }
        if let Some(mark) = emptied {
            self.close(mark);
        }
        if record.service.is_none() {
            self.standalone.retain(|_, known| known.task != record.id.task);
        }
        self.change_names(record, NameChange::Forget { balanced, last: emptied.is_some() });
        was_backend
    }

    /// Routes a connection to a published port. The outer `None` means that the port is closed.
    pub(super) fn choose_by_port(
        &mut self,
        protocol: TransportProtocol,
        port: u16,
    ) -> Option<Option<Target>> {
        let mark = self.by_port.get(&(protocol, port))?.last()?;
        Some(self.balancers.get_mut(mark).expect("open ports lead to load balancers").choose())
    }

    /// Routes a connection to a virtual IP. The outer `None` means that there is no such virtual IP.
    pub(super) fn choose_by_address(&mut self, address: Ipv4Addr) -> Option<Option<Target>> {
        let mark = self.by_address.get(&address)?.last()?;
        Some(self.balancers.get_mut(mark).expect("virtual addresses lead to load balancers").choose())
    }

    /// The open ports.
    pub(super) fn open_ports(&self) -> impl Iterator<Item = (TransportProtocol, u16)> + '_ {
        self.by_port.keys().copied()
    }

    /// All backends, grouped by load balancer.
    pub(super) fn backends(&self) -> impl Iterator<Item = KnownBackend> + '_ {
        self.balancers.values().flat_map(LoadBalancer::backends)
    }

    /// The records of all backends, each with the mark of its load balancer.
    pub(super) fn records(&self) -> Vec<(FirewallMark, &EndpointRecord)> {
        let mut records = Vec::new();
        for (mark, balancer) in self.balancers.iter() {
            records.extend(balancer.records().map(|(record, _)| (*mark, &**record)));
        }
        records
    }

    /// The backend with an address. If several load balancers have one, that of the latest.
    pub(super) fn endpoint_at(&self, address: Ipv4Addr) -> Option<KnownBackend> {
        if self.balancers.len() <= UNINDEXED_MAX {
            return self.balancers.values().rev().find_map(|balancer| balancer.endpoint_at(address));
        }
        let index = self.backends_by_address.get_or_init(|| {
            self.records().into_iter().map(|(mark, record)| (record.address, mark)).collect()
        });
        let mut marks = index.range((address, FirewallMark::MIN)..=(address, FirewallMark::MAX)).rev();
        marks.find_map(|(_, mark)| self.balancers.get(mark)?.endpoint_at(address))
    }

    /// The service that has a virtual IP.
    pub(super) fn service_at(&self, address: Ipv4Addr) -> Option<ServiceId> {
        Some(self.balancers[self.by_address.get(&address)?.last()?].service)
    }

    /// The backends behind a published port.
    pub(super) fn backends_of_port(&self, protocol: TransportProtocol, port: u16) -> Vec<KnownBackend> {
        let mark = self.by_port.get(&(protocol, port)).and_then(SortedSet::last);
        mark.map_or_else(Vec::new, |mark| self.balancers[mark].backends().collect())
    }

    /// True if any load balancer has the task as a backend, enabled or not.
    pub(super) fn knows_backend(&self, task: TaskId) -> bool {
        self.balancers.values().any(|balancer| balancer.knows(task))
    }

    /// True if any load balancer sends new connections to the address of the task.
    pub(super) fn has_enabled_backend(&self, task: TaskId) -> bool {
        self.balancers.values().any(|balancer| balancer.is_enabled(task))
    }

    /// The ports that the newest load balancer of a service has taken from an older one, if the task is the backend for
    /// which it was created.
    pub(super) fn ports_taken_over(&self, service: ServiceId, task: TaskId) -> Vec<(TransportProtocol, u16)> {
        let newest = self.of_service.get(&service).filter(|marks| marks.len() > 1).and_then(SortedSet::last);
        let created = newest.map(|mark| &self.balancers[mark]).filter(|balancer| balancer.began_with(task));
        let ports = created.into_iter().flat_map(|balancer| balancer.ports.iter());
        let ports = ports.map(|port| (port.protocol, port.published_port));
        ports.filter(|port| self.by_port.get(port).is_some_and(|marks| marks.len() > 1)).collect()
    }

    fn mark_of(&self, service: &ServiceRecord) -> Option<FirewallMark> {
        let ports = &service.ingress_ports;
        let has_ports = |known: &Arc<_>| Arc::ptr_eq(known, ports) || known == ports;
        // Most news is about the latest service.
        let (mark, latest) = self.balancers.last_key_value()?;
        if latest.service == service.id && has_ports(&latest.ports) {
            return Some(*mark);
        }
        let marks = self.of_service.get(&service.id)?;
        marks.iter().copied().find(|mark| has_ports(&self.balancers[mark].ports))
    }

    fn open(&mut self, service: &ServiceRecord, next_mark: &mut FirewallMark) -> FirewallMark {
        let mark = *next_mark;
        *next_mark += 1;
        self.balancers.insert(mark, LoadBalancer::new(service));
        self.of_service.entry(service.id).or_default().insert(mark);
        if let Some(address) = service.virtual_ip {
            self.by_address.entry(address).or_default().insert(mark);
        }
        for port in service.ingress_ports.iter().filter(|port| port.publish_mode == PublishMode::Ingress) {
            self.by_port.entry((port.protocol, port.published_port)).or_default().insert(mark);
        }
        mark
    }

    fn close(&mut self, mark: FirewallMark) {
        let balancer = self.balancers.remove(&mark).expect("only an existing load balancer is closed");
        drop_mark(&mut self.of_service, balancer.service, mark);
        if let Some(address) = balancer.virtual_ip {
            drop_mark(&mut self.by_address, address, mark);
        }
        for port in balancer.ports.iter() {
            drop_mark(&mut self.by_port, (port.protocol, port.published_port), mark);
        }
    }
}

fn drop_mark<K: Ord>(marks: &mut SortedMap<K, SortedSet<FirewallMark>>, key: K, mark: FirewallMark) {
    if let Some(left) = marks.get_mut(&key) {
        left.remove(&mark);
        if left.is_empty() {
            marks.remove(&key);
        }
    }
}
