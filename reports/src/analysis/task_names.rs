//! Tells apart the tasks that have the same name: those of a slot, and those of a service that was created again.
use sim_core::Recording;
use sim_core::kernel::SortedMap;
use sim_core::metrics::ObjectIndex;
use sim_core::model::{Fact, ServiceId, TaskId};
use sim_core::record::restart_loops::{Replica, replica};

/// For each service, the first one that had its name. A service that is created again has the same task names.
pub(crate) fn first_of_name(objects: &ObjectIndex) -> SortedMap<ServiceId, ServiceId> {
    let mut first = SortedMap::new();
    objects.services().map(|(id, service)| (id, *first.entry(&service.name).or_insert(id))).collect()
}

/// The tasks that a cluster has from the start. No fact creates them, and they have the lowest ids.
pub(crate) fn initial_tasks(recording: &Recording) -> impl Iterator<Item = TaskId> {
    let created = recording
        .facts
        .iter()
        .find_map(|record| if let Fact::TaskCreated { task, .. } = record.fact { Some(task) } else { None });
    let tasks = recording.census.tasks().map(|(task, _)| task);
    tasks.take_while(move |task| created.is_none_or(|created| *task < created))
}

/// All tasks with the name of this one, oldest first.
pub(crate) fn namesakes(task: TaskId, objects: &ObjectIndex) -> Vec<TaskId> {
    let name = objects.task_name(task);
    let slot = objects.task(task).map(|entry| entry.slot);
    let same =
        objects.tasks().filter(|(id, entry)| Some(entry.slot) == slot && objects.task_name(*id) == name);
    same.map(|(id, _)| id).collect()
}

/// The numbers of all tasks that share their name with another one.
pub(crate) fn numbers(objects: &ObjectIndex) -> SortedMap<TaskId, usize> {
    let first = first_of_name(objects);
    let mut tasks_by_name = SortedMap::<Replica, Vec<TaskId>>::new();
    for (task, _) in objects.tasks() {
        if let Some((service, slot, node)) = replica(task, objects) {
            tasks_by_name.entry((first[&service], slot, node)).or_default().push(task);
        }
    }
    let shared = tasks_by_name.into_values().filter(|tasks| tasks.len() > 1);
    shared.flat_map(|tasks| tasks.into_iter().zip(1..)).collect()
}

/// Tells apart the tasks of one slot, which have the same name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Age {
    /// The name is unambiguous, or not that of a task.
    Current,
    /// It has a successor.
    Old,
    /// Its successor has one too. It is called by its number.
    Older,
    New,
}
