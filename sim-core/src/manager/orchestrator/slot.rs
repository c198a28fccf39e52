//! Slots: all tasks of one replica or, in a global service, of one node.
use crate::kernel::{Digest, SortIndirect, SortedMap, StateDigest};
use std::cmp::Reverse;
use std::sync::Arc;

use crate::model::{NodeId, ServiceId, Slot, Task, TaskState};
use crate::store::Store;

/// The tasks of a slot in id order: usually a live one and its predecessors.
pub(crate) type SlotTasks = Vec<Arc<Task>>;

/// The ids of the tasks of a slot, as part of a state hash.
pub(super) struct TaskIds<'a>(pub(super) &'a [Arc<Task>]);

impl StateDigest for TaskIds<'_> {
    fn digest(&self, digest: &mut Digest) {
        digest.sequence(self.0.iter().map(|task| task.id));
    }
}

/// The tasks of a service by slot number, or by node.
pub(crate) fn tasks_by<K: Ord>(
    store: &Store,
    service: ServiceId,
    key: impl Fn(&Task) -> K,
) -> SortedMap<K, SlotTasks> {
    let mut slots: SortedMap<K, SlotTasks> = SortedMap::new();
    for task in store.tasks_of_service(service) {
        slots.entry(key(task)).or_default().push(Arc::clone(task));
    }
    slots
}

/// The newest task of a slot. Among tasks with the same time, or without one, it is the last created.
pub(crate) fn newest(slot: &[Arc<Task>]) -> Option<&Arc<Task>> {
    slot.iter().max_by_key(|task| (task.timestamp(), task.id))
}

/// Slots in the order in which a scale-down keeps them (spec orchestration 7.3): first those with the fewest
/// other slots before them on their node, then running ones, then those with low numbers.
pub(crate) fn sorted_by_worth(slots: SortedMap<Slot, SlotTasks>) -> Vec<SlotTasks> {
    let mut slots: Vec<SlotTasks> = slots.into_values().collect();
    slots.sort_indirect_by_key(|tasks| Reverse(has_running_task(tasks)));
    let mut seen_on_node: SortedMap<NodeId, u32> = SortedMap::new();
    let mut placed: Vec<(u32, SlotTasks)> =
        slots.into_iter().map(|tasks| (place_on_node(&tasks, &mut seen_on_node), tasks)).collect();
    placed.sort_indirect_by_key(|(place, _)| *place);
    placed.into_iter().map(|(_, tasks)| tasks).collect()
}

/// 1 for the first slot on a node, 2 for the second. Slots without a node or with several tasks come last.
fn place_on_node(tasks: &[Arc<Task>], seen_on_node: &mut SortedMap<NodeId, u32>) -> u32 {
    let [task] = tasks else { return u32::MAX };
    let Some(node) = task.node else { return u32::MAX };
    let place = seen_on_node.entry(node).or_default();
    *place += 1;
    *place
}

fn has_running_task(tasks: &[Arc<Task>]) -> bool {
    tasks.iter().any(|task| task.status.state == TaskState::Running)
}
