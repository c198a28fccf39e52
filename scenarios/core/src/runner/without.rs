//! Runs of a scenario without some of its commands and faults. Each is forked from just before the first of them.
use std::sync::Arc;

use sim_core::Recording;
use sim_core::internal::Omission;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::FactId;
use sim_core::record::Keep;

use super::RunOutcome;
use super::further::Purpose;
use super::progress::work;
use crate::Scenario;
use crate::cluster::{Cluster, NoWatcher};

/// After each of this many parts of a run, its work is checked.
const SLICES: u64 = 20;

/// A run that has got to the first entry that it lacks.
pub struct Fork {
    without: Vec<FactId>,
    cluster: Cluster,
    until: SimTime,
    work_max: u64,
}

impl Fork {
    /// A fork for each set of commands and faults, which are given by their facts in a run of the scenario. Their common past
    /// is simulated once.
    #[must_use]
    pub fn all(sets: Vec<Vec<FactId>>, scenario: &Scenario, first: &RunOutcome) -> Vec<Fork> {
        let mut past = Cluster::new(Arc::new(scenario.setup.clone()), scenario.seed, Keep::Nothing);
        let (until, work_max) = (scenario.setup.until, Purpose::Causes.work_max(work(&first.simulation)));
        let plan = |without: Vec<FactId>| {
            let omission = Omission::of(&without, &first.recording);
            Some((omission.begins(past.simulation())?, omission, without))
        };
        let mut plans: Vec<_> = sets.into_iter().filter_map(plan).collect();
        plans.sort_by_key(|(begins, ..)| *begins);
        let fork = |(begins, omission, without): (SimTime, Omission, _)| {
            past.run_up_to(begins, &mut NoWatcher);
            let mut cluster = past.fork();
            omission.apply(cluster.parts_mut().0);
            Fork { without, cluster, until, work_max }
        };
        plans.into_iter().map(fork).collect()
    }

    /// Runs it to the end. Returns what it lacks, and its recording without facts. None if that takes much more work than the first run.
    #[must_use]
    pub fn run(self) -> Option<(Vec<FactId>, Recording)> {
        let (mut cluster, slice) =
            (self.cluster, SimDuration::from_nanos(self.until.as_nanos() / SLICES + 1));
        loop {
            let pause = self.until.min(cluster.now() + slice);
            cluster.run_towards(self.until, pause, &mut NoWatcher);
            if work(cluster.simulation()) > self.work_max {
                return None;
            } else if pause == self.until {
                let (simulation, recorder) = cluster.into_parts();
                return Some((self.without, recorder.finish(&simulation)));
            }
        }
    }
}
