//! The metrics of a run, and the keys under which rows store them.
//!
//! A key is part of the file format: `requests_failed_total{traffic=users}`. Only this module writes and reads it. Labels
//! and units come from the definition of the metric.
mod impact;
mod long_run;
pub(crate) mod workload;

use std::collections::BTreeMap;
use std::sync::LazyLock;

use scenarios::runner::RunOutcome;
use sim_core::kernel::{Ratio, SimDuration, SortedSet};
use sim_core::metrics::impact::LatencyRise;
use sim_core::metrics::{Label, METRICS, MetricKind, TaskEntry, keys};
use sim_core::model::TaskState;

use crate::format::{self, Unit};

/// The values of metrics by key, such as `requests_failed_total{traffic=users}`. Times are in seconds.
pub type Metrics = BTreeMap<String, f64>;

pub(crate) const REQUESTS_FAILED_THROUGH: &str = "requests_failed_through_total";
pub(crate) const REPLICA_TIME_LOST: &str = "replica_time_lost_seconds";
pub(crate) const TIME_TO_DETECT: &str = "time_to_detect_seconds";
pub(crate) const TIME_TO_HEAL: &str = "time_to_heal_seconds";
pub(crate) const DOWNTIME: &str = "downtime_seconds";
const TIME_LISTED_AS_MISSING: &str = "replica_time_listed_as_missing_seconds";
const TIME_UNTIL_LISTED_AS_HEALED: &str = "time_until_listed_as_healed_seconds";
pub(crate) const TIME_TO_LEAD: &str = "time_to_lead_seconds";
/// The faults from which a service had not recovered at the end of the run.
pub(crate) const UNHEALED: &str = "unhealed_total";
/// The replicas that have not served by the end of the run. They have no time lost, because first starts do not count.
const NOT_STARTED: &str = "replicas_not_started";
/// The docker commands that fail without being expected to. Runs without them lack this metric.
pub(crate) const FAILED_COMMANDS: &str = "commands_failed_total";
pub(crate) const TASKS_DESIRED: &str = "tasks_desired";
pub(crate) const AVAILABILITY: &str = "availability_ratio";
/// Downtime and failed starts together.
pub(crate) const UNAVAILABLE: &str = "unavailable_seconds";
pub(crate) const NEVER_SERVED: &str = "never_served";
/// Data of a service is damaged or destroyed at the end.
pub(crate) const DATA_DAMAGED: &str = "data_damaged";
/// Data of a service is damaged, destroyed or left behind at the end.
pub(crate) const DATA_HARMED: &str = "data_harmed";
pub(crate) const DATA_DAMAGED_AT_RANDOM: &str = "data_damaged_with_seeded_ties";
pub(crate) const DATA_HARMED_AT_RANDOM: &str = "data_harmed_with_seeded_ties";
/// The flags of harm to data, the worst first. Runs without that harm lack them.
pub(crate) const DATA_HARMS: [&str; 4] =
    [DATA_DAMAGED, DATA_DAMAGED_AT_RANDOM, DATA_HARMED, DATA_HARMED_AT_RANDOM];
/// Whether replicas of a service are lost or not started at the end of the run.
pub(crate) const SHORT_OF_REPLICAS: &str = "short_of_replicas";
/// The requests of which the availability of a service is a share. It is missing if that is a share of time.
pub(crate) const USER_REQUESTS: &str = "user_requests_total";
/// The share of all users' requests that failed. It is missing if there are none.
pub(crate) const FAILURE_RATE: &str = "user_requests_failed_ratio";
/// The requests that are in flight and already late at the end. Only the sources of users have this metric.
pub(crate) const OVERDUE: &str = "requests_overdue_total";
pub(crate) const LATENCY_P90: &str = "request_latency_p90_seconds";
/// The metrics of latency with their percentiles.
pub(crate) const LATENCIES: [(&str, u8); 3] =
    [("request_latency_p50_seconds", 50), (LATENCY_P90, 90), ("request_latency_p99_seconds", 99)];
/// The metrics that only long runs have.
const OUTAGES: &str = "outages_total";
/// The service is meant to exit and restart. Other services lack this metric.
pub(crate) const PERIODIC: &str = "runs_periodically";
/// A site needs the data of the service. Other services lack this metric.
pub(crate) const DATA_NEEDED: &str = "data_needed_by_site";
const QUORUM_LOSSES: &str = "quorum_losses_total";
pub(crate) const WITHOUT_QUORUM: &str = "time_without_quorum_seconds";
pub(crate) const WITHOUT_LEADER: &str = "time_without_leader_seconds";
const NODES_IN_USE: &str = "nodes_in_use";
const RESERVED_CPU: &str = "reserved_cpu_ratio";
const RESERVED_MEMORY: &str = "reserved_memory_ratio";
const TASKS_PENDING: &str = "tasks_pending";
pub(crate) const UTILIZATION_COLUMNS: [&str; 4] =
    [NODES_IN_USE, RESERVED_CPU, RESERVED_MEMORY, TASKS_PENDING];
pub(crate) const JOB_UNFINISHED: &str = "job_unfinished";
pub(crate) const COMPLETIONS_WANTED: &str = "job_completions_wanted";
pub(crate) const JOB_COMPLETION_TIME: &str = "job_completion_seconds";
const JOB_WAIT_P50: &str = "job_wait_p50_seconds";
const JOB_WAIT_MAX: &str = "job_wait_max_seconds";
pub(crate) const JOB_COLUMNS: [&str; 3] = [JOB_COMPLETION_TIME, JOB_WAIT_P50, JOB_WAIT_MAX];

/// The metrics that sweeps derive from a run, with their labels and units.
const DERIVED: &[(&str, &str, Unit)] = &[
    (UNHEALED, "unhealed", Unit::Count),
    (NOT_STARTED, "replicas not started", Unit::Count),
    (FAILED_COMMANDS, "commands failed", Unit::Count),
    (AVAILABILITY, "availability", Unit::Ratio),
    (UNAVAILABLE, "time unavailable", Unit::Seconds),
    (NEVER_SERVED, "never served", Unit::Flag),
    (DATA_DAMAGED, "data damaged or destroyed", Unit::Flag),
    (DATA_HARMED, "data harmed", Unit::Flag),
    (DATA_DAMAGED_AT_RANDOM, "data damaged or destroyed with random ties", Unit::Flag),
    (DATA_HARMED_AT_RANDOM, "data harmed with random ties", Unit::Flag),
    (SHORT_OF_REPLICAS, "ends short of replicas", Unit::Flag),
    (USER_REQUESTS, "users' requests", Unit::Count),
    (FAILURE_RATE, "failure rate", Unit::Ratio),
    (OVERDUE, "requests overdue at the end", Unit::Count),
    (PERIODIC, "runs periodically", Unit::Flag),
    (DATA_NEEDED, "data needed by a site", Unit::Flag),
    (OUTAGES, "outages", Unit::Count),
    (QUORUM_LOSSES, "losses of the quorum", Unit::Count),
    (WITHOUT_QUORUM, "time without a quorum", Unit::Seconds),
    (WITHOUT_LEADER, "time without a leader", Unit::Seconds),
    (NODES_IN_USE, "nodes in use", Unit::Count),
    (RESERVED_CPU, "CPU reserved", Unit::Ratio),
    (RESERVED_MEMORY, "memory reserved", Unit::Ratio),
    (TASKS_PENDING, "tasks pending", Unit::Count),
    (JOB_UNFINISHED, "a job is unfinished", Unit::Flag),
    (COMPLETIONS_WANTED, "completions wanted", Unit::Count),
    (JOB_COMPLETION_TIME, "job completion time", Unit::Seconds),
    (JOB_WAIT_P50, "job waiting time p50", Unit::Seconds),
    (JOB_WAIT_MAX, "job waiting time max", Unit::Seconds),
];

/// The metrics of harm in the order in which they are shown. `ranking` says which of them make a setting better.
pub(crate) const IMPACTS: [&str; 13] = [
    AVAILABILITY,
    DOWNTIME,
    UNAVAILABLE,
    "requests_failed_total",
    LATENCY_P90,
    UNHEALED,
    NOT_STARTED,
    TIME_TO_HEAL,
    WITHOUT_QUORUM,
    REPLICA_TIME_LOST,
    "task_failures_total",
    TIME_TO_LEAD,
    TIME_TO_DETECT,
];

/// Harms differ by a relevant amount from this fraction of the larger one on.
const RELEVANT_FRACTION: f64 = 0.05;
/// Shares also do from one percentage point on.
const RELEVANT_SHARE: f64 = 0.01;

struct Definition {
    label: String,
    unit: Unit,
}

/// The metrics of the engine and those that sweeps derive, by their stored names.
static DEFINITIONS: LazyLock<BTreeMap<String, Definition>> = LazyLock::new(|| {
    let of_engine = METRICS.iter().map(|kind| {
        let unit = if kind.is_time() { Unit::Seconds } else { Unit::Count };
        let label = kind.label.to_owned();
        (stored_name(kind), Definition { label, unit })
    });
    let derived = DERIVED
        .iter()
        .map(|&(name, label, unit)| (name.to_owned(), Definition { label: label.to_owned(), unit }));
    of_engine.chain(derived).collect()
});

/// The engine counts nanoseconds, rows have seconds.
fn stored_name(kind: &MetricKind) -> String {
    kind.name.strip_suffix("_ns").map_or(kind.name.to_owned(), |name| format!("{name}_seconds"))
}

pub(crate) fn seconds(span: SimDuration) -> f64 {
    span.as_nanos() as f64 / 1e9
}

/// A ratio with 15 decimal places. `serde_json` may change the last digit of a longer number when it reads a shard.
fn stored_ratio(ratio: Ratio) -> f64 {
    ratio.scaled(10_u64.pow(15)) as f64 / 1e15
}

/// A metric of the cluster, of a service, of a traffic source or of a site.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Metric<'a> {
    /// The name of the metric in stored results: `time_to_heal_seconds`.
    pub(crate) name: &'a str,
    pub(crate) subject: Option<Subject<'a>>,
}

/// What a metric is about, by name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Subject<'a> {
    Service(&'a str),
    Traffic(&'a str),
    Site(&'a str),
}

impl<'a> Subject<'a> {
    pub(crate) fn name(self) -> &'a str {
        let (Subject::Service(name) | Subject::Traffic(name) | Subject::Site(name)) = self;
        name
    }

    /// The subject in a sentence: `service web`, `traffic "users"`.
    pub(crate) fn phrase(self) -> String {
        match self {
            Subject::Service(name) => format!("service {name}"),
            Subject::Site(name) => format!("site \"{name}\""),
            Subject::Traffic(name) => format!("traffic \"{name}\""),
        }
    }
}

impl<'a> Metric<'a> {
    /// The inverse of [`Metric::key`]. Any other key is the name of a metric without a definition.
    pub(crate) fn from_key(key: &'a str) -> Self {
        let labelled = key.strip_suffix('}').and_then(|key| key.split_once('{'));
        let metric = labelled.and_then(|(name, label)| match label.split_once('=')? {
            ("service", service) => Some(Metric { name, subject: Some(Subject::Service(service)) }),
            ("traffic", traffic) => Some(Metric { name, subject: Some(Subject::Traffic(traffic)) }),
            ("site", site) => Some(Metric { name, subject: Some(Subject::Site(site)) }),
            _ => None,
        });
        metric.unwrap_or(Metric { name: key, subject: None })
    }

    pub(crate) fn key(self) -> String {
        match self.subject {
            None => self.name.to_owned(),
            Some(Subject::Service(service)) => format!("{}{{service={service}}}", self.name),
            Some(Subject::Site(site)) => format!("{}{{site={site}}}", self.name),
            Some(Subject::Traffic(traffic)) => format!("{}{{traffic={traffic}}}", self.name),
        }
    }

    /// The metric's label and subject: `requests failed (users)`. A metric without a definition has its name as its label.
    pub(crate) fn title(self) -> String {
        self.title_with(DEFINITIONS.get(self.name).map_or(self.name, |definition| &definition.label))
    }

    /// `label`, followed by the metric's subject if it has one.
    pub(crate) fn title_with(self, label: &str) -> String {
        match self.subject {
            None if self.name == UNAVAILABLE => format!("{label} (sum)"),
            None => label.to_owned(),
            Some(subject) => format!("{label} ({})", subject.name()),
        }
    }

    pub(crate) fn unit(self) -> Unit {
        DEFINITIONS.get(self.name).map_or(Unit::Count, |definition| definition.unit)
    }

    /// One of its values with its unit.
    pub(crate) fn format(self, value: f64) -> String {
        format::value(value, self.unit())
    }

    /// A value on a scale where less is better, and 0 is best.
    pub(crate) fn harm(self, value: f64) -> f64 {
        if self.name == AVAILABILITY { 1.0 - value } else { value }
    }

    /// True if two values differ enough to prefer one of them. Latencies must differ by a large rise.
    pub(crate) fn is_relevant_difference(self, first: f64, second: f64) -> bool {
        let less = self.harm(first).min(self.harm(second));
        let more = self.harm(first).max(self.harm(second));
        if self.is_data_harm() {
            return less < more;
        }
        if let Some((_, percentile)) = LATENCIES.into_iter().find(|(name, _)| *name == self.name) {
            let [from, to] =
                [less, more].map(|seconds| SimDuration::from_nanos((seconds * 1e9).round() as u64));
            return LatencyRise::of(percentile, from, to).is_some();
        }
        let is_large = more - less > RELEVANT_FRACTION * more
            || self.unit() == Unit::Ratio && more - less >= RELEVANT_SHARE;
        is_large && self.format(first) != self.format(second)
    }

    pub(crate) fn is_of_site(self) -> bool {
        matches!(self.subject, Some(Subject::Site(_)))
    }

    pub(crate) fn is_data_harm(self) -> bool {
        DATA_HARMS.contains(&self.name)
    }

    /// True if it sums up a metric that each service has too.
    pub(crate) fn is_total(self) -> bool {
        self.subject.is_none() && [AVAILABILITY, UNAVAILABLE].contains(&self.name)
    }

    /// The index of the metric in [`IMPACTS`].
    pub(crate) fn impact_rank(self) -> Option<usize> {
        IMPACTS.iter().position(|name| *name == self.name)
    }

    /// True if it is the time until an event. A run lacks it if the event does not occur.
    pub(crate) fn is_time_to_event(self) -> bool {
        [TIME_TO_DETECT, TIME_TO_HEAL, TIME_UNTIL_LISTED_AS_HEALED, TIME_TO_LEAD, JOB_COMPLETION_TIME]
            .contains(&self.name)
    }
}

/// The metrics of a run. Of values that differ only in their fault, node or cause, counts are added, and the longest time
/// is kept. Services with the same name count as one. A time that was not over at the end of the run is left out.
pub(crate) fn measure(outcome: &RunOutcome) -> Metrics {
    let objects = &outcome.recording.census;
    let mut metrics = Metrics::new();
    let mut unfinished = SortedSet::new();
    for measurement in &outcome.recording.measurements {
        let mut service = None;
        let mut traffic = None;
        for label in &measurement.labels {
            match label {
                Label::Service(id) => service = Some(objects.service_name(*id)),
                Label::Traffic(id) => traffic = Some(objects.names().traffic(*id)),
                // These differ from run to run.
                Label::Node(_) | Label::Host(_) | Label::Fault(_) | Label::Cause(_) => {}
            }
        }
        let subject = service.as_deref().map(Subject::Service).or(traffic.map(Subject::Traffic));
        let name = stored_name(measurement.kind());
        // Every service has a replica time lost, so every service gets this metric too.
        let is_unhealed = name == TIME_TO_HEAL && measurement.value.is_none();
        if is_unhealed || name == REPLICA_TIME_LOST {
            *metrics.entry(Metric { name: UNHEALED, subject }.key()).or_default() +=
                f64::from(u8::from(is_unhealed));
        }
        let key = Metric { name: &name, subject }.key();
        #[expect(clippy::cast_precision_loss, reason = "values are far below 2^53 in their units")]
        match (measurement.value.map(|value| value as f64), measurement.kind().is_time()) {
            (Some(nanoseconds), true)
                if [REPLICA_TIME_LOST, DOWNTIME, TIME_LISTED_AS_MISSING].contains(&name.as_str()) =>
            {
                *metrics.entry(key).or_default() += nanoseconds / 1e9;
            }
            (Some(nanoseconds), true) => {
                let longest = metrics.entry(key).or_default();
                *longest = longest.max(nanoseconds / 1e9);
            }
            (Some(count), false) => *metrics.entry(key).or_default() += count,
            (None, true) => {
                unfinished.insert(key);
            }
            (None, false) => {}
        }
    }
    metrics.retain(|key, _| !unfinished.contains(key));
    for (id, service) in objects.services() {
        let count =
            |metric| outcome.recording.measurement(metric, id).and_then(|count| count.value).unwrap_or(0);
        // A one-shot service still desires the replicas that have done their work.
        let is_done = |task: &TaskEntry| task.service == Some(id) && task.state == TaskState::Complete;
        let done = objects.tasks().filter(|(_, task)| is_done(task)).count() as u64;
        let done = done.min(service.desired().saturating_sub(service.counts.wanted));
        let started = count(keys::REPLICAS_SERVING) + count(keys::REPLICAS_LOST) + done;
        let metric = Metric { name: NOT_STARTED, subject: Some(Subject::Service(&service.name)) };
        *metrics.entry(metric.key()).or_default() += service.desired().saturating_sub(started) as f64;
        if !service.mode.is_job() {
            let is_short = count(keys::REPLICAS_LOST) > 0 || started < service.desired();
            metrics.insert(Metric { name: SHORT_OF_REPLICAS, ..metric }.key(), f64::from(is_short));
        }
    }
    workload::measure(outcome, &mut metrics);
    impact::measure(&outcome.recording, &mut metrics);
    long_run::measure(outcome, &mut metrics);
    if !outcome.command_errors.is_empty() {
        metrics.insert(FAILED_COMMANDS.to_owned(), outcome.command_errors.len() as f64);
    }
    metrics
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_metrics_that_sweeps_name_are_defined() {
        for name in IMPACTS.into_iter().chain(LATENCIES.map(|(name, _)| name)).chain([
            TASKS_DESIRED,
            REQUESTS_FAILED_THROUGH,
            FAILED_COMMANDS,
            TIME_LISTED_AS_MISSING,
            TIME_UNTIL_LISTED_AS_HEALED,
        ]) {
            assert!(DEFINITIONS.contains_key(name), "{name}");
        }
    }

    #[test]
    fn the_name_of_a_subject_affects_neither_label_nor_unit() {
        let name = "eu,tier=a {wait_seconds}";
        let metric = Metric { name: "requests_failed_total", subject: Some(Subject::Traffic(name)) };
        assert_eq!(Metric::from_key(&metric.key()), metric);
        assert_eq!((metric.title(), metric.unit()), (format!("requests failed ({name})"), Unit::Count));
        assert_eq!(Metric::from_key("time_to_heal_seconds{service=web}").format(15.94), "15.9 s");
    }
}
