//! The faults of a scenario that depend on the seed, before they are entries of its timeline.
mod distribution;
pub mod leader;

use std::sync::Arc;

use sim_core::model::{FaultKind, Setup};
use sim_core::kernel::{SortIndirect, SimDuration, SimTime, SortedMap, Stream};
use sim_core::model::setup::{Stimulus, UserData};

pub(crate) use self::distribution::Distribution;

/// The failures of one target.
#[derive(Clone, Debug)]
pub(crate) struct FailureProcess {
    /// The index of its entry under `failures`, which it shares with the other targets of that entry.
    pub(crate) entry: usize,
    /// The line of that entry.
    pub(crate) line: usize,
    /// Its kind and its target, such as `crash: worker-1`.
    pub(crate) label: String,
    /// The name of its random stream. It does not depend on other hosts, so two designs meet the same failures.
    pub(crate) stream: String,
    pub(crate) faults: Arc<[FaultKind]>,
    pub(crate) between: Distribution,
    pub(crate) repair: Option<Distribution>,
}

/// Faults that begin together, and end together.
#[derive(Clone, Debug)]
pub struct Outage {
    /// When they begin.
    pub at: SimTime,
    /// How long they last, unless they are never repaired.
    pub lasts: Option<SimDuration>,
    /// The faults.
    pub faults: Arc<[FaultKind]>,
}

/// The failure processes of a scenario, and its faults of the leader.
#[derive(Clone, Debug, Default)]
pub(crate) struct FaultPlan {
    pub(crate) processes: Vec<FailureProcess>,
    /// The faults of the leader that the timeline has.
    pub(crate) of_leader: Vec<Outage>,
    /// No process fails from this time on.
    pub(crate) end: SimTime,
    /// What a run leaves out: indices of entries under `failures`, followed by those of [`FaultPlan::failures`].
    omitted: Vec<usize>,
}

/// What a set-up remembers of its plan.
pub(crate) struct Generated {
    pub(crate) plan: Arc<FaultPlan>,
    /// None until the entries are made.
    pub(crate) seed: Option<u64>,
    /// The entries that were made, by their times.
    pub(crate) entries: SortedMap<SimTime, Vec<Stimulus>>,
}

/// False for a set-up with `failures`, faults of the `leader` or fast-forward. Its run is not known while a script is played.
#[must_use]
pub fn takes_scripts(setup: &Setup) -> bool {
    FaultPlan::of(setup).is_none() && setup.extensions().fast_forward.is_none()
}

impl FailureProcess {
    /// Its failures before a time, in order.
    pub(crate) fn outages(&self, seed: u64, end: SimTime) -> impl Iterator<Item = Outage> {
        // With a stream of their own, other times to repair leave the times between failures as they are.
        let mut failures = Stream::named(seed, &format!("failures/{}", self.stream));
        let mut repairs = Stream::named(seed, &format!("repairs/{}", self.stream));
        let mut at = SimTime::ZERO + self.between.draw_first(&mut failures);
        std::iter::from_fn(move || {
            if at >= end {
                return None;
            }
            let lasts = self.repair.map(|repair| repair.draw(&mut repairs));
            let outage = Outage { at, lasts, faults: Arc::clone(&self.faults) };
            at = at + lasts.unwrap_or_default() + self.between.draw(&mut failures);
            Some(outage)
        })
    }
}

impl FaultPlan {
    /// The plan of a set-up, if it has one.
    pub(crate) fn of(setup: &Setup) -> Option<&FaultPlan> {
        setup.extensions().generated.get::<Generated>().map(|generated| &*generated.plan)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.processes.is_empty() && self.of_leader.is_empty()
    }

    /// Stores the plan in a set-up that has none. `generated::generate` makes its entries.
    pub(crate) fn store_in(self, setup: &mut Setup) {
        let generated = Generated { plan: Arc::new(self), seed: None, entries: SortedMap::new() };
        setup.extensions_mut().generated = UserData::new(generated);
    }

    /// A copy of the plan that leaves out the processes and the single failures with these indices.
    pub(crate) fn without(&self, omitted: Vec<usize>) -> Self {
        FaultPlan { omitted, ..self.clone() }
    }

    /// These failures instead of those of its processes, and its faults of the leader, in order of time.
    pub(crate) fn with_failures(&self, failures: Vec<Outage>) -> Vec<Outage> {
        let mut outages = [self.of_leader.clone(), failures].concat();
        outages.sort_indirect_by_key(|outage| outage.at);
        outages
    }

    /// The number of entries under `failures`.
    pub(crate) fn entry_count(&self) -> usize {
        self.processes.last().map_or(0, |process| process.entry + 1)
    }

    /// The failures of all processes, in order of time.
    pub(crate) fn failures(&self, seed: u64) -> Vec<(&FailureProcess, Outage)> {
        let mut failures = Vec::new();
        for process in &self.processes {
            failures.extend(process.outages(seed, self.end).map(|outage| (process, outage)));
        }
        failures.sort_indirect_by_key(|(_, outage)| outage.at);
        failures
    }

    /// All outages that are not omitted, in order of time.
    pub(crate) fn outages(&self, seed: u64) -> Vec<Outage> {
        let mut outages = Vec::new();
        for (index, (process, outage)) in (self.entry_count()..).zip(self.failures(seed)) {
            if !self.omitted.contains(&index) && !self.omitted.contains(&process.entry) {
                outages.push(outage);
            }
        }
        self.with_failures(outages)
    }
}
