//! A cluster that clients talk to, with everything that they have done.
use std::collections::BTreeMap;
use std::fmt;

use reports::{PageView, Run, ScenarioInfo, page_json};
use scenarios::cluster::{Cluster, CommandFailure, CommandOutput, SimDuration, SimTime, Snapshot};
use scenarios::{Scenario, ScenarioErrors, ScenarioOptions, edit};
use serde_json::{Value, json};
use sim_core::EngineQuery;
use sim_core::model::command::{SwarmCommand, UnlockKey};
use sim_core::model::{CommandId, DockerCommand, HostId};
use sim_core::record::Keep;
use stacks::Client;

use crate::events::Events;
use crate::exec::Exec;
use crate::http::{Request, Response};
use crate::images::PulledImages;
use crate::logs::Logs;
use crate::networks::{LocalNetworks, pruned};
use crate::own_containers::OwnContainers;
use crate::swarm::SwarmExtras;

/// An answer that comes within this virtual time is given at once. Clients then see a cluster that is a little ahead.
const AT_ONCE: SimDuration = SimDuration::from_millis(250);
/// Real time may differ by this much from the one that answers are based on.
const EPOCH_STEP: SimDuration = SimDuration::from_secs(1);
/// How many earlier moments are kept to go back to.
const MOMENTS_MAX: usize = 1_000;

/// A cluster that clients talk to.
pub struct Session {
    cluster: Cluster,
    /// The scenario that it began with, and its name in errors.
    text: String,
    label: String,
    /// Real time at virtual time zero, since the beginning of 2026.
    epoch: SimDuration,
    /// What clients have done, as entries of a timeline.
    log: Vec<Value>,
    moments: Vec<Moment>,
    named: BTreeMap<String, Moment>,
    pub(crate) aside: Aside,
    page: PageView,
    /// Answers that stay the same until something happens. Some clients ask again and again without a pause.
    known: BTreeMap<String, Response>,
    /// The number of facts for which they are known.
    facts: usize,
}

/// What clients have set and can read again, without an effect on the simulation.
#[derive(Clone, Debug, Default)]
pub(crate) struct Aside {
    pub(crate) networks: LocalNetworks,
    pub(crate) containers: OwnContainers,
    pub(crate) execs: Vec<Exec>,
    pub(crate) images: PulledImages,
    pub(crate) swarm: SwarmExtras,
}

/// A moment to go back to.
#[derive(Clone)]
struct Moment {
    cluster: Snapshot,
    /// The length of the log at that time.
    log: usize,
    aside: Aside,
}

/// What a request leads to.
pub enum Reply {
    /// The answer.
    Done(Response),
    /// The engine works on it. [`Session::finished`] has the answer later.
    Pending(Pending),
    /// A stream of events, which [`Session::more_events`] continues.
    Events(Events),
    /// A stream of logs, which [`Session::more_logs`] continues.
    Logs(Box<Logs>),
    /// The present answer of a stream that repeats it every second.
    Repeated(Response),
}

/// A request whose answer has not come yet.
#[derive(Clone, Debug)]
pub struct Pending(Awaited);

#[derive(Clone, Debug)]
enum Awaited {
    /// The answer to a command.
    Command { command: CommandId, sent: SimTime, success: Success },
    /// The end of a container that a client has created.
    Exit { container: String },
}

impl Pending {
    pub(crate) fn exit(container: String) -> Self {
        Pending(Awaited::Exit { container })
    }
}

/// How the success of a command is answered.
#[derive(Clone, Debug)]
pub(crate) enum Success {
    /// 201, with the id that the client printed.
    Created(&'static str),
    /// This status without a body.
    Empty(u16),
    /// 200 and an object about warnings.
    Updated,
    /// 200 and the id of the engine's node.
    OwnNode,
    /// 200 and the names of removed networks: these, and those that the client printed.
    Pruned(Vec<String>),
}

/// Why a session cannot do what a client asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SessionError(pub String);

impl fmt::Display for SessionError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for SessionError {}

impl Session {
    /// Starts the cluster of a scenario. Its timeline lies ahead, and its expectations are not checked. `epoch` is the real
    /// time now, since the beginning of 2026.
    ///
    /// # Errors
    /// If the text is not a scenario.
    pub fn new(text: &str, label: &str, epoch: SimDuration) -> Result<Self, ScenarioErrors> {
        let scenario = Scenario::parse(text, label, &ScenarioOptions::default())?;
        let mut cluster = Cluster::new(scenario.setup.into(), scenario.seed, Keep::Facts);
        cluster.run_for(SimDuration::from_nanos(1));
        let mut page = PageView::default();
        page.look(cluster.now(), cluster.simulation().view());
        let first = Moment { cluster: cluster.snapshot(), log: 0, aside: Aside::default() };
        Ok(Session {
            cluster,
            text: text.to_owned(),
            label: label.to_owned(),
            epoch,
            log: Vec::new(),
            moments: vec![first],
            named: BTreeMap::new(),
            aside: Aside::default(),
            page,
            known: BTreeMap::new(),
            facts: 0,
        })
    }

    /// The cluster.
    #[must_use]
    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    pub(crate) fn cluster_mut(&mut self) -> &mut Cluster {
        &mut self.cluster
    }

    /// Sets the real time now, since the beginning of 2026. Clients compare times with their own clock.
    pub fn set_real_time(&mut self, now: SimDuration) {
        let epoch = SimDuration::from_nanos(now.as_nanos().saturating_sub(self.cluster.now().as_nanos()));
        if epoch.as_nanos().abs_diff(self.epoch.as_nanos()) > EPOCH_STEP.as_nanos() {
            self.epoch = epoch;
            self.known.clear();
        }
    }

    pub(crate) fn epoch(&self) -> SimDuration {
        self.epoch
    }

    /// The names of all hosts, managers first.
    pub fn hosts(&self) -> impl Iterator<Item = (HostId, &str)> {
        self.cluster.objects().names().hosts()
    }

    /// The part that a host plays in a swarm, as the answer to a ping says it: `active/manager` or `inactive`.
    #[must_use]
    pub fn swarm_state(&self, host: HostId) -> String {
        let info: Value =
            serde_json::from_slice(&self.ask(host, &EngineQuery::Info).body).unwrap_or_default();
        let state = info["Swarm"]["LocalNodeState"].as_str().unwrap_or("inactive");
        match (state, info["Swarm"]["ControlAvailable"] == true) {
            ("active", true) => "active/manager".to_owned(),
            ("active", false) => "active/worker".to_owned(),
            (state, _) => state.to_owned(),
        }
    }

    /// Lets time pass up to a moment. Nothing happens if it is over.
    pub fn advance_to(&mut self, time: SimTime) {
        if time > self.cluster.now() {
            self.cluster.run_for(time.since(self.cluster.now()));
            self.page.look(time, self.cluster.simulation().view());
        }
    }

    /// Answers a request to the engine of a host.
    pub fn answer(&mut self, host: HostId, request: &Request) -> Reply {
        let path = request.parts();
        // What the simulation does not know itself needs an engine that runs all the same.
        if matches!(path[0], "containers" | "exec" | "images" | "networks") {
            let engine = self.ask(host, &EngineQuery::Containers { all: false });
            if engine.status != 200 {
                return Reply::Done(engine);
            }
        }
        if !matches!(request.method.as_str(), "GET" | "HEAD") {
            let reply = self.change(host, request);
            self.remember();
            return reply;
        }
        match path[..] {
            ["events"] => self.listen(host, request).map_or_else(Reply::Done, Reply::Events),
            ["services" | "tasks" | "containers", _, "logs"] => {
                let own = (path[0] == "containers").then(|| self.own_output(host, path[1])).flatten();
                own.map_or_else(|| self.logs(host, request), Reply::Done)
            }
            ["containers", _, "stats"]
                if request.parameter("stream").is_none() || request.is_set("stream") =>
            {
                match self.read_or_repeat(host, request, &path) {
                    usage if usage.status == 200 => Reply::Repeated(usage),
                    refused => Reply::Done(refused),
                }
            }
            _ => Reply::Done(self.read_or_repeat(host, request, &path)),
        }
    }

    fn read_or_repeat(&mut self, host: HostId, request: &Request, path: &[&str]) -> Response {
        let read = |session: &Self| {
            session.read(host, request).unwrap_or_else(|| Response::error(404, "page not found"))
        };
        // Other answers contain the time.
        let is_still = matches!(path, ["tasks" | "services" | "nodes", ..]);
        if !is_still {
            return read(self);
        }
        let facts = self.cluster.facts().len();
        if facts != self.facts {
            (self.facts, self.known) = (facts, BTreeMap::new());
        }
        let key = format!("{host:?} {} {:?}", request.path, request.query);
        if let Some(response) = self.known.get(&key) {
            return response.clone();
        }
        let response = read(self);
        self.known.insert(key, response.clone());
        response
    }

    /// Lets a client of a host send a command, and notes it for the scenario.
    pub(crate) fn send(&mut self, host: HostId, line: &str, input: Option<&str>, success: Success) -> Reply {
        let command = match self.parse(line, input) {
            Ok(command) => command,
            Err(SessionError(problem)) => return Reply::Done(Response::error(400, &problem)),
        };
        let sent = self.note_command(host, line, input);
        let command = self.cluster.send_command(Some(host), line, command);
        self.remember();
        let pending = Pending(Awaited::Command { command, sent, success });
        let end = sent + AT_ONCE;
        while self.cluster.now() < end {
            if let Some(response) = self.finished(host, &pending) {
                return Reply::Done(response);
            }
            self.cluster.next_instant(end);
        }
        Reply::Pending(pending)
    }

    /// Reads a command. Clients cannot make it read files of this machine.
    pub(crate) fn parse(&self, line: &str, input: Option<&str>) -> Result<DockerCommand, SessionError> {
        let command = self.cluster.parse_command_beside(line, input, &Client::without_files());
        let mut command = command.map_err(|failure| match failure {
            CommandFailure::Refused { problem, .. } => SessionError(problem),
            failure @ (CommandFailure::Failed(_) | CommandFailure::NoAnswer) => {
                SessionError(failure.to_string())
            }
        })?;
        if let (DockerCommand::Swarm(SwarmCommand::Unlock { key }), Some(typed)) = (&mut command, input) {
            *key = UnlockKey::Text(typed.to_owned());
        }
        Ok(command)
    }

    /// Writes down that a client of a host sends a command now. Returns the time.
    pub(crate) fn note_command(&mut self, host: HostId, line: &str, input: Option<&str>) -> SimTime {
        let name = self.cluster.objects().names().host(host).to_owned();
        let mut entry = json!({ "on": name, "docker": line });
        if let Some(input) = input {
            entry["input"] = input.into();
        }
        self.note(entry)
    }

    /// The answer to a request, if it has come.
    #[must_use]
    pub fn finished(&self, host: HostId, pending: &Pending) -> Option<Response> {
        let (command, sent, success) = match &pending.0 {
            Awaited::Command { command, sent, success } => (*command, *sent, success),
            Awaited::Exit { container } => {
                let exit = self.aside.containers.exit_code(container)?;
                return Some(Response::json(200, json!({ "StatusCode": exit }).to_string()));
            }
        };
        let output = self.cluster.answer_to(command, sent)?;
        let printed = output.stdout.trim();
        if output.exit != 0 && !matches!(success, Success::Pruned(_)) {
            return Some(refusal(&output));
        }
        Some(match success {
            Success::Created(key) => {
                Response::json(201, json!({ *key: printed, "Warnings": null }).to_string())
            }
            Success::Empty(status) => Response::empty(*status),
            // Networks in use stay, and the request succeeds.
            Success::Pruned(removed) => {
                let names = removed.iter().cloned().chain(printed.lines().map(str::to_owned));
                pruned(&names.collect::<Vec<_>>())
            }
            Success::Updated => Response::json(200, r#"{"Warnings":null}"#),
            Success::OwnNode => {
                let info = self.ask(host, &EngineQuery::Info).body;
                let info: Value = serde_json::from_slice(&info).unwrap_or_default();
                Response::json(200, info["Swarm"]["NodeID"].to_string())
            }
        })
    }

    /// Writes down what comes from outside now. Returns the time.
    pub(crate) fn note(&mut self, mut entry: Value) -> SimTime {
        let now = self.cluster.now();
        let mut fields = serde_json::Map::new();
        fields.insert("at".to_owned(), now.to_string().into());
        fields.append(entry.as_object_mut().expect("entries are objects"));
        self.log.push(Value::Object(fields));
        now
    }

    /// Keeps the present moment to go back to.
    pub(crate) fn remember(&mut self) {
        // Of the moments at one time, only the last one is returned to. The start stays.
        let is_same = self.moments.last().is_some_and(|last| last.cluster.time() == self.cluster.now());
        if is_same && self.moments.len() > 1 {
            self.moments.pop();
        } else if self.moments.len() == MOMENTS_MAX {
            self.moments.remove(0);
        }
        self.moments.push(self.moment());
    }

    /// Returns to a time, or to the earliest one that is remembered. What clients did after it has not happened.
    pub(crate) fn back_to(&mut self, time: SimTime) {
        let place = self.moments.iter().rposition(|moment| moment.cluster.time() <= time).unwrap_or(0);
        self.moments.truncate(place + 1);
        self.restore(&self.moments[place].clone());
        self.advance_to(time);
    }

    /// Keeps the present moment under a name.
    pub(crate) fn fork(&mut self, name: &str) {
        self.named.insert(name.to_owned(), self.moment());
    }

    fn moment(&self) -> Moment {
        Moment { cluster: self.cluster.snapshot(), log: self.log.len(), aside: self.aside.clone() }
    }

    /// Returns to the moment of this name.
    pub(crate) fn back_to_fork(&mut self, name: &str) -> bool {
        let Some(moment) = self.named.get(name).cloned() else { return false };
        let time = moment.cluster.time();
        self.moments.retain(|known| known.cluster.time() <= time && known.log <= moment.log);
        self.restore(&moment);
        self.moments.push(moment);
        true
    }

    fn restore(&mut self, moment: &Moment) {
        self.cluster = moment.cluster.fork();
        self.log.truncate(moment.log);
        self.aside = moment.aside.clone();
        self.known.clear();
    }

    /// The run so far, as data for the page that shows it.
    #[must_use]
    pub fn page(&self) -> String {
        let recording = self.cluster.recording();
        let simulation = self.cluster.simulation();
        let about = "A cluster that docker and other clients talk to.".to_owned();
        let seed = simulation.view().seed();
        let scenario = ScenarioInfo { name: self.label.clone(), about, seed, ..ScenarioInfo::default() };
        let run = Run {
            scenario: &scenario,
            recording: &recording,
            view: simulation.view(),
            trace_hash: simulation.trace_hash(),
            state_hashes: &[],
            expectations: &[],
            violations: simulation.violations(),
            placement: None,
            raft: None,
        };
        page_json(&run, &self.page, &[])
    }

    /// The session so far as a scenario that repeats it, with the same hash.
    ///
    /// # Errors
    /// Never: the text was read before.
    pub fn scenario(&self) -> Result<String, ScenarioErrors> {
        let end = self.cluster.now().max(SimTime::from_secs(1));
        let mut text = edit::with_end(&self.text, &self.label, end)?;
        for entry in &self.log {
            text = edit::with_entry(&text, &self.label, entry)?;
        }
        Ok(text)
    }
}

/// The response to a command that failed.
pub(crate) fn refusal(output: &CommandOutput) -> Response {
    const CODES: [(&str, u16); 10] = [
        ("InvalidArgument", 400),
        ("FailedPrecondition", 400),
        ("OutOfRange", 400),
        ("NotFound", 404),
        ("AlreadyExists", 409),
        ("PermissionDenied", 403),
        ("Unauthenticated", 401),
        ("Unimplemented", 501),
        ("Unavailable", 503),
        ("Unknown", 500),
    ];
    let text = output.stderr.trim();
    let message = text.strip_prefix("Error response from daemon: ").unwrap_or(text);
    let code = message.split_once("code = ").and_then(|(_, rest)| rest.split(' ').next());
    let status = CODES.iter().find(|(name, _)| Some(*name) == code).map(|(_, status)| *status);
    let status = status.unwrap_or_else(|| match message {
        text if text.contains("not found") || text.starts_with("No such") => 404,
        text if text.contains("not a swarm manager") || text.contains("part of a swarm") => 503,
        text if text.starts_with("You are attempting to leave") => 503,
        text if text.contains("ambiguous") => 400,
        _ => 500,
    });
    Response::error(status, message)
}
