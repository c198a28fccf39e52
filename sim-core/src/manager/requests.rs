//! Requests to a manager. It handles Raft messages itself; all other requests go to the leader (spec
//! control-plane 3.5, 3.6).
use std::ops::Range;

use super::Manager;
use super::api;
use super::ca::root_certificate;
use super::forward::{LOST_QUORUM_TICKS, LeaderWait, NO_LEADER, Waiting};
use super::transport::{Delivery, call_manager};
use crate::kernel::queue::TimerId;
use crate::kernel::{SimDuration, StateDigest};
use crate::model::{HostId, NodeId};
use crate::protocol::capture::Fate;
use crate::protocol::{
    ApiCall, CaRequest, CallError, CallId, CallResult, Effects, RaftRequest, ReplyTo, Request, Response,
    RpcMessage, Status, StatusCode, StoreEntry, StreamItem,
};
use crate::raft::{self, Body};

/// How long a voter waits for an answer when it checks whether it can reach the candidate (spec control-plane 3.5).
const HEALTH_TIMEOUT: SimDuration = SimDuration::from_secs(2);

/// The answer to a manager that is no longer a member (spec control-plane 3.4).
const MEMBER_REMOVED: &str = "raft: member was removed from the cluster";

/// The error if a node connects to a manager of another swarm: their certificates were signed by different authorities.
const FOREIGN_CERTIFICATE: &str = "connection error: desc = \"transport: authentication handshake failed: tls: failed to verify certificate: x509: certificate signed by unknown authority\"";

/// The ephemeral port range of Linux.
const DYNAMIC_PORTS: Range<u32> = 32_768..61_000;

/// The role in which a node is authorized: as the sender of its own request, or as a manager that forwards one.
pub(super) const PEER: &str = "peer";
const FORWARDER: &str = "forwarder";

/// A vote request whose candidate is being health-checked.
#[derive(Clone, Debug, StateDigest)]
pub(super) struct HealthCheck {
    vote: raft::Message<StoreEntry>,
    reply: ReplyTo,
    #[digest(skip = "it is in the event queue")]
    timeout: TimerId,
}

/// How to handle a request that the leader must answer.
#[derive(Clone)]
enum Route {
    Here,
    To(HostId),
    Wait,
    Fail,
}

impl Manager {
    pub(super) fn requested(&mut self, reply: ReplyTo, request: Request, effects: &mut Effects) {
        match request {
            Request::Raft { sender, request } => match self.refusal(sender, PEER) {
                None => self.raft_requested(reply, request, effects),
                Some(status) => {
                    if let RaftRequest::Message(message) = &request {
                        self.capture_arrival(reply, message, Some(Fate::Refused), effects);
                    }
                    reply.refuse(status, effects);
                }
            },
            Request::JoinRaft { cluster, .. }
                if self.store.cluster().is_some_and(|current| current.id != cluster) =>
            {
                reply.refuse(Status::new(StatusCode::Unavailable, FOREIGN_CERTIFICATE), effects);
            }
            Request::Dispatcher(_)
            | Request::Ca(_)
            | Request::Api(_)
            | Request::JoinRaft { .. }
            | Request::Forwarded { .. } => self.for_leader(reply, request, effects),
        }
    }

    fn raft_requested(&mut self, reply: ReplyTo, request: RaftRequest, effects: &mut Effects) {
        match request {
            RaftRequest::Message(message) => self.raft_message(reply, *message, effects),
            RaftRequest::Health | RaftRequest::Connect => reply.answer(Ok(Response::Alive), effects),
            RaftRequest::ResolveAddress(member) => match self.transport.host(member) {
                Some(host) => reply.answer(Ok(Response::Address(host)), effects),
                None => reply.refuse(Status::new(StatusCode::Unknown, "peer not found"), effects),
            },
        }
    }

    /// Executes a request if this manager leads. Otherwise forwards it to the leader, waits for one, or
    /// fails. A request that was already forwarded is not forwarded again.
    fn for_leader(&mut self, reply: ReplyTo, request: Request, effects: &mut Effects) {
        match (self.route(), request) {
            (Route::Here, request) if self.transport.is_draining() && request.reads_nodes() => {
                self.forwarding.hold(reply, request, effects);
            }
            (Route::Here, request) => {
                // A manager forwards the requests of its own clients and agent as its own.
                let is_for_other = matches!(request, Request::Forwarded { from, .. } if from != reply.host);
                let role = if is_for_other { FORWARDER } else { PEER };
                if let Some(status) = request.sender().and_then(|node| self.refusal(node, role)) {
                    return reply.refuse(status, effects);
                }
                if let Request::Forwarded { from, request, .. } = request {
                    self.execute(reply, from, *request, effects);
                } else {
                    self.execute(reply, reply.host, request, effects);
                }
            }
            (Route::To(_), Request::Forwarded { from, .. }) => {
                let asker = if from == reply.host { "@".to_owned() } else { self.peer_address(from) };
                let text = format!("more than one redirect to leader from: [{asker}]");
                reply.refuse(Status::new(StatusCode::ResourceExhausted, text), effects);
            }
            (Route::To(leader), request) => {
                self.forwarding.pass_on(self.resources.node, (reply, request), leader, effects);
            }
            (Route::Wait, request) => self.forwarding.wait(reply, request, LeaderWait::Endless, effects),
            (Route::Fail, _) => reply.refuse(Status::new(StatusCode::Unknown, NO_LEADER), effects),
        }
    }

    /// The error for a node that was removed, as far as this manager's store has the removal. For a forwarded
    /// request, only the forwarding manager is checked. So a removed node that is still alive can get through
    /// by way of a manager that does not lead (spec control-plane 8.7).
    pub(super) fn refusal(&self, node: NodeId, as_what: &str) -> Option<Status> {
        let removed = &self.store.cluster()?.blacklisted_certificates;
        removed.contains(&node).then(|| {
            let id = node.text(self.resources.settings.seed);
            let denied = Status::new(
                StatusCode::PermissionDenied,
                format!("Permission denied: node {id} was removed from swarm"),
            );
            let text = format!("Permission denied: unauthorized {as_what} role: {denied}");
            Status::new(StatusCode::PermissionDenied, text)
        })
    }

    /// The source address of a connection: the host's address and an ephemeral port.
    fn peer_address(&self, host: HostId) -> String {
        let node = self.store.nodes().find(|node| node.host == host);
        let address = node.and_then(|node| node.status.address);
        let port = DYNAMIC_PORTS.start + host.0 % (DYNAMIC_PORTS.end - DYNAMIC_PORTS.start);
        address.map_or_else(String::new, |address| format!("{address}:{port}"))
    }

    /// The host of the manager that currently answers client requests sent to this one, if there is any.
    pub(crate) fn answering_host(&self) -> Option<HostId> {
        match self.route() {
            Route::Here => Some(self.host),
            Route::To(leader) => Some(leader),
            Route::Wait | Route::Fail => None,
        }
    }

    fn route(&self) -> Route {
        match self.raft.leader() {
            Some(leader) if leader == self.raft.id() => Route::Here,
            Some(leader) if self.transport.is_active(leader) => {
                Route::To(self.transport.host(leader).expect("an active peer has a host"))
            }
            _ if self.ticks_without_leader > LOST_QUORUM_TICKS => Route::Fail,
            _ => Route::Wait,
        }
    }

    fn execute(&mut self, reply: ReplyTo, from: HostId, request: Request, effects: &mut Effects) {
        if let Request::Api(request) = request {
            self.execute_api(reply, from, request, effects);
        } else if let Request::JoinRaft { member, .. } = request {
            self.join_requested(reply, member, effects);
        } else if self.leads() {
            self.with_loops(effects, |loops, store, effects| {
                loops.request(reply, from, request, store, effects)
            });
        } else {
            reply.answer(self.answer_without_loops(&request).map_err(CallError::Status), effects);
        }
    }

    /// Answers agents and joining hosts while this manager leads Raft but does not run its loops yet. Every
    /// manager can return the root certificate (spec control-plane 8.3).
    fn answer_without_loops(&self, request: &Request) -> Result<Response, Status> {
        if matches!(request, Request::Ca(CaRequest::RootCertificate)) {
            return root_certificate(&self.store);
        }
        let is_for_authority = matches!(request, Request::Ca(_));
        let text = if is_for_authority { "CA signer is stopped" } else { "dispatcher is stopped" };
        Err(Status::new(StatusCode::Aborted, text))
    }

    /// Executes a client's request with the current members of the Raft cluster, on which some requests depend.
    fn execute_api(&mut self, reply: ReplyTo, from: HostId, request: Box<ApiCall>, effects: &mut Effects) {
        let members = self.member_list();
        if !self.leads() {
            let version = self.raft.commit_index();
            let (store, seed) = (&mut self.store, self.resources.settings.seed);
            let result = api::answer_while_starting(*request, store, members, seed, version, effects);
            return reply.answer(Ok(Response::Api(Box::new(result))), effects);
        }
        self.with_loops(effects, |loops, store, effects| {
            loops.set_members(&members);
            loops.request(reply, from, Request::Api(request), store, effects);
        });
    }

    /// Answers the reads of nodes that have waited for the removal of a peer, once that is over (spec control-plane 3.4).
    pub(super) fn release_reads(&mut self, effects: &mut Effects) {
        if self.transport.is_draining() {
            return;
        }
        for place in self.forwarding.take_held() {
            effects.because(effects.cause(), |effects| self.look_for_leader(place, effects));
        }
    }

    /// Retries a waiting request. Once a request has started to wait, it no longer fails because of the tick
    /// counter (spec control-plane 3.6).
    pub(super) fn look_for_leader(&mut self, place: u64, effects: &mut Effects) {
        let Some(Waiting { reply, request, cause, leader_wait }) = self.forwarding.take_waiting(place) else {
            return;
        };
        effects.set_cause(cause);
        match (self.route(), leader_wait) {
            (Route::Wait | Route::Fail, LeaderWait::Endless) => {
                self.forwarding.wait(reply, request, leader_wait, effects);
            }
            (Route::Here | Route::To(_), _) | (Route::Wait | Route::Fail, LeaderWait::Once) => {
                self.for_leader(reply, request, effects);
            }
        }
    }

    fn raft_message(&mut self, reply: ReplyTo, message: raft::Message<StoreEntry>, effects: &mut Effects) {
        if self.removed.contains(&message.from) {
            self.capture_arrival(reply, &message, Some(Fate::Refused), effects);
            effects.set_cause(effects.history.causes.membership(reply.host).unwrap_or(effects.cause()));
            return reply.refuse(Status::new(StatusCode::NotFound, MEMBER_REMOVED), effects);
        }
        if message.to != self.raft.id() {
            self.capture_arrival(reply, &message, Some(Fate::Refused), effects);
            return reply.answer(Ok(Response::Done), effects);
        }
        if matches!(message.body, Body::Vote { .. }) {
            self.capture_arrival(reply, &message, Some(Fate::Unverified), effects);
            return self.call_back(reply, message, effects);
        }
        let response = if message.body.is_heartbeat() { Response::Alive } else { Response::Done };
        self.capture_arrival(reply, &message, None, effects);
        self.step(message, effects);
        reply.answer(Ok(response), effects);
    }

    /// Health-checks the candidate first: a vote request counts only if this manager can reach its sender
    /// (spec control-plane 3.5).
    fn call_back(&mut self, reply: ReplyTo, vote: raft::Message<StoreEntry>, effects: &mut Effects) {
        let member = self.members.get(&vote.from).filter(|_| self.transport.can_reach(vote.from));
        let Some(member) = member else {
            return reply.answer(Ok(Response::Done), effects);
        };
        let (call, timeout) =
            call_manager(member.host, self.resources.node, RaftRequest::Health, HEALTH_TIMEOUT, effects);
        self.health_checks.insert(call, HealthCheck { vote, reply, timeout });
    }

    /// Handles the answer to a call of this manager, or its failure.
    pub(super) fn call_over(&mut self, call: CallId, result: CallResult, effects: &mut Effects) {
        if let Some(check) = self.health_checks.remove(&call) {
            effects.cancel_timer(check.timeout);
            if result.is_ok() && !self.removed.contains(&check.vote.from) {
                self.capture_arrival(check.reply, &check.vote, None, effects);
                self.step(check.vote, effects);
            }
            return check.reply.answer(Ok(Response::Done), effects);
        }
        if let Some((reply, again)) = self.forwarding.finish(call) {
            // Only a refused request is retried: the leader may have executed any other one before it died.
            let refused = matches!(result, Err(CallError::Refused));
            return match again.filter(|_| refused) {
                Some((request, cause)) => {
                    effects.set_cause(cause);
                    self.forwarding.wait(reply, request, LeaderWait::Once, effects);
                }
                None => reply.answer(result, effects),
            };
        }
        if self.joining_node_checked(call, &result, effects) || self.send_finished(call, &result, effects) {
            return;
        }
        let is_removed = matches!(&result, Err(CallError::Status(status)) if status.text == MEMBER_REMOVED);
        let delivery = match result {
            Ok(_) => Delivery::Done,
            Err(CallError::Refused) => Delivery::Refused,
            Err(CallError::Reset | CallError::TimedOut | CallError::Status(_)) => Delivery::Failed,
        };
        // Calls of an earlier manager process on this host are ignored.
        if let Some(reports) =
            self.transport.finish_call(call, delivery, &mut self.resources.streams.redial, effects)
        {
            self.lost_membership |= is_removed;
            self.report(reports);
        }
    }

    /// Passes on an item of a forwarded stream.
    pub(super) fn relay_item(&mut self, call: CallId, item: StreamItem, effects: &mut Effects) {
        if let Some(reply) = self.forwarding.origin(call) {
            effects.send(reply.host, RpcMessage::Item { call: reply.call, item });
        }
    }

    /// Handles a caller that has hung up.
    pub(super) fn hung_up(&mut self, reply: ReplyTo, effects: &mut Effects) {
        if let Some((call, leader)) = self.forwarding.hang_up(reply) {
            effects.send(leader, RpcMessage::HangUp { call });
        }
        self.forget_joins(|waiting| waiting == reply, effects);
        self.with_loops(effects, |loops, store, effects| loops.hang_up(reply, store, effects));
    }

    /// Fails all open requests because the process ends.
    pub(super) fn close_requests(&mut self, effects: &mut Effects) {
        for check in std::mem::take(&mut self.health_checks).into_values() {
            effects.cancel_timer(check.timeout);
            check.reply.answer(Err(CallError::Reset), effects);
        }
        for (call, leader) in self.forwarding.calls() {
            effects.send(leader, RpcMessage::HangUp { call });
        }
        for reply in self.forwarding.close() {
            reply.answer(Err(CallError::Reset), effects);
        }
    }

    /// Handles the death of the process on a host, which breaks all connections to it.
    pub(super) fn reset(&mut self, host: HostId, effects: &mut Effects) {
        let reports = self.transport.reset(host, &mut self.resources.streams.redial, effects);
        self.report(reports);
        let unanswered: Vec<CallId> = self
            .health_checks
            .iter()
            .filter(|(_, check)| self.members.get(&check.vote.from).is_some_and(|m| m.host == host))
            .map(|(call, _)| *call)
            .collect();
        for call in unanswered.into_iter().chain(self.pending_send_to(host)) {
            self.call_over(call, Err(CallError::Reset), effects);
        }
        for call in self.forwarding.calls_to(host) {
            self.call_over(call, Err(CallError::Reset), effects);
        }
        for (call, leader) in self.forwarding.forget(host) {
            effects.send(leader, RpcMessage::HangUp { call });
        }
        self.forget_joins(|waiting| waiting.host == host, effects);
        self.with_loops(effects, |loops, store, effects| loops.reset(host, store, effects));
    }
}
