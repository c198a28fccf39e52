//! The objects of the API.
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use sim_core::kernel::SimTime;
use sim_core::kernel::trace::FactId;

use super::{NodeId, PodId, SetId, WorkloadId};
use crate::fact::{Endpoint, Progress, SetStatus};
use crate::setup::{NodeSpec, Template, Workload};

/// A node.
#[derive(Clone, Debug)]
pub struct Node {
    /// Its machine.
    pub spec: Arc<NodeSpec>,
    /// False before it joins and after it is deleted.
    pub exists: bool,
    /// True if it is cordoned.
    pub is_cordoned: bool,
    /// False while `Ready` is `Unknown`.
    pub is_ready: bool,
    /// The fact that gave it the taint `unreachable:NoExecute`, if it has that.
    pub no_execute: Option<FactId>,
    /// The pods that are bound to it and have not ended.
    pub pods: BTreeSet<PodId>,
    pub(crate) requested: Requested,
}

/// What the pods of a node request, in millicores and bytes.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Requested {
    pub(crate) cpu: u64,
    pub(crate) memory: u64,
    /// With a default for each missing request, as the score for free capacity counts.
    pub(crate) assumed_cpu: u64,
    pub(crate) assumed_memory: u64,
}

impl Requested {
    pub(crate) fn of(template: &Template) -> Self {
        let (cpu, memory) = (template.requests.cpu, template.requests.memory);
        let or = |request, default| if request == 0 { default } else { request };
        Requested { cpu, memory, assumed_cpu: or(cpu, 100), assumed_memory: or(memory, 200 << 20) }
    }

    pub(crate) fn combine(self, other: Requested, operation: impl Fn(u64, u64) -> u64) -> Self {
        Requested {
            cpu: operation(self.cpu, other.cpu),
            memory: operation(self.memory, other.memory),
            assumed_cpu: operation(self.assumed_cpu, other.assumed_cpu),
            assumed_memory: operation(self.assumed_memory, other.assumed_memory),
        }
    }
}

/// A workload with its status.
#[derive(Clone, Debug)]
pub struct WorkloadObject {
    /// What the user wants.
    pub spec: Arc<Workload>,
    /// True once it is deleted.
    pub is_deleted: bool,
    /// Its sets, oldest first.
    pub sets: Vec<SetId>,
    /// How many pods it should have. Zero for a Job.
    pub desired: u64,
    /// The condition `Available` of a Deployment.
    pub is_available: Option<bool>,
    /// The reason of its condition `Progressing`.
    pub progress: Option<Progress>,
    /// The pods of a Job that have ended.
    pub job: JobStatus,
    /// When it last made progress, and through which fact.
    pub(crate) progressed: (SimTime, FactId),
    /// The counts of its last status: those of all sets, and the active pods of the new one.
    pub(crate) counts: (SetStatus, u64),
    /// The fact that last changed its spec.
    pub(crate) applied: FactId,
}

/// The status of a Job.
#[derive(Clone, Copy, Debug, Default)]
pub struct JobStatus {
    /// Pods that have succeeded.
    pub succeeded: u64,
    /// Pods that have failed, or were deleted before their end.
    pub failed: u64,
    /// True once it is complete or has failed.
    pub has_ended: bool,
    /// The failures since the last success, with the time of the latest one.
    pub(crate) recent_failures: (u32, SimTime),
    /// The latest fact that counts towards its end: a pod has ended, or its container was restarted.
    pub(crate) counted: Option<FactId>,
}

/// The pods of one template: a ReplicaSet, a revision of a DaemonSet, or a Job.
#[derive(Clone, Debug)]
pub struct PodSet {
    /// Its owner.
    pub workload: WorkloadId,
    /// Its template.
    pub template: Arc<Template>,
    /// Its revision. The highest is the current one.
    pub revision: u64,
    /// How many active pods a ReplicaSet should have.
    pub size: u64,
    /// What a ReplicaSet has last counted.
    pub status: SetStatus,
    /// Its pods that have not ended.
    pub pods: BTreeSet<PodId>,
    /// The number of its active pods.
    pub(crate) active: u64,
    /// The number of its active pods on each node.
    pub(crate) crowds: BTreeMap<NodeId, u32>,
    /// For each ready pod: since when it is ready, and through which fact.
    pub(crate) ready: BTreeSet<(SimTime, FactId)>,
    /// The replicas of its Deployment, and these with the surge, when that last set its size.
    pub(crate) sized_for: (u64, u64),
    /// The fact that set its size.
    pub(crate) sized: FactId,
    /// The deletions of pods that it has yet to replace.
    pub(crate) losses: VecDeque<FactId>,
}

/// The phase of a pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Phase {
    /// Its container has never started.
    Pending,
    /// Its container runs, or will be restarted.
    Running,
    /// It has ended with success.
    Succeeded,
    /// It has ended without.
    Failed,
}

/// A pod.
#[derive(Clone, Debug)]
pub struct Pod {
    /// Its set.
    pub set: SetId,
    /// Its number among the pods of all workloads with this name, from 1.
    pub number: u32,
    /// When it was created.
    pub created: SimTime,
    /// Its node.
    pub node: Option<NodeId>,
    /// The only node that a pod of a DaemonSet may go to.
    pub meant_for: Option<NodeId>,
    /// Its phase.
    pub phase: Phase,
    /// Since when it is ready, cut to seconds.
    pub ready_since: Option<SimTime>,
    /// How often its container was restarted.
    pub restarts: u32,
    /// The fact that made it terminate.
    pub deleted: Option<FactId>,
    /// True once it no longer exists.
    pub is_gone: bool,
    /// Why it fits on no node, as long as that is so.
    pub unschedulable: Option<Arc<str>>,
    /// Its endpoint.
    pub endpoint: Option<Endpoint>,
    pub(crate) uid: u64,
    /// The fact that created it.
    pub(crate) creation: FactId,
    /// The fact that last changed its node, phase or readiness, or ended it.
    pub(crate) changed: FactId,
}

impl Pod {
    /// True if it is gone, has succeeded or has failed.
    #[must_use]
    pub fn has_ended(&self) -> bool {
        self.is_gone || self.phase > Phase::Running
    }

    /// True if it is not terminating and has not ended.
    #[must_use]
    pub fn is_active(&self) -> bool {
        self.deleted.is_none() && !self.has_ended()
    }
}
