//! Messages between components. A *call* is a request that ends with an answer. It can be a *stream*, which delivers
//! items before its answer. Calls use connections, which keep messages in order per pair of hosts and direction.
use std::borrow::Cow;
use std::fmt;
use std::sync::Arc;

use super::{ApiError, ApiResponse, Effects, Member, Request, Validity};
use crate::kernel::{SimTime, StateDigest};
use crate::model::details::ErrorKind;
use crate::model::{
    ClusterId, FactId, FileId, Heading, HostId, Node, NodeId, NodeRole, Task, TaskId, TaskStatus,
};
use crate::raft::RaftId;

/// A component of a host.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, StateDigest)]
pub(crate) enum Component {
    /// Runs tasks.
    Agent,
    /// Keeps a copy of the store, and leads or follows.
    Manager,
    /// A docker client, together with the engine API that it uses.
    Client,
    /// The host's membership in a swarm: joins, renews the certificate, starts and stops the manager.
    Node,
}

/// Identifies a call of the run, with the component that waits for its answer.
///
/// State hashes leave out its number, which depends on how many heartbeats are simulated one by one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, StateDigest)]
pub(crate) struct CallId {
    pub(crate) caller: Component,
    #[digest(skip = "see above")]
    pub(crate) number: u64,
}

impl CallId {
    /// What state hashes contain of a call whose caller is clear: only that there is one.
    pub(crate) fn hashed(self) -> u64 {
        1
    }
}

impl fmt::Debug for CallId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Some state hashes are made from this text.
        f.debug_struct("CallId").field("caller", &self.caller).finish_non_exhaustive()
    }
}

/// The host and the call that wait for an answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, StateDigest)]
pub(crate) struct ReplyTo {
    pub(crate) host: HostId,
    pub(crate) call: CallId,
}

impl ReplyTo {
    /// Sorts before all others.
    pub(crate) const FIRST: ReplyTo =
        ReplyTo { host: HostId(0), call: CallId { caller: Component::Agent, number: 0 } };

    /// Ends the call.
    pub(crate) fn answer(self, answer: CallResult, effects: &mut Effects) {
        effects.send(self.host, RpcMessage::Answer { call: self.call, answer });
    }

    /// Ends the call with an error.
    pub(crate) fn refuse(self, status: Status, effects: &mut Effects) {
        self.answer(Err(CallError::Status(status)), effects);
    }
}

/// Identifies a session of an agent with a dispatcher.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, StateDigest)]
pub(crate) struct SessionId(pub(crate) u64);

/// A heartbeat that an agent is about to send.
#[derive(Clone, Copy, Debug)]
pub(crate) struct DueHeartbeat {
    pub(crate) node: NodeId,
    pub(crate) session: SessionId,
    /// The manager that receives it first.
    pub(crate) manager: HostId,
}

/// The outcome of heartbeats that were handled ahead of time.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Elided {
    /// When the next heartbeat is due.
    pub(crate) next: SimTime,
    /// The number of events that they stand for, besides the first heartbeat.
    pub(crate) further_events: u64,
}

/// A message in transit.
#[derive(Clone, Debug)]
pub(crate) struct Envelope {
    pub(crate) from: HostId,
    pub(crate) to: HostId,
    /// The engine process of the receiver to which the connection led. A later one does not receive the message.
    pub(crate) to_generation: u32,
    pub(crate) cause: FactId,
    pub(crate) heading: Heading,
    pub(crate) message: RpcMessage,
}

/// A message from one component to another.
#[derive(Clone, Debug)]
pub(crate) enum RpcMessage {
    /// To the manager of a host: a request that must be answered.
    Request { call: CallId, request: Request },
    /// To the caller: the next item of a stream.
    Item { call: CallId, item: StreamItem },
    /// To the caller: the end of a call.
    Answer { call: CallId, answer: CallResult },
    /// To the manager of a host: the caller has cancelled a stream.
    HangUp { call: CallId },
    /// To every host with a connection to a process that died: all calls to it and from it have ended.
    Reset,
}

impl RpcMessage {
    /// The component that it answers, if it is an answer.
    pub(crate) fn answers(&self) -> Option<Component> {
        match self {
            RpcMessage::Item { call, .. } | RpcMessage::Answer { call, .. } => Some(call.caller),
            RpcMessage::Request { .. } | RpcMessage::HangUp { .. } | RpcMessage::Reset => None,
        }
    }

    /// The call for which this message opens a connection of its own, if it does. Messages that wait on the connection
    /// that its sender has closed never arrive. No other component uses that connection, because the host of an agent
    /// that connects to another host has no manager.
    pub(crate) fn begins_connection(&self) -> Option<CallId> {
        let RpcMessage::Request { call, request } = self else { return None };
        request.opens_connection().then_some(*call)
    }
}

/// How a call ended.
pub(crate) type CallResult = Result<Response, CallError>;

/// The membership of a new manager in the Raft cluster.
#[derive(Clone, Debug)]
pub(crate) struct JoinResponse {
    /// The swarm, as its certificates name it.
    pub(crate) cluster: ClusterId,
    pub(crate) id: RaftId,
    /// The history to which the cluster's log belongs.
    pub(crate) log_id: LogId,
    pub(crate) members: Vec<(RaftId, Member)>,
}

/// Identifies one history of a Raft log. A new swarm begins one, and so does a manager that continues alone
/// (`--force-new-cluster`). Terms and indexes of different histories are unrelated.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, StateDigest)]
pub(crate) struct LogId(pub(crate) u32);

/// An agent's report about one task.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct StatusUpdate {
    pub(crate) task: TaskId,
    pub(crate) status: Arc<TaskStatus>,
    /// The fact that caused this status. A request carries the reports of many tasks, each with its own cause.
    pub(crate) cause: FactId,
}

/// The answer to a successful call.
#[derive(Clone, Debug)]
pub(crate) enum Response {
    /// The request was carried out.
    Done,
    /// The receiver is alive: the answer to periodic messages and to checks.
    Alive,
    /// The host of the member.
    Address(HostId),
    /// The answer of the control API, which can be an error.
    Api(Box<Result<ApiResponse, ApiError>>),
    /// The heartbeat was accepted. The next one is due after this time.
    Heartbeat { period: crate::kernel::SimDuration },
    /// The root certificate belongs to this swarm.
    RootCertificate(ClusterId),
    /// The certificate of this node will be signed.
    CertificateRequested { node: NodeId },
    /// The node has a new certificate for this role.
    Certificate { role: NodeRole, validity: Validity },
    /// The manager is a member of the Raft cluster.
    JoinedRaft(Box<JoinResponse>),
}

/// An item of a stream.
#[derive(Clone, Debug)]
pub(crate) enum StreamItem {
    /// An item of a session.
    Session(Arc<SessionMessage>),
    /// An item of an assignment stream.
    Assignments(Arc<Assignments>),
}

/// The information that a dispatcher sends to an agent during a session. Always complete.
#[derive(Clone, Debug)]
pub(crate) struct SessionMessage {
    pub(crate) session: SessionId,
    /// The node object, as the leader knows it.
    pub(crate) node: Arc<Node>,
    /// The managers to which the agent may connect.
    pub(crate) managers: Arc<[HostId]>,
}

/// A node's tasks: either all of them, or the changes since the last message.
#[derive(Clone, Debug)]
pub(crate) struct Assignments {
    /// True if the list is complete: the node no longer has any other task.
    pub(crate) complete: bool,
    /// In id order.
    pub(crate) changes: Vec<Assignment>,
    /// The secrets and configs that these tasks need, and those that no task needs any more.
    pub(crate) files: Vec<FileAssignment>,
}

/// A change of the secrets and configs on a node.
#[derive(Clone, Copy, Debug, StateDigest)]
pub(crate) enum FileAssignment {
    Keep(FileId),
    Remove(FileId),
}

/// One change of a node's tasks.
#[derive(Clone, Debug)]
pub(crate) enum Assignment {
    /// The node has this task, in this version. The cause is the fact of the task's change.
    Update { task: Arc<Task>, cause: FactId },
    /// The node no longer has this task.
    Remove { task: TaskId, cause: FactId },
}

/// Why a call failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum CallError {
    /// No process listens there.
    Refused,
    /// The connection broke because the process at the other end died.
    Reset,
    /// The caller's timeout expired.
    TimedOut,
    /// The other side answered with an error.
    Status(Status),
}

/// An error in the format of gRPC.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Status {
    pub(crate) code: StatusCode,
    pub(crate) text: Cow<'static, str>,
}

/// The gRPC status codes that occur. `Debug` gives the names that gRPC prints.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StatusCode {
    Canceled,
    Unknown,
    InvalidArgument,
    NotFound,
    AlreadyExists,
    PermissionDenied,
    ResourceExhausted,
    FailedPrecondition,
    Aborted,
    Unimplemented,
    Internal,
    Unavailable,
    DeadlineExceeded,
}

impl StatusCode {
    /// The class of error that an engine makes of it.
    pub(crate) fn kind(self) -> ErrorKind {
        match self {
            StatusCode::InvalidArgument | StatusCode::FailedPrecondition => ErrorKind::Invalid,
            StatusCode::NotFound => ErrorKind::NotFound,
            StatusCode::AlreadyExists => ErrorKind::Conflict,
            StatusCode::PermissionDenied => ErrorKind::Forbidden,
            StatusCode::Unimplemented => ErrorKind::Unimplemented,
            StatusCode::Unavailable => ErrorKind::Unavailable,
            StatusCode::DeadlineExceeded => ErrorKind::TimedOut,
            StatusCode::Canceled
            | StatusCode::Unknown
            | StatusCode::ResourceExhausted
            | StatusCode::Aborted
            | StatusCode::Internal => ErrorKind::Other,
        }
    }
}

impl Status {
    pub(crate) fn new(code: StatusCode, text: impl Into<Cow<'static, str>>) -> Self {
        Status { code, text: text.into() }
    }
}

impl fmt::Display for Status {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "rpc error: code = {:?} desc = {}", self.code, self.text)
    }
}

impl CallError {
    /// The gRPC status that the caller gets.
    pub(crate) fn status(&self) -> Status {
        match self {
            CallError::Refused => Status::new(
                StatusCode::Unavailable,
                "connection error: desc = \"transport: Error while dialing: connect: connection refused\"",
            ),
            CallError::Reset => Status::new(StatusCode::Unavailable, "error reading from server: EOF"),
            CallError::TimedOut => Status::new(StatusCode::DeadlineExceeded, "context deadline exceeded"),
            CallError::Status(status) => status.clone(),
        }
    }
}

impl fmt::Display for CallError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.status().fmt(f)
    }
}
