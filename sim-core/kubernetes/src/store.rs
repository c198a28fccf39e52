//! The API server and etcd as one store. Each write records a fact, which is what watches see.
mod objects;
mod pods;

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::ops::{Index, IndexMut};
use std::sync::Arc;

use sim_core::kernel::trace::{FactId, Trace};
use sim_core::kernel::{SimTime, Stream};

pub(crate) use self::objects::Requested;
pub use self::objects::{JobStatus, Node, Phase, Pod, PodSet, WorkloadObject};
pub use crate::fact::SetStatus;
use crate::fact::{Fact, NodeEvent, SetEvent, WorkloadEvent};
pub use crate::ids::{NodeId, PodId, SetId, WorkloadId};
use crate::setup::{Kind, NodeSpec, Template, Workload};

macro_rules! lists {
    ($($id:ident $list:ident $object:ty),*) => {$(
        impl Index<$id> for Store {
            type Output = $object;
            fn index(&self, id: $id) -> &$object {
                &self.$list[id.0]
            }
        }

        impl IndexMut<$id> for Store {
            fn index_mut(&mut self, id: $id) -> &mut $object {
                &mut self.$list[id.0]
            }
        }

        impl Store {
            #[doc = concat!("All ", stringify!($list), " that have ever existed.")]
            pub fn $list(&self) -> impl Iterator<Item = ($id, &$object)> {
                self.$list.iter().enumerate().map(|(index, object)| ($id(index), object))
            }
        }
    )*};
}

lists!(NodeId nodes Node, WorkloadId workloads WorkloadObject, SetId sets PodSet, PodId pods Pod);

/// All objects of a cluster. Index it with their ids.
#[derive(Clone, Debug)]
pub struct Store {
    /// The time of all writes.
    pub(crate) now: SimTime,
    /// The cause of all writes.
    pub(crate) cause: FactId,
    pub(crate) trace: Trace<Fact>,
    nodes: Vec<Node>,
    workloads: Vec<WorkloadObject>,
    sets: Vec<PodSet>,
    pods: Vec<Pod>,
    /// The latest workload of each name, and the number of pods that had the name.
    names: BTreeMap<String, (WorkloadId, u32)>,
    uids: Stream,
}

/// Time stamps in objects have whole seconds.
pub(crate) fn stamp(time: SimTime) -> SimTime {
    SimTime::from_secs(time.since(SimTime::ZERO).as_secs())
}

impl Store {
    /// A store with these nodes, at time zero.
    #[must_use]
    pub fn new(nodes: &[NodeSpec], seed: u64) -> Self {
        let node = |spec: &NodeSpec| Node {
            spec: Arc::new(spec.clone()),
            exists: !spec.joins_later,
            is_cordoned: spec.is_cordoned,
            is_ready: true,
            no_execute: None,
            pods: BTreeSet::new(),
            requested: Requested::default(),
        };
        let mut store = Store {
            now: SimTime::ZERO,
            cause: FactId::START,
            trace: Trace::default(),
            nodes: nodes.iter().map(node).collect(),
            workloads: Vec::new(),
            sets: Vec::new(),
            pods: Vec::new(),
            names: BTreeMap::new(),
            uids: Stream::named(seed, "kubernetes/uids"),
        };
        store.record(Fact::Start);
        store
    }

    pub(crate) fn record(&mut self, fact: Fact) -> FactId {
        self.trace.add(self.now, self.cause, None, fact)
    }

    /// Does something for a cause of its own.
    pub(crate) fn because<R>(&mut self, cause: FactId, work: impl FnOnce(&mut Store) -> R) -> R {
        let earlier = std::mem::replace(&mut self.cause, cause);
        let result = work(self);
        self.cause = earlier;
        result
    }

    /// The number of machines, in the cluster or not.
    pub(crate) fn machines(&self) -> usize {
        self.nodes.len()
    }

    /// Adds a node to the cluster.
    pub fn join(&mut self, id: NodeId, spec: Arc<NodeSpec>) {
        let node = &mut self[id];
        (node.exists, node.is_ready, node.no_execute) = (true, true, None);
        (node.is_cordoned, node.spec) = (spec.is_cordoned, spec);
        self.record(Fact::Node(id, NodeEvent::Joined));
    }

    /// Cordons or uncordons a node.
    pub fn cordon(&mut self, id: NodeId, is_cordoned: bool) {
        if std::mem::replace(&mut self[id].is_cordoned, is_cordoned) != is_cordoned {
            self.record(Fact::Node(id, NodeEvent::Cordoned(is_cordoned)));
        }
    }

    /// Sets the condition `Ready` of a node. Returns the fact, or the present cause if nothing has changed.
    pub fn set_node_ready(&mut self, id: NodeId, is_ready: bool) -> FactId {
        if std::mem::replace(&mut self[id].is_ready, is_ready) == is_ready {
            return self.cause;
        }
        self.record(Fact::Node(id, NodeEvent::Ready(is_ready)))
    }

    pub(crate) fn set_no_execute(&mut self, id: NodeId, is_tainted: bool) {
        if self[id].no_execute.is_some() != is_tainted {
            let fact = self.record(Fact::Node(id, NodeEvent::Tainted(is_tainted)));
            self[id].no_execute = is_tainted.then_some(fact);
        }
    }

    /// The workload with this name, unless it is deleted.
    #[must_use]
    pub fn find(&self, name: &str) -> Option<WorkloadId> {
        self.names.get(name).map(|(id, _)| *id).filter(|id| !self[*id].is_deleted)
    }

    /// Creates a workload, or changes the one with its name.
    pub fn apply(&mut self, spec: Arc<Workload>) -> WorkloadId {
        let id = self.find(&spec.name).unwrap_or_else(|| self.add_workload(&spec));
        let kind = spec.kind;
        self[id].spec = spec;
        self[id].applied = self.record(Fact::Workload(id, WorkloadEvent::Applied));
        if let Kind::Deployment(replicas) = kind {
            self.set_desired(id, replicas);
        }
        id
    }

    fn add_workload(&mut self, spec: &Arc<Workload>) -> WorkloadId {
        let id = WorkloadId(self.workloads.len());
        self.workloads.push(WorkloadObject {
            spec: Arc::clone(spec),
            is_deleted: false,
            sets: Vec::new(),
            desired: 0,
            is_available: None,
            progress: None,
            job: JobStatus::default(),
            progressed: (self.now, self.cause),
            counts: Default::default(),
            applied: self.cause,
        });
        self.names.entry(spec.name.clone()).or_insert((id, 0)).0 = id;
        id
    }

    pub(crate) fn set_desired(&mut self, id: WorkloadId, desired: u64) {
        if std::mem::replace(&mut self[id].desired, desired) != desired {
            self.record(Fact::Workload(id, WorkloadEvent::Desired(desired)));
        }
    }

    pub(crate) fn delete_workload(&mut self, id: WorkloadId) {
        self.set_desired(id, 0);
        self[id].is_deleted = true;
        self[id].applied = self.record(Fact::Workload(id, WorkloadEvent::Deleted));
    }

    /// The set with the present template of a workload, if it has been created.
    #[must_use]
    pub fn current_set(&self, id: WorkloadId) -> Option<SetId> {
        let workload = &self[id];
        workload.sets.iter().rev().copied().find(|set| self[*set].template == workload.spec.template)
    }

    /// The set with the present template of a workload. It is created if necessary, and gets the highest revision.
    pub fn revise(&mut self, id: WorkloadId) -> SetId {
        let latest = self[id].sets.iter().map(|set| self[*set].revision).max().unwrap_or(0);
        let set = self.current_set(id).unwrap_or_else(|| self.add_set(id));
        if latest == 0 || self[set].revision < latest {
            self[set].revision = latest + 1;
            let applied = self[id].applied;
            self.because(applied, |store| store.record(Fact::Set(set, SetEvent::Revision(latest + 1))));
        }
        set
    }

    fn add_set(&mut self, workload: WorkloadId) -> SetId {
        let id = SetId(self.sets.len());
        self.sets.push(PodSet {
            workload,
            template: Arc::clone(&self[workload].spec.template),
            revision: 0,
            size: 0,
            status: SetStatus::default(),
            pods: BTreeSet::new(),
            active: 0,
            crowds: BTreeMap::new(),
            ready: BTreeSet::new(),
            sized_for: (0, 0),
            sized: self.cause,
            losses: VecDeque::new(),
        });
        self[workload].sets.push(id);
        id
    }

    /// The pods of all sets of a workload that have not ended.
    pub fn pods_of(&self, id: WorkloadId) -> impl Iterator<Item = PodId> {
        self[id].sets.iter().flat_map(|set| self[*set].pods.iter().copied())
    }

    /// The workload of a pod.
    #[must_use]
    pub fn owner(&self, pod: PodId) -> WorkloadId {
        self[self[pod].set].workload
    }

    /// The template of a pod.
    #[must_use]
    pub fn template(&self, pod: PodId) -> &Arc<Template> {
        &self[self[pod].set].template
    }

    /// `web-3`: the name of the workload, and the number of the pod.
    #[must_use]
    pub fn pod_name(&self, pod: PodId) -> String {
        format!("{}-{}", self[self.owner(pod)].spec.name, self[pod].number)
    }

    /// The pod with this name, even if it is gone.
    #[must_use]
    pub fn find_pod(&self, name: &str) -> Option<PodId> {
        let (workload, number) = name.rsplit_once('-')?;
        let number: u32 = number.parse().ok()?;
        let mut pods = self.pods().filter(|(_, pod)| pod.number == number).map(|(id, _)| id);
        pods.find(|id| self[self.owner(*id)].spec.name == workload)
    }
}
