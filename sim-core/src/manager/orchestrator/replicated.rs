//! The orchestrator of replicated services (spec orchestration 7).
//!
//! Events are only noted. The commit that ends their transaction triggers the work: first all restarts, then
//! all reconciliations, each in a batch of its own.
mod reconcile;

use std::sync::Arc;

use super::step::{remove_all, submit, submit_restarts};
use super::supervised::Supervised;
use super::supervisors::Supervisors;
use super::{is_invalid_node, is_replicated, taskinit};
use crate::kernel::{SortedMap, StateDigest};
use crate::manager::loops::{Context, MAIN_ROUTINE, StoreEvent, TaskSummary};
use crate::manager::tie_breaker::TieBreaker;
use crate::model::{FactId, NodeId, Service, ServiceId, Task, TaskId, TaskState};
use crate::protocol::LoopKind;
use crate::store::{Delta, ObjectChange, Store};

/// The replicated orchestrator of a leading manager.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct Orchestrator {
    supervisors: Supervisors,
    tie_break: TieBreaker,
    /// Tasks to restart at the next commit, each with its cause.
    restarts: SortedMap<TaskId, FactId>,
    /// Services to reconcile at the next commit, as of their last event.
    reconciliations: SortedMap<ServiceId, (Arc<Service>, FactId)>,
    stage: Stage,
}

/// What the main routine is doing, and what follows when its write is done.
#[derive(Clone, Copy, Debug, PartialEq, Eq, StateDigest)]
enum Stage {
    /// Waiting for events.
    Idle,
    /// Checking the tasks of the previous leader; reconciling all services follows.
    Starting,
    /// Removing the tasks of a deleted service; waiting for events follows.
    Removing,
    /// Working through the noted restarts and reconciliations.
    Working,
}

impl Orchestrator {
    pub(crate) fn new(seed: u64, tie_break: TieBreaker) -> Self {
        Orchestrator {
            supervisors: Supervisors::new(LoopKind::Replicated, seed),
            tie_break,
            restarts: SortedMap::new(),
            reconciliations: SortedMap::new(),
            stage: Stage::Idle,
        }
    }

    fn handle_service(&mut self, delta: &Delta<Service>, context: &mut Context<'_>) {
        if !is_replicated(delta.object().spec.mode) {
            return;
        }
        match &delta.new {
            Some(service) => self.note_reconciliation(service, context.cause()),
            None => {
                let service = delta.id();
                self.supervisors.restart.history.clear(service);
                self.reconciliations.remove(&service);
                self.stage = Stage::Removing;
                submit(remove_all(context.store, service), context);
            }
        }
    }

    fn handle_task(&mut self, delta: &Delta<Task>, context: &mut Context<'_>) {
        match (&delta.old, &delta.new) {
            (_, Some(task)) => self.handle_own_summary(TaskSummary::of(task), context),
            (Some(task), None) => {
                if task.desired_state <= TaskState::Running
                    && let Some(service) = replicated_service(task.service, context.store)
                {
                    self.note_reconciliation(&Arc::clone(service), context.cause());
                }
                self.supervisors.cancel_start(task.id, context);
            }
            (None, None) => unreachable!("a change has an object"),
        }
    }

    /// Notes a restart for all live tasks of a node that is down, drained or deleted.
    fn handle_node(&mut self, node: NodeId, context: &Context<'_>) {
        if !is_invalid_node(context.store, node) {
            return;
        }
        for task in context.store.tasks_of_node(node) {
            let is_live = task.desired_state <= TaskState::Running;
            if is_live && replicated_service(task.service, context.store).is_some() {
                self.restarts.insert(task.id, context.cause());
            }
        }
    }

    fn note_reconciliation(&mut self, service: &Arc<Service>, cause: FactId) {
        self.reconciliations.insert(service.id, (Arc::clone(service), cause));
    }

    /// Writes the next batch of restarts or the next reconciliation, if there is one.
    fn work(&mut self, context: &mut Context<'_>) {
        self.stage = Stage::Working;
        if submit_restarts(&mut self.restarts, &mut self.tie_break, context) {
            return;
        }
        match self.reconciliations.pop_first() {
            Some((_, (service, cause))) => self.reconcile(&service, cause, context),
            None => self.stage = Stage::Idle,
        }
    }
}

impl Supervised for Orchestrator {
    fn supervisors(&self) -> &Supervisors {
        &self.supervisors
    }

    fn supervisors_mut(&mut self) -> &mut Supervisors {
        &mut self.supervisors
    }

    fn start_own(&mut self, context: &mut Context<'_>) {
        let store = context.store;
        let restarts = &mut self.restarts;
        let fix = |task: &Task| {
            if needs_restart(TaskSummary::of(task), store) {
                restarts.insert(task.id, context.cause());
            }
            None
        };
        let steps = taskinit::check_tasks(is_replicated, fix, &mut self.supervisors.restart, context);
        self.stage = Stage::Starting;
        context.batch(MAIN_ROUTINE, steps);
    }

    fn handle_own(&mut self, event: StoreEvent<'_>, context: &mut Context<'_>) {
        match event {
            StoreEvent::Change(ObjectChange::Service(delta)) => self.handle_service(delta, context),
            StoreEvent::Change(ObjectChange::Task(delta)) => self.handle_task(delta, context),
            StoreEvent::Change(ObjectChange::Node(delta)) => self.handle_node(delta.id(), context),
            StoreEvent::Change(
                ObjectChange::Cluster(_) | ObjectChange::Network(_) | ObjectChange::File(_),
            ) => {}
            StoreEvent::Commit => self.work(context),
        }
    }

    fn handle_own_summary(&mut self, task: TaskSummary, context: &mut Context<'_>) {
        if needs_restart(task, context.store) {
            self.restarts.insert(task.id, context.cause());
        }
    }

    fn own_write_done(&mut self, context: &mut Context<'_>) {
        match self.stage {
            Stage::Starting => {
                for service in context.store.services().filter(|service| is_replicated(service.spec.mode)) {
                    let unfinished = taskinit::unfinished_spec(service, context.effects);
                    self.note_reconciliation(service, unfinished.unwrap_or(context.cause()));
                }
                self.work(context);
            }
            Stage::Removing => self.stage = Stage::Idle,
            Stage::Working => {
                self.supervisors.update.begin_requested(context);
                self.work(context);
            }
            Stage::Idle => unreachable!("an idle orchestrator writes nothing"),
        }
    }
}

/// True if a live task of a replicated service has ended or is on an invalid node.
fn needs_restart(task: TaskSummary, store: &Store) -> bool {
    task.desired_state <= TaskState::Running
        && (task.state.is_terminal() || task.node.is_some_and(|node| is_invalid_node(store, node)))
        && replicated_service(task.service, store).is_some()
}

fn replicated_service(id: Option<ServiceId>, store: &Store) -> Option<&Arc<Service>> {
    store.service(id?).filter(|service| is_replicated(service.spec.mode))
}
