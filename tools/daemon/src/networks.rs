//! Networks that an engine has for itself, such as bridges. Tasks are only on networks of the swarm, but containers that
//! clients create can be on these.
use std::net::Ipv4Addr;

use serde_json::{Value, json};
use sim_core::EngineQuery;
use sim_core::model::HostId;

use crate::changes::{field, quoted};
use crate::filters::{self, has_label};
use crate::http::{Request, Response};
use crate::own_containers::digest;
use crate::session::{Reply, Session, Success};

/// The networks that clients have created on each host, without those of the swarm.
#[derive(Clone, Debug, Default)]
pub(crate) struct LocalNetworks {
    networks: Vec<(HostId, Value)>,
    /// How many there have ever been.
    created: u32,
}

impl LocalNetworks {
    fn of(&self, host: HostId) -> impl Iterator<Item = &Value> {
        self.networks.iter().filter(move |(of, _)| *of == host).map(|(_, network)| network)
    }

    /// Removes a network. False if there is none with this id.
    fn remove(&mut self, host: HostId, id: &Value) -> bool {
        let before = self.networks.len();
        self.networks.retain(|(of, network)| *of != host || network["Id"] != *id);
        self.networks.len() < before
    }
}

impl Session {
    /// The networks that match filters.
    pub(crate) fn list_networks(&self, host: HostId, filters: Vec<(String, String)>) -> Response {
        match self.networks(host, filters) {
            Ok(networks) => Response::json(200, Value::from(networks).to_string()),
            Err(refused) => refused,
        }
    }

    fn networks(&self, host: HostId, filters: Vec<(String, String)>) -> Result<Vec<Value>, Response> {
        let local: Vec<Value> =
            self.aside.networks.of(host).filter(|one| matches(one, &filters)).cloned().collect();
        let response = self.ask(host, &EngineQuery::Networks(filters));
        if response.status != 200 {
            return Err(response);
        }
        let mut networks: Vec<Value> = serde_json::from_slice(&response.body).unwrap_or_default();
        networks.extend(local);
        Ok(networks)
    }

    /// A network by its name, its id, or the beginning of its id.
    pub(crate) fn network(&self, host: HostId, reference: &str, scope: Option<&str>) -> Response {
        let missing = || Response::error(404, &format!("network {reference} not found"));
        let found = |network: &Value| Response::json(200, network.to_string());
        let exact =
            self.aside.networks.of(host).find(|one| one["Name"] == reference || one["Id"] == reference);
        let response =
            exact.map_or_else(|| self.ask(host, &EngineQuery::Network(reference.to_owned())), found);
        let begins = |one: &&Value| one["Id"].as_str().is_some_and(|id| id.starts_with(reference));
        let mut similar = self.aside.networks.of(host).filter(begins);
        let response = match (response.status, similar.next(), similar.next()) {
            (404, Some(only), None) => found(only),
            _ => response,
        };
        if response.status != 200 {
            return response;
        }
        let mut network: Value = serde_json::from_slice(&response.body).unwrap_or_default();
        if scope.is_some_and(|scope| !scope.is_empty() && network["Scope"] != scope) {
            return missing();
        }
        let own = self.aside.containers.in_network(host, &network);
        if own.is_empty() {
            return response;
        }
        if let Some(containers) = network["Containers"].as_object_mut() {
            containers.extend(own);
        }
        found(&network)
    }

    pub(crate) fn create_network(&mut self, host: HostId, request: &Request, body: &Value) -> Reply {
        let text = |name: &str| field(body, name).as_str().unwrap_or_default();
        if text("Driver") == "overlay" || text("Scope") == "swarm" {
            return self.create(host, "network", request, body, "Id");
        }
        Reply::Done(match self.local_network(host, body) {
            Ok(network) => {
                let created = json!({ "Id": network["Id"], "Warning": "" });
                self.aside.networks.networks.push((host, network));
                self.aside.networks.created += 1;
                Response::json(201, created.to_string())
            }
            Err(refused) => refused,
        })
    }

    /// The network that a client describes.
    fn local_network(&self, host: HostId, body: &Value) -> Result<Value, Response> {
        let name = field(body, "Name").as_str().unwrap_or_default();
        let driver = match field(body, "Driver").as_str().unwrap_or_default() {
            "" => "bridge",
            driver @ ("bridge" | "macvlan" | "ipvlan") => driver,
            driver @ ("host" | "null") => {
                let problem = format!("only one instance of \"{driver}\" network is allowed");
                return Err(Response::error(403, &problem));
            }
            driver => return Err(Response::error(404, &format!("plugin {driver:?} not found"))),
        };
        if name.trim().is_empty() {
            return Err(Response::error(400, "invalid name: name is empty"));
        }
        let known = self.networks(host, Vec::new())?;
        if known.iter().any(|network| network["Name"] == name) {
            return Err(Response::error(409, &format!("network with name {name} already exists")));
        }
        let pools = pools(field(field(body, "IPAM"), "Config"), &known)?;
        let is_set = |name: &str| field(body, name) == &json!(true);
        let map = |value: &Value| if value.is_object() { value.clone() } else { json!({}) };
        let id = digest(&format!("network:{}-{}", host.0, self.aside.networks.created));
        Ok(json!({
            "Name": name,
            "Id": id,
            "Created": self.real_time(self.cluster().now()),
            "Scope": "local",
            "Driver": driver,
            "EnableIPv4": field(body, "EnableIPv4") != &json!(false),
            "EnableIPv6": is_set("EnableIPv6"),
            "IPAM": { "Driver": "default", "Options": null, "Config": pools },
            "Internal": is_set("Internal"),
            "Attachable": is_set("Attachable"),
            "Ingress": false,
            "ConfigFrom": { "Network": "" },
            "ConfigOnly": false,
            "Containers": {},
            "Options": map(field(body, "Options")),
            "Labels": map(field(body, "Labels")),
        }))
    }

    pub(crate) fn remove_network(&mut self, host: HostId, reference: &str) -> Reply {
        let response = self.network(host, reference, None);
        let network: Value = serde_json::from_slice(&response.body).unwrap_or_default();
        if let Some((id, container)) = self.aside.containers.in_network(host, &network).iter().next() {
            let name = container["Name"].as_str().unwrap_or_default();
            let problem = format!(
                "error while removing network: network {reference} has active endpoints (name:\"{name}\" id:\"{}\")",
                &id[..12]
            );
            return Reply::Done(Response::error(403, &problem));
        }
        if response.status == 200 && self.aside.networks.remove(host, &network["Id"]) {
            return Reply::Done(Response::empty(204));
        }
        self.remove(host, "network rm", reference)
    }

    /// Removes the networks that nothing uses. As the engine, it tries to remove all of the swarm.
    pub(crate) fn prune_networks(&mut self, host: HostId, request: &Request) -> Reply {
        let networks = filters::of_prune(request).and_then(|filters| self.networks(host, filters));
        let networks = match networks {
            Ok(networks) => networks,
            Err(refused) => return Reply::Done(refused),
        };
        let (mut removed, mut of_swarm) = (Vec::new(), String::new());
        for network in networks {
            let name = network["Name"].as_str().unwrap_or_default();
            if self.aside.networks.remove(host, &network["Id"]) {
                removed.push(name.to_owned());
            } else if network["Scope"] == "swarm" && network["Ingress"] != true {
                of_swarm += &format!(" {}", quoted(name));
            }
        }
        if of_swarm.is_empty() {
            return Reply::Done(pruned(&removed));
        }
        self.send(host, &format!("network rm{of_swarm}"), None, Success::Pruned(removed))
    }
}

/// The answer that names the removed networks.
pub(crate) fn pruned(networks: &[String]) -> Response {
    let names = if networks.is_empty() { Value::Null } else { json!(networks) };
    Response::json(200, json!({ "NetworksDeleted": names }).to_string())
}

/// True if a network matches one value of each filter.
fn matches(network: &Value, filters: &[(String, String)]) -> bool {
    let text = |key: &str| network[key].as_str().unwrap_or_default();
    filters::matches(filters, |filter, value| match filter {
        "name" => text("Name").contains(value),
        "id" => text("Id").starts_with(value),
        "driver" => text("Driver") == value,
        "scope" => text("Scope") == value,
        "type" => value == "custom",
        "dangling" => ["true", "1"].contains(&value),
        "label" => has_label(&network["Labels"], value),
        _ => false,
    })
}

/// The address ranges of a new network: those that the client wants, and a free one if it wants none of IPv4.
fn pools(wanted: &Value, networks: &[Value]) -> Result<Vec<Value>, Response> {
    let local = networks.iter().filter(|network| network["Scope"] == "local");
    let pools = local.filter_map(|network| network["IPAM"]["Config"].as_array()).flatten();
    let taken: Vec<(u32, u32)> = pools.filter_map(|pool| range(pool["Subnet"].as_str()?)).collect();
    let is_taken = |(first, last): (u32, u32)| taken.iter().any(|(from, to)| first <= *to && *from <= last);
    let (mut pools, mut has_range) = (Vec::new(), false);
    for pool in wanted.as_array().into_iter().flatten() {
        let subnet = field(pool, "Subnet").as_str().unwrap_or_default();
        let range = range(subnet);
        if range.is_none() && !subnet.contains("::") {
            let problem = format!("invalid subnet {subnet:?}: expected one such as 172.28.0.0/16");
            return Err(Response::error(400, &problem));
        }
        if range.is_some_and(is_taken) {
            return Err(Response::error(403, "Pool overlaps with other one on this address space"));
        }
        let mut pool = pool.as_object().cloned().unwrap_or_default();
        pool.retain(|_, value| !value.is_null() && *value != json!({}) && value != "");
        if let Some((first, _)) = range {
            has_range = true;
            pool.entry("Gateway").or_insert_with(|| Ipv4Addr::from_bits(first + 1).to_string().into());
        }
        pools.push(Value::Object(pool));
    }
    if !has_range {
        let large = (17..32).map(|second| format!("172.{second}.0.0/16"));
        let small = (0..=240).step_by(16).map(|third| format!("192.168.{third}.0/20"));
        let free = large.chain(small).find_map(|subnet| {
            let free = range(&subnet).filter(|range| !is_taken(*range))?;
            Some(json!({ "Subnet": subnet, "Gateway": Ipv4Addr::from_bits(free.0 + 1).to_string() }))
        });
        let none = || Response::error(400, "all predefined address pools have been fully subnetted");
        pools.insert(0, free.ok_or_else(none)?);
    }
    Ok(pools)
}

/// The first and the last address of an IPv4 subnet.
pub(crate) fn range(subnet: &str) -> Option<(u32, u32)> {
    let (address, bits) = subnet.split_once('/')?;
    let (address, bits): (Ipv4Addr, u32) = (address.parse().ok()?, bits.parse().ok()?);
    let others = u32::MAX.checked_shr(bits).unwrap_or(0);
    let is_wide_enough = bits <= 30;
    is_wide_enough.then_some((address.to_bits() & !others, address.to_bits() | others))
}
