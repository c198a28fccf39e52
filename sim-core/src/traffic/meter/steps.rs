//! The requests of each source and the load of each service, in steps of equal length.
use std::sync::Arc;

use super::histogram::LatencyHistogram;
use super::load::{Level, LoadHistory, ServiceLoad};
use crate::kernel::{SimDuration, SimTime, SortedMap};
use crate::model::{IdMap, TaskId, TrafficId};

/// What has become of the requests of one source in a period.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct RequestStats {
    /// The latencies of the answered requests, including their retries. Its count is the number of answers.
    pub latency: LatencyHistogram,
    /// Answered requests that were late.
    pub late: u64,
    /// Requests that failed.
    pub failed: u64,
    /// Attempts after a failed one.
    pub retries: u64,
    /// Keep-alive connections, idle or not, that a task closed when it stopped.
    pub closed_connections: u64,
}

impl RequestStats {
    fn merge(&mut self, other: &RequestStats) {
        self.latency.merge(&other.latency);
        self.late += other.late;
        self.failed += other.failed;
        self.retries += other.retries;
        self.closed_connections += other.closed_connections;
    }
}

/// Traffic by step. Steps in which nothing happened take no memory.
#[derive(Clone, Debug)]
pub(crate) struct TrafficSteps {
    step: SimDuration,
    /// For each source, its steps in order, each with its start.
    sources: IdMap<TrafficId, Vec<(SimTime, RequestStats)>>,
    loads: Vec<LoadHistory>,
    /// The index in `loads` for each name of a service.
    services: SortedMap<Arc<str>, usize>,
    /// The index of each task's service in `loads`, and the task's part of that load.
    tasks: IdMap<TaskId, (usize, Level)>,
}

impl TrafficSteps {
    pub(super) fn new(step: SimDuration) -> Self {
        TrafficSteps {
            step,
            sources: IdMap::new(),
            loads: Vec::new(),
            services: SortedMap::new(),
            tasks: IdMap::new(),
        }
    }

    /// The step of a source that contains `time`. It is added if it is new.
    #[inline]
    pub(super) fn step_mut(&mut self, source: TrafficId, time: SimTime) -> &mut RequestStats {
        let steps = self.sources.get_or_insert_with(source, Vec::new);
        let is_last = steps.last().is_some_and(|(start, _)| *start <= time && time < *start + self.step);
        let index =
            if is_last { steps.len() - 1 } else { find_or_insert(steps, time.rounded_down(self.step)) };
        &mut steps[index].1
    }

    #[inline]
    pub(super) fn set_level(&mut self, now: SimTime, task: TaskId, service: &Arc<str>, level: Level) {
        let (index, known) = self.tasks.get_or_insert_with(task, || {
            let index = *self.services.entry(Arc::clone(service)).or_insert(self.loads.len());
            self.loads.resize_with(self.services.len(), LoadHistory::default);
            (index, Level::default())
        });
        if *known != level {
            self.loads[*index].change(now, self.step, std::mem::replace(known, level), level);
        }
    }

    /// Frees the steps that begin before `time`.
    pub(super) fn forget_before(&mut self, time: SimTime) {
        for steps in self.sources.values_mut() {
            steps.retain(|(start, _)| *start >= time);
        }
        for load in &mut self.loads {
            load.forget_before(time);
        }
    }

    /// The sum of the steps of a source that begin from `from` up to, but not including, `to`.
    pub(crate) fn requests(&self, source: TrafficId, from: SimTime, to: SimTime) -> RequestStats {
        let steps = self.sources.get(source).map_or(&[][..], Vec::as_slice);
        let first = steps.partition_point(|(start, _)| *start < from);
        let mut within = steps[first..].iter().take_while(|(start, _)| *start < to);
        let mut sum = within.next().map(|(_, stats)| stats.clone()).unwrap_or_default();
        within.for_each(|(_, stats)| sum.merge(stats));
        sum
    }

    /// The load of a service between two boundaries of steps. `to` may also be the end of the run.
    pub(crate) fn load(&self, service: &str, from: SimTime, to: SimTime) -> ServiceLoad {
        self.services.get(service).map(|index| self.loads[*index].between(from, to)).unwrap_or_default()
    }
}

#[inline(never)]
fn find_or_insert(steps: &mut Vec<(SimTime, RequestStats)>, start: SimTime) -> usize {
    steps.binary_search_by_key(&start, |(start, _)| *start).unwrap_or_else(|index| {
        steps.insert(index, (start, RequestStats::default()));
        index
    })
}
