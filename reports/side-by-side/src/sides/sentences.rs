//! The facts of Kubernetes in words. Each wait has its rule.

use kubernetes::controllers::deployment::Bounds;
use kubernetes::fact::{
    Brake, ContainerEvent, Deletion, Endpoint, NodeEvent, PodEvent, Progress, Refusal, SetEvent,
    WorkloadEvent,
};
use kubernetes::setup::{Action, Amount, Command, Kind, Workload};
use kubernetes::traffic::Loss;
use kubernetes::{Fact, FactRecord, NodeId, Outcome, PodId, SetId, WorkloadId};
use sim_core::kernel::{SimTime, SortedSet};

use crate::translation::Translation;
use crate::words::{EXITS, HAS, IS, NO_ENTRY, PULLS, STOPS_WITH_HOST, Sentence, Verb, span};

/// The reason that ends a sentence about lost requests, with its colon.
pub(super) fn reason_of(loss: Loss) -> &'static str {
    match loss {
        Loss::EntryLost => NO_ENTRY,
        Loss::NoEndpoint => ": the node has no ready pod for the port",
        Loss::Terminating => ": pods stop before kube-proxy drops them",
        Loss::NotListening => ": their pod does not listen",
        Loss::Timeout => ": their pod does not answer",
        // The lines about the node say it.
        Loss::NodeLost => "",
    }
}

/// Turns the facts of a run under Kubernetes into sentences.
pub(crate) struct Narrator<'a> {
    translation: &'a Translation,
    outcome: &'a Outcome,
}

impl<'a> Narrator<'a> {
    pub(crate) fn new(translation: &'a Translation, outcome: &'a Outcome) -> Self {
        Narrator { translation, outcome }
    }

    /// The sentence of a fact. `None` for a step, and for facts that would tell a reader nothing.
    pub(crate) fn sentence(&self, record: &FactRecord) -> Option<Sentence> {
        let control_plane = |verb, rest: &str| Some(Sentence::new("the control plane", verb, rest));
        match &record.fact {
            Fact::Refused(refusal) => {
                let why = match refusal {
                    Refusal::NoControlPlane => "the control plane has no majority",
                    Refusal::NoHistory => "there is no earlier revision",
                    Refusal::NotFound => "what it names does not exist",
                };
                Some(Sentence::new("a command", Verb("fails", "fail"), format!(": {why}")))
            }
            Fact::Majority(false) => control_plane(HAS, " lost its majority, and nothing is reconciled"),
            Fact::Majority(true) => control_plane(HAS, " a majority again"),
            Fact::LeaderLost => control_plane(HAS, " no leader: the lease lasts 15 s"),
            Fact::Elected(node) => {
                let name = &self.outcome.store[(*node)?].spec.name;
                Some(Sentence::new(name, IS, " elected; its timers begin anew"))
            }
            Fact::Brake(zone, brake) => {
                let nodes =
                    if zone.is_empty() { "the nodes".to_owned() } else { format!("the nodes of {zone}") };
                let rest = match brake {
                    Brake::MostLost => format!(" on hold: 55 % or more of {nodes} are lost"),
                    Brake::Slowed => {
                        format!(" slowed to one node in 100 s: 55 % or more of {nodes} are lost")
                    }
                    Brake::AllLost => " on hold: all nodes are lost".to_owned(),
                    Brake::Released => " allowed again".to_owned(),
                };
                Some(Sentence::new("tainting", IS, rest))
            }
            Fact::Node(node, event) => self.node(*node, *event, record.time),
            Fact::Workload(id, event) => self.workload(*id, *event),
            Fact::Set(set, event) => self.set(*set, *event, record.time),
            Fact::Pod(pod, event) => self.pod(*pod, event),
            Fact::Container(pod, event) => self.container(*pod, *event),
            Fact::Start | Fact::Step(_) => None,
        }
    }

    /// A sentence for each node on which `kubectl drain` still waits at the end.
    pub(crate) fn unfinished_drains(&self) -> impl Iterator<Item = Sentence> {
        let mut nodes = SortedSet::new();
        for record in &self.outcome.facts {
            if let Fact::Step(step) = record.fact
                && let (_, Action::Kubectl(Command::Drain(node))) = self.translation.setup.steps[step]
            {
                nodes.insert(node);
            } else if let Fact::Node(
                node,
                NodeEvent::Drained | NodeEvent::Cordoned(false) | NodeEvent::Deleted,
            ) = record.fact
            {
                nodes.remove(&node);
            }
        }
        let store = &self.outcome.store;
        let waiting = nodes.into_iter().filter(|node| store[*node].is_cordoned);
        waiting.map(|node| {
            Sentence::new(&store[node].spec.name, IS, " still not drained: kubectl goes on waiting")
        })
    }

    /// A workload as it was last applied by a time.
    fn applied(&self, id: WorkloadId, time: SimTime) -> &'a Workload {
        let last = &*self.outcome.store[id].spec;
        let steps = &self.translation.setup.steps;
        let mut earlier = steps[..steps.partition_point(|(at, _)| *at <= time)].iter().rev();
        let applied = earlier.find_map(|(_, action)| {
            let Action::Kubectl(Command::Apply(workload)) = action else { return None };
            (workload.name == last.name).then_some(&**workload)
        });
        applied.unwrap_or(last)
    }

    fn node(&self, id: NodeId, event: NodeEvent, time: SimTime) -> Option<Sentence> {
        let store = &self.outcome.store;
        let rest = match event {
            NodeEvent::Ready(false) => " NotReady: no lease for 50 s".to_owned(),
            NodeEvent::Ready(true) => " Ready".to_owned(),
            NodeEvent::Tainted(true) => match store.workloads().next() {
                // All workloads have the same toleration.
                Some((any, _)) => {
                    format!(" tainted: pods tolerate {}", span(self.applied(any, time).template.toleration))
                }
                None => " tainted".to_owned(),
            },
            NodeEvent::Tainted(false) => " no longer tainted".to_owned(),
            NodeEvent::Cordoned(true) => " cordoned".to_owned(),
            NodeEvent::Cordoned(false) => " uncordoned".to_owned(),
            NodeEvent::Drained
                if store.workloads().any(|(_, workload)| workload.spec.kind == Kind::DaemonSet) =>
            {
                " drained: pods of DaemonSets stay".to_owned()
            }
            NodeEvent::Drained => " drained".to_owned(),
            NodeEvent::Deleted => " deleted".to_owned(),
            NodeEvent::Joined | NodeEvent::Changed => return None,
        };
        Some(Sentence::new(&store[id].spec.name, IS, rest))
    }

    fn workload(&self, id: WorkloadId, event: WorkloadEvent) -> Option<Sentence> {
        let spec = &self.outcome.store[id].spec;
        let (verb, rest) = match (event, spec.kind) {
            (WorkloadEvent::Progress(Progress::ProgressDeadlineExceeded), _) => (
                HAS,
                format!(
                    " made no progress for {}. Only a condition says so: nothing is rolled back",
                    span(spec.deadline)
                ),
            ),
            // The condition `Complete` can come later, because it waits for terminating pods.
            (WorkloadEvent::Complete, _) => (HAS, " all its completions".to_owned()),
            (WorkloadEvent::Failed, Kind::Job(job)) => {
                (HAS, format!(" failed: its backoffLimit of {} is exceeded", job.backoff_limit))
            }
            _ => return None,
        };
        Some(Sentence::new(&spec.name, verb, rest))
    }

    fn set(&self, set: SetId, event: SetEvent, time: SimTime) -> Option<Sentence> {
        let store = &self.outcome.store;
        let spec = self.applied(store[set].workload, time);
        match event {
            SetEvent::Revision(1) => None,
            SetEvent::Revision(_) if spec.recreates => {
                Some(Sentence::new(&spec.name, IS, " updated: the old pod ends first (Recreate)"))
            }
            SetEvent::Revision(_) if spec.kind == Kind::DaemonSet => {
                let surge = spec.max_surge.unwrap_or(Amount::Pods(0));
                let unavailable = spec.max_unavailable.unwrap_or(Amount::Pods(1));
                Some(Sentence::new(
                    &spec.name,
                    IS,
                    format!(" updated: maxSurge {surge}, maxUnavailable {unavailable}"),
                ))
            }
            SetEvent::Revision(_) => {
                let Bounds { surge, unavailable, .. } = Bounds::of(spec);
                let rest = format!(
                    " updated: {} at a time (maxSurge {surge}, maxUnavailable {unavailable})",
                    surge + unavailable
                );
                Some(Sentence::new(&spec.name, IS, rest))
            }
            SetEvent::Size(size) => {
                let subject = format!("the ReplicaSet of {} with {}", spec.name, store[set].template.image);
                Some(Sentence::new(subject, IS, format!(" scaled to {size}")))
            }
            SetEvent::Status(_) => None,
        }
    }

    fn pod(&self, pod: PodId, event: &PodEvent) -> Option<Sentence> {
        let store = &self.outcome.store;
        let (verb, rest) = match event {
            PodEvent::Created => (IS, " created".to_owned()),
            PodEvent::Unschedulable(message) => (IS, format!(" Pending: {}", message.trim_end_matches('.'))),
            PodEvent::Bound(node) => (IS, format!(" bound to {}", store[*node].spec.name)),
            PodEvent::Ready(true) => (IS, " ready".to_owned()),
            PodEvent::Ready(false) => (IS, " no longer ready".to_owned()),
            PodEvent::Finished(true) => (HAS, " succeeded".to_owned()),
            PodEvent::Finished(false) => (HAS, " failed".to_owned()),
            PodEvent::Endpoint(Some(Endpoint::Unready)) => {
                (Verb("leaves", "leave"), " the Service".to_owned())
            }
            PodEvent::EvictionRefused => {
                (IS, " protected by the budget: kubectl tries again every 5 s".to_owned())
            }
            PodEvent::Deleting(Deletion::Taint) => {
                let verb = Verb("is evicted: its toleration", "are evicted: their toleration");
                (verb, format!(" of {} is over", span(store.template(pod).toleration)))
            }
            PodEvent::Deleting(Deletion::Drain) => (IS, " evicted by kubectl drain".to_owned()),
            PodEvent::Deleting(Deletion::NodeDeleted) => {
                (IS, " deleted, about 50 s after the node".to_owned())
            }
            PodEvent::Deleting(_) => (IS, " deleted".to_owned()),
            PodEvent::Gone => (IS, " gone".to_owned()),
            PodEvent::Running | PodEvent::Restarted(_) | PodEvent::Endpoint(_) => return None,
        };
        Some(Sentence::new(store.pod_name(pod), verb, rest))
    }

    fn container(&self, pod: PodId, event: ContainerEvent) -> Option<Sentence> {
        let (verb, rest) = match event {
            ContainerEvent::Pulling => (PULLS, String::new()),
            ContainerEvent::PullFailed => (IS, " in ImagePullBackOff: the image cannot be pulled".to_owned()),
            ContainerEvent::Started => (Verb("starts", "start"), String::new()),
            ContainerEvent::ProbeFailed => (Verb("fails its probe", "fail their probes"), String::new()),
            ContainerEvent::Signalled => (IS, " stopped".to_owned()),
            ContainerEvent::Exited(code) => (EXITS, format!(" with code {code}")),
            ContainerEvent::Lost => (STOPS_WITH_HOST, String::new()),
            ContainerEvent::BackOff(_) => {
                (IS, " in CrashLoopBackOff: restarts wait 10 s, doubling up to 300 s".to_owned())
            }
            ContainerEvent::Serves(_) | ContainerEvent::Stopped => return None,
        };
        Some(Sentence::new(self.outcome.store.pod_name(pod), verb, rest))
    }
}
