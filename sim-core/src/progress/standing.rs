//! The tasks that represent replicas or nodes on a client's terminal, and how many of them have reached which state.
//!
//! The table is updated one task at a time. So a client that waits for ten thousand replicas costs work only
//! when one of them changes.

use super::screen::number;
use crate::manager::orchestrator::task::is_task_dirty;
use crate::model::{Node, NodeId, NodeState, PagedMap, Service, Slot, Task, TaskId, TaskState};
use crate::store::Store;

/// The replica or node that a line of the terminal shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum TaskPlace {
    Slot(Slot),
    Node(NodeId),
}

/// The task that represents a place.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Standing {
    pub(super) state: TaskState,
    pub(super) desired: TaskState,
    pub(super) error: String,
    /// False if its node is down.
    pub(super) on_active_node: bool,
}

/// Numbers of places, by the state of their tasks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct TaskTotals {
    /// Running, meant to run, and on a node that is not down.
    pub(super) running: u64,
    /// In another state than RUNNING.
    pub(super) astray: u64,
    /// In a state before COMPLETE.
    pub(super) active: u64,
    /// COMPLETE.
    pub(super) complete: u64,
}

/// The tasks that represent the places of one service.
#[derive(Clone, Debug, Default)]
pub(super) struct TaskTable {
    /// The tasks by slot. Only a global service has tasks by node.
    of_slot: PagedMap<Slot, Standing>,
    of_node: PagedMap<NodeId, Standing>,
    places: PagedMap<TaskId, TaskPlace>,
    counts: TaskTotals,
}

impl TaskTable {
    /// Rebuilds the table after the service's spec has changed.
    pub(super) fn rebuild(&mut self, service: &Service, store: &Store, seed: u64) {
        *self = TaskTable::default();
        for task in store.tasks_of_service(service.id) {
            self.refresh(task.id, service, store, seed);
        }
    }

    /// Updates the table after a change of a task. True if the task belongs to the service.
    pub(super) fn refresh(&mut self, task: TaskId, service: &Service, store: &Store, seed: u64) -> bool {
        let stored = store.task(task);
        let known = stored.filter(|task| task.service == Some(service.id)).map(|task| place(service, task));
        let before = self.places.get(task).copied();
        let Some(place) = known.or(before) else { return false };
        let kept = stored.map(|_| place);
        if kept != before {
            self.places.put(task, kept);
        }
        let chosen = choose(place, service, store, seed);
        self.counts.add(chosen.as_ref(), 1);
        let before = match place {
            TaskPlace::Slot(slot) => self.of_slot.put(slot, chosen),
            TaskPlace::Node(node) => self.of_node.put(node, chosen),
        };
        self.counts.add(before.as_ref(), -1);
        true
    }

    /// Updates the table after a change of a node.
    pub(super) fn refresh_node(&mut self, node: NodeId, service: &Service, store: &Store, seed: u64) {
        for task in store.tasks_of_node(node).filter(|task| task.service == Some(service.id)) {
            self.refresh(task.id, service, store, seed);
        }
    }

    pub(super) fn counts(&self) -> TaskTotals {
        self.counts
    }

    /// Number of places that have a task.
    pub(super) fn len(&self) -> u64 {
        (self.of_slot.len() + self.of_node.len()) as u64
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = (TaskPlace, &Standing)> {
        let of_slot = self.of_slot.iter().map(|(slot, standing)| (TaskPlace::Slot(slot), standing));
        of_slot.chain(self.of_node.iter().map(|(node, standing)| (TaskPlace::Node(node), standing)))
    }

    pub(super) fn get(&self, place: TaskPlace) -> Option<&Standing> {
        match place {
            TaskPlace::Slot(slot) => self.of_slot.get(slot),
            TaskPlace::Node(node) => self.of_node.get(node),
        }
    }
}

impl TaskTotals {
    /// Adds the task of a place if `sign` is 1, and removes it if it is -1.
    fn add(&mut self, standing: Option<&Standing>, sign: i64) {
        let Some(&Standing { state, desired, on_active_node, error: _ }) = standing else { return };
        let add = |count: &mut u64, counts: bool| *count = count.strict_add_signed(sign * i64::from(counts));
        let is_running = state == TaskState::Running;
        add(&mut self.running, is_running && desired <= TaskState::Running && on_active_node);
        add(&mut self.astray, !is_running);
        add(&mut self.active, state < TaskState::Complete);
        add(&mut self.complete, state == TaskState::Complete);
    }
}

fn place(service: &Service, task: &Task) -> TaskPlace {
    let node = task.node.filter(|_| service.spec.mode.is_per_node());
    node.map_or(TaskPlace::Slot(task.slot), TaskPlace::Node)
}

/// The up-to-date task that the client shows for a place. Services: the one with the lowest desired state,
/// then the lowest state, and for replicas never one on a node that is down. Jobs: the one with the lowest
/// state in the current iteration.
fn choose(place: TaskPlace, service: &Service, store: &Store, seed: u64) -> Option<Standing> {
    let is_job = service.job_status.is_some();
    let (slot, node) = match place {
        TaskPlace::Slot(slot) => (Some(slot), None),
        TaskPlace::Node(node) => (None, Some(node)),
    };
    let of_slot = slot.into_iter().flat_map(|slot| store.tasks_of_slot(service.id, slot));
    let of_node = node.into_iter().flat_map(|node| store.tasks_of_node(node));
    let of_node = of_node.filter(|task| task.service == Some(service.id));
    let node_of = |task: &Task| task.node.and_then(|node| store.node(node));
    let is_active = |node: Option<&Node>| node.is_some_and(|node| node.status.state != NodeState::Down);
    let shown = of_slot.chain(of_node).map(|task| &**task).filter(|task| {
        let node = node_of(task).map(|node| &**node);
        let known = number(task.status.state).is_some() && number(task.desired_state).is_some();
        let this_time = !is_job || task.job_iteration == service.job_status.map(|status| status.iteration);
        let reachable =
            is_job || matches!(place, TaskPlace::Node(_)) || task.node.is_none() || is_active(node);
        known && this_time && reachable && !is_task_dirty(service, task, node, seed)
    });
    let rank = |task: &&Task| {
        let desired = if is_job { None } else { number(task.desired_state) };
        (desired, number(task.status.state))
    };
    let task = shown.min_by_key(rank)?;
    Some(Standing {
        state: task.status.state,
        desired: task.desired_state,
        error: task.status.err.to_string(),
        on_active_node: is_active(node_of(task).map(|node| &**node)),
    })
}
