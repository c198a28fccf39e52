//! The metrics of a run at a fixed step: by traffic source, service and node, and for the cluster. Exports and charts read them.
//!
//! A step includes its start, but not its end. The last one ends with the run, may be shorter, and includes its end. Each
//! iterator here has one item for each of [`TimeSeries::periods`]. Only changes are stored, so a quiet step takes no memory.
mod options;
mod rows;

use std::ops::Range;
use std::sync::OnceLock;

pub use self::options::{NODE_ROWS_MAX, STEPS_MAX, SeriesOptions, StepError};
pub use self::rows::{ClusterSample, JobRun, NodeSample, ServiceSample, TaskTimes, TrafficSample};
use super::history::ServiceHistory;
use super::impact::{SlowPeriod, is_down};
use crate::kernel::{SimDuration, SimTime};
use crate::model::{HostId, IdMap, ObjectId, ServiceId, TaskId, TrafficId};
use crate::traffic::{Tally, TrafficSteps};

/// A value that is sampled at the end of each step: its changes, each with the start of its step.
#[derive(Clone, Debug, Default)]
pub(crate) struct Gauge<T>(Vec<(SimTime, T)>);

impl<T: Copy + Default + PartialEq> Gauge<T> {
    pub(crate) fn latest(&self) -> T {
        self.0.last().map(|(_, value)| *value).unwrap_or_default()
    }

    pub(crate) fn set(&mut self, step_start: SimTime, value: T) {
        if value != self.latest() {
            self.0.push((step_start, value));
        }
    }
}

/// The last of a list of changes before a time.
fn value_before<T: Copy + Default>(changes: &[(SimTime, T)], time: SimTime) -> T {
    let earlier = &changes[..changes.partition_point(|(changed, _)| *changed < time)];
    earlier.last().map(|(_, value)| *value).unwrap_or_default()
}

/// What was sampled from the cluster.
#[derive(Clone, Debug, Default)]
pub(crate) struct Gauges {
    pub(crate) nodes: IdMap<HostId, Gauge<NodeSample>>,
    pub(crate) pending: IdMap<ServiceId, Gauge<u64>>,
    pub(crate) cluster: Gauge<ClusterSample>,
}

/// What a recording keeps only for its time series.
#[derive(Debug)]
pub(crate) struct SeriesData {
    pub(crate) step: SimDuration,
    pub(crate) gauges: Gauges,
    pub(crate) traffic: TrafficSteps,
    pub(crate) services: Vec<ServiceHistory>,
    pub(crate) tasks: IdMap<TaskId, TaskTimes>,
    pub(crate) jobs: Vec<JobRun>,
    /// For each source. They are found on first use, because that reads all latencies and reports ask many times.
    pub(crate) slow_periods: Vec<OnceLock<Vec<SlowPeriod>>>,
}

/// The time series of a [`Recording`](crate::Recording). Each of its series has one sample for each of [`Self::periods`].
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct TimeSeries<'a> {
    pub(crate) data: &'a SeriesData,
    pub(crate) tallies: &'a [Tally],
    pub(crate) ended: SimTime,
}

impl<'a> TimeSeries<'a> {
    /// The length of a step: whole seconds.
    #[must_use]
    pub fn step(self) -> SimDuration {
        self.data.step
    }

    /// The start and the end of each step. The last one ends with the run, and includes that instant.
    pub fn periods(self) -> impl Iterator<Item = Range<SimTime>> + 'a {
        let count = self.ended.as_nanos().div_ceil(self.step().as_nanos()).max(1);
        let boundary = move |index| self.ended.min(SimTime::ZERO + self.step().times(index));
        (0..count).map(move |index| boundary(index)..boundary(index + 1))
    }

    /// The requests of a source in each step.
    ///
    /// # Panics
    /// If the run has no such source.
    pub fn traffic(self, source: TrafficId) -> impl Iterator<Item = TrafficSample> + 'a {
        self.periods().map(move |period| self.traffic_during(source, period))
    }

    /// The requests of a source in all steps that overlap a period.
    ///
    /// # Panics
    /// If the run has no such source.
    #[must_use]
    pub fn traffic_during(self, source: TrafficId, period: Range<SimTime>) -> TrafficSample {
        let (from, to) = (period.start.rounded_down(self.step()), self.exclusive_end(&period));
        let stats = self.data.traffic.requests(source, from, to);
        TrafficSample {
            counts: self.tallies[source.index()].between(from, to),
            retries: stats.retries,
            latency: stats.latency,
            closed_connections: stats.closed_connections,
        }
    }

    /// The periods in which the answers to a source were much slower than before.
    #[must_use]
    pub fn slow_periods(self, source: TrafficId) -> Vec<SlowPeriod> {
        let latencies = self.traffic(source).map(|sample| sample.latency);
        let find = || SlowPeriod::find(&self.periods().zip(latencies).collect::<Vec<_>>());
        self.data.slow_periods[source.index()].get_or_init(find).clone()
    }

    /// All services in the order of their creation, each with every change of its replicas.
    #[must_use]
    pub fn services(self) -> &'a [ServiceHistory] {
        &self.data.services
    }

    /// One of [`Self::services`] in each step.
    pub fn service(self, service: &'a ServiceHistory) -> impl Iterator<Item = ServiceSample> + 'a {
        self.periods().map(move |period| self.service_during(service, period))
    }

    /// One of [`Self::services`] in all steps that overlap a period, taken as one.
    #[must_use]
    pub fn service_during(self, service: &ServiceHistory, period: Range<SimTime>) -> ServiceSample {
        let end = self.exclusive_end(&period);
        let to = end.min(self.ended);
        let from = period.start.rounded_down(self.step()).min(to);
        let outages = service.spans(from..to).filter(|(_, counts)| is_down(counts.serving, counts.lost));
        let pending = service.ids.iter().filter_map(|id| self.data.gauges.pending.get(*id));
        ServiceSample {
            replicas: value_before(&service.changes, end),
            pending: pending.map(|gauge| value_before(&gauge.0, end)).sum(),
            downtime: outages.fold(SimDuration::ZERO, |sum, (span, _)| sum + span.end.since(span.start)),
            load: self.data.traffic.load(&service.name, from, to),
        }
    }

    /// A host and its node at the end of each step.
    ///
    /// # Panics
    /// If the run has no such host.
    pub fn node(self, host: HostId) -> impl Iterator<Item = NodeSample> + 'a {
        let gauge = &self.data.gauges.nodes[host];
        self.periods().map(move |period| value_before(&gauge.0, self.exclusive_end(&period)))
    }

    /// The managers at the end of each step.
    pub fn cluster(self) -> impl Iterator<Item = ClusterSample> + 'a {
        self.periods()
            .map(move |period| value_before(&self.data.gauges.cluster.0, self.exclusive_end(&period)))
    }

    /// The tasks, in the order of their creation.
    pub fn tasks(self) -> impl Iterator<Item = &'a TaskTimes> {
        self.data.tasks.values()
    }

    /// One of [`Self::tasks`].
    #[must_use]
    pub fn task(self, task: TaskId) -> Option<&'a TaskTimes> {
        self.data.tasks.get(task)
    }

    /// The executions of all jobs that began in the run.
    #[must_use]
    pub fn jobs(self) -> &'a [JobRun] {
        &self.data.jobs
    }

    /// The first time after the steps that overlap a period. The last step includes all that happens at its end.
    fn exclusive_end(self, period: &Range<SimTime>) -> SimTime {
        let boundary = period.end.rounded_down(self.step());
        let boundary = if boundary < period.end.min(self.ended) { boundary + self.step() } else { boundary };
        if boundary < self.ended { boundary } else { SimTime::FAR_FUTURE }
    }
}
