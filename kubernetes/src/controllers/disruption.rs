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
    let is_healthy = |other: &PodId| store[*other].is_active() && store[*other].ready_since.is_some();
    let others = store.pods_of(id).filter(|other| *other != pod).filter(is_healthy).count() as u64;
    store[pod].phase == Phase::Pending || others >= required
}
