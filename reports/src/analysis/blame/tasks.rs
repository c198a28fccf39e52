//! Passes the blame along the chains of causes, and notes for each task when it served and what ended that.

use sim_core::Recording;
use sim_core::kernel::{SimTime, SortedMap, SortedSet};
use sim_core::metrics::conditions::Conditions;
use sim_core::model::image::ImageReference;
use sim_core::model::{
    Absence, Availability, ContainerEvent, DataEvent, Fact, FactId, FactRecord, Fault, HostId,
    InfrastructureEvent, MissingNeed, NeedFact, NodeId, OomScope, ServiceId, Setup, TaskId, TaskSpec,
    TaskState,
};
use sim_core::record::Existence;
use sim_core::record::restart_loops::{Replica, replica};

use super::entries::node_change;
use super::life::{TASKS_MAX, TaskLife, has_health_check};
use super::{Blame, Flaw};
use crate::analysis::task_names::initial_tasks;
use crate::analysis::updates::origin_of;

/// How many facts can lead from the start of an update to the stop of its first task.
const UPDATE_STEPS_MAX: usize = 24;

/// All tasks of a run.
pub(super) struct Tasks<'a> {
    pub(super) recording: &'a Recording,
    pub(super) setup: &'a Setup,
    pub(super) lives: SortedMap<TaskId, TaskLife<'a>>,
    /// The tasks of each replica, oldest first.
    pub(super) replicas: SortedMap<Replica, Vec<TaskId>>,
    /// The rejections for lack of an image.
    pub(super) failed_pulls: Vec<(&'a FactRecord, Blame)>,
    /// The blame for each kept fact, in their order.
    blames: Vec<Blame>,
    versions: SortedMap<ServiceId, Vec<Version<'a>>>,
    /// The images that hosts have used.
    images: SortedSet<(HostId, &'a str)>,
    /// The last change that took each node out of service.
    drains: SortedMap<NodeId, Blame>,
    /// For each change in `drains`, the change of labels that takes effect when the node is active again.
    relabels: SortedMap<Blame, Blame>,
    /// The time of the last `node update`.
    node_updated: SimTime,
}

/// The spec of the tasks of a service, and the blame for it.
type Version<'a> = (&'a TaskSpec, Blame);

impl<'a> Tasks<'a> {
    /// Reads all facts and further events of a run, in their order.
    pub(super) fn of(recording: &'a Recording, setup: &'a Setup) -> Self {
        let mut tasks = Tasks {
            recording,
            setup,
            lives: SortedMap::new(),
            replicas: SortedMap::new(),
            failed_pulls: Vec::new(),
            blames: Vec::new(),
            versions: SortedMap::new(),
            images: SortedSet::new(),
            drains: SortedMap::new(),
            relabels: SortedMap::new(),
            node_updated: SimTime::ZERO,
        };
        for task in initial_tasks(recording) {
            tasks.create(task, SimTime::ZERO, Blame::default());
            let has_run = recording.census.task(task).is_some_and(|entry| entry.has_run);
            if let Some(life) = tasks.lives.get_mut(&task).filter(|_| has_run) {
                life.started = Some(Default::default());
                life.serves_from = Some(SimTime::ZERO);
            }
        }
        for record in &recording.facts {
            let blame = if record.fact.is_detail() {
                tasks.apply_detail(&record.fact, record.cause, record.time);
                Blame::default()
            } else {
                tasks.apply_fact(record)
            };
            tasks.blames.push(blame);
        }
        tasks
    }

    /// The blame for the cause of a fact.
    pub(super) fn inherited_blame(&self, record: &FactRecord) -> Blame {
        let objects = &self.recording.census;
        if let Some(fault) = objects.silencing_fault(record.id) {
            return Blame::on(fault.id);
        }
        if let Some(fault) = objects.faults().get(record.cause) {
            return Blame::on(Conditions::before(record.id, objects).blamed(fault).unwrap_or(fault).id);
        }
        let known = self.recording.place(record.cause).and_then(|place| self.blames.get(place));
        known.copied().unwrap_or(Blame { entry: origin_of(self.recording, record.id), flaw: None })
    }

    /// Updates the tasks with a fact, and returns the blame that the fact passes on to its effects.
    #[expect(clippy::wildcard_enum_match_arm, reason = "other facts pass the blame on")]
    fn apply_fact(&mut self, record: &'a FactRecord) -> Blame {
        let blame = self.inherited_blame(record);
        match record.fact {
            Fact::Command { .. } => {
                if node_change(record, self.recording).is_some() {
                    self.node_updated = record.time;
                }
                return Blame::on(record.id);
            }
            Fact::Container { task, host, event } => {
                return self.apply_container_event(record, (task, host), event, blame);
            }
            Fact::TaskState { task, to, .. } if to.is_terminal() => {
                return self.apply_final_state(record, task, to, blame);
            }
            Fact::TaskCreated { task, .. } => self.create(task, record.time, blame),
            Fact::TaskAssigned { task, .. } => self.apply_assignment(task, record.time, blame),
            Fact::TaskDesired { task, to: to @ (TaskState::Shutdown | TaskState::Remove), .. } => {
                let blame = self.postponed_update(record, task).unwrap_or(blame);
                self.retire(task, record.time, blame, to == TaskState::Remove);
                return blame;
            }
            Fact::ServiceRemoved { service } => {
                let replicas = self.replicas.iter().filter(|((owner, ..), _)| *owner == service);
                let last: Vec<TaskId> = replicas.filter_map(|(_, tasks)| tasks.last().copied()).collect();
                last.into_iter().for_each(|task| self.retire(task, record.time, blame, true));
            }
            Fact::ServiceCreated { service } | Fact::ServiceUpdated { service } => {
                self.add_version(service, record.time, blame);
            }
            Fact::NodeAvailability { node, to: Availability::Active, .. } => {
                return self.drains.remove(&node).unwrap_or(blame);
            }
            Fact::NodeUpdated { node } => self.apply_node_update(node, blame),
            Fact::NodeAvailability { node, .. } => _ = self.drains.insert(node, blame),
            _ => {}
        }
        blame
    }

    /// Notes when a task got its node, and whether a fault after the loss of its replica has delayed that.
    fn apply_assignment(&mut self, task: TaskId, time: SimTime, blame: Blame) {
        let fault = blame.entry.and_then(|entry| self.recording.census.faults().get(entry));
        let lost_at = self.replica_lost_at(task);
        let Some(life) = self.lives.get_mut(&task) else { return };
        let (created_at, _) = life.created;
        life.assigned = time;
        life.scheduling_blocked_by = fault
            .filter(|fault| lost_at.unwrap_or(created_at) < fault.time)
            .map(|fault| (fault.time.max(self.node_updated).max(created_at), blame));
    }

    /// When the replica of a task last stopped serving. None if a later task has failed by itself without serving.
    fn replica_lost_at(&self, task: TaskId) -> Option<SimTime> {
        let history = self.replicas.get(&replica(task, &self.recording.census)?)?;
        let mut latest = history.iter().rev().take(TASKS_MAX).map(|task| &self.lives[task]);
        let predecessor = latest.find(|life| life.serves_from.is_some() || life.is_conclusive)?;
        let (retired_at, _) = predecessor.retired?;
        predecessor.serves_from.is_some().then_some(retired_at)
    }

    /// Notes a change of labels on a node that is out of service. It can evict tasks once the node is active again.
    fn apply_node_update(&mut self, node: NodeId, blame: Blame) {
        let Some(drain) = self.drains.get(&node) else { return };
        let command = blame.entry.and_then(|entry| self.recording.fact(entry));
        let Some(change) = command.and_then(|command| node_change(command, self.recording)) else { return };
        let is_first = !self.relabels.contains_key(drain);
        if !change.labels.remove.is_empty() || is_first && !change.labels.add.is_empty() {
            self.relabels.insert(*drain, blame);
        }
    }

    /// The update that stops an outdated task only now that its node is active again.
    fn postponed_update(&self, record: &FactRecord, task: TaskId) -> Option<Blame> {
        let life = self.lives.get(&task)?;
        let task_node = self.recording.census.task(task)?.node?;
        let newer = self.versions.get(&life.service)?.get(life.version..)?;
        let (_, update) = newer.iter().rev().take_while(|(spec, _)| *spec != life.spec).last()?;
        let is_activation = |cause: &FactRecord| {
            let Fact::NodeAvailability { node, to, .. } = cause.fact else { return false };
            node == task_node && to == Availability::Active
        };
        let mut causes = self
            .recording
            .causes(record.id)
            .take(UPDATE_STEPS_MAX)
            .take_while(|cause| life.created.0 < cause.time);
        causes.any(is_activation).then_some(*update)
    }

    /// Notes what is about to end a task, or which service it misses.
    #[expect(clippy::wildcard_enum_match_arm, reason = "other details end no task")]
    fn apply_detail(&mut self, detail: &'a Fact, cause: FactId, time: SimTime) {
        let (task, exit_cause) = match detail {
            Fact::Infrastructure(InfrastructureEvent::NoSpace { task, .. }) => (*task, Blame::on(cause)),
            Fact::OutOfMemory(kill) if let Some(life) = self.lives.get(&kill.task) => {
                match kill.scope == OomScope::Host {
                    true => (kill.task, Blame { entry: None, flaw: Some(Flaw::HostMemory(kill.host)) }),
                    false => (
                        kill.task,
                        self.blame_for_flaw(life, Flaw::MemoryLimit(life.service, kill.available_bytes)),
                    ),
                }
            }
            // What has started it beside another one is to blame if it ends because of that.
            Fact::Data(data)
                if let (DataEvent::SecondWriter { .. }, Some(life)) =
                    (&data.event, self.lives.get(&data.task)) =>
            {
                (data.task, life.created.1)
            }
            Fact::Need(need) => return self.apply_need(need, time),
            _ => return,
        };
        self.lives.entry(task).and_modify(|life| life.pending_exit_cause = Some(exit_cause));
    }

    /// Notes that a task misses another service or has found it, which decides from when the task serves.
    fn apply_need(&mut self, need: &'a NeedFact, time: SimTime) {
        let Some(life) = self.lives.get_mut(&need.task()) else { return };
        life.need = if let NeedFact::Missing(missing) = need { Some(missing) } else { None };
        if life.need.is_some() && life.serves_from >= Some(time) {
            life.serves_from = None;
        } else if matches!(need, NeedFact::Met { .. }) && !has_health_check(life.spec, self.setup) {
            life.serves_from = Some(time + life.profile(self.setup).server.listens_after);
        }
    }

    /// Appends the spec that a service has at `time` to its versions.
    fn add_version(&mut self, service: ServiceId, time: SimTime, blame: Blame) {
        let name = self.recording.census.service_name(service);
        let Existence::Present(spec) = self.recording.specs.at(&name, time) else { return };
        let versions = self.versions.entry(service).or_default();
        // A rollback that a flaw has set off is not to blame for the spec that it brings back.
        let earlier = versions.iter().rfind(|(known, _)| blame.flaw.is_some() && **known == *spec.task);
        versions.push((&spec.task, earlier.map_or(blame, |(_, earlier)| *earlier)));
    }

    /// Adds a new task, with the latest spec of its service, to its replica.
    fn create(&mut self, task: TaskId, time: SimTime, blame: Blame) {
        let objects = &self.recording.census;
        let Some(replica @ (service, ..)) = replica(task, objects) else { return };
        if !self.versions.contains_key(&service) {
            self.add_version(service, time, Blame::default());
        }
        let Some(versions) = self.versions.get(&service) else { return };
        let predecessor = self.replicas.get(&replica).and_then(|tasks| self.lives.get(tasks.last()?));
        let life = TaskLife {
            service,
            spec: versions[versions.len() - 1].0,
            version: versions.len() - 1,
            created: (time, blame),
            host: objects.task(task).and_then(|task| Some(objects.node(task.node?)?.host)),
            assigned: time,
            scheduling_blocked_by: None,
            late_exit_cause: None,
            started: None,
            serves_from: None,
            retired: None,
            is_conclusive: false,
            ended: None,
            is_signalled: false,
            need: None,
            pending_exit_cause: None,
            rejections: predecessor.filter(|life| life.started.is_none()).and_then(|life| life.rejections),
        };
        self.lives.insert(task, life);
        self.replicas.entry(replica).or_default().push(task);
    }

    /// Updates a task with an event of its container, and returns the blame for the event.
    fn apply_container_event(
        &mut self,
        record: &FactRecord,
        (task, host): (TaskId, HostId),
        event: ContainerEvent,
        inherited: Blame,
    ) -> Blame {
        let Some(life) = self.lives.get_mut(&task) else { return inherited };
        life.host = Some(host);
        if event == ContainerEvent::Created {
            self.images.insert((host, &life.spec.container.image));
        }
        life.is_signalled |= event == ContainerEvent::StopSignal;
        let listens_after = life.profile(self.setup).server.listens_after;
        let flaw = match event {
            // After `docker restart`, it no longer belongs to the task.
            ContainerEvent::Started if life.serves_from.is_some() && life.ended.is_some() => {
                return inherited;
            }
            ContainerEvent::Started => {
                life.started = Some((record.id, record.time));
                life.ended = None;
                life.serves_from =
                    (!has_health_check(life.spec, self.setup)).then(|| record.time + listens_after);
                return inherited;
            }
            ContainerEvent::Healthy => {
                life.serves_from = life.started.map(|(_, time)| record.time.max(time + listens_after));
                return inherited;
            }
            ContainerEvent::Unhealthy => Flaw::Unhealthy(life.service),
            ContainerEvent::Exited { .. } | ContainerEvent::Lost => {
                life.ended = Some(record.time);
                Flaw::Exit(life.service)
            }
            ContainerEvent::Pulling
            | ContainerEvent::Pulled
            | ContainerEvent::Created
            | ContainerEvent::StopSignal
            | ContainerEvent::Unmanaged
            | ContainerEvent::Killed => return inherited,
        };
        self.apply_container_end(record, task, flaw, inherited)
    }

    /// Retires a task whose container has ended or become unhealthy, and returns the blame for that. `flaw` is blamed if
    /// the program has failed by itself and no better reason is known.
    fn apply_container_end(
        &mut self,
        record: &FactRecord,
        task: TaskId,
        flaw: Flaw,
        inherited: Blame,
    ) -> Blame {
        let life = &self.lives[&task];
        // Neither a stop signal nor a command or fault after its start has ended it.
        let failed_by_itself =
            !life.is_signalled && origin_of(self.recording, record.id) <= life.started.map(|(id, _)| id);
        let blame = match (life.pending_exit_cause, life.need) {
            _ if !failed_by_itself => inherited,
            (Some(exit_cause), _) => exit_cause,
            (None, Some(need)) => self.blame_for_need(life, need, record.time, 0),
            (None, None) => {
                self.blame_for_hang(life, record.time).unwrap_or_else(|| self.blame_for_flaw(life, flaw))
            }
        };
        if life.retired.is_some_and(|(since, _)| since < record.time) && !life.is_signalled {
            self.lives.entry(task).and_modify(|life| life.late_exit_cause = Some(blame));
        }
        self.retire(task, record.time, blame, failed_by_itself);
        blame
    }

    /// Retires a task that has reached a final state, and returns the blame for that state.
    fn apply_final_state(
        &mut self,
        record: &'a FactRecord,
        task: TaskId,
        state: TaskState,
        inherited: Blame,
    ) -> Blame {
        let Some(life) = self.lives.get(&task) else { return inherited };
        let is_evicted = life.started.is_some() && state == TaskState::Rejected;
        let inherited = self.relabels.get(&inherited).filter(|_| is_evicted).copied().unwrap_or(inherited);
        let is_rejected = life.started.is_none() && matches!(state, TaskState::Rejected | TaskState::Failed);
        let of_image = || match life.profile(self.setup).missing {
            true => Some(self.blame_for_flaw(life, Flaw::MissingImage(life.service))),
            false => self.registry_fault(life, record.id).map(Blame::on),
        };
        let rejection_blame = match life.pending_exit_cause {
            _ if !is_rejected => None,
            Some(exit_cause) => Some(exit_cause),
            None => of_image().inspect(|blame| self.failed_pulls.push((record, *blame))),
        };
        // What replaces a task that would be rejected anyway is not to blame for the next rejection.
        let repeated = if let (None, Fact::TaskState { to: TaskState::Rejected, err, .. }) =
            (rejection_blame, &record.fact)
        {
            life.rejections.filter(|(known, _)| *known == &**err).or(Some((&**err, inherited)))
        } else {
            None
        };
        self.lives.entry(task).and_modify(|life| life.rejections = repeated.or(life.rejections));
        let rejection_blame = rejection_blame.or(repeated.map(|(_, blame)| blame));
        let blame = rejection_blame.unwrap_or(inherited);
        self.retire(task, record.time, blame, rejection_blame.is_some());
        blame
    }

    /// Notes that a task has ended or was given up. Only the first call for a task counts.
    fn retire(&mut self, task: TaskId, time: SimTime, blame: Blame, is_conclusive: bool) {
        if let Some(life) = self.lives.get_mut(&task).filter(|life| life.retired.is_none()) {
            life.retired = Some((time, blame));
            life.is_conclusive = is_conclusive;
        }
    }

    /// The fault of the registry that makes the pull of a task fail at `event`. None if its host has the image.
    fn registry_fault(&self, life: &TaskLife<'_>, event: FactId) -> Option<FactId> {
        let has_image = life.profile(self.setup).cached
            || self.images.contains(&(life.host?, &*life.spec.container.image));
        let registry = ImageReference::parse(&life.spec.container.image)?.registry();
        let mut earlier = self.recording.census.faults().before(event).iter();
        let last = earlier
            .rfind(|fault| matches!(&*fault.kind, Fault::Registry { name, .. } if name == registry))?;
        (!has_image && !last.kind.is_repair()).then_some(last.id)
    }

    /// The blame for the hang of a task's program, if it hangs at a time, or did when it ended.
    pub(super) fn blame_for_hang(&self, life: &TaskLife<'_>, time: SimTime) -> Option<Blame> {
        let since = life.started?.1 + life.profile(self.setup).server.hangs_after?;
        let hangs = since <= time && life.ended.is_none_or(|ended| since < ended);
        hangs.then(|| self.blame_for_flaw(life, Flaw::Hang(life.service)))
    }

    /// Why a task misses another service: whatever keeps that from serving, or else the way in which both were set up.
    pub(super) fn blame_for_need(
        &self,
        life: &TaskLife<'_>,
        need: &MissingNeed,
        time: SimTime,
        depth: usize,
    ) -> Blame {
        let is_setting = matches!(need.reason, Absence::NoSharedNetwork | Absence::WrongPort);
        let outage =
            need.provider.and_then(|provider| self.blame_for_outage(provider, life.host, time, depth + 1));
        let is_later_outage = |outage: &Blame| {
            let creation = need.provider.and_then(|provider| self.versions.get(&provider)?.first());
            !is_setting && creation.is_some_and(|(_, creation)| creation != outage)
        };
        let blame_for_spec = || self.blame_for_flaw(life, Flaw::Need(life.service));
        outage
            .filter(|outage| is_later_outage(outage) && !matches!(outage.flaw, Some(Flaw::Need(_))))
            .unwrap_or_else(blame_for_spec)
    }

    /// The update that a task completes, however late, if it has started beside a working task of another spec.
    pub(super) fn update_behind(&self, task: TaskId) -> Option<Blame> {
        let life = self.lives.get(&task)?;
        let history = self.replicas.get(&replica(task, &self.recording.census)?)?;
        let (_, start) = life.started?;
        let earlier = &history[..history.partition_point(|other| *other < task)];
        let predecessor =
            earlier.iter().map(|other| &self.lives[other]).rfind(|other| other.started.is_some())?;
        if predecessor.spec == life.spec
            || !predecessor.runs(start)
            || self.blame_for_hang(predecessor, start).is_some()
        {
            return None;
        }
        let versions = &self.versions[&life.service][..=life.version];
        let (older, same) = versions.split_at(versions.iter().rposition(|(spec, _)| *spec != life.spec)? + 1);
        // A rollback that a flaw has set off has the blame of the spec that it brings back.
        Some(same[0].1).filter(|blame| older.iter().all(|(_, other)| other != blame))
    }

    /// Blames a flaw of a task on the command since which all specs of its service have had that flaw.
    pub(super) fn blame_for_flaw(&self, life: &TaskLife<'_>, flaw: Flaw) -> Blame {
        let has_flaw = |(spec, _): &&Version<'_>| life.shares_flaw(flaw, spec, self.setup);
        let first = self.versions[&life.service][..=life.version].iter().rev().take_while(has_flaw).last();
        Blame { entry: first.and_then(|(_, blame)| blame.entry), flaw: Some(flaw) }
    }
}
