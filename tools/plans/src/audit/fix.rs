//! Tries the remedy of a row: against the events of the row, and against all that can harm the data of its services.
use advice::search::{Measurement, Verdict, confirm};
use from_stack::specs::has_effective_check;
use from_stack::trial::in_parallel;
use from_stack::words::grouped;
use reports::analysis::impact::Impact;
use scenarios::cluster::secs;
use scenarios::shell::quote;
use sim_core::kernel::{SortIndirect, SortedSet};
use trials::{Action, Base};

use super::Trials;
use super::data::data_harm;
use super::events::{Event, Kind};
use super::harm::{self, Case, Cause, Harm, Length};
use super::model::Model;
use super::promotion::promotion;
use super::remedy::{Change, Reason, Remedy};
use super::room::Shortage;
use super::rows::{Family, Row};
use super::trial::{self, Outcome};
use crate::fixes::Fixer;

/// A remedy that has helped.
#[derive(Clone, Default)]
pub(super) struct Fix {
    pub(super) changes: Vec<Change>,
    /// The nodes that are promoted afterwards.
    pub(super) promoted: Vec<String>,
    /// The worst harm that remains with the fix.
    pub(super) remains: Option<Harm>,
    /// True if the remaining harm is a crash loop that is assumed to go on.
    pub(super) is_assumed_to_last: bool,
    /// The commands of other rows without which it does not help.
    pub(super) prerequisites: Vec<String>,
}

impl Fix {
    /// Its docker commands.
    pub(super) fn commands(&self) -> Vec<String> {
        let promotions = self.promoted.iter().map(|node| format!("node promote {}", quote(node)));
        self.changes.iter().filter_map(Change::command).chain(promotions).collect()
    }

    /// Its prerequisites, and then its own commands.
    pub(super) fn all_commands(&self) -> Vec<String> {
        [self.prerequisites.clone(), self.commands()].concat()
    }

    /// All its commands in groups that can run at once. An update of a service has to end before the next one begins.
    pub(super) fn stages(&self) -> Vec<Vec<Action>> {
        let mut parts = vec![Fix::default()];
        for change in &self.changes {
            match parts.iter_mut().find(|part| !part.changes(&change.service)) {
                Some(part) => part.changes.push(change.clone()),
                None => parts.push(Fix { changes: vec![change.clone()], ..Fix::default() }),
            }
        }
        if let Some(last) = parts.last_mut() {
            last.promoted.clone_from(&self.promoted);
        }
        let prerequisites = self.prerequisites.iter().map(|command| vec![command.clone()]);
        let stages = prerequisites.chain(parts.iter().map(Fix::commands));
        stages.map(|commands| commands.into_iter().map(Action::Command).collect()).collect()
    }

    /// True if requests are needed to judge it.
    fn affects_requests(&self, model: &Model) -> bool {
        !self.promoted.is_empty()
            || self.changes.iter().any(|change| model.services[&change.service].has_users)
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
            || !self.promoted.is_empty()
                && model.services.values().any(|service| service.asks_for_role("worker"))
    }
}

/// Tries the remedy of a row. `baseline` has all cases without any remedy. Splits the row into the parts that the remedy
/// helps, does not help, has no command for, and lacks room for. Also returns the number of trials.
pub(super) fn try_remedy(trials: &Trials<'_>, baseline: &[Case], row: Row) -> (Vec<Row>, usize) {
    let (whole_fix, _) = candidate_fix(trials, baseline, &row);
    if whole_fix.commands().is_empty() {
        return (vec![row], 0);
    }
    let subjects =
        Vec::from_iter(row.cases.iter().map(|case| subject_of(&row, case)).collect::<SortedSet<_>>());
    let Confirmation { verdicts, fix, attempts } = confirm_remedy(trials, baseline, &row, &subjects);

    let is_helped =
        |subject: &Subject| subjects.iter().zip(&verdicts).any(|pair| pair == (subject, &Verdict::Helps));
    let has_command = |subject: &Subject| {
        subject.as_ref().is_none_or(|name| {
            whole_fix.changes.iter().any(|change| change.service == *name && change.command().is_some())
        })
    };
    let blocking_attempt =
        |subject: &Subject| attempts.iter().rfind(|attempt| attempt.causes_shortage(subject));
    let is_blocked = |subject: &Subject| !is_helped(subject) && blocking_attempt(subject).is_some();

    let helped = part_of(&row, &is_helped);
    let not_helped =
        part_of(&row, &|subject| !is_helped(subject) && !is_blocked(subject) && has_command(subject));
    let without_command = part_of(&row, &|subject| !is_helped(subject) && !has_command(subject));
    let blocked = part_of(&row, &is_blocked);
    let mut parts = vec![Row { fix, is_tried: true, ..helped }];
    let mut trial_count = attempts.iter().map(|attempt| attempt.forks).sum();
    let by_next_remedy =
        not_helped.cases.iter().map(|case| (next_remedy(trials.model, baseline, &row, case), case.clone()));
    for (next, cases) in grouped(by_next_remedy) {
        let part = Row { cases, ..not_helped.clone() };
        let (rows, further_trials) = match next {
            Some(remedy) => try_remedy(trials, baseline, Row { remedy, repair: Vec::new(), ..part }),
            None => (vec![Row { is_tried: true, ..part }], 0),
        };
        parts.extend(rows);
        trial_count += further_trials;
    }
    parts.push(without_command);
    if row.remedy == Remedy::RollbackStartFirst && row.cause == Cause::NoRollback {
        // A rollback without start-first needs no room for a second task.
        let (rows, further_trials) =
            try_remedy(trials, baseline, Row { remedy: Remedy::Rollback, ..blocked });
        parts.extend(rows);
        trial_count += further_trials;
    } else {
        let mut shortage = Shortage::default();
        for attempt in subjects.iter().filter(|subject| is_blocked(subject)).filter_map(blocking_attempt) {
            shortage.updates.extend(attempt.shortage.updates.iter().cloned());
            shortage.tasks.extend(attempt.shortage.tasks.iter().cloned());
        }
        parts.push(Row { is_tried: true, shortage, ..blocked });
    }
    parts.retain(|part| !part.cases.is_empty());
    (parts, trial_count)
}

/// What to try for a case that the remedy of its row has not helped.
fn next_remedy(model: &Model, baseline: &[Case], row: &Row, case: &Case) -> Option<Remedy> {
    if row.remedy == Remedy::Repair {
        let next = Remedy::against(model, baseline, case, &[]);
        return (next != Remedy::Withheld(Reason::NoneKnown)).then_some(next);
    }
    // Without a health check, start-first stops the old task as soon as the broken one has started.
    let lacks_check = !has_effective_check(&model.setup, &model.services[case.service.as_ref()?].spec);
    (lacks_check && row.remedy.sets_start_first() && row.remedy != Remedy::HealthCheckStartFirst)
        .then_some(Remedy::HealthCheckStartFirst)
}

/// The service for which a remedy is judged. None stands for the whole swarm.
type Subject = Option<String>;

/// The service of a case, or the whole swarm if the remedy of the row is to promote workers.
fn subject_of(row: &Row, case: &Case) -> Subject {
    if row.remedy == Remedy::Promote { None } else { case.service.clone() }
}

/// A copy of a row with only the cases of the wanted subjects.
fn part_of(row: &Row, is_wanted: &dyn Fn(&Subject) -> bool) -> Row {
    let cases = row.cases.iter().filter(|case| is_wanted(&subject_of(row, case))).cloned().collect();
    Row { cases, ..row.clone() }
}

/// The result of [`confirm_remedy`].
struct Confirmation {
    /// One verdict for each subject, in their order.
    verdicts: Vec<Verdict<Harm>>,
    /// The fix for the subjects that it has helped.
    fix: Option<Fix>,
    attempts: Vec<Attempt>,
}

/// Tries the remedy of a row for all subjects at once, and again without the subjects that it has not helped.
fn confirm_remedy(trials: &Trials<'_>, baseline: &[Case], row: &Row, subjects: &[Subject]) -> Confirmation {
    let mut attempts: Vec<Attempt> = Vec::new();
    let (verdicts, fix) = confirm(subjects.len(), |indices| {
        let remaining: Vec<&Subject> = indices.iter().map(|index| &subjects[*index]).collect();
        let part = part_of(row, &|subject| remaining.contains(&subject));
        let (fix, target_events) = candidate_fix(trials, baseline, &part);
        if fix.commands().is_empty() {
            return None;
        }
        if attempts.last().is_none_or(|last| last.fix.commands() != fix.commands()) {
            attempts.push(Attempt::run(trials, baseline, fix.clone(), target_events));
        }
        let attempt = attempts.last()?;
        let remains =
            remaining.iter().filter_map(|subject| attempt.worst_harm(trials.model, &part, subject)).max();
        let is_assumed_to_last = attempt.cases.iter().any(|case| {
            case.is_assumed_to_last
                && Some(case.harm) == remains
                && remaining.contains(&&subject_of(row, case))
        });
        let measurements =
            remaining.iter().map(|subject| attempt.measure(trials, baseline, &part, subject)).collect();
        Some((Fix { remains, is_assumed_to_last, ..fix }, measurements))
    });
    Confirmation { verdicts, fix, attempts }
}

/// A fix that was applied, and the events that followed it.
struct Attempt {
    fix: Fix,
    /// The indices of the events in which the fix has to help.
    target_events: SortedSet<usize>,
    /// What its commands have done.
    applied: Outcome,
    /// What all events have done.
    cases: Vec<Case>,
    shortage: Shortage,
    forks: usize,
}

impl Attempt {
    /// Applies a fix on a fork. Then tries the target events, the updates of the changed services, and each event that
    /// has harmed their data.
    fn run(trials: &Trials<'_>, baseline: &[Case], fix: Fix, target_events: SortedSet<usize>) -> Self {
        let of_data = baseline
            .iter()
            .filter(|case| case.harm.is_of_data() && case.service.iter().any(|name| fix.changes(name)));
        let updates = (0..trials.events.len()).filter(|index| {
            let event = &trials.events[*index];
            event.kind == Kind::Update && event.services.iter().any(|name| fix.changes(name))
        });
        let events: SortedSet<usize> =
            of_data.map(|case| case.event).chain(updates).chain(target_events.iter().copied()).collect();
        let model = trials.model;
        let has_users = fix.affects_requests(model);
        let (fixed, applied) = trial::prepare(model, model.first_base(has_users), fix.stages());
        // The many trials for room need no requests.
        let without_users = (has_users && fix.takes_room(model))
            .then(|| trial::prepare(model, model.first_base(false), fix.stages()).0);
        let shortage = Shortage::after(trials, baseline, without_users.as_ref().unwrap_or(&fixed), &fix);
        let mut events: Vec<(usize, Event)> =
            events.iter().map(|index| (*index, trials.events[*index].clone())).collect();
        if fix.promoted.is_empty() {
            events.extend(target_events.iter().flat_map(|index| at_new_hosts(trials, &fixed, &fix, *index)));
        }
        let forks = events.len() + 1 + shortage.forks;
        let cases = in_parallel(events, trials.meter, |(index, mut event)| {
            event.services.retain(|name| fix.changes(name));
            // A harm that only another seed has shown is tried with that seed.
            let seeded = event.original.and_then(|_| model.base_with(event.seed, has_users));
            let seeded = seeded.map(|base| trial::prepare(trials.model, base, fix.stages()).0);
            harm::cases(
                trials.model,
                index,
                &event,
                &trial::run(trials.model, seeded.as_ref().unwrap_or(&fixed), &event),
            )
        });
        Attempt { fix, target_events, applied, cases: cases.concat(), shortage, forks }
    }

    /// True if the change of a service, or the whole fix, is to blame for a shortage.
    fn causes_shortage(&self, name: &Subject) -> bool {
        let Some(name) = name else { return !self.shortage.is_empty() };
        let takes_room = self.fix.changes.iter().any(|change| change.service == *name && change.takes_room);
        // A change that leaves its own service short of room is dropped first, and the others are tried again.
        let is_of_others = || self.shortage.services().all(|short_service| !self.fix.changes(short_service));
        self.shortage.services().any(|short_service| short_service == name || takes_room && is_of_others())
    }

    /// The worst that a service, or the whole swarm, still suffers in the events of a row.
    fn worst_harm(&self, model: &Model, row: &Row, name: &Subject) -> Option<Harm> {
        let is_of_row = |case: &&Case| {
            self.target_events.contains(&case.event)
                && !case.is_loss_of_cache(model)
                && row.cases.iter().any(|row_case| row_case.service == case.service)
        };
        let harms = cases_of(&self.cases, name).filter(is_of_row).map(|case| case.harm);
        harms.filter(|harm| name.is_some() || !harm.is_of_data()).max()
    }

    /// Compares the harm to a subject without and with the fix. Harm to data counts as a side effect. A fix that docker
    /// refuses, or that causes a shortage or a crash loop, counts as no improvement.
    fn measure(
        &self,
        trials: &Trials<'_>,
        baseline: &[Case],
        row: &Row,
        name: &Subject,
    ) -> Measurement<Option<Harm>, Harm> {
        let worst = self.worst_harm(trials.model, row, name);
        let no_quorum = self.cases.iter().map(|case| case.harm).find(|harm| *harm == Harm::NoQuorum);
        let (before, after) = match name.is_none() && row.cause == Cause::NoQuorum {
            true => (Some(Harm::NoQuorum), no_quorum),
            false => (cases_of(&row.cases, name).map(|case| case.harm).max(), worst),
        };
        let is_applied = !self.applied.is_refused && name.iter().all(|name| self.fix.changes(name));
        let by_commands = (trials.model.services.iter())
            .filter(|(service_name, _)| {
                !row.remedy.leaves_data_behind() && name.iter().all(|name| name == *service_name)
            })
            .find_map(|(service_name, service)| {
                let harm = data_harm(trials.model, service_name, service, &self.applied)?.harm;
                (harm != Harm::DataLost || !service.is_cache()).then_some(harm)
            });
        // Harm to data may only remain if the same event did it before, and the row is about something else.
        let is_tolerable = |case: &&Case| {
            let is_same =
                |old: &Case| (old.event, &old.service, old.harm) == (case.event, &case.service, case.harm);
            case.is_loss_of_cache(trials.model)
                || (row.family != Family::Data || case.harm != row.harm()) && baseline.iter().any(is_same)
        };
        let by_events = cases_of(&self.cases, name).filter(|case| !is_tolerable(case)).map(|case| case.harm);
        let side_effect = by_events.chain(worst).chain(by_commands).find(|harm| harm.is_of_data());
        let has_loop = |cases| cases_of(cases, name).any(|case| case.harm == Harm::CrashLoop);
        let starts_loop = has_loop(&self.cases) && !has_loop(baseline);
        let after = if is_applied && !starts_loop && !self.causes_shortage(name) { after } else { before };
        Measurement { before: impact(before), after: impact(after), side_effect }
    }
}

/// The event of a host again, at each host to which a fix has moved or spread a service from there. A worker is preferred.
fn at_new_hosts(trials: &Trials<'_>, fixed: &Base, fix: &Fix, index: usize) -> Vec<(usize, Event)> {
    let model = trials.model;
    let event = &trials.events[index];
    let cluster = fixed.fork();
    let is_hit = |host: &String| event.hits_one_host() && event.hosts.contains(host);
    let is_manager = |name: &String| model.hosts.iter().any(|host| host.name == *name && host.is_manager);
    let new_host = |change: &Change| {
        let hosts = trial::hosts_of(&cluster, &change.service);
        let old = &model.services[&change.service].hosts;
        let has_left = !hosts.iter().any(is_hit);
        let new =
            hosts.into_iter().filter(|host| old.iter().any(is_hit) && (has_left || !old.contains(host)));
        new.min_by_key(is_manager)
    };
    let hosts: SortedSet<String> = fix.changes.iter().filter_map(new_host).collect();
    hosts.into_iter().map(|host| (index, Event { hosts: vec![host], ..event.clone() })).collect()
}

/// The cases of one service, or all cases for the whole swarm.
fn cases_of<'a>(cases: &'a [Case], name: &'a Subject) -> impl Iterator<Item = &'a Case> {
    cases.iter().filter(move |case| name.is_none() || case.service == *name)
}

fn impact(harm: Option<Harm>) -> Impact<Option<Harm>> {
    // An outage that has outlasted its trial is not shown to be any better than one that never ends.
    let harm = harm.map(|harm| {
        if matches!(harm, Harm::Down(Length::AtLeast(_))) { Harm::Down(Length::Forever) } else { harm }
    });
    let seconds = harm.and_then(Harm::seconds).unwrap_or(0);
    Impact { kind: harm.map(Harm::class), outage: secs(seconds), failed_requests: 0 }
}

/// The fix to try for a row, and the indices of the events in which it has to help.
fn candidate_fix(trials: &Trials<'_>, baseline: &[Case], row: &Row) -> (Fix, SortedSet<usize>) {
    if row.remedy == Remedy::Promote {
        let events = row.cases.iter().map(|case| case.event).collect();
        return (promotion(trials, baseline, &events).unwrap_or_default(), events);
    }
    let fixer = Fixer::new(&trials.model.setup, &trials.model.profiles);
    let mut fix = Fix { prerequisites: row.prerequisites.clone(), ..Fix::default() };
    let mut events = SortedSet::new();
    for (name, case) in row.services() {
        fix.changes.extend(row.remedy.change(
            trials.model,
            &fixer,
            name,
            &trials.events[case.event],
            &row.repair,
        ));
        // Both kinds of a bad release are tried, and otherwise the worst event of each service.
        let is_tried = |other: &&Case| other.event == case.event || row.family == Family::Release;
        events.extend(row.cases.iter().filter(is_tried).map(|case| case.event));
    }
    fix.changes.sort_indirect_by(|left, right| left.service.cmp(&right.service));
    (fix, events)
}
