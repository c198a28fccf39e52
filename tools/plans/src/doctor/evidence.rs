//! The history of a cluster by node and time, for what shows only across tasks.
use std::time::Duration;

use dumps::errors::ErrorClass;
use dumps::history::{ServiceHistory, TaskRecord};
use sim_core::kernel::{SortedMap, SortedSet};

use super::case::Case;

/// For so long, a task that has found a disk full says something about its node.
const FULL_DISK_AGE_MAX: Duration = Duration::from_secs(15 * 60);

/// The tasks of each node by its ID, each with the index of its service. The one that has changed last comes first.
pub(super) type TasksByNode<'a> = SortedMap<&'a str, Vec<(usize, TaskRecord<'a>)>>;

pub(super) fn tasks_by_node<'a>(services: &[ServiceHistory<'a>]) -> TasksByNode<'a> {
    let mut by_node = TasksByNode::new();
    for (index, service) in services.iter().enumerate() {
        for record in service.tasks().filter(|record| !record.task.node_id.is_empty()) {
            by_node.entry(&*record.task.node_id).or_default().push((index, *record));
        }
    }
    for tasks in by_node.values_mut() {
        tasks.sort_by_cached_key(|(_, record)| record.age);
    }
    by_node
}

impl<'a> Case<'a> {
    /// The tasks of a node with their services. The one that has changed last comes first.
    pub(super) fn tasks_on(
        &self,
        node: &str,
    ) -> impl Iterator<Item = (&ServiceHistory<'a>, &TaskRecord<'a>)> {
        self.by_node.get(node).into_iter().flatten().map(|(index, record)| (&self.services[*index], record))
    }

    /// The last task that has recently found the disk of a node full.
    pub(super) fn full_disk(&self, node: &str) -> Option<(&ServiceHistory<'a>, &TaskRecord<'a>)> {
        let mut recent = self.tasks_on(node).take_while(|(_, record)| record.age <= FULL_DISK_AGE_MAX);
        recent.find(|(_, record)| record.class() == Some(ErrorClass::DiskFull))
    }

    /// The hostnames of the nodes on which the present spec of a service works.
    pub(super) fn working_nodes(&self, service: &ServiceHistory<'a>) -> Vec<String> {
        let working = service
            .replicas
            .iter()
            .filter_map(|replica| replica.working())
            .filter(|record| record.is_current);
        Vec::from_iter(working.map(|record| self.hostname(&record.task.node_id)).collect::<SortedSet<_>>())
    }
}
