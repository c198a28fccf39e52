//! The dispatcher of a leading manager: sessions, heartbeats, assignments and task reports (spec control-plane 6).
//!
//! A session lasts as long as heartbeats arrive; the state of its stream does not matter. Updates of agents
//! go through one queue, which is written in passes. Routine 0 handles store events and never writes, because
//! streams do not wait for a pass. The passes have a routine of their own, and so does every node whose tasks
//! are orphaned.
//!
//! A dispatcher exists for one leadership. The random streams of its heartbeat periods belong to the host,
//! which gets them back at the end. The caller must route requests to the leader, reject removed nodes, and
//! drop the dispatcher's timers when leadership is lost. Network keys, root certificates, secrets, configs
//! and volumes are absent.
mod assignment_streams;
mod assignments;
mod at_start;
mod deadline;
mod liveness;
mod nodes;
mod period;
mod sessions;
mod steps;
mod streams;
mod updates;

pub(crate) use at_start::SessionAtStart;
pub(crate) use period::{HeartbeatAtStart, HeartbeatPeriods};
pub(crate) use steps::DispatcherStep;

use std::sync::Arc;

use self::assignment_streams::AssignmentStream;
use self::deadline::Deadline;
use self::nodes::RegisteredNodes;
use self::sessions::SessionStream;
use self::streams::NodeStreamTable;
use self::updates::{Pass, UpdateQueue};
use super::loops::{Context, ControlLoop, Step, StoreEvent, WriteError, WriteOutcome};
use super::tie_breaker::TieBreaker;
use crate::kernel::{SimDuration, SimTime, SortedMap, StateDigest};
use crate::model::{ClusterSpec, Fact, FactId, HostId, Loss, NodeId};
use crate::protocol::{
    DispatcherRequest, LoopTimer, ReplyTo, Request, Response, SessionId, Status, StatusCode, StatusUpdate,
};
use crate::store::{ObjectChange, StoreError, Transaction};

/// The routine that writes the queue.
const BATCH_ROUTINE: u32 = 1;
/// The routine that orphans the tasks of the first node; those of the other nodes follow.
const FIRST_ORPHAN_ROUTINE: u32 = 2;

/// The dispatcher of one leadership.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct Dispatcher {
    periods: HeartbeatPeriods,
    tie_break: TieBreaker,
    /// The managers to which agents can connect.
    managers: Arc<[HostId]>,
    /// The node of this manager, recorded as the one that applied a task's status.
    leader: Option<NodeId>,
    phase: Phase,
    /// The fact that made this manager the leader.
    leads_by: FactId,
    nodes: RegisteredNodes,
    /// Nodes that are down, each with the time at which its tasks are orphaned.
    down: SortedMap<NodeId, Deadline>,
    queue: UpdateQueue,
    sessions: NodeStreamTable<SessionStream>,
    assignments: NodeStreamTable<AssignmentStream>,
}

/// The life cycle of a dispatcher.
#[derive(Clone, Debug, StateDigest)]
enum Phase {
    /// Not started yet, or stopped.
    Stopped,
    /// Has led since before the run began.
    AtStart,
    /// Marks nodes as unknown after the change of leadership. Calls wait meanwhile.
    Starting(#[digest(debug)] Vec<HeldCall>),
    /// Serves all agents.
    Running,
}

/// A call that arrived during the start.
#[derive(Clone, Debug)]
struct HeldCall {
    reply: ReplyTo,
    from: HostId,
    request: DispatcherRequest,
    cause: FactId,
}

impl Dispatcher {
    /// The dispatcher of a leadership that is about to begin. `tie_break` decides the order of writes.
    pub(crate) fn new(periods: HeartbeatPeriods, tie_break: TieBreaker) -> Self {
        let queue = UpdateQueue::new(SimTime::ZERO, periods.setup.settings.batch_lateness);
        Dispatcher {
            periods,
            tie_break,
            managers: Arc::default(),
            leader: None,
            phase: Phase::Stopped,
            leads_by: FactId::START,
            nodes: RegisteredNodes::default(),
            down: SortedMap::new(),
            queue,
            sessions: NodeStreamTable::default(),
            assignments: NodeStreamTable::default(),
        }
    }

    /// Reads the data that a heartbeat of this node needs. See `Host::prefetch`.
    pub(crate) fn prefetch(&self, host: HostId, node: NodeId) -> u64 {
        self.periods.prefetch(host) ^ self.nodes.prefetch(node)
    }

    /// Returns the heartbeat periods, which belong to the host.
    pub(crate) fn into_periods(self) -> HeartbeatPeriods {
        self.periods
    }

    fn serve(&mut self, reply: ReplyTo, from: HostId, request: DispatcherRequest, context: &mut Context<'_>) {
        let answered = match request {
            DispatcherRequest::Heartbeat { node, session } => {
                let period = self.heartbeat(node, session, (reply.host, SimDuration::ZERO), context);
                period.map(|period| Some(Response::Heartbeat { period }))
            }
            DispatcherRequest::UpdateTaskStatus { node, session, updates } => {
                self.report_statuses(node, session, &updates, context).map(Some)
            }
            DispatcherRequest::Session { node, session, description } => {
                self.open_session(reply, from, (node, session, description), context).map(|()| None)
            }
            DispatcherRequest::Assignments { node, session } => {
                self.open_assignments(reply, node, session, context).map(|()| None)
            }
        };
        match answered {
            Ok(Some(response)) => reply.answer(Ok(response), context.effects),
            // A stream gets its answer when it ends.
            Ok(None) => {}
            Err(status) => reply.refuse(status, context.effects),
        }
    }

    /// Queues an agent's report. If one of the tasks belongs to another node, the whole report is rejected
    /// (spec control-plane 6.6).
    fn report_statuses(
        &mut self,
        node: NodeId,
        session: SessionId,
        updates: &[StatusUpdate],
        context: &mut Context<'_>,
    ) -> Result<Response, Status> {
        self.nodes.with_session(node, session)?;
        let mut stored = updates.iter().filter_map(|update| context.store.task(update.task));
        if stored.any(|task| task.node != Some(node)) {
            let text = "cannot update a task not assigned this node";
            return Err(Status::new(StatusCode::PermissionDenied, text));
        }
        for update in updates.iter().filter(|update| context.store.task(update.task).is_some()) {
            self.queue.report(update);
        }
        self.queue.schedule(&mut self.tie_break, context);
        Ok(Response::Done)
    }

    /// Starts to serve once all nodes are marked, beginning with the calls that arrived meanwhile.
    fn begin_to_serve(&mut self, context: &mut Context<'_>) {
        self.arm_marked_nodes(context);
        self.queue = UpdateQueue::after_pass(context.now(), self.periods.setup.settings.batch_lateness);
        let Phase::Starting(held) = std::mem::replace(&mut self.phase, Phase::Running) else {
            unreachable!("nodes are marked only at the start")
        };
        for HeldCall { reply, from, request, cause } in held {
            context.effects.set_cause(cause);
            self.serve(reply, from, request, context);
        }
    }

    /// Ends a pass: starts the sessions that waited for it, and schedules the updates that arrived meanwhile.
    fn finish_pass(&mut self, outcome: &WriteOutcome, context: &mut Context<'_>) {
        let Pass { nodes, tasks, sessions } = self.queue.end_pass(context.now());
        if *outcome == WriteOutcome::Failed(WriteError::Dropped) {
            let host = context.effects.host();
            context.effects.fact(Fact::Lost { host, loss: Loss::Reports { nodes, tasks } });
        }
        for pending in sessions {
            self.begin_session(pending, context);
        }
        self.queue.schedule(&mut self.tie_break, context);
    }
}

impl ControlLoop for Dispatcher {
    fn start(&mut self, context: &mut Context<'_>) {
        // A host that left and joined again has several nodes; the last one is in use.
        let local_nodes = context.store.nodes().filter(|node| node.host == context.effects.host());
        self.leads_by = context.cause();
        self.leader = local_nodes.last().map(|node| node.id);
        if let Some(cluster) = context.store.cluster() {
            let period = cluster.spec.heartbeat_period;
            let default = ClusterSpec::default().heartbeat_period;
            self.periods.set_period(if period.is_zero() { default } else { period });
        }
        if matches!(self.phase, Phase::AtStart) {
            self.phase = Phase::Running;
            self.resume_passes(context);
        } else {
            self.phase = Phase::Starting(Vec::new());
            self.mark_nodes_unknown(context);
        }
    }

    fn handle(&mut self, _routine: u32, event: StoreEvent<'_>, context: &mut Context<'_>) {
        let StoreEvent::Change(change) = event else { return };
        match change {
            ObjectChange::Task(delta) => match (&delta.old, &delta.new) {
                (Some(_), Some(task)) => self.task_updated(task, context),
                (Some(task), None) => self.task_deleted(task, context),
                (None, _) => {}
            },
            ObjectChange::Node(delta) => {
                if let (Some(_), Some(node)) = (&delta.old, &delta.new) {
                    self.node_changed(node, context);
                }
            }
            ObjectChange::Cluster(delta) => {
                if let (Some(_), Some(cluster)) = (&delta.old, &delta.new) {
                    let period = cluster.spec.heartbeat_period;
                    if !period.is_zero() {
                        self.periods.set_period(period);
                    }
                    self.send_to_all(context);
                }
            }
            ObjectChange::Service(_) | ObjectChange::Network(_) | ObjectChange::File(_) => {}
        }
    }

    fn write(&mut self, step: &Step, transaction: &mut Transaction<'_>) -> Result<(), StoreError> {
        let Step::Dispatcher(step) = step else { unreachable!("the dispatcher's own step") };
        self.write_step(step, transaction)
    }

    /// A failed pass is not retried, and sessions that waited for it start nevertheless.
    fn write_done(&mut self, routine: u32, outcome: WriteOutcome, context: &mut Context<'_>) {
        match (routine, &self.phase) {
            (BATCH_ROUTINE, Phase::Starting(_)) => self.begin_to_serve(context),
            (BATCH_ROUTINE, Phase::Running) => self.finish_pass(&outcome, context),
            // A node's tasks were orphaned, except for writes that failed.
            (_, Phase::Running) => {}
            (_, Phase::Stopped | Phase::AtStart | Phase::Starting(_)) => {
                unreachable!("routine {routine} has written in {:?}", self.phase)
            }
        }
    }

    fn fire(&mut self, timer: LoopTimer, context: &mut Context<'_>) {
        match timer {
            LoopTimer::DispatcherBatch => self.queue.pass_due(&mut self.tie_break, context),
            LoopTimer::HeartbeatExpiry { node } => self.expire(node, context),
            LoopTimer::NodeDownPeriod { node } => self.orphan_tasks(node, context),
            LoopTimer::AssignmentBatch { node } => self.send_assignments(node, context),
            LoopTimer::SchedulerDebounce
            | LoopTimer::ReaperTick
            | LoopTimer::RestartDelay { .. }
            | LoopTimer::OldTaskTimeout { .. }
            | LoopTimer::UpdateDelay { .. }
            | LoopTimer::UpdateMonitor { .. }
            | LoopTimer::RoleReconcile => unreachable!("{timer:?} is not a timer of the dispatcher"),
        }
    }

    fn request(&mut self, reply: ReplyTo, from: HostId, request: Request, context: &mut Context<'_>) {
        let Request::Dispatcher(request) = request else { unreachable!("{request:?} is not from an agent") };
        match &mut self.phase {
            Phase::Stopped | Phase::AtStart => refuse(reply, context),
            Phase::Starting(held) => {
                held.push(HeldCall { reply, from, request, cause: context.cause() });
            }
            Phase::Running => self.serve(reply, from, request, context),
        }
    }

    fn hang_up(&mut self, reply: ReplyTo, context: &mut Context<'_>) {
        self.sessions.close(reply);
        if let Some(stream) = self.assignments.close(reply) {
            stream.cancel(context);
        }
        self.forget_callers(|caller| caller == reply);
    }

    fn reset(&mut self, host: HostId, context: &mut Context<'_>) {
        self.sessions.close_all_to(host);
        for stream in self.assignments.close_all_to(host) {
            stream.cancel(context);
        }
        self.forget_callers(|caller| caller.host == host);
    }

    /// Sessions that wait for a pass start and end at once, like those that are open.
    fn stop(&mut self, context: &mut Context<'_>) {
        if let Phase::Starting(held) = std::mem::replace(&mut self.phase, Phase::Stopped) {
            for call in held {
                refuse(call.reply, context);
            }
        }
        for pending in self.queue.take_pending() {
            context.because(context.cause(), |context| self.begin_session(pending, context));
        }
        self.disconnect_all(context);
        self.cancel_assignments(context);
    }
}

impl Dispatcher {
    /// Sends a changed list of Raft members to all agents.
    pub(crate) fn managers_changed(&mut self, managers: Arc<[HostId]>, context: &mut Context<'_>) {
        if self.managers != managers {
            self.managers = managers;
            self.send_to_all(context);
        }
    }

    fn forget_callers(&mut self, is_gone: impl Fn(ReplyTo) -> bool) {
        if let Phase::Starting(held) = &mut self.phase {
            held.retain(|call| !is_gone(call.reply));
        }
        self.queue.hang_up(is_gone);
    }
}

fn refuse(reply: ReplyTo, context: &mut Context<'_>) {
    reply.refuse(Status::new(StatusCode::Aborted, "dispatcher is stopped"), context.effects);
}

#[cfg(test)]
mod tests;
