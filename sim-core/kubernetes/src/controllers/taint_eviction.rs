//! The taint eviction controller: it deletes the pods of a lost node when their toleration ends.
use sim_core::kernel::trace::FactId;

use crate::agenda::{Agenda, ControllerWork, Work};
use crate::fact::Deletion;
use crate::setup::Kind;
use crate::store::{NodeId, PodId, Store};

/// Sets a timer for each pod of a node that has just been tainted. Those of DaemonSets tolerate it for ever.
pub(crate) fn set_timers(store: &Store, agenda: &mut Agenda, node: NodeId, taint: FactId) {
    let ends = store.now + agenda.reaction();
    for pod in store[node].pods.iter().copied() {
        if store[store.owner(pod)].spec.kind != Kind::DaemonSet {
            agenda.at(
                ends + store.template(pod).toleration,
                taint,
                Work::Controller(ControllerWork::Evict(pod, taint)),
            );
        }
    }
}

/// Deletes a pod, unless its node has lost that taint since.
pub(super) fn evict(store: &mut Store, pod: PodId, taint: FactId) {
    if store[pod].node.is_some_and(|node| store[node].no_execute == Some(taint)) {
        store.delete_pod(pod, Deletion::Taint);
    }
}
