//! Why requests fail (spec networking 7, 7.2).

/// Why a request failed, from the point of view of its user. Every failed request has exactly one cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum FailureCause {
    /// It was refused: a closed port, no backend, a process that does not listen, or an error response.
    Refused,
    /// It went to a backend that is gone or unreachable, and the client's timeout expired without an answer.
    BlackHole,
    /// The connection broke while the request was under way.
    Reset,
    /// The backend was reachable, but it or the path to it was too slow for the client.
    Timeout,
    /// The node to which it was sent does not answer.
    EntryDown,
    /// The name of the service has no address.
    Unresolved,
}

impl FailureCause {
    /// All causes, in the order of reports.
    pub const ALL: [FailureCause; 6] = [
        FailureCause::Refused,
        FailureCause::BlackHole,
        FailureCause::Reset,
        FailureCause::Timeout,
        FailureCause::EntryDown,
        FailureCause::Unresolved,
    ];

    /// Its name in scenario files and reports.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            FailureCause::Refused => "refused",
            FailureCause::BlackHole => "black_hole",
            FailureCause::Reset => "reset",
            FailureCause::Timeout => "timeout",
            FailureCause::EntryDown => "entry_down",
            FailureCause::Unresolved => "unresolved",
        }
    }
}

/// The exact reason why a request failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Failure {
    /// The port is closed on the node, because the node has no backend for it.
    PortClosed,
    /// The node's engine is not running, so the port is closed.
    EntryStopped,
    /// The node has backends, but none of them accepts new connections.
    NoBackend,
    /// The process of the task does not listen yet.
    NotListening,
    /// The process of the task does not listen on the port to which the connection leads.
    WrongPort,
    /// The container with this address has ended, but the sending node had not learned of it yet.
    Gone,
    /// The virtual address does not exist on the sending node, because the service has no backend there any more.
    NoAddress,
    /// The task's host does not answer, or no packet reaches it.
    Unreachable,
    /// A datagram was lost on a lossy link.
    DatagramLost,
    /// The node dropped a datagram because the backend of its flow is gone.
    FlowExpired,
    /// The node ignored a datagram, because its flow began before the port was published.
    FlowTooOld,
    /// The process of the task ended while it handled a datagram. With UDP, the client is not notified.
    Unanswered,
    /// The process of the task ended while it handled the request.
    Ended,
    /// The kept connection leads to a backend that the node has removed.
    Expired,
    /// The kept connection was idle for so long that the node dropped its state.
    Idle,
    /// The task that sent the request has ended.
    ClientGone,
    /// The answer took longer than the client's timeout.
    TooSlow,
    /// The answer took longer than the client's timeout, because the path to the backend is slow or loses packets.
    SlowWay,
    /// The process of the task hangs: it accepts connections but never answers.
    Hangs,
    /// The queue of the task is full, so new requests are dropped.
    QueueFull,
    /// The node to which the request was sent does not answer.
    EntrySilent,
    /// The external load balancer considers no node healthy.
    NoEntry,
    /// The name cannot be resolved where the request is sent from.
    NoName,
}

/// A special case of a [`Failure`], which has the same cause but another explanation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum FailureDetail {
    /// [`Failure::Unreachable`] without a task: the node had no backend that accepts connections, and its ICMP rate limit
    /// kept it from refusing.
    RefusalSuppressed,
    /// [`Failure::NoAddress`] with a task: the client's address lies in the subnet of an overlay network, so the answers went
    /// there.
    ClientInOverlay,
    /// [`Failure::PortClosed`] with a task: its program was stopping or had just ended.
    StoppedListening,
    /// [`Failure::TooSlow`] without a task: the request had reached the limit of calls.
    TooManyCalls,
    /// [`Failure::NoBackend`] with a task: it is a proxy, and had no route or no upstream for the request.
    NoRoute,
    /// [`Failure::NoBackend`] with a task and without an address: its program answered with an error.
    ErrorResponse,
}

impl FailureDetail {
    /// Its name in JSON.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            FailureDetail::RefusalSuppressed => "refusal-suppressed",
            FailureDetail::ClientInOverlay => "client-in-overlay",
            FailureDetail::StoppedListening => "stopped-listening",
            FailureDetail::TooManyCalls => "too-many-calls",
            FailureDetail::NoRoute => "no-route",
            FailureDetail::ErrorResponse => "error-response",
        }
    }
}

impl super::RequestsFailed {
    /// The special case of its failure, if it is one.
    #[must_use]
    pub fn detail(&self) -> Option<FailureDetail> {
        match (self.failure, self.task) {
            (Failure::Unreachable, None) => Some(FailureDetail::RefusalSuppressed),
            (Failure::NoAddress, Some(_)) => Some(FailureDetail::ClientInOverlay),
            (Failure::PortClosed, Some(_)) => Some(FailureDetail::StoppedListening),
            (Failure::NoBackend, Some(_)) if self.address.is_none() => Some(FailureDetail::ErrorResponse),
            (Failure::NoBackend, Some(_)) => Some(FailureDetail::NoRoute),
            (Failure::TooSlow, None) => Some(FailureDetail::TooManyCalls),
            _ => None,
        }
    }
}

impl Failure {
    /// The cause under which it is counted.
    #[must_use]
    pub fn cause(self) -> FailureCause {
        match self {
            Failure::PortClosed
            | Failure::EntryStopped
            | Failure::NoBackend
            | Failure::NotListening
            | Failure::WrongPort => FailureCause::Refused,
            Failure::Gone
            | Failure::NoAddress
            | Failure::Unreachable
            | Failure::DatagramLost
            | Failure::FlowExpired
            | Failure::FlowTooOld
            | Failure::Unanswered => FailureCause::BlackHole,
            Failure::Ended | Failure::Expired | Failure::Idle | Failure::ClientGone => FailureCause::Reset,
            Failure::TooSlow | Failure::SlowWay | Failure::Hangs | Failure::QueueFull => {
                FailureCause::Timeout
            }
            Failure::EntrySilent | Failure::NoEntry => FailureCause::EntryDown,
            Failure::NoName => FailureCause::Unresolved,
        }
    }

    /// Its name in trace files.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Failure::PortClosed => "port-closed",
            Failure::EntryStopped => "entry-stopped",
            Failure::NoBackend => "no-backend",
            Failure::NotListening => "not-listening",
            Failure::WrongPort => "wrong-port",
            Failure::Gone => "gone",
            Failure::NoAddress => "no-address",
            Failure::Unreachable => "unreachable",
            Failure::DatagramLost => "datagram-lost",
            Failure::FlowExpired => "flow-expired",
            Failure::FlowTooOld => "flow-too-old",
            Failure::Unanswered => "unanswered",
            Failure::Ended => "ended",
            Failure::Expired => "expired",
            Failure::Idle => "idle",
            Failure::ClientGone => "client-gone",
            Failure::TooSlow => "too-slow",
            Failure::SlowWay => "slow-way",
            Failure::Hangs => "hangs",
            Failure::QueueFull => "queue-full",
            Failure::EntrySilent => "entry-silent",
            Failure::NoEntry => "no-entry",
            Failure::NoName => "no-name",
        }
    }
}
