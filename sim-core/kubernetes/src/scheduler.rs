//! The scheduler: it binds pods one at a time, in order of arrival, to the node with the highest score.
pub(crate) mod filters;
mod scores;

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use sim_core::kernel::trace::FactId;
use sim_core::kernel::{SimDuration, Stream};

use self::filters::Filters;
use self::scores::Scores;
use crate::agenda::{Agenda, Work};
use crate::fact::{Fact, PodEvent};
use crate::setup::Setup;
use crate::store::{NodeId, PodId, SetId, Store};

/// Reactions that take this long come between any two bindings.
const BURST: SimDuration = SimDuration::from_secs(2);

#[derive(Debug)]
pub(crate) struct Scheduler {
    /// The pods that wait for their turn.
    queue: VecDeque<PodId>,
    /// The pods that fit nowhere.
    unschedulable: Vec<PodId>,
    /// The latest change that could help them, and whether they have been tried since.
    hope: (FactId, bool),
    rng: Stream,
}

/// The filters and scores of the pods of one set. They hold as long as nothing changes but bindings of these pods.
struct Cycle {
    set: SetId,
    filters: Filters,
    scores: Scores,
}

impl Cycle {
    fn new(store: &Store, set: SetId) -> Self {
        Cycle { set, filters: Filters::new(store, set), scores: Scores::new(store, set) }
    }

    fn best(&self, store: &Store, pod: PodId) -> Result<Vec<NodeId>, Arc<str>> {
        let fitting = self.filters.fitting(store, store[pod].meant_for)?;
        Ok(if fitting.len() == 1 { fitting } else { self.scores.highest(store, fitting) })
    }
}

/// The nodes with the highest total for a pod that has none yet.
///
/// # Errors
/// The first sentence of the scheduler's message, if the pod fits nowhere.
pub fn best_nodes(store: &Store, pod: PodId) -> Result<Vec<NodeId>, Arc<str>> {
    Cycle::new(store, store[pod].set).best(store, pod)
}

/// Of equal nodes, keeps those that lack the most pods by the tie breaker of the set-up.
fn keep_preferred(nodes: &mut Vec<NodeId>, setup: &Setup, store: &Store, set: SetId) {
    let Some(goals) = setup.tie_breaker.get(&store[store[set].workload].spec.name) else { return };
    let lacking = |node: &NodeId| {
        let steps = goals.get(node).map_or(&[][..], Vec::as_slice);
        let goal = steps[..steps.partition_point(|(since, _)| *since <= store.now)].last();
        goal.map_or(0, |(_, pods)| *pods).saturating_sub(store[set].crowds.get(node).copied().unwrap_or(0))
    };
    let most = nodes.iter().map(lacking).max();
    nodes.retain(|node| Some(lacking(node)) == most);
}

impl Scheduler {
    pub(crate) fn new(seed: u64) -> Self {
        let rng = Stream::named(seed, "kubernetes/scheduler");
        Scheduler { queue: VecDeque::new(), unschedulable: Vec::new(), hope: (FactId::START, true), rng }
    }

    pub(crate) fn add(&mut self, pod: PodId) {
        self.queue.push_back(pod);
    }

    /// Has the pods that fit nowhere tried again. False if there are none.
    pub(crate) fn retry(&mut self, cause: FactId) -> bool {
        if !self.unschedulable.is_empty() {
            self.hope = (cause, false);
        }
        !self.unschedulable.is_empty()
    }

    pub(crate) fn run(&mut self, setup: &Setup, store: &mut Store, agenda: &mut Agenda) {
        if !std::mem::replace(&mut self.hope.1, true) {
            self.unschedulable.drain(..).rev().for_each(|pod| self.queue.push_front(pod));
        }
        let mut cycle: Option<Cycle> = None;
        // Bindings make no room, so what fails for one pod fails for the next of its kind.
        let mut failures: BTreeMap<(SetId, Option<NodeId>), Arc<str>> = BTreeMap::new();
        while let Some(pod) = self.queue.pop_front() {
            if !store[pod].is_active() {
                continue;
            }
            let (set, kind) = (store[pod].set, (store[pod].set, store[pod].meant_for));
            let best = failures.get(&kind).cloned().map_or_else(
                || {
                    cycle.take_if(|cycle| cycle.set != set);
                    cycle.get_or_insert_with(|| Cycle::new(store, set)).best(store, pod)
                },
                Err,
            );
            // A pod that has waited is bound because of what made room for it.
            let cause = if store[pod].unschedulable.is_some() { self.hope.0 } else { store[pod].creation };
            match best {
                Ok(mut nodes) => {
                    keep_preferred(&mut nodes, setup, store, set);
                    let node = nodes[self.rng.below(nodes.len() as u64) as usize];
                    store.because(cause, |store| store.bind(pod, node));
                    cycle.iter_mut().for_each(|cycle| cycle.scores.add(node, 1));
                    // On a busy machine, other controllers act between two bindings.
                    if !self.queue.is_empty() && agenda.misses_turn(BURST) {
                        return agenda.after(store.now, store.cause, Work::Scheduler);
                    }
                }
                Err(message) => {
                    if store[pod].unschedulable.replace(Arc::clone(&message)).as_ref() != Some(&message) {
                        let fact = Fact::Pod(pod, PodEvent::Unschedulable(Arc::clone(&message)));
                        store.because(store[pod].creation, |store| store.record(fact));
                    }
                    failures.insert(kind, message);
                    self.unschedulable.push(pod);
                }
            }
        }
    }
}
