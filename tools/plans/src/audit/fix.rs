//! Tries the remedy of a row: against the events of the row, and against all that can harm the data of its services.
use std::collections::BTreeSet;

use reports::internal::Impact;
use scenarios::advice::internal::{Measurement, Verdict, confirm};
use scenarios::cluster::secs;
use scenarios::shell::quote;

use super::Trials;
use super::events::{Event, Kind};
use super::harm::{self, Case, Cause, Harm};
use super::model::Model;
use super::remedy::{Change, Remedy, workers_to_promote};
use super::room::Shortage;
use super::rows::{Family, Row};
use super::sharing::has_only_shared_data;
use super::trial::{self, Outcome};
use crate::trial::{Base, in_parallel};

/// A remedy that has helped.
#[derive(Clone, Default)]
pub(super) struct Fix {
    pub(super) changes: Vec<Change>,
    /// The nodes that are promoted afterwards.
    pub(super) promoted: Vec<String>,
    /// The worst that remains.
    pub(super) remains: Option<Harm>,
    /// True if that is a crash loop which is assumed to go on.
    pub(super) is_assumed_to_last: bool,
    /// What it costs together with the fixes of earlier rows.
    pub(super) conflicts: Shortage,
}

impl Fix {
    /// Its docker commands.
    pub(super) fn commands(&self) -> Vec<String> {
        let promotions = self.promoted.iter().map(|node| format!("node promote {}", quote(node)));
        self.changes.iter().filter_map(Change::command).chain(promotions).collect()
    }

    pub(super) fn changes(&self, service: &str) -> bool {
        self.changes.iter().any(|change| change.service == service)
    }

    pub(super) fn pins(&self, service: &str) -> bool {
        self.changes.iter().any(|change| change.service == service && change.pin.is_some())
    }

    /// True if other services may have fewer nodes to go to afterwards.
    pub(super) fn takes_room(&self, model: &Model) -> bool {
        self.changes.iter().any(|change| change.takes_room)
            || !self.promoted.is_empty() && model.services.values().any(|own| own.asks_for_role("worker"))
    }
}

/// Tries the remedy of a row. `all` are the cases without any remedy. Returns the parts of the row that it helps, does
/// not help and has no command for, and the number of trials.
pub(super) fn tried(trials: &Trials<'_>, all: &[Case], row: Row) -> (Vec<Row>, usize) {
    let (first, _) = candidate(trials, all, &row);
    if first.commands().is_empty() {
        return (vec![row], 0);
    }
    // None stands for the whole swarm.
    let subject = |case: &Case| case.service.clone().filter(|_| row.remedy != Remedy::Promote);
    let subjects = Vec::from_iter(row.cases.iter().map(subject).collect::<BTreeSet<_>>());
    let part = |is_wanted: &dyn Fn(&Option<String>) -> bool| Row {
        cases: row.cases.iter().filter(|case| is_wanted(&subject(case))).cloned().collect(),
        ..row.clone()
    };
    let mut attempts: Vec<Attempt> = Vec::new();
    let (verdicts, confirmed) = confirm(subjects.len(), |open| {
        let open: Vec<&Option<String>> = open.iter().map(|index| &subjects[*index]).collect();
        let row = part(&|name| open.contains(&name));
        let (fix, own_events) = candidate(trials, all, &row);
        fix.commands().first()?;
        if attempts.last().is_none_or(|last| last.fix.commands() != fix.commands()) {
            attempts.push(Attempt::run(trials, all, fix.clone(), own_events));
        }
        let attempt = attempts.last()?;
        let remains = open.iter().filter_map(|name| attempt.worst(&row, name)).max();
        let is_assumed_to_last = attempt.cases.iter().any(|case| {
            case.is_assumed_to_last && Some(case.harm) == remains && open.contains(&&subject(case))
        });
        let measurements = open.iter().map(|name| attempt.measure(trials, all, &row, name)).collect();
        Some((Fix { remains, is_assumed_to_last, ..fix }, measurements))
    });
    let is_helped =
        |name: &Option<String>| subjects.iter().zip(&verdicts).any(|pair| pair == (name, &Verdict::Helps));
    let commanded = || first.changes.iter().filter(|change| change.command().is_some());
    let has_command =
        |name: &Option<String>| name.iter().all(|name| commanded().any(|own| own.service == *name));
    let blocking = |name: &Option<String>| attempts.iter().rfind(|own| own.blocks(name));
    let is_blocked = |name: &Option<String>| !is_helped(name) && blocking(name).is_some();
    let mut count = attempts.iter().map(|attempt| attempt.forks).sum();
    let mut parts = vec![
        Row { fix: confirmed, is_tried: true, ..part(&is_helped) },
        Row { is_tried: true, ..part(&|name| !is_helped(name) && !is_blocked(name) && has_command(name)) },
        part(&|name| !is_helped(name) && !has_command(name)),
    ];
    let blocked = part(&is_blocked);
    if (row.remedy, row.cause) == (Remedy::RollbackStartFirst, Cause::NoRollback) {
        let (rows, more) = tried(trials, all, Row { remedy: Remedy::Rollback, ..blocked });
        parts.extend(rows);
        count += more;
    } else {
        let mut shortage = Shortage::default();
        for attempt in subjects.iter().filter(|name| is_blocked(name)).filter_map(blocking) {
            shortage.updates.extend(attempt.shortage.updates.iter().cloned());
            shortage.tasks.extend(attempt.shortage.tasks.iter().cloned());
        }
        parts.push(Row { is_tried: true, shortage, ..blocked });
    }
    (parts.into_iter().filter(|row| !row.cases.is_empty()).collect(), count)
}

/// Tries the fix of each row after those of earlier rows, where they may compete for room. Returns the number of trials.
pub(super) fn find_conflicts(trials: &Trials<'_>, all: &[Case], rows: &mut [Row]) -> usize {
    let (model, mut earlier, mut count) = (trials.model, Fix::default(), 0);
    let shown = rows.iter_mut().filter(|row| !row.remedy.leaves_data_behind());
    for fix in shown.filter_map(|row| row.fix.as_mut()) {
        let mut both = earlier.clone();
        both.changes.extend(fix.changes.iter().cloned());
        both.promoted.extend(fix.promoted.iter().filter(|node| !earlier.promoted.contains(node)).cloned());
        let may_hang = |own: &Change| {
            (own.sets_start_first || model.services[&own.service].starts_first())
                && earlier.changes(&own.service)
                && fix.changes(&own.service)
        };
        let competes = fix.takes_room(model) && !earlier.commands().is_empty()
            || earlier.takes_room(model) && fix.changes.iter().any(|own| own.sets_start_first);
        if competes || both.changes.iter().any(may_hang) {
            let (fixed, _) = trial::prepare(model, &model.base, &both.commands());
            fix.conflicts = Shortage::after(trials, all, &fixed, &both);
            count += 1 + fix.conflicts.forks;
        }
        if fix.conflicts.is_empty() {
            earlier = both;
        }
    }
    count
}

/// A fix that was applied, and the events that followed it.
struct Attempt {
    fix: Fix,
    /// The events in which it has to help.
    own_events: BTreeSet<usize>,
    /// What its commands have done.
    applied: Outcome,
    /// What all events have done.
    cases: Vec<Case>,
    shortage: Shortage,
    forks: usize,
}

impl Attempt {
    fn run(trials: &Trials<'_>, all: &[Case], fix: Fix, own_events: BTreeSet<usize>) -> Self {
        let of_data = all
            .iter()
            .filter(|case| case.harm.is_of_data() && case.service.iter().any(|name| fix.changes(name)));
        let updates = (0..trials.events.len()).filter(|index| {
            let event = &trials.events[*index];
            event.kind == Kind::Update && event.services.iter().any(|name| fix.changes(name))
        });
        let events: BTreeSet<usize> =
            of_data.map(|case| case.event).chain(updates).chain(own_events.iter().copied()).collect();
        let (fixed, applied) = trial::prepare(trials.model, &trials.model.base, &fix.commands());
        let shortage = Shortage::after(trials, all, &fixed, &fix);
        let mut events: Vec<(usize, Event)> =
            events.iter().map(|index| (*index, trials.events[*index].clone())).collect();
        if fix.promoted.is_empty() {
            events.extend(own_events.iter().flat_map(|index| at_new_hosts(trials, &fixed, &fix, *index)));
        }
        let forks = events.len() + 1 + shortage.forks;
        let cases = in_parallel(events, trials.tick, |(index, mut event)| {
            event.services.retain(|name| fix.changes(name));
            harm::cases(trials.model, (index, &event), &trial::run(trials.model, &fixed, &event))
        });
        Attempt { fix, own_events, applied, cases: cases.concat(), shortage, forks }
    }

    /// True if the change of a service, or the whole fix, is to blame for a shortage.
    fn blocks(&self, name: &Option<String>) -> bool {
        let Some(name) = name else { return !self.shortage.is_empty() };
        let takes_room = self.fix.changes.iter().any(|own| own.service == *name && own.takes_room);
        // A change that leaves its own service short of room is dropped first, and the others are tried again.
        let is_of_others = || self.shortage.services().all(|own| !self.fix.changes(own));
        self.shortage.services().any(|own| own == name || takes_room && is_of_others())
    }

    /// The worst that a service, or the whole swarm, still suffers in the events of a row.
    fn worst(&self, row: &Row, name: &Option<String>) -> Option<Harm> {
        let is_own = |case: &&Case| {
            self.own_events.contains(&case.event) && row.cases.iter().any(|own| own.service == case.service)
        };
        let harms = concerning(&self.cases, name).filter(is_own).map(|case| case.harm);
        harms.filter(|harm| name.is_some() || !harm.is_of_data()).max()
    }

    /// Its side effect is harm to data.
    fn measure(
        &self,
        trials: &Trials<'_>,
        all: &[Case],
        row: &Row,
        name: &Option<String>,
    ) -> Measurement<Option<Harm>, Harm> {
        let worst = self.worst(row, name);
        let no_quorum = self.cases.iter().map(|case| case.harm).find(|harm| *harm == Harm::NoQuorum);
        let (before, after) = match name.is_none() && row.cause == Cause::NoQuorum {
            true => (Some(Harm::NoQuorum), no_quorum),
            false => (concerning(&row.cases, name).map(|case| case.harm).max(), worst),
        };
        let is_applied = !self.applied.is_refused && name.iter().all(|name| self.fix.changes(name));
        let by_commands = (trials.model.services.iter())
            .filter(|(own, _)| !row.remedy.leaves_data_behind() && name.iter().all(|name| name == *own))
            .find_map(|(own, service)| Some(harm::data_harm(trials.model, own, service, &self.applied)?.0));
        // Harm to data may only remain if the same event did it before, and the row is about something else.
        let is_tolerable = |case: &&Case| {
            let is_same =
                |old: &Case| (old.event, &old.service, old.harm) == (case.event, &case.service, case.harm);
            (row.family != Family::Data || case.harm != row.harm()) && all.iter().any(is_same)
        };
        let by_events =
            concerning(&self.cases, name).filter(|case| !is_tolerable(case)).map(|case| case.harm);
        let side_effect = by_events.chain(worst).chain(by_commands).find(|harm| harm.is_of_data());
        let after = if is_applied && !self.blocks(name) { after } else { before };
        Measurement { before: impact(before), after: impact(after), side_effect }
    }
}

/// The event of a host again, at each host to which a fix has moved or spread a service from there. A worker is preferred.
fn at_new_hosts(trials: &Trials<'_>, fixed: &Base, fix: &Fix, index: usize) -> Vec<(usize, Event)> {
    let (model, event, cluster) = (trials.model, &trials.events[index], fixed.fork());
    let is_hit = |host: &String| event.is_of_host() && event.hosts.contains(host);
    let is_manager = |name: &String| model.hosts.iter().any(|host| host.name == *name && host.is_manager);
    let new_host = |change: &Change| {
        let hosts = trial::hosts_of(&cluster, &change.service);
        let old = &model.services[&change.service].hosts;
        let has_left = !hosts.iter().any(is_hit);
        let new =
            hosts.into_iter().filter(|host| old.iter().any(is_hit) && (has_left || !old.contains(host)));
        new.min_by_key(is_manager)
    };
    let hosts: BTreeSet<String> = fix.changes.iter().filter_map(new_host).collect();
    hosts.into_iter().map(|host| (index, Event { hosts: vec![host], ..event.clone() })).collect()
}

/// The cases of a service, or all.
fn concerning<'a>(cases: &'a [Case], name: &'a Option<String>) -> impl Iterator<Item = &'a Case> {
    cases.iter().filter(move |case| name.is_none() || case.service == *name)
}

fn impact(harm: Option<Harm>) -> Impact<Option<Harm>> {
    let seconds = harm.and_then(Harm::seconds).unwrap_or(0);
    Impact { kind: harm.map(Harm::class), outage: secs(seconds), failed_requests: 0 }
}

/// What is tried for a row, and the events in which it has to help.
fn candidate(trials: &Trials<'_>, all: &[Case], row: &Row) -> (Fix, BTreeSet<usize>) {
    if row.remedy == Remedy::Promote {
        let events = row.cases.iter().map(|case| case.event).collect();
        return (promotion(trials, all, &events).unwrap_or_default(), events);
    }
    let (mut fix, mut events) = (Fix::default(), BTreeSet::new());
    for (name, case) in row.services() {
        fix.changes.extend(row.remedy.change(trials.model, name, &trials.events[case.event]));
        // Both kinds of a bad release are tried, and otherwise the worst event of each service.
        let is_tried = |other: &&Case| other.event == case.event || row.family == Family::Release;
        events.extend(row.cases.iter().filter(is_tried).map(|case| case.event));
    }
    fix.changes.sort_by(|one, other| one.service.cmp(&other.service));
    (fix, events)
}

/// More managers. A swarm that keeps its quorum moves tasks, so services with data are pinned first.
fn promotion(trials: &Trials<'_>, all: &[Case], events: &BTreeSet<usize>) -> Option<Fix> {
    let model = trials.model;
    let workers = workers_to_promote(model, &trials.events)?;
    let mut changes = Vec::new();
    for (name, service) in model.services.iter().filter(|(_, own)| own.has_data && own.hosts.len() == 1) {
        let is_hit = |event: &&Event| event.all_hosts().any(|host| *host == service.hosts[0]);
        let Some(event) = events.iter().map(|index| &trials.events[*index]).find(is_hit) else { continue };
        let has_role = service.has_constraint("node.role");
        let can_move = service.is_judged && !service.is_pinned() && (service.eligible.len() > 1 || has_role);
        // A pin does nothing for data that each restart loses, or that all nodes have.
        if can_move
            && !has_only_shared_data(&model.setup, &service.spec)
            && !harm::loses_data_on_restart(all, name)
        {
            if service.unclear_data.is_some() {
                return None;
            }
            changes.extend(Remedy::Pin.change(model, name, event));
        }
    }
    let promoted = workers.iter().map(|host| host.argument.clone()).collect();
    Some(Fix { changes, promoted, ..Fix::default() })
}
