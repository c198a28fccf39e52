//! Finds tasks that end in the same way again and again, so that the story can tell it once.
use std::collections::{BTreeMap, BTreeSet};

use sim_core::Recording;
use sim_core::model::{Fact, FactId, FactRecord, TaskId, TaskState};

use super::replacements::Replacements;
use crate::causes::is_fault_cause;
use crate::locale::Locale;
use crate::words::{FactKind, describe};

/// How often a replica must end in the same way.
const REPEATS_MIN: usize = 3;

/// The loops of a run. In each, a task and its successors ended in the same way.
#[derive(Debug, Default)]
pub(super) struct CrashLoops {
    /// Each successor with the first task of its loop.
    first: BTreeMap<TaskId, TaskId>,
    /// The first tasks.
    heads: BTreeSet<TaskId>,
}

impl CrashLoops {
    pub(super) fn of(recording: &Recording, replacements: &Replacements) -> Self {
        if replacements.is_empty() {
            return CrashLoops::default();
        }
        let mut loops = BTreeMap::<TaskId, Vec<TaskId>>::new();
        let mut first = BTreeMap::<TaskId, TaskId>::new();
        for record in &recording.facts {
            let Fact::TaskCreated { task, .. } = record.fact else { continue };
            let Some(before) = replacements.predecessor(task) else { continue };
            let (own, last) = (end(task, recording), end(before, recording));
            if own.is_some() && own == last && follows_an_end(record, before, recording) {
                let head = first.get(&before).copied().unwrap_or(before);
                first.insert(task, head);
                loops.entry(head).or_default().push(task);
            }
        }
        loops.retain(|_, successors| successors.len() + 1 >= REPEATS_MIN);
        first.retain(|_, head| loops.contains_key(head));
        CrashLoops { first, heads: loops.into_keys().collect() }
    }

    /// The first task of the loop, for any other task of it.
    pub(super) fn first(&self, task: TaskId) -> Option<TaskId> {
        self.first.get(&task).copied()
    }

    pub(super) fn is_first(&self, task: TaskId) -> bool {
        self.heads.contains(&task)
    }
}

/// How a task ended by itself.
fn end(task: TaskId, recording: &Recording) -> Option<(FactKind, String)> {
    let record = recording.fact(recording.census.task(task)?.ended?)?;
    let wording = describe(record, &recording.census, Locale::ENGLISH);
    wording.kind.end_of_task().map(|_| (wording.kind, wording.detail))
}

/// True if a task was created because another one had ended, and not by an update or after a fault. If `before`, its
/// predecessor, ended while its own start was still delayed, the chain of causes leads to what began that delay.
fn follows_an_end(created: &FactRecord, before: TaskId, recording: &Recording) -> bool {
    let decides = |fact: &Fact| {
        is_end(fact)
            || is_fault_cause(fact)
            || matches!(
                fact,
                Fact::Command { .. }
                    | Fact::Leadership { .. }
                    | Fact::NodeStatus { .. }
                    | Fact::ServiceUpdateStatus { .. }
            )
    };
    let ended = recording.census.task(before).and_then(|task| task.ended);
    let is_older = |cause: &FactRecord| {
        matches!(cause.fact, Fact::NodeStatus { .. })
            && ended.is_some_and(|ended| cause.id < ended && ended < created.id)
    };
    recording
        .causes(created.id)
        .find(|cause| decides(&cause.fact))
        .is_some_and(|cause| is_end(&cause.fact) || is_older(cause))
}

/// True if a task has ended by itself.
pub(super) fn is_end(fact: &Fact) -> bool {
    matches!(fact, Fact::TaskState { to: TaskState::Complete | TaskState::Failed | TaskState::Rejected, .. })
}

/// The end of the task that a new one replaces, if it was not the end that the chain of causes names: a task can end
/// while its own start is still delayed. A task that ends only after the creation of the new one is not the reason for it.
pub(super) fn latest_end(
    (task, created): (TaskId, FactId),
    named: FactId,
    recording: &Recording,
    replacements: &Replacements,
) -> Option<FactId> {
    let before = replacements.predecessor(task)?;
    let ended = recording.census.task(before)?.ended?;
    let is_between =
        named < ended && ended < created && recording.fact(ended).is_some_and(|record| is_end(&record.fact));
    (is_between && recording.fact(named).is_some_and(|record| is_end(&record.fact))).then_some(ended)
}
