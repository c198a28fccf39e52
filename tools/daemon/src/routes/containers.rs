//! Containers: those of tasks, and standalone ones.
use std::ops::RangeInclusive;

use docker_commands::shell::quote;
use serde_json::{Value, json};

use super::pending::{Success, containers_pruned};
use super::{Call, Engine, Reply, images, objects, standalone, versions, with_force};
use crate::clock::Clock;
use crate::container::Container;
use crate::filters::{Filters, has_label, is_true, name_matches};
use crate::http::{Request, Response};
use crate::stubs::execs::muted_channel;
use crate::stubs::fixed;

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
/// The signals that end a program. Others are taken to have no effect on a standalone container.
const FATAL: [&str; 8] = ["KILL", "9", "TERM", "15", "INT", "2", "QUIT", "3"];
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
        request.integer("limit")?.and_then(|limit| usize::try_from(limit).ok()).filter(|limit| *limit > 0);
    let any_state = request.is_set("all") || limit.is_some() || filters.contains("status");
    let mut containers = engine.containers();
    let position = |filter: &str| -> Result<Option<usize>, Response> {
        let named = filters.values(filter).last().map(|reference| engine.container(reference)).transpose()?;
        Ok(named.and_then(|named| containers.iter().position(|container| container.id == named.id)))
    };
    let since = position("since")?;
    let before = position("before")?;
    containers.truncate(since.unwrap_or(usize::MAX));
    containers.drain(..before.map_or(0, |before| before + 1).min(containers.len()));
    containers.retain(|container| (any_state || container.is_running()) && matches(container, &filters));
    containers.truncate(limit.unwrap_or(usize::MAX));
    Ok(Response::json(200, &summaries(&containers, engine.clock, request)))
}

pub(super) fn summaries(containers: &[Container], clock: Clock, request: &Request) -> Value {
    let summary = |container: &Container| {
        let mut summary = container.summary_json(clock);
        if !request.predates(52) {
            let (status, streak) = (container.health.unwrap_or("none"), container.checks.failing_streak);
            summary["Health"] = json!({ "Status": status, "FailingStreak": streak });
        }
        summary
    };
    containers.iter().map(summary).collect()
}

pub(super) fn inspect(engine: Engine<'_>, reference: &str, request: &Request) -> Result<Response, Response> {
    let container = engine.container(reference)?;
    let details = container.inspect_json(engine.clock);
    Ok(Response::json(200, &versions::container(request, details)))
}

pub(super) fn stats(engine: Engine<'_>, reference: &str, request: &Request) -> Result<Reply, Response> {
    let response = fixed::stats(&engine.container(reference)?, engine.clock);
    let is_stream = request.parameter("stream").is_none() || request.is_set("stream");
    Ok(if is_stream { Reply::Repeated(response) } else { Reply::Done(response) })
}

/// Removes the containers that do not run.
pub(super) fn prune(mut call: Call<'_>) -> Result<Reply, Response> {
    let labels = Filters::of_prune(call.request)?;
    let ended = call.engine()?.containers().into_iter().filter(|container| {
        ["created", "exited"].contains(&container.state)
            && labels.accept(|_, label| has_label(&container.labels, label))
    });
    let ids: Vec<String> = ended.map(|container| container.id).collect();
    if ids.is_empty() {
        return Ok(Reply::Done(containers_pruned(&ids)));
    }
    call.send(&format!("rm {}", ids.join(" ")), None, Success::ContainersPruned(ids))
}

/// With the parameter `v`, its anonymous volumes go too.
pub(super) fn remove(mut call: Call<'_>, reference: &str) -> Result<Reply, Response> {
    let container = call.engine()?.container(reference)?;
    let line = format!("{} {}", with_force("rm", call.request), objects::operand(reference));
    let mut volumes: Vec<&str> =
        container.mounts.iter().filter_map(|mount| mount.anonymous_volume()).collect();
    volumes.retain(|_| call.request.is_set("v"));
    if !volumes.is_empty() {
        call.session("removing a container together with its volumes")?;
    }
    let reply = call.send(&line, None, Success::Empty(204))?;
    if !volumes.is_empty() && matches!(reply, Reply::Done(_)) {
        return call.send(&format!("volume rm {}", volumes.join(" ")), None, Success::Empty(204));
    }
    Ok(reply)
}

/// The response to a request that an engine serves, but the simulation does not.
pub(super) fn not_simulated(container: &Container, action: &str) -> Response {
    let kind = if container.standalone.is_none() { "the container of a task" } else { "a container" };
    Response::error(501, &format!("`{action}` is not simulated for {kind}"))
}

/// Answers `POST /containers/ID/ACTION`, where the action is `start`, `stop`, `exec` or the like.
pub(super) fn act(mut call: Call<'_>, reference: &str, action: &str) -> Result<Reply, Response> {
    const ACTIONS: [&str; 12] = [
        "attach", "exec", "kill", "pause", "rename", "resize", "restart", "start", "stop", "unpause",
        "update", "wait",
    ];
    if !ACTIONS.contains(&action) {
        return Err(Response::no_such_route());
    }
    let engine = call.engine()?;
    let request = call.request;
    let timeout = if matches!(action, "stop" | "restart") { request.integer("t")? } else { None };
    let container = engine.container(reference);
    let is_standalone = container.as_ref().is_ok_and(|container| container.standalone.is_some());
    let signal =
        request.parameter("signal").filter(|_| action == "kill" || !is_standalone && !request.predates(42));
    match action {
        "stop" if container.clone().map(|container| ["created", "exited"].contains(&container.state))? => {
            Ok(Reply::Done(Response::empty(304)))
        }
        "start" if container.clone()?.is_running() => Ok(Reply::Done(Response::empty(304))),
        "exec" => {
            let more = request.json()?;
            let muted = muted_channel(request);
            let request = request.json()?;
            let execs = &mut call.session("`docker exec`")?.extra_mut().execs;
            Ok(Reply::Done(execs.create(&container?, request, more, muted)))
        }
        "resize" => container.map(|_| Reply::Done(Response::empty(200))),
        "kill"
            if is_standalone
                && signal.is_some_and(|signal| !FATAL.contains(&signal.trim_start_matches("SIG")))
                && container.clone()?.is_running() =>
        {
            Ok(Reply::Done(Response::empty(204)))
        }
        "kill" | "stop" | "restart" => {
            let mut line = action.to_owned();
            line.extend(signal.map(|signal| format!(" --signal={}", quote(signal))));
            line.extend(timeout.map(|seconds| format!(" --timeout={seconds}")));
            let line = format!("{line} {}", objects::operand(reference));
            if is_standalone && action == "restart" {
                standalone::start(call, &container?, &line)
            } else {
                call.send(&line, None, Success::Empty(204))
            }
        }
        _ if is_standalone => standalone::act(call, &container?, action),
        _ => Err(not_simulated(&container?, action)),
    }
}

pub(super) fn start_exec(mut call: Call<'_>, id: &str) -> Result<Reply, Response> {
    let engine = call.engine()?;
    let exec = engine.stubs.execs.get(id)?;
    let container = engine.container(&exec.container_id)?.id;
    let command = exec.command.clone();
    let overrides = exec.overrides.clone();
    let host = call.host;
    let session = call.session("`docker exec`")?;
    let (code, output) = session.run_inside(host, &container, &command, overrides);
    session.extra_mut().execs.finish(id, code, output).map(Reply::Done)
}

fn matches(container: &Container, filters: &Filters) -> bool {
    filters.accept(|filter, value| match filter {
        "name" => {
            name_matches(&container.name, value) || name_matches(&format!("/{}", container.name), value)
        }
        "id" => container.id.starts_with(value),
        "label" => has_label(&container.labels, value),
        "status" => container.state == value,
        "ancestor" => images::refers_to(value, container),
        "exited" => container.exit_code().is_some_and(|code| value.parse() == Ok(code)),
        "health" => container.health.unwrap_or("none") == value,
        "is-task" => is_true(value) == container.standalone.is_none(),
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
    let passes = |filter, number: u16, its_protocol: &str| {
        let mut ranges = filters.values(filter).filter_map(port_range);
        ranges.any(|(range, protocol)| range.contains(&number) && its_protocol.eq_ignore_ascii_case(protocol))
    };
    container.exposed_ports().any(|port| passes("expose", port, "tcp"))
        || container.ports.iter().any(|port| {
            passes("publish", port.host_port, &port.protocol)
                || passes("expose", port.container_port, &port.protocol)
        })
}
