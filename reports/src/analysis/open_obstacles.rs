//! The obstacles that the record has for a service at the end of the run.
use sim_core::Recording;
use sim_core::kernel::{SimDuration, SortIndirect};
use sim_core::metrics::obstacles::{Gap, GapEnd, TaskFailure, UpdateOutcome};
use sim_core::model::obstacle::Obstacle;
use sim_core::model::{ServiceId, TaskId};

/// What replicas of a service, or its update, wait for at the end of the run.
#[derive(Clone, Copy)]
pub(crate) struct OpenObstacle {
    pub(crate) service: ServiceId,
    pub(crate) obstacle: Obstacle,
    /// How long the wait has lasted. Zero for a failure.
    pub(crate) time: SimDuration,
    /// One of the tasks that wait or have failed.
    pub(crate) task: Option<TaskId>,
    /// The latest failure, if the obstacle is that tasks fail.
    pub(crate) failure: Option<TaskFailure>,
}

/// All tasks that a service has had.
pub(crate) fn tasks_of(service: ServiceId, recording: &Recording) -> Vec<TaskId> {
    recording.census.tasks().filter(|(_, task)| task.service == Some(service)).map(|(task, _)| task).collect()
}

impl OpenObstacle {
    /// One for each kind, with routine steps last. With `asked`, only those of the replica of that task.
    pub(crate) fn all(service: ServiceId, asked: Option<TaskId>, recording: &Recording) -> Vec<Self> {
        let (record, objects) = (recording.obstacles(), &recording.census);
        let mut found = Vec::new();
        for gap in record.gaps(service).filter(|gap| gap.end == GapEnd::Open) {
            found.extend(Self::of_gap(service, gap));
        }
        // A crash loop also goes on at a moment at which its task serves.
        for recovery in recording.recoveries() {
            if recovery.id == service && recovery.remaining.is_some() {
                found.extend(recovery.failure.map(|failure| Self::of_failure(service, failure)));
            }
        }
        found.extend(Self::of_update(service, recording));
        if let Some(name) = asked.map(|task| objects.task_name(task)) {
            found.retain(|open| open.task.is_some_and(|task| objects.task_name(task) == name));
        }
        let mut distinct: Vec<Self> = Vec::new();
        for open in found {
            if distinct.iter().all(|known| known.obstacle.kind() != open.obstacle.kind()) {
                distinct.push(open);
            }
        }
        distinct.sort_indirect_by_key(|open| open.obstacle.kind().is_routine());
        distinct
    }

    /// What a replica waits for, and the failure that has led to that.
    fn of_gap(service: ServiceId, gap: &Gap) -> impl Iterator<Item = Self> {
        let last = gap.last_obstacle();
        let is_failure = gap.failure.is_some_and(|failure| failure.obstacle.kind() == last.kind);
        let wait = OpenObstacle {
            service,
            obstacle: last.obstacle,
            time: last.time,
            task: last.task,
            failure: None,
        };
        (!is_failure)
            .then_some(wait)
            .into_iter()
            .chain(gap.failure.map(|failure| Self::of_failure(service, failure)))
    }

    fn of_failure(service: ServiceId, failure: TaskFailure) -> Self {
        OpenObstacle {
            service,
            obstacle: failure.obstacle,
            time: SimDuration::ZERO,
            task: Some(failure.task),
            failure: Some(failure),
        }
    }

    fn of_update(service: ServiceId, recording: &Recording) -> Option<Self> {
        let update = recording.obstacles().updates(service).last()?;
        let last = update.intervals.last().filter(|_| update.outcome == UpdateOutcome::InProgress)?;
        Some(OpenObstacle {
            service,
            obstacle: last.obstacle,
            time: last.time,
            task: last.task,
            failure: None,
        })
    }
}
