//! A write transaction. It sees its own changes in the store, and can be undone.
//!
//! The transaction changes the store in place and keeps a journal. At its end, the changes are undone and returned as
//! a change set, which is applied once it is committed: at once on a bench, after its way through Raft in a cluster.
use std::fmt;
use std::sync::Arc;

use super::Store;
use super::change::{Change, ChangeSet, Delta, ObjectChange};
use crate::kernel::SimTime;
use crate::model::{
    Cluster, FactId, File, FileId, Meta, Network, NetworkId, Node, NodeId, Service, ServiceId, Task, TaskId,
};

/// The next free number of each kind of object. The simulation assigns ids, not a manager, so that two managers that
/// both believe to be leader never assign the same one.
#[derive(Clone, Debug, Default)]
pub(crate) struct Ids {
    pub(crate) nodes: u32,
    pub(crate) services: u32,
    pub(crate) tasks: u32,
    pub(crate) networks: u32,
    pub(crate) files: u32,
}

impl Ids {
    /// The id for a new node.
    pub(crate) fn mint_node(&mut self) -> NodeId {
        self.nodes += 1;
        NodeId(self.nodes - 1)
    }

    /// The id for a new task.
    pub(crate) fn mint_task(&mut self) -> TaskId {
        self.tasks += 1;
        TaskId(self.tasks - 1)
    }
}

/// Why a write failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StoreError {
    /// An object with this id exists already.
    AlreadyExists,
    /// There is no object with this id.
    NotExist,
    /// Another object of this kind has this name.
    NameConflict,
    /// The object changed since it was read.
    SequenceConflict,
    /// A control loop abandoned its transaction, for this reason.
    Abandoned(&'static str),
}

impl fmt::Display for StoreError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            StoreError::AlreadyExists => "object already exists",
            StoreError::NotExist => "object does not exist",
            StoreError::NameConflict => "name conflicts with an existing object",
            StoreError::SequenceConflict => "update out of sequence",
            StoreError::Abandoned(reason) => reason,
        })
    }
}

/// The variant of [`ObjectChange`] for one kind of object.
type ChangeOf<T> = fn(Delta<T>) -> ObjectChange;

/// An open transaction. Reads go through [`Transaction::store`].
pub struct Transaction<'a> {
    store: &'a mut Store,
    ids: &'a mut Ids,
    now: SimTime,
    version: u64,
    cause: FactId,
    changes: Vec<Change>,
    bytes: u64,
}

impl<'a> Transaction<'a> {
    /// Opens a transaction. `version` is the commit index at this moment.
    pub(crate) fn new(
        store: &'a mut Store,
        ids: &'a mut Ids,
        now: SimTime,
        version: u64,
        cause: FactId,
    ) -> Self {
        Transaction { store, ids, now, version, cause, changes: Vec::new(), bytes: 0 }
    }

    /// The store, including the changes made so far.
    pub fn store(&self) -> &Store {
        self.store
    }

    /// The commit index when the transaction began.
    pub(crate) fn version(&self) -> u64 {
        self.version
    }

    /// The time of the transaction.
    #[must_use]
    pub fn now(&self) -> SimTime {
        self.now
    }

    /// Sets the cause of all further changes.
    pub fn set_cause(&mut self, cause: FactId) {
        self.cause = cause;
    }

    /// The cause of the next change.
    #[must_use]
    pub fn cause(&self) -> FactId {
        self.cause
    }

    /// The id for a new task.
    pub fn mint_task(&mut self) -> TaskId {
        self.ids.mint_task()
    }

    /// The id for a new node.
    pub fn mint_node(&mut self) -> NodeId {
        self.ids.mint_node()
    }

    /// The id for a new service.
    pub fn mint_service(&mut self) -> ServiceId {
        self.ids.services += 1;
        ServiceId(self.ids.services - 1)
    }

    /// The id for a new network.
    pub fn mint_network(&mut self) -> NetworkId {
        self.ids.networks += 1;
        NetworkId(self.ids.networks - 1)
    }

    /// The id for a new secret or config.
    pub fn mint_file(&mut self) -> FileId {
        self.ids.files += 1;
        FileId(self.ids.files - 1)
    }

    /// Creates a task.
    ///
    /// # Errors
    /// If the id is taken.
    pub fn create_task(&mut self, mut task: Task) -> Result<(), StoreError> {
        task.meta = self.created(self.store.task(task.id), None)?;
        self.write(ObjectChange::Task, None, Some(task))
    }

    /// Writes a task that was read before.
    ///
    /// # Errors
    /// If it changed since then or is gone.
    pub fn update_task(&mut self, mut task: Task) -> Result<(), StoreError> {
        let old = self.store.task(task.id).cloned();
        task.meta = self.updated(old.as_ref().map(|old| old.meta), task.meta)?;
        self.write(ObjectChange::Task, old, Some(task))
    }

    /// Deletes a task.
    ///
    /// # Errors
    /// If it is gone.
    pub fn delete_task(&mut self, id: TaskId) -> Result<(), StoreError> {
        self.delete(ObjectChange::Task, self.store.task(id).cloned())
    }

    /// Creates a node.
    ///
    /// # Errors
    /// If the id is taken.
    pub fn create_node(&mut self, mut node: Node) -> Result<(), StoreError> {
        node.meta = self.created(self.store.node(node.id), None)?;
        self.write(ObjectChange::Node, None, Some(node))
    }

    /// Writes a node that was read before.
    ///
    /// # Errors
    /// If it changed since then or is gone.
    pub fn update_node(&mut self, mut node: Node) -> Result<(), StoreError> {
        let old = self.store.node(node.id).cloned();
        node.meta = self.updated(old.as_ref().map(|old| old.meta), node.meta)?;
        self.write(ObjectChange::Node, old, Some(node))
    }

    /// Deletes a node.
    ///
    /// # Errors
    /// If it is gone.
    pub fn delete_node(&mut self, id: NodeId) -> Result<(), StoreError> {
        self.delete(ObjectChange::Node, self.store.node(id).cloned())
    }

    /// Creates a service.
    ///
    /// # Errors
    /// If the id or the name is taken.
    pub fn create_service(&mut self, mut service: Service) -> Result<(), StoreError> {
        service.meta =
            self.created(self.store.service(service.id), self.store.service_by_name(service.name()))?;
        self.write(ObjectChange::Service, None, Some(service))
    }

    /// Writes a service that was read before.
    ///
    /// # Errors
    /// If it changed since then or is gone.
    pub fn update_service(&mut self, mut service: Service) -> Result<(), StoreError> {
        let old = self.store.service(service.id).cloned();
        service.meta = self.updated(old.as_ref().map(|old| old.meta), service.meta)?;
        self.write(ObjectChange::Service, old, Some(service))
    }

    /// Deletes a service.
    ///
    /// # Errors
    /// If it is gone.
    pub fn delete_service(&mut self, id: ServiceId) -> Result<(), StoreError> {
        self.delete(ObjectChange::Service, self.store.service(id).cloned())
    }

    /// Creates a network.
    ///
    /// # Errors
    /// If the id or the name is taken.
    pub fn create_network(&mut self, mut network: Network) -> Result<(), StoreError> {
        network.meta = self.created(
            self.store.network(network.id),
            self.store.network_by_name(&network.spec.annotations.name),
        )?;
        self.write(ObjectChange::Network, None, Some(network))
    }

    /// Writes a network that was read before.
    ///
    /// # Errors
    /// If it changed since then or is gone.
    pub fn update_network(&mut self, mut network: Network) -> Result<(), StoreError> {
        let old = self.store.network(network.id).cloned();
        network.meta = self.updated(old.as_ref().map(|old| old.meta), network.meta)?;
        self.write(ObjectChange::Network, old, Some(network))
    }

    /// Deletes a network.
    ///
    /// # Errors
    /// If it is gone.
    pub fn delete_network(&mut self, id: NetworkId) -> Result<(), StoreError> {
        self.delete(ObjectChange::Network, self.store.network(id).cloned())
    }

    /// Creates a secret or config.
    ///
    /// # Errors
    /// If the id is taken, or the name by another one of its kind.
    pub fn create_file(&mut self, mut file: File) -> Result<(), StoreError> {
        file.meta =
            self.created(self.store.file(file.id), self.store.file_by_name(file.spec.kind, file.name()))?;
        self.write(ObjectChange::File, None, Some(file))
    }

    /// Writes a secret or config that was read before.
    ///
    /// # Errors
    /// If it changed since then or is gone.
    pub fn update_file(&mut self, mut file: File) -> Result<(), StoreError> {
        let old = self.store.file(file.id).cloned();
        file.meta = self.updated(old.as_ref().map(|old| old.meta), file.meta)?;
        self.write(ObjectChange::File, old, Some(file))
    }

    /// Deletes a secret or config.
    ///
    /// # Errors
    /// If it is gone.
    pub fn delete_file(&mut self, id: FileId) -> Result<(), StoreError> {
        self.delete(ObjectChange::File, self.store.file(id).cloned())
    }

    /// Creates the cluster object.
    ///
    /// # Errors
    /// If it exists already.
    pub fn create_cluster(&mut self, mut cluster: Cluster) -> Result<(), StoreError> {
        cluster.meta = self.created(self.store.cluster(), None)?;
        self.write(ObjectChange::Cluster, None, Some(cluster))
    }

    /// Writes a cluster that was read before.
    ///
    /// # Errors
    /// If it changed since then or is gone.
    pub fn update_cluster(&mut self, mut cluster: Cluster) -> Result<(), StoreError> {
        let old = self.store.cluster().cloned();
        cluster.meta = self.updated(old.as_ref().map(|old| old.meta), cluster.meta)?;
        self.write(ObjectChange::Cluster, old, Some(cluster))
    }

    /// The number of changes made so far.
    pub fn change_count(&self) -> usize {
        self.changes.len()
    }

    /// Estimated encoded size of the changes made so far.
    pub fn size_bytes(&self) -> u64 {
        self.bytes
    }

    /// Undoes all changes in the store and returns them, to be proposed.
    pub(crate) fn into_changes(self) -> Arc<ChangeSet> {
        let Transaction { store, mut changes, bytes, .. } = self;
        for change in changes.iter().rev() {
            store.put(&change.object.reversed());
        }
        changes.shrink_to_fit();
        Arc::new(ChangeSet::new(changes, bytes))
    }

    /// The meta data of a new object, unless the store has one with its id or with its name.
    fn created<T>(&self, same_id: Option<&T>, same_name: Option<&T>) -> Result<Meta, StoreError> {
        match (same_id, same_name) {
            (Some(_), _) => Err(StoreError::AlreadyExists),
            (None, Some(_)) => Err(StoreError::NameConflict),
            (None, None) => Ok(Meta { version: self.version, created_at: self.now, updated_at: self.now }),
        }
    }

    fn updated(&self, stored: Option<Meta>, given: Meta) -> Result<Meta, StoreError> {
        let stored = stored.ok_or(StoreError::NotExist)?;
        if stored.version != given.version {
            return Err(StoreError::SequenceConflict);
        }
        Ok(Meta { version: self.version, created_at: stored.created_at, updated_at: self.now })
    }

    fn delete<T>(&mut self, kind: ChangeOf<T>, old: Option<Arc<T>>) -> Result<(), StoreError> {
        self.write(kind, Some(old.ok_or(StoreError::NotExist)?), None)
    }

    fn write<T>(&mut self, kind: ChangeOf<T>, old: Option<Arc<T>>, new: Option<T>) -> Result<(), StoreError> {
        let object = kind(Delta { old, new: new.map(Arc::new) });
        self.store.put(&object);
        self.bytes += object.size_bytes();
        self.changes.push(Change { object, cause: self.cause });
        Ok(())
    }
}

impl ObjectChange {
    /// The change that undoes this one.
    fn reversed(&self) -> ObjectChange {
        match self {
            ObjectChange::Cluster(delta) => ObjectChange::Cluster(delta.reversed()),
            ObjectChange::Node(delta) => ObjectChange::Node(delta.reversed()),
            ObjectChange::Service(delta) => ObjectChange::Service(delta.reversed()),
            ObjectChange::Task(delta) => ObjectChange::Task(delta.reversed()),
            ObjectChange::Network(delta) => ObjectChange::Network(delta.reversed()),
            ObjectChange::File(delta) => ObjectChange::File(delta.reversed()),
        }
    }
}

impl<T> Delta<T> {
    fn reversed(&self) -> Self {
        Delta { old: self.new.clone(), new: self.old.clone() }
    }
}
