//! What a run cost the users of its services, in a few sentences.
use std::cmp::Reverse;

use sim_core::Recording;
use sim_core::internal::measure::{RequestOutcomes, ServiceImpact};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::metrics::keys;

use super::latency::SourceLatency;
use crate::locale::Locale;
use crate::{data, say};

/// The services that are named. The others are counted.
pub(super) const SERVICES_MAX: usize = 3;
/// Times are rounded down to this, and shorter ones are not mentioned.
const PRECISION: SimDuration = SimDuration::from_millis(100);

/// A sentence for each service that lacks data at the end, and since when it does.
pub(super) fn data_troubles(recording: &Recording, locale: Locale) -> Vec<(SimTime, String)> {
    let troubles = data::troubles(recording);
    troubles.iter().map(|trouble| (trouble.since(recording), trouble.verdict(true, locale))).collect()
}

/// Sentences about services, the worst first, and then about the requests of users.
pub(super) fn summary(recording: &Recording, latencies: &[SourceLatency<'_>], locale: Locale) -> Vec<String> {
    let impacts = recording.impact();
    let services = impacts.iter().filter(|impact| !impact.is_job);
    let mut services: Vec<_> = services.map(|impact| (impact, shortage(impact, recording))).collect();
    services.retain(|(impact, shortage)| impact.failed_start.max(*shortage) >= PRECISION);
    services.sort_by_cached_key(|(impact, shortage)| Reverse((impact.unavailable_time(), *shortage)));

    let mut sentences = Vec::new();
    for (impact, shortage) in services.iter().take(SERVICES_MAX) {
        sentences.extend(service_sentences(impact, *shortage, locale));
    }
    if services.len() > SERVICES_MAX {
        sentences.push(say!(locale, "summary-more", count = services.len() - SERVICES_MAX));
    }
    sentences.extend(requests_sentence(&impacts, locale));
    sentences.extend(latency_sentence(recording, latencies, locale));
    sentences
}

/// How long a service had lost at least one replica.
fn shortage(impact: &ServiceImpact, recording: &Recording) -> SimDuration {
    let mut sum = SimDuration::ZERO;
    for lost in impact.ids.iter().filter_map(|id| recording.measurement(keys::REPLICAS_LOST, *id)) {
        let ends = lost.history.iter().skip(1).map(|(time, _)| *time).chain([recording.ended]);
        for ((start, _), end) in lost.history.iter().zip(ends).filter(|((_, count), _)| *count > 0) {
            sum = sum + end.since(*start);
        }
    }
    sum
}

fn service_sentences(impact: &ServiceImpact, shortage: SimDuration, locale: Locale) -> Vec<String> {
    let seconds =
        |span: SimDuration| locale.short_span(PRECISION.times(span.as_nanos() / PRECISION.as_nanos()));
    let (name, downtime) = (impact.name.as_str(), impact.downtime());
    let (short, down) = (seconds(shortage), seconds(downtime));
    let mut sentences = Vec::new();
    if shortage >= PRECISION {
        sentences.push(match downtime {
            SimDuration::ZERO => say!(locale, "summary-short", name, short),
            _ if downtime == shortage => say!(locale, "summary-down", name, down),
            _ => say!(locale, "summary-short-and-down", name, short, down),
        });
    }
    if impact.failed_start >= PRECISION {
        sentences.push(say!(locale, "summary-still-waiting", name, waited = seconds(impact.failed_start)));
    }
    sentences
}

/// `None` if all requests of users were answered in time.
fn requests_sentence(impacts: &[ServiceImpact], locale: Locale) -> Option<String> {
    let mut requests = RequestOutcomes::default();
    impacts.iter().for_each(|impact| requests.add(&impact.requests()));
    let share = requests.availability().filter(|_| requests.harmed() > 0)?.percent_text();
    let late = requests.late + requests.overdue;
    Some(say!(locale, "summary-requests", share, sent = requests.total(), lost = requests.failed, late))
}

/// The slow period with the highest latency.
fn latency_sentence(
    recording: &Recording,
    latencies: &[SourceLatency<'_>],
    locale: Locale,
) -> Option<String> {
    let rises = latencies
        .iter()
        .flat_map(|latency| latency.slow_periods.iter().map(|slow| (latency.source, slow.rise)));
    let (source, rise) = rises.max_by_key(|(_, rise)| rise.to)?;
    let name = recording.census.names().traffic(source);
    let (from, to) = (locale.latency(rise.from), locale.latency(rise.to));
    Some(say!(locale, "summary-latency-rose", name, percentile = u64::from(rise.percentile), from, to))
}
