//! What a host knows about names.
use std::net::Ipv4Addr;

use super::View;
use crate::model::{HostId, TaskId};

/// An address behind a name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NamedAddress {
    /// The address.
    pub address: Ipv4Addr,
    /// The task that has it; none for the virtual address of a service.
    pub task: Option<TaskId>,
    /// The host of the task that has the address.
    pub host: Option<HostId>,
}

impl View<'_> {
    /// The addresses behind a name, as a container on this host finds them that is attached to all overlay networks
    /// which the host has joined. Empty if the name is unknown there. Upper and lower case do not matter.
    #[doc(hidden)]
    #[must_use]
    pub fn resolve(&self, host: HostId, name: &str) -> Vec<NamedAddress> {
        let Some(host) = self.cluster.hosts.get(host) else { return Vec::new() };
        let Some((network, addresses)) = host.mesh.resolve(name) else { return Vec::new() };
        let known = |address| {
            let endpoint = host.mesh.endpoint_at(network, address);
            NamedAddress {
                address,
                task: endpoint.map(|known| known.task),
                host: endpoint.map(|known| known.host),
            }
        };
        addresses.into_iter().map(known).collect()
    }
}
