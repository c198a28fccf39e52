//! The update supervisor: updates the tasks of services slot by slot (spec orchestration 9).
//!
//! There is at most one updater per service. It works with the service and the slots as they were when it was
//! created, and is replaced when the spec changes again. Its progress is lost with the leadership; the next
//! leader starts with the slots that are still outdated.
mod failures;
mod status;
mod step;
mod updater;
mod waits;
mod worker;

pub(crate) use step::{UpdateStep, write};
pub use waits::{SlotWaits, UpdatePhase, UpdateWaits};

use std::sync::Arc;

use self::updater::Updater;
use super::restart;
use super::slot::SlotTasks;
use crate::kernel::{SortedMap, StateDigest};
use crate::manager::loops::{Context, StoreEvent, WriteOutcome};
use crate::model::{Service, ServiceId, Task, TaskId};
use crate::protocol::{LoopKind, LoopTimer};

/// The update supervisor of one orchestrator.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct Supervisor {
    directory: Directory,
    updaters: SortedMap<ServiceId, Updater>,
    /// Updaters that the current reconciliation has requested.
    requested: Vec<ServiceId>,
}

/// Maps routines and tasks to their updaters, and holds the data that all updaters need.
#[derive(Clone, Debug, StateDigest)]
struct Directory {
    owner: LoopKind,
    #[digest(skip = "constant during a run")]
    seed: u64,
    /// The routines of updaters (without a worker) and of their workers.
    #[digest(skip = "follows from the updaters")]
    routines: SortedMap<u32, (ServiceId, Option<u32>)>,
    /// Workers that wait for the delayed start of a task.
    #[digest(skip = "follows from the updaters")]
    starts: SortedMap<TaskId, (ServiceId, u32)>,
}

/// Whether an updater continues.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum UpdaterState {
    Continues,
    Ended,
}

impl Supervisor {
    pub(crate) fn new(owner: LoopKind, seed: u64) -> Self {
        let directory = Directory { owner, seed, routines: SortedMap::new(), starts: SortedMap::new() };
        Supervisor { directory, updaters: SortedMap::new(), requested: Vec::new() }
    }

    /// Brings the tasks in these slots up to date. The updater starts with [`Supervisor::begin_requested`].
    /// An updater for a different spec ends now.
    pub(crate) fn update(
        &mut self,
        service: &Arc<Service>,
        slots: Vec<SlotTasks>,
        context: &mut Context<'_>,
    ) {
        if let Some(running) = self.updaters.get(&service.id) {
            if running.works_towards(&service.spec) {
                return;
            }
            self.cancel(service.id, context);
        }
        let routine = context.new_routine();
        self.directory.routines.insert(routine, (service.id, None));
        let cluster = context.store.cluster().cloned();
        let updater = Updater::new(routine, Arc::clone(service), cluster, slots, context.cause());
        self.updaters.insert(service.id, updater);
        self.requested.push(service.id);
    }

    /// Starts the updaters that the reconciliation has requested, once that is done.
    pub(crate) fn begin_requested(&mut self, context: &mut Context<'_>) {
        for service in std::mem::take(&mut self.requested) {
            self.with_updater(service, context, |updater, directory, context| {
                updater.begin(directory, context)
            });
        }
    }

    /// Resumes the worker that waits for a delayed start, which is done or cancelled.
    pub(crate) fn start_done(&mut self, task: TaskId, context: &mut Context<'_>) {
        let Some((service, worker)) = self.directory.starts.remove(&task) else { return };
        self.with_updater(service, context, |updater, directory, context| {
            updater.start_done(worker, directory, context)
        });
    }

    /// Lets a worker know that its new task had ended before it was deleted. SwarmKit's worker watches the task from its
    /// creation, so it finds that event after the delayed start, when the store no longer has the task.
    pub(crate) fn task_deleted(&mut self, task: &Task, context: &mut Context<'_>) {
        let is_awaited = |service: &ServiceId| {
            self.updaters.get(service).is_some_and(|updater| updater.failures.is_awaited(task.id))
        };
        let Some(service) = task.service.filter(is_awaited).filter(|_| task.status.state.is_terminal())
        else {
            return;
        };
        context.because(context.cause(), |context| {
            self.with_updater(service, context, |updater, directory, context| {
                updater.ended_task_deleted(task, directory, context)
            });
        });
    }

    /// Handles an event of one of this supervisor's routines.
    pub(crate) fn handle(&mut self, routine: u32, event: StoreEvent<'_>, context: &mut Context<'_>) {
        let Some((service, worker)) = self.directory.routines.get(&routine).copied() else { return };
        let Some(task) = event.changed_task() else { return };
        self.with_updater(service, context, |updater, directory, context| match worker {
            None => updater.task_ended(task.id, directory, context),
            Some(worker) => updater.new_task_changed(worker, task, directory, context),
        });
    }

    /// Handles the end of a write. Routines of cancelled updaters are unknown and ignored.
    pub(crate) fn write_done(&mut self, routine: u32, outcome: &WriteOutcome, context: &mut Context<'_>) {
        let Some((service, worker)) = self.directory.routines.get(&routine).copied() else { return };
        self.with_updater(service, context, |updater, directory, context| match worker {
            None => updater.write_done(directory, context),
            Some(worker) => updater.worker_write_done(worker, outcome, directory, context),
        });
    }

    /// Handles a timer. False if it is not this supervisor's.
    pub(crate) fn fire(&mut self, timer: LoopTimer, context: &mut Context<'_>) -> bool {
        if let LoopTimer::UpdateDelay { service, worker, .. } = timer {
            self.with_updater(service, context, |updater, directory, context| {
                updater.worker_is_idle(worker, directory, context)
            });
            true
        } else if let LoopTimer::UpdateMonitor { service, .. } = timer {
            self.with_updater(service, context, |updater, _, context| updater.complete(context));
            true
        } else {
            false
        }
    }

    /// What the update of a service is waiting for.
    pub(crate) fn waits(&self, service: ServiceId, restart: &restart::Supervisor) -> Option<UpdateWaits> {
        Some(self.updaters.get(&service)?.waits(restart))
    }

    /// Ends an updater. Its tasks stay, and their delayed starts continue.
    fn cancel(&mut self, service: ServiceId, context: &mut Context<'_>) {
        if let Some(updater) = self.updaters.remove(&service) {
            updater.end(&mut self.directory, context);
        }
        self.requested.retain(|requested| *requested != service);
    }

    fn with_updater(
        &mut self,
        service: ServiceId,
        context: &mut Context<'_>,
        act: impl FnOnce(&mut Updater, &mut Directory, &mut Context<'_>) -> UpdaterState,
    ) {
        let updater = self.updaters.get_mut(&service).expect("the directory only contains running updaters");
        if act(updater, &mut self.directory, context) == UpdaterState::Ended {
            // The updater is removed before its last write is published, so that the write leads to another pass.
            self.cancel(service, context);
        }
    }
}
