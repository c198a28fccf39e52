//! The runs of a deployment, with several seeds.
use std::sync::Arc;

use scenarios::budget::Meter;

use super::start::StartCache;
use super::{Outcome, ServiceOutcome, Trial, in_parallel};
use crate::inputs::Prepared;

/// The runs of a deployment.
pub struct Runs<'a> {
    pub prepared: &'a Prepared,
    pub outcomes: Vec<Outcome>,
    /// Shared by all deployments that one plan tries.
    start_cache: Arc<StartCache>,
    /// Called after each run.
    meter: Meter<'a>,
}

impl<'a> Runs<'a> {
    /// A deployment that has not run yet.
    pub fn new(prepared: &'a Prepared, meter: Meter<'a>) -> Self {
        Runs { prepared, outcomes: Vec::new(), start_cache: Arc::default(), meter }
    }

    /// The runs of another deployment to the same cluster.
    pub fn variant(&self, prepared: &'a Prepared, seeds: impl IntoIterator<Item = u64>) -> Self {
        let mut runs = Runs { start_cache: Arc::clone(&self.start_cache), ..Runs::new(prepared, self.meter) };
        runs.add(seeds);
        runs
    }

    /// Runs the deployment with further seeds.
    pub fn add(&mut self, seeds: impl IntoIterator<Item = u64>) {
        let outcomes = self.all(seeds.into_iter().map(|seed| self.trial(seed)).collect());
        self.outcomes.extend(outcomes);
    }

    /// A trial of the unchanged deployment with `seed`. It has not run yet.
    pub fn trial(&self, seed: u64) -> Trial<'a> {
        let setup = Arc::clone(&self.prepared.setup);
        let deploy = self.prepared.deploy.clone();
        Trial {
            prepared: self.prepared,
            setup,
            deploy,
            seed,
            crash: None,
            keeps_story: false,
            is_bad_release: false,
        }
    }

    /// Runs `trials` in parallel, and returns their outcomes in the same order.
    pub fn all(&self, trials: Vec<Trial<'_>>) -> Vec<Outcome> {
        in_parallel(trials, self.meter, |trial| trial.run(&self.start_cache))
    }

    /// The outcome of a service, given by its full name, in each run that has it.
    pub fn of(&self, service: &str) -> impl Iterator<Item = &ServiceOutcome> {
        self.outcomes.iter().filter_map(move |outcome| outcome.services.get(service))
    }
}

/// The name of a service in the cluster.
pub fn full_name(runs: &Runs<'_>, service: &str) -> String {
    format!("{}_{service}", runs.prepared.deploy.stack)
}
