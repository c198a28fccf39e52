//! Metrics of a run: numbers derived from facts, or read from the cluster at the end.
//!
//! Metrics only observe: nothing in the simulation reads them. To add one, write `metrics/<name>.rs` and add
//! a line to [`METRICS`]. All values are integers; the name ends with the unit.
//!
//! A cluster can split into several swarms. Metrics follow the one that is shown at the time ([`View::store`]).
//!
//! [`View::store`]: crate::View::store
mod leader_changes;
mod messages;
mod names;
mod object_index;
mod origins;
mod raft_entries;
mod replica_time_lost;
mod requests;
mod series;
mod task_failures;
mod task_starts;
mod tasks_desired;
mod tasks_running;
mod time_to_detect;
mod time_to_heal;
mod time_to_lead;

#[cfg(test)]
mod tests;

pub use self::names::Names;
pub use self::object_index::{NodeEntry, ObjectIndex, ServiceEntry, TaskCounts, TaskEntry};
pub use self::origins::{FaultRecord, Origins};
pub use crate::compat::metrics::*;
use crate::kernel::SimTime;
use crate::model::{Fact, FactId, FactRecord, FailureCause, HostId, NodeId, ServiceId, TrafficId};
use crate::store::Store;
use crate::traffic::Tally;

/// All metrics, in the order in which reports list them.
pub const METRICS: &[MetricKind] = &[
    time_to_detect::KIND,
    time_to_heal::KIND,
    time_to_lead::KIND,
    tasks_desired::KIND,
    tasks_running::KIND,
    task_starts::KIND,
    task_failures::KIND,
    replica_time_lost::KIND,
    leader_changes::KIND,
    raft_entries::KIND,
    messages::KIND,
    requests::SENT,
    requests::ANSWERED,
    requests::FAILED,
    requests::FAILED_THROUGH,
    requests::RETRIED,
    requests::LATENCY_P50,
    requests::LATENCY_P90,
    requests::LATENCY_P99,
    requests::LATENCY_MAX,
];

/// The definition of a metric.
#[derive(Debug)]
pub struct MetricKind {
    /// Name, which ends with the unit: `_ns` for nanoseconds, `_total` for counts over the whole run.
    pub name: &'static str,
    /// Its name in tables for people: `time to detect`.
    pub label: &'static str,
    /// What it measures, in one sentence.
    pub meaning: &'static str,
    make: fn() -> Box<dyn Metric>,
}

impl MetricKind {
    /// True if its values are nanoseconds.
    #[must_use]
    pub fn is_time(&self) -> bool {
        self.name.ends_with("_ns")
    }
}

/// The object or cause that a value belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Label {
    /// The service whose tasks are measured.
    Service(ServiceId),
    /// The node that was lost.
    Node(NodeId),
    /// The host that took over the leadership, or the one that requests went through.
    Host(HostId),
    /// The fault, given by its fact.
    Fault(FactId),
    /// The source that sent the requests.
    Traffic(TrafficId),
    /// The reason why requests failed.
    Cause(FailureCause),
}

/// One value of a metric.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Measurement {
    /// Index of its metric in [`METRICS`].
    pub metric: usize,
    /// The objects that the value belongs to.
    pub labels: Vec<Label>,
    /// The value; `None` if the measured event did not happen in the run.
    pub value: Option<u64>,
    /// For sampled metrics, every change of the value and its time. Empty for other metrics.
    pub history: Vec<(SimTime, u64)>,
}

impl Measurement {
    /// The definition of its metric.
    #[must_use]
    pub fn kind(&self) -> &'static MetricKind {
        &METRICS[self.metric]
    }
}

/// Counters of the cluster that no fact reports.
#[derive(Clone, Copy, Debug, Default)]
pub struct Totals<'a> {
    /// Entries committed to Raft logs.
    pub entries: u64,
    /// Messages delivered, without periodic keep-alives.
    pub messages: u64,
    /// Outcome of the requests of each source of traffic.
    pub tallies: &'a [Tally],
}

/// The shared state that a metric can read.
#[derive(Clone, Copy, Debug)]
pub(crate) struct MetricContext<'a> {
    /// All objects, after the fact.
    pub(crate) objects: &'a ObjectIndex,
    /// The fault that each fact leads back to.
    pub(crate) origins: &'a Origins,
}

/// A value without its metric.
#[derive(Clone, Debug)]
pub(crate) struct Reading {
    labels: Vec<Label>,
    value: Option<u64>,
    history: Vec<(SimTime, u64)>,
}

impl Reading {
    pub(crate) fn new(labels: Vec<Label>, value: impl Into<Option<u64>>) -> Self {
        Reading { labels, value: value.into(), history: Vec::new() }
    }
}

crate::kernel::clone_boxed!(pub(crate) CloneMetric for Metric);

/// Computes one metric during a run.
pub(crate) trait Metric: std::fmt::Debug + Send + Sync + CloneMetric {
    /// Called for each fact.
    fn fact(&mut self, _record: &FactRecord, _scene: MetricContext<'_>) {}

    /// Called at the end of each instant in which services changed.
    fn instant_over(&mut self, _time: SimTime, _scene: MetricContext<'_>) {}

    /// The values at the end of the run. `gained` holds the cluster's counts since its start.
    fn read(&self, end: SimTime, gained: Totals<'_>) -> Vec<Reading>;
}

/// All metrics of a run, and the index they share.
#[derive(Clone, Debug)]
pub struct Metrics {
    objects: ObjectIndex,
    origins: Origins,
    metrics: Vec<Box<dyn Metric>>,
}

impl Metrics {
    /// Starts with nothing counted.
    #[must_use]
    pub fn new(objects: ObjectIndex) -> Self {
        let metrics = METRICS.iter().map(|kind| (kind.make)()).collect();
        Metrics { objects, origins: Origins::default(), metrics }
    }

    pub(crate) fn names_mut(&mut self) -> &mut Names {
        self.objects.names_mut()
    }

    /// All objects, after the last fact.
    #[must_use]
    pub fn objects(&self) -> &ObjectIndex {
        &self.objects
    }

    /// The fault that each fact leads back to.
    #[must_use]
    pub fn origins(&self) -> &Origins {
        &self.origins
    }

    /// Follows the swarm with this log from now on.
    pub fn show(&mut self, log: u32, store: &Store) {
        self.objects.show(log, store);
    }

    /// Processes a fact that no metric is about.
    pub(crate) fn trace_back(&mut self, record: &FactRecord) {
        self.origins.learn(record);
    }

    /// Processes a fact. `store` returns the store that contains its object.
    pub fn fact<'a>(&mut self, record: &FactRecord, store: impl Fn() -> Option<&'a Store>) {
        self.objects.learn(record, store);
        self.origins.learn(record);
        // No metric is about load balancers.
        if self.objects.is_elsewhere(record) || matches!(record.fact, Fact::Backends { .. }) {
            return;
        }
        let scene = MetricContext { objects: &self.objects, origins: &self.origins };
        for metric in &mut self.metrics {
            metric.fact(record, scene);
        }
    }

    /// Ends an instant: no more facts follow at this time.
    pub fn instant_over(&mut self, time: SimTime) {
        if self.objects.touched().next().is_none() {
            return self.objects.instant_over();
        }
        let scene = MetricContext { objects: &self.objects, origins: &self.origins };
        for metric in &mut self.metrics {
            metric.instant_over(time, scene);
        }
        self.objects.instant_over();
    }

    /// All values at the end of the run, in the order of [`METRICS`].
    #[must_use]
    pub fn read(&self, end: SimTime, gained: Totals<'_>) -> Vec<Measurement> {
        let mut measurements = Vec::new();
        for (index, metric) in self.metrics.iter().enumerate() {
            for Reading { labels, value, history } in metric.read(end, gained) {
                measurements.push(Measurement { metric: index, labels, value, history });
            }
        }
        measurements
    }

    /// The index and the origins, for reports on the run.
    #[must_use]
    pub fn into_parts(self) -> (ObjectIndex, Origins) {
        (self.objects, self.origins)
    }
}
