//! Containers: those of tasks are simulated, standalone ones are stubs.
use std::ops::RangeInclusive;

use docker_api::ContainerCreateRequest;
use docker_commands::shell::quote;
use serde_json::Value;

use super::pending::{Success, exit_status};
use super::{Call, Engine, Pending, Reply, objects, with_force};
use crate::clock::Clock;
use crate::container::{Container, Endpoint};
use crate::filters::{Filters, has_label, is_true, name_matches};
use crate::http::{Request, Response};
use crate::stubs::{endpoints, fixed, images};

const FILTERS: [&str; 15] = [
    "name",
    "id",
    "label",
    "status",
    "ancestor",
    "network",
    "exited",
    "health",
    "is-task",
    "volume",
    "publish",
    "expose",
    "before",
    "since",
    "isolation",
];
const STATES: [&str; 7] = ["created", "running", "paused", "restarting", "removing", "exited", "dead"];

pub(super) fn list(engine: Engine<'_>, request: &Request) -> Result<Response, Response> {
    let filters = Filters::among(request, &FILTERS)?;
    filters.check("status", |state| STATES.contains(&state))?;
    filters.check("health", |health| ["starting", "healthy", "unhealthy", "none"].contains(&health))?;
    filters.check("exited", |code| code.parse::<i32>().is_ok())?;
    filters.check("publish", |ports| port_range(ports).is_some())?;
    filters.check("expose", |ports| port_range(ports).is_some())?;
    filters.check_boolean("is-task")?;
    let limit =
        request.parameter("limit").and_then(|limit| limit.parse::<usize>().ok()).filter(|limit| *limit > 0);
    let any_state = request.is_set("all") || limit.is_some() || filters.contains("status");
    let mut containers = engine.containers();
    let position = |filter: &str| -> Result<Option<usize>, Response> {
        let named = filters.values(filter).last().map(|reference| engine.container(reference)).transpose()?;
        Ok(named.and_then(|named| containers.iter().position(|container| container.id == named.id)))
    };
    let (since, before) = (position("since")?, position("before")?);
    containers.truncate(since.unwrap_or(usize::MAX));
    containers.drain(..before.map_or(0, |before| before + 1).min(containers.len()));
    containers.retain(|container| (any_state || container.is_running()) && matches(container, &filters));
    containers.truncate(limit.unwrap_or(usize::MAX));
    Ok(Response::json(200, &summaries(&containers, engine.clock)))
}

pub(super) fn summaries(containers: &[Container], clock: Clock) -> Value {
    containers.iter().map(|container| container.summary_json(&images::id(&container.image), clock)).collect()
}

pub(super) fn inspect(engine: Engine<'_>, reference: &str) -> Result<Response, Response> {
    let container = engine.container(reference)?;
    Ok(Response::json(200, &container.inspect_json(&images::id(&container.image), engine.clock)))
}

pub(super) fn stats(engine: Engine<'_>, reference: &str, request: &Request) -> Result<Reply, Response> {
    let response = fixed::stats(&engine.container(reference)?, engine.clock);
    let is_stream = request.parameter("stream").is_none() || request.is_set("stream");
    Ok(if is_stream { Reply::Repeated(response) } else { Reply::Done(response) })
}

pub(super) fn create(call: Call<'_>) -> Result<Reply, Response> {
    let spec: ContainerCreateRequest = call.request.json()?;
    if spec.image.is_empty() {
        return Err(Response::error(400, "no image specified"));
    }
    let engine = call.engine()?;
    let (image, id) = (engine.images().find(&spec.image)?, engine.stubs.containers.next_id(call.host));
    let mut connected: Vec<Endpoint> = Vec::new();
    for (network, config) in endpoints::requested(&spec) {
        let endpoint =
            engine.stubs.containers.allocate(call.host, &id, &engine.network(&network)?, config)?;
        // A client may name a network once by its id and once by its name.
        if connected.iter().all(|other| other.network_id != endpoint.network_id) {
            connected.push(endpoint);
        }
    }
    let now = engine.clock.now;
    call.state.extra_mut().containers.create(call.host, call.request, image, connected, now).map(Reply::Done)
}

pub(super) fn prune(call: Call<'_>) -> Result<Reply, Response> {
    let labels = Filters::of_prune(call.request)?;
    Ok(Reply::Done(call.state.extra_mut().containers.prune(call.host, &labels)))
}

pub(super) fn remove(mut call: Call<'_>, reference: &str) -> Result<Reply, Response> {
    let request = call.request;
    match call.engine()?.standalone(reference) {
        Some(container) => {
            Ok(Reply::Done(call.stubs().containers.get_mut(&container.id).remove(request.is_set("force"))))
        }
        None => objects::remove(call, &with_force("rm", request), reference, 204),
    }
}

/// `POST /containers/ID/ACTION`.
pub(super) fn act(mut call: Call<'_>, reference: &str, action: &str) -> Result<Reply, Response> {
    let engine = call.engine()?;
    match (action, engine.standalone(reference)) {
        ("exec", _) => {
            let (container, request) = (engine.container(reference)?, call.request.json()?);
            Ok(Reply::Done(call.stubs().execs.create(&container, request)))
        }
        ("resize", _) => engine.container(reference).map(|_| Reply::Done(Response::empty(200))),
        (_, Some(container)) => act_on_standalone(call, &container, action),
        ("kill" | "stop" | "restart", None) => {
            let mut line = action.to_owned();
            for (parameter, flag) in [("signal", "--signal"), ("t", "--timeout")] {
                if let Some(value) = call.request.parameter(parameter) {
                    line += &format!(" {flag}={}", quote(value));
                }
            }
            call.send(&format!("{line} {}", objects::operand(reference)), None, Success::Empty(204))
        }
        (_, None) => engine.container(reference).and(Err(Response::no_such_route())),
    }
}

fn act_on_standalone(call: Call<'_>, container: &Container, action: &str) -> Result<Reply, Response> {
    let engine = call.engine()?;
    let (now, request, id) = (engine.clock.now, call.request, &container.id);
    // A command that the shell knows ends at once, so its output is known before the container starts.
    let output = engine.run(container, &container.command);
    let containers = &mut call.state.extra_mut().containers;
    Ok(Reply::Done(match action {
        "start" if container.is_running() => Response::empty(304),
        "start" | "restart" => containers.get_mut(id).start(output, now),
        "stop" => containers.get_mut(id).stop(now),
        "kill" => containers.get_mut(id).kill(request.parameter("signal"), now),
        "rename" => containers.rename(call.host, id, request.parameter("name"))?,
        "attach" => {
            Response::output(&output.map_or(Vec::new(), |output| output.bytes), container.has_terminal)
        }
        "wait" => return Ok(wait(container, request)),
        _ => Response::no_such_route(),
    }))
}

fn wait(container: &Container, request: &Request) -> Reply {
    let accepts_stopped = matches!(request.parameter("condition"), None | Some("not-running"));
    if accepts_stopped && !container.is_running() {
        return Reply::Done(exit_status(container.exit_code().unwrap_or(0)));
    }
    Reply::Pending(Pending::exit(container.id.clone()))
}

pub(super) fn start_exec(mut call: Call<'_>, id: &str) -> Result<Reply, Response> {
    let engine = call.engine()?;
    let exec = engine.stubs.execs.get(id)?;
    let output = engine.run(&engine.container(&exec.container_id)?, &exec.command);
    call.stubs().execs.finish(id, output).map(Reply::Done)
}

fn matches(container: &Container, filters: &Filters) -> bool {
    filters.accept(|filter, value| match filter {
        "name" => name_matches(&container.name, value),
        "id" => container.id.starts_with(value),
        "label" => has_label(&container.labels, value),
        "status" => container.state() == value,
        "ancestor" => images::refers_to(value, &container.image),
        "exited" => container.exit_code().is_some_and(|code| value.parse() == Ok(code)),
        "health" => container.health.unwrap_or("none") == value,
        "is-task" => is_true(value) == container.task.is_some(),
        "network" => container
            .endpoints
            .iter()
            .any(|endpoint| endpoint.network_name == value || endpoint.network_id.starts_with(value)),
        "volume" => container.mounts.iter().any(|mount| mount.is_called(value)),
        "publish" | "expose" => has_port(container, filters),
        // The first two select a part of the list, and only Windows has the third.
        "before" | "since" | "isolation" => true,
        _ => false,
    })
}

/// Parses `PORT` or `FIRST-LAST`, with an optional `/PROTOCOL`.
fn port_range(text: &str) -> Option<(RangeInclusive<u16>, &str)> {
    let (ports, protocol) = text.split_once('/').unwrap_or((text, "tcp"));
    let (first, last) = ports.split_once('-').unwrap_or((ports, ports));
    let range = first.parse().ok()?..=last.parse().ok()?;
    (!range.is_empty()).then_some((range, protocol))
}

/// The filters `publish` and `expose` are alternatives to each other.
fn has_port(container: &Container, filters: &Filters) -> bool {
    container.ports.iter().any(|port| {
        [("publish", port.host_port), ("expose", port.container_port)].into_iter().any(|(filter, number)| {
            let mut ranges = filters.values(filter).filter_map(port_range);
            ranges.any(|(range, protocol)| {
                range.contains(&number) && port.protocol.eq_ignore_ascii_case(protocol)
            })
        })
    })
}
