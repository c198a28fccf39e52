//! Time until the managers noticed that a node was lost.

use super::conditions::Conditions;
use super::{Label, Metric, MetricContext, MetricKind, Reading, RunEnd, Source};
use crate::kernel::{SimDuration, SimTime, SortedMap, SortedSet};
use crate::model::{Fact, FactId, FactRecord, HostId, NodeId, NodeState, SessionEvent};

pub(super) const KIND: MetricKind = MetricKind {
    name: "time_to_detect_ns",
    label: "time to detect",
    meaning: "From the fault to the node's status DOWN.",
    source: Source::Facts(|| Box::new(TimeToDetect::default())),
};

#[derive(Clone, Debug, Default)]
struct TimeToDetect {
    times: SortedMap<(FactId, NodeId), SimDuration>,
    /// The times of the faults that were detected. A fault of several links has an event for each, and is detected once.
    detected: SortedSet<(SimTime, NodeId)>,
    /// The hosts whose nodes have failed to start. The chain of causes ends with their restart.
    failed: SortedSet<HostId>,
}

impl Metric for TimeToDetect {
    fn event(&mut self, record: &FactRecord, context: MetricContext<'_>) {
        if let Fact::NodeFailed { host, .. } = record.fact {
            self.failed.insert(host);
        } else if let Fact::Session { host, event: SessionEvent::Registered } = record.fact {
            self.failed.remove(&host);
        }
        let Fact::NodeStatus { node, to: NodeState::Down, .. } = record.fact else { return };
        let failed =
            context.objects.node(node).map(|node| node.host).filter(|host| self.failed.contains(host));
        let fault_of_host = || Conditions::before(record.id, context.objects).latest(Some(failed?));
        if let Some(fault) = context.fault_behind(record.id).or_else(fault_of_host)
            && let Some(fault) =
                context.objects.silencing_fault(record.id).or_else(|| context.blamed(fault, record.id))
            && self.detected.insert((fault.time, node))
        {
            self.times.insert((fault.id, node), record.time.since(fault.time));
        }
    }

    fn read(&self, _end: &RunEnd<'_>) -> Vec<Reading> {
        let reading = |((fault, node), time): (&(FactId, NodeId), &SimDuration)| {
            Reading::new(vec![Label::Fault(*fault), Label::Node(*node)], time.as_nanos())
        };
        self.times.iter().map(reading).collect()
    }
}
