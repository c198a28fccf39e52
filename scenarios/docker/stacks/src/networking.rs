//! The networking keys of a service that Swarm ignores.
use crate::Stack;

/// The settings of a service that work with Compose and have no effect in a swarm.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct IgnoredNetworking {
    /// The ports that are to open on one address of the host only.
    pub bound_ports: Vec<BoundPort>,
    /// `network_mode`, or empty.
    pub network_mode: String,
    /// `container_name`, or empty.
    pub container_name: String,
    /// `links`: `SERVICE` or `SERVICE:ALIAS`.
    pub links: Vec<String>,
    /// `expose`.
    pub expose: Vec<String>,
}

/// A port with an address of the host: `127.0.0.1:9000:9000`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BoundPort {
    /// The address.
    pub address: String,
    /// The published port; zero if Swarm chooses one.
    pub published: u32,
    /// The port of the container.
    pub target: u32,
}

impl Stack {
    /// What Swarm ignores of the networking of a service. None if the files do not have the service.
    #[must_use]
    pub fn ignored_networking(&self, service: &str) -> Option<IgnoredNetworking> {
        let service = self.compose.services.get(service)?;
        let bound = service.ports.0.iter().filter(|port| !port.address.0.is_empty()).map(|port| BoundPort {
            address: port.address.0.clone(),
            published: port.published,
            target: port.target,
        });
        Some(IgnoredNetworking {
            bound_ports: bound.collect(),
            network_mode: service.network_mode.clone(),
            container_name: service.container_name.clone(),
            links: service.links.clone(),
            expose: service.expose.0.clone(),
        })
    }
}
