//! Finds features that affected a run but are missing from the model of Kubernetes, such as volumes.
//!
//! The affected services get no figures, because a failure that is not modelled would look like a merit of Kubernetes.

use kubernetes::Outcome;
use kubernetes::fact::{ContainerEvent, Deletion, PodEvent};
use kubernetes::setup::{Action, Command};
use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime, SortIndirect, SortedMap, SortedSet};
use sim_core::model::setup::{Origin, SecondWriter};
use sim_core::model::{
    DataCertainty, DataEvent, Fact, NeedFact, OomScope, ServiceMode, ServiceSpec, Setup, TaskId, TaskState,
};

use crate::sides::Side;
use crate::translation::{Gaps, Translation, may_give_up};

/// A task that is New for longer waits for an address or a port.
const ALLOCATION_MAX: SimDuration = SimDuration::from_secs(10);
/// Swarm creates the successor of a task within this time, or not at all.
const REPLACEMENT_MAX: SimDuration = SimDuration::from_secs(1);
const NO_VOLUMES: &str = "and the model of Kubernetes has no volumes";
const NO_NODE_OOM: &str = "the model of Kubernetes has no nodes that run out of memory";
const NO_DEPENDENCIES: &str = "and the model of Kubernetes has no dependencies";

/// Searches both runs for services and sources of requests whose figures must be withheld.
pub(crate) struct GapFinder<'a> {
    pub(crate) input: &'a Setup,
    pub(crate) recording: &'a Recording,
    pub(crate) translation: &'a Translation,
    pub(crate) outcome: &'a Outcome,
    pub(crate) kubernetes: &'a Side,
}

impl<'a> GapFinder<'a> {
    /// The gaps that the translation knows already, plus the gaps that only the runs reveal.
    pub(crate) fn gaps(&self) -> Gaps {
        let mut gaps = self.translation.gaps.clone();
        // The order matters: a service keeps its first reason, and dependencies look at the gaps found before them.
        self.check_task_data(&mut gaps);
        self.check_moved_pods(&mut gaps);
        self.check_oom_kills(&mut gaps);
        self.check_node_memory(&mut gaps);
        self.check_rejected_tasks(&mut gaps);
        self.check_address_waits(&mut gaps);
        self.check_abandoned_replicas(&mut gaps);
        self.check_replicas_per_node(&mut gaps);
        self.check_dependencies(&mut gaps);
        for source in &self.input.traffic {
            let is_sender =
                matches!(&source.origin, Origin::Tasks { service } if gaps.has_reason_for(service));
            if is_sender || gaps.has_reason_for(&source.service) {
                gaps.withhold_dependent(&source.name);
            }
        }
        gaps
    }

    fn service_of(&self, task: TaskId) -> Option<&'a str> {
        let census = &self.recording.census;
        Some(&census.service(census.task(task)?.service?)?.name)
    }

    /// Withholds the figures of the service that `task` belongs to.
    fn withhold(&self, gaps: &mut Gaps, task: TaskId, reason: &str) {
        if let Some(service) = self.service_of(task) {
            gaps.withhold(service, reason);
        }
    }

    /// All versions of a service.
    fn specs(&self, name: &'a str) -> impl DoubleEndedIterator<Item = &'a ServiceSpec> {
        self.recording.specs.until(name, SimTime::FAR_FUTURE)
    }

    /// Withholds services whose tasks had trouble with their data under Swarm.
    #[expect(clippy::wildcard_enum_match_arm, reason = "other events change nothing for a program")]
    fn check_task_data(&self, gaps: &mut Gaps) {
        let mut notes: Vec<_> = self.recording.volumes().notes().iter().collect();
        // A program that fails says more than the moves that follow.
        notes.sort_indirect_by_key(|note| matches!(note.fact.event, DataEvent::Empty { .. }));
        for note in notes {
            let problem = match note.fact.event {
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
            self.withhold(gaps, note.fact.task, &format!("a task {problem} under Swarm, {NO_VOLUMES}"));
        }
    }

    /// Withholds services whose pod has moved to another node, although its data could not have followed.
    #[expect(clippy::wildcard_enum_match_arm, reason = "other facts move no pod")]
    fn check_moved_pods(&self, gaps: &mut Gaps) {
        let store = &self.outcome.store;
        let mut evicted_from = SortedMap::new();
        for record in &self.outcome.facts {
            match record.fact {
                kubernetes::Fact::Pod(
                    pod,
                    PodEvent::Deleting(Deletion::Taint | Deletion::Drain | Deletion::NodeDeleted),
                ) => {
                    evicted_from.insert(store.owner(pod), store[pod].node);
                }
                kubernetes::Fact::Container(pod, ContainerEvent::Started) => {
                    let name = &store[store.owner(pod)].spec.name;
                    let has_moved =
                        evicted_from.get(&store.owner(pod)).is_some_and(|node| *node != store[pod].node);
                    if has_moved && self.translation.bound_to_node.contains(name) {
                        gaps.withhold(
                            name,
                            &format!("a pod with data would have to leave its node, {NO_VOLUMES}"),
                        );
                    }
                }
                _ => {}
            }
        }
    }

    /// Withholds services whose task was killed because its host ran out of memory. The model only knows containers
    /// that reach their own limit.
    fn check_oom_kills(&self, gaps: &mut Gaps) {
        for record in self.recording.details() {
            if let Fact::OutOfMemory(kill) = &record.fact
                && kill.scope == OomScope::Host
            {
                self.withhold(
                    gaps,
                    kill.task,
                    &format!("a task was killed for lack of memory under Swarm, and {NO_NODE_OOM}"),
                );
            }
        }
    }

    /// Withholds services whose pods may together need more memory than their node has.
    fn check_node_memory(&self, gaps: &mut Gaps) {
        let mut usage_by_host = SortedMap::<usize, Vec<(&str, u64)>>::new();
        for (name, run) in &self.kubernetes.services {
            let bytes = self.specs(name).map(|spec| self.most_memory(spec)).max().unwrap_or(0);
            for (host, count) in run.peak_containers().into_iter().filter(|_| bytes > 0) {
                usage_by_host.entry(host).or_default().push((name, bytes.saturating_mul(count)));
            }
        }
        for (host, usage) in usage_by_host {
            let total = usage.iter().fold(0_u64, |sum, (_, bytes)| sum.saturating_add(*bytes));
            if total > self.translation.setup.nodes[host].capacity.memory {
                for (name, _) in usage {
                    gaps.withhold(name, &format!("the pods may outgrow their node, and {NO_NODE_OOM}"));
                }
            }
        }
    }

    /// The most bytes that a container can use by the end of the run.
    fn most_memory(&self, spec: &ServiceSpec) -> u64 {
        let memory = self.input.memory_of(&spec.task.container.image);
        let grown =
            memory.growth_per_hour.saturating_mul(self.recording.ended.since(SimTime::ZERO).as_secs())
                / 3_600;
        let limits = spec.task.resources.as_ref().and_then(|resources| resources.limits);
        let limit = limits.map(|limits| limits.memory_bytes.unsigned_abs());
        let bounds = memory.ceiling.into_iter().chain(limit.filter(|limit| *limit > 0));
        bounds.fold(memory.initial.saturating_add(grown), u64::min)
    }

    /// Withholds services with a task that Swarm has rejected, unless Kubernetes cannot pull their image either.
    fn check_rejected_tasks(&self, gaps: &mut Gaps) {
        let mut cannot_start = SortedSet::new();
        for (_, action) in &self.translation.setup.steps {
            let Action::Kubectl(Command::Apply(workload)) = action else { continue };
            let mut programs = workload.template.program_on.values().chain([&workload.template.program]);
            if programs.any(|program| program.cannot_be_pulled) {
                cannot_start.insert(workload.name.as_str());
            }
        }
        for record in &self.recording.facts {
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
    }

    /// Withholds services with a task that stayed New for longer than [`ALLOCATION_MAX`].
    fn check_address_waits(&self, gaps: &mut Gaps) {
        let mut new_since = SortedMap::new();
        for record in &self.recording.facts {
            if let Fact::TaskCreated { task, .. } = record.fact {
                new_since.insert(task, record.time);
            } else if let Fact::TaskState { task, .. } | Fact::TaskRemoved { task } = record.fact
                && new_since.get(&task).is_some_and(|since| record.time.since(*since) <= ALLOCATION_MAX)
            {
                new_since.remove(&task);
            }
        }
        let reason = "a task waited for an address under Swarm, and the model of Kubernetes has no subnets";
        for (task, since) in new_since {
            if self.recording.ended.since(since) > ALLOCATION_MAX {
                self.withhold(gaps, task, reason);
            }
        }
    }

    /// The tasks that Swarm has shut down without creating a successor within [`REPLACEMENT_MAX`].
    fn unreplaced_tasks(&self) -> Vec<TaskId> {
        // The tasks of a global service all have slot 0, and are told apart by their node.
        let replica = |id: TaskId| {
            let task = self.recording.census.task(id)?;
            Some((task.service?, task.slot, task.node.filter(|_| task.slot.0 == 0)))
        };
        let mut latest_tasks = SortedMap::new();
        let mut vacancies = SortedMap::new();
        let mut unreplaced = Vec::new();
        for record in &self.recording.facts {
            if let Fact::TaskCreated { task, .. } = record.fact {
                latest_tasks.insert(replica(task), task);
                if let Some((since, predecessor)) = vacancies.remove(&replica(task))
                    && record.time.since(since) > REPLACEMENT_MAX
                {
                    unreplaced.push(predecessor);
                }
            } else if let Fact::TaskDesired { task, to: TaskState::Shutdown, .. } = record.fact
                && latest_tasks.get(&replica(task)).is_none_or(|latest| *latest == task)
            {
                vacancies.insert(replica(task), (record.time, task));
            }
        }
        unreplaced.extend(vacancies.into_values().map(|(_, task)| task));
        unreplaced
    }

    /// Withholds services whose restart policy has made Swarm give up a replica.
    fn check_abandoned_replicas(&self, gaps: &mut Gaps) {
        for id in self.unreplaced_tasks() {
            let Some(name) = self.service_of(id) else { continue };
            let Some(task) = self.recording.census.task(id) else { continue };
            let has_ended_itself =
                matches!(task.state, TaskState::Failed | TaskState::Complete | TaskState::Rejected);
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

    /// Withholds services for which Kubernetes has exceeded `--replicas-max-per-node`. Only a limit of 1 is translated.
    fn check_replicas_per_node(&self, gaps: &mut Gaps) {
        for (name, run) in &self.kubernetes.services {
            let limits = self.specs(name).filter_map(|spec| Some(spec.task.placement.as_ref()?.max_replicas));
            let limit = limits.filter(|limit| *limit > 1).min();
            if limit.is_some_and(|limit| run.peak_containers().into_values().any(|count| count > limit)) {
                gaps.withhold(
                    name,
                    "Kubernetes has no limit of several replicas per node, and has placed more",
                );
            }
        }
    }

    /// Withholds services that need another service which was down under Swarm, or may be down under Kubernetes.
    fn check_dependencies(&self, gaps: &mut Gaps) {
        for record in self.recording.details() {
            if let Fact::Need(NeedFact::Missing(missing)) = &record.fact {
                self.withhold(
                    gaps,
                    missing.task,
                    &format!("a task missed a service that it needs under Swarm, {NO_DEPENDENCIES}"),
                );
            }
        }
        let services = &self.kubernetes.services;
        let down: SortedSet<&String> = services
            .iter()
            .filter(|(name, run)| gaps.has_reason_for(name) || run.was_down())
            .map(|(name, _)| name)
            .collect();
        if down.is_empty() {
            return;
        }
        for name in services.keys() {
            let mut needs = self.specs(name).flat_map(|spec| {
                let needs = &self.input.needs_of(&spec.task.container.image);
                needs.start.iter().map(|at_start| &at_start.need).chain(&needs.health)
            });
            if needs.any(|need| self.may_resolve_to(&need.name, name, &down)) {
                let reason =
                    format!("a service that it needs may be down under Kubernetes, {NO_DEPENDENCIES}");
                gaps.withhold(name, &reason);
            }
        }
    }

    /// True if `dns_name`, which the service `client` looks up, may stand for one of `services`.
    fn may_resolve_to(&self, dns_name: &str, client: &str, services: &SortedSet<&String>) -> bool {
        let short_name = dns_name.trim_start_matches("tasks.");
        let has_name = |service: &String| {
            service.strip_suffix(short_name).is_some_and(|stack| stack.is_empty() || stack.ends_with('_'))
        };
        if self.kubernetes.services.keys().any(has_name) {
            services.iter().copied().any(has_name)
        } else {
            // A name that no service has can be an alias of any.
            services.iter().any(|service| *service != client)
        }
    }
}
