//! The replicated object store of one manager (spec control-plane 4).
//!
//! Objects are immutable behind `Arc`. The logs, stores and watchers of all managers share them, so applying an entry
//! only swaps pointers. A store does not depend on Raft: a [`Transaction`] yields a [`ChangeSet`], and the owner of
//! the store decides when to apply it.
mod addresses;
mod change;
mod facts;
mod hashes;
mod jobs;
mod known_hashes;
mod ports;
mod slots;
mod transaction;

pub use addresses::AddressUse;
pub use change::{Change, ChangeSet, Delta, ObjectChange};
pub(crate) use facts::emit_facts;
pub(crate) use jobs::Completed;
pub(crate) use known_hashes::KnownHashes;
pub(crate) use transaction::Ids;
pub use transaction::{StoreError, Transaction};

use std::sync::Arc;

use self::hashes::{Hashes, LazyHashes};
use self::jobs::JobIndex;
use self::ports::PublishedPorts;
use self::slots::SlotIndex;
use crate::kernel::{Digest, SortedMap, StateDigest};
use crate::model::spec::TransportProtocol;
use crate::model::{
    Cluster, File, FileId, FileKind, Network, NetworkId, Node, NodeId, PagedMap, Service, ServiceId, Slot,
    Task, TaskId,
};

/// Maximum number of changes in one transaction of a batch (spec control-plane 1.1).
pub(crate) const CHANGES_PER_TRANSACTION_MAX: usize = 200;
/// Maximum encoded size of a transaction: 1.5 MiB (spec control-plane 1.1).
pub(crate) const TRANSACTION_BYTES_MAX: u64 = 1_572_864;
/// Encoded size at which a batch is committed early: three quarters of the maximum (spec control-plane 1.1).
pub(crate) const BATCH_BYTES: u64 = TRANSACTION_BYTES_MAX / 4 * 3;

/// All objects of the swarm, as one manager knows them.
#[derive(Clone, Debug, Default)]
pub struct Store {
    cluster: Option<Arc<Cluster>>,
    nodes: PagedMap<NodeId, Arc<Node>>,
    services: PagedMap<ServiceId, Arc<Service>>,
    tasks: PagedMap<TaskId, Arc<Task>>,
    networks: PagedMap<NetworkId, Arc<Network>>,
    files: PagedMap<FileId, Arc<File>>,
    tasks_of_service: SlotIndex,
    jobs: JobIndex,
    /// The tasks of each node, in id order.
    tasks_of_node: PagedMap<NodeId, Vec<TaskId>>,
    /// Services by name in lower case, because names are unique regardless of case.
    service_names: SortedMap<String, ServiceId>,
    network_names: SortedMap<String, NetworkId>,
    file_names: SortedMap<(FileKind, String), FileId>,
    /// Services by published port.
    published_ports: PublishedPorts,
    hashes: LazyHashes,
}

impl Store {
    /// The cluster object, once there is one.
    #[must_use]
    pub fn cluster(&self) -> Option<&Arc<Cluster>> {
        self.cluster.as_ref()
    }

    /// The node with this id.
    #[must_use]
    pub fn node(&self, id: NodeId) -> Option<&Arc<Node>> {
        self.nodes.get(id)
    }

    /// The service with this id.
    #[must_use]
    pub fn service(&self, id: ServiceId) -> Option<&Arc<Service>> {
        self.services.get(id)
    }

    /// The task with this id.
    #[must_use]
    pub fn task(&self, id: TaskId) -> Option<&Arc<Task>> {
        self.tasks.get(id)
    }

    /// The network with this id.
    #[must_use]
    pub fn network(&self, id: NetworkId) -> Option<&Arc<Network>> {
        self.networks.get(id)
    }

    /// The secret or config with this id.
    #[must_use]
    pub fn file(&self, id: FileId) -> Option<&Arc<File>> {
        self.files.get(id)
    }

    /// All nodes in id order.
    pub fn nodes(&self) -> impl Iterator<Item = &Arc<Node>> {
        self.nodes.values()
    }

    /// The number of nodes.
    #[must_use]
    pub fn node_count(&self) -> usize {
        self.nodes.len()
    }

    /// All services in id order.
    pub fn services(&self) -> impl DoubleEndedIterator<Item = &Arc<Service>> {
        self.services.values()
    }

    /// All tasks in id order.
    pub fn tasks(&self) -> impl Iterator<Item = &Arc<Task>> {
        self.tasks.values()
    }

    /// The number of tasks.
    #[must_use]
    pub fn task_count(&self) -> usize {
        self.tasks.len()
    }

    /// All networks in id order.
    pub fn networks(&self) -> impl Iterator<Item = &Arc<Network>> {
        self.networks.values()
    }

    /// All secrets and configs in id order.
    pub fn files(&self) -> impl Iterator<Item = &Arc<File>> {
        self.files.values()
    }

    /// The tasks of a service, ordered by slot, then by id.
    pub fn tasks_of_service(&self, service: ServiceId) -> impl Iterator<Item = &Arc<Task>> {
        self.tasks_of_service.of_service(service).map(|task| self.indexed(task))
    }

    /// The tasks of a job that have not ended, or have failed and are still meant to complete. They are ordered by slot,
    /// then by id.
    pub(crate) fn open_tasks_of_job(&self, service: ServiceId) -> impl Iterator<Item = &Arc<Task>> {
        self.jobs.open(service).map(|task| self.indexed(task))
    }

    /// The completed tasks of one iteration of a job, if it has any.
    pub(crate) fn completed_tasks(&self, service: ServiceId, iteration: u64) -> Option<&Completed> {
        self.jobs.completed(service, iteration)
    }

    /// The tasks of one slot of a service, in id order.
    pub fn tasks_of_slot(&self, service: ServiceId, slot: Slot) -> impl Iterator<Item = &Arc<Task>> {
        self.tasks_of_service.of_slot(service, slot).map(|task| self.indexed(task))
    }

    /// The tasks of a node, in id order.
    pub fn tasks_of_node(&self, node: NodeId) -> impl Iterator<Item = &Arc<Task>> {
        self.tasks_of_node.get(node).into_iter().flatten().map(|task| self.indexed(*task))
    }

    /// The service with this name, regardless of case.
    #[must_use]
    pub fn service_by_name(&self, name: &str) -> Option<&Arc<Service>> {
        self.services.get(*self.service_names.get(&name.to_lowercase())?)
    }

    /// The network with this name, regardless of case.
    #[must_use]
    pub fn network_by_name(&self, name: &str) -> Option<&Arc<Network>> {
        self.networks.get(*self.network_names.get(&name.to_lowercase())?)
    }

    /// The secret or config with this name, regardless of case.
    #[must_use]
    pub fn file_by_name(&self, kind: FileKind, name: &str) -> Option<&Arc<File>> {
        self.files.get(*self.file_names.get(&(kind, name.to_lowercase()))?)
    }

    /// The services that publish this port in either mode, in id order.
    pub(crate) fn services_on_port(
        &self,
        protocol: TransportProtocol,
        port: u16,
    ) -> impl Iterator<Item = ServiceId> {
        self.published_ports.services(protocol, port)
    }

    /// Applies the changes of a committed entry.
    pub(crate) fn apply(&mut self, changes: &Arc<ChangeSet>) {
        for change in changes.iter() {
            self.put(&change.object);
        }
        self.hashes.add(changes);
    }

    /// Hash over the sequence of applied change sets. Stores with the same applied index have the same hash.
    pub(crate) fn chain(&self) -> u64 {
        self.hashes.get().chain
    }

    /// The sum of object hashes, recomputed from all objects to check the running sum.
    pub(crate) fn recounted_sum(&self, known: &mut KnownHashes) -> u64 {
        let cluster = self.cluster.iter().map(change::hash_of);
        let nodes = self.nodes.values().map(|node| known.nodes.of(node.id, node));
        let services = self.services.values().map(|service| known.services.of(service.id, service));
        let tasks = self.tasks.values().map(change::hash_of);
        let networks = self.networks.values().map(change::hash_of);
        let files = self.files.values().map(change::hash_of);
        let all = cluster.chain(nodes).chain(services).chain(tasks).chain(networks).chain(files);
        all.fold(0, u64::wrapping_add)
    }

    /// The running sum of object hashes.
    pub(crate) fn sum(&self) -> u64 {
        self.hashes.get().sum
    }

    fn indexed(&self, task: TaskId) -> &Arc<Task> {
        self.tasks.get(task).expect("an index entry has a task")
    }

    /// Applies one change, and leaves the hashes as they are.
    pub(crate) fn put(&mut self, object: &ObjectChange) {
        match object {
            ObjectChange::Cluster(delta) => self.cluster.clone_from(&delta.new),
            ObjectChange::Node(delta) => {
                self.nodes.put(delta.id(), delta.new.clone());
            }
            ObjectChange::Service(delta) => self.put_service(delta),
            ObjectChange::Task(delta) => self.put_task(&delta.old, &delta.new),
            ObjectChange::Network(delta) => self.put_network(delta),
            ObjectChange::File(delta) => self.put_file(delta),
        }
    }

    fn put_task(&mut self, old: &Option<Arc<Task>>, new: &Option<Arc<Task>>) {
        let Task { id, job_iteration, .. } = **old.as_ref().or(new.as_ref()).expect("a change has an object");
        if job_iteration.is_some() {
            self.jobs.replace(old.as_deref(), new.as_deref());
        }
        if old.is_none() || new.is_none() {
            if let Some(old) = old {
                self.tasks_of_service.remove(old);
            }
            if let Some(new) = new {
                self.tasks_of_service.insert(new);
            }
        }
        let (before, after) = (old.as_ref().and_then(|t| t.node), new.as_ref().and_then(|t| t.node));
        if before != after {
            if let Some(node) = before {
                self.leaves_node(node, id);
            }
            if let Some(node) = after {
                self.joins_node(node, id);
            }
        }
        self.tasks.put(id, new.clone());
    }

    fn joins_node(&mut self, node: NodeId, task: TaskId) {
        if self.tasks_of_node.get(node).is_none() {
            self.tasks_of_node.put(node, Some(Vec::new()));
        }
        let tasks = self.tasks_of_node.get_mut(node).expect("it was added");
        if tasks.last().is_none_or(|last| *last < task) {
            tasks.push(task);
        } else if let Err(place) = tasks.binary_search(&task) {
            tasks.insert(place, task);
        }
    }

    fn leaves_node(&mut self, node: NodeId, task: TaskId) {
        let Some(tasks) = self.tasks_of_node.get_mut(node) else { return };
        if tasks.pop_if(|last| *last == task).is_none()
            && let Ok(place) = tasks.binary_search(&task)
        {
            tasks.remove(place);
        }
        if tasks.is_empty() {
            self.tasks_of_node.put(node, None);
        }
    }

    fn put_service(&mut self, delta @ Delta { old, new }: &Delta<Service>) {
        if let Some(old) = old {
            self.service_names.remove(&old.name().to_lowercase());
            self.published_ports.remove(old);
        }
        if let Some(new) = new {
            self.service_names.insert(new.name().to_lowercase(), new.id);
            self.published_ports.insert(new);
        }
        self.services.put(delta.id(), new.clone());
    }

    fn put_network(&mut self, delta @ Delta { old, new }: &Delta<Network>) {
        if let Some(old) = old {
            self.network_names.remove(&old.spec.annotations.name.to_lowercase());
        }
        if let Some(new) = new {
            self.network_names.insert(new.spec.annotations.name.to_lowercase(), new.id);
        }
        self.networks.put(delta.id(), new.clone());
    }

    fn put_file(&mut self, delta: &Delta<File>) {
        let key = |file: &File| (file.spec.kind, file.name().to_lowercase());
        match &delta.new {
            Some(new) => self.file_names.insert(key(new), new.id),
            None => self.file_names.remove(&key(delta.object())),
        };
        self.files.put(delta.id(), delta.new.clone());
    }
}

impl StateDigest for Store {
    fn digest(&self, digest: &mut Digest) {
        // The sum covers the objects, and the indexes follow from them.
        let Self {
            cluster: _,
            nodes: _,
            services: _,
            tasks: _,
            networks: _,
            files: _,
            tasks_of_service: _,
            jobs: _,
            tasks_of_node: _,
            service_names: _,
            network_names: _,
            file_names: _,
            published_ports: _,
            hashes,
        } = self;
        let Hashes { sum, chain } = hashes.get();
        digest.u64(sum);
        digest.u64(chain);
    }
}

#[cfg(test)]
mod tests;
