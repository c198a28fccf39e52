//! Look-ups of single addresses and backends.
use std::net::Ipv4Addr;

use super::{Mesh, Target, resolver};
use crate::model::{BackendChange, EndpointRecord, NetworkId, ServiceId, TaskId, TransportProtocol};

impl Mesh {
    /// Changes whenever [`Mesh::addresses`] or [`Mesh::endpoint_at`] may give another answer.
    pub(crate) fn revision(&self) -> u64 {
        self.revision
    }

    /// Resolves a name for a container of this node. Returns the network on which the name was found, and its
    /// addresses in no particular order.
    #[must_use]
    pub(crate) fn addresses(&self, task: TaskId, name: &str) -> Option<(NetworkId, Vec<Ipv4Addr>)> {
        let tried = self.containers.get(&task)?.networks.iter().filter(|network| !network.ingress);
        resolver::find(
            name,
            tried
                .filter_map(|attachment| Some((attachment.network, self.networks.get(&attachment.network)?))),
        )
    }

    /// Resolves a name for a container that is attached to all networks of this node but ingress.
    #[must_use]
    pub(crate) fn resolve(&self, name: &str) -> Option<(NetworkId, Vec<Ipv4Addr>)> {
        let networks = self.networks.iter().filter(|(_, network)| !network.ingress);
        resolver::find(name, networks.map(|(id, network)| (*id, network)))
    }

    /// The addresses of a name on one network. None on the ingress network, which has no names.
    pub(crate) fn addresses_on(&self, network: NetworkId, name: &str) -> Option<Vec<Ipv4Addr>> {
        let network = self.networks.get(&network).filter(|network| !network.ingress)?;
        Some(network.names.addresses(name).unwrap_or_default())
    }

    /// The endpoint with an address on a network, as far as this node knows.
    #[must_use]
    pub(crate) fn endpoint_at(&self, network: NetworkId, address: Ipv4Addr) -> Option<Target> {
        let network = self.networks.get(&network)?;
        let backend =
            network.endpoint_at(address).map(|known| Target { task: known.task, host: known.host, address });
        backend.or_else(|| network.standalone.get(&address).copied())
    }

    /// The backends on a network as far as this node knows, each with the firewall mark of its load balancer.
    pub(crate) fn records_on(&self, network: NetworkId) -> Vec<(u32, &EndpointRecord)> {
        self.networks.get(&network).map_or_else(Vec::new, |network| network.records())
    }

    /// The endpoints on a network that belong to no service, as far as this node knows.
    pub(crate) fn standalone_on(&self, network: NetworkId) -> impl Iterator<Item = &Target> {
        self.networks.get(&network).into_iter().flat_map(|network| network.standalone.values())
    }

    /// The service that has a virtual IP on a network, as far as this node knows.
    pub(crate) fn service_at(&self, network: NetworkId, address: Ipv4Addr) -> Option<ServiceId> {
        self.networks.get(&network)?.service_at(address)
    }

    /// True if any load balancer of this node has the task as a backend, enabled or not.
    #[must_use]
    pub(crate) fn knows_backend(&self, task: TaskId) -> bool {
        self.networks.values().any(|network| network.knows_backend(task))
    }

    /// True if any load balancer of this node sends new connections to the address of the task.
    #[must_use]
    pub(crate) fn has_enabled_backend(&self, task: TaskId) -> bool {
        self.networks.values().any(|network| network.has_enabled_backend(task))
    }

    /// The published ports that have moved to a new load balancer of a service with the addition of this backend.
    #[must_use]
    pub(crate) fn ports_taken_over(&self, added: &BackendChange) -> Vec<(TransportProtocol, u16)> {
        let ingress = self.networks.get(&added.network).filter(|network| network.ingress);
        ingress.map_or_else(Vec::new, |network| network.ports_taken_over(added.service, added.task))
    }

    /// Like [`Mesh::knows_backend`], but for one network.
    #[must_use]
    pub(crate) fn knows_backend_on(&self, network: NetworkId, task: TaskId) -> bool {
        self.networks.get(&network).is_some_and(|network| network.knows_backend(task))
    }

    /// True if a container of this node is attached to a network.
    #[must_use]
    pub(crate) fn is_attached(&self, task: TaskId, network: NetworkId) -> bool {
        let container = self.containers.get(&task);
        container.is_some_and(|container| {
            container.networks.iter().any(|attachment| attachment.network == network)
        })
    }

    /// The task of this node whose container currently has an address, on any network.
    #[must_use]
    pub(crate) fn holder(&self, address: Ipv4Addr) -> Option<TaskId> {
        let mut networks = self.networks.keys();
        networks.find_map(|network| self.container_at(*network, address))
    }
}
