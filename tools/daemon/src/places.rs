//! The places of containers in networks: their addresses, and the names by which they find each other. Only containers that
//! clients have created are meant here; the simulation has those of tasks.
use std::collections::BTreeSet;
use std::net::Ipv4Addr;

use serde_json::{Map, Value, json};
use sim_core::model::HostId;

use crate::changes::field;
use crate::http::Response;
use crate::networks::range;
use crate::own_containers::{OwnContainer, OwnContainers, digest};
use crate::session::Session;

impl OwnContainers {
    /// The containers in a network, as `docker network inspect` shows them.
    pub(crate) fn in_network(&self, host: HostId, network: &Value) -> Map<String, Value> {
        let shown = |one: &OwnContainer| {
            let (_, place) = one.networks.iter().find(|(_, place)| place["NetworkID"] == network["Id"])?;
            let address = |key: &str, bits: &str| match place[key].as_str() {
                Some(address) if !address.is_empty() => format!("{address}/{}", place[bits]),
                _ => String::new(),
            };
            let shown = json!({
                "Name": one.name, "EndpointID": place["EndpointID"], "MacAddress": place["MacAddress"],
                "IPv4Address": address("IPAddress", "IPPrefixLen"),
                "IPv6Address": address("GlobalIPv6Address", "GlobalIPv6PrefixLen"),
            });
            Some((one.id.clone(), shown))
        };
        self.of(host).filter(|one| one.state() == "running").filter_map(shown).collect()
    }

    /// The address of a running container that another one in the same network finds by this name. The engine's usual
    /// network has no names.
    pub(crate) fn resolve(&self, host: HostId, asking: &str, name: &str) -> Option<String> {
        let asking = self.of(host).find(|one| one.id == asking)?;
        asking.networks.iter().find_map(|(network, place)| {
            let links = place["Links"].as_array().into_iter().flatten().filter_map(Value::as_str);
            let linked = links.filter_map(|link| link.split_once(':')).find(|(_, alias)| *alias == name);
            if linked.is_none() && ["bridge", "host", "none"].contains(&network.as_str()) {
                return None;
            }
            let name = linked.map_or(name, |(container, _)| container);
            let mut running = self.of(host).filter(|one| one.state() == "running");
            running.find_map(|one| {
                let place = one.networks.get(network)?;
                let mut aliases = place["Aliases"].as_array().into_iter().flatten();
                let is_meant =
                    one.name == name || one.id[..12] == *name || aliases.any(|alias| alias == name);
                place["IPAddress"].as_str().filter(|_| is_meant).map(str::to_owned)
            })
        })
    }
}

impl Session {
    /// The name of a network, and the place that a new container gets in it.
    pub(crate) fn place_in_network(
        &self,
        host: HostId,
        container: &str,
        network: &str,
        config: &Value,
    ) -> Result<(String, Value), Response> {
        let response = self.network(host, network, None);
        if response.status != 200 {
            return Err(response);
        }
        let network: Value = serde_json::from_slice(&response.body).unwrap_or_default();
        let name = network["Name"].as_str().unwrap_or_default();
        let is_of_swarm = network["Scope"] == "swarm";
        if is_of_swarm && network["Attachable"] != true {
            let problem = format!(
                "Could not attach to network {name}: rpc error: code = PermissionDenied desc = network {name} not manually attachable"
            );
            return Err(Response::error(403, &problem));
        }
        let pool = network["IPAM"]["Config"].as_array().into_iter().flatten();
        let pool = pool.filter_map(|pool| Some((range(pool["Subnet"].as_str()?)?, pool))).next();
        let others = self.aside.containers.0.iter();
        let others = others.filter(|one| !one.is_removed && (is_of_swarm || one.host == host));
        let taken: BTreeSet<&str> =
            others.filter_map(|one| one.networks.get(name)?["IPAddress"].as_str()).collect();
        let free = pool.and_then(|((first, last), pool)| {
            // The swarm gives its own tasks the lowest addresses.
            let addresses =
                (1..last - first).map(|place| if is_of_swarm { last - place } else { first + place });
            let mut addresses = addresses.map(|address| Ipv4Addr::from_bits(address).to_string());
            addresses.find(|address| !taken.contains(&**address) && pool["Gateway"] != **address)
        });
        let ipam = field(config, "IPAMConfig");
        let wanted =
            field(ipam, "IPv4Address").as_str().filter(|address| !address.is_empty()).map(str::to_owned);
        let bits = pool.map_or(0, |((first, last), _)| (last - first + 1).leading_zeros() + 1);
        let address = wanted.or(free).unwrap_or_default();
        let mac = field(config, "MacAddress").as_str().filter(|address| !address.is_empty());
        let octets = address.parse().unwrap_or(Ipv4Addr::UNSPECIFIED).octets();
        let own_mac =
            format!("02:42:{:02x}:{:02x}:{:02x}:{:02x}", octets[0], octets[1], octets[2], octets[3]);
        let place = json!({
            "IPAMConfig": ipam, "Links": field(config, "Links"), "Aliases": field(config, "Aliases"),
            "MacAddress": mac.unwrap_or(&own_mac), "DriverOpts": field(config, "DriverOpts"),
            "NetworkID": network["Id"], "EndpointID": digest(&format!("endpoint:{container}-{name}")),
            "Gateway": pool.map_or(&Value::Null, |(_, pool)| &pool["Gateway"]).as_str().unwrap_or_default(),
            "IPAddress": address, "IPPrefixLen": bits, "IPv6Gateway": "",
            "GlobalIPv6Address": field(ipam, "IPv6Address").as_str().unwrap_or_default(), "GlobalIPv6PrefixLen": 64,
        });
        Ok((name.to_owned(), place))
    }

    /// Connects a container to a network, or takes it out.
    pub(crate) fn change_place(
        &mut self,
        host: HostId,
        network: &str,
        body: &Value,
        connect: bool,
    ) -> Response {
        let reference = field(body, "Container").as_str().unwrap_or_default().to_owned();
        let Some(own) = self.aside.containers.find(host, &reference) else {
            return match self.container(host, &reference) {
                Ok(_) => Response::error(501, "containers of tasks stay on the networks of their service"),
                Err(refused) => refused,
            };
        };
        let (id, called, known) = (own.id.clone(), own.name.clone(), own.networks.clone());
        let config = field(body, "EndpointConfig");
        let (name, place) = match self.place_in_network(host, &id, network, config) {
            Ok(found) => found,
            Err(refused) => return refused,
        };
        if known.contains_key(&name) == connect {
            let problem = if connect {
                format!("endpoint with name {called} already exists in network {name}")
            } else {
                format!("container {id} is not connected to network {name}")
            };
            return Response::error(403, &problem);
        }
        if let Some(own) = self.aside.containers.find_mut(host, &id) {
            if connect {
                own.networks.insert(name, place);
            } else {
                own.networks.shift_remove(&name);
            }
        }
        Response::empty(200)
    }
}

/// The network that a container is on if its client names no other: `bridge`.
pub(crate) fn network_mode(wanted: &Value) -> String {
    match field(field(wanted, "HostConfig"), "NetworkMode").as_str().unwrap_or_default() {
        "" | "default" => "bridge".to_owned(),
        mode => mode.to_owned(),
    }
}
