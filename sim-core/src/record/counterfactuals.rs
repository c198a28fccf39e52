//! Runs that lack some commands or faults of a recorded one, and show what these have caused.
use std::sync::Arc;

use super::Recording;
use crate::kernel::SimTime;
use crate::metrics::counterfactual::Counterfactual;
use crate::model::{Action, CommandId, Fact, FactId};
use crate::run::Simulation;

/// Commands and faults that are left out of a timeline.
#[derive(Clone, Debug, Default)]
pub struct Omission {
    /// The commands.
    pub commands: Vec<CommandId>,
    /// The indices of the faults in the timeline. Their repairs after a duration go with them.
    pub faults: Vec<usize>,
}

impl Omission {
    /// The omission of the commands and faults that `facts` have recorded.
    #[must_use]
    pub fn of(facts: &[FactId], recording: &Recording) -> Self {
        let command = |id: &FactId| {
            if let Fact::Command { command, .. } = recording.fact(*id)?.fact { Some(command) } else { None }
        };
        let fault = |id: &FactId| recording.census.faults.get(*id)?.entry;
        Omission {
            commands: facts.iter().filter_map(command).collect(),
            faults: facts.iter().filter_map(fault).collect(),
        }
    }

    /// The time of the first entry that it changes. Until then, the runs with and without it are the same.
    #[must_use]
    pub fn begins(&self, simulation: &Simulation) -> Option<SimTime> {
        let mut timeline = simulation.cluster.setup.timeline.iter().enumerate();
        timeline.find(|(index, (_, action))| self.changes(*index, action)).map(|(_, (time, _))| *time)
    }

    /// Changes the timeline of a run that has not got that far.
    pub fn apply(&self, simulation: &mut Simulation) {
        let cluster = &mut simulation.cluster;
        for (index, (time, action)) in Arc::make_mut(&mut cluster.setup).timeline.iter_mut().enumerate() {
            if !self.changes(index, action) {
                continue;
            }
            if let Action::Commands { commands, .. } = action {
                commands.retain(|command| !self.commands.contains(&command.id));
                if !commands.is_empty() {
                    continue;
                }
            }
            *action = Action::Omitted;
            cluster.awaited.remove(&(*time, index as u32));
        }
    }

    fn changes(&self, index: usize, action: &Action) -> bool {
        match action {
            Action::Commands { commands, .. } => {
                commands.iter().any(|command| self.commands.contains(&command.id))
            }
            Action::Fault { ends, .. } => self.faults.contains(&ends.unwrap_or(index)),
            Action::Traffic(_) | Action::Note(_) | Action::Omitted => false,
        }
    }
}

impl Counterfactual {
    /// The counterfactuals of a run. None if its causes were not checked.
    #[must_use]
    pub fn all(recording: &Recording) -> Option<&[Counterfactual]> {
        recording.census.counterfactuals.as_deref()
    }

    /// Adds some to a run, whose reports then say what they show. No hash changes.
    pub fn add(new: Vec<Counterfactual>, recording: &mut Recording) {
        recording.census.counterfactuals.get_or_insert_default().extend(new);
    }
}
