//! The effects of a step on the world outside its component.
use std::sync::Arc;

use super::addresses::AddressBook;
use super::capture::Capture;
use super::history::History;
use super::ids::IdSource;
use super::outages::Outages;
use super::{Event, EventSubject, Generations, LogId, NetworkOrder, RpcMessage, Timer};
use crate::kernel::queue::{EventQueue, TimerId};
use crate::kernel::trace::LogPlace;
use crate::kernel::{Shared, SimTime, SortedMap};
use crate::model::fact::encoding::Announcement;
use crate::model::notice::Notice;
use crate::model::setup::Registries;
use crate::model::{
    DataCertainty, Explanations, Fact, FactId, Fault, HostId, PortConfig, Setup, TaskId, TaskState,
    TaskStatus,
};
use crate::policy::SharedPolicy;
use crate::store::ChangeSet;
use crate::volumes::Volumes;

/// All that a component can do to the world outside it: record facts, set timers and send messages. Facts and timers
/// take effect at once, messages once the step has returned, all in the order in which they were made.
///
/// Everything has a cause. It holds until the step ends, or the call of [`Effects::because`] that has set it.
#[derive(Clone, Default)]
pub(crate) struct Effects {
    now: SimTime,
    cause: FactId,
    host: HostId,
    generations: Generations,
    /// The leadership whose control loops are acting.
    epoch: u32,
    pub(crate) queue: EventQueue<Event>,
    pub(crate) history: History,
    pub(crate) ids: IdSource,
    pub(crate) outages: Outages,
    pub(crate) infrastructure: super::Infrastructure,
    /// Where the nodes are found.
    pub(crate) addresses: AddressBook,
    /// What has happened to the registries. Docker clients take a copy.
    pub(crate) registries: Arc<Registries>,
    pub(crate) image_usage: Shared<super::usage::ImageUsage>,
    /// The volumes of all hosts.
    pub(crate) volumes: Shared<Volumes>,
    /// The flags of the tasks that exist from the start. A control loop removes those that it has acted on.
    pub(crate) task_flags: crate::kernel::SortedSet<(TaskId, crate::model::initial_state::TaskFlag)>,
    /// Explanations of decisions, as far as they were requested. Nothing in the cluster depends on them.
    pub(crate) explanations: Explanations,
    /// What is captured beside the facts, if anything. Nothing in the cluster depends on it.
    pub(crate) capture: Option<Shared<Capture>>,
    /// The entries that the invariants have not read yet, each with its leader. None in a run that is not checked.
    pub(crate) loop_log: Option<Vec<(HostId, super::LoopEntry)>>,
    /// The placement policy that each scheduler takes when it starts.
    pub(crate) policy: Option<SharedPolicy>,
    outbox: Vec<(HostId, HostId, FactId, RpcMessage)>,
    orders: Vec<(HostId, FactId, NetworkOrder)>,
    /// The ports of the latest endpoint.
    ports: Arc<[PortConfig]>,
    /// The latest status of a task in each state.
    statuses: SortedMap<TaskState, Arc<TaskStatus>>,
}

impl Effects {
    /// The effects at time zero, with the fact that the run began.
    pub(crate) fn new() -> Self {
        // No component has acted yet. `enter` sets the right host.
        let mut effects = Effects::default();
        effects.fact(Fact::Start);
        effects
    }

    pub(crate) fn now(&self) -> SimTime {
        self.now
    }

    /// The host whose component is acting.
    pub(crate) fn host(&self) -> HostId {
        self.host
    }

    /// Begins a step of a component on this host.
    pub(crate) fn enter(&mut self, host: HostId, generations: Generations, cause: FactId) {
        (self.host, self.generations, self.cause) = (host, generations, cause);
    }

    /// Called when a component of the acting host has ended: timers that are set from now on belong to its successor.
    pub(crate) fn set_generations(&mut self, generations: Generations) {
        self.generations = generations;
    }

    /// Begins a step of the control loops of this leadership.
    pub(crate) fn set_epoch(&mut self, epoch: u32) {
        self.epoch = epoch;
    }

    pub(crate) fn epoch(&self) -> u32 {
        self.epoch
    }

    /// The cause of the present action. Facts, timers, messages and writes inherit it.
    pub(crate) fn cause(&self) -> FactId {
        self.cause
    }

    /// Makes a fact the cause of what follows in this step, or in the present call of [`Effects::because`]. Returns the
    /// earlier cause.
    pub(crate) fn set_cause(&mut self, cause: FactId) -> FactId {
        std::mem::replace(&mut self.cause, cause)
    }

    /// Lets something happen that has a cause of its own.
    pub(crate) fn because<T>(&mut self, cause: FactId, act: impl FnOnce(&mut Effects) -> T) -> T {
        let before = self.set_cause(cause);
        let result = act(self);
        self.cause = before;
        result
    }

    /// Records a fact.
    pub(crate) fn fact(&mut self, fact: Fact) -> FactId {
        self.history.record(self.now, self.cause, None, fact)
    }

    /// Tells the invariants what a control loop of the acting host does, if the run is checked.
    pub(crate) fn log_loop(&mut self, entry: impl FnOnce() -> super::LoopEntry) {
        if let Some(log) = &mut self.loop_log {
            log.push((self.host, entry()));
        }
    }

    /// True if every message is captured. No heartbeat may then be skipped.
    #[inline]
    pub(crate) fn captures_messages(&self) -> bool {
        self.capture.as_ref().is_some_and(|capture| capture.rpc.is_some())
    }

    /// Tells the record of obstacles what the acting component waits for, or has decided.
    pub(crate) fn notice(&mut self, notice: Notice) {
        self.explanations.notices.add(self.now, notice);
    }

    /// Records a fault, and returns the number of its fact. `ends` is the fault whose duration is over, if any.
    pub(crate) fn fault(&mut self, fault: &Arc<Fault>, ends: Option<FactId>, setup: &Setup) -> FactId {
        let fact = Fact::Fault { fault: Arc::clone(fault) };

        // Causes are hashed. An announced fault has none, and is only the cause of what names it.
        if let Some(announcement) = Announcement::of(fault, &|place| setup.place_name(place)) {
            return self.history.trace_mut().add_as_pair(
                self.now,
                self.cause,
                fact,
                announcement.records(fault),
            );
        }

        self.set_cause(ends.unwrap_or(FactId::START));
        let id = self.fact(fact);
        self.set_cause(id);
        id
    }

    /// Changes the ledger of volumes, and records what it notes about images that describe their data.
    pub(crate) fn change_volumes<T>(&mut self, change: impl FnOnce(&mut Volumes) -> T) -> T {
        let known = self.volumes.notes().len();
        let result = change(&mut self.volumes);
        for note in
            self.volumes.notes()[known..].iter().filter(|note| note.certainty == DataCertainty::Declared)
        {
            self.history.record(self.now, self.cause, None, Fact::Data(Box::new(note.fact.clone())));
        }
        self.log_volumes();
        result
    }

    /// Passes the volumes that the acting host has created or removed on to the log of events.
    pub(crate) fn log_volumes(&mut self) {
        if self.volumes.changes.is_empty() {
            return;
        }
        for change in std::mem::take(&mut self.volumes.changes) {
            if let Some(events) = &mut self.history.events {
                events.add(self.now, self.host, EventSubject::Volume(Box::new(change)));
            }
        }
    }

    /// Tasks for a fact.
    pub(crate) fn list(&mut self, tasks: impl ExactSizeIterator<Item = TaskId> + Clone) -> Arc<[TaskId]> {
        self.history.list(tasks)
    }

    /// The ports of an endpoint. Those of a service share one list.
    pub(crate) fn ports(&mut self, ports: Vec<PortConfig>) -> Arc<[PortConfig]> {
        if *self.ports != *ports {
            self.ports = ports.into();
        }
        Arc::clone(&self.ports)
    }

    /// The status of a task. Tasks that were assigned together take each step at the same instant, and share one.
    pub(crate) fn status(&mut self, status: TaskStatus) -> Arc<TaskStatus> {
        let latest = self.statuses.entry(status.state).or_default();
        if **latest != status {
            *latest = Arc::new(status);
        }
        Arc::clone(latest)
    }

    /// Records the changes of a committed entry, unless another manager has applied it before. Returns, for each
    /// change, the fact that causes the reactions to it.
    pub(crate) fn record_commit(&mut self, log_id: LogId, index: u64, changes: &ChangeSet) -> Vec<FactId> {
        if let Some(events) = &mut self.history.events {
            events.applied(self.now, self.host, (log_id, index), changes);
        }
        let committed = self.history.committed();
        let causes = self.history.record_commit(self.now, (log_id, index), changes);
        if let Some(capture) = self.capture.as_mut().filter(|_| self.history.committed() > committed) {
            capture.committed(self.now, changes);
        }
        causes
    }

    /// Records a committed change of the Raft members, unless another manager has applied it before.
    pub(crate) fn record_membership(&mut self, log_id: LogId, index: u64, fact: Fact) {
        if self.history.is_first_commit(log_id, index) {
            let place = LogPlace { log: log_id.0, index };
            self.history.record(self.now, self.cause, Some(place), fact);
        }
    }

    pub(crate) fn set_timer(&mut self, timer: Timer, at: SimTime) -> TimerId {
        let generation = self.generations.of(&timer);
        self.queue.push(at, Event::Fire { host: self.host, generation, timer, cause: self.cause })
    }

    pub(crate) fn cancel_timer(&mut self, timer: TimerId) {
        self.queue.cancel(timer);
    }

    /// Sends a message from the acting host.
    pub(crate) fn send(&mut self, to: HostId, message: RpcMessage) {
        self.outbox.push((self.host, to, self.cause, message));
    }

    /// True if there are messages that are not routed yet.
    pub(crate) fn has_messages(&self) -> bool {
        !self.outbox.is_empty()
    }

    /// Hands over the messages that are not routed yet, in exchange for a list whose memory is reused.
    pub(crate) fn swap_outbox(&mut self, room: &mut Vec<(HostId, HostId, FactId, RpcMessage)>) {
        room.clear();
        std::mem::swap(&mut self.outbox, room);
    }

    /// Gives an order to the network of the acting host, which carries it out as soon as the step has returned.
    pub(crate) fn order(&mut self, order: NetworkOrder) {
        self.orders.push((self.host, self.cause, order));
    }

    /// True if there are orders for the networks of hosts.
    pub(crate) fn has_orders(&self) -> bool {
        !self.orders.is_empty()
    }

    /// Takes the orders for the networks of hosts, in order.
    pub(crate) fn take_orders(&mut self) -> Vec<(HostId, FactId, NetworkOrder)> {
        std::mem::take(&mut self.orders)
    }

    /// Takes the next event, and advances time to it.
    pub(crate) fn pop(&mut self) -> Option<Event> {
        let (at, event) = self.queue.pop()?;
        self.now = at;
        Some(event)
    }

    /// Advances time to an event that comes from outside the queue.
    pub(crate) fn advance_to(&mut self, at: SimTime) {
        assert!(at >= self.now, "time runs forward: {at} after {}", self.now);
        self.now = at;
    }
}
