//! When the container of each task has started and ended, and what has ended it.
use sim_core::Recording;
use sim_core::kernel::{SimTime, SortedMap};
use sim_core::model::{ContainerEvent, Fact, FactId, FactRecord, HostId, ServiceSpec, TaskId, TaskState};
use sim_core::record::Existence;
use sim_core::record::restart_loops::{Replica, replica};

/// The facts about the container of a task. A task that a run begins with has no creation, and may have no start.
#[derive(Clone, Copy, Default)]
pub(crate) struct Lifetime<'a> {
    pub(crate) creation: Option<&'a FactRecord>,
    /// The managers tell the task to run, if it has had to wait for that.
    pub(crate) release: Option<&'a FactRecord>,
    pub(crate) start: Option<&'a FactRecord>,
    /// The first stop signal.
    pub(crate) signal: Option<&'a FactRecord>,
    /// The kill at the end of the grace period.
    pub(crate) kill: Option<&'a FactRecord>,
    pub(crate) end: Option<&'a FactRecord>,
    /// True if its health check has failed for good.
    pub(crate) is_unhealthy: bool,
    /// It runs again after a restart by hand, without a task.
    pub(crate) revival: Option<&'a FactRecord>,
    /// The end after the revival.
    pub(crate) last_end: Option<&'a FactRecord>,
}

/// The lifetimes of all tasks whose facts were kept.
pub(crate) struct Lifetimes<'a> {
    recording: &'a Recording,
    by_task: SortedMap<TaskId, Lifetime<'a>>,
}

impl<'a> Lifetimes<'a> {
    pub(crate) fn of(recording: &'a Recording) -> Self {
        let mut by_task = SortedMap::<TaskId, Lifetime<'a>>::new();
        for record in &recording.facts {
            if let Fact::TaskCreated { task, .. } = record.fact {
                by_task.entry(task).or_default().creation = Some(record);
            } else if let Fact::TaskDesired { task, to: TaskState::Running, .. } = record.fact {
                by_task.entry(task).or_default().release = Some(record);
            } else if let Fact::Container { task, event, .. } = record.fact {
                by_task.entry(task).or_default().add(event, record);
            }
        }
        Lifetimes { recording, by_task }
    }

    /// The lifetime of a task. It is empty if no fact mentions the task.
    pub(crate) fn get(&self, task: TaskId) -> Lifetime<'a> {
        self.by_task.get(&task).copied().unwrap_or_default()
    }

    pub(crate) fn all(&self) -> impl Iterator<Item = (TaskId, &Lifetime<'a>)> {
        self.by_task.iter().map(|(task, life)| (*task, life))
    }

    /// When the container of a task started: zero if it ran from the beginning. None if it never has, or its facts are left out.
    pub(crate) fn started(&self, task: TaskId) -> Option<SimTime> {
        let life = self.get(task);
        let has_container = life.end.is_some() || self.recording.census.host_of_container(task).is_some();
        let is_initial = life.creation.is_none() && has_container;
        life.start.map(|start| start.time).or(is_initial.then_some(SimTime::ZERO))
    }

    /// The tasks of each replica whose containers have started, oldest first.
    pub(crate) fn started_by_replica(&self) -> SortedMap<Replica, Vec<TaskId>> {
        let objects = &self.recording.census;
        let mut replicas = SortedMap::<Replica, Vec<TaskId>>::new();
        for (task, _) in objects.tasks().filter(|(task, _)| self.started(*task).is_some()) {
            if let Some(replica) = replica(task, objects) {
                replicas.entry(replica).or_default().push(task);
            }
        }
        replicas
    }

    /// The spec with which a task was created.
    pub(crate) fn spec(&self, task: TaskId) -> Option<&'a ServiceSpec> {
        let objects = &self.recording.census;
        let service = objects.service(objects.task(task)?.service?)?;
        let created = self.get(task).creation.map_or(SimTime::ZERO, |creation| creation.time);
        let Existence::Present(spec) = self.recording.specs.at(&service.name, created) else { return None };
        Some(spec)
    }

    pub(crate) fn host(&self, task: TaskId) -> Option<HostId> {
        let objects = &self.recording.census;
        Some(objects.node(objects.task(task)?.node?)?.host)
    }

    /// The command or fault that has stopped the container of a task. None if it runs, or has ended by itself.
    pub(crate) fn stopped_by(&self, task: TaskId) -> Option<FactId> {
        let life = self.get(task);
        let end = life.end?;
        let stop = life.signal.filter(|_| life.exit_code().is_some()).unwrap_or(end);
        let origin = self.recording.origins.nearest(stop.id)?;
        // An earlier origin has made the task necessary, unless the managers have asked for the stop.
        let is_later = life.start.is_none_or(|start| origin > start.id);
        (is_later || life.signal.is_some() && !life.is_unhealthy).then_some(origin)
    }
}

impl<'a> Lifetime<'a> {
    /// None while it runs, and if it was lost with its host.
    pub(crate) fn exit_code(&self) -> Option<i32> {
        let Fact::Container { event: ContainerEvent::Exited { code }, .. } = self.end?.fact else {
            return None;
        };
        Some(code)
    }

    fn add(&mut self, event: ContainerEvent, record: &'a FactRecord) {
        let has_ended = self.end.is_some();
        match event {
            ContainerEvent::Started => self.start = self.start.or(Some(record)),
            ContainerEvent::StopSignal if !has_ended => self.signal = self.signal.or(Some(record)),
            ContainerEvent::Killed if !has_ended => self.kill = Some(record),
            ContainerEvent::Unhealthy => self.is_unhealthy = true,
            ContainerEvent::Exited { .. } | ContainerEvent::Lost if !has_ended => self.end = Some(record),
            ContainerEvent::Exited { .. } | ContainerEvent::Lost => self.last_end = Some(record),
            ContainerEvent::Unmanaged => {
                (self.revival, self.last_end) = (self.revival.or(Some(record)), None)
            }
            ContainerEvent::Pulling
            | ContainerEvent::Pulled
            | ContainerEvent::Created
            | ContainerEvent::Healthy
            | ContainerEvent::StopSignal
            | ContainerEvent::Killed => {}
        }
    }
}
