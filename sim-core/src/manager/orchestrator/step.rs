//! Writes of the orchestrators. Each step reads its objects again with the store's lock held.

use super::task::NewTask;
use super::update::UpdateStep;
use crate::kernel::{SimDuration, SortedMap};
use crate::manager::loops::{Context, MAIN_ROUTINE, Step};
use crate::manager::tie_breaker::TieBreaker;
use crate::model::{FactId, ServiceId, Task, TaskId, TaskState};
use crate::store::{Store, StoreError, Transaction};

/// A write of an orchestrator.
#[derive(Clone, Debug)]
pub(crate) enum OrchestratorStep {
    /// Creates a task.
    Create(NewTask),
    /// Deletes a task from the store in any state.
    Delete(TaskId),
    /// Shuts a task down without a replacement.
    Shutdown(TaskId),
    /// Stops a task that is no longer needed, and then deletes it.
    Remove(TaskId),
    /// Shuts a task down and replaces it if its policy allows.
    Restart(TaskId),
    /// Like [`Self::Restart`], for a task that has ended during its delayed start.
    RestartAgain(TaskId),
    /// Starts a task that is ready.
    Start(TaskId),
    /// Starts a task after the rest of the restart delay that an earlier leader has begun.
    StartLater(TaskId, SimDuration),
    /// A step of an update.
    Update(UpdateStep),
}

impl Step {
    /// The step of an orchestrator.
    pub(super) fn of_orchestrator(&self) -> &OrchestratorStep {
        let Step::Orchestrator(step) = self else { unreachable!("orchestrators only write their own steps") };
        step
    }
}

impl From<OrchestratorStep> for Step {
    fn from(step: OrchestratorStep) -> Self {
        Step::Orchestrator(step)
    }
}

/// Requests a batch of steps, with the current fact as their cause.
pub(super) fn submit(steps: impl IntoIterator<Item = OrchestratorStep>, context: &mut Context<'_>) {
    let cause = context.cause();
    context.batch(MAIN_ROUTINE, steps.into_iter().map(|step| (step.into(), cause)));
}

/// Requests the noted restarts, each with its own cause. False if there are none.
pub(super) fn submit_restarts(
    noted: &mut SortedMap<TaskId, FactId>,
    tie_break: &mut TieBreaker,
    context: &mut Context<'_>,
) -> bool {
    if noted.is_empty() {
        return false;
    }
    let mut restarts: Vec<(TaskId, FactId)> = std::mem::take(noted).into_iter().collect();
    tie_break.order(&mut restarts);
    let steps = restarts.into_iter().map(|(task, cause)| (OrchestratorStep::Restart(task).into(), cause));
    context.batch(MAIN_ROUTINE, steps);
    true
}

/// The steps that stop all tasks of a deleted service, including old ones (spec orchestration 5.5).
pub(super) fn remove_all(store: &Store, service: ServiceId) -> Vec<OrchestratorStep> {
    store.tasks_of_service(service).map(|task| OrchestratorStep::Remove(task.id)).collect()
}

/// Creates a task.
pub(super) fn create(wanted: &NewTask, transaction: &mut Transaction<'_>) -> Result<(), StoreError> {
    let id = transaction.mint_task();
    let cluster = transaction.store().cluster().cloned();
    let mut task = wanted.build(id, cluster.as_deref(), transaction.now());
    // Tasks are created service by service, so the previous one usually has the same labels and ports.
    if let Some(previous) = id.0.checked_sub(1).and_then(|id| transaction.store().task(TaskId(id))) {
        task.share_with(previous);
    }
    transaction.create_task(task)
}

/// Deletes a task, which may already be deleted.
pub(super) fn delete(task: TaskId, transaction: &mut Transaction<'_>) -> Result<(), StoreError> {
    if transaction.store().task(task).is_none() {
        return Ok(());
    }
    transaction.delete_task(task)
}

/// Raises the desired state of a task, unless the task is deleted or `passes` accepts the state that it has.
pub(super) fn raise_desired_state(
    task: TaskId,
    wanted: TaskState,
    passes: impl FnOnce(TaskState) -> bool,
    transaction: &mut Transaction<'_>,
) -> Result<(), StoreError> {
    match transaction.store().task(task) {
        Some(task) if !passes(task.desired_state) => {
            let raised = Task { desired_state: wanted, ..Task::clone(task) };
            transaction.update_task(raised)
        }
        Some(_) | None => Ok(()),
    }
}
