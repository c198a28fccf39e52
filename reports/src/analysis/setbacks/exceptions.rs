//! The named exceptions of `docs/swarm/guarantees.md` that explain a setback, as far as the record of obstacles proves them.
use sim_core::Recording;
use sim_core::invariants::Exception;
use sim_core::metrics::obstacles::{UpdateOutcome, UpdateReaction, UpdateRecord};
use sim_core::model::obstacle::Obstacle;
use sim_core::model::{ContainerEvent, Fact, ServiceId, ServiceMode, TaskState};

use super::{LONG_WAIT, Setback, SetbackKind, stuck_at};

impl Setback {
    /// The known behaviour of Swarm because of which the setback has lasted.
    #[must_use]
    pub fn exception(&self, recording: &Recording) -> Option<Exception> {
        let service = self.service?;
        if let SetbackKind::Update(update) = &self.kind {
            return self.exception_of_update(service, update, recording);
        }
        let main = self.obstacle?;
        if let Obstacle::NoSuitableNode(refusal) = main.obstacle {
            // During an update, a task with the new spec soon takes the place of the stranded one.
            return (refusal.is_final && (self.is_lasting || main.time >= LONG_WAIT))
                .then_some(Exception::StrandedTask);
        }
        let is_replicated = matches!(recording.census.service(service)?.mode, ServiceMode::Replicated { .. });
        (matches!(main.obstacle, Obstacle::RestartsGivenUp(_)) && is_replicated).then_some(Exception::GivenUp)
    }

    fn exception_of_update(
        &self,
        service: ServiceId,
        update: &UpdateRecord,
        recording: &Recording,
    ) -> Option<Exception> {
        if let Some(wait) = stuck_at(update) {
            let task = recording.census.task(wait.task?)?;
            let is_given_up = task.removed || task.desired > TaskState::Running;
            let is_on_lost_node = matches!(wait.obstacle, Obstacle::NodeUnavailable { .. });
            return (is_on_lost_node || self.is_lasting && is_given_up && !task.state.is_terminal())
                .then_some(Exception::HangingUpdate);
        }
        match update.outcome {
            UpdateOutcome::Paused | UpdateOutcome::RollbackPaused => (self.is_lasting
                && has_old_task(service, update, recording))
            .then_some(Exception::PausedUpdate),
            UpdateOutcome::Completed => {
                (update.failure?.reaction == UpdateReaction::NewLeader).then_some(Exception::NewLeader)
            }
            UpdateOutcome::InProgress | UpdateOutcome::RolledBack | UpdateOutcome::Superseded => None,
        }
    }
}

/// True if the task that an update has counted as failed has exited with code 0, and nothing had stopped it.
#[must_use]
pub fn has_exited_cleanly(update: &UpdateRecord, recording: &Recording) -> bool {
    let Some(failed) = update.failure else { return false };
    if let Some(failure) = failed.failure {
        return failure.obstacle == Obstacle::Exits { code: 0 };
    }
    let later = &recording.facts[recording.facts.partition_point(|record| record.id < update.fact)..];
    for record in later.iter().take_while(|record| record.time <= failed.time) {
        let Fact::Container { task, event, .. } = record.fact else { continue };
        if task == failed.task && matches!(event, ContainerEvent::StopSignal | ContainerEvent::Exited { .. })
        {
            return event == ContainerEvent::Exited { code: 0 };
        }
    }
    false
}

/// True if a task from before an update is still meant to run.
fn has_old_task(service: ServiceId, update: &UpdateRecord, recording: &Recording) -> bool {
    let Some(first_new) = update.intervals.iter().find_map(|wait| wait.task) else { return false };
    let mut older = recording.census.tasks().take_while(|(task, _)| *task < first_new);
    older.any(|(_, task)| {
        task.service == Some(service)
            && task.desired == TaskState::Running
            && task.state == TaskState::Running
    })
}
