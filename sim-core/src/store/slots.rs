//! The tasks of services by slot, for the queries of the orchestrators.
use crate::kernel::{Shared, SortedMap};
use crate::model::{ServiceId, Slot, Task, TaskId};

/// The number of slots in a page.
const PAGE: u32 = 64;

/// The tasks of neighbouring slots, ordered by slot, then by id. Snapshots and copies of a store share it.
type Page = Shared<Vec<(Slot, TaskId)>>;

/// Pages by service and number. None is empty.
#[derive(Clone, Debug, Default)]
pub(super) struct SlotIndex(SortedMap<(ServiceId, u32), Page>);

impl SlotIndex {
    pub(super) fn insert(&mut self, task: &Task) {
        let Some(service) = task.service else { return };
        let page = self.0.entry((service, task.slot.0 / PAGE)).or_default();
        if let Err(place) = page.binary_search(&(task.slot, task.id)) {
            page.insert(place, (task.slot, task.id));
        }
    }

    pub(super) fn remove(&mut self, task: &Task) {
        let Some(key) = task.service.map(|service| (service, task.slot.0 / PAGE)) else { return };
        let Some(page) = self.0.get_mut(&key) else { return };
        if let Ok(place) = page.binary_search(&(task.slot, task.id)) {
            page.remove(place);
        }
        if page.is_empty() {
            self.0.remove(&key);
        }
    }

    /// The tasks of a service, ordered by slot, then by id.
    pub(super) fn of_service(&self, service: ServiceId) -> impl Iterator<Item = TaskId> {
        let pages = self.0.range((service, 0)..=(service, u32::MAX));
        pages.flat_map(|(_, page)| page.iter()).map(|(_, task)| *task)
    }

    /// The tasks of a slot, in id order.
    pub(super) fn of_slot(&self, service: ServiceId, slot: Slot) -> impl Iterator<Item = TaskId> {
        let page = self.0.get(&(service, slot.0 / PAGE)).map_or(&[][..], |page| page);
        let rest = &page[page.partition_point(|(other, _)| *other < slot)..];
        rest.iter().take_while(move |(other, _)| *other == slot).map(|(_, task)| *task)
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::kernel::SimTime;

    #[test]
    fn tasks_are_listed_in_order_across_pages_and_a_copy_keeps_its_own() {
        let task = |(id, service, slot)| Task {
            service: Some(ServiceId(service)),
            slot: Slot(slot),
            ..Task::new(TaskId(id), Arc::default(), SimTime::ZERO)
        };
        let tasks = [(0, 1, u32::MAX), (4, 1, 64), (2, 1, 63), (3, 2, 64), (1, 1, 64)].map(task);
        let mut index = SlotIndex::default();
        tasks.iter().for_each(|task| index.insert(task));
        let copy = index.clone();
        index.remove(&tasks[1]);
        assert!(index.of_service(ServiceId(1)).eq([2, 1, 0].map(TaskId)));
        assert!(copy.of_slot(ServiceId(1), Slot(64)).eq([1, 4].map(TaskId)));
        assert_eq!(copy.of_slot(ServiceId(1), Slot(65)).count(), 0);
    }
}
