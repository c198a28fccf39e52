//! The faults that depend on the seed, before they are entries of the timeline. The crate `scenarios` draws them.
use std::sync::Arc;

use super::maintenance::{MaintenanceRound, PlayedRound};
use super::{Setup, Stimulus};
use crate::kernel::{SimDuration, SimTime, SortedMap};
use crate::model::Fault;

/// The failures of one target.
#[derive(Clone, Debug, PartialEq)]
pub struct FailureProcess {
    /// The index of its entry under `failures`, which it shares with the other targets of that entry.
    pub entry: usize,
    /// The line of that entry.
    pub line: usize,
    /// Its kind and its target, such as `crash: worker-1`.
    pub label: String,
    /// The name of its random stream. It does not depend on other hosts, so two designs meet the same failures.
    pub stream: String,
    /// The faults of one failure.
    pub faults: Arc<[Fault]>,
    /// The time between a repair and the next failure.
    pub between: Distribution,
    /// The time to repair, if there are repairs.
    pub repair: Option<Distribution>,
}

/// Faults that begin together, and end together.
#[derive(Clone, Debug, PartialEq)]
pub struct Outage {
    /// When they begin.
    pub at: SimTime,
    /// How long they last, unless they are never repaired.
    pub lasts: Option<SimDuration>,
    /// The faults.
    pub faults: Arc<[Fault]>,
    /// The task whose host they aim at. Without it, the placeholder for a host stands for the leader.
    pub task: Option<String>,
}

/// The failure processes of a scenario, its faults of the leader, and its rounds of maintenance.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct FaultPlan {
    /// The processes, in the order of their entries.
    pub processes: Vec<FailureProcess>,
    /// The faults of the timeline that aim at the leader, or at the host of a task.
    pub of_leader: Vec<Outage>,
    /// The entries of the timeline with `maintain`.
    pub rounds: Vec<MaintenanceRound>,
    /// No process fails from this time on.
    pub end: SimTime,
    /// What a run leaves out: indices of entries under `failures`, followed by those of single failures in order of time.
    pub omitted: Vec<usize>,
}

/// What a set-up remembers of its plan.
#[derive(Clone, Debug, PartialEq)]
pub struct Generated {
    /// The plan.
    pub plan: Arc<FaultPlan>,
    /// The seed for which the entries were made. None until they are.
    pub seed: Option<u64>,
    /// The entries that were made, by their times.
    pub entries: SortedMap<SimTime, Vec<Stimulus>>,
    /// What each round of maintenance has done.
    pub rounds: Vec<PlayedRound>,
}

/// A distribution of times. Its parameters are in seconds.
#[derive(Clone, Copy, Debug, PartialEq)]
#[expect(missing_docs, reason = "the names are those of statistics")]
pub enum Distribution {
    Fixed(f64),
    Uniform { min: f64, max: f64 },
    Exponential { mean: f64 },
    Weibull { mean: f64, shape: f64 },
    LogNormal { median: f64, sigma: f64 },
}

impl FaultPlan {
    /// The plan of a set-up, if it has one.
    #[must_use]
    pub fn of(setup: &Setup) -> Option<&FaultPlan> {
        setup.generated.as_ref().map(|generated| &*generated.plan)
    }

    /// True if it has no faults.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.processes.is_empty() && self.of_leader.is_empty() && self.rounds.is_empty()
    }

    /// Stores the plan in a set-up whose timeline has no generated entries yet.
    pub fn store_in(self, setup: &mut Setup) {
        setup.generated = Some(Arc::new(Generated {
            plan: Arc::new(self),
            seed: None,
            entries: SortedMap::new(),
            rounds: Vec::new(),
        }));
    }

    /// The number of entries under `failures`.
    #[must_use]
    pub fn entry_count(&self) -> usize {
        self.processes.last().map_or(0, |process| process.entry + 1)
    }
}
