//! A placement policy that keeps the replicas of each service evenly spread over zones, with and without a bug.
pub mod rebalancer;

use std::collections::BTreeMap;

use swarm_sim::policy::{NodeView, PlacementPolicy, Rank, TaskView};

/// The first attempt: only a zone with the fewest replicas of the service may get another one.
///
/// The bug: the emptiest zone may have no node that can take the task. Then all other zones are rejected as well.
pub struct FirstAttempt;

impl PlacementPolicy for FirstAttempt {
    fn filter(&self, task: &TaskView<'_>, node: &NodeView<'_>) -> Result<(), String> {
        let replicas = replicas_by_zone(task);
        match replicas.values().all(|other| *other >= replicas[node.label("zone")]) {
            true => Ok(()),
            false => Err("another zone has fewer replicas".to_owned()),
        }
    }
}

/// The repair: an even spread is a preference, so it belongs in the rank, which only compares nodes that can take the task.
pub struct ZoneSpread;

impl PlacementPolicy for ZoneSpread {
    fn rank(&self, task: &TaskView<'_>, node: &NodeView<'_>) -> Rank {
        let replicas = replicas_by_zone(task)[node.label("zone")];
        Rank::new().lowest("replicas in the zone", replicas).then(node.swarmkit_rank())
    }
}

/// The replicas of the task's service, by the node label `zone`.
fn replicas_by_zone<'a>(task: &TaskView<'a>) -> BTreeMap<&'a str, u32> {
    let mut replicas = BTreeMap::new();
    for node in task.nodes() {
        *replicas.entry(node.label("zone")).or_default() += node.tasks_of_service();
    }
    replicas
}
