//! The EndpointSlice controller: it lists the pods of a Service with their readiness.
use crate::fact::{Endpoint, Fact, PodEvent};
use crate::store::{Phase, PodId, Store};

/// Brings the endpoint of a pod up to date.
pub(super) fn sync(store: &mut Store, id: PodId) {
    let pod = &store[id];
    let is_listed = store[store.owner(id)].spec.has_service && pod.phase == Phase::Running && !pod.is_gone;
    let endpoint = is_listed.then_some(match (pod.ready_since.is_some(), pod.deleted.is_some()) {
        (true, false) => Endpoint::Ready,
        (false, false) => Endpoint::Unready,
        (true, true) => Endpoint::Draining,
        (false, true) => Endpoint::Terminating,
    });
    if std::mem::replace(&mut store[id].endpoint, endpoint) != endpoint {
        let cause = store.cause.max(store[id].changed);
        store.because(cause, |store| store.record(Fact::Pod(id, PodEvent::Endpoint(endpoint))));
    }
}
