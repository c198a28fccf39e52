//! The endpoints of standalone containers in networks: their addresses and DNS names.
use std::collections::{BTreeMap, BTreeSet};
use std::net::Ipv4Addr;

use docker_api::{ContainerCreateRequest, EndpointConfig};
use serde_json::{Map, Value, json};
use sim_core::NetworkSummary;
use sim_core::model::{HostId, Subnet};

use super::containers::{Standalone, StandaloneContainers, network_mode};
use super::hex_id;
use crate::container::{Container, Endpoint, IPV6_PREFIX_BITS, short_id};
use crate::http::Response;

/// The predefined networks, which have no DNS names.
pub(crate) const PREDEFINED: [&str; 3] = ["bridge", "host", "none"];

/// The endpoints that a new container asks for, by network.
pub(crate) fn requested(spec: &ContainerCreateRequest) -> BTreeMap<String, EndpointConfig> {
    let mut endpoints = spec.networking_config.endpoints_config.clone();
    if let Some(config) = endpoints.remove("default") {
        endpoints.insert("bridge".to_owned(), config);
    }
    let mode = network_mode(&spec.host_config);
    if !mode.starts_with("container:") {
        endpoints.entry(mode.to_owned()).or_default();
    }
    endpoints
}

impl StandaloneContainers {
    /// A new endpoint for the container with this id.
    pub(crate) fn allocate(
        &self,
        host: HostId,
        container: &str,
        network: &NetworkSummary,
        mut config: EndpointConfig,
    ) -> Result<Endpoint, Response> {
        let name = &network.name;
        if network.is_swarm && !network.attachable {
            let problem = format!(
                "Could not attach to network {name}: rpc error: code = PermissionDenied desc = network {name} not manually attachable"
            );
            return Err(Response::error(403, &problem));
        }
        let pool = network.subnets.first().copied();
        let address = match config.ipam_config.as_ref().map_or("", |ipam| &ipam.ipv4_address) {
            "" => pool.and_then(|pool| self.free_address(host, network, pool)),
            fixed => Some(
                fixed.parse().map_err(|_| Response::error(400, &format!("invalid IPv4 address: {fixed}")))?,
            ),
        };
        if config.mac_address.is_empty() {
            let [a, b, c, d] = address.unwrap_or(Ipv4Addr::UNSPECIFIED).octets();
            config.mac_address = format!("02:42:{a:02x}:{b:02x}:{c:02x}:{d:02x}");
        }
        Ok(Endpoint {
            id: hex_id(&format!("endpoint:{container}-{name}")),
            network_id: network.id.clone(),
            network_name: name.clone(),
            address,
            prefix_bits: pool.map_or(0, |(subnet, _)| subnet.prefix_bits),
            gateway: pool.map(|(_, gateway)| gateway),
            config,
        })
    }

    fn free_address(
        &self,
        host: HostId,
        network: &NetworkSummary,
        (subnet, gateway): (Subnet, Ipv4Addr),
    ) -> Option<Ipv4Addr> {
        let neighbours = self.existing().filter(|other| network.is_swarm || other.host == host);
        let taken: BTreeSet<Ipv4Addr> =
            neighbours.filter_map(|other| other.container.endpoint(&network.id)?.address).collect();
        let is_free = |address: &Ipv4Addr| *address != gateway && !taken.contains(address);
        let mut addresses =
            (subnet.address.to_bits()..subnet.last().to_bits()).skip(1).map(Ipv4Addr::from_bits);
        // The swarm gives the lowest addresses to its tasks.
        if network.is_swarm { addresses.rfind(is_free) } else { addresses.find(is_free) }
    }

    fn running(&self, host: HostId) -> impl Iterator<Item = &Container> {
        self.on(host).map(|standalone| &standalone.container).filter(|container| container.is_running())
    }

    /// The running containers in a network, as the field `Containers` of `docker network inspect`.
    pub(crate) fn attached_json(&self, host: HostId, network_id: &str) -> Map<String, Value> {
        let entry = |container: &Container| {
            let endpoint = container.endpoint(network_id)?;
            let ipv4 = endpoint
                .address
                .map_or(String::new(), |address| format!("{address}/{}", endpoint.prefix_bits));
            let ipv6 = match endpoint.ipv6_address() {
                "" => String::new(),
                address => format!("{address}/{IPV6_PREFIX_BITS}"),
            };
            let fields = json!({
                "Name": container.name, "EndpointID": endpoint.id, "MacAddress": endpoint.config.mac_address,
                "IPv4Address": ipv4, "IPv6Address": ipv6,
            });
            Some((container.id.clone(), fields))
        };
        self.running(host).filter_map(entry).collect()
    }

    /// Refuses the removal of a network that a running container is connected to.
    pub(crate) fn check_unused(&self, host: HostId, network: &NetworkSummary) -> Result<(), Response> {
        let Some(user) = self.running(host).find(|container| container.endpoint(&network.id).is_some())
        else {
            return Ok(());
        };
        let problem = format!(
            "error while removing network: network {} has active endpoints (name:\"{}\" id:\"{}\")",
            network.name,
            user.name,
            short_id(&user.id)
        );
        Err(Response::error(403, &problem))
    }

    /// Resolves a name, alias or link of a running container that shares a network with `client`.
    pub(super) fn resolve(&self, host: HostId, client: &Container, name: &str) -> Option<Ipv4Addr> {
        client.endpoints.iter().find_map(|own| {
            let mut links = own.config.links.iter().flatten().filter_map(|link| link.split_once(':'));
            let name = match links.find(|(_, alias)| *alias == name) {
                Some((linked, _)) => linked,
                None if PREDEFINED.contains(&own.network_name.as_str()) => return None,
                None => name,
            };
            self.running(host).find_map(|container| {
                let endpoint = container.endpoint(&own.network_id)?;
                let has_alias = endpoint.config.aliases.iter().flatten().any(|alias| alias == name);
                endpoint
                    .address
                    .filter(|_| container.name == name || short_id(&container.id) == name || has_alias)
            })
        })
    }
}

impl Standalone {
    pub(crate) fn connect(&mut self, endpoint: Endpoint) -> Response {
        let container = &mut self.container;
        if container.endpoint(&endpoint.network_id).is_some() {
            let problem = format!(
                "endpoint with name {} already exists in network {}",
                container.name, endpoint.network_name
            );
            return Response::error(403, &problem);
        }
        container.endpoints.push(endpoint);
        Response::empty(200)
    }

    pub(crate) fn disconnect(&mut self, network: &NetworkSummary) -> Response {
        let container = &mut self.container;
        if container.endpoint(&network.id).is_none() {
            let problem = format!("container {} is not connected to network {}", container.id, network.name);
            return Response::error(403, &problem);
        }
        container.endpoints.retain(|endpoint| endpoint.network_id != network.id);
        Response::empty(200)
    }
}
