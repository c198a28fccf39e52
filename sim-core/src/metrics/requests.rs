//! Requests as users experience them: counts by source and cause, and latencies.
use super::{Label, MetricKind, Reading, RunEnd, Source};
use crate::model::{FailureCause, ObjectId, TrafficId};
use crate::traffic::Tally;

pub(super) const SENT: MetricKind = MetricKind {
    name: "requests_sent_total",
    label: "requests sent",
    meaning: "Requests that clients sent, each counted once however often it was tried.",
    source: Source::End(|end| one_per_source(end, |tally| Some(tally.total().sent))),
};

pub(super) const ANSWERED: MetricKind = MetricKind {
    name: "requests_answered_total",
    label: "requests answered",
    meaning: "Requests that were answered.",
    source: Source::End(|end| one_per_source(end, |tally| Some(tally.total().answered))),
};

pub(super) const LATE: MetricKind = MetricKind {
    name: "requests_late_total",
    label: "requests answered late",
    meaning: "Answered requests that took much longer than the programs worked on them.",
    source: Source::End(|end| one_per_source(end, |tally| Some(tally.total().late()))),
};

pub(super) const FAILED: MetricKind = MetricKind {
    name: "requests_failed_total",
    label: "requests failed",
    meaning: "Requests that failed, by cause.",
    source: Source::End(|end| per_source(end, failed)),
};

pub(super) const FAILED_THROUGH: MetricKind = MetricKind {
    name: "requests_failed_through_total",
    label: "requests failed by node",
    meaning: "Requests that failed, by the node that they were sent to or, inside the swarm, from.",
    source: Source::End(|end| per_source(end, failed_through)),
};

pub(super) const RETRIED: MetricKind = MetricKind {
    name: "requests_retried_total",
    label: "requests retried",
    meaning: "Attempts that clients made after a failed one.",
    source: Source::End(|end| one_per_source(end, |tally| Some(tally.retries()))),
};

pub(super) const LATENCY_P50: MetricKind = MetricKind {
    name: "request_latency_p50_ns",
    label: "request latency p50",
    meaning: "Time from sending to the response that half of the answered requests did not exceed.",
    source: Source::End(|end| latency(end, 50)),
};

pub(super) const LATENCY_P90: MetricKind = MetricKind {
    name: "request_latency_p90_ns",
    label: "request latency p90",
    meaning: "Time from sending to the response that 90 % of the answered requests did not exceed.",
    source: Source::End(|end| latency(end, 90)),
};

pub(super) const LATENCY_P99: MetricKind = MetricKind {
    name: "request_latency_p99_ns",
    label: "request latency p99",
    meaning: "Time from sending to the response that 99 % of the answered requests did not exceed.",
    source: Source::End(|end| latency(end, 99)),
};

pub(super) const LATENCY_MAX: MetricKind = MetricKind {
    name: "request_latency_max_ns",
    label: "request latency max",
    meaning: "Longest time from sending to the response.",
    source: Source::End(|end| latency(end, 100)),
};

/// Reads values from the tally of each source.
fn per_source(end: &RunEnd<'_>, read: impl Fn(&Tally, Label) -> Vec<Reading>) -> Vec<Reading> {
    let of_source = |(index, tally)| read(tally, Label::Traffic(TrafficId::from_index(index)));
    end.totals.tallies.iter().enumerate().flat_map(of_source).collect()
}

fn failed(tally: &Tally, label: Label) -> Vec<Reading> {
    let of_cause = |cause| Reading::new(vec![label, Label::Cause(cause)], tally.total().failed_by(cause));
    FailureCause::ALL.into_iter().map(of_cause).collect()
}

fn failed_through(tally: &Tally, label: Label) -> Vec<Reading> {
    let through = tally.through();
    through.map(|(host, counts)| Reading::new(vec![label, Label::Host(host)], counts.failed())).collect()
}

fn one_per_source(end: &RunEnd<'_>, value: impl Fn(&Tally) -> Option<u64>) -> Vec<Reading> {
    per_source(end, |tally, label| vec![Reading::new(vec![label], value(tally))])
}

fn latency(end: &RunEnd<'_>, percent: u8) -> Vec<Reading> {
    one_per_source(end, |tally| tally.latency(percent).map(|span| span.as_nanos()))
}
