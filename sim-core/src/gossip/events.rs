//! The event loop of gossip: an event is due, a peer acts, and its effects are carried out.
use std::sync::Arc;

use super::connections::StreamMessage;
use super::message::{Datagram, PacketBody};
use super::peer::{Dial, Dialled, Multicast, Peer, PeerEffects, PeerRng, PeerTimer};
use super::{Gossip, Links, Notice, Payload, PeerId};
use crate::model::HostId;

/// An event of gossip.
#[derive(Clone, Debug)]
pub(super) enum GossipEvent<V> {
    Timer {
        peer: PeerId,
        timer: PeerTimer,
    },
    Datagram {
        to: HostId,
        datagram: Box<Datagram<V>>,
    },
    /// An attempt to open a connection, either the first one or a repetition.
    Dial {
        from: PeerId,
        dial: Box<Dial>,
        attempt: u8,
    },
    /// A message arrives over a connection.
    Arrival {
        to: PeerId,
        from: PeerId,
        dialled: Dialled,
        message: StreamMessage<V>,
    },
    /// A connection has served its purpose, or was refused.
    Dialled {
        peer: PeerId,
        dialled: Dialled,
        succeeded: bool,
    },
}

impl<V: Payload> Gossip<V> {
    pub(super) fn handle(&mut self, event: GossipEvent<V>, links: &mut impl Links) {
        let addressed = match &event {
            GossipEvent::Timer { peer, .. }
            | GossipEvent::Dialled { peer, .. }
            | GossipEvent::Arrival { to: peer, .. } => Some(*peer),
            GossipEvent::Datagram { to, .. } => self.process(*to),
            // The operating system repeats requests for connections, whatever the state of the process.
            GossipEvent::Dial { .. } => None,
        };
        let merged = if let GossipEvent::Timer { peer, timer: PeerTimer::Reap } = event {
            self.reap_timers.take(self.now, peer)
        } else {
            0
        };
        if let Some(peer) = addressed {
            let Some(host) = self.host_of(peer) else { return };
            if let Some(backlog) = &mut self.sites.get_mut(host).expect("peers have hosts").frozen {
                return backlog.extend(std::iter::repeat_n(event, 1 + merged));
            }
        }
        match event {
            GossipEvent::Timer { peer, timer: PeerTimer::Probe } => self.probe(peer, links),
            GossipEvent::Timer { peer, timer: PeerTimer::Reap } => self.reap(peer, merged, links),
            GossipEvent::Timer { peer, timer } => {
                self.step(peer, links, |peer, rng, effects| peer.fire(timer, rng, effects));
            }
            GossipEvent::Datagram { datagram, .. } => {
                if let Some(peer) = addressed {
                    let news = if let PacketBody::Records(events) = &datagram.body {
                        self.news_among(events, peer)
                    } else {
                        Vec::new()
                    };
                    self.step(peer, links, |peer, rng, effects| {
                        peer.receive(&datagram, &news, rng, effects);
                    });
                }
            }
            GossipEvent::Dial { from, dial, attempt } => self.dial(from, dial, attempt, links),
            GossipEvent::Arrival { to, from, dialled, message } => {
                self.arrive(to, from, dialled, message, links)
            }
            GossipEvent::Dialled { peer, dialled, succeeded } => {
                self.step(peer, links, |peer, rng, effects| peer.dialled(dialled, succeeded, rng, effects));
            }
        }
    }

    /// Lets a peer check its tombstones. The timers that were merged with this one go on with the next one.
    fn reap(&mut self, id: PeerId, merged: usize, links: &mut impl Links) {
        let mut next = None;
        self.step(id, links, |peer, rng, effects| {
            peer.fire(PeerTimer::Reap, rng, effects);
            next = effects.timers.iter().find(|(_, timer)| *timer == PeerTimer::Reap).map(|(at, _)| *at);
        });
        if let Some(next) = next {
            self.reap_timers.merge(next, id, merged);
        }
    }

    /// Lets a peer act, and carries out its effects.
    pub(super) fn step(
        &mut self,
        id: PeerId,
        links: &mut impl Links,
        act: impl FnOnce(&mut Peer<V>, &mut PeerRng, &mut PeerEffects<V>),
    ) {
        let Some(peer) = self.peers.get_mut(id) else { return };
        let host = peer.host;
        let site = self.sites.get_mut(host).expect("peers have hosts");
        let mut effects = self.spare.take().unwrap_or_default();
        effects.now = self.now;
        peer.make_up_ticks(self.now, &mut site.rng);
        std::mem::swap(&mut self.versions, &mut effects.versions);
        act(peer, &mut site.rng, &mut effects);
        std::mem::swap(&mut self.versions, &mut effects.versions);
        self.stop_missed_deferring();
        self.reconsider(id, links);
        self.perform(id, host, &mut effects, links);
        self.spare = Some(effects);
    }

    fn perform(&mut self, id: PeerId, host: HostId, effects: &mut PeerEffects<V>, links: &mut impl Links) {
        let PeerEffects { now, timers, tick, datagrams, multicasts, dials, changes, notices, versions: _ } =
            effects;
        let now = *now;
        for (at, timer) in timers.drain(..) {
            if timer != PeerTimer::Reap || self.reap_timers.set(at, id) {
                self.queue.push(at, GossipEvent::Timer { peer: id, timer });
            }
        }
        if let Some(tick) = tick.take() {
            self.arm_tick(id, tick, links);
        }
        if datagrams.len() + multicasts.len() + dials.len() + changes.len() + notices.len() == 0 {
            return;
        }
        for (to, datagram) in datagrams.drain(..) {
            self.send(host, to, datagram, links);
        }
        for multicast in multicasts.drain(..) {
            self.send_all(host, multicast, links);
        }
        for dial in dials.drain(..) {
            self.queue.push(now, GossipEvent::Dial { from: id, dial: Box::new(dial), attempt: 0 });
        }
        self.changes.extend(changes.drain(..).map(|change| (now, host, change)));
        for notice in notices.drain(..) {
            self.notices.push((now, notice));
            if notice == (Notice::LeftCluster { peer: id }) {
                self.stop(now, host, true);
            }
        }
    }

    fn send(&mut self, from: HostId, to: HostId, datagram: Datagram<V>, links: &mut impl Links) {
        self.packets += 1;
        let [first, second] = links.datagram(self.now, from, to);
        if let Some(delay) = second {
            let datagram = Box::new(datagram.clone());
            self.queue.push(self.now + delay, GossipEvent::Datagram { to, datagram });
        }
        if let Some(delay) = first {
            self.queue.push(self.now + delay, GossipEvent::Datagram { to, datagram: Box::new(datagram) });
        }
    }

    /// Sends the same records to several hosts.
    fn send_all(&mut self, from: HostId, multicast: Multicast<V>, links: &mut impl Links) {
        let Multicast { records, mut to, .. } = multicast;
        if self.leaves_out {
            self.strike_out_informed(from, &records, &mut to, links);
        }
        let records: Option<Arc<[_]>> = to.iter().any(Option::is_some).then(|| records.into());
        for (host, records) in to.into_iter().flatten().zip(std::iter::repeat(records).flatten()) {
            let datagram =
                Datagram { from_host: from, body: PacketBody::Records(records), rumors: Vec::new() };
            self.send(from, host, datagram, links);
        }
    }

    fn probe(&mut self, id: PeerId, links: &mut impl Links) {
        let mut target = None;
        self.step(id, links, |peer, rng, effects| target = peer.turn_to_probe(rng, effects));
        let Some(target) = target else { return };
        if self.decides_early && self.is_effortless(id, target, links) {
            self.step(id, links, |peer, _, effects| peer.probe_without_effort(effects));
        } else {
            self.step(id, links, |peer, _, effects| peer.probe(target, effects));
        }
    }
}
