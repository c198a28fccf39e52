//! The nodes that are registered with the dispatcher, each until its heartbeats fail (spec control-plane 6.2 to 6.5).
use std::sync::Arc;

use super::deadline::Deadline;
use crate::kernel::{SimDuration, SimTime, StateDigest};
use crate::model::{FactId, HostId, IdMap, Node, NodeId};
use crate::protocol::{Effects, ReplyTo, SessionId, Status, StatusCode};

/// The most registrations of a node within one window (spec control-plane 1.2).
const REGISTRATIONS_MAX: u32 = 3;
/// The count restarts if the last accepted registration is longer ago (spec control-plane 1.2).
const REGISTRATION_WINDOW: SimDuration = SimDuration::from_secs(8);

/// A node that is registered with the dispatcher.
#[derive(Clone, Debug, StateDigest)]
pub(super) struct RegisteredNode {
    /// The node object; its last version if it was removed.
    #[digest(value = object.meta.version)]
    pub(super) object: Arc<Node>,
    /// The node's host, copied from the object because every heartbeat needs it.
    #[digest(skip = "follows from the node object")]
    pub(super) host: HostId,
    /// The only valid session. None if the node has not registered since this manager became the leader.
    pub(super) session: Option<SessionId>,
    /// When the registration expires.
    pub(super) expiry: Deadline,
    /// The host from which its last message came: its own, or that of the manager that forwarded it.
    #[digest(skip = "only explanations read it")]
    pub(super) via: HostId,
    /// The fact that caused its last message.
    pub(super) last_message: FactId,
    /// When the last counted registration was accepted. None if that was too long ago to matter.
    registered_at: Option<SimTime>,
    registrations: u32,
}

/// All registered nodes.
#[derive(Clone, Debug, Default, StateDigest)]
pub(super) struct RegisteredNodes {
    nodes: IdMap<NodeId, RegisteredNode>,
}

impl RegisteredNode {
    /// A node without a deadline and without counted registrations.
    pub(super) fn new(object: Arc<Node>, session: Option<SessionId>, cause: FactId) -> Self {
        RegisteredNode {
            host: object.host,
            via: object.host,
            object,
            session,
            expiry: Deadline::default(),
            last_message: cause,
            registered_at: None,
            registrations: 0,
        }
    }
}

impl RegisteredNodes {
    /// Adds a node.
    pub(super) fn insert(&mut self, node: RegisteredNode) {
        self.nodes.insert(node.object.id, node);
    }

    /// Replaces the session of a node and returns the deadline of the old one. Keeps the count of registrations.
    pub(super) fn register(
        &mut self,
        object: Arc<Node>,
        session: SessionId,
        now: SimTime,
        cause: FactId,
    ) -> Option<Deadline> {
        let mut node = RegisteredNode::new(object, Some(session), cause);
        node.registered_at = Some(now);
        let old = self.nodes.remove(node.object.id);
        if let Some(old) = &old {
            (node.registered_at, node.registrations) = (old.registered_at, old.registrations);
        }
        self.insert(node);
        old.map(|old| old.expiry)
    }

    pub(super) fn get(&self, node: NodeId) -> Option<&RegisteredNode> {
        self.nodes.get(node)
    }

    pub(super) fn get_mut(&mut self, node: NodeId) -> Option<&mut RegisteredNode> {
        self.nodes.get_mut(node)
    }

    /// See `Host::prefetch`.
    pub(super) fn prefetch(&self, node: NodeId) -> u64 {
        let prefetch =
            |node: &RegisteredNode| node.last_message.0 ^ node.expiry.prefetch() ^ u64::from(node.host.0);
        self.nodes.get(node).map_or(0, prefetch)
    }

    /// All nodes in id order.
    pub(super) fn iter(&self) -> impl Iterator<Item = &RegisteredNode> {
        self.nodes.values()
    }

    /// All nodes in id order.
    pub(super) fn iter_mut(&mut self) -> impl Iterator<Item = &mut RegisteredNode> {
        self.nodes.values_mut()
    }

    pub(super) fn remove(&mut self, node: NodeId) -> Option<RegisteredNode> {
        self.nodes.remove(node)
    }

    /// The node, if this is its valid session.
    pub(super) fn with_session(
        &mut self,
        node: NodeId,
        session: SessionId,
    ) -> Result<&mut RegisteredNode, Status> {
        match self.nodes.get_mut(node) {
            None => Err(Status::new(StatusCode::NotFound, "node not registered")),
            Some(found) if found.session == Some(session) => Ok(found),
            Some(_) => Err(Status::new(StatusCode::InvalidArgument, "session invalid")),
        }
    }

    /// True if this is the valid session of a node. Otherwise its stream ends with the error.
    pub(super) fn confirm(
        &mut self,
        node: NodeId,
        session: SessionId,
        stream: ReplyTo,
        effects: &mut Effects,
    ) -> bool {
        self.with_session(node, session).map_err(|status| stream.refuse(status, effects)).is_ok()
    }

    /// Counts a registration. False if there were too many; a node that is not registered has no count.
    pub(super) fn count_registration(&mut self, node: NodeId, now: SimTime) -> bool {
        let Some(node) = self.nodes.get_mut(node) else { return true };
        if node.registered_at.is_none_or(|last| now.since(last) > REGISTRATION_WINDOW) {
            node.registrations = 0;
        }
        node.registrations += 1;
        if node.registrations > REGISTRATIONS_MAX {
            return false;
        }
        node.registered_at = Some(now);
        true
    }
}
