//! A test harness for one agent: links without latency, and managers with scripted answers.
mod managers;
mod script;
mod words;

use std::collections::VecDeque;
use std::fmt::Write as _;
use std::sync::Arc;

use self::words::fact_text;
use crate::kernel::{Digest, SimDuration, SimTime, SortedMap, StateDigest, Streams};
use crate::model::setup::Images;
use crate::model::{
    Fact, FactId, HostId, Node, NodeDescription, NodeId, NodeRole, SessionEvent, Setup, Task, TaskId,
    TaskStatus,
};
use crate::protocol::{
    CallError, CallId, Component, Effects, Event, Generations, RpcMessage, SessionId, Timer,
};
use crate::worker::{Agent, AgentAtStart, AgentConfig, AgentStreams};
pub(super) use script::run;

/// The host of the agent.
pub(super) const HERE: HostId = HostId(9);

/// How a manager answers one kind of call.
#[derive(Clone, Debug)]
pub(super) enum ManagerBehaviour {
    Yes,
    Silent,
    Fails(CallError),
}

pub(super) struct AgentHarness {
    pub(super) effects: Effects,
    pub(super) agent: Agent,
    generations: Generations,
    frozen: Option<VecDeque<Event>>,
    pub(super) sessions: ManagerBehaviour,
    pub(super) heartbeats: ManagerBehaviour,
    pub(super) reports: ManagerBehaviour,
    period: SimDuration,
    managers: Arc<[HostId]>,
    /// The streams that the agent has open.
    session: Option<CallId>,
    assignments: Option<CallId>,
    sessions_given: u64,
    /// Messages in flight to the agent.
    deliveries: SortedMap<u64, RpcMessage>,
    sent: u64,
    /// The last accepted report of each task.
    pub(super) reported: SortedMap<TaskId, TaskStatus>,
    tasks: SortedMap<TaskId, Arc<Task>>,
    /// The cause of everything that the script does.
    because: FactId,
    /// For each failed session, the back-off and the delay before the next attempt.
    pub(super) failures: Vec<(SimDuration, SimDuration)>,
    shown: Vec<String>,
    /// True if the node has an address on the network of the tasks.
    attached: bool,
    log: String,
}

impl AgentHarness {
    pub(super) fn new() -> Self {
        AgentHarness {
            effects: Effects::new(),
            agent: agent(Arc::new(Setup::default()), &[HostId(1)], false, 1),
            generations: Generations::default(),
            frozen: None,
            sessions: ManagerBehaviour::Yes,
            heartbeats: ManagerBehaviour::Yes,
            reports: ManagerBehaviour::Yes,
            period: SimDuration::from_secs(5),
            managers: Arc::new([HostId(1)]),
            session: None,
            assignments: None,
            sessions_given: 0,
            deliveries: SortedMap::new(),
            sent: 0,
            reported: SortedMap::new(),
            tasks: SortedMap::new(),
            because: FactId(0),
            failures: Vec::new(),
            shown: vec!["sessions".to_owned()],
            attached: true,
            log: String::new(),
        }
    }

    /// Makes the agent's process the one that acts from here on.
    pub(super) fn enter(&mut self) {
        self.effects.enter(HERE, self.generations, self.because);
    }

    /// Starts an engine process, which first waits for the containers of its predecessor, unless it is frozen.
    pub(super) fn start(&mut self) {
        self.enter();
        self.agent.executor.stop_old_containers(&mut self.effects);
        while self.agent.executor.has_old_containers() && self.frozen.is_none() {
            self.work();
            self.step();
        }
        self.enter();
        self.agent.start(&mut self.effects);
    }

    /// Lets time pass.
    pub(super) fn pass(&mut self, span: SimDuration) {
        let until = self.effects.now() + span;
        self.advance(until);
        self.effects.advance_to(until);
    }

    pub(super) fn process_ended(&mut self) {
        self.generations.end_process();
        self.deliveries.clear();
        (self.session, self.assignments) = (None, None);
    }

    /// An agent with a different seed.
    pub(super) fn with_seed(seed: u64) -> Self {
        let mut harness = AgentHarness::new();
        harness.agent = agent(Arc::new(Setup::default()), &harness.managers, false, seed);
        harness
    }

    /// An agent on a host with these images.
    pub(super) fn with_images(images: Images) -> Self {
        let mut harness = AgentHarness::new();
        let setup = Setup { images, ..Setup::default() };
        harness.agent = agent(Arc::new(setup), &harness.managers, false, 1);
        harness
    }

    fn set_up(&mut self, heartbeat: SimDuration, tasks: Vec<Arc<Task>>) {
        let [session_call, assignments_call] = [(); 2].map(|()| self.effects.ids.mint_call(Component::Agent));
        let manager = self.agent.choose_manager();
        self.sessions_given += 1;
        let at_start = AgentAtStart {
            session: SessionId(self.sessions_given),
            manager,
            session_call,
            assignments_call,
            next_heartbeat: self.effects.now() + heartbeat,
        };
        self.agent.set_up(at_start, &mut self.effects);
        self.agent.executor.configure(&node(true).attachments, &mut self.effects);
        for task in tasks {
            self.agent.executor.set_up(task, &mut self.effects);
        }
        self.session = Some(session_call);
        self.assignments = Some(assignments_call);
    }

    /// Runs until `count` sessions have failed.
    pub(super) fn fail_sessions(&mut self, count: usize) {
        while self.failures.len() < count {
            self.step();
        }
    }

    pub(super) fn advance(&mut self, until: SimTime) {
        self.count_events(until);
    }

    fn step(&mut self) {
        let event = self.effects.pop().expect("an event is pending");
        if let Some(backlog) = &mut self.frozen {
            backlog.push_back(event);
        } else {
            self.happen(event);
        }
        self.work();
    }

    pub(super) fn freeze(&mut self) {
        self.frozen.get_or_insert_default();
    }

    /// Resumes the process and delivers the events that were held back.
    pub(super) fn thaw(&mut self) {
        for event in self.frozen.take().into_iter().flatten() {
            self.happen(event);
            self.work();
        }
    }

    /// Runs until `until` and returns the number of events.
    pub(super) fn count_events(&mut self, until: SimTime) -> u32 {
        let mut count = 0;
        while self.effects.queue.peek_time().is_some_and(|at| at <= until) {
            self.step();
            count += 1;
        }
        count
    }

    fn happen(&mut self, event: Event) {
        let Event::Fire { generation, timer, cause, .. } = event else { panic!("{event:?} is unexpected") };
        if generation != self.generations.of(&timer) {
            return;
        }
        self.effects.enter(HERE, self.generations, cause);
        if let Timer::Agent(timer) = timer {
            return self.agent.fire(timer, &mut self.effects);
        }
        let Timer::Alarm(number) = timer else { panic!("{timer:?} is unexpected") };
        let message = self.deliveries.remove(&number).expect("each message is delivered once");
        self.agent.handle(message, &mut self.effects);
    }

    fn deliver(&mut self, message: RpcMessage) {
        self.sent += 1;
        self.deliveries.insert(self.sent, message);
        self.effects.enter(HERE, self.generations, self.effects.cause());
        self.effects.set_timer(Timer::Alarm(self.sent), self.effects.now());
    }

    /// Prints new facts and messages, and lets the managers answer.
    pub(super) fn work(&mut self) {
        let mut facts = Vec::new();
        self.effects.history.trace_mut().swap_fresh(&mut facts);
        for record in facts {
            if let Fact::Session { event: SessionEvent::Failed { backoff, retry_in, .. }, .. } = &record.fact
            {
                self.failures.push((*backoff, *retry_in));
            }
            let because = if self.shows("causes") {
                format!(" [{} < {}]", record.id.0, record.cause.0)
            } else {
                String::new()
            };
            let hidden = matches!(record.fact, Fact::Session { .. }) && !self.shows("sessions");
            if let Some(text) = fact_text(&record.fact).filter(|_| !hidden) {
                writeln!(self.log, "{} {text}{because}", record.time).unwrap();
            }
        }
        for (_, _, order) in self.effects.take_orders() {
            if self.shows("network") {
                writeln!(self.log, "{} {}", self.effects.now(), words::order_text(&order)).unwrap();
            }
        }
        let mut outbox = Vec::new();
        self.effects.swap_outbox(&mut outbox);
        for (_, to, cause, message) in outbox {
            self.effects.set_cause(cause);
            self.serve(to, message);
        }
    }

    fn shows(&self, what: &str) -> bool {
        self.shown.iter().any(|shown| shown == what)
    }

    pub(super) fn state_hash(&self) -> u64 {
        let mut digest = Digest::new();
        self.agent.digest(&mut digest);
        digest.finish()
    }
}

pub(super) fn agent(setup: Arc<Setup>, managers: &[HostId], local_manager: bool, seed: u64) -> Agent {
    let config = AgentConfig {
        host: HERE,
        node: NodeId(9),
        description: description("w9"),
        local_manager,
        managers: managers.into(),
        setup,
        seed,
    };
    Agent::new(config, AgentStreams::of(&mut Streams::new(seed), "w9"))
}

fn description(hostname: &str) -> Arc<NodeDescription> {
    Arc::new(NodeDescription { hostname: hostname.to_owned(), ..NodeDescription::default() })
}

/// The node object, with or without an address on the network of the tasks.
fn node(attached: bool) -> Node {
    Node {
        certificate: Default::default(),
        attachments: attached.then(|| words::attachment("overlay")).into_iter().collect(),
        ..Node::new(NodeId(9), HERE, NodeRole::Worker)
    }
}
