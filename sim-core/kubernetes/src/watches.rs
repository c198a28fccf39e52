//! Who watches what: the work that each change of the store causes.
use sim_core::kernel::SimTime;
use sim_core::kernel::trace::FactId;

use crate::agenda::{ControllerWork, Work};
use crate::cluster::Cluster;
use crate::controllers::{BATCH_PERIOD, ORPHAN_DELAY, taint_eviction};
use crate::fact::{Fact, FactRecord, NodeEvent, PodEvent, SetEvent, WorkloadEvent};
use crate::setup::Kind;
use crate::store::{NodeId, Phase, PodId};

impl Cluster<'_> {
    /// Tells a fact to all who watch for it.
    pub(crate) fn announce(&mut self, record: &FactRecord) {
        let (now, cause) = (record.time, record.id);
        match record.fact {
            Fact::Node(node, event) => self.node_changed(cause, node, event),
            Fact::Workload(id, WorkloadEvent::Applied | WorkloadEvent::Deleted) => {
                self.wake_controller(now, cause, ControllerWork::Workload(id));
                self.proxies.notify(&self.store, &mut self.agenda, cause, &self.store[id].spec.name);
                // The workload may have gained or lost its Service.
                for pod in self.store.pods_of(id).filter(|pod| self.store[*pod].phase == Phase::Running) {
                    if self.store[pod].endpoint.is_some() != self.store[id].spec.has_service {
                        self.agenda.after(now, cause, Work::Controller(ControllerWork::Endpoint(pod)));
                    }
                }
            }
            Fact::Set(set, event) => {
                if let SetEvent::Size(_) = event {
                    self.wake_controller(now, cause, ControllerWork::ReplicaSet(set));
                }
                self.wake_controller(now, cause, ControllerWork::Workload(self.store[set].workload));
            }
            Fact::Pod(pod, ref event) => self.pod_changed(cause, pod, event),
            Fact::Start
            | Fact::Step(_)
            | Fact::Refused(_)
            | Fact::Majority(_)
            | Fact::LeaderLost
            | Fact::Elected(_)
            | Fact::Brake(..)
            | Fact::Workload(..)
            | Fact::Container(..) => {}
        }
    }

    fn wake_controller(&mut self, time: SimTime, cause: FactId, work: ControllerWork) {
        self.agenda.after(time, cause, Work::Controller(work));
    }

    fn retry_unschedulable(&mut self, cause: FactId) {
        if self.scheduler.retry(cause) {
            self.agenda.after(self.store.now, cause, Work::Scheduler);
        }
    }

    fn node_changed(&mut self, cause: FactId, node: NodeId, event: NodeEvent) {
        let now = self.store.now;
        match event {
            NodeEvent::Tainted(true) => {
                return taint_eviction::set_timers(&self.store, &mut self.agenda, node, cause);
            }
            NodeEvent::Tainted(false) | NodeEvent::Drained => return,
            NodeEvent::Deleted => {
                self.wake_controller(now + ORPHAN_DELAY, cause, ControllerWork::Orphans(node));
                self.wake_controller(now, cause, ControllerWork::SetBrakes);
            }
            NodeEvent::Joined | NodeEvent::Changed => {
                self.wake_controller(now, cause, ControllerWork::SetBrakes)
            }
            NodeEvent::Cordoned(_) | NodeEvent::Ready(_) => {}
        }
        self.store.because(cause, |store| self.controllers.watch_node(store, &mut self.agenda, node));
        self.retry_unschedulable(cause);
        for (id, workload) in self.store.workloads() {
            if workload.spec.kind == Kind::DaemonSet && !workload.is_deleted {
                self.agenda.after(now, cause, Work::Controller(ControllerWork::Workload(id)));
            }
        }
    }

    fn pod_changed(&mut self, cause: FactId, pod: PodId, event: &PodEvent) {
        let (now, owner) = (self.store.now, self.store.owner(pod));
        match event {
            PodEvent::Created => {
                self.scheduler.add(pod);
                return self.agenda.after(now, cause, Work::Scheduler);
            }
            PodEvent::Bound(_) => return self.agenda.after(now, cause, Work::Pod(pod)),
            PodEvent::Endpoint(_) => {
                return self.proxies.notify(
                    &self.store,
                    &mut self.agenda,
                    cause,
                    &self.store[owner].spec.name,
                );
            }
            PodEvent::Unschedulable(_) | PodEvent::EvictionRefused => return,
            // The kubelet and the EndpointSlice controller race from here.
            PodEvent::Deleting(_) => self.agenda.after(now, cause, Work::Pod(pod)),
            PodEvent::Finished(_) | PodEvent::Gone => {
                self.retry_unschedulable(cause);
                if let Some(node) = self.store[pod].node.filter(|node| self.kubectl.is_draining(*node)) {
                    self.agenda.after(now, cause, Work::Drain(node));
                }
            }
            PodEvent::Running | PodEvent::Ready(_) | PodEvent::Restarted(_) => {}
        }
        let spec = &self.store[owner].spec;
        let (kind, waits_for_ends, has_service) = (spec.kind, spec.recreates, spec.has_service);
        if has_service || self.store[pod].endpoint.is_some() {
            self.wake_controller(now, cause, ControllerWork::Endpoint(pod));
        }
        let is_start = matches!(event, PodEvent::Running | PodEvent::Restarted(_));
        match kind {
            Kind::Deployment(_) | Kind::DaemonSet if is_start => {}
            Kind::Deployment(_) if waits_for_ends && *event == PodEvent::Gone => {
                self.wake_controller(now, cause, ControllerWork::Workload(owner))
            }
            Kind::Deployment(_) if *event == PodEvent::Gone => {}
            Kind::Deployment(_) => {
                self.wake_controller(now, cause, ControllerWork::ReplicaSet(self.store[pod].set))
            }
            Kind::DaemonSet => self.wake_controller(now, cause, ControllerWork::Workload(owner)),
            Kind::Job(_) => self.wake_controller(now + BATCH_PERIOD, cause, ControllerWork::Workload(owner)),
        }
    }
}
