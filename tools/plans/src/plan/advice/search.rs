//! Finds the fewest rules that save the requests of each service. Every run tries a remedy for all services at once.
//!
//! Behind a proxy, no rule helps alone. So the search starts with all that apply, and takes away those that are not needed.
use std::ops::RangeInclusive;
use std::sync::Arc;

use scenarios::advice::{Rule, ServiceOption, Symptom};
use sim_core::kernel::SimDuration;

use super::remedy::{Drafter, Remedy, sets, sets_label, with_remedies};
use crate::inputs::Prepared;
use crate::trial::{End, Outcome, Runs};

/// The most runs with each remedy.
const RUNS_MAX: usize = 3;
const RUNS_BEHIND_PROXY_MAX: usize = 5;
/// A remedy gets one run for this many of the plan, which has fewer the more they cost.
const RUNS_PER_TRY: usize = 4;

/// The impact of a deployment on a service, in the worst of some runs. Ordered by its fields: less is better.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Impact {
    /// The service does not converge, or docker refuses the deployment.
    pub(super) is_stuck: bool,
    /// A run has sent it no requests.
    pub(super) is_unmeasured: bool,
    pub(super) outage: SimDuration,
    /// Zero if the loss is negligible.
    failed_requests: u64,
}

impl Impact {
    pub(super) fn worst_of(outcomes: &[Outcome], service: &str) -> Self {
        let mut worst = Impact::default();
        for outcome in outcomes {
            let Some(service) = outcome.services.get(service) else {
                return Impact { is_stuck: true, ..worst };
            };
            worst.is_stuck |= service.end != End::Converged || outcome.refusal.is_some();
            worst.is_unmeasured |= service.requests.is_none();
            worst.outage = worst.outage.max(service.outage());
            let loss = service.requests.as_ref().filter(|loss| !loss.is_small());
            worst.failed_requests = worst.failed_requests.max(loss.map_or(0, |loss| loss.lost));
        }
        worst
    }

    /// True if the service converges, with at most half of the outage and of the failed requests.
    pub(super) fn halves(self, before: Impact) -> bool {
        !self.is_stuck
            && !self.is_unmeasured
            && self.outage.times(2) <= before.outage
            && self.failed_requests * 2 <= before.failed_requests
    }

    /// True if the service converges, with fewer failed requests and no longer outage.
    pub(super) fn is_below(self, before: Impact) -> bool {
        self.is_about(before) && self.failed_requests < before.failed_requests
    }

    /// True if it is at most a tenth worse.
    fn is_about(self, other: Impact) -> bool {
        !self.is_stuck
            && !self.is_unmeasured
            && self.outage.times(10) <= other.outage.times(11)
            && self.failed_requests * 10 <= other.failed_requests * 11
    }

    /// True if requests were sent, and more than a few have failed.
    pub(super) fn loses_requests(self) -> bool {
        !self.is_unmeasured && self.failed_requests > 0
    }
}

/// The seeds with which a remedy is tried.
fn seeds(runs: &Runs<'_>) -> RangeInclusive<u64> {
    1..=(runs.outcomes.len() / RUNS_PER_TRY).clamp(1, RUNS_MAX) as u64
}

/// The seeds of the last trial. Each has the polls of proxies at another time.
pub(super) fn last_seeds(runs: &Runs<'_>, has_proxy: bool) -> RangeInclusive<u64> {
    if has_proxy { 1..=(runs.outcomes.len() / 2).clamp(2, RUNS_BEHIND_PROXY_MAX) as u64 } else { seeds(runs) }
}

/// The search for one service.
pub(super) struct Search {
    service: String,
    before: Impact,
    tried: Vec<(Remedy, Impact)>,
    /// An index of `tried`.
    best: Option<usize>,
}

impl Search {
    pub(super) fn best(&self) -> Option<&Remedy> {
        self.best.map(|index| &self.tried[index].0)
    }

    /// The outage with each of several rules alone, if all of them were tried so.
    pub(super) fn alone(&self) -> Vec<(String, SimDuration)> {
        let rules = self.best().filter(|best| !best.has_label()).map_or(&[][..], |best| &best.rules);
        let alone =
            |rule: &&'static Rule| Some((rule.name.to_owned(), self.tried[self.find(&[rule])?].1.outage));
        rules.iter().map(alone).collect::<Option<Vec<_>>>().filter(|all| all.len() > 1).unwrap_or_default()
    }

    fn find(&self, rules: &[&'static Rule]) -> Option<usize> {
        let is_same = |known: &[&Rule]| {
            known.len() == rules.len()
                && known.iter().zip(rules).all(|(one, other)| std::ptr::eq(*one, *other))
        };
        self.tried.iter().position(|(remedy, _)| is_same(&remedy.rules))
    }

    pub(super) fn best_impact(&self) -> Impact {
        self.best.map_or(self.before, |index| self.tried[index].1)
    }
}

/// A search for each of these services, by their full names.
pub(super) fn against_outage(drafter: &Drafter<'_>, services: &[&str]) -> Vec<Search> {
    let search = |service: &&str| Search {
        service: (*service).to_owned(),
        before: Impact::worst_of(&drafter.runs.outcomes, service),
        tried: Vec::new(),
        best: None,
    };
    let mut searches: Vec<Search> = services.iter().map(search).collect();
    let all: Vec<Vec<&Rule>> =
        services.iter().map(|service| drafter.rules(service, Symptom::Outage)).collect();
    let start_of_runs = with_labels_deployed(drafter, services, &all);
    // The two ways to overlap tasks are alternatives, and the nodes may have room for neither.
    let (order, replicas) = (ServiceOption::UpdateOrder, ServiceOption::Replicas);
    for left_out in [&[replicas][..], &[order], &[order, replicas]] {
        let start = |(search, all): (&Search, &Vec<&'static Rule>)| {
            let is_open = search.best.is_none()
                && (left_out.len() == 1 || search.tried.iter().all(|(_, impact)| impact.is_stuck));
            let rules = all.iter().copied().filter(|rule| !left_out.iter().any(|option| sets(rule, *option)));
            rules.filter(|_| is_open).collect()
        };
        let starts = searches.iter().zip(&all).map(start).collect();
        try_all(drafter, &start_of_runs, &mut searches, starts, |search, impact| {
            impact.halves(search.before)
        });
    }
    let orders: Vec<Vec<&Rule>> = searches.iter().map(|search| least_wanted_first(search.best())).collect();
    for round in 0..orders.iter().map(Vec::len).max().unwrap_or(0) {
        let smaller = |(search, order): (&Search, &Vec<&Rule>)| match (search.best(), order.get(round)) {
            (Some(best), Some(next)) => {
                best.rules.iter().copied().filter(|rule| !std::ptr::eq(*rule, *next)).collect()
            }
            _ => Vec::new(),
        };
        let smaller = searches.iter().zip(&orders).map(smaller).collect();
        try_all(drafter, &start_of_runs, &mut searches, smaller, |search, impact| {
            impact.is_about(search.best_impact()) && impact.halves(search.before)
        });
    }
    searches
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

/// The order in which rules are taken away. A health check that the user would have to write goes first. The label
/// for the proxy stays: a few runs can do without it, if their polls happen to come at the right moment.
fn least_wanted_first(remedy: Option<&Remedy>) -> Vec<&'static Rule> {
    let Some(remedy) = remedy else { return Vec::new() };
    let mut rules: Vec<&Rule> = remedy.rules.iter().rev().copied().filter(|rule| !sets_label(rule)).collect();
    rules.sort_by_key(|rule| remedy.is_complete() || !sets(rule, ServiceOption::HealthTest));
    rules
}

/// Tries some rules for each service, and makes them its best ones if `is_taken`. A service without any keeps its best ones
/// meanwhile, since others may depend on it.
fn try_all(
    drafter: &Drafter<'_>,
    prepared: &Prepared,
    searches: &mut [Search],
    rules: Vec<Vec<&'static Rule>>,
    is_taken: impl Fn(&Search, Impact) -> bool,
) {
    let untried = |(search, rules): (&Search, Vec<&'static Rule>)| {
        let is_new = !rules.is_empty() && search.find(&rules).is_none();
        is_new.then(|| drafter.remedy(&search.service, &rules)).flatten()
    };
    let remedies: Vec<Option<Remedy>> = searches.iter().zip(rules).map(untried).collect();
    if remedies.iter().all(Option::is_none) {
        return;
    }
    let runs = drafter.runs;
    let all =
        remedies.iter().zip(&*searches).filter_map(|(remedy, search)| remedy.as_ref().or(search.best()));
    let deploy = with_remedies(&runs.prepared.deploy, all);
    let outcomes = runs.variant(&Prepared { deploy, ..prepared.clone() }, seeds(runs)).outcomes;
    for (search, remedy) in searches.iter_mut().zip(remedies) {
        let Some(remedy) = remedy else { continue };
        let impact = Impact::worst_of(&outcomes, &search.service);
        if is_taken(search, impact) {
            search.best = Some(search.tried.len());
        }
        search.tried.push((remedy, impact));
    }
}
