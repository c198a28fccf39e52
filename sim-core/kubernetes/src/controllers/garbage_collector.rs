//! The garbage collectors: they delete the pods of a deleted workload, and remove those of a deleted node.
use sim_core::kernel::SimDuration;

use crate::fact::Deletion;
use crate::store::{NodeId, PodId, Store, WorkloadId};

/// A missing node is in quarantine for 40 s, and the collector looks every 20 s. This is the mean.
pub(crate) const ORPHAN_DELAY: SimDuration = SimDuration::from_secs(50);

pub(super) fn delete_dependents(store: &mut Store, id: WorkloadId) {
    for pod in store.pods_of(id).collect::<Vec<PodId>>() {
        store.because(store[id].applied, |store| store.delete_pod(pod, Deletion::Unwanted));
    }
}

pub(super) fn remove_orphans(store: &mut Store, node: NodeId) {
    if !store[node].exists {
        for pod in store[node].pods.clone() {
            store.delete_pod(pod, Deletion::NodeDeleted);
            store.remove_pod(pod);
        }
    }
}
