//! Networks: those of the swarm are simulated, local ones are stubs.
use docker_api::{Network, NetworkConnectRequest, NetworkSpec};
use docker_commands::shell::quote;
use serde_json::{Value, json};
use sim_core::EngineQuery;

use super::pending::{Success, pruned};
use super::{Call, Engine, Reply, objects, validation};
use crate::filters::{Filters, has_label, is_true, name_matches};
use crate::http::{Request, Response, field_mut, merge_patch};
use crate::stubs::endpoints::PREDEFINED;

const FILTERS: [&str; 7] = ["name", "id", "label", "driver", "scope", "type", "dangling"];
/// The network that connects an engine's overlays to the outside.
const GATEWAY_BRIDGE: &str = "docker_gwbridge";

pub(super) fn list(engine: Engine<'_>, request: &Request) -> Result<Response, Response> {
    let filters = Filters::among(request, &FILTERS)?;
    filters.check("type", |kind| ["builtin", "custom"].contains(&kind))?;
    filters.check_boolean("dangling")?;
    let mut networks = engine.document(&EngineQuery::Networks(Vec::new()))?;
    if let Value::Array(networks) = &mut networks {
        networks.extend(engine.stubs.networks.on(engine.host).map(|local| local.json(engine.clock)));
        networks.retain(|network| {
            matches(engine, &docker_api::from_value(network).expect("it has the API's type"), &filters)
        });
    }
    Ok(Response::json(200, &networks))
}

fn matches(engine: Engine<'_>, network: &Network, filters: &Filters) -> bool {
    let is_builtin = PREDEFINED.contains(&network.name.as_str());
    // An engine does not know the users of a network of the swarm.
    let is_used = || {
        network.scope == "local"
            && (is_builtin
                || network.name == GATEWAY_BRIDGE && engine.simulated.membership().role.is_some()
                || !engine.stubs.containers.attached_json(engine.host, &network.id).is_empty())
    };
    filters.accept(|filter, value| match filter {
        "name" => name_matches(&network.name, value),
        "id" => name_matches(&network.id, value),
        "label" => has_label(&network.labels, value),
        "driver" => network.driver == value,
        "scope" => network.scope == value,
        "type" => is_builtin == (value == "builtin"),
        "dangling" => is_true(value) != is_used(),
        _ => false,
    })
}

pub(super) fn inspect(engine: Engine<'_>, reference: &str, request: &Request) -> Result<Response, Response> {
    let network = engine.network(reference)?;
    let scope = if network.is_swarm { "swarm" } else { "local" };
    if request.parameter("scope").is_some_and(|wanted| wanted != scope) {
        return Err(Response::error(404, &format!("network {reference} not found")));
    }
    let mut document = match engine.stubs.networks.find(engine.host, &network.id) {
        Some(local) => local.json(engine.clock),
        None => engine.document(&EngineQuery::Network(network.id.clone()))?,
    };
    let standalone = engine.stubs.containers.attached_json(engine.host, &network.id);
    if !standalone.is_empty() {
        merge_patch(&mut document, json!({ "Containers": standalone }));
    }
    Ok(Response::json(200, &document))
}

pub(super) fn create(call: Call<'_>) -> Result<Reply, Response> {
    let (spec, body) = (call.request.json::<NetworkSpec>()?, &call.request.body);
    // A network that only holds settings is always local.
    if !spec.config_only && (spec.driver == "overlay" || spec.scope == "swarm") {
        validation::network(&spec)?;
        return objects::create(call, "network", "Id", body);
    }
    let (known, now) = (call.engine()?.simulated.networks(&[])?, call.state.cluster().now());
    call.state.extra_mut().networks.create(call.host, spec, &known, now).map(Reply::Done)
}

pub(super) fn remove(mut call: Call<'_>, reference: &str) -> Result<Reply, Response> {
    // The command reports a network that the engine does not know.
    if let Ok(network) = call.engine()?.network(reference) {
        call.state.extra().containers.check_unused(call.host, &network)?;
        if call.stubs().networks.remove(&network.id) {
            return Ok(Reply::Done(Response::empty(204)));
        }
    }
    objects::remove(call, "network rm", reference, 204)
}

/// Removes the networks that nothing uses. Like a real engine, it tries to remove all networks of the swarm.
pub(super) fn prune(mut call: Call<'_>) -> Result<Reply, Response> {
    let filters = Filters::of_prune(call.request)?;
    let engine = call.engine()?;
    let local = engine.stubs.networks.labelled(engine.host, &filters).map(|local| local.summary.clone());
    let labelled = |filter| {
        let labels = filters.values(filter).map(|label| ("label".to_owned(), label.to_owned()));
        engine.simulated.networks(&labels.collect::<Vec<_>>())
    };
    let spared = if filters.contains("label!") { labelled("label!")? } else { Vec::new() };
    let of_swarm = labelled("label")?.into_iter().filter(|network| !spared.contains(network));
    let mut unused: Vec<_> =
        of_swarm.filter(|network| network.is_swarm && !network.ingress).chain(local).collect();
    unused.retain(|network| engine.stubs.containers.check_unused(engine.host, network).is_ok());
    let (mut removed, mut arguments) = (Vec::new(), String::new());
    for network in unused {
        if call.stubs().networks.remove(&network.id) {
            removed.push(network.name);
        } else {
            arguments += &format!(" {}", quote(&network.name));
        }
    }
    if arguments.is_empty() {
        return Ok(Reply::Done(pruned(removed)));
    }
    call.send(&format!("network rm{arguments}"), None, Success::Pruned(removed))
}

pub(super) fn connect(mut call: Call<'_>, reference: &str) -> Result<Reply, Response> {
    let request: NetworkConnectRequest = call.request.json()?;
    let engine = call.engine()?;
    let (id, network) = (standalone_id(engine, &request.container)?, engine.network(reference)?);
    let endpoint = engine.stubs.containers.allocate(engine.host, &id, &network, request.endpoint_config)?;
    Ok(Reply::Done(call.stubs().containers.get_mut(&id).connect(endpoint)))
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
    let (id, network) = (standalone_id(engine, &request.container)?, engine.network(reference)?);
    Ok(Reply::Done(call.stubs().containers.get_mut(&id).disconnect(&network)))
}

/// The id of a container whose networks can change.
fn standalone_id(engine: Engine<'_>, reference: &str) -> Result<String, Response> {
    let container = engine.container(reference)?;
    match container.task {
        None => Ok(container.id),
        Some(_) => Err(Response::error(501, "containers of tasks stay on the networks of their service")),
    }
}
