//! Changes of the members of the Raft cluster (spec control-plane 3.3, 3.4): joins that nodes request, and
//! removals that the role manager requests.
//!
//! Only one change is under way at a time. Before a node joins, the leader calls it back at the address that
//! it advertises. A leader that is to be removed transfers the leadership and leaves the removal to the next
//! leader; other nodes may join meanwhile.
use std::collections::VecDeque;

use super::Manager;
use super::loops::WriteError;
use super::transport::call_manager;
use crate::kernel::queue::TimerId;
use crate::kernel::{Digest, SimDuration, StateDigest};
use crate::model::{Fact, FactId, ManagerEvent, NodeId};
use crate::protocol::{
    CallId, CallResult, Effects, JoinResponse, ManagerTimer, Member, RaftRequest, ReplyTo, Response, Status,
    StatusCode, Timer,
};
use crate::raft::{ConfChange, RaftId};

/// A joining node must answer the leader's call within this time.
const JOIN_HEALTH_TIMEOUT: SimDuration = SimDuration::from_secs(5);
/// A removal must be applied within this time.
const REMOVAL_TIMEOUT: SimDuration = SimDuration::from_secs(5);
/// Another member must lead within this time: 5 s and two election timeouts.
const TRANSFER_TIMEOUT: SimDuration = SimDuration::from_secs(25);
/// The error of a manager that does not lead, or no longer does.
const NOT_LEADER: &str = "raft: failed to process the request: node lost leader status";

/// The queue of member changes, and the one under way.
#[derive(Clone, Debug, Default)]
pub(super) struct Membership {
    queue: VecDeque<(MembershipChange, FactId)>,
    under_way: Option<UnderWay>,
    /// Set while leadership is being transferred, with the time limit for that.
    handing_over: Option<(TimerId, u32)>,
    /// The member that was to lead last.
    offered: Option<RaftId>,
    /// Counts time limits, so that an outdated one is ignored.
    limits: u32,
}

#[derive(Clone, Debug)]
enum MembershipChange {
    Join { reply: ReplyTo, member: Member },
    Remove { node: NodeId },
}

#[derive(Clone, Debug)]
enum UnderWay {
    /// The leader is calling the joining node back.
    CheckingNode { reply: ReplyTo, member: Member, call: CallId, timeout: TimerId },
    /// The entry with this index adds the member.
    Joining { reply: ReplyTo, index: u64, id: RaftId, cause: FactId },
    /// The entry with this index removes a member.
    Removing { index: u64, timeout: TimerId, limit: u32, cause: FactId },
}

impl Manager {
    /// Handles the request of a manager to join the Raft cluster.
    pub(super) fn join_requested(&mut self, reply: ReplyTo, member: Member, effects: &mut Effects) {
        if !self.leads() {
            return reply.refuse(Status::new(StatusCode::FailedPrecondition, NOT_LEADER), effects);
        }
        self.membership.queue.push_back((MembershipChange::Join { reply, member }, effects.cause()));
        self.change_members(effects);
    }

    /// Queues the removals that the loops have requested.
    pub(super) fn take_requests(&mut self, effects: &mut Effects) {
        let Some(leadership) = &mut self.leadership else { return };
        self.membership.queue_removals(leadership.take_removals());
        self.change_members(effects);
    }

    fn change_members(&mut self, effects: &mut Effects) {
        while self.membership.under_way.is_none() {
            let Some((change, cause)) = self.membership.queue.pop_front() else { return };
            effects.set_cause(cause);
            match change {
                MembershipChange::Join { reply, member } => self.check_joining_node(reply, member, effects),
                MembershipChange::Remove { node } => self.begin_removal(node, effects),
            }
        }
    }

    /// Calls back a node that wants to join, even if it is a member already.
    fn check_joining_node(&mut self, reply: ReplyTo, member: Member, effects: &mut Effects) {
        let (call, timeout) = call_manager(
            member.host,
            self.resources.node,
            RaftRequest::Connect,
            JOIN_HEALTH_TIMEOUT,
            effects,
        );
        self.membership.under_way = Some(UnderWay::CheckingNode { reply, member, call, timeout });
    }

    /// Handles the answer to a call of [`Manager::check_joining_node`]. False if it is the answer to another call.
    pub(super) fn joining_node_checked(
        &mut self,
        call: CallId,
        result: &CallResult,
        effects: &mut Effects,
    ) -> bool {
        let Some(UnderWay::CheckingNode { reply, member, call: asked, timeout }) = self.membership.under_way
        else {
            return false;
        };
        if asked != call {
            return false;
        }
        effects.cancel_timer(timeout);
        self.membership.under_way = None;
        match result {
            Ok(_) => self.propose_join(reply, member, effects),
            Err(error) => {
                let text = format!(
                    "could not connect to prospective new cluster member using its advertised address: {error}"
                );
                let outage = effects.outages.cause(self.host, member.host, effects.now());
                effects.because(outage.unwrap_or(effects.cause()), |effects| {
                    reply.refuse(Status::new(StatusCode::Unknown, text), effects);
                });
            }
        }
        self.change_members(effects);
        true
    }

    /// Adds a member. One with the same address gets its old place back, and one with a new address keeps its id.
    fn propose_join(&mut self, reply: ReplyTo, member: Member, effects: &mut Effects) {
        let known = self.members.iter().find(|(_, known)| known.node == member.node);
        if let Some((id, _)) = known.filter(|(_, known)| known.host == member.host) {
            let join_response = self.join_response(*id);
            return reply.answer(Ok(Response::JoinedRaft(join_response)), effects);
        }
        let known = known.map(|(id, _)| *id);
        let id = known.unwrap_or_else(|| effects.ids.mint_raft_id());
        let change = match known {
            Some(id) => ConfChange::UpdateNode { id, member },
            None => ConfChange::AddNode { id, member },
        };
        match self.raft.propose_conf_change(change) {
            Ok(index) => {
                let cause = effects.cause();
                self.membership.under_way = Some(UnderWay::Joining { reply, index, id, cause });
            }
            Err(dropped) => {
                reply.refuse(Status::new(StatusCode::Unknown, dropped.to_string()), effects);
            }
        }
    }

    /// Removes a member, unless the others would have no quorum without it (spec control-plane 3.4).
    fn begin_removal(&mut self, node: NodeId, effects: &mut Effects) {
        let id = self.members.iter().find(|(_, member)| member.node == node).map(|(id, _)| *id);
        let Some(id) = id.filter(|_| self.member_list().can_remove(node)) else {
            return self.removal_done(effects);
        };
        if id == self.raft.id() && self.hand_over(effects) {
            return;
        }
        match self.raft.propose_conf_change(ConfChange::RemoveNode { id }) {
            Ok(index) => {
                let (timeout, limit) = self.limit(REMOVAL_TIMEOUT, effects);
                let cause = effects.cause();
                self.membership.under_way = Some(UnderWay::Removing { index, timeout, limit, cause });
            }
            Err(_) => self.removal_done(effects),
        }
    }

    /// The member that should lead next: the reachable one with the lowest id.
    pub(super) fn active_peer(&self) -> Option<RaftId> {
        let own_id = self.raft.id();
        self.members.keys().copied().filter(|id| *id != own_id && self.transport.is_active(*id)).min()
    }

    /// Transfers leadership to a reachable member: to another one each time, since one may be unable to lead. False if
    /// there is none.
    fn hand_over(&mut self, effects: &mut Effects) -> bool {
        let (own_id, offered) = (self.raft.id(), self.membership.offered);
        let others = self.members.keys().copied();
        let others = others.filter(|id| *id != own_id && offered.is_some_and(|offered| *id > offered));
        let next = others.filter(|id| self.transport.is_active(*id)).min();
        let Some(target) = next.or_else(|| self.active_peer()) else { return false };
        self.membership.offered = Some(target);
        self.transfer_leader(target, effects);
        self.membership.handing_over = Some(self.limit(TRANSFER_TIMEOUT, effects));
        true
    }

    /// Starts to transfer leadership, because of the current fact. The target may have to catch up first.
    pub(super) fn transfer_leader(&mut self, target: RaftId, effects: &Effects) {
        self.transfer_cause = Some(effects.cause());
        self.raft.transfer_leader(target);
    }

    fn limit(&mut self, after: SimDuration, effects: &mut Effects) -> (TimerId, u32) {
        self.membership.limits += 1;
        let limit = self.membership.limits;
        let timer = Timer::Manager(ManagerTimer::MembershipTimeout(limit));
        (effects.set_timer(timer, effects.now() + after), limit)
    }

    /// Gives up on a change that has taken too long, although its entry may still be applied. A leader that
    /// could not transfer the leadership keeps it: the 5 s in which it could remove itself have long passed
    /// (spec control-plane 5.4).
    pub(super) fn membership_timeout(&mut self, expired: u32, effects: &mut Effects) {
        let Membership { under_way, handing_over, .. } = &mut self.membership;
        if matches!(under_way, Some(UnderWay::Removing { limit, .. }) if *limit == expired) {
            *under_way = None;
        } else if handing_over.take_if(|(_, limit)| *limit == expired).is_none() {
            return;
        }
        self.removal_done(effects);
        self.change_members(effects);
    }

    /// Completes the change whose entry was applied. If Raft has silently replaced that entry by an empty one,
    /// this never happens, and the caller waits until it gives up (spec control-plane 2.11).
    pub(super) fn membership_applied(&mut self, applied: u64, effects: &mut Effects) {
        match self.membership.under_way {
            Some(UnderWay::Joining { reply, index, id, cause }) if index == applied => {
                self.membership.under_way = None;
                effects.set_cause(cause);
                let join_response = self.join_response(id);
                reply.answer(Ok(Response::JoinedRaft(join_response)), effects);
            }
            Some(UnderWay::Removing { index, timeout, cause, .. }) if index == applied => {
                effects.set_cause(cause);
                effects.cancel_timer(timeout);
                self.membership.under_way = None;
                self.removal_done(effects);
            }
            Some(_) | None => return,
        }
        self.change_members(effects);
    }

    /// Drops the joins of callers that are gone, so that the next change can start.
    pub(super) fn forget_joins(&mut self, is_gone: impl Fn(ReplyTo) -> bool, effects: &mut Effects) {
        let Membership { queue, under_way, handing_over: _, offered: _, limits: _ } = &mut self.membership;
        queue
            .retain(|(change, _)| !matches!(change, MembershipChange::Join { reply, .. } if is_gone(*reply)));
        match under_way {
            Some(UnderWay::CheckingNode { reply, timeout, .. }) if is_gone(*reply) => {
                effects.cancel_timer(*timeout)
            }
            Some(UnderWay::Joining { reply, .. }) if is_gone(*reply) => {}
            Some(_) | None => return,
        }
        self.membership.under_way = None;
        self.change_members(effects);
    }

    fn removal_done(&mut self, effects: &mut Effects) {
        self.with_loops(effects, |loops, store, effects| loops.membership_done(store, effects));
        if let Some(leadership) = &mut self.leadership {
            self.membership.queue_removals(leadership.take_removals());
        }
    }

    /// Drops all changes after leadership is lost. Joining nodes must ask the next leader.
    pub(super) fn abandon_membership(&mut self, effects: &mut Effects) {
        let Membership { queue, under_way, handing_over, offered: _, limits } =
            std::mem::take(&mut self.membership);
        self.membership.limits = limits;
        if let Some((timeout, _)) = handing_over {
            effects.cancel_timer(timeout);
        }
        let lost = |code| Status::new(code, WriteError::LostLeadership.to_string());
        let current = match under_way {
            Some(UnderWay::CheckingNode { reply, timeout, .. }) => {
                effects.cancel_timer(timeout);
                Some((reply, lost(StatusCode::Unknown)))
            }
            Some(UnderWay::Joining { reply, .. }) => {
                Some((reply, Status::new(StatusCode::Canceled, "context canceled")))
            }
            Some(UnderWay::Removing { timeout, .. }) => {
                effects.cancel_timer(timeout);
                None
            }
            None => None,
        };
        let waiting = queue.into_iter().filter_map(|(change, _)| match change {
            MembershipChange::Join { reply, .. } => Some((reply, lost(StatusCode::FailedPrecondition))),
            MembershipChange::Remove { .. } => None,
        });
        for (reply, status) in current.into_iter().chain(waiting).collect::<Vec<_>>() {
            reply.refuse(status, effects);
        }
    }

    /// Applies a member change and records it. If this manager proposed it, the request is its cause.
    pub(super) fn apply_conf_change(
        &mut self,
        index: u64,
        change: &ConfChange<Member>,
        effects: &mut Effects,
    ) {
        let cause = self.membership.cause_of(index).unwrap_or(effects.cause());
        effects.because(cause, |effects| self.record_conf_change(index, change, effects));
        self.raft.apply_conf_change(change);
        let (hosts, members) = (self.member_hosts(), self.member_list());
        self.with_loops(effects, |loops, store, effects| {
            loops.managers_changed(hosts, &members, store, effects)
        });
    }

    fn record_conf_change(&mut self, index: u64, change: &ConfChange<Member>, effects: &mut Effects) {
        let changed = match change {
            ConfChange::AddNode { id, member } | ConfChange::UpdateNode { id, member } => {
                let known = self.members.insert(*id, *member);
                if *id != self.raft.id() {
                    self.transport.add(*id, member.host, effects);
                }
                known.is_none().then_some((member.host, true))
            }
            ConfChange::RemoveNode { id } => {
                self.removed.insert(*id);
                self.transport.remove(*id, effects);
                self.lost_membership |= *id == self.raft.id();
                self.members.remove(id).map(|member| (member.host, false))
            }
        };
        if let Some((host, is_member)) = changed {
            effects.record_membership(self.resources.log_id, index, Fact::RaftMember { host, is_member });
        }
    }

    fn join_response(&self, id: RaftId) -> Box<JoinResponse> {
        let members = self.members.iter().map(|(id, member)| (*id, *member)).collect();
        let cluster = self.store.cluster().expect("the leader has created it").id;
        Box::new(JoinResponse { cluster, id, log_id: self.resources.log_id, members })
    }

    /// True if this manager is no longer a member of the Raft cluster, so that its process must end.
    pub(crate) fn has_lost_membership(&self) -> bool {
        self.lost_membership
    }

    /// True if this manager must panic, which ends its engine process.
    pub(crate) fn panics(&self) -> bool {
        self.raft.has_lost_log()
    }

    /// Records that the process has started or ended, or another event of its life.
    pub(crate) fn record_process(&self, event: ManagerEvent, effects: &mut Effects) {
        let fact = effects.fact(Fact::Manager { host: self.host, event });
        effects.set_cause(fact);
    }
}

impl Membership {
    fn queue_removals(&mut self, nodes: Vec<(NodeId, FactId)>) {
        for (node, cause) in nodes {
            self.queue.push_back((MembershipChange::Remove { node }, cause));
        }
    }

    /// The cause of the entry with this index, if this manager proposed it.
    fn cause_of(&self, entry: u64) -> Option<FactId> {
        match self.under_way {
            Some(UnderWay::Joining { index, cause, .. } | UnderWay::Removing { index, cause, .. }) => {
                (index == entry).then_some(cause)
            }
            Some(UnderWay::CheckingNode { .. }) | None => None,
        }
    }
}

impl StateDigest for Membership {
    fn digest(&self, digest: &mut Digest) {
        let Self { queue, under_way, handing_over, offered, limits } = self;
        digest.debug(queue);
        // The timeouts are in the event queue.
        match under_way {
            None => digest.u8(0),
            Some(UnderWay::CheckingNode { reply, member, call, timeout: _ }) => {
                digest.u8(1);
                reply.digest(digest);
                member.digest(digest);
                call.digest(digest);
            }
            // Causes explain a run but do not affect it.
            Some(UnderWay::Joining { reply, index, id, cause: _ }) => {
                digest.u8(2);
                reply.digest(digest);
                digest.u64(*index);
                digest.u64(id.0);
            }
            Some(UnderWay::Removing { index, timeout: _, limit, cause: _ }) => {
                digest.u8(3);
                digest.u64(*index);
                digest.u32(*limit);
            }
        }
        digest.u32(handing_over.map_or(0, |(_, limit)| limit));
        if let Some(offered) = offered {
            digest.u64(offered.0);
        }
        digest.u32(*limits);
    }
}
