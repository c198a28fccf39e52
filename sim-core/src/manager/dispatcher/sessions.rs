//! Sessions: start, messages and end (spec control-plane 6.4).
use std::sync::Arc;

use super::Dispatcher;
use super::liveness::GRACE_PERIODS;
use super::nodes::RegisteredNodes;
use super::updates::PendingSession;
use crate::kernel::{SimDuration, StateDigest};
use crate::manager::loops::Context;
use crate::model::{HostId, Node, NodeDescription, NodeId, NodeRole};
use crate::protocol::{
    LoopTimer, ReplyTo, RpcMessage, SessionId, SessionMessage, Status, StatusCode, StreamItem,
};

/// The stream of a session to its agent.
#[derive(Clone, Debug, StateDigest)]
pub(super) struct SessionStream {
    pub(super) session: SessionId,
    /// The last version of the node object that was sent to the agent.
    #[digest(value = object.meta.version)]
    pub(super) object: Arc<Node>,
}

impl Dispatcher {
    /// Opens a new session or resumes an existing one. Both wait until the node is written as READY.
    pub(super) fn open_session(
        &mut self,
        reply: ReplyTo,
        from: HostId,
        request: (NodeId, Option<SessionId>, Arc<NodeDescription>),
        context: &mut Context<'_>,
    ) -> Result<(), Status> {
        let (node, session, description) = request;
        let (object, resumed) = self.admit(node, session, context)?;
        // A session needs an agent that connects and a manager that leads, so the later of the two is its cause.
        let cause = context.cause().max(self.leads_by);
        // A manager tells its own agent's address, which is the one that it advertises. Others show theirs when they
        // connect.
        let foreign = context.effects.addresses.listed(from).filter(|_| object.role == NodeRole::Manager);
        let host_address =
            self.periods.setup.hosts.get(from).map(|host| context.effects.addresses.of(from, host));
        let address = foreign.map(|foreign| foreign.address).or(host_address);
        self.queue.mark_ready(node, address, description, cause);
        self.forget_down(node, context);
        self.queue.wait(PendingSession { reply, object, resumed, cause, hung_up: false });
        self.queue.schedule(&mut self.tie_break, context);
        Ok(())
    }

    /// Resumes a valid session without counting it; every other request is a new registration.
    fn admit(
        &mut self,
        node: NodeId,
        session: Option<SessionId>,
        context: &Context<'_>,
    ) -> Result<(Arc<Node>, Option<SessionId>), Status> {
        if let Some(session) = session
            && let Ok(registered) = self.nodes.with_session(node, session)
        {
            return Ok((Arc::clone(&registered.object), Some(session)));
        }
        if !self.nodes.count_registration(node, context.now()) {
            let id = node.text(self.periods.seed);
            let text = format!("node {id} exceeded rate limit count of registrations");
            return Err(Status::new(StatusCode::Unavailable, text));
        }
        match context.store.node(node) {
            Some(object) => Ok((Arc::clone(object), None)),
            None => Err(Status::new(StatusCode::Unknown, "node not found")),
        }
    }

    /// Starts a session after the pass for which it has waited, and sends its first message.
    pub(super) fn begin_session(&mut self, pending: PendingSession, context: &mut Context<'_>) {
        let PendingSession { reply, object, resumed, cause, hung_up } = pending;
        context.effects.set_cause(cause);
        let node = object.id;
        let session = match resumed {
            Some(session) => session,
            None => self.register(&object, context),
        };
        if hung_up || !self.nodes.confirm(node, session, reply, context.effects) {
            return;
        }
        let object = context.store.node(node).cloned().unwrap_or(object);
        let stream = SessionStream { session, object };
        stream.record(reply, &self.managers, context);
        self.sessions.open(node, reply, stream);
    }

    fn register(&mut self, object: &Arc<Node>, context: &mut Context<'_>) -> SessionId {
        let node = object.id;
        let session = context.effects.ids.mint_session();
        let (now, cause) = (context.now(), context.cause());
        self.end_wait(node, SimDuration::ZERO, context);
        if let Some(replaced) = self.nodes.register(Arc::clone(object), session, now, cause) {
            replaced.cancel(context);
        }
        let expiry = now + self.periods.choose(object.host).times(GRACE_PERIODS);
        let registered = self.nodes.get_mut(node).expect("registered above");
        registered.expiry.set(expiry, LoopTimer::HeartbeatExpiry { node }, context);
        session
    }

    /// Sends a changed node object to the agents of the node.
    pub(super) fn node_changed(&mut self, object: &Arc<Node>, context: &mut Context<'_>) {
        if let Some(registered) = self.nodes.get_mut(object.id) {
            registered.object = Arc::clone(object);
        }
        let (nodes, managers) = (&mut self.nodes, &self.managers);
        self.sessions.retain_of(object.id, |reply, stream| {
            // A session that started after the change has already sent it in its first message.
            if Arc::ptr_eq(&stream.object, object) || stream.object.meta.version > object.meta.version {
                return true;
            }
            stream.object = Arc::clone(object);
            stream.record(reply, managers, context);
            stream.still_valid(reply, nodes, context)
        });
    }

    /// Sends a message to every agent.
    pub(super) fn send_to_all(&mut self, context: &mut Context<'_>) {
        for node in self.sessions.nodes() {
            let (nodes, managers) = (&mut self.nodes, &self.managers);
            self.sessions.retain_of(node, |reply, stream| {
                stream.record(reply, managers, context);
                stream.still_valid(reply, nodes, context)
            });
        }
    }

    /// Ends all sessions because leadership is lost. Each agent gets a last message and looks for the next leader.
    pub(super) fn disconnect_all(&mut self, context: &mut Context<'_>) {
        for (reply, stream) in self.sessions.close_all() {
            stream.record(reply, &self.managers, context);
            let status = Status::new(StatusCode::Aborted, "node must disconnect");
            reply.refuse(status, context.effects);
        }
    }
}

impl SessionStream {
    fn record(&self, reply: ReplyTo, managers: &Arc<[HostId]>, context: &mut Context<'_>) {
        let message = SessionMessage {
            session: self.session,
            node: Arc::clone(&self.object),
            managers: Arc::clone(managers),
        };
        let item = StreamItem::Session(Arc::new(message));
        context.effects.send(reply.host, RpcMessage::Item { call: reply.call, item });
    }

    /// A replaced or expired session is detected only after a message was sent.
    fn still_valid(&self, reply: ReplyTo, nodes: &mut RegisteredNodes, context: &mut Context<'_>) -> bool {
        nodes.confirm(self.object.id, self.session, reply, context.effects)
    }
}
