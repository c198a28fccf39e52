//! The controller manager, with one file for each controller. What is public lets recordings check single decisions.
mod daemon_set;
pub mod deployment;
pub(crate) mod disruption;
mod endpoint_slice;
mod garbage_collector;
mod job;
mod node_lifecycle;
pub mod replica_set;
pub(crate) mod taint_eviction;

use sim_core::kernel::trace::FactId;
use sim_core::kernel::{SimTime, Stream};

pub(crate) use self::garbage_collector::ORPHAN_DELAY;
pub(crate) use self::job::BATCH_PERIOD;
use self::node_lifecycle::NodeLifecycle;
use crate::agenda::{Agenda, Duty, Work};
use crate::hosts::Hosts;
use crate::setup::Kind;
use crate::store::{NodeId, Store, WorkloadId};

/// The memory of the leading controller manager.
#[derive(Debug)]
pub(crate) struct ControllerManager {
    nodes: NodeLifecycle,
    /// The work that came up while nobody could do it.
    put_off: Vec<(FactId, Duty)>,
    rng: Stream,
}

impl ControllerManager {
    pub(crate) fn new(seed: u64) -> Self {
        let mut rng = Stream::named(seed, "kubernetes/controllers");
        ControllerManager { nodes: NodeLifecycle::new(SimTime::ZERO, &mut rng), put_off: Vec::new(), rng }
    }

    pub(crate) fn put_off(&mut self, cause: FactId, duty: Duty) {
        self.put_off.push((cause, duty));
    }

    /// Takes up the work that was put off.
    pub(crate) fn resume(&mut self, store: &Store, agenda: &mut Agenda) {
        for (cause, duty) in self.put_off.drain(..) {
            agenda.after(store.now, cause, Work::Controller(duty));
        }
    }

    /// Starts with empty memory. Taints are set anew, so that tolerations begin again.
    pub(crate) fn take_over(&mut self, store: &mut Store, agenda: &mut Agenda) {
        self.nodes = NodeLifecycle::new(store.now, &mut self.rng);
        for node in (0..store.machines()).map(NodeId) {
            store.set_no_execute(node, false);
            self.watch_node(store, agenda, node);
        }
        self.resume(store, agenda);
    }

    /// Has the lease of a node watched, until it is renewed as usual.
    pub(crate) fn watch_node(&mut self, store: &Store, agenda: &mut Agenda, node: NodeId) {
        self.nodes.watch(store, agenda, node);
    }

    pub(crate) fn work(&mut self, store: &mut Store, agenda: &mut Agenda, hosts: &Hosts, duty: Duty) {
        let mut again = None;
        match duty {
            Duty::Workload(id) => again = self.sync(store, id),
            Duty::ReplicaSet(id) => again = replica_set::sync(store, id),
            Duty::Endpoint(pod) => endpoint_slice::sync(store, pod),
            Duty::MonitorNodes => self.nodes.monitor(store, agenda, hosts),
            Duty::SetBrakes => self.nodes.set_brakes(store, agenda),
            Duty::TaintNodes => again = self.nodes.taint(store),
            Duty::Evict(pod, taint) => taint_eviction::evict(store, pod, taint),
            Duty::Orphans(node) => garbage_collector::remove_orphans(store, node),
        }
        if let Some(time) = again {
            agenda.at(time, store.cause, Work::Controller(duty));
        }
    }

    /// One pass over a workload. Returns when the next one is due, even if nothing changes.
    fn sync(&mut self, store: &mut Store, id: WorkloadId) -> Option<SimTime> {
        if store[id].is_deleted {
            garbage_collector::delete_dependents(store, id);
            return None;
        }
        match store[id].spec.kind {
            Kind::Deployment(_) => deployment::sync(store, id),
            Kind::DaemonSet => daemon_set::sync(store, id, &mut self.rng),
            Kind::Job(spec) => job::sync(store, id, spec),
        }
    }
}
