//! Runs of a scenario without some of its commands and faults. Each is forked from just before the first of them.
use sim_core::Recording;
use sim_core::internal::Omission;
use sim_core::kernel::SimTime;
use sim_core::model::FactId;
use sim_core::record::Keep;

use super::further::{Purpose, start};
use super::progress::{Progress, work};
use super::{NoRunObserver, RunOutcome};
use crate::Scenario;

/// A run that has got to the first entry that it lacks.
pub struct Fork {
    without: Vec<FactId>,
    progress: Progress<'static>,
    first_work: u64,
}

impl Fork {
    /// A fork for each set of commands and faults, which are given by their facts in a run of the scenario. Their common past
    /// is simulated once.
    #[must_use]
    pub fn all(sets: Vec<Vec<FactId>>, scenario: &Scenario, first: &RunOutcome) -> Vec<Fork> {
        let scenario = Scenario { expectations: Vec::new(), ..scenario.clone() };
        let mut past = start(&scenario, Keep::Nothing);
        let plan = |without: Vec<FactId>| {
            let omission = Omission::of(&without, &first.recording);
            Some((omission.begins(past.cluster.simulation())?, omission, without))
        };
        let mut plans: Vec<_> = sets.into_iter().filter_map(plan).collect();
        plans.sort_by_key(|(begins, ..)| *begins);
        let fork = |(begins, omission, without): (SimTime, Omission, _)| {
            past.reach(begins, &mut NoRunObserver);
            let mut progress = past.clone().into_owned();
            omission.apply(progress.cluster.parts_mut().0);
            Fork { without, progress, first_work: work(&first.simulation) }
        };
        plans.into_iter().map(fork).collect()
    }

    /// Runs it to the end. Returns what it lacks, and its recording without facts. None if that takes much more work than the first run.
    #[must_use]
    pub fn run(self) -> Option<(Vec<FactId>, Recording)> {
        let outcome = Purpose::Causes.finish(self.progress, self.first_work, &mut NoRunObserver)?;
        Some((self.without, outcome.recording))
    }
}
