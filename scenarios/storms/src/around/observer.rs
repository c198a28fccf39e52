//! What a search notes while a case runs.
use scenarios::Periods;
use scenarios::runner::{RunObserver, StateHashes};
use sim_core::View;
use sim_core::kernel::{SimTime, SortedMap};
use sim_core::metrics::ObjectIndex;
use sim_core::model::{CommandId, Fact, FactRecord};

use super::changes::Changes;
use super::exercise::{PlannedStep, StepObserver};
use super::moments::Moments;
use super::situations::Situation;
use super::states::StateObserver;

/// A docker command of a timeline.
#[derive(Clone)]
pub(super) struct SentCommand {
    pub(super) at: SimTime,
    pub(super) line: String,
}

/// Collects the states of the cluster, the commands that fail, and what becomes of the steps.
#[derive(Clone, Default)]
pub struct CaseObserver {
    /// What has become of the steps.
    pub steps: StepObserver,
    states: StateObserver,
    pub(super) failed_commands: Vec<SentCommand>,
    unanswered: SortedMap<CommandId, SentCommand>,
}

impl CaseObserver {
    /// A copy that also follows further steps, none of which has begun.
    #[must_use]
    pub fn following(&self, steps: impl IntoIterator<Item = PlannedStep>) -> Self {
        let mut observer = self.clone();
        observer.steps.follow(steps);
        observer
    }

    /// The situations of its run, which has ended at `end`, and in which the hints have held in these periods.
    pub fn situations<'a>(
        &self,
        hints: impl IntoIterator<Item = &'a Periods>,
        end: SimTime,
    ) -> Vec<Situation> {
        Situation::all(&self.states, hints, end)
    }
}

impl RunObserver for CaseObserver {
    fn state_hashes(&self) -> StateHashes {
        StateHashes::None
    }

    fn fact(&mut self, record: &FactRecord, objects: &ObjectIndex) {
        self.steps.fact(record, objects);
        self.states.fact(record, objects);
        if let Fact::Command { command, line, .. } = &record.fact {
            self.unanswered
                .insert(*command, SentCommand { at: record.time, line: masking::mask(line).into_owned() });
        } else if let Fact::Answer { command, exit, .. } = &record.fact {
            self.failed_commands.extend(self.unanswered.remove(command).filter(|_| *exit != 0));
        }
    }

    fn instant_over(&mut self, time: SimTime, view: View<'_>) {
        self.states.instant_over(time, view);
    }
}

/// Also collects the moments and the changes of the run without added steps.
pub struct ReferenceObserver {
    /// What any run has.
    pub case: CaseObserver,
    /// The moments for single steps.
    pub moments: Moments,
    /// The changes that crash points follow.
    pub changes: Changes,
}

impl RunObserver for ReferenceObserver {
    fn state_hashes(&self) -> StateHashes {
        StateHashes::None
    }

    fn fact(&mut self, record: &FactRecord, objects: &ObjectIndex) {
        self.case.fact(record, objects);
        self.moments.add(record);
        self.changes.fact(record, objects);
    }

    fn instant_over(&mut self, time: SimTime, view: View<'_>) {
        self.case.instant_over(time, view);
        self.changes.instant_over(time, view);
    }
}
