//! Scenarios that only differ in when something happens, or in what happens late. Their common prefix is simulated once.
use std::borrow::Cow;
use std::sync::Arc;

use reports::locale::Locale;
use sim_core::metrics::time_series::SeriesOptions;
use sim_core::model::Setup;
use sim_core::model::setup::TimelineEntry;

use super::paused::can_fork;
use super::progress::{JudgingWatcher, RunState};
use super::{NoRunObserver, RunOptions, RunOutcome};
use crate::Scenario;

/// A scenario with its index in the list.
type Indexed<'a> = (usize, &'a Scenario);

/// Scenarios with the same cluster, expectations and end.
#[derive(Clone, Debug)]
pub struct Alike<'a> {
    scenarios: Vec<Indexed<'a>>,
}

/// Groups scenarios that are alike. Each keeps its index in the list.
#[must_use]
pub fn families(scenarios: &[Scenario]) -> Vec<Alike<'_>> {
    let mut families: Vec<Alike<'_>> = Vec::new();
    // For each family, its set-up without the timeline.
    let mut clusters: Vec<Setup> = Vec::new();

    for (index, scenario) in scenarios.iter().enumerate() {
        let cluster = Setup { timeline: Vec::new(), ..scenario.setup.clone() };
        let fits = |(family, other): &(&mut Alike<'_>, &Setup)| {
            let (_, first) = family.scenarios[0];
            can_fork(first)
                && can_fork(scenario)
                && (&first.expectations, first.is_cut_short)
                    == (&scenario.expectations, scenario.is_cut_short)
                && **other == cluster
        };
        match families.iter_mut().zip(&clusters).find(fits) {
            Some((family, _)) => family.scenarios.push((index, scenario)),
            None => {
                families.push(Alike { scenarios: vec![(index, scenario)] });
                clusters.push(cluster);
            }
        }
    }
    families
}

impl Alike<'_> {
    /// Runs all scenarios with a seed. `finished` gets the index of each, and the outcome that [`run`](super::run) would give.
    pub fn run(&self, seed: u64, finished: &mut dyn FnMut(usize, &RunOutcome)) {
        self.run_from(self.start(seed), finished);
    }

    /// Like [`Alike::run`], without [`RunOutcome::state_hashes`], which saves a sixth of a small run.
    pub fn run_without_state_hashes(&self, seed: u64, finished: &mut dyn FnMut(usize, &RunOutcome)) {
        self.run_for_figures(seed, |_| None, finished);
    }

    /// Like [`Alike::run_without_state_hashes`], with time series if `series` asks for them for any of the scenarios.
    pub fn run_for_figures(
        &self,
        seed: u64,
        series: fn(&Scenario) -> Option<SeriesOptions>,
        finished: &mut dyn FnMut(usize, &RunOutcome),
    ) {
        let mut state = self.start(seed).without_state_hashes();
        if let Some(options) = self.scenarios.iter().find_map(|(_, scenario)| series(scenario)) {
            state.cluster.record_series(options);
        }
        self.run_from(state, finished);
    }

    fn start(&self, seed: u64) -> RunState<'_> {
        let (_, first) = self.scenarios[0];
        let setup = match self.scenarios[..] {
            [(_, only)] => only.setup.clone(),
            _ => Setup { timeline: Vec::new(), ..first.setup.clone() },
        };
        RunState::new(first, Arc::new(setup), seed, RunOptions::default())
    }

    fn run_from(&self, state: RunState<'_>, finished: &mut dyn FnMut(usize, &RunOutcome)) {
        match self.scenarios[..] {
            [only] => finish_group(state, &[only], finished),
            _ => branch(state, self.scenarios.clone(), 0, finished),
        }
    }
}

/// Continues scenarios that were the same up to an entry of their timelines, and forks the run where they differ. The
/// largest group goes on in the loop, so the depth of the recursion is logarithmic in the number of scenarios.
fn branch(
    mut state: RunState<'_>,
    mut scenarios: Vec<Indexed<'_>>,
    mut entry: usize,
    finished: &mut dyn FnMut(usize, &RunOutcome),
) {
    loop {
        let times = scenarios.iter().filter_map(|(_, scenario)| Some(scenario.setup.timeline.get(entry)?.at));
        let Some(time) = times.min() else {
            return finish_group(state, &scenarios, finished);
        };
        state.reach(time, &mut NoRunObserver);
        // The scenarios grouped by their entry at this time; None for those that have none.
        let mut groups: Vec<(Option<&TimelineEntry>, Vec<Indexed<'_>>)> = Vec::new();
        for (index, scenario) in scenarios {
            let next_entry = scenario.setup.timeline.get(entry).filter(|entry| entry.at == time);
            match groups.iter_mut().find(|(known, _)| *known == next_entry) {
                Some((_, group)) => group.push((index, scenario)),
                None => groups.push((next_entry, vec![(index, scenario)])),
            }
        }
        let largest = (0..groups.len()).max_by_key(|index| groups[*index].1.len()).unwrap_or(0);
        let (next_of_largest, largest) = groups.swap_remove(largest);
        for (next_entry, group) in groups {
            let mut fork = state.clone();
            let entered = apply_entry(&mut fork, next_entry);
            branch(fork, group, entry + entered, finished);
        }
        entry += apply_entry(&mut state, next_of_largest);
        scenarios = largest;
    }
}

/// Applies an entry of the timeline, if there is one. Returns the number of applied entries.
fn apply_entry(state: &mut RunState<'_>, entry: Option<&TimelineEntry>) -> usize {
    let Some(entry) = entry else { return 0 };
    let RunState { cluster, judge, .. } = state;
    cluster.enter(entry.stimulus.clone(), &mut JudgingWatcher { judge, observer: &mut NoRunObserver });
    1
}

/// Runs to the end, and reports the outcome for each of `scenarios`, which have equal timelines.
fn finish_group<'a>(
    mut state: RunState<'a>,
    scenarios: &[Indexed<'a>],
    finished: &mut dyn FnMut(usize, &RunOutcome),
) {
    state.scenario = Cow::Borrowed(scenarios[0].1);
    state.run_to_end(&mut NoRunObserver);
    let outcome = state.finish(Locale::ENGLISH);
    scenarios.iter().for_each(|(index, _)| finished(*index, &outcome));
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::runner::run;
    use crate::{ScenarioOptions, library};

    #[test]
    fn scenarios_with_other_settings_share_nothing() {
        let parse = |heartbeat: &str| {
            let sets = vec![("settings.heartbeat".to_owned(), heartbeat.to_owned())];
            let text = library::text("worker-failure").expect("the library has it");
            Scenario::parse(text, "varied", &ScenarioOptions { sets, ..ScenarioOptions::default() })
                .unwrap_or_else(|errors| panic!("{errors}"))
        };
        let scenarios = ["2s", "3s", "2000ms"].map(parse);
        let sizes: Vec<usize> = families(&scenarios).iter().map(|family| family.scenarios.len()).collect();
        assert_eq!(sizes, [2, 1]);
    }

    #[test]
    fn a_shared_past_changes_no_result() {
        let text = library::text("worker-failure")
            .expect("the library has it")
            .replace("at: 30s", "at: \"${lost}\"");
        let text = format!("{text}params: {{ lost: 30s }}\n");
        let parse = |lost: &str| {
            let sets = vec![("lost".to_owned(), lost.to_owned())];
            let options = ScenarioOptions { sets, ..ScenarioOptions::default() };
            Scenario::parse(&text, "varied", &options).unwrap_or_else(|errors| panic!("{errors}"))
        };
        let scenarios: Vec<Scenario> = ["30s", "10s", "30s", "40s", "20500ms"].map(parse).into();
        let families = families(&scenarios);
        assert_eq!(families.len(), 1);
        for seed in 0..3 {
            let mut hashes = vec![None; scenarios.len()];
            let mut add = |index: usize, outcome: &RunOutcome| {
                let alone = Scenario { seed, ..scenarios[index].clone() };
                let alone = run(&alone, RunOptions::default(), &mut NoRunObserver);
                assert_eq!(outcome.simulation.trace_hash(), alone.simulation.trace_hash(), "{index}");
                assert_eq!(outcome.state_hashes, alone.state_hashes, "{index}");
                assert_eq!(outcome.judgements, alone.judgements, "{index}");
                assert_eq!(outcome.recording.measurements, alone.recording.measurements, "{index}");
                hashes[index] = Some(outcome.simulation.trace_hash());
            };
            families[0].run(seed, &mut add);
            assert!(hashes.iter().all(Option::is_some) && hashes[0] == hashes[2] && hashes[0] != hashes[1]);
        }
    }
}
