//! The connections between managers that a cut or a power loss has stalled (spec control-plane 3.5).
//!
//! A manager keeps one TCP connection to each of its peers, and never replaces one that is merely silent. A packet that is not
//! acknowledged is retransmitted with exponential backoff, and everything else waits behind it. So after a repair, each direction of
//! a connection stays stalled until its next retransmission.
use std::collections::VecDeque;

use crate::kernel::{SimDuration, SimTime, SortedMap, StateDigest};
use crate::model::{Heading, HostId, SwarmPort};
use crate::protocol::{Component, Envelope, RAFT_SEND_TIMEOUT, RaftRequest, Request, RpcMessage};

/// The first retransmission timeout: Linux's minimum of 200 ms, plus what its timers were measured to add.
const TIMEOUT_FIRST: SimDuration = SimDuration::from_millis(210);
/// The timeout doubles up to this limit.
const TIMEOUT_MAX: SimDuration = SimDuration::from_secs(120);
/// It stops doubling here if the receiver has no power: as ARP fails, each "host unreachable" undoes one step of the backoff.
const TIMEOUT_MAX_WITHOUT_POWER: SimDuration = SimDuration::from_millis(210 << 8);
/// The first timeout after this time closes the connection (`tcp_retries2` of 15).
const CONNECTION_TIMEOUT: SimDuration = SimDuration::from_millis(924_600);
/// The seconds at which an attempt to connect sends its SYN. gRPC gives it up after 20 s, and waits up to 8 s until the next one.
const SYN_SECONDS: [u64; 5] = [0, 1, 3, 7, 15];
const CONNECT_PERIOD: SimDuration = SimDuration::from_secs(28);

/// The accepting end closes a connection whose data stays unacknowledged for this long (gRPC's `TCP_USER_TIMEOUT`).
const USER_TIMEOUT: SimDuration = SimDuration::from_secs(20);
/// It closes an idle connection at its second unanswered keepalive probe.
const KEEPALIVE_TIMEOUT: SimDuration = SimDuration::from_secs(30);

/// One direction of the connection that a manager has opened to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Direction {
    pub(crate) from: HostId,
    pub(crate) to: HostId,
    pub(crate) heading: Heading,
}

impl Direction {
    /// The direction in which a message travels. None unless it belongs to a call of a manager to another host.
    pub(crate) fn of(envelope: &Envelope) -> Option<Self> {
        let Envelope { from, to, heading, .. } = *envelope;
        let call = match envelope.message {
            RpcMessage::Request { call, .. }
            | RpcMessage::Item { call, .. }
            | RpcMessage::Answer { call, .. }
            | RpcMessage::HangUp { call } => call,
            RpcMessage::Reset => return None,
        };
        (call.caller == Component::Manager && from != to).then_some(Direction { from, to, heading })
    }

    /// The direction in which its packets are acknowledged.
    pub(crate) fn reversed(self) -> Self {
        let heading = match self.heading {
            Heading::To(_) => Heading::Back,
            Heading::Back => Heading::To(SwarmPort::Management),
        };
        Direction { from: self.to, to: self.from, heading }
    }
}

/// The first packet that has not been acknowledged, and is therefore retransmitted.
#[derive(Clone, Copy, Debug)]
struct LostPacket {
    /// When it was first sent.
    sent: SimTime,
    /// True if it is the SYN of a new connection.
    is_syn: bool,
    /// The longest pause between its retransmissions.
    timeout_max: SimDuration,
}

/// A direction in which a packet has not been acknowledged.
#[derive(Clone, Debug)]
struct Stall {
    lost: LostPacket,
    /// True if the accepting end has closed the connection meanwhile.
    is_closed: bool,
    /// The first retransmission after the repair. None while the link is cut.
    resumes: Option<SimTime>,
    /// Raft's messages and health checks, each with the time at which its sender cancels it.
    expiring: VecDeque<(SimTime, Box<Envelope>)>,
    /// The other messages that were in flight when the link was cut, and those that were sent later.
    in_flight: Vec<Envelope>,
    queued: Vec<Envelope>,
}

/// The end of a stall.
pub(crate) struct Resumption {
    /// What has waited, in order.
    pub(crate) messages: Vec<Envelope>,
    /// True if the retransmission is answered with a reset, so that the requests among them fail.
    pub(crate) is_reset: bool,
}

/// The stalled directions of all connections between managers.
#[derive(Clone, Debug, Default, StateDigest)]
pub(crate) struct Stalls {
    #[digest(items = stalls.iter().map(|(way, stall)| ((way.from, way.to), (way.heading == Heading::Back, stall.lost.sent))))]
    stalls: SortedMap<Direction, Stall>,
    /// The connections to hosts without power. They hold no messages, and become stalls when those hosts boot.
    #[digest(skip = "it has no effect until it becomes a stall")]
    unanswered: SortedMap<Direction, LostPacket>,
}

impl Stalls {
    /// True if no messages have to wait.
    pub(crate) fn is_empty(&self) -> bool {
        self.stalls.is_empty()
    }

    pub(crate) fn contains(&self, direction: Direction) -> bool {
        self.stalls.contains_key(&direction)
    }

    /// Stalls a direction from `now` on, unless it is stalled already.
    pub(crate) fn begin(&mut self, now: SimTime, direction: Direction) {
        self.stall(now, direction);
    }

    /// Keeps a message until its direction resumes. One that `is_in_flight` stays ahead of those that were sent after it.
    pub(crate) fn hold(
        &mut self,
        now: SimTime,
        direction: Direction,
        envelope: Box<Envelope>,
        is_in_flight: bool,
    ) {
        let stall = self.stall(now, direction);
        stall.lost.is_syn |= opens_peer_connection(&envelope.message);
        stall.drop_expired(now);
        if let RpcMessage::Request { request: Request::Raft { request, .. }, .. } = &envelope.message
            && matches!(request, RaftRequest::Message(_) | RaftRequest::Health)
        {
            stall.expiring.push_back((now + RAFT_SEND_TIMEOUT, envelope));
        } else if is_in_flight {
            stall.in_flight.push(*envelope);
        } else {
            stall.queued.push(*envelope);
        }
    }

    /// Notes a message that has reached a host without power.
    pub(crate) fn note_unanswered(&mut self, now: SimTime, envelope: &Envelope) {
        let Some(direction) = Direction::of(envelope).filter(|way| way.heading != Heading::Back) else {
            return;
        };
        let packet = LostPacket {
            sent: now,
            is_syn: opens_peer_connection(&envelope.message),
            timeout_max: TIMEOUT_MAX_WITHOUT_POWER,
        };
        if packet.is_syn || !self.unanswered.contains_key(&direction) {
            self.unanswered.insert(direction, packet);
        }
    }

    /// Stalls the connections that others have kept open to a host while it had no power, and returns their directions.
    pub(crate) fn boot(&mut self, host: HostId) -> Vec<Direction> {
        let mut stalled = Vec::new();
        for (direction, lost) in &self.unanswered {
            if direction.to == host {
                self.stalls.entry(*direction).or_insert_with(|| Stall::new(*lost)).is_closed |= !lost.is_syn;
                stalled.push(*direction);
            }
        }
        self.unanswered.retain(|direction, _| direction.to != host);
        stalled
    }

    /// Forgets the directions that belong to closed connections, with their messages.
    pub(crate) fn close(&mut self, is_closed: impl Fn(Direction) -> bool) {
        self.stalls.retain(|direction, _| !is_closed(*direction));
        self.unanswered.retain(|direction, _| !is_closed(*direction));
    }

    /// The next retransmission of each direction that has become open, and has none scheduled yet.
    pub(crate) fn schedule(
        &mut self,
        now: SimTime,
        is_open: impl Fn(Direction) -> bool,
    ) -> Vec<(SimTime, Direction)> {
        let mut scheduled = Vec::new();
        for (direction, stall) in &mut self.stalls {
            if stall.resumes.is_none() && is_open(*direction) {
                stall.is_closed |= !stall.lost.is_syn && now >= stall.lost.sent + KEEPALIVE_TIMEOUT;
                let time = stall.lost.next_attempt(now, direction.heading);
                stall.resumes = Some(time);
                scheduled.push((time, *direction));
            }
        }
        scheduled
    }

    /// Handles a scheduled retransmission. If the direction `is_open` and its receiver `has_power`, the messages go on.
    pub(crate) fn retransmit(
        &mut self,
        now: SimTime,
        direction: Direction,
        is_open: bool,
        has_power: bool,
    ) -> Option<Resumption> {
        let stall = self.stalls.get_mut(&direction).filter(|stall| stall.resumes == Some(now))?;
        stall.resumes = None;
        if !is_open {
            return None;
        }
        if !has_power {
            let lost = stall.lost;
            self.stalls.remove(&direction);
            if direction.heading != Heading::Back {
                self.unanswered.insert(direction, lost);
            }
            return None;
        }
        stall.drop_expired(now);
        let mut messages = std::mem::take(&mut stall.in_flight);
        messages.append(&mut stall.queued);
        messages.extend(stall.expiring.drain(..).map(|(_, envelope)| *envelope));
        let is_reset = stall.is_closed;
        self.stalls.remove(&direction);
        Some(Resumption { messages, is_reset })
    }

    fn stall(&mut self, now: SimTime, direction: Direction) -> &mut Stall {
        self.stalls
            .entry(direction)
            .or_insert_with(|| Stall::new(LostPacket { sent: now, is_syn: false, timeout_max: TIMEOUT_MAX }))
    }
}

impl Stall {
    fn new(lost: LostPacket) -> Self {
        Stall {
            lost,
            is_closed: false,
            resumes: None,
            expiring: VecDeque::new(),
            in_flight: Vec::new(),
            queued: Vec::new(),
        }
    }

    fn drop_expired(&mut self, now: SimTime) {
        while self.expiring.front().is_some_and(|(cancelled, _)| *cancelled <= now) {
            self.expiring.pop_front();
        }
    }
}

impl LostPacket {
    fn next_attempt(self, now: SimTime, heading: Heading) -> SimTime {
        match heading {
            Heading::To(_) if self.is_syn => next_syn(self.sent, now),
            Heading::To(_) => self.next_retransmission(now),
            // Once the accepting end has closed the connection, answers use a new one.
            Heading::Back => self.next_retransmission(now).min(self.sent + USER_TIMEOUT).max(now),
        }
    }

    /// The first retransmission at or after `now`. Once the connection has been closed, the first attempt to open a new one.
    fn next_retransmission(self, now: SimTime) -> SimTime {
        let (mut attempt, mut timeout) = (self.sent + TIMEOUT_FIRST, TIMEOUT_FIRST);
        while attempt < self.sent + CONNECTION_TIMEOUT {
            if attempt >= now {
                return attempt;
            }
            timeout = timeout.times(2).min(self.timeout_max);
            attempt += timeout;
        }
        next_syn(attempt, now)
    }
}

/// True for the message with which a manager opens a new connection to another.
pub(crate) fn opens_peer_connection(message: &RpcMessage) -> bool {
    matches!(
        message,
        RpcMessage::Request { request: Request::Raft { request: RaftRequest::Connect, .. }, .. }
    )
}

/// The first SYN at or after `now` of attempts to connect that `began` at some time.
fn next_syn(began: SimTime, now: SimTime) -> SimTime {
    let periods = now.since(began).as_nanos() / CONNECT_PERIOD.as_nanos();
    let start = began + CONNECT_PERIOD.times(periods);
    let syns = SYN_SECONDS.map(|seconds| start + SimDuration::from_secs(seconds));
    syns.into_iter().find(|syn| *syn >= now).unwrap_or(start + CONNECT_PERIOD)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn seconds_until(next: fn(SimTime, SimTime) -> SimTime, repaired: u64) -> u64 {
        next(SimTime::ZERO, SimTime::from_secs(repaired)).since(SimTime::ZERO).as_secs()
    }

    fn next_retransmission(sent: SimTime, now: SimTime) -> SimTime {
        LostPacket { sent, is_syn: false, timeout_max: TIMEOUT_MAX }.next_retransmission(now)
    }

    #[test]
    fn retransmissions_double_their_pauses_up_to_two_minutes() {
        let resumed = [1, 8, 20, 30, 60, 120, 240, 400].map(|cut| seconds_until(next_retransmission, cut));
        assert_eq!(resumed, [1, 13, 26, 53, 107, 214, 334, 454]);
    }

    #[test]
    fn a_connection_that_was_given_up_or_never_opened_is_back_within_13_seconds() {
        assert_eq!([2, 8, 16, 28].map(|cut| seconds_until(next_syn, cut)), [3, 15, 28, 28]);
        for cut in 940..1_100 {
            assert!(seconds_until(next_retransmission, cut) - cut <= 13, "after {cut} s");
        }
    }
}
