//! Sends agents the changes of their tasks, in batches that end when no further change arrives for a while
//! (spec control-plane 6.8).
use std::sync::Arc;

use super::Dispatcher;
use super::assignments::AssignmentSet;
use super::deadline::Deadline;
use super::nodes::RegisteredNodes;
use crate::kernel::{SimDuration, StateDigest};
use crate::manager::loops::Context;
use crate::model::{FactId, NodeId, Task, TaskId};
use crate::protocol::{LoopTimer, ReplyTo, RpcMessage, SessionId, Status, StatusCode, StreamItem};

/// A batch is sent when no modification has arrived for this time (spec control-plane 1.2).
const QUIET_TIME: SimDuration = SimDuration::from_millis(100);
/// A batch with this many modifications is sent at once (spec control-plane 1.2).
const MODIFICATIONS_MAX: u32 = 100;

/// A stream that sends an agent its tasks.
#[derive(Clone, Debug, Default, StateDigest)]
pub(super) struct AssignmentStream {
    session: SessionId,
    set: AssignmentSet,
    /// Modifications since the last message. A task can be modified more than once.
    modifications: u32,
    /// When the batch is sent if no further modification arrives.
    quiet: Deadline,
    /// The cause of the last modification.
    cause: FactId,
}

/// A change of a task.
#[derive(Clone, Copy)]
enum Modification<'a> {
    Update(&'a Arc<Task>),
    Remove(TaskId),
}

impl Dispatcher {
    /// Opens a stream that first sends all tasks of a node, then their changes.
    pub(super) fn open_assignments(
        &mut self,
        reply: ReplyTo,
        node: NodeId,
        session: SessionId,
        context: &mut Context<'_>,
    ) -> Result<(), Status> {
        self.nodes.with_session(node, session)?;
        let mut stream = AssignmentStream::new(node, session, context);
        stream.send(reply, true, context);
        self.assignments.open(node, reply, stream);
        Ok(())
    }

    /// Handles a changed task. New tasks do not matter, because they are not assigned yet.
    pub(super) fn task_updated(&mut self, task: &Arc<Task>, context: &mut Context<'_>) {
        if let Some(node) = task.node {
            self.modify(node, Modification::Update(task), context);
        }
    }

    /// Handles a deleted task.
    pub(super) fn task_deleted(&mut self, task: &Task, context: &mut Context<'_>) {
        if let Some(node) = task.node {
            self.modify(node, Modification::Remove(task.id), context);
        }
    }

    fn modify(&mut self, node: NodeId, modification: Modification<'_>, context: &mut Context<'_>) {
        let (nodes, store) = (&mut self.nodes, context.store);
        self.assignments.retain_of(node, |reply, stream| {
            let modified = match modification {
                Modification::Update(task) => stream.set.update(task, context.cause(), store),
                Modification::Remove(task) => stream.set.remove(task, context.cause()),
            };
            if !modified {
                return true;
            }
            stream.modifications += 1;
            stream.cause = context.cause();
            if stream.modifications >= MODIFICATIONS_MAX {
                return stream.send_changes(reply, node, nodes, context);
            }
            let quiet = context.now() + QUIET_TIME;
            stream.quiet.set(quiet, LoopTimer::AssignmentBatch { node }, context);
            true
        });
    }

    /// Sends the changes of a node's tasks if no modification has arrived for long enough.
    pub(super) fn send_assignments(&mut self, node: NodeId, context: &mut Context<'_>) {
        let nodes = &mut self.nodes;
        self.assignments.retain_of(node, |reply, stream| {
            let timer = LoopTimer::AssignmentBatch { node };
            !stream.quiet.is_reached(timer, context) || stream.send_changes(reply, node, nodes, context)
        });
    }

    /// Ends all streams because leadership is lost.
    pub(super) fn cancel_assignments(&mut self, context: &mut Context<'_>) {
        for (reply, _) in self.assignments.close_all() {
            let status = Status::new(StatusCode::Canceled, "context canceled");
            reply.refuse(status, context.effects);
        }
    }
}

impl AssignmentStream {
    /// A stream whose first message has not been sent yet.
    pub(super) fn new(node: NodeId, session: SessionId, context: &Context<'_>) -> Self {
        let mut stream = AssignmentStream { session, cause: context.cause(), ..Self::default() };
        for task in context.store.tasks_of_node(node) {
            stream.set.update(task, stream.cause, context.store);
        }
        stream
    }

    /// A stream whose agent already has all tasks in the store.
    pub(super) fn at_start(node: NodeId, session: SessionId, context: &Context<'_>) -> Self {
        let mut stream = AssignmentStream::new(node, session, context);
        stream.set.take_message(true);
        stream
    }

    /// Drops the stream after the agent has closed it.
    pub(super) fn cancel(self, context: &mut Context<'_>) {
        self.quiet.cancel(context);
    }

    /// Sends the changes, and only then checks the session. False if the session is no longer valid.
    fn send_changes(
        &mut self,
        reply: ReplyTo,
        node: NodeId,
        nodes: &mut RegisteredNodes,
        context: &mut Context<'_>,
    ) -> bool {
        context.effects.set_cause(self.cause);
        self.send(reply, false, context);
        self.modifications = 0;
        self.quiet.forget();
        nodes.confirm(node, self.session, reply, context.effects)
    }

    fn send(&mut self, reply: ReplyTo, complete: bool, context: &mut Context<'_>) {
        let item = StreamItem::Assignments(Arc::new(self.set.take_message(complete)));
        context.effects.send(reply.host, RpcMessage::Item { call: reply.call, item });
    }
}
