//! Remembers when containers were created, started and ended, for clients that ask for it.
use crate::kernel::SimTime;
use crate::model::{ContainerEvent, Fact, IdMap, TaskId};

/// The times of a container. One that existed before the run counts as created and started at time zero.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct ContainerTimes {
    /// When it was created.
    pub created_at: SimTime,
    /// When its process started last.
    pub started_at: Option<SimTime>,
    /// When its process ended, if it did.
    pub ended_at: Option<SimTime>,
    /// True if the kernel has killed one of its processes for lack of memory since it started last.
    pub oom_killed: bool,
}

impl ContainerTimes {
    /// The times of a container that has run since before the run.
    pub(crate) fn at_start() -> Self {
        ContainerTimes { started_at: Some(SimTime::ZERO), ..ContainerTimes::default() }
    }
}

/// The times of all containers of a run, by task.
#[derive(Clone, Debug, Default)]
pub(super) struct ContainerIndex(IdMap<TaskId, ContainerTimes>);

impl ContainerIndex {
    /// Learns from a fact, if it is about a container.
    pub(super) fn learn(&mut self, fact: &Fact, now: SimTime) {
        if let Fact::OutOfMemory(kill) = fact {
            self.0.get_or_insert_with(kill.task, ContainerTimes::at_start).oom_killed = true;
        }
        let Fact::Container { task, event, .. } = fact else { return };
        match event {
            ContainerEvent::Created => {
                let times = ContainerTimes { created_at: now, ..ContainerTimes::default() };
                self.0.insert(*task, times);
            }
            ContainerEvent::Started => {
                let times = self.0.get_or_insert_with(*task, ContainerTimes::at_start);
                (times.started_at, times.ended_at, times.oom_killed) = (Some(now), None, false);
            }
            ContainerEvent::Exited { .. } | ContainerEvent::Lost => {
                self.0.get_or_insert_with(*task, ContainerTimes::at_start).ended_at = Some(now);
            }
            ContainerEvent::Pulling
            | ContainerEvent::Pulled
            | ContainerEvent::Healthy
            | ContainerEvent::Unhealthy
            | ContainerEvent::StopSignal
            | ContainerEvent::Killed
            | ContainerEvent::Unmanaged => {}
        }
    }

    /// The times of a task's container, if anything has happened to it.
    pub(super) fn times(&self, task: TaskId) -> Option<ContainerTimes> {
        self.0.get(task).copied()
    }
}

impl ContainerTimes {
    /// The times of a container that belongs to no service.
    pub(crate) fn of(container: &crate::model::standalone::Standalone) -> Self {
        let ended_at = container.exited.filter(|_| !container.runs()).map(|(time, _)| time);
        ContainerTimes {
            created_at: container.created_at,
            started_at: container.started_at,
            ended_at,
            oom_killed: false,
        }
    }
}
