//! The input of a report.
use std::sync::Arc;

use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::{CommandId, Explanation, Setup};
use sim_core::{Recording, Simulation, View, Violation};

use crate::analysis::load_files::LoadSummary;
use crate::analysis::raft::RaftHistory;
use crate::analysis::verdict_notes::VerdictNotes;

pub(crate) const DAY: SimDuration = SimDuration::from_secs(86_400);

/// A finished run with everything that reports need.
#[derive(Clone, Copy)]
pub struct Run<'a> {
    /// The scenario.
    pub scenario: &'a ScenarioInfo,
    /// The recording. Stories and causes need its facts.
    pub recording: &'a Recording,
    /// The cluster at the end.
    pub view: View<'a>,
    /// Hash over all facts.
    pub trace_hash: u64,
    /// Hashes over the state of all components; the last one is from the end.
    pub state_hashes: &'a [(SimTime, u64)],
    /// The expectations with their results.
    pub expectations: &'a [ExpectationResult],
    /// Violated invariants of the simulator; empty if they were not checked.
    pub violations: &'a [Violation],
    /// What stands beside the verdict.
    pub notes: &'a VerdictNotes,
    /// The placement to explain, if requested.
    pub placement: Option<PlacementExplanation<'a>>,
    /// The Raft states of the managers over time, if requested.
    pub raft: Option<&'a RaftHistory>,
}

/// True for the set-up of a long run: one with failure processes, or with fast-forward over a day or more.
#[must_use]
pub fn is_long_run(setup: &Setup) -> bool {
    setup.has_failure_processes || setup.fast_forward.is_some() && setup.until >= SimTime::ZERO + DAY
}

/// The scenario.
#[derive(Clone, Debug, Default)]
pub struct ScenarioInfo {
    /// Its name.
    pub name: String,
    /// Its description.
    pub about: String,
    /// The file it was read from.
    pub file: String,
    /// The seed of the run.
    pub seed: u64,
    /// Its parameters with their values.
    pub params: Vec<(String, String)>,
    /// Names that its author gave to commands.
    pub command_names: Vec<(CommandId, String)>,
    /// How its load files were read.
    #[doc(hidden)]
    pub load_files: Vec<Arc<LoadSummary>>,
}

/// The largest unit in which a report gives times of less than a day.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum TimeUnit {
    /// `4020 s`
    #[default]
    Seconds,
    /// `67 min`
    Minutes,
    /// `1 h 7 min`
    Hours,
}

/// A request to explain the placement of a task.
#[derive(Clone, Copy, Debug)]
pub struct PlacementExplanation<'a> {
    /// Name of the task, such as `web.2`.
    pub task: &'a str,
    /// The explanations that the run recorded. Those of other tasks are ignored.
    pub decisions: &'a [Explanation],
}

/// An expectation with its result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExpectationResult {
    /// Where it is written, such as `worker.yaml:14`.
    pub place: String,
    /// The expectation in words.
    pub text: String,
    /// The observed state and its time.
    pub seen: String,
    /// The author's explanation.
    pub because: Option<String>,
    /// The result.
    pub verdict: ExpectationStatus,
}

/// The result of an expectation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExpectationStatus {
    /// It held.
    Passed,
    /// It did not hold.
    Failed,
    /// The run ended before it could be decided.
    NotReached,
}

impl<'a> Run<'a> {
    /// The run of a simulation so far, without state hashes, expectations, placement or Raft history. Add them with
    /// struct update syntax: `Run { raft, ..Run::new(scenario, recording, simulation) }`.
    #[must_use]
    pub fn new(scenario: &'a ScenarioInfo, recording: &'a Recording, simulation: &'a Simulation) -> Self {
        Run {
            scenario,
            recording,
            view: simulation.view(),
            trace_hash: simulation.trace_hash(),
            state_hashes: &[],
            expectations: &[],
            violations: simulation.violations(),
            notes: VerdictNotes::none(),
            placement: None,
            raft: None,
        }
    }

    /// Hash over the state of all components at the end.
    ///
    /// # Panics
    /// If the state was never hashed.
    #[must_use]
    pub fn state_hash(&self) -> u64 {
        self.state_hashes.last().expect("the state is hashed at the end").1
    }

    /// True if no expectation failed and no invariant was violated. The notes must also get through their gates.
    #[must_use]
    pub fn passed(&self) -> bool {
        self.violations.is_empty()
            && !self.notes.fails()
            && self.expectations.iter().all(|result| result.verdict != ExpectationStatus::Failed)
    }
}
