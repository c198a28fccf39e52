//! A run that pauses, so that forks of it can each get further entries. Their common past is simulated once.
use reports::locale::Locale;
use sim_core::kernel::{SimTime, SortedMap};
use sim_core::model::setup::Stimulus;
use sim_core::record::Keep;

use super::further::start;
use super::progress::{JudgingWatcher, RunState};
use super::{RunObserver, RunOptions, RunOutcome};
use crate::Scenario;
use crate::cluster::{AddedEntry, Harness, Trial};
use crate::fault_plan::has_fixed_timeline;

/// An unfinished run of a scenario, with the state of its expectations.
pub struct PausedRun {
    state: RunState<'static>,
    /// The entries that are still to be added, in order of time.
    added: Vec<(SimTime, AddedEntry)>,
}

/// True if an entry that is added during a run acts as it would in the file. Scripts and faults of the `leader` are worked out
/// beforehand from the whole timeline, failures are drawn for each seed, and fast-forward needs to know the next entry. The process of a controller cannot be forked.
#[must_use]
pub fn can_fork(scenario: &Scenario) -> bool {
    has_fixed_timeline(&scenario.setup) && scenario.controllers.is_empty()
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
        Some(PausedRun { state: state.into_owned(), added: Vec::new() })
    }

    /// Leaves out the work that only requests would notice.
    pub fn omit_routing(&mut self) {
        self.state.cluster.omit_routing();
    }

    /// Its scenario, without the added entries.
    #[must_use]
    pub fn scenario(&self) -> &Scenario {
        &self.state.scenario
    }

    /// The time of the pause.
    #[must_use]
    pub fn now(&self) -> SimTime {
        self.state.cluster.now()
    }

    /// Goes on to the first of some valid entries, which must not be in the past, and returns a fork that gets them. The observer sees
    /// what happens until then. Unlike in a file, an entry or its repair would come before an own entry of the same instant.
    #[must_use]
    pub fn fork_with(&mut self, added: Vec<(SimTime, AddedEntry)>, observer: &mut dyn RunObserver) -> Self {
        if let Some((first, _)) = added.first() {
            self.state.reach(*first, observer);
        }
        PausedRun { state: self.state.clone(), added }
    }

    /// Completes a run without a harness. It ends early if the cluster has settled for good.
    #[must_use]
    pub fn finish(self, observer: &mut dyn RunObserver) -> RunOutcome {
        let PausedRun { mut state, added } = self;
        add_entries(&mut state, added, observer);
        state.stop_when_settled();
        state.run_to_end(observer);
        state.finish(Locale::ENGLISH)
    }

    /// Completes a run with a harness.
    #[must_use]
    pub fn finish_trial(self, observer: &mut dyn RunObserver) -> Trial {
        self.state.into_trial(observer, |state, observer| add_entries(state, self.added, observer))
    }
}

/// What is due at a later time.
enum Due {
    Entry(AddedEntry),
    Repair(Stimulus),
}

/// Runs until all entries and their repairs are applied, or else to the end. As in a file, each comes first at its instant.
fn add_entries(state: &mut RunState<'_>, added: Vec<(SimTime, AddedEntry)>, observer: &mut dyn RunObserver) {
    let numbered = added.into_iter().enumerate();
    let mut pending: SortedMap<_, _> =
        numbered.map(|(place, (at, entry))| ((at, place, 0), Due::Entry(entry))).collect();
    let until = state.scenario.setup.until;
    while let Some(((at, place, _), due)) = pending.pop_first().filter(|((at, ..), _)| *at <= until) {
        state.reach(at, observer);
        let RunState { cluster, judge, .. } = state;
        let watcher = &mut JudgingWatcher { judge, observer };
        match due {
            Due::Entry(entry) => {
                let repairs = cluster.enter_added(&entry, watcher).expect("the entry is valid");
                for (number, (delay, repair)) in repairs.into_iter().enumerate() {
                    pending.insert((at + delay, place, number), Due::Repair(repair));
                }
            }
            Due::Repair(repair) => cluster.enter(repair, watcher),
        }
    }
}
