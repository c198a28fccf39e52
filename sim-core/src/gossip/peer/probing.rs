//! Probes of other members, directly and through helpers (spec networking 8.3).
use super::super::limits::{INDIRECT_PROBES, PROBE_INTERVAL, PROBE_TIMEOUT};
use super::super::members::PeerStatus;
use super::super::message::{PacketBody, Purpose, Rumor};
use super::super::{Notice, Payload, PeerId};
use super::{Dial, Dialled, Peer, PeerEffects, PeerRng, PeerTimer};
use crate::kernel::SimTime;
use crate::model::HostId;

/// A probe that has not been answered yet.
#[derive(Clone, Debug)]
pub(crate) struct Probe {
    number: u32,
    target: PeerId,
    host: HostId,
    began: SimTime,
    /// Number of helpers that will report if they get no answer either.
    helpers: u8,
    /// Number of helpers that have reported that they got no answer either.
    nacks: u8,
    /// The target has answered over a connection.
    reached_by_connection: bool,
}

/// A probe on behalf of another peer.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Relay {
    host: HostId,
    number: u32,
}

impl<V: Payload> Peer<V> {
    /// Chooses the next member to probe. None: this tick does not probe any, and the next one is scheduled.
    pub(crate) fn turn_to_probe(
        &mut self,
        rng: &mut PeerRng,
        effects: &mut PeerEffects<V>,
    ) -> Option<PeerId> {
        let target = self.members.next_to_probe(effects.now, &mut rng.probes);
        if target.is_none() {
            effects.timers.push((self.tick_after(effects.now, PROBE_INTERVAL), PeerTimer::Probe));
        }
        target
    }

    /// Counts a probe as answered at once, because nothing can prevent the answer.
    pub(crate) fn probe_without_effort(&mut self, effects: &mut PeerEffects<V>) {
        self.awareness = self.awareness.saturating_sub(1);
        effects.timers.push((self.tick_after(effects.now, PROBE_INTERVAL), PeerTimer::Probe));
    }

    /// Probes a member. If the probes of this peer have failed lately, it allows more time for the answer.
    pub(crate) fn probe(&mut self, target: PeerId, effects: &mut PeerEffects<V>) {
        let now = effects.now;
        self.numbers += 1;
        let number = self.numbers;
        let member = self.members.get(target).expect("members are probed");
        let (host, incarnation, status) = (member.host, member.incarnation, member.status);
        let limit = PROBE_INTERVAL.times(u64::from(self.awareness) + 1);
        let mut rumors = self.take_rumors(super::PACKET_BYTES - super::PROBE_BYTES, effects);
        if status == PeerStatus::Suspect {
            // A suspect learns of the suspicion with the probe.
            rumors.insert(0, Rumor::Suspect { peer: target, incarnation, from: self.id });
        }
        self.send(host, PacketBody::Ping { number, target }, rumors, effects);
        self.probe = Some(Probe {
            number,
            target,
            host,
            began: now,
            helpers: 0,
            nacks: 0,
            reached_by_connection: false,
        });
        effects.timers.push((now + PROBE_TIMEOUT, PeerTimer::ProbeTimeout(number)));
        effects.timers.push((now + limit, PeerTimer::ProbeDeadline(number)));
    }

    /// Called if there is no answer yet: asks others to probe the target, and tries to open a connection to it.
    pub(super) fn ask_others(&mut self, number: u32, rng: &mut PeerRng, effects: &mut PeerEffects<V>) {
        let Some(probe) = self.probe.as_ref().filter(|probe| probe.number == number) else { return };
        let (target, host) = (probe.target, probe.host);
        let helpers = self.members.draw(INDIRECT_PROBES, &mut rng.probes, |peer, member| {
            peer != target && member.status == PeerStatus::Alive
        });
        for helper in &helpers {
            let to = self.members.get(*helper).expect("members were drawn").host;
            self.send_with_rumors(to, PacketBody::IndirectPing { number, target, host }, effects);
        }
        if let Some(probe) = &mut self.probe {
            probe.helpers = helpers.len() as u8;
        }
        let dialled = Dialled::Probe { number, target };
        effects.dials.push(Dial { host, purpose: Purpose::Ping, dialled });
    }

    /// Handles the answer to a probe, which another peer may have requested.
    pub(super) fn receive_ack(&mut self, number: u32, effects: &mut PeerEffects<V>) {
        if let Some(Relay { host, number }) = self.relays.remove(&number) {
            return self.send_with_rumors(host, PacketBody::Ack { number }, effects);
        }
        if self.probe.as_ref().is_some_and(|probe| probe.number == number) {
            self.probe_succeeded(effects);
        }
    }

    /// Handles the report of a helper that got no answer either.
    pub(super) fn receive_nack(&mut self, number: u32) {
        if let Some(probe) = self.probe.as_mut().filter(|probe| probe.number == number) {
            probe.nacks += 1;
        }
    }

    /// Records that the target answers over a connection.
    pub(super) fn reached_by_connection(&mut self, number: u32) {
        if let Some(probe) = self.probe.as_mut().filter(|probe| probe.number == number) {
            probe.reached_by_connection = true;
        }
    }

    /// Probes a member on behalf of another peer.
    pub(super) fn probe_for(
        &mut self,
        asked_by: (HostId, u32),
        target: (PeerId, HostId),
        effects: &mut PeerEffects<V>,
    ) {
        self.numbers += 1;
        let number = self.numbers;
        self.relays.insert(number, Relay { host: asked_by.0, number: asked_by.1 });
        self.send_with_rumors(target.1, PacketBody::Ping { number, target: target.0 }, effects);
        effects.timers.push((effects.now + PROBE_TIMEOUT, PeerTimer::RelayTimeout(number)));
    }

    pub(super) fn relay_timeout(&mut self, number: u32, effects: &mut PeerEffects<V>) {
        if let Some(Relay { host, number }) = self.relays.remove(&number) {
            self.send_with_rumors(host, PacketBody::Nack { number }, effects);
        }
    }

    /// Handles the deadline of a probe. Missing reports of helpers suggest that this peer itself is badly connected.
    pub(super) fn probe_deadline(&mut self, number: u32, rng: &mut PeerRng, effects: &mut PeerEffects<V>) {
        let Some(probe) = self.probe.take_if(|probe| probe.number == number) else { return };
        if probe.reached_by_connection {
            self.probe = Some(probe);
            return self.probe_succeeded(effects);
        }
        let Probe { target, began, helpers, nacks, .. } = probe;
        self.worse(if helpers == 0 { 1 } else { helpers.saturating_sub(nacks) });
        effects.notices.push(Notice::ProbeFailed { by: self.id, target });
        effects.timers.push((self.turn_after(began, effects.now, PROBE_INTERVAL), PeerTimer::Probe));
        if let Some(member) = self.members.get(target) {
            let suspect = Rumor::Suspect { peer: target, incarnation: member.incarnation, from: self.id };
            self.receive_rumor(suspect, rng, effects);
        }
    }

    fn probe_succeeded(&mut self, effects: &mut PeerEffects<V>) {
        let Some(probe) = self.probe.take() else { return };
        self.awareness = self.awareness.saturating_sub(1);
        effects.timers.push((self.turn_after(probe.began, effects.now, PROBE_INTERVAL), PeerTimer::Probe));
    }
}
