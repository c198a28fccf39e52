//! Which nodes count for utilization, in charts, summaries and sweeps.
use sim_core::metrics::time_series::NodeSample;
use sim_core::model::{Availability, NodeState};

/// Why a host cannot take tasks, in a few words. `None` if it is available.
pub(crate) fn obstacle(node: &NodeSample) -> Option<&'static str> {
    match (node.status, node.availability) {
        _ if !node.is_up => Some("down"),
        (None, _) => Some("not in the swarm"),
        (_, Some(Availability::Drain)) => Some("drained"),
        (_, Some(Availability::Pause)) => Some("paused"),
        (Some(NodeState::Ready), _) => None,
        _ => Some("not Ready"),
    }
}
