//! Metrics of a run: numbers derived from facts, or read from the cluster at the end.
//!
//! Metrics only observe: nothing in the simulation reads them. To add one, write `metrics/<name>.rs` and add
//! a line at the end of [`METRICS`]. All values are integers; the name ends with the unit.
//!
//! A cluster can split into several swarms. Metrics follow the one that is shown at the time ([`View::store`]).
//!
//! [`View::store`]: crate::View::store
mod availability;
pub mod conditions;
pub mod counterfactual;
mod data;
pub mod history;
pub mod impact;
pub mod keys;
mod leader_changes;
mod listed_as_healed;
mod names;
mod node_losses;
mod object_index;
pub mod obstacles;
mod origins;
mod repetitions;
mod replica_time_lost;
mod requests;
mod series;
mod task_counts;
mod task_failures;
mod task_starts;
pub mod time_series;
mod time_to_detect;
mod time_to_heal;
mod time_to_lead;
mod totals;

#[cfg(test)]
mod tests;

use self::availability::AvailabilityTracker;
pub use self::availability::Readiness;
pub use self::names::Names;
use self::node_losses::NodeLosses;
pub use self::object_index::{AllocatedNetwork, NodeEntry, ObjectIndex, ServiceEntry, TaskCounts, TaskEntry};
use self::obstacles::tracker::{Moment, ObstacleTracker};
pub use self::origins::Origins;
pub use self::repetitions::Repetitions;
use crate::cluster::view::View;
use crate::kernel::{BitSet, Shared, SimDuration, SimTime, SortedSet};
use crate::model::{
    AppliedFault, Fact, FactId, FactRecord, FailureCause, HostId, IdMap, NodeId, ServiceId, Setup, TrafficId,
};
use crate::store::Store;
use crate::traffic::Tally;
use crate::volumes::Volumes;

/// All metrics, in the order in which JSON and CSV list them. A metric keeps its index from one version to the next.
pub const METRICS: &[MetricKind] = &[
    time_to_detect::KIND,
    time_to_heal::KIND,
    time_to_lead::KIND,
    task_counts::DESIRED,
    task_counts::ALIVE,
    task_starts::KIND,
    task_failures::KIND,
    replica_time_lost::KIND,
    leader_changes::KIND,
    totals::RAFT_ENTRIES,
    totals::MESSAGES,
    requests::SENT,
    requests::ANSWERED,
    requests::FAILED,
    requests::FAILED_THROUGH,
    requests::RETRIED,
    requests::LATENCY_P50,
    requests::LATENCY_P90,
    requests::LATENCY_P99,
    requests::LATENCY_MAX,
    listed_as_healed::KIND,
    task_counts::LISTED_AS_RUNNING,
    task_counts::SERVING,
    task_counts::LOST,
    task_failures::LISTED,
    replica_time_lost::DOWNTIME,
    replica_time_lost::LISTED_AS_MISSING,
    requests::LATE,
    data::STARTS_WITHOUT_DATA,
    data::SECOND_WRITERS,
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
    source: Source,
}

/// How a metric gets its values.
#[derive(Debug)]
enum Source {
    /// It follows the facts of the run.
    Facts(fn() -> Box<dyn Metric>),
    /// It reads what is known at the end.
    End(fn(&RunEnd<'_>) -> Vec<Reading>),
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
    /// The node that was lost or drained.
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

/// A change of the MANAGER STATUS that the leader shows for another manager.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReachabilityChange {
    /// When it changed.
    pub time: SimTime,
    /// The node of the manager.
    pub node: NodeId,
    /// True for `Reachable`, false for `Unreachable`.
    pub is_reachable: bool,
}

/// The shared state that a metric can read.
#[derive(Clone, Copy, Debug)]
pub(crate) struct MetricContext<'a> {
    /// All objects, after the fact.
    pub(crate) objects: &'a ObjectIndex,
    /// The fault that each fact leads back to.
    pub(crate) origins: &'a Origins,
}

impl<'a> MetricContext<'a> {
    /// The nearest fault or repair in the chain of causes of a fact.
    fn fault_behind(&self, fact: FactId) -> Option<&'a AppliedFault> {
        self.objects.faults.get(self.origins.nearest_fault(fact)?)
    }

    /// The fault to blame for the loss of a task. If the managers have lost its node, the one that has silenced the node.
    fn fault_of_loss(&self, record: &FactRecord) -> Option<&'a AppliedFault> {
        let traced = || self.blamed(self.fault_behind(record.id)?, record.id);
        self.objects.silencing_fault(record.cause).or_else(traced)
    }

    /// The fault to blame for an event that leads back to this fault or repair.
    fn blamed(&self, fault: &'a AppliedFault, event: FactId) -> Option<&'a AppliedFault> {
        conditions::Conditions::before(event, self.objects).blamed(fault)
    }
}

/// What a metric can read at the end of a run.
pub(crate) struct RunEnd<'a> {
    time: SimTime,
    /// The cluster's counts since its start.
    totals: Totals<'a>,
    context: MetricContext<'a>,
    availability: &'a AvailabilityTracker,
    /// The fact with which the swarm lost its leader, if it has none.
    leaderless_since: Option<FactId>,
}

impl RunEnd<'_> {
    /// A count for every service; 0 for those that have none.
    fn per_service(&self, counts: &IdMap<ServiceId, u64>) -> Vec<Reading> {
        let reading = |id| Reading::new(vec![Label::Service(id)], counts.get(id).copied().unwrap_or(0));
        self.availability.services().map(|(id, _)| reading(id)).collect()
    }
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
    /// Called for each event.
    fn event(&mut self, _record: &FactRecord, _context: MetricContext<'_>) {}

    /// Called at the end of each instant in which services changed.
    fn instant_over(&mut self, _time: SimTime, _context: MetricContext<'_>) {}

    /// Frees what it has of all services but those with these numbers.
    fn retain(&mut self, _services: &BitSet) {}

    /// The values at the end of the run.
    fn read(&self, end: &RunEnd<'_>) -> Vec<Reading>;
}

/// All metrics of a run, and the index they share.
#[derive(Clone, Debug)]
pub struct Metrics {
    objects: ObjectIndex,
    origins: Origins,
    availability: AvailabilityTracker,
    obstacles: ObstacleTracker,
    /// The metrics that follow the facts, in the order of [`METRICS`].
    metrics: Vec<Box<dyn Metric>>,
    has_leader: bool,
    node_losses: NodeLosses,
}

impl Metrics {
    /// Starts with nothing counted.
    #[must_use]
    pub fn new(objects: ObjectIndex) -> Self {
        let make = |kind: &MetricKind| match kind.source {
            Source::Facts(make) => Some(make()),
            Source::End(_) => None,
        };
        Metrics {
            objects,
            origins: Origins::default(),
            availability: AvailabilityTracker::default(),
            obstacles: ObstacleTracker::default(),
            metrics: METRICS.iter().filter_map(make).collect(),
            has_leader: false,
            node_losses: NodeLosses::default(),
        }
    }

    /// Takes the ledger of volumes, before the metrics are read.
    pub(crate) fn set_volumes(&mut self, volumes: Shared<Volumes>) {
        self.objects.volumes = volumes;
    }

    /// Forgets all tasks and services but those with these numbers. The others were removed before `horizon`.
    pub(crate) fn retain(&mut self, horizon: SimTime, tasks: &BitSet, services: &BitSet) {
        self.objects.retain(horizon, tasks, services);
        self.availability.retain(tasks, services);
        self.obstacles.retain(horizon, tasks, services);
        self.metrics.iter_mut().for_each(|metric| metric.retain(services));
    }

    pub(crate) fn names_mut(&mut self) -> &mut Names {
        &mut self.objects.names
    }

    /// All objects, after the last fact.
    #[must_use]
    pub fn objects(&self) -> &ObjectIndex {
        &self.objects
    }

    pub(crate) fn use_images(&mut self, setup: &Setup) {
        self.objects.images = std::sync::Arc::new(setup.images.clone());
    }

    /// The fault that each fact leads back to.
    #[must_use]
    pub fn origins(&self) -> &Origins {
        &self.origins
    }

    /// Follows the swarm with this log from now on.
    pub fn show(&mut self, log: u32, store: &Store) {
        let is_another = self.objects.log().is_some_and(|before| before != log);
        self.objects.show(log, store);
        if is_another {
            self.availability.review_all(&self.objects);
        }
    }

    /// Catches up with what programs did before a time without a fact.
    pub(crate) fn advance(&mut self, before: SimTime) {
        loop {
            let due = self.availability.next_due().into_iter().chain(self.obstacles.due()).min();
            let Some(due) = due.filter(|due| *due < before) else { return };
            self.review_replicas(due, None);
        }
    }

    /// Ends an instant for the replicas and their obstacles.
    fn review_replicas(&mut self, now: SimTime, view: Option<View<'_>>) {
        self.availability.instant_over(now, &self.objects);
        let moment = Moment { now, objects: &self.objects, availability: &self.availability, view };
        self.obstacles.instant_over(&self.availability.changed_replicas, moment);
        self.availability.changed_replicas.clear();
    }

    /// Reads the notices that components have given before a time.
    pub(crate) fn read_notices(&mut self, before: SimTime, view: View<'_>) {
        let Some(notices) = view.notices() else { return };
        while let Some((time, notice)) = notices.next_before(before, &mut self.obstacles.notices_read) {
            self.advance(time);
            self.obstacles.notice(notice, time, &self.availability);
        }
    }

    /// Reads all notices, and brings the replicas and their obstacles up to the end of an instant.
    pub(crate) fn catch_up(&mut self, now: SimTime, view: View<'_>) {
        self.read_notices(SimTime::FAR_FUTURE, view);
        self.advance(now);
        self.review_replicas(now, Some(view));
    }

    /// Looks for the obstacles of a swarm that is shown from now on.
    pub(crate) fn review_obstacles(&mut self, now: SimTime) {
        self.obstacles.review_all(now, MetricContext { objects: &self.objects, origins: &self.origins });
    }

    /// Notes the leader of the swarm after a fact.
    pub(crate) fn set_leader(&mut self, leader: Option<HostId>, record: &FactRecord) {
        let had_leader = std::mem::replace(&mut self.has_leader, leader.is_some());
        if let Some(leader) = leader {
            self.node_losses.set_leader(leader, record.id);
        } else if had_leader {
            self.objects.leader_lost = Some((record.id, record.time));
        }
    }

    /// Notes whether a host is frozen after a fault.
    pub(crate) fn set_frozen(&mut self, host: HostId, is_frozen: bool, fault: &AppliedFault) {
        self.availability.set_frozen(host, is_frozen, fault, &self.objects);
    }

    /// Processes a fact that no metric is about.
    pub(crate) fn trace_back(&mut self, record: &FactRecord) {
        self.origins.learn(record);
    }

    /// Processes a fact. `store` returns the store that contains its object.
    pub fn fact<'a>(&mut self, record: &FactRecord, store: impl Fn() -> Option<&'a Store>) {
        self.advance(record.time);
        self.objects.learn(record, &store);
        self.origins.learn(record);
        let context = MetricContext { objects: &self.objects, origins: &self.origins };
        if let Some(fault) = self.node_losses.learn(record, context) {
            self.objects.silencing_faults.insert(record.id, fault);
        }
        let context = MetricContext { objects: &self.objects, origins: &self.origins };
        self.obstacles.event(record, context, &self.availability);
        self.availability.event(record, context, store);
        // No metric is about load balancers.
        if !self.objects.is_elsewhere(record) && !matches!(record.fact, Fact::Backends { .. }) {
            self.metrics.iter_mut().for_each(|metric| metric.event(record, context));
        }
    }

    /// Learns a fault, before its fact is processed.
    pub(crate) fn add_fault(&mut self, fault: &AppliedFault) {
        self.objects.faults.add(fault.clone());
    }

    /// Processes a fact that is a detail.
    pub(crate) fn detail(&mut self, record: &FactRecord) {
        self.advance(record.time);
        let context = MetricContext { objects: &self.objects, origins: &self.origins };
        self.obstacles.event(record, context, &self.availability);
        self.availability.event(record, context, || None);
        self.metrics.iter_mut().for_each(|metric| metric.event(record, context));
    }

    /// Ends an instant: no more facts follow at this time.
    pub fn instant_over(&mut self, time: SimTime) {
        self.advance(time);
        self.review_replicas(time, None);
        if self.objects.touched().next().is_some() {
            let context = MetricContext { objects: &self.objects, origins: &self.origins };
            self.metrics.iter_mut().for_each(|metric| metric.instant_over(time, context));
        }
        self.objects.instant_over();
    }

    /// All values at the end of the run, in the order of [`METRICS`].
    #[must_use]
    pub fn read(&self, end: SimTime, gained: Totals<'_>) -> Vec<Measurement> {
        let caught_up = self.availability.is_behind(end + SimDuration::from_nanos(1)).then(|| {
            let mut availability = self.availability.clone();
            availability.finish(end, &self.objects);
            availability
        });
        let end = RunEnd {
            time: end,
            totals: gained,
            context: MetricContext { objects: &self.objects, origins: &self.origins },
            availability: caught_up.as_ref().unwrap_or(&self.availability),
            leaderless_since: self.objects.leader_lost.filter(|_| !self.has_leader).map(|(fact, _)| fact),
        };
        let (mut measurements, mut followers) = (Vec::new(), self.metrics.iter());
        for (index, kind) in METRICS.iter().enumerate() {
            let readings = match kind.source {
                Source::Facts(_) => followers.next().expect("each was made at the start").read(&end),
                Source::End(read) => read(&end),
            };
            for Reading { labels, value, history } in readings {
                measurements.push(Measurement { metric: index, labels, value, history });
            }
        }
        measurements
    }

    /// The services with a program that has finished its work, and was not meant to be restarted.
    pub(crate) fn finished_services(&self) -> SortedSet<ServiceId> {
        self.availability.services().filter(|(_, replicas)| replicas.has_finished).map(|(id, _)| id).collect()
    }

    /// The readiness of each running container, with its service.
    pub(crate) fn readiness(&self, now: SimTime) -> impl Iterator<Item = (ServiceId, Readiness)> {
        self.availability.readiness(now)
    }

    /// Completes the record of obstacles, and frees what only later facts would need.
    pub(crate) fn finish(&mut self, end: SimTime, view: View<'_>) {
        self.catch_up(end, view);
        self.objects.obstacles = std::mem::take(&mut self.obstacles).finish(end);
        self.availability.finish(end, &self.objects);
    }

    /// The index and the origins, for reports on the run.
    #[must_use]
    pub fn into_parts(self) -> (ObjectIndex, Origins) {
        (self.objects, self.origins)
    }
}
