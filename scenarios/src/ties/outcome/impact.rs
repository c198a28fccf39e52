//! How availability, late answers and latency differ in a run without some entries of the timeline.
use std::ops::Range;

use serde_json::{Value, json};
use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use sim_core::metrics::impact::{LatencyRise, RequestOutcomes, ServiceImpact};
use sim_core::model::{ObjectId, TrafficId};

use super::{CURLS, Difference, States, is_curl};
use crate::words::{Words, words};

/// A traffic source in one of the runs.
#[derive(Clone, Copy)]
struct Source<'a> {
    recording: &'a Recording,
    id: TrafficId,
}

/// The differences between the full run and the other, by service and then by source.
pub(super) fn differences(runs: [&States<'_>; 2]) -> Vec<Difference> {
    let mut differences = Vec::new();
    let [full, without] = runs.map(States::impacts);
    for (name, first) in full {
        let Some(second) = without.get(name) else { continue };
        differences.extend(failed_start([first, second]));
        differences.extend(availability([first, second]));
    }
    let late = runs.map(late_requests);
    for source in late.iter().flat_map(SortedMap::keys).copied().collect::<SortedSet<_>>() {
        let [first, count] = late.each_ref().map(|late| late.get(source).copied().unwrap_or(0));
        if first != count {
            let words = words!("without-late", source, count, first);
            differences.push(difference("late requests", source, [json!(first), json!(count)], words));
        }
    }
    let [full, without] =
        runs.map(|run| users(run).map(|(source, _)| (source.name(), source)).collect::<SortedMap<_, _>>());
    for (name, first) in full {
        differences.extend(without.get(name).and_then(|second| latency([first, *second])));
    }
    differences
}

fn difference(kind: &'static str, subject: &str, states: [Value; 2], words: Words) -> Difference {
    Difference { kind, subject: json!(subject), states, words, details: Vec::new() }
}

/// The sources of users, with what became of their requests.
fn users<'a>(run: &'a States<'_>) -> impl Iterator<Item = (Source<'a>, RequestOutcomes)> {
    let recording: &'a Recording = &run.run.recording;
    let sources = run.impacts().values().flat_map(|impact| &impact.sources);
    sources.map(move |&(id, outcomes)| (Source { recording, id }, outcomes))
}

/// The requests that were answered late or are overdue at the end, by the name of their source.
fn late_requests<'a>(run: &'a States<'_>) -> SortedMap<&'a str, u64> {
    let mut late = SortedMap::new();
    for (source, outcomes) in users(run) {
        let name = if is_curl(source.name()) { CURLS } else { source.name() };
        *late.entry(name).or_default() += outcomes.late + outcomes.overdue;
    }
    late
}

fn failed_start(impacts: [&ServiceImpact; 2]) -> Option<Difference> {
    let service = impacts[0].name.as_str();
    let [first, second] = impacts.map(|impact| impact.failed_start);
    let words = match (first.is_zero(), second.is_zero()) {
        (true, false) => words!("without-fails-to-start", service, time = SimTime::ZERO + second),
        (false, true) => words!("without-no-failed-start", service, time = SimTime::ZERO + first),
        (true, true) | (false, false) => return None,
    };
    Some(difference("failed start", service, [first, second].map(|time| json!(time.as_nanos())), words))
}

fn availability(impacts: [&ServiceImpact; 2]) -> Option<Difference> {
    let service = impacts[0].name.as_str();
    let ratios = [impacts[0].availability()?, impacts[1].availability()?];
    let [first, second] = ratios.map(|ratio| ratio.percent_text());
    if first == second {
        return None;
    }
    let bases = impacts.map(|impact| if impact.requests().total() > 0 { "requests" } else { "time" });
    let first = if bases[0] == bases[1] {
        Words::Plain(first)
    } else {
        words!("without-share", share = first, of = bases[0])
    };
    let second = words!("without-share", share = second, of = bases[1]);
    let words = words!("without-availability", service, first, second);
    Some(Difference {
        details: vec![("full_of", json!(bases[0])), ("without_of", json!(bases[1]))],
        ..difference("availability", service, ratios.map(|ratio| json!(ratio.to_f64())), words)
    })
}

/// A large rise in either direction.
fn latency([full, without]: [Source<'_>; 2]) -> Option<Difference> {
    let is_lower =
        full.rise_from(without).map(|(rise, period)| (rise.percentile, [rise.to, rise.from], period));
    let is_higher =
        || without.rise_from(full).map(|(rise, period)| (rise.percentile, [rise.from, rise.to], period));
    let (percentile, latencies, period) = is_lower.or_else(is_higher)?;
    let [first, time] = latencies.map(|latency| SimTime::ZERO + latency);
    let mut words =
        words!("without-latency", source = full.name(), percentile = u64::from(percentile), time, first);
    let mut details = vec![("percentile", json!(percentile))];
    if let Some(Range { start, end }) = period {
        words = words!("without-during", clause = words, start, end);
        details.extend([("from_ns", json!(start.as_nanos())), ("to_ns", json!(end.as_nanos()))]);
    }
    let states = latencies.map(|latency| json!(latency.as_nanos()));
    Some(Difference { details, ..difference("latency", full.name(), states, words) })
}

impl<'a> Source<'a> {
    fn name(self) -> &'a str {
        self.recording.census.names().traffic(self.id)
    }

    /// A large rise over the whole run or, because a long run hides a short one, in the slow period that has the highest.
    fn rise_from(self, usual: Source<'_>) -> Option<(LatencyRise, Option<Range<SimTime>>)> {
        let whole = LatencyRise::between(
            &usual.recording.tallies[usual.id.index()],
            &self.recording.tallies[self.id.index()],
        );
        if let Some(rise) = whole {
            return Some((rise, None));
        }
        let rises = self.recording.series()?.slow_periods(self.id).into_iter().filter_map(|slow| {
            let from = usual.latency_during(slow.period.clone(), slow.rise.percentile)?;
            Some((LatencyRise::of(slow.rise.percentile, from, slow.rise.to)?, Some(slow.period)))
        });
        rises.max_by_key(|(rise, _)| rise.to)
    }

    fn latency_during(self, period: Range<SimTime>, percentile: u8) -> Option<SimDuration> {
        self.recording.series()?.traffic_during(self.id, period).latency.percentile(percentile)
    }
}
