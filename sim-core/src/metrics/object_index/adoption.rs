//! What the index reads from a whole store, since no facts report it.
use super::{NodeEntry, ObjectIndex, TaskEntry};
use crate::model::TaskState;
use crate::store::Store;

impl ObjectIndex {
    /// Follows the swarm with this log from now on. If another one was shown before, all entries are updated
    /// from `store`.
    pub fn show(&mut self, log: u32, store: &Store) {
        let before = self.log.replace(log);
        if before.is_none_or(|before| before == log) {
            return;
        }
        self.adopt(Some(store));
        for id in self.nodes.ids().collect::<Vec<_>>() {
            let stored = store.node(id);
            if let Some(node) = stored {
                self.latest_node.insert(node.host, id);
            }
            self.change_node(id, |entry| entry.follow(stored));
        }
        for id in self.services.ids().collect::<Vec<_>>() {
            self.change_service(id, |entry| entry.follow(store.service(id)));
        }
        for id in self.tasks.ids().collect::<Vec<_>>() {
            self.change_task(id, |entry| entry.follow(store.task(id)));
        }
    }

    /// Adds the objects that a cluster has from the start: no facts report them.
    pub(super) fn adopt(&mut self, store: Option<&Store>) {
        let Some(store) = store else { return };
        for node in store.nodes() {
            if !self.nodes.contains(node.id) {
                self.insert_node(node.id, NodeEntry::of(node));
            }
        }
        for service in store.services() {
            self.insert_service(service, false);
        }
        for network in store.networks() {
            self.network_created(network.id, Some(store));
        }
        for task in store.tasks() {
            if !self.tasks.contains(task.id) {
                self.task_created(task.id, TaskEntry::of(task));
            }
        }
    }

    /// Adds the containers that run from the start.
    pub(super) fn adopt_containers(&mut self) {
        for (id, task) in self.tasks.iter().filter(|(_, task)| task.state == TaskState::Running) {
            if let Some((service, node)) = task.service.zip(task.node.and_then(|node| self.nodes.get(node))) {
                self.containers.insert(id, service, node.host);
            }
        }
    }
}
