//! The orchestrator of global services, which run one task on every eligible node (spec orchestration 8).
//!
//! It acts on every event at once, not only on commits, and uses the nodes and services of the last events. A
//! deleted task is replaced only at the next event of its service or node.
mod reconcile;

use std::sync::Arc;

use super::step::{OrchestratorStep, remove_all, submit, submit_restarts};
use super::supervised::Supervised;
use super::supervisors::{self, Supervisors};
use super::taskinit;
use crate::kernel::{SortedMap, StateDigest};
use crate::manager::loops::{Context, MAIN_ROUTINE, StoreEvent};
use crate::manager::tie_breaker::TieBreaker;
use crate::model::{
    Availability, Constraint, FactId, Node, NodeId, Service, ServiceId, ServiceMode, Task, TaskId, TaskState,
    constraint,
};
use crate::protocol::LoopKind;
use crate::store::{Delta, ObjectChange, StoreError, Transaction};

/// The global orchestrator of a leading manager.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct Orchestrator {
    supervisors: Supervisors,
    #[digest(skip = "constant during a run")]
    seed: u64,
    tie_break: TieBreaker,
    /// Nodes that are neither down nor drained.
    #[digest(items = nodes.iter().map(|(id, node)| (id, node.meta.version)))]
    nodes: SortedMap<NodeId, Arc<Node>>,
    #[digest(items = services.iter().map(|(id, global)| (id, global.service.meta.version)))]
    services: SortedMap<ServiceId, GlobalService>,
    /// Tasks to restart after the current event.
    restarts: SortedMap<TaskId, FactId>,
    stage: Stage,
}

/// A service with its parsed constraints. Invalid ones are treated as absent.
#[derive(Clone, Debug)]
struct GlobalService {
    service: Arc<Service>,
    constraints: Vec<Constraint>,
}

/// What the main routine is doing, and what follows when its write is done.
#[derive(Clone, Copy, Debug, PartialEq, Eq, StateDigest)]
enum Stage {
    /// Waiting for events.
    Idle,
    /// Checking the tasks of the previous leader; restarts follow.
    Starting,
    /// Writing the restarts of the start; reconciling all services follows.
    RestartingAtStart,
    /// Writing the reaction to an event; restarts follow.
    Reacting,
    /// Writing restarts; waiting for events follows.
    Restarting,
}

impl Orchestrator {
    pub(crate) fn new(seed: u64, tie_break: TieBreaker) -> Self {
        Orchestrator {
            supervisors: Supervisors::new(LoopKind::Global, seed),
            seed,
            tie_break,
            nodes: SortedMap::new(),
            services: SortedMap::new(),
            restarts: SortedMap::new(),
            stage: Stage::Idle,
        }
    }

    /// The steps after a change of a service.
    fn handle_service(&mut self, delta: &Delta<Service>, context: &mut Context<'_>) -> Vec<OrchestratorStep> {
        if delta.object().spec.mode != ServiceMode::Global {
            return Vec::new();
        }
        match &delta.new {
            Some(service) => {
                self.remember(service);
                self.reconcile_service(service.id, context)
            }
            None => {
                self.services.remove(&delta.id());
                self.supervisors.restart.history.clear(delta.id());
                remove_all(context.store, delta.id())
            }
        }
    }

    fn remember(&mut self, service: &Arc<Service>) {
        let constraints = service.spec.task.constraints();
        let service = Arc::clone(service);
        self.services.insert(service.id, GlobalService { service, constraints });
    }

    /// The steps after a change of a node. The tasks of a deleted node are deleted in any state.
    fn handle_node(&mut self, delta: &Delta<Node>, context: &Context<'_>) -> Vec<OrchestratorStep> {
        match &delta.new {
            Some(node) if node.is_invalid() => {
                self.nodes.remove(&node.id);
                self.steps_for_tasks_of(node.id, context, OrchestratorStep::Shutdown)
            }
            Some(node) => {
                self.nodes.insert(node.id, Arc::clone(node));
                self.reconcile_node(node, context)
            }
            None => {
                self.nodes.remove(&delta.id());
                self.steps_for_tasks_of(delta.id(), context, OrchestratorStep::Delete)
            }
        }
    }

    fn steps_for_tasks_of(
        &self,
        node: NodeId,
        context: &Context<'_>,
        step: fn(TaskId) -> OrchestratorStep,
    ) -> Vec<OrchestratorStep> {
        let tasks = context.store.tasks_of_node(node);
        tasks.filter(|task| self.service_of(task).is_some()).map(|task| step(task.id)).collect()
    }

    fn handle_task(&mut self, delta: &Delta<Task>, cause: FactId) {
        let Delta { old: Some(_), new: Some(task) } = delta else { return };
        let is_live = task.desired_state <= TaskState::Running;
        if is_live && task.status.state.is_terminal() && self.service_of(task).is_some() {
            self.restarts.insert(task.id, cause);
        }
    }

    fn service_of(&self, task: &Task) -> Option<&GlobalService> {
        self.services.get(&task.service?)
    }

    /// Writes the pending restarts. False if there are none.
    fn restart_noted(&mut self, context: &mut Context<'_>) -> bool {
        submit_restarts(&mut self.restarts, &mut self.tie_break, context)
    }

    fn go_on_to_restarts(&mut self, context: &mut Context<'_>) {
        self.stage = if self.restart_noted(context) { Stage::Restarting } else { Stage::Idle };
    }

    /// Restarts a task that has ended, or shuts it down if its node no longer accepts it.
    fn restart_step(&self, task: &Task) -> Option<OrchestratorStep> {
        let service = self.service_of(task)?;
        let node = self.nodes.get(&task.node?)?;
        let accepts = node.spec.availability != Availability::Pause && self.matches(service, node);
        Some(if accepts { OrchestratorStep::Restart(task.id) } else { OrchestratorStep::Shutdown(task.id) })
    }

    fn matches(&self, service: &GlobalService, node: &Node) -> bool {
        constraint::node_matches(&service.constraints, node, self.seed)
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
        for node in context.store.nodes().filter(|node| !node.is_invalid()) {
            self.nodes.insert(node.id, Arc::clone(node));
        }
        for service in context.store.services().filter(|service| service.spec.mode == ServiceMode::Global) {
            self.remember(service);
        }
        let (nodes, restarts, cause) = (&self.nodes, &mut self.restarts, context.cause());
        let fix = |task: &Task| {
            if task.desired_state > TaskState::Running {
                return None;
            }
            if task.node.is_none_or(|node| !nodes.contains_key(&node)) {
                return Some(OrchestratorStep::Shutdown(task.id));
            }
            if task.status.state.is_terminal() {
                restarts.insert(task.id, cause);
            }
            None
        };
        let is_global = |mode| mode == ServiceMode::Global;
        let steps = taskinit::check_tasks(is_global, fix, &mut self.supervisors.restart, context);
        self.stage = Stage::Starting;
        context.batch(MAIN_ROUTINE, steps);
    }

    fn handle_own(&mut self, event: StoreEvent<'_>, context: &mut Context<'_>) {
        let steps = match event {
            StoreEvent::Change(ObjectChange::Service(delta)) => self.handle_service(delta, context),
            StoreEvent::Change(ObjectChange::Node(delta)) => self.handle_node(delta, context),
            StoreEvent::Change(ObjectChange::Task(delta)) => {
                self.handle_task(delta, context.cause());
                Vec::new()
            }
            StoreEvent::Change(
                ObjectChange::Cluster(_) | ObjectChange::Network(_) | ObjectChange::File(_),
            )
            | StoreEvent::Commit => Vec::new(),
        };
        if steps.is_empty() {
            self.supervisors.update.begin_requested(context);
            self.go_on_to_restarts(context);
        } else {
            self.stage = Stage::Reacting;
            submit(steps, context);
        }
    }

    /// Decides restarts again with the lock held, and creates no tasks for a service that was deleted meanwhile.
    fn write_step(
        &mut self,
        step: &OrchestratorStep,
        transaction: &mut Transaction<'_>,
    ) -> Result<(), StoreError> {
        if let OrchestratorStep::Restart(task) = step {
            let decided = transaction.store().task(*task).and_then(|task| self.restart_step(task));
            let Some(decided) = decided else { return Ok(()) };
            return supervisors::write(&decided, &mut self.supervisors.restart, transaction);
        }
        if let OrchestratorStep::Create(task) = step
            && transaction.store().service(task.service.id).is_none()
        {
            return Ok(());
        }
        supervisors::write(step, &mut self.supervisors.restart, transaction)
    }

    fn own_write_done(&mut self, context: &mut Context<'_>) {
        match self.stage {
            Stage::Starting => {
                self.stage = Stage::RestartingAtStart;
                if !self.restart_noted(context) {
                    self.reconcile_all(context);
                }
            }
            Stage::RestartingAtStart => self.reconcile_all(context),
            Stage::Reacting => {
                self.supervisors.update.begin_requested(context);
                self.go_on_to_restarts(context);
            }
            Stage::Restarting => self.stage = Stage::Idle,
            Stage::Idle => unreachable!("an idle orchestrator writes nothing"),
        }
    }
}
