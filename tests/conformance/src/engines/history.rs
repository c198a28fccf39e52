//! The lives of tasks, recorded or simulated.
use std::collections::BTreeMap;

use sim_core::model::TaskState;

/// What became of all tasks. Times are milliseconds since the action, and negative before it.
#[derive(Clone, Debug, Default)]
pub(super) struct History {
    /// By service and slot, in order of creation.
    pub(super) services: BTreeMap<String, BTreeMap<String, Vec<TaskLife>>>,
    /// The tables at the end, by service.
    pub(super) tables: BTreeMap<String, Vec<Row>>,
    /// When the tables were read.
    pub(super) watched_ms: i64,
}

/// The states of one task in order.
#[derive(Clone, Debug, Default)]
pub(super) struct TaskLife {
    pub(super) steps: Vec<Step>,
    /// When it was removed from the store.
    pub(super) deleted: Option<i64>,
}

/// A task has this state from this time on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Step {
    pub(super) state: TaskState,
    pub(super) desired: TaskState,
    /// The text without ids, empty for a task without an error.
    pub(super) error: String,
    pub(super) at: i64,
}

/// A row of `docker service ps`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Row {
    pub(super) slot: String,
    pub(super) node: String,
    pub(super) desired: TaskState,
    pub(super) state: TaskState,
    pub(super) error: String,
    pub(super) age_ms: i64,
}

impl History {
    /// The life of one service under another name.
    pub(super) fn with_name(&self, service: &str, name: &str) -> History {
        let of = |name: &str| name.to_owned();
        History {
            services: self.services.get(service).map(|slots| (of(name), slots.clone())).into_iter().collect(),
            tables: self.tables.get(service).map(|rows| (of(name), rows.clone())).into_iter().collect(),
            watched_ms: self.watched_ms,
        }
    }
}

impl TaskLife {
    /// Adds a step. One that changes the desired state only is not a step of its own.
    pub(super) fn add(&mut self, step: Step) {
        match self.steps.last_mut() {
            Some(last) if last.state == step.state && last.error == step.error => last.desired = step.desired,
            _ => self.steps.push(step),
        }
    }
}

/// A text in which the ids of tasks and endpoints are replaced, since each run has its own.
pub(super) fn without_ids(text: &str) -> String {
    let mut clean = String::new();
    let mut word = String::new();
    for c in text.chars().chain(['\n']) {
        if c.is_ascii_alphanumeric() {
            word.push(c);
            continue;
        }
        clean.push_str(if is_id(&word) { "<id>" } else { &word });
        word.clear();
        clean.push(c);
    }
    clean.pop();
    clean
}

/// Objects of a swarm have 25 letters and digits, those of an engine 64.
pub(super) fn is_id(word: &str) -> bool {
    [25, 64].contains(&word.len()) && !word.chars().any(|c| c.is_ascii_uppercase())
}
