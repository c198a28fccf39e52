//! The input of a run: nodes, and everything that comes from outside.
pub(crate) mod traffic;
mod workload;

use std::collections::BTreeMap;
use std::sync::Arc;

use sim_core::kernel::{SimDuration, SimTime};
pub use sim_core::model::setup::kubernetes::{Amount, Budget};

use self::traffic::Traffic;
pub use self::workload::{
    Exit, JobSpec, Kind, OnSignal, Port, Probes, Program, Requirement, Template, Workload,
};
use crate::ids::NodeId;

/// The label with the zone of a node.
pub const ZONE: &str = "topology.kubernetes.io/zone";

/// Labels by name.
pub type Labels = BTreeMap<String, String>;

/// Everything that a run depends on, except its seed and its end.
#[derive(Clone, Debug)]
pub struct Setup {
    /// All machines. A [`NodeId`] is an index into them.
    pub nodes: Vec<NodeSpec>,
    /// What comes from outside, each with its time, in order.
    pub steps: Vec<(SimTime, Action)>,
    /// Sources of requests.
    pub traffic: Vec<Traffic>,
    /// True if the control plane runs on none of the nodes, and never fails. Default false.
    pub has_external_control_plane: bool,
    /// True for the fake kubelets of the recordings: kubelets notice everything at once, and know without probes when a program
    /// is ready. Default false.
    pub has_prompt_kubelets: bool,
    /// Each reaction to a change takes between a quarter of this and all of it. Default 20 ms.
    pub slowest_reaction: SimDuration,
    /// A time at which the leading controller manager renews its lease. Default: a random one.
    pub leader_renews_at: Option<SimTime>,
    /// Decides among the nodes with the highest score, before chance does. Default: empty.
    pub tie_breaker: Arc<TieBreaker>,
}

/// For each workload and node, how many pods it should have there from each of these times on. The times ascend.
type TieBreaker = BTreeMap<String, BTreeMap<NodeId, Vec<(SimTime, u32)>>>;

impl Default for Setup {
    fn default() -> Self {
        Setup {
            nodes: Vec::new(),
            steps: Vec::new(),
            traffic: Vec::new(),
            has_external_control_plane: false,
            has_prompt_kubelets: false,
            slowest_reaction: SimDuration::from_millis(20),
            leader_renews_at: None,
            tie_breaker: Arc::default(),
        }
    }
}

/// What a node has, or what a pod requests.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Resources {
    /// Millicores.
    pub cpu: u64,
    /// Bytes.
    pub memory: u64,
    /// Extended resources, such as GPUs, by name.
    pub extended: BTreeMap<String, u64>,
}

impl Resources {
    /// Millicores and bytes.
    #[must_use]
    pub fn new(cpu: u64, memory: u64) -> Self {
        Resources { cpu, memory, extended: BTreeMap::new() }
    }
}

/// A machine.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodeSpec {
    /// Its name.
    pub name: String,
    /// What pods can request.
    pub capacity: Resources,
    /// Its labels, [`ZONE`] included.
    pub labels: Labels,
    /// The number of its [`Place::Site`].
    pub site: u32,
    /// True if it runs a member of the control plane.
    pub is_control_plane: bool,
    /// True if it has the taint of control-plane nodes.
    pub is_tainted: bool,
    /// True if it is cordoned when it joins.
    pub is_cordoned: bool,
    /// True if it is outside of the cluster until [`Action::Join`].
    pub joins_later: bool,
    /// True if it has no power at the start.
    pub is_off: bool,
    /// A time at which it renews its lease. Default: a random one.
    pub renews_at: Option<SimTime>,
}

impl NodeSpec {
    /// A worker that is in the cluster from the start.
    #[must_use]
    pub fn new(name: &str, capacity: Resources) -> Self {
        NodeSpec { name: name.to_owned(), capacity, ..NodeSpec::default() }
    }
}

/// One side of a cut.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Place {
    /// One machine.
    Node(NodeId),
    /// All machines with this number.
    Site(u32),
    /// An external control plane.
    ControlPlane,
}

/// Something that comes from outside.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// A request to the API. It fails while the control plane does not work.
    Kubectl(Command),
    /// A machine joins the cluster, as its spec says from now on.
    Join(NodeId, Arc<NodeSpec>),
    /// A machine loses power, and with it its containers.
    PowerOff(NodeId),
    /// The kubelet of a machine and its member of the control plane stop. Containers keep running.
    StopKubelet(NodeId),
    /// A machine gets power, or its kubelet starts.
    Start(NodeId),
    /// Nothing on a machine answers any more.
    Freeze(NodeId),
    /// It answers again.
    Thaw(NodeId),
    /// No packet passes from the first place to the second. Connections need both directions.
    Cut(Place, Place),
    /// Packets pass again from the first place to the second.
    Heal(Place, Place),
    /// A container of the workload with this name ends with exit code 137.
    KillContainer(String, Victim),
    /// The leading controller manager is killed, while another one waits.
    KillLeader,
}

/// Which running container of a workload is killed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Victim {
    /// The container of the nth active pod, counted from 0 in order of creation.
    Nth(usize),
    /// The container on this node.
    On(NodeId),
}

/// A command of kubectl. Workloads and pods are given by name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Creates or changes a workload. One of another kind, or a Job, is replaced.
    Apply(Arc<Workload>),
    /// Sets the replicas of a Deployment.
    Scale(String, u64),
    /// Sets the pod template.
    SetTemplate(String, Arc<Template>),
    /// `rollout undo`.
    Undo(String),
    /// Gives a Deployment a PodDisruptionBudget.
    SetBudget(String, Budget),
    /// Deletes a workload with its pods.
    Delete(String),
    /// Deletes a pod.
    DeletePod(String),
    /// `cordon`.
    Cordon(NodeId),
    /// `uncordon`. It also interrupts a drain of the node.
    Uncordon(NodeId),
    /// `drain --ignore-daemonsets`.
    Drain(NodeId),
    /// Sets the labels of a node, its taint, and whether it is a member of the control plane.
    ChangeNode(NodeId, Arc<NodeSpec>),
    /// `delete node`.
    DeleteNode(NodeId),
}
