//! Why a service does not get all its tasks.
use std::sync::Arc;

use scenarios::Cluster;
use sim_core::Store;
use sim_core::model::{NodeState, Service, Task, TaskState};

/// What keeps a service from getting all its tasks.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Obstacle {
    /// What docker says about the task that waits or fails.
    pub(crate) error: String,
    /// True if a task waits for a node.
    pub(crate) waits_for_node: bool,
    /// Why each node is excluded. Nodes with the same reason are together.
    pub(crate) nodes: Vec<NodeReason>,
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
    pub(crate) fn of(service: &Service, store: &Store, cluster: &Cluster) -> Self {
        let tasks = || store.tasks_of_service(service.id);
        let waits = |task: &&Arc<Task>| {
            task.desired_state <= TaskState::Complete && task.status.state <= TaskState::Pending
        };
        if let Some(task) = tasks().filter(waits).max_by_key(|task| task.id) {
            if task.status.state == TaskState::New {
                let error =
                    "the next task stays New, because a network has no free address or a port is taken";
                return Obstacle { error: error.to_owned(), ..Obstacle::default() };
            }
            return Self::without_node(task, cluster);
        }
        let on_lost_node = |task: &&Arc<Task>| {
            let node = task.node.and_then(|node| store.node(node));
            !task.status.state.is_terminal() && node.is_some_and(|node| node.status.state == NodeState::Down)
        };
        if tasks().any(|task| on_lost_node(&task)) {
            let error = "it waits for a task on a node that is down".to_owned();
            return Obstacle { error, ..Obstacle::default() };
        }
        let last = tasks().filter(|task| !task.status.err.is_empty()).max_by_key(|task| task.id);
        Obstacle {
            error: last.map(|task| task.status.err.to_string()).unwrap_or_default(),
            ..Obstacle::default()
        }
    }

    fn without_node(task: &Task, cluster: &Cluster) -> Self {
        let view = cluster.simulation().view();
        let mut nodes: Vec<NodeReason> = Vec::new();
        let explanation = view.explain_now(task.id, cluster.now());
        for node in explanation.iter().flat_map(|explanation| &explanation.nodes) {
            let filters = explanation.iter().flat_map(|explanation| &explanation.filters);
            let failed = filters.zip(&node.verdicts).filter(|(_, verdict)| !verdict.passes);
            // A node that the file excludes on purpose needs no other reason.
            let first = failed.min_by_key(|(filter, _)| **filter != "constraints");
            let Some((filter, verdict)) = first else { continue };
            let name = cluster.objects().node_name(node.node);
            let same = |known: &&mut NodeReason| known.filter == *filter && known.detail == verdict.detail;
            match nodes.iter_mut().find(same) {
                Some(known) => known.names.push(name),
                None => nodes.push(NodeReason { names: vec![name], filter, detail: verdict.detail.clone() }),
            }
        }
        nodes.sort_by_key(|reason| (reason.filter != "resources", std::cmp::Reverse(reason.names.len())));
        Obstacle { error: task.status.err.to_string(), waits_for_node: true, nodes }
    }
}
