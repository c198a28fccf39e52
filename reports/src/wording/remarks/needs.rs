//! What programs and health checks miss, when they find it, and who waits for each other.

use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use sim_core::metrics::conditions::Conditions;
use sim_core::model::{
    Absence, Fact, FactId, FactRecord, Fault, MissingNeed, NeedFact, NeedReaction, ServiceId, Subject,
    SwarmPort, TaskId,
};

use super::Remark;
use crate::analysis::deadlocks::Deadlocks;
use crate::analysis::fault_groups::FaultIndex;
use crate::analysis::series::{Merger, Series};
use crate::say;
use crate::wording::locale::Locale;
use crate::wording::words::{absence, needed, reason_of_fault};

/// A need that was met in between is told again if it has not been missed for this long.
const PAUSE_MIN: SimDuration = SimDuration::from_secs(60);
/// How often the same miss is told at most. The last line counts the further ones.
const REMARKS_PER_MISS_MAX: usize = 3;

pub(super) fn remarks(events: &[&FactRecord], recording: &Recording, locale: Locale) -> Vec<Remark> {
    let mut merger = Merger::new();
    let mut remarks = Vec::new();
    // By service, and by whether it is about the health check: when the needs were last met, and if that is news.
    let mut last_met = SortedMap::<(Option<ServiceId>, bool), SimTime>::new();
    let mut missed = SortedSet::new();
    let mut lacking = SortedSet::new();
    // By the name of a replica: why it has last missed something.
    let mut last_reason = SortedMap::new();
    for record in events {
        let Fact::Need(event) = &record.fact else { continue };
        let at = record.time;
        let task = event.task();
        let service = recording.census.task(task).and_then(|task| task.service);
        if let NeedFact::Missing(missing) = event {
            let stage = (service, missing.reaction == NeedReaction::FailsCheck);
            let fault = (missing.reason == Absence::Unreachable).then_some(record.cause);
            let key = (service, &missing.name, missing.port, missing.reaction, missing.reason, fault);
            last_reason.insert(recording.census.task_name(task), missing.reason);
            let goes_on = |series: &Series<_>| {
                series.earlier + 1 == REMARKS_PER_MISS_MAX
                    || at.since(series.until) < PAUSE_MIN
                    || last_met.get(&stage).is_none_or(|met| *met < series.until)
            };
            lacking.insert(task);
            if merger.add(key, (at, task, (missing, fault)), goes_on) {
                missed.insert(stage);
            }
            continue;
        }
        let stage = (service, matches!(event, NeedFact::MetInCheck { .. }));
        last_met.insert(stage, at);
        lacking.remove(&task);
        if missed.remove(&stage) {
            let sentence = met_sentence(event, recording, locale);
            let about = vec![Subject::Task(task)];
            remarks.push(Remark { at, sentence, is_warning: false, about, fix: None, notice: None });
        }
    }
    let faults = if merger.series.is_empty() { FaultIndex::default() } else { FaultIndex::of(recording) };
    remarks.extend(
        merger
            .series
            .iter()
            .map(|series| remark_on_misses(series, &lacking, &last_reason, &faults, recording, locale)),
    );
    // `why` has conclusions of its own about those that last.
    remarks.extend(Deadlocks::of(recording).all.iter().map(|deadlock| Remark {
        at: deadlock.since,
        sentence: deadlock.sentence(recording, locale),
        is_warning: true,
        about: deadlock.services().filter(|_| deadlock.is_over).map(Subject::Service).collect(),
        fix: None,
        notice: None,
    }));
    remarks
}

/// Needs that were missed in the same way, with the fault that made the provider unreachable.
type Misses<'a> = Series<(&'a MissingNeed, Option<FactId>)>;

/// The remark on a series of misses. `lacking` has the tasks that never got what they missed, and `last_reason` why
/// each replica, by its name, has last missed something.
fn remark_on_misses(
    series: &Misses<'_>,
    lacking: &SortedSet<TaskId>,
    last_reason: &SortedMap<String, Absence>,
    faults: &FaultIndex,
    recording: &Recording,
    locale: Locale,
) -> Remark {
    let obstacle = obstacle(series, faults, recording, locale);
    // Gossip takes a moment. That does not matter if something else was in the way afterwards.
    let last_awaited_gossip =
        |task: &TaskId| last_reason[&recording.census.task_name(*task)] == Absence::NotAnnounced;
    let has_passed = series.first.0.reason == Absence::NotAnnounced
        && obstacle.is_none()
        && !series.tasks.iter().any(last_awaited_gossip);
    let is_warning = !has_passed && !series.tasks.is_disjoint(lacking);
    let sentence = missing_sentence(series, &obstacle.unwrap_or_default(), recording, locale);
    let mut about = series.subjects();
    if is_warning {
        about.retain(|subject| !matches!(subject, Subject::Task(task) if !lacking.contains(task)));
    }
    Remark { at: series.since, sentence, is_warning, about, fix: None, notice: None }
}

/// The fault that stood between a task and its provider, as the end of a sentence.
fn obstacle(
    series: &Misses<'_>,
    faults: &FaultIndex,
    recording: &Recording,
    locale: Locale,
) -> Option<String> {
    let (missing, fault) = series.first;
    if let Some(fault) = fault {
        let group = faults.find(fault)?;
        return Some(format!(", {}", reason_of_fault(&group.noun(recording, locale), group.time, locale)));
    }
    let provider = missing.provider.filter(|_| missing.reason == Absence::NotAnnounced)?;
    let objects = &recording.census;
    let links = Conditions::at(series.since, &recording.census);
    let host = |task: TaskId| Some(objects.node(objects.task(task)?.node?)?.host);
    let client_host = host(missing.task)?;
    let providers = objects.tasks().filter(|(_, task)| task.service == Some(provider));
    let hosts: SortedSet<_> = providers.filter_map(|(task, _)| host(task)).collect();
    let record = hosts.into_iter().flat_map(|other| links.between([client_host, other])).find(|fault| {
        matches!(
            *fault.kind,
            Fault::Cut { .. } | Fault::GossipLoss { .. } | Fault::Block { port: SwarmPort::Gossip, .. }
        )
    })?;
    // Gossip can take a detour, so the fault need not be the cause.
    faults.find(record.id).map(|group| group.during(recording, locale))
}

fn missing_sentence(series: &Misses<'_>, obstacle: &str, recording: &Recording, locale: Locale) -> String {
    let missing = series.first.0;
    let replicas = series.replicas(recording, locale);
    let who = &replicas.text;
    let need = needed(missing, locale);
    let count = replicas.distinct;
    let what = match missing.reaction {
        NeedReaction::Waits => say!(locale, "need-waits", who, count, need),
        NeedReaction::GivesUp => {
            say!(locale, "need-gives-up", who, count, need)
        }
        NeedReaction::FailsCheck => {
            say!(locale, "need-fails-check", count, who, need)
        }
        NeedReaction::Exits | _ => {
            say!(locale, "need-exits", who, count, need)
        }
    };
    format!(
        "{what}: {}{obstacle}{}",
        absence(missing, &recording.census, locale),
        series.repetitions(replicas.distinct, locale)
    )
}

fn met_sentence(event: &NeedFact, recording: &Recording, locale: Locale) -> String {
    let task = recording.census.task_name(event.task());
    let NeedFact::Met { waited, .. } = event else {
        return say!(locale, "need-met-in-check", task);
    };
    match waited.is_zero() {
        true => say!(locale, "need-met-at-start", task),
        false => say!(locale, "need-met", task, waited = locale.short_span(*waited)),
    }
}
