//! Every message between agents and managers, and the dispatcher's deadlines, for a drawing of a small cluster.
//!
//! Answers that only confirm a request are left out.
use std::collections::VecDeque;

use super::Timeline;
use crate::kernel::{SimDuration, SimTime};
use crate::model::{HostId, TaskId, TaskState};
use crate::protocol::{
    Assignment, DispatcherRequest, Envelope, RaftRequest, Request, RpcMessage, StreamItem,
};
use crate::raft::Body;

/// The number of messages that are kept.
const MESSAGES_MAX: usize = 10_000;
/// The number of tasks that are kept of each message.
const TASKS_MAX: usize = 16;

/// The latest messages, and the deadlines for heartbeats.
#[derive(Clone, Debug, Default)]
pub struct RpcCapture {
    /// For a leader and the host of a node: when the leader gives up the node, unless it hears from it.
    pub deadlines: Timeline<(HostId, HostId), SimTime>,
    messages: VecDeque<Transfer>,
    is_truncated: bool,
}

/// A message on a link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transfer {
    /// When it left its sender.
    pub sent: SimTime,
    /// When it reaches the end of its link. `None` if the link was closed when it was sent.
    pub due: Option<SimTime>,
    /// The sender.
    pub from: HostId,
    /// The receiver.
    pub to: HostId,
    /// What it is about.
    pub kind: TransferKind,
    /// The tasks of a report with their observed states, or those of an assignment with their desired states.
    pub tasks: Vec<(TaskId, TaskState)>,
    /// What has become of it.
    pub outcome: TransferOutcome,
}

/// What a message is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TransferKind {
    /// An agent is alive.
    Heartbeat,
    /// An agent asks for a new session.
    Registration,
    /// An agent reports the states of tasks.
    Report,
    /// The dispatcher tells an agent which tasks it has.
    Assignment,
    /// The Raft leader is alive.
    RaftHeartbeat,
    /// The Raft leader sends entries of its log.
    Entries,
    /// A candidate asks for a vote.
    VoteRequest,
    /// A manager votes for a candidate.
    Vote,
    /// A manager refuses its vote.
    VoteRefusal,
}

/// What has become of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TransferOutcome {
    /// It is still on its way.
    InFlight,
    /// It has reached a host with power.
    Delivered,
    /// The link has stopped it. If TCP sends it again, that is another transfer.
    Cut,
    /// The receiver had no power.
    NoPower,
}

impl Transfer {
    /// A message that is not on its link yet. `None` if it is of no kind that is captured, or stays on its host.
    pub(crate) fn of(now: SimTime, envelope: &Envelope) -> Option<Self> {
        let (from, to) = (envelope.from, envelope.to);
        let (kind, mut tasks) = content(&envelope.message).filter(|_| from != to)?;
        tasks.truncate(TASKS_MAX);
        Some(Transfer { sent: now, due: None, from, to, kind, tasks, outcome: TransferOutcome::Cut })
    }
}

impl RpcCapture {
    /// The messages, in no particular order.
    pub fn messages(&self) -> impl Iterator<Item = &Transfer> {
        self.messages.iter()
    }

    /// True if the earliest messages are no longer kept.
    #[must_use]
    pub fn is_truncated(&self) -> bool {
        self.is_truncated
    }

    /// Keeps a message. One that was just sent counts as stopped until it [departs](Self::departs).
    pub(crate) fn keep(&mut self, transfer: Transfer) {
        if self.messages.len() == MESSAGES_MAX {
            self.messages.pop_front();
            self.is_truncated = true;
        }
        self.messages.push_back(transfer);
    }

    /// Notes that the link has taken a message, either when it was sent or with a retransmission.
    pub(crate) fn departs(&mut self, transfer: Transfer, due: SimTime) {
        if self.messages.back() == Some(&transfer) {
            self.messages.pop_back();
        }
        self.keep(Transfer { due: Some(due), outcome: TransferOutcome::InFlight, ..transfer });
    }

    /// Notes that a message has reached the end of its link, with the outcome that `arrival` has. A message that has
    /// waited for a repair has no departure yet, and left `latency` earlier.
    pub(crate) fn arrives(&mut self, now: SimTime, arrival: Transfer, latency: SimDuration) {
        let awaited = (TransferOutcome::InFlight, Some(now), arrival.from, arrival.to, arrival.kind);
        let is_awaited =
            |kept: &&mut Transfer| (kept.outcome, kept.due, kept.from, kept.to, kept.kind) == awaited;
        if let Some(kept) = self.messages.iter_mut().rev().find(is_awaited) {
            kept.outcome = arrival.outcome;
        } else {
            let sent = SimTime::from_nanos(now.as_nanos().saturating_sub(latency.as_nanos()));
            self.keep(Transfer { sent, due: Some(now), ..arrival });
        }
    }
}

/// The kind of a message, and its tasks.
type Content = (TransferKind, Vec<(TaskId, TaskState)>);

fn content(message: &RpcMessage) -> Option<Content> {
    match message {
        RpcMessage::Request { request, .. } => request_content(request),
        RpcMessage::Item { item: StreamItem::Assignments(assignments), .. } => {
            let desired = |change: &Assignment| match change {
                Assignment::Update { task, .. } => (task.id, task.desired_state),
                Assignment::Remove { task, .. } => (*task, TaskState::Remove),
            };
            Some((TransferKind::Assignment, assignments.changes.iter().map(desired).collect()))
        }
        RpcMessage::Item { item: StreamItem::Session(_), .. }
        | RpcMessage::Answer { .. }
        | RpcMessage::HangUp { .. }
        | RpcMessage::Reset => None,
    }
}

fn request_content(request: &Request) -> Option<Content> {
    let kind = match request {
        Request::Forwarded { request, .. } => return request_content(request),
        Request::Dispatcher(DispatcherRequest::UpdateTaskStatus { updates, .. }) => {
            let observed = updates.iter().map(|update| (update.task, update.status.state));
            return Some((TransferKind::Report, observed.collect()));
        }
        Request::Dispatcher(DispatcherRequest::Heartbeat { .. }) => TransferKind::Heartbeat,
        Request::Dispatcher(DispatcherRequest::Session { .. }) => TransferKind::Registration,
        Request::Raft { request: RaftRequest::Message(message), .. } => match &message.body {
            Body::Heartbeat { .. } => TransferKind::RaftHeartbeat,
            // Without entries, it only tells the follower what is committed.
            Body::Append { entries, .. } if entries.is_empty() => TransferKind::RaftHeartbeat,
            Body::Append { .. } | Body::Snapshot(_) => TransferKind::Entries,
            Body::Vote { .. } => TransferKind::VoteRequest,
            Body::VoteResponse { granted: true } => TransferKind::Vote,
            Body::VoteResponse { granted: false } => TransferKind::VoteRefusal,
            Body::AppendResponse(_) | Body::HeartbeatResponse | Body::TimeoutNow => return None,
        },
        Request::Dispatcher(DispatcherRequest::Assignments { .. })
        | Request::Raft { .. }
        | Request::Ca(_)
        | Request::Api(_)
        | Request::JoinRaft { .. } => return None,
    };
    Some((kind, Vec::new()))
}
