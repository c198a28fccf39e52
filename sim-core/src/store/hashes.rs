//! The hashes of a store, computed when they are read. Most runs never read them.
use std::sync::{Arc, OnceLock};

use super::ChangeSet;
use crate::kernel::Digest;

/// The most changes that wait to be hashed. They keep old versions of their objects in memory.
const PENDING_MAX: usize = 4_096;

/// The hashes after some change sets.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Hashes {
    /// Sum of the hashes of all objects. Equal stores have equal sums, in whatever order they were written.
    pub(super) sum: u64,
    /// Hash over the sequence of applied change sets.
    pub(super) chain: u64,
}

/// Earlier hashes, and the change sets that were applied since.
#[derive(Clone, Debug, Default)]
pub(super) struct LazyHashes {
    earlier: Hashes,
    pending: Vec<Arc<ChangeSet>>,
    /// The number of changes in them.
    changes: usize,
    current: OnceLock<Hashes>,
}

impl Hashes {
    fn after(self, changes: &ChangeSet) -> Self {
        let mut chain = Digest::new();
        chain.u64(self.chain);
        chain.u64(changes.digest());
        Hashes { sum: self.sum.wrapping_add(changes.sum_delta()), chain: chain.finish() }
    }
}

impl LazyHashes {
    pub(super) fn add(&mut self, changes: &Arc<ChangeSet>) {
        if self.current.get().is_some() || self.changes >= PENDING_MAX {
            (self.earlier, self.changes, self.current) = (self.get(), 0, OnceLock::new());
            self.pending.clear();
        }
        self.changes += changes.len();
        self.pending.push(Arc::clone(changes));
    }

    pub(super) fn get(&self) -> Hashes {
        *self.current.get_or_init(|| self.pending.iter().fold(self.earlier, |hashes, set| hashes.after(set)))
    }
}
