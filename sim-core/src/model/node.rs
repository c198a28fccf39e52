//! Node objects (spec control-plane 6.1, scheduler 12).
use std::net::IpAddr;
use std::sync::Arc;

use super::network::NetworkAttachment;
use super::resources::{Platform, Resources};
use super::spec::{Annotations, Labels};
use super::{HostId, Meta, NodeId};
use crate::kernel::StateDigest;

/// State of a node, as the leader sees its agent.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, StateDigest)]
pub enum NodeState {
    /// The agent has had no session yet, or none since the leader changed.
    #[default]
    Unknown = 0,
    /// Its heartbeats stopped.
    Down = 1,
    /// Its agent has a session.
    Ready = 2,
    /// Part of the API, but never written in practice.
    Disconnected = 3,
}

impl NodeState {
    /// SwarmKit's name: `READY`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            NodeState::Unknown => "UNKNOWN",
            NodeState::Down => "DOWN",
            NodeState::Ready => "READY",
            NodeState::Disconnected => "DISCONNECTED",
        }
    }
}

/// Whether the user allows a node to have tasks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, StateDigest)]
pub enum Availability {
    /// It may get tasks.
    #[default]
    Active = 0,
    /// It keeps its tasks and gets no new ones.
    Pause = 1,
    /// Its tasks are replaced by tasks on other nodes.
    Drain = 2,
}

impl Availability {
    /// SwarmKit's name: `ACTIVE`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Availability::Active => "ACTIVE",
            Availability::Pause => "PAUSE",
            Availability::Drain => "DRAIN",
        }
    }
}

/// The role of a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, StateDigest)]
pub enum NodeRole {
    /// Runs tasks.
    #[default]
    Worker = 0,
    /// Runs tasks and is a member of the Raft cluster.
    Manager = 1,
}

impl NodeRole {
    /// SwarmKit's name: `WORKER`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            NodeRole::Worker => "WORKER",
            NodeRole::Manager => "MANAGER",
        }
    }
}

/// A node as the user wants it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodeSpec {
    /// User labels (and a name, which nodes normally lack).
    pub annotations: Annotations,
    /// The role that it should have.
    pub desired_role: NodeRole,
    /// Whether it may have tasks.
    pub availability: Availability,
}

/// The agent's description of its machine.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodeDescription {
    /// Host name; not necessarily unique.
    pub hostname: String,
    /// Operating system and processor; absent: not reported.
    pub platform: Option<Platform>,
    /// The resources of the machine; absent: not reported.
    pub resources: Option<Resources>,
    /// The engine; absent: not reported.
    pub engine: Option<EngineDescription>,
}

/// The agent's description of its engine.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EngineDescription {
    /// Engine version, such as `29.7.2`.
    pub version: String,
    /// Engine labels.
    pub labels: Labels,
    /// Plugins as (type, name), such as (`Volume`, `local`).
    pub plugins: Vec<(String, String)>,
}

/// The status of a node's agent, as the leader records it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodeStatus {
    /// State.
    pub state: NodeState,
    /// The reason for the state.
    pub message: std::borrow::Cow<'static, str>,
    /// Address as seen by the leader; absent before the first session.
    pub address: Option<IpAddr>,
}

/// State of a node's certificate request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum IssuanceState {
    /// Requested.
    #[default]
    Pending,
    /// Signed.
    Issued,
    /// Requested again by a node that has one.
    Renew,
}

/// A node of the swarm.
#[derive(Clone, Debug, PartialEq, Eq, StateDigest)]
pub struct Node {
    /// Its id.
    pub id: NodeId,
    /// Version and times.
    pub meta: Meta,
    /// The host behind the node, by which components address it. The real object has no such field.
    pub host: HostId,
    /// What the user wants.
    #[digest(debug = (spec, description, status, certificate))]
    pub spec: Arc<NodeSpec>,
    /// The agent's description of the machine; absent before the first session.
    #[digest(skip = "added with `spec`")]
    pub description: Option<Arc<NodeDescription>>,
    /// The status of its agent.
    #[digest(skip = "added with `spec`")]
    pub status: NodeStatus,
    /// The role it has now (spec control-plane 5.4).
    pub role: NodeRole,
    /// The role in its certificate, and the state of the request for it.
    #[digest(skip = "added with `spec`")]
    pub certificate: (NodeRole, IssuanceState),
    /// Addresses of its load balancers, one per network that it needs.
    pub attachments: Vec<NetworkAttachment>,
}

impl Node {
    /// A node that has its certificate, but no information about its agent yet.
    #[must_use]
    pub fn new(id: NodeId, host: HostId, role: NodeRole) -> Self {
        Node {
            id,
            meta: Meta::default(),
            host,
            spec: Arc::new(NodeSpec { desired_role: role, ..NodeSpec::default() }),
            description: None,
            status: NodeStatus::default(),
            role,
            certificate: (role, IssuanceState::Issued),
            attachments: Vec::new(),
        }
    }

    /// The host name that it reported, or an empty text.
    #[must_use]
    pub fn hostname(&self) -> &str {
        self.description.as_ref().map_or("", |description| &description.hostname)
    }

    /// The value of a user label; empty if there is no such label.
    #[must_use]
    pub fn label(&self, name: &str) -> &str {
        self.spec.annotations.labels.get(name).map_or("", |value| value)
    }

    /// The value of an engine label; empty if there is no such label.
    #[must_use]
    pub fn engine_label(&self, name: &str) -> &str {
        let engine = self.description.as_ref().and_then(|description| description.engine.as_ref());
        engine.and_then(|engine| engine.labels.get(name)).map_or("", |value| value)
    }

    /// True if tasks must not stay on it (spec orchestration 1.3).
    #[must_use]
    pub fn is_invalid(&self) -> bool {
        self.status.state == NodeState::Down || self.spec.availability == Availability::Drain
    }
}

/// A message that the dispatcher stores in the status of a node. SwarmKit keeps only its text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeMessage {
    /// The heartbeats of its session stopped.
    HeartbeatFailure,
    /// It did not register with a new leader in time.
    NotRegistered,
    /// A new leader waits for it to register.
    LeadershipChange,
}

impl NodeMessage {
    /// SwarmKit's text (spec control-plane 6.1).
    #[must_use]
    pub const fn text(self) -> &'static str {
        match self {
            NodeMessage::HeartbeatFailure => "heartbeat failure",
            NodeMessage::NotRegistered => "heartbeat failure for node in \"unknown\" state",
            NodeMessage::LeadershipChange => {
                "Node moved to \"unknown\" state due to leadership change in cluster"
            }
        }
    }

    /// Classifies a stored text. None if it is empty or not the dispatcher's.
    ///
    /// This is the only reader of that text, which is all that a real cluster and `Fact::NodeStatus` have.
    #[must_use]
    pub fn of(text: &str) -> Option<Self> {
        let all = [NodeMessage::HeartbeatFailure, NodeMessage::NotRegistered, NodeMessage::LeadershipChange];
        all.into_iter().find(|message| message.text() == text)
    }
}

/// Why a node's call to a manager failed. SwarmKit keeps only the text of the error: see [`CallFailure::of`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CallFailure {
    /// The call timed out, or its connection was refused or reset.
    Unreachable,
    /// The manager knows no leader to forward the call to.
    NoLeader,
    /// The node's certificate is not accepted.
    Denied,
    /// Any other error, such as a session that the dispatcher no longer knows.
    Other,
}
