//! The ReplicaSet controller: it keeps as many pods active as the size of a set says.
use std::cmp::Reverse;
use std::collections::BinaryHeap;

use sim_core::kernel::SimTime;

use crate::fact::{Deletion, Fact, SetEvent};
use crate::store::{Phase, PodId, SetId, SetStatus, Store, stamp};

/// The first rules by which pods are deleted. The lowest goes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Rank {
    is_bound: bool,
    phase: Phase,
    is_ready: bool,
    /// The active pods of its Deployment on its node.
    crowd: Reverse<u32>,
}

/// The active pods of a set, each with its rank. The ranks are not updated between two deletions.
#[must_use]
pub fn ranks(store: &Store, set: SetId) -> Vec<(PodId, Rank)> {
    let mut crowds = vec![0; store.machines()];
    for (node, pods) in store[store[set].workload].sets.iter().flat_map(|set| &store[*set].crowds) {
        crowds[node.0] += pods;
    }
    let mut ranks = Vec::with_capacity(store[set].pods.len());
    for (id, pod) in store[set].pods.iter().map(|id| (*id, &store[*id])).filter(|(_, pod)| pod.is_active()) {
        let (is_bound, is_ready) = (pod.node.is_some(), pod.ready_since.is_some());
        let crowd = Reverse(pod.node.map_or(0, |node| crowds[node.0]));
        ranks.push((id, Rank { is_bound, phase: pod.phase, is_ready, crowd }));
    }
    ranks
}

/// One pass. Returns when the next pod becomes available.
pub(super) fn sync(store: &mut Store, set: SetId) -> Option<SimTime> {
    if store[store[set].workload].is_deleted {
        return update_status(store, set);
    }
    let (count, size, sized) = (store[set].active, store[set].size, store[set].sized);
    for _ in count..size {
        let cause = store[set].losses.pop_front().unwrap_or(sized);
        store.because(cause, |store| store.create_pod(set, None));
    }
    store[set].losses.clear();
    if count > size {
        for pod in victims(store, set, (count - size) as usize) {
            store.because(sized, |store| store.delete_pod(pod, Deletion::Unwanted));
        }
    }
    update_status(store, set)
}

/// The first pods by rank. Among equals the younger goes first, on a logarithmic scale, and then the one with more restarts.
fn victims(store: &Store, set: SetId, count: usize) -> impl Iterator<Item = PodId> + use<> {
    let age = |since: SimTime| store.now.since(since).as_nanos().checked_ilog2();
    // The last of the victims so far is on top.
    let mut first: BinaryHeap<(Rank, _, PodId)> = BinaryHeap::new();
    for (id, rank) in ranks(store, set) {
        if first.len() < count || first.peek().is_some_and(|(last, ..)| rank <= *last) {
            let pod = &store[id];
            let key = (
                rank,
                (pod.ready_since.map(age), Reverse(pod.restarts), age(stamp(pod.created)), pod.uid),
                id,
            );
            if first.len() < count {
                first.push(key);
            } else if let Some(mut last) = first.peek_mut().filter(|last| key < **last) {
                *last = key;
            }
        }
    }
    first.into_sorted_vec().into_iter().map(|(.., id)| id)
}

fn update_status(store: &mut Store, id: SetId) -> Option<SimTime> {
    let (set, min_ready) = (&store[id], store[store[id].workload].spec.min_ready);
    let (mut young, mut next) = (0, None);
    for (since, _) in set.ready.iter().rev().take_while(|(since, _)| *since + min_ready > store.now) {
        (young, next) = (young + 1, Some(*since + min_ready));
    }
    let ready = set.ready.len() as u64;
    let status = SetStatus { active: set.active, ready, available: ready - young as u64 };
    if status != set.status {
        // More pods are available because of the one that became so last.
        let youngest = set.ready.iter().nth_back(young).filter(|_| status.available > set.status.available);
        let cause = youngest.map_or(store.cause, |(_, fact)| *fact);
        store[id].status = status;
        store.because(cause, |store| store.record(Fact::Set(id, SetEvent::Status(status))));
    }
    next
}
