//! The network between hosts: its links, their faults, and the arrival times of messages.
//!
//! Calls use connections, so a lost packet is only a delay: it is sent again after 200 ms, then after another 400 ms,
//! and so on, up to every 6.4 s (decisions: messages and faults). While a link is cut, the message of an agent or a joining
//! host waits for the first such attempt after the repair, which is early enough for connections that are opened again (spec
//! control-plane 9.3). The connections between managers last, and take longer to resume: see [`Stalls`]. A link that loses some
//! of its packets loses datagrams and Raft's messages for good.
//!
//! A firewall that closes a port checks only the destination of packets ([`Heading`]): packets that return over a
//! connection opened by the other side still pass.
mod overlay;
mod stalls;
mod topology;

use std::collections::VecDeque;

use self::overlay::Overlays;
use crate::kernel::{Ppm, SimDuration, SimTime, SortedMap, StateDigest, Stream};
use crate::model::{FactId, Fault, Heading, HostId, IdMap, Place, SwarmPort};
use crate::protocol::capture::LinkFaults;
use crate::protocol::{CallId, Component, Envelope};
pub(crate) use stalls::{Direction, Stalls, opens_peer_connection};
pub(crate) use topology::{Link, Topology};

/// Pause before a lost packet of a connection is sent again. Each further pause is twice as long.
const RETRANSMISSION: SimDuration = SimDuration::from_millis(200);
/// How long a manager waits until a peer has received a Raft message.
const PATIENCE: SimDuration = SimDuration::from_secs(2);
/// Longest pause between two attempts.
const RETRANSMISSION_MAX: SimDuration = SimDuration::from_millis(6_400);

/// What happens to a message if a packet is lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OnPacketLoss {
    /// It is sent again until it arrives.
    Repeated,
    /// It is sent again until its sender gives up. At a cut link, it is lost.
    RepeatedBriefly,
    /// It is lost.
    Once,
}

/// What happens to a message.
#[derive(Debug)]
pub(crate) enum Transmission {
    /// It arrives at this time.
    Arrives(SimTime),
    /// It never arrives.
    Lost,
    /// The link is cut. The message waits until the link is healed.
    Blocked,
}

/// A message at a cut link, and the time at which it was sent.
type Blocked = (SimTime, Box<Envelope>);

/// All links with their faults, and the messages that wait at cut ones.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct Net {
    #[digest(skip = "never changes in a run")]
    topology: Topology,
    overlays: Overlays,
    /// The random stream of each sending host, used only for links with jitter or loss.
    streams: IdMap<HostId, Stream>,
    /// Last arrival, for each direction in which messages could overtake each other.
    #[digest(items)]
    last_arrival: SortedMap<(HostId, HostId), SimTime>,
    #[digest(items = blocked.iter().map(|((from, to, heading), waiting)| ((from, to), (*heading == Heading::Back, waiting.len()))))]
    blocked: SortedMap<(HostId, HostId, Heading), VecDeque<Blocked>>,
}

impl Net {
    pub(crate) fn new(topology: Topology, streams: IdMap<HostId, Stream>) -> Self {
        Net {
            topology,
            overlays: Overlays::default(),
            streams,
            last_arrival: SortedMap::new(),
            blocked: SortedMap::new(),
        }
    }

    /// Determines when a message that is sent now arrives.
    pub(crate) fn transmit(
        &mut self,
        now: SimTime,
        from: HostId,
        to: HostId,
        heading: Heading,
        on_loss: OnPacketLoss,
    ) -> Transmission {
        if from == to {
            return Transmission::Arrives(now);
        }
        let mut link = self.topology.link(from, to);
        if !self.overlays.is_empty() {
            link = self.overlays.between(&self.topology, from, to, heading).on(link);
        }
        if link.is_closed() {
            return if on_loss == OnPacketLoss::Repeated {
                Transmission::Blocked
            } else {
                Transmission::Lost
            };
        }
        if link.is_constant() && self.last_arrival.is_empty() {
            return Transmission::Arrives(now + link.latency);
        }
        self.uneven_transmission(now, from, to, link, on_loss)
    }

    /// Transmits a message over a link on which delays vary between messages.
    fn uneven_transmission(
        &mut self,
        now: SimTime,
        from: HostId,
        to: HostId,
        link: Link,
        on_loss: OnPacketLoss,
    ) -> Transmission {
        let stream = self.streams.get_mut(from).expect("every host has a stream");
        let mut delay = link.latency;
        if !link.jitter.is_zero() {
            let early = link.latency.saturating_sub(link.jitter);
            delay = stream.span(early, link.latency + link.jitter + SimDuration::from_nanos(1));
        }
        let mut pause = RETRANSMISSION;
        while stream.chance(link.loss) {
            if on_loss == OnPacketLoss::Once {
                return Transmission::Lost;
            }
            delay = delay + pause;
            pause = pause.times(2).min(RETRANSMISSION_MAX);
            if on_loss == OnPacketLoss::RepeatedBriefly && delay > link.latency + PATIENCE {
                return Transmission::Lost;
            }
        }
        if on_loss != OnPacketLoss::Repeated {
            return Transmission::Arrives(now + delay);
        }
        let last = self.last_arrival.get(&(from, to)).copied().unwrap_or(SimTime::ZERO);
        let arrival = (now + delay).max(last);
        if link.is_constant() && last <= now {
            self.last_arrival.remove(&(from, to));
        } else {
            self.last_arrival.insert((from, to), arrival);
        }
        Transmission::Arrives(arrival)
    }

    /// The delay of messages between two hosts in both directions, if it is constant at the moment.
    pub(crate) fn steady_delay(&self, from: HostId, to: HostId) -> Option<SimDuration> {
        if from == to {
            return Some(SimDuration::ZERO);
        }
        let link = self.topology.link(from, to);
        let is_even = |from, to| {
            self.last_arrival.get(&(from, to)).is_none() && self.overlays.spare(&self.topology, from, to)
        };
        (link.is_constant() && is_even(from, to) && is_even(to, from)).then_some(link.latency)
    }

    /// The latency of a link without its jitter and its faults.
    pub(crate) fn latency(&self, from: HostId, to: HostId) -> SimDuration {
        self.topology.link(from, to).latency
    }

    /// True if no packet with this heading gets from one host to another at the moment.
    pub(crate) fn is_cut(&self, from: HostId, to: HostId, heading: Heading) -> bool {
        if from == to {
            return false;
        }
        let link = self.topology.link(from, to);
        if self.overlays.is_empty() {
            return link.is_closed();
        }
        self.overlays.between(&self.topology, from, to, heading).on(link).is_closed()
    }

    /// The delay of a packet of a connection, if packets get through. Repetitions of lost packets are not included.
    pub(crate) fn connection_delay(&self, from: HostId, to: HostId, heading: Heading) -> Option<SimDuration> {
        if from == to {
            return Some(SimDuration::ZERO);
        }
        let overlay = self.overlays.between(&self.topology, from, to, heading);
        let link = overlay.of_connections().on(self.topology.link(from, to));
        (!link.is_closed()).then_some(link.latency)
    }

    /// The link for packets between the containers of two hosts, or the fault that closes it in one of the
    /// directions.
    pub(crate) fn data_link(&self, from: HostId, to: HostId) -> Result<Link, FactId> {
        self.data_link_by(from, to, Heading::To(SwarmPort::Data))
    }

    /// Like [`Self::data_link`], for packets between containers that firewalls see with this `heading`.
    #[inline(always)]
    pub(crate) fn data_link_by(&self, from: HostId, to: HostId, heading: Heading) -> Result<Link, FactId> {
        if from == to {
            return Ok(Link { latency: SimDuration::ZERO, jitter: SimDuration::ZERO, loss: Ppm(0) });
        }
        let link = self.topology.link(from, to);
        if self.overlays.is_empty() {
            return Ok(link);
        }
        // Whichever side opened the connection between the containers, the outer packets go to this port in both
        // directions.
        let there = self.overlays.between(&self.topology, from, to, heading);
        let back = self.overlays.between(&self.topology, to, from, heading);
        match there.closed(link).or(back.closed(link)) {
            Some(fault) => Err(fault),
            None => Ok(there.on(link)),
        }
    }

    /// The fault that causes the loss of packets between containers.
    pub(crate) fn data_loss(&self, from: HostId, to: HostId) -> Option<FactId> {
        if from == to {
            return None;
        }
        self.overlays.between(&self.topology, from, to, Heading::To(SwarmPort::Data)).loses()
    }

    /// True if every packet of gossip gets through, with a constant delay.
    pub(crate) fn is_smooth(&self, from: HostId, to: HostId) -> bool {
        if from == to {
            return true;
        }
        let link = self.topology.link(from, to);
        if self.overlays.is_empty() {
            return link.is_constant();
        }
        let overlay = self.overlays.between(&self.topology, from, to, Heading::To(SwarmPort::Gossip));
        overlay.on(link).is_constant()
    }

    /// True if every packet between any two hosts gets through, with a constant delay.
    pub(crate) fn are_smooth(&self) -> bool {
        self.overlays.is_empty() && self.topology.is_constant()
    }

    /// True if a fault of some link is in force.
    pub(crate) fn has_faults(&self) -> bool {
        !self.overlays.is_empty()
    }

    /// The highest packet loss among the links that lose a part of their packets, but not all.
    pub(crate) fn random_loss(&self) -> Option<Ppm> {
        self.topology
            .losses()
            .chain(self.overlays.losses())
            .filter(|loss| (1..1_000_000).contains(&loss.0))
            .max()
    }

    /// Notes that the messages in flight at `now` arrive so much later, so that no new one overtakes them.
    pub(crate) fn postpone_arrivals(&mut self, now: SimTime, by: SimDuration) {
        self.last_arrival.values_mut().filter(|arrival| **arrival >= now).for_each(|arrival| *arrival += by);
    }

    /// The fault that blocks all packets with this heading from one host to another.
    pub(crate) fn closed_by(&self, from: HostId, to: HostId, heading: Heading) -> Option<FactId> {
        if self.overlays.is_empty() || from == to {
            return None;
        }
        self.overlays.between(&self.topology, from, to, heading).closed(self.topology.link(from, to))
    }

    /// The fault that blocks or delays packets with this heading from one host to another.
    pub(crate) fn fault_between(&self, from: HostId, to: HostId, heading: Heading) -> Option<FactId> {
        if self.overlays.is_empty() || from == to {
            return None;
        }
        self.overlays.between(&self.topology, from, to, heading).fact()
    }

    /// The fault that blocks or delays packets with this heading between two hosts, or else the last such fault
    /// that was healed after the fact `since`.
    pub(crate) fn fault_since(
        &self,
        from: HostId,
        to: HostId,
        heading: Heading,
        since: FactId,
    ) -> Option<FactId> {
        let healed = || self.overlays.healed_since(&self.topology, from, to, heading, since).fact();
        self.fault_between(from, to, heading).or_else(healed)
    }

    /// Keeps a message until its link is healed. One that opens a new connection replaces the messages of the closed
    /// one.
    pub(crate) fn block(&mut self, sent: SimTime, envelope: Box<Envelope>) {
        let waiting = self.blocked.entry((envelope.from, envelope.to, envelope.heading)).or_default();
        if envelope.message.begins_connection().is_some() {
            waiting.clear();
        }
        waiting.push_back((sent, envelope));
    }

    /// Withdraws a waiting message that would open a connection. False if there is none.
    pub(crate) fn gives_up(&mut self, from: HostId, to: HostId, call: CallId) -> bool {
        let Some(waiting) = self.blocked.get_mut(&(from, to, Heading::To(SwarmPort::Management))) else {
            return false;
        };
        let dial = waiting.iter().position(|(_, other)| other.message.begins_connection() == Some(call));
        dial.is_some_and(|dial| waiting.remove(dial).is_some())
    }

    /// True if a message needs a new connection that cannot be opened, because no answer gets back.
    pub(crate) fn lacks_way_back(&self, envelope: &Envelope) -> bool {
        !self.overlays.is_empty()
            && envelope.message.begins_connection().is_some()
            && self.is_cut(envelope.to, envelope.from, Heading::Back)
    }

    /// Drops the waiting messages of a manager to the agent of a host.
    pub(crate) fn drop_answers(&mut self, manager: HostId, host: HostId) {
        if let Some(waiting) = self.blocked.get_mut(&(manager, host, Heading::Back)) {
            waiting.retain(|(_, envelope)| envelope.message.answers() != Some(Component::Agent));
        }
        self.last_arrival.remove(&(manager, host));
    }

    /// The faults that name exactly these two places, in this direction.
    pub(crate) fn faults(&self, way: (Place, Place)) -> LinkFaults {
        self.overlays.faults(way)
    }

    /// Applies a fault of links. False if it changes nothing.
    pub(crate) fn apply(&mut self, fault: &Fault, fact: FactId) -> bool {
        self.overlays.apply(fault, fact)
    }

    /// Ends a fault of links after its duration. `ended` is its fact. False if that changes nothing.
    pub(crate) fn end(&mut self, way: (Place, Place), one_way: bool, ended: FactId, fact: FactId) -> bool {
        self.overlays.heal(way, one_way, fact, |known| known == ended)
    }

    /// Takes the messages whose links are open again, each with the arrival time of the first attempt that succeeds.
    pub(crate) fn unblocked(&mut self, now: SimTime) -> Vec<Blocked> {
        let ways: Vec<(HostId, HostId, Heading)> = self.blocked.keys().copied().collect();
        let mut free = Vec::new();
        for (from, to, heading) in ways {
            let dial = self.blocked[&(from, to, heading)].front();
            if self.is_cut(from, to, heading) || dial.is_some_and(|(_, dial)| self.lacks_way_back(dial)) {
                continue;
            }
            let latency = self.topology.link(from, to).latency;
            let mut last = now;
            for (sent, envelope) in self.blocked.remove(&(from, to, heading)).into_iter().flatten() {
                last = last.max(next_attempt(sent, now) + latency);
                free.push((last, envelope));
            }
            let arrival = self.last_arrival.entry((from, to)).or_default();
            *arrival = last.max(*arrival);
        }
        free
    }
}

/// The first retransmission of a packet at or after `now`.
fn next_attempt(sent: SimTime, now: SimTime) -> SimTime {
    let (mut attempt, mut pause) = (sent + RETRANSMISSION, RETRANSMISSION.times(2));
    while attempt < now {
        attempt += pause;
        pause = pause.times(2).min(RETRANSMISSION_MAX);
    }
    attempt
}

#[cfg(test)]
mod tests;
