//! Runs the health checks that clients give to standalone containers. The check of an image alone is not run.
use super::{SimulatedCluster, wake_at};
use crate::client::EngineError;
use crate::model::TaskId;
use crate::model::details::ErrorKind;
use crate::model::program::usual::check_verdict;
use crate::model::spec::HealthConfig;
use crate::protocol::{ContainerChange, ContainerHealth, Effects};
use crate::worker::HealthMonitor;

impl SimulatedCluster {
    /// Begins to check a container whose process runs, if it has a check.
    pub(super) fn begin_health_checks(&mut self, id: TaskId, effects: &mut Effects) {
        let monitor = self.standalones.monitors.remove(&id).or_else(|| self.new_monitor(id));
        let Some(mut monitor) = monitor else { return };
        monitor.begin(self.standalone(id).started_at.unwrap_or_default(), effects.now());
        wake_at_next_change(&monitor, effects);
        self.standalones.monitors.insert(id, monitor);
    }

    fn new_monitor(&self, id: TaskId) -> Option<HealthMonitor> {
        let container = self.standalone(id);
        let verdict = check_verdict(&container.spec, container.host, &self.setup)?;
        HealthMonitor::of(&container.spec.task.container, &verdict, &self.profile_of(id).health)
    }

    /// Reports the changes of a container's health that are due.
    pub(super) fn follow_health(&mut self, id: TaskId, effects: &mut Effects) {
        while let Some(monitor) = self.standalones.monitors.get_mut(&id)
            && monitor.advance(effects.now()).is_some()
        {
            let is_healthy = monitor.status() == ContainerHealth::Healthy;
            wake_at_next_change(monitor, effects);
            self.log_standalone(id, ContainerChange::Health { is_healthy }, effects);
        }
    }

    /// Ends the checks of a container whose process or engine has ended.
    pub(super) fn end_health_checks(&mut self, id: TaskId, effects: &Effects) {
        if let Some(monitor) = self.standalones.monitors.get_mut(&id) {
            monitor.stop(effects.now());
        }
    }
}

fn wake_at_next_change(monitor: &HealthMonitor, effects: &mut Effects) {
    if let Some(at) = monitor.next_change() {
        wake_at(at, effects);
    }
}

/// Refuses what an engine refuses when it creates a container.
pub(super) fn validate(check: &HealthConfig) -> Result<(), EngineError> {
    let message = match check.too_short_time().or(check.negative_time()) {
        Some(field) => format!("{field} in Healthcheck cannot be less than 1ms"),
        None if check.has_negative_retries() => "Retries in Healthcheck cannot be negative".to_owned(),
        None => return Ok(()),
    };
    Err(EngineError::new(ErrorKind::Invalid, message))
}
