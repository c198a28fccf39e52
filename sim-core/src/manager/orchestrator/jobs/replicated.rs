//! Reconciles a replicated job, which runs a limited number of tasks at a time until enough have completed
//! (spec orchestration 11.2).
use crate::kernel::SortedSet;
use std::sync::Arc;

use super::super::step::OrchestratorStep;
use super::super::task::NewTask;
use crate::model::{Service, Slot, Task, TaskState};
use crate::store::{Completed, Store};

/// Counts the open tasks of the current iteration, and collects the steps for other tasks.
#[derive(Default)]
struct SlotCounts {
    running: u64,
    taken: SortedSet<Slot>,
    ended: Vec<OrchestratorStep>,
    outdated: Vec<OrchestratorStep>,
}

/// New tasks come first, then restarts, then tasks of earlier iterations.
///
/// Returns nothing if the job has more tasks than it needs: the real orchestrator then logs an error and
/// skips the pass.
pub(super) fn reconcile(
    service: &Arc<Service>,
    max_concurrent: u64,
    total_completions: u64,
    store: &Store,
) -> Vec<OrchestratorStep> {
    let iteration = service.job_status.map_or(0, |status| status.iteration);
    let mut objects = SlotCounts::default();
    for task in store.open_tasks_of_job(service.id) {
        objects.count(task, iteration);
    }
    let SlotCounts { running, taken, ended, outdated } = objects;
    let none = Completed::default();
    let completed = store.completed_tasks(service.id, iteration).unwrap_or(&none);
    // SwarmKit uses unsigned numbers, which wrap around below zero.
    let room = max_concurrent.wrapping_sub(running);
    let missing = total_completions.wrapping_sub(completed.count()).wrapping_sub(running);
    let count = room.min(missing);
    if count > total_completions {
        return Vec::new();
    }
    let mut steps = Vec::new();
    let mut free = completed.gaps(u32::try_from(total_completions).unwrap_or(u32::MAX));
    for _ in 0..count {
        // Slot 0 if none is free, as in the real system.
        let slot = free.find(|slot| !taken.contains(slot)).unwrap_or(Slot(0));
        let (service, iteration) = (Arc::clone(service), Some(iteration));
        steps.push(OrchestratorStep::Create(NewTask { service, slot, node: None, iteration }));
    }
    steps.extend(ended);
    steps.extend(outdated);
    steps
}

impl SlotCounts {
    fn count(&mut self, task: &Task, iteration: u64) {
        let Some(task_iteration) = task.job_iteration else { return };
        let observed = task.status.state;
        if task_iteration != iteration {
            // Tasks that have ended stay as they are.
            if observed <= TaskState::Running && task.desired_state != TaskState::Remove {
                self.outdated.push(OrchestratorStep::Remove(task.id));
            }
        } else if task.desired_state <= TaskState::Complete {
            self.running += 1;
            self.taken.insert(task.slot);
            if observed > TaskState::Complete {
                self.ended.push(OrchestratorStep::Restart(task.id));
            }
        }
    }
}
