//! A call of the learner's function and its answer, each of which is one line of JSON.
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use stacks::limits;

use crate::level::NODES;

/// The lines and the characters of a line that are kept of what one call has logged.
const LOG_LINES_MAX: usize = 20;
const LOG_WIDTH_MAX: usize = 300;

/// The arguments of `reconcile`.
#[derive(Clone, Debug, Serialize)]
pub struct Call {
    /// What should run.
    pub desired: Desired,
    /// The latest reports of the nodes.
    pub observed: Observed,
    /// What the previous call has left there.
    pub memory: Map<String, Value>,
    /// The time in seconds.
    pub now: u32,
}

/// What should run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Desired {
    /// The number of containers.
    pub replicas: usize,
    /// The version that a start order runs.
    pub version: u32,
}

/// What the controller has heard.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Observed {
    /// All nodes.
    pub nodes: Vec<ObservedNode>,
    /// The containers in their latest reports.
    pub containers: Vec<Container>,
}

/// A node as the controller knows it.
#[derive(Clone, Debug, Serialize)]
pub struct ObservedNode {
    /// Its name.
    pub name: &'static str,
    /// The time of its latest report in seconds. None if there was none since the controller started.
    pub reported_at: Option<f64>,
}

/// A container that runs or starts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Container {
    /// Its name, which is unique on its node.
    pub name: String,
    /// The name of its node.
    pub node: String,
    /// The version of its image.
    pub version: u32,
    /// False while it starts.
    pub ready: bool,
}

/// What an order asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Action {
    /// `docker run`.
    Start,
    /// `docker rm --force`.
    Stop,
}

/// An order for a node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Order {
    /// What is to be done.
    pub action: Action,
    /// The index of the node.
    pub node: usize,
    /// The container. Empty if the controller is to choose a new name.
    pub name: String,
}

/// What a call has resulted in.
#[derive(Clone, Debug)]
pub struct Answer {
    pub(crate) result: Result<Decision, Mistake>,
    pub(crate) log: Vec<String>,
}

#[derive(Clone, Debug)]
pub(crate) struct Decision {
    pub(crate) orders: Vec<Order>,
    pub(crate) memory: Map<String, Value>,
}

/// Why a call has no orders that can be sent. Texts are what the function has returned, as JSON.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mistake {
    /// The function has raised an error.
    Error {
        /// Its message.
        message: String,
        /// The line of the program, from 1.
        line: Option<u64>,
    },
    /// The function has not returned in time.
    Timeout,
    /// The function has returned nothing.
    NoResult,
    /// The result is not a list.
    NotAList(String),
    /// An order is not an object with a known `action`.
    NotAnOrder(String),
    /// An order names no node.
    UnknownNode(String),
    /// A stop order has no `name`.
    NoName(String),
    /// An order has a `name` that no container can have.
    BadName(String),
    /// The memory is not an object.
    BadMemory,
    /// There are too many orders.
    TooManyOrders,
    /// The memory is too large.
    TooMuchMemory,
}

impl Call {
    pub(crate) fn to_line(&self) -> String {
        serde_json::to_string(self).expect("it is JSON")
    }
}

impl Answer {
    /// Reads an object with `orders` and `memory`, with `error` and `line`, or with `timeout`. Each may have `log`.
    #[must_use]
    pub fn read(answer: &Value) -> Self {
        let lines = answer["log"].as_array().into_iter().flatten().take(LOG_LINES_MAX);
        let log = lines.map(|line| shortened(line.as_str().unwrap_or_default())).collect();
        let result = match answer["error"].as_str() {
            Some(message) => {
                Err(Mistake::Error { message: shortened(message), line: answer["line"].as_u64() })
            }
            None if answer["timeout"] == true => Err(Mistake::Timeout),
            None => decision(answer),
        };
        Answer { result, log }
    }

    /// For a call that was stopped because it did not return.
    #[must_use]
    pub fn timeout() -> Self {
        Answer { result: Err(Mistake::Timeout), log: Vec::new() }
    }

    /// True if both do the same on each node. Names may be random, so they are not compared.
    pub(crate) fn has_same_effect(&self, other: &Answer) -> bool {
        let effects = |answer: &Answer| {
            let orders = &answer.result.as_ref().ok()?.orders;
            Some(orders.iter().map(|order| (order.action, order.node)).collect::<Vec<_>>())
        };
        effects(self) == effects(other)
    }
}

fn shortened(text: &str) -> String {
    match text.char_indices().nth(LOG_WIDTH_MAX) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

fn decision(answer: &Value) -> Result<Decision, Mistake> {
    let returned = Some(&answer["orders"]).filter(|orders| !orders.is_null()).ok_or(Mistake::NoResult)?;
    let orders = returned.as_array().ok_or_else(|| Mistake::NotAList(shortened(&returned.to_string())))?;
    limits::LEVEL_ORDERS.check(orders.len() as u64).map_err(|_| Mistake::TooManyOrders)?;
    let memory = match &answer["memory"] {
        Value::Null => Map::new(),
        Value::Object(memory) => memory.clone(),
        Value::Bool(_) | Value::Number(_) | Value::String(_) | Value::Array(_) => {
            return Err(Mistake::BadMemory);
        }
    };
    limits::LEVEL_MEMORY
        .check(answer["memory"].to_string().len() as u64)
        .map_err(|_| Mistake::TooMuchMemory)?;
    Ok(Decision { orders: orders.iter().map(order).collect::<Result<_, _>>()?, memory })
}

fn order(written: &Value) -> Result<Order, Mistake> {
    let text = || shortened(&written.to_string());
    // Further keys are ignored, so that an order can be made from a container, or carry notes.
    let action = match written["action"].as_str() {
        Some("start") => Action::Start,
        Some("stop") => Action::Stop,
        Some(_) | None => return Err(Mistake::NotAnOrder(text())),
    };
    let node =
        NODES.iter().position(|node| written["node"] == *node).ok_or_else(|| Mistake::UnknownNode(text()))?;
    let name = match (&written["name"], action) {
        (Value::Null, Action::Start) => "",
        (Value::Null, Action::Stop) => return Err(Mistake::NoName(text())),
        (name, _) => {
            name.as_str().filter(|name| is_container_name(name)).ok_or_else(|| Mistake::BadName(text()))?
        }
    };
    Ok(Order { action, node, name: name.to_owned() })
}

fn is_container_name(name: &str) -> bool {
    name.starts_with(|first: char| first.is_ascii_alphanumeric())
        && name.chars().all(|part| part.is_ascii_alphanumeric() || "_.-".contains(part))
        && limits::LEVEL_NAME.check(name.len() as u64).is_ok()
}
