//! Whether a service is overloaded, and whether its users wait, at the end of the run.
//!
//! Late answers are known in every run. Latency, queue length and utilization need the time series.
use std::ops::Range;

use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortedSet};
use sim_core::metrics::impact::ServiceImpact;
use sim_core::model::{ObjectId, ServiceId, TrafficId};

use crate::analysis::answer::RunAnswer;
use crate::analysis::dependencies::calls;
use crate::analysis::losses::sources;
use crate::analysis::subject_impact::outcomes;
use crate::wording::answer::AnswerWords;
use crate::wording::locale::Locale;
use crate::wording::losses::overdue;
use crate::{Run, say};

/// "Now" is this many seconds before the end of the run, extended to whole seconds or steps.
const RECENT_SECONDS: u64 = 10;
/// A service with a queue is overloaded from this utilization on.
const OVERLOAD_PERCENT: u64 = 90;
/// Below that, a queue is worth a sentence if requests spend this long in it on average.
const LONG_WAIT_MILLIS: u64 = 100;
/// Maximum number of sources, and of causes, that get a sentence.
const SOURCES_MAX: usize = 3;

/// What is slow about a service now, in sentences.
#[derive(Default)]
pub(super) struct Slowness {
    /// The queues of the service, and of those that it calls.
    pub(super) queues: Vec<String>,
    /// The sources whose latest requests are late or much slower than before, and why.
    pub(super) waits: Vec<String>,
}

impl Slowness {
    /// `impacts` are those of the whole run.
    pub(super) fn of(
        service: ServiceId,
        impacts: &[ServiceImpact],
        answer: &RunAnswer<'_>,
        locale: Locale,
    ) -> Self {
        let run = answer.run;
        // Requests that have waited very long have a sentence among the latent troubles.
        let is_overdue_told = overdue(service, run, locale).is_some();
        let slow = sources(service, run).filter_map(|(source, _)| {
            Some((source, waits(source, impacts, is_overdue_told, run.recording, locale)?))
        });
        let (slow_sources, mut waits): (Vec<_>, Vec<_>) = slow.take(SOURCES_MAX).unzip();
        waits.extend(causes(&slow_sources, recent(run.recording).start, answer, locale));
        Slowness { queues: queues(service, run, locale), waits }
    }
}

/// A sentence for each of the worst incidents that have slowed answers to some sources, and have lasted beyond a time.
pub(super) fn causes(
    sources: &[TrafficId],
    after: SimTime,
    answer: &RunAnswer<'_>,
    locale: Locale,
) -> Vec<String> {
    let (words, mut sentences) = (AnswerWords::new(answer, locale), Vec::new());
    for incident in &answer.incidents {
        let cost = &incident.cost;
        // Failed requests have sentences of their own, with the same cause.
        let is_mostly_slow =
            cost.requests.late > cost.requests.failed || cost.latency.is_some() && cost.requests.failed == 0;
        let is_meant =
            incident.period.end > after && sources.iter().any(|source| incident.sources.contains(source));
        if is_mostly_slow && is_meant && sentences.len() < SOURCES_MAX {
            let [start, end] = [incident.period.start, incident.period.end].map(|time| locale.time(time));
            sentences.push(say!(locale, "why-slow-because", start, end, because = words.because(incident)));
        }
    }
    sentences
}

/// The last seconds of a run.
pub(super) fn recent(recording: &Recording) -> Range<SimTime> {
    seconds_before(recording.ended)
}

fn seconds_before(end: SimTime) -> Range<SimTime> {
    SimTime::from_secs(end.since(SimTime::ZERO).as_secs().saturating_sub(RECENT_SECONDS))..end
}

/// A sentence for each long queue on the way of the requests to a service. Called services come first, because they keep
/// their callers busy.
pub(super) fn queues(service: ServiceId, run: &Run<'_>, locale: Locale) -> Vec<String> {
    let mut seen = SortedSet::from([service]);
    let mut unvisited = vec![service];
    let mut sentences = Vec::new();
    while let Some(next) = unvisited.pop() {
        let caller = (next != service).then(|| run.recording.census.service_name(service));
        sentences.extend(queue(next, caller, run, locale));
        for call in calls(next, run) {
            let called =
                run.recording.census.services().filter(|(_, entry)| entry.name == call.service).last();
            unvisited.extend(called.map(|(id, _)| id).filter(|id| seen.insert(*id)));
        }
    }
    sentences.reverse();
    sentences
}

/// A sentence about the queues of a service, if it is overloaded or requests wait long in them.
pub(super) fn queue(
    service: ServiceId,
    caller: Option<String>,
    run: &Run<'_>,
    locale: Locale,
) -> Option<String> {
    let series = run.recording.series()?;
    let history = series.services().iter().find(|history| history.ids.contains(&service))?;
    let recent = recent(run.recording);
    let sample = series.service_during(history, recent.clone());
    let utilization = sample.load.utilization?.scaled(100);
    let length = sample.load.queue_length.scaled(1);
    // The queue of a program that hangs says nothing about load.
    if length == 0 || sample.replicas.serving == 0 {
        return None;
    }
    let since = series.periods().find(|step| step.end > recent.start)?.start;
    let sent: u64 = sources(service, run).map(|(_, tally)| tally.between(since, recent.end).sent).sum();
    // By Little's law, the queue length times the period is the time that all requests have waited.
    let waited_millis = sample.load.queue_length.scaled(recent.end.since(since).as_nanos() / 1_000_000);
    // In a long step, a queue below full utilization may have been gone for minutes.
    let is_current = series.step() <= SimDuration::from_secs(RECENT_SECONDS);
    let key = match utilization >= OVERLOAD_PERCENT {
        true => "why-overloaded",
        false if is_current && waited_millis >= sent * LONG_WAIT_MILLIS => "why-queues",
        false => return None,
    };
    let load = say!(locale, "why-load", utilization, length, since = locale.time(since));
    Some(say!(locale, key, name = history.name, caller, load))
}

/// A sentence about the latest requests of a source, if they are late or much slower than before.
fn waits(
    id: TrafficId,
    impacts: &[ServiceImpact],
    is_overdue_told: bool,
    recording: &Recording,
    locale: Locale,
) -> Option<String> {
    let overdue = outcomes(id, impacts).map_or(0, |outcomes| outcomes.overdue);
    let recent = recent(recording);
    // Of the latest requests only the quick ones have been answered, so those before the oldest in flight say more.
    let oldest =
        recording.tallies[id.index()].seconds().find(|(_, counts)| overdue > 0 && counts.under_way() > 0);
    let complete = oldest.and_then(|(second, _)| late_answers(id, seconds_before(second), recording, locale));
    let slow_period = || {
        let slow =
            recording.series()?.slow_periods(id).pop().filter(|slow| slow.period.end > recent.start)?;
        Some(super::impact::slow_period(&slow, locale))
    };
    let details = complete
        .or_else(|| late_answers(id, recent.clone(), recording, locale))
        .or_else(slow_period)
        .or_else(|| (overdue > 0 && !is_overdue_told).then(|| say!(locale, "why-overdue", overdue)))?;
    Some(say!(locale, "why-users-wait", source = recording.census.names().traffic(id), details))
}

/// How many of the requests that were sent in a period were answered late, if any, and the latency of all its answers.
fn late_answers(
    id: TrafficId,
    period: Range<SimTime>,
    recording: &Recording,
    locale: Locale,
) -> Option<String> {
    let counts = recording.tallies[id.index()].between(period.start, period.end);
    // A longer step is mostly about other requests.
    let series = recording.series().filter(|series| series.step().as_secs() <= RECENT_SECONDS);
    let latency = series.and_then(|series| {
        let latency = series.traffic_during(id, period.clone()).latency;
        let [median, high] =
            [latency.percentile(50)?, latency.percentile(90)?].map(|time| locale.span(time.as_nanos()));
        Some(say!(locale, "why-latency", median, high))
    });
    let [start, end] = [period.start, period.end].map(|time| locale.time(time));
    let late = say!(locale, "why-recently-late", late = counts.late(), sent = counts.sent, start, end);
    (counts.late() > 0).then(|| [late].into_iter().chain(latency).collect::<Vec<_>>().join("; "))
}
