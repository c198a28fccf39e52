//! A read-only view of the engine of a host. Reading changes nothing, and takes no time.
use std::sync::Arc;

use super::{EngineRefusal, Host, SimulatedCluster};
use crate::client::{
    ClientError, DisplayContext, EngineError, EngineEvent, NetworkSummary, TaskContainer, find_local_network,
    local_networks,
};
use crate::kernel::{SimTime, SortIndirect};
use crate::manager::Manager;
use crate::manager::api::{ApiContext, read};
use crate::manager::orchestrator::task::is_task_dirty;
use crate::model::details::{ErrorKind, ObjectKind};
use crate::model::standalone::Bridge;
use crate::model::{Cluster, File, FileKind, HostId, Network, Node, NodeId, Service, Task};
use crate::node::{Engine, add_removed_networks, own_network_answer};
use crate::protocol::{
    ApiError, ApiRead, ApiRequest, ApiResponse, ContainerListing, Effects, Filters, NodeListing, NodeQuery,
    ServiceDetails, find_container,
};

const NO_LEADER: &str = "rpc error: code = Unknown desc = The swarm does not have a leader. It's possible that \
                         too few managers are online. Make sure more than half of the managers are online.";

/// The filter with which a client that watches an update asks only for tasks with the current spec.
const UP_TO_DATE: &str = "_up-to-date";

/// A running engine. Objects are found by their name, their id, or a unique prefix of their id.
///
/// Methods about objects of the swarm fail as the Engine API does: with status 503 if the engine is not a manager, 500
/// if there is no leader, 404 for an unknown object, and 400 for an ambiguous prefix or an unknown filter.
#[derive(Clone, Copy)]
pub struct EngineView<'a> {
    pub(super) cluster: &'a SimulatedCluster,
    pub(super) id: HostId,
    pub(super) host: &'a Host,
    pub(super) effects: &'a Effects,
}

/// An engine's membership in a swarm, as `docker info` shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Membership {
    /// `inactive`, `pending`, `active`, `error` or `locked`.
    pub state: &'static str,
    /// `manager` or `worker` if the state is `active`, otherwise `None`.
    pub role: Option<&'static str>,
    /// The engine's node, if it has one.
    pub node: Option<NodeId>,
}

impl<'a> EngineView<'a> {
    pub(crate) fn new(
        cluster: &'a SimulatedCluster,
        id: HostId,
        effects: &'a Effects,
    ) -> Result<Self, EngineRefusal> {
        let host = cluster.host(id);
        if host.is_silent() || host.engine() == Engine::Down {
            let name = super::View::new(cluster).host_name(id);
            let message = format!("the engine of {name} does not run");
            return Err(EngineRefusal::new(ErrorKind::Unavailable, message));
        }
        Ok(EngineView { cluster, id, host, effects })
    }

    /// Its membership in a swarm.
    #[must_use]
    pub fn membership(self) -> Membership {
        let info = self.host.node.info(self.effects);
        let role = if info.control_available { "manager" } else { "worker" };
        let is_active = info.state == crate::protocol::LocalState::Active;
        Membership { state: info.state.name(), role: is_active.then_some(role), node: info.node }
    }

    /// The containers of its tasks in any state, the newest first.
    #[must_use]
    pub fn containers(self) -> Vec<TaskContainer> {
        self.listings().iter().map(|listed| TaskContainer::of(listed, self.display())).collect()
    }

    /// The container of a task. `web.1` stands for the newest container of that replica.
    pub fn container(self, reference: &str) -> Result<TaskContainer, EngineRefusal> {
        let listings = self.listings();
        let found = find_container(&listings, reference, |listed| listed.task.id.container_id(self.seed()));
        let found = found.ok_or_else(|| self.refusal(&EngineError::no_such_container(reference).into()))?;
        Ok(TaskContainer::of(found, self.display()))
    }

    /// The numbers of the events that are kept. All hosts share them. Empty without
    /// [`Simulation::keep_engine_events`](crate::Simulation::keep_engine_events).
    #[must_use]
    pub fn event_numbers(self) -> std::ops::Range<u64> {
        self.effects.history.events.as_ref().map_or(0..0, |log| log.numbers())
    }

    /// Its events from a number and a time on, in order of time.
    pub fn events(self, from: u64, since: SimTime) -> impl Iterator<Item = EngineEvent> + 'a {
        let logged = self.effects.history.events.iter().flat_map(move |log| log.since(from));
        logged
            .filter(move |event| event.host == self.id && event.time >= since)
            .filter_map(move |event| EngineEvent::of(event, self.seed()))
    }

    /// The events that it remembers, in order of time: the last 256 since its process has started.
    #[must_use]
    pub fn remembered_events(self) -> Vec<EngineEvent> {
        const REMEMBERED_MAX: usize = 256;
        let start = self.effects.history.events.as_ref().map_or(0, |log| log.start_of(self.id));
        let mut events: Vec<EngineEvent> = self.events(start, SimTime::ZERO).collect();
        events.split_off(events.len().saturating_sub(REMEMBERED_MAX))
    }

    /// The swarm's settings and tokens.
    pub fn swarm(self) -> Result<&'a Arc<Cluster>, EngineRefusal> {
        self.leader()?.store().cluster().ok_or_else(|| self.refused(ApiError::NoCluster))
    }

    /// A node.
    pub fn node(self, reference: &str) -> Result<Arc<Node>, EngineRefusal> {
        Ok(self.node_listing(reference)?.node)
    }

    /// A service.
    pub fn service(self, reference: &str) -> Result<Arc<Service>, EngineRefusal> {
        Ok(self.service_details(reference)?.service)
    }

    /// A task. Tasks have no names.
    pub fn task(self, id: &str) -> Result<Arc<Task>, EngineRefusal> {
        match &self.tasks(&[("id".to_owned(), id.to_owned())])?[..] {
            [] => Err(EngineRefusal::new(ErrorKind::NotFound, format!("task {id} not found"))),
            [task] => Ok(Arc::clone(task)),
            tasks => {
                let message = format!("task {id} is ambiguous ({} matches found)", tasks.len());
                Err(EngineRefusal::new(ErrorKind::Invalid, message))
            }
        }
    }

    /// A secret or config.
    pub fn file(self, kind: FileKind, reference: &str) -> Result<Arc<File>, EngineRefusal> {
        let response = self.read(&ApiRead::InspectFiles { kind, files: vec![reference.to_owned()] })?;
        let ApiResponse::FileDetails(files) = response else { unreachable!("a file was asked for") };
        self.only(files)
    }

    /// The networks of the swarm that match filters. Without filters, also those of the engine.
    pub fn networks(self, filters: &[(String, String)]) -> Result<Vec<NetworkSummary>, EngineRefusal> {
        let of_swarm = self.swarm_networks(filters)?;
        let of_swarm = of_swarm.iter().map(|network| NetworkSummary::of(network, self.seed()));
        let local = local_networks(self.own_node(), &self.bridges(), self.seed())
            .into_iter()
            .filter(|_| filters.is_empty());
        Ok(of_swarm.chain(local.map(|network| network.summary)).collect())
    }

    /// A network of the engine, or else a network of the swarm.
    pub fn network(self, reference: &str) -> Result<NetworkSummary, EngineRefusal> {
        match find_local_network(reference, self.own_node(), &self.bridges(), self.seed()) {
            Some(local) => Ok(local.summary),
            None => Ok(NetworkSummary::of(&*self.swarm_network(reference)?, self.seed())),
        }
    }

    pub(super) fn seed(self) -> u64 {
        self.cluster.seed
    }

    pub(super) fn display(self) -> DisplayContext {
        DisplayContext { seed: self.seed(), now: self.effects.now() }
    }

    pub(super) fn own_node(self) -> Option<NodeId> {
        self.host.node.identity().map(|identity| identity.node)
    }

    pub(super) fn bridges(self) -> Vec<Arc<Bridge>> {
        self.cluster.standalones.bridges_on(self.id).cloned().collect()
    }

    /// The containers of its tasks, the newest first.
    fn listings(self) -> Vec<ContainerListing> {
        let mut listings = self.all_listings();
        listings.retain(|listed| listed.standalone.is_none());
        listings
    }

    /// All its containers, the newest first.
    pub(super) fn all_listings(self) -> Vec<ContainerListing> {
        let mut listings = self.cluster.all_containers(self.id, self.effects);
        listings.sort_indirect_by_key(|listed| std::cmp::Reverse((listed.times.created_at, listed.task.id)));
        listings
    }

    pub(super) fn node_listing(self, reference: &str) -> Result<NodeListing, EngineRefusal> {
        let response =
            self.read(&ApiRead::InspectNodes { nodes: vec![NodeQuery::Text(reference.to_owned())] })?;
        let ApiResponse::NodeDetails(nodes) = response else { unreachable!("a node was asked for") };
        self.only(nodes)
    }

    pub(super) fn service_details(self, reference: &str) -> Result<ServiceDetails, EngineRefusal> {
        let response = self.read(&ApiRead::InspectServices { services: vec![reference.to_owned()] })?;
        let ApiResponse::ServiceDetails(services) = response else { unreachable!("a service was asked for") };
        self.only(services)
    }

    pub(super) fn tasks(self, filters: &[(String, String)]) -> Result<Vec<Arc<Task>>, EngineRefusal> {
        let others: Filters = filters.iter().filter(|(key, _)| key != UP_TO_DATE).cloned().collect();
        let only_current = others.len() < filters.len();
        let ApiResponse::Tasks(mut listing) = self.read(&ApiRead::ListTasks(others))? else {
            unreachable!("tasks were asked for")
        };
        if only_current {
            let store = self.leader()?.store();
            listing.tasks.retain(|task| {
                let service = task.service.and_then(|service| store.service(service));
                let node = task.node.and_then(|node| store.node(node)).map(|node| &**node);
                service.is_some_and(|service| !is_task_dirty(service, task, node, self.seed()))
            });
        }
        Ok(listing.tasks)
    }

    pub(super) fn swarm_networks(
        self,
        filters: &[(String, String)],
    ) -> Result<Vec<Arc<Network>>, EngineRefusal> {
        let ApiResponse::Networks(mut networks) =
            self.read_networks(ApiRead::ListNetworks(filters.to_vec()))?
        else {
            unreachable!("networks were asked for")
        };
        networks.retain(|network| !network.is_predefined());
        Ok(networks)
    }

    pub(super) fn swarm_network(self, reference: &str) -> Result<Arc<Network>, EngineRefusal> {
        let response =
            self.read_networks(ApiRead::InspectNetworks { networks: vec![reference.to_owned()] })?;
        let ApiResponse::NetworkDetails(networks) = response else { unreachable!("a network was asked for") };
        self.only(networks)
    }

    /// Asks the leader about networks, and adds those that only the engine has. Without a leader, the engine answers
    /// alone.
    fn read_networks(self, request: ApiRead) -> Result<ApiResponse, EngineRefusal> {
        let state = self.cluster.engine_state(self.id, self.effects);
        let Err(refusal) = self.leader() else {
            let mut response = self.read(&request)?;
            add_removed_networks(&request, &mut response, &state, self.seed());
            return Ok(response);
        };
        let answer = own_network_answer(&ApiRequest::Read(request), &state, self.seed()).ok_or(refusal)?;
        answer.map_err(|error| self.refusal(&error))
    }

    /// Asks the leader.
    pub(super) fn read(self, request: &ApiRead) -> Result<ApiResponse, EngineRefusal> {
        let leader = self.leader()?;
        let context = ApiContext { seed: self.seed(), members: leader.member_list() };
        read(request, leader.store(), &context).map_err(|error| self.refused(error))
    }

    /// The manager that answers this engine's requests.
    pub(super) fn leader(self) -> Result<&'a Manager, EngineRefusal> {
        if let Some(error) = self.host.engine().refusal() {
            return Err(self.refusal(&error));
        }
        let leader = self.host.node.manager.as_ref().and_then(|manager| manager.answering_host());
        let leader = leader.and_then(|leader| self.cluster.host(leader).node.manager.as_deref());
        leader.ok_or_else(|| EngineRefusal::new(ErrorKind::Other, NO_LEADER))
    }

    /// The result of a request for one object.
    fn only<T>(self, results: Vec<Result<T, ApiError>>) -> Result<T, EngineRefusal> {
        let result = results.into_iter().next().expect("there is one result per reference");
        result.map_err(|error| self.refused(error))
    }

    fn refused(self, mut error: ApiError) -> EngineRefusal {
        // The docker client has a message of its own for this error, which the engine does not use.
        if let ApiError::NoSuchService { reference } = error {
            error = ApiError::NoSuch { kind: ObjectKind::Service, reference };
        }
        self.refusal(&ClientError::Refused(error))
    }

    fn refusal(self, error: &ClientError) -> EngineRefusal {
        let details = error.details(self.seed());
        EngineRefusal::new(details.kind, details.api_message)
    }
}
