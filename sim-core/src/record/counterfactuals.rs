//! Runs that lack some commands, faults, load or retries of a recorded one, and show what these have caused.

use super::Recording;
use crate::kernel::SimTime;
use crate::metrics::counterfactual::{Counterfactual, Omitted};
use crate::model::setup::{Load, Stimulus, TimelineEntry};
use crate::model::{CommandId, Fact, TrafficId};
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
        let changes_clients = self.omits_retries || self.omits_most_load;
        for (index, TimelineEntry { at, stimulus }) in simulation.cluster.setup.timeline.iter().enumerate() {
            if self.changes(index, stimulus) || changes_clients && matches!(stimulus, Stimulus::Traffic(_)) {
                return Some(*at);
            }
        }
        None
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

        cluster.skipped.commands.extend(self.commands.iter().copied());
        for (index, TimelineEntry { at, stimulus }) in cluster.setup.timeline.iter().enumerate() {
            let keeps_a_command = matches!(stimulus, Stimulus::Commands { commands, .. }
                if commands.iter().any(|command| !cluster.skipped.commands.contains(&command.id)));
            if self.changes(index, stimulus) && !keeps_a_command {
                cluster.skipped.entries.insert(index);
                cluster.awaited.remove(&(*at, index as u32));
            }
        }
    }

    fn changes(&self, index: usize, stimulus: &Stimulus) -> bool {
        match stimulus {
            Stimulus::Commands { commands, .. } => {
                commands.iter().any(|command| self.commands.contains(&command.id))
            }
            Stimulus::Fault(_) => self.faults.contains(&index),
            Stimulus::Healing { of, .. } => self.faults.contains(of),
            Stimulus::Traffic(source) => self.sources.contains(source),
            Stimulus::Note(_) => false,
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
