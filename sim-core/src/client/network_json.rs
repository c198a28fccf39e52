//! `docker network inspect`: a network of the swarm or of the client's own engine, and what is attached to it there.
use std::collections::BTreeMap;
use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;

use super::service_json::{labels_json, meta};
use super::{DisplayContext, NetworkSummary, SHORT_ID, hex_id};
use crate::kernel::{SimTime, SortIndirect, SortedMap, SortedSet};
use crate::model::json::{Json, Object};
use crate::model::network::{BRIDGE_SUBNET, free_bridge_subnet};
use crate::model::network_extras::NetworkExtras;
use crate::model::standalone::{Bridge, BridgeSpec};
use crate::model::{AllocatedSubnet, HostId, Network, NetworkSpec, NodeId, Subnet, TaskId};
use crate::protocol::{ContainerListing, ContainerState, EngineNetworks, JoinedNetwork};

/// The networks of every engine, with their drivers. The second one exists only in a swarm.
const LOCAL_NETWORKS: [(&str, &str); 4] =
    [("bridge", "bridge"), (GATEWAY_NETWORK, "bridge"), ("host", "host"), ("none", "null")];
/// The network through which containers on overlay networks reach the world outside.
pub(super) const GATEWAY_NETWORK: &str = "docker_gwbridge";

/// The fields of a network in the engine's API.
pub(super) const FIELDS: [&str; 19] = [
    "Name",
    "Id",
    "ID",
    "Created",
    "Scope",
    "Driver",
    "EnableIPv4",
    "EnableIPv6",
    "IPAM",
    "Internal",
    "Attachable",
    "Ingress",
    "ConfigFrom",
    "ConfigOnly",
    "Options",
    "Labels",
    "Peers",
    "Containers",
    "Status",
];

/// The options of the bridges of every engine.
const BRIDGE_OPTIONS: [(&str, &str); 6] = [
    ("com.docker.network.bridge.default_bridge", "true"),
    ("com.docker.network.bridge.enable_icc", "true"),
    ("com.docker.network.bridge.enable_ip_masquerade", "true"),
    ("com.docker.network.bridge.host_binding_ipv4", "0.0.0.0"),
    ("com.docker.network.bridge.name", "docker0"),
    ("com.docker.network.driver.mtu", "1500"),
];
const GATEWAY_OPTIONS: [(&str, &str); 3] = [
    ("com.docker.network.bridge.enable_icc", "false"),
    ("com.docker.network.bridge.enable_ip_masquerade", "true"),
    ("com.docker.network.bridge.name", GATEWAY_NETWORK),
];

/// What is attached to a network, by the id of the container.
type Attached = BTreeMap<String, Endpoint>;

/// Something with an address on a network.
struct Endpoint {
    name: String,
    address: Ipv4Addr,
    /// The address with the length of its prefix.
    range: String,
}

impl Endpoint {
    fn new(name: String, address: Ipv4Addr, subnet: Subnet) -> Self {
        Endpoint { name, address, range: format!("{address}/{}", subnet.prefix_bits) }
    }
}

/// The driver, which a network has only once it has its subnet (spec networking 3.2).
pub(super) fn allocated_driver(network: &Network) -> &str {
    if network.allocated.is_some() { network.spec.driver() } else { "" }
}

/// The network of a task as the engine's API returns it with the task.
pub(super) fn attachment_json(network: &Network, view: DisplayContext) -> Object {
    let NetworkSpec { annotations, ingress, attachable, internal, .. } = &*network.spec;
    let named = |name: &str| Object::new().set_unless_empty("Name", name);
    let spec = Object::new()
        .set("Name", &annotations.name)
        .set("Labels", labels_json(&annotations.labels))
        .set("DriverConfiguration", named(network.spec.driver()))
        .set_unless_empty("Internal", *internal)
        .set_unless_empty("Attachable", *attachable)
        .set_unless_empty("Ingress", *ingress)
        .set("IPAMOptions", Object::new().set("Driver", named("default")))
        .set("Scope", "swarm");
    let allocated = network.allocated.iter().flatten();
    let vxlans: Vec<String> = allocated.clone().map(|subnet| subnet.vxlan.to_string()).collect();
    let vxlans = Object::map().set("com.docker.network.driver.overlay.vxlanid_list", vxlans.join(","));
    let configs = allocated.map(|AllocatedSubnet { subnet, gateway, .. }| subnet_json(*subnet, *gateway));
    let ipam = Object::new().set("Driver", named("default")).set("Configs", configs.collect::<Json>());
    meta(network.id.text(view.seed), network.meta)
        .set("Spec", spec)
        .set("DriverState", named(allocated_driver(network)).set("Options", vxlans))
        .set("IPAMOptions", ipam)
}

/// A network of the swarm as the engine's API returns it. What is attached to it is known if it exists on the engine.
pub(super) fn network_json(network: &Network, engine: &EngineNetworks, view: DisplayContext) -> Json {
    let NetworkSpec { annotations, options, ingress, attachable, internal, ipam_driver, .. } = &*network.spec;
    let allocated = network.allocated.iter().flatten();
    let (extras, mut options) = (&network.spec.extras, options.clone());
    let config = pools_json(network, extras);
    let vxlans: Vec<String> = allocated.map(|subnet| subnet.vxlan.to_string()).collect();
    if !vxlans.is_empty() {
        options.insert("com.docker.network.driver.overlay.vxlanid_list".to_owned(), vxlans.join(","));
    }
    let is_allocated = network.allocated.is_some();
    let driver = if ipam_driver.is_empty() { "default" } else { ipam_driver };
    let null = || Json::Null;
    // A network that was refused its subnet has none of this.
    let (ipam, options): (Object, Json) = if is_allocated {
        let ipam_options =
            if extras.ipam_options.is_empty() { null() } else { labels_json(&extras.ipam_options).into() };
        let ipam = Object::new().set("Driver", driver).set("Options", ipam_options).set("Config", config);
        (ipam, labels_json(&options).into())
    } else {
        (Object::new().set("Driver", "").set("Options", null()).set("Config", null()), null())
    };
    let joined = engine.get(network.id);
    // A manager leaves out empty labels, an engine with the network does not.
    let labels: Json = if annotations.labels.is_empty() && joined.is_none() {
        null()
    } else {
        labels_json(&annotations.labels).into()
    };
    let attached = joined.map_or_else(Attached::new, |joined| attached(network, joined, engine, view.seed));
    let subnets: Vec<Subnet> = network.allocated.iter().flatten().map(|allocated| allocated.subnet).collect();
    let in_use = engine.in_use.iter().filter(|(subnet, _)| subnets.contains(subnet));
    let in_use: Vec<(Subnet, u64)> = in_use.copied().collect();
    Object::new()
        .set("Name", &annotations.name)
        .set("Id", network.id.text(view.seed))
        .alias("ID", network.id.text(view.seed))
        .set("Created", network.meta.created_at)
        .set("Scope", "swarm")
        .set("Driver", allocated_driver(network))
        .set("EnableIPv4", true)
        .set("EnableIPv6", extras.ipv6)
        .set("IPAM", ipam)
        .set("Internal", *internal)
        .set("Attachable", *attachable)
        .set("Ingress", *ingress)
        .set("ConfigFrom", Object::new().set("Network", &extras.config_from))
        .set("ConfigOnly", extras.config_only)
        .set("Options", options)
        .set("Labels", labels)
        .set_unless_empty("Peers", joined.map_or(Json::List(Vec::new()), |joined| peers(joined, view.seed)))
        .set("Containers", containers_json(&attached, network.name(), view.seed))
        .set_some("Status", (!in_use.is_empty()).then(|| status_json(&in_use)))
        .into()
}

/// A network that exists on one engine only.
pub(crate) struct LocalNetwork {
    pub(crate) summary: NetworkSummary,
    pub(super) spec: Arc<BridgeSpec>,
    /// None for a predefined one.
    pub(super) created_at: Option<SimTime>,
}

/// The predefined networks of an engine, and those of its users. `own_node` is its node, if it is in a swarm. Their
/// ids differ between engines.
pub(crate) fn local_networks(
    own_node: Option<NodeId>,
    bridges: &[Arc<Bridge>],
    seed: u64,
) -> Vec<LocalNetwork> {
    let present =
        LOCAL_NETWORKS.into_iter().filter(|(name, _)| own_node.is_some() || *name != GATEWAY_NETWORK);
    let taken: Vec<Subnet> =
        bridges.iter().flat_map(|bridge| &bridge.subnets).map(|(subnet, _)| *subnet).collect();
    let predefined = |(name, driver): (&str, &str)| {
        let (subnet, options): (Option<Subnet>, &[(&str, &str)]) = match name {
            "bridge" => (Some(BRIDGE_SUBNET), &BRIDGE_OPTIONS),
            GATEWAY_NETWORK => (free_bridge_subnet(&taken), &GATEWAY_OPTIONS),
            _ => (None, &[]),
        };
        let summary = NetworkSummary {
            id: hex_id(seed, name, &[own_node.map_or(0, |node| u64::from(node.0) + 1)]),
            name: name.to_owned(),
            subnets: subnet.into_iter().map(|subnet| (subnet, nth(subnet, 1))).collect(),
            ..NetworkSummary::default()
        };
        let options = options.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect();
        let spec = Arc::new(BridgeSpec { driver: driver.to_owned(), options, ..BridgeSpec::default() });
        LocalNetwork { summary, spec, created_at: None }
    };
    let of_user = |bridge: &Arc<Bridge>| {
        let (id, name, subnets) = (bridge.id.clone(), bridge.spec.name.clone(), bridge.subnets.clone());
        let summary = NetworkSummary { id, name, subnets, ..NetworkSummary::default() };
        LocalNetwork { summary, spec: Arc::clone(&bridge.spec), created_at: Some(bridge.created_at) }
    };
    present.map(predefined).chain(bridges.iter().map(of_user)).collect()
}

/// Finds a local network of an engine by its name, its id, or a unique prefix of its id.
pub(crate) fn find_local_network(
    reference: &str,
    own_node: Option<NodeId>,
    bridges: &[Arc<Bridge>],
    seed: u64,
) -> Option<LocalNetwork> {
    let mut networks = local_networks(own_node, bridges, seed);
    if networks.iter().any(|network| network.summary.name == reference) {
        networks.retain(|network| network.summary.name == reference);
    } else {
        networks.retain(|network| !reference.is_empty() && network.summary.id.starts_with(reference));
    }
    networks.pop().filter(|_| networks.is_empty())
}

/// Such a network as the engine's API returns it.
pub(super) fn local_network_json(
    network: LocalNetwork,
    engine: &EngineNetworks,
    view: DisplayContext,
) -> Json {
    let LocalNetwork { summary, spec, created_at } = network;
    let (name, id) = (summary.name.as_str(), &summary.id);
    let subnet = summary.subnets.first().map(|(subnet, _)| *subnet);
    let pools = summary.subnets.iter().map(|(subnet, gateway)| subnet_json(*subnet, *gateway));
    let config = if subnet.is_some() { pools.collect() } else { Json::Null };
    let attached = attached_locally(&summary, engine, view.seed);
    // The first and the last address are reserved, and the gateway has the second one.
    let in_use = subnet.map(|subnet| (subnet, attached.len() as u64 + 3));
    Object::new()
        .set("Name", name)
        .set("Id", id)
        .alias("ID", id)
        .set("Created", created_at.unwrap_or_default())
        .set("Scope", "local")
        .set("Driver", &spec.driver)
        .set("EnableIPv4", true)
        .set("EnableIPv6", false)
        .set("IPAM", Object::new().set("Driver", "default").set("Options", Json::Null).set("Config", config))
        .set("Internal", spec.internal)
        .set("Attachable", spec.attachable)
        .set("Ingress", false)
        .set("ConfigFrom", Object::new().set("Network", ""))
        .set("ConfigOnly", false)
        .set("Options", labels_json(&spec.options))
        .set("Labels", labels_json(&spec.labels))
        .alias("Peers", Json::List(Vec::new()))
        .set("Containers", containers_json(&attached, name, view.seed))
        .set_some("Status", in_use.map(|in_use| status_json(&[in_use])))
        .into()
}

fn subnet_json(subnet: Subnet, gateway: Ipv4Addr) -> Object {
    Object::new()
        .set("Subnet", subnet.to_string())
        .set_unless_empty("IPRange", "")
        .set("Gateway", gateway.to_string())
        .alias("AuxAddress", Object::map())
}

/// The subnets of a network of the swarm, in the order of its request.
fn pools_json(network: &Network, extras: &NetworkExtras) -> Json {
    let allocated = network.allocated.iter().flatten();
    let mut pools: Vec<_> =
        allocated.map(|pool| (pool.subnet.to_string(), pool.gateway.to_string())).collect();
    for (index, pool) in &extras.ipv6_subnets {
        pools.insert(pools.len().min(*index), pool.clone());
    }
    let pool_json = |(index, (subnet, gateway)): (usize, (String, String))| {
        let reserved = extras.auxiliary_addresses.get(&index).map(labels_json);
        Object::new()
            .set("Subnet", subnet)
            .set_unless_empty("IPRange", extras.ip_ranges.get(&index).map_or("", String::as_str))
            .set("Gateway", gateway)
            .set_some("AuxiliaryAddresses", reserved.clone())
            .alias("AuxAddress", reserved.unwrap_or_else(Object::map))
    };
    pools.into_iter().enumerate().map(pool_json).collect()
}

/// The address at this index in a subnet, counted from 0.
fn nth(subnet: Subnet, place: u32) -> Ipv4Addr {
    Ipv4Addr::from_bits(subnet.address.to_bits() + place)
}

fn running(engine: &EngineNetworks) -> impl Iterator<Item = &ContainerListing> {
    engine.containers.iter().filter(|container| container.state == ContainerState::Running)
}

/// The containers of the engine on a network of the swarm, and the engine's own load balancer.
fn attached(network: &Network, joined: &JoinedNetwork, engine: &EngineNetworks, seed: u64) -> Attached {
    let subnet = |address: Ipv4Addr| {
        let subnets = network.allocated.iter().flatten().map(|allocated| allocated.subnet);
        subnets.into_iter().find(|subnet| subnet.contains(address))
    };
    let endpoint = |name: String, address: Ipv4Addr| Some(Endpoint::new(name, address, subnet(address)?));
    let containers = running(engine).filter_map(|container| {
        let attachment = container.task.networks.iter().find(|known| known.network.id == network.id)?;
        let address = *attachment.addresses.first()?;
        Some((container.task.id.container_id(seed), endpoint(container.name.clone(), address)?))
    });
    let name = network.name();
    let balancer = joined.balancer.and_then(|address| {
        let id = if network.spec.ingress { "ingress-sbox".to_owned() } else { format!("lb-{name}") };
        Some((id, endpoint(format!("{name}-endpoint"), address)?))
    });
    containers.chain(balancer).collect()
}

/// The running containers that have this property, the oldest first.
fn oldest_first(
    containers: &[ContainerListing],
    is_meant: impl Fn(&ContainerListing) -> bool,
) -> Vec<&ContainerListing> {
    let running = containers.iter().filter(|container| container.state == ContainerState::Running);
    let mut meant: Vec<&ContainerListing> = running.filter(|container| is_meant(container)).collect();
    meant.sort_indirect_by_key(|container| (container.times.created_at, container.task.id));
    meant
}

fn is_on(container: &ContainerListing, driver: &str) -> bool {
    container.task.networks.iter().any(|known| known.network.spec.driver() == driver)
}

/// The addresses of the containers of tasks on the default bridge: one after the other, around those of standalone ones.
pub(crate) fn bridge_addresses(containers: &[ContainerListing]) -> Vec<(TaskId, Ipv4Addr)> {
    let connections = containers
        .iter()
        .flat_map(|container| &container.standalone)
        .flat_map(|standalone| &standalone.connections);
    let taken: SortedSet<Ipv4Addr> =
        connections.filter_map(|connection| Some(connection.address?.0)).collect();
    let free = (2..).map(|place| nth(BRIDGE_SUBNET, place)).filter(|address| !taken.contains(address));
    let of_tasks = oldest_first(containers, |container| {
        container.standalone.is_none() && (container.task.networks.is_empty() || is_on(container, "bridge"))
    });
    of_tasks.into_iter().map(|container| container.task.id).zip(free).collect()
}

/// The containers on a network of the engine itself. Those on the swarm's overlay networks reach the world through one of
/// them.
fn attached_locally(network: &NetworkSummary, engine: &EngineNetworks, seed: u64) -> Attached {
    let name = network.name.as_str();
    if let (GATEWAY_NETWORK, &[(subnet, _)]) = (name, &network.subnets[..]) {
        let ingress = (!engine.joined.is_empty())
            .then(|| ("ingress-sbox".to_owned(), "gateway_ingress-sbox".to_owned()));
        let containers = oldest_first(&engine.containers, |container| is_on(container, "overlay"))
            .into_iter()
            .map(|container| {
                let sandbox = &hex_id(seed, "sandbox", &[u64::from(container.task.id.0)])[..SHORT_ID];
                (container.task.id.container_id(seed), format!("gateway_{sandbox}"))
            });
        // The gateway has the first address.
        let numbered = ingress.into_iter().chain(containers).zip(2..);
        return numbered
            .map(|((id, name), place)| (id, Endpoint::new(name, nth(subnet, place), subnet)))
            .collect();
    }
    let of_tasks: SortedMap<TaskId, Ipv4Addr> =
        bridge_addresses(&engine.containers).into_iter().filter(|_| name == "bridge").collect();
    let endpoint = |container: &ContainerListing| {
        let (address, subnet) = match &container.standalone {
            Some(standalone) => standalone
                .connections
                .iter()
                .find(|connection| connection.request.network == name)?
                .address
                .map(|(address, subnet, _)| (address, subnet))?,
            None => (*of_tasks.get(&container.task.id)?, BRIDGE_SUBNET),
        };
        Some((container.task.id.container_id(seed), Endpoint::new(container.name.clone(), address, subnet)))
    };
    running(engine).filter_map(endpoint).collect()
}

fn containers_json(attached: &Attached, network: &str, seed: u64) -> Object {
    attached.iter().fold(Object::map(), |object, (id, endpoint)| {
        let [a, b, c, d] = endpoint.address.octets();
        let endpoint = Object::new()
            .set("Name", &endpoint.name)
            .set("EndpointID", endpoint_id(network, id, endpoint.address, seed))
            .set("MacAddress", format!("02:42:{a:02x}:{b:02x}:{c:02x}:{d:02x}"))
            .set("IPv4Address", &endpoint.range)
            .set("IPv6Address", "");
        object.set(id, endpoint)
    })
}

/// The id of the endpoint that a container or a load balancer has on a network.
pub(crate) fn endpoint_id(network: &str, container: &str, address: Ipv4Addr, seed: u64) -> String {
    // A load balancer has the same name on every host.
    let salt =
        (container.starts_with("lb-") || container == "ingress-sbox").then_some(u64::from(address.to_bits()));
    hex_id(seed, &format!("endpoint {network} {container}"), salt.as_slice())
}

/// The engines on a network. Their names are random.
fn peers(joined: &JoinedNetwork, seed: u64) -> Json {
    let peer = |(host, address): &(HostId, IpAddr)| {
        let name = &hex_id(seed, "peer", &[u64::from(host.0)])[..SHORT_ID];
        Object::new().set("Name", name).set("IP", address.to_string())
    };
    joined.peers.iter().map(peer).collect()
}

/// How many addresses are left, which shows a full subnet.
fn status_json(in_use: &[(Subnet, u64)]) -> Object {
    let subnets = in_use.iter().fold(Object::map(), |object, (subnet, in_use)| {
        let all = 1_u64 << (32 - u32::from(subnet.prefix_bits));
        let counts =
            Object::new().set("IPsInUse", *in_use).set("DynamicIPsAvailable", all.saturating_sub(*in_use));
        object.set(&subnet.to_string(), counts)
    });
    Object::new().set("IPAM", Object::new().set("Subnets", subnets))
}
