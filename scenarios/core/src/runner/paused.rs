//! A run that pauses, so that forks of it can each get a crash. Their common past is simulated once.
use reports::locale::Locale;
use sim_core::internal::FaultKind;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::{HostId, Setup};
use sim_core::record::Keep;

use super::further::start;
use super::progress::RunState;
use super::{NoRunObserver, RunObserver, RunOptions, RunOutcome};
use crate::Scenario;
use crate::cluster::{Harness, Trial};
use crate::controllers::has_controllers;
use crate::fault_plan::takes_scripts;

/// An unfinished run of a scenario, with the state of its expectations.
pub struct PausedRun(RunState<'static>);

/// True if an entry that is added during a run acts as it would in the file. Scripts and faults of the `leader` are worked out
/// beforehand from the whole timeline, failures are drawn for each seed, and fast-forward needs to know the next entry. The process of a controller cannot be forked.
#[must_use]
pub fn can_fork(setup: &Setup) -> bool {
    takes_scripts(setup) && setup.extensions().shell.is_none() && !has_controllers(setup)
}

impl PausedRun {
    /// The run at time zero of a scenario that [can fork](can_fork). None if the harness has to run each scenario twice.
    #[must_use]
    pub fn new(scenario: &Scenario, harness: Option<&Harness>) -> Option<Self> {
        let state = match harness {
            None => start(scenario, Keep::Nothing),
            Some(harness) if harness.runs_twice => return None,
            Some(harness) => {
                let mut cluster = harness.start(scenario);
                cluster.collect_missed_services();
                RunState::on(cluster, scenario, RunOptions::default())
            }
        };
        Some(PausedRun(state.into_owned()))
    }

    /// The time of the pause.
    #[must_use]
    pub fn now(&self) -> SimTime {
        self.0.cluster.now()
    }

    /// Goes on until just before `at`, which must be in the future, and returns a fork in which the host then loses power.
    #[must_use]
    pub fn fork_with_crash(&mut self, at: SimTime, host: HostId, lasts: Option<SimDuration>) -> Self {
        // As in a file, the repair is in the queue before anything that the crash causes.
        const INSTANT: SimDuration = SimDuration::from_nanos(1);
        self.0.reach(at - INSTANT, &mut NoRunObserver);
        let mut fork = self.0.clone();
        fork.cluster.schedule_faults(INSTANT, vec![FaultKind::Crash { hosts: vec![host] }], lasts);
        PausedRun(fork)
    }

    /// Completes a run without a harness. It ends early if the cluster has settled for good.
    #[must_use]
    pub fn finish(self, observer: &mut dyn RunObserver) -> RunOutcome {
        let mut state = self.0.abridged();
        state.run_to_end(observer);
        state.finish(Locale::ENGLISH)
    }

    /// Completes a run with a harness.
    #[must_use]
    pub fn finish_trial(self, observer: &mut dyn RunObserver) -> Trial {
        self.0.into_trial(observer)
    }
}
