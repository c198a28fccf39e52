//! What engines report as `docker events`. Nothing in a run depends on it, and it is kept only on request.
use std::collections::VecDeque;
use std::sync::Arc;

use super::LogId;
use crate::kernel::{SimDuration, SimTime, SortedMap};
use crate::model::{
    Annotations, ContainerAction, EndSignal, HostId, Network, NodeId, ServiceId, Slot, Task, TaskId, TaskSpec,
};
use crate::store::{ChangeSet, ObjectChange};
use crate::volumes::VolumeChange;

/// The number of events that are kept, for all hosts together.
const EVENTS_MAX: usize = 50_000;

/// The latest events of all engines.
#[derive(Clone, Debug, Default)]
pub(crate) struct EventLog {
    entries: VecDeque<Arc<LoggedEvent>>,
    /// The number of earlier events, which are no longer kept.
    forgotten: u64,
    /// For each host, the end of each Raft log when its manager started. It replays those entries without events.
    replayed: SortedMap<HostId, SortedMap<LogId, u64>>,
    /// For each host whose engine has started again, the number of the first event since.
    starts: SortedMap<HostId, u64>,
    /// How the processes are being ended that have received a signal or are about to.
    endings: SortedMap<TaskId, Ending>,
}

#[derive(Clone, Copy, Debug, Default)]
struct Ending {
    /// The signal that a user is about to send.
    signal: Option<EndSignal>,
    is_stop: bool,
    is_restart: bool,
}

#[derive(Debug)]
pub(crate) struct LoggedEvent {
    pub(crate) time: SimTime,
    pub(crate) host: HostId,
    pub(crate) subject: EventSubject,
}

#[derive(Debug)]
pub(crate) enum EventSubject {
    /// A manager has applied a change to its store.
    Object(ObjectChange),
    Container(LoggedTask, ContainerChange),
    /// A container has joined or left a network. `None` is the default bridge.
    Connection {
        task: TaskId,
        node: Option<NodeId>,
        network: Option<Arc<Network>>,
        connects: bool,
    },
    Volume(Box<VolumeChange>),
}

/// What the events of a container show of its task.
#[derive(Debug)]
pub(crate) struct LoggedTask {
    pub(crate) id: TaskId,
    pub(crate) service: Option<ServiceId>,
    pub(crate) slot: Slot,
    pub(crate) node: Option<NodeId>,
    pub(crate) service_annotations: Arc<Annotations>,
    pub(crate) spec: Arc<TaskSpec>,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum ContainerChange {
    Create,
    Start,
    Restart,
    Health {
        is_healthy: bool,
    },
    /// The signal that a user has chosen, or else the stop signal of the container.
    Signal(Option<EndSignal>),
    Kill,
    OutOfMemory,
    Stop,
    Die {
        code: i32,
        ran_for: SimDuration,
    },
    Destroy,
}

impl EventLog {
    /// The numbers of the events that are kept.
    pub(crate) fn numbers(&self) -> std::ops::Range<u64> {
        self.forgotten..self.forgotten + self.entries.len() as u64
    }

    /// The events from a number on, as far as they are kept.
    pub(crate) fn since(&self, number: u64) -> impl Iterator<Item = &LoggedEvent> {
        let skipped = usize::try_from(number.saturating_sub(self.forgotten)).unwrap_or(usize::MAX);
        self.entries.range(skipped.min(self.entries.len())..).map(|event| &**event)
    }

    pub(crate) fn add(&mut self, time: SimTime, host: HostId, subject: EventSubject) {
        if self.entries.len() == EVENTS_MAX {
            self.entries.pop_front();
            self.forgotten += 1;
        }
        self.entries.push_back(Arc::new(LoggedEvent { time, host, subject }));
    }

    /// A new engine process knows none of the earlier events.
    pub(crate) fn engine_started(&mut self, host: HostId) {
        self.starts.insert(host, self.numbers().end);
    }

    /// The number of the earliest event that the engine of a host may still remember.
    pub(crate) fn start_of(&self, host: HostId) -> u64 {
        self.starts.get(&host).copied().unwrap_or(0)
    }

    /// A manager starts while the Raft logs have these ends.
    pub(super) fn manager_started(&mut self, host: HostId, ends: &SortedMap<LogId, u64>) {
        self.replayed.insert(host, ends.clone());
    }

    /// A manager applies a committed entry.
    pub(super) fn applied(&mut self, time: SimTime, host: HostId, place: (LogId, u64), changes: &ChangeSet) {
        if self.replayed.get(&host).and_then(|ends| ends.get(&place.0)).is_some_and(|end| place.1 <= *end) {
            return;
        }
        for change in changes.iter() {
            if !matches!(change.object, ObjectChange::Task(_) | ObjectChange::Cluster(_)) {
                self.add(time, host, EventSubject::Object(change.object.clone()));
            }
        }
    }

    /// A user stops, restarts or signals a container.
    pub(crate) fn expect(&mut self, task: TaskId, action: ContainerAction) {
        let ending = self.endings.entry(task).or_default();
        match action {
            ContainerAction::Signal(signal) => ending.signal = Some(signal),
            ContainerAction::Stop(_) => ending.is_restart = false,
            ContainerAction::Restart(_) => ending.is_restart = true,
        }
    }

    /// Adds an event of a container, with those that come just before and after it.
    pub(crate) fn container(&mut self, time: SimTime, host: HostId, task: &Task, change: ContainerChange) {
        let mut ending = self.endings.remove(&task.id).unwrap_or_default();
        let changes = match change {
            ContainerChange::Signal(_) => {
                ending.is_stop |= ending.signal.is_none();
                vec![ContainerChange::Signal(ending.signal.take())]
            }
            ContainerChange::Die { .. } if std::mem::take(&mut ending.is_stop) => {
                vec![ContainerChange::Stop, change]
            }
            ContainerChange::Start if std::mem::take(&mut ending).is_restart => {
                vec![change, ContainerChange::Restart]
            }
            ContainerChange::Destroy => {
                ending = Ending::default();
                vec![change]
            }
            ContainerChange::Create
            | ContainerChange::Start
            | ContainerChange::Restart
            | ContainerChange::Health { .. }
            | ContainerChange::Kill
            | ContainerChange::OutOfMemory
            | ContainerChange::Stop
            | ContainerChange::Die { .. } => vec![change],
        };
        if ending.is_stop || ending.is_restart || ending.signal.is_some() {
            self.endings.insert(task.id, ending);
        }
        for change in changes {
            let task = LoggedTask {
                id: task.id,
                service: task.service,
                slot: task.slot,
                node: task.node,
                service_annotations: Arc::clone(&task.service_annotations),
                spec: Arc::clone(&task.spec),
            };
            self.add(time, host, EventSubject::Container(task, change));
        }
    }
}
