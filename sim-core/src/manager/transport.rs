//! Sends Raft messages to the other managers (spec control-plane 3.5).
//!
//! There is one queue per peer, and one message under way at a time: the next is sent when the last one was
//! answered or has failed. A peer is active if the last message to it has succeeded. If a peer's host refuses
//! connections, the transport reconnects after a while, and every message to the peer fails until that
//! succeeds.
use std::collections::VecDeque;

use crate::kernel::queue::TimerId;
use crate::kernel::{SimDuration, SimTime, SortedMap, StateDigest, Stream};
use crate::model::{FactId, HostId, NodeId};
use crate::protocol::capture::RaftMessage;
use crate::protocol::{
    CallId, Component, Effects, ManagerTimer, RAFT_SEND_TIMEOUT, RaftRequest, Request, RpcMessage,
    StoreEntry, Timer,
};
use crate::raft::{self, Body, RaftId};

/// How long queued messages are still sent to a removed peer (spec control-plane 1.1).
const DRAIN_TIMEOUT: SimDuration = SimDuration::from_secs(16);
/// Maximum length of a peer's queue; further messages are dropped (spec control-plane 1.1).
const QUEUE_MAX: usize = 4096;

/// Delay before the first attempt to reconnect (spec control-plane 3.5).
const REDIAL_FIRST: SimDuration = SimDuration::from_secs(1);
/// Maximum delay between two attempts to reconnect (spec control-plane 1.1).
const REDIAL_MAX: SimDuration = SimDuration::from_secs(8);

/// The outcome of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Delivery {
    /// Answered.
    Done,
    /// The host refused the connection.
    Refused,
    /// Lost, rejected by the peer itself, or timed out.
    Failed,
}

/// A member of the Raft cluster, with the state of the connection to it.
#[derive(Clone, Debug, StateDigest)]
struct Peer {
    host: HostId,
    queue: VecDeque<(raft::Message<StoreEntry>, FactId)>,
    under_way: Option<UnderWay>,
    active: bool,
    /// Set while there is no connection: how long to wait after the next failed attempt to connect.
    disconnected: Option<SimDuration>,
    /// Set once the peer is no longer a member. Its queue is sent until this time, or until a message
    /// that was sent after the removal fails.
    removed: Option<SimTime>,
}

#[derive(Clone, Debug, StateDigest)]
struct UnderWay {
    call: CallId,
    #[digest(skip = "it is in the event queue")]
    timeout: TimerId,
    carries: Carries,
    /// The peer had already been removed when this was sent.
    to_removed: bool,
}

/// The purpose of a call to a peer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, StateDigest)]
enum Carries {
    Message,
    Snapshot,
    /// A health check that decides whether a new peer is active.
    FirstCheck,
    /// An attempt to reconnect.
    Dial,
}

/// What the manager must report to Raft about a peer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DeliveryReport {
    /// A message was probably lost.
    Unreachable(RaftId),
    /// The outcome of sending a snapshot.
    Snapshot { peer: RaftId, delivered: bool },
}

/// The result of handing a message to the transport.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Handover {
    /// Sent as soon as it is its turn.
    Queued,
    /// The receiver was removed or is unknown.
    NoMember,
    /// There is no connection to the peer, or its queue is full.
    Unreachable(Vec<DeliveryReport>),
}

/// The peers of one manager.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct Transport {
    /// The node of this manager.
    own: NodeId,
    #[digest(items)]
    peers: SortedMap<RaftId, Peer>,
    #[digest(skip = "follows from the calls under way")]
    calls: SortedMap<CallId, RaftId>,
    /// The number of peers that were removed.
    #[digest(skip = "follows from the peers")]
    draining: usize,
}

impl Transport {
    pub(crate) fn new(own: NodeId) -> Self {
        Transport { own, peers: SortedMap::new(), calls: SortedMap::new(), draining: 0 }
    }

    /// Adds a peer, or changes the address of a known one. A new peer is health-checked first, and messages
    /// wait for the result.
    pub(crate) fn add(&mut self, id: RaftId, host: HostId, effects: &mut Effects) {
        if let Some(peer) = self.peers.get_mut(&id) {
            peer.host = host;
        } else {
            self.peers.insert(id, Peer::new(host, false));
            self.call(id, RaftRequest::Connect, Carries::FirstCheck, effects);
        }
    }

    /// Adds a peer that has been active since before the run began.
    pub(crate) fn at_start(&mut self, id: RaftId, host: HostId) {
        self.peers.insert(id, Peer::new(host, true));
    }

    /// Handles the removal of a peer. Its queue is still sent, because that informs the peer of its removal.
    /// Health checks and attempts to reconnect are cancelled.
    pub(crate) fn remove(&mut self, id: RaftId, effects: &mut Effects) {
        let Some(peer) = self.peers.get_mut(&id) else { return };
        self.draining += usize::from(peer.removed.is_none());
        (peer.removed, peer.active) = (Some(effects.now() + DRAIN_TIMEOUT), false);
        let asks =
            |under_way: &mut UnderWay| matches!(under_way.carries, Carries::FirstCheck | Carries::Dial);
        if let Some(question) = peer.under_way.take_if(asks) {
            effects.cancel_timer(question.timeout);
            self.calls.remove(&question.call);
        }
        self.send_next(id, effects);
    }

    /// True while the queue of a removed peer is still being sent, during which Raft is blocked. If the peer
    /// does not answer, that ends after two failed messages.
    pub(crate) fn is_draining(&self) -> bool {
        self.draining > 0
    }

    /// Whether the last message to the peer has succeeded.
    pub(crate) fn is_active(&self, id: RaftId) -> bool {
        self.peers.get(&id).is_some_and(|peer| peer.active)
    }

    /// Whether there is a connection to the peer, as far as this manager knows.
    pub(crate) fn can_reach(&self, id: RaftId) -> bool {
        self.peers.get(&id).is_some_and(|peer| peer.disconnected.is_none())
    }

    /// The host of an active peer to which no message is under way.
    pub(crate) fn idle_peer(&self, id: RaftId) -> Option<HostId> {
        let is_idle = |peer: &&Peer| {
            peer.active
                && peer.under_way.is_none()
                && peer.queue.is_empty()
                && peer.disconnected.is_none()
                && peer.removed.is_none()
        };
        self.peers.get(&id).filter(is_idle).map(|peer| peer.host)
    }

    /// The host of a peer.
    pub(crate) fn host(&self, id: RaftId) -> Option<HostId> {
        self.peers.get(&id).map(|peer| peer.host)
    }

    /// Queues a message. Without a connection, or with a full queue, the message is dropped and the peer
    /// becomes inactive.
    pub(crate) fn send(&mut self, message: raft::Message<StoreEntry>, effects: &mut Effects) -> Handover {
        let id = message.to;
        let Some(peer) = self.peers.get_mut(&id).filter(|peer| peer.removed.is_none()) else {
            return Handover::NoMember;
        };
        if peer.disconnected.is_some() || peer.queue.len() >= QUEUE_MAX {
            peer.set_active(false, effects);
            capture_departure(&message, peer.host, None, effects);
            return Handover::Unreachable(failed(id, carries(&message)));
        }
        peer.queue.push_back((message, effects.cause()));
        self.send_next(id, effects);
        Handover::Queued
    }

    /// Handles the end of a call. `None` if the call is not the transport's.
    pub(crate) fn finish_call(
        &mut self,
        call: CallId,
        delivery: Delivery,
        random: &mut Stream,
        effects: &mut Effects,
    ) -> Option<Vec<DeliveryReport>> {
        let id = self.calls.remove(&call)?;
        let peer = self.peers.get_mut(&id)?;
        let under_way = peer.under_way.take()?;
        effects.cancel_timer(under_way.timeout);
        let delivered = delivery == Delivery::Done;
        if under_way.carries == Carries::Dial {
            match delivered {
                true => peer.disconnected = None,
                false => peer.redial_later(id, random, effects),
            }
            return Some(Vec::new());
        }
        peer.set_active(delivered && peer.removed.is_none(), effects);
        let gives_up = !delivered && under_way.to_removed;
        if peer.removed.is_some_and(|until| gives_up || until <= effects.now()) {
            peer.queue.clear();
        }
        let mut reports = match (delivered, under_way.carries) {
            (true, Carries::Snapshot) => vec![DeliveryReport::Snapshot { peer: id, delivered }],
            (true, Carries::Message) | (_, Carries::FirstCheck | Carries::Dial) => Vec::new(),
            (false, carries @ (Carries::Message | Carries::Snapshot)) => failed(id, carries),
        };
        if delivery == Delivery::Refused {
            peer.redial_later(id, random, effects);
            let dropped = std::mem::take(&mut peer.queue);
            reports.extend(dropped.iter().flat_map(|(message, _)| failed(id, carries(message))));
        }
        self.send_next(id, effects);
        Some(reports)
    }

    /// Handles the death of the process on a host: calls to it have failed.
    pub(crate) fn reset(
        &mut self,
        host: HostId,
        random: &mut Stream,
        effects: &mut Effects,
    ) -> Vec<DeliveryReport> {
        let lost = self.peers.values().filter(|peer| peer.host == host);
        let calls: Vec<CallId> = lost.filter_map(|peer| Some(peer.under_way.as_ref()?.call)).collect();
        let finish_call = |call| self.finish_call(call, Delivery::Failed, random, effects);
        calls.into_iter().filter_map(finish_call).flatten().collect()
    }

    /// Tries to reconnect to a peer.
    pub(crate) fn redial(&mut self, id: RaftId, effects: &mut Effects) {
        let disconnected = |peer: &&mut Peer| peer.disconnected.is_some() && peer.under_way.is_none();
        if self.peers.get_mut(&id).filter(disconnected).is_some() {
            self.call(id, RaftRequest::Connect, Carries::Dial, effects);
        }
    }

    fn send_next(&mut self, id: RaftId, effects: &mut Effects) {
        let Some(peer) = self.peers.get_mut(&id) else { return };
        if peer.under_way.is_some() {
            return;
        }
        let Some((message, cause)) = peer.queue.pop_front() else {
            if peer.removed.is_some() {
                self.peers.remove(&id);
                self.draining -= 1;
            }
            return;
        };
        effects.set_cause(cause);
        let carries = carries(&message);
        self.call(id, RaftRequest::Message(Box::new(message)), carries, effects);
    }

    fn call(&mut self, id: RaftId, request: RaftRequest, carries: Carries, effects: &mut Effects) {
        let Some(peer) = self.peers.get_mut(&id) else { return };
        let (call, timeout) = call_manager(peer.host, self.own, request, RAFT_SEND_TIMEOUT, effects);
        peer.under_way = Some(UnderWay { call, timeout, carries, to_removed: peer.removed.is_some() });
        self.calls.insert(call, id);
    }
}

/// Sends a request to the manager of another host. Returns the call and its timeout.
pub(super) fn call_manager(
    host: HostId,
    sender: NodeId,
    request: RaftRequest,
    limit: SimDuration,
    effects: &mut Effects,
) -> (CallId, TimerId) {
    let call = effects.ids.mint_call(Component::Manager);
    let timeout = effects.set_timer(Timer::Manager(ManagerTimer::CallTimeout(call)), effects.now() + limit);
    if let RaftRequest::Message(message) = &request {
        capture_departure(message, host, Some(call), effects);
    }
    effects.send(host, RpcMessage::Request { call, request: Request::Raft { sender, request } });
    (call, timeout)
}

/// Notes a message that leaves in a call, or that cannot leave, if the run is captured.
#[inline]
fn capture_departure(
    message: &raft::Message<StoreEntry>,
    to: HostId,
    call: Option<CallId>,
    effects: &mut Effects,
) {
    let (now, from) = (effects.now(), effects.host());
    if let Some(capture) = &mut effects.capture
        && let Some(message) = RaftMessage::of(now, from, to, message)
    {
        capture.raft.sent(message, call);
    }
}

impl Peer {
    fn new(host: HostId, active: bool) -> Self {
        Peer { host, queue: VecDeque::new(), under_way: None, active, disconnected: None, removed: None }
    }

    fn set_active(&mut self, active: bool, effects: &mut Effects) {
        effects.history.silent_changes += u64::from(self.active != active);
        self.active = active;
    }

    /// Schedules the next attempt to reconnect. The delay grows by 60 % each time, up to a limit. Every delay
    /// but the first has a jitter of up to 20 %.
    fn redial_later(&mut self, id: RaftId, random: &mut Stream, effects: &mut Effects) {
        let pause = self.disconnected.unwrap_or(REDIAL_FIRST);
        let fifth = SimDuration::from_nanos(pause.as_nanos() / 5);
        let delay = match self.disconnected {
            None => pause,
            Some(_) => random.span(pause.saturating_sub(fifth), pause + fifth),
        };
        let next = SimDuration::from_nanos(pause.as_nanos() / 5 * 8);
        self.disconnected = Some(next.min(REDIAL_MAX));
        effects.set_timer(Timer::Manager(ManagerTimer::Redial(id)), effects.now() + delay);
    }
}

fn carries(message: &raft::Message<StoreEntry>) -> Carries {
    if matches!(message.body, Body::Snapshot(_)) { Carries::Snapshot } else { Carries::Message }
}

/// The reports to Raft after a message has failed.
fn failed(peer: RaftId, carries: Carries) -> Vec<DeliveryReport> {
    let mut reports = vec![DeliveryReport::Unreachable(peer)];
    if carries == Carries::Snapshot {
        reports.push(DeliveryReport::Snapshot { peer, delivered: false });
    }
    reports
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::ManagerSnapshot;
    use crate::raft::{EntryId, Snapshot, Term};

    const OWN: RaftId = RaftId(1);
    const PEER: RaftId = RaftId(2);
    const OTHER: RaftId = RaftId(3);

    fn message(to: RaftId, body: Body<StoreEntry>) -> raft::Message<StoreEntry> {
        raft::Message { from: OWN, to, term: Term(1), body }
    }

    fn heartbeat(to: RaftId) -> raft::Message<StoreEntry> {
        message(to, Body::Heartbeat { commit: 0 })
    }

    fn snapshot(to: RaftId) -> raft::Message<StoreEntry> {
        let data = ManagerSnapshot {
            store: Default::default(),
            members: SortedMap::new(),
            removed: Default::default(),
        };
        let last = EntryId { term: Term(1), index: 10 };
        message(to, Body::Snapshot(Snapshot { last, voters: vec![OWN, PEER], data }))
    }

    /// A transport with two active peers.
    fn transport() -> (Transport, Effects, Stream) {
        let mut transport = Transport::new(NodeId(0));
        transport.at_start(PEER, HostId(2));
        transport.at_start(OTHER, HostId(3));
        (transport, Effects::new(), Stream::named(1, "redial/test"))
    }

    /// The calls since the last time, with their receivers.
    fn sent(effects: &mut Effects) -> Vec<(HostId, CallId)> {
        let mut outbox = Vec::new();
        effects.swap_outbox(&mut outbox);
        let call = |(_, to, _, message)| {
            let RpcMessage::Request { call, .. } = message else { return None };
            Some((to, call))
        };
        outbox.into_iter().filter_map(call).collect()
    }

    #[test]
    fn mgr_040_each_peer_gets_one_message_at_a_time() {
        // MGR-040
        let (mut transport, mut effects, mut random) = transport();
        for to in [PEER, PEER, OTHER] {
            assert_eq!(transport.send(heartbeat(to), &mut effects), Handover::Queued);
        }
        let calls = sent(&mut effects);
        assert_eq!(calls.iter().map(|(host, _)| *host).collect::<Vec<_>>(), [HostId(2), HostId(3)]);
        let reports = transport.finish_call(calls[0].1, Delivery::Done, &mut random, &mut effects);
        assert_eq!(reports, Some(Vec::new()));
        assert_eq!(sent(&mut effects).iter().map(|(host, _)| *host).collect::<Vec<_>>(), [HostId(2)]);
    }

    #[test]
    fn a_new_peer_is_active_once_it_has_answered() {
        // spec control-plane 3.5
        for (delivery, active) in
            [(Delivery::Done, true), (Delivery::Failed, false), (Delivery::Refused, false)]
        {
            let (mut transport, mut effects, mut random) = transport();
            let newcomer = RaftId(4);
            transport.add(newcomer, HostId(4), &mut effects);
            assert_eq!(transport.send(heartbeat(newcomer), &mut effects), Handover::Queued);
            assert!(!transport.is_active(newcomer));
            let check = sent(&mut effects);
            assert_eq!(check.len(), 1, "messages wait");
            let reports = transport.finish_call(check[0].1, delivery, &mut random, &mut effects);
            let lost = if delivery == Delivery::Refused {
                vec![DeliveryReport::Unreachable(newcomer)]
            } else {
                Vec::new()
            };
            assert_eq!(reports, Some(lost));
            assert_eq!(transport.is_active(newcomer), active);
            assert_eq!(sent(&mut effects).len(), usize::from(delivery != Delivery::Refused));
        }
    }

    #[test]
    fn mgr_041_only_messages_to_the_removed_peer_are_rejected() {
        // MGR-041: with and without a message under way at the time of the removal.
        for busy in [false, true] {
            let (mut transport, mut effects, mut random) = transport();
            if busy {
                assert_eq!(transport.send(heartbeat(PEER), &mut effects), Handover::Queued);
            }
            let under_way = sent(&mut effects);
            transport.remove(PEER, &mut effects);
            assert_eq!(transport.send(heartbeat(PEER), &mut effects), Handover::NoMember);
            assert_eq!(transport.send(heartbeat(OTHER), &mut effects), Handover::Queued);
            for (_, call) in under_way {
                transport.finish_call(call, Delivery::Done, &mut random, &mut effects);
                assert_eq!(transport.send(heartbeat(PEER), &mut effects), Handover::NoMember);
            }
            assert_eq!(sent(&mut effects).iter().map(|(host, _)| *host).collect::<Vec<_>>(), [HostId(3)]);
            assert!(!transport.is_active(PEER) && transport.is_active(OTHER));
        }
    }

    #[test]
    fn a_removed_peer_gets_its_queue_until_messages_fail() {
        // spec control-plane 1.1
        let drained = |deliveries: &[Delivery], after: SimDuration| {
            let (mut transport, mut effects, mut random) = transport();
            for _ in 0..3 {
                transport.send(heartbeat(PEER), &mut effects);
            }
            transport.remove(PEER, &mut effects);
            effects.advance_to(effects.now() + after);
            for delivery in deliveries {
                let next = sent(&mut effects)[0].1;
                transport.finish_call(next, *delivery, &mut random, &mut effects);
            }
            (sent(&mut effects).len(), transport.is_draining())
        };
        assert_eq!(drained(&[Delivery::Done], SimDuration::from_secs(15)), (1, true));
        assert_eq!(drained(&[Delivery::Done], DRAIN_TIMEOUT), (0, false));
        assert_eq!(drained(&[Delivery::Failed], SimDuration::from_secs(2)), (1, true));
        assert_eq!(drained(&[Delivery::Failed; 2], SimDuration::from_secs(4)), (0, false));
    }

    #[test]
    fn mgr_042_a_refused_snapshot_causes_two_reports() {
        // MGR-042
        let (mut transport, mut effects, mut random) = transport();
        transport.send(snapshot(PEER), &mut effects);
        let (_, call) = sent(&mut effects)[0];
        let reports = transport.finish_call(call, Delivery::Refused, &mut random, &mut effects);
        let expected = vec![
            DeliveryReport::Unreachable(PEER),
            DeliveryReport::Snapshot { peer: PEER, delivered: false },
        ];
        assert_eq!(reports, Some(expected));
        assert!(!transport.is_active(PEER) && transport.is_active(OTHER));
    }

    #[test]
    fn mgr_045_a_full_queue_makes_the_peer_unreachable() {
        // MGR-045
        let (mut transport, mut effects, _) = transport();
        for _ in 0..=QUEUE_MAX {
            assert_eq!(transport.send(heartbeat(PEER), &mut effects), Handover::Queued);
        }
        let refused = Handover::Unreachable(vec![DeliveryReport::Unreachable(PEER)]);
        assert_eq!(transport.send(heartbeat(PEER), &mut effects), refused);
        assert!(!transport.is_active(PEER));
    }
}
