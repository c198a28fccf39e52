//! Networks: those of the swarm, and those of one host.
use docker_api::{IpamPool, Network, NetworkConnectRequest, NetworkSpec};
use docker_commands::shell::quote;
use serde_json::{Value, json};
use sim_core::EngineQuery;

use super::pending::{Success, pruned};
use super::{Call, Engine, Reply, objects, validation};
use crate::container::IPV6_PREFIX_BITS;
use crate::filters::{Filters, has_label, is_true, name_matches};
use crate::http::{Request, Response, field_mut, merge_patch};

/// The networks that every engine has.
const PREDEFINED: [&str; 3] = ["bridge", "host", "none"];
const FILTERS: [&str; 7] = ["name", "id", "label", "driver", "scope", "type", "dangling"];
/// The network that connects an engine's overlays to the outside.
const GATEWAY_BRIDGE: &str = "docker_gwbridge";

pub(super) fn list(engine: Engine<'_>, request: &Request) -> Result<Response, Response> {
    let filters = Filters::among(request, &FILTERS)?;
    filters.check("type", |kind| ["builtin", "custom"].contains(&kind))?;
    filters.check_boolean("dangling")?;
    let mut networks = engine.document(&EngineQuery::Networks(Vec::new()))?;
    if let Value::Array(networks) = &mut networks {
        networks.iter_mut().for_each(|network| add_request(engine, network));
        networks.retain(|network| {
            matches(engine, &docker_api::from_value(network).expect("it has the API's type"), &filters)
        });
    }
    Ok(Response::json(200, &networks))
}

fn matches(engine: Engine<'_>, network: &Network, filters: &Filters) -> bool {
    let is_builtin = PREDEFINED.contains(&network.name.as_str());
    // An engine does not know the users of a network of the swarm.
    let is_in_use = || {
        network.scope == "local"
            && (is_builtin
                || network.name == GATEWAY_BRIDGE && engine.simulated.membership().role.is_some()
                || is_used(engine, &network.id))
    };
    filters.accept(|filter, value| match filter {
        "name" => name_matches(&network.name, value),
        "id" => name_matches(&network.id, value),
        "label" => has_label(&network.labels, value),
        "driver" => network.driver == value,
        "scope" => network.scope == value,
        "type" => is_builtin == (value == "builtin"),
        "dangling" => is_true(value) != is_in_use(),
        _ => false,
    })
}

pub(super) fn inspect(engine: Engine<'_>, reference: &str, request: &Request) -> Result<Response, Response> {
    let network = engine.network(reference)?;
    let scope = if network.is_swarm { "swarm" } else { "local" };
    if request.parameter("scope").is_some_and(|wanted| wanted != scope) {
        return Err(Response::error(404, &format!("network {reference} not found")));
    }
    let mut document = engine.document(&EngineQuery::Network(network.id.clone()))?;
    add_request(engine, &mut document);
    for container in engine
        .containers()
        .iter()
        .filter(|container| container.standalone.is_some() && container.is_running())
    {
        let Some(endpoint) = container.endpoint(&network.id) else { continue };
        let ipv6 = Some(endpoint.ipv6_address())
            .filter(|text| !text.is_empty())
            .map(|text| format!("{text}/{IPV6_PREFIX_BITS}"));
        let fields = json!({ "Name": container.name, "EndpointID": endpoint.id, "MacAddress": endpoint.config.mac_address, "IPv6Address": ipv6.unwrap_or_default() });
        merge_patch(&mut document, json!({ "Containers": { &container.id: fields } }));
    }
    Ok(Response::json(200, &document))
}

/// True if a container runs on a network.
fn is_used(engine: Engine<'_>, id: &str) -> bool {
    engine.containers().iter().any(|container| container.is_running() && container.endpoint(id).is_some())
}

/// The request with which a client has created the bridge network that has this name or id.
fn request_of(engine: Engine<'_>, reference: &str) -> Option<NetworkSpec> {
    let bridge =
        engine.local().bridges().find(|bridge| bridge.id == reference || bridge.spec.name == reference)?;
    docker_api::from_str(&bridge.spec.request).ok()
}

/// Adds the settings of a bridge network that are only shown.
fn add_request(engine: Engine<'_>, network: &mut Value) {
    let Some(spec) = network["Id"].as_str().and_then(|id| request_of(engine, id)) else { return };
    let mut ipam = spec.ipam.unwrap_or_default();
    let allocated: Vec<IpamPool> = docker_api::from_value(&network["IPAM"]["Config"]).unwrap_or_default();
    let is_ipv4 = |pool: &IpamPool| !pool.subnet.contains(':');
    if ipam.config.iter().any(is_ipv4) {
        ipam.config
            .iter_mut()
            .filter(|pool| is_ipv4(pool))
            .zip(allocated)
            .for_each(|(pool, allocated_pool)| pool.gateway = allocated_pool.gateway);
    } else {
        ipam.config.splice(0..0, allocated);
    }
    let driver = if ipam.driver.is_empty() { "default" } else { &ipam.driver };
    network["IPAM"] = json!({ "Driver": driver, "Options": Some(&ipam.options).filter(|options| !options.is_empty()), "Config": ipam.config });
    let shown = json!({
        "EnableIPv4": spec.enable_ipv4.unwrap_or(true), "EnableIPv6": spec.enable_ipv6,
        "ConfigFrom": { "Network": spec.config_from.network }, "ConfigOnly": spec.config_only,
    });
    merge_patch(network, shown);
}

pub(super) fn create(mut call: Call<'_>) -> Result<Reply, Response> {
    let spec = call.request.json::<NetworkSpec>()?;
    let body = &call.request.body;
    // A network that only holds settings is always local.
    if !spec.config_only && (spec.driver == "overlay" || spec.scope == "swarm") {
        validation::network(&spec)?;
        return objects::create(call, "network", "Id", body);
    }
    match spec.driver.as_str() {
        _ if spec.name.trim().is_empty() => return Err(Response::error(400, "invalid name: name is empty")),
        _ if spec.config_only => {}
        "" | "bridge" | "macvlan" | "ipvlan" => {}
        driver @ ("host" | "null") => {
            return Err(Response::error(
                403,
                &format!("only one instance of \"{driver}\" network is allowed"),
            ));
        }
        driver => return Err(Response::error(404, &format!("plugin {driver:?} not found"))),
    }
    let line = format!("api bridge create {}", objects::caption(&spec.name));
    let body =
        if spec.config_from.network.is_empty() { body.clone() } else { inherited(call.engine()?, spec)? };
    call.send(&line, Some(&body), Success::LocalCreated("Warning"))
}

/// A request with the settings of the network that its `ConfigFrom` names.
fn inherited(engine: Engine<'_>, mut spec: NetworkSpec) -> Result<String, Response> {
    let name = &spec.config_from.network;
    let source = request_of(engine, name).filter(|source| source.config_only);
    let source = source
        .ok_or_else(|| Response::error(404, &format!("configuration network {name:?} does not exist")))?;
    let has_pools =
        spec.ipam.as_ref().is_some_and(|ipam| !ipam.config.is_empty() || !ipam.options.is_empty());
    if has_pools || spec.enable_ipv6 || !spec.labels.is_empty() || !spec.options.is_empty() {
        let problem = "user-specified configurations are not supported if the network depends on a configuration network";
        return Err(Response::error(403, problem));
    }
    (spec.enable_ipv4, spec.enable_ipv6) = (source.enable_ipv4, source.enable_ipv6);
    spec.labels = source.labels;
    spec.options = source.options;
    spec.ipam = source.ipam;
    Ok(json!(spec).to_string())
}

/// Removes the networks that nothing uses. Like a real engine, it tries to remove all networks of the swarm.
pub(super) fn prune(mut call: Call<'_>) -> Result<Reply, Response> {
    let filters = Filters::of_prune(call.request)?;
    let engine = call.engine()?;
    let local = engine
        .local()
        .bridges()
        .filter(|bridge| filters.accept(|_, label| has_label(&bridge.spec.labels, label)));
    let labelled = |filter| {
        let labels = filters.values(filter).map(|label| ("label".to_owned(), label.to_owned()));
        engine.simulated.networks(&labels.collect::<Vec<_>>())
    };
    let spared = if filters.contains("label!") { labelled("label!")? } else { Vec::new() };
    let of_swarm = labelled("label")?.into_iter().filter(|network| !spared.contains(network));
    let of_swarm =
        of_swarm.filter(|network| network.is_swarm && !network.ingress).map(|network| network.name);
    let names: Vec<String> = local.map(|bridge| bridge.spec.name.clone()).chain(of_swarm).collect();
    if names.is_empty() {
        return Ok(Reply::Done(pruned(names)));
    }
    let line = format!("network rm {}", names.iter().map(|name| quote(name)).collect::<Vec<_>>().join(" "));
    call.send(&line, None, Success::Pruned(names))
}

pub(super) fn connect(mut call: Call<'_>, reference: &str) -> Result<Reply, Response> {
    let request = call.request;
    standalone_id(call.engine()?, &request.json::<NetworkConnectRequest>()?.container)?;
    call.send(
        &format!("api network connect {}", objects::caption(reference)),
        Some(&request.body),
        Success::Empty(200),
    )
}

pub(super) fn disconnect(mut call: Call<'_>, reference: &str) -> Result<Reply, Response> {
    let request: NetworkConnectRequest = call.request.json()?;
    let engine = call.engine()?;
    // Clients disconnect this endpoint before they remove the ingress network. Here it never prevents that.
    if field_mut(&mut call.request.json()?, "Force").is_some_and(|force| *force == true)
        && let Ok(network) = engine.network(reference)
        && network.ingress
        && request.container == format!("{}-endpoint", network.name)
    {
        return Ok(Reply::Done(Response::empty(200)));
    }
    let id = standalone_id(engine, &request.container)?;
    let network = engine.network(reference)?;
    call.send(
        &format!("network disconnect {} {id}", objects::operand(&network.name)),
        None,
        Success::Empty(200),
    )
}

/// The id of a container whose networks can change.
fn standalone_id(engine: Engine<'_>, reference: &str) -> Result<String, Response> {
    let container = engine.container(reference)?;
    match container.standalone {
        Some(_) => Ok(container.id),
        None => Err(Response::error(501, "containers of tasks stay on the networks of their service")),
    }
}
