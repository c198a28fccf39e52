//! The present faults of links. Faults refer to hosts or zones; all that affect a pair of hosts add up.
//!
//! When a fault ends, the other faults of the link remain. Of two faults of the same kind between the same hosts or
//! zones, the later one counts as long as it lasts.

use super::{Link, Topology};
use crate::kernel::{DebugText, LookupMap, Ppm, SimDuration, SortedMap, StateDigest};
use crate::model::{FactId, Fault, Heading, HostId, ObjectId, Place, SwarmPort};
use crate::protocol::capture::LinkFaults;

/// The combined faults of one direction, each with the fact that caused it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Overlay {
    pub(super) cut: Option<FactId>,
    slow: Option<(SimDuration, FactId)>,
    loss: Option<(Ppm, FactId)>,
    /// Ports that are closed, in the order of [`SwarmPort::ALL`].
    blocked: [Option<FactId>; SwarmPort::ALL.len()],
    /// Loss of gossip datagrams.
    gossip_loss: Option<(Ppm, FactId)>,
}

/// One fault of one direction.
#[derive(Clone, Copy, Debug)]
enum ActiveFault {
    Cut,
    Slow(SimDuration),
    Loss(Ppm),
    Block(SwarmPort),
    GossipLoss(Ppm),
}

/// One direction that has faults.
#[derive(Clone, Debug, Default)]
struct Way {
    /// The active faults, in the order in which they occurred, each with its fact.
    troubles: Vec<(FactId, ActiveFault)>,
    /// The combined effect of the active faults.
    overlay: Overlay,
}

/// The faults of all directions.
#[derive(Clone, Debug, Default, StateDigest)]
pub(super) struct Overlays {
    #[digest(items = now.iter().map(DebugText))]
    now: SortedMap<(Place, Place), Way>,
    /// The faults that were healed last, with the fact of the repair.
    #[digest(skip = "healed faults only serve as causes")]
    healed: LookupMap<(Place, Place), (Overlay, FactId)>,
    /// The keys of `now`. Most ways have no faults.
    #[digest(skip = "follows from `now`")]
    faulty: WayFilter,
}

/// A set of ways, of which some more may seem to be members: for each sender, a bit for each receiver.
#[derive(Clone, Debug, Default)]
struct WayFilter([u32; u32::BITS as usize]);

impl WayFilter {
    fn number(place: Place) -> usize {
        let count = u32::BITS as usize;
        match place {
            Place::Host(host) => host.index() % count,
            Place::Zone(zone) => count - 1 - zone.index() % count,
        }
    }

    fn insert(&mut self, (from, to): (Place, Place)) {
        self.0[Self::number(from)] |= 1 << Self::number(to);
    }

    fn may_contain(&self, (from, to): (Place, Place)) -> bool {
        self.0[Self::number(from)] & 1 << Self::number(to) != 0
    }

    /// False if it has no way from one host or its zone to another host or its zone.
    #[inline]
    fn may_connect(&self, topology: &Topology, from: HostId, to: HostId) -> bool {
        let numbers = |host| [Place::Host(host), Place::Zone(topology.zone_of(host))].map(Self::number);
        let ([host, zone], [to_host, to_zone]) = (numbers(from), numbers(to));
        (self.0[host] | self.0[zone]) & (1 << to_host | 1 << to_zone) != 0
    }
}

impl Overlay {
    fn of(troubles: &[(FactId, ActiveFault)]) -> Self {
        let mut overlay = Overlay::default();
        for (fact, fault) in troubles {
            overlay.worsen(*fact, *fault);
        }
        overlay
    }

    /// Adds a fault. If the link already is as the fault would make it, the earlier fault remains the cause.
    fn worsen(&mut self, fact: FactId, fault: ActiveFault) {
        match fault {
            ActiveFault::Cut => self.cut = self.cut.or(Some(fact)),
            ActiveFault::Slow(by) => {
                self.slow = self.slow.filter(|(before, _)| *before == by).or(Some((by, fact)));
            }
            ActiveFault::Loss(rate) => {
                self.loss = self.loss.filter(|(before, _)| *before == rate).or(Some((rate, fact)));
            }
            ActiveFault::Block(port) => {
                let blocked = &mut self.blocked[port as usize];
                *blocked = blocked.or(Some(fact));
            }
            ActiveFault::GossipLoss(rate) => {
                self.gossip_loss =
                    self.gossip_loss.filter(|(before, _)| *before == rate).or(Some((rate, fact)));
            }
        }
    }

    /// The link with these faults. A cut link loses everything.
    pub(super) fn on(&self, link: Link) -> Link {
        let slow = self.slow.map_or(SimDuration::ZERO, |(by, _)| by);
        let lost: u32 = self.losses().map(|(rate, _)| rate.0).sum();
        let loss = if self.cut.is_some() { 1_000_000 } else { lost };
        Link { latency: link.latency + slow, loss: Ppm((link.loss.0 + loss).min(1_000_000)), ..link }
    }

    /// The fault that blocks everything on a link.
    pub(super) fn closed(&self, link: Link) -> Option<FactId> {
        let loses_all = self.losses().next().filter(|_| self.on(link).is_closed());
        self.cut.or(loses_all.map(|(_, fact)| fact))
    }

    /// The fault that causes the loss of packets.
    pub(super) fn loses(&self) -> Option<FactId> {
        self.losses().map(|(_, fact)| fact).next()
    }

    /// The worst of the faults.
    pub(super) fn fact(&self) -> Option<FactId> {
        self.cut.or(self.loses()).or(self.slow.map(|(_, fact)| fact))
    }

    /// The effect on packets, whatever the causes.
    fn effect(&self) -> impl PartialEq + use<> {
        let Self { cut, slow, loss, blocked, gossip_loss } = self;
        let rate = |loss: &Option<(Ppm, FactId)>| loss.map_or(Ppm(0), |(rate, _)| rate);
        let slow = slow.map_or(SimDuration::ZERO, |(by, _)| by);
        (cut.is_some(), slow, rate(loss), blocked.map(|fact| fact.is_some()), rate(gossip_loss))
    }

    /// The part that affects connections.
    pub(super) fn of_connections(self) -> Overlay {
        Overlay { gossip_loss: None, ..self }
    }

    fn losses(&self) -> impl Iterator<Item = (Ppm, FactId)> {
        self.loss.into_iter().chain(self.gossip_loss)
    }

    /// Adds the effect of another overlay on packets with this heading.
    fn add(&mut self, other: &Overlay, heading: Heading) {
        let blocked = match heading {
            Heading::To(port) => other.blocked[port as usize],
            Heading::Back => None,
        };
        self.cut = self.cut.or(other.cut).or(blocked);
        if let Some((by, fact)) = other.slow {
            self.slow = Some((self.slow.map_or(by, |(sum, _)| sum + by), fact));
        }
        self.loss = more(self.loss, other.loss);
        if heading == Heading::To(SwarmPort::Gossip) {
            self.gossip_loss = more(self.gossip_loss, other.gossip_loss);
        }
    }
}

/// The sum of two losses, attributed to the second one.
fn more(first: Option<(Ppm, FactId)>, second: Option<(Ppm, FactId)>) -> Option<(Ppm, FactId)> {
    let sum = |(rate, fact): (Ppm, FactId)| (Ppm(rate.0 + first.map_or(0, |(sum, _)| sum.0)), fact);
    second.map(sum).or(first)
}

/// Adds up all faults that affect a pair of hosts.
fn sum_between<'a>(
    topology: &Topology,
    from: HostId,
    to: HostId,
    heading: Heading,
    known: impl Fn(&(Place, Place)) -> Option<&'a Overlay>,
) -> Overlay {
    let mut sum = Overlay::default();
    let senders = [Place::Host(from), Place::Zone(topology.zone_of(from))];
    let receivers = [Place::Host(to), Place::Zone(topology.zone_of(to))];
    for sender in senders {
        for receiver in receivers {
            if let Some(overlay) = known(&(sender, receiver)) {
                sum.add(overlay, heading);
            }
        }
    }
    sum
}

impl Overlays {
    /// The packet losses of all faults in force.
    pub(super) fn losses(&self) -> impl Iterator<Item = Ppm> {
        let losses =
            self.now.values().flat_map(|way| way.overlay.loss.into_iter().chain(way.overlay.gossip_loss));
        losses.map(|(rate, _)| rate)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.now.is_empty()
    }

    /// All faults that affect packets with this heading on their way from one host to another.
    #[inline]
    pub(super) fn between(&self, topology: &Topology, from: HostId, to: HostId, heading: Heading) -> Overlay {
        if !self.faulty.may_connect(topology, from, to) {
            return Overlay::default();
        }
        let known = |way: &(Place, Place)| {
            let way = self.faulty.may_contain(*way).then(|| self.now.get(way))?;
            way.map(|way| &way.overlay)
        };
        sum_between(topology, from, to, heading, known)
    }

    /// The faults that name exactly these two places, in this direction.
    pub(super) fn faults(&self, way: (Place, Place)) -> LinkFaults {
        let overlay = self.now.get(&way).map(|way| way.overlay).unwrap_or_default();
        LinkFaults {
            is_cut: overlay.cut.is_some(),
            closed: overlay.blocked.map(|fact| fact.is_some()),
            slow: overlay.slow.map_or(SimDuration::ZERO, |(by, _)| by),
            loss: overlay.loss.map_or(Ppm(0), |(rate, _)| rate),
            gossip_loss: overlay.gossip_loss.map_or(Ppm(0), |(rate, _)| rate),
            dropped: Vec::new(),
        }
    }

    /// True if no fault affects packets from one host to another.
    pub(super) fn spare(&self, topology: &Topology, from: HostId, to: HostId) -> bool {
        let places = |host| [Place::Host(host), Place::Zone(topology.zone_of(host))];
        let has_faults = |way| self.faulty.may_contain(way) && self.now.contains_key(&way);
        let affects = |sender| places(to).into_iter().any(|receiver| has_faults((sender, receiver)));
        self.is_empty() || !places(from).into_iter().any(affects)
    }

    /// The faults on this way that were healed after a fact.
    pub(super) fn healed_since(
        &self,
        topology: &Topology,
        from: HostId,
        to: HostId,
        heading: Heading,
        since: FactId,
    ) -> Overlay {
        let healed = |way: &_| self.healed.get(way).filter(|(_, healed)| *healed > since);
        sum_between(topology, from, to, heading, |way| healed(way).map(|(overlay, _)| overlay))
    }

    /// Applies a fault. Returns true if it changes anything; if not, it does not count as the cause of the link's
    /// state.
    #[expect(clippy::wildcard_enum_match_arm, reason = "only faults of links get here")]
    pub(super) fn apply(&mut self, fault: &Fault, fact: FactId) -> bool {
        let (from, to, one_way, fault) = match fault {
            Fault::Cut { from, to, one_way } => (from, to, one_way, ActiveFault::Cut),
            Fault::Slow { from, to, one_way, by } => (from, to, one_way, ActiveFault::Slow(*by)),
            Fault::Loss { from, to, one_way, rate } => (from, to, one_way, ActiveFault::Loss(*rate)),
            Fault::Block { from, to, one_way, port } => (from, to, one_way, ActiveFault::Block(*port)),
            Fault::GossipLoss { from, to, one_way, rate } => {
                (from, to, one_way, ActiveFault::GossipLoss(*rate))
            }
            Fault::Heal { from, to, one_way } => {
                return self.heal((*from, *to), *one_way, fact, |_| true);
            }
            _ => unreachable!("{fault:?} is not a fault of a link"),
        };
        let mut is_change = false;
        for way in directions((*from, *to), *one_way) {
            let known = self.now.entry(way).or_default();
            let before = known.overlay.effect();
            known.troubles.push((fact, fault));
            known.overlay = Overlay::of(&known.troubles);
            is_change |= known.overlay.effect() != before;
        }
        self.note_faulty();
        is_change
    }

    /// Removes these faults from a link. Returns true if that changes anything.
    pub(super) fn heal(
        &mut self,
        way: (Place, Place),
        one_way: bool,
        fact: FactId,
        ends: impl Fn(FactId) -> bool,
    ) -> bool {
        let mut is_change = false;
        for way in directions(way, one_way) {
            let Some(known) = self.now.get_mut(&way) else { continue };
            let before = known.overlay.effect();
            let (healed, left) = known.troubles.iter().partition::<Vec<_>, _>(|(fact, _)| ends(*fact));
            let healed = Overlay::of(&healed);
            *known = Way { overlay: Overlay::of(&left), troubles: left };
            if known.overlay.effect() != before {
                is_change = true;
                self.healed.insert(way, (healed, fact));
            }
            if known.troubles.is_empty() {
                self.now.remove(&way);
            }
        }
        self.note_faulty();
        is_change
    }

    fn note_faulty(&mut self) {
        self.faulty = WayFilter::default();
        self.now.keys().for_each(|way| self.faulty.insert(*way));
    }
}

/// Both directions of a link, or only the first one if the fault is one-way.
fn directions((from, to): (Place, Place), one_way: bool) -> impl Iterator<Item = (Place, Place)> {
    [(from, to), (to, from)].into_iter().take(if one_way { 1 } else { 2 })
}
