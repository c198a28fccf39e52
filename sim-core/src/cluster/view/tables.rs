//! The output of docker clients, based on the leader or else the most up-to-date manager.
use std::sync::Arc;

use super::View;
use crate::client::{self, DisplayContext};
use crate::kernel::SimTime;
use crate::manager::Manager;
use crate::manager::api::{list_service_tasks, service_status};
use crate::model::command::Listing;
use crate::model::{HostId, Node, NodeId, ServiceId, Task, TaskState};
use crate::protocol::{Filters, ManagerStatus, NodeListing, ServiceListing};

/// Only a template can fail.
const ALWAYS_PRINTED: &str = "the usual table can always be printed";

impl View<'_> {
    /// The manager behind the tables: the leader of the shown swarm, or else its most up-to-date manager.
    #[must_use]
    pub fn asked_manager(&self) -> Option<HostId> {
        let applied = |manager: &Manager| manager.raft().applied_index();
        let best = || self.managers().max_by_key(|(_, manager)| applied(manager)).map(|(id, _)| id);
        self.leader().or_else(best)
    }

    /// All nodes, as the [asked manager](Self::asked_manager) lists them.
    #[must_use]
    pub fn node_listings(&self) -> Vec<NodeListing> {
        let Some(manager) = self.asked() else { return Vec::new() };
        let listing =
            |node: &Arc<Node>| NodeListing { node: Arc::clone(node), manager: manager.status_of(node.id) };
        manager.store().nodes().map(listing).collect()
    }

    /// The manager status of a node, according to the [asked manager](Self::asked_manager). `None` if the node is
    /// not a manager.
    #[must_use]
    pub fn manager_status(&self, node: NodeId) -> Option<ManagerStatus> {
        self.asked()?.status_of(node)
    }

    /// All services, as the [asked manager](Self::asked_manager) lists them.
    #[must_use]
    pub fn service_listings(&self) -> Vec<ServiceListing> {
        let Some(manager) = self.asked() else { return Vec::new() };
        manager.store().services().map(|service| service_status(manager.store(), service)).collect()
    }

    /// Docker's REPLICAS column: running and desired tasks. `None` if the service does not exist.
    #[must_use]
    pub fn service_replicas(&self, service: ServiceId) -> Option<(u64, u64)> {
        let store = self.asked()?.store();
        let listing = service_status(store, store.service(service)?);
        Some((listing.running, listing.desired))
    }

    /// The number of tasks of a job that have completed in its current iteration, as docker counts them. `None` if
    /// the job does not exist.
    #[must_use]
    pub fn completed_of_job(&self, service: ServiceId) -> Option<u64> {
        let store = self.asked()?.store();
        Some(service_status(store, store.service(service)?).completed)
    }

    /// The output of `docker node ls` on the [asked manager](Self::asked_manager).
    #[must_use]
    pub fn node_table(&self, now: SimTime) -> String {
        let asked_node = self.asked_manager().and_then(|host| self.node_of_host(host));
        client::node_table(&self.node_listings(), asked_node, &Listing::default(), self.viewpoint(now))
            .expect(ALWAYS_PRINTED)
    }

    /// The output of `docker service ls` on the [asked manager](Self::asked_manager).
    #[must_use]
    pub fn service_table(&self, now: SimTime) -> String {
        client::service_table(&self.service_listings(), &Listing::default(), self.viewpoint(now))
            .expect(ALWAYS_PRINTED)
    }

    /// The output of `docker service ps` for a service on the [asked manager](Self::asked_manager).
    #[must_use]
    pub fn task_table(&self, service: &str, now: SimTime) -> String {
        self.first_tasks(service, usize::MAX, now).0
    }

    /// The first tasks of that output, and the number of the others. Columns are as wide as the first tasks need.
    #[must_use]
    pub fn first_tasks(&self, service: &str, max: usize, now: SimTime) -> (String, usize) {
        self.first_tasks_where(&[service.to_owned()], max, now, |_| true)
    }

    /// Like [`Self::first_tasks`], for several services and with `--filter desired-state=running`.
    #[doc(hidden)]
    #[must_use]
    pub fn first_current_tasks(&self, services: &[String], max: usize, now: SimTime) -> (String, usize) {
        self.first_tasks_where(services, max, now, |task| task.desired_state == TaskState::Running)
    }

    fn first_tasks_where(
        &self,
        services: &[String],
        max: usize,
        now: SimTime,
        is_listed: fn(&Task) -> bool,
    ) -> (String, usize) {
        let Some(manager) = self.asked() else { return (String::new(), 0) };
        let tasks = list_service_tasks(manager.store(), services, &Filters::default(), self.seed());
        let mut tasks = tasks.expect("a list without filters is valid");
        tasks.tasks.retain(|task| is_listed(task));
        let table = client::first_tasks(&tasks, max, &Listing::default(), self.viewpoint(now));
        (table.expect(ALWAYS_PRINTED), tasks.tasks.len().saturating_sub(max))
    }

    fn asked(&self) -> Option<&Manager> {
        self.cluster.hosts.get(self.asked_manager()?)?.node.manager.as_deref()
    }

    fn viewpoint(&self, now: SimTime) -> DisplayContext {
        DisplayContext { seed: self.seed(), now }
    }
}
