//! Local networks that clients create, such as bridges. Only standalone containers can be connected to them.
use std::net::Ipv4Addr;

use docker_api::{Ipam, IpamPool, NetworkSpec};
use serde_json::{Value, json};
use sim_core::NetworkSummary;
use sim_core::kernel::SimTime;
use sim_core::model::{HostId, Subnet};

use super::{hex_id, unique};
use crate::clock::Clock;
use crate::filters::{Filters, has_label};
use crate::http::Response;

/// The local networks of all hosts, without the predefined ones.
#[derive(Clone, Debug, Default)]
pub(crate) struct LocalNetworks {
    networks: Vec<LocalNetwork>,
    /// The number of networks so far, including removed ones.
    created: u32,
}

#[derive(Clone, Debug)]
pub(crate) struct LocalNetwork {
    host: HostId,
    pub(crate) summary: NetworkSummary,
    /// The request, with the driver filled in.
    spec: NetworkSpec,
    ipam: Ipam,
    created_at: SimTime,
}

impl LocalNetworks {
    pub(crate) fn on(&self, host: HostId) -> impl Iterator<Item = &LocalNetwork> {
        self.networks.iter().filter(move |network| network.host == host)
    }

    pub(crate) fn labelled(&self, host: HostId, labels: &Filters) -> impl Iterator<Item = &LocalNetwork> {
        self.on(host).filter(|network| labels.accept(|_, label| has_label(&network.spec.labels, label)))
    }

    /// A network by its name or full id.
    pub(crate) fn find(&self, host: HostId, reference: &str) -> Option<&LocalNetwork> {
        self.on(host).find(|network| network.summary.name == reference || network.summary.id == reference)
    }

    /// A network by a unique prefix of its id.
    pub(crate) fn find_by_prefix(&self, host: HostId, prefix: &str) -> Option<&LocalNetwork> {
        unique(self.on(host).filter(|network| network.summary.id.starts_with(prefix)))
    }

    /// Creates a network. `of_engine` are the networks that the simulated engine knows.
    pub(crate) fn create(
        &mut self,
        host: HostId,
        mut spec: NetworkSpec,
        of_engine: &[NetworkSummary],
        now: SimTime,
    ) -> Result<Response, Response> {
        match spec.driver.as_str() {
            _ if spec.config_only => "null".clone_into(&mut spec.driver),
            "" => "bridge".clone_into(&mut spec.driver),
            "bridge" | "macvlan" | "ipvlan" => {}
            driver @ ("host" | "null") => {
                return Err(Response::error(
                    403,
                    &format!("only one instance of \"{driver}\" network is allowed"),
                ));
            }
            driver => return Err(Response::error(404, &format!("plugin {driver:?} not found"))),
        }
        if spec.name.trim().is_empty() {
            return Err(Response::error(400, "invalid name: name is empty"));
        }
        let known = || of_engine.iter().chain(self.on(host).map(|network| &network.summary));
        if known().any(|network| network.name == spec.name) {
            return Err(Response::error(409, &format!("network with name {} already exists", spec.name)));
        }
        let local = known().filter(|network| !network.is_swarm);
        let taken: Vec<Subnet> =
            local.flat_map(|network| &network.subnets).map(|(subnet, _)| *subnet).collect();
        self.inherit(host, &mut spec)?;
        let mut ipam = spec.ipam.take().unwrap_or_default();
        let mut summary = NetworkSummary::default();
        if !spec.config_only {
            summary.subnets = allocate_subnets(&mut ipam.config, &taken)?;
        }
        summary.id = hex_id(&format!("network:{}-{}", host.0, self.created));
        summary.name.clone_from(&spec.name);
        let response = Response::json(201, &json!({ "Id": summary.id, "Warning": "" }));
        self.networks.push(LocalNetwork { host, summary, spec, ipam, created_at: now });
        self.created += 1;
        Ok(response)
    }

    /// Gives a spec the settings of the network that its `ConfigFrom` names.
    fn inherit(&self, host: HostId, spec: &mut NetworkSpec) -> Result<(), Response> {
        let name = &spec.config_from.network;
        if name.is_empty() {
            return Ok(());
        }
        let source = self.find(host, name).filter(|source| source.spec.config_only);
        let source = source
            .ok_or_else(|| Response::error(404, &format!("configuration network {name:?} does not exist")))?;
        let has_pools =
            spec.ipam.as_ref().is_some_and(|ipam| !ipam.config.is_empty() || !ipam.options.is_empty());
        if has_pools || spec.enable_ipv6 || !spec.labels.is_empty() || !spec.options.is_empty() {
            let problem = "user-specified configurations are not supported if the network depends on a configuration network";
            return Err(Response::error(403, problem));
        }
        (spec.enable_ipv4, spec.enable_ipv6) = (source.spec.enable_ipv4, source.spec.enable_ipv6);
        spec.labels.clone_from(&source.spec.labels);
        spec.options.clone_from(&source.spec.options);
        spec.ipam = Some(source.ipam.clone());
        Ok(())
    }

    /// Removes the network with this id. False if it is not one of these.
    pub(crate) fn remove(&mut self, id: &str) -> bool {
        let before = self.networks.len();
        self.networks.retain(|network| network.summary.id != id);
        self.networks.len() < before
    }
}

impl LocalNetwork {
    /// The network as the API returns it, without its containers.
    pub(crate) fn json(&self, clock: Clock) -> Value {
        let (spec, ipam) = (&self.spec, &self.ipam);
        let driver = if ipam.driver.is_empty() { "default" } else { &ipam.driver };
        let options = Some(&ipam.options).filter(|options| !options.is_empty());
        json!({
            "Name": spec.name, "Id": self.summary.id, "Created": clock.rfc3339(self.created_at), "Scope": "local",
            "Driver": spec.driver, "EnableIPv4": spec.enable_ipv4.unwrap_or(true), "EnableIPv6": spec.enable_ipv6,
            "IPAM": { "Driver": driver, "Options": options, "Config": ipam.config },
            "Internal": spec.internal, "Attachable": spec.attachable, "Ingress": false,
            "ConfigFrom": { "Network": spec.config_from.network }, "ConfigOnly": spec.config_only, "Containers": {},
            "Options": spec.options, "Labels": spec.labels,
        })
    }
}

/// Checks the requested pools, fills in their gateways, and adds a free IPv4 pool if there is none. Returns the IPv4
/// subnets with their gateways.
fn allocate_subnets(
    pools: &mut Vec<IpamPool>,
    taken: &[Subnet],
) -> Result<Vec<(Subnet, Ipv4Addr)>, Response> {
    let is_free = |subnet: &Subnet| !taken.iter().any(|other| other.overlaps(*subnet));
    let is_ipv6 = |pool: &IpamPool| pool.subnet.contains(':');
    if pools.iter().all(is_ipv6) {
        let exhausted = || Response::error(400, "all predefined address pools have been fully subnetted");
        let mut pool = IpamPool::default();
        pool.subnet = default_pools().find(is_free).ok_or_else(exhausted)?.to_string();
        pools.insert(0, pool);
    }
    let mut subnets = Vec::new();
    for pool in pools.iter_mut().filter(|pool| !is_ipv6(pool)) {
        let invalid = || format!("invalid subnet {:?}: expected one such as 172.28.0.0/16", pool.subnet);
        let subnet = parse_subnet(&pool.subnet).ok_or_else(|| Response::error(400, &invalid()))?;
        if !is_free(&subnet) {
            return Err(Response::error(403, "Pool overlaps with other one on this address space"));
        }
        if pool.gateway.is_empty() {
            pool.gateway = Ipv4Addr::from_bits(subnet.address.to_bits() + 1).to_string();
        }
        let gateway = pool.gateway.parse();
        subnets.push((
            subnet,
            gateway.map_err(|_| Response::error(400, &format!("invalid gateway {}", pool.gateway)))?,
        ));
    }
    Ok(subnets)
}

/// Docker's default address pools for local networks.
fn default_pools() -> impl Iterator<Item = Subnet> {
    let large = (17..32).map(|second| Subnet { address: Ipv4Addr::new(172, second, 0, 0), prefix_bits: 16 });
    let small =
        (0..16).map(|index| Subnet { address: Ipv4Addr::new(192, 168, 16 * index, 0), prefix_bits: 20 });
    large.chain(small)
}

/// Parses an IPv4 subnet that has room for a gateway and a container.
fn parse_subnet(text: &str) -> Option<Subnet> {
    let (address, bits) = text.split_once('/')?;
    let subnet = Subnet { address: address.parse().ok()?, prefix_bits: bits.parse().ok()? };
    (subnet.prefix_bits <= 30).then(|| subnet.aligned())
}
