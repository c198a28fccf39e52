//! The writes in the life of a pod.
use sim_core::kernel::SimTime;
use sim_core::kernel::trace::FactId;

use super::{NodeId, Phase, Pod, PodId, Requested, SetId, Store, stamp};
use crate::fact::{Deletion, Fact, PodEvent};
use crate::setup::Kind;

impl Store {
    /// Creates a pod. That of a DaemonSet is meant for a node.
    ///
    /// # Panics
    /// If there is no such set.
    pub fn create_pod(&mut self, set: SetId, meant_for: Option<NodeId>) -> PodId {
        let id = PodId(self.pods.len());
        let name = &self.workloads[self.sets[set.0].workload.0].spec.name;
        let (_, count) = self.names.get_mut(name).expect("every workload has its name");
        *count += 1;
        let (number, uid) = (*count, self.uids.next_u64());
        let creation = self.record(Fact::Pod(id, PodEvent::Created));
        self.pods.push(Pod {
            set,
            number,
            created: self.now,
            node: None,
            meant_for,
            phase: Phase::Pending,
            ready_since: None,
            restarts: 0,
            deleted: None,
            is_gone: false,
            unschedulable: None,
            endpoint: None,
            uid,
            creation,
            changed: creation,
        });
        self[set].pods.insert(id);
        self.tally(id, true);
        id
    }

    /// Binds a pod to a node.
    pub fn bind(&mut self, id: PodId, node: NodeId) {
        self[node].requested = self[node].requested.combine(Requested::of(self.template(id)), |a, b| a + b);
        self[node].pods.insert(id);
        self.change(id, PodEvent::Bound(node), |pod| (pod.node, pod.unschedulable) = (Some(node), None));
    }

    /// Notes that the container of a pod has been started this often.
    pub fn set_starts(&mut self, id: PodId, starts: u32) {
        if starts > 0 && self[id].phase == Phase::Pending {
            self.change(id, PodEvent::Running, |pod| pod.phase = Phase::Running);
        }
        if starts > self[id].restarts + 1 {
            self[id].restarts = starts - 1;
            let owner = self.owner(id);
            self[owner].job.counted = Some(self.record(Fact::Pod(id, PodEvent::Restarted(starts - 1))));
        }
    }

    /// Sets the condition `Ready` of a pod.
    pub fn set_pod_ready(&mut self, id: PodId, is_ready: bool) {
        if self[id].ready_since.is_some() != is_ready {
            let since = is_ready.then_some(stamp(self.now));
            self.change(id, PodEvent::Ready(is_ready), |pod| pod.ready_since = since);
        }
    }

    /// When a pod is available, if it stays as it is.
    pub(crate) fn available_from(&self, id: PodId) -> Option<SimTime> {
        let since = self[id].ready_since.filter(|_| self[id].is_active())?;
        Some(since + self[self.owner(id)].spec.min_ready)
    }

    pub(crate) fn is_available(&self, id: PodId) -> bool {
        self.available_from(id).is_some_and(|time| time <= self.now)
    }

    /// Ends a pod for good. It frees its node, but still exists.
    pub fn finish_pod(&mut self, id: PodId, has_succeeded: bool) {
        if self[id].has_ended() {
            return;
        }
        let phase = if has_succeeded { Phase::Succeeded } else { Phase::Failed };
        self.change(id, PodEvent::Finished(has_succeeded), |pod| pod.phase = phase);
        if self[id].deleted.is_none() {
            self.count_for_job(id, has_succeeded);
        }
        self.release(id);
        self.set_pod_ready(id, false);
    }

    /// Makes a pod terminate. One without a node is gone at once.
    pub fn delete_pod(&mut self, id: PodId, why: Deletion) {
        if !self[id].is_active() {
            return;
        }
        let fact = self.change(id, PodEvent::Deleting(why), |pod| pod.deleted = Some(pod.changed));
        if why != Deletion::Unwanted {
            self.count_for_job(id, false);
            let set = self[id].set;
            self[set].losses.push_back(fact);
        }
        if self[id].node.is_none() {
            self.because(fact, |store| store.remove_pod(id));
        }
    }

    /// Removes a pod.
    pub fn remove_pod(&mut self, id: PodId) {
        if !self[id].is_gone {
            self.release(id);
            self.change(id, PodEvent::Gone, |pod| (pod.is_gone, pod.ready_since) = (true, None));
        }
    }

    fn change(&mut self, id: PodId, event: PodEvent, change: impl FnOnce(&mut Pod)) -> FactId {
        self.tally(id, false);
        self[id].changed = self.record(Fact::Pod(id, event));
        change(&mut self[id]);
        self.tally(id, true);
        self[id].changed
    }

    /// Adds an active pod to the counts of its set, or takes it out. So a pass need not look at all pods.
    fn tally(&mut self, id: PodId, is_in: bool) {
        let pod = &self.pods[id.0];
        if !pod.is_active() {
            return;
        }
        let set = &mut self.sets[pod.set.0];
        set.active = if is_in { set.active + 1 } else { set.active - 1 };
        if let Some(crowd) = pod.node.map(|node| set.crowds.entry(node).or_default()) {
            *crowd = if is_in { *crowd + 1 } else { *crowd - 1 };
        }
        if let Some(key) = pod.ready_since.map(|since| (since, pod.changed)) {
            _ = if is_in { set.ready.insert(key) } else { set.ready.remove(&key) };
        }
    }

    fn release(&mut self, id: PodId) {
        let Pod { set, node, .. } = self[id];
        self[set].pods.remove(&id);
        if let Some(node) = node
            && self[node].pods.remove(&id)
        {
            let requested = Requested::of(self.template(id));
            self[node].requested = self[node].requested.combine(requested, |a, b| a - b);
        }
    }

    fn count_for_job(&mut self, id: PodId, has_succeeded: bool) {
        let (owner, now, fact) = (self.owner(id), stamp(self.now), self[id].changed);
        if let Kind::Job(_) = self[owner].spec.kind {
            let job = &mut self[owner].job;
            job.counted = Some(fact);
            job.succeeded += u64::from(has_succeeded);
            job.failed += u64::from(!has_succeeded);
            job.recent_failures = (if has_succeeded { 0 } else { job.recent_failures.0 + 1 }, now);
        }
    }
}
