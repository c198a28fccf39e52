//! Why a new service does not serve yet, if only the command that has created it is blamed.
use std::cell::OnceCell;
use std::ops::Range;

use sim_core::Recording;
use sim_core::internal::Events;
use sim_core::kernel::{SimDuration, SimTime, SortedMap};
use sim_core::model::{TaskId, TaskState};

use super::Blame;
use super::life::TaskLife;
use super::tasks::Tasks;

/// Periods of requests are rounded to seconds, and nodes take a moment to learn of a task.
const TOLERANCE: SimDuration = SimDuration::from_secs(2);

/// What keeps the first tasks of a service from serving.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum StartObstacle {
    NoNode,
    /// They have nodes, and pull their image, or are not yet healthy or listening.
    StillStarting,
}

/// The tasks of each service by its name, oldest first. They are read on first use.
pub(crate) struct Starts<'a> {
    recording: &'a Recording,
    by_service: OnceCell<SortedMap<String, Vec<(TaskId, TaskLife<'a>)>>>,
}

impl<'a> Starts<'a> {
    pub(crate) fn of(recording: &'a Recording) -> Self {
        Starts { recording, by_service: OnceCell::new() }
    }

    /// The obstacle that all tasks of a service have throughout a period. None unless `blame` has created them all.
    pub(crate) fn obstacle(
        &self,
        service: &str,
        blame: Blame,
        period: &Range<SimTime>,
    ) -> Option<StartObstacle> {
        let lives = self.by_service.get_or_init(|| self.read()).get(service)?;
        let mut obstacles =
            lives.iter().filter(|(_, life)| life.created.0 < period.end).map(|(task, life)| {
                let changes = [life.serves_from, life.retired.map(|(time, _)| time)];
                if life.created.1 != blame
                    || changes.into_iter().flatten().any(|time| time + TOLERANCE < period.end)
                {
                    None
                } else if self.recording.census.task(*task)?.state == TaskState::Pending {
                    (life.created.0 + TOLERANCE < period.end).then_some(StartObstacle::NoNode)
                } else {
                    let has_node = life.host.is_some() && life.assigned < period.start + TOLERANCE;
                    let has_served = life.serves_from.is_some_and(|time| time < period.start);
                    (has_node && !has_served).then_some(StartObstacle::StillStarting)
                }
            });
        let first = obstacles.next()?;
        first.filter(|_| obstacles.all(|other| other == first))
    }

    fn read(&self) -> SortedMap<String, Vec<(TaskId, TaskLife<'a>)>> {
        let mut by_service = SortedMap::<_, Vec<_>>::new();
        let Some(setup) = self.recording.setup() else { return by_service };
        for (task, life) in Tasks::of(self.recording, setup).lives {
            by_service
                .entry(self.recording.census.service_name(life.service))
                .or_default()
                .push((task, life));
        }
        by_service
    }
}
