//! The cluster from which trials fork, and what becomes of it if nothing is done.
use std::ops::Range;
use std::sync::{Arc, Mutex, PoisonError};

use scenarios::Cluster;
use scenarios::cluster::{Requests, millis, secs};
use sim_core::kernel::{SimDuration, SimTime, SortedMap};
use sim_core::model::initial_state::InitialState;
use sim_core::model::{Setup, TaskState};
use sim_core::record::Keep;

/// The time in which managers take up the unfinished work of a dump.
const RESUME_TIME: SimDuration = millis(200);
/// The control run goes this much further than a trial needs, so that trials of a similar length do not each extend it.
const CONTROL_MARGIN: SimDuration = secs(30);

/// A new cluster. If the set-up has unfinished work, it has run long enough for its managers to resume that.
/// `keep` says whether it keeps its facts.
#[must_use]
pub fn start_cluster(setup: Arc<Setup>, seed: u64, keep: Keep) -> Cluster {
    let mut tasks = setup.initial.existing.services.iter().flat_map(|service| &service.tasks);
    let is_unfinished =
        tasks.any(|task| task.state < TaskState::Running) || setup.initial_state != InitialState::default();
    let mut cluster = Cluster::new(setup, seed, keep);
    cluster.omit_learned_backends();
    if is_unfinished {
        cluster.run_for(RESUME_TIME);
    }
    cluster
}

/// Requests from outside to a published port, through these nodes in turn. None without nodes.
#[must_use]
pub fn through_nodes(service: &str, port: u16, nodes: &[String], name: String) -> Option<Requests> {
    let requests = Requests::to(service).port(port).with(|traffic| traffic.name = name);
    (!nodes.is_empty()).then(|| nodes.iter().fold(requests, |requests, node| requests.through(node)))
}

/// The outages of each service that has any, by its name.
type Outages = SortedMap<String, Vec<Range<SimTime>>>;

/// A cluster from which any thread can fork.
pub struct Base {
    // A cluster is large, and callers keep several bases on the stacks of their threads.
    cluster: Mutex<Box<Cluster>>,
    /// It only runs when a trial has found downtime, and only as far as trials have asked.
    control: Mutex<Option<ControlRun>>,
    /// The base of the first seed, if this one repeats it with a further seed. Its control run can replace the one of this base.
    first_seed_base: Option<Arc<Base>>,
}

/// A fork to which nothing is done.
struct ControlRun {
    cluster: Box<Cluster>,
    outages: Outages,
}

impl Base {
    /// Keeps a cluster as it is now.
    #[must_use]
    pub fn new(cluster: Cluster) -> Self {
        Base { cluster: Mutex::new(Box::new(cluster)), control: Mutex::new(None), first_seed_base: None }
    }

    /// Keeps a cluster that differs from that of `first` only in its seed. A seed decides when a program ends by itself, but not
    /// whether. So this cluster needs no control run while that of `first` has no outage.
    #[must_use]
    pub fn with_further_seed(cluster: Cluster, first: &Arc<Base>) -> Self {
        Base { first_seed_base: Some(Arc::clone(first)), ..Base::new(cluster) }
    }

    /// A copy of the cluster.
    #[must_use]
    pub fn fork(&self) -> Cluster {
        self.cluster.lock().unwrap_or_else(PoisonError::into_inner).fork()
    }

    /// The outages that services have anyway, at least until `end`.
    pub(crate) fn outages_without_actions(&self, end: SimTime) -> Outages {
        if self
            .first_seed_base
            .as_ref()
            .is_some_and(|first| first.outages_without_actions(end + CONTROL_MARGIN).is_empty())
        {
            return Outages::new();
        }
        let mut control = self.control.lock().unwrap_or_else(PoisonError::into_inner);
        let control = control.get_or_insert_with(|| {
            let mut cluster = self.fork().fork_without_traffic();
            cluster.omit_routing();
            ControlRun { cluster: Box::new(cluster), outages: Outages::new() }
        });
        if control.cluster.now() < end {
            control.cluster.run_for(end.since(control.cluster.now()) + CONTROL_MARGIN);
            let impacts = control.cluster.recording().impact().into_iter();
            let with_outages = impacts.filter(|impact| !impact.outages.is_empty());
            control.outages = with_outages.map(|impact| (impact.name, impact.outages)).collect();
        }
        control.outages.clone()
    }
}
