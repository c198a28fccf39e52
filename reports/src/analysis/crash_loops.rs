//! Finds tasks that end in the same way again and again, so that the story can tell it once.

use sim_core::Recording;
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::{Fact, TaskId};
use sim_core::record::restart_loops::{own_end, uniform_loops};

/// The loops of a run. In each, a task and its successors ended in the same way.
#[derive(Debug, Default)]
pub(crate) struct CrashLoops {
    /// Each successor with the first task of its loop.
    first: SortedMap<TaskId, TaskId>,
    /// The first tasks.
    heads: SortedSet<TaskId>,
}

impl CrashLoops {
    pub(crate) fn of(recording: &Recording) -> Self {
        let mut loops = CrashLoops::default();
        for tasks in uniform_loops(&recording.facts, &recording.census) {
            loops.heads.insert(tasks[0]);
            loops.first.extend(tasks[1..].iter().map(|task| (*task, tasks[0])));
        }
        loops
    }

    /// The first task of the loop, for any other task of it.
    pub(crate) fn first(&self, task: TaskId) -> Option<TaskId> {
        self.first.get(&task).copied()
    }

    pub(crate) fn is_first(&self, task: TaskId) -> bool {
        self.heads.contains(&task)
    }
}

/// True if a task has ended by itself.
pub(crate) fn is_end(fact: &Fact) -> bool {
    own_end(fact).is_some()
}
