//! The task reaper: deletes tasks that are no longer needed (spec orchestration 13).
//!
//! These are tasks that were to be removed and have stopped, and old tasks of a slot beyond the history
//! limit. A slot is checked only after a task was created in it; the end of a task is not enough.
use std::sync::Arc;

use super::loops::{Context, ControlLoop, MAIN_ROUTINE, Step, StoreEvent, WriteOutcome};
use crate::kernel::queue::TimerId;
use crate::kernel::{SimDuration, SortedMap, StateDigest};
use crate::model::{FactId, Service, ServiceMode, SlotTuple, Task, TaskId, TaskState};
use crate::protocol::LoopTimer;
use crate::store::{ObjectChange, Store, StoreError, Transaction};

/// How long changes are collected before the reaper handles them (spec orchestration 3.2).
const BATCHING_INTERVAL: SimDuration = SimDuration::from_millis(250);
/// With more slots and tasks than this, the reaper starts at once (spec orchestration 3.2).
const DIRTY_MAX: usize = 1000;

/// The task reaper of a leading manager.
#[derive(Clone, Debug, Default, StateDigest)]
pub(crate) struct Reaper {
    /// Number of tasks to keep per slot, including the live one. If negative, all are kept.
    history_limit: i64,
    /// Slots in which a task was created since the last check.
    dirty: SortedMap<SlotTuple, FactId>,
    /// Tasks to delete.
    cleanup: SortedMap<TaskId, FactId>,
    #[digest(value = timer.is_some())]
    timer: Option<TimerId>,
}

/// A write of the reaper.
#[derive(Clone, Debug)]
pub(crate) enum ReaperStep {
    /// Deletes a task.
    Delete(TaskId),
}

impl Reaper {
    fn read_limit(&mut self, store: &Store) {
        if let Some(cluster) = store.cluster() {
            self.history_limit = cluster.spec.task_history_retention_limit;
        }
    }

    fn handle_task(&mut self, task: &Task, is_new: bool, cause: FactId) {
        if is_new {
            if let Some(service) = task.service {
                self.dirty.insert(SlotTuple { service, slot: task.slot, node: task.node }, cause);
            }
        } else if is_to_be_deleted(task) {
            self.cleanup.insert(task.id, cause);
        }
    }

    /// Handles the collected changes soon, or at once if there are many. A running timer is kept.
    fn arm(&mut self, context: &mut Context<'_>) {
        if self.dirty.len() + self.cleanup.len() > DIRTY_MAX {
            if let Some(timer) = self.timer.take() {
                context.cancel_timer(timer);
            }
            self.tick(context);
        } else if self.timer.is_none() {
            self.timer = Some(context.set_timer(LoopTimer::ReaperTick, context.now() + BATCHING_INTERVAL));
        }
    }

    fn tick(&mut self, context: &mut Context<'_>) {
        if self.dirty.is_empty() && self.cleanup.is_empty() {
            return;
        }
        let mut deletions = std::mem::take(&mut self.cleanup);
        let mut dirty = std::mem::take(&mut self.dirty);
        dirty.retain(|slot, cause| {
            let Trim { excess, stays_dirty } = self.trim(*slot, context.store);
            deletions.extend(excess.into_iter().map(|task| (task, *cause)));
            stays_dirty
        });
        self.dirty = dirty;
        let steps =
            deletions.into_iter().map(|(task, cause)| (Step::Reaper(ReaperStep::Delete(task)), cause));
        context.batch(MAIN_ROUTINE, steps);
    }

    /// Finds the surplus tasks of a slot.
    fn trim(&self, slot: SlotTuple, store: &Store) -> Trim {
        let Some(limit) = store.service(slot.service).and_then(|service| self.limit_of(service)) else {
            return Trim::default();
        };
        let mut tasks = tasks_of(slot, store);
        let Some(mut excess) = tasks.len().checked_sub(limit).filter(|excess| *excess > 0) else {
            return Trim::default();
        };
        tasks.sort_by_key(|task| (task.timestamp(), task.id));
        let mut trim = Trim::default();
        let mut needed = 0;
        for task in tasks {
            if !is_history(task) {
                needed += 1;
                continue;
            }
            trim.excess.push(task.id);
            excess -= 1;
            if excess == 0 {
                break;
            }
        }
        trim.stays_dirty = needed > 1;
        trim
    }

    /// How many tasks a slot of the service may have. None if there is no limit. A limit on restart attempts
    /// overrides the cluster's setting, whether it is higher or lower.
    fn limit_of(&self, service: &Service) -> Option<usize> {
        let attempts = service.spec.task.restart.map_or(0, |restart| restart.max_attempts);
        if attempts > 0 {
            return usize::try_from(attempts).ok()?.checked_add(1);
        }
        usize::try_from(self.history_limit).ok()
    }
}

/// The result of checking a slot.
#[derive(Default)]
struct Trim {
    excess: Vec<TaskId>,
    /// The slot has several live tasks, so it is checked again next time.
    stays_dirty: bool,
}

/// The tasks of a slot or, in a global service, of a node. Tasks of jobs are never trimmed.
fn tasks_of(slot: SlotTuple, store: &Store) -> Vec<&Arc<Task>> {
    let Some(service) = store.service(slot.service) else { return Vec::new() };
    match (service.spec.mode, slot.node) {
        (ServiceMode::Replicated { .. }, _) => store.tasks_of_slot(slot.service, slot.slot).collect(),
        (ServiceMode::Global, Some(node)) => {
            store.tasks_of_node(node).filter(|task| task.service == Some(slot.service)).collect()
        }
        (ServiceMode::Global | ServiceMode::ReplicatedJob { .. } | ServiceMode::GlobalJob, _) => Vec::new(),
    }
}

/// True if a task may be deleted as history: it has ended, or will never get a node.
fn is_history(task: &Task) -> bool {
    let observed = task.status.state;
    observed.is_terminal() || (observed < TaskState::Assigned && task.desired_state > TaskState::Running)
}

/// True for a task that was to be removed and has stopped or never had a node, and for an orphaned task
/// without a service.
fn is_to_be_deleted(task: &Task) -> bool {
    let observed = task.status.state;
    let has_no_agent = observed < TaskState::Assigned || observed >= TaskState::Complete;
    (task.desired_state == TaskState::Remove && has_no_agent)
        || (observed >= TaskState::Orphaned && task.service.is_none())
}

impl ControlLoop for Reaper {
    fn start(&mut self, context: &mut Context<'_>) {
        self.read_limit(context.store);
        let cause = context.cause();
        let stopped = context.store.tasks().filter(|task| is_to_be_deleted(task));
        self.cleanup = stopped.map(|task| (task.id, cause)).collect();
        self.tick(context);
    }

    fn handle(&mut self, _routine: u32, event: StoreEvent<'_>, context: &mut Context<'_>) {
        match event {
            StoreEvent::Change(ObjectChange::Task(delta)) => {
                let Some(task) = &delta.new else { return };
                self.handle_task(task, delta.old.is_none(), context.cause());
                self.arm(context);
            }
            StoreEvent::Change(ObjectChange::Cluster(delta)) => {
                self.read_limit(context.store);
                if delta.old.is_some() {
                    self.arm(context);
                }
            }
            StoreEvent::Change(
                ObjectChange::Node(_)
                | ObjectChange::Service(_)
                | ObjectChange::Network(_)
                | ObjectChange::File(_),
            )
            | StoreEvent::Commit => {}
        }
    }

    fn write(&mut self, step: &Step, transaction: &mut Transaction<'_>) -> Result<(), StoreError> {
        let Step::Reaper(ReaperStep::Delete(task)) = step else { unreachable!("the reaper's own step") };
        match transaction.store().task(*task) {
            Some(_) => transaction.delete_task(*task),
            // The task was already deleted.
            None => Ok(()),
        }
    }

    /// If leadership is lost, the reaper of the next leader finds the same tasks.
    fn write_done(&mut self, _routine: u32, _outcome: WriteOutcome, _context: &mut Context<'_>) {}

    fn fire(&mut self, timer: LoopTimer, context: &mut Context<'_>) {
        assert!(timer == LoopTimer::ReaperTick, "the reaper does not set {timer:?}");
        self.timer = None;
        self.tick(context);
    }
}

#[cfg(test)]
mod tests;
