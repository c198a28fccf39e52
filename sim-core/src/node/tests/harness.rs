//! A test harness for one node: links without latency, its own agent and manager, and a manager elsewhere that answers.
use std::fmt::Write as _;
use std::net::Ipv4Addr;
use std::sync::Arc;

use crate::client::ClientError;
use crate::kernel::{SimDuration, Streams};
use crate::model::command::RemoteAddress;
use crate::model::setup::HostSetup;
use crate::model::token::join_token;
use crate::model::{Availability, ClusterId, Fact, FactId, HostId, Node, NodeId, NodeRole, Setup, ZoneId};
use crate::node::SwarmNode;
use crate::protocol::{
    CaRequest, CallError, CallId, Component, DispatcherRequest, Effects, EngineRequest, Event, JoinResponse,
    LogId, Member, NetworkOrder, NodeAddresses, Request, Response, RpcMessage, SessionId, SessionMessage,
    StreamItem, SwarmRequest, Validity,
};
use crate::raft::RaftId;
use crate::text_test::{Command, check};
use crate::worker::Agent;

const SEED: u64 = 1;
const HERE: HostId = HostId(0);
const THERE: HostId = HostId(1);
/// The node that joins.
const NODE: NodeId = NodeId(7);

struct NodeHarness {
    effects: Effects,
    node: SwarmNode,
    /// True while the other manager answers. Otherwise it refuses connections.
    answers: bool,
    /// The role that the other manager gives the node.
    role: NodeRole,
    /// The agent's session with the other manager.
    session: Option<CallId>,
    commands: u64,
    status: String,
    log: String,
}

/// Runs a transcript.
pub(super) fn run(file: &str) {
    let mut harness = NodeHarness::new();
    check(file, |command| harness.run(command));
}

impl NodeHarness {
    fn new() -> Self {
        let mut setup = Setup::default();
        for (id, name) in [(HERE, "here"), (THERE, "there")] {
            let address = Ipv4Addr::new(172, 31, 0, id.0 as u8 + 1);
            setup.hosts.insert(id, HostSetup::new(name, ZoneId(0), address));
        }
        NodeHarness {
            effects: Effects::new(),
            node: SwarmNode::new(HERE, &Arc::new(setup), &mut Streams::new(SEED)),
            answers: true,
            role: NodeRole::Worker,
            session: None,
            commands: 0,
            status: "Inactive".to_owned(),
            log: String::new(),
        }
    }

    fn run(&mut self, command: &Command<'_>) -> String {
        self.enter(FactId::START);
        let (availability, addresses) = (Availability::Active, NodeAddresses::default());
        match command.name {
            "init" => self.ask(SwarmRequest::InitSwarm { availability, addresses }),
            "force-new-cluster" => self.ask(SwarmRequest::ForceNewCluster { availability, addresses }),
            "join" => {
                self.role = role(&command.words[0]);
                let token = join_token(ClusterId(0), self.role, 0, SEED);
                let remote = RemoteAddress { text: "there".to_owned(), host: Some(THERE), port: 2377 };
                self.ask(SwarmRequest::JoinSwarm { token, remote, availability, addresses });
            }
            "leave" => self.ask(SwarmRequest::LeaveSwarm { force: true }),
            "promote" | "demote" => {
                self.role = if command.name == "promote" { NodeRole::Manager } else { NodeRole::Worker };
                self.tell_session();
            }
            "manager" => self.answers = command.words[0] == "up",
            "stop" => self.node.stop_engine(&mut self.effects),
            "start" => self.node.start_process(&mut self.effects),
            "pass" => {
                let seconds = command.words[0].trim_end_matches('s').parse().expect("a number of seconds");
                let until = self.effects.now() + SimDuration::from_secs(seconds);
                while self.effects.queue.peek_time().is_some_and(|at| at <= until) {
                    self.step();
                }
                self.effects.advance_to(until);
            }
            other => panic!("{other} is unknown"),
        }
        self.work();
        std::mem::take(&mut self.log)
    }

    fn enter(&mut self, cause: FactId) {
        self.effects.enter(HERE, self.node.generations, cause);
    }

    fn say(&mut self, text: &str) {
        writeln!(self.log, "{} {text}", self.effects.now()).expect("a text takes everything");
    }

    fn ask(&mut self, request: SwarmRequest) {
        let request = EngineRequest::Swarm(request);
        self.commands += 1;
        let call = CallId { caller: Component::Client, number: self.commands };
        self.node.requested(call, request, &mut self.effects);
    }

    fn step(&mut self) {
        let event = self.effects.pop().expect("an event is due");
        let Event::Fire { generation, timer, cause, .. } = event else { panic!("{event:?} is unexpected") };
        if self.node.generations.of(&timer) == generation {
            self.enter(cause);
            self.node.fire(timer, &mut self.effects);
            self.work();
        }
    }

    /// Delivers all messages, and prints what has changed.
    fn work(&mut self) {
        let mut outbox = Vec::new();
        loop {
            self.engine_follows();
            self.effects.swap_outbox(&mut outbox);
            if outbox.is_empty() {
                break;
            }
            for (_, to, cause, message) in outbox.drain(..) {
                self.enter(cause);
                if to == HERE {
                    self.node.handle(HERE, message, &mut self.effects);
                } else if let RpcMessage::Request { call, request } = message {
                    self.serve(call, request);
                }
            }
        }
        let mut facts = Vec::new();
        self.effects.history.trace_mut().swap_fresh(&mut facts);
        for record in facts {
            if let Fact::NodeFailed { error, .. } = record.fact {
                self.say(&format!("failed: {error}"));
            }
        }
        for (_, answer) in self.node.take_answers() {
            match answer {
                Ok(response) => self.say(&format!("client: {response:?}")),
                Err(ClientError::Engine(error)) => self.say(&format!("client: Error: {}", error.message)),
                Err(error) => panic!("{error:?} is unexpected"),
            }
        }
        self.print_status();
    }

    fn print_status(&mut self) {
        let mut status = format!("{:?}", self.node.local_state());
        if self.node.agent.as_ref().is_some_and(Agent::is_running) {
            status.push_str(", agent runs");
        }
        if self.node.manager.is_some() {
            status.push_str(", manager runs");
        }
        if status != self.status {
            self.say(&format!("= {status}"));
            self.status = status;
        }
    }

    /// Does what the cluster does for a host: its networks leave the swarm, and its engine starts and ends.
    fn engine_follows(&mut self) {
        for (_, cause, order) in self.effects.take_orders() {
            if let NetworkOrder::LeaveSwarm = order {
                self.enter(cause);
                self.node.leave_sent(&mut self.effects);
            }
        }
        if let Some(end) = self.node.take_shutdown(false) {
            self.node.agent.iter_mut().for_each(|agent| agent.stop(&mut self.effects));
            self.node.end_process(end.cause);
            self.say("the engine ends");
        }
        if self.node.take_start().is_some() {
            self.node.begin_serving(&mut self.effects);
        }
    }

    /// The other manager receives a request.
    fn serve(&mut self, call: CallId, request: Request) {
        let now = self.effects.now();
        let (text, response) = match request {
            Request::Ca(CaRequest::RootCertificate) => {
                ("root certificate?", Response::RootCertificate(ClusterId(0)))
            }
            Request::Ca(CaRequest::IssueCertificate(_)) => {
                ("issue a certificate", Response::CertificateRequested { node: NODE })
            }
            Request::Ca(CaRequest::CertificateStatus { .. }) => {
                let validity = Validity::of(now, SimDuration::ZERO);
                ("certificate?", Response::Certificate { role: self.role, validity })
            }
            Request::JoinRaft { member, cluster } => {
                let other = Member { node: NodeId(0), host: THERE };
                let members = vec![(RaftId(1), other), (RaftId(2), member)];
                let joined = JoinResponse { cluster, id: RaftId(2), log_id: LogId(0), members };
                ("join Raft", Response::JoinedRaft(Box::new(joined)))
            }
            Request::Dispatcher(DispatcherRequest::Session { .. }) if self.answers => {
                self.session = Some(call);
                self.say("> open a session");
                return self.tell_session();
            }
            Request::Dispatcher(DispatcherRequest::Session { .. }) => ("open a session", Response::Done),
            Request::Dispatcher(DispatcherRequest::Heartbeat { .. }) => {
                ("", Response::Heartbeat { period: SimDuration::from_secs(5) })
            }
            Request::Dispatcher(DispatcherRequest::UpdateTaskStatus { .. }) => ("", Response::Done),
            Request::Dispatcher(DispatcherRequest::Assignments { .. })
            | Request::Raft { .. }
            | Request::Forwarded { .. }
            | Request::Api(_) => return,
        };
        if !text.is_empty() {
            self.say(&format!("> {text}"));
        }
        let answer = if self.answers { Ok(response) } else { Err(CallError::Refused) };
        self.node.handle(THERE, RpcMessage::Answer { call, answer }, &mut self.effects);
    }

    /// The other manager sends the node object, with the desired role.
    fn tell_session(&mut self) {
        let Some(call) = self.session else { return };
        let message = SessionMessage {
            session: SessionId(1),
            node: Arc::new(Node::new(NODE, HERE, self.role)),
            managers: Arc::new([THERE]),
        };
        let item = StreamItem::Session(Arc::new(message));
        self.node.handle(THERE, RpcMessage::Item { call, item }, &mut self.effects);
    }
}

fn role(text: &str) -> NodeRole {
    if text == "manager" { NodeRole::Manager } else { NodeRole::Worker }
}
