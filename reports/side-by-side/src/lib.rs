//! A run under Swarm and the same workload under Kubernetes, on one clock. `docs/guides/kubernetes.md` is the manual.
//!
//! ```text
//! Swarm's recording --translation--> set-up --kubernetes::run--> outcome
//!         |                                                         |
//!         +------------> sides: the same series and events <--------+
//!                                      |
//!                       unmodelled, story, metrics, trials, chance, verdict, why --> text, json
//! ```
mod chance;
mod horizon;
mod json;
mod metrics;
mod requests;
mod settings;
mod sides;
mod story;
mod text;
mod translation;
mod trials;
mod unmodelled;
mod verdict;
mod why;
mod words;

use kubernetes::Outcome;
pub use kubernetes::setup::{Amount, Budget};
use reports::progress;
use sim_core::Recording;
use sim_core::kernel::SimTime;
use sim_core::model::{HostId, ObjectId, Setup};

pub use self::horizon::End;
pub use self::metrics::{Measure, Metric, Value};
pub use self::settings::Settings;
use self::sides::Side;
use self::translation::Translation;
use self::trials::Trial;
use self::unmodelled::GapFinder;
pub use self::why::{Explanation, UnknownSubject};
use self::words::System;

/// Both runs, and what can be said about them.
#[derive(Debug)]
#[non_exhaustive]
pub struct Comparison {
    seed: u64,
    end: End,
    /// The end that the scenario asks for. Both runs may go on beyond it.
    planned_end: SimTime,
    translation: Translation,
    outcome: Outcome,
    swarm: Side,
    kubernetes: Side,
    metrics: Vec<Metric>,
    trials: Vec<Trial>,
    has_details: bool,
}

/// The run of one translation under Kubernetes, and the series and events of both systems.
struct Runs {
    swarm: Side,
    kubernetes: Side,
    outcome: Outcome,
}

/// Runs a cluster under Kubernetes, and reports its progress.
fn run_kubernetes(setup: &kubernetes::Setup, seed: u64, until: SimTime) -> Outcome {
    kubernetes::cluster::run_with_progress(setup, seed, until, &mut |now| progress::report_time(now, until))
}

impl Comparison {
    /// Runs under Kubernetes what a recording of this set-up has, with the same seed and up to the same time. The facts of
    /// the recording must have been kept. The [`Settings`] are those of the set-up.
    #[doc(hidden)]
    #[must_use]
    pub fn new(setup: &Setup, recording: &Recording, end: End) -> Self {
        let seed = recording.census.names().seed();
        let mut translation = Translation::new(setup, recording);
        let run = |translation: &Translation| {
            let outcome = run_kubernetes(&translation.setup, seed, recording.ended);
            let swarm = Side::of_swarm(setup, recording, translation);
            let kubernetes = Side::of_kubernetes(translation, &outcome);
            Runs { swarm, kubernetes, outcome }
        };
        let mut runs = run(&translation);
        // Only a first run shows when and where Kubernetes can answer requests.
        if translation.align_requests([&runs.swarm, &runs.kubernetes]) {
            runs = run(&translation);
        }
        let Runs { swarm, kubernetes, outcome } = runs;
        translation.gaps = GapFinder {
            input: setup,
            recording,
            translation: &translation,
            outcome: &outcome,
            kubernetes: &kubernetes,
        }
        .gaps();
        let metrics = metrics::of(&swarm, &kubernetes, &translation.gaps);
        let planned_end = setup.until;
        Comparison {
            seed,
            end,
            planned_end,
            translation,
            outcome,
            swarm,
            kubernetes,
            metrics,
            trials: Vec::new(),
            has_details: false,
        }
    }

    /// Makes [`text`](Self::text) and [`notes`](Self::notes) show all metrics that differ, the whole story and all assumptions.
    #[must_use]
    pub fn with_details(self, has_details: bool) -> Self {
        Comparison { has_details, ..self }
    }

    /// Makes [`why`](Self::why) answer for an earlier time of the same run.
    #[doc(hidden)]
    #[must_use]
    pub fn rewound(self, time: SimTime) -> Self {
        Comparison { outcome: run_kubernetes(&self.translation.setup, self.seed, time), ..self }
    }

    /// A sentence for each reason for which something has no figures under Kubernetes.
    #[must_use]
    pub fn withheld(&self) -> Vec<String> {
        self.translation.gaps.sentences().into_iter().map(|(sentence, _)| sentence).collect()
    }

    /// The metrics of each service, and then of each source of requests, both in order of their names.
    #[must_use]
    pub fn metrics(&self) -> &[Metric] {
        &self.metrics
    }

    /// One metric of the service or source with this name.
    #[must_use]
    pub fn metric(&self, measure: Measure, subject: &str) -> Option<&Metric> {
        let is_about_requests = |measure| matches!(measure, Measure::RequestsSent | Measure::RequestsLost);
        let first = self.metrics.partition_point(|metric| {
            (is_about_requests(metric.measure), &*metric.subject) < (is_about_requests(measure), subject)
        });
        self.metrics[first..]
            .iter()
            .take_while(|metric| metric.subject == subject)
            .find(|metric| metric.measure == measure)
    }

    /// The containers that run on a host under Kubernetes at the end.
    #[must_use]
    pub fn containers_on(&self, host: HostId) -> u64 {
        self.kubernetes.services.values().filter_map(|run| run.containers.get(&host.index())).sum()
    }

    /// The series and events of the run under `system`.
    fn side(&self, system: System) -> &Side {
        system.pick([&self.swarm, &self.kubernetes])
    }

    /// The names of the hosts whose containers [`Measure::PerNode`] counts.
    fn hosts(&self, service: &str) -> Vec<&str> {
        let hosts = metrics::hosts_of([&self.swarm, &self.kubernetes], service);
        hosts.iter().map(|host| self.translation.setup.nodes[*host].name.as_str()).collect()
    }

    /// When both runs ended.
    #[must_use]
    pub fn ended(&self) -> SimTime {
        self.outcome.ended
    }
}
