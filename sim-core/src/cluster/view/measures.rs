//! What time series, objectives and impact read from the cluster.
use std::ops::Range;

use super::View;
use crate::cluster::Power;
use crate::kernel::SimTime;
use crate::model::{HostId, TaskId, TrafficId};
use crate::traffic::{LatencyHistogram, TrafficSteps};

impl<'a> View<'a> {
    /// The latencies of the requests that a source has sent in a period. `None` unless exactly this period was given to
    /// [`Simulation::measure_window`](crate::Simulation::measure_window).
    #[doc(hidden)]
    #[must_use]
    pub fn window_latency(&self, source: TrafficId, period: &Range<SimTime>) -> Option<&'a LatencyHistogram> {
        self.cluster.traffic.meter()?.window(source, period)
    }

    /// The task at the end of each connection that the clients of a source keep open.
    #[doc(hidden)]
    #[must_use]
    pub fn connected_tasks(&self, source: TrafficId) -> Vec<TaskId> {
        self.cluster.traffic.connected_tasks(source)
    }

    pub(crate) fn traffic_steps(&self) -> Option<&'a TrafficSteps> {
        self.cluster.traffic.meter()?.steps.as_ref()
    }

    pub(crate) fn overdue_requests(&self, now: SimTime) -> Vec<(TrafficId, SimTime)> {
        self.cluster.traffic.overdue(now)
    }

    /// The Raft term of the leader or, without one, the highest of any manager. `None` if no manager runs.
    pub(crate) fn term(&self) -> Option<u64> {
        let terms = self.managers().map(|(_, manager)| (manager.leads(), manager.raft().term().0));
        terms.max().map(|(_, term)| term)
    }

    /// True if a host has power and is not frozen.
    pub(crate) fn is_up(&self, host: HostId) -> bool {
        self.cluster.host(host).power != Power::Off && !self.is_frozen(host)
    }

    /// True if any program has used memory.
    pub(crate) fn follows_memory(&self) -> bool {
        self.cluster.programs.as_ref().is_some_and(|programs| programs.has_used_memory())
    }

    /// The bytes that the programs of a host use at a time between the last event and the next one.
    pub(crate) fn used_memory(&self, host: HostId, time: SimTime) -> u64 {
        self.cluster.programs.as_ref().map_or(0, |programs| programs.used_memory(host, time))
    }
}
