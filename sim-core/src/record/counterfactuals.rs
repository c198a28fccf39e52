//! Runs that lack some commands, faults, load or retries of a recorded one, and show what these have caused.
use std::sync::Arc;

use super::Recording;
use crate::kernel::SimTime;
use crate::metrics::counterfactual::{Counterfactual, Omitted};
use crate::model::setup::Load;
use crate::model::{Action, CommandId, Fact, TrafficId};
use crate::run::Simulation;

/// By how much [`Omitted::MostLoad`] divides the load.
const LOAD_DIVISOR: u32 = 10;

/// What is left out of a timeline.
#[derive(Clone, Debug, Default)]
pub struct Omission {
    commands: Vec<CommandId>,
    /// The indices of the faults in the timeline. Their repairs after a duration go with them.
    faults: Vec<usize>,
    sources: Vec<TrafficId>,
    omits_retries: bool,
    omits_most_load: bool,
}

impl Omission {
    /// The omission of some parts of a recorded run.
    #[must_use]
    pub fn of(parts: &[Omitted], recording: &Recording) -> Self {
        let mut omission = Omission::default();
        for part in parts {
            match *part {
                Omitted::Retries => omission.omits_retries = true,
                Omitted::MostLoad => omission.omits_most_load = true,
                Omitted::Entry(id) => match recording.fact(id).map(|record| &record.fact) {
                    Some(Fact::Command { command, .. }) => omission.commands.push(*command),
                    Some(Fact::Traffic { traffic }) => omission.sources.push(*traffic),
                    _ => {
                        omission.faults.extend(recording.census.faults.get(id).and_then(|fault| fault.entry))
                    }
                },
            }
        }
        omission
    }

    /// The time of the first entry that it changes. Until then, the runs with and without it are the same.
    #[must_use]
    pub fn begins(&self, simulation: &Simulation) -> Option<SimTime> {
        let mut timeline = simulation.cluster.setup.timeline.iter().enumerate();
        let changes_clients = self.omits_retries || self.omits_most_load;
        timeline
            .find(|(index, (_, action))| {
                self.changes(*index, action) || changes_clients && matches!(action, Action::Traffic(_))
            })
            .map(|(_, (time, _))| *time)
    }

    /// Changes the timeline of a run that has not got that far.
    pub fn apply(&self, simulation: &mut Simulation) {
        let cluster = &mut simulation.cluster;
        for source in cluster.traffic.plans_mut() {
            if self.omits_retries {
                source.client.retries = 0;
            }
            if self.omits_most_load {
                reduce(&mut source.load);
            }
        }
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
            Action::Traffic(source) => self.sources.contains(source),
            Action::Note(_) | Action::Omitted => false,
        }
    }
}

fn reduce(load: &mut Load) {
    match load {
        Load::Constant(interval) | Load::Poisson(interval) => *interval = interval.times(LOAD_DIVISOR.into()),
        Load::Users { users, .. } => *users = users.div_ceil(LOAD_DIVISOR),
        Load::OnDemand => {}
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
