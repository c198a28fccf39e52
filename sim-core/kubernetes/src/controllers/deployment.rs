//! The Deployment controller: it only changes the sizes of ReplicaSets, and reports how far a rollout is.
mod sizes;

use sim_core::kernel::{SimDuration, SimTime};

pub use self::sizes::{Bounds, SetCounts, clean_up, recreate, roll, scale};
use crate::fact::{Fact, Progress, SetEvent, WorkloadEvent};
use crate::store::{SetId, SetStatus, Store, WorkloadId, stamp};

/// One pass. Returns when the deadline for progress ends.
pub(super) fn sync(store: &mut Store, id: WorkloadId) -> Option<SimTime> {
    let bounds = Bounds::of(&store[id].spec);
    let is_scaling = |set: &SetId| store[*set].size > 0 && store[*set].sized_for.0 != bounds.replicas;
    if store[id].sets.iter().any(is_scaling) {
        let sizes = scale(bounds, &counts(store, id));
        store.because(store[id].applied, |store| resize(store, id, bounds, &sizes, true));
        update_status(store, id, bounds, false);
        // The rollout goes on in the next pass.
        return Some(store.now);
    }
    let (new, recreates) = (store.current_set(id), store[id].spec.recreates);
    let is_busy = |set: &SetId| Some(*set) != new && (store[*set].size > 0 || !store[*set].pods.is_empty());
    let waits = recreates && store[id].sets.iter().any(is_busy);
    if !waits {
        create_new_set(store, id);
    }
    let counts = counts(store, id);
    let sizes = if recreates { recreate(bounds, &counts, waits) } else { roll(bounds, &counts) };
    resize(store, id, bounds, &sizes, false);
    update_status(store, id, bounds, true)
}

fn counts(store: &Store, id: WorkloadId) -> Vec<SetCounts> {
    let new = store.current_set(id);
    let counts = |set: &SetId| {
        let replica_set = &store[*set];
        SetCounts::new(
            replica_set.size,
            replica_set.status.available,
            Some(*set) == new,
            replica_set.sized_for.1,
        )
    };
    store[id].sets.iter().map(counts).collect()
}

fn create_new_set(store: &mut Store, id: WorkloadId) {
    let is_created = store.current_set(id).is_none();
    store.revise(id);
    if is_created {
        set_progress(store, id, Progress::NewReplicaSetCreated);
    }
}

fn resize(store: &mut Store, id: WorkloadId, bounds: Bounds, sizes: &[u64], is_scaling: bool) {
    for (set, size) in store[id].sets.clone().into_iter().zip(sizes.iter().copied()) {
        let is_change = store[set].size != size;
        if is_change || is_scaling {
            store[set].sized_for = (bounds.replicas, bounds.most());
        }
        if is_change {
            store[set].size = size;
            store[set].sized = store.record(Fact::Set(set, SetEvent::Size(size)));
        }
    }
}

fn set_progress(store: &mut Store, id: WorkloadId, progress: Progress) {
    store[id].progressed = (stamp(store.now), store.cause);
    if store[id].progress.replace(progress) != Some(progress) {
        store.record(Fact::Workload(id, WorkloadEvent::Progress(progress)));
    }
}

fn update_status(store: &mut Store, id: WorkloadId, bounds: Bounds, is_rolling: bool) -> Option<SimTime> {
    let mut all = SetStatus::default();
    for status in store[id].sets.iter().map(|set| store[*set].status) {
        all.active += status.active;
        all.ready += status.ready;
        all.available += status.available;
    }
    let new = store.current_set(id).map_or(0, |set| store[set].status.active);
    let (before, new_before) = std::mem::replace(&mut store[id].counts, (all, new));
    let is_available = all.available >= bounds.fewest();
    if store[id].is_available.replace(is_available) != Some(is_available) {
        store.record(Fact::Workload(id, WorkloadEvent::Available(is_available)));
    }
    let was_complete = store[id].progress == Some(Progress::NewReplicaSetAvailable);
    if !is_rolling || (was_complete && all.active == new) {
        return None;
    }
    let (since, last_progress) = store[id].progressed;
    if [new, all.active, all.available] == [bounds.replicas; 3] {
        set_progress(store, id, Progress::NewReplicaSetAvailable);
    } else if new > new_before
        || all.active - new < before.active - new_before
        || all.ready > before.ready
        || all.available > before.available
    {
        set_progress(store, id, Progress::ReplicaSetUpdated);
    } else if !was_complete && store.now > since + store[id].spec.deadline {
        store.because(last_progress, |store| set_progress(store, id, Progress::ProgressDeadlineExceeded));
    }
    let is_open =
        matches!(store[id].progress, Some(Progress::NewReplicaSetCreated | Progress::ReplicaSetUpdated));
    is_open.then(|| store[id].progressed.0 + store[id].spec.deadline + SimDuration::from_secs(1))
}
