//! Runs a scenario and checks its expectations.
//!
//! The runner only observes: apart from the timeline, it adds nothing to the simulation. So expectations, recordings
//! and output never change the hashes of an exact run. Conditions are checked when something that they concern has changed,
//! and at the times that the expectations name. Those that can change without a fact are checked at every instant of their
//! span.
mod alike;
mod belief;
mod condition;
mod containers;
mod coverage;
mod data;
pub mod further;
mod groups;
mod judge;
pub mod live;
mod observation;
pub mod paused;
pub mod progress;
mod support;
mod text;
mod tracker;
pub mod without;

use std::sync::Arc;

use reports::analysis::untested::{Untested, UntestedKind};
use reports::analysis::verdict_notes::VerdictNotes;
use reports::formats::controllers::{CONTROLLER_LINES_MAX, controllers_text};
use reports::locale::Locale;
use sim_core::kernel::{SimTime, SortedSet};
use sim_core::metrics::ObjectIndex;
use sim_core::metrics::time_series::SeriesOptions;
use sim_core::model::{ExplainRequest, FactRecord};
use sim_core::record::{Keep, Recording};
use sim_core::{Simulation, View};

pub use self::alike::{Alike, families};
pub(crate) use self::condition::objectives;
use self::progress::{RunState, ScenarioRun};
use crate::cluster::{Cluster, Harness, RunFailure, Trial, without_replayed_commands};
pub use crate::expect::{Judgement, Verdict};
use crate::{Scenario, load};

/// With fewer facts, a run keeps them all even if it may omit repetitions.
pub const ALL_FACTS_MAX: usize = 100_000;

/// Options of a run.
#[derive(Clone, Debug, Default)]
pub struct RunOptions {
    /// Whether facts are kept.
    pub keep: Keep,
    /// Whether all invariants are checked after every event.
    pub check: bool,
    /// Tasks whose placement is to be explained.
    pub explain: Option<ExplainRequest>,
    /// Whether the state is hashed every virtual second.
    pub hash_every_second: bool,
}

/// Observes a run while it happens.
pub trait RunObserver {
    /// A fact was recorded.
    fn fact(&mut self, _record: &FactRecord, _objects: &ObjectIndex) {}

    /// Nothing more happens at this instant.
    fn instant_over(&mut self, _time: SimTime, _view: View<'_>) {}

    /// The run has reached this time.
    fn reached(&mut self, _time: SimTime) {}

    /// The run pauses between two of its slices.
    #[doc(hidden)]
    fn slice_over(&mut self, _simulation: &Simulation) {}

    /// True if the run is for the page, which needs more than facts: see [`Simulation::start_capture`].
    fn needs_capture(&self) -> bool {
        false
    }

    /// The state hashes that are read. The others are left out.
    #[doc(hidden)]
    fn state_hashes(&self) -> StateHashes {
        StateHashes::All
    }

    /// True if the capture must have every message between agents and managers, as for the drawing of the essay.
    #[doc(hidden)]
    fn needs_messages(&self) -> bool {
        false
    }

    /// How to record the time series of a scenario, if something will read them. The page does.
    #[doc(hidden)]
    fn series(&self, scenario: &Scenario) -> Option<SeriesOptions> {
        self.needs_capture().then(|| scenario.default_series().without_task_table())
    }

    /// The number of kept facts at which the run begins to drop repeated ones: see [`Cluster::omit_repetitions`]. `None`
    /// keeps all facts. The observer sees every fact in either case.
    fn omits_repetitions_from(&self) -> Option<usize> {
        None
    }
}

/// Which state hashes a run computes. As an observer, it observes nothing.
#[derive(Clone, Copy, Debug)]
pub enum StateHashes {
    /// Those at the times of expectations, and at the end.
    All,
    /// The one at the end.
    Last,
    /// None. The run cannot be printed with its verdict.
    None,
}

impl RunObserver for StateHashes {
    fn state_hashes(&self) -> StateHashes {
        *self
    }
}

/// Observes nothing.
#[derive(Clone, Copy, Debug, Default)]
pub struct NoRunObserver;

impl RunObserver for NoRunObserver {}

/// Observes nothing, and records the time series with these options.
impl RunObserver for SeriesOptions {
    fn series(&self, _scenario: &Scenario) -> Option<SeriesOptions> {
        Some(*self)
    }
}

impl Scenario {
    /// The time series with the default step for its length and size.
    #[doc(hidden)]
    #[must_use]
    pub fn default_series(&self) -> SeriesOptions {
        SeriesOptions::automatic(self.setup.until, self.series_width())
    }

    /// The size of one step of its time series, which limits the number of steps.
    #[doc(hidden)]
    #[must_use]
    pub fn series_width(&self) -> usize {
        let created: SortedSet<_> = self.creations().map(|create| &create.spec.annotations.name).collect();
        let services = created.len() + self.setup.initial.services.len();
        reports::formats::data_tables::series_width(
            self.setup.hosts.len(),
            services,
            self.setup.traffic.len(),
        )
    }
}

/// A finished run.
pub struct RunOutcome {
    /// The cluster at the end, with its hashes and violated invariants.
    pub simulation: Simulation,
    /// The recorded metrics and facts.
    pub recording: Recording,
    /// The result of each expectation, in the order of the file.
    pub judgements: Vec<Judgement>,
    /// The state hash at the times that expectations name (or every second), and at the end.
    pub state_hashes: Vec<(SimTime, u64)>,
    /// One line for each command that names an object that does not exist, with its errors as the client prints them.
    /// Commands with an `id` are left out: expectations can say that they fail.
    pub command_errors: Vec<String>,
    /// What stands beside the verdict.
    #[doc(hidden)]
    pub notes: VerdictNotes,
}

impl RunOutcome {
    /// True if no expectation failed and no invariant was violated.
    #[must_use]
    pub fn passed(&self) -> bool {
        let failed = self.judgements.iter().any(|judgement| judgement.verdict == Verdict::Failed);
        !failed && self.simulation.violations().is_empty() && self.notes.controller_defect().is_none()
    }

    /// The inputs that had no effect, and the expectations that passed without evidence, in the order of their lines. They do not
    /// affect [`RunOutcome::passed`].
    #[must_use]
    pub fn untested(&self) -> &[Untested] {
        &self.notes.untested
    }
}

/// Runs a scenario to its end.
pub fn run(scenario: &Scenario, options: RunOptions, observer: &mut dyn RunObserver) -> RunOutcome {
    run_in(scenario, options, observer, Locale::ENGLISH)
}

/// Like [`run`], with the words of its judgements in a language.
pub fn run_in(
    scenario: &Scenario,
    options: RunOptions,
    observer: &mut dyn RunObserver,
    locale: Locale,
) -> RunOutcome {
    ScenarioRun::new(scenario, options, observer).complete(locale)
}

/// Like [`run`], but keeps only the facts that the texts of reports need: see [`Cluster::omit_learned_backends`].
pub fn run_for_story(scenario: &Scenario, options: RunOptions, observer: &mut dyn RunObserver) -> RunOutcome {
    ScenarioRun::new(scenario, options, observer).for_story().complete(Locale::ENGLISH)
}

impl Harness {
    /// Gives a scenario the programs of this harness, and the declarations that it lacks.
    ///
    /// # Errors
    /// If a controller has no program, or no host.
    #[doc(hidden)]
    pub fn bind(&self, scenario: &mut Scenario) -> Result<(), RunFailure> {
        self.declare_processes(&scenario.setup, &mut scenario.controllers, &mut scenario.programs)
    }

    /// Runs a scenario to its end, and returns the cluster as it is then.
    ///
    /// # Errors
    /// The first claim that has failed, or else the expectations of the scenario that did. A mistake in the test itself is an
    /// error too: see [`RunFailure`].
    pub fn run(&self, scenario: &Scenario) -> Result<Cluster, RunFailure> {
        let Trial { cluster, mut failure, reached, .. } = self.trial(scenario);
        if let Some(RunFailure::Invariant(broken)) = &mut failure {
            broken.causes +=
                &controllers_text(cluster.controller_logs(), CONTROLLER_LINES_MAX, Locale::ENGLISH)
                    .to_string();
        }
        let unreached = reached.into_iter().find(|(_, held)| !held.has_held());

        // A controller that always fails, or that its interrupt has missed, has not been put to the test.
        let is_of_controller = |entry: &&Untested| {
            matches!(entry.kind, UntestedKind::Controller | UntestedKind::Fault)
                && cluster.controller_logs().iter().any(|log| log.name == entry.subject)
        };
        let missed: Vec<Untested> = cluster.untested.iter().filter(is_of_controller).cloned().collect();
        let missed = (!missed.is_empty()).then_some(RunFailure::NotTested(missed));
        failure
            .or(unreached.map(|(name, _)| RunFailure::NeverReached(name)))
            .or(missed)
            .map_or(Ok(cluster), Err)
    }

    /// Runs a scenario as one of many. Unlike in [`Harness::run`], a `sometimes` claim that never held is no failure.
    #[doc(hidden)]
    #[must_use]
    pub fn trial(&self, scenario: &Scenario) -> Trial {
        self.observed_trial(scenario, &mut NoRunObserver)
    }

    /// Like [`Harness::trial`], and shows the run to an observer.
    #[doc(hidden)]
    #[must_use]
    pub fn observed_trial(&self, scenario: &Scenario, observer: &mut dyn RunObserver) -> Trial {
        let scenario = &mut scenario.clone();
        if let Err(failure) = self.bind(scenario) {
            return Trial::refused(self.start(scenario), failure);
        }
        let run = |observer: &mut dyn RunObserver| {
            let cluster = self.start_with(scenario, self.looks_at_every_instant());
            RunState::on(cluster, scenario, RunOptions::default())
                .without_state_hashes()
                .into_trial(observer, |_, _| ())
        };
        let mut trial = run(observer);
        if self.runs_twice
            && let Some(time) = trial.diverges_at(&run(&mut NoRunObserver))
        {
            trial.failure = Some(RunFailure::NotDeterministic(time));
            trial.entries = Vec::new();
        }
        trial.cluster.untested.retain(|entry| !self.supplies(entry));
        trial
    }

    /// The cluster of a scenario at time zero. Its timeline happens as you let time pass; its expectations are not checked.
    /// It does not use fast-forward, and starts no [process](Harness::process).
    #[must_use]
    pub fn start(&self, scenario: &Scenario) -> Cluster {
        self.start_with(scenario, true)
    }

    fn start_with(&self, scenario: &Scenario, is_exact: bool) -> Cluster {
        let mut setup = scenario.setup.clone();
        if is_exact && setup.fast_forward.is_some() {
            setup.fast_forward = None;
            // Other managers lead in an exact run.
            crate::generated::generate(&mut setup, scenario.seed);
        }
        let has_own_controllers = !self.controller_intervals().is_empty();
        if has_own_controllers {
            setup.timeline = without_replayed_commands(&setup, &scenario.command_names);
        }
        let setup = load::played_with(Arc::new(setup), scenario.seed);
        let mut cluster = self.start_setup(setup, scenario.seed, Keep::Facts);
        cluster.adopt_replayed_commands(&scenario.command_names, has_own_controllers);
        cluster
    }
}
