//! A store and selected control loops on a virtual clock, without Raft, network or agents.
//!
//! Writes are committed at once, so nothing ever waits for a lock. The order within an instant was found in
//! recordings of the real system (spec orchestration 20): first all due timers, then the loops in turn, then
//! changes from outside. Property tests and replays of recordings use this module.
#[cfg(any(test, feature = "proptest"))]
pub mod lives;
#[cfg(any(test, feature = "proptest"))]
pub mod properties;
mod proxy;
mod waiting;

use std::sync::Arc;

use crate::kernel::{SimTime, StateDigest};
use crate::manager::loops::LeaderLoops;
use crate::manager::orchestrator::update::UpdateWaits;
use crate::manager::scheduler::Scheduler;
use crate::model::{ExplainRequest, Explanation, FactId, ServiceId, TaskId};
use crate::policy::{PolicyExplanation, SharedPolicy};
use crate::protocol::{Effects, Event, LogId, Timer};

pub use self::proxy::{GivenTask, ProxyBench, ProxyReplay};
pub use self::waiting::WaitingScheduler;
pub use crate::manager::api::{
    create_network, create_service, inspect_nodes, inspect_services, list_node_tasks, list_nodes,
    list_service_tasks, list_services, remove_network, remove_node, remove_service, rollback_service,
    service_status, update_node, update_service,
};
pub use crate::manager::loops::LoopSettings;
pub use crate::protocol::{
    ApiError, ApiRead, ApiRequest, ApiResponse, ApiWrite, Filters, LoopKind, ManagerStatus, MemberList,
    NetworkError, NodeListing, NodeQuery, ObjectKind, ServiceDetails, ServiceListing, SpecError,
    SwarmDetails, TaskListing,
};
pub use crate::store::{Change, ChangeSet, Delta, ObjectChange, Store, StoreError, Transaction};

/// The store's version before the first commit. A service begins with spec version 0, which no later spec may have.
const VERSION_AT_START: u64 = 1;

/// The loops that decide about tasks, in the order in which they subscribe to the store (spec orchestration 20).
pub const CONTROL_LOOPS: [LoopKind; 7] = [
    LoopKind::Allocator,
    LoopKind::Scheduler,
    LoopKind::ConstraintEnforcer,
    LoopKind::Reaper,
    LoopKind::Replicated,
    LoopKind::Jobs,
    LoopKind::Global,
];

/// Everything outside the control loops, such as the agents of the nodes.
pub trait World {
    /// Called after each commit. The world may set alarms here, but must not write before one fires.
    fn committed(&mut self, changes: &ChangeSet, bench: &mut Bench);

    /// Called when an alarm of this world fires.
    fn alarm(&mut self, alarm: u64, bench: &mut Bench);
}

/// A world that does nothing.
#[derive(Clone, Copy, Debug, Default)]
pub struct EmptyWorld;

impl World for EmptyWorld {
    fn committed(&mut self, _changes: &ChangeSet, _bench: &mut Bench) {}

    fn alarm(&mut self, alarm: u64, _bench: &mut Bench) {
        unreachable!("alarm {alarm} was never set");
    }
}

/// The store, its loops and their clock.
#[derive(StateDigest)]
pub struct Bench {
    #[digest(skip = "constant during a run")]
    kinds: Vec<LoopKind>,
    #[digest(skip = "constant during a run")]
    settings: LoopSettings,
    store: Store,
    loops: LeaderLoops,
    #[digest(skip = "empty between events")]
    effects: Effects,
    version: u64,
    /// Commits that the world has not received yet.
    #[digest(skip = "these commits are in the store")]
    unseen: Vec<Arc<ChangeSet>>,
    started: bool,
}

impl Bench {
    /// An empty store with loops that have not started.
    #[must_use]
    pub fn new(kinds: &[LoopKind], settings: &LoopSettings) -> Self {
        Bench {
            kinds: kinds.to_vec(),
            settings: settings.clone(),
            store: Store::default(),
            loops: LeaderLoops::of_kinds(kinds, settings),
            effects: Effects::new(),
            version: VERSION_AT_START,
            unseen: Vec::new(),
            started: false,
        }
    }

    /// Lets the scheduler use a placement policy instead of the strategy of the settings.
    ///
    /// # Panics
    /// If the loops are running.
    pub fn set_policy(&mut self, policy: impl Into<SharedPolicy>) {
        assert!(!self.started, "set the policy before the loops start");
        self.effects.policy = Some(policy.into());
    }

    /// The committed state.
    #[must_use]
    pub fn store(&self) -> &Store {
        &self.store
    }

    /// The current virtual time.
    #[must_use]
    pub fn now(&self) -> SimTime {
        self.effects.now()
    }

    /// The scheduler, if it is one of the loops.
    pub(crate) fn scheduler(&self) -> Option<&Scheduler> {
        self.loops.scheduler()
    }

    /// Explains the scheduler's decisions about these tasks from now on.
    pub fn explain(&mut self, request: ExplainRequest) {
        self.effects.explanations.request(request);
    }

    /// All explanations so far, unless a placement policy decides.
    #[must_use]
    pub fn explanations(&self) -> &[Explanation] {
        self.effects.explanations.given()
    }

    /// All explanations so far, if a placement policy decides.
    #[must_use]
    pub fn policy_explanations(&self) -> &[PolicyExplanation] {
        self.effects.explanations.given_of_policy()
    }

    /// Where the scheduler would place a task now if no other task were waiting. None without a scheduler or
    /// such a task, or if a placement policy decides.
    #[must_use]
    pub fn explain_now(&self, task: TaskId) -> Option<Explanation> {
        self.scheduler()?.explain_now(self.store.task(task)?, self.now(), &self.store)
    }

    /// Where the placement policy would place a task now if no other task were waiting. None without a policy or
    /// such a task.
    #[must_use]
    pub fn explain_policy_now(&self, task: TaskId) -> Option<PolicyExplanation> {
        self.scheduler()?.explain_policy_now(self.store.task(task)?, self.now(), &self.store)
    }

    /// Number of transactions committed so far.
    #[must_use]
    pub fn commits(&self) -> u64 {
        self.version - VERSION_AT_START
    }

    /// Hash over all facts so far.
    #[must_use]
    pub fn trace_hash(&self) -> u64 {
        self.effects.history.trace().hash()
    }

    /// What the update of a service is waiting for, if one is in progress.
    #[must_use]
    pub fn update_waits(&self, service: ServiceId) -> Option<UpdateWaits> {
        self.loops.update_waits(service)
    }

    /// Starts the loops on the current store.
    ///
    /// # Panics
    /// If they are already running.
    pub fn start(&mut self) {
        assert!(!self.started, "the loops are already running");
        self.started = true;
        self.loops.start(&MemberList::default(), &self.store, &mut self.effects);
    }

    /// Stops the loops as a lost leadership does: their state is lost. They can be started again.
    pub fn stop(&mut self) {
        self.started = false;
        self.loops = LeaderLoops::of_kinds(&self.kinds, &self.settings);
        self.effects.set_epoch(self.effects.epoch() + 1);
    }

    /// Commits a transaction from outside the loops. An error leaves the store as it was.
    ///
    /// # Errors
    /// The error of `work`.
    pub fn transact<R, E>(
        &mut self,
        work: impl FnOnce(&mut Transaction<'_>) -> Result<R, E>,
    ) -> Result<R, E> {
        let (now, cause) = (self.effects.now(), self.effects.cause());
        let mut transaction =
            Transaction::new(&mut self.store, &mut self.effects.ids.objects, now, self.version, cause);
        let result = work(&mut transaction);
        let changes = transaction.into_changes();
        if result.is_ok() && changes.len() > 0 {
            let causes = self.commit(&changes);
            if self.started {
                self.loops.publish(&changes, causes);
            }
        }
        result
    }

    /// Sets an alarm. Alarms and loop timers that are due at the same instant fire in the order in which they
    /// were set.
    pub fn set_alarm(&mut self, alarm: u64, at: SimTime) {
        self.effects.set_timer(Timer::Alarm(alarm), at);
    }

    /// Runs until no work up to and including this time is left, and advances the clock to it.
    pub fn run_until(&mut self, end: SimTime, world: &mut impl World) {
        self.run_until_idle(world);
        while let Some(due) = self.effects.queue.peek_time().filter(|due| *due <= end) {
            self.fire_all(due, world);
            self.run_until_idle(world);
        }
        self.effects.advance_to(end);
    }

    /// When the next timer is due.
    pub fn next_time(&mut self) -> Option<SimTime> {
        self.effects.queue.peek_time()
    }

    /// Fires all timers due at an instant, and commits the writes of each before the next one.
    fn fire_all(&mut self, due: SimTime, world: &mut impl World) {
        while self.effects.queue.peek_time() == Some(due) {
            let Some(Event::Fire { timer, cause, .. }) = self.effects.pop() else {
                unreachable!("a bench has timers only")
            };
            self.effects.set_cause(cause);
            match timer {
                Timer::Loop(_, epoch) if epoch != self.effects.epoch() => {}
                Timer::Loop(timer, _) => self.loops.fire(timer, &self.store, &mut self.effects),
                Timer::Alarm(alarm) => world.alarm(alarm, self),
                Timer::Manager(_) | Timer::Agent(_) | Timer::Client(_) | Timer::Node(_) => {
                    unreachable!("a bench has no processes, but {timer:?} fired")
                }
            }
            self.commit_writes(world);
        }
    }

    /// Runs the loops in turn until all queues are empty. Timers set for this instant in the meantime fire
    /// after that.
    fn run_until_idle(&mut self, world: &mut impl World) {
        loop {
            self.commit_writes(world);
            if self.loops.turn(&self.store, &mut self.effects) {
                continue;
            }
            if self.effects.queue.peek_time() != Some(self.effects.now()) {
                return;
            }
            self.fire_all(self.effects.now(), world);
        }
    }

    fn commit_writes(&mut self, world: &mut impl World) {
        loop {
            self.show(world);
            let Some(changes) = self.loops.next_proposal(&mut self.store, &mut self.effects, self.version)
            else {
                return;
            };
            let causes = self.commit(&changes);
            self.loops.committed(&changes, causes, &self.store, &mut self.effects);
        }
    }

    fn commit(&mut self, changes: &Arc<ChangeSet>) -> Vec<FactId> {
        self.version += 1;
        self.store.apply(changes);
        self.unseen.push(Arc::clone(changes));
        self.effects.record_commit(LogId::default(), self.version, changes)
    }

    fn show(&mut self, world: &mut impl World) {
        for changes in std::mem::take(&mut self.unseen) {
            world.committed(&changes, self);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{Task, TaskId, TaskSpec, TaskState};

    #[test]
    fn a_new_task_is_pending_at_the_instant_of_its_creation() {
        let mut bench = Bench::new(&[LoopKind::Allocator], &LoopSettings::default());
        bench.start();
        let created: Result<TaskId, StoreError> = bench.transact(|transaction| {
            let id = transaction.mint_task();
            transaction.create_task(Task::new(id, Arc::new(TaskSpec::default()), transaction.now()))?;
            Ok(id)
        });
        bench.run_until(SimTime::from_secs(1), &mut EmptyWorld);
        let task = bench.store().task(created.unwrap()).unwrap();
        assert_eq!(task.status.state, TaskState::Pending);
        assert_eq!(task.status.timestamp, Some(SimTime::ZERO));
        assert_eq!(bench.commits(), 2);
    }
}
