//! How far a service is on its way to the tasks that its spec asks for.
use std::sync::Arc;

use scenarios::Cluster;
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::{Service, ServiceId, ServiceMode, Task, TaskState, UpdateState};
use sim_core::{SlotWaits, Store, UpdatePhase};

use crate::activity::Activity;

/// How many of its tasks a service has.
pub struct Progress {
    /// Running tasks, and completed ones.
    ready: u64,
    /// The number of tasks that it should have.
    pub desired: u64,
    /// True if a task is pending, starting or stopping, or an update is in progress.
    is_unfinished: bool,
    /// True if an update waits for the user.
    is_paused: bool,
}

impl Progress {
    /// Counts the tasks of `service`, one for each slot.
    #[must_use]
    pub fn of(service: &Service, store: &Store, cluster: &Cluster) -> Self {
        let ready = ready_tasks(service, store).count() as u64;
        let desired = || cluster.objects().service(service.id).map_or(0, |entry| entry.desired());
        let state = service.update_status.as_ref().map(|status| status.state);
        Progress {
            ready,
            desired: if service.spec.mode.is_job() { ready } else { desired() },
            is_unfinished: Activity::of(service, store, cluster).is_unfinished(),
            is_paused: matches!(state, Some(UpdateState::Paused | UpdateState::RollbackPaused)),
        }
    }

    /// True if there is nothing to wait for: the service has all its tasks and is idle, or its update has paused.
    #[must_use]
    pub fn has_converged(&self) -> bool {
        self.is_paused || !self.is_unfinished && self.ready >= self.desired
    }
}

/// The current tasks that run. A completed one counts too, because it is not replaced if its restart policy says so.
fn ready_tasks<'a>(service: &Service, store: &'a Store) -> impl Iterator<Item = &'a Arc<Task>> + use<'a> {
    current_tasks(service, store).filter(|task| {
        let runs = task.status.state == TaskState::Running && task.desired_state <= TaskState::Complete;
        runs || task.status.state == TaskState::Complete
    })
}

/// The task that stands for each slot of a service, or for each node of a global one.
fn current_tasks<'a>(service: &Service, store: &'a Store) -> impl Iterator<Item = &'a Arc<Task>> + use<'a> {
    let mut slots: SortedMap<_, &Arc<Task>> = SortedMap::new();
    let is_numbered = !matches!(service.spec.mode, ServiceMode::Global | ServiceMode::GlobalJob);
    for task in store.tasks_of_service(service.id) {
        let node = if is_numbered { None } else { task.node };
        let newest = slots.entry((task.slot, node)).or_insert(task);
        // An update that goes back keeps the older task.
        if (task.is_active(), task.id) > (newest.is_active(), newest.id) {
            *newest = task;
        }
    }
    slots.into_values()
}

/// How far the update of a service is.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct UpdateStep {
    is_rollback: bool,
    /// The slots that the update has finished, whether or not their new tasks last, and its total number of slots.
    slots: Option<(u64, u64)>,
}

/// The furthest that a service has come.
#[derive(Default)]
struct Furthest {
    /// The highest number of up-to-date tasks.
    up_to_date: u64,
    /// The steps of its update since that number last rose.
    steps: SortedSet<UpdateStep>,
    /// The step of the latest sample, unless the update has returned to it.
    new_step: Option<UpdateStep>,
}

/// Detects whether services still make progress. An update whose new tasks fail beside the old ones starts over forever, which is
/// not progress.
#[derive(Default)]
pub(crate) struct StallDetector(SortedMap<ServiceId, Furthest>);

impl StallDetector {
    /// Takes the next sample of a service. Returns true if more of its tasks are up to date than ever, or if its update has reached
    /// a new step or waits for a timer in one.
    pub(crate) fn observe(&mut self, service: &Service, store: &Store, cluster: &Cluster) -> bool {
        let furthest = self.0.entry(service.id).or_default();
        let is_same =
            |task: &&Arc<Task>| Arc::ptr_eq(&task.spec, &service.spec.task) || task.spec == service.spec.task;
        let up_to_date = ready_tasks(service, store).filter(is_same).count() as u64;
        if up_to_date > furthest.up_to_date {
            *furthest = Furthest { up_to_date, ..Furthest::default() };
        }
        let update = cluster.simulation().view().update_waits(service.id);
        let step = UpdateStep {
            is_rollback: is_rolled_back(service),
            slots: update.as_ref().map(|update| (update.slots_done, update.slots)),
        };
        let awaits_timer = update.is_some_and(|update| {
            matches!(update.phase, UpdatePhase::Monitoring { .. })
                || update.workers.iter().any(|worker| matches!(worker, SlotWaits::Delay { .. }))
        });
        let is_first = furthest.steps.insert(step);
        let is_new = is_first || furthest.new_step == Some(step);
        furthest.new_step = is_new.then_some(step);
        is_first || is_new && awaits_timer
    }
}

/// True if the latest update of a service is a rollback that has not paused.
pub(crate) fn is_rolled_back(service: &Service) -> bool {
    let state = service.update_status.as_ref().map(|status| status.state);
    matches!(state, Some(UpdateState::RollbackStarted | UpdateState::RollbackCompleted))
}
