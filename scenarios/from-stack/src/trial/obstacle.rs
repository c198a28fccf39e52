//! The recorded obstacle of a service that does not get all its tasks, with the details that findings print.
use scenarios::Cluster;
use sim_core::kernel::SortIndirect;
use sim_core::metrics::obstacles::{ObstacleTime, UpdateOutcome};
use sim_core::model::obstacle::{Obstacle, ObstacleKind};
use sim_core::model::{NodeId, ServiceId, Task};
use sim_core::record::Recording;

use super::quotations::task_error;

/// What keeps a service from getting all its tasks.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Blockage {
    /// None if neither a replica nor an update waits at the end of the run.
    pub obstacle: Option<Obstacle>,
    /// Why each node cannot take the waiting task. Empty unless the scheduler has found no node, and there still is none.
    pub nodes: Vec<NodeReason>,
    /// Docker's error for the task that waits or has failed.
    pub error: Option<String>,
}

/// Nodes that cannot get a task.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeReason {
    /// Their names.
    pub names: Vec<String>,
    /// The filter of the scheduler that excludes them: `resources`.
    pub filter: &'static str,
    /// The values that it compares.
    pub detail: String,
}

impl Blockage {
    /// Reads what the update of a service waits for. If that is only a routine step, the `remaining` obstacle of its replicas counts.
    pub(super) fn of(
        service: ServiceId,
        remaining: Option<ObstacleTime>,
        recording: &Recording,
        cluster: &Cluster,
    ) -> Self {
        let update = recording.obstacles().updates(service).last();
        let of_update = update
            .filter(|update| update.outcome == UpdateOutcome::InProgress)
            .and_then(|update| update.intervals.last());
        let of_update = of_update.map(|last| ObstacleTime::new(last.obstacle, last.time, last.task));
        let Some(part) = of_update.filter(|part| !part.kind.is_routine()).or(remaining).or(of_update) else {
            return Blockage::default();
        };
        let mut blockage = Blockage { obstacle: Some(part.obstacle), ..Blockage::default() };
        let Some(task) = part.task.and_then(|task| cluster.store()?.task(task)) else { return blockage };
        if part.kind == ObstacleKind::NoSuitableNode {
            blockage.nodes = rejected_nodes(task, cluster);
        } else if !task.status.err.is_empty() {
            blockage.error = Some(task_error(task, cluster.simulation().view().setup()));
        }
        blockage
    }

    /// True if a node could take the waiting task by now, and the scheduler does not try again.
    pub fn is_dropped(&self) -> bool {
        self.nodes.is_empty()
            && matches!(self.obstacle, Some(Obstacle::NoSuitableNode(refusal)) if refusal.is_final)
    }

    /// True if this filter of the scheduler excludes some node.
    pub fn has_filter(&self, filter: &str) -> bool {
        self.nodes.iter().any(|reason| reason.filter == filter)
    }
}

/// Why the scheduler rejects each node for a task, grouped by reason. Lack of resources comes first and constraints
/// last; otherwise larger groups come first. Empty if some node passes all filters.
pub fn rejected_nodes(task: &Task, cluster: &Cluster) -> Vec<NodeReason> {
    let mut reasons: Vec<NodeReason> = Vec::new();
    let Some(explanation) = cluster.simulation().view().explain_now(task.id, cluster.now()) else {
        return reasons;
    };
    for node in &explanation.nodes {
        let failed = explanation.filters.iter().zip(&node.verdicts).filter(|(_, verdict)| !verdict.passes);
        // A node that the file excludes on purpose needs no other reason.
        let Some((filter, verdict)) = failed.min_by_key(|(filter, _)| **filter != "constraints") else {
            return Vec::new();
        };
        let name = cluster.objects().node_name(node.node);
        let detail = filter_detail(filter, &verdict.detail, task, node.node, cluster);
        match reasons.iter_mut().find(|reason| reason.filter == *filter && reason.detail == detail) {
            Some(reason) => reason.names.push(name),
            None => reasons.push(NodeReason { names: vec![name], filter, detail }),
        }
    }
    reasons.sort_indirect_by_key(|reason| {
        (reason.filter != "resources", reason.filter == "constraints", std::cmp::Reverse(reason.names.len()))
    });
    reasons
}

/// Returns `detail`, the values that a scheduler filter has compared. For a constraint on `node.id` it returns a
/// fixed text, since the ids of simulated nodes are not the real ones.
fn filter_detail(filter: &str, detail: &str, task: &Task, node: NodeId, cluster: &Cluster) -> String {
    let node = cluster.store().and_then(|store| store.node(node)).filter(|_| filter == "constraints");
    let unmet = node.and_then(|node| {
        task.spec
            .constraints()
            .into_iter()
            .find(|constraint| !constraint.holds_for(node, cluster.simulation().view().seed()))
    });
    if unmet.is_some_and(|constraint| constraint.key().eq_ignore_ascii_case("node.id")) {
        "the constraint on node.id excludes it"
    } else {
        detail
    }
    .to_owned()
}
