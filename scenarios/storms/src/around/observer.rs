//! What a search notes while a case runs.

use scenarios::runner::{RunObserver, StateHashes};
use sim_core::View;
use sim_core::kernel::{SimTime, SortedMap};
use sim_core::metrics::ObjectIndex;
use sim_core::model::{CommandId, Fact, FactRecord};

use super::changes::Changes;
use super::exercise::StepObserver;
use super::moments::Moments;

/// A docker command of a timeline.
pub(super) struct SentCommand {
    pub(super) at: SimTime,
    pub(super) line: String,
}

/// Collects the moments for further steps, the commands that fail, and what becomes of the steps.
pub(super) struct CaseObserver {
    pub(super) moments: Moments,
    pub(super) steps: StepObserver,
    pub(super) failed_commands: Vec<SentCommand>,
    unanswered: SortedMap<CommandId, SentCommand>,
}

impl CaseObserver {
    pub(super) fn new(moments: Moments, steps: StepObserver) -> Self {
        CaseObserver { moments, steps, failed_commands: Vec::new(), unanswered: SortedMap::new() }
    }
}

impl RunObserver for CaseObserver {
    fn state_hashes(&self) -> StateHashes {
        StateHashes::None
    }

    fn fact(&mut self, record: &FactRecord, objects: &ObjectIndex) {
        self.moments.add(record);
        self.steps.fact(record, objects);
        if let Fact::Command { command, line, .. } = &record.fact {
            self.unanswered
                .insert(*command, SentCommand { at: record.time, line: masking::mask(line).into_owned() });
        } else if let Fact::Answer { command, exit, .. } = &record.fact {
            self.failed_commands.extend(self.unanswered.remove(command).filter(|_| *exit != 0));
        }
    }
}

/// Collects the moments and the changes of the run without added steps.
pub(super) struct ReferenceObserver {
    pub(super) moments: Moments,
    pub(super) changes: Changes,
}

impl RunObserver for ReferenceObserver {
    fn state_hashes(&self) -> StateHashes {
        StateHashes::None
    }

    fn fact(&mut self, record: &FactRecord, objects: &ObjectIndex) {
        self.moments.add(record);
        self.changes.fact(record, objects);
    }

    fn instant_over(&mut self, time: SimTime, view: View<'_>) {
        self.changes.instant_over(time, view);
    }
}
