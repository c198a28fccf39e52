//! A case of a search, and what its run has shown.
use reports::analysis::controllers::ControllerLog;
use sim_core::kernel::{SimTime, SortedSet};
use sim_core::model::setup::Stimulus;
use sim_core::model::{Fact, FactRecord, Setup};

use super::exercise::Exercise;
use super::interrupts::Interrupt;
use super::moments::Aim;
use super::situations::Situation;
use super::step::Step;

/// The steps that are added to the scenario, in order of time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Case {
    pub(super) steps: Vec<Step>,
    /// The faults at requests of controllers.
    pub(super) interrupts: Vec<Interrupt>,
    /// True if its services get all the time that they may need to recover.
    pub(super) has_long_timeout: bool,
    /// The second at which a trial of that has ended. None if there was no trial.
    pub(super) trial_end: Option<u64>,
    /// True if the cluster was still busy then.
    pub is_unfinished: bool,
    /// For a crash point, the change that its crash follows, in words.
    pub(super) change: Option<String>,
    /// True if it need not be run from its text.
    pub(super) may_fork: bool,
    /// True if its last step is aimed at a situation in the run of the others.
    pub(super) is_guided: bool,
}

impl Case {
    pub(super) fn of(steps: Vec<Step>) -> Self {
        Case { steps, ..Case::default() }
    }

    pub(super) fn at_point(crash: Step, change: &str) -> Self {
        Case { change: Some(change.to_owned()), may_fork: true, ..Case::of(vec![crash]) }
    }

    /// A copy that is run from its text.
    pub(super) fn unforked(&self) -> Self {
        Case { may_fork: false, ..self.clone() }
    }

    /// True if it is the crash of a crash point.
    #[must_use]
    pub fn is_at_point(&self) -> bool {
        self.change.is_some()
    }

    /// True if it has one step, which is aimed at something that goes on in the scenario.
    #[must_use]
    pub fn is_aimed_single(&self) -> bool {
        matches!(self.steps[..], [only] if only.aim != Aim::Calm || self.is_at_point())
    }

    /// The number of its steps and interrupts, without their repairs.
    #[must_use]
    pub fn step_count(&self) -> usize {
        self.steps.len() + self.interrupts.len()
    }

    /// False if all its steps are commands.
    #[must_use]
    pub fn has_fault(&self) -> bool {
        self.steps.iter().any(Step::is_fault)
    }

    pub(super) fn with_interrupt(&self, interrupt: Interrupt) -> Self {
        let mut case = self.clone();
        case.interrupts.push(interrupt);
        case
    }

    /// A case for each of its steps and interrupts alone.
    pub(super) fn single_faults(&self) -> Vec<Case> {
        let interrupts =
            self.interrupts.iter().map(|interrupt| Case::default().with_interrupt(interrupt.clone()));
        interrupts.chain(self.steps.iter().map(|step| Case::of(vec![*step]))).collect()
    }

    /// When its first fault begins.
    pub(super) fn begin(&self) -> SimTime {
        let interrupts = self.interrupts.iter().map(|interrupt| interrupt.at);
        interrupts.chain(self.steps.iter().map(Step::time)).min().unwrap_or_default()
    }

    /// When its last fault is over.
    pub(super) fn end(&self) -> SimTime {
        let end = |step: &Step| {
            if step.end() == u64::MAX { SimTime::FAR_FUTURE } else { SimTime::from_secs(step.end()) }
        };
        self.interrupts.iter().map(Interrupt::end).chain(self.steps.iter().map(end)).max().unwrap_or_default()
    }

    /// False if its faults only hit controllers.
    pub(super) fn hits_cluster(&self) -> bool {
        !self.steps.is_empty()
            || self.interrupts.iter().any(|interrupt| interrupt.interruption.kind.hits_cluster())
    }
}

/// What the run of a case has shown.
#[derive(Clone, Debug)]
pub struct Outcome {
    /// The case as it was run.
    pub case: Case,
    /// The numbers of the properties that it breaks, in order.
    pub broken: Vec<usize>,
    /// The situations of its run, until the search has learned from them.
    pub situations: Vec<Situation>,
    /// What it has exercised, until the search has counted that.
    pub exercise: Exercise,
    /// What its controllers have done.
    pub controllers: ControllerOutcome,
}

/// What a search needs to know about a run with controllers.
#[derive(Clone, Debug, Default)]
pub struct ControllerOutcome {
    pub(super) logs: Vec<ControllerLog>,
    pub(super) trace_hash: u64,
    /// The number of the timeline's docker commands that have succeeded.
    pub(super) own_commands: usize,
    /// When managers have found a leader, in order.
    pub(super) elections: Vec<SimTime>,
}

impl ControllerOutcome {
    /// Reads a finished run of a set-up, which has kept its facts if it had controllers.
    #[must_use]
    pub fn new(logs: Vec<ControllerLog>, setup: &Setup, facts: &[FactRecord], trace_hash: u64) -> Self {
        if logs.is_empty() {
            return ControllerOutcome::default();
        }
        let mut own = SortedSet::new();
        for entry in &setup.timeline {
            if let Stimulus::Commands { commands, .. } = &entry.stimulus {
                own.extend(commands.iter().map(|command| command.id));
            }
        }
        let is_success = |record: &&FactRecord| matches!(record.fact, Fact::Answer { command, exit: 0, .. } if own.contains(&command));
        let finds_leader =
            |record: &&FactRecord| matches!(record.fact, Fact::RaftRole { leader: Some(_), .. });
        let elections = facts.iter().filter(finds_leader).map(|record| record.time).collect();
        ControllerOutcome {
            logs,
            trace_hash,
            own_commands: facts.iter().filter(is_success).count(),
            elections,
        }
    }
}
