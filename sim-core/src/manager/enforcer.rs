//! Rejects tasks whose node no longer satisfies their constraints or reservations (spec scheduler 16).
//!
//! Checks a node when it changes, and all nodes when the manager starts to lead. It only sets the observed
//! state; orchestrators replace the task by its restart policy, and the scheduler frees its resources. Not
//! checked: platform, plugins, ports, replicas per node, and whether the node exists at all.
use std::collections::VecDeque;
use std::sync::Arc;

use super::loops::{Context, ControlLoop, Step, StoreEvent, WriteOutcome};
use crate::kernel::StateDigest;
use crate::model::{
    Availability, FactId, Node, Resources, Task, TaskId, TaskState, TaskStatus, constraint, generic,
};
use crate::store::{ObjectChange, Store, StoreError, Transaction};

/// The status message of a rejected task (spec orchestration 15).
const REJECTED_MESSAGE: &str = "task rejected by constraint enforcer";
/// The error of a rejected task, also if it is a reservation that is not met.
const REJECTED_ERR: &str = "assigned node no longer meets constraints";

/// The constraint enforcer of a leading manager.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct ConstraintEnforcer {
    /// Seed of the run, which determines the text of node ids.
    #[digest(skip = "constant during a run")]
    seed: u64,
    /// Nodes to check, each with the fact that caused the check. One batch ends before the next one begins.
    unchecked: VecDeque<(Arc<Node>, FactId)>,
}

/// A write of the constraint enforcer.
#[derive(Clone, Copy, Debug)]
pub(crate) enum EnforcerStep {
    /// Rejects a task whose requirements its node no longer meets.
    Reject(TaskId),
}

impl ConstraintEnforcer {
    pub(crate) fn new(seed: u64) -> Self {
        ConstraintEnforcer { seed, unchecked: VecDeque::new() }
    }

    /// Checks nodes up to the first one with tasks to reject.
    fn check_nodes(&mut self, context: &mut Context<'_>) {
        while let Some((node, cause)) = self.unchecked.pop_front() {
            let tasks = self.noncompliant_tasks(&node, context.store);
            if !tasks.is_empty() {
                let reject = |task| (Step::ConstraintEnforcer(EnforcerStep::Reject(task)), cause);
                return context.batch(0, tasks.into_iter().map(reject));
            }
        }
    }

    /// The tasks that the node can no longer run. They are checked by id, so if reservations exceed the
    /// node's resources, the first tasks stay.
    fn noncompliant_tasks(&self, node: &Node, store: &Store) -> Vec<TaskId> {
        let mut noncompliant = Vec::new();
        // A paused node keeps its tasks, and orchestrators move those of a drained one.
        if node.spec.availability != Availability::Active {
            return noncompliant;
        }
        let described = node.description.as_ref().and_then(|description| description.resources.clone());
        let mut available = described.unwrap_or_default();
        for task in store.tasks_of_node(node.id).filter(|task| is_checked(task)) {
            if !self.constraints_hold(task, node, store) || !take_reservations(task, &mut available) {
                noncompliant.push(task.id);
                continue;
            }
            let held = &task.assigned_generic;
            if held.iter().any(|held| !generic::has_resource(&available.generic, held)) {
                noncompliant.push(task.id);
                // SwarmKit leaves its loop here: the remaining tasks are not checked.
                break;
            }
            generic::consume(&mut available.generic, held);
        }
        noncompliant
    }

    /// Checks the current constraints of the service, not those with which the task was created.
    fn constraints_hold(&self, task: &Task, node: &Node, store: &Store) -> bool {
        let service = task.service.and_then(|service| store.service(service));
        let spec = service.map_or(&task.spec, |service| &service.spec.task);
        constraint::node_matches(&spec.constraints(), node, self.seed)
    }
}

fn is_checked(task: &Task) -> bool {
    (TaskState::Assigned..=TaskState::Complete).contains(&task.desired_state)
        && task.status.state < TaskState::Complete
}

/// Subtracts the reservations of the task. If they do not fit, returns false and subtracts nothing.
fn take_reservations(task: &Task, available: &mut Resources) -> bool {
    let requirements = task.spec.resources.as_ref();
    let Some(reserved) = requirements.and_then(|resources| resources.reservations.as_ref()) else {
        return true;
    };
    let fits = reserved.memory_bytes <= available.memory_bytes && reserved.nano_cpus <= available.nano_cpus;
    if fits {
        available.memory_bytes -= reserved.memory_bytes;
        available.nano_cpus -= reserved.nano_cpus;
    }
    fits
}

impl ControlLoop for ConstraintEnforcer {
    fn start(&mut self, context: &mut Context<'_>) {
        // The leader of a dump has not just started: the old tasks of a stuck update stay, whatever the new constraints are.
        if context.now() == crate::kernel::SimTime::ZERO && !context.effects.task_flags.is_empty() {
            return;
        }
        let cause = context.cause();
        self.unchecked = context.store.nodes().map(|node| (Arc::clone(node), cause)).collect();
        self.check_nodes(context);
    }

    fn handle(&mut self, _routine: u32, event: StoreEvent<'_>, context: &mut Context<'_>) {
        let StoreEvent::Change(ObjectChange::Node(delta)) = event else { return };
        // Only updates: a new node has no tasks.
        if let (Some(_), Some(node)) = (&delta.old, &delta.new) {
            self.unchecked.push_back((Arc::clone(node), context.cause()));
            self.check_nodes(context);
        }
    }

    fn write(&mut self, step: &Step, transaction: &mut Transaction<'_>) -> Result<(), StoreError> {
        let Step::ConstraintEnforcer(EnforcerStep::Reject(id)) = step else {
            unreachable!("the constraint enforcer's own step")
        };
        let Some(task) = transaction.store().task(*id) else { return Ok(()) };
        // SwarmKit would even take an orphaned task back to REJECTED, but states never go back here.
        if task.desired_state > TaskState::Complete || task.status.state > TaskState::Rejected {
            return Ok(());
        }
        let mut task = Task::clone(task);
        task.status = TaskStatus {
            state: TaskState::Rejected,
            timestamp: Some(transaction.now()),
            message: REJECTED_MESSAGE.into(),
            err: REJECTED_ERR.into(),
            ..task.status
        };
        transaction.update_task(task)
    }

    /// After a failure, a node is checked again when it changes again.
    fn write_done(&mut self, _routine: u32, _outcome: WriteOutcome, context: &mut Context<'_>) {
        self.check_nodes(context);
    }
}
