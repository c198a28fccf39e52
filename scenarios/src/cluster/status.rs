//! The state of nodes, services and tasks.
use std::collections::BTreeMap;
use std::sync::Arc;

use sim_core::metrics::{ServiceEntry, TaskEntry};
use sim_core::model::{
    Availability, Labels, NodeId, NodeRole, NodeState, Resources, ServiceId, ServiceMode, ServiceSpec, Task,
    TaskId, TaskSpec, TaskState, UpdateState,
};

use super::{Cluster, QueryError};
use crate::ManagerCondition;

/// A service at one moment. One that does not exist has no tasks and wants none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ServiceStatus {
    exists: bool,
    running: u64,
    alive: u64,
    reported: u64,
    wanted: u64,
    update: Option<UpdateState>,
    spec: Option<Arc<ServiceSpec>>,
}

/// A task at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TaskStatus {
    /// What tells it from the earlier tasks of its slot, which have the same name. Facts and the store use it too.
    pub id: TaskId,
    /// Its name: `web.2`, or `agent.w1` for a global service.
    pub name: String,
    /// The host that it was assigned to.
    pub host: Option<String>,
    /// Its state.
    pub state: TaskState,
    /// The state that the managers want.
    pub desired: TaskState,
    /// Its error message, which says why it ended or waits; may be empty.
    pub error: String,
    /// True if the process of its container really runs, whatever the managers know. On a host that has crashed, a task
    /// keeps the state `Running` for a while, but is not alive.
    pub is_alive: bool,
    /// Its slot: from 1 in a replicated service, from 0 in a job, and none in a global service or job.
    pub slot: Option<u32>,
    /// Its spec.
    pub spec: Arc<TaskSpec>,
}

/// A node at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct NodeStatus {
    /// Its host.
    pub host: String,
    /// Its state.
    pub state: NodeState,
    /// Its availability.
    pub availability: Availability,
    /// The role that it has, which follows a promotion or demotion with some delay.
    pub role: NodeRole,
    /// Its status as a manager; none for a worker.
    pub manager: Option<ManagerCondition>,
    /// Its node labels.
    pub labels: Labels,
    /// What it has: billionths of a CPU, bytes, and generic resources.
    pub capacity: Resources,
    /// What its tasks reserve, from their assignment until they have ended.
    pub reserved: Resources,
}

impl NodeStatus {
    /// The value of a node label; empty if it has none of this name.
    #[must_use]
    pub fn label(&self, name: &str) -> &str {
        self.labels.get(name).map_or("", String::as_str)
    }
}

impl TaskStatus {
    /// Its image, without a digest: `nginx:1.27`.
    #[must_use]
    pub fn image(&self) -> &str {
        let image = &self.spec.container.image;
        image.split_once('@').map_or(image, |(tagged, _digest)| tagged)
    }
}

impl ServiceStatus {
    /// True if the service exists.
    #[must_use]
    pub fn exists(&self) -> bool {
        self.exists
    }

    /// The number of tasks that run as desired and whose containers really do. After a crash it falls at once, long before
    /// the managers notice.
    #[must_use]
    pub fn running(&self) -> u64 {
        self.running
    }

    /// The number of its containers whose processes really run, as for the expectation `alive`. Unlike
    /// [`running`](Self::running), it includes those that the managers do not list yet, or no longer.
    #[must_use]
    pub fn alive(&self) -> u64 {
        self.alive
    }

    /// The number of tasks that run as desired as far as the managers know.
    #[must_use]
    pub fn reported(&self) -> u64 {
        self.reported
    }

    /// The number of tasks that the service wants: its replicas, or one for each node.
    #[must_use]
    pub fn wanted(&self) -> u64 {
        self.wanted
    }

    /// True if all wanted tasks run.
    #[must_use]
    pub fn is_complete(&self) -> bool {
        self.exists && self.running >= self.wanted
    }

    /// The state of the latest update, if there was one.
    #[must_use]
    pub fn update(&self) -> Option<UpdateState> {
        self.update
    }

    /// Its spec. None if it does not exist.
    #[must_use]
    pub fn spec(&self) -> Option<&ServiceSpec> {
        self.spec.as_deref()
    }

    /// The value of a service label; empty if it has none of this name.
    #[must_use]
    pub fn label(&self, name: &str) -> &str {
        self.spec().and_then(|spec| spec.annotations.labels.get(name)).map_or("", String::as_str)
    }
}

impl Cluster {
    /// The state of a service that may not exist yet: see [`ServiceStatus::exists`]. The run of a [`Harness`](super::Harness)
    /// fails if it never does. With [`Cluster::try_service`], an unknown name is an error at once.
    #[must_use]
    pub fn service(&self, name: &str) -> ServiceStatus {
        self.status_of(name).unwrap_or_else(|| {
            self.record_missing_service(name);
            ServiceStatus::default()
        })
    }

    pub(super) fn status_of(&self, name: &str) -> Option<ServiceStatus> {
        // All of it changes with a fact or a commit.
        let version = self.simulation.change_count() + self.simulation.committed_entries();
        self.statuses.get(version, name, || self.read_status(name))
    }

    fn read_status(&self, name: &str) -> Option<ServiceStatus> {
        let objects = self.objects();
        let (id, service) =
            objects.services().find(|(_, service)| !service.removed && service.name == name)?;

        // Claims ask after every change, so the search ends with the last task that is listed as running.
        let listed = objects.tasks().filter(|(_, task)| {
            task.service == Some(id) && !task.removed && task.state == TaskState::Running
        });
        let listed = listed.take(service.counts.observed_running as usize);
        let running = listed.filter(|(id, task)| self.runs(*id, task)).count();
        Some(self.status(id, service, running as u64))
    }

    /// The states of all services, by name. It takes as long as [`Cluster::service`] takes for one.
    #[doc(hidden)]
    #[must_use]
    pub fn service_statuses(&self) -> BTreeMap<&str, ServiceStatus> {
        let objects = self.objects();
        let mut running = BTreeMap::new();
        for (_, task) in objects.tasks().filter(|(id, task)| self.runs(*id, task)) {
            *running.entry(task.service).or_default() += 1;
        }
        let services = objects.services().filter(|(_, service)| !service.removed);
        let count = |id| running.get(&Some(id)).copied().unwrap_or(0);
        services.map(|(id, service)| (service.name.as_str(), self.status(id, service, count(id)))).collect()
    }

    /// True if the managers want and list the task as running, and its container really runs.
    fn runs(&self, id: TaskId, task: &TaskEntry) -> bool {
        let host = || Some(self.objects().node(task.node?)?.host);
        !task.removed
            && task.state == TaskState::Running
            && matches!(task.desired, TaskState::Running | TaskState::Complete)
            && host().is_some_and(|host| self.simulation().view().runs_task(host, id))
    }

    fn status(&self, id: ServiceId, service: &ServiceEntry, running: u64) -> ServiceStatus {
        ServiceStatus {
            exists: true,
            running,
            alive: self.objects().alive_of_service(id),
            reported: service.counts.running,
            wanted: service.desired(),
            update: service.update,
            spec: self.store().and_then(|store| store.service(id)).map(|stored| Arc::clone(&stored.spec)),
        }
    }

    /// The names of all services, in the order of their creation.
    pub fn services(&self) -> impl Iterator<Item = &str> {
        let services = self.objects().services().filter(|(_, service)| !service.removed);
        services.map(|(_, service)| service.name.as_str())
    }

    /// The tasks of a service in the store of the managers, old ones included. Empty if there is no such service.
    #[must_use]
    pub fn tasks(&self, service: &str) -> Vec<TaskStatus> {
        self.stored_tasks(service).map(|task| self.task_status(task)).collect()
    }

    pub(super) fn stored_tasks<'a>(&'a self, name: &str) -> impl Iterator<Item = &'a Task> + use<'a> {
        let found = self.store().and_then(|store| Some((store, store.service_by_name(name)?.id)));
        if found.is_none() {
            self.record_missing_service(name);
        }
        found.into_iter().flat_map(|(store, id)| store.tasks_of_service(id)).map(|task| &**task)
    }

    pub(super) fn task_status(&self, task: &Task) -> TaskStatus {
        let view = self.simulation().view();
        let node = task.node.and_then(|id| self.store()?.node(id));
        let service = task.service.and_then(|id| self.objects().service(id));
        let is_per_node = service
            .is_some_and(|service| matches!(service.mode, ServiceMode::Global | ServiceMode::GlobalJob));
        // A container outlives the removal of its node from the store, and the index still knows its host.
        let host = task.node.and_then(|id| self.objects().node(id)).map(|node| node.host);

        TaskStatus {
            id: task.id,
            name: view.task_name(task.id).unwrap_or_else(|| self.objects().task_name(task.id)),
            host: node.map(|node| view.host_name(node.host).to_owned()),
            state: task.status.state,
            desired: task.desired_state,
            error: task.status.err.to_string(),
            is_alive: host.is_some_and(|host| view.runs_task(host, task.id)),
            slot: (!is_per_node).then_some(task.slot.0),
            spec: Arc::clone(&task.spec),
        }
    }

    /// All nodes, in the order in which they joined, as `docker node ls` lists them on the leader. While no manager runs, they
    /// are as last committed, and none has the status of a manager.
    #[must_use]
    pub fn nodes(&self) -> Vec<NodeStatus> {
        let view = self.simulation().view();
        let mut nodes = Vec::new();
        for node in self.store().into_iter().flat_map(|store| store.nodes()) {
            let capacity = node.description.as_ref().and_then(|description| description.resources.clone());
            nodes.push(NodeStatus {
                host: view.host_name(node.host).to_owned(),
                state: node.status.state,
                availability: node.spec.availability,
                role: node.role,
                manager: view
                    .manager_status(node.id)
                    .map(|status| ManagerCondition::of(status.leader, status.reachable)),
                labels: node.spec.annotations.labels.clone(),
                capacity: capacity.unwrap_or_default(),
                reserved: self.reserved_on(node.id),
            });
        }
        nodes
    }

    /// The same as [`Cluster::nodes`].
    #[must_use]
    pub fn node_details(&self) -> Vec<NodeStatus> {
        self.nodes()
    }

    fn reserved_on(&self, node: NodeId) -> Resources {
        let mut reserved = Resources::default();
        for task in self.store().into_iter().flat_map(|store| store.tasks_of_node(node)) {
            let holds_resources = (TaskState::Assigned..=TaskState::Running).contains(&task.status.state);
            if !holds_resources {
                continue;
            }
            if let Some(amounts) =
                task.spec.resources.as_ref().and_then(|resources| resources.reservations.as_ref())
            {
                reserved.nano_cpus += amounts.nano_cpus;
                reserved.memory_bytes += amounts.memory_bytes;
            }
            reserved.generic.extend_from_slice(&task.assigned_generic);
        }
        reserved
    }

    /// The host of the leader, if there is one.
    #[must_use]
    pub fn leader(&self) -> Option<&str> {
        let view = self.simulation().view();
        view.leader().map(|host| view.host_name(host))
    }

    /// The hosts on which a manager runs, in order.
    #[must_use]
    pub fn managers(&self) -> Vec<&str> {
        let view = self.simulation().view();
        view.raft_members().iter().map(|member| view.host_name(member.host)).collect()
    }

    /// The backends of a published TCP port in a host's load balancer, by task name.
    ///
    /// # Panics
    /// If the cluster has no such host.
    #[must_use]
    pub fn backends(&self, host: &str, port: u16) -> Vec<String> {
        let tasks = self.simulation().view().backends_of_port(self.host(host), port);
        tasks.into_iter().map(|task| self.objects().task_name(task)).collect()
    }

    /// The number of containers whose processes really run on a host, whatever the managers know.
    ///
    /// # Errors
    /// If the cluster has no such host.
    pub fn alive_on(&self, host: &str) -> Result<u64, QueryError> {
        Ok(self.objects().alive_on_host(self.find_host(host)?))
    }

    /// The state of a host's node; none if the host is not in the swarm or no manager runs.
    ///
    /// # Panics
    /// If the cluster has no such host.
    #[must_use]
    pub fn node(&self, host: &str) -> Option<NodeState> {
        let host = self.host(host);
        let newest = self.store()?.nodes().filter(|node| node.host == host).last()?;
        Some(newest.status.state)
    }
}
