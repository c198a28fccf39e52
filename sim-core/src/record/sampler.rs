//! Records the time series: samples nodes and managers at the end of each step, and follows tasks through their facts.
mod tasks;

use std::sync::OnceLock;

use self::tasks::TaskLog;
use crate::cluster::View;
use crate::kernel::{SimDuration, SimTime, SortedSet};
use crate::metrics::history::ServiceHistory;
use crate::metrics::time_series::{ClusterSample, Gauge, Gauges, NodeSample, SeriesData, SeriesOptions};
use crate::metrics::{Measurement, ObjectIndex};
use crate::model::{FactRecord, HostId, IdMap, NodeId, TaskState};
use crate::store::Store;

/// The time series of a run in progress.
#[derive(Clone, Debug)]
pub(super) struct Sampler {
    step: SimDuration,
    /// The start of the step that has not been sampled yet.
    step_start: SimTime,
    gauges: Gauges,
    tasks: TaskLog,
    /// True if a fact was recorded since the last sample. Without one, only Raft and the used memory can change.
    has_news: bool,
    /// The nodes whose reservations may have changed since they were last added up.
    stale_nodes: SortedSet<NodeId>,
    reserved: IdMap<NodeId, Reserved>,
}

/// The reservations of all tasks on a node.
#[derive(Clone, Copy, Debug, Default)]
struct Reserved {
    nano_cpus: u64,
    memory_bytes: u64,
}

impl Sampler {
    pub(super) fn new(options: SeriesOptions) -> Self {
        Sampler {
            step: options.step,
            step_start: SimTime::ZERO,
            gauges: Gauges::default(),
            tasks: TaskLog::new(options.has_all_tasks),
            has_news: true,
            stale_nodes: SortedSet::new(),
            reserved: IdMap::new(),
        }
    }

    /// Processes a fact that the index knows already. `store` returns the store that contains its object.
    pub(super) fn fact<'a>(
        &mut self,
        record: &FactRecord,
        objects: &ObjectIndex,
        store: &dyn Fn() -> Option<&'a Store>,
    ) {
        self.has_news = true;
        self.tasks.learn(record, objects, store);
    }

    /// Notes which nodes have changed, before the index forgets that.
    pub(super) fn instant_over(&mut self, objects: &ObjectIndex) {
        self.stale_nodes.extend(objects.touched_nodes());
    }

    /// Samples all steps that end at or before `time`. Nothing at or after the end of the first one has happened yet.
    pub(super) fn sample_until(&mut self, time: SimTime, objects: &ObjectIndex, view: View<'_>) {
        while self.step_start + self.step <= time {
            self.sample(self.step_start + self.step, objects, view);
            self.step_start += self.step;
        }
    }

    /// Samples the last step, and hands over the series.
    pub(super) fn finish(
        mut self,
        ended: SimTime,
        objects: &ObjectIndex,
        measurements: &[Measurement],
        view: View<'_>,
    ) -> SeriesData {
        self.instant_over(objects);
        self.sample(ended, objects, view);
        let (tasks, jobs) = self.tasks.finish(objects);
        SeriesData {
            step: self.step,
            gauges: self.gauges,
            traffic: view.traffic_steps().expect("traffic is measured whenever there is a sampler").clone(),
            services: ServiceHistory::all(objects, measurements),
            tasks,
            jobs,
            slow_periods: view.tallies().map(|_| OnceLock::new()).collect(),
        }
    }

    fn sample(&mut self, time: SimTime, objects: &ObjectIndex, view: View<'_>) {
        let cluster = match view.term() {
            Some(term) => ClusterSample { leader: view.leader(), term, commit_index: view.commit_index() },
            None => ClusterSample { leader: None, ..self.gauges.cluster.latest() },
        };
        self.gauges.cluster.set(self.step_start, cluster);
        if std::mem::take(&mut self.has_news) {
            self.add_up_reservations(view);
            for (id, service) in objects.services() {
                self.gauges
                    .pending
                    .get_or_insert_with(id, Gauge::default)
                    .set(self.step_start, service.counts.pending);
            }
        } else if !view.follows_memory() {
            return;
        }
        for host in view.setup().hosts.ids() {
            let sample = self.node_sample(host, time, objects, view);
            self.gauges.nodes.get_or_insert_with(host, Gauge::default).set(self.step_start, sample);
        }
    }

    /// While no manager runs, the sums stay as they were.
    fn add_up_reservations(&mut self, view: View<'_>) {
        let Some(store) = view.store() else { return };
        for node in std::mem::take(&mut self.stale_nodes) {
            let mut sum = Reserved::default();
            for task in store.tasks_of_node(node) {
                let reservations =
                    task.spec.resources.as_ref().and_then(|resources| resources.reservations.as_ref());
                let holds_them = (TaskState::Assigned..=TaskState::Running).contains(&task.status.state);
                if let Some(reservations) = reservations.filter(|_| holds_them) {
                    sum.nano_cpus = sum.nano_cpus.saturating_add_signed(reservations.nano_cpus);
                    sum.memory_bytes = sum.memory_bytes.saturating_add_signed(reservations.memory_bytes);
                }
            }
            self.reserved.insert(node, sum);
        }
    }

    fn node_sample(&self, host: HostId, time: SimTime, objects: &ObjectIndex, view: View<'_>) -> NodeSample {
        let id = objects.node_of_host(host);
        let node = id.and_then(|id| objects.node(id)).filter(|node| !node.removed);
        let reserved = node.and(id).and_then(|id| self.reserved.get(id)).copied().unwrap_or_default();
        let capacity = &view.setup().hosts[host].resources;
        NodeSample {
            is_up: view.is_up(host),
            status: node.map(|node| node.state),
            availability: node.map(|node| node.availability),
            tasks_listed: node.map_or(0, |node| node.running),
            tasks_alive: objects.alive_on_host(host),
            nano_cpus: capacity.nano_cpus.unsigned_abs(),
            reserved_nano_cpus: reserved.nano_cpus,
            memory_bytes: capacity.memory_bytes.unsigned_abs(),
            reserved_memory_bytes: reserved.memory_bytes,
            used_memory_bytes: view.used_memory(host, time),
        }
    }
}
