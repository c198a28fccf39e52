//! The interface of a running control loop: the last committed store, and the requests that the loop can make.
//!
//! Requests take effect only after the loop has returned.
use super::control_loop::Routine;
use super::watches::{Interest, Watches};
use super::writes::{Step, Write, Writes};
use crate::kernel::queue::TimerId;
use crate::kernel::{SimTime, StateDigest};
use crate::model::journal::Wait;
use crate::model::{FactId, NodeId};
use crate::protocol::{Effects, LoopKind, LoopTimer, Timer};
use crate::store::Store;

/// The interface of a running control loop.
pub(crate) struct Context<'a> {
    /// The last committed state.
    pub(crate) store: &'a Store,
    pub(crate) effects: &'a mut Effects,
    pub(super) requests: &'a mut LoopRequests,
    /// The running loop.
    pub(super) owner: LoopKind,
    /// Which copy of the loop is running. Only the jobs orchestrator can have more than one.
    pub(super) copy: u32,
}

impl Context<'_> {
    pub(crate) fn now(&self) -> SimTime {
        self.effects.now()
    }

    pub(crate) fn cause(&self) -> FactId {
        self.effects.cause()
    }

    /// See [`Effects::because`].
    pub(crate) fn because<T>(&mut self, cause: FactId, act: impl FnOnce(&mut Self) -> T) -> T {
        let before = self.effects.set_cause(cause);
        let result = act(self);
        self.effects.set_cause(before);
        result
    }

    /// Requests a transaction with a single step.
    pub(crate) fn update(&mut self, routine: u32, step: Step) {
        let routine = self.routine(routine);
        let cause = self.cause();
        self.requests.writes.push(Write::update(routine, step, cause));
    }

    /// Requests a batch: steps that share transactions of limited size, each with its cause. Even an empty
    /// batch is reported as done.
    pub(crate) fn batch(&mut self, routine: u32, steps: impl IntoIterator<Item = (Step, FactId)>) {
        let routine = self.routine(routine);
        let cause = self.cause();
        self.requests.writes.push(Write::batch(routine, steps, cause));
    }

    /// Requests the removal of a member of the Raft cluster. The manager carries it out, if that is possible; a leader
    /// first transfers the leadership. The loop is notified when it is done.
    pub(crate) fn remove_member(&mut self, node: NodeId) {
        self.requests.removals.push((node, self.effects.cause()));
    }

    /// A number for an additional routine of the loop. Numbers are never reused, so that a late event cannot
    /// reach another routine.
    pub(crate) fn new_routine(&mut self) -> u32 {
        self.requests.routines += 1;
        self.requests.routines
    }

    /// Subscribes an additional routine to changes.
    pub(crate) fn watch(&mut self, routine: u32, interest: Interest) {
        self.requests.watches.add(self.routine(routine), interest);
    }

    /// Cancels the subscriptions of a routine, which continues without events.
    pub(crate) fn unwatch(&mut self, routine: u32) {
        self.requests.watches.remove(self.routine(routine));
    }

    /// Ends a routine: cancels its subscriptions and its waiting writes.
    pub(crate) fn end(&mut self, routine: u32) {
        let routine = self.routine(routine);
        self.requests.watches.remove(routine);
        self.requests.writes.withdraw(routine);
    }

    pub(crate) fn set_timer(&mut self, timer: LoopTimer, at: SimTime) -> TimerId {
        let epoch = self.effects.epoch();
        let id = self.effects.set_timer(Timer::Loop(timer, epoch), at);
        let (leader, since) = (self.effects.host(), self.now());
        if let Some(journal) = &mut self.effects.explanations.journal
            && let Some(kind) = timer.wait()
        {
            journal.wait(Wait { kind, leader, since, due: at, cancelled: None }, Some(id));
        }
        id
    }

    pub(crate) fn cancel_timer(&mut self, timer: TimerId) {
        self.effects.cancel_timer(timer);
        let now = self.now();
        if let Some(journal) = &mut self.effects.explanations.journal {
            journal.cancel(timer, now);
        }
    }

    /// Runs a function as one copy of the loop, whose routines get numbers of their own.
    pub(crate) fn with_copy<R>(&mut self, copy: u32, act: impl FnOnce(&mut Self) -> R) -> R {
        let before = std::mem::replace(&mut self.copy, copy);
        let result = act(self);
        self.copy = before;
        result
    }

    fn routine(&self, number: u32) -> Routine {
        Routine { owner: self.owner, number: Routine::number_in(self.copy, number) }
    }
}

/// The requests of all loops of a leadership.
#[derive(Clone, Debug, Default, StateDigest)]
pub(super) struct LoopRequests {
    pub(super) writes: Writes,
    pub(super) watches: Watches,
    /// The last number given to an additional routine; `MAIN_ROUTINE` is 0.
    routines: u32,
    /// The removals of Raft members that the manager has not taken yet, each with its cause.
    pub(super) removals: Vec<(NodeId, FactId)>,
}
