//! How many requests took each way, over time.

use serde_json::{Value, json};
use sim_core::kernel::{SortIndirect, SortedMap};
use sim_core::model::FailureDetail;
use sim_core::traffic::{Flow, Flows};

use crate::Run;
use crate::formats::page::json::{Json, Table, object};
use crate::formats::page::rows::{Distinct, NONE, differences, id, number};
use crate::formats::page::{Indices, micros};

/// The numbers that the page has of the flows, at most. A run with more has longer periods.
const NUMBERS_MAX: usize = 50_000;
/// The lengths of a period in seconds, from which the shortest one that fits is taken.
const PERIODS_SECONDS: [u64; 6] = [1, 2, 5, 10, 30, 60];
/// What a series costs beside its counts, in numbers.
const SERIES_COST: usize = 8;

/// Source, the service that sent it, entry node, outcome, upstream and backend.
type Way = [i64; 6];

/// The number of requests that took a way in one second.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Sample {
    way: Way,
    second: u64,
    count: u64,
}

/// The numbers of requests that took a way in consecutive periods.
struct Series {
    way: Way,
    first_period: u64,
    counts: Vec<u64>,
}

/// The series of counts, with the length of their periods and the outcomes to which they refer.
pub(super) fn flows(run: &Run<'_>, flows: &Flows, indices: &Indices) -> Json {
    let mut outcomes = Distinct::default();
    let mut known = SortedMap::new();
    let mut samples = Vec::with_capacity(flows.counts.len());
    for ((second, flow), count) in &flows.counts {
        let way = *known.entry(flow).or_insert_with(|| way(run, flow, indices, &mut outcomes));
        samples.push(Sample { way, second: *second, count: *count });
    }
    samples.sort_indirect();
    let cost = |all: &[Series]| all.iter().map(|series| SERIES_COST + series.counts.len()).sum::<usize>();
    let mut periods = PERIODS_SECONDS.into_iter().skip(1);
    let mut period = PERIODS_SECONDS[0];
    let mut since = micros(flows.since);
    let mut all = series(&samples, period);
    while cost(&all) > NUMBERS_MAX {
        if let Some(longer) = periods.next() {
            period = longer;
        } else {
            // The older half goes, in whole periods.
            let mut seconds: Vec<u64> = samples.iter().map(|sample| sample.second).collect();
            seconds.sort_indirect();
            let first = (seconds[seconds.len() / 2] / period + 1) * period;
            samples.retain(|sample| sample.second >= first);
            since = first * 1_000_000;
        }
        all = series(&samples, period);
    }
    // The first period, and then the way from its end: rows differ most in what comes first.
    let rows = all.iter().map(|series| {
        let [source, caller, entry, outcome, upstream, backend] = series.way;
        [number(series.first_period), backend, upstream, outcome, entry, caller, source]
    });
    object! {
        "period": period,
        "since": since,
        "ways": differences(rows),
        "counts": all.iter().map(|series| &series.counts).collect::<Table>(),
        "outcomes": outcomes.values,
    }
}

fn way(run: &Run<'_>, flow: &Flow, indices: &Indices, outcomes: &mut Distinct<Value>) -> Way {
    let outcome = flow.failure.map_or(NONE, |failure| {
        outcomes.index(json!({
            "failure": if flow.is_error_response { FailureDetail::ErrorResponse.name() } else { failure.name() },
            "call": flow.call.map(id),
            "atProxy": flow.is_behind_proxy,
            "problem": flow.problem.map(|problem| problem.name()),
            "status": flow.status,
        }))
    });
    let caller = indices.service(flow.client.and_then(|task| run.recording.census.task(task)?.service));
    let backend = indices.task(flow.backend);
    let upstream = indices.task(flow.upstream);
    [id(flow.source), caller, flow.entry.map_or(NONE, id), outcome, upstream, backend]
}

/// Adds up samples, which are sorted by way and second, in periods of `period_seconds`. A long pause ends a series.
fn series(samples: &[Sample], period_seconds: u64) -> Vec<Series> {
    let mut all: Vec<Series> = Vec::new();
    for &Sample { way, second, count } in samples {
        let period = second / period_seconds;
        let goes_on = |series: &Series| {
            series.way == way && period < series.first_period + (series.counts.len() + SERIES_COST) as u64
        };
        if !all.last().is_some_and(goes_on) {
            all.push(Series { way, first_period: period, counts: Vec::new() });
        }
        let series = all.last_mut().expect("there is a series");
        let index = (period - series.first_period) as usize;
        series.counts.resize(index + 1, 0);
        series.counts[index] += count;
    }
    all
}
