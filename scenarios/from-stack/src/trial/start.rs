//! The cluster with the stack as it was. It is simulated once for each seed, and then forked.
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use scenarios::Cluster;
use sim_core::kernel::{SimTime, SortedMap};
use sim_core::model::Setup;
use sim_core::model::command::StackDeploy;
use sim_core::model::setup::RequestUrl;
use sim_core::record::Keep;
use trials::{Base, start_cluster};

use super::exits::is_slow_loop;
use super::{Refusal, Trial, converge};
use crate::inputs::Prepared;

/// The most clusters that are kept.
const ENTRIES_MAX: usize = 48;

/// A cache of the clusters from which trials begin.
#[derive(Default)]
pub(super) struct StartCache {
    entries: Mutex<Vec<Arc<CacheEntry>>>,
}

/// A cluster that is simulated on first use, with all its inputs as the cache key.
struct CacheEntry {
    setup: Arc<Setup>,
    urls: SortedMap<String, RequestUrl>,
    was: Option<StackDeploy>,
    uncalled_images: Vec<String>,
    seed: u64,
    cluster: OnceLock<Result<Base, Refusal>>,
}

impl StartCache {
    /// Forks a cluster that runs the old stack, and whose sources of requests can ask for `urls`. Fails if docker
    /// refuses the old stack.
    pub(super) fn fork(
        &self,
        trial: &Trial<'_>,
        urls: SortedMap<String, RequestUrl>,
    ) -> Result<Cluster, Refusal> {
        let Prepared { was, uncalled_images, .. } = trial.prepared;
        let mut entries = self.entries.lock().unwrap_or_else(PoisonError::into_inner);
        let is_same = |entry: &&Arc<CacheEntry>| {
            (entry.seed, &entry.urls, &entry.was) == (trial.seed, &urls, was)
                && entry.uncalled_images == *uncalled_images
                && is_same_cluster(&entry.setup, &trial.setup)
        };
        let entry = entries.iter().find(is_same).cloned().unwrap_or_else(|| {
            let entry = Arc::new(CacheEntry {
                setup: Arc::clone(&trial.setup),
                urls,
                was: was.clone(),
                uncalled_images: uncalled_images.clone(),
                seed: trial.seed,
                cluster: OnceLock::new(),
            });
            if entries.len() < ENTRIES_MAX {
                entries.push(Arc::clone(&entry));
            }
            entry
        });
        drop(entries);
        let base = entry.cluster.get_or_init(|| deploy_old_stack(trial, &entry.urls).map(Base::new));
        base.as_ref().map(Base::fork).map_err(Refusal::clone)
    }
}

/// Starts a cluster, deploys the old files if there are any, and waits until their services converge or stall.
fn deploy_old_stack(trial: &Trial<'_>, urls: &SortedMap<String, RequestUrl>) -> Result<Cluster, Refusal> {
    let mut setup = Arc::clone(&trial.setup);
    if !urls.is_empty() {
        Arc::make_mut(&mut setup).urls.extend(urls.clone());
    }
    // Only facts say why requests fail.
    let mut cluster = start_cluster(setup, trial.seed, Keep::Facts);
    let Some(was) = &trial.prepared.was else { return Ok(cluster) };
    // Tasks stay where they are when constraints are removed.
    let pins = &trial.prepared.pins;
    let pinned = (!pins.is_empty()).then(|| pinned(was, pins));
    for deploy in pinned.iter().chain([was]) {
        trial.deploy(&mut cluster, deploy)?;
        let ending;
        (cluster, ending) = converge(cluster, deploy, None, trial.time_to_end(deploy));
        // Tasks that serve most of the time have just ended.
        if ending.is_err() && deploy.services.iter().any(|create| is_slow_loop(&trial.setup, &create.spec)) {
            (cluster, _) = converge(cluster, deploy, None, trial.time_to_listen());
        }
    }
    Ok(cluster)
}

/// A copy of `was` in which each service also has its constraints from `pins`.
fn pinned(was: &StackDeploy, pins: &SortedMap<String, Vec<String>>) -> StackDeploy {
    let mut pinned = was.clone();
    for create in &mut pinned.services {
        if let Some(pins) = pins.get(&create.spec.annotations.name) {
            let placement = Arc::make_mut(&mut create.spec.task).placement.get_or_insert_default();
            placement.constraints.extend(pins.iter().cloned());
        }
    }
    pinned
}

/// True if two set-ups of one plan are equal in all but the requests that trials send, and how they are simulated.
fn is_same_cluster(left: &Arc<Setup>, right: &Arc<Setup>) -> bool {
    let cluster = |setup: &Setup| Setup {
        traffic: Vec::new(),
        timeline: Vec::new(),
        expects_traffic: false,
        without_gossip: false,
        until: SimTime::ZERO,
        ..setup.clone()
    };
    Arc::ptr_eq(left, right) || cluster(left) == cluster(right)
}
