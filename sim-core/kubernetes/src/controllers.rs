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
use crate::agenda::{Agenda, ControllerWork, Work};
use crate::hosts::Hosts;
use crate::setup::Kind;
use crate::store::{NodeId, Store, WorkloadId};

/// The memory of the leading controller manager.
#[derive(Debug)]
pub(crate) struct ControllerManager {
    nodes: NodeLifecycle,
    /// The work that came up while nobody could do it.
    put_off: Vec<(FactId, ControllerWork)>,
    rng: Stream,
}

impl ControllerManager {
    pub(crate) fn new(seed: u64) -> Self {
        let mut rng = Stream::named(seed, "kubernetes/controllers");
        ControllerManager { nodes: NodeLifecycle::new(SimTime::ZERO, &mut rng), put_off: Vec::new(), rng }
    }

    pub(crate) fn put_off(&mut self, cause: FactId, work: ControllerWork) {
        self.put_off.push((cause, work));
    }

    /// Takes up the work that was put off.
    pub(crate) fn resume(&mut self, store: &Store, agenda: &mut Agenda) {
        for (cause, work) in self.put_off.drain(..) {
            agenda.after(store.now, cause, Work::Controller(work));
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

    pub(crate) fn work(
        &mut self,
        store: &mut Store,
        agenda: &mut Agenda,
        hosts: &Hosts,
        work: ControllerWork,
    ) {
        let mut again = None;
        match work {
            ControllerWork::Workload(id) => again = self.sync(store, id),
            ControllerWork::ReplicaSet(id) => again = replica_set::sync(store, id),
            ControllerWork::Endpoint(pod) => endpoint_slice::sync(store, pod),
            ControllerWork::MonitorNodes => self.nodes.monitor(store, agenda, hosts),
            ControllerWork::SetBrakes => self.nodes.set_brakes(store, agenda),
            ControllerWork::TaintNodes => again = self.nodes.taint(store),
            ControllerWork::Evict(pod, taint) => taint_eviction::evict(store, pod, taint),
            ControllerWork::Orphans(node) => garbage_collector::remove_orphans(store, node),
        }
        if let Some(time) = again {
            agenda.at(time, store.cause, Work::Controller(work));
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
