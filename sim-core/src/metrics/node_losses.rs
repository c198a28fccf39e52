//! Which fault has cost the swarm a node.
//!
//! The chain of causes of a node's status DOWN leads to the latest fault on its host or on its direct link to the leader. That
//! is wrong if an older fault had already closed all its ways to the leader, or if it had kept a way through another manager
//! until a later one.
use super::conditions::Conditions;
use super::{MetricContext, ObjectIndex};
use crate::kernel::{Ppm, SimDuration, SimTime};
use crate::model::{
    AppliedFault, Fact, FactId, FactRecord, Fault, HostId, IdMap, NodeId, NodeState, Place, SwarmPort,
};
use crate::worker::DISPATCHER_TIMEOUT;

const TOTAL_LOSS: Ppm = Ppm(1_000_000);
/// A fault that is younger than one default heartbeat period cannot have expired a session by itself.
const DETECTION_MIN: SimDuration = SimDuration::from_secs(5);

/// Follows the leader and the status of nodes.
#[derive(Clone, Debug, Default)]
pub(super) struct NodeLosses {
    /// The latest leader, and the fact since which it leads.
    leader: Option<(HostId, FactId)>,
    /// When each node last became READY.
    ready_since: IdMap<NodeId, SimTime>,
}

impl NodeLosses {
    /// Notes which host leads after a fact.
    pub(super) fn set_leader(&mut self, host: HostId, fact: FactId) {
        if self.leader.is_none_or(|(leader, _)| leader != host) {
            self.leader = Some((host, fact));
        }
    }

    /// Processes a fact. If it marks a node as DOWN because of another fault than its chain of causes says, returns that fault.
    pub(super) fn learn(&mut self, record: &FactRecord, context: MetricContext<'_>) -> Option<FactId> {
        let Fact::NodeStatus { node, to, .. } = record.fact else { return None };
        if to == NodeState::Ready {
            self.ready_since.insert(node, record.time);
        }
        if to != NodeState::Down || context.objects.is_elsewhere(record) {
            return None;
        }
        let traced = context.blamed(context.fault_behind(record.id)?, record.id)?;
        let silencing = self.silencing_fault(context.objects.node(node)?.host, record.id, context.objects)?;
        let has_reported_since = self.ready_since.get(node).is_some_and(|ready| *ready > silencing.time);
        let closes_last_way = traced.kind.link().is_some()
            && traced.time < silencing.time
            && record.time.since(silencing.time) >= DETECTION_MIN;
        let is_cause = !has_reported_since && (silencing.time < traced.time || closes_last_way);
        is_cause.then_some(silencing.id)
    }

    /// The fault since which no heartbeat of a host can reach the leader, among those in force before the fact `now`.
    fn silencing_fault<'a>(
        &self,
        host: HostId,
        now: FactId,
        objects: &'a ObjectIndex,
    ) -> Option<&'a AppliedFault> {
        let conditions = Conditions::before(now, objects);
        let own = conditions.of_host(host).map(|fault| fault.id);
        let oldest = own.into_iter().chain(self.separating_fault(host, conditions, objects)).min()?;
        objects.faults.get(oldest)
    }

    /// The fault that has closed the last way from a host to the leader. `None` if one is open.
    fn separating_fault(
        &self,
        host: HostId,
        conditions: Conditions<'_>,
        objects: &ObjectIndex,
    ) -> Option<FactId> {
        let (leader, took_over) = self.leader?;
        let closed_by = |client: HostId, server: HostId| {
            let mut faults = conditions.between([client, server]).into_iter();
            faults.find(|fault| stops_heartbeats(&fault.kind, client, objects)).map(|fault| fault.id)
        };
        let mut last = closed_by(host, leader)?;
        // The agent of a manager only turns to its own manager. A link to an earlier leader may have served it, though.
        if took_over < last && conditions.managers().any(|manager| manager == host) {
            return Some(last);
        }
        for relay in conditions.managers().filter(|manager| ![host, leader].contains(manager)) {
            let stopped_by = conditions.of_host(relay).map(|fault| fault.id);
            let faults = [closed_by(host, relay), stopped_by, closed_by(relay, leader)];
            last = last.max(faults.into_iter().flatten().min()?);
        }
        Some(last)
    }
}

/// True if a fault of the link between `client` and a manager keeps the client from getting any answer in time.
#[expect(clippy::wildcard_enum_match_arm, reason = "other faults let heartbeats pass")]
fn stops_heartbeats(fault: &Fault, client: HostId, objects: &ObjectIndex) -> bool {
    match *fault {
        Fault::Cut { .. } => true,
        Fault::Loss { rate, .. } => rate == TOTAL_LOSS,
        Fault::Slow { by, one_way, .. } => by.times(if one_way { 1 } else { 2 }) >= DISPATCHER_TIMEOUT,
        Fault::Block { from, one_way, port: SwarmPort::Management, .. } => {
            !one_way || from == Place::Host(client) || objects.is_in(client, from)
        }
        _ => false,
    }
}
