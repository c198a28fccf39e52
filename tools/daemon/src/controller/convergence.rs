//! Holds a poll of the docker client's progress display until the client would stop waiting.
//!
//! That client polls by the real clock. If each poll were answered at once, their number would differ from run to run.
use scenarios::cluster::{Cluster, SimDuration, SimTime, TaskState};
use sim_core::model::{HostId, Service, UpdateState};

use crate::session::{DEFAULT_MONITOR, is_changing};

/// The longest time that one poll is held. The client then polls again.
const HOLD_MAX: SimDuration = SimDuration::from_secs(60);

/// A poll that waits for a service.
pub(super) struct Convergence {
    service: String,
    deadline: SimTime,
    /// Since when all its tasks have been as they should.
    steady_since: Option<SimTime>,
    has_seen_update: bool,
}

impl Convergence {
    pub(super) fn of(service: String, now: SimTime) -> Self {
        Convergence { service, deadline: now + HOLD_MAX, steady_since: None, has_seen_update: false }
    }

    /// The latest time at which to look again. None if the poll is to be answered now.
    pub(super) fn next_look(&mut self, cluster: &Cluster, host: HostId) -> Option<SimTime> {
        let now = cluster.now();
        let service = cluster.simulation().engine(host).ok()?.service(&self.service).ok()?;
        let state = service.update_status.as_ref().map(|update| update.state);
        let is_updating = matches!(state, Some(UpdateState::Updating | UpdateState::RollbackStarted));
        let is_paused = matches!(state, Some(UpdateState::Paused | UpdateState::RollbackPaused));
        // An update has a monitor period of its own.
        if now >= self.deadline || is_paused || self.has_seen_update && !is_updating {
            return None;
        }
        self.has_seen_update = is_updating;
        if is_updating || !is_steady(&service, cluster) {
            self.steady_since = None;
            return Some(self.deadline);
        }
        let monitor = service.spec.update.as_ref().and_then(|update| update.monitor);
        let end = *self.steady_since.get_or_insert(now) + monitor.unwrap_or(DEFAULT_MONITOR);
        (now < end).then_some(end.min(self.deadline))
    }
}

/// True if a service has all its replicas, or a job runs no more.
fn is_steady(service: &Service, cluster: &Cluster) -> bool {
    let Some(store) = cluster.store() else { return false };
    let mut tasks = store.tasks_of_service(service.id);
    if service.spec.mode.is_job() {
        return tasks.all(|task| task.status.state > TaskState::Running);
    }
    let replicas = cluster.simulation().view().service_replicas(service.id);
    replicas.is_some_and(|(running, desired)| running >= desired)
        && !tasks.any(|task| is_changing(task, cluster))
}
