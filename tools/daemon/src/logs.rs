//! The output of containers, which clients can follow.
use std::time::{Duration, UNIX_EPOCH};

use scenarios::cluster::{CommandFailure, SimTime};
use serde_json::Value;
use sim_core::EngineQuery;
use sim_core::model::HostId;

use crate::changes::quoted;
use crate::clock::START;
use crate::http::{Request, Response, kind_of_output, written};
use crate::session::{Reply, Session, refusal};

/// Logs that a client follows.
#[derive(Clone, Debug)]
pub struct Logs {
    host: HostId,
    request: Request,
    /// Lines up to this time have been sent.
    sent: SimTime,
    /// The client wants none that come later.
    until: Option<SimTime>,
    /// What is sent first.
    first: Vec<u8>,
    is_raw: bool,
    /// The time of the last look.
    looked: Option<SimTime>,
}

/// Which lines are asked for.
#[derive(Clone, Copy, Debug, Default)]
struct Wanted {
    since: SimTime,
    until: Option<SimTime>,
    /// The last ones of each container.
    tail: Option<usize>,
}

impl Logs {
    /// What kind of body the answer has, as `Content-Type` says it.
    #[must_use]
    pub fn kind(&self) -> &'static str {
        kind_of_output(self.is_raw)
    }
}

impl Session {
    /// Answers a request for the output of a service, a task or a container.
    pub(crate) fn logs(&self, host: HostId, request: &Request) -> Reply {
        if !request.is_set("stdout") && !request.is_set("stderr") {
            let problem = "Bad parameters: you must choose at least one stream";
            return Reply::Done(Response::error(400, problem));
        }
        let time = |name| self.virtual_time(request.parameter(name).filter(|time| *time != "0")?);
        let until = time("until");
        let tail = request.parameter("tail").and_then(|tail| tail.parse().ok());
        let wanted = Wanted { since: time("since").unwrap_or_default(), until, tail };
        let lines = match self.log_lines(host, request, wanted) {
            Ok(lines) => lines,
            Err(refused) => return Reply::Done(refused),
        };
        let is_raw = self.has_terminal(host, request);
        let first = self.text_of(&lines, request, is_raw);
        if !request.is_set("follow") {
            return Reply::Done(Response::stream(first, is_raw));
        }
        let sent = last_time(&lines, self.cluster().now());
        let request = request.clone();
        Reply::Logs(Box::new(Logs { host, request, sent, until, first, is_raw, looked: None }))
    }

    /// What has been printed since the last look. `None` at the end of the logs.
    #[must_use]
    pub fn more_logs(&self, logs: &mut Logs) -> Option<Vec<u8>> {
        let (now, first) = (self.cluster().now(), std::mem::take(&mut logs.first));
        if !first.is_empty() || logs.looked == Some(now) {
            return Some(first);
        }
        // The session may have returned to an earlier moment.
        if logs.looked.replace(now).is_some_and(|looked| looked > now) {
            logs.sent = now;
        }
        let wanted = Wanted { since: logs.sent, until: logs.until, tail: None };
        let mut lines = self.log_lines(logs.host, &logs.request, wanted).ok()?;
        lines.retain(|(time, _)| *time > logs.sent);
        logs.sent = last_time(&lines, logs.sent.max(now));
        let new = self.text_of(&lines, &logs.request, logs.is_raw);
        let path: Vec<&str> = logs.request.parts();
        let has_ended = logs.until.is_some_and(|until| until < now)
            || (path[0] == "containers"
                && self
                    .container(logs.host, path[1])
                    .is_ok_and(|container| container["State"]["Running"] != true));
        (!has_ended || !new.is_empty()).then_some(new)
    }

    /// The lines of a service, a task or a container, each with its time.
    fn log_lines(
        &self,
        host: HostId,
        request: &Request,
        wanted: Wanted,
    ) -> Result<Vec<(SimTime, String)>, Response> {
        let path = request.parts();
        let (kind, name) = (path[0], path[1]);
        let with_details = request.is_set("details") && kind != "containers";
        let mut line =
            if kind == "containers" { "logs" } else { "service logs" }.to_owned() + " --timestamps";
        line += if with_details { " --no-resolve --no-trunc" } else { "" };
        line += if kind != "containers" && !with_details { " --raw" } else { "" };
        // Only requests for a single container have an end.
        let tail = wanted.tail.filter(|_| wanted.until.is_none());
        line += &tail.map_or(String::new(), |tail| format!(" --tail {tail}"));
        line += &format!(" --since {}", START + wanted.since.as_nanos() / 1_000_000_000);
        line += &format!(" {}", quoted(name));
        // Asked of a copy, so that reading leaves no trace.
        let mut cluster = self.cluster().fork();
        let command = cluster.parse_command(&line, None);
        let output = command.and_then(|command| cluster.run_command(Some(host), &line, command));
        let output = output.map_err(|failure| match failure {
            CommandFailure::Failed(output) => refusal(&output),
            CommandFailure::Refused { problem, .. } => Response::error(400, &problem),
            CommandFailure::NoAnswer => Response::error(500, "context deadline exceeded"),
        })?;
        let mut lines: Vec<(SimTime, String)> = output.stdout.lines().filter_map(timed).collect();
        lines.retain(|(time, _)| *time >= wanted.since && wanted.until.is_none_or(|until| *time <= until));
        if let Some(tail) = wanted.tail.filter(|_| wanted.until.is_some()) {
            lines.drain(..lines.len().saturating_sub(tail));
        }
        if with_details {
            lines.iter_mut().for_each(|(_, line)| *line = detailed(line));
        }
        Ok(lines)
    }

    /// Lines as clients read them, with real times if they ask for them.
    fn text_of(&self, lines: &[(SimTime, String)], request: &Request, is_raw: bool) -> Vec<u8> {
        let with_times = request.is_set("timestamps");
        let line = |(time, line): &(SimTime, String)| {
            let time = if with_times { self.real_time(*time) + " " } else { String::new() };
            written(format!("{time}{line}\n").as_bytes(), is_raw)
        };
        lines.iter().flat_map(line).collect()
    }

    /// True if the output comes from a terminal, which clients read as it is.
    fn has_terminal(&self, host: HostId, request: &Request) -> bool {
        let path = request.parts();
        let query = match path[0] {
            "services" => EngineQuery::Service { service: path[1].to_owned(), defaults: false },
            "tasks" => EngineQuery::Task(path[1].to_owned()),
            _ => {
                return self
                    .container(host, path[1])
                    .is_ok_and(|container| container["Config"]["Tty"] == true);
            }
        };
        let object: Value = serde_json::from_slice(&self.ask(host, &query).body).unwrap_or_default();
        let places = ["/Spec/TaskTemplate/ContainerSpec/TTY", "/Spec/ContainerSpec/TTY"];
        places.iter().any(|place| object.pointer(place) == Some(&Value::Bool(true)))
    }
}

/// The time of the last line, or a later one up to which there are no others.
fn last_time(lines: &[(SimTime, String)], now: SimTime) -> SimTime {
    lines.iter().map(|(time, _)| *time).fold(now, SimTime::max)
}

/// A line and its time, from `2026-01-01T00:00:05.000000000Z hello`.
fn timed(line: &str) -> Option<(SimTime, String)> {
    let (time, line) = line.split_once(' ')?;
    let time = humantime::parse_rfc3339(time).ok()?.duration_since(UNIX_EPOCH + Duration::from_secs(START));
    Some((SimTime::from_nanos(u64::try_from(time.ok()?.as_nanos()).ok()?), line.to_owned()))
}

/// A line of a service as clients that ask for details expect it, from `SERVICE.1.TASK@NODE | hello`.
fn detailed(line: &str) -> String {
    let parts = line.split_once(" | ").and_then(|(from, text)| {
        let (task, node) = from.trim_end().split_once('@')?;
        let (service, rest) = task.split_once('.')?;
        let (_, task) = rest.split_once('.')?;
        Some(format!(
            "com.docker.swarm.node.id={node},com.docker.swarm.service.id={service},com.docker.swarm.task.id={task} {text}"
        ))
    });
    parts.unwrap_or_else(|| line.to_owned())
}
