//! Index of all nodes, services and tasks with their states and counts, updated by facts.
//!
//! Facts carry ids. Names, modes and replicas are read from the store when an object appears or its spec
//! changes. Removed objects stay in the index, so that they can still be named. Counts change one task at a
//! time and are never recomputed, however large a service is.
//!
//! If there are several swarms, the index follows the one that is shown. Objects that only another swarm has
//! are kept by name and count as removed. Objects that both have are in the state of the shown swarm.
mod adoption;
mod containers;
mod entries;
mod infrastructure;

use std::collections::BTreeMap;
use std::sync::Arc;

use self::containers::LiveContainers;
pub use self::entries::{NodeEntry, ServiceEntry, TaskCounts, TaskEntry};
pub use self::infrastructure::AllocatedNetwork;
use super::names::Names;
use super::{ReachabilityChange, Repetitions};
use crate::kernel::{BitSet, Shared, SimTime, SortedMap, SortedSet};
use crate::model::details::DetailsByCommand;
use crate::model::setup::{Images, Needs, Setup};
use crate::model::{
    AppliedFault, ContainerEvent, Fact, FactId, FactRecord, FaultLog, HostId, IdMap, NetworkId, NodeId,
    Place, Service, ServiceId, ServiceMode, Subject, TaskId, TaskState,
};
use crate::store::Store;
use crate::volumes::Volumes;

/// All nodes, services and tasks that facts have reported.
#[derive(Clone, Debug)]
pub struct ObjectIndex {
    pub(super) names: Names,
    /// The log of the shown swarm, once it is known.
    log: Option<u32>,
    nodes: IdMap<NodeId, NodeEntry>,
    /// Number of node objects that each host has had.
    nodes_of_host: IdMap<HostId, u32>,
    latest_node: IdMap<HostId, NodeId>,
    /// The nodes that were promoted or demoted.
    pub(super) changed_roles: SortedSet<NodeId>,
    services: IdMap<ServiceId, ServiceEntry>,
    /// The services that have had each name.
    namesakes: SortedMap<String, SortedSet<ServiceId>>,
    tasks: IdMap<TaskId, TaskEntry>,
    networks: IdMap<NetworkId, String>,
    containers: LiveContainers,
    pub(super) images: Arc<Images>,
    pub(super) needs: Arc<BTreeMap<String, Needs>>,
    /// Number of nodes that are READY.
    ready: u64,
    /// Services whose counts or spec changed at this instant.
    touched: SortedSet<ServiceId>,
    /// Nodes whose state or counts changed at this instant.
    touched_nodes: SortedSet<NodeId>,
    pub(crate) faults: FaultLog,
    /// The fact with which the swarm has last lost its leader, and its time.
    pub(super) leader_lost: Option<(FactId, SimTime)>,
    /// See [`ObjectIndex::silencing_fault`].
    pub(super) silencing_faults: SortedMap<FactId, FactId>,
    /// The details of commands. They are filled in when the recording ends.
    pub(crate) command_details: DetailsByCommand,
    /// The changes of the reachability of managers, likewise.
    pub(crate) reachability: Vec<ReachabilityChange>,
    /// The networks with their subnets, likewise.
    pub(crate) allocated_networks: Vec<AllocatedNetwork>,
    /// The reasons of failed and late requests, likewise.
    pub(crate) request_reasons: Arc<crate::traffic::reasons::RequestReasons>,
    /// The ledger of volumes, likewise.
    pub(crate) volumes: Shared<Volumes>,
    /// What is left out of the facts, likewise.
    pub(crate) repetitions: Repetitions,
    /// What impact needs besides the metrics, likewise.
    pub(crate) impact_details: super::impact::ImpactDetails,
    /// What replicas and updates have waited for, likewise.
    pub(crate) obstacles: super::obstacles::Obstacles,
    /// The time series if they were recorded, likewise.
    pub(crate) series: Option<Arc<super::time_series::SeriesData>>,
    /// The runs that have checked the causes of this one.
    pub(crate) counterfactuals: Option<Vec<super::counterfactual::Counterfactual>>,
    /// The zone of each host.
    zones: Arc<[Place]>,
    horizon: Option<SimTime>,
}

impl ObjectIndex {
    /// An empty index.
    #[doc(hidden)]
    #[must_use]
    pub fn new(setup: &Setup, seed: u64) -> Self {
        ObjectIndex {
            names: Names::new(setup, seed),
            log: None,
            nodes: IdMap::new(),
            nodes_of_host: IdMap::new(),
            latest_node: IdMap::new(),
            changed_roles: SortedSet::new(),
            services: IdMap::new(),
            namesakes: SortedMap::new(),
            tasks: IdMap::new(),
            networks: IdMap::new(),
            containers: LiveContainers::default(),
            images: Arc::new(setup.images.clone()),
            needs: Arc::new(setup.needs.clone()),
            ready: 0,
            touched: SortedSet::new(),
            touched_nodes: SortedSet::new(),
            command_details: DetailsByCommand::default(),
            reachability: Vec::new(),
            allocated_networks: Vec::new(),
            request_reasons: Default::default(),
            faults: FaultLog::default(),
            leader_lost: None,
            silencing_faults: SortedMap::new(),
            volumes: Shared::default(),
            repetitions: Repetitions::default(),
            impact_details: Default::default(),
            obstacles: Default::default(),
            series: None,
            counterfactuals: None,
            zones: setup.hosts.values().map(|host| Place::Zone(host.zone)).collect(),
            horizon: None,
        }
    }

    /// The time before which removed tasks and services are missing, if any were forgotten.
    #[must_use]
    pub fn horizon(&self) -> Option<SimTime> {
        self.horizon
    }

    pub(super) fn retain(&mut self, horizon: SimTime, tasks: &BitSet, services: &BitSet) {
        self.horizon = self.horizon.max(Some(horizon));
        self.tasks.retain_among(tasks);
        self.services.retain_among(services);
        self.namesakes.retain(|_, ids| {
            ids.retain(|id| self.services.contains(*id));
            !ids.is_empty()
        });
    }

    /// The names of hosts, zones and traffic sources.
    #[must_use]
    pub fn names(&self) -> &Names {
        &self.names
    }

    /// All faults and repairs so far.
    #[doc(hidden)]
    #[must_use]
    pub fn faults(&self) -> &FaultLog {
        &self.faults
    }

    /// The node with this id, if it was ever reported.
    #[must_use]
    pub fn node(&self, node: NodeId) -> Option<&NodeEntry> {
        self.nodes.get(node)
    }

    /// All nodes that ever existed, in id order.
    pub fn nodes(&self) -> impl Iterator<Item = (NodeId, &NodeEntry)> {
        self.nodes.iter()
    }

    /// The service with this id, if it was ever reported.
    #[must_use]
    pub fn service(&self, service: ServiceId) -> Option<&ServiceEntry> {
        self.services.get(service)
    }

    /// All services that ever existed, in id order.
    pub fn services(&self) -> impl Iterator<Item = (ServiceId, &ServiceEntry)> {
        self.services.iter()
    }

    /// The task with this id, if it was ever reported.
    #[must_use]
    pub fn task(&self, task: TaskId) -> Option<&TaskEntry> {
        self.tasks.get(task)
    }

    /// All tasks that ever existed, in id order.
    pub fn tasks(&self) -> impl Iterator<Item = (TaskId, &TaskEntry)> {
        self.tasks.iter()
    }

    /// Number of containers of a service whose processes really run, including those that are not healthy yet, are being
    /// stopped, or that the managers have given up.
    #[must_use]
    pub fn alive_of_service(&self, service: ServiceId) -> u64 {
        self.containers.of_service(service)
    }

    /// Number of containers of all services whose processes really run on a host, whatever the managers believe.
    #[must_use]
    pub fn alive_on_host(&self, host: HostId) -> u64 {
        self.containers.on_host(host)
    }

    /// The host of each container of a service whose process really runs.
    #[doc(hidden)]
    pub fn hosts_of_containers(&self, service: ServiceId) -> impl Iterator<Item = HostId> {
        self.containers.hosts_of_service(service)
    }

    /// The host on which the container of a task really runs, if it does.
    #[must_use]
    pub fn host_of_container(&self, task: TaskId) -> Option<HostId> {
        self.containers.host_of(task)
    }

    /// True if the managers mean a task to run, now or later: see [`TaskCounts::wanted`].
    pub(super) fn is_wanted(&self, task: TaskId) -> bool {
        self.task(task).is_some_and(|task| {
            let service = task.service.and_then(|service| self.service(service));
            service.is_some_and(|service| !service.removed && is_wanted(task, goal(service.mode)))
        })
    }

    pub(super) fn is_in(&self, host: HostId, zone: Place) -> bool {
        self.zones.get(host.0 as usize) == Some(&zone)
    }

    /// For a fact that marks a node as DOWN: the fault that has kept the node from the leader, if the chain of causes leads to
    /// another one.
    #[doc(hidden)]
    #[must_use]
    pub fn silencing_fault(&self, down: FactId) -> Option<&AppliedFault> {
        self.faults.get(*self.silencing_faults.get(&down)?)
    }

    /// The name of a network.
    #[must_use]
    pub fn network_name(&self, network: NetworkId) -> Option<&str> {
        self.networks.get(network).map(String::as_str)
    }

    /// Services whose counts or spec changed since the last call of [`ObjectIndex::instant_over`].
    pub fn touched(&self) -> impl Iterator<Item = ServiceId> {
        self.touched.iter().copied()
    }

    /// Nodes that changed, or whose tasks changed, since that call.
    pub fn touched_nodes(&self) -> impl Iterator<Item = NodeId> {
        self.touched_nodes.iter().copied()
    }

    /// Number of nodes that are READY.
    #[must_use]
    pub fn ready(&self) -> u64 {
        self.ready
    }

    /// The log of the shown swarm.
    #[must_use]
    pub fn log(&self) -> Option<u32> {
        self.log
    }

    /// True if a fact comes from a swarm that is not shown.
    #[must_use]
    pub fn is_elsewhere(&self, record: &FactRecord) -> bool {
        self.is_of_other_log(record.commit)
    }

    pub(super) fn is_of_other_log(&self, commit: Option<crate::kernel::trace::LogPlace>) -> bool {
        commit.zip(self.log).is_some_and(|(place, log)| place.log != log)
    }

    /// The latest node object of a host.
    #[must_use]
    pub fn node_of_host(&self, host: HostId) -> Option<NodeId> {
        self.latest_node.get(host).copied()
    }

    /// Ends an instant: clears the touched services and nodes.
    pub fn instant_over(&mut self) {
        self.touched.clear();
        self.touched_nodes.clear();
    }

    /// Processes a fact. `store` is called only when an object appears or its spec changes.
    #[expect(clippy::wildcard_enum_match_arm, reason = "other facts change no object")]
    pub fn learn<'a>(&mut self, record: &FactRecord, store: impl Fn() -> Option<&'a Store>) {
        self.faults.learn(record);
        let elsewhere = self.is_elsewhere(record);
        if elsewhere && self.is_present(record.fact.subject()) {
            return;
        }
        match &record.fact {
            Fact::Start => {
                self.adopt(store());
                self.adopt_containers();
            }
            Fact::Leadership { active: true, .. } => self.adopt(store()),
            Fact::NodeCreated { node, host } => self.node_created(*node, *host, elsewhere, store()),
            Fact::NodeStatus { node, to, .. } => self.change_node(*node, |entry| entry.state = *to),
            Fact::NodeAvailability { node, to, .. } => {
                self.change_node(*node, |entry| entry.availability = *to);
            }
            Fact::NodeRole { node, to, .. } => {
                self.changed_roles.insert(*node);
                self.change_node(*node, |entry| entry.role = *to);
            }
            Fact::NodeRemoved { node } => self.change_node(*node, |entry| entry.removed = true),
            Fact::ServiceCreated { service } => self.service_created(*service, elsewhere, store()),
            Fact::ServiceUpdated { service } => self.service_updated(*service, store()),
            Fact::ServiceUpdateStatus { service, to, .. } => {
                self.change_service(*service, |entry| entry.update = *to);
            }
            Fact::ServiceRemoved { service } => self.change_service(*service, |entry| entry.removed = true),
            Fact::TaskCreated { task, service, slot, node, desired } => {
                let entry = TaskEntry {
                    service: *service,
                    slot: *slot,
                    node: *node,
                    state: TaskState::New,
                    desired: *desired,
                    has_run: false,
                    ended: None,
                    removed: elsewhere,
                };
                self.task_created(*task, entry);
            }
            Fact::TaskAssigned { task, node } => self.change_task(*task, |entry| {
                entry.node = Some(*node);
                entry.state = entry.state.max(TaskState::Assigned);
            }),
            Fact::TaskState { task, to, .. } => self.change_task(*task, |entry| {
                entry.state = *to;
                entry.has_run |= *to == TaskState::Running;
                entry.ended = entry.ended.or(to.is_terminal().then_some(record.id));
            }),
            Fact::Container { task, host, event: ContainerEvent::Started } => {
                self.change_task(*task, |entry| entry.has_run = true);
                if let Some(service) = self.tasks.get(*task).and_then(|entry| entry.service) {
                    self.containers.insert(*task, service, *host);
                }
            }
            Fact::Container { task, event: ContainerEvent::Exited { .. } | ContainerEvent::Lost, .. } => {
                self.containers.remove(*task);
                if let Some(entry) = self.tasks.get(*task).copied() {
                    self.touch(&entry);
                }
            }
            Fact::TaskDesired { task, to, .. } => self.change_task(*task, |entry| entry.desired = *to),
            Fact::TaskRemoved { task } => self.change_task(*task, |entry| entry.removed = true),
            Fact::Network { network, created: true } => self.network_created(*network, store()),
            _ => {}
        }
    }

    /// True if the shown swarm has the object.
    #[must_use]
    pub fn is_present(&self, subject: Subject) -> bool {
        match subject {
            Subject::Node(node) => self.nodes.get(node).is_some_and(|entry| !entry.removed),
            Subject::Service(service) => self.services.get(service).is_some_and(|entry| !entry.removed),
            Subject::Task(task) => self.tasks.get(task).is_some_and(|entry| !entry.removed),
            Subject::Run
            | Subject::Host(_)
            | Subject::Network(_)
            | Subject::Command(_)
            | Subject::Traffic(_) => false,
        }
    }

    /// Ignores a node that is already known: a manager that continues alone may report changes again that it
    /// had not committed.
    fn node_created(&mut self, id: NodeId, host: HostId, removed: bool, store: Option<&Store>) {
        if self.nodes.contains(id) {
            return;
        }
        let stored = store.and_then(|store| store.node(id));
        let entry = stored.map_or_else(|| NodeEntry::unknown(host), NodeEntry::of);
        self.insert_node(id, NodeEntry { removed, ..entry });
    }

    fn insert_node(&mut self, id: NodeId, node: NodeEntry) {
        let number = self.nodes_of_host.get_or_insert_with(node.host, || 0);
        *number += 1;
        if !node.removed {
            self.latest_node.insert(node.host, id);
        }
        self.ready += u64::from(node.is_ready());
        self.nodes.insert(id, NodeEntry { number: *number, ..node });
        self.touched_nodes.insert(id);
    }

    fn change_node(&mut self, node: NodeId, change: impl FnOnce(&mut NodeEntry)) {
        let Some(entry) = self.nodes.get_mut(node) else { return };
        self.ready -= u64::from(entry.is_ready());
        change(entry);
        self.ready += u64::from(entry.is_ready());
        self.touched_nodes.insert(node);
    }

    fn network_created(&mut self, id: NetworkId, store: Option<&Store>) {
        let stored = store.and_then(|store| store.network(id));
        self.networks
            .insert(id, stored.map_or_else(String::new, |network| network.spec.annotations.name.clone()));
    }

    fn insert_service(&mut self, service: &Arc<Service>, removed: bool) {
        self.services.get_or_insert_with(service.id, || {
            self.namesakes.entry(service.name().to_owned()).or_default().insert(service.id);
            ServiceEntry { removed, ..ServiceEntry::of(service) }
        });
    }

    /// The services that have had a name, in id order.
    pub fn namesakes(&self, name: &str) -> impl Iterator<Item = ServiceId> {
        self.namesakes.get(name).into_iter().flat_map(|ids| ids.iter().copied())
    }

    fn service_created(&mut self, id: ServiceId, removed: bool, store: Option<&Store>) {
        if let Some(stored) = store.and_then(|store| store.service(id)) {
            self.insert_service(stored, removed);
        }
        self.touched.insert(id);
    }

    fn service_updated(&mut self, id: ServiceId, store: Option<&Store>) {
        if let Some(stored) = store.and_then(|store| store.service(id)) {
            self.change_service(id, |entry| entry.respecify(stored));
        }
    }

    fn change_service(&mut self, service: ServiceId, change: impl FnOnce(&mut ServiceEntry)) {
        if let Some(entry) = self.services.get_mut(service) {
            change(entry);
            self.touched.insert(service);
        }
    }

    fn task_created(&mut self, id: TaskId, entry: TaskEntry) {
        if let Some(told_before) = self.tasks.insert(id, entry) {
            self.count(&told_before, -1);
            self.touch(&told_before);
        }
        self.count(&entry, 1);
        self.touch(&entry);
    }

    fn change_task(&mut self, task: TaskId, change: impl FnOnce(&mut TaskEntry)) {
        let Some(before) = self.tasks.get(task).copied() else { return };
        let mut after = before;
        change(&mut after);
        self.count(&before, -1);
        self.count(&after, 1);
        self.touch(&after);
        if before.node != after.node {
            self.touch(&before);
        }
        self.tasks.insert(task, after);
    }

    /// Notes that the counts of a task's service and node have changed.
    fn touch(&mut self, task: &TaskEntry) {
        let counted = task.service.filter(|service| self.services.contains(*service));
        self.touched.extend(counted);
        let node = counted.and(task.node).filter(|node| self.nodes.contains(*node));
        self.touched_nodes.extend(node);
    }

    /// Adds a task to the counts if `sign` is 1, and removes it if it is -1.
    fn count(&mut self, task: &TaskEntry, sign: i64) {
        let add = |count: &mut u64, counts: bool| {
            *count = count.strict_add_signed(if counts { sign } else { 0 });
        };
        let Some(entry) = task.service.and_then(|service| self.services.get_mut(service)) else { return };
        let goal = goal(entry.mode);
        let stored = !task.removed;
        let running = stored && task.state == TaskState::Running && task.desired == goal;
        let counts = &mut entry.counts;
        add(&mut counts.tasks, stored);
        add(&mut counts.running, running);
        add(&mut counts.observed_running, stored && task.state == TaskState::Running);
        add(&mut counts.pending, stored && task.state <= TaskState::Pending && task.desired <= goal);
        add(&mut counts.wanted, is_wanted(task, goal));
        add(&mut counts.wanted_running, stored && task.desired == TaskState::Running);
        if let Some(node) = task.node.and_then(|node| self.nodes.get_mut(node)) {
            add(&mut node.running, running);
        }
    }
}

fn is_wanted(task: &TaskEntry, goal: TaskState) -> bool {
    let is_over = goal == TaskState::Complete && task.state > TaskState::Running;
    !task.removed && task.desired <= goal && !is_over
}

/// The desired state of a task that is meant to run.
fn goal(mode: ServiceMode) -> TaskState {
    if mode.is_job() { TaskState::Complete } else { TaskState::Running }
}
