//! The statuses of nodes, services and tasks with their specs, labels, resources, images and slots.
use std::ops::Deref;
use std::sync::Arc;

use sim_core::model::{Labels, Resources, ServiceMode, ServiceSpec, Task, TaskSpec, TaskState};

use super::{Cluster, NodeStatus, ServiceStatus, TaskStatus};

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

/// A service at one moment. It also has the methods of its [`ServiceStatus`].
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ServiceDetails {
    /// Its counts of tasks, and the state of its update.
    pub status: ServiceStatus,
    /// The image of its spec, without a digest: `nginx:1.27`.
    pub image: String,
    /// Its service labels.
    pub labels: Labels,
    /// What each of its tasks asks for: billionths of a CPU, bytes, and generic resources.
    pub reserved: Resources,
    /// The most tasks that it may have on one node. None without a limit.
    pub max_per_node: Option<u64>,
    /// How many of its tasks an update replaces at a time. 0 stands for all.
    pub update_parallelism: u64,
    /// Its whole spec.
    pub spec: Arc<ServiceSpec>,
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

impl ServiceDetails {
    /// The value of a service label; empty if it has none of this name.
    #[must_use]
    pub fn label(&self, name: &str) -> &str {
        self.labels.get(name).map_or("", String::as_str)
    }
}

impl Deref for ServiceDetails {
    type Target = ServiceStatus;

    fn deref(&self) -> &ServiceStatus {
        &self.status
    }
}

impl Deref for TaskDetails {
    type Target = TaskStatus;

    fn deref(&self) -> &TaskStatus {
        &self.status
    }
}

fn image_of(spec: &TaskSpec) -> String {
    spec.container.image.split('@').next().unwrap_or_default().to_owned()
}

fn reserved_by(spec: &TaskSpec) -> Resources {
    let reservations =
        spec.resources.as_ref().and_then(|resources| resources.reservations.clone()).unwrap_or_default();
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
                let reservations = reserved_by(&task.spec);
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

    /// Like [`Cluster::service`], with its spec. None if the service does not exist now, or no manager runs.
    #[must_use]
    pub fn service_details(&self, name: &str) -> Option<ServiceDetails> {
        let status = self.service(name);
        let spec = &self.store()?.service_by_name(name)?.spec;
        Some(ServiceDetails {
            status,
            image: image_of(&spec.task),
            labels: spec.annotations.labels.clone(),
            reserved: reserved_by(&spec.task),
            max_per_node: spec
                .task
                .placement
                .as_ref()
                .map(|placement| placement.max_replicas)
                .filter(|max| *max > 0),
            update_parallelism: spec.update.unwrap_or_default().parallelism,
            spec: Arc::clone(spec),
        })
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
            slot: (!is_per_node(task)).then_some(task.slot.0),
            image: image_of(&task.spec),
            reserved: reserved_by(&task.spec),
        });
        details.collect()
    }
}
