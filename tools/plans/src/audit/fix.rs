//! Tries the remedy of a row: against the events of the row, and against all that can harm the data of its services.
use std::collections::{BTreeMap, BTreeSet};

use rayon::iter::{IndexedParallelIterator, IntoParallelRefIterator, ParallelIterator};
use scenarios::shell::quote;

use super::events::Kind;
use super::harm::{self, Case, Harm, Length};
use super::remedy::{Change, Remedy, workers_to_promote};
use super::rows::{Family, Row};
use super::{Trials, trial};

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
}

impl Fix {
    /// Its docker commands.
    pub(super) fn commands(&self) -> Vec<String> {
        let promotions = self.promoted.iter().map(|node| format!("node promote {}", quote(node)));
        self.changes.iter().filter_map(Change::command).chain(promotions).collect()
    }
}

/// Tries the remedy of a row. `all` are the cases without any remedy. Returns the parts of the row that it helps, does
/// not help and has no command for, and the number of trials.
pub(super) fn tried(trials: &Trials<'_>, all: &[Case], row: Row) -> (Vec<Row>, usize) {
    let (model, is_for_swarm) = (trials.model, row.remedy == Remedy::Promote);
    let (fix, own_events) = candidate(trials, all, &row);
    if fix.commands().is_empty() {
        return (vec![row], 0);
    }
    let changed: BTreeSet<&String> = fix.changes.iter().map(|change| &change.service).collect();
    let of_data = all.iter().filter(|case| {
        case.harm.is_of_data() && case.service.as_ref().is_some_and(|name| changed.contains(name))
    });
    let updates = (0..trials.events.len()).filter(|index| {
        let event = &trials.events[*index];
        event.kind == Kind::Update && event.services.iter().any(|name| changed.contains(name))
    });
    let events: BTreeSet<usize> =
        of_data.map(|case| case.event).chain(updates).chain(own_events.iter().copied()).collect();
    let (fixed, applied) = trial::prepare(model, &fix.commands());
    let run = |index: &usize| {
        let mut event = trials.events[*index].clone();
        event.services.retain(|name| changed.contains(name));
        let outcome = trial::run(model, &fixed, &event);
        (trials.tick)();
        harm::cases(model, (*index, &event), &outcome)
    };
    let after: Vec<Case> =
        events.iter().copied().collect::<Vec<_>>().par_iter().with_max_len(1).flat_map_iter(run).collect();
    // Harm to data may only remain if the same event did it before, and the row is about something else.
    let is_tolerable = |case: &Case| {
        let was_there =
            |old: &Case| old.event == case.event && old.service == case.service && old.harm == case.harm;
        let is_subject = row.family == Family::Data && case.harm == row.harm();
        !case.harm.is_of_data() || !is_subject && all.iter().any(was_there)
    };
    // What remains for a service, or for the whole swarm. None if the remedy has not helped it.
    let remains = |name: Option<&String>| {
        let concerns = |case: &&Case| name.is_none() || case.service.as_ref() == name;
        let before = row.cases.iter().filter(concerns).map(|case| case.harm).max()?;
        let is_own = |case: &&Case| {
            own_events.contains(&case.event) && row.cases.iter().any(|own| own.service == case.service)
        };
        let harms = after.iter().filter(concerns).filter(is_own).map(|case| case.harm);
        let worst = harms.filter(|harm| !is_for_swarm || !harm.is_of_data()).max();
        let mut services = model.services.iter().filter(|(own, _)| name.is_none_or(|name| name == *own));
        let loses_data = services.any(|(own, service)| harm::data_harm(own, service, &applied).is_some());
        let is_safe = (!loses_data || row.remedy.leaves_data_behind())
            && worst.is_none_or(|harm| !harm.is_of_data())
            && after.iter().filter(concerns).all(is_tolerable);
        let helps = match (name, before, worst) {
            (None, ..) => after.iter().all(|case| case.harm != Harm::NoQuorum),
            (_, Harm::Down(Length::Seconds(before)), Some(Harm::Down(Length::Seconds(after)))) => {
                after * 2 <= before
            }
            (Some(_), ..) => worst.is_none_or(|harm| harm.class() < before.class()),
        };
        let is_changed = name.is_none_or(|name| changed.contains(name));
        (is_changed && !applied.is_refused && is_safe && helps).then_some(worst)
    };
    let subject = |case: &Case| case.service.clone().filter(|_| !is_for_swarm);
    let subjects: BTreeSet<Option<String>> = row.cases.iter().map(subject).collect();
    let helped: BTreeMap<Option<String>, Option<Harm>> =
        subjects.into_iter().filter_map(|name| remains(name.as_ref()).map(|harm| (name, harm))).collect();
    let (fixed, open): (Vec<Case>, Vec<Case>) =
        row.cases.iter().cloned().partition(|case| helped.contains_key(&subject(case)));
    let has_command =
        |name: &String| fix.changes.iter().any(|own| own.service == *name && own.command().is_some());
    let (failed, untried): (Vec<Case>, Vec<Case>) =
        open.into_iter().partition(|case| subject(case).as_ref().is_none_or(has_command));
    let remains = helped.values().copied().max().flatten();
    let is_assumed_to_last = after.iter().any(|case| {
        case.is_assumed_to_last && Some(case.harm) == remains && helped.contains_key(&subject(case))
    });
    let mut fix = Fix { remains, is_assumed_to_last, ..fix.clone() };
    fix.changes.retain(|change| is_for_swarm || helped.contains_key(&Some(change.service.clone())));
    let parts = [
        Row { cases: fixed, fix: Some(fix), is_tried: true, ..row.clone() },
        Row { cases: failed, is_tried: true, ..row.clone() },
        Row { cases: untried, ..row.clone() },
    ];
    (parts.into_iter().filter(|row| !row.cases.is_empty()).collect(), events.len() + 1)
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
        let can_move = service.is_judged && !service.is_pinned() && (service.eligible.len() > 1 || has_role);
        // A pin does nothing for data that each restart loses.
        if can_move && !harm::loses_data_on_restart(all, name) {
            if service.unclear_data.is_some() {
                return None;
            }
            changes.extend(Remedy::Pin.change(model, name, event));
        }
    }
    Some(Fix {
        changes,
        promoted: workers.iter().map(|host| host.argument.clone()).collect(),
        ..Fix::default()
    })
}
