//! Why no replica of a service serves at some time, or none can be reached from a host.
use sim_core::Recording;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::metrics::conditions::Conditions;
use sim_core::model::{
    Fact, FactRecord, Fault, HostId, InfrastructureEvent, NodeState, ServiceId, Slot, SwarmPort, TaskId,
    TaskState,
};
use sim_core::record::restart_loops::replica;

use super::Blame;
use super::entries::node_change;
use super::life::{TASKS_MAX, TaskLife};
use super::tasks::Tasks;

/// How many replicas of a service are looked at.
const REPLICAS_MAX: usize = 100;
/// Through how many services a need or a call is followed.
pub(super) const DEPTH_MAX: usize = 4;
/// A reachable node signals a container within this time after the managers have ordered its task to stop.
const STOP_DELAY: SimDuration = SimDuration::from_secs(4);

/// A replica that does not serve: since when, and the blame for that.
type Absence = (SimTime, Blame);

/// The tasks that serve at the end of a run: they are healthy and not being stopped, and their programs listen and work.
pub(crate) struct Serving<'a> {
    tasks: Tasks<'a>,
}

impl<'a> Serving<'a> {
    pub(crate) fn of(recording: &'a Recording) -> Option<Self> {
        Some(Serving { tasks: Tasks::of(recording, &recording.setup) })
    }

    /// True if a task serves at the end of the run.
    pub(crate) fn has(&self, task: TaskId) -> bool {
        let tasks = &self.tasks;
        let objects = &self.tasks.recording.census;
        let end = self.tasks.recording.ended;
        let Some((life, entry)) = tasks.lives.get(&task).zip(objects.task(task)) else { return false };
        // A node that is out of touch does not learn that its task should stop.
        let is_unaware =
            entry.node.and_then(|node| objects.node(node)).is_some_and(|node| node.state != NodeState::Ready);
        let is_frozen = life.host.and_then(|host| tasks.blocking_fault(None, host, end)).is_some();
        life.works_at_end(end)
            && objects.host_of_container(task).is_some()
            && (is_unaware || life.retired.is_none_or(|(since, _)| since + STOP_DELAY < end))
            && tasks.blame_for_hang(life, end).is_none()
            && !is_frozen
    }

    /// A task of a service that runs and does not listen yet, and when it will. `task` limits the search to one task.
    pub(crate) fn starting(&self, service: ServiceId, task: Option<TaskId>) -> Option<(TaskId, SimTime)> {
        let end = self.tasks.recording.ended;
        self.lives_of(service, task).find_map(|(id, life)| Some((*id, life.listens_at(end)?)))
    }

    /// A task of a service that still serves although its health checks fail, and since when they do. `task` limits
    /// the search to one task.
    pub(crate) fn failing_health_checks(
        &self,
        service: ServiceId,
        task: Option<TaskId>,
    ) -> Option<(TaskId, SimTime)> {
        self.lives_of(service, task).find_map(|(id, life)| {
            let since = life.unhealthy_from(self.tasks.setup)?;
            (since <= self.tasks.recording.ended && self.has(*id)).then_some((*id, since))
        })
    }

    /// The tasks of a service, or only `task` if that is given.
    fn lives_of(
        &self,
        service: ServiceId,
        task: Option<TaskId>,
    ) -> impl Iterator<Item = (&TaskId, &TaskLife<'a>)> {
        let lives = self.tasks.lives.iter();
        lives.filter(move |(id, life)| life.service == service && task.is_none_or(|task| task == **id))
    }

    /// A task of a service that serves but will fail as its predecessor did, with the time and the blame of that
    /// earlier failure. `task` limits the search to one task.
    pub(crate) fn bound_to_fail(
        &self,
        service: ServiceId,
        task: Option<TaskId>,
    ) -> Option<(TaskId, Absence)> {
        let lives = &self.tasks.lives;
        self.tasks.replicas_at(service, self.tasks.recording.ended).find_map(|history| {
            let (last, earlier) = history.split_last()?;
            // An update or a fault may have stopped some before their time.
            let mut earlier = earlier.iter().rev().take(TASKS_MAX).map(|task| &lives[task]);
            let predecessor = earlier.find(|life| life.is_conclusive)?;
            let failure = lives[last].repeated_failure(predecessor, self.tasks.setup)?;
            (task.is_none_or(|task| task == *last) && self.has(*last)).then_some((*last, failure))
        })
    }

    /// The number of replicas of a service that have a serving task.
    pub(crate) fn replicas(&self, service: ServiceId) -> u64 {
        let replicas = self.tasks.replicas.iter().filter(|((owner, ..), _)| *owner == service);
        replicas.filter(|(_, history)| self.has_any(history)).count() as u64
    }

    fn has_any(&self, tasks: &[TaskId]) -> bool {
        tasks.iter().rev().any(|task| self.has(*task))
    }

    /// The blame for the wanted replicas of a service that do not serve, or for the replica of `task`. None if they
    /// have different reasons, or none but that they are new.
    pub(crate) fn blame(&self, service: ServiceId, task: Option<TaskId>) -> Option<Blame> {
        let objects = &self.tasks.recording.census;
        let end = self.tasks.recording.ended;
        let is_selected = |history: &&[TaskId]| match task {
            Some(task) => replica(task, objects) == replica(history[0], objects),
            None => {
                let newest = objects.task(history[history.len() - 1]);
                let is_wanted = newest.is_some_and(|task| !task.removed && task.desired != TaskState::Remove);
                is_wanted && !self.has_any(history)
            }
        };
        let mut common_blame = None;
        for history in self.tasks.replicas_at(service, end).filter(is_selected) {
            let Some(absence) = self.tasks.absence(history, None, end, 0) else { continue };
            let blame = self.blame_for_replica(history, absence)?;
            if common_blame.is_some_and(|common| common != blame) {
                return None;
            }
            common_blame = Some(blame);
        }
        common_blame
    }

    /// Why the replica whose tasks are `history` is still absent at the end of the run. None if that is uncertain.
    fn blame_for_replica(&self, history: &[TaskId], (since, blame): Absence) -> Option<Blame> {
        let recording = self.tasks.recording;
        let lives = || history.iter().map(|task| &self.tasks.lives[task]);
        // If a task still gets no node after a repair, something else may keep it waiting.
        let is_repair = |record: &FactRecord| {
            node_change(record, recording).is_some() || record.fact.fault().is_some_and(Fault::is_repair)
        };
        let mut later_facts = recording.facts.iter().rev().take_while(|record| since < record.time);
        if lives().next_back()?.host.is_none() && later_facts.any(is_repair) {
            return None;
        }
        // A task that the managers have given up serves until something else ends it.
        let blame = lives()
            .rfind(|life| life.serves_from.is_some())
            .filter(|life| life.retired == Some((since, blame)))
            .and_then(|life| life.late_exit_cause)
            .unwrap_or(blame);
        // What has merely replaced the tasks of a replica that has never worked is not its problem.
        let has_served_or_failed = lives().any(|life| life.serves_from.is_some() || life.is_conclusive);
        let (_, blame_for_creation) = lives().next()?.created;
        (has_served_or_failed && blame != blame_for_creation).then_some(blame)
    }
}

impl<'a> Tasks<'a> {
    /// The blame for an outage of a service as the host `from` sees it. None if a replica serves, or if the service
    /// has never had any. `depth` counts the needs that were followed to get here.
    pub(super) fn blame_for_outage(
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

    /// The absence that began last among the replicas of a service. None if all serve.
    pub(super) fn latest_absence(&self, service: ServiceId, time: SimTime) -> Option<Absence> {
        self.replicas_at(service, time).filter_map(|tasks| self.absence(tasks, None, time, 0)).max()
    }

    /// The tasks of a service whose containers run.
    pub(super) fn running(&self, service: ServiceId, time: SimTime) -> impl Iterator<Item = &TaskLife<'a>> {
        let latest = self.replicas_at(service, time).flat_map(|tasks| tasks.iter().rev().take(TASKS_MAX));
        latest.map(|task| &self.lives[task]).filter(move |life| life.runs(time))
    }

    /// For each replica of a service, the tasks that it has had until `time`, oldest first.
    fn replicas_at(&self, service: ServiceId, time: SimTime) -> impl Iterator<Item = &[TaskId]> {
        let replicas = self
            .replicas
            .range((service, Slot(0), None)..)
            .take_while(move |((owner, ..), _)| *owner == service);
        let earlier = replicas.map(move |(_, tasks)| {
            &tasks[..tasks.partition_point(|task| self.lives[task].created.0 <= time)]
        });
        earlier.take(REPLICAS_MAX).filter(|tasks| !tasks.is_empty())
    }

    /// Since when and why the replica with these `tasks` does not serve the host `from`. None if one of them serves.
    /// The latest task counts that has served or has failed by itself: a replacement that is given up before it
    /// serves says nothing about the absence.
    fn absence(
        &self,
        tasks: &[TaskId],
        from: Option<HostId>,
        time: SimTime,
        depth: usize,
    ) -> Option<Absence> {
        let newest = &self.lives[tasks.last()?];
        let mut absence = None;
        let mut of_oldest_task = Absence::default();
        for life in tasks.iter().rev().take(TASKS_MAX).map(|task| &self.lives[task]) {
            let retired = life.retired.filter(|(end, _)| *end <= time);
            let until = retired.map_or(time, |(end, _)| end);
            let has_served = life.serves_from.is_some_and(|start| start <= until);
            let blocking_fault = || self.blocking_fault(from, life.host?, time);
            let task_absence = match (retired, has_served) {
                (Some(retired), true) => {
                    // A closed port for requests keeps nobody from learning that the task has ended.
                    let fault = blocking_fault().filter(|(since, blame)| {
                        !self.is_blocked_port(*blame) && !was_absent_anyway(newest, *since)
                    });
                    Some(fault.unwrap_or(retired))
                }
                (Some(retired), false) => life.is_conclusive.then_some(retired),
                (None, true) => {
                    let hang = self.blame_for_hang(life, time).map(|blame| (time, blame));
                    // Without a hang or a blocking fault the task serves, so the replica is not absent.
                    Some(hang.or_else(blocking_fault)?)
                }
                (None, false) => self.obstacle_to_start(life, time, depth),
            };
            absence = absence.or(task_absence);
            of_oldest_task = retired.unwrap_or(life.created);
        }
        Some(absence.unwrap_or(of_oldest_task))
    }

    /// What keeps a new task from serving at `time`: a missing need, a fault of its host, or one that blocked scheduling.
    fn obstacle_to_start(&self, life: &TaskLife<'_>, time: SimTime, depth: usize) -> Option<Absence> {
        if let Some(need) = life.need
            && life.runs(time)
        {
            return Some((time, self.blame_for_need(life, need, time, depth)));
        }
        self.fault_during_start(life, time).or(life.scheduling_blocked_by.filter(|(since, _)| *since <= time))
    }

    fn is_blocked_port(&self, blame: Blame) -> bool {
        let fault = blame.entry.and_then(|entry| self.recording.census.faults().get(entry));
        fault.is_some_and(|fault| matches!(*fault.kind, Fault::Block { .. }))
    }

    /// The fault that has struck the host of a task which is yet to serve.
    fn fault_during_start(&self, life: &TaskLife<'_>, time: SimTime) -> Option<Absence> {
        let fault = Conditions::at(time, &self.recording.census).latest(Some(life.host?))?;
        (fault.time > life.assigned).then_some((fault.time, Blame::on(fault.id)))
    }

    /// The oldest fault that keeps the requests of one host from the containers of another.
    pub(super) fn blocking_fault(&self, from: Option<HostId>, to: HostId, time: SimTime) -> Option<Absence> {
        let conditions = Conditions::at(time, &self.recording.census);
        let has_custom_data_port = || {
            self.recording.details().any(|record| {
                matches!(record.fact, Fact::Infrastructure(InfrastructureEvent::DataPathPort { .. }))
            })
        };
        let closes = |kind: &Fault| {
            matches!(kind, Fault::Cut { .. })
                || matches!(kind, Fault::Block { port: SwarmPort::Data, .. }) && !has_custom_data_port()
        };
        let links = from.map(|from| conditions.between([from, to])).unwrap_or_default();
        let link = links.into_iter().find(|fault| closes(&fault.kind));
        // Containers can outlive their engine.
        let host = conditions.of_host(to).filter(|fault| !matches!(*fault.kind, Fault::Kill { .. }));
        link.into_iter()
            .chain(host)
            .min_by_key(|fault| fault.id)
            .map(|fault| (fault.time, Blame::on(fault.id)))
    }
}

/// True if a replica, given its `newest` task, had no task at `time` or one that waited for a node. A fault at that time
/// has taken nothing from it.
fn was_absent_anyway(newest: &TaskLife<'_>, time: SimTime) -> bool {
    let (created_at, _) = newest.created;
    let had_ended = newest.is_conclusive && newest.retired.is_some_and(|(since, _)| since < time);
    let awaited_node = created_at < time && (newest.host.is_none() || time < newest.assigned);
    had_ended || awaited_node
}
