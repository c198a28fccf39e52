//! The obstacles that the states and errors of real tasks show, in the terms of the engine's record.
//!
//! Docker does not say why a program has exited. So a missing service and unusable data both show as an exit, and SIGKILL is
//! taken for a lack of memory.
use std::time::Duration;

use sim_core::RestartRefusal;
use sim_core::kernel::SimDuration;
use sim_core::model::TaskState;
use sim_core::model::obstacle::ObstacleKind;

use crate::errors::ErrorClass;
use crate::history::{Condition, ReplicaHistory, TaskRecord};

impl ErrorClass {
    /// The obstacle of a task with this error. None if tasks do not have it, or if it does not say why a task has ended.
    #[must_use]
    pub fn obstacle(self) -> Option<ObstacleKind> {
        let obstacles = [
            (Self::Resources..=Self::NoNode, ObstacleKind::NoSuitableNode),
            (Self::DiskFull..=Self::DiskFull, ObstacleKind::Rejected),
            (Self::NoAddress..=Self::NoAddress, ObstacleKind::NoAddress),
            (Self::RateLimit..=Self::NoImage, ObstacleKind::PullFails),
            (Self::BindSource..=Self::NotStarted, ObstacleKind::Rejected),
            (Self::Unhealthy..=Self::Unhealthy, ObstacleKind::Unhealthy),
            (Self::Killed..=Self::Killed, ObstacleKind::OutOfMemory),
            (Self::Exit..=Self::Exit, ObstacleKind::Exits),
        ];
        obstacles.into_iter().find(|(classes, _)| classes.contains(&self)).map(|(_, obstacle)| obstacle)
    }
}

impl ReplicaHistory<'_> {
    /// What the replica waits for. None if it runs, or if its tasks do not show that.
    #[must_use]
    pub fn obstacle(&self) -> Option<ObstacleKind> {
        let task = self.witness();
        match self.condition {
            Condition::Running => None,
            Condition::Stranded => Some(ObstacleKind::StrandedJob),
            Condition::Ended => Some(ObstacleKind::RestartsGivenUp),
            Condition::Unschedulable => Some(ObstacleKind::NoSuitableNode),
            Condition::Starting if task.desired == TaskState::Ready => Some(ObstacleKind::RestartDelay),
            Condition::Starting | Condition::Stuck | Condition::Looping => task.obstacle(),
        }
    }
}

impl TaskRecord<'_> {
    /// How the task has failed, or what it waits for if it stays in its state.
    #[must_use]
    pub fn obstacle(&self) -> Option<ObstacleKind> {
        let has_check = self.task.spec.container_spec.healthcheck.iter().any(|check| check.test.len() > 1);
        // A program that ends cleanly on the stop signal leaves no trace of its failed check.
        if self.state == TaskState::Complete && has_check && self.may_have_failed_check() {
            Some(ObstacleKind::Unhealthy)
        } else if self.state == TaskState::Starting && self.has_disabled_check() {
            Some(ObstacleKind::Start)
        } else {
            self.class().and_then(ErrorClass::obstacle).or(obstacle_of_state(self.state))
        }
    }

    /// True if its spec turns off the health check of the image.
    #[must_use]
    pub fn has_disabled_check(&self) -> bool {
        let check = self.task.spec.container_spec.healthcheck.as_ref();
        check.and_then(|check| check.test.first()).is_some_and(|kind| kind == "NONE")
    }

    /// False if the task has no health check, or has ended before enough checks could have failed.
    #[must_use]
    pub fn may_have_failed_check(&self) -> bool {
        let Some(check) = &self.task.spec.container_spec.healthcheck else { return true };
        let pauses = u64::try_from(check.retries).unwrap_or(0).saturating_sub(1);
        let time_min = Duration::from_nanos(check.interval.0.unsigned_abs().saturating_mul(pauses));
        !self.has_disabled_check() && self.took >= time_min
    }

    /// The rule of its restart policy that explains why an ended task is not replaced. None if there is no such rule.
    #[must_use]
    pub fn restart_refusal(&self) -> Option<RestartRefusal> {
        let policy = self.task.spec.restart_policy.as_ref()?;
        match &*policy.condition {
            "none" => Some(RestartRefusal::Never),
            "on-failure" if self.state == TaskState::Complete => Some(RestartRefusal::OnlyFailures),
            _ => {
                let allowed = policy.max_attempts.filter(|count| *count > 0)?;
                let window = policy.window.map(|window| window.0.unsigned_abs()).filter(|nanos| *nanos > 0);
                Some(RestartRefusal::AttemptsUsed {
                    used: allowed,
                    allowed,
                    window: window.map(SimDuration::from_nanos),
                })
            }
        }
    }
}

/// The most likely obstacle of a task that stays in a state, or has ended in it, without a known error.
#[must_use]
pub fn obstacle_of_state(state: TaskState) -> Option<ObstacleKind> {
    match state {
        TaskState::New => Some(ObstacleKind::NoAddress),
        TaskState::Pending => Some(ObstacleKind::NoSuitableNode),
        TaskState::Assigned | TaskState::Accepted | TaskState::Ready => Some(ObstacleKind::Start),
        TaskState::Preparing => Some(ObstacleKind::Pull),
        TaskState::Starting => Some(ObstacleKind::HealthCheck),
        TaskState::Complete => Some(ObstacleKind::Exits),
        TaskState::Rejected => Some(ObstacleKind::Rejected),
        TaskState::Running
        | TaskState::Shutdown
        | TaskState::Failed
        | TaskState::Remove
        | TaskState::Orphaned => None,
    }
}
