//! Notes the requests of clients in the transcript, as the docker commands that they stand for.
//!
//! The `docker` program sends several requests for one command, and they become one line. For any other client, each request
//! is a line, except for reads that it repeats.
mod wording;

use std::collections::VecDeque;

use reports::analysis::controllers::RequestSummary;
use scenarios::Cluster;
use scenarios::cluster::CommandFailure;
use serde_json::Value;
use sim_core::model::HostId;
use sim_core::model::setup::{Exchange, Printed};
use stacks::Client;

use self::wording::{Interpreter, Rank, Wording};
use crate::http::{Request, Response};
use crate::session::{SentCommand, Serial, SessionState, TranscriptEntry};
use crate::stubs::Stubs;

type State = SessionState<Stubs>;

/// The number of runs of the `docker` program that are told apart.
const INVOCATIONS_MAX: usize = 64;
/// Tables are printed from a copy of the cluster, and only up to this number of tasks and hosts, because the client waits.
const TABLE_OBJECTS_MAX: usize = 1_000;

/// Who sends a request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Caller {
    /// The connection of the `docker` program. `None` for other clients.
    docker: Option<u64>,
}

impl Caller {
    /// The client with this header `User-Agent`, on a connection whose number no other one has.
    #[must_use]
    pub fn new(connection: u64, user_agent: &str) -> Self {
        Caller { docker: user_agent.starts_with("Docker-Client/").then_some(connection) }
    }
}

/// The latest runs of the `docker` program.
#[derive(Default)]
pub(crate) struct Clients(VecDeque<Invocation>);

/// One run of the `docker` program. It begins with a ping.
struct Invocation {
    connection: u64,
    host: HostId,
    /// Its latest line.
    line: Option<Line>,
    /// The stack that it has asked about.
    stack: Option<String>,
    /// What `docker run` would have said about the container that it has created.
    run: Option<String>,
}

struct Line {
    serial: Serial,
    rank: Rank,
    words: String,
    has_failed: bool,
}

/// A request that is about to be answered.
pub(crate) struct Received {
    caller: Caller,
    wording: Wording,
    exchange: Exchange,
}

/// What has become of a request.
pub(crate) enum Outcome<'a> {
    Answered(&'a Response),
    /// The command that it stands for has no answer yet.
    Awaits(&'a SentCommand),
    /// It is a stream, or waits for something else.
    Open,
}

/// What the request of a controller asks for.
pub(crate) fn summary(cluster: &Cluster, host: HostId, request: &Request) -> RequestSummary {
    let interpreter = Interpreter::new(cluster, host, request, false);
    RequestSummary {
        words: interpreter.wording().map_or_else(|| interpreter.other_words(), |wording| wording.words),
        is_write: !matches!(request.method.as_str(), "GET" | "HEAD") && !request.path.ends_with("/wait"),
        rival_change: interpreter.rival_change(),
    }
}

impl Clients {
    /// Finds the words for a request, before it changes what they depend on.
    pub(crate) fn receive(
        &mut self,
        cluster: &Cluster,
        host: HostId,
        caller: Caller,
        request: &Request,
    ) -> Option<Received> {
        if let Some(connection) = caller.docker.filter(|_| request.path == "/_ping") {
            self.0.retain(|known| known.connection != connection);
            self.0.truncate(INVOCATIONS_MAX - 1);
            self.0.push_front(Invocation { connection, host, line: None, stack: None, run: None });
        }
        let mut wording = Interpreter::new(cluster, host, request, caller.docker.is_some()).wording()?;
        if let Some(Invocation { stack, run, line, .. }) = self.invocation(caller, host) {
            if let (["containers", _, "start"], Some(words), Some(line)) =
                (&request.segments()[..], run.take(), line)
            {
                line.words.clone_from(&words);
                wording.words = words;
            }
            *run = wording.run.take();
            *stack = wording.stack.take().or(stack.take());
            if let Some(stack) = stack.as_ref().filter(|_| wording.rank == Rank::Write) {
                wording.words =
                    format!("stack {} {stack}", if request.method == "DELETE" { "rm" } else { "deploy" });
            }
        }
        let exchange = Exchange::new(cluster.now(), host, format!("docker {}", wording.words));
        Some(Received { caller, wording, exchange })
    }

    /// The program opens further connections without a ping, such as for the names in a stream of logs.
    fn invocation(&mut self, caller: Caller, host: HostId) -> Option<&mut Invocation> {
        let connection = caller.docker?;
        let same_connection = self.0.iter().position(|known| known.connection == connection);
        let place = same_connection.or_else(|| self.0.iter().position(|known| known.host == host))?;
        self.0.get_mut(place)
    }

    /// Adds a request to the transcript, unless its command is there already.
    pub(crate) fn note(&mut self, state: &mut State, received: Received, outcome: &Outcome<'_>) {
        let Received { caller, wording: Wording { words, rank, is_table, .. }, mut exchange } = received;
        exchange.ended = state.cluster().now();
        let mut awaits = None;
        match outcome {
            Outcome::Answered(response) if response.status >= 400 => {
                let body: Value = serde_json::from_slice(&response.body).unwrap_or_default();
                let message = body["message"].as_str().unwrap_or_default();
                exchange.output.push(Printed::Error(format!("Error response from daemon: {message}\n")));
                exchange.exit = 1;
            }
            Outcome::Awaits(command) => (awaits, exchange.ended) = (Some(command.id), command.sent_at()),
            Outcome::Answered(_) | Outcome::Open => {}
        }
        let is_read = rank != Rank::Write;
        let has_failed = exchange.exit != 0;
        let Some(invocation) = self.invocation(caller, exchange.host) else {
            if !(is_read && state.transcript().repeats(&exchange)) {
                state.note(None, TranscriptEntry { exchange, is_read, awaits });
            }
            return;
        };
        let replaced = match &invocation.line {
            None => None,
            // One command can write several times. A failure stays in view.
            Some(last) if last.rank == Rank::Write && !is_read => {
                (last.words == words && !last.has_failed).then_some(last.serial)
            }
            // `docker inspect` tries one kind of object after the other.
            Some(last) if rank > last.rank || rank == last.rank && last.has_failed && !has_failed => {
                Some(last.serial)
            }
            Some(_) => return,
        };
        if is_table && !has_failed && matches!(outcome, Outcome::Answered(_)) {
            print_table(state.cluster(), &words, &mut exchange);
        }
        let serial = state.note(replaced, TranscriptEntry { exchange, is_read, awaits });
        invocation.line = Some(Line { serial, rank, words, has_failed });
    }
}

/// Adds what the simulated client prints for a read. It runs on a copy, so that it leaves no trace.
fn print_table(cluster: &Cluster, words: &str, exchange: &mut Exchange) -> Option<()> {
    let tasks = cluster.store()?.tasks().take(TABLE_OBJECTS_MAX).count();
    if tasks + cluster.simulation().view().setup().hosts.len() > TABLE_OBJECTS_MAX {
        return None;
    }
    let command = cluster.parse_command_beside(words, None, &Client::without_files()).ok()?;
    let output = match cluster.fork().run_command(Some(exchange.host), words, command) {
        Ok(output) | Err(CommandFailure::Failed(output)) => output,
        Err(CommandFailure::NoAnswer | CommandFailure::Refused { .. }) => return None,
    };
    exchange.output = vec![Printed::Out(output.stdout), Printed::Error(output.stderr)];
    exchange.exit = output.exit;
    Some(())
}
