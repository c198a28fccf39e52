//! Raft as SwarmKit uses it: etcd's algorithm without PreVote, learners, read index and joint consensus.
//!
//! A pure state machine (spec control-plane 2). Its inputs are time ([`Raft::tick`]), the messages of peers
//! ([`Raft::step`]), and the manager's proposals, reports and applied changes. Its output collects in a [`Ready`]
//! until the driver takes it, makes it durable, sends it, applies it and calls [`Raft::advance`] (2.12). Only then
//! does a member count its own votes and entries, so a crash in between loses exactly what was not on the [`Disk`]
//! yet.
//!
//! Deliberately not part of it: clocks, connections and delays; the forwarding of proposals (SwarmKit forwards
//! requests to the leader instead); and whether a peer is trusted or removed (the manager's transport decides that,
//! 3.4, 3.5).
mod election;
mod entries;
mod entry;
mod follower;
mod inflight;
mod log;
mod membership;
mod message;
mod progress;
mod ready;
mod replication;
mod snapshot;
mod start;
mod status;
mod steady;
mod storage;
mod transfer;

#[cfg(test)]
mod tests;

use std::cmp::Ordering;
use std::fmt;

use crate::kernel::{SortedMap, StateDigest, Stream};
use crate::model::Sabotage;

pub(crate) use election::Role;
pub(crate) use entries::entry_digest;
pub(crate) use entry::{ConfChange, Entry, EntryData, EntryId, Term};
pub(crate) use membership::Members;
pub(crate) use message::{AppendResponse, Body, Message};
pub(crate) use progress::{Progress, ProgressState};
pub(crate) use ready::{HardState, Persist, Ready, SoftState};
#[cfg(test)]
pub(crate) use replication::ProposalDropped;
pub(crate) use snapshot::Snapshot;
pub(crate) use storage::Disk;

use election::{Campaign, ElectionTimer};
use log::Log;
use ready::Outbox;

/// Identifies a member of a Raft cluster. Ids are never reused: a manager that lost its disk returns with a new one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, StateDigest)]
pub(crate) struct RaftId(pub(crate) u64);

/// The replicated data in entries and snapshots. Raft only needs to know its size.
///
/// Payloads are cloned for every message, so cloning must be cheap. Their digest is needed whenever they enter or
/// leave a log, so an implementation should cache it.
pub(crate) trait EntryPayload: Clone + fmt::Debug + StateDigest {
    /// The applied state in a snapshot.
    type Snapshot: Clone + fmt::Debug + StateDigest;
    /// The description of a member in a configuration change, such as its address.
    type Member: Clone + fmt::Debug + StateDigest;

    /// The encoded length in bytes, which counts towards the limits of messages.
    fn size_bytes(&self) -> u64;
}

/// The settings of a member (spec control-plane 1.1). A tick is a call of [`Raft::tick`], one per second in SwarmKit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, StateDigest)]
pub(crate) struct Config {
    /// Length of the leader's lease and lower bound of the election timeout. Default 10.
    pub(crate) election_tick: u64,
    /// Ticks between two heartbeats of a leader. Default 1.
    pub(crate) heartbeat_tick: u64,
    /// Whether a leader steps down without a quorum, and followers respect its lease. Default on.
    pub(crate) check_quorum: bool,
    /// Maximum size of the entries in one message, and of the entries applied with one Ready. Default 65 535.
    pub(crate) max_message_bytes: u64,
    /// Maximum number of unanswered messages with entries per peer. Default 256.
    pub(crate) max_inflight: usize,
    /// A defect that a test introduces.
    #[digest(skip = "chosen before the run")]
    pub(crate) sabotage: Sabotage,
}

impl Default for Config {
    fn default() -> Self {
        Config {
            election_tick: 10,
            heartbeat_tick: 1,
            check_quorum: true,
            max_message_bytes: 65_535,
            max_inflight: 256,
            sabotage: Sabotage::default(),
        }
    }
}

/// The state of one member.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct Raft<P: EntryPayload> {
    id: RaftId,
    config: Config,
    term: Term,
    vote: Option<RaftId>,
    log: Log<P>,
    role: Role,
    leader: Option<RaftId>,
    votes: SortedMap<RaftId, bool>,
    members: Members,
    pending_conf_index: u64,
    transferee: Option<RaftId>,
    timer: ElectionTimer,
    random: Stream,
    outbox: Outbox<P>,
    /// True if the leader relies on committed entries that this log has lost.
    log_lost: bool,
}

impl<P: EntryPayload> Raft<P> {
    /// Advances time by one tick.
    pub(crate) fn tick(&mut self) {
        match self.role {
            Role::Follower | Role::Candidate => self.tick_election(),
            Role::Leader => self.tick_leader(),
        }
    }

    /// Handles a message from a peer (spec control-plane 2.4).
    pub(crate) fn step(&mut self, message: Message<P>) {
        assert_eq!(message.to, self.id, "the transport delivers a message to its addressee only");
        if message.body.is_response() && !self.members.contains(message.from) {
            return; // an answer to a request from an earlier configuration
        }
        match message.term.cmp(&self.term) {
            Ordering::Less => return self.answer_stale(&message),
            Ordering::Equal => {}
            Ordering::Greater if self.lease_forbids(&message.body) => return,
            Ordering::Greater => {
                let leader = message.body.is_from_leader().then_some(message.from);
                self.become_follower(message.term, leader);
            }
        }
        self.step_in_term(message.from, message.body);
    }

    /// Handles a message of the current term. This is the only place that decides which role reacts to which message.
    fn step_in_term(&mut self, from: RaftId, body: Body<P>) {
        match (self.role, body) {
            (_, Body::Vote { last, .. }) => self.answer_vote(from, last),

            (Role::Follower | Role::Candidate, Body::Append { previous, entries, commit }) => {
                self.follow(from);
                self.handle_append(from, previous, entries, commit);
            }
            (Role::Follower | Role::Candidate, Body::Heartbeat { commit }) => {
                self.follow(from);
                self.handle_heartbeat(from, commit);
            }
            (Role::Follower | Role::Candidate, Body::Snapshot(snapshot)) => {
                self.follow(from);
                self.handle_snapshot(from, snapshot);
            }
            (Role::Follower, Body::TimeoutNow) => self.campaign_if_allowed(Campaign::Transfer),

            (Role::Candidate, Body::VoteResponse { granted }) => self.count_vote(from, granted),

            (Role::Leader, Body::AppendResponse(response)) => self.handle_append_response(from, response),
            (Role::Leader, Body::HeartbeatResponse) => self.handle_heartbeat_response(from),

            // Too late: the role that this message was meant for has ended.
            (Role::Follower, Body::VoteResponse { .. } | Body::AppendResponse(_) | Body::HeartbeatResponse)
            | (Role::Candidate, Body::AppendResponse(_) | Body::HeartbeatResponse | Body::TimeoutNow)
            | (Role::Leader, Body::VoteResponse { .. } | Body::TimeoutNow)
            // A term has only one leader.
            | (Role::Leader, Body::Append { .. } | Body::Heartbeat { .. } | Body::Snapshot(_)) => {}
        }
    }

    /// Informs a leader of an older term about the newer one, by acknowledging index 0. Without this answer, a
    /// candidate whose vote requests are ignored by all others could never return to the cluster (spec control-plane 2.4).
    fn answer_stale(&mut self, message: &Message<P>) {
        let calls_for_answer = match message.body {
            Body::Append { .. } | Body::Heartbeat { .. } => self.config.check_quorum,
            Body::Vote { .. }
            | Body::VoteResponse { .. }
            | Body::AppendResponse(_)
            | Body::HeartbeatResponse
            | Body::Snapshot(_)
            | Body::TimeoutNow => false,
        };
        if calls_for_answer {
            self.send(message.from, Body::AppendResponse(AppendResponse::Accepted { index: 0 }));
        }
    }
}

impl fmt::Display for RaftId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}
