//! Which facts the story leaves out, which ones it joins however far apart they are, and what it tells that no fact records.
use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap, SortedSet};
use sim_core::model::{
    Fact, FactId, FactRecord, Failure, FailureDetail, NeedFact, NeedReaction, ObjectId, Subject, TaskId,
    TaskState, TrafficId,
};

use crate::analysis::crash_loops::CrashLoops;

/// How long a task can be NEW before the story mentions it: usually it takes some milliseconds.
pub(crate) const ALLOCATION_LONG: SimDuration = SimDuration::from_secs(5);

/// True for facts that no story mentions. `exits` has the times at which programs gave up for a missing need.
pub(crate) fn is_omitted(record: &FactRecord, exits: &SortedMap<TaskId, SimTime>) -> bool {
    if let Fact::TaskState { task, to: TaskState::Running, .. } = record.fact {
        // The managers may only hear of the start after the program has given up.
        return exits.get(&task).is_some_and(|exit| *exit <= record.time);
    }
    // There can be one for each backend on each host.
    matches!(record.fact, Fact::Backends { .. })
}

/// A copy of a fact about requests that failed at a task of a restart loop or for want of one, or into which the
/// recording has merged repetitions. Such facts share one line, however far apart they are, so those of a loop lose
/// their address.
pub(crate) fn lost_in_loop(
    record: &FactRecord,
    loops: &CrashLoops,
    recording: &Recording,
) -> Option<FactRecord> {
    let Fact::RequestsFailed(lost) = &record.fact else { return None };
    let in_loop = |task: &TaskId| loops.first(*task).is_some();
    let is_caused_by_loop = || {
        recording.fact(record.cause).is_some_and(|cause| {
            matches!(&cause.fact, Fact::Backends { tasks, .. } if !tasks.is_empty() && tasks.iter().all(in_loop))
                || matches!(cause.fact.subject(), Subject::Task(task) if in_loop(&task))
        })
    };
    let is_repeated = lost.task.as_ref().map_or_else(is_caused_by_loop, in_loop);
    if !is_repeated && recording.repetitions().merged_into(record.id).is_none() {
        return None;
    }
    let mut lost = lost.clone();
    lost.address = lost.address.filter(|address| !is_repeated || address.is_unspecified());
    Some(FactRecord { fact: Fact::RequestsFailed(lost), ..record.clone() })
}

/// What facts about lost requests have in common if a recording merges them.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct LossKind {
    cause: FactId,
    source: TrafficId,
    failure: Failure,
}

pub(crate) fn loss(record: &FactRecord) -> Option<LossKind> {
    let Fact::RequestsFailed(lost) = &record.fact else { return None };
    Some(LossKind { cause: record.cause, source: lost.traffic, failure: lost.failure })
}

/// The losses of which the recording has merged facts. The distance between these is no longer known, so they share one line.
pub(crate) fn merged_losses(recording: &Recording) -> SortedSet<LossKind> {
    let repetitions = recording.repetitions();
    let facts = if repetitions.is_empty() { &[] } else { &recording.facts[..] };
    facts.iter().filter(|record| repetitions.merged_into(record.id).is_some()).filter_map(loss).collect()
}

/// The creation facts of tasks that stay NEW for long.
pub(crate) fn unallocated(recording: &Recording) -> Vec<&FactRecord> {
    // The creation of each task that is still NEW, by the index of the task.
    let mut still_new = Vec::<Option<&FactRecord>>::new();
    let mut overdue = Vec::new();
    let is_long = |created: &&FactRecord, until: SimTime| until > created.time + ALLOCATION_LONG;
    for record in recording.facts.iter().filter(|record| !record.fact.is_detail()) {
        let Subject::Task(task) = record.fact.subject() else { continue };
        let index = task.index();
        if matches!(record.fact, Fact::TaskCreated { .. }) {
            still_new.resize(still_new.len().max(index + 1), None);
            still_new[index] = Some(record);
        } else if let Some(Some(created)) = still_new.get(index)
            && !matches!(record.fact, Fact::TaskDesired { to: TaskState::Running, .. })
        {
            overdue.extend(Some(*created).filter(|created| is_long(created, record.time)));
            still_new[index] = None;
        }
    }
    overdue.extend(still_new.into_iter().flatten().filter(|created| is_long(created, recording.ended)));
    overdue.sort_indirect_by_key(|created| created.id);
    overdue
}

/// When the program of each task has given up for lack of what it needs.
pub(crate) fn exits_for_missing_need(recording: &Recording) -> SortedMap<TaskId, SimTime> {
    let exit = |record: &FactRecord| {
        let Fact::Need(NeedFact::Missing(need)) = &record.fact else { return None };
        (need.reaction == NeedReaction::Exits).then_some((need.task, record.time))
    };
    recording.details().filter_map(exit).collect()
}

/// The first and the last time that a fact is about. Lost requests count when they were sent, as in the tallies, and not
/// when their clients gave up.
pub(crate) fn span(record: &FactRecord) -> (SimTime, SimTime) {
    if let Fact::RequestsFailed(lost) = &record.fact {
        (lost.first_sent, lost.last_sent)
    } else {
        (record.time, record.time)
    }
}

/// For requests that fail by chance, the pause between two failures that does not mean that their cause is over. Otherwise zero.
pub(crate) fn usual_gap(fact: &Fact) -> SimDuration {
    let Fact::RequestsFailed(failed) = fact else { return SimDuration::ZERO };
    let is_random =
        failed.failure == Failure::SlowWay || failed.detail() == Some(FailureDetail::ErrorResponse);
    if is_random { SimDuration::from_secs(30) } else { SimDuration::ZERO }
}
