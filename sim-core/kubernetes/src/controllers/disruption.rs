//! The disruption controller: it says whether a PodDisruptionBudget allows an eviction.
use crate::setup::{Budget, Kind};
use crate::store::{Phase, PodId, Store};

/// True if a pod may be evicted. An unready one may as long as the budget is met without it.
pub(crate) fn allows_eviction(store: &Store, pod: PodId) -> bool {
    let id = store.owner(pod);
    let (Kind::Deployment(replicas), Some(budget)) = (store[id].spec.kind, store[id].spec.budget) else {
        return true;
    };
    let required = match budget {
        Budget::MinAvailable(amount) => amount.rounded_up(replicas),
        Budget::MaxUnavailable(amount) => replicas.saturating_sub(amount.rounded_up(replicas)),
    };
    let ready: usize = store[id].sets.iter().map(|set| store[*set].ready.len()).sum();
    let others = ready as u64 - u64::from(store[pod].is_active() && store[pod].ready_since.is_some());
    store[pod].phase == Phase::Pending || others >= required
}
