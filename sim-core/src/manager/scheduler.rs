//! Decides on which node a pending task runs (spec scheduler 3 to 13).
//!
//! Reads committed state only and works in batches, some time after the last commit. Its records of nodes are
//! kept in memory and rebuilt by each leader. Relies on orchestrators to create tasks, on the allocator to
//! make them PENDING, and on agents to report when they end. Deliberately absent: CSI volumes (section 15),
//! and the log line about a node on which tasks fail often; the effect on its rank is included.
mod classic;
mod debounce;
mod decision;
mod explain;
pub mod failures;
mod filters;
mod group;
mod needs;
mod node_info;
mod node_set;
mod pipeline;
mod policy;
mod queue;
mod rank;
mod rank_index;
mod ring;
mod standings;
#[cfg(test)]
mod tests;
mod tick;
mod tree;

use std::sync::Arc;

use self::debounce::Debounce;
use self::decision::{Applied, Batch, Decision, Purpose};
use self::node_info::NodeInfo;
use self::node_set::NodeSet;
use self::queue::Queue;
use self::rank_index::RankIndexes;
use super::loops::{Context, ControlLoop, Step, StoreEvent, WriteOutcome};
use super::tie_breaker::TieBreaker;
use crate::kernel::{SimTime, SortedSet, StateDigest, Stream};
use crate::model::initial_state::TaskFlag;
use crate::model::setup::PlacementStrategy;
use crate::model::{Explanations, FactId, IdMap, Node, Task, TaskId, TaskState};
use crate::policy::SharedPolicy;
use crate::protocol::{LoopEntry, LoopTimer};
use crate::store::{Delta, ObjectChange, Store, StoreError, Transaction};

/// The scheduler of a leading manager.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct Scheduler {
    /// Seed of the run, which determines the text of node ids.
    #[digest(skip = "constant during a run")]
    seed: u64,
    #[digest(skip = "constant during a run")]
    strategy: PlacementStrategy,
    /// If set, it decides instead of the strategy.
    #[digest(skip = "constant during a run")]
    policy: Option<SharedPolicy>,
    tie_break: TieBreaker,
    /// The random stream of [`PlacementStrategy::ClassicRandom`].
    rng: Stream,
    /// Every task in a state from PENDING to RUNNING, as of its last event.
    #[digest(list = all_tasks.values().map(|task| (task.id, task.meta.version)))]
    all_tasks: IdMap<TaskId, Arc<Task>>,
    /// Tasks without a node.
    unassigned: Queue,
    /// Tasks that were created with a node and are still PENDING.
    pending_preassigned: Queue,
    /// Live tasks that were created with a node.
    preassigned: SortedSet<TaskId>,
    nodes: NodeSet,
    /// Ranked nodes for services that get their tasks one at a time.
    #[digest(skip = "follows from the records of the nodes")]
    rank_indexes: RankIndexes,
    debounce: Debounce,
    /// The fact that requested a tick, if one is due.
    tick_required: Option<FactId>,
    /// The decisions that are being written.
    batch: Option<Batch>,
}

/// A write of the scheduler: a decision of the current batch, by position.
#[derive(Clone, Copy, Debug)]
pub(crate) struct SchedulerStep(usize);

impl Scheduler {
    pub(crate) fn new(seed: u64, strategy: PlacementStrategy, tie_break: TieBreaker, rng: Stream) -> Self {
        Scheduler {
            seed,
            strategy,
            policy: None,
            tie_break,
            rng,
            all_tasks: IdMap::new(),
            unassigned: Queue::default(),
            pending_preassigned: Queue::default(),
            preassigned: SortedSet::new(),
            nodes: NodeSet::default(),
            rank_indexes: RankIndexes::default(),
            debounce: Debounce::default(),
            tick_required: None,
            batch: None,
        }
    }

    /// Builds all records from the store and requests a tick.
    pub(crate) fn learn(&mut self, store: &Store, now: SimTime, cause: FactId) {
        for node in store.nodes() {
            self.nodes.insert(NodeInfo::new(Arc::clone(node), now));
        }
        for task in store.tasks() {
            // Ignores pending tasks that are to be shut down, which their orchestrator handles. Only done at the start.
            let waits_to_end = task.status.state == TaskState::Pending && !task.is_active();
            if !waits_to_end {
                self.task_created(task, cause);
            }
        }
        self.request_tick(cause);
    }

    /// Decides on all waiting tasks without writing anything. Returns how many of them got a node.
    pub(crate) fn decide(&mut self, store: &Store, now: SimTime) -> usize {
        let decisions = self.tick(FactId::START, now, store, &mut Explanations::default());
        decisions.iter().filter(|decision| decision.new.node.is_some()).count()
    }

    /// A scheduler with the same nodes but without tasks to place.
    fn scratch_copy(&self) -> Self {
        let mut copy = Scheduler::new(self.seed, self.strategy, self.tie_break.clone(), self.rng.clone());
        copy.nodes = self.nodes.clone();
        copy.policy.clone_from(&self.policy);
        copy
    }

    /// The first request explains the tick, unless it has no reason itself.
    fn request_tick(&mut self, cause: FactId) {
        if self.tick_required.is_none_or(|first| first == FactId::START) {
            self.tick_required = Some(cause);
        }
    }

    fn task_changed(&mut self, delta: &Delta<Task>, now: SimTime, cause: FactId) {
        match (&delta.old, &delta.new) {
            (None, Some(task)) => self.task_created(task, cause),
            (_, Some(task)) => self.task_updated(task, now, cause),
            (Some(task), None) => {
                if self.drop_task(task) {
                    self.request_tick(cause);
                }
            }
            (None, None) => unreachable!("a change has an object"),
        }
        // A policy can depend on any task, for example with an affinity rule.
        if self.policy.is_some() && !self.unassigned.is_empty() {
            self.request_tick(cause);
        }
    }

    fn task_created(&mut self, task: &Arc<Task>, cause: FactId) {
        if (TaskState::Pending..=TaskState::Running).contains(&task.status.state) {
            self.take_in(task, cause);
        }
    }

    fn task_updated(&mut self, task: &Arc<Task>, now: SimTime, cause: FactId) {
        if task.status.state < TaskState::Pending {
            return;
        }
        let known = self.all_tasks.get(task.id).cloned();
        if task.status.state > TaskState::Running {
            if let Some(known) = known {
                self.task_ended(&known, task, now);
                self.request_tick(cause);
            }
            return;
        }
        match known {
            Some(known) if task.node.is_none() || task.status.state == TaskState::Pending => {
                self.drop_task(&known);
                self.take_in(task, cause);
            }
            // The task already has its node. At most its desired state matters, and that does not give any
            // waiting task another chance.
            _ => self.take_in(task, cause),
        }
    }

    fn task_ended(&mut self, known: &Arc<Task>, task: &Task, now: SimTime) {
        let ended_now = known.status.state != task.status.state;
        let failed = matches!(task.status.state, TaskState::Failed | TaskState::Rejected);
        let counts = failed && ended_now && !self.preassigned.contains(&task.id);
        if counts && let Some(node) = task.node.and_then(|node| self.nodes.get_mut(node)) {
            node.task_failed(task, now);
        }
        self.drop_task(known);
    }

    /// Adds a task in a state from PENDING to RUNNING to the matching records.
    fn take_in(&mut self, task: &Arc<Task>, cause: FactId) {
        let mut task = self.with_assigned_resources(task);
        match task.node {
            None => {
                self.unassigned.put(Arc::clone(&task), Some(cause));
                self.request_tick(cause);
            }
            Some(_) if task.status.state == TaskState::Pending => {
                self.preassigned.insert(task.id);
                self.pending_preassigned.put(Arc::clone(&task), Some(cause));
            }
            Some(_) if self.is_in_place(&task) => {}
            Some(node) => {
                if let Some(node) = self.nodes.get_mut(node) {
                    node.add_task(&mut task);
                }
            }
        }
        self.all_tasks.insert(task.id, task);
    }

    /// True if the record of the task's node has the task already, as active or inactive as it is now. Nothing else
    /// matters there.
    fn is_in_place(&self, task: &Task) -> bool {
        self.all_tasks.get(task.id).is_some_and(|known| {
            let was_added = known.node == task.node && known.status.state > TaskState::Pending;
            was_added && known.is_active() == task.is_active()
        })
    }

    /// In SwarmKit, the scheduler's records share their objects with the store, so resources that a node
    /// record has claimed for a task are in every later version of the task. Here they are copied.
    fn with_assigned_resources(&self, task: &Arc<Task>) -> Arc<Task> {
        let mut task = Arc::clone(task);
        let known = self.all_tasks.get(task.id).filter(|known| known.node == task.node);
        if let Some(known) = known.filter(|known| known.assigned_generic != task.assigned_generic) {
            Arc::make_mut(&mut task).assigned_generic.clone_from(&known.assigned_generic);
        }
        task
    }

    /// Removes a task from all records except the queue of tasks without a node. True if a node had it.
    fn drop_task(&mut self, task: &Arc<Task>) -> bool {
        let task = self.with_assigned_resources(task);
        self.all_tasks.remove(task.id);
        self.preassigned.remove(&task.id);
        self.pending_preassigned.remove(task.id);
        let node = task.node.and_then(|node| self.nodes.get_mut(node));
        node.is_some_and(|node| node.remove_task(&task))
    }

    fn node_changed(&mut self, delta: &Delta<Node>, now: SimTime, cause: FactId) {
        let Some(node) = &delta.new else {
            self.nodes.remove(delta.id());
            return;
        };
        match self.nodes.get_mut(node.id) {
            Some(known) => known.refresh(Arc::clone(node)),
            None => self.nodes.insert(NodeInfo::new(Arc::clone(node), now)),
        }
        self.request_tick(cause);
    }

    /// Handles preassigned tasks first; the tick follows when they are written.
    fn schedule(&mut self, context: &mut Context<'_>) {
        if self.pending_preassigned.is_empty() {
            return self.tick_if_required(context);
        }
        let (cause, now) = (context.cause(), context.now());
        let decisions =
            self.process_preassigned(cause, now, context.store, &mut context.effects.explanations);
        self.write_decisions(Purpose::Preassigned, decisions, context);
    }

    fn tick_if_required(&mut self, context: &mut Context<'_>) {
        let Some(cause) = self.tick_required.take() else { return };
        let decisions = self.tick(cause, context.now(), context.store, &mut context.effects.explanations);
        context.effects.log_loop(|| {
            let tasks = decisions.iter().map(|decision| &decision.new);
            LoopEntry::SchedulerTick(tasks.filter(|task| task.node.is_some()).cloned().collect())
        });
        self.write_decisions(Purpose::Tick, decisions, context);
    }

    fn write_decisions(&mut self, purpose: Purpose, decisions: Vec<Decision>, context: &mut Context<'_>) {
        let batch = Batch::new(purpose, decisions);
        if batch.decisions.is_empty() {
            return self.finish(batch, context);
        }
        let causes = batch.decisions.iter().map(|decision| decision.cause).enumerate();
        context.batch(0, causes.map(|(position, cause)| (Step::Scheduler(SchedulerStep(position)), cause)));
        self.batch = Some(batch);
    }

    /// Ends a batch, and undoes the decisions that could not be written.
    fn finish(&mut self, batch: Batch, context: &mut Context<'_>) {
        for (decision, applied) in batch.outcomes() {
            match applied {
                Applied::Gone => {
                    self.drop_task(&decision.new);
                }
                Applied::Conflict => self.roll_back(decision, batch.purpose, None),
                // Nothing new will explain the next attempt.
                Applied::Uncommitted => self.roll_back(decision, batch.purpose, Some(decision.cause)),
                Applied::Written if batch.purpose == Purpose::Preassigned => {
                    if decision.new.status.state == TaskState::Assigned {
                        self.pending_preassigned.remove(decision.new.id);
                    }
                }
                Applied::Written | Applied::Unchanged | Applied::Untried => {}
            }
        }
        if batch.purpose == Purpose::Preassigned {
            self.tick_if_required(context);
        }
    }

    /// Undoes a decision. Does not request a tick: an event for the conflicting change will follow.
    fn roll_back(&mut self, decision: &Decision, purpose: Purpose, cause: Option<FactId>) {
        self.all_tasks.insert(decision.old.id, Arc::clone(&decision.old));
        if let Some(node) = decision.new.node.and_then(|node| self.nodes.get_mut(node)) {
            node.remove_task(&decision.new);
        }
        if purpose == Purpose::Tick {
            self.unassigned.put(Arc::clone(&decision.old), cause);
        }
    }
}

impl ControlLoop for Scheduler {
    fn start(&mut self, context: &mut Context<'_>) {
        self.policy.clone_from(&context.effects.policy);
        self.learn(context.store, context.now(), context.cause());
        for (task, _) in context
            .effects
            .task_flags
            .iter()
            .filter(|(_, flag)| *flag == TaskFlag::Stuck && context.now() == SimTime::ZERO)
        {
            self.unassigned.remove(*task);
            self.pending_preassigned.remove(*task);
        }
        self.schedule(context);
    }

    fn handle(&mut self, _routine: u32, event: StoreEvent<'_>, context: &mut Context<'_>) {
        let (now, cause) = (context.now(), context.cause());
        match event {
            StoreEvent::Change(ObjectChange::Task(delta)) => self.task_changed(delta, now, cause),
            StoreEvent::Change(ObjectChange::Node(delta)) => self.node_changed(delta, now, cause),
            StoreEvent::Change(
                ObjectChange::Cluster(_)
                | ObjectChange::Service(_)
                | ObjectChange::Network(_)
                | ObjectChange::File(_),
            ) => {}
            StoreEvent::Commit => {
                if self.debounce.commit(context) {
                    self.schedule(context);
                }
            }
        }
    }

    fn write(&mut self, step: &Step, transaction: &mut Transaction<'_>) -> Result<(), StoreError> {
        let Step::Scheduler(SchedulerStep(position)) = step else { unreachable!("the scheduler's own step") };
        let batch = self.batch.as_mut().expect("decisions are being written");
        let applied = decision::apply(&batch.decisions[*position], &self.nodes, transaction);
        batch.applied[*position] = applied;
        Ok(())
    }

    fn write_done(&mut self, _routine: u32, outcome: WriteOutcome, context: &mut Context<'_>) {
        let mut batch = self.batch.take().expect("decisions were being written");
        match outcome {
            WriteOutcome::Committed | WriteOutcome::Unchanged => {}
            WriteOutcome::Failed(_) => batch.fail(),
        }
        self.finish(batch, context);
    }

    fn scheduler(&self) -> Option<&Scheduler> {
        Some(self)
    }

    fn fire(&mut self, timer: LoopTimer, context: &mut Context<'_>) {
        assert_eq!(timer, LoopTimer::SchedulerDebounce, "the scheduler has one timer");
        self.debounce.fired();
        self.schedule(context);
    }
}
