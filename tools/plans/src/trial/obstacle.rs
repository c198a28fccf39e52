//! Why a service does not get all its tasks.
use std::sync::Arc;

use scenarios::Cluster;
use sim_core::Store;
use sim_core::internal::SortIndirect;
use sim_core::model::{NodeId, NodeState, Service, Task, TaskState};

use super::quotations::task_error;

/// What keeps a service from getting all its tasks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Obstacle {
    /// The next task stays in the state New: the allocator does not give it addresses or ports.
    Unallocated,
    /// The scheduler finds no node for the next task. Nodes with the same reason are grouped.
    Unschedulable(Vec<NodeReason>),
    /// The scheduler has dropped a pending task, because its service was updated.
    Dropped,
    /// An update waits for a task on a node that is down.
    NodeDown,
    /// Docker's error for the latest task that has one.
    TaskError(String),
    /// Tasks have a node and no error, but do not reach the state Running.
    NotReady,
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

impl Obstacle {
    /// Finds why a stuck service lacks tasks: a waiting task, or else a node that is down, or else the latest task
    /// error.
    pub(crate) fn of(service: &Service, store: &Store, cluster: &Cluster) -> Self {
        let tasks = || store.tasks_of_service(service.id);
        let waits = |task: &&Arc<Task>| {
            // A pending task that has room and that the scheduler still knows is on its way.
            task.desired_state <= TaskState::Complete
                && (task.status.state == TaskState::New
                    || task.status.state == TaskState::Pending
                        && (!has_room(task, cluster) || cluster.simulation().view().has_given_up(task.id)))
        };
        if let Some(task) = tasks().filter(waits).max_by_key(|task| task.id) {
            return match task.status.state == TaskState::New {
                true => Obstacle::Unallocated,
                false if has_room(task, cluster) => Obstacle::Dropped,
                false => Obstacle::Unschedulable(rejected_nodes(task, cluster)),
            };
        }
        let on_lost_node = |task: &&Arc<Task>| {
            let node = task.node.and_then(|node| store.node(node));
            !task.status.state.is_terminal() && node.is_some_and(|node| node.status.state == NodeState::Down)
        };
        if tasks().any(|task| on_lost_node(&task)) {
            return Obstacle::NodeDown;
        }
        let last = tasks().filter(|task| !task.status.err.is_empty()).max_by_key(|task| task.id);
        last.map_or(Obstacle::NotReady, |task| {
            Obstacle::TaskError(task_error(task, cluster.simulation().view().setup()))
        })
    }
}

/// True if some node passes all filters of the scheduler for `task`.
fn has_room(task: &Task, cluster: &Cluster) -> bool {
    let explanation = cluster.simulation().view().explain_now(task.id, cluster.now());
    explanation.is_some_and(|explanation| {
        explanation.nodes.iter().any(|node| node.verdicts.iter().all(|verdict| verdict.passes))
    })
}

/// Why the scheduler rejects each node for a task, grouped by reason. Lack of resources comes first and constraints
/// last; otherwise larger groups come first.
fn rejected_nodes(task: &Task, cluster: &Cluster) -> Vec<NodeReason> {
    let mut reasons: Vec<NodeReason> = Vec::new();
    let Some(explanation) = cluster.simulation().view().explain_now(task.id, cluster.now()) else {
        return reasons;
    };
    for node in &explanation.nodes {
        let failed = explanation.filters.iter().zip(&node.verdicts).filter(|(_, verdict)| !verdict.passes);
        // A node that the file excludes on purpose needs no other reason.
        let Some((filter, verdict)) = failed.min_by_key(|(filter, _)| **filter != "constraints") else {
            continue;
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
pub(crate) fn filter_detail(
    filter: &str,
    detail: &str,
    task: &Task,
    node: NodeId,
    cluster: &Cluster,
) -> String {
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
