//! Follows the facts and notices of a run, and looks again at the replicas and updates that they concern.
use super::gaps::ServiceGaps;
pub(in crate::metrics) use super::tasks::Moment;
use super::tasks::{TaskNotes, Waits};
use super::updates::ServiceUpdates;
use super::{Interval, Obstacles, ServiceObstacles, TaskFailure, UpdateOutcome, end_last};
use crate::kernel::sort::SortIndirect;
use crate::kernel::{BitSet, SimTime, SortedSet};
use crate::metrics::MetricContext;
use crate::metrics::availability::AvailabilityTracker;
use crate::model::fact::{DataEvent, MissingNeed, NeedReaction, OomKill};
use crate::model::notice::Notice;
use crate::model::obstacle::Obstacle;
use crate::model::{
    ContainerEvent, Fact, FactId, FactRecord, HostId, IdMap, NeedFact, ServiceId, TaskId, TaskState,
};

/// The record of obstacles while it is written.
#[derive(Clone, Debug, Default)]
pub(in crate::metrics) struct ObstacleTracker {
    services: IdMap<ServiceId, TrackedService>,
    /// The services with an open gap or an update in progress.
    waiting: SortedSet<ServiceId>,
    waits: Waits,
    /// The size of the Raft cluster, when a manager last ran.
    members: u32,
    /// See [`Obstacles::managers`]. The last one goes on while `waits` has an obstacle of the managers.
    managers: Vec<Interval>,
    changes: Changes,
    latest_fact: Option<FactId>,
    /// The number of notices that it has read.
    pub(in crate::metrics) notices_read: usize,
}

#[derive(Clone, Debug, Default)]
struct TrackedService {
    gaps: ServiceGaps,
    updates: ServiceUpdates,
}

/// What has changed at this instant. Each task and service has the fact that changed it.
#[derive(Clone, Debug, Default)]
struct Changes {
    /// The instant, if anything has changed.
    time: Option<SimTime>,
    tasks: Vec<(TaskId, FactId)>,
    /// The services of which any missing replica may have changed.
    specs: Vec<(ServiceId, FactId)>,
    updaters: Vec<ServiceId>,
    hosts: SortedSet<HostId>,
    /// The managers or the links.
    cluster: bool,
}

impl ObstacleTracker {
    /// The instant whose changes [`Self::instant_over`] has not handled.
    pub(in crate::metrics) fn due(&self) -> Option<SimTime> {
        self.changes.time
    }

    fn latest_fact(&self) -> FactId {
        self.latest_fact.unwrap_or(FactId::START)
    }

    fn changes(&mut self, now: SimTime) -> &mut Changes {
        self.changes.time = Some(now);
        &mut self.changes
    }

    fn touch(&mut self, task: TaskId, now: SimTime) {
        let fact = self.latest_fact();
        self.changes(now).tasks.push((task, fact));
    }

    /// The notes of a task that is about to change.
    fn notes(&mut self, task: TaskId, now: SimTime) -> &mut TaskNotes {
        self.touch(task, now);
        self.waits.tasks.get_or_insert_with(task, Box::default)
    }

    fn service(&mut self, service: ServiceId) -> &mut TrackedService {
        self.services.get_or_insert_with(service, Default::default)
    }

    pub(in crate::metrics) fn notice(
        &mut self,
        notice: Notice,
        now: SimTime,
        availability: &AvailabilityTracker,
    ) {
        match notice {
            Notice::Held(task, held) if self.waits.notes_of(task).held != held => {
                self.notes(task, now).held = held
            }
            Notice::Refused(task, refused) if self.waits.notes_of(task).refused != Some(refused) => {
                self.notes(task, now).refused = Some(refused);
            }
            Notice::Held(..) | Notice::Refused(..) => {}
            Notice::Preparing(task, Obstacle::Start) => self.end_preparation(task, now),
            Notice::Preparing(task, obstacle) => self.notes(task, now).preparing = Some(obstacle),
            Notice::Failed(task, obstacle) => {
                if self
                    .waits
                    .notes_of(task)
                    .failure
                    .is_none_or(|known| matches!(known, Obstacle::Exits { .. }))
                {
                    self.fail(task, obstacle, now, availability);
                }
            }
            Notice::Updater(service, notice) => {
                self.service(service).updates.notice(notice, now);
                self.changes(now).updaters.push(service);
            }
        }
    }

    fn end_preparation(&mut self, task: TaskId, now: SimTime) {
        if self.waits.tasks.get_mut(task).and_then(|notes| notes.preparing.take()).is_some() {
            self.touch(task, now);
        }
    }

    /// Processes an event that the index knows already, and `availability` does not know yet.
    #[expect(clippy::wildcard_enum_match_arm, reason = "details are handled here, and all other facts below")]
    pub(in crate::metrics) fn event(
        &mut self,
        record: &FactRecord,
        context: MetricContext<'_>,
        availability: &AvailabilityTracker,
    ) {
        let now = record.time;
        match &record.fact {
            Fact::Fault { .. } => {
                self.latest_fact = Some(record.id);
                self.changes(now).cluster = true;
            }
            &Fact::Need(NeedFact::Missing(MissingNeed { task, provider, reason, reaction, .. })) => {
                let notes = self.notes(task, now);
                notes.need = Some(Obstacle::NeededService { provider, reason, reaction });
                if matches!(reaction, NeedReaction::Exits | NeedReaction::GivesUp) {
                    notes.failure = notes.need;
                }
            }
            Fact::Need(met) => self.notes(met.task(), now).need = None,
            &Fact::OutOfMemory(OomKill { task, scope, host, available_bytes, is_child: false, .. }) => {
                self.notes(task, now).failure = Some(Obstacle::OutOfMemory { scope, host, available_bytes });
            }
            Fact::Data(data) if data.event.ends_the_program() => {
                let is_locked = matches!(data.event, DataEvent::SecondWriter { .. });
                self.notes(data.task, now).failure = Some(Obstacle::UnusableData { is_locked });
            }
            other if other.is_detail() || matches!(other, Fact::Note { .. }) => {}
            fact => {
                self.latest_fact = Some(record.id);
                self.fact(record, fact, context, availability);
            }
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "other facts change no wait")]
    fn fact(
        &mut self,
        record: &FactRecord,
        fact: &Fact,
        context: MetricContext<'_>,
        availability: &AvailabilityTracker,
    ) {
        let (now, objects) = (record.time, context.objects);
        match *fact {
            Fact::Start => self.review_all(now, context),
            Fact::Container { task, event, .. } => {
                self.container_event(record, task, event, context, availability)
            }
            Fact::Leadership { active: true, .. } => {
                self.changes(now).cluster = true;
                for TrackedService { updates, .. } in
                    self.services.values_mut().filter(|tracked| tracked.updates.is_in_progress())
                {
                    updates.lose_updater();
                }
            }
            Fact::Leadership { .. }
            | Fact::Manager { .. }
            | Fact::RaftRole { .. }
            | Fact::RaftMember { .. } => {
                self.changes(now).cluster = true;
            }
            Fact::Session { host, .. } | Fact::NodeFailed { host, .. } => {
                self.changes(now).hosts.extend([host])
            }
            _ if objects.is_of_other_log(record.commit) => {}
            Fact::NodeStatus { node, .. }
            | Fact::NodeAvailability { node, .. }
            | Fact::NodeRemoved { node } => {
                self.changes(now).hosts.extend(objects.node(node).map(|node| node.host));
            }
            Fact::TaskCreated { task, .. }
            | Fact::TaskAssigned { task, .. }
            | Fact::TaskDesired { task, .. } => {
                self.touch(task, now);
            }
            Fact::TaskState { task, to, .. }
                if to.is_terminal()
                    || to == TaskState::Assigned
                    || to == TaskState::Pending && self.waits.tasks.contains(task) =>
            {
                self.touch(task, now);
            }
            Fact::TaskRemoved { task } => {
                self.waits.tasks.remove(task);
                self.touch(task, now);
            }
            Fact::ServiceCreated { service } | Fact::ServiceUpdated { service } => {
                self.changes(now).specs.push((service, record.id));
            }
            Fact::ServiceRemoved { service } => {
                self.service(service).updates.set_state(None, record.id, now);
                self.changes(now).specs.push((service, record.id));
            }
            Fact::ServiceUpdateStatus { service, from, to, .. } if from != to => {
                self.service(service).updates.set_state(to, record.id, now);
                self.changes(now).updaters.push(service);
            }
            _ => {}
        }
    }

    /// Looks at all that a swarm has, when it is first shown.
    pub(in crate::metrics) fn review_all(&mut self, now: SimTime, context: MetricContext<'_>) {
        let fact = self.latest_fact();
        self.changes(now).cluster = true;
        self.changes.tasks.extend(context.objects.tasks().map(|(task, _)| (task, fact)));
        for (id, service) in context.objects.services() {
            self.changes.specs.push((id, fact));
            self.service(id).updates.set_state(service.update.filter(|_| !service.removed), fact, now);
        }
    }

    fn container_event(
        &mut self,
        record: &FactRecord,
        id: TaskId,
        event: ContainerEvent,
        context: MetricContext<'_>,
        availability: &AvailabilityTracker,
    ) {
        let (now, task) = (record.time, availability.task(id));
        let running = task.and_then(|task| Some((task, task.container?)));
        match (event, running) {
            (ContainerEvent::Created, _) => self.end_preparation(id, now),
            (ContainerEvent::Unhealthy, Some((_, container))) => {
                let (was_healthy, was_listening) =
                    (!container.awaits_health_check, container.listens_at <= now);
                let notes = self.notes(id, now);
                notes.failure = notes.need.or(Some(Obstacle::Unhealthy { was_healthy, was_listening }));
            }
            (ContainerEvent::Exited { .. } | ContainerEvent::Lost, Some((task, container))) => {
                self.touch(id, now);
                if !context.objects.is_wanted(id) || container.is_unmanaged {
                    return;
                }
                let is_ended_from_outside = container.is_signalled
                    || context.origins.nearest(record.id).is_some_and(|origin| origin > container.started);
                let exit = if let ContainerEvent::Exited { code } = event {
                    Some(Obstacle::Exits { code })
                } else {
                    None
                };
                let exit =
                    exit.filter(|_| !is_ended_from_outside && !task.finishes_with(event, context.objects));
                match self.waits.notes_of(id).failure.or(exit) {
                    Some(obstacle) => self.fail(id, obstacle, now, availability),
                    None => drop(self.service(task.service).gaps.failures.remove(&task.replica)),
                }
            }
            _ => {}
        }
    }

    fn fail(&mut self, id: TaskId, obstacle: Obstacle, now: SimTime, availability: &AvailabilityTracker) {
        self.notes(id, now).failure = Some(obstacle);
        let Some(task) = availability.task(id) else { return };
        let age = task.container.map(|container| now.since(container.started_at));
        let failure = TaskFailure { task: id, obstacle, age, count: 1, has_served: task.has_served };
        let TrackedService { gaps, updates } = self.service(task.service);
        gaps.add_failure(task.replica, failure, now);
        updates.add_failure(failure, now);
    }

    /// Ends an instant. `changed` has the replicas whose containers have changed without a fact.
    pub(in crate::metrics) fn instant_over(&mut self, changed: &[(ServiceId, u32)], moment: Moment<'_>) {
        self.look_at_cluster(moment);
        if self.changes.time.is_none() && changed.is_empty() {
            return;
        }
        let (changes, latest) = (std::mem::take(&mut self.changes), self.latest_fact());
        let mut replicas = Vec::with_capacity(changes.tasks.len() + changed.len());
        for (task, fact) in &changes.tasks {
            replicas.extend(moment.availability.task(*task).map(|task| (task.service, task.replica, *fact)));
        }
        replicas.extend(changed.iter().map(|(service, replica)| (*service, *replica, latest)));
        let mut services = changes.specs.clone();
        if changes.cluster || !changes.hosts.is_empty() {
            services.extend(self.waiting.iter().map(|service| (*service, latest)));
        }
        for (index, (service, fact)) in services.iter().enumerate() {
            let hosts = (index >= changes.specs.len() && !changes.cluster).then_some(&changes.hosts);
            replicas.extend(
                self.missing_replicas(*service, hosts, moment).map(|replica| (*service, replica, *fact)),
            );
        }
        replicas.dedup_by_key(|(service, replica, _)| (*service, *replica));
        for (service, replica, fact) in replicas {
            let TrackedService { gaps, .. } = self.services.get_or_insert_with(service, Default::default);
            gaps.review(service, replica, fact, &mut self.waits, moment);
            if services.last().is_none_or(|(last, _)| *last != service) {
                services.push((service, fact));
            }
        }
        services.extend(changes.updaters.iter().map(|service| (*service, latest)));
        services.dedup_by_key(|(service, _)| *service);
        for (service, fact) in services {
            self.review_service(service, fact, moment);
        }
    }

    /// Reads again whether managers and hosts can work, if that may have changed.
    fn look_at_cluster(&mut self, moment: Moment<'_>) {
        // A manager can come back without a fact of its own, as after `swarm unlock`.
        if let Some(view) = moment.view.filter(|_| self.changes.cluster || self.waits.managers.is_some()) {
            // Before the first swarm, there are no managers to miss.
            let obstacle = view.obstacle_of_managers(&mut self.members).filter(|_| self.members > 0);
            if obstacle != self.waits.managers {
                self.changes(moment.now).cluster = true;
                self.set_managers(obstacle, moment.now);
            }
        }
        if self.changes.cluster {
            self.waits.hosts.clear();
        }
        for host in &self.changes.hosts {
            self.waits.hosts.remove(host);
        }
    }

    fn set_managers(&mut self, obstacle: Option<Obstacle>, now: SimTime) {
        let before = std::mem::replace(&mut self.waits.managers, obstacle);
        if before.is_some() {
            end_last(&mut self.managers, now);
        }
        self.managers.extend(obstacle.map(|obstacle| Interval::beginning(now, obstacle)));
    }

    /// The missing replicas of a service, or those of them with a task on one of `hosts`.
    fn missing_replicas(
        &self,
        service: ServiceId,
        hosts: Option<&SortedSet<HostId>>,
        moment: Moment<'_>,
    ) -> impl Iterator<Item = u32> {
        let open = self.services.get(service).into_iter().flat_map(|tracked| tracked.gaps.open.values());
        let concerned = open.filter(move |gap| {
            let host =
                || Some(moment.objects.node(moment.objects.task(gap.intervals.last()?.task?)?.node?)?.host);
            // After a failure, the interval may name the failed task instead of the one that waits.
            hosts
                .is_none_or(|hosts| gap.failure.is_some() || host().is_some_and(|host| hosts.contains(&host)))
        });
        concerned.filter_map(|gap| gap.replica)
    }

    fn review_service(&mut self, service: ServiceId, fact: FactId, moment: Moment<'_>) {
        let TrackedService { gaps, updates } = self.services.get_or_insert_with(service, Default::default);
        gaps.review_vacancies(service, fact, &self.waits, moment);
        updates.review(&mut self.waits, moment);
        if gaps.open.is_empty() && !updates.is_in_progress() {
            self.waiting.remove(&service);
        } else {
            self.waiting.insert(service);
        }
    }

    /// Forgets what had ended before `horizon`, and all tasks and services but those with these numbers.
    pub(in crate::metrics) fn retain(&mut self, horizon: SimTime, tasks: &BitSet, services: &BitSet) {
        self.waits.tasks.retain_among(tasks);
        self.services.retain_among(services);
        let ended = self.managers.partition_point(|interval| interval.period.start < horizon);
        self.managers.drain(..ended.saturating_sub(1));
        for TrackedService { gaps, updates } in self.services.values_mut() {
            gaps.closed.retain(|gap| gap.period.end >= horizon);
            let latest = updates.records.pop();
            updates.records.retain(|update| update.period.end >= horizon);
            updates.records.extend(latest);
        }
    }

    /// The record of a run that ends now.
    pub(in crate::metrics) fn finish(mut self, now: SimTime) -> Obstacles {
        self.set_managers(None, now);
        let mut obstacles =
            Obstacles { services: IdMap::new(), managers: std::mem::take(&mut self.managers) };
        for id in self.services.ids().collect::<Vec<_>>() {
            let TrackedService { gaps, mut updates } = std::mem::take(self.service(id));
            if updates.is_in_progress() {
                updates.end(UpdateOutcome::InProgress, now);
            }
            let mut gaps = gaps.finish(now);
            gaps.sort_indirect_by_key(|gap| gap.period.start);
            let mut latest_ends: Vec<SimTime> = Vec::with_capacity(gaps.len());
            for gap in &gaps {
                latest_ends
                    .push(latest_ends.last().map_or(gap.period.end, |latest| gap.period.end.max(*latest)));
            }
            obstacles.services.insert(id, ServiceObstacles { gaps, latest_ends, updates: updates.records });
        }
        obstacles
    }
}
