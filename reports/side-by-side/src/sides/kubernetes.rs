//! The side of Kubernetes, from its facts.

use kubernetes::fact::{
    ContainerEvent, Deletion, Endpoint, NodeEvent, PodEvent, Progress, SetEvent, WorkloadEvent,
};
use kubernetes::setup::{Action, Command, Kind, OnSignal, Program};
use kubernetes::{Fact, FactRecord, NodeId, Outcome, PodId, SetId, Store, WorkloadId};
use sim_core::kernel::{SimTime, SortedMap, SortedSet};

use super::sentences::reason_of;
use super::{Narrator, ServiceRun, Side, SourceRun, Update};
use crate::translation::Translation;
use crate::words::{HAS, Sentence, Weight};

/// What is counted for a workload while its facts are read.
#[derive(Clone, Debug, Default)]
struct Counts {
    desired: u64,
    serving: u64,
    /// The pods that are stopping and still accept connections.
    draining: SortedSet<PodId>,
    /// The pods that get the requests of the Service.
    ready: SortedSet<PodId>,
    /// The lost nodes on which a DaemonSet had a pod, until it counts them again.
    stranded: SortedSet<NodeId>,
    /// How many of the desired replicas have served.
    reached: u64,
    /// The set of pods of its latest revision.
    current: Option<SetId>,
    /// True if its latest update is a `rollout undo`.
    is_undone: bool,
    /// When it was last changed.
    applied: SimTime,
}

/// Builds a [`Side`] by replaying the facts of a run in order.
struct Reader<'a> {
    translation: &'a Translation,
    outcome: &'a Outcome,
    side: Side,
    workloads: SortedMap<WorkloadId, Counts>,
    serving_by_set: SortedMap<SetId, u64>,
    /// The pods of each set that are neither terminating nor gone.
    active_by_set: SortedMap<SetId, SortedSet<PodId>>,
    started: SortedSet<PodId>,
    deleted: SortedSet<PodId>,
    ended: SortedSet<PodId>,
    /// The pods that have been in `CrashLoopBackOff`. Their exits tell the rest.
    looping: SortedSet<PodId>,
    /// The pods on each node that a taint would evict.
    movable: SortedMap<NodeId, u64>,
    /// The pods of DaemonSets on each node.
    daemons: SortedMap<NodeId, SortedSet<PodId>>,
    lost_nodes: SortedSet<NodeId>,
    drained_nodes: SortedSet<NodeId>,
    serving: SortedSet<PodId>,
    /// The pods whose container was told to stop, or sleeps in its `preStop` hook.
    stopping: SortedSet<PodId>,
    has_lost_leader: bool,
}

impl Side {
    pub(crate) fn of_kubernetes(translation: &Translation, outcome: &Outcome) -> Self {
        let mut reader = Reader {
            translation,
            outcome,
            side: Side { ended: outcome.ended, ..Side::default() },
            workloads: SortedMap::new(),
            serving_by_set: SortedMap::new(),
            active_by_set: SortedMap::new(),
            started: SortedSet::new(),
            deleted: SortedSet::new(),
            ended: SortedSet::new(),
            looping: SortedSet::new(),
            movable: SortedMap::new(),
            daemons: SortedMap::new(),
            lost_nodes: SortedSet::new(),
            drained_nodes: SortedSet::new(),
            serving: SortedSet::new(),
            stopping: SortedSet::new(),
            has_lost_leader: false,
        };
        for (_, action) in &translation.setup.steps {
            if let Action::Kubectl(Command::Apply(workload)) = action {
                reader.side.service(&workload.name);
            }
        }
        let narrator = Narrator::new(translation, outcome);
        for record in &outcome.facts {
            if reader.is_in_story(record)
                && let Some(mut sentence) = narrator.sentence(record)
            {
                // Of the starts of a container, the story has only the restarts.
                if matches!(record.fact, Fact::Container(_, ContainerEvent::Started)) {
                    sentence.rest = " again, on the same node".to_owned();
                }
                let time = reader.beginning(record);
                reader.side.events.push((time, sentence.with_weight(weight(&record.fact))));
            }
            reader.count(record);
        }
        reader.side.events.extend(narrator.unfinished_drains().map(|sentence| (outcome.ended, sentence)));
        reader.side.sources = source_runs(translation, outcome);
        reader.side.finish(&|node| outcome.store[NodeId(node)].spec.name.clone())
    }
}

#[expect(clippy::wildcard_enum_match_arm, reason = "a story needs its other facts")]
fn weight(fact: &Fact) -> Weight {
    match fact {
        Fact::Container(_, ContainerEvent::Signalled | ContainerEvent::Lost | ContainerEvent::Pulling)
        | Fact::Pod(_, PodEvent::Created | PodEvent::Endpoint(_) | PodEvent::Deleting(Deletion::Taint))
        | Fact::Node(_, NodeEvent::Ready(true)) => Weight::Minor,
        Fact::Container(_, ContainerEvent::Started)
        | Fact::Node(_, NodeEvent::Drained)
        | Fact::Set(..)
        | Fact::LeaderLost
        | Fact::Majority(true)
        | Fact::Elected(_) => Weight::Helpful,
        _ => Weight::Main,
    }
}

/// The sent and lost requests of each translated source, by its name.
fn source_runs(translation: &Translation, outcome: &Outcome) -> SortedMap<String, SourceRun> {
    let mut runs = SortedMap::new();
    for ((name, traffic), tally) in
        translation.sources.iter().zip(&translation.setup.traffic).zip(&outcome.tallies)
    {
        let service = traffic.service.clone();
        let mut run = SourceRun {
            service,
            sent: tally.sent,
            ends: traffic.begins + traffic.lasts,
            ..SourceRun::default()
        };
        for ((second, loss), lost) in &tally.lost {
            *run.lost.entry(*second).or_default() += lost;
            *run.reasons.entry((*second, reason_of(*loss))).or_default() += lost;
        }
        runs.insert(name.clone(), run);
    }
    runs
}

/// Adds `item` to `set` or removes it. Returns true if that has changed the set.
fn set_membership<T: Ord>(set: &mut SortedSet<T>, item: T, is_member: bool) -> bool {
    if is_member { set.insert(item) } else { set.remove(&item) }
}

/// The behaviour of a pod's image on the node of the pod.
fn program_of(store: &Store, pod: PodId) -> &Program {
    let template = store.template(pod);
    store[pod].node.and_then(|node| template.program_on.get(&node)).unwrap_or(&template.program)
}

impl Reader<'_> {
    fn run(&mut self, workload: WorkloadId) -> &mut ServiceRun {
        self.side.service(&self.outcome.store[workload].spec.name)
    }

    /// The time at which the story shows a fact. With `Recreate`, that of a new revision is the time of its
    /// command, because the revision appears only after the old pods have ended.
    fn beginning(&self, record: &FactRecord) -> SimTime {
        let Fact::Set(set, SetEvent::Revision(_)) = record.fact else { return record.time };
        let id = self.outcome.store[set].workload;
        let counts = self.workloads.get(&id).filter(|_| self.outcome.store[id].spec.recreates);
        counts.map_or(record.time, |counts| counts.applied)
    }

    /// True for the facts that have a line in the story. The others are steps that `why` shows.
    fn is_in_story(&mut self, record: &FactRecord) -> bool {
        let store = &self.outcome.store;
        match &record.fact {
            Fact::Refused(_) | Fact::Majority(false) | Fact::Brake(..) => true,
            Fact::LeaderLost => {
                self.has_lost_leader = true;
                self.outcome.facts[record.id.0 as usize - 1].fact != Fact::Majority(false)
            }
            Fact::Majority(true) | Fact::Elected(_) => self.has_lost_leader,
            Fact::Node(node, NodeEvent::Tainted(true)) => {
                self.movable.get(node).is_some_and(|pods| *pods > 0)
            }
            Fact::Node(_, event) => {
                matches!(event, NodeEvent::Ready(_) | NodeEvent::Drained)
            }
            Fact::Set(_, SetEvent::Revision(revision)) => *revision > 1,
            Fact::Workload(_, event) => matches!(
                event,
                WorkloadEvent::Progress(Progress::ProgressDeadlineExceeded)
                    | WorkloadEvent::Complete
                    | WorkloadEvent::Failed
            ),
            Fact::Pod(pod, PodEvent::Created) => {
                let run = self.run(store.owner(*pod));
                run.starts > 0 && run.update_began().is_none()
            }
            Fact::Pod(_, PodEvent::Endpoint(Some(Endpoint::Unready))) => {
                self.outcome.chain(record.id).nth(2).is_some_and(|cause| matches!(cause.fact, Fact::Node(..)))
            }
            Fact::Pod(_, PodEvent::Deleting(why)) => *why != Deletion::Unwanted,
            Fact::Pod(_, event) => matches!(event, PodEvent::Unschedulable(_) | PodEvent::EvictionRefused),
            Fact::Container(pod, ContainerEvent::Started) => {
                self.started.contains(pod) && !self.looping.contains(pod)
            }
            Fact::Container(pod, ContainerEvent::BackOff(_)) => self.looping.insert(*pod),
            Fact::Container(_, ContainerEvent::Signalled) => {
                let mut causes = self.outcome.chain(record.id);
                causes.nth(1).is_some_and(|cause| {
                    matches!(cause.fact, Fact::Pod(_, PodEvent::Deleting(Deletion::Unwanted)))
                })
            }
            Fact::Container(_, event) => {
                !matches!(event, ContainerEvent::Serves(_) | ContainerEvent::Stopped)
            }
            Fact::Start | Fact::Step(_) | Fact::Set(..) => false,
        }
    }

    /// Updates the counts and series with one fact.
    #[expect(clippy::wildcard_enum_match_arm, reason = "other facts change no count")]
    fn count(&mut self, record: &FactRecord) {
        let time = record.time;
        match &record.fact {
            Fact::Workload(id, event) => self.count_workload(time, *id, *event),
            Fact::Node(node, event) => self.count_node(time, *node, *event),
            Fact::Set(set, SetEvent::Revision(revision)) => self.count_revision(record, *set, *revision > 1),
            Fact::Pod(pod, event) => self.count_pod(time, *pod, event),
            Fact::Container(pod, event) => self.count_container(time, *pod, *event),
            _ => {}
        }
    }

    fn count_workload(&mut self, time: SimTime, id: WorkloadId, event: WorkloadEvent) {
        self.run(id).is_job = matches!(self.outcome.store[id].spec.kind, Kind::Job(_));
        if event == WorkloadEvent::Applied {
            self.workloads.entry(id).or_default().applied = time;
        } else if let WorkloadEvent::Desired(desired) = event {
            let counts = self.workloads.entry(id).or_default();
            counts.desired = desired;
            counts.stranded.retain(|node| self.lost_nodes.contains(node));
            self.sample(id, time);
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "other events change no count")]
    fn count_node(&mut self, time: SimTime, node: NodeId, event: NodeEvent) {
        match event {
            NodeEvent::Drained => _ = self.drained_nodes.insert(node),
            NodeEvent::Cordoned(false) => _ = self.drained_nodes.remove(&node),
            NodeEvent::Ready(true) => _ = self.lost_nodes.remove(&node),
            NodeEvent::Ready(false) => {
                self.lost_nodes.insert(node);
                for pod in self.daemons.get(&node).into_iter().flatten() {
                    self.workloads.entry(self.outcome.store.owner(*pod)).or_default().stranded.insert(node);
                }
            }
            NodeEvent::Deleted => {
                self.lost_nodes.remove(&node);
                let mut changed = Vec::new();
                for (id, counts) in &mut self.workloads {
                    if counts.stranded.remove(&node) {
                        changed.push(*id);
                    }
                }
                for id in changed {
                    self.sample(id, time);
                }
            }
            _ => {}
        }
    }

    /// Makes `set` the current revision of its workload.
    fn count_revision(&mut self, record: &FactRecord, set: SetId, is_update: bool) {
        let id = self.outcome.store[set].workload;
        let steps = &self.translation.setup.steps;
        let mut causes = self.outcome.chain(record.id);
        let step = causes.find_map(|cause| if let Fact::Step(step) = cause.fact { Some(step) } else { None });
        let counts = self.workloads.entry(id).or_default();
        counts.current = Some(set);
        counts.is_undone =
            step.is_some_and(|step| matches!(steps[step].1, Action::Kubectl(Command::Undo(_))));
        if is_update {
            let began = self.beginning(record);
            self.run(id).begin_update(began);
            self.sample(id, record.time);
        }
    }

    fn count_pod(&mut self, time: SimTime, pod: PodId, event: &PodEvent) {
        self.track_endpoint(time, pod, event);
        self.track_active_pods(time, pod, event);
        let has_ended = matches!(event, PodEvent::Gone | PodEvent::Finished(_)) && self.ended.insert(pod);
        if has_ended || matches!(event, PodEvent::Bound(_)) {
            self.track_pods_on_node(time, pod, !has_ended);
        }
        let run = self.run(self.outcome.store.owner(pod));
        run.was_protected |= *event == PodEvent::EvictionRefused;
        run.created += u64::from(*event == PodEvent::Created);
        run.completions += u64::from(*event == PodEvent::Finished(true));
        if has_ended || *event == PodEvent::Created {
            run.count_existing(time, !has_ended);
        }
    }

    /// Follows whether a pod gets the requests of its Service. With a `preStop` hook, it begins to stop when it is
    /// deleted.
    fn track_endpoint(&mut self, time: SimTime, pod: PodId, event: &PodEvent) {
        let store = &self.outcome.store;
        let is_newly_deleted = matches!(event, PodEvent::Deleting(_)) && self.deleted.insert(pod);
        if is_newly_deleted && !store.template(pod).pre_stop.is_zero() {
            self.begin_stop(time, pod, true);
        } else if let PodEvent::Endpoint(state) = event {
            let counts = self.workloads.entry(store.owner(pod)).or_default();
            set_membership(&mut counts.ready, pod, *state == Some(Endpoint::Ready));
            if !counts.draining.is_empty() {
                self.sample(store.owner(pod), time);
            }
        }
    }

    /// Maintains `active_by_set`. When a set loses its last pod, an update may be complete.
    fn track_active_pods(&mut self, time: SimTime, pod: PodId, event: &PodEvent) {
        let store = &self.outcome.store;
        let active = self.active_by_set.entry(store[pod].set).or_default();
        if *event == PodEvent::Created {
            active.insert(pod);
        } else if matches!(event, PodEvent::Deleting(_) | PodEvent::Finished(_) | PodEvent::Gone)
            && active.remove(&pod)
            && active.is_empty()
        {
            self.sample(store.owner(pod), time);
        }
    }

    /// Maintains `movable` and `daemons` when a pod arrives on its node, or ends there.
    fn track_pods_on_node(&mut self, time: SimTime, pod: PodId, arrives: bool) {
        let store = &self.outcome.store;
        let Some(node) = store[pod].node else { return };
        let owner = store.owner(pod);
        if store[owner].spec.kind != Kind::DaemonSet {
            let pods = self.movable.entry(node).or_default();
            *pods = if arrives { *pods + 1 } else { *pods - 1 };
        } else if arrives {
            self.daemons.entry(node).or_default().insert(pod);
        } else {
            self.daemons.entry(node).or_default().remove(&pod);
            self.sample(owner, time);
        }
    }

    fn count_container(&mut self, time: SimTime, pod: PodId, event: ContainerEvent) {
        let store = &self.outcome.store;
        let id = store.owner(pod);
        let node = store[pod].node.map_or(0, |node| node.0);
        if event == ContainerEvent::Started {
            self.started.insert(pod);
            self.stopping.remove(&pod);
            self.run(id).starts += 1;
            self.run(id).count_container(time, node, true);
        } else if matches!(event, ContainerEvent::Exited(_) | ContainerEvent::Stopped | ContainerEvent::Lost)
        {
            let has_failed = !self.deleted.contains(&pod) && event != ContainerEvent::Lost;
            let run = self.run(id);
            run.count_container(time, node, false);
            run.fails_in_update |= has_failed && run.update_began().is_some();
        } else if event == ContainerEvent::Signalled {
            let keeps_answering = program_of(store, pod).on_signal == OnSignal::KeepsServing;
            self.begin_stop(time, pod, keeps_answering);
        } else if event == ContainerEvent::Pulling {
            self.run(id).last_pull = Some(time);
        } else if let ContainerEvent::BackOff(_) = event {
            let program = program_of(store, pod);
            self.run(id).keeps_failing |=
                store[pod].is_active() && (program.exit.is_some() || program.unhealthy_from.is_some());
        } else if let ContainerEvent::Serves(serves) = event {
            if !serves {
                self.workloads.entry(id).or_default().draining.remove(&pod);
            }
            self.set_serving(time, pod, serves && !self.stopping.contains(&pod));
        }
    }

    /// A pod leaves its Service. If it goes on answering, it still has its host port, and gets requests while no other is ready.
    fn begin_stop(&mut self, time: SimTime, pod: PodId, keeps_answering: bool) {
        let store = &self.outcome.store;
        if keeps_answering && !store.template(pod).host_ports.is_empty() {
            return;
        }
        let Counts { draining, ready, .. } = self.workloads.entry(store.owner(pod)).or_default();
        ready.remove(&pod);
        if !keeps_answering {
            draining.remove(&pod);
        } else if self.serving.contains(&pod) && self.deleted.contains(&pod) {
            draining.insert(pod);
        }
        self.stopping.insert(pod);
        self.set_serving(time, pod, false);
    }

    fn set_serving(&mut self, time: SimTime, pod: PodId, serves: bool) {
        let store = &self.outcome.store;
        if set_membership(&mut self.serving, pod, serves) {
            let of_set = self.serving_by_set.entry(store[pod].set).or_default();
            for count in [of_set, &mut self.workloads.entry(store.owner(pod)).or_default().serving] {
                *count = if serves { *count + 1 } else { *count - 1 };
            }
        }
        self.sample(store.owner(pod), time);
    }

    /// Appends the current counts of a workload to its series.
    ///
    /// Pods have no slots, so a replica is lost if fewer serve than have served before. Surplus pods do not count.
    fn sample(&mut self, id: WorkloadId, time: SimTime) {
        // A DaemonSet gives up a lost node. As with a global service, its replica counts as lacking all the same.
        // On a drained node it does not, because a global service wants none there.
        let drained = self.drained_nodes.difference(&self.lost_nodes);
        let pods = drained.filter_map(|node| self.daemons.get(node)).flatten();
        let excused = pods
            .filter(|pod| self.outcome.store.owner(**pod) == id && !self.serving.contains(pod))
            .count() as u64;
        let counts = self.workloads.entry(id).or_default();
        let stranded = counts.stranded.difference(&self.drained_nodes).count() as u64;
        let wanted = if counts.desired > 0 || !self.outcome.store[id].is_deleted {
            (counts.desired + stranded).saturating_sub(excused)
        } else {
            0
        };
        let draining = if counts.ready.is_empty() { counts.draining.len() as u64 } else { 0 };
        let serving = (counts.serving + draining).min(wanted);
        counts.reached = counts.reached.max(serving).min(wanted);
        let Counts { desired, reached, .. } = *counts;
        let run = self.run(id);
        run.desired.set(time, desired);
        run.serving.set(time, serving);
        run.lost.set(time, reached - serving);
        self.end_update_if_complete(id, time);
    }

    /// Ends the update of a workload once enough new pods serve and no old pod is active.
    fn end_update_if_complete(&mut self, id: WorkloadId, time: SimTime) {
        let Some(began) = self.run(id).update_began() else { return };
        let Counts { desired, current, is_undone, .. } = self.workloads[&id];
        // Old pods stay until the new ones have been ready for `minReadySeconds`.
        let mut old = self.outcome.store[id].sets.iter().filter(|set| Some(**set) != current);
        let are_all_new = current.and_then(|set| self.serving_by_set.get(&set)).copied().unwrap_or(0)
            >= desired
            && old.all(|set| self.active_by_set.get(set).is_none_or(SortedSet::is_empty));
        if !are_all_new || desired == 0 {
            return;
        }
        let update = if is_undone { Update::RolledBack } else { Update::Took(time.since(began)) };
        self.run(id).end_update(time, update);
        let rest = if is_undone { " completed the rollback" } else { " only new replicas" };
        self.side.events.push((time, Sentence::new(&self.outcome.store[id].spec.name, HAS, rest)));
    }
}
