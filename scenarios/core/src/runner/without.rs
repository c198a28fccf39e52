//! Runs of a scenario without some of its commands and faults. Each is forked from just before the first of them.
use sim_core::Recording;
use sim_core::internal::Omission;
use sim_core::kernel::SimTime;
use sim_core::model::FactId;
use sim_core::record::Keep;

use super::further::{Purpose, start};
use super::progress::{RunState, work};
use super::{NoRunObserver, RunOutcome};
use crate::Scenario;

/// A run without some entries of the timeline, paused just before the first omitted entry.
pub struct Fork {
    without: Vec<FactId>,
    state: RunState<'static>,
    first_work: u64,
}

impl Fork {
    /// A fork for each set of commands and faults, which are given by their facts in a run of the scenario. Their common past
    /// is simulated once.
    #[must_use]
    pub fn all(sets: Vec<Vec<FactId>>, scenario: &Scenario, first: &RunOutcome) -> Vec<Fork> {
        let scenario = Scenario { expectations: Vec::new(), ..scenario.clone() };
        let mut shared_run = start(&scenario, Keep::Nothing);
        let plan = |without: Vec<FactId>| {
            let omission = Omission::of(&without, &first.recording);
            Some((omission.begins(shared_run.cluster.simulation())?, omission, without))
        };
        let mut plans: Vec<_> = sets.into_iter().filter_map(plan).collect();
        plans.sort_by_key(|(begins, ..)| *begins);
        let fork = |(begins, omission, without): (SimTime, Omission, _)| {
            shared_run.reach(begins, &mut NoRunObserver);
            let mut state = shared_run.clone().into_owned();
            omission.apply(state.cluster.parts_mut().0);
            Fork { without, state, first_work: work(&first.simulation) }
        };
        plans.into_iter().map(fork).collect()
    }

    /// Runs to the end. Returns the omitted commands and faults, and a recording without facts. `None` if that takes much
    /// more work than the first run.
    #[must_use]
    pub fn run(self) -> Option<(Vec<FactId>, Recording)> {
        let outcome = Purpose::Causes.finish(self.state, self.first_work, &mut NoRunObserver)?;
        Some((self.without, outcome.recording))
    }
}
