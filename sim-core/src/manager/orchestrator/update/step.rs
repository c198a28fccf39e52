//! Writes of an update (spec orchestration 9.4, 9.7, 9.8).
use std::borrow::Cow;
use std::sync::Arc;

use super::super::restart::{Predecessor, Supervisor};
use super::super::slot::SlotTasks;
use super::super::task::NewTask;
use super::status;
use crate::kernel::SimDuration;
use crate::model::{Cluster, ServiceId, Task, TaskId, TaskState, UpdateOrder};
use crate::protocol::UpdaterAction;
use crate::store::{StoreError, Transaction};

/// A write of an update.
#[derive(Clone, Debug)]
pub(crate) enum UpdateStep {
    /// Marks the service as updating.
    Begin(ServiceId),
    /// Creates a new task for a slot.
    Replace(Arc<Replacement>),
    /// Keeps a task of a slot that is already up to date.
    UseExisting { existing: Arc<Task>, others: SlotTasks },
    /// Shuts down the old tasks of a slot after the new one has started.
    ShutDownOld(SlotTasks),
    /// Pauses an update or rollback.
    Pause(ServiceId, Cow<'static, str>),
    /// Restores the previous spec of the service.
    RollBack(ServiceId, Cow<'static, str>),
    /// Completes an update or rollback.
    Complete(ServiceId),
}

impl UpdateStep {
    /// Its service, and what it does there.
    pub(crate) fn purpose(&self) -> Option<(ServiceId, UpdaterAction)> {
        Some(match self {
            UpdateStep::Begin(service) => (*service, UpdaterAction::Begin),
            UpdateStep::Replace(replacement) => (replacement.task.service.id, UpdaterAction::Replace),
            UpdateStep::UseExisting { existing, .. } => (existing.service?, UpdaterAction::Keep),
            UpdateStep::ShutDownOld(old) => (old.first()?.service?, UpdaterAction::StopOld),
            UpdateStep::Pause(service, _) => (*service, UpdaterAction::Pause),
            UpdateStep::RollBack(service, _) => (*service, UpdaterAction::RollBack),
            UpdateStep::Complete(service) => (*service, UpdaterAction::Complete),
        })
    }
}

/// A new task for a slot.
#[derive(Clone, Debug)]
pub(crate) struct Replacement {
    pub(super) id: TaskId,
    pub(super) task: NewTask,
    /// The cluster as of the start of the update.
    pub(super) cluster: Option<Arc<Cluster>>,
    pub(super) old: SlotTasks,
    pub(super) order: UpdateOrder,
}

/// Writes a step.
pub(crate) fn write(
    step: &UpdateStep,
    restart: &mut Supervisor,
    transaction: &mut Transaction<'_>,
) -> Result<(), StoreError> {
    match step {
        UpdateStep::Begin(service) => status::begin(*service, transaction),
        UpdateStep::Replace(replacement) => replace(replacement, restart, transaction),
        UpdateStep::UseExisting { existing, others } => use_existing(existing, others, restart, transaction),
        UpdateStep::ShutDownOld(old) => shut_down(old, transaction).map(|_| ()),
        UpdateStep::Pause(service, message) => status::pause(*service, message.clone(), transaction),
        UpdateStep::RollBack(service, message) => status::roll_back(*service, message.clone(), transaction),
        UpdateStep::Complete(service) => status::complete(*service, transaction),
    }
}

fn replace(
    replacement: &Replacement,
    restart: &mut Supervisor,
    transaction: &mut Transaction<'_>,
) -> Result<(), StoreError> {
    let Replacement { id, task, cluster, old, order } = replacement;
    if transaction.store().service(task.service.id).is_none() {
        return Err(StoreError::Abandoned("service was deleted"));
    }
    let mut task = task.build(*id, cluster.as_deref(), transaction.now());
    task.desired_state = TaskState::Ready;
    transaction.create_task(task)?;
    let after = match order {
        UpdateOrder::StopFirst => shut_down(old, transaction)?,
        UpdateOrder::StartFirst => None,
    };
    restart.decide_start(*id, after, SimDuration::ZERO, transaction);
    Ok(())
}

fn use_existing(
    existing: &Task,
    others: &SlotTasks,
    restart: &mut Supervisor,
    transaction: &mut Transaction<'_>,
) -> Result<(), StoreError> {
    let after = shut_down(others, transaction)?;
    if existing.desired_state != TaskState::Running {
        restart.decide_start(existing.id, after, SimDuration::ZERO, transaction);
    }
    Ok(())
}

/// Shuts down the tasks of a slot that were live when the updater read them. Returns the last one if the next
/// start must wait for its end. Fails only if there were live tasks and none could be shut down.
fn shut_down(
    tasks: &SlotTasks,
    transaction: &mut Transaction<'_>,
) -> Result<Option<Predecessor>, StoreError> {
    let mut error = None;
    let mut last = None;
    for seen in tasks.iter().filter(|task| task.desired_state <= TaskState::Running) {
        match shut_down_one(seen.id, transaction) {
            Ok(()) => last = Some(seen),
            Err(reason) => error = Some(reason),
        }
    }
    match (last, error) {
        (None, Some(error)) => Err(error),
        // The state in which the updater read the task decides.
        (last, _) => Ok(last
            .filter(|seen| !seen.status.state.is_terminal())
            .map(|seen| Predecessor { task: seen.id, node: seen.node })),
    }
}

fn shut_down_one(task: TaskId, transaction: &mut Transaction<'_>) -> Result<(), StoreError> {
    let Some(task) = transaction.store().task(task) else {
        return Err(StoreError::Abandoned("task not found while trying to shut it down"));
    };
    if task.desired_state > TaskState::Running {
        return Err(StoreError::Abandoned("task was already shut down when reached by updater"));
    }
    let stopped = Task { desired_state: TaskState::Shutdown, ..Task::clone(task) };
    transaction.update_task(stopped)
}
