//! Merges cases with one cause into rows, tries a remedy for each, and ranks them.
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use rayon::iter::{IndexedParallelIterator, IntoParallelIterator, IntoParallelRefIterator, ParallelIterator};
use scenarios::shell::quote;
use sim_core::model::constraint;

use super::events::{Event, Kind};
use super::harm::{self, Case, Cause, Harm, Length};
use super::model::{Model, Service};
use super::remedy::{Remedy, workers_to_promote};
use super::{Trials, trial};
use crate::findings::Level;

/// The events that a row is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Family {
    /// Any that harms data.
    Data,
    Node,
    ColdStart,
    Release,
    Registry,
}

/// Cases with the same kind of harm, cause and remedy.
#[derive(Clone)]
pub(super) struct Row {
    pub(super) family: Family,
    pub(super) cause: Cause,
    pub(super) remedy: Remedy,
    /// True if it depends on assumed nodes or on a number of replicas that is unknown.
    pub(super) rests_on_assumption: bool,
    /// The worst first.
    pub(super) cases: Vec<Case>,
    pub(super) fix: Option<Fix>,
}

/// A remedy that has helped.
#[derive(Clone)]
pub(super) struct Fix {
    pub(super) commands: Vec<String>,
    /// The services with data that it pins besides.
    pub(super) pinned: Vec<String>,
    /// The worst that remains.
    pub(super) remains: Option<Harm>,
}

impl Row {
    pub(super) fn harm(&self) -> Harm {
        self.cases[0].harm
    }

    /// Its services, each with its worst case.
    pub(super) fn services(&self) -> Vec<(&str, &Case)> {
        let mut seen = BTreeSet::new();
        let named = self.cases.iter().filter_map(|case| Some((case.service.as_deref()?, case)));
        named.filter(|(name, _)| seen.insert(*name)).collect()
    }

    pub(super) fn is_noticed(&self, model: &Model) -> bool {
        self.services().iter().any(|(name, _)| model.services[*name].is_noticed)
    }

    pub(super) fn level(&self, model: &Model) -> Level {
        let is_certain = !self.rests_on_assumption && self.family != Family::Registry;
        let is_database = self.services().iter().any(|(name, _)| model.services[*name].is_database);
        match self.harm() {
            Harm::DataLost if self.cause == Cause::HostPath => Level::Warning,
            Harm::DataLost if self.cause == Cause::InContainer && !is_database => Level::Warning,
            Harm::DataLost | Harm::DataDamaged => Level::Problem,
            Harm::Down(Length::Seconds(_)) if !self.is_noticed(model) => Level::Note,
            Harm::Errors(Length::Seconds(_)) => Level::Note,
            Harm::Down(Length::UntilRepair | Length::Forever) if is_certain && self.is_noticed(model) => {
                Level::Problem
            }
            Harm::Down(_) | Harm::Errors(_) | Harm::NoQuorum | Harm::TwoWriters => Level::Warning,
        }
    }
}

/// The rows, the worst first, and the number of trials for their fixes.
pub(super) fn of(trials: &Trials<'_>, cases: &[Case]) -> (Vec<Row>, usize) {
    let model = trials.model;
    let tried: Vec<(Vec<Row>, usize)> =
        merged(trials, cases).into_par_iter().with_max_len(1).map(|row| with_fix(trials, row)).collect();
    let count = tried.iter().map(|(_, count)| count).sum();
    let mut rows: Vec<Row> = tried.into_iter().flat_map(|(rows, _)| rows).collect();
    rows.sort_by_cached_key(|row| {
        let (harm, level) = (row.harm(), row.level(model));
        let is_lasting = harm >= Harm::Down(Length::UntilRepair);
        let is_noticed = row.is_noticed(model) && !harm.is_of_data() && harm > Harm::NoQuorum;
        let is_proxy = row.services().iter().any(|(name, _)| model.services[*name].is_proxy);
        let weight = (harm.is_of_data(), level, is_noticed || row.cause == Cause::NoQuorum && is_lasting);
        let is_single_fault = row.family != Family::Registry;
        (
            Reverse((weight, is_single_fault, is_lasting)),
            row.family,
            Reverse((is_proxy && is_noticed, harm, row.cases.len())),
        )
    });
    (rows, count)
}

fn family(case: &Case, event: &Event) -> Family {
    match event.kind {
        _ if case.harm.is_of_data() => Family::Data,
        _ if event.lacks_registry => Family::Registry,
        Kind::Nothing | Kind::Loss | Kind::Drain => Family::Node,
        Kind::ColdStart => Family::ColdStart,
        Kind::Update | Kind::BrokenImage | Kind::MissingImage => Family::Release,
    }
}

/// The cases that are no news in a smaller event.
pub(super) fn news<'a>(events: &[Event], cases: &'a [Case]) -> Vec<&'a Case> {
    let mut by_service: BTreeMap<&Option<String>, Vec<&Case>> = BTreeMap::new();
    cases.iter().for_each(|case| by_service.entry(&case.service).or_default().push(case));
    let is_known = |case: &Case| {
        let covers = |other: &&Case| {
            other.harm.class() >= case.harm.class() && events[case.event].contains(&events[other.event])
        };
        by_service[&case.service].iter().any(covers)
    };
    cases.iter().filter(|case| !is_known(case)).collect()
}

fn merged(trials: &Trials<'_>, cases: &[Case]) -> Vec<Row> {
    let (model, events) = (trials.model, &trials.events);
    let mut cases = news(events, cases);
    let is_noticed = |case: &Case| case.service.as_ref().is_some_and(|name| model.services[name].is_noticed);
    cases.sort_by_key(|case| {
        (Reverse((case.harm.class(), is_noticed(case), case.harm)), events[case.event].kind)
    });
    let mut worst = BTreeMap::new();
    let mut rows = BTreeMap::new();
    for case in cases {
        let (event, cause, class) = (&events[case.event], case.cause, case.harm.class());
        let family = family(case, event);
        if *worst.entry((&case.service, family, cause)).or_insert(class) != class {
            continue;
        }
        let remedy = Remedy::against(model, case);
        let service =
            case.service.as_ref().map(|name| &model.services[name]).filter(|_| cause != Cause::NoQuorum);
        let is_uncertain = case.service.as_ref().is_some_and(|name| model.input.uncertain.contains(name));
        let rests_on_assumption = is_uncertain
            || model.is_assumed && service.is_some_and(|service| depends_on_nodes(service, cause));
        // A proxy that takes its sites with it has a row of its own, and so have databases.
        let kind = service.map(|service| {
            let is_apart = match family {
                Family::Data => cause == Cause::InContainer && service.is_database,
                Family::Node | Family::ColdStart | Family::Release => {
                    service.is_proxy && class > Harm::NoQuorum
                }
                Family::Registry => false,
            };
            (class, is_apart)
        });
        let row = || Row { family, cause, remedy, rests_on_assumption, cases: Vec::new(), fix: None };
        rows.entry((family, cause, remedy, rests_on_assumption, kind))
            .or_insert_with(row)
            .cases
            .push(case.clone());
    }
    rows.into_values().collect()
}

/// True if a cause follows from the labels, sizes or placement of an assumed cluster.
fn depends_on_nodes(service: &Service, cause: Cause) -> bool {
    let constraints = service.spec.task.constraints();
    let has = |key: &str| constraints.iter().any(|constraint| constraint.key() == key);
    let has_label = constraints
        .iter()
        .any(|constraint| constraint::label_name(constraint.key(), "node.labels.").is_some());
    cause == Cause::Tied && has_label && !has("node.hostname")
        || matches!(cause, Cause::NoRoom | Cause::Together)
}

/// Tries the remedy of a row. Returns the part that it helps and the rest, and the number of trials.
fn with_fix(trials: &Trials<'_>, row: Row) -> (Vec<Row>, usize) {
    let model = trials.model;
    let mut commands: BTreeMap<Option<&str>, Vec<String>> = BTreeMap::new();
    let mut pinned = Vec::new();
    let mut events: BTreeSet<usize> = BTreeSet::new();
    if row.remedy == Remedy::Promote {
        events.extend(row.cases.iter().map(|case| case.event));
        commands.extend(promotion(trials, &events, &mut pinned).map(|lines| (None, lines)));
    } else {
        for (name, case) in row.services() {
            let command = row.remedy.command(model, name, &trials.events[case.event]);
            commands.extend(command.map(|command| (Some(name), vec![command])));
            // Both kinds of a bad release are tried, and otherwise the worst event of each service.
            let is_tried = |other: &&Case| other.event == case.event || row.family == Family::Release;
            events.extend(row.cases.iter().filter(is_tried).map(|case| case.event));
        }
    }
    if commands.is_empty() {
        return (vec![row], 0);
    }
    let (fixed, applied) = trial::prepare(model, &commands.values().flatten().cloned().collect::<Vec<_>>());
    let run = |index: &usize| {
        let mut event = trials.events[*index].clone();
        event.services.retain(|name| commands.contains_key(&Some(name.as_str())));
        let outcome = trial::run(model, &fixed, &event);
        (trials.tick)();
        harm::cases(model, (*index, &event), &outcome)
    };
    let after: Vec<Case> =
        events.iter().copied().collect::<Vec<_>>().par_iter().with_max_len(1).flat_map_iter(run).collect();
    // What remains for a service, or for the whole swarm. None if the remedy has not helped it.
    let remains = |name: Option<&str>| {
        let concerns = |case: &&Case| name.is_none() || case.service.as_deref() == name;
        let before = row.cases.iter().filter(concerns).map(|case| case.harm).max()?;
        let is_own = |case: &&Case| name.is_some() || row.cases.iter().any(|own| own.service == case.service);
        let worst = after.iter().filter(concerns).filter(is_own).map(|case| case.harm).max();
        let mut services = model.services.iter().filter(|(own, _)| name.is_none_or(|name| name == *own));
        let loses_data = services.any(|(own, service)| harm::data_harm(own, service, &applied).is_some());
        let is_safe =
            (!loses_data || row.remedy.leaves_data_behind()) && worst.is_none_or(|harm| !harm.is_of_data());
        let helps = match (name, before, worst) {
            (None, ..) => after.iter().all(|case| case.harm != Harm::NoQuorum),
            (_, Harm::Down(Length::Seconds(before)), Some(Harm::Down(Length::Seconds(after)))) => {
                after * 2 <= before
            }
            (Some(_), ..) => worst.is_none_or(|harm| harm.class() < before.class()),
        };
        (commands.contains_key(&name) && !applied.is_refused && is_safe && helps).then_some(worst)
    };
    let subject = |case: &Case| case.service.clone().filter(|_| row.remedy != Remedy::Promote);
    let subjects: BTreeSet<Option<String>> = row.cases.iter().map(subject).collect();
    let helped: BTreeMap<Option<String>, Option<Harm>> =
        subjects.into_iter().filter_map(|name| remains(name.as_deref()).map(|harm| (name, harm))).collect();
    let (fixed, open): (Vec<Case>, Vec<Case>) =
        row.cases.iter().cloned().partition(|case| helped.contains_key(&subject(case)));
    let fix = Fix {
        commands: helped.keys().flat_map(|name| commands[&name.as_deref()].clone()).collect(),
        pinned,
        remains: helped.values().copied().max().flatten(),
    };
    let parts = [Row { cases: fixed, fix: Some(fix), ..row.clone() }, Row { cases: open, ..row.clone() }];
    (parts.into_iter().filter(|row| !row.cases.is_empty()).collect(), events.len() + 1)
}

/// The commands that add managers. A swarm that keeps its quorum moves tasks, so services with data are pinned first.
fn promotion(trials: &Trials<'_>, events: &BTreeSet<usize>, pinned: &mut Vec<String>) -> Option<Vec<String>> {
    let model = trials.model;
    let workers = workers_to_promote(model, &trials.events)?;
    let mut commands = Vec::new();
    for (name, service) in
        model.services.iter().filter(|(_, service)| service.has_data && service.hosts.len() == 1)
    {
        let mut hits = events.iter().map(|index| &trials.events[*index]);
        let Some(event) =
            hits.find(|event| event.hosts.iter().chain(&event.alike).any(|host| *host == service.hosts[0]))
        else {
            continue;
        };
        let has_role =
            service.spec.task.constraints().iter().any(|constraint| constraint.key() == "node.role");
        if service.is_judged && (service.eligible.len() > 1 || has_role) {
            commands.extend(Remedy::Pin.command(model, name, event));
            pinned.push(name.clone());
        }
    }
    commands.extend(workers.iter().map(|host| format!("node promote {}", quote(&host.argument))));
    Some(commands)
}
