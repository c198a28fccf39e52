//! Tries the fixes of all rows together, so that an audit of the fixed cluster takes none of them back.
use from_stack::trial::in_parallel;
use sim_core::kernel::{SortIndirect, SortedMap};

use super::events::Event;
use super::fix::{self, Fix};
use super::harm::{self, Case, Cause, Harm};
use super::model::Model;
use super::remedy::Change;
use super::room::Shortage;
use super::rows::Row;
use super::{Trials, trial};
use crate::findings::Level;

/// Adds the fixes that only help after others, and withdraws those that conflict with the fixes of more urgent rows. `baseline` has
/// all cases without any fix. Returns the number of trials.
pub(super) fn reconcile(trials: &Trials<'_>, baseline: &[Case], rows: &mut Vec<Row>) -> usize {
    let mut trial_count = retry_after_other_fixes(trials, baseline, rows);
    trial_count += withdraw_without_room(trials, baseline, rows);
    loop {
        let (relapsed, forks) = first_relapse(trials, baseline, rows);
        trial_count += forks;
        let Some(relapsed) = relapsed else { return trial_count };
        let rival = rows.iter().rposition(|other| interferes(trials.model, other, &rows[relapsed]));
        withdraw(rows, rival.unwrap_or(relapsed).max(relapsed));
    }
}

/// The fix of a row, if its commands are printed for the reader to run.
fn advised(row: &Row) -> Option<&Fix> {
    row.fix.as_ref().filter(|_| !row.remedy.leaves_data_behind() && !row.is_accepted)
}

/// The advised fixes of these rows as one, with each command once.
fn combined(rows: &[Row]) -> Fix {
    let mut all = Fix::default();
    for fix in rows.iter().filter_map(advised) {
        for change in &fix.changes {
            if !all.changes.contains(change) {
                all.changes.push(change.clone());
            }
        }
        for node in &fix.promoted {
            if !all.promoted.contains(node) {
                all.promoted.push(node.clone());
            }
        }
    }
    all
}

/// Takes the fix from a row, and from the rows whose fixes build on it.
fn withdraw(rows: &mut [Row], index: usize) {
    rows[index].withdrawn = rows[index].fix.take();
    let commands = combined(rows).commands();
    for row in rows {
        row.fix.take_if(|fix| fix.prerequisites.iter().any(|command| !commands.contains(command)));
    }
}

/// Tries the remedy of each problem that it has not helped again, after the other fixes for the services of that problem.
fn retry_after_other_fixes(trials: &Trials<'_>, baseline: &[Case], rows: &mut Vec<Row>) -> usize {
    let others = combined(rows);
    let mut trial_count = 0;
    for row in std::mem::take(rows) {
        let prerequisites: Vec<String> = others
            .changes
            .iter()
            .filter(|change| row.has_service(&change.service))
            .filter_map(Change::command)
            .collect();
        let has_failed = row.is_tried && row.fix.is_none() && row.shortage.is_empty();
        if !has_failed
            || prerequisites.is_empty()
            || row.level(trials.model) != Level::Problem
            || row.cases.iter().any(|case| trials.events[case.event].placement.is_some())
        {
            rows.push(row);
            continue;
        }
        let (parts, forks) = fix::try_remedy(trials, baseline, Row { prerequisites, ..row.clone() });
        trial_count += forks;
        rows.extend(if parts.iter().any(|part| part.fix.is_some()) { parts } else { vec![row] });
    }
    trial_count
}

/// Withdraws each fix that leaves too little room after the fixes of earlier rows.
fn withdraw_without_room(trials: &Trials<'_>, baseline: &[Case], rows: &mut [Row]) -> usize {
    let model = trials.model;
    let mut trial_count = 0;
    for index in 0..rows.len() {
        let Some(fix) = advised(&rows[index]) else { continue };
        let earlier = combined(&rows[..index]);
        let all = combined(&rows[..=index]);
        let may_hang = |change: &Change| {
            (change.sets_start_first || model.services[&change.service].starts_first())
                && earlier.changes(&change.service)
                && fix.changes(&change.service)
        };
        let competes = fix.takes_room(model) && !earlier.commands().is_empty()
            || earlier.takes_room(model) && fix.changes.iter().any(|change| change.sets_start_first);
        if !competes && !all.changes.iter().any(may_hang) {
            continue;
        }
        let (fixed, _) = trial::prepare(model, model.first_base(false), all.stages());
        let shortage = Shortage::after(trials, baseline, &fixed, &all);
        trial_count += 1 + shortage.forks;
        if !shortage.is_empty() {
            rows[index].shortage = shortage;
            withdraw(rows, index);
        }
    }
    trial_count
}

/// True if the fix of `other` can change what the fix of `row` achieves.
fn interferes(model: &Model, other: &Row, row: &Row) -> bool {
    let (Some(other), Some(fix)) = (advised(other), advised(row)) else { return false };
    let shares_service = other.changes.iter().any(|change| row.has_service(&change.service));
    other.commands() != fix.commands()
        && (shares_service || !other.promoted.is_empty() || other.takes_room(model))
}

/// Applies all fixes, and repeats the events of the rows with which another fix interferes. Returns the index of the first row whose
/// harm is back, and the number of trials.
fn first_relapse(trials: &Trials<'_>, baseline: &[Case], rows: &[Row]) -> (Option<usize>, usize) {
    let model = trials.model;
    let mut checks: Vec<(usize, &Case)> = Vec::new();
    for (index, row) in rows.iter().enumerate() {
        if rows.iter().any(|other| interferes(model, other, row)) {
            for (name, _) in row.services() {
                let mut cases = row.cases.iter().filter(|case| trials.events[case.event].placement.is_none());
                checks.extend(
                    cases.find(|case| case.service.as_deref() == Some(name)).map(|case| (index, case)),
                );
            }
        }
    }
    if checks.is_empty() {
        return (None, 0);
    }
    let mut all = combined(rows);
    // Any later update with start-first may gather the replicas on one node, whichever setting it changes.
    all.changes.sort_indirect_by_key(|change| change.places_tasks);
    let has_users = checks.iter().any(|(_, case)| case.needs_users() && case.harm.seconds().is_none());
    let (fixed, _) = trial::prepare(model, model.first_base(has_users), all.stages());
    let mut events: SortedMap<(usize, Vec<String>), Event> = SortedMap::new();
    let cluster = fixed.fork();
    for (_, case) in &checks {
        let mut event = trials.events[case.event].clone();
        event.services.retain(|name| all.changes(name));
        // The event follows a service that the fixes have moved.
        let hosts = trial::hosts_of(&cluster, case.service.as_deref().unwrap_or_default());
        if event.hits_one_host()
            && !hosts.is_empty()
            && !hosts.contains(&event.hosts[0])
            && case.cause != Cause::NoQuorum
        {
            event.hosts = hosts[..1].to_vec();
        }
        events.insert((case.event, event.hosts.clone()), event);
    }
    let forks = 1 + events.len();
    let remaining = in_parallel(Vec::from_iter(events), trials.meter, |((index, _), event)| {
        harm::cases(model, index, &event, &trial::run(model, &fixed, &event))
    })
    .concat();
    let relapse = checks.iter().find(|(index, before)| {
        remaining.iter().any(|after| is_relapse(&rows[*index], before, after, baseline))
    });
    (relapse.map(|(index, _)| *index), forks)
}

/// True if, with all fixes, the event of a case does the harm that the fix of its row had removed, or a new harm to data.
fn is_relapse(row: &Row, before: &Case, after: &Case, baseline: &[Case]) -> bool {
    let promised = row.fix.as_ref().and_then(|fix| fix.remains).map(Harm::class);
    let is_back =
        after.cause == before.cause && after.is_as_bad_as(before) && Some(after.harm.class()) > promised;
    let harms_data = after.harm.is_of_data() && !baseline.iter().any(|known| known.is_as_bad_as(after));
    (after.event, &after.service) == (before.event, &before.service) && (is_back || harms_data)
}
