//! Requests to a manager, grouped by the services of SwarmKit's API.
//!
//! The manager that receives a request of the Raft service answers it. All others are answered by the leader, and a
//! manager that does not lead forwards them.
use std::fmt::{self, Debug};
use std::sync::Arc;

use super::{ApiRequest, Member, SessionId, StatusUpdate, StoreEntry};
use crate::kernel::SimDuration;
use crate::model::{Availability, ClusterId, HostId, NodeDescription, NodeId, Service, ServiceId};
use crate::raft::{self, RaftId};

/// A request to a manager.
#[derive(Clone)]
pub(crate) enum Request {
    /// From an agent.
    Dispatcher(DispatcherRequest),
    /// From a host that needs a certificate.
    Ca(CaRequest),
    /// From a docker client, to the control API.
    Api(Box<ApiCall>),
    /// A manager asks to become a member of the Raft cluster (spec control-plane 3.3).
    JoinRaft {
        member: Member,
        /// The swarm in its certificate.
        cluster: ClusterId,
    },
    /// From another manager, which identifies itself with its certificate (spec control-plane 3.5).
    Raft { sender: NodeId, request: RaftRequest },
    /// The manager `by` forwards a request that it received from the host `from` (spec control-plane 3.6).
    Forwarded { by: NodeId, from: HostId, request: Box<Request> },
}

/// A request to the control API.
#[derive(Clone, Debug)]
pub(crate) struct ApiCall {
    pub(crate) request: ApiRequest,
    /// For an update of an object that the client has read in an earlier request: what it has read. All other writes
    /// read their object when they arrive.
    pub(crate) based_on: Option<ReadVersion>,
}

impl<R: Into<ApiRequest>> From<R> for ApiCall {
    fn from(request: R) -> Self {
        ApiCall { request: request.into(), based_on: None }
    }
}

/// The version of an object that a client has read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ReadVersion {
    /// The service, if the client has looked it up by its name.
    pub(crate) service: Option<ServiceId>,
    pub(crate) version: u64,
}

impl ReadVersion {
    pub(crate) fn of(service: &Service) -> Self {
        ReadVersion { service: Some(service.id), version: service.meta.version }
    }
}

/// A request to the dispatcher.
#[derive(Clone, Debug)]
pub(crate) enum DispatcherRequest {
    /// Opens a session: a stream of [`SessionMessage`](super::SessionMessage)s (spec control-plane 6.4).
    Session { node: NodeId, session: Option<SessionId>, description: Arc<NodeDescription> },
    /// A heartbeat (spec control-plane 6.3).
    Heartbeat { node: NodeId, session: SessionId },
    /// Reports the states of tasks (spec control-plane 6.6).
    UpdateTaskStatus { node: NodeId, session: SessionId, updates: Arc<[StatusUpdate]> },
    /// Asks for the tasks of the node: a stream of [`Assignments`](super::Assignments) (spec control-plane 6.8).
    Assignments { node: NodeId, session: SessionId },
}

/// A request to the certificate authority (spec control-plane 8.3, 8.4).
#[derive(Clone, Debug)]
pub(crate) enum CaRequest {
    /// A host without a certificate asks for the root certificate of the swarm.
    RootCertificate,
    /// Asks for a certificate.
    IssueCertificate(CertificateRequest),
    /// Asks for the certificate that was requested, and waits until it is signed.
    CertificateStatus { node: NodeId },
}

/// The host or node for which a certificate is requested.
#[derive(Clone, Debug)]
pub(crate) enum CertificateRequest {
    /// A host that is not in a swarm. The token alone determines its role.
    Join { host: HostId, token: String, availability: Availability },
    /// A node that has a certificate. Its role is that of the node object.
    Renew { node: NodeId },
}

/// The timeout for the answer to a Raft message (spec control-plane 1.1).
pub(crate) const RAFT_SEND_TIMEOUT: SimDuration = SimDuration::from_secs(2);

/// A request of one manager to another.
#[derive(Clone, Debug)]
pub(crate) enum RaftRequest {
    /// A Raft message.
    Message(Box<raft::Message<StoreEntry>>),
    /// Checks whether the Raft service is reachable.
    Health,
    /// Opens a new connection to a manager, and checks whether its Raft service is reachable.
    Connect,
    /// Asks for the address of a member of the Raft cluster.
    ResolveAddress(RaftId),
}

impl Request {
    /// The node whose certificate the sender shows, if it has one.
    pub(crate) fn sender(&self) -> Option<NodeId> {
        match self {
            Request::Dispatcher(request) => Some(request.node()),
            Request::Ca(
                CaRequest::IssueCertificate(CertificateRequest::Renew { node })
                | CaRequest::CertificateStatus { node },
            )
            | Request::JoinRaft { member: Member { node, .. }, .. }
            | Request::Raft { sender: node, .. }
            | Request::Forwarded { by: node, .. } => Some(*node),
            Request::Ca(_) | Request::Api(_) => None,
        }
    }

    /// True if it opens a connection of its own. An agent does so for each session (spec control-plane 7.1), and a host
    /// for each step of joining and for a certificate (8.3).
    pub(crate) fn opens_connection(&self) -> bool {
        match self {
            Request::Dispatcher(request) => matches!(request, DispatcherRequest::Session { .. }),
            Request::Ca(_) | Request::JoinRaft { .. } => true,
            Request::Api(_) | Request::Raft { .. } | Request::Forwarded { .. } => false,
        }
    }

    /// True if its answer has the status of managers, for which the leader asks its transport.
    pub(crate) fn reads_nodes(&self) -> bool {
        match self {
            Request::Api(call) => matches!(&call.request, ApiRequest::Read(read) if read.reads_nodes()),
            Request::Forwarded { request, .. } => request.reads_nodes(),
            Request::Dispatcher(_) | Request::Ca(_) | Request::JoinRaft { .. } | Request::Raft { .. } => {
                false
            }
        }
    }

    /// True if it is sent periodically in a quiet cluster.
    pub(crate) fn is_periodic(&self) -> bool {
        match self {
            Request::Dispatcher(request) => matches!(request, DispatcherRequest::Heartbeat { .. }),
            Request::Raft { request: RaftRequest::Message(message), .. } => message.body.is_heartbeat(),
            Request::Raft { request, .. } => matches!(request, RaftRequest::Health | RaftRequest::Connect),
            Request::Forwarded { request, .. } => request.is_periodic(),
            Request::Ca(_) | Request::Api(_) | Request::JoinRaft { .. } => false,
        }
    }
}

impl DispatcherRequest {
    /// The node of the agent.
    fn node(&self) -> NodeId {
        match self {
            DispatcherRequest::Session { node, .. }
            | DispatcherRequest::Heartbeat { node, .. }
            | DispatcherRequest::UpdateTaskStatus { node, .. }
            | DispatcherRequest::Assignments { node, .. } => *node,
        }
    }

    /// True if the answer is a stream.
    pub(crate) fn is_stream(&self) -> bool {
        matches!(self, DispatcherRequest::Session { .. } | DispatcherRequest::Assignments { .. })
    }
}

/// Names the request without its service. State hashes contain this text, so they do not depend on the grouping.
impl Debug for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Request::Dispatcher(request) => request.fmt(f),
            Request::Ca(request) => request.fmt(f),
            Request::Api(call) => write!(f, "Api({:?})", call.request),
            Request::JoinRaft { member, cluster } => {
                write!(f, "JoinRaft {{ member: {member:?}, cluster: {cluster:?} }}")
            }
            Request::Raft { sender, request } => write!(f, "{request:?} from {sender:?}"),
            Request::Forwarded { by, from, request } => {
                write!(f, "Forwarded {{ by: {by:?}, from: {from:?}, request: {request:?} }}")
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::ApiRead;

    #[test]
    fn the_text_of_a_request_does_not_name_its_service() {
        let (node, host) = (NodeId(1), HostId(2));
        let heartbeat = Request::Dispatcher(DispatcherRequest::Heartbeat { node, session: SessionId(3) });
        let status = Request::Ca(CaRequest::CertificateStatus { node });
        let nodes = Request::Api(Box::new(ApiRead::ListNodes(Vec::new()).into()));
        let join = Request::JoinRaft { member: Member { node, host }, cluster: ClusterId(4) };
        let forwarded = Request::Forwarded { by: node, from: host, request: Box::new(heartbeat) };
        let texts = [status, nodes, join, forwarded].map(|request| format!("{request:?}"));
        let expected = [
            "CertificateStatus { node: NodeId(1) }",
            "Api(Read(ListNodes([])))",
            "JoinRaft { member: Member { node: NodeId(1), host: HostId(2) }, cluster: ClusterId(4) }",
            "Forwarded { by: NodeId(1), from: HostId(2), request: Heartbeat { node: NodeId(1), session: SessionId(3) } }",
        ];
        assert_eq!(texts, expected);
    }
}
