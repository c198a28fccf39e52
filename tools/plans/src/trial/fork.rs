//! What the trials of plans and audits share: the cluster that they fork, their users, and how they are run.
use std::sync::{Arc, Mutex, PoisonError};

use rayon::iter::{IndexedParallelIterator, IntoParallelIterator, ParallelIterator};
use scenarios::Cluster;
use scenarios::cluster::{Requests, millis};
use sim_core::internal::InitialState;
use sim_core::kernel::SimDuration;
use sim_core::model::{Setup, TaskState};
use sim_core::record::Keep;

/// The time in which managers take up the unfinished work of a dump.
const RESUME_TIME: SimDuration = millis(200);

/// A new cluster. If the set-up has unfinished work, it has run long enough for its managers to resume that.
/// `keep` says whether it keeps its facts.
pub(crate) fn start_cluster(setup: Arc<Setup>, seed: u64, keep: Keep) -> Cluster {
    let mut tasks = setup.initial.existing.services.iter().flat_map(|service| &service.tasks);
    let is_unfinished = tasks.any(|task| task.state < TaskState::Running)
        || setup.extensions().initial_state != InitialState::default();
    let mut cluster = Cluster::new(setup, seed, keep);
    cluster.omit_learned_backends();
    if is_unfinished {
        cluster.run_for(RESUME_TIME);
    }
    cluster
}

/// A cluster from which any thread can fork.
pub(crate) struct Base(Mutex<Cluster>);

impl Base {
    pub(crate) fn new(cluster: Cluster) -> Self {
        Base(Mutex::new(cluster))
    }

    pub(crate) fn fork(&self) -> Cluster {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).fork()
    }
}

/// Runs trials on all cores, and calls `tick` after each. The results are in the order of the trials.
pub(crate) fn in_parallel<T: Send, R: Send>(
    trials: Vec<T>,
    tick: &(dyn Fn() + Sync),
    run: impl Fn(T) -> R + Sync,
) -> Vec<R> {
    trials.into_par_iter().with_max_len(1).map(&run).inspect(|_| tick()).collect()
}

/// Requests from outside to a published port, through these nodes in turn. None without nodes.
pub(crate) fn through_nodes(service: &str, port: u16, nodes: &[String], name: String) -> Option<Requests> {
    let requests = Requests::to(service).port(port).with(|traffic| traffic.name = name);
    (!nodes.is_empty()).then(|| nodes.iter().fold(requests, |requests, node| requests.through(node)))
}
