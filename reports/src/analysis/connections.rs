//! Keep-alive connections: how many were closed by tasks that stopped, and how evenly the open ones load the tasks at the end.
//!
//! The skew counts connections and not answers, because an older task has answered more even if the load is even.
use std::cmp::Reverse;

use sim_core::kernel::{Ratio, SimTime, SortIndirect, SortedMap};
use sim_core::model::{ObjectId, TaskId, TrafficId};

use crate::Run;

/// The connections of one source.
pub(crate) struct Connections {
    pub(crate) source: String,
    pub(crate) service: String,
    pub(crate) closed: u64,
    /// The open connections of each task that runs at the end, in ascending order.
    pub(crate) open: Vec<u64>,
}

impl Connections {
    /// The sources that have kept connections, the most skewed first. Empty without time series.
    pub(crate) fn all(run: &Run<'_>) -> Vec<Connections> {
        let Some(series) = run.recording.series() else { return Vec::new() };
        let (mut all, mut running) = (Vec::new(), None);
        for (index, source) in run.view.setup().traffic.iter().enumerate() {
            let has_answers =
                run.recording.tallies.get(index).is_some_and(|tally| tally.total().answered > 0);
            if source.client.kept_connections == 0 || source.sends_datagrams() || !has_answers {
                continue;
            }
            let id = TrafficId::from_index(index);
            let tasks = running.get_or_insert_with(|| running_tasks(run)).get(source.service.as_str());
            let mut by_task: SortedMap<TaskId, u64> =
                tasks.into_iter().flatten().map(|task| (*task, 0)).collect();
            for task in run.view.connected_tasks(id) {
                by_task.entry(task).and_modify(|count| *count += 1);
            }
            let mut open: Vec<u64> = by_task.into_values().collect();
            open.sort_indirect();
            let closed = series.traffic_during(id, SimTime::ZERO..run.recording.ended).closed_connections;
            all.push(Connections {
                source: source.name.clone(),
                service: source.service.clone(),
                closed,
                open,
            });
        }
        all.sort_indirect_by_key(|connections| Reverse((connections.skew(), connections.closed)));
        all
    }

    /// The connections of the busiest task, divided by the mean. `None` if none is open.
    pub(crate) fn skew(&self) -> Option<Ratio> {
        Ratio::of(self.open.last()? * self.open.len() as u64, self.open.iter().sum())
    }
}

/// The tasks whose containers run at the end, by the name of their service.
fn running_tasks<'a>(run: &Run<'a>) -> SortedMap<&'a str, Vec<TaskId>> {
    let objects = &run.recording.census;
    let mut running = SortedMap::<&str, Vec<TaskId>>::new();
    for (id, task) in objects.tasks().filter(|(id, _)| objects.host_of_container(*id).is_some()) {
        if let Some(service) = task.service.and_then(|service| objects.service(service)) {
            running.entry(&service.name).or_default().push(id);
        }
    }
    running
}
