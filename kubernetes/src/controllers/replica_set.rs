//! The ReplicaSet controller: it keeps as many pods active as the size of a set says.
use std::cmp::Reverse;
use std::collections::BTreeMap;

use sim_core::kernel::SimTime;

use crate::fact::{Deletion, Fact, SetEvent};
use crate::store::{NodeId, Phase, PodId, SetId, SetStatus, Store, stamp};

/// The first rules by which pods are deleted. The lowest goes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Rank {
    is_bound: bool,
    phase: Phase,
    is_ready: bool,
    /// The active pods of its Deployment on its node.
    crowd: Reverse<usize>,
}

/// The active pods of a set, each with its rank. The ranks are not updated between two deletions.
#[must_use]
pub fn ranks(store: &Store, set: SetId) -> Vec<(PodId, Rank)> {
    let mut crowds: BTreeMap<Option<NodeId>, usize> = BTreeMap::new();
    for pod in store.pods_of(store[set].workload).filter(|pod| store[*pod].is_active()) {
        *crowds.entry(store[pod].node).or_default() += 1;
    }
    let rank = |id: PodId| {
        let pod = &store[id];
        let (is_bound, is_ready) = (pod.node.is_some(), pod.ready_since.is_some());
        (id, Rank { is_bound, phase: pod.phase, is_ready, crowd: Reverse(crowds[&pod.node]) })
    };
    active(store, set).map(rank).collect()
}

fn active(store: &Store, set: SetId) -> impl Iterator<Item = PodId> {
    store[set].pods.iter().copied().filter(|pod| store[*pod].is_active())
}

/// One pass. Returns when the next pod becomes available.
pub(super) fn sync(store: &mut Store, set: SetId) -> Option<SimTime> {
    if store[store[set].workload].is_deleted {
        return update_status(store, set);
    }
    let (count, size, sized) = (active(store, set).count() as u64, store[set].size, store[set].sized);
    for _ in count..size {
        let cause = store[set].losses.pop_front().unwrap_or(sized);
        store.because(cause, |store| store.create_pod(set, None));
    }
    store[set].losses.clear();
    if count > size {
        for pod in by_rank(store, set).into_iter().take((count - size) as usize) {
            store.because(sized, |store| store.delete_pod(pod, Deletion::Unwanted));
        }
    }
    update_status(store, set)
}

/// Among equal ranks the younger goes first, on a logarithmic scale, and then the one with more restarts.
pub(super) fn by_rank(store: &Store, set: SetId) -> Vec<PodId> {
    let age = |since: SimTime| store.now.since(since).as_nanos().checked_ilog2();
    let key = |(id, rank): (PodId, Rank)| {
        let pod = &store[id];
        (rank, pod.ready_since.map(age), Reverse(pod.restarts), age(stamp(pod.created)), pod.uid, id)
    };
    let mut keys: Vec<_> = ranks(store, set).into_iter().map(key).collect();
    keys.sort_unstable();
    keys.into_iter().map(|(.., id)| id).collect()
}

fn update_status(store: &mut Store, set: SetId) -> Option<SimTime> {
    let (mut status, mut next) = (SetStatus::default(), None::<SimTime>);
    let mut youngest = None;
    for pod in active(store, set) {
        status.active += 1;
        let Some(from) = store.available_from(pod) else { continue };
        status.ready += 1;
        if from <= store.now {
            status.available += 1;
            youngest = youngest.max(Some(store[pod].changed));
        } else {
            next = Some(next.map_or(from, |next| next.min(from)));
        }
    }
    let before = std::mem::replace(&mut store[set].status, status);
    if before != status {
        let cause = youngest.filter(|_| status.available > before.available).unwrap_or(store.cause);
        store.because(cause, |store| store.record(Fact::Set(set, SetEvent::Status(status))));
    }
    next
}
