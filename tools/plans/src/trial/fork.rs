//! What the trials of plans and audits share: the cluster that they fork, their users, and how they are run.
use std::sync::{Arc, Mutex, PoisonError};

use rayon::iter::{IndexedParallelIterator, IntoParallelIterator, ParallelIterator};
use scenarios::Cluster;
use scenarios::cluster::{Requests, secs};
use sim_core::kernel::SimDuration;
use sim_core::model::Setup;
use sim_core::record::Keep;

/// The time in which managers detect the nodes that are down from the start.
const DETECTION_TIME: SimDuration = secs(60);

/// A new cluster whose managers know which nodes are down.
pub(crate) fn start_cluster(setup: Arc<Setup>, seed: u64, keep: Keep) -> Cluster {
    let has_faults = !setup.timeline.is_empty();
    let mut cluster = Cluster::new(setup, seed, keep);
    cluster.omit_learned_backends();
    if has_faults {
        cluster.run_for(DETECTION_TIME);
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
