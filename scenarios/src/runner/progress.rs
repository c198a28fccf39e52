//! A run in progress: it stops wherever an expectation looks at the cluster.
use std::borrow::Cow;
use std::sync::Arc;

use reports::analysis::verdict_notes::VerdictNotes;
use reports::locale::Locale;
use sim_core::kernel::{SimDuration, SimTime, SortedSet};
use sim_core::model::{FactRecord, Setup};
use sim_core::record::{Keep, Recorder};
use sim_core::{Simulation, View};

use super::condition::objectives;
use super::judge::Judge;
use super::{ALL_FACTS_MAX, RunObserver, RunOptions, RunOutcome, StateHashes};
use crate::Scenario;
use crate::cluster::{Cluster, Trial, Watcher};
use crate::expect::named_times;

/// Number of slices of a run. Observers learn after each how far the run is.
const SLICES: u64 = 200;
/// A longer run has more slices, so that its progress shows.
const SLICE_MAX: SimDuration = SimDuration::from_secs(600);
const FAST_FORWARD_SLICE_MAX: SimDuration = SimDuration::from_secs(3 * 3_600);

/// Observes nothing, and lets a long run omit repetitions.
pub struct WithoutRepetitions;

impl RunObserver for WithoutRepetitions {
    fn omits_repetitions_from(&self) -> Option<usize> {
        // Several of these runs share the memory.
        Some(ALL_FACTS_MAX / 4)
    }
}

/// When an expectation failed, and why.
#[derive(Clone, Debug)]
pub struct Unmet {
    /// The instant.
    pub at: SimTime,
    /// The index of the first condition that did not hold, and the value that it saw. None if the subject was missing, or
    /// if the conditions held although they must not.
    pub condition: Option<(usize, String)>,
}

/// Runs a scenario without state hashes, and returns for each expectation what it saw if it failed before the end.
pub fn run_for_unmet(scenario: &Scenario, locale: Locale) -> (RunOutcome, Vec<Option<Unmet>>) {
    let mut observer = StateHashes::None;
    let mut run = ScenarioRun::new(scenario, RunOptions::default(), &mut observer);
    while run.next_slice() {}
    let unmet = run.state.judge.unmet();
    (run.state.finish(locale), unmet)
}

/// A run in progress, executed in slices.
pub struct ScenarioRun<'a> {
    state: RunState<'a>,
    slice: SimDuration,
    observer: &'a mut dyn RunObserver,
    /// The number of facts that remained when repetitions were last omitted.
    facts_after_omission: Option<usize>,
}

impl<'a> ScenarioRun<'a> {
    /// A run that has not started.
    pub fn new(scenario: &'a Scenario, options: RunOptions, observer: &'a mut dyn RunObserver) -> Self {
        let mut state = RunState::new(scenario, Arc::new(scenario.setup.clone()), scenario.seed, options);
        match observer.state_hashes() {
            StateHashes::All => {}
            StateHashes::Last => state.hashed.retain(|time| *time == scenario.setup.until),
            StateHashes::None => state.hashed.clear(),
        }
        if observer.needs_messages() {
            state.cluster.capture_messages();
        } else if observer.needs_capture() {
            state.cluster.start_capture();
        }
        if let Some(options) = observer.series(scenario) {
            state.cluster.record_series(options);
        }
        ScenarioRun::resume(state, observer)
    }

    pub(super) fn resume(state: RunState<'a>, observer: &'a mut dyn RunObserver) -> Self {
        let until = state.scenario.setup.until;
        let jumps = state.cluster.simulation().skipped_time().is_some();
        let slice_max = if jumps { FAST_FORWARD_SLICE_MAX } else { SLICE_MAX };
        let slice = SimDuration::from_nanos((until.as_nanos() / SLICES).max(1)).min(slice_max);
        ScenarioRun { state, slice, observer, facts_after_omission: None }
    }

    /// Keeps only the facts that the texts of reports need.
    pub fn for_story(mut self) -> Self {
        self.state.cluster.omit_learned_backends();
        self
    }

    /// Continues by a slice, or to the next stop if that is nearer. Returns false if the run is over.
    pub fn next_slice(&mut self) -> bool {
        let Some(stop) = self.state.stops.first().copied() else { return false };
        let end = self.simulation().now() + self.slice;
        if end < stop {
            self.state.run_towards(stop, end, self.observer);
        } else {
            self.state.stops.pop_first();
            self.state.stop(stop, self.observer);
        }
        self.observer.reached(end.min(stop));
        reports::progress::report_time(end.min(stop), self.state.scenario.setup.until);
        self.observer.slice_over(self.state.cluster.simulation());
        self.omit_repetitions();
        true
    }

    /// Omits repetitions whenever the facts have doubled, which keeps the cost linear, and once more at the end.
    fn omit_repetitions(&mut self) {
        let Some(min) = self.observer.omits_repetitions_from() else { return };
        let RunState { cluster, stops, .. } = &mut self.state;
        let is_due = cluster.facts().len()
            >= self
                .facts_after_omission
                .map_or(min, |facts_after_omission| (2 * facts_after_omission).max(min / 4));
        if is_due || stops.is_empty() && self.facts_after_omission.is_some() {
            cluster.omit_repetitions();
            self.facts_after_omission = Some(cluster.facts().len());
        }
    }

    /// The current state of the simulation.
    pub fn simulation(&self) -> &Simulation {
        self.state.cluster.simulation()
    }

    /// Runs to the end, and words the judgements in a language.
    pub(super) fn complete(mut self, locale: Locale) -> RunOutcome {
        while self.next_slice() {}
        self.state.finish(locale)
    }

    /// The outcome so far.
    pub fn finish(self) -> RunOutcome {
        self.state.finish(Locale::ENGLISH)
    }
}

/// An unfinished run: its cluster and the state of its expectations. A clone is an independent fork.
#[derive(Clone)]
pub(super) struct RunState<'a> {
    pub(super) scenario: Cow<'a, Scenario>,
    pub(super) cluster: Cluster,
    pub(super) judge: Judge,
    /// The remaining times at which expectations look at the cluster, or its state is hashed.
    pub(super) stops: SortedSet<SimTime>,
    /// The stops at which the state is hashed.
    hashed: SortedSet<SimTime>,
    state_hashes: Vec<(SimTime, u64)>,
}

impl<'a> RunState<'a> {
    pub(super) fn new(scenario: &'a Scenario, setup: Arc<Setup>, seed: u64, options: RunOptions) -> Self {
        // A controller finds the answers to its commands among the facts.
        let keep = if scenario.controllers.is_empty() { options.keep } else { Keep::Facts };
        RunState::on(Cluster::new(setup, seed, keep), scenario, options)
    }

    /// Prepares a run of the scenario on a cluster that has not started.
    pub(super) fn on(mut cluster: Cluster, scenario: &'a Scenario, options: RunOptions) -> Self {
        let (simulation, recorder) = cluster.parts_mut();
        simulation.allow_fast_forward();
        if options.check {
            simulation.check_invariants();
        }
        if let Some(request) = options.explain {
            simulation.explain(request);
        }
        for expectation in &scenario.expectations {
            objectives::prepare(expectation, simulation);
        }
        let judge = Judge::new(scenario);
        if judge.asks_for_clients() {
            recorder.follow_clients(simulation);
        }
        cluster.start_processes(&scenario.controllers, &scenario.programs);
        let hashed = hashed_times(scenario, options.hash_every_second);
        let stops = stops(scenario, &hashed, judge.asks_for_clients());
        RunState {
            scenario: Cow::Borrowed(scenario),
            cluster,
            judge,
            stops,
            hashed,
            state_hashes: Vec::new(),
        }
    }

    /// Makes the run cheaper: it hashes no state, and ends once the cluster has settled for good.
    pub(super) fn abridged(mut self) -> Self {
        self.stop_when_settled();
        self.judge.usage = None;
        self.without_state_hashes()
    }

    /// Lets the run end once the cluster has settled for good. Nothing may be added to it afterwards.
    pub(super) fn stop_when_settled(&mut self) {
        self.cluster.parts_mut().0.stop_when_settled(self.scenario.setup.until);
    }

    pub(super) fn without_state_hashes(self) -> Self {
        RunState { hashed: SortedSet::new(), ..self }
    }

    /// Copies the scenario, so that the run can outlive it. No further state is hashed.
    pub(super) fn into_owned(self) -> RunState<'static> {
        let RunState { scenario, cluster, judge, stops, state_hashes, .. } = self;
        let scenario = Cow::Owned(scenario.into_owned());
        RunState { scenario, cluster, judge, stops, hashed: SortedSet::new(), state_hashes }
    }

    /// Handles everything before a time.
    pub(super) fn reach(&mut self, time: SimTime, observer: &mut dyn RunObserver) {
        while let Some(stop) = self.stops.first().copied().filter(|stop| *stop < time) {
            self.stops.pop_first();
            self.stop(stop, observer);
        }
        let RunState { cluster, judge, .. } = self;
        cluster.run_up_to(time, &mut JudgingWatcher { judge, observer });
    }

    /// Runs to the last stop.
    pub(super) fn run_to_end(&mut self, observer: &mut dyn RunObserver) {
        while let Some(stop) = self.stops.pop_first() {
            self.stop(stop, observer);
        }
    }

    /// Handles all events up to and including `to`, which must not be after `stop`, the next stop.
    pub(super) fn run_towards(&mut self, stop: SimTime, to: SimTime, observer: &mut dyn RunObserver) {
        let RunState { cluster, judge, .. } = self;
        cluster.run_towards(stop, to, &mut JudgingWatcher { judge, observer });
    }

    /// Runs to the end of an instant, and checks the expectations that name it.
    pub(super) fn stop(&mut self, stop: SimTime, observer: &mut dyn RunObserver) {
        self.run_towards(stop, stop, observer);
        let RunState { cluster, judge, .. } = self;
        let (simulation, recorder) = cluster.parts_mut();
        if recorder.clients_look(stop, simulation.view()) {
            judge.client_ended();
        }
        judge.pause(stop, recorder, simulation.view());
        if self.hashed.contains(&stop) {
            self.state_hashes.push((stop, simulation.state_hash()));
        }
    }

    /// Runs the cluster of a harness to the end, and judges its claims and the expectations. `begin` makes the first part of the run.
    pub(super) fn into_trial(
        self,
        observer: &mut dyn RunObserver,
        begin: impl FnOnce(&mut Self, &mut dyn RunObserver),
    ) -> Trial {
        let RunState { scenario, cluster, judge, stops, hashed, state_hashes } = self;
        let name = scenario.name.clone();
        Trial::of(cluster, &name, |cluster| {
            let mut state = RunState {
                scenario,
                cluster: cluster.fork_with_processes(),
                judge,
                stops,
                hashed,
                state_hashes,
            };
            begin(&mut state, observer);
            state.run_to_end(observer);
            *cluster = state.cluster;
            let logs = cluster.controller_logs().to_vec();
            let (simulation, recorder) = cluster.parts_mut();
            let (judgements, untested) =
                state.judge.finish(&state.scenario, (recorder, simulation), &logs, Locale::ENGLISH);
            cluster.untested = untested;
            judgements
        })
    }

    pub(super) fn finish(self, locale: Locale) -> RunOutcome {
        let RunState { scenario, mut cluster, judge, state_hashes, .. } = self;
        cluster.end_processes();
        let controllers = cluster.controller_logs().to_vec();
        let (mut simulation, recorder) = cluster.into_parts();
        let command_errors = judge.command_errors(&scenario, simulation.view());
        let (judgements, untested) = judge.finish(&scenario, (&recorder, &simulation), &controllers, locale);
        let recording = recorder.finish(&simulation);
        recording.check_obstacles(&mut simulation);
        let notes = VerdictNotes { untested, controllers, ..VerdictNotes::default() };
        RunOutcome { recording, judgements, state_hashes, simulation, command_errors, notes }
    }
}

/// All times at which expectations look at the cluster, or its state is hashed. The last one is the end.
fn stops(scenario: &Scenario, hashed: &SortedSet<SimTime>, asks_for_clients: bool) -> SortedSet<SimTime> {
    let until = scenario.setup.until;
    let mut stops = hashed.clone();
    if asks_for_clients {
        // A docker client can end without a fact, which is noticed at the next stop.
        stops.extend((1..SLICES).map(|slice| SimTime::from_nanos(until.as_nanos() / SLICES * slice)));
    }
    for expectation in &scenario.expectations {
        stops.extend(named_times(expectation.when));
    }
    stops.retain(|stop| *stop <= until);
    stops.insert(until);
    stops
}

/// The times at which the state is hashed: the last time of each expectation, the end, and every second on demand.
fn hashed_times(scenario: &Scenario, every_second: bool) -> SortedSet<SimTime> {
    let until = scenario.setup.until;
    let mut times: SortedSet<SimTime> =
        scenario.expectations.iter().filter_map(|expectation| expectation.when.last()).collect();
    if every_second {
        times.extend((0..=until.as_nanos() / 1_000_000_000).map(SimTime::from_secs));
    }
    times.retain(|time| *time <= until);
    times.insert(until);
    times
}

/// Checks the expectations, and passes everything on to the observer of the run.
pub(super) struct JudgingWatcher<'a> {
    pub(super) judge: &'a mut Judge,
    pub(super) observer: &'a mut dyn RunObserver,
}

impl Watcher for JudgingWatcher<'_> {
    fn fact(&mut self, record: &FactRecord, recorder: &Recorder) {
        self.judge.fact(record);
        self.observer.fact(record, recorder.objects());
    }

    fn instant_over(&mut self, time: SimTime, client_ended: bool, recorder: &Recorder, view: View<'_>) {
        if client_ended {
            self.judge.client_ended();
        }
        self.judge.instant_over(time, recorder, view);
        self.observer.instant_over(time, view);
    }

    fn silent_instant_over(&mut self, time: SimTime, recorder: &Recorder, view: View<'_>) {
        self.judge.instant_over(time, recorder, view);
    }

    fn needs_every_instant(&self) -> bool {
        self.judge.needs_every_instant()
    }
}
