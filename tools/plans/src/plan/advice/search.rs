//! The search for the fewest rules that save the requests of each service. Every run tries a remedy for all services at once.
//!
//! Behind a proxy, no rule helps alone. So the search starts with all that apply.
use std::cmp::Reverse;
use std::sync::Arc;

use advice::search::{Experiment, Subject, search};
use advice::{Rule, ServiceOption, Symptom};
use from_stack::inputs::Prepared;
use from_stack::trial::{End, Runs, ServiceOutcome};
use sim_core::kernel::{SimDuration, SortIndirect, SortedSet};

use super::remedy::{Drafter, Remedy, sets, sets_label, with_remedies};

/// The most runs with each remedy.
const RUNS_MAX: usize = 3;
/// A remedy gets one run for this many of the plan, which has fewer the more they cost.
const RUNS_PER_TRY: usize = 4;

/// Whether a harm ends with the deployment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Persistence {
    #[default]
    Passing,
    /// The harm outlasts the deployment, or no run has shown that it ends.
    Unresolved,
}

/// The impact of a deployment on a service, in the worst of some runs. A negligible loss of requests counts as none.
pub(super) type Impact = reports::analysis::impact::Impact<Persistence>;

/// The worst impact on a service in any run. It is unresolved unless the service has converged in each run.
pub(super) fn impact(runs: &Runs<'_>, service: &str) -> Impact {
    let mut worst = Impact::default();
    for outcome in &runs.outcomes {
        let Some(run) = outcome.services.get(service) else { return unresolved_if(true, worst) };
        worst = unresolved_if(run.end != End::Converged || outcome.refusal.is_some(), worst);
        worst.outage = worst.outage.max(run.outage());
        let loss = run.requests.as_ref().filter(|loss| !loss.is_small());
        worst.failed_requests = worst.failed_requests.max(loss.map_or(0, |loss| loss.lost));
    }
    worst
}

pub(super) fn unresolved_if(condition: bool, impact: Impact) -> Impact {
    if condition { Impact { kind: Persistence::Unresolved, ..impact } } else { impact }
}

/// True if a run has sent no requests to a service.
pub(super) fn is_unmeasured(runs: &Runs<'_>, service: &str) -> bool {
    runs.of(service).any(|run| run.requests.is_none())
}

/// The loss that a remedy has to halve, whether or not the service converges without it.
pub(super) fn loss(runs: &Runs<'_>, service: &str) -> Impact {
    Impact { kind: Persistence::Passing, ..impact(runs, service) }
}

/// The number of runs with a remedy, besides those for the worst cases.
pub(super) fn tries(runs: &Runs<'_>) -> usize {
    (runs.outcomes.len() / RUNS_PER_TRY).clamp(1, RUNS_MAX)
}

/// The seeds with which remedies are tried: the first ones, and that of the worst run of each service. Without it, a rare loss
/// would seem to be cured by anything.
pub(super) fn seeds<'a>(
    runs: &Runs<'_>,
    first: usize,
    remedies: impl IntoIterator<Item = &'a Remedy>,
) -> SortedSet<u64> {
    let worst = |remedy: &Remedy| {
        let harm = |run: &&ServiceOutcome| {
            (run.end != End::Converged, run.outage(), run.failed_requests(), Reverse(run.seed))
        };
        runs.of(&remedy.service).max_by_key(harm).map(|run| run.seed)
    };
    (1..=first as u64).chain(remedies.into_iter().filter_map(worst)).collect()
}

/// The remedy that the search has found for a service.
pub(super) struct Found {
    pub(super) remedy: Remedy,
    /// What remains once the proxy has read the label of the remedy, if it has one.
    pub(super) impact: Impact,
    /// The outage with each of several rules alone, if all of them were tried so.
    pub(super) alone: Vec<(String, SimDuration)>,
}

/// A remedy for each of these services, by their full names.
pub(super) fn against_outage(drafter: &Drafter<'_>, services: &[&str]) -> Vec<Option<Found>> {
    let rules_by_service: Vec<Vec<&Rule>> =
        services.iter().map(|service| drafter.rules(service, Symptom::Outage)).collect();
    let without = |left_out: &[ServiceOption]| {
        let is_kept = |rule: &&Rule| !left_out.iter().any(|option| sets(rule, *option));
        rules_by_service
            .iter()
            .map(|rules| rules.iter().copied().filter(is_kept).collect())
            .enumerate()
            .collect()
    };
    // The two ways to overlap tasks are alternatives, and the nodes may have room for neither.
    let order = ServiceOption::UpdateOrder;
    let replicas = ServiceOption::Replicas;
    let rounds = vec![without(&[replicas]), without(&[order]), without(&[order, replicas])];
    let mut subjects: Vec<_> =
        services.iter().map(|service| Subject::new(loss(drafter.runs, service), false)).collect();
    let prepared = with_labels_deployed(drafter, services, &rules_by_service);
    search(&mut Deployments { drafter, services, prepared }, &mut subjects, rounds);
    let found = |subject: &Subject<Deployments<'_>>| {
        let (remedy, impact) = subject.found()?;
        let alone = |rule: &&'static Rule| Some((rule.name.to_owned(), subject.impact_with(&[rule])?.outage));
        let alone: Option<Vec<_>> = remedy.rules.iter().map(alone).collect();
        let alone = alone.filter(|all| all.len() > 1 && !remedy.has_label()).unwrap_or_default();
        Some(Found { remedy: remedy.clone(), impact, alone })
    };
    subjects.iter().map(found).collect()
}

/// Further runs of the planned deployment.
struct Deployments<'a> {
    drafter: &'a Drafter<'a>,
    services: &'a [&'a str],
    prepared: Prepared,
}

impl Experiment for Deployments<'_> {
    type Step = &'static Rule;
    type Remedy = Remedy;
    type Harm = Persistence;
    const SHARES_TRIALS: bool = true;

    fn work(&self) -> u64 {
        self.drafter.runs.outcomes[0].work * tries(self.drafter.runs) as u64
    }

    fn remedy(&self, subject: usize, rules: &[&'static Rule]) -> Option<Remedy> {
        self.drafter.remedy(self.services[subject], rules)
    }

    /// The rules that the search may drop from a remedy. A health check that the user would have to write goes first.
    /// The label for the proxy stays: a few runs can do without it, if their polls happen to come at the right moment.
    fn optional_steps(&self, remedy: &Remedy) -> Vec<&'static Rule> {
        let mut rules: Vec<&Rule> =
            remedy.rules.iter().rev().copied().filter(|rule| !sets_label(rule)).collect();
        rules.sort_indirect_by_key(|rule| remedy.is_complete() || !sets(rule, ServiceOption::HealthTest));
        rules
    }

    fn measure(&mut self, remedies: &[Remedy], others: &[&Remedy]) -> Vec<Option<Impact>> {
        let planned = self.drafter.runs;
        self.prepared.deploy =
            with_remedies(&planned.prepared.deploy, remedies.iter().chain(others.iter().copied()));
        let runs = planned.variant(&self.prepared, seeds(planned, tries(planned), remedies));
        let impact_with = |remedy: &Remedy| {
            unresolved_if(is_unmeasured(&runs, &remedy.service), impact(&runs, &remedy.service))
        };
        remedies.iter().map(impact_with).map(Some).collect()
    }
}

/// The plan with the labels for the proxy deployed beforehand. The deployment that adds one ends tasks before the proxy has
/// read it, which would hide what it does for all later ones.
fn with_labels_deployed(drafter: &Drafter<'_>, services: &[&str], rules: &[Vec<&'static Rule>]) -> Prepared {
    let label = |(service, rules): (&&str, &Vec<&'static Rule>)| {
        drafter.remedy(service, &[*rules.iter().find(|rule| sets_label(rule))?])
    };
    let labels: Vec<Remedy> = services.iter().zip(rules).filter_map(label).collect();
    let mut prepared = drafter.runs.prepared.clone();
    if let Some(was) = &mut prepared.was {
        *was = with_remedies(was, &labels);
    } else {
        for label in &labels {
            let existing = &mut Arc::make_mut(&mut prepared.setup).initial.existing.services;
            let specs = existing.iter_mut().map(|service| &mut service.create.spec);
            specs.filter(|spec| spec.annotations.name == label.service).for_each(|spec| label.apply_to(spec));
        }
    }
    prepared
}
