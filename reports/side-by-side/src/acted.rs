//! Finds what has acted in a run although the model of Kubernetes lacks it. Its absence would look like a merit of Kubernetes.
use std::collections::{BTreeMap, BTreeSet};

use kubernetes::Outcome;
use kubernetes::fact::{ContainerEvent, Deletion, PodEvent};
use kubernetes::setup::{Action, Command};
use sim_core::Recording;
use sim_core::internal::{Event, Events, RunInput};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::setup::{Origin, SecondWriter};
use sim_core::model::{
    DataCertainty, DataEvent, Fact, NeedFact, OomScope, ServiceMode, ServiceSpec, TaskId, TaskState,
};

use crate::sides::Side;
use crate::translation::{Gaps, Translation, may_give_up};

/// A task that is New for longer waits for an address or a port.
const ALLOCATION_MAX: SimDuration = SimDuration::from_secs(10);
/// Swarm creates the successor of a task within this time, or not at all.
const REPLACEMENT_MAX: SimDuration = SimDuration::from_secs(1);

/// Both runs, in which it looks for what has acted.
pub(crate) struct Search<'a> {
    pub(crate) input: &'a RunInput,
    pub(crate) recording: &'a Recording,
    pub(crate) translation: &'a Translation,
    pub(crate) outcome: &'a Outcome,
    pub(crate) kubernetes: &'a Side,
}

impl<'a> Search<'a> {
    /// Those of the translation, and those that the runs show.
    pub(crate) fn gaps(&self) -> Gaps {
        let mut gaps = self.translation.gaps.clone();
        self.data(&mut gaps);
        self.memory(&mut gaps);
        self.tasks(&mut gaps);
        self.crowding(&mut gaps);
        self.needs(&mut gaps);
        for source in &self.input.traffic {
            let is_sender = matches!(&source.origin, Origin::Tasks { service } if gaps.names(service));
            if is_sender || gaps.names(&source.service) {
                gaps.withhold_dependent(&source.name);
            }
        }
        gaps
    }

    fn service_of(&self, task: TaskId) -> Option<&'a str> {
        let census = &self.recording.census;
        Some(&census.service(census.task(task)?.service?)?.name)
    }

    fn withhold(&self, gaps: &mut Gaps, task: TaskId, reason: &str) {
        self.service_of(task).into_iter().for_each(|service| gaps.withhold(service, reason));
    }

    /// All versions of a service.
    fn specs(&self, name: &'a str) -> impl DoubleEndedIterator<Item = &'a ServiceSpec> {
        self.recording.specs.until(name, SimTime::FAR_FUTURE)
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "other events change nothing for a program")]
    fn data(&self, gaps: &mut Gaps) {
        const LACK: &str = "and the model of Kubernetes has no volumes";
        let mut notes: Vec<_> = self.recording.volumes().notes().iter().collect();
        // A program that fails says more than the moves that follow.
        notes.sort_by_key(|note| matches!(note.fact.event, DataEvent::Empty { .. }));
        for note in notes {
            let what = match note.fact.event {
                DataEvent::Empty { .. } | DataEvent::Older { .. } | DataEvent::Foreign { .. }
                    if note.certainty != DataCertainty::Possible =>
                {
                    "started without its data"
                }
                DataEvent::SecondWriter {
                    outcome: None | Some(SecondWriter::Fails | SecondWriter::Damages),
                    ..
                }
                | DataEvent::LockFileLost => "met a second writer",
                DataEvent::Unreadable { .. } => "could not read its data",
                DataEvent::VariableMissing { .. } => "could not create its data",
                _ => continue,
            };
            self.withhold(gaps, note.fact.task, &format!("a task {what} under Swarm, {LACK}"));
        }
        let (store, mut left) = (&self.outcome.store, BTreeMap::new());
        for record in &self.outcome.facts {
            match record.fact {
                kubernetes::Fact::Pod(
                    pod,
                    PodEvent::Deleting(Deletion::Taint | Deletion::Drain | Deletion::NodeDeleted),
                ) => {
                    left.insert(store.owner(pod), store[pod].node);
                }
                kubernetes::Fact::Container(pod, ContainerEvent::Started) => {
                    let name = &store[store.owner(pod)].spec.name;
                    let has_moved = left.get(&store.owner(pod)).is_some_and(|node| *node != store[pod].node);
                    if has_moved && self.translation.bound.contains(name) {
                        gaps.withhold(name, &format!("a pod with data would have to leave its node, {LACK}"));
                    }
                }
                _ => {}
            }
        }
    }

    /// A container that reaches its own limit is translated. A host that runs out is not.
    fn memory(&self, gaps: &mut Gaps) {
        const LACK: &str = "the model of Kubernetes has no nodes that run out of memory";
        for record in self.recording.further_events() {
            if let Event::OutOfMemory(kill) = record.fact
                && kill.scope == OomScope::Host
            {
                self.withhold(
                    gaps,
                    kill.task,
                    &format!("a task was killed for lack of memory under Swarm, and {LACK}"),
                );
            }
        }
        let mut users = BTreeMap::<usize, Vec<(&str, u64)>>::new();
        for (name, run) in &self.kubernetes.services {
            let bytes = self.specs(name).map(|spec| self.most_memory(spec)).max().unwrap_or(0);
            for (host, count) in run.peaks().into_iter().filter(|_| bytes > 0) {
                users.entry(host).or_default().push((name, bytes.saturating_mul(count)));
            }
        }
        for (host, users) in users {
            let used = users.iter().fold(0_u64, |sum, (_, bytes)| sum.saturating_add(*bytes));
            if used > self.translation.setup.nodes[host].capacity.memory {
                users.iter().for_each(|(name, _)| {
                    gaps.withhold(name, &format!("the pods may outgrow their node, and {LACK}"))
                });
            }
        }
    }

    /// The most bytes that a container can use by the end of the run.
    fn most_memory(&self, spec: &ServiceSpec) -> u64 {
        let memory = self.input.program(&spec.task.container.image).memory;
        let grown =
            memory.growth_per_hour.saturating_mul(self.recording.ended.since(SimTime::ZERO).as_secs())
                / 3_600;
        let limit = spec
            .task
            .resources
            .as_ref()
            .and_then(|own| own.limits)
            .map(|own| own.memory_bytes.unsigned_abs());
        let bounds = memory.ceiling.into_iter().chain(limit.filter(|limit| *limit > 0));
        bounds.fold(memory.initial.saturating_add(grown), u64::min)
    }

    /// Tasks that Swarm has rejected, kept waiting or given up for a reason that Kubernetes was not given.
    fn tasks(&self, gaps: &mut Gaps) {
        let (census, mut cannot_start) = (&self.recording.census, BTreeSet::new());
        for (_, action) in &self.translation.setup.steps {
            let Action::Kubectl(Command::Apply(workload)) = action else { continue };
            let mut programs = workload.template.program_on.values().chain([&workload.template.program]);
            cannot_start.extend(programs.any(|own| own.cannot_be_pulled).then_some(workload.name.as_str()));
        }
        let (mut new, mut latest, mut vacant) = (BTreeMap::new(), BTreeMap::new(), BTreeMap::new());
        let replica = |task: TaskId| {
            let own = census.task(task)?;
            Some((own.service?, own.slot, own.node.filter(|_| own.slot.0 == 0)))
        };
        let mut late = Vec::new();
        for record in &self.recording.facts {
            if let Fact::TaskCreated { task, .. } = record.fact {
                new.insert(task, record.time);
                latest.insert(replica(task), task);
                let gap = vacant.remove(&replica(task));
                late.extend(gap.filter(|(since, _)| record.time.since(*since) > REPLACEMENT_MAX));
            } else if let Fact::TaskDesired { task, to: TaskState::Shutdown, .. } = record.fact
                && latest.get(&replica(task)).is_none_or(|own| *own == task)
            {
                vacant.insert(replica(task), (record.time, task));
            } else if let Fact::TaskState { task, .. } | Fact::TaskRemoved { task } = record.fact
                && new.get(&task).is_some_and(|since| record.time.since(*since) <= ALLOCATION_MAX)
            {
                new.remove(&task);
            }
            if let Fact::TaskState { task, from, to: TaskState::Rejected, err, .. } = &record.fact
                && *from < TaskState::Running
                && self.service_of(*task).is_some_and(|name| !cannot_start.contains(name))
            {
                self.withhold(
                    gaps,
                    *task,
                    &format!("the model of Kubernetes lacks what made Swarm reject a task ({err})"),
                );
            }
        }
        for (task, _) in
            new.into_iter().filter(|(_, since)| self.recording.ended.since(*since) > ALLOCATION_MAX)
        {
            self.withhold(
                gaps,
                task,
                "a task waited for an address under Swarm, and the model of Kubernetes has no subnets",
            );
        }
        for (_, task) in late.into_iter().chain(vacant.into_values()) {
            let (Some(name), Some(own)) = (self.service_of(task), census.task(task)) else { continue };
            let has_ended_itself =
                matches!(own.state, TaskState::Failed | TaskState::Complete | TaskState::Rejected);
            let gives_up = |spec: &ServiceSpec| {
                may_give_up(spec)
                    && !spec.mode.is_job()
                    && (spec.mode != ServiceMode::Global || has_ended_itself)
            };
            if !self.translation.run_once.contains(name) && self.specs(name).any(gives_up) {
                gaps.withhold(name, "Swarm gave up a replica, as its restart policy says, and a Deployment has no such policy");
            }
        }
    }

    /// A limit of several replicas per node, if Kubernetes has not kept to it by chance.
    fn crowding(&self, gaps: &mut Gaps) {
        for (name, run) in &self.kubernetes.services {
            let limits = self.specs(name).filter_map(|spec| Some(spec.task.placement.as_ref()?.max_replicas));
            let limit = limits.filter(|limit| *limit > 1).min();
            if limit.is_some_and(|limit| run.peaks().into_values().any(|count| count > limit)) {
                gaps.withhold(
                    name,
                    "Kubernetes has no limit of several replicas per node, and has placed more",
                );
            }
        }
    }

    fn needs(&self, gaps: &mut Gaps) {
        const LACK: &str = "and the model of Kubernetes has no dependencies";
        for record in self.recording.further_events() {
            if let Event::Need(NeedFact::Missing(missing)) = record.fact {
                self.withhold(
                    gaps,
                    missing.task,
                    &format!("a task missed a service that it needs under Swarm, {LACK}"),
                );
            }
        }
        let all = &self.kubernetes.services;
        let absent: BTreeSet<&String> = all
            .iter()
            .filter(|(name, run)| gaps.names(name) || run.was_down())
            .map(|(name, _)| name)
            .collect();
        for name in all.keys().filter(|_| !absent.is_empty()) {
            let needs = self.specs(name).map(|spec| &self.input.program(&spec.task.container.image).needs);
            let mut needs = needs.flat_map(|own| own.start.iter().map(|own| &own.need).chain(&own.health));
            // A name that no service has can be an alias of any.
            let is_absent = |needed: &str| {
                let mut named = all
                    .keys()
                    .filter(|own| {
                        own.strip_suffix(needed).is_some_and(|stack| stack.is_empty() || stack.ends_with('_'))
                    })
                    .peekable();
                if named.peek().is_some() {
                    named.any(|own| absent.contains(own))
                } else {
                    absent.iter().any(|own| *own != name)
                }
            };
            if needs.any(|need| is_absent(need.name.trim_start_matches("tasks."))) {
                gaps.withhold(name, &format!("a service that it needs may be down under Kubernetes, {LACK}"));
            }
        }
    }
}
