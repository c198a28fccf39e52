//! Why no replica of a service serves at some time, or none can be reached from a host.
use sim_core::Recording;
use sim_core::internal::{Conditions, Event, Events, FaultKind, Faults, replica};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::{FactRecord, HostId, NodeState, ServiceId, Slot, SwarmPort, TaskId, TaskState};

use super::Blame;
use super::entries::node_change;
use super::tasks::{Life, Tasks};

/// How many replicas of a service are looked at, and how many of the latest tasks of each.
const REPLICAS_MAX: usize = 100;
pub(super) const TASKS_MAX: usize = 8;
/// Through how many services a need or a call is followed.
pub(super) const DEPTH_MAX: usize = 4;
/// A node that hears of it signals a container within this time after the managers have told it to stop.
const STOP_DELAY: SimDuration = SimDuration::from_secs(4);

/// A replica that does not serve: since when, and the blame for that.
type Absence = (SimTime, Blame);

/// The tasks that serve at the end of a run: they are healthy and not being stopped, and their programs listen and work.
pub(crate) struct Serving<'a>(Tasks<'a>);

impl<'a> Serving<'a> {
    pub(crate) fn of(recording: &'a Recording) -> Option<Self> {
        Some(Serving(Tasks::of(recording, recording.setup()?)))
    }

    pub(crate) fn has(&self, task: TaskId) -> bool {
        let (tasks, objects, end) = (&self.0, &self.0.recording.census, self.0.recording.ended);
        let Some((life, entry)) = tasks.lives.get(&task).zip(objects.task(task)) else { return false };
        // A node that is out of touch does not learn that its task should stop.
        let is_unaware =
            entry.node.and_then(|node| objects.node(node)).is_some_and(|node| node.state != NodeState::Ready);
        let is_frozen = life.host.and_then(|host| tasks.barrier(None, host, end)).is_some();
        life.works(end)
            && objects.host_of_container(task).is_some()
            && (is_unaware || life.retired.is_none_or(|(since, _)| since + STOP_DELAY < end))
            && tasks.hang(life, end).is_none()
            && !is_frozen
    }

    /// A task of a service, or this one, that runs and does not listen yet, and when it will.
    pub(crate) fn starting(&self, service: ServiceId, task: Option<TaskId>) -> Option<(TaskId, SimTime)> {
        let mut own = self
            .0
            .lives
            .iter()
            .filter(|(id, life)| life.service == service && task.is_none_or(|task| task == **id));
        own.find_map(|(id, life)| Some((*id, life.listens_at(self.0.recording.ended)?)))
    }

    /// Likewise one that still serves although its health checks fail, and since when they do.
    pub(crate) fn sickening(&self, service: ServiceId, task: Option<TaskId>) -> Option<(TaskId, SimTime)> {
        let mut own = self
            .0
            .lives
            .iter()
            .filter(|(id, life)| life.service == service && task.is_none_or(|task| task == **id));
        own.find_map(|(id, life)| {
            Some((
                *id,
                life.sickens_at(self.0.setup)
                    .filter(|since| *since <= self.0.recording.ended && self.has(*id))?,
            ))
        })
    }

    /// Likewise one that serves, and will end as its predecessor has: when that ended, and the blame for it.
    pub(crate) fn doomed(&self, service: ServiceId, task: Option<TaskId>) -> Option<(TaskId, Absence)> {
        self.0.replicas_at(service, self.0.recording.ended).find_map(|tasks| {
            let (last, earlier) = tasks.split_last()?;
            // An update or a fault may have stopped some before their time.
            let mut earlier = earlier.iter().rev().take(TASKS_MAX).map(|task| &self.0.lives[task]);
            let end = self.0.lives[last].repeats(earlier.find(|life| life.is_conclusive)?, self.0.setup)?;
            (task.is_none_or(|task| task == *last) && self.has(*last)).then_some((*last, end))
        })
    }

    /// The number of replicas of a service that have such a task.
    pub(crate) fn replicas(&self, service: ServiceId) -> u64 {
        let own = self.0.replicas.iter().filter(|((of, ..), _)| *of == service);
        own.filter(|(_, tasks)| tasks.iter().rev().any(|task| self.has(*task))).count() as u64
    }

    /// The blame for the wanted replicas of a service that do not serve, or for that of one task. None if they have
    /// different reasons, or none but that they are new.
    pub(crate) fn blame(&self, service: ServiceId, task: Option<TaskId>) -> Option<Blame> {
        let (tasks, recording, objects) = (&self.0, self.0.recording, &self.0.recording.census);
        let is_meant = |own: &&[TaskId]| match task {
            Some(task) => replica(task, objects) == replica(own[0], objects),
            None => objects
                .task(own[own.len() - 1])
                .is_some_and(|last| !last.removed && last.desired != TaskState::Remove),
        };
        let mut blames = tasks.replicas_at(service, recording.ended).filter(is_meant).filter_map(|own| {
            if task.is_none() && own.iter().rev().any(|task| self.has(*task)) {
                return None;
            }
            let (since, blame) = tasks.absence(own, None, recording.ended, 0)?;
            // If a task still gets no node after a repair, something else may keep it waiting.
            let is_repair = |record: &FactRecord| {
                node_change(record, recording).is_some()
                    || objects.fault(record).is_some_and(FaultKind::is_repair)
            };
            let mut later = recording.facts.iter().rev().take_while(|record| since < record.time);
            if tasks.lives[&own[own.len() - 1]].host.is_none() && later.any(is_repair) {
                return Some(None);
            }
            // A task that the managers have given up serves until something else ends it.
            let last_served =
                own.iter().map(|task| &tasks.lives[task]).rfind(|life| life.serves_from.is_some());
            let blame = last_served
                .filter(|life| life.retired == Some((since, blame)))
                .and_then(|life| life.late_end)
                .unwrap_or(blame);
            // What has merely replaced the tasks of a replica that has never worked is not its problem.
            let is_telling = own
                .iter()
                .map(|task| &tasks.lives[task])
                .any(|life| life.serves_from.is_some() || life.is_conclusive);
            Some(Some(blame).filter(|blame| is_telling && *blame != tasks.lives[&own[0]].created.1))
        });
        let first = blames.next()?;
        first.filter(|_| blames.all(|blame| blame == first))
    }
}

impl<'a> Tasks<'a> {
    /// The blame for an outage of a service as a host sees it. None if a replica serves, or if it has never had any.
    pub(super) fn outage(
        &self,
        service: ServiceId,
        from: Option<HostId>,
        time: SimTime,
        depth: usize,
    ) -> Option<Blame> {
        let replicas = self.replicas_at(service, time).take_while(|_| depth <= DEPTH_MAX);
        let absences: Option<Vec<Absence>> =
            replicas.map(|tasks| self.absence(tasks, from, time, depth)).collect();
        // Without its flaw, a replica would serve whatever has happened to the others. Otherwise the last one to go counts.
        absences?
            .into_iter()
            .max_by_key(|(since, blame)| (blame.flaw.is_some(), *since))
            .map(|(_, blame)| blame)
    }

    /// The replica of a service that was the last to stop serving, if one does not serve.
    pub(super) fn latest_absence(&self, service: ServiceId, time: SimTime) -> Option<Absence> {
        self.replicas_at(service, time).filter_map(|tasks| self.absence(tasks, None, time, 0)).max()
    }

    /// The tasks of a service whose containers run.
    pub(super) fn running(&self, service: ServiceId, time: SimTime) -> impl Iterator<Item = &Life<'a>> {
        let latest = self.replicas_at(service, time).flat_map(|tasks| tasks.iter().rev().take(TASKS_MAX));
        latest.map(|task| &self.lives[task]).filter(move |life| life.runs(time))
    }

    /// The tasks that each replica has had so far.
    fn replicas_at(&self, service: ServiceId, time: SimTime) -> impl Iterator<Item = &[TaskId]> {
        let own =
            self.replicas.range((service, Slot(0), None)..).take_while(move |((of, ..), _)| *of == service);
        let earlier = own.map(move |(_, tasks)| {
            &tasks[..tasks.partition_point(|task| self.lives[task].created.0 <= time)]
        });
        earlier.take(REPLICAS_MAX).filter(|tasks| !tasks.is_empty())
    }

    /// None if one of the tasks of a replica serves. Otherwise the latest one counts that has served, or has failed by
    /// itself: a replacement that is given up before it serves says nothing about the absence.
    fn absence(
        &self,
        tasks: &[TaskId],
        from: Option<HostId>,
        time: SimTime,
        depth: usize,
    ) -> Option<Absence> {
        let (mut absence, mut oldest) = (None, Absence::default());
        // A fault takes nothing from a replica that has no task, or whose task waits for a node anyway.
        let newest = &self.lives[tasks.last()?];
        let was_absent = |at: SimTime| {
            newest.is_conclusive && newest.retired.is_some_and(|(since, _)| since < at)
                || newest.created.0 < at && (newest.host.is_none() || at < newest.assigned)
        };
        for life in tasks.iter().rev().take(TASKS_MAX).map(|task| &self.lives[task]) {
            let retired = life.retired.filter(|(end, _)| *end <= time);
            let has_served =
                life.serves_from.is_some_and(|start| start <= retired.map_or(time, |(end, _)| end));
            let barrier = || self.barrier(from, life.host?, time).filter(|_| has_served);
            let own = match retired {
                // A closed port for requests keeps nobody from learning that it has ended.
                Some(retired) => barrier()
                    .filter(|(since, blame)| !self.is_block(*blame) && !was_absent(*since))
                    .or(Some(retired).filter(|_| has_served || life.is_conclusive)),
                None if has_served => Some(self.hang(life, time).map(|hang| (time, hang)).or_else(barrier)?),
                None => {
                    let need = life.need.filter(|_| life.runs(time));
                    let of_need = need.map(|need| (time, self.of_need(life, need, time, depth)));
                    of_need
                        .or_else(|| self.delay(life, time))
                        .or(life.held_up.filter(|(since, _)| *since <= time))
                }
            };
            (absence, oldest) = (absence.or(own), retired.unwrap_or(life.created));
        }
        absence.or(Some(oldest))
    }

    fn is_block(&self, blame: Blame) -> bool {
        let fault = blame.entry.and_then(|entry| self.recording.census.faults().get(entry));
        fault.is_some_and(|fault| matches!(*fault.kind, FaultKind::Block { .. }))
    }

    /// The fault that has struck the host of a task which is yet to serve.
    fn delay(&self, life: &Life<'_>, time: SimTime) -> Option<Absence> {
        let fault = Conditions::at(time, &self.recording.census).latest(Some(life.host?))?;
        (fault.time > life.assigned).then_some((fault.time, Blame::on(fault.id)))
    }

    /// The oldest fault that keeps the requests of one host from the containers of another.
    pub(super) fn barrier(&self, from: Option<HostId>, to: HostId, time: SimTime) -> Option<Absence> {
        let conditions = Conditions::at(time, &self.recording.census);
        let has_own_port = || {
            self.recording.further_events().any(|record| matches!(record.fact, Event::DataPathPort { .. }))
        };
        let closes = |kind: &FaultKind| {
            matches!(kind, FaultKind::Cut { .. })
                || matches!(kind, FaultKind::Block { port: SwarmPort::Data, .. }) && !has_own_port()
        };
        let links = from.map(|from| conditions.between([from, to])).unwrap_or_default();
        let link = links.into_iter().find(|fault| closes(&fault.kind));
        // Containers can outlive their engine.
        let host = conditions.of_host(to).filter(|fault| !matches!(*fault.kind, FaultKind::Kill { .. }));
        link.into_iter()
            .chain(host)
            .min_by_key(|fault| fault.id)
            .map(|fault| (fault.time, Blame::on(fault.id)))
    }
}
