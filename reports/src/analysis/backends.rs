//! How long nodes kept sending connections to backends at which requests failed.

use sim_core::Recording;
use sim_core::kernel::{SimTime, SortedMap, SortedSet};
use sim_core::model::{
    BackendEvent, Fact, FactRecord, Failure, Fault, HostId, RequestsFailed, TaskId, TrafficId,
};

/// A backend in the load balancer of one node.
pub(crate) type NodeBackend = (HostId, TaskId);

/// The backends that nodes kept although they were gone or unreachable. A node can notice it, add the backend again and
/// keep it too long again: each time counts separately.
#[derive(Clone, Debug, Default)]
pub(crate) struct StaleBackends {
    /// For each backend, when the requests that failed there were sent.
    failures: SortedMap<NodeBackend, SortedSet<SimTime>>,
    /// The times at which the node stopped sending there.
    ends: SortedMap<NodeBackend, SortedSet<SimTime>>,
}

impl StaleBackends {
    /// The backends that cost requests of all sources or of one.
    pub(crate) fn of(recording: &Recording, traffic: Option<TrafficId>) -> Self {
        let mut failures = SortedMap::<NodeBackend, SortedSet<SimTime>>::new();
        for record in &recording.facts {
            let Fact::RequestsFailed(failed) = &record.fact else { continue };
            let is_asked_for = traffic.is_none_or(|traffic| failed.traffic == traffic);
            // A proxy that has the address of a task does not use the backends of its node.
            let is_direct = recording.proxy_failure(record.id).is_some_and(|at_proxy| at_proxy.is_direct);
            if let Some(backend) = stale(failed).filter(|_| is_asked_for && !is_direct) {
                failures.entry(backend).or_default().insert(failed.first_sent);
            }
        }
        let mut ends = SortedMap::<NodeBackend, SortedSet<SimTime>>::new();
        for record in &recording.facts {
            for backend in dropped_backends(record, &failures) {
                ends.entry(backend).or_default().insert(record.time);
            }
        }
        StaleBackends { failures, ends }
    }

    /// True if with this fact a node stops sending to a backend at which requests have failed.
    pub(crate) fn is_end(&self, record: &FactRecord) -> bool {
        let Fact::Backends { host, tasks, .. } = &record.fact else { return false };
        tasks.iter().any(|task| {
            let backend = (*host, *task);
            let failures = self.failures.get(&backend).into_iter().flatten();
            failures.map(|sent| self.end(backend, *sent)).any(|end| end == Some(record.time))
        })
    }

    /// The backends to which nodes still send.
    pub(crate) fn remaining(&self) -> impl Iterator<Item = NodeBackend> {
        let goes_on = |(backend, sent): &(&NodeBackend, &SortedSet<SimTime>)| {
            sent.last().is_some_and(|last| self.end(**backend, *last).is_none())
        };
        self.failures.iter().filter(goes_on).map(|(backend, _)| *backend)
    }

    /// When the last of these nodes stopped sending to its backend. None if one of them still sends, or if there are
    /// none.
    pub(crate) fn last_end(&self, failures: &SortedMap<NodeBackend, SimTime>) -> Option<SimTime> {
        let ends: Option<Vec<SimTime>> =
            failures.iter().map(|(backend, sent)| self.end(*backend, *sent)).collect();
        ends?.into_iter().max()
    }

    /// When a node stopped sending to a backend after a request sent at this time.
    fn end(&self, backend: NodeBackend, sent: SimTime) -> Option<SimTime> {
        self.ends.get(&backend)?.range(sent..).next().copied()
    }
}

/// When nodes stopped sending to these backends, after the time that each has. Those to which they still send are missing.
pub(crate) fn drop_times(
    used: &SortedMap<NodeBackend, SimTime>,
    recording: &Recording,
) -> SortedMap<NodeBackend, SimTime> {
    let first = used.values().min().copied().unwrap_or_default();
    let mut dropped = SortedMap::new();
    for record in &recording.facts[recording.facts.partition_point(|record| record.time < first)..] {
        for backend in dropped_backends(record, used) {
            if used[&backend] <= record.time {
                dropped.entry(backend).or_insert(record.time);
            }
        }
        if dropped.len() == used.len() {
            break;
        }
    }
    dropped
}

/// The outdated backend that made requests fail, if there was one.
pub(crate) fn stale(failed: &RequestsFailed) -> Option<NodeBackend> {
    let is_stale = matches!(failed.failure, Failure::Gone | Failure::Unreachable);
    is_stale.then_some((failed.entry?, failed.task?))
}

/// The backends to which a node sends no new connections after a fact.
fn dropped_backends<T>(record: &FactRecord, failures: &SortedMap<NodeBackend, T>) -> Vec<NodeBackend> {
    // A host has no backends after it has lost power, or when a new engine starts.
    if let Some(Fault::Crash { hosts } | Fault::LoseDisk { hosts } | Fault::Restart { hosts }) =
        record.fact.fault()
    {
        return failures.keys().copied().filter(|(host, _)| hosts.contains(host)).collect();
    }
    let Fact::Backends { host, event: BackendEvent::Disabled | BackendEvent::Removed, tasks, .. } =
        &record.fact
    else {
        return Vec::new();
    };
    tasks.iter().map(|task| (*host, *task)).filter(|backend| failures.contains_key(backend)).collect()
}
