//! Merges cases with one cause into rows, tries a remedy for each, and ranks them.
use std::cmp::Reverse;

use from_stack::trial::in_parallel;
use scenarios::budget::Meter;
use scenarios::profile::Data;
use sim_core::kernel::{SortIndirect, SortedMap, SortedSet};
use sim_core::model::constraint;

use super::events::{Event, Kind};
use super::fix::{self, Fix};
use super::harm::{Case, Cause, Harm, Length};
use super::model::{Model, Service};
use super::remedy::{Reason, Remedy};
use super::repair_settings::{RepairSetting, repair_settings};
use super::room::Shortage;
use super::{Inherent, Trials};
use crate::findings::Level;
use crate::findings::inherent::Outage;
use crate::fixes::Fixer;

/// The most seconds of downtime for which a release that is rolled back is only a note.
const QUICK_ROLLBACK: u64 = 30;

/// An election, the wait for heartbeats after it, and the start of a task take at most so long with Swarm's defaults.
const ORDINARY_FAILOVER_SECONDS: u64 = 90;

/// The events that a row is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Family {
    /// Any event that harms data.
    Data,
    Node,
    ColdStart,
    EngineRestart,
    TaskFailures,
    Release,
    Registry,
}

/// Cases with the same kind of harm, cause and remedy.
#[derive(Clone)]
pub(super) struct Row {
    pub(super) family: Family,
    pub(super) cause: Cause,
    pub(super) remedy: Remedy,
    /// The settings of [`Remedy::Repair`]. Empty for other remedies.
    pub(super) repair: Vec<RepairSetting>,
    /// True if it depends on assumed nodes or on a number of replicas that is unknown.
    pub(super) rests_on_assumption: bool,
    pub(super) is_accepted: bool,
    /// The worst class of harm first, and within it those that users notice.
    pub(super) cases: Vec<Case>,
    pub(super) fix: Option<Fix>,
    /// A fix that has helped alone, and conflicts with the fixes of other rows.
    pub(super) withdrawn: Option<Fix>,
    /// The commands of other rows after which its remedy is tried.
    pub(super) prerequisites: Vec<String>,
    /// True if its remedy was simulated for each of its services.
    pub(super) is_tried: bool,
    /// The lack of room that its remedy has caused, if the remedy is withheld for that.
    pub(super) shortage: Shortage,
    /// The row for this outage while the registry is down, if both have the same remedy.
    pub(super) without_registry: Option<Box<Row>>,
}

impl Row {
    /// The first of its cases with the greatest harm.
    pub(super) fn worst(&self) -> &Case {
        self.cases.iter().min_by_key(|case| Reverse(case.harm)).expect("a row has a case")
    }

    pub(super) fn harm(&self) -> Harm {
        self.worst().harm
    }

    /// Its services, each with its worst case.
    pub(super) fn services(&self) -> Vec<(&str, &Case)> {
        let mut seen = SortedSet::new();
        let named = self.cases.iter().filter_map(|case| Some((case.service.as_deref()?, case)));
        named.filter(|(name, _)| seen.insert(*name)).collect()
    }

    pub(super) fn has_service(&self, name: &str) -> bool {
        self.cases.iter().any(|case| case.service.as_deref() == Some(name))
    }

    /// True if users notice it only through needs that are assumed.
    pub(super) fn is_need_assumed(&self, model: &Model) -> bool {
        model.is_need_assumed(self.cases.iter().filter_map(|case| case.service.as_deref()))
    }

    /// True if users notice one of its services.
    pub(super) fn is_noticed(&self, model: &Model) -> bool {
        self.services().iter().any(|(name, _)| model.services[*name].is_noticed)
    }

    /// True for an outage that only administrators notice.
    pub(super) fn concerns_only_admins(&self, model: &Model) -> bool {
        let serves_admins =
            |case: &Case| case.service.iter().any(|name| model.services[name].serves_only_admins);
        self.family != Family::Data && self.cause != Cause::NoQuorum && self.cases.iter().all(serves_admins)
    }

    /// What it comes with, if no setting avoids it.
    pub(super) fn inherent(&self, model: &Model) -> Option<Inherent> {
        self.cases.iter().map(|case| inherent(model, case, self.remedy)).min().flatten()
    }

    /// True if one of its services has data that must last.
    fn has_lasting_data(&self, model: &Model) -> bool {
        self.services().iter().any(|(name, _)| model.services[*name].profile.data.value == Data::Lasting)
    }

    /// True if a single replica is down only for as long as Swarm takes to replace a lost node.
    pub(super) fn is_ordinary_failover(&self) -> bool {
        (self.family, self.cause) == (Family::Node, Cause::SingleReplica)
            && matches!(self.harm(), Harm::Down(Length::Seconds(seconds)) if seconds <= ORDINARY_FAILOVER_SECONDS)
    }

    /// True for a warning that most owners have chosen or can live with: the price of a pin, an ordinary failover, one
    /// that needs an outage of the registry too, a release or an outage that no user notices, an outage of a tool for administrators, and
    /// a further writer beside replicas that write anyway.
    pub(super) fn is_minor(&self, model: &Model) -> bool {
        let has_replicas = || self.services().iter().all(|(name, _)| model.services[*name].hosts.len() > 1);
        self.level(model) == Level::Warning
            && match self.harm() {
                _ if self.concerns_only_admins(model) => true,
                _ if self.cause == Cause::Tied => {
                    self.rests_on_assumption || matches!(self.remedy, Remedy::Withheld(_))
                }
                Harm::TwoWriters => self.cause == Cause::StartFirst && has_replicas(),
                _ if self.family == Family::Registry || self.is_ordinary_failover() => true,
                Harm::Down(Length::Seconds(_)) => !self.is_noticed(model),
                Harm::Down(_) | Harm::CrashLoop => self.family == Family::Release && !self.is_noticed(model),
                Harm::Errors(_) | Harm::NoQuorum | Harm::DataLost | Harm::DataDamaged => false,
            }
    }

    /// Its severity. Problems are certain harm to data, and lasting outages that users notice.
    pub(super) fn level(&self, model: &Model) -> Level {
        // What a restart of the engine does depends on how fast programs stop, and on their exit codes.
        let is_certain = !self.rests_on_assumption
            && !self.is_need_assumed(model)
            && !self.concerns_only_admins(model)
            && !matches!(self.family, Family::Registry | Family::EngineRestart | Family::TaskFailures);
        let is_database = self.services().iter().any(|(name, _)| model.services[*name].is_database);
        match self.harm() {
            _ if self.inherent(model).is_some() => Level::Note,
            Harm::DataLost if self.cause == Cause::HostPath || !self.has_lasting_data(model) => {
                Level::Warning
            }
            Harm::DataLost if self.cause == Cause::InContainer && !is_database => Level::Warning,
            Harm::DataLost | Harm::DataDamaged => Level::Problem,
            Harm::Down(Length::Seconds(_)) if !self.is_noticed(model) && self.without_registry.is_none() => {
                Level::Note
            }
            // The owner has provided for a bad release, and it is over soon.
            Harm::Down(Length::Seconds(..=QUICK_ROLLBACK)) if self.cause == Cause::SlowRollback => {
                Level::Note
            }
            Harm::Errors(Length::Seconds(_)) => Level::Note,
            Harm::Down(Length::UntilRepair | Length::Forever) if is_certain && self.is_noticed(model) => {
                Level::Problem
            }
            Harm::Down(_) | Harm::Errors(_) | Harm::CrashLoop | Harm::NoQuorum | Harm::TwoWriters => {
                Level::Warning
            }
        }
    }
}

/// The rows of these cases, each with its remedy tried, and the number of trials for that.
pub(super) fn with_remedies(trials: &Trials<'_>, cases: &[Case]) -> (Vec<Row>, usize) {
    let results =
        in_parallel(group_into_rows(trials, cases), Meter::SILENT, |row| fix::try_remedy(trials, cases, row));
    let trial_count = results.iter().map(|(_, count)| count).sum();
    (results.into_iter().flat_map(|(rows, _)| rows).collect(), trial_count)
}

/// Joins related rows, and puts the worst first.
pub(super) fn ranked(trials: &Trials<'_>, rows: Vec<Row>) -> Vec<Row> {
    let mut rows = join_related(trials, rows);
    rows.sort_by_cached_key(|row| Reverse(Urgency::of(row, trials.model)));
    rows
}

/// The sort key of a row: the greatest comes first, and earlier fields weigh more.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Urgency {
    is_avoidable: bool,
    level: Level,
    is_major: bool,
    /// True for harm to data, unless a proxy loses its certificates.
    is_of_data: bool,
    is_of_lasting_data: bool,
    /// True for an outage that users notice, or that lasts because the quorum is lost.
    is_major_outage: bool,
    is_single_fault: bool,
    is_lasting: bool,
    family: Reverse<Family>,
    is_proxy_outage: bool,
    harm: Harm,
    case_count: usize,
}

impl Urgency {
    fn of(row: &Row, model: &Model) -> Self {
        let harm = row.harm();
        let is_lasting = harm >= Harm::Down(Length::UntilRepair);
        let is_noticed_outage = row.is_noticed(model) && matches!(harm, Harm::Down(_));
        let has_proxy = row.services().iter().any(|(name, _)| model.services[*name].is_proxy);
        Urgency {
            is_avoidable: row.inherent(model).is_none(),
            level: row.level(model),
            is_major: !row.is_minor(model),
            is_of_data: harm.is_of_data()
                && (harm != Harm::DataLost || !has_proxy || row.has_lasting_data(model)),
            is_of_lasting_data: harm.is_of_data() && row.has_lasting_data(model),
            is_major_outage: is_noticed_outage || row.cause == Cause::NoQuorum && is_lasting,
            is_single_fault: row.family != Family::Registry,
            is_lasting,
            family: Reverse(row.family),
            is_proxy_outage: has_proxy && is_noticed_outage,
            harm,
            case_count: row.cases.len(),
        }
    }
}

/// What a case comes with, if no setting avoids it.
fn inherent(model: &Model, case: &Case, remedy: Remedy) -> Option<Inherent> {
    let spec = &model.services[case.service.as_ref()?].spec;
    if matches!(case.cause, Cause::NoRollback | Cause::ShortMonitor | Cause::SlowRollback) {
        let is_avoidable = !matches!(remedy, Remedy::Withheld(Reason::MayMigrateData | Reason::HasData));
        Outage::Release { spec, is_avoidable }.is_inherent(&model.setup).then_some(Inherent::ReleaseWithData)
    } else if case.is_loss_of_cache(model) {
        Some(Inherent::LostCache)
    } else if case.cause == Cause::StaleRoute && remedy == Remedy::Withheld(Reason::NoneKnown) {
        matches!(case.harm, Harm::Errors(Length::Seconds(_))).then_some(Inherent::LostReplica)
    } else {
        (case.cause == Cause::Tied && Outage::TiedToNode.is_inherent(&model.setup))
            .then_some(Inherent::OnlyNode)
    }
}

pub(super) fn family(case: &Case, event: &Event) -> Family {
    match event.kind {
        _ if case.harm.is_of_data() => Family::Data,
        _ if event.lacks_registry => Family::Registry,
        Kind::Nothing | Kind::Loss | Kind::Drain => Family::Node,
        Kind::ColdStart => Family::ColdStart,
        Kind::EngineRestart => Family::EngineRestart,
        Kind::TaskFailures => Family::TaskFailures,
        Kind::Update | Kind::BrokenImage | Kind::MissingImage => Family::Release,
    }
}

/// The cases whose harm no smaller event already does to their service, such as the loss of one host of a zone.
pub(super) fn uncovered_cases<'a>(events: &[Event], cases: &'a [Case]) -> Vec<&'a Case> {
    let mut by_service: SortedMap<&Option<String>, Vec<&Case>> = SortedMap::new();
    cases.iter().for_each(|case| by_service.entry(&case.service).or_default().push(case));
    let is_covered = |case: &Case| {
        let covers = |other: &&Case| {
            // Any other event is likelier than a restart of the engines, and that is likelier than many failures.
            let rank =
                |kind| [Kind::EngineRestart, Kind::TaskFailures].iter().position(|listed| *listed == kind);
            if let Some(own_rank) = rank(events[case.event].kind) {
                let event = &events[other.event];
                return rank(event.kind) < Some(own_rank)
                    && !event.lacks_registry
                    && other.cause == case.cause
                    && other.is_as_bad_as(case);
            }
            // Attempts that run out sooner or later need no second row for the registry.
            if events[other.event].kind == Kind::TaskFailures {
                return events[case.event].lacks_registry && other.cause == case.cause;
            }
            // Whatever else moves a port in host mode does the harm that the loss of its node does, and has the same fix.
            let is_of_loss =
                |case: &Case| events[case.event].kind == Kind::Loss && !events[case.event].lacks_registry;
            let is_further_event = !matches!(events[case.event].kind, Kind::Loss | Kind::Drain);
            if (case.cause, other.cause) == (Cause::HostPort, Cause::HostPort)
                && is_further_event
                && is_of_loss(other)
            {
                return other.is_as_bad_as(case);
            }
            // The search for a node with the image makes an outage longer, also if it ends by itself.
            let is_longer = case.cause == Cause::NoImage && case.harm > other.harm;
            other.harm.class() >= case.harm.class()
                && !is_longer
                && events[case.event].contains(&events[other.event])
        };
        by_service[&case.service].iter().any(covers)
    };
    cases.iter().filter(|case| !is_covered(case)).collect()
}

/// Groups cases into rows whose remedies are not tried yet. For each service, family and cause, only the worst class of
/// harm is kept.
pub(super) fn group_into_rows(trials: &Trials<'_>, baseline: &[Case]) -> Vec<Row> {
    let model = trials.model;
    let events = &trials.events;
    let mut cases = uncovered_cases(events, baseline);
    let is_noticed = |case: &Case| case.service.as_ref().is_some_and(|name| model.services[name].is_noticed);
    cases.sort_indirect_by_key(|case| {
        (Reverse((case.harm.class(), is_noticed(case), case.harm)), events[case.event].kind)
    });
    let fixer = Fixer::new(&model.setup, &model.profiles);
    let mut remedies = SortedMap::new();
    let mut worst_classes = SortedMap::new();
    let mut rows: SortedMap<_, Vec<Case>> = SortedMap::new();
    for case in cases {
        let event = &events[case.event];
        let cause = case.cause;
        let class = case.harm.class();
        let family = family(case, event);
        if *worst_classes.entry((&case.service, family, cause)).or_insert(class) != class {
            continue;
        }
        // The worst case of a service comes first, and decides on the remedy for the others.
        let (remedy, repair) = remedies
            .entry((&case.service, family, cause))
            .or_insert_with(|| remedy_with_repair(model, &fixer, baseline, case))
            .clone();
        let service =
            case.service.as_ref().map(|name| &model.services[name]).filter(|_| cause != Cause::NoQuorum);
        let is_uncertain = case.service.as_ref().is_some_and(|name| model.input.uncertain.contains(name));
        let rests_on_assumption = is_uncertain
            || service.is_some_and(|service| {
                model.input.assumes_nodes_of(&service.spec) && depends_on_nodes(service, cause)
            });
        // A proxy that takes its sites with it has a row of its own, and so have databases and tools for administrators.
        let kind = service.map(|service| {
            let is_apart = match family {
                Family::Data => {
                    cause == Cause::InContainer && service.is_database
                        || service.profile.data.value == Data::Lasting && cause == Cause::LocalVolume
                }
                Family::Node
                | Family::ColdStart
                | Family::EngineRestart
                | Family::TaskFailures
                | Family::Release => service.is_proxy && class > Harm::NoQuorum,
                Family::Registry => false,
            };
            // These causes are worded from their obstacle.
            let obstacle =
                case.evidence.reason().filter(|_| matches!(cause, Cause::TasksFail | Cause::Other));
            let story = (&case.lost_node, case.evidence.provider, obstacle.map(|obstacle| obstacle.kind()));
            let is_for_admins = family != Family::Data && service.serves_only_admins;
            (class, is_apart, is_for_admins, inherent(model, case, remedy), story)
        });
        // A lost quorum is a risk of the swarm, whichever services it stops.
        let owner = case.service.as_deref().filter(|_| cause != Cause::NoQuorum);
        let is_accepted = model.input.accepted.has(owner, cause.code());
        rows.entry((family, cause, remedy, repair, rests_on_assumption, is_accepted, kind))
            .or_default()
            .push(case.clone());
    }
    let row = |((family, cause, remedy, repair, rests_on_assumption, is_accepted, _), cases)| Row {
        family,
        cause,
        remedy,
        repair,
        rests_on_assumption,
        is_accepted,
        cases,
        fix: None,
        withdrawn: None,
        prerequisites: Vec::new(),
        is_tried: false,
        shortage: Shortage::default(),
        without_registry: None,
    };
    join_restart_policies(rows.into_iter().map(row).collect(), model)
}

/// A restart policy that needs only the first settings of another one shares its row, as the further ones change nothing there.
fn join_restart_policies(mut rows: Vec<Row>, model: &Model) -> Vec<Row> {
    let kind = |row: &Row| {
        let has_proxy = row.services().iter().any(|(name, _)| model.services[*name].is_proxy);
        (row.family, row.cause, row.remedy, row.harm().class(), has_proxy, row.concerns_only_admins(model))
    };
    for index in (0..rows.len()).rev() {
        let row = &rows[index];
        if (row.family, row.remedy) != (Family::EngineRestart, Remedy::Repair) {
            continue;
        }
        let is_wider =
            |other: &Row| other.repair.len() > row.repair.len() && other.repair.starts_with(&row.repair);
        let wider = rows
            .iter()
            .position(|other| is_wider(other) && kind(other) == kind(row) && has_same_standing(other, row));
        if let Some(wider) = wider {
            let cases = std::mem::take(&mut rows[index].cases);
            rows[wider].cases.extend(cases);
            rows.remove(index);
        }
    }
    rows
}

fn remedy_with_repair(
    model: &Model,
    fixer: &Fixer<'_>,
    baseline: &[Case],
    case: &Case,
) -> (Remedy, Vec<RepairSetting>) {
    let repair = repair_settings(model, fixer, case);
    let remedy = Remedy::against(model, baseline, case, &repair);
    (remedy, if remedy == Remedy::Repair { repair } else { Vec::new() })
}

/// True if a cause follows from the labels, sizes or placement of an assumed cluster.
fn depends_on_nodes(service: &Service, cause: Cause) -> bool {
    let constraints = service.spec.task.constraints();
    let has_label = constraints
        .iter()
        .any(|constraint| constraint::label_name(constraint.key(), "node.labels.").is_some());
    cause == Cause::Tied && has_label && !service.has_constraint("node.hostname")
        || matches!(cause, Cause::NoRoom | Cause::Together | Cause::TasksFail)
}

/// Joins rows that tell one story: all that is tied to the same hosts and has no remedy, and an outage with and without
/// the registry.
fn join_related(trials: &Trials<'_>, rows: Vec<Row>) -> Vec<Row> {
    let hosts = |row: &Row| -> SortedSet<&String> {
        row.cases.iter().flat_map(|case| &trials.events[case.event].hosts).collect()
    };
    let is_stuck = |row: &Row| row.cause == Cause::Tied && matches!(row.remedy, Remedy::Withheld(_));
    let shares_hosts = |earlier: &Row, row: &Row| {
        is_stuck(earlier) && is_stuck(row) && earlier.family == row.family && hosts(earlier) == hosts(row)
    };
    let mut joined: Vec<Row> = Vec::new();
    for mut row in rows {
        for earlier in &mut joined {
            move_registry_cases(&mut row, earlier);
        }
        if row.cases.is_empty() {
            continue;
        }
        match joined
            .iter_mut()
            .find(|earlier| has_same_standing(earlier, &row) && shares_hosts(earlier, &row))
        {
            Some(earlier) => {
                earlier.remedy = if earlier.remedy == row.remedy {
                    row.remedy
                } else {
                    Remedy::Withheld(Reason::NoneKnown)
                };
                earlier.cases.extend(row.cases);
                let is_proxy =
                    |case: &Case| case.service.iter().any(|name| trials.model.services[name].is_proxy);
                earlier.cases.sort_indirect_by_key(|case| !is_proxy(case));
            }
            None => joined.push(row),
        }
    }
    joined
}

fn has_same_standing(left: &Row, right: &Row) -> bool {
    (left.rests_on_assumption, left.is_accepted) == (right.rests_on_assumption, right.is_accepted)
}

/// Moves the cases of a `row` about the registry to the `earlier` row about the single replicas of their services, if both have the
/// same remedy. Each service is moved by itself, so that its code does not depend on the others in its row.
fn move_registry_cases(row: &mut Row, earlier: &mut Row) {
    let fits = (earlier.cause, row.cause) == (Cause::SingleReplica, Cause::NoImage)
        && has_same_standing(earlier, row)
        && (earlier.remedy, earlier.is_tried, earlier.fix.is_some())
            == (row.remedy, row.is_tried, row.fix.is_some())
        && row.cases.iter().all(|case| case.harm == Harm::Down(Length::UntilRepair));
    let is_shared = |case: &mut Case| fits && case.service.iter().any(|name| earlier.has_service(name));
    let cases: Vec<Case> = row.cases.extract_if(.., is_shared).collect();
    if cases.is_empty() {
        return;
    }
    if let Some(fix) = &mut row.fix {
        fix.changes.retain(|change| !earlier.has_service(&change.service));
    }
    earlier
        .without_registry
        .get_or_insert_with(|| Box::new(Row { cases: Vec::new(), ..row.clone() }))
        .cases
        .extend(cases);
}
