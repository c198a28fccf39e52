//! The scheduler's decisions, and how they are written (spec scheduler 13).
use std::sync::Arc;

use super::node_set::NodeSet;
use crate::kernel::{SimTime, StateDigest};
use crate::model::{FactId, NodeId, Task, TaskState, TaskStatus};
use crate::store::Transaction;

/// A task before and after a decision. Sometimes only the reason why it has no node is new.
#[derive(Clone, Debug, StateDigest)]
pub(super) struct Decision {
    pub(super) old: Arc<Task>,
    pub(super) new: Arc<Task>,
    pub(super) cause: FactId,
}

/// The outcome of a decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq, StateDigest)]
pub(super) enum Applied {
    /// Not tried, because an earlier write of the batch has failed.
    Untried,
    /// The task was deleted.
    Gone,
    /// The task already has this status.
    Unchanged,
    /// The task or its node has changed in the meantime.
    Conflict,
    /// Written.
    Written,
    /// Written, but never committed.
    Uncommitted,
}

/// The decisions of a batch that is being written.
#[derive(Clone, Debug, StateDigest)]
pub(super) struct Batch {
    pub(super) purpose: Purpose,
    pub(super) decisions: Vec<Decision>,
    #[digest(items)]
    pub(super) applied: Vec<Applied>,
}

/// The kind of a batch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, StateDigest)]
pub(super) enum Purpose {
    /// Tasks that were created with a node.
    Preassigned,
    /// The decisions of a tick.
    Tick,
}

impl Batch {
    pub(super) fn new(purpose: Purpose, decisions: Vec<Decision>) -> Self {
        let applied = vec![Applied::Untried; decisions.len()];
        Batch { purpose, decisions, applied }
    }

    /// The decisions with their outcomes.
    pub(super) fn outcomes(&self) -> impl Iterator<Item = (&Decision, Applied)> {
        self.decisions.iter().zip(self.applied.iter().copied())
    }

    /// Marks the batch as failed, including decisions that were written before the failure.
    pub(super) fn fail(&mut self) {
        for applied in &mut self.applied {
            if *applied == Applied::Written {
                *applied = Applied::Uncommitted;
            }
        }
    }
}

/// Writes a decision, unless the task or its node has changed since it was made.
pub(super) fn apply(decision: &Decision, nodes: &NodeSet, transaction: &mut Transaction<'_>) -> Applied {
    let new = &decision.new;
    let Some(stored) = transaction.store().task(new.id) else { return Applied::Gone };
    if same_status(&stored.status, &new.status) {
        return Applied::Unchanged;
    }
    // The node is checked only if the task was assigned in the meantime. So a node that went down between
    // decision and write still gets the task, and orchestrators then take it away again.
    let was_assigned = stored.status.state >= TaskState::Assigned;
    if was_assigned && !node_is_current(new, nodes, transaction) {
        return Applied::Conflict;
    }
    match transaction.update_task(Task::clone(new)) {
        Ok(()) => Applied::Written,
        Err(_) => Applied::Conflict,
    }
}

/// The task, assigned to a node.
pub(super) fn assigned(task: &Task, node: NodeId, message: &'static str, now: SimTime) -> Task {
    let status = TaskStatus {
        state: TaskState::Assigned,
        timestamp: Some(now),
        message: message.into(),
        ..TaskStatus::default()
    };
    Task { node: Some(node), status, ..task.clone() }
}

/// The task with the reason why it has no node. If it already has this reason, the same object is returned.
pub(super) fn unplaced(task: &Arc<Task>, err: &str, now: SimTime) -> Arc<Task> {
    if task.status.err == err {
        return Arc::clone(task);
    }
    let mut task = Task::clone(task);
    task.status.err = err.to_owned().into();
    task.status.timestamp = Some(now);
    Arc::new(task)
}

/// True if at most the time differs, which is not a reason to write.
fn same_status(left: &TaskStatus, right: &TaskStatus) -> bool {
    left.state == right.state && left.message == right.message && left.err == right.err
}

fn node_is_current(task: &Task, nodes: &NodeSet, transaction: &Transaction<'_>) -> bool {
    let Some(id) = task.node else { return false };
    match (nodes.get(id), transaction.store().node(id)) {
        (Some(known), Some(stored)) => known.node().meta.version == stored.meta.version,
        _ => false,
    }
}
