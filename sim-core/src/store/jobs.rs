//! The tasks of jobs, so that a pass over a job need not look at those that are done.
use crate::kernel::{SortedMap, SortedSet};
use crate::model::{ServiceId, Slot, Task, TaskId, TaskState};

/// The tasks of all jobs that run, may be restarted, or have completed.
#[derive(Clone, Debug, Default)]
pub(super) struct JobIndex {
    open: SortedSet<(ServiceId, Slot, TaskId)>,
    /// By service and iteration.
    completed: SortedMap<(ServiceId, u64), Completed>,
}

/// The completed tasks of one iteration of a job.
#[derive(Clone, Debug, Default)]
pub(crate) struct Completed {
    tasks: SortedSet<(Slot, TaskId)>,
    /// The lowest slot without one.
    first_gap: u32,
}

impl Completed {
    pub(crate) fn count(&self) -> u64 {
        self.tasks.len() as u64
    }

    fn has(&self, slot: Slot) -> bool {
        self.tasks.range((slot, TaskId(0))..).next().is_some_and(|(first, _)| *first == slot)
    }

    /// The slots below a limit that have no completed task, in order.
    pub(crate) fn gaps(&self, limit: u32) -> impl Iterator<Item = Slot> {
        (self.first_gap..limit).map(Slot).filter(|slot| !self.has(*slot))
    }
}

impl JobIndex {
    fn insert(&mut self, task: &Task) {
        let Some((service, iteration)) = task.service.zip(task.job_iteration) else { return };
        if task.status.state == TaskState::Complete {
            let completed = self.completed.entry((service, iteration)).or_default();
            completed.tasks.insert((task.slot, task.id));
            while completed.has(Slot(completed.first_gap)) {
                completed.first_gap += 1;
            }
        } else if task.status.state <= TaskState::Running || task.desired_state <= TaskState::Complete {
            self.open.insert((service, task.slot, task.id));
        }
    }

    fn remove(&mut self, task: &Task) {
        let Some(key) = task.service.zip(task.job_iteration) else { return };
        if task.status.state != TaskState::Complete {
            self.open.remove(&(key.0, task.slot, task.id));
        } else if let Some(completed) = self.completed.get_mut(&key) {
            completed.tasks.remove(&(task.slot, task.id));
            if completed.tasks.is_empty() {
                self.completed.remove(&key);
            } else if !completed.has(task.slot) {
                completed.first_gap = completed.first_gap.min(task.slot.0);
            }
        }
    }

    /// Follows a change of a task.
    pub(super) fn replace(&mut self, old: Option<&Task>, new: Option<&Task>) {
        let is_complete =
            |task: Option<&Task>| task.is_some_and(|task| task.status.state == TaskState::Complete);
        if !(is_complete(old) && is_complete(new)) {
            old.into_iter().for_each(|task| self.remove(task));
            new.into_iter().for_each(|task| self.insert(task));
        }
    }

    pub(super) fn open(&self, service: ServiceId) -> impl Iterator<Item = TaskId> {
        let all = (service, Slot(0), TaskId(0))..=(service, Slot(u32::MAX), TaskId(u32::MAX));
        self.open.range(all).map(|(.., task)| *task)
    }

    pub(super) fn completed(&self, service: ServiceId, iteration: u64) -> Option<&Completed> {
        self.completed.get(&(service, iteration))
    }
}
