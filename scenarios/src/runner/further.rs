//! Further runs of a scenario, which check its ties, the causes of its losses, and advice. A further run hashes no state, and ends
//! once its cluster has settled for good.
use std::sync::Arc;

use sim_core::model::{ExplainRequest, Explanation};
use sim_core::record::Keep;

use super::progress::{RunState, ScenarioRun};
use super::{NoRunObserver, RunObserver, RunOptions, RunOutcome};
use crate::budget::{Share, work};
use crate::{Scenario, generated};

/// Maximum number of runs with other seeds. They miss an outcome that has a probability of 20 % in one of 90 cases.
const TIE_RUNS_MAX: u64 = 20;
/// Maximum number of runs for causes and advice together.
const RUNS_MAX: u64 = 150;
/// How many times the work of the first run a run for causes or advice may take.
const WORK_GROWTH: u64 = 2;
/// Such a run may take so much work in any case.
const SMALL_WORK: u64 = 100_000;

/// What further runs are for.
#[derive(Clone, Copy, Debug)]
pub enum Purpose {
    /// Runs with other seeds, which show how much of the outcome is chance.
    Ties,
    /// Runs without some commands and faults, to find the cause of a loss.
    Causes,
    /// Runs that try changes. Their budget includes the runs for causes.
    Advice,
}

impl Purpose {
    /// How many runs can be afforded if each takes as much work as the first one.
    #[must_use]
    pub fn runs(self, first_work: u64) -> usize {
        let causes_and_advice = RUNS_MAX.min(Share::CausesAndAdvice.runs(first_work));
        (match self {
            Purpose::Ties => TIE_RUNS_MAX.min(Share::Ties.runs(first_work)),
            Purpose::Causes => causes_and_advice.div_ceil(2).min(RUNS_MAX / 3),
            Purpose::Advice => causes_and_advice,
        }) as usize
    }

    /// The work beyond which a run is abandoned.
    fn work_max(self, first_work: u64) -> u64 {
        match self {
            Purpose::Ties => Share::Ties.work_max(),
            // Much more can happen in a small swarm that keeps its quorum, say, or whose users wait less.
            Purpose::Causes | Purpose::Advice => (first_work * WORK_GROWTH).max(SMALL_WORK),
        }
    }

    /// Runs a variant of a scenario. Of its facts, it keeps at most those of the story. None if that takes too much work.
    pub fn run(
        self,
        variant: &Scenario,
        keep: Keep,
        first_work: u64,
        observer: &mut impl RunObserver,
    ) -> Option<RunOutcome> {
        let mut state = start(variant, keep);
        if let Some(options) = observer.series(variant) {
            state.cluster.record_series(options);
        }
        self.finish(state, first_work, observer)
    }

    /// Runs a variant that has already begun to its end. `None` if that takes too much work.
    pub(super) fn finish(
        self,
        state: RunState<'_>,
        first_work: u64,
        observer: &mut impl RunObserver,
    ) -> Option<RunOutcome> {
        let mut run = ScenarioRun::resume(state.abridged(), observer).for_story();
        while run.next_slice() {
            if work(run.simulation()) > self.work_max(first_work) {
                return None;
            }
        }
        Some(run.finish())
    }
}

/// A scenario whose set-up may have been edited, as it would be read from an edited file: with its own seed for the number 0, and
/// else with a later seed.
#[must_use]
pub fn variant(scenario: &Scenario, number: u64) -> Scenario {
    let mut variant = scenario.clone();
    if variant.setup.shell.is_some() {
        // Another seed would play the scripts again, without the edits. So only the ties differ.
        variant.setup.tie_seed = variant.setup.tie_seed.wrapping_add(number);
    } else {
        // An edit can move the leader or the task that a fault aims at.
        variant.seed = variant.seed.wrapping_add(number);
        generated::generate(&mut variant.setup, variant.seed);
    }
    variant
}

/// Runs a scenario again, and returns what the scheduler has recorded about the tasks of some services.
pub(crate) fn decisions(
    scenario: &Scenario,
    services: impl Iterator<Item = String>,
    first_work: u64,
) -> Vec<Explanation> {
    let mut state = start(scenario, Keep::Nothing);
    for service in services {
        state.cluster.parts_mut().0.explain(ExplainRequest { service, slot: None });
    }
    let outcome = Purpose::Causes.finish(state, first_work, &mut NoRunObserver);
    outcome.map(|outcome| outcome.simulation.explanations().to_vec()).unwrap_or_default()
}

/// A run at time zero.
pub(super) fn start(scenario: &Scenario, keep: Keep) -> RunState<'_> {
    let options = RunOptions { keep, ..RunOptions::default() };
    RunState::new(scenario, Arc::new(scenario.setup.clone()), scenario.seed, options)
}

#[cfg(test)]
mod tests {
    use sim_core::kernel::SimDuration;

    use super::*;
    use crate::runner::{NoRunObserver, run};
    use crate::{ScenarioOptions, library};

    #[test]
    fn a_further_run_ends_as_the_whole_run_does() {
        let mut shortened = 0;
        for name in effort::named(library::short_runs()) {
            let text = library::text(name).expect("the library has it");
            let mut scenario = Scenario::parse(text, name, &ScenarioOptions::default()).expect("it is valid");
            scenario.setup.until += SimDuration::from_secs(300);
            let whole = run(&scenario, RunOptions::default(), &mut NoRunObserver);
            let further =
                Purpose::Advice.run(&scenario, Keep::Nothing, work(&whole.simulation), &mut NoRunObserver);
            let further = further.expect("it takes no more work");
            assert_eq!(further.simulation.trace_hash(), whole.simulation.trace_hash(), "{name}");
            assert_eq!(further.judgements, whole.judgements, "{name}");
            assert_eq!(further.recording.measurements, whole.recording.measurements, "{name}");
            shortened += usize::from(further.simulation.events() < whole.simulation.events());
        }
        assert!(
            2 * shortened > effort::share_of_named(library::short_runs().count()),
            "only {shortened} runs have settled"
        );
    }
}
