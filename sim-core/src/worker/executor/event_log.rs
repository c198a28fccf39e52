//! Tells the log of `docker events` what happens to a container, if one is kept.
use std::sync::Arc;

use super::container::Owner;
use crate::kernel::SimTime;
use crate::model::{ContainerAction, ContainerEvent};
use crate::protocol::{ContainerChange, Effects, EventSubject};
use crate::volumes::VolumeChange;

impl Owner<'_> {
    pub(super) fn log(&self, change: ContainerChange, effects: &mut Effects) {
        let now = effects.now();
        if let Some(log) = &mut effects.history.events {
            log.container(now, self.site.host, self.task, change);
        }
    }

    pub(super) fn log_action(&self, action: ContainerAction, effects: &mut Effects) {
        if let Some(log) = &mut effects.history.events {
            log.expect(self.task.id, action);
        }
    }

    /// Logs the events that a fact about the container stands for.
    pub(super) fn log_event(&self, event: ContainerEvent, effects: &mut Effects) {
        if effects.history.events.is_none() {
            return;
        }
        let change = match event {
            ContainerEvent::Created => ContainerChange::Create,
            ContainerEvent::Started => {
                self.log_attachments(true, effects);
                ContainerChange::Start
            }
            ContainerEvent::Healthy => ContainerChange::Health { is_healthy: true },
            ContainerEvent::Unhealthy => ContainerChange::Health { is_healthy: false },
            ContainerEvent::StopSignal => ContainerChange::Signal(None),
            ContainerEvent::Killed => ContainerChange::Kill,
            ContainerEvent::Exited { code } => {
                self.log_attachments(false, effects);
                let started =
                    effects.history.container_times(self.task.id).and_then(|times| times.started_at);
                ContainerChange::Die { code, ran_for: effects.now().since(started.unwrap_or(SimTime::ZERO)) }
            }
            ContainerEvent::Pulling
            | ContainerEvent::Pulled
            | ContainerEvent::Lost
            | ContainerEvent::Unmanaged => return,
        };
        self.log(change, effects);
    }

    /// Logs that a process gets or releases its networks and volumes.
    fn log_attachments(&self, connects: bool, effects: &mut Effects) {
        let (now, task, node) = (effects.now(), self.task.id, self.task.node);
        let Some(log) = &mut effects.history.events else { return };
        let networks = self.task.networks.iter().map(|attachment| Some(Arc::clone(&attachment.network)));
        for network in networks.chain(self.task.networks.is_empty().then_some(None)) {
            log.add(now, self.site.host, EventSubject::Connection { task, node, network, connects });
        }
        for (position, target, volume) in effects.volumes.mounted_by(task) {
            let (name, driver) = (volume.spec.name.clone(), volume.spec.driver.clone());
            let is_writable =
                self.task.spec.container.mounts.get(position).is_none_or(|mount| !mount.read_only);
            let change = match connects {
                true => VolumeChange::Mount { name, driver, task, target: target.to_owned(), is_writable },
                false => VolumeChange::Unmount { name, driver, task },
            };
            log.add(now, self.site.host, EventSubject::Volume(Box::new(change)));
        }
    }
}
