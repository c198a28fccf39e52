//! The changes of a transaction: the payload of a Raft entry.
use std::sync::{Arc, OnceLock};

use crate::kernel::{Digest, StateDigest};
use crate::model::{
    Cluster, FactId, File, FileId, Network, NetworkId, Node, NodeId, Service, ServiceId, Task, TaskId,
};

/// An object before and after a change. At least one of the two is present.
#[derive(Clone, Debug)]
pub struct Delta<T> {
    /// Before; absent for a creation.
    pub old: Option<Arc<T>>,
    /// After; absent for a deletion.
    pub new: Option<Arc<T>>,
}

impl<T> Delta<T> {
    /// The object after the change, or the deleted one.
    #[must_use]
    pub fn object(&self) -> &Arc<T> {
        self.new.as_ref().or(self.old.as_ref()).expect("a change has an object")
    }
}

/// A change of one object of any kind.
#[derive(Clone, Debug)]
pub enum ObjectChange {
    /// The cluster object.
    Cluster(Delta<Cluster>),
    /// A node.
    Node(Delta<Node>),
    /// A service.
    Service(Delta<Service>),
    /// A task.
    Task(Delta<Task>),
    /// A network.
    Network(Delta<Network>),
    /// A secret or config.
    File(Delta<File>),
}

/// A change, and the fact that caused it.
#[derive(Clone, Debug)]
pub struct Change {
    /// The change.
    pub object: ObjectChange,
    /// The cause.
    pub cause: FactId,
}

/// All changes of one transaction, in order. The logs of all managers share it, and its hashes are computed at most once.
#[derive(Clone, Debug, Default)]
pub struct ChangeSet {
    changes: Vec<Change>,
    bytes: u64,
    sum_delta: OnceLock<u64>,
    digest: OnceLock<u64>,
}

impl ChangeSet {
    /// `bytes` is the estimate of their encoded size.
    pub(super) fn new(changes: Vec<Change>, bytes: u64) -> Self {
        ChangeSet { changes, bytes, ..ChangeSet::default() }
    }

    /// All changes in order.
    pub fn iter(&self) -> std::slice::Iter<'_, Change> {
        self.changes.iter()
    }

    /// The number of changes.
    #[allow(clippy::len_without_is_empty)] // A committed set is never empty.
    #[must_use]
    pub fn len(&self) -> usize {
        self.changes.len()
    }

    /// The change at a position.
    pub(crate) fn get(&self, position: usize) -> &Change {
        &self.changes[position]
    }

    /// Estimate of the encoded size.
    pub(crate) fn size_bytes(&self) -> u64 {
        self.bytes
    }

    /// The difference that the set makes to the store's sum of object hashes.
    pub(crate) fn sum_delta(&self) -> u64 {
        let deltas = self.changes.iter().map(|change| change.object.sum_delta());
        *self.sum_delta.get_or_init(|| deltas.fold(0, u64::wrapping_add))
    }

    /// Identifies the set: equal sets have equal digests.
    pub(crate) fn digest(&self) -> u64 {
        *self.digest.get_or_init(|| {
            let mut digest = Digest::new();
            digest.u64(self.changes.len() as u64);
            digest.u64(self.sum_delta());
            for change in &self.changes {
                digest.u64(change.object.key());
            }
            digest.finish()
        })
    }
}

impl ObjectChange {
    /// Estimate of the encoded size of the object.
    pub(crate) fn size_bytes(&self) -> u64 {
        match self {
            ObjectChange::Cluster(_) => 1_000,
            ObjectChange::Node(_) => 600,
            ObjectChange::Network(_) => 300,
            ObjectChange::File(delta) => {
                let spec = &delta.object().spec;
                100 + spec.data.len() as u64 + labels_bytes(&spec.annotations.labels)
            }
            ObjectChange::Service(delta) => {
                let spec = &delta.object().spec;
                400 + labels_bytes(&spec.annotations.labels) + task_spec_bytes(&spec.task)
            }
            ObjectChange::Task(delta) => 350 + task_spec_bytes(&delta.object().spec),
        }
    }

    fn sum_delta(&self) -> u64 {
        match self {
            ObjectChange::Cluster(delta) => delta.sum_delta(),
            ObjectChange::Node(delta) => delta.sum_delta(),
            ObjectChange::Service(delta) => delta.sum_delta(),
            ObjectChange::Task(delta) => delta.sum_delta(),
            ObjectChange::Network(delta) => delta.sum_delta(),
            ObjectChange::File(delta) => delta.sum_delta(),
        }
    }

    /// Encodes kind, id and operation in one number.
    fn key(&self) -> u64 {
        let (kind, id, deleted) = match self {
            ObjectChange::Cluster(delta) => (0, delta.object().id.0, delta.new.is_none()),
            ObjectChange::Node(delta) => (1, delta.object().id.0, delta.new.is_none()),
            ObjectChange::Service(delta) => (2, delta.object().id.0, delta.new.is_none()),
            ObjectChange::Task(delta) => (3, delta.object().id.0, delta.new.is_none()),
            ObjectChange::Network(delta) => (4, delta.object().id.0, delta.new.is_none()),
            ObjectChange::File(delta) => (5, delta.object().id.0, delta.new.is_none()),
        };
        (kind << 40) | (u64::from(deleted) << 32) | u64::from(id)
    }
}

impl<T: StateDigest> Delta<T> {
    fn sum_delta(&self) -> u64 {
        let new = self.new.as_ref().map_or(0, hash_of);
        let old = self.old.as_ref().map_or(0, hash_of);
        new.wrapping_sub(old)
    }
}

/// The hash of one object.
pub(super) fn hash_of<T: StateDigest>(object: &Arc<T>) -> u64 {
    let mut digest = Digest::new();
    object.digest(&mut digest);
    digest.finish()
}

macro_rules! delta_ids {
    ($($object:ty => $id:ty),*) => {$(
        impl Delta<$object> {
            /// The id of the changed object.
            #[must_use]
            pub fn id(&self) -> $id {
                self.object().id
            }
        }
    )*};
}

delta_ids!(Node => NodeId, Service => ServiceId, Task => TaskId, Network => NetworkId, File => FileId);

fn labels_bytes(labels: &crate::model::Labels) -> u64 {
    labels.iter().map(|(name, value)| (name.len() + value.len() + 8) as u64).sum()
}

fn task_spec_bytes(spec: &crate::model::TaskSpec) -> u64 {
    let container = &spec.container;
    let texts = container.env.iter().chain(&container.args).chain(&container.command);
    let lists: usize = texts.map(|text| text.len() + 4).sum();
    (container.image.len() + lists) as u64 + labels_bytes(&container.labels)
}
