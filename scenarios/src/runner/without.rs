//! Runs of a scenario without some possible causes of its harm. Each is forked from just before the first of them.
use sim_core::Recording;
use sim_core::kernel::{SimTime, SortIndirect};
use sim_core::metrics::counterfactual::Omitted;
use sim_core::metrics::time_series::SeriesOptions;
use sim_core::record::Keep;
use sim_core::record::counterfactuals::Omission;

use super::further::{Purpose, start};
use super::progress::RunState;
use super::{NoRunObserver, RunOutcome};
use crate::Scenario;
use crate::budget::work;

/// A run without some entries of the timeline, paused just before the first omitted entry.
pub struct Fork {
    without: Vec<Omitted>,
    state: RunState<'static>,
    first_work: u64,
}

impl Fork {
    /// A fork for each set of parts of the `first` run of the scenario. Their common past is simulated once.
    #[must_use]
    pub fn all(
        sets: Vec<Vec<Omitted>>,
        scenario: &Scenario,
        first: &RunOutcome,
        series: Option<SeriesOptions>,
    ) -> Vec<Fork> {
        let scenario = Scenario { expectations: Vec::new(), ..scenario.clone() };
        let mut shared_run = start(&scenario, Keep::Nothing);
        if let Some(options) = series {
            shared_run.cluster.record_series(options);
        }
        let plan = |without: Vec<Omitted>| {
            let omission = Omission::of(&without, &first.recording);
            Some((omission.begins(shared_run.cluster.simulation())?, omission, without))
        };
        let mut plans: Vec<_> = sets.into_iter().filter_map(plan).collect();
        plans.sort_indirect_by_key(|(begins, ..)| *begins);
        let fork = |(begins, omission, without): (SimTime, Omission, _)| {
            shared_run.reach(begins, &mut NoRunObserver);
            let mut state = shared_run.clone().into_owned();
            omission.apply(state.cluster.parts_mut().0);
            Fork { without, state, first_work: work(&first.simulation) }
        };
        plans.into_iter().map(fork).collect()
    }

    /// Runs to the end. Returns what was omitted, and a recording without facts. `None` if that takes much
    /// more work than the first run.
    #[must_use]
    pub fn run(self) -> Option<(Vec<Omitted>, Recording)> {
        let outcome = Purpose::Causes.finish(self.state, self.first_work, &mut NoRunObserver)?;
        Some((self.without, outcome.recording))
    }
}
