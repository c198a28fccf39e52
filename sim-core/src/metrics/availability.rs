//! Follows the real containers, to find out when each replica serves.
//!
//! A container serves while its process runs and listens, has passed its first health check if it has one, does not hang,
//! and its host is not frozen. What the managers believe plays no part. A program begins to listen, or to hang, without a
//! fact, so these moments are scheduled here.
mod replicas;

use std::sync::Arc;

pub(super) use self::replicas::{OutageCause, OutageEnd, Replica, ServiceReplicas};
use super::{MetricContext, ObjectIndex};
use crate::kernel::{BitSet, SimTime, SortedSet};
use crate::model::setup::by_image;
use crate::model::spec::RestartCondition;
use crate::model::{
    AppliedFault, Availability, ContainerEvent, Fact, FactId, FactRecord, HostId, IdMap, NeedFact, NodeId,
    NodeState, ServiceId, TaskId, TaskSpec, TaskState,
};
use crate::store::Store;
use crate::worker::has_health_check;

/// The containers of all tasks, and the replicas of all services.
#[derive(Clone, Debug, Default)]
pub(crate) struct AvailabilityTracker {
    tasks: IdMap<TaskId, TrackedTask>,
    services: IdMap<ServiceId, ServiceReplicas>,
    frozen: SortedSet<HostId>,
    /// When each node was last drained.
    drained: IdMap<NodeId, SimTime>,
    /// The times at which programs begin to listen or to hang.
    scheduled: SortedSet<(SimTime, TaskId)>,
    /// Services that changed at this instant.
    changed: SortedSet<ServiceId>,
    /// The replicas that have changed without a fact of their own, until the record of obstacles takes them.
    pub(super) changed_replicas: Vec<(ServiceId, u32)>,
}

#[derive(Clone, Debug)]
pub(super) struct TrackedTask {
    pub(super) service: ServiceId,
    /// Its slot or, in a global service, the number of its host.
    pub(super) replica: u32,
    pub(super) spec: Arc<TaskSpec>,
    /// Why the managers stop it, if they do so on purpose.
    pub(super) retirement: Option<OutageCause>,
    /// The fault because of which they have given it up with its node.
    pub(super) given_up_by: Option<FactId>,
    pub(super) container: Option<Container>,
    pub(super) has_started: bool,
    pub(super) has_served: bool,
    /// True if its program has finished its work, and is not meant to be restarted.
    pub(super) has_finished: bool,
}

/// A container whose process runs.
#[derive(Clone, Copy, Debug)]
pub(super) struct Container {
    pub(super) host: HostId,
    pub(super) started: FactId,
    pub(super) listens_at: SimTime,
    hangs_at: SimTime,
    pub(super) started_at: SimTime,
    pub(super) is_unmanaged: bool,
    pub(super) awaits_health_check: bool,
    pub(super) is_signalled: bool,
    pub(super) is_serving: bool,
}

/// Whether the program in a running container can answer requests, and what it waits for if not.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Readiness {
    /// It serves.
    Serving,
    /// It begins to listen at this time.
    ListensAt(SimTime),
    /// It cannot start until it reaches a service that it needs.
    AwaitsDependency,
    /// It listens, and has not passed its first health check.
    AwaitsHealthCheck,
    /// It hangs, or its host is frozen.
    Unresponsive,
}

impl TrackedTask {
    /// True if this event of its running container is the end of work that is not meant to be repeated.
    pub(super) fn finishes_with(&self, event: ContainerEvent, objects: &ObjectIndex) -> bool {
        let is_job = objects.service(self.service).is_some_and(|service| service.mode.is_job());
        let runs_once =
            is_job || self.spec.restart.is_some_and(|policy| policy.condition != RestartCondition::Any);
        runs_once
            && self.container.is_some_and(|container| !container.is_signalled)
            && event == ContainerEvent::Exited { code: 0 }
    }
}

impl AvailabilityTracker {
    /// The readiness of each running container at `now`, with its service. `now` must not be before the latest event.
    pub(super) fn readiness(&self, now: SimTime) -> impl Iterator<Item = (ServiceId, Readiness)> {
        self.tasks.iter().filter_map(move |(_, task)| {
            Some((task.service, self.readiness_of(task.container.as_ref()?, now)))
        })
    }

    pub(super) fn task(&self, task: TaskId) -> Option<&TrackedTask> {
        self.tasks.get(task)
    }

    pub(super) fn replicas(&self, service: ServiceId) -> Option<&ServiceReplicas> {
        self.services.get(service)
    }

    pub(super) fn is_frozen(&self, host: HostId) -> bool {
        self.frozen.contains(&host)
    }

    /// The next time at which a program begins to listen or to hang.
    pub(super) fn next_due(&self) -> Option<SimTime> {
        self.scheduled.first().map(|(due, _)| *due)
    }

    pub(super) fn readiness_of(&self, container: &Container, now: SimTime) -> Readiness {
        if now >= container.hangs_at || self.frozen.contains(&container.host) {
            Readiness::Unresponsive
        } else if container.listens_at == SimTime::FAR_FUTURE {
            Readiness::AwaitsDependency
        } else if now < container.listens_at {
            Readiness::ListensAt(container.listens_at)
        } else if container.awaits_health_check {
            Readiness::AwaitsHealthCheck
        } else {
            Readiness::Serving
        }
    }

    /// The replicas of each service.
    pub(super) fn services(&self) -> impl Iterator<Item = (ServiceId, &ServiceReplicas)> {
        self.services.iter()
    }

    /// Forgets all tasks and services but those with these numbers.
    pub(super) fn retain(&mut self, tasks: &BitSet, services: &BitSet) {
        self.tasks.retain_among(tasks);
        self.services.retain_among(services);
    }

    /// Handles all that is due at the end of a run, and frees what only later facts would need.
    pub(super) fn finish(&mut self, end: SimTime, objects: &ObjectIndex) {
        self.advance(end, objects);
        self.instant_over(end, objects);
        self.tasks = IdMap::new();
    }

    /// True if [`Self::advance`] or [`Self::instant_over`] has something to do before this time.
    pub(super) fn is_behind(&self, time: SimTime) -> bool {
        !self.changed.is_empty() || self.scheduled.first().is_some_and(|(due, _)| *due < time)
    }

    /// Handles the scheduled moments before a time. The index must not know any later fact yet.
    pub(super) fn advance(&mut self, before: SimTime, objects: &ObjectIndex) {
        while let Some((due, _)) = self.scheduled.first().copied().filter(|(due, _)| *due < before) {
            self.instant_over(due, objects);
        }
    }

    /// Ends an instant.
    pub(super) fn instant_over(&mut self, now: SimTime, objects: &ObjectIndex) {
        while let Some((_, task)) = self.scheduled.first().copied().filter(|(due, _)| *due <= now) {
            self.scheduled.pop_first();
            self.refresh(task, now, OutageCause::Other, objects);
        }
        while let Some(id) = self.changed.pop_first() {
            let dropped =
                self.services.get_or_insert_with(id, ServiceReplicas::default).instant_over(now, id, objects);
            self.changed_replicas.extend(dropped.into_iter().map(|replica| (id, replica)));
        }
    }

    /// Processes a fact that the index knows already. `store` returns the store that contains its object. What faults do to
    /// containers has facts of its own, except for a freeze: see `set_frozen`.
    #[expect(clippy::wildcard_enum_match_arm, reason = "other facts change no replica")]
    pub(super) fn event<'a>(
        &mut self,
        record: &FactRecord,
        context: MetricContext<'_>,
        store: impl Fn() -> Option<&'a Store>,
    ) {
        let objects = context.objects;
        match &record.fact {
            Fact::Start => self.adopt(record, objects, store()),
            Fact::Need(NeedFact::Met { task, .. }) => self.needs_met(*task, record.time, objects),
            Fact::Container { task, host, event } => {
                if *event == ContainerEvent::Started && !self.tasks.contains(*task) {
                    self.track(*task, objects, store());
                }
                self.container_event(record, *task, *host, *event, context);
            }
            Fact::TaskCreated { task, .. } => {
                self.track(*task, objects, store());
                self.review_task(*task);
            }
            _ if objects.is_of_other_log(record.commit) => {}
            Fact::TaskDesired { task, to, .. } if *to > TaskState::Complete => {
                self.retire(*task, record, context);
                self.review_task(*task);
            }
            Fact::TaskState { task, to, .. } if to.is_terminal() => self.review_task(*task),
            Fact::TaskRemoved { task } => self.review_task(*task),
            Fact::ServiceCreated { service }
            | Fact::ServiceUpdated { service }
            | Fact::ServiceRemoved { service } => self.review(*service),
            Fact::NodeAvailability { node, to: Availability::Drain, .. } => {
                self.drained.insert(*node, record.time);
                self.review_all(objects);
            }
            Fact::NodeRemoved { .. } => self.review_all(objects),
            _ => {}
        }
    }

    /// The time until a program with needs listens begins when they are met.
    fn needs_met(&mut self, task: TaskId, now: SimTime, objects: &ObjectIndex) {
        if let Some(TrackedTask { spec, container: Some(container), .. }) = self.tasks.get_mut(task) {
            let profile = objects.images.profile(&spec.container.image, container.host);
            container.listens_at = now + profile.server.listens_after;
            self.scheduled.insert((container.listens_at, task));
        }
    }

    /// Freezes or resumes the programs of a host.
    pub(super) fn set_frozen(
        &mut self,
        host: HostId,
        is_frozen: bool,
        fault: &AppliedFault,
        objects: &ObjectIndex,
    ) {
        let is_change = if is_frozen { self.frozen.insert(host) } else { self.frozen.remove(&host) };
        if !is_change {
            return;
        }
        let is_here = |task: &TrackedTask| task.container.is_some_and(|container| container.host == host);
        let tasks: Vec<TaskId> =
            self.tasks.iter().filter(|(_, task)| is_here(task)).map(|(id, _)| id).collect();
        for task in tasks {
            self.refresh(task, fault.time, OutageCause::Fault(fault.id), objects);
        }
    }

    /// Has every service check at the end of the instant whether it still wants its lost replicas.
    pub(super) fn review_all(&mut self, objects: &ObjectIndex) {
        for (service, _) in objects.services() {
            self.review(service);
        }
    }

    fn review(&mut self, service: ServiceId) {
        self.service(service).needs_review = true;
    }

    fn review_task(&mut self, task: TaskId) {
        if let Some(service) = self.tasks.get(task).map(|task| task.service) {
            self.review(service);
        }
    }

    /// The replicas of a service that is about to change.
    fn service(&mut self, service: ServiceId) -> &mut ServiceReplicas {
        self.changed.insert(service);
        self.services.get_or_insert_with(service, ServiceReplicas::default)
    }

    /// Adds the tasks that a cluster has from the start. Those that run are healthy and listen.
    fn adopt(&mut self, start: &FactRecord, objects: &ObjectIndex, store: Option<&Store>) {
        self.review_all(objects);
        for (task, _) in objects.tasks() {
            self.track(task, objects, store);
            if let Some(host) = objects.host_of_container(task) {
                self.start_container(start, task, host, objects);
            }
        }
    }

    fn track(&mut self, id: TaskId, objects: &ObjectIndex, store: Option<&Store>) {
        let Some(task) = store.and_then(|store| store.task(id)) else { return };
        let Some(service) = task.service.filter(|_| !self.tasks.contains(id)) else { return };
        let is_global = objects.service(service).is_some_and(|service| service.mode.is_per_node());
        let node = task.node.filter(|_| is_global).and_then(|node| objects.node(node));
        let replica = node.map_or(task.slot.0, |node| node.host.0);
        let spec = Arc::clone(&task.spec);
        self.tasks.insert(
            id,
            TrackedTask {
                service,
                replica,
                spec,
                retirement: None,
                given_up_by: None,
                container: None,
                has_started: false,
                has_served: false,
                has_finished: false,
            },
        );
        self.service(service).add_task(replica, id, objects);
    }

    /// Notes why the managers no longer want a task. That they give up one on a lost node is not on purpose.
    fn retire(&mut self, id: TaskId, record: &FactRecord, context: MetricContext<'_>) {
        let objects = context.objects;
        let node = objects.task(id).and_then(|task| task.node).and_then(|id| Some((id, objects.node(id)?)));
        let (Some(task), Some((node, entry))) = (self.tasks.get_mut(id), node) else { return };
        let drained = self.drained.get(node).filter(|_| entry.availability == Availability::Drain);
        let retirement = match drained {
            _ if entry.removed || entry.state == NodeState::Down => None,
            Some(time) => Some(OutageCause::Drain(node, *time)),
            None => Some(OutageCause::Planned),
        };
        task.retirement = task.retirement.or(retirement);
        if entry.state == NodeState::Down {
            task.given_up_by = task.given_up_by.or_else(|| Some(context.fault_of_loss(record)?.id));
        }
    }

    fn container_event(
        &mut self,
        record: &FactRecord,
        id: TaskId,
        host: HostId,
        event: ContainerEvent,
        context: MetricContext<'_>,
    ) {
        let container = self.tasks.get_mut(id).and_then(|task| task.container.as_mut());
        match (event, container) {
            (ContainerEvent::Started, None) => self.start_container(record, id, host, context.objects),
            (ContainerEvent::Healthy, Some(container)) => {
                container.awaits_health_check = false;
                self.refresh(id, record.time, OutageCause::Other, context.objects);
            }
            (ContainerEvent::StopSignal, Some(container)) => container.is_signalled = true,
            (ContainerEvent::Exited { .. } | ContainerEvent::Lost, Some(_)) => {
                self.end_container(record, id, event, context);
            }
            _ => {}
        }
    }

    fn start_container(&mut self, record: &FactRecord, id: TaskId, host: HostId, objects: &ObjectIndex) {
        let Some(task) = self.tasks.get_mut(id) else { return };
        let (now, is_new) = (record.time, record.fact != Fact::Start);
        let profile = objects.images.profile(&task.spec.container.image, host);
        let waits =
            by_image(&objects.needs, &task.spec.container.image).is_some_and(|needs| !needs.start.is_empty());
        // A container that is started again is unmanaged, and no load balancer sends it requests.
        let is_unmanaged = std::mem::replace(&mut task.has_started, true);
        let listens_at = if waits { SimTime::FAR_FUTURE } else { now + profile.server.listens_after };
        let container = Container {
            host,
            started: record.id,
            started_at: now,
            is_unmanaged,
            listens_at: if is_new { listens_at } else { now },
            hangs_at: if is_unmanaged {
                now
            } else {
                profile.server.hangs_after.map_or(SimTime::FAR_FUTURE, |age| now + age)
            },
            awaits_health_check: is_new && has_health_check(&task.spec.container, profile),
            is_signalled: false,
            is_serving: false,
        };
        task.container = Some(container);
        for time in [container.listens_at, container.hangs_at] {
            if now < time && time < SimTime::FAR_FUTURE {
                self.scheduled.insert((time, id));
            }
        }
        self.refresh(id, now, OutageCause::Other, objects);
    }

    fn end_container(
        &mut self,
        record: &FactRecord,
        id: TaskId,
        event: ContainerEvent,
        context: MetricContext<'_>,
    ) {
        let Some(task) = self.tasks.get_mut(id) else { return };
        let has_finished = task.finishes_with(event, context.objects);
        let Some(container) = task.container.take() else { return };
        let (service, replica) = (task.service, task.replica);
        task.has_finished |= has_finished;
        // The chain of causes also leads to the fault that made this container necessary, which did not end it.
        let origin = context.fault_behind(record.id).filter(|fault| fault.id > container.started);
        // Even on a host that was cut off before, it has served until this fault.
        let fault = origin.and_then(|origin| {
            if origin.kind.is_repair() { context.blamed(origin, record.id) } else { Some(origin) }
        });
        let retirement = task.retirement.filter(|_| container.is_signalled && event != ContainerEvent::Lost);
        // Its node stops it as soon as it is back, whatever has last kept it away.
        let is_late = container.is_signalled
            && fault.is_some_and(|fault| {
                !fault.kind.hosts().is_empty() && !fault.kind.hosts().contains(&container.host)
            });
        let fault = task.given_up_by.filter(|_| is_late).or(fault.map(|fault| fault.id));
        // If its replacement hangs, the fault has only put the loss off.
        let was_replaced = task.given_up_by.is_some() && container.is_signalled;
        let successor = || self.tasks.get(self.services.get(service)?.newest_task(replica)?)?.container;
        let fault =
            fault.filter(|_| !was_replaced || successor().is_none_or(|next| record.time < next.hangs_at));
        let cause = retirement.or(fault.map(OutageCause::Fault)).unwrap_or(OutageCause::Other);
        let replicas = self.service(service);
        if container.is_serving {
            replicas.stop_serving(replica, id, record.time, cause, context.objects);
        }
        if has_finished {
            replicas.has_finished = true;
            replicas.heal(replica, record.time);
        }
    }

    /// Checks whether a container serves now. `cause` is the reason if it no longer does.
    fn refresh(&mut self, id: TaskId, now: SimTime, cause: OutageCause, objects: &ObjectIndex) {
        let running = self.tasks.get(id).and_then(|task| task.container.as_ref());
        let is_serving =
            running.is_some_and(|container| self.readiness_of(container, now) == Readiness::Serving);
        let Some(TrackedTask { service, replica, has_served, container: Some(container), .. }) =
            self.tasks.get_mut(id)
        else {
            return;
        };
        self.changed_replicas.push((*service, *replica));
        *has_served |= is_serving;
        if std::mem::replace(&mut container.is_serving, is_serving) == is_serving {
            return;
        }
        let (service, replica) = (*service, *replica);
        match is_serving {
            true => self.service(service).start_serving(replica, id),
            false => self.service(service).stop_serving(replica, id, now, cause, objects),
        }
    }
}
