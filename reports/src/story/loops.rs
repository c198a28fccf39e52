//! Finds tasks that end in the same way again and again, so that the story can tell it once.

use sim_core::Recording;
use sim_core::internal::{own_end, uniform_loops};
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::{Fact, FactId, TaskId};

use super::replacements::Replacements;

/// The loops of a run. In each, a task and its successors ended in the same way.
#[derive(Debug, Default)]
pub(super) struct CrashLoops {
    /// Each successor with the first task of its loop.
    first: SortedMap<TaskId, TaskId>,
    /// The first tasks.
    heads: SortedSet<TaskId>,
}

impl CrashLoops {
    pub(super) fn of(recording: &Recording) -> Self {
        let mut loops = CrashLoops::default();
        for tasks in uniform_loops(&recording.facts, &recording.census) {
            loops.heads.insert(tasks[0]);
            loops.first.extend(tasks[1..].iter().map(|task| (*task, tasks[0])));
        }
        loops
    }

    /// The first task of the loop, for any other task of it.
    pub(super) fn first(&self, task: TaskId) -> Option<TaskId> {
        self.first.get(&task).copied()
    }

    pub(super) fn is_first(&self, task: TaskId) -> bool {
        self.heads.contains(&task)
    }
}

/// True if a task has ended by itself.
pub(super) fn is_end(fact: &Fact) -> bool {
    own_end(fact).is_some()
}

/// The end of the predecessor of a new `task`, if that explains its creation better than `named`, which the chain of
/// causes gives. The chain can skip a task that ended while its own start was still delayed. An end after the
/// creation does not count.
pub(super) fn latest_end(
    (task, created): (TaskId, FactId),
    named: FactId,
    recording: &Recording,
    replacements: &Replacements,
) -> Option<FactId> {
    let predecessor = replacements.predecessor(task)?;
    let ended = recording.census.task(predecessor)?.ended?;
    let is_between =
        named < ended && ended < created && recording.fact(ended).is_some_and(|record| is_end(&record.fact));
    let has_run = recording.census.task(predecessor)?.has_run;
    (is_between && (!has_run || recording.fact(named).is_some_and(|record| is_end(&record.fact))))
        .then_some(ended)
}
