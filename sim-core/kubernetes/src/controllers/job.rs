//! The Job controller: it runs pods until enough have succeeded, or too many have failed.
use sim_core::kernel::{SimDuration, SimTime};

use crate::agenda::back_off;
use crate::fact::{Deletion, Fact, WorkloadEvent};
use crate::setup::JobSpec;
use crate::store::{PodId, Store, WorkloadId};

/// The controller looks this long after a pod has changed.
pub(crate) const BATCH_PERIOD: SimDuration = SimDuration::from_secs(1);
const BACK_OFF_MAX: SimDuration = SimDuration::from_secs(600);

/// One pass. Returns when its back-off ends.
pub(super) fn sync(store: &mut Store, id: WorkloadId, spec: JobSpec) -> Option<SimTime> {
    let job = store[id].job;
    if job.has_ended {
        return None;
    }
    store.cause = job.counted.unwrap_or(store[id].applied);
    let set = store.revise(id);
    store[set].losses.clear();
    let active: Vec<PodId> = store.pods_of(id).filter(|pod| store[*pod].is_active()).collect();
    let restarts: u64 = active.iter().map(|pod| u64::from(store[*pod].restarts)).sum();
    let has_failed =
        job.failed > spec.backoff_limit || (spec.restarts_in_place && restarts >= spec.backoff_limit.max(1));
    if has_failed || job.succeeded >= spec.completions {
        store[id].job.has_ended = true;
        let event = if has_failed { WorkloadEvent::Failed } else { WorkloadEvent::Complete };
        store.cause = store.record(Fact::Workload(id, event));
        active.into_iter().for_each(|pod| store.delete_pod(pod, Deletion::Unwanted));
        return None;
    }
    let (failures, latest) = job.recent_failures;
    let (wanted, ready) =
        (spec.parallelism.min(spec.completions - job.succeeded), latest + back_off(failures, BACK_OFF_MAX));
    if ready > store.now {
        return Some(ready);
    }
    for _ in active.len() as u64..wanted {
        store.create_pod(set, None);
    }
    None
}
