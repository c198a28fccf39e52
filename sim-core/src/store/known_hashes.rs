//! Hashes of nodes and services, kept from one recount of a store to the next because they take long to compute.
use std::sync::Arc;

use super::change::hash_of;
use crate::kernel::StateDigest;
use crate::model::{IdMap, Node, NodeId, ObjectId, Service, ServiceId};

/// The nodes and services of earlier recounts, with their hashes.
#[derive(Clone, Debug)]
pub(crate) struct KnownHashes {
    pub(super) nodes: Hashes<NodeId, Node>,
    pub(super) services: Hashes<ServiceId, Service>,
}

/// For each id, the object that was hashed last. It cannot change while it is held here.
#[derive(Clone, Debug)]
pub(super) struct Hashes<I, T>(IdMap<I, (Arc<T>, u64)>);

impl Default for KnownHashes {
    fn default() -> Self {
        KnownHashes { nodes: Hashes(IdMap::new()), services: Hashes(IdMap::new()) }
    }
}

impl<I: ObjectId, T: StateDigest> Hashes<I, T> {
    /// The hash of the object with this id.
    pub(super) fn of(&mut self, id: I, object: &Arc<T>) -> u64 {
        if let Some((known, hash)) = self.0.get(id)
            && Arc::ptr_eq(known, object)
        {
            return *hash;
        }
        let hash = hash_of(object);
        self.0.insert(id, (Arc::clone(object), hash));
        hash
    }
}
