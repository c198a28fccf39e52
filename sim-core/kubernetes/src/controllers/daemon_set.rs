//! The DaemonSet controller: one pod on each node that its template selects, and rolling updates node by node.
use sim_core::kernel::{SimTime, Stream};

use crate::fact::Deletion;
use crate::scheduler::filters::is_repelled;
use crate::setup::Amount;
use crate::store::{NodeId, PodId, SetId, Store, WorkloadId};

/// The pods of a DaemonSet on one node.
#[derive(Clone, Copy, Default)]
struct Daemons {
    old: Option<PodId>,
    new: Option<PodId>,
    has_terminating: bool,
    should_run: bool,
}

impl Daemons {
    fn is_empty(self) -> bool {
        self.old.is_none() && self.new.is_none() && !self.has_terminating
    }
}

/// One pass. Returns when the next pod becomes available.
pub(super) fn sync(store: &mut Store, id: WorkloadId, rng: &mut Stream) -> Option<SimTime> {
    let set = store.revise(id);
    let mut nodes = survey(store, id, set);
    let desired = nodes.iter().filter(|(_, daemons)| daemons.should_run).count() as u64;
    store.set_desired(id, desired);
    for (node, _) in nodes.iter().filter(|(_, daemons)| daemons.should_run && daemons.is_empty()) {
        store.create_pod(set, Some(*node));
    }
    store[set].losses.clear();
    if nodes.iter().any(|(_, daemons)| daemons.old.is_some()) {
        rng.shuffle(&mut nodes);
        let spec = &store[id].spec;
        let surge = spec.max_surge.map_or(0, |amount| amount.rounded_up(desired));
        let unavailable = spec.max_unavailable.unwrap_or(Amount::Pods(1)).rounded_up(desired).max(1);
        if surge > 0 {
            update_with_surge(store, set, &nodes, surge)
        } else {
            update(store, &nodes, unavailable)
        }
    }
    store.pods_of(id).filter_map(|pod| store.available_from(pod)).filter(|time| *time > store.now).min()
}

/// The nodes that have a pod or should have one. Pods on nodes that are no longer selected are deleted.
fn survey(store: &mut Store, id: WorkloadId, set: SetId) -> Vec<(NodeId, Daemons)> {
    let template = store[set].template.clone();
    let mut nodes: Vec<(NodeId, Daemons)> = Vec::new();
    for (node, stored_node) in store.nodes() {
        let should_run = stored_node.exists
            && template.selects(&stored_node.spec.labels)
            && !is_repelled(stored_node, &template);
        nodes.push((node, Daemons { should_run, ..Daemons::default() }));
    }
    for pod in store.pods_of(id).collect::<Vec<_>>() {
        let Some(node) = store[pod].meant_for else { continue };
        let is_stranded = store[pod].node.is_none() && !store[node].exists;
        if is_stranded || !template.selects(&store[node].spec.labels) {
            store.delete_pod(pod, Deletion::Unwanted);
        }
        let daemons = &mut nodes[node.0].1;
        match (store[pod].is_active(), store[pod].set == set) {
            (false, _) => daemons.has_terminating = true,
            (true, true) => daemons.new = Some(pod),
            // After a second update with surge, the older of two old pods goes.
            (true, false) => {
                if let Some(older) = daemons.old.replace(pod) {
                    let surplus = if store.is_available(older) { pod } else { older };
                    daemons.old = Some(if surplus == pod { older } else { pod });
                    store.delete_pod(surplus, Deletion::Unwanted);
                }
            }
        }
    }
    nodes.retain(|(_, daemons)| daemons.should_run || !daemons.is_empty());
    nodes
}

/// Deletes old pods. Each is replaced when it has ended.
fn update(store: &mut Store, nodes: &[(NodeId, Daemons)], max_unavailable: u64) {
    let has_available =
        |daemons: &Daemons| daemons.new.or(daemons.old).is_some_and(|pod| store.is_available(pod));
    let mut unavailable = nodes.iter().filter(|(_, daemons)| !has_available(daemons)).count() as u64;
    for old in nodes.iter().filter_map(|(_, daemons)| daemons.old) {
        let is_available = store.is_available(old);
        if !is_available || unavailable < max_unavailable {
            unavailable += u64::from(is_available);
            store.delete_pod(old, Deletion::Unwanted);
        }
    }
}

/// Adds new pods beside old ones, and deletes an old one when its successor is available.
fn update_with_surge(store: &mut Store, set: SetId, nodes: &[(NodeId, Daemons)], max_surge: u64) {
    let is_surging =
        |daemons: &Daemons| daemons.old.and(daemons.new).is_some_and(|new| !store.is_available(new));
    let mut surging = nodes.iter().filter(|(_, daemons)| is_surging(daemons)).count() as u64;
    for (node, daemons) in nodes {
        let Some(old) = daemons.old else { continue };
        let is_available = store.is_available(old);
        match daemons.new {
            Some(new) if !is_available || store.is_available(new) => {
                store.delete_pod(old, Deletion::Unwanted)
            }
            None if daemons.should_run && (!is_available || surging < max_surge) => {
                surging += u64::from(is_available);
                store.create_pod(set, Some(*node));
            }
            Some(_) | None => {}
        }
    }
}
