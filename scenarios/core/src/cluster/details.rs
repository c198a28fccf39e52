//! The statuses of nodes and tasks with their labels, resources, images and slots.
use std::ops::Deref;

use sim_core::model::{Labels, Resources, ServiceMode, Task, TaskState};

use super::{Cluster, NodeStatus, TaskStatus};

/// A node at one moment. It also has the fields of its [`NodeStatus`].
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct NodeDetails {
    /// Its host, state, availability and role.
    pub status: NodeStatus,
    /// Its node labels.
    pub labels: Labels,
    /// What it has: billionths of a CPU, bytes, and generic resources.
    pub capacity: Resources,
    /// What its tasks reserve, from their assignment until they have ended.
    pub reserved: Resources,
}

/// A task at one moment. It also has the fields of its [`TaskStatus`].
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TaskDetails {
    /// Its name, host, states and error.
    pub status: TaskStatus,
    /// Its slot: from 1 in a replicated service, from 0 in a job, and none in a global service or job.
    pub slot: Option<u32>,
    /// Its image, without a digest: `nginx:1.27`.
    pub image: String,
    /// What it asks for: billionths of a CPU, bytes, and generic resources.
    pub reserved: Resources,
}

impl NodeDetails {
    /// The value of a node label; empty if it has none of this name.
    #[must_use]
    pub fn label(&self, name: &str) -> &str {
        self.labels.get(name).map_or("", String::as_str)
    }
}

impl Deref for NodeDetails {
    type Target = NodeStatus;

    fn deref(&self) -> &NodeStatus {
        &self.status
    }
}

impl Deref for TaskDetails {
    type Target = TaskStatus;

    fn deref(&self) -> &TaskStatus {
        &self.status
    }
}

fn reserved_by(task: &Task) -> Resources {
    let reservations =
        task.spec.resources.as_ref().and_then(|resources| resources.reservations.clone()).unwrap_or_default();
    Resources {
        nano_cpus: reservations.nano_cpus,
        memory_bytes: reservations.memory_bytes,
        generic: reservations.generic,
    }
}

impl Cluster {
    /// Like [`Cluster::nodes`], with labels and resources.
    #[must_use]
    pub fn node_details(&self) -> Vec<NodeDetails> {
        let listings = self.simulation.view().node_listings();
        let details = listings.iter().zip(self.nodes()).map(|(listing, status)| {
            let node = &listing.node;
            let mut reserved = Resources::default();
            let tasks = self.store().into_iter().flat_map(|store| store.tasks_of_node(node.id));
            for task in
                tasks.filter(|task| (TaskState::Assigned..=TaskState::Running).contains(&task.status.state))
            {
                let reservations = reserved_by(task);
                reserved.nano_cpus += reservations.nano_cpus;
                reserved.memory_bytes += reservations.memory_bytes;
                reserved.generic.extend_from_slice(&task.assigned_generic);
            }
            let capacity = node
                .description
                .as_ref()
                .and_then(|description| description.resources.clone())
                .unwrap_or_default();
            NodeDetails { status, labels: node.spec.annotations.labels.clone(), capacity, reserved }
        });
        details.collect()
    }

    /// Like [`Cluster::tasks`], with slots, images and reservations.
    #[must_use]
    pub fn task_details(&self, service: &str) -> Vec<TaskDetails> {
        let is_per_node = |task: &Task| {
            task.service
                .and_then(|id| self.objects().service(id))
                .is_some_and(|entry| matches!(entry.mode, ServiceMode::Global | ServiceMode::GlobalJob))
        };
        let details = self.stored_tasks(service).map(|task| TaskDetails {
            status: self.task_status(task),
            slot: Some(task.slot.0).filter(|_| !is_per_node(task)),
            image: task.spec.container.image.split('@').next().unwrap_or_default().to_owned(),
            reserved: reserved_by(task),
        });
        details.collect()
    }
}
