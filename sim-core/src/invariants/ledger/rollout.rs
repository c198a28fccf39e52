//! The course of one updater, as its commits show it (spec orchestration 9).
use std::sync::Arc;

use super::change::created;
use super::starts::STOP_TIMEOUT;
use super::{Ledger, SlotKey, is_live, is_outdated, slot_key, update_state};
use crate::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use crate::model::initial_state::TaskFlag;
use crate::model::{Service, Task, TaskId, TaskState, UpdateConfig, UpdateState};
use crate::protocol::UpdaterAction;
use crate::store::{Change, Delta, ObjectChange};

/// The monitor period of a spec that has none (spec orchestration 3.1).
const DEFAULT_MONITOR: SimDuration = SimDuration::from_secs(5);

/// One pass of an updater over the slots of a service.
#[derive(Clone, Debug)]
pub(crate) struct Rollout {
    /// The service when the updater started.
    pub(crate) service: Arc<Service>,
    pub(crate) config: UpdateConfig,
    /// The slots to update, with their tasks at that time. Empty if the update was paused.
    pub(crate) outdated: SortedMap<SlotKey, Vec<Arc<Task>>>,
    /// How many of them it has begun.
    pub(crate) begun: usize,
    pub(crate) new_tasks: SortedMap<TaskId, NewTask>,
    /// The new tasks that have neither run nor ended.
    pub(crate) starting: SortedSet<TaskId>,
    /// When the other new tasks first ran or ended, in order.
    pub(crate) arrivals: Vec<SimTime>,
    /// The tasks that the previous updater, possibly that of another leader, was still starting.
    pub(crate) left_starting: Vec<TaskId>,
    /// True if the previous updater had the same spec, and had not finished.
    pub(crate) is_duplicate: bool,
    /// Until when workers may wait for an old task, by new task. The key `None` is for slots that keep a task.
    pub(crate) stop_waits: SortedMap<Option<TaskId>, SimTime>,
    /// The latest time at which a worker may have finished a slot.
    pub(crate) last_progress: SimTime,
    /// The latest time at which slots were certainly still waiting for a worker.
    pub(crate) dispatching_until: SimTime,
    /// True once it has tried to pause or roll back.
    pub(crate) has_failed: bool,
    pub(crate) has_completed: bool,
    /// True if it continues the update of an imported cluster, whose beginning is unknown.
    pub(crate) is_imported: bool,
}

/// A task that an updater has created.
#[derive(Clone, Copy, Debug)]
pub(crate) struct NewTask {
    pub(crate) slot: SlotKey,
    pub(crate) ran_at: Option<SimTime>,
    pub(crate) ended_at: Option<SimTime>,
}

/// A transaction of an updater.
pub(crate) struct UpdaterWrite<'a> {
    pub(crate) action: UpdaterAction,
    /// When the transaction ran.
    pub(crate) at: SimTime,
    /// Empty if it had no effect.
    pub(crate) changes: &'a [Change],
}

impl<'a> UpdaterWrite<'a> {
    pub(crate) fn begins_slot(&self) -> bool {
        matches!(self.action, UpdaterAction::Replace | UpdaterAction::Keep)
    }

    pub(crate) fn created(&self) -> Option<&'a Task> {
        self.changes.iter().find_map(created)
    }

    pub(crate) fn stopped(&self) -> impl Iterator<Item = &'a Task> + use<'a> {
        self.changes.iter().filter_map(|change| {
            let ObjectChange::Task(Delta { new, .. }) = &change.object else { return None };
            new.as_deref().filter(|task| !is_live(task))
        })
    }

    /// The service before and after the transaction, if it has changed.
    pub(crate) fn service(&self) -> Option<(&'a Service, &'a Service)> {
        let ObjectChange::Service(Delta { old, new }) = &self.changes.first()?.object else { return None };
        old.as_deref().zip(new.as_deref())
    }
}

impl Rollout {
    pub(super) fn new(service: Arc<Service>, mut slots: Vec<Vec<Arc<Task>>>, ledger: &Ledger) -> Self {
        let state = update_state(&service);
        let config = if state == Some(UpdateState::RollbackStarted) {
            service.spec.rollback
        } else {
            service.spec.update
        };
        if matches!(state, Some(UpdateState::Paused | UpdateState::RollbackPaused)) {
            slots.clear();
        }
        let is_imported =
            slots.iter().flatten().any(|task| ledger.settings.has_flag(task, TaskFlag::Awaited));
        let is_starting = |task: &&Arc<Task>| {
            task.status.state < TaskState::Running && task.spec_version == service.spec_version
        };
        let left_starting = match ledger.rollouts.get(&service.id) {
            Some(previous) => previous.starting.iter().copied().collect(),
            None => slots.iter().flatten().filter(is_starting).map(|task| task.id).collect(),
        };
        slots.retain(|tasks| match &tasks[..] {
            [task] => is_outdated(task, &service, ledger.node_of(task), ledger.settings.seed),
            _ => !tasks.is_empty(),
        });
        let previous = ledger.rollouts.get(&service.id).filter(|previous| !previous.starting.is_empty());
        Rollout {
            config: config.unwrap_or_default(),
            outdated: slots.into_iter().map(|tasks| (slot_key(&service, &tasks[0]), tasks)).collect(),
            begun: 0,
            new_tasks: SortedMap::new(),
            starting: SortedSet::new(),
            arrivals: Vec::new(),
            left_starting,
            is_duplicate: previous.is_some_and(|previous| previous.service.spec == service.spec),
            stop_waits: SortedMap::new(),
            last_progress: ledger.now,
            dispatching_until: ledger.now,
            has_failed: false,
            has_completed: false,
            is_imported,
            service,
        }
    }

    pub(crate) fn is_under_way(&self) -> bool {
        !(self.outdated.is_empty() || self.has_failed || self.has_completed || self.is_imported)
    }

    pub(crate) fn is_rollback(&self) -> bool {
        update_state(&self.service) == Some(UpdateState::RollbackStarted)
    }

    /// How many slots may be in work at once.
    pub(crate) fn parallelism(&self) -> usize {
        let limit = usize::try_from(self.config.parallelism).ok().filter(|limit| *limit > 0);
        limit.unwrap_or(usize::MAX).min(self.outdated.len())
    }

    /// For how long after its start the end of a new task is a failure.
    pub(crate) fn monitor(&self) -> SimDuration {
        self.config.monitor.unwrap_or(DEFAULT_MONITOR)
    }

    /// The monitor period after the last slot, which is always longer than the delay (spec orchestration 9.6).
    pub(crate) fn final_monitor(&self) -> SimDuration {
        if self.monitor() > self.config.delay {
            self.monitor()
        } else {
            self.config.delay + SimDuration::from_secs(1)
        }
    }

    /// When the update may complete at the earliest, if it has created a task.
    pub(crate) fn earliest_end(&self) -> Option<SimTime> {
        self.arrivals.last().map(|last| *last + self.config.delay + self.final_monitor())
    }

    /// The update in a message: `the rollback of web`.
    pub(crate) fn name(&self) -> String {
        format!("the {} of {}", if self.is_rollback() { "rollback" } else { "update" }, self.service.name())
    }

    pub(crate) fn note_write(&mut self, write: &UpdaterWrite<'_>, now: SimTime) {
        self.last_progress = now;
        self.begun += usize::from(write.begins_slot());
        self.has_failed |= matches!(write.action, UpdaterAction::Pause | UpdaterAction::RollBack);
        self.has_completed |= write.action == UpdaterAction::Complete;
        if let Some(task) = write.created() {
            let slot = slot_key(&self.service, task);
            self.new_tasks.insert(task.id, NewTask { slot, ran_at: None, ended_at: None });
            self.starting.insert(task.id);
            self.stop_waits.insert(Some(task.id), now + STOP_TIMEOUT);
        } else if write.action == UpdaterAction::Keep {
            self.stop_waits.insert(None, now + STOP_TIMEOUT);
        }
    }

    pub(super) fn note_task(&mut self, task: &Task, now: SimTime) {
        let Some(new) = self.new_tasks.get_mut(&task.id) else { return };
        if task.desired_state == TaskState::Running && self.stop_waits.remove(&Some(task.id)).is_some() {
            self.last_progress = now;
        }
        if task.status.state < TaskState::Running {
            return;
        }
        let time = if task.status.state.is_terminal() { &mut new.ended_at } else { &mut new.ran_at };
        time.get_or_insert(now);
        if self.starting.remove(&task.id) {
            self.arrivals.push(now);
            self.last_progress = now;
        }
    }

    pub(super) fn note_rest(&mut self, now: SimTime) {
        if self.begun < self.outdated.len() {
            self.dispatching_until = now;
        }
        if !self.stop_waits.is_empty() {
            self.stop_waits.retain(|_, until| now <= *until);
            self.last_progress = now;
        }
    }
}
