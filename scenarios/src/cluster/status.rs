//! The state of nodes, services and tasks.
use std::collections::BTreeMap;

use sim_core::metrics::{ServiceEntry, TaskEntry};
use sim_core::model::{Availability, NodeRole, NodeState, ServiceId, Task, TaskId, TaskState, UpdateState};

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
}

/// A task at one moment. [`TaskDetails`](super::TaskDetails) has more.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TaskStatus {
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
}

/// A node at one moment. [`NodeDetails`](super::NodeDetails) has more.
#[derive(Clone, Debug, PartialEq, Eq)]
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
        let objects = self.objects();
        let (id, service) =
            objects.services().find(|(_, service)| !service.removed && service.name == name)?;
        let tasks = objects.tasks().filter(|(_, task)| task.service == Some(id));
        Some(self.status(id, service, tasks.filter(|(id, task)| self.runs(*id, task)).count() as u64))
    }

    /// The states of all services, by name. It takes as long as [`Cluster::service`] takes for one.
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
        }
    }

    /// The names of all services, in the order of their creation.
    pub fn services(&self) -> impl Iterator<Item = &str> {
        let services = self.objects().services().filter(|(_, service)| !service.removed);
        services.map(|(_, service)| service.name.as_str())
    }

    /// The tasks of a service in the store of the managers, old ones included. Empty if there is no such service or no
    /// manager runs, which are errors with [`Cluster::try_tasks`].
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
        let node = task.node.and_then(|id| view.store()?.node(id));
        TaskStatus {
            name: view.task_name(task.id).unwrap_or_default(),
            host: node.map(|node| view.host_name(node.host).to_owned()),
            state: task.status.state,
            desired: task.desired_state,
            error: task.status.err.to_string(),
        }
    }

    /// All nodes, in the order in which they joined, as `docker node ls` lists them on the leader.
    #[must_use]
    pub fn nodes(&self) -> Vec<NodeStatus> {
        let view = self.simulation().view();
        let listings = view.node_listings().into_iter();
        let nodes = listings.map(|listing| NodeStatus {
            host: view.host_name(listing.node.host).to_owned(),
            state: listing.node.status.state,
            availability: listing.node.spec.availability,
            role: listing.node.role,
            manager: listing.manager.map(|status| ManagerCondition::of(status.leader, status.reachable)),
        });
        nodes.collect()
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
    /// If the cluster has no such host: see [`Cluster::try_backends`].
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
    /// If the cluster has no such host: see [`Cluster::try_node`].
    #[must_use]
    pub fn node(&self, host: &str) -> Option<NodeState> {
        let view = self.simulation().view();
        let node = view.node_of_host(self.host(host))?;
        Some(view.store()?.node(node)?.status.state)
    }
}
