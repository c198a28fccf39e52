//! The containers whose processes really run, whatever the managers know.
use crate::model::{HostId, IdMap, ServiceId, TaskId};

/// The live containers, counted by service and by host.
#[derive(Clone, Debug, Default)]
pub(super) struct LiveContainers {
    by_task: IdMap<TaskId, (ServiceId, HostId)>,
    of_service: IdMap<ServiceId, u64>,
    on_host: IdMap<HostId, u64>,
}

impl LiveContainers {
    pub(super) fn insert(&mut self, task: TaskId, service: ServiceId, host: HostId) {
        self.remove(task);
        self.by_task.insert(task, (service, host));
        *self.of_service.get_or_insert_with(service, || 0) += 1;
        *self.on_host.get_or_insert_with(host, || 0) += 1;
    }

    pub(super) fn remove(&mut self, task: TaskId) {
        let Some((service, host)) = self.by_task.remove(task) else { return };
        *self.of_service.get_or_insert_with(service, || 0) -= 1;
        *self.on_host.get_or_insert_with(host, || 0) -= 1;
    }

    pub(super) fn host_of(&self, task: TaskId) -> Option<HostId> {
        self.by_task.get(task).map(|(_, host)| *host)
    }

    pub(super) fn hosts_of_service(&self, service: ServiceId) -> impl Iterator<Item = HostId> {
        self.by_task.values().filter(move |(owner, _)| *owner == service).map(|(_, host)| *host)
    }

    pub(super) fn of_service(&self, service: ServiceId) -> u64 {
        self.of_service.get(service).copied().unwrap_or(0)
    }

    pub(super) fn on_host(&self, host: HostId) -> u64 {
        self.on_host.get(host).copied().unwrap_or(0)
    }
}
