//! The kubelets: they run the containers of their pods, restart and stop them, and report what they see.
mod container;
mod probes;

use std::collections::{BTreeMap, BTreeSet};

use sim_core::kernel::{SimDuration, SimTime, Stream};

pub(crate) use self::container::Process;
use crate::agenda::{Agenda, Ticker};
use crate::fact::{ContainerEvent, Fact};
use crate::hosts::Hosts;
use crate::setup::Setup;
use crate::store::{NodeId, PodId, Store};

/// How often a kubelet lists its containers, which is how it notices starts and exits.
const RELIST_PERIOD: SimDuration = SimDuration::from_secs(1);

/// What a kubelet can see and do.
pub(crate) struct Context<'a> {
    pub(crate) store: &'a mut Store,
    pub(crate) agenda: &'a mut Agenda,
    pub(crate) hosts: &'a Hosts,
}

/// The kubelets of all nodes.
#[derive(Debug)]
pub(crate) struct Kubelets {
    nodes: Vec<Kubelet>,
    /// By the id of their pod.
    workers: Vec<Option<PodWorker>>,
    is_prompt: bool,
    rng: Stream,
}

#[derive(Debug)]
struct Kubelet {
    relists: Ticker,
    /// The pods that it has admitted and not finished with.
    pods: BTreeSet<PodId>,
    /// When each image that it pulls is there. It pulls one at a time.
    pulls: BTreeMap<String, SimTime>,
}

/// What a kubelet knows about one pod.
#[derive(Debug)]
struct PodWorker {
    node: NodeId,
    admitted: SimTime,
    process: Option<Process>,
    /// Counts starts and ends. A timer of an earlier attempt has no effect.
    attempt: u32,
    starts: u32,
    /// The restarts since the back-off last started over.
    recent_restarts: u32,
    /// Whether the pod of a Job has succeeded, once it has ended.
    result: Option<bool>,
    /// True once the kubelet has seen that the pod is deleted.
    is_terminating: bool,
    /// True if the kubelet has forgotten what it was about to do, or could not do it.
    is_abandoned: bool,
}

impl Kubelets {
    pub(crate) fn new(setup: &Setup, seed: u64) -> Self {
        let mut rng = Stream::named(seed, "kubernetes/kubelets");
        let mut kubelet = |_| Kubelet {
            relists: Ticker::random(RELIST_PERIOD, &mut rng),
            pods: BTreeSet::new(),
            pulls: BTreeMap::new(),
        };
        let nodes = setup.nodes.iter().map(&mut kubelet).collect();
        Kubelets { nodes, workers: Vec::new(), is_prompt: setup.has_prompt_kubelets, rng }
    }

    fn worker(&mut self, pod: PodId) -> &mut PodWorker {
        self.workers[pod.0].as_mut().expect("only admitted pods have containers and timers")
    }

    fn known(&self, pod: PodId) -> Option<&PodWorker> {
        self.workers.get(pod.0)?.as_ref()
    }

    /// The running process of a pod.
    pub(crate) fn process(&self, pod: PodId) -> Option<&Process> {
        self.known(pod)?.process.as_ref()
    }

    /// True if a pod has an address that answers, if only with a refusal.
    pub(crate) fn has_sandbox(&self, pod: PodId) -> bool {
        let is_over = |worker: &PodWorker| worker.is_terminating || worker.result.is_some();
        self.known(pod).is_some_and(|worker| worker.process.is_some() || !is_over(worker))
    }

    /// The pods with a running process on a node.
    pub(crate) fn running_on(&self, node: NodeId) -> impl Iterator<Item = PodId> {
        self.nodes[node.0].pods.iter().copied().filter(|pod| self.process(*pod).is_some())
    }

    /// Acts on what the API says about a pod, if its kubelet can see that.
    pub(crate) fn sync(&mut self, context: &mut Context<'_>, pod: PodId) {
        let Context { store, hosts, .. } = context;
        // The kubelet of a deleted node renews no lease, but still sees its pods go.
        let sees = |node: &NodeId| {
            hosts[*node].silence.is_none()
                || (store[pod].is_gone && hosts[*node].kubelet_runs() && hosts.reaches_api(*node))
        };
        let Some(node) = store[pod].node.filter(sees) else { return };
        let deleted = context.store[pod].deleted;
        if self.known(pod).is_none() {
            self.workers.resize_with(self.workers.len().max(pod.0 + 1), || None);
            self.workers[pod.0] = Some(PodWorker {
                node,
                admitted: context.store.now,
                process: None,
                attempt: 0,
                starts: 0,
                recent_restarts: 0,
                result: None,
                is_terminating: false,
                is_abandoned: false,
            });
            self.nodes[node.0].pods.insert(pod);
            if deleted.is_none() {
                self.launch(context, pod);
            }
        }
        if let Some(deleted) = deleted
            && !std::mem::replace(&mut self.worker(pod).is_terminating, true)
        {
            let cause = std::mem::replace(&mut context.store.cause, deleted);
            self.stop(context, pod);
            context.store.cause = cause.max(deleted);
        }
        self.report(context, pod);
    }

    /// Tells the API how a pod is, if that can be reached.
    fn report(&mut self, context: &mut Context<'_>, pod: PodId) {
        let PodWorker { node, ref process, starts, result, is_terminating, .. } = *self.worker(pod);
        let (is_ready, has_ended) = (process.is_some_and(|process| process.is_ready), process.is_none());
        if context.hosts[node].silence.is_some() {
            return;
        }
        let store = &mut *context.store;
        if is_terminating && has_ended {
            store.remove_pod(pod);
        } else if !store[pod].has_ended() {
            store.set_starts(pod, starts);
            match result {
                Some(has_succeeded) => store.finish_pod(pod, has_succeeded),
                None => store.set_pod_ready(pod, is_ready),
            }
        }
        if has_ended && store[pod].has_ended() {
            self.nodes[node.0].pods.remove(&pod);
        }
    }

    /// A kubelet has reached the API again. It reports its node, and catches up with its pods.
    pub(crate) fn connect(&mut self, context: &mut Context<'_>, node: NodeId) {
        let back = context.store.set_node_ready(node, true);
        let pods: Vec<PodId> = self.nodes[node.0].pods.union(&context.store[node].pods).copied().collect();
        for pod in pods {
            context.store.cause = back;
            if self.known(pod).is_some() {
                self.resume(context, pod);
            }
            context.store.cause = back;
            self.sync(context, pod);
        }
    }

    /// A machine has lost its power.
    pub(crate) fn power_off(&mut self, context: &mut Context<'_>, node: NodeId) {
        for pod in self.nodes[node.0].pods.clone() {
            if self.process(pod).is_some() {
                let lost = context.store.record(Fact::Container(pod, ContainerEvent::Lost));
                context.store.because(lost, |store| self.end_process(store, pod, false));
            }
            self.abandon(pod);
        }
    }

    /// A machine has been frozen or thawed.
    pub(crate) fn freeze(&mut self, context: &mut Context<'_>, node: NodeId) {
        for pod in self.nodes[node.0].pods.clone() {
            self.check_serving(context, pod);
        }
    }
}
