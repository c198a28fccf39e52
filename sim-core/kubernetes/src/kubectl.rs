//! kubectl: the commands of a user. A drain is the only one that lasts.
use std::collections::{BTreeMap, BTreeSet};
use std::mem::discriminant;
use std::sync::Arc;

use sim_core::kernel::trace::FactId;
use sim_core::kernel::{SimDuration, SimTime};

use crate::agenda::{Agenda, Work};
use crate::controllers::disruption::allows_eviction;
use crate::fact::{Deletion, Fact, NodeEvent, PodEvent, Refusal};
use crate::setup::{Command, Kind, Workload};
use crate::store::{NodeId, PodId, Store, WorkloadId};

/// A refused eviction is repeated after this long.
const EVICTION_RETRY: SimDuration = SimDuration::from_secs(5);

#[derive(Debug, Default)]
pub(crate) struct Kubectl {
    drains: BTreeMap<NodeId, Drain>,
}

/// A running `kubectl drain`.
#[derive(Debug)]
struct Drain {
    cause: FactId,
    /// The pods that are not gone yet.
    pods: Vec<PodId>,
    /// The pods whose eviction has been refused.
    refused: BTreeSet<PodId>,
    next_attempt: SimTime,
}

impl Kubectl {
    pub(crate) fn run(
        &mut self,
        store: &mut Store,
        agenda: &mut Agenda,
        command: &Command,
    ) -> Result<(), Refusal> {
        let find = |store: &Store, name: &str| store.find(name).ok_or(Refusal::NotFound);
        match command {
            Command::Apply(workload) => apply(store, workload),
            Command::Scale(name, replicas) => {
                change(store, find(store, name)?, |spec| spec.kind = Kind::Deployment(*replicas));
            }
            Command::SetTemplate(name, template) => {
                change(store, find(store, name)?, |spec| spec.template = Arc::clone(template));
            }
            Command::SetBudget(name, budget) => {
                change(store, find(store, name)?, |spec| spec.budget = Some(*budget))
            }
            Command::Undo(name) => undo(store, find(store, name)?)?,
            Command::Delete(name) => store.delete_workload(find(store, name)?),
            Command::DeletePod(name) => {
                let pod = store.find_pod(name).filter(|pod| !store[*pod].is_gone).ok_or(Refusal::NotFound)?;
                store.delete_pod(pod, Deletion::ByHand);
            }
            Command::Cordon(node)
            | Command::Uncordon(node)
            | Command::Drain(node)
            | Command::ChangeNode(node, _)
            | Command::DeleteNode(node)
                if !store[*node].exists =>
            {
                return Err(Refusal::NotFound);
            }
            Command::Cordon(node) => store.cordon(*node, true),
            Command::Uncordon(node) => {
                self.drains.remove(node);
                store.cordon(*node, false);
            }
            Command::Drain(node) => self.begin_drain(store, agenda, *node),
            Command::ChangeNode(node, spec) => {
                store[*node].spec = Arc::clone(spec);
                store.record(Fact::Node(*node, NodeEvent::Changed));
            }
            Command::DeleteNode(node) => {
                store[*node].exists = false;
                store.record(Fact::Node(*node, NodeEvent::Deleted));
            }
        }
        Ok(())
    }

    fn begin_drain(&mut self, store: &mut Store, agenda: &mut Agenda, node: NodeId) {
        store.cordon(node, true);
        let is_evicted = |pod: &PodId| store[store.owner(*pod)].spec.kind != Kind::DaemonSet;
        let pods = store[node].pods.iter().copied().filter(is_evicted).collect();
        self.drains.insert(
            node,
            Drain { cause: store.cause, pods, refused: BTreeSet::new(), next_attempt: store.now },
        );
        agenda.after(store.now, store.cause, Work::Drain(node));
    }

    pub(crate) fn is_draining(&self, node: NodeId) -> bool {
        self.drains.contains_key(&node)
    }

    /// Evicts what the budgets allow, and ends the drain if all pods are gone. It does not wait for their replacements.
    pub(crate) fn drain(&mut self, store: &mut Store, agenda: &mut Agenda, node: NodeId, api_works: bool) {
        let Some(drain) = self.drains.get_mut(&node) else { return };
        store.cause = drain.cause;
        if store.now >= drain.next_attempt {
            drain.next_attempt = store.now + EVICTION_RETRY;
            for pod in drain.pods.iter().copied().filter(|_| api_works) {
                if !store[pod].is_active() || allows_eviction(store, pod) {
                    store.delete_pod(pod, Deletion::Drain);
                } else if drain.refused.insert(pod) {
                    store.record(Fact::Pod(pod, PodEvent::EvictionRefused));
                }
            }
        }
        drain.pods.retain(|pod| !store[*pod].has_ended());
        if drain.pods.is_empty() {
            self.drains.remove(&node);
            store.record(Fact::Node(node, NodeEvent::Drained));
        } else if drain.pods.iter().any(|pod| store[*pod].is_active()) {
            agenda.at(drain.next_attempt, drain.cause, Work::Drain(node));
        }
    }
}

fn apply(store: &mut Store, workload: &Arc<Workload>) {
    if let Some(id) = store.find(&workload.name) {
        let kind = store[id].spec.kind;
        if matches!(kind, Kind::Job(_)) || discriminant(&kind) != discriminant(&workload.kind) {
            store.delete_workload(id);
        }
    }
    store.apply(Arc::clone(workload));
}

fn change(store: &mut Store, id: WorkloadId, change: impl FnOnce(&mut Workload)) {
    let mut spec = Workload::clone(&store[id].spec);
    change(&mut spec);
    apply(store, &Arc::new(spec));
}

/// Copies the template of the revision before the latest one.
fn undo(store: &mut Store, id: WorkloadId) -> Result<(), Refusal> {
    let mut sets = store[id].sets.clone();
    sets.sort_unstable_by_key(|set| store[*set].revision);
    let previous = sets.into_iter().nth_back(1).ok_or(Refusal::NoHistory)?;
    let template = Arc::clone(&store[previous].template);
    change(store, id, |spec| spec.template = template);
    Ok(())
}
