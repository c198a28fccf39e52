//! The controller around the learner's function, as processes on its host. For each node, one process sends the orders, and
//! another fetches the reports, so a node that does not answer delays no other. Their requests cross the simulated network.
use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use reports::analysis::controllers::{ControllerDefect, RequestSummary};
use scenarios::Scenario;
use scenarios::cluster::processes::EngineAccess;
use scenarios::cluster::processes::seam::{
    ApiRequest, ApiResponse, EngineApi, Process, Program, Progress, RequestKind, Resume, SharedProgram,
    Transfer, Yield,
};
use scenarios::cluster::{Cluster, SimDuration, SimTime, millis};
use scenarios::controllers::DeclaredController;
use serde::{Deserialize, Serialize};
use sim_core::cluster::view::standalone_containers;
use sim_core::model::standalone::Phase;
use sim_core::model::{HostId, Setup};
use stacks::Client;

use crate::call::{Action, Container, Order};
use crate::history::{Delivery, SentOrder};
use crate::level::NODES;
use crate::scenario::{host_of, image, order_sender, report_fetcher};

/// How long the controller tries to reach a node. An order that has not left by then is lost.
const TIMEOUT: SimDuration = millis(250);
/// The time that a node takes for an order.
const ORDER_TIME: SimDuration = millis(2);

/// The containers of a node at one moment.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Report {
    /// In tenths of a second.
    pub(crate) made_at: u64,
    pub(crate) containers: Vec<Container>,
}

/// What the processes share with the function, and what has become of their messages.
#[derive(Default)]
pub(crate) struct Mailbox {
    /// The latest report of each node. They die with the controller.
    pub(crate) reports: [Option<Report>; NODES.len()],
    /// All orders so far.
    pub(crate) orders: Vec<SentOrder>,
    /// The indices of the orders that wait to be sent to each node.
    unsent: [Vec<usize>; NODES.len()],
    /// The nodes whose report was lost, since this list was last emptied.
    pub(crate) lost_reports: Vec<usize>,
}

impl Mailbox {
    pub(crate) fn post(&mut self, order: SentOrder) {
        self.unsent[order.order.node].push(self.orders.len());
        self.orders.push(order);
    }

    fn settle(&mut self, index: usize, delivery: Delivery, now: SimTime) {
        let sent = &mut self.orders[index];
        if sent.delivery == Delivery::OnItsWay {
            (sent.delivery, sent.settled_in) = (delivery, (now.as_nanos() / 1_000_000_000) as u32);
        }
    }
}

#[derive(Clone, Default)]
pub(crate) struct SharedMailbox(Arc<Mutex<Mailbox>>);

impl SharedMailbox {
    pub(crate) fn lock(&self) -> MutexGuard<'_, Mailbox> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Gives the declared processes of a scenario their programs.
    pub(crate) fn bind(&self, scenario: &mut Scenario) {
        let mut programs = Vec::new();
        for node in 0..NODES.len() {
            for (name, role) in
                [(order_sender(node), Role::SendsOrders), (report_fetcher(node), Role::FetchesReports)]
            {
                programs
                    .push((name, SharedProgram(Arc::new(Connection { node, role, mailbox: self.clone() }))));
            }
        }
        scenario.programs = programs;
    }
}

#[derive(Clone, Copy)]
enum Role {
    SendsOrders,
    FetchesReports,
}

/// One of the two connections between the controller and a node.
#[derive(Clone)]
struct Connection {
    node: usize,
    role: Role,
    mailbox: SharedMailbox,
}

impl Program for Connection {
    fn start(&self, _: &DeclaredController, _: &Setup) -> Result<Box<dyn Process>, ControllerDefect> {
        let Connection { node, role, mailbox } = self.clone();
        Ok(match role {
            Role::SendsOrders => {
                Box::new(OrderSender { node, mailbox, travelling: Vec::new(), now: SimTime::ZERO })
            }
            Role::FetchesReports => Box::new(ReportFetcher { node, mailbox }),
        })
    }

    fn engine_api(&self) -> Box<dyn EngineApi> {
        Box::new(Agent { connection: self.clone(), orders: VecDeque::new(), busy_until: SimTime::ZERO })
    }
}

/// An order in the body of a request.
#[derive(Serialize, Deserialize)]
struct OrderMessage {
    index: usize,
    order: Order,
    version: u32,
}

fn end_of_tick() -> Yield {
    Yield::Done { code: 0, last_line: String::new() }
}

struct OrderSender {
    node: usize,
    mailbox: SharedMailbox,
    /// The indices of the orders in the current request.
    travelling: Vec<usize>,
    now: SimTime,
}

impl Process for OrderSender {
    fn resume(&mut self, now: SimTime, _: Resume) -> Result<Yield, ControllerDefect> {
        self.now = now;
        let mut mailbox = self.mailbox.lock();
        // The request has ended, so what the node has not carried out is lost.
        self.travelling.iter().for_each(|index| mailbox.settle(*index, Delivery::Lost, now));
        self.travelling = std::mem::take(&mut mailbox.unsent[self.node]);
        if self.travelling.is_empty() {
            return Ok(end_of_tick());
        }
        let message = |index: &usize| {
            let SentOrder { order, version, .. } = &mailbox.orders[*index];
            OrderMessage { index: *index, order: order.clone(), version: *version }
        };
        let body = serde_json::to_string(&self.travelling.iter().map(message).collect::<Vec<_>>());
        Ok(Yield::Request(
            host_of(self.node),
            ApiRequest { body: body.expect("it is JSON"), ..ApiRequest::default() },
        ))
    }

    fn kill(&mut self) {
        let mut mailbox = self.mailbox.lock();
        self.travelling.append(&mut mailbox.unsent[self.node]);
        self.travelling.drain(..).for_each(|index| mailbox.settle(index, Delivery::Lost, self.now));
    }

    fn lose_disk(&mut self) {}
}

struct ReportFetcher {
    node: usize,
    mailbox: SharedMailbox,
}

impl Process for ReportFetcher {
    fn resume(&mut self, _: SimTime, reason: Resume) -> Result<Yield, ControllerDefect> {
        match reason {
            Resume::Tick | Resume::Slept => {
                return Ok(Yield::Request(host_of(self.node), ApiRequest::default()));
            }
            Resume::Response(Ok(response)) => {
                let report = serde_json::from_slice(&response.body).expect("the agent has written it");
                self.mailbox.lock().reports[self.node] = Some(report);
            }
            Resume::Response(Err(_)) => self.mailbox.lock().lost_reports.push(self.node),
        }
        Ok(end_of_tick())
    }

    fn kill(&mut self) {
        self.mailbox.lock().reports[self.node] = None;
    }

    fn lose_disk(&mut self) {}
}

/// The end of a connection on its node. It gives orders to the node's engine, and lists its containers.
struct Agent {
    connection: Connection,
    orders: VecDeque<OrderMessage>,
    busy_until: SimTime,
}

impl EngineApi for Agent {
    fn begin(&mut self, _: &Cluster, _: HostId, request: ApiRequest) -> RequestKind {
        let (words, is_write) = match self.connection.role {
            Role::SendsOrders => ("orders", true),
            Role::FetchesReports => ("report", false),
        };
        if is_write {
            self.orders = serde_json::from_str(&request.body).expect("the sender has written it");
        }
        RequestKind::Step(RequestSummary { words: words.to_owned(), is_write, rival_change: None })
    }

    fn poll(&mut self, engine: &mut EngineAccess<'_>) -> Progress {
        let now = engine.cluster().now();
        while now >= self.busy_until {
            let Some(message) = self.orders.pop_front() else {
                return Progress::Done(self.response(engine.cluster()));
            };
            if has_leftover(engine.cluster(), &message.order) {
                docker(&format!("rm {}", message.order.name), engine);
                self.orders.push_front(message);
                self.busy_until = now + ORDER_TIME;
                break;
            }
            let delivery = carry_out(&message, engine);
            if delivery == Delivery::Done {
                self.busy_until = now + ORDER_TIME;
            }
            self.connection.mailbox.lock().settle(message.index, delivery, now);
        }
        Progress::Waiting(self.busy_until)
    }

    fn timeout(&self) -> SimDuration {
        TIMEOUT
    }
}

impl Agent {
    fn response(&self, cluster: &Cluster) -> ApiResponse {
        let body = match self.connection.role {
            Role::SendsOrders => Vec::new(),
            Role::FetchesReports => {
                let containers = containers_on(cluster, self.connection.node);
                let report = Report { made_at: cluster.now().as_nanos() / 100_000_000, containers };
                serde_json::to_vec(&report).expect("it is JSON")
            }
        };
        ApiResponse { status: 200, body: body.into(), kind: "application/json", transfer: Transfer::Whole }
    }
}

fn carry_out(OrderMessage { order, version, .. }: &OrderMessage, engine: &mut EngineAccess<'_>) -> Delivery {
    let Order { action, node, name } = order;
    let exists = containers_on(engine.cluster(), *node).iter().any(|container| container.name == *name);
    let line = match (action, exists) {
        (Action::Start, false) => format!("run --detach --rm --name {name} {}", image(*version)),
        (Action::Stop, true) => format!("rm --force {name}"),
        (Action::Start, true) | (Action::Stop, false) => return Delivery::NoEffect,
    };
    docker(&line, engine);
    Delivery::Done
}

fn docker(line: &str, engine: &mut EngineAccess<'_>) {
    let command = engine.cluster().parse_command_beside(line, None, &Client::without_files());
    engine.send(line, command.expect("the name was checked"), None);
}

/// True if the name of an order is taken by a container that was still starting when its node lost power. `--rm` leaves those.
fn has_leftover(cluster: &Cluster, order: &Order) -> bool {
    let mut all = standalone_containers(cluster.simulation().view());
    all.any(|container| {
        container.host == host_of(order.node)
            && container.name == order.name
            && container.phase == Phase::Idle
    })
}

/// The containers that really start or run on a node, the oldest first.
pub(crate) fn containers_on(cluster: &Cluster, node: usize) -> Vec<Container> {
    let mut found = Vec::new();
    for container in standalone_containers(cluster.simulation().view()) {
        if container.host == host_of(node)
            && matches!(container.phase, Phase::Starting(_) | Phase::Running(_))
        {
            let version = if container.spec.task.container.image == image(1) { 1 } else { 2 };
            let (name, node) = (container.name.clone(), NODES[node].to_owned());
            found.push(Container { name, node, version, ready: container.runs() });
        }
    }
    found
}
