//! The tasks that a node's agent knows, and the changes to send to it (spec control-plane 6.8). An agent gets the secrets
//! and configs of a task together with the task, and keeps them until its last task that uses them has ended.
use std::sync::Arc;

use crate::kernel::{SortedMap, SortedSet, StateDigest};
use crate::model::{FactId, FileId, FileKind, Task, TaskId, TaskState};
use crate::protocol::{Assignment, Assignments, FileAssignment};
use crate::store::Store;

/// A node's tasks, and their changes since the last message.
#[derive(Clone, Debug, Default, StateDigest)]
pub(super) struct AssignmentSet {
    #[digest(items = tasks.iter().map(|(id, task)| (id, task.meta.version)))]
    tasks: SortedMap<TaskId, Arc<Task>>,
    #[digest(items = changes.iter().map(|(id, change)| (id, matches!(change, Assignment::Update { .. }))))]
    changes: SortedMap<TaskId, Assignment>,
    /// The tasks that use each secret and config.
    #[digest(items)]
    users: SortedMap<FileId, SortedSet<TaskId>>,
    #[digest(items)]
    file_changes: SortedMap<FileId, FileAssignment>,
}

impl AssignmentSet {
    /// Handles a new version of a task. True if it must be sent to the agent.
    pub(super) fn update(&mut self, task: &Arc<Task>, cause: FactId, store: &Store) -> bool {
        if task.status.state < TaskState::Assigned {
            return false;
        }
        if let Some(known) = self.tasks.get_mut(&task.id) {
            // The stream may have read this version from the store before the change event arrived.
            if Arc::ptr_eq(known, task) || known.meta.version > task.meta.version {
                return false;
            }
            // The agent itself has reported every state after ASSIGNED.
            if task.status.state > TaskState::Assigned && known.asks_the_same_as(task) {
                *known = Arc::clone(task);
                return task.status.state > TaskState::Running && self.release_files(task);
            }
        } else if task.status.state <= TaskState::Running {
            self.use_files(task, store);
        }
        self.tasks.insert(task.id, Arc::clone(task));
        self.changes.insert(task.id, Assignment::Update { task: Arc::clone(task), cause });
        true
    }

    /// Handles the deletion of a task. True if it must be sent to the agent.
    pub(super) fn remove(&mut self, task: TaskId, cause: FactId) -> bool {
        let Some(known) = self.tasks.remove(&task) else { return false };
        self.changes.insert(task, Assignment::Remove { task, cause });
        self.release_files(&known);
        true
    }

    /// The agent needs the files of a new task. Those that do not exist are left out.
    fn use_files(&mut self, task: &Task, store: &Store) {
        for file in files_of(task) {
            let users = self.users.entry(file).or_default();
            if users.is_empty() && store.file(file).is_some() {
                self.file_changes.insert(file, FileAssignment::Keep(file));
            }
            users.insert(task.id);
        }
    }

    /// The agent forgets files whose last task has ended. True if there are any.
    fn release_files(&mut self, task: &Task) -> bool {
        let mut is_changed = false;
        for file in files_of(task) {
            let Some(users) = self.users.get_mut(&file) else { continue };
            if users.remove(&task.id) && users.is_empty() {
                self.users.remove(&file);
                self.file_changes.insert(file, FileAssignment::Remove(file));
                is_changed = true;
            }
        }
        is_changed
    }

    /// The next message, with all changes since the last one.
    pub(super) fn take_message(&mut self, complete: bool) -> Assignments {
        Assignments {
            complete,
            changes: self.changes.drain().map(|(_, change)| change).collect(),
            files: std::mem::take(&mut self.file_changes).into_values().collect(),
        }
    }
}

fn files_of(task: &Task) -> impl Iterator<Item = FileId> {
    let container = &task.spec.container;
    let references = FileKind::ALL.into_iter().flat_map(|kind| container.files(kind));
    references.filter_map(|reference| reference.file)
}
