//! Lost requests, the update or fault that caused the loss, and what prevents it.
//!
//! Facts record failures second by second. Here, all requests of one source that failed in the same way for the same
//! reason are one entry. The reason is an update of the target service, if the requests were sent during the update and
//! it is to blame. Otherwise it is a kill for lack of memory, or the command or fault at the start of their chain of causes.
mod data;
mod description;
mod remedy;
mod scene;

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::setup::Traffic;

use sim_core::model::{
    Fact, FactId, FactRecord, Failure, FailureDetail, HostId, ObjectId, RequestsFailed, ServiceId, TaskId,
    TrafficId,
};

pub use self::data::WritableMount;
pub(crate) use self::remedy::remedies_json;
pub use self::remedy::{LossCounts, Remedy};

pub(crate) use self::scene::{has_check, is_client, is_misconfigured};
use crate::backends::{Known, StaleBackends, stale};
use crate::causes::is_fault_cause;
use crate::causes::{AfterKill, Kills, Shortage, StandingCause, UnmetNeeds, standing_causes};
use crate::changes::changes_access_at;

use crate::fault_groups::FaultIndex;
use crate::locale::Locale;
use crate::proxy_words::{self, ProxyPart};
use crate::table::Table;
use crate::text::{Text, Tone};
use crate::updates::{ServiceUpdate, origin_of, updates};
use crate::words::{cause_name, reason_of_command, reason_of_fault};
use crate::{Run, say};

/// The properties that lost requests of one entry share.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Key {
    reason: Reason,
    traffic: TrafficId,
    failure: Failure,
    detail: Option<FailureDetail>,
    via: Option<TrafficId>,
    at_proxy: Option<ProxyPart>,
}

impl Key {
    fn of(record: &FactRecord, failed: &RequestsFailed, reason: Reason, run: &Run<'_>) -> Self {
        Key {
            reason,
            traffic: failed.traffic,
            failure: failed.failure,
            detail: failed.detail(),
            via: failed.via,
            at_proxy: run.recording.proxy_failure(record.id).map(ProxyPart::of),
        }
    }

    /// The service that failed to answer.
    fn target(&self, run: &Run<'_>) -> Option<ServiceId> {
        let behind_proxy = self.at_proxy.and_then(|part| part.service);
        behind_proxy.or_else(|| service_of(self.via.unwrap_or(self.traffic), run))
    }

    /// The source whose request failed. It can be a call made to answer the lost requests.
    fn culprit<'a>(&self, run: &Run<'a>) -> &'a Traffic {
        &run.view.setup().traffic[self.via.unwrap_or(self.traffic).index()]
    }
}

/// Why requests were lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Reason {
    /// An update, by its index among all updates.
    Update(usize),
    /// The command or fault that started the chain of causes.
    Origin(FactId),
    /// A need that a service lacks, with the command that created the service.
    Need(FactId, ServiceId),
    /// Kills by the kernel, whatever had started the program.
    Memory(Shortage),
    /// The initial state of the run.
    Start,
}

/// Requests that were lost in the same way.
#[derive(Clone, Debug, Default)]
struct LostRequests {
    count: u64,
    first_sent: SimTime,
    last_sent: SimTime,
    tasks: BTreeSet<TaskId>,
    entries: BTreeSet<HostId>,
    /// The outdated backends of nodes, each with the time of the last request sent to it.
    stale: BTreeMap<Known, SimTime>,
    /// The last fact about these requests.
    last: FactId,
}

/// All losses of a run.
struct Losses<'a> {
    run: &'a Run<'a>,
    locale: Locale,
    updates: Vec<ServiceUpdate>,
    stale: StaleBackends,
    faults: FaultIndex,
    by_key: Vec<(Key, LostRequests)>,
}

/// Text: for each reason a table of the losses of all sources or of one, followed by what prevents them. None if nothing
/// was lost.
pub(crate) fn losses_text(
    run: &Run<'_>,
    of: Option<TrafficId>,
    remedies: &[Remedy],
    locale: Locale,
) -> Option<Text> {
    let mut losses = Losses::collect(run, locale);
    losses.by_key.retain(|(key, _)| of.is_none_or(|traffic| key.traffic == traffic));
    let mut text = Text::new();
    for reason in losses.reasons() {
        let words = losses.reason(reason).unwrap_or_else(|| say!(locale, "loss-no-origin"));
        text.line(Tone::Faint, format!("  {words}"));
        let lost: Vec<&(Key, LostRequests)> =
            losses.by_key.iter().filter(|(key, _)| key.reason == reason).collect();
        text.append(losses.table(&lost).to_text());
        losses.advice_lines(reason, of, remedies, &mut text);
    }
    // Failures become facts at the end of their second.
    let tallies = run.recording.tallies.iter().enumerate();
    let tallies = tallies.filter(|(index, _)| of.is_none_or(|traffic| traffic.0 as usize == *index));
    let failed: u64 = tallies.map(|(_, tally)| tally.total().failed()).sum();
    let unlisted = failed.saturating_sub(losses.by_key.iter().map(|(_, lost)| lost.count).sum());
    if unlisted > 0 {
        text.line(Tone::Faint, format!("  {}", say!(locale, "loss-last-second", count = unlisted)));
    }
    (!losses.by_key.is_empty()).then_some(text)
}

/// JSON: one object per entry.
pub(crate) fn losses_json(run: &Run<'_>, remedies: &[Remedy], locale: Locale) -> Vec<Value> {
    let losses = Losses::collect(run, locale);
    let objects = &run.recording.census;
    let object = |(key, loss): &(Key, LostRequests)| {
        let update = match key.reason {
            Reason::Update(index) => Some(&losses.updates[index]),
            Reason::Origin(_) | Reason::Need(..) | Reason::Memory(..) | Reason::Start => None,
        };
        let mut object = json!({
            "source": objects.names().traffic(key.traffic),
            "update": update.map(|update| json!({
                "service": objects.service_name(update.service),
                "began_ns": update.began.as_nanos(),
                "ended_ns": update.ended.map(SimTime::as_nanos),
            })),
            "because": losses.reason(key.reason),
            "cause": key.failure.cause().name(),
            "failure": key.failure.name(),
            "detail": key.detail.map(FailureDetail::name),
            "via": key.via.map(|via| objects.names().traffic(via)),
            "requests": loss.count,
            "first_sent_ns": loss.first_sent.as_nanos(),
            "last_sent_ns": loss.last_sent.as_nanos(),
            "tasks": loss.tasks.iter().map(|task| objects.task_name(*task)).collect::<Vec<_>>(),
            "nodes": loss.entries.iter().map(|host| objects.names().host(*host)).collect::<Vec<_>>(),
            "saved_by": losses.best_remedy(key, remedies),
        });
        if let Some(at_proxy) = objects.proxy_failure(loss.last) {
            object["proxy"] = proxy_words::json(at_proxy, objects);
        }
        object
    };
    losses.by_key.iter().map(object).collect()
}

/// Requests of a source that were lost in the same way, as a sentence.
pub(crate) struct Incident {
    /// The last fact about these requests.
    pub(crate) last: FactId,
    /// `105 requests from "users", sent from 20.04 s to 25.96 s, fail: black hole, web.2 could not be reached`
    pub(crate) sentence: String,
}

/// All incidents that cost requests of a source, in order.
pub(crate) fn incidents(run: &Run<'_>, of: TrafficId, locale: Locale) -> Vec<Incident> {
    let losses = Losses::collect(run, locale);
    let source = run.recording.census.names().traffic(of);
    let incident = |(key, loss): &(Key, LostRequests)| {
        let cause = cause_name(key.failure.cause(), locale);
        let why = format!("{cause}, {}", losses.description(key, loss));
        let sentence =
            say!(locale, "loss-incident", count = loss.count, source, when = loss.span(locale), why);
        Incident { last: loss.last, sentence }
    };
    losses.by_key.iter().filter(|(key, _)| key.traffic == of).map(incident).collect()
}

/// The reason that cost a source the most requests.
pub(crate) struct MainLoss {
    pub(crate) count: u64,
    /// The end of a sentence: `because of the crash of w1 at 30 s`.
    pub(crate) because: Option<String>,
    /// The most common failure, `w1 does not answer`, and whether there were others.
    pub(crate) failure: (String, bool),
    pub(crate) service: Option<ServiceId>,
}

/// None if the source has lost nothing.
pub(crate) fn main_loss(run: &Run<'_>, of: TrafficId, locale: Locale) -> Option<MainLoss> {
    let mut losses = Losses::collect(run, locale);
    losses.by_key.retain(|(key, _)| key.traffic == of);
    let of_reason = |reason: Reason| losses.by_key.iter().filter(move |(key, _)| key.reason == reason);
    let count = |reason: Reason| of_reason(reason).map(|(_, loss)| loss.count).sum::<u64>();
    let reason = losses.reasons().into_iter().max_by_key(|reason| count(*reason))?;
    let (key, loss) = of_reason(reason).max_by_key(|(_, loss)| loss.count)?;

    Some(MainLoss {
        count: count(reason),
        service: key.target(run),
        because: losses.reason(reason),
        failure: (losses.description(key, loss), loss.count < count(reason)),
    })
}

impl<'a> Losses<'a> {
    fn collect(run: &'a Run<'a>, locale: Locale) -> Self {
        if run.recording.tallies.iter().all(|tally| tally.total().failed() == 0) {
            let (updates, stale, faults, by_key) = Default::default();
            return Losses { run, locale, updates, stale, faults, by_key };
        }
        let (updates, faults) = (updates(run.recording), FaultIndex::of(run.recording, locale));
        let grouped = |origin| Reason::Origin(faults.find(origin).map_or(origin, |group| group.facts[0]));
        let standing = standing_causes(run.recording, Some(run.view.setup()));
        let (mut by_key, unmet) = (BTreeMap::<Key, LostRequests>::new(), UnmetNeeds::of(run.recording));
        let kills = Kills::of(run);
        for record in &run.recording.facts {
            let Fact::RequestsFailed(failed) = &record.fact else { continue };
            let reason = reason(record, failed, standing.get(&record.id).copied(), &updates, run);
            let reason = if let Reason::Origin(origin) = reason { grouped(origin) } else { reason };
            let mut key = Key::of(record, failed, reason, run);
            if let (Reason::Origin(origin), Some(service)) = (key.reason, key.target(run))
                && unmet.explains(service, (record.id, key.failure), origin)
                && !is_misconfigured(record, run)
            {
                key.reason = Reason::Need(origin, service);
            }
            if matches!(key.reason, Reason::Origin(_) | Reason::Start)
                && !standing.contains_key(&record.id)
                && let Some(blamed) = kills.blame(record, failed)
                && !is_misconfigured(record, run)
            {
                key.reason = match blamed {
                    AfterKill::Kill(shortage) => Reason::Memory(shortage),
                    AfterKill::Other(origin) => grouped(origin),
                };
            }
            let new = || LostRequests { first_sent: failed.first_sent, ..LostRequests::default() };
            let lost = by_key.entry(key).or_insert_with(new);
            lost.add(record, failed);
            lost.tasks.extend(run.recording.repetitions().merged_into(record.id).into_iter().flatten());
        }
        let mut by_key: Vec<(Key, LostRequests)> = by_key.into_iter().collect();
        by_key.sort_by_key(|(key, loss)| (loss.first_sent, *key));
        Losses { run, locale, updates, stale: StaleBackends::of(run.recording, None), faults, by_key }
    }

    /// What led to the losses, in order of the first lost request.
    fn reasons(&self) -> Vec<Reason> {
        let mut seen = BTreeSet::new();
        self.by_key.iter().map(|(key, _)| key.reason).filter(|reason| seen.insert(*reason)).collect()
    }

    fn table(&self, lost: &[&(Key, LostRequests)]) -> Table {
        let locale = self.locale;

        let names = self.run.recording.census.names();
        let mut table = Table::with_header(
            ["column-source", "column-sent-from", "column-failed", "column-cause", "column-why"]
                .map(|key| say!(locale, key)),
        )
        .indent(4);
        for (key, loss) in lost {
            let (first, last) = (locale.exact_time(loss.first_sent), locale.exact_time(loss.last_sent));
            table.toned_row(vec![
                (Tone::Plain, names.traffic(key.traffic).to_owned()),
                (Tone::Plain, say!(locale, "list-range", first, last)),
                (Tone::Bad, say!(locale, "loss-share", count = loss.count, sent = self.sent(key, loss))),
                (Tone::Plain, cause_name(key.failure.cause(), locale)),
                (Tone::Plain, self.description(key, loss)),
            ]);
        }
        table
    }

    /// The number of requests that the source sent in the affected seconds.
    fn sent(&self, key: &Key, loss: &LostRequests) -> u64 {
        let second = SimDuration::from_secs(1);
        let begin = SimTime::from_secs(loss.first_sent.as_nanos() / second.as_nanos());
        let tally = &self.run.recording.tallies[key.traffic.index()];
        tally.between(begin, loss.last_sent + SimDuration::from_nanos(1)).sent
    }

    /// The name of the target service.
    fn service(&self, key: &Key) -> &str {
        let behind_proxy = key.at_proxy.and_then(|part| self.run.recording.census.service(part.service?));
        behind_proxy.map_or(&key.culprit(self.run).service, |service| &service.name)
    }

    /// `during the update of web from 30.006 s to 38.871 s`, `because of the crash of w1 at 30 s`.
    fn reason(&self, reason: Reason) -> Option<String> {
        let locale = self.locale;

        let recording = self.run.recording;
        match reason {
            Reason::Start => None,
            Reason::Memory(shortage) => Some(shortage.because(recording, locale)),
            Reason::Need(_, service) => {
                Some(say!(locale, "loss-need", service = recording.census.service_name(service)))
            }
            Reason::Update(index) => {
                let ServiceUpdate { service, began, ended, .. } = &self.updates[index];
                let name = recording.census.service_name(*service);
                let until = ended.map(|ended| locale.exact_time(ended));
                Some(say!(locale, "loss-during-update", name, began = locale.exact_time(*began), until))
            }
            Reason::Origin(id) => {
                let record = recording.fact(id)?;
                if let Fact::Command { command, line, .. } = &record.fact {
                    let names = recording.census.names();
                    return Some(reason_of_command(line, *command, names, record.time, locale));
                }
                self.faults.find(id).map(|group| reason_of_fault(&group.noun, group.time, locale))
            }
        }
    }
}

impl LostRequests {
    /// When the requests were sent: `from 20.04 s to 25.96 s`.
    fn span(&self, locale: Locale) -> String {
        let (first, last) = (locale.exact_time(self.first_sent), locale.exact_time(self.last_sent));
        if first == last {
            say!(locale, "loss-sent-at", first)
        } else {
            say!(locale, "loss-sent-between", first, last)
        }
    }

    fn add(&mut self, record: &FactRecord, failed: &RequestsFailed) {
        self.last = record.id;
        self.count += failed.count;
        self.first_sent = self.first_sent.min(failed.first_sent);
        self.last_sent = self.last_sent.max(failed.last_sent);
        self.tasks.extend(failed.task);
        self.entries.extend(failed.entry);
        if let Some(known) = stale(failed) {
            let sent = self.stale.entry(known).or_insert(failed.first_sent);
            *sent = failed.first_sent.max(*sent);
        }
    }
}

fn reason(
    record: &FactRecord,
    failed: &RequestsFailed,
    standing: Option<StandingCause>,
    updates: &[ServiceUpdate],
    run: &Run<'_>,
) -> Reason {
    let is_fault = |id| run.recording.fact(id).is_some_and(|cause| is_fault_cause(&cause.fact));
    let behind_proxy = run.recording.proxy_failure(record.id).and_then(|at_proxy| at_proxy.service);
    let service = behind_proxy.or_else(|| service_of(failed.via.unwrap_or(failed.traffic), run));
    let leaves_access_alone = |id| {
        let mut own = updates.iter().filter(|update| update.is_of(id));
        own.any(|update| !changes_access_at(update.service, update.began, run.recording))
    };
    let is_innocent = |id| is_fault(id) || leaves_access_alone(id);
    let standing = standing.filter(|_| !is_misconfigured(record, run));
    let origin = standing.map(|cause| cause.origin).or_else(|| origin_of(run.recording, record.id));
    let origin = origin.filter(|id| !(is_innocent(*id) && is_misconfigured(record, run)));
    // The remaining tasks have more to do during an update.
    let is_overload = matches!(failed.failure, Failure::TooSlow | Failure::QueueFull);
    let overloads =
        |update: &ServiceUpdate| is_overload && standing.is_none_or(|cause| cause.since >= update.began);
    let is_to_blame =
        |update: &ServiceUpdate| overloads(update) || origin.is_some_and(|origin| update.is_of(origin));
    let concerns = |update: &ServiceUpdate| {
        let lingers =
            || update.precedes(behind_proxy, failed) && origin.is_some_and(|origin| update.is_of(origin));
        update.concerns(service, failed) && is_to_blame(update) || lingers()
    };
    match updates.iter().position(concerns) {
        Some(index) => Reason::Update(index),
        None => origin.map_or(Reason::Start, Reason::Origin),
    }
}

/// The service that a source sends to.
fn service_of(traffic: TrafficId, run: &Run<'_>) -> Option<ServiceId> {
    let name = &run.view.setup().traffic[traffic.index()].service;
    let services = run.recording.census.services();
    services.filter(|(_, service)| service.name == *name).map(|(id, _)| id).last()
}
