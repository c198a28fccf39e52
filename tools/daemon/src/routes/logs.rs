//! The logs of services, tasks and containers, which clients can follow.
use scenarios::cluster::{CommandFailure, SimDuration, SimTime};
use sim_core::client::has_terminal;
use sim_core::model::command::{ContainerCommand, LogMoment, LogOptions, LogPrefix, ServiceCommand};
use sim_core::model::details::{DockerError, ErrorReason, LogRecord, LogStream};
use sim_core::model::{DockerCommand, HostId, NodeState, TaskId};

use super::{Backend, Engine, Reply, task_id};
use crate::http::{Channel, Request, Response, encode_output, stream_type};

/// Logs that a client follows.
#[derive(Clone, Debug)]
pub struct Logs {
    host: HostId,
    source: Source,
    format: Format,
    /// The lines up to this time have been read.
    read_until: SimTime,
    /// The client wants no later lines.
    until: Option<SimTime>,
    /// The lines that existed when the request arrived, until they are sent.
    backlog: Vec<u8>,
    polled_at: Option<SimTime>,
}

#[derive(Clone, Debug)]
enum Source {
    /// The container with this id.
    Container(String),
    /// The service with this id: all its tasks, or one.
    Service(String, Option<TaskId>),
}

/// Which streams a client wants, and how.
#[derive(Clone, Copy, Debug)]
struct Format {
    stdout: bool,
    timestamps: bool,
    /// True if each line begins with its attributes: for a service its node, service and task, otherwise none.
    details: bool,
    has_terminal: bool,
    content_type: &'static str,
}

/// Answers `GET /KIND/REFERENCE/logs`.
pub(super) fn open(
    engine: Engine<'_>,
    kind: &str,
    reference: &str,
    request: &Request,
) -> Result<Reply, Response> {
    if !request.is_set("stdout") && !request.is_set("stderr") {
        return Err(Response::error(400, "must specify at least one of 'stdout' or 'stderr'"));
    }
    let is_container = kind == "containers";
    let since = engine.time(request, "since")?.unwrap_or_default();
    // Logs of services and tasks do not have these parameters.
    let until = if is_container { engine.time(request, "until")? } else { None };
    match request.parameter("format").filter(|_| is_container && !request.predates(54)) {
        None => {}
        Some("json") => return Err(Response::error(501, "logs in the format `json` are not simulated")),
        Some(_) => return Err(Response::error(400, "unsupported log format")),
    }
    let format = |has_terminal| Format {
        stdout: request.is_set("stdout"),
        timestamps: request.is_set("timestamps"),
        details: request.is_set("details"),
        has_terminal,
        content_type: stream_type(has_terminal || request.predates(42)),
    };
    let (source, has_terminal) = Source::find(engine, kind, reference)?;
    let format = format(has_terminal);
    let tail = match request.parameter("tail").filter(|tail| *tail != "all").map(str::parse::<i64>) {
        Some(Err(_)) if !is_container => {
            return Err(Response::error(500, "tail value must be a positive integer or \"all\""));
        }
        Some(Ok(..0)) if !is_container => {
            return Err(Response::error(500, "negative tail values not supported"));
        }
        tail => tail.and_then(|tail| usize::try_from(tail.ok()?).ok()),
    };
    let (records, missing) = source.read(engine, since, until, tail)?;
    let mut backlog = format.encode(&records, &source, engine);
    if !request.is_set("follow") {
        // The engine reports missing logs at the end of the stream, which a follower never reaches.
        backlog.extend(missing.iter().flat_map(|error| format.encode_error(error)));
        return Ok(format.reply(backlog));
    }
    let read_until = latest(&records, engine.clock.now);
    Ok(Reply::Logs(Box::new(Logs {
        host: engine.host,
        source,
        format,
        read_until,
        until,
        backlog,
        polled_at: None,
    })))
}

impl Logs {
    /// The `Content-Type` of the response.
    #[must_use]
    pub fn kind(&self) -> &'static str {
        self.format.content_type
    }

    pub(crate) fn poll(&mut self, state: &dyn Backend, real_time: SimDuration) -> Option<Vec<u8>> {
        if !self.backlog.is_empty() {
            return Some(std::mem::take(&mut self.backlog));
        }
        let engine = Engine::of(state, self.host).ok()?;
        let now = engine.clock.now;
        let is_over = self.until.is_some_and(|until| engine.clock.has_reached(until, real_time));
        if self.polled_at == Some(now) {
            return (!is_over).then(Vec::new);
        }
        // The session may have gone back in time.
        if self.polled_at.replace(now).is_some_and(|before| before > now) {
            self.read_until = now;
        }
        let (mut records, _) = self.source.read(engine, self.read_until, self.until, None).ok()?;
        records.retain(|record| record.time > self.read_until);
        self.read_until = latest(&records, self.read_until.max(now));
        let has_stopped = match &self.source {
            Source::Container(id) => engine.container(id).is_ok_and(|container| !container.is_running()),
            Source::Service(..) => false,
        };
        let has_ended = has_stopped || is_over;
        (!has_ended || !records.is_empty()).then(|| self.format.encode(&records, &self.source, engine))
    }
}

impl Source {
    /// The source that a request names, and whether it has a terminal.
    fn find(engine: Engine<'_>, kind: &str, reference: &str) -> Result<(Self, bool), Response> {
        let seed = engine.view.seed();
        Ok(match kind {
            "services" => {
                let service = engine.simulated.service(reference)?;
                (Source::Service(service.id.text(seed), None), has_terminal(&service.spec.task.container))
            }
            "tasks" => {
                let task = engine.simulated.task(&task_id(engine, reference))?;
                let orphaned = || Response::error(404, &format!("task {reference} has no service"));
                let service = task.service.ok_or_else(orphaned)?;
                (Source::Service(service.text(seed), Some(task.id)), has_terminal(&task.spec.container))
            }
            _ => {
                let container = engine.container(reference)?;
                let driver = container.task.log_driver.as_ref();
                if driver.is_some_and(|driver| driver.name == "none") {
                    return Err(Response::error(501, "configured logging driver does not support reading"));
                }
                (Source::Container(container.id), container.has_terminal)
            }
        })
    }

    /// The lines from `since` to `until`, and of those the last `tail` of each container. The error says which logs of
    /// a service are missing.
    fn read(
        &self,
        engine: Engine<'_>,
        since: SimTime,
        until: Option<SimTime>,
        tail: Option<usize>,
    ) -> Result<(Vec<LogRecord>, Option<DockerError>), Response> {
        let since = Some(LogMoment::At(since));
        let until = until.map(LogMoment::At);
        let options = LogOptions { since, until, tail, ..LogOptions::default() };
        let command = match self.clone() {
            Source::Container(container) => {
                DockerCommand::Container(ContainerCommand::Logs { container, options })
            }
            Source::Service(service, _) => {
                let prefix = LogPrefix { raw: true, ..LogPrefix::default() };
                DockerCommand::Service(ServiceCommand::Logs { service, options, prefix })
            }
        };
        // The command runs on a fork, so that reading leaves no trace.
        let mut cluster = engine.cluster.fork();
        if cluster.run_command(Some(engine.host), "logs", command) == Err(CommandFailure::NoAnswer) {
            return Err(Response::error(500, "context deadline exceeded"));
        }
        let details = cluster.last_command_details();
        let missing = match (self, details.errors.first()) {
            (_, None) => None,
            // The logs of one task do not depend on other nodes.
            (Source::Service(_, task), Some(error)) if error.reason == Some(ErrorReason::LogsIncomplete) => {
                task.is_none_or(|task| !is_on_ready_node(task, engine)).then(|| error.clone())
            }
            (_, Some(error)) => return Err(error.into()),
        };
        let is_wanted =
            |record: &&LogRecord| !matches!(self, Source::Service(_, Some(task)) if *task != record.task);
        Ok((details.logs.iter().filter(is_wanted).cloned().collect(), missing))
    }
}

impl Format {
    fn reply(self, body: Vec<u8>) -> Reply {
        Reply::Done(Response { status: 200, body: body.into(), kind: self.content_type, in_chunks: false })
    }

    fn encode(self, records: &[LogRecord], source: &Source, engine: Engine<'_>) -> Vec<u8> {
        let seed = engine.view.seed();
        let line = |record: &LogRecord| {
            let mut line = String::new();
            if self.timestamps {
                line += &format!("{} ", engine.clock.rfc3339(record.time));
            }
            if self.details && matches!(source, Source::Container(_)) {
                line.push(' ');
            } else if let (true, Some(node), Some(service)) = (self.details, record.node, record.service) {
                let node = node.text(seed);
                let service = service.text(seed);
                let task = record.task.text(seed);
                line += &format!(
                    "com.docker.swarm.node.id={node},com.docker.swarm.service.id={service},com.docker.swarm.task.id={task} "
                );
            }
            encode_output(Channel::Stdout, format!("{line}{}\n", record.text).as_bytes(), self.has_terminal)
        };
        records
            .iter()
            .filter(|record| self.stdout && record.stream == LogStream::Stdout)
            .flat_map(line)
            .collect()
    }

    /// An error within the stream: as text for a terminal, otherwise as a frame of its own kind.
    fn encode_error(self, error: &DockerError) -> Vec<u8> {
        let text = format!("{}\n", error.api_message).into_bytes();
        if self.has_terminal {
            return text;
        }
        encode_output(Channel::SystemError, &text, false)
    }
}

fn is_on_ready_node(task: TaskId, engine: Engine<'_>) -> bool {
    let objects = engine.cluster.objects();
    let node = objects.task(task).and_then(|task| objects.node(task.node?));
    node.is_some_and(|node| node.state == NodeState::Ready)
}

/// The time of the latest line, but at least `floor`. The fork that has read them is slightly ahead of the session.
fn latest(records: &[LogRecord], floor: SimTime) -> SimTime {
    records.iter().map(|record| record.time).fold(floor, SimTime::max)
}
