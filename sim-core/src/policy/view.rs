//! What a placement policy can see: the task, and the scheduler's records of the nodes.
use std::fmt;

use crate::model::explanation::Rank;
use crate::model::{Node, Reservations, Resources, ServiceId, Slot, Task, TaskSpec, TransportProtocol};
use crate::store::Store;

/// The reservations of a task without any, and the resources of a node that reports none.
static NO_RESOURCES: Resources = Resources { nano_cpus: 0, memory_bytes: 0, generic: Vec::new() };

/// The task to place, with all nodes of the cluster.
#[derive(Clone, Copy, Debug)]
pub struct TaskView<'a> {
    pub(crate) task: &'a Task,
    pub(crate) nodes: &'a [NodeView<'a>],
}

impl<'a> TaskView<'a> {
    /// The name of its service.
    #[must_use]
    pub fn service(&self) -> &'a str {
        &self.task.service_annotations.name
    }

    /// The value of a label of its service (`--label`); empty if there is no such label.
    #[must_use]
    pub fn service_label(&self, name: &str) -> &'a str {
        self.task.service_annotations.labels.get(name).map_or("", |value| value)
    }

    /// Its replica number, from 1; 0 in a global service.
    #[must_use]
    pub fn slot(&self) -> Slot {
        self.task.slot
    }

    /// True if it was created for one node, as the tasks of global services are. If that node is rejected, it waits.
    #[must_use]
    pub fn is_preassigned(&self) -> bool {
        self.task.node.is_some()
    }

    /// What it reserves; all zero if it reserves nothing.
    #[must_use]
    pub fn reservations(&self) -> &'a Reservations {
        let requirements = self.task.spec.resources.as_ref();
        requirements.and_then(|requirements| requirements.reservations.as_ref()).unwrap_or(&NO_RESOURCES)
    }

    /// Its whole spec: image, limits, constraints, placement preferences and so on.
    #[must_use]
    pub fn spec(&self) -> &'a TaskSpec {
        &self.task.spec
    }

    /// All nodes in id order, including those that are down or drained: see [`NodeView::is_eligible`].
    #[must_use]
    pub fn nodes(&self) -> &'a [NodeView<'a>] {
        self.nodes
    }
}

/// The scheduler's record of a node.
pub(crate) trait NodeRecord {
    fn node(&self) -> &Node;
    fn free(&self) -> &Resources;
    fn tasks(&self) -> u32;
    fn tasks_of(&self, service: Option<ServiceId>) -> u32;
    fn uses_host_port(&self, protocol: TransportProtocol, port: u16) -> bool;
}

/// A node as the scheduler knows it, including the tasks that it has just placed there.
///
/// Counts are of active tasks: those that are assigned to the node, have not ended, and are not being shut down. A task
/// that is being shut down still holds its resources and ports.
#[derive(Clone)]
pub struct NodeView<'a> {
    pub(crate) record: &'a dyn NodeRecord,
    pub(crate) store: &'a Store,
    /// The service of the task to place.
    pub(crate) service: Option<ServiceId>,
    pub(crate) is_eligible: bool,
    pub(crate) recent_failures: u32,
    /// The recent failures as SwarmKit's ranking counts them: zero below five.
    pub(crate) ranked_failures: u32,
    /// For each placement preference, the tasks of the service in this node's branch.
    pub(crate) tasks_of_branches: Vec<u32>,
}

impl<'a> NodeView<'a> {
    /// The node object, with its id, host name, role, state, availability and platform.
    #[must_use]
    pub fn node(&self) -> &'a Node {
        self.record.node()
    }

    /// The value of a node label; empty if there is no such label.
    #[must_use]
    pub fn label(&self, name: &str) -> &'a str {
        self.node().label(name)
    }

    /// True if it passes those of SwarmKit's filters that are in force, for this task.
    #[must_use]
    pub fn is_eligible(&self) -> bool {
        self.is_eligible
    }

    /// Its total resources.
    #[must_use]
    pub fn capacity(&self) -> &'a Resources {
        let description = self.node().description.as_ref();
        description.and_then(|description| description.resources.as_ref()).unwrap_or(&NO_RESOURCES)
    }

    /// The resources that its tasks have not reserved; negative if it is overcommitted.
    #[must_use]
    pub fn free(&self) -> &'a Resources {
        self.record.free()
    }

    /// The number of its tasks, of all services.
    #[must_use]
    pub fn tasks(&self) -> u32 {
        self.record.tasks()
    }

    /// The number of its tasks that belong to the same service as the task to place.
    #[must_use]
    pub fn tasks_of_service(&self) -> u32 {
        self.record.tasks_of(self.service)
    }

    /// The number of its tasks of another service, for affinity rules. `None` if the cluster has no service of this name.
    #[must_use]
    pub fn tasks_of(&self, service: &str) -> Option<u32> {
        Some(self.record.tasks_of(Some(self.store.service_by_name(service)?.id)))
    }

    /// How many tasks of this version of the service have failed or were rejected here in the last five minutes, under the
    /// current leader.
    #[must_use]
    pub fn recent_failures(&self) -> u32 {
        self.recent_failures
    }

    /// True if one of its tasks publishes this port in host mode.
    #[must_use]
    pub fn uses_host_port(&self, protocol: TransportProtocol, port: u16) -> bool {
        self.record.uses_host_port(protocol, port)
    }

    /// SwarmKit's criteria as a rank: the fewest tasks of the service in the branch of each placement preference, the fewest
    /// recent failures if there are five or more, the fewest tasks of the service, and the fewest tasks.
    ///
    /// A policy ranks the nodes again for each task, whereas SwarmKit orders them once per batch, so placements can differ.
    #[must_use]
    pub fn swarmkit_rank(&self) -> Rank {
        let branches = self.tasks_of_branches.iter();
        branches
            .fold(Rank::new(), |rank, tasks| rank.lowest("tasks of the service in the branch", *tasks))
            .lowest("repeated failures", self.ranked_failures)
            .lowest("tasks of the service", self.tasks_of_service())
            .lowest("all tasks", self.tasks())
    }
}

impl fmt::Debug for NodeView<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("NodeView")
            .field("id", &self.node().id)
            .field("is_eligible", &self.is_eligible)
            .field("free", self.free())
            .field("tasks_of_service", &self.tasks_of_service())
            .field("tasks", &self.tasks())
            .finish_non_exhaustive()
    }
}
