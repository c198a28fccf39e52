//! One case on its simulated cluster. It runs from call to call, and waits for the answer to each.
use scenarios::cluster::{Cluster, Harness, SimTime};
use serde_json::{Map, Value};
use sim_core::model::HostId;
use sim_core::run::HostState;
use stacks::Client;

use crate::call::{Answer, Call, Container, Decision, Desired, Observed, ObservedNode};
use crate::case::{Case, Fault};
use crate::controller::{SharedMailbox, containers_on};
use crate::history::{Delivery, Event, Exchange, Failure, Node, NodeState, SentOrder, Step, Violation};
use crate::judge::Judge;
use crate::level::{FaultKind, Level, NODES};
use crate::scenario::{FAULT_OFFSET, beginning_of, controller_host, host_of, with_learner};
use crate::score::{Sample, Tally};

/// The calm seconds for which a case goes on after its last fault, so that a function with a timer shows what it does then.
const AFTERMATH: u32 = 12;
/// The most lines that are shown of the log of a case that has passed.
const LOG_LINES_MAX: usize = 40;

pub(crate) enum State {
    /// It needs the answer to this call.
    Calling(Call),
    Passed,
    Failed(Violation),
}

pub(crate) struct Play {
    pub(crate) case: Case,
    pub(crate) state: State,
    pub(crate) level: &'static Level,
    cluster: Cluster,
    mailbox: SharedMailbox,
    judge: Judge,
    desired: Desired,
    memory: Map<String, Value>,
    /// The last one is the present. Their orders are in the mailbox.
    steps: Vec<Step>,
    /// The number in the last name that the controller has chosen for a container.
    last_name: usize,
    /// Set if the present state is wrong. The function is still called, so that the history shows what it does then.
    overdue: Option<Violation>,
}

impl Play {
    /// Runs a case up to its first call.
    pub(crate) fn new(level: &'static Level, case: Case) -> Self {
        let (mut scenario, mailbox) = (with_learner(level, &case), SharedMailbox::default());
        mailbox.bind(&mut scenario);
        let mut cluster = Harness::new().start(&scenario);
        cluster.start_processes(&scenario.controllers, &scenario.programs);
        let first_call = level.report_period();
        let mut play = Play {
            desired: Desired { replicas: case.replicas, version: 1 },
            judge: Judge::new(level, first_call),
            state: State::Passed,
            memory: Map::new(),
            steps: Vec::new(),
            last_name: 0,
            overdue: None,
            case,
            level,
            cluster,
            mailbox,
        };
        play.run_to_call(first_call);
        play
    }

    /// Sends the orders of the current call, and runs on to the next.
    pub(crate) fn answer(&mut self, answer: &Answer) {
        let State::Calling(call) = std::mem::replace(&mut self.state, State::Passed) else {
            unreachable!("only a call is answered");
        };
        let now = call.now;
        let verdict = match &answer.result {
            Ok(decision) => self.send(&call, decision),
            Err(mistake) => {
                self.overdue = None;
                Err(Violation::Mistake(mistake.clone()))
            }
        };
        let step = self.steps.last_mut().expect("a call has its step");
        step.exchange = Some(Exchange { call, orders: Vec::new(), log: answer.log.clone() });
        match self.overdue.take().or(verdict.err()) {
            None => self.run_to_call(now + 1),
            Some(violation) => self.state = State::Failed(violation),
        }
    }

    fn send(&mut self, call: &Call, Decision { orders, memory }: &Decision) -> Result<(), Violation> {
        self.memory.clone_from(memory);
        let mut mailbox = self.mailbox.lock();
        let mut orders = orders.clone();
        for index in 0..orders.len() {
            while orders[index].name.is_empty() {
                self.last_name += 1;
                let name = format!("web.{}", self.last_name);
                let mut all = orders.iter().chain(mailbox.orders.iter().map(|sent| &sent.order));
                if all.all(|order| order.name != name) {
                    orders[index].name = name;
                }
            }
        }
        let step = self.steps.last().expect("a call has its step");
        let verdict = self.judge.check_orders(step, call, &orders, &mailbox.orders);
        for order in orders {
            let (version, given_in) = (call.desired.version, call.now);
            mailbox.post(SentOrder {
                order,
                version,
                given_in,
                delivery: Delivery::OnItsWay,
                settled_in: given_in,
            });
        }
        verdict
    }

    /// Runs to the beginning of a second, and on while the controller is down.
    fn run_to_call(&mut self, mut now: u32) {
        self.state = loop {
            let step = self.run_to(now);
            let call = self.is_up(controller_host()).then(|| self.call(now));
            let verdict = self.judge.check_state(&step, call.as_ref(), &self.mailbox.lock().orders);
            let is_over =
                now > self.case.end() + 1 && self.judge.calm_for(now) >= AFTERMATH && step.is_reconciled();
            self.steps.push(step);
            match call {
                _ if is_over => break State::Passed,
                Some(call) => {
                    self.overdue = verdict.err();
                    break State::Calling(call);
                }
                None => self.memory.clear(),
            }
            now += 1;
        };
    }

    fn run_until(&mut self, time: SimTime) {
        self.cluster.run_for(time.since(self.cluster.now()));
    }

    fn is_up(&self, host: HostId) -> bool {
        self.cluster.simulation().host_state(host) != HostState::Off
    }

    /// Runs through the second before `now`.
    fn run_to(&mut self, now: u32) -> Step {
        let mut events = Vec::new();
        self.run_until(beginning_of(now - 1) + FAULT_OFFSET);
        for timed in self.case.faults.clone() {
            if timed.at == now - 1 {
                events.extend(self.begin(timed.fault));
            } else if timed.seconds().last() == Some(now - 1) {
                events.extend(end_of(timed.fault));
            }
        }
        self.run_until(beginning_of(now));
        let nodes = (0..NODES.len()).map(|node| self.node(node, now)).collect();
        let lost_reports = std::mem::take(&mut self.mailbox.lock().lost_reports);
        Step { now, events, desired: self.desired, nodes, lost_reports, exchange: None }
    }

    /// Applies a fault that the timeline does not have, and returns the event that any fault begins with.
    fn begin(&mut self, fault: Fault) -> Option<Event> {
        match fault {
            Fault::Kill { choice } => self.kill(choice),
            Fault::Scale { replicas } => {
                let before = std::mem::replace(&mut self.desired.replicas, replicas);
                (before != replicas).then_some(Event::Scaled { replicas })
            }
            Fault::Update { start_time } => {
                self.desired.version = 2;
                Some(Event::Updated { start_time })
            }
            Fault::PowerOff { node, .. } => Some(Event::LostPower { node }),
            Fault::Cut { node, .. } => Some(Event::CutOff { node }),
            Fault::Restart { .. } => Some(Event::ControllerDied),
            Fault::LoseReports { .. } | Fault::LoseOrders { .. } | Fault::DelayOrders { .. } => None,
        }
    }

    fn kill(&mut self, choice: usize) -> Option<Event> {
        // A container that dies unreported looks like a lost order, which only later levels have.
        let was_seen = |container: &Container| {
            let call = self.steps.last().and_then(|step| step.exchange.as_ref());
            call.is_some_and(|exchange| exchange.call.observed.containers.contains(container))
        };
        let mut victims = Vec::new();
        for node in 0..NODES.len() {
            let containers =
                containers_on(&self.cluster, node).into_iter().filter(|container| container.ready);
            let allowed =
                containers.filter(|container| self.level.has(FaultKind::LoseOrders) || was_seen(container));
            victims.extend(allowed.map(|container| (container.name, node)));
        }
        let (name, node) = victims.swap_remove(choice.checked_rem(victims.len())?);
        let line = format!("kill {name}");
        let command = self.cluster.parse_command_beside(&line, None, &Client::without_files());
        self.cluster.send_command(Some(host_of(node)), &line, command.expect("the name was checked"));
        Some(Event::Crashed { name, node })
    }

    fn node(&self, node: usize, now: u32) -> Node {
        let state = match (self.is_up(host_of(node)), self.case.is_cut(node, now)) {
            (false, _) => NodeState::Off,
            (true, true) => NodeState::CutOff,
            (true, false) => NodeState::On,
        };
        Node { name: NODES[node], state, containers: containers_on(&self.cluster, node) }
    }

    fn call(&self, now: u32) -> Call {
        let mut observed = Observed::default();
        for (name, report) in NODES.into_iter().zip(&self.mailbox.lock().reports) {
            let reported_at = report.as_ref().map(|report| report.made_at as f64 / 10.0);
            observed.nodes.push(ObservedNode { name, reported_at });
            observed.containers.extend(report.iter().flat_map(|report| report.containers.clone()));
        }
        Call { desired: self.desired, observed, memory: self.memory.clone(), now }
    }

    /// The first lines that the function has logged, each with its second.
    pub(crate) fn log(&self) -> Vec<(u32, String)> {
        let mut log = Vec::new();
        for exchange in self.steps.iter().filter_map(|step| step.exchange.as_ref()) {
            log.extend(exchange.log.iter().map(|line| (exchange.call.now, line.clone())));
        }
        log.truncate(LOG_LINES_MAX);
        log
    }

    /// The figures of a case that has passed, from its first fault on.
    pub(crate) fn tally(&self) -> Tally {
        let first_fault = self.case.faults.first().map_or(0, |timed| timed.at);
        let mut tally = Tally::new(self.case.replicas);
        for step in self.steps.iter().filter(|step| step.now > first_fault) {
            let containers = step
                .nodes
                .iter()
                .flat_map(|node| &node.containers)
                .filter(|container| container.ready)
                .count();
            tally.add(Sample {
                replicas: step.desired.replicas,
                containers,
                is_reconciled: step.is_reconciled(),
            });
        }
        tally.orders = self.mailbox.lock().orders.iter().filter(|sent| sent.given_in > first_fault).count();
        tally
    }

    /// The history of a case that has failed. If its last call has given orders, it has one more second, which shows their result.
    pub(crate) fn into_failure(mut self, violation: Violation, tested: &Level) -> Failure {
        let step = self.steps.len() - 1;
        if self.mailbox.lock().orders.last().is_some_and(|sent| sent.given_in == self.steps[step].now) {
            let after = self.run_to(self.steps[step].now + 1);
            self.steps.push(after);
        }
        let first = self.steps[0].now;
        for sent in &self.mailbox.lock().orders {
            let exchange = self.steps[(sent.given_in - first) as usize].exchange.as_mut();
            exchange.expect("an order has its call").orders.push(sent.clone());
        }
        Failure {
            violation,
            steps: self.steps,
            step,
            is_impure: false,
            earlier_level: (self.level != tested).then_some(self.level.number),
        }
    }
}

/// The event with which a fault ends.
fn end_of(fault: Fault) -> Option<Event> {
    match fault {
        Fault::PowerOff { node, .. } | Fault::Cut { node, .. } => Some(Event::CameBack { node }),
        Fault::Restart { .. } => Some(Event::ControllerStarted),
        Fault::Kill { .. }
        | Fault::Scale { .. }
        | Fault::Update { .. }
        | Fault::LoseReports { .. }
        | Fault::LoseOrders { .. }
        | Fault::DelayOrders { .. } => None,
    }
}
