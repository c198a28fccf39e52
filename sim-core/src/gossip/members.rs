//! The members of the cluster as one peer sees them: alive, suspect, dead or left (spec networking 8.3).
//!
//! A rumor is ignored if its incarnation is older than the known one. Only the peer itself raises its incarnation, to
//! refute a rumor about itself.
use super::PeerId;
use super::limits::{self, GOSSIP_TO_THE_DEAD};
use super::message::{MemberState, Rumor};
use crate::kernel::random::Stream;
use crate::kernel::{Digest, SimDuration, SimTime, StateDigest};
use crate::model::{HostId, PagedMap};

/// The status of a peer, as another one sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, StateDigest)]
pub(super) enum PeerStatus {
    /// It answers.
    Alive,
    /// It did not answer a probe.
    Suspect,
    /// It did not refute the suspicion.
    Dead,
    /// It announced that it leaves.
    Left,
}

/// A member as another peer sees it.
#[derive(Clone, Debug, StateDigest)]
pub(super) struct PeerView {
    pub(super) host: HostId,
    pub(super) incarnation: u32,
    pub(super) status: PeerStatus,
    pub(super) since: SimTime,
    suspicion: Option<Box<Suspicion>>,
}

/// A suspicion against a member, which the member can refute for a limited time.
#[derive(Clone, Debug, StateDigest)]
struct Suspicion {
    began: SimTime,
    /// The peer that raised the suspicion, followed by those that confirmed it.
    accusers: Vec<PeerId>,
    expected: u8,
    /// Number of nodes in the cluster when it began.
    nodes: usize,
    until: SimTime,
}

/// The result of a rumor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RumorOutcome {
    /// It is not news.
    Old,
    /// It is news, and is passed on.
    News,
    /// A member is suspect, and will count as dead at this time unless it refutes that.
    Suspected { until: SimTime },
    /// A peer has joined: it is new, or has returned.
    Joined,
    /// A member is gone. `left`: it announced that.
    Gone { left: bool },
    /// The rumor is about this peer itself, and wrong. It must be refuted with an incarnation above this one.
    Accused { incarnation: u32 },
}

/// The members that a peer knows, itself included.
#[derive(Clone, Debug, StateDigest)]
pub(super) struct Members {
    own: PeerId,
    by_id: PagedMap<PeerId, PeerView>,
    /// In the order in which they are probed.
    order: Vec<PeerId>,
    next_probe: usize,
    /// Sum over the hashes of all members, to compare the state of two peers quickly.
    #[digest(skip = "follows from the members")]
    sum: u64,
    #[digest(skip = "follows from the members")]
    suspects: usize,
}

impl Members {
    pub(super) fn new(own: PeerId) -> Self {
        Members { own, by_id: PagedMap::default(), order: Vec::new(), next_probe: 0, sum: 0, suspects: 0 }
    }

    pub(super) fn get(&self, peer: PeerId) -> Option<&PeerView> {
        self.by_id.get(peer)
    }

    /// The number of known members, including dead ones until they are forgotten.
    pub(super) fn len(&self) -> usize {
        self.order.len()
    }

    pub(super) fn sum(&self) -> u64 {
        self.sum
    }

    /// True if a member is suspect.
    pub(super) fn has_suspects(&self) -> bool {
        self.suspects > 0
    }

    /// The state of all members, as sent in a push-pull.
    pub(super) fn states(&self) -> Vec<MemberState> {
        let state = |peer: &PeerId| {
            let PeerView { host, incarnation, status, .. } = *self.known(*peer);
            MemberState { peer: *peer, host, incarnation, status }
        };
        self.order.iter().map(state).collect()
    }

    /// Members that have been alive since before the run began. They do not belong to a particular peer yet.
    pub(super) fn at_start(peers: &[(PeerId, HostId)]) -> Self {
        let mut members = Members::new(PeerId::default());
        for (peer, host) in peers {
            members.order.push(*peer);
            members.by_id.put(*peer, Some(PeerView::new(*host, 1, PeerStatus::Alive, SimTime::ZERO)));
            members.sum = members.sum.wrapping_add(hash(*peer, 1, PeerStatus::Alive));
        }
        members
    }

    /// A copy of the member list for the peer `own`, in a new random probe order.
    pub(super) fn known_to(&self, own: PeerId, random: &mut Stream) -> Self {
        let mut members = Members { own, ..self.clone() };
        random.shuffle(&mut members.order);
        members.next_probe = random.below(members.order.len() as u64 + 1) as usize;
        members
    }

    /// Handles the rumor that a peer is alive.
    pub(super) fn alive(
        &mut self,
        now: SimTime,
        (peer, host): (PeerId, HostId),
        incarnation: u32,
        random: &mut Stream,
    ) -> RumorOutcome {
        if self.by_id.get(peer).is_none() {
            self.insert(peer, PeerView::new(host, 0, PeerStatus::Dead, now), random);
        }
        let known = self.known(peer);
        if peer == self.own {
            // Only a peer that remembers an earlier life of this one can know a higher incarnation.
            return if incarnation > known.incarnation {
                RumorOutcome::Accused { incarnation }
            } else {
                RumorOutcome::Old
            };
        }
        if incarnation <= known.incarnation {
            return RumorOutcome::Old;
        }
        let was = known.status;
        self.set(now, peer, incarnation, PeerStatus::Alive);
        match was {
            PeerStatus::Dead | PeerStatus::Left => RumorOutcome::Joined,
            PeerStatus::Alive | PeerStatus::Suspect => RumorOutcome::News,
        }
    }

    /// Records that this peer itself is alive, with this incarnation.
    pub(super) fn set_self(&mut self, now: SimTime, host: HostId, incarnation: u32, random: &mut Stream) {
        let own_id = self.own;
        if self.by_id.get(own_id).is_none() {
            self.insert(own_id, PeerView::new(host, 0, PeerStatus::Dead, now), random);
        }
        self.set(now, own_id, incarnation, PeerStatus::Alive);
    }

    /// Handles the rumor that a peer did not answer a probe.
    pub(super) fn suspect(
        &mut self,
        now: SimTime,
        peer: PeerId,
        incarnation: u32,
        from: PeerId,
    ) -> RumorOutcome {
        let nodes = self.order.len();
        let Some(member) = self.by_id.get(peer).filter(|member| incarnation >= member.incarnation) else {
            return RumorOutcome::Old;
        };
        if member.suspicion.is_some() {
            let member = self.by_id.get_mut(peer).expect("it is known");
            return member.suspicion.as_mut().expect("it is suspect").confirm(now, from);
        }
        if member.status != PeerStatus::Alive {
            return RumorOutcome::Old;
        }
        if peer == self.own {
            return RumorOutcome::Accused { incarnation };
        }
        let expected = limits::confirmations_expected(nodes);
        let until = now + limits::suspicion(nodes, expected, 0);
        self.set(now, peer, incarnation, PeerStatus::Suspect);
        let suspicion = Suspicion { began: now, accusers: vec![from], expected, nodes, until };
        self.by_id.get_mut(peer).expect("it is known").suspicion = Some(Box::new(suspicion));
        RumorOutcome::Suspected { until }
    }

    /// Handles the rumor that a peer is dead or, if it comes from the peer itself, has left.
    pub(super) fn dead(
        &mut self,
        now: SimTime,
        peer: PeerId,
        incarnation: u32,
        from: PeerId,
    ) -> RumorOutcome {
        let Some(member) = self.by_id.get(peer).filter(|member| incarnation >= member.incarnation) else {
            return RumorOutcome::Old;
        };
        if matches!(member.status, PeerStatus::Dead | PeerStatus::Left) {
            return RumorOutcome::Old;
        }
        let left = peer == from;
        if peer == self.own && !left {
            return RumorOutcome::Accused { incarnation };
        }
        self.set(now, peer, incarnation, if left { PeerStatus::Left } else { PeerStatus::Dead });
        RumorOutcome::Gone { left }
    }

    /// The rumor that a suspect is dead, if its time to refute that is over.
    pub(super) fn verdict(&self, now: SimTime, peer: PeerId) -> Option<Rumor> {
        let member = self.by_id.get(peer)?;
        let suspicion = member.suspicion.as_ref().filter(|suspicion| suspicion.until <= now)?;
        assert!(
            suspicion.began <= now && member.status == PeerStatus::Suspect,
            "only suspects are under suspicion"
        );
        Some(Rumor::Dead { peer, incarnation: member.incarnation, from: self.own })
    }

    /// The next member to probe. None: this tick does not probe any.
    pub(super) fn next_to_probe(&mut self, now: SimTime, random: &mut Stream) -> Option<PeerId> {
        let mut looked_at = 0;
        while looked_at < self.order.len() {
            if self.next_probe >= self.order.len() {
                self.forget_the_dead(now);
                random.shuffle(&mut self.order);
                self.next_probe = 0;
                looked_at += 1;
                continue;
            }
            let peer = self.order[self.next_probe];
            self.next_probe += 1;
            if peer != self.own && self.known(peer).is_there() {
                return Some(peer);
            }
            looked_at += 1;
        }
        None
    }

    /// Up to `count` different random members that `fits` accepts. It may find fewer although there are enough.
    pub(super) fn draw(
        &self,
        count: usize,
        random: &mut Stream,
        fits: impl Fn(PeerId, &PeerView) -> bool,
    ) -> Vec<PeerId> {
        let mut drawn = Vec::with_capacity(count);
        for _ in 0..3 * self.order.len() {
            if drawn.len() == count {
                break;
            }
            let peer = self.order[random.below(self.order.len() as u64) as usize];
            if peer != self.own && !drawn.contains(&peer) && fits(peer, self.known(peer)) {
                drawn.push(peer);
            }
        }
        drawn
    }

    /// Random members that receive rumors. They include those that died a short while ago, so that they can refute
    /// it.
    pub(super) fn draw_listeners(&self, now: SimTime, count: usize, random: &mut Stream) -> Vec<PeerId> {
        self.draw(count, random, |_, member| match member.status {
            PeerStatus::Alive | PeerStatus::Suspect => true,
            PeerStatus::Dead => now.since(member.since) <= GOSSIP_TO_THE_DEAD,
            PeerStatus::Left => false,
        })
    }

    fn insert(&mut self, peer: PeerId, member: PeerView, random: &mut Stream) {
        // A random place in the order keeps the time until a new member is probed short on average.
        let last = self.order.len();
        self.order.push(peer);
        if last > 0 {
            self.order.swap(random.below(last as u64) as usize, last);
        }
        self.sum = self.sum.wrapping_add(hash(peer, member.incarnation, member.status));
        self.by_id.put(peer, Some(member));
    }

    fn known(&self, peer: PeerId) -> &PeerView {
        self.by_id.get(peer).expect("it is known")
    }

    fn set(&mut self, now: SimTime, peer: PeerId, incarnation: u32, status: PeerStatus) {
        let member = self.by_id.get_mut(peer).expect("it is known");
        self.sum = self.sum.wrapping_sub(hash(peer, member.incarnation, member.status));
        self.sum = self.sum.wrapping_add(hash(peer, incarnation, status));
        self.suspects -= usize::from(member.status == PeerStatus::Suspect);
        self.suspects += usize::from(status == PeerStatus::Suspect);
        member.incarnation = incarnation;
        member.suspicion = None;
        if member.status != status {
            member.status = status;
            member.since = now;
        }
    }

    fn forget_the_dead(&mut self, now: SimTime) {
        let (by_id, sum) = (&mut self.by_id, &mut self.sum);
        self.order.retain(|peer| {
            let member = by_id.get(*peer).expect("it is known");
            let stays = member.is_there() || now.since(member.since) <= GOSSIP_TO_THE_DEAD;
            if !stays {
                *sum = sum.wrapping_sub(hash(*peer, member.incarnation, member.status));
                by_id.put(*peer, None);
            }
            stays
        });
    }
}

impl PeerView {
    fn new(host: HostId, incarnation: u32, status: PeerStatus, since: SimTime) -> Self {
        PeerView { host, incarnation, status, since, suspicion: None }
    }

    /// Alive or suspect.
    pub(super) fn is_there(&self) -> bool {
        matches!(self.status, PeerStatus::Alive | PeerStatus::Suspect)
    }
}

impl Suspicion {
    /// Handles the confirmation of a suspicion by another peer.
    fn confirm(&mut self, now: SimTime, from: PeerId) -> RumorOutcome {
        let confirmations = self.accusers.len() as u8 - 1;
        if confirmations >= self.expected || self.accusers.contains(&from) {
            return RumorOutcome::Old;
        }
        self.accusers.push(from);
        let span: SimDuration = limits::suspicion(self.nodes, self.expected, confirmations + 1);
        self.until = (self.began + span).max(now);
        RumorOutcome::Suspected { until: self.until }
    }
}

/// The contribution of a member to the sum.
fn hash(peer: PeerId, incarnation: u32, status: PeerStatus) -> u64 {
    let mut digest = Digest::new();
    digest.u32(peer.0);
    digest.u32(incarnation);
    digest.u8(status as u8);
    digest.summand()
}

#[cfg(test)]
mod tests {
    use super::*;

    const ME: PeerId = PeerId(0);

    fn at(seconds: u64) -> SimTime {
        SimTime::from_secs(seconds)
    }

    fn five() -> (Members, Stream) {
        let mut random = Stream::named(1, "test");
        let at_start = Members::at_start(&[0, 1, 2, 3, 4].map(|n| (PeerId(n), HostId(n))));
        let members = at_start.known_to(ME, &mut random);
        (members, random)
    }

    #[test]
    fn confirmations_by_two_others_shorten_a_suspicion() {
        // NET-116
        let (mut members, _) = five();
        let suspect = |members: &mut Members, now, from| members.suspect(at(now), PeerId(1), 1, PeerId(from));
        assert_eq!(suspect(&mut members, 0, 0), RumorOutcome::Suspected { until: at(24) });
        assert_eq!(suspect(&mut members, 1, 0), RumorOutcome::Old, "the same accuser again");
        let until = SimTime::from_millis(11_381);
        assert_eq!(suspect(&mut members, 1, 2), RumorOutcome::Suspected { until });
        assert_eq!(suspect(&mut members, 5, 3), RumorOutcome::Suspected { until: at(5) });
        assert_eq!(suspect(&mut members, 5, 4), RumorOutcome::Old, "there are enough confirmations");
        assert_eq!(
            members.verdict(at(5), PeerId(1)),
            Some(Rumor::Dead { peer: PeerId(1), incarnation: 1, from: ME })
        );
    }

    #[test]
    fn a_living_suspect_refutes_with_a_higher_incarnation() {
        // NET-117
        let (mut members, mut random) = five();
        assert_eq!(members.suspect(at(0), ME, 1, PeerId(2)), RumorOutcome::Accused { incarnation: 1 });
        members.suspect(at(0), PeerId(1), 1, PeerId(2));
        let alive = |members: &mut Members, random: &mut Stream, incarnation| {
            members.alive(at(1), (PeerId(1), HostId(1)), incarnation, random)
        };
        assert_eq!(alive(&mut members, &mut random, 1), RumorOutcome::Old);
        assert_eq!(alive(&mut members, &mut random, 2), RumorOutcome::News);
        assert_eq!(members.verdict(at(30), PeerId(1)), None);
    }

    #[test]
    fn dead_members_are_forgotten_after_half_a_minute_at_the_end_of_a_round_of_probes() {
        let (mut members, mut random) = five();
        members.dead(at(0), PeerId(1), 1, PeerId(2));
        for now in [30, 31] {
            let probed = (0..4).filter(|_| members.next_to_probe(at(now), &mut random).is_some()).count();
            assert!(probed >= 3);
        }
        assert!(members.get(PeerId(1)).is_none() && members.len() == 4);
    }

    #[test]
    fn every_round_probes_every_other_member_once() {
        let (mut members, mut random) = five();
        members.next_probe = members.order.len();
        for _ in 0..3 {
            let mut round: Vec<PeerId> =
                (0..4).filter_map(|_| members.next_to_probe(at(1), &mut random)).collect();
            round.sort();
            assert_eq!(round, [1, 2, 3, 4].map(PeerId));
        }
    }

    #[test]
    fn with_two_members_some_ticks_do_not_probe() {
        let mut random = Stream::named(1, "test");
        let at_start = Members::at_start(&[(ME, HostId(0)), (PeerId(1), HostId(1))]);
        let mut members = at_start.known_to(ME, &mut random);
        let ticks: Vec<bool> =
            (0..400).map(|_| members.next_to_probe(at(1), &mut random).is_some()).collect();
        let probes = ticks.iter().filter(|probed| **probed).count();
        assert!((200..400).contains(&probes), "{probes} of 400 ticks probed");
    }
}
