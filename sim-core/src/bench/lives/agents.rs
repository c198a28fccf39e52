//! The agents of all nodes. They take each task through its states, with a fixed time for every step.
//!
//! The next step of a task follows from its object alone. If the object changes and requires another step,
//! the current one is dropped. The agent of a node that is not READY does nothing, and starts its steps again
//! when the node is back.
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::bench::{Bench, ChangeSet, Delta, ObjectChange, StoreError, World};
use crate::kernel::{SimDuration, SimTime};
use crate::model::{Node, NodeId, NodeState, Service, ServiceId, Task, TaskId, TaskState, TaskStatus};

/// Time until an agent receives a task.
const DISPATCH: SimDuration = SimDuration::from_millis(100);
/// Time to prepare a task.
pub const PREPARE: SimDuration = SimDuration::from_millis(200);
/// Time to prepare a task with a slow image.
const PREPARE_SLOWLY: SimDuration = SimDuration::from_secs(30);
/// Time to start a task.
pub const START: SimDuration = SimDuration::from_millis(300);
/// Time to stop a task.
const STOP: SimDuration = SimDuration::from_millis(400);
/// Lifetime of tasks that end by themselves.
const LIFE: SimDuration = SimDuration::from_secs(3);

/// The agents, and the changes that they have seen.
#[derive(Debug, Default)]
pub(super) struct Agents {
    /// The next state of each task, and the number of the alarm for it.
    steps: BTreeMap<TaskId, (TaskState, u64)>,
    alarms: Vec<TaskId>,
    /// Per service: tasks that ended, and changes of its object, since the last check.
    pub(super) changes: BTreeMap<ServiceId, u64>,
    pub(super) last_commit: SimTime,
    /// Services that were rolled back to an equal spec, and not updated since.
    pub(super) rolled_back_in_place: BTreeSet<ServiceId>,
}

impl Agents {
    /// The next state of a task, and the time until it is reached.
    fn next_step(task: &Task) -> Option<(TaskState, SimDuration)> {
        let (observed, image) = (task.status.state, &task.spec.container.image);
        let is = |kind: &str| image.starts_with(kind);
        if observed < TaskState::Assigned || observed.is_terminal() {
            return None;
        }
        if task.desired_state >= TaskState::Shutdown {
            let is_started = observed >= TaskState::Starting;
            return Some((TaskState::Shutdown, if is_started { STOP } else { SimDuration::ZERO }));
        }
        // State, condition, next state and duration. The first row that applies is used.
        let may_start = task.desired_state >= TaskState::Running;
        let steps = [
            (TaskState::Assigned, true, TaskState::Preparing, DISPATCH),
            (TaskState::Preparing, is("missing"), TaskState::Rejected, PREPARE),
            (TaskState::Preparing, is("slow"), TaskState::Ready, PREPARE_SLOWLY),
            (TaskState::Preparing, true, TaskState::Ready, PREPARE),
            (TaskState::Ready, may_start, TaskState::Starting, SimDuration::ZERO),
            (TaskState::Starting, is("fails"), TaskState::Failed, START),
            (TaskState::Starting, true, TaskState::Running, START),
            (TaskState::Running, is("ends"), TaskState::Failed, LIFE),
        ];
        let step = steps.iter().find(|(from, applies, _, _)| *from == observed && *applies);
        step.map(|(_, _, to, after)| (*to, *after))
    }

    fn handle_task(&mut self, task: &Task, bench: &mut Bench) {
        let is_ready = task.node.is_some_and(|node| is_ready(node, bench));
        let Some((state, after)) = Self::next_step(task).filter(|_| is_ready) else {
            self.steps.remove(&task.id);
            return;
        };
        if self.steps.get(&task.id).is_some_and(|(known, _)| *known == state) {
            return;
        }
        let alarm = self.alarms.len() as u64;
        self.alarms.push(task.id);
        self.steps.insert(task.id, (state, alarm));
        bench.set_alarm(alarm, bench.now() + after);
    }

    fn handle_node(&mut self, delta: &Delta<Node>, bench: &mut Bench) {
        let ready = |node: &Option<Arc<Node>>| {
            node.as_ref().is_some_and(|node| node.status.state == NodeState::Ready)
        };
        if ready(&delta.old) != ready(&delta.new) {
            let tasks: Vec<Arc<Task>> = bench.store().tasks_of_node(delta.id()).cloned().collect();
            for task in tasks {
                self.steps.remove(&task.id);
                self.handle_task(&task, bench);
            }
        }
    }

    fn handle_service(&mut self, delta: &Delta<Service>) {
        self.count(delta.id());
        let (Some(old), Some(new)) = (&delta.old, &delta.new) else { return };
        if new.previous_spec.is_some() {
            self.rolled_back_in_place.remove(&new.id);
        } else if old.previous_spec.as_ref() == Some(&old.spec) {
            self.rolled_back_in_place.insert(new.id);
        }
    }

    fn count(&mut self, service: ServiceId) {
        *self.changes.entry(service).or_default() += 1;
    }
}

impl World for Agents {
    fn committed(&mut self, changes: &ChangeSet, bench: &mut Bench) {
        self.last_commit = bench.now();
        for change in changes.iter() {
            match &change.object {
                ObjectChange::Task(Delta { old, new: Some(new) }) => {
                    let had_ended = old.as_ref().is_some_and(|old| old.status.state.is_terminal());
                    if new.status.state.is_terminal() && !had_ended {
                        new.service.into_iter().for_each(|service| self.count(service));
                    }
                    self.handle_task(new, bench);
                }
                ObjectChange::Task(delta) => {
                    self.steps.remove(&delta.id());
                }
                ObjectChange::Node(delta) => self.handle_node(delta, bench),
                ObjectChange::Service(delta) => self.handle_service(delta),
                ObjectChange::Cluster(_) | ObjectChange::Network(_) | ObjectChange::File(_) => {}
            }
        }
    }

    fn alarm(&mut self, alarm: u64, bench: &mut Bench) {
        let id = self.alarms[alarm as usize];
        let due = self.steps.get(&id).filter(|(_, number)| *number == alarm).copied();
        if let Some((state, _)) = due {
            self.steps.remove(&id);
            report(id, state, bench);
        }
    }
}

fn is_ready(node: NodeId, bench: &Bench) -> bool {
    bench.store().node(node).is_some_and(|node| node.status.state == NodeState::Ready)
}

/// Writes an agent's report, as the dispatcher does.
pub(super) fn report(task: TaskId, state: TaskState, bench: &mut Bench) {
    let task = Arc::clone(bench.store().task(task).expect("agents drop deleted tasks"));
    assert!(task.status.state < state, "an agent reports {state} after {}", task.status.state);
    let written: Result<(), StoreError> = bench.transact(|transaction| {
        let now = Some(transaction.now());
        let status = TaskStatus { state, timestamp: now, applied_at: now, ..TaskStatus::default() };
        transaction.update_task(Task { status, ..Task::clone(&task) })
    });
    written.expect("there is no concurrent write");
}
