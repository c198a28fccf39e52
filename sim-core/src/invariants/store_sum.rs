//! On every manager, the running sum of object hashes equals a full recount.

use super::Invariant;
use crate::cluster::SimulatedCluster;
use crate::kernel::SortedMap;
use crate::model::HostId;
use crate::store::{KnownHashes, Store};

/// Sweeps between two recounts. None is missed, because a wrong sum stays wrong.
const PERIOD: usize = 60;

/// In sweeps, recounts the stores that have changed.
///
/// Managers with equal chains have applied the same entries and must have the same sum. Only one of them is
/// recounted, and another one next time: recounting all of them would cost more and find the same defects.
#[derive(Clone, Debug, Default)]
pub(super) struct StoreSum {
    /// Chain of each host's store at the last recount.
    chains: SortedMap<HostId, u64>,
    sweeps: usize,
    hashes: KnownHashes,
}

impl Invariant for StoreSum {
    fn sweep(&mut self, cluster: &SimulatedCluster) -> Result<(), String> {
        self.sweeps += 1;
        if !self.sweeps.is_multiple_of(PERIOD) {
            return Ok(());
        }
        let mut changed = SortedMap::<u64, Vec<(HostId, &Store)>>::new();
        for (id, manager) in cluster.managers() {
            let chain = manager.store().chain();
            if self.chains.insert(id, chain) != Some(chain) {
                changed.entry(chain).or_default().push((id, manager.store()));
            }
        }
        changed.values().try_for_each(|alike| check(alike, self.sweeps / PERIOD, &mut self.hashes))
    }
}

/// Compares the sums of stores with equal chains, and recounts one of them.
fn check(alike: &[(HostId, &Store)], turn: usize, hashes: &mut KnownHashes) -> Result<(), String> {
    let (id, store) = alike[turn % alike.len()];
    let recounted = store.recounted_sum(hashes);
    if store.sum() != recounted {
        let running = store.sum();
        return Err(format!("{id:?} has the sum {running:016x}, but its objects add up to {recounted:016x}"));
    }
    match alike.iter().find(|(_, other)| other.sum() != recounted) {
        Some((other, _)) => {
            Err(format!("{other:?} and {id:?} have applied the same entries, but have different sums"))
        }
        None => Ok(()),
    }
}
