//! The reactions of a peer to packets, to rumors and to the state of others.
use super::super::members::{PeerStatus, RumorOutcome};
use super::super::message::{Datagram, FullState, Membership, PacketBody, Rumor, TableEvent};
use super::super::{Notice, Payload, PeerId};
use super::{NetworkNodeStatus, Peer, PeerEffects, PeerRng, PeerTimer};
use crate::kernel::SimTime;

impl<V: Payload> Peer<V> {
    /// Handles a packet. `news` are the records in it that may be new.
    pub(crate) fn receive(
        &mut self,
        datagram: &Datagram<V>,
        news: &[&TableEvent<V>],
        rng: &mut PeerRng,
        effects: &mut PeerEffects<V>,
    ) {
        let Datagram { from_host, body, rumors, .. } = datagram;
        match body {
            PacketBody::Gossip => {}
            PacketBody::Ping { number, target } if *target == self.id => {
                self.send_with_rumors(*from_host, PacketBody::Ack { number: *number }, effects);
            }
            // It is meant for an earlier process at this address.
            PacketBody::Ping { .. } => {}
            PacketBody::Ack { number } => self.receive_ack(*number, effects),
            PacketBody::IndirectPing { number, target, host } => {
                self.probe_for((*from_host, *number), (*target, *host), effects);
            }
            PacketBody::Nack { number } => self.receive_nack(*number),
            PacketBody::Records(_) => {
                for event in news {
                    self.tables.receive(effects.now, event, false, effects);
                }
            }
        }
        for rumor in rumors {
            self.receive_rumor(*rumor, rng, effects);
        }
        self.arm(effects);
    }

    /// Handles a rumor, or an observation of this peer itself.
    pub(crate) fn receive_rumor(&mut self, rumor: Rumor, rng: &mut PeerRng, effects: &mut PeerEffects<V>) {
        let now = effects.now;
        match rumor {
            Rumor::Alive { peer, host, incarnation } => {
                let outcome = self.members.alive(now, (peer, host), incarnation, &mut rng.probes);
                self.react(rumor, peer, outcome, rng, effects);
            }
            Rumor::Suspect { peer, incarnation, from } => {
                let outcome = self.members.suspect(now, peer, incarnation, from);
                self.react(rumor, peer, outcome, rng, effects);
            }
            Rumor::Dead { peer, incarnation, from } => {
                let outcome = self.members.dead(now, peer, incarnation, from);
                self.react(rumor, peer, outcome, rng, effects);
            }
            Rumor::Network { peer, network, version, leaves: leaving } => {
                let part = Membership { peer, network, version, leaving };
                let is_active = self.nodes.active(peer).is_some();
                if self.tables.receive_part(now, part, is_active, effects) {
                    self.network_rumors.push((peer, network), rumor.size_bytes(), rumor);
                }
            }
            Rumor::Node { peer, version, leaves } => {
                if self.receive_node(peer, version, leaves, effects) {
                    self.node_rumors.push((peer, version), rumor.size_bytes(), rumor);
                }
            }
        }
    }

    fn react(
        &mut self,
        rumor: Rumor,
        peer: PeerId,
        outcome: RumorOutcome,
        rng: &mut PeerRng,
        effects: &mut PeerEffects<V>,
    ) {
        match outcome {
            RumorOutcome::Old => return,
            RumorOutcome::Accused { incarnation } => {
                if !self.leaving {
                    self.refute(effects.now, incarnation, rng);
                }
                return;
            }
            RumorOutcome::News => {}
            RumorOutcome::Suspected { until } => effects.timers.push((until, PeerTimer::Suspicion(peer))),
            RumorOutcome::Joined => self.node_joined(peer, effects),
            // A peer that leaves does not react to its own departure.
            RumorOutcome::Gone { .. } if peer == self.id => {}
            RumorOutcome::Gone { left } => self.node_gone(peer, left, effects),
        }
        self.rumors.push(peer, rumor.size_bytes(), rumor);
    }

    /// Refutes a rumor with a higher incarnation. That this was necessary suggests that the peer is badly connected.
    fn refute(&mut self, now: SimTime, accused: u32, rng: &mut PeerRng) {
        self.incarnation = (self.incarnation + 1).max(accused + 1);
        self.members.set_self(now, self.host, self.incarnation, &mut rng.probes);
        self.worse(1);
        let alive = Rumor::Alive { peer: self.id, host: self.host, incarnation: self.incarnation };
        self.rumors.push(self.id, alive.size_bytes(), alive);
    }

    /// Handles the arrival of a member. A new one replaces an old one at the same address.
    fn node_joined(&mut self, peer: PeerId, effects: &mut PeerEffects<V>) {
        let host = self.members.get(peer).expect("it has joined").host;
        effects.notices.push(Notice::Joined { seen_by: self.id, peer, host });
        if !self.nodes.contains(peer)
            && let Some(earlier) = self.nodes.earlier_at(host, peer)
        {
            self.nodes.set(effects.now, earlier, host, NetworkNodeStatus::Left);
            self.tables.forget(earlier, effects);
        }
        self.nodes.set(effects.now, peer, host, NetworkNodeStatus::Active);
    }

    /// Handles the loss of a member that is dead or has left. Its records are dropped.
    fn node_gone(&mut self, peer: PeerId, left: bool, effects: &mut PeerEffects<V>) {
        let host = self.members.get(peer).expect("it was there").host;
        effects.notices.push(Notice::Gone { seen_by: self.id, peer, host, left });
        if self.nodes.active(peer).is_none() {
            return;
        }
        let was_complete = self.nodes.failed().is_empty();
        self.nodes.set(effects.now, peer, host, NetworkNodeStatus::Failed);
        self.tables.forget(peer, effects);
        self.arm_node_reaper(effects);
        if was_complete {
            self.arm_reconnect(effects);
        }
    }

    /// Handles the event that a node has joined, which changes nothing if it is active, or is about to leave.
    fn receive_node(
        &mut self,
        peer: PeerId,
        version: u64,
        leaves: bool,
        effects: &mut PeerEffects<V>,
    ) -> bool {
        self.tables.network_clock = self.tables.network_clock.max(version);
        let Some(node) = self.nodes.receive(peer, version) else { return false };
        let host = node.host;
        if node.status != NetworkNodeStatus::Active || !leaves || peer == self.id {
            return false;
        }
        self.nodes.set(effects.now, peer, host, NetworkNodeStatus::Left);
        self.tables.forget(peer, effects);
        true
    }

    /// Everything that this peer knows about members and networks.
    pub(crate) fn full_state(&self) -> FullState {
        FullState { members: self.members.states(), memberships: self.tables.memberships() }
    }

    /// Merges the state of another peer. Members that are dead to the other peer become suspect here, so that they
    /// can refute it.
    pub(crate) fn merge(&mut self, state: &FullState, rng: &mut PeerRng, effects: &mut PeerEffects<V>) {
        for member in &state.members {
            let (peer, incarnation) = (member.peer, member.incarnation);
            let rumor = match member.status {
                PeerStatus::Alive => Rumor::Alive { peer, host: member.host, incarnation },
                PeerStatus::Left => Rumor::Dead { peer, incarnation, from: peer },
                PeerStatus::Dead | PeerStatus::Suspect => Rumor::Suspect { peer, incarnation, from: self.id },
            };
            self.receive_rumor(rumor, rng, effects);
        }
        for part in &state.memberships {
            let is_active = self.nodes.active(part.peer).is_some();
            self.tables.receive_part(effects.now, *part, is_active, effects);
        }
        self.arm(effects);
    }

    /// Merges those records of another peer that may be new. `clock` is the Lamport time at which they were sent.
    pub(crate) fn receive_records(
        &mut self,
        clock: u64,
        news: &[&TableEvent<V>],
        effects: &mut PeerEffects<V>,
    ) {
        self.tables.witness(clock);
        for event in news {
            self.tables.receive(effects.now, event, true, effects);
        }
        self.arm(effects);
    }
}
