//! The facts with which tasks have ended by themselves.
use sim_core::Recording;
use sim_core::kernel::SimDuration;
use sim_core::model::task::NonZeroExit;
use sim_core::model::{Fact, FactRecord, Fault, ServiceId, TaskId, TaskState};
use sim_core::record::restart_loops::RestartLoop;

/// The facts with which tasks of a service failed or were rejected.
pub(crate) fn task_failures(service: ServiceId, recording: &Recording) -> impl Iterator<Item = &FactRecord> {
    unrequested_ends(service, recording).filter(|record| is_failure(&record.fact))
}

pub(crate) fn is_failure(fact: &Fact) -> bool {
    matches!(fact, Fact::TaskState { to: TaskState::Failed | TaskState::Rejected, .. })
}

/// The facts with which tasks of a service have ended by themselves.
pub(crate) fn unrequested_ends(
    service: ServiceId,
    recording: &Recording,
) -> impl Iterator<Item = &FactRecord> {
    let tasks = recording.census.tasks().filter(move |(_, task)| task.service == Some(service));
    tasks
        .filter_map(|(_, task)| recording.fact(task.ended?))
        .filter(|record| kind_of_end(&record.fact).is_some())
}

/// The kind of loop of which a fact can be a part.
pub(crate) fn kind_of_end(fact: &Fact) -> Option<RestartLoop> {
    if let Fact::TaskState { to, .. } = fact { RestartLoop::of_end(*to) } else { None }
}

/// True if a task has ended by itself within some time before the end of the run, and nobody has repaired or changed anything since.
pub(crate) fn has_ended_recently(task: TaskId, recording: &Recording, within: SimDuration) -> bool {
    let Some(end) = recording.census.task(task).and_then(|task| recording.fact(task.ended?)) else {
        return false;
    };
    let may_resolve = |record: &FactRecord| {
        matches!(
            record.fact,
            Fact::ServiceUpdated { .. } | Fact::ServiceCreated { .. } | Fact::ServiceRemoved { .. }
        ) || record.fact.fault().is_some_and(Fault::is_repair)
    };
    kind_of_end(&end.fact).is_some()
        && recording.ended.since(end.time) <= within
        && !recording.facts.iter().rev().take_while(|record| end.id < record.id).any(may_resolve)
}

/// How a task has failed. Tasks with equal errors are counted together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum TaskError<'a> {
    Exit {
        code: i64,
        is_unhealthy: bool,
    },
    /// Any other error, as Docker has it.
    Other(&'a str),
}

impl<'a> TaskError<'a> {
    /// None for a fact that is not about the state of a task.
    pub(crate) fn of(fact: &'a Fact) -> Option<Self> {
        let Fact::TaskState { to, err, .. } = fact else { return None };
        Some(match NonZeroExit::of(err).filter(|_| *to == TaskState::Failed) {
            Some(exit) => TaskError::Exit { code: exit.code.into(), is_unhealthy: exit.unhealthy },
            None => TaskError::Other(err),
        })
    }
}

/// The fact with which a task was rejected, or failed before its container started.
pub(crate) fn failed_start(task: TaskId, recording: &Recording) -> Option<&FactRecord> {
    let entry = recording.census.task(task).filter(|entry| !entry.has_run)?;
    recording.fact(entry.ended?).filter(|end| is_failure(&end.fact))
}
