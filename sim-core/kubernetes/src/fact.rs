//! Facts: what happened in a run, each with the fact that caused it.
use std::sync::Arc;

use sim_core::kernel::trace::Record;
use sim_core::kernel::{Digest, SimDuration, StateDigest};

use crate::ids::{NodeId, PodId, SetId, WorkloadId};

/// A fact with its number, time and cause.
pub type FactRecord = Record<Fact>;

/// Something that happened in a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fact {
    /// The run began.
    Start,
    /// The step with this index was taken.
    Step(usize),
    /// A step was refused, and changed nothing.
    Refused(Refusal),
    /// The control plane gained or lost the majority of its members.
    Majority(bool),
    /// The leading controller manager stopped renewing its lease.
    LeaderLost,
    /// A controller manager took the lease, on this node unless the control plane is external.
    Elected(Option<NodeId>),
    /// A zone, or the nodes without one, began or ceased to hold back evictions.
    Brake(Arc<str>, Brake),
    /// Something happened to a node.
    Node(NodeId, NodeEvent),
    /// Something happened to a Deployment, DaemonSet or Job.
    Workload(WorkloadId, WorkloadEvent),
    /// Something happened to the pods of one template as a whole.
    Set(SetId, SetEvent),
    /// The API learned something about a pod.
    Pod(PodId, PodEvent),
    /// Something happened on the node of a pod, whether the API learns of it or not.
    Container(PodId, ContainerEvent),
}

/// Why a step changed nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// No majority of the control plane is up and connected.
    NoControlPlane,
    /// What it names does not exist.
    NotFound,
    /// There is no earlier revision to return to.
    NoHistory,
}

/// How a zone treats its lost nodes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Brake {
    /// It taints one every 10 s.
    #[default]
    Released,
    /// It taints one every 100 s, because most of its many nodes are lost.
    Slowed,
    /// It taints none, because most of its nodes are lost.
    MostLost,
    /// It taints none and takes its taints back, because all nodes of the cluster are lost.
    AllLost,
}

/// What happened to a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeEvent {
    /// It joined.
    Joined,
    /// Its labels or its role changed.
    Changed,
    /// It was cordoned or uncordoned.
    Cordoned(bool),
    /// `Ready` became true, or `Unknown`. The taint `unreachable:NoSchedule` follows it.
    Ready(bool),
    /// It got or lost the taint `unreachable:NoExecute`.
    Tainted(bool),
    /// `kubectl drain` has ended.
    Drained,
    /// It was deleted.
    Deleted,
}

/// What happened to a workload.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WorkloadEvent {
    /// It was created or changed.
    Applied,
    /// The replicas of a Deployment, or the nodes that should run a DaemonSet, changed.
    Desired(u64),
    /// The condition `Available` of a Deployment changed.
    Available(bool),
    /// The reason of its condition `Progressing` changed.
    Progress(Progress),
    /// A Job is `Complete`.
    Complete,
    /// A Job has `Failed`: `BackoffLimitExceeded`.
    Failed,
    /// It was deleted.
    Deleted,
}

/// The reason of the condition `Progressing`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Progress {
    /// The new set has been created.
    NewReplicaSetCreated,
    /// There are more new, ready or available pods than before, or fewer old ones.
    ReplicaSetUpdated,
    /// The rollout is complete.
    NewReplicaSetAvailable,
    /// Nothing has progressed for too long. Only then is the condition false.
    ProgressDeadlineExceeded,
}

/// What happened to a set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SetEvent {
    /// Its template became the current one, with this revision.
    Revision(u64),
    /// Its size changed.
    Size(u64),
    /// The counts of its pods changed.
    Status(SetStatus),
}

/// What the API learned about a pod.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PodEvent {
    /// It was created.
    Created,
    /// It fits on no node. The text is the first sentence of the scheduler's message.
    Unschedulable(Arc<str>),
    /// It was bound to a node.
    Bound(NodeId),
    /// Its container has started for the first time.
    Running,
    /// It became ready, or unready.
    Ready(bool),
    /// Its container has been restarted this often.
    Restarted(u32),
    /// It has ended for good, with or without success.
    Finished(bool),
    /// Its endpoint changed. `None` if it was removed.
    Endpoint(Option<Endpoint>),
    /// A disruption budget did not allow its eviction.
    EvictionRefused,
    /// It is terminating.
    Deleting(Deletion),
    /// It no longer exists.
    Gone,
}

/// The state of an endpoint.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Endpoint {
    /// Serving, and not terminating.
    Ready,
    /// Neither serving nor terminating.
    Unready,
    /// Serving and terminating.
    Draining,
    /// Terminating, and not serving.
    Terminating,
}

/// Why a pod is deleted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Deletion {
    /// Its controller no longer wants it.
    Unwanted,
    /// A user deleted it.
    ByHand,
    /// `kubectl drain` evicted it.
    Drain,
    /// It no longer tolerates that its node is lost.
    Taint,
    /// Its node was deleted.
    NodeDeleted,
}

/// What happened to the container of a pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ContainerEvent {
    /// Its image is being pulled.
    Pulling,
    /// Its image cannot be pulled.
    PullFailed,
    /// Its process runs.
    Started,
    /// It began or ceased to serve: it listens, has passed its startup probe, and neither hangs nor is frozen.
    Serves(bool),
    /// Its startup or liveness probe failed too often.
    ProbeFailed,
    /// It got SIGTERM.
    Signalled,
    /// Its process ended by itself or by a fault, with this code.
    Exited(u8),
    /// Its process ended because the kubelet stopped it.
    Stopped,
    /// It was lost with its machine.
    Lost,
    /// `CrashLoopBackOff`: its restart waits at least this long.
    BackOff(SimDuration),
}

impl StateDigest for Fact {
    fn digest(&self, digest: &mut Digest) {
        digest.debug(self);
    }
}

/// The counts of a set.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SetStatus {
    /// Pods that are not terminating and have not ended.
    pub active: u64,
    /// Active pods that are ready.
    pub ready: u64,
    /// Active pods that have been ready for `minReadySeconds`.
    pub available: u64,
}
