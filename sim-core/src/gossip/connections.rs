//! Connections between peers: how they are opened, and what is exchanged over them.
//!
//! It takes a round trip to open a connection, and half of one more until the first message arrives. If a host does
//! not answer, the request is repeated until the caller gives up. A host without the process refuses at once.
use std::sync::Arc;

use super::events::GossipEvent;
use super::limits::CONNECT_ATTEMPTS;
use super::message::{BulkSync, FullState, Purpose};
use super::peer::{Dial, Dialled};
use super::{Gossip, Links, Payload, PeerId};
use crate::kernel::{SimDuration, SimTime};
use crate::model::HostId;

/// A message that is sent over a connection.
#[derive(Clone, Debug)]
pub(super) enum StreamMessage<V> {
    PushPull(Arc<FullState>),
    PushPullReply(Arc<FullState>),
    BulkSync(Arc<BulkSync<V>>),
    /// Stands for records that the receiver already has.
    NothingNew,
    Ping,
    PingReply,
}

impl<V: Payload> Gossip<V> {
    /// Sends a request for a connection.
    pub(super) fn dial(&mut self, from: PeerId, dial: Box<Dial>, attempt: u8, links: &mut impl Links) {
        let now = self.now;
        let Some(here) = self.host_of(from) else { return };
        let there = dial.host;
        let site = self.sites.get(there).expect("the host was added");
        let (there_and_back, target) = (round_trip(now, here, there, links), site.process);
        let Some(leg) = there_and_back.filter(|_| site.powered) else {
            // There is no answer, so the request is repeated until the caller gives up.
            if let Some(pause) = CONNECT_ATTEMPTS.get(usize::from(attempt)) {
                let before = attempt
                    .checked_sub(1)
                    .map_or(SimDuration::ZERO, |last| CONNECT_ATTEMPTS[usize::from(last)]);
                let again = now + pause.saturating_sub(before);
                self.queue.push(again, GossipEvent::Dial { from, dial, attempt: attempt + 1 });
            }
            return;
        };
        let Dial { purpose, dialled, .. } = *dial;
        let Some(target) = target else {
            self.queue
                .push(now + leg.times(2), GossipEvent::Dialled { peer: from, dialled, succeeded: false });
            return;
        };
        let pointless = self.decides_early && self.know_the_same(from, target, &purpose, links);
        let arrives = now + leg.times(3);
        let message = match purpose {
            Purpose::PushPull if pointless => {
                self.queue
                    .push(now + leg.times(4), GossipEvent::Dialled { peer: from, dialled, succeeded: true });
                return;
            }
            Purpose::PushPull => {
                StreamMessage::PushPull(Arc::new(self.peers.get(from).expect("it dials").full_state()))
            }
            Purpose::Ping => StreamMessage::Ping,
            Purpose::BulkSync { networks, unsolicited } => {
                self.queue.push(arrives, GossipEvent::Dialled { peer: from, dialled, succeeded: true });
                if pointless && unsolicited {
                    StreamMessage::NothingNew
                } else {
                    let clock = self.peers.get_mut(from).expect("it dials").tables.tick();
                    let spares_known = self.decides_early && self.answers_at_once(here, there, links);
                    let receiver = spares_known.then_some(target);
                    let tables = &self.peers.get(from).expect("it dials").tables;
                    let records = tables.records_for(receiver, now, &networks, &self.versions);
                    StreamMessage::BulkSync(Arc::new(BulkSync { networks, clock, records, unsolicited }))
                }
            }
        };
        if matches!(message, StreamMessage::NothingNew) {
            // The other side opens a connection of its own for its answer.
            let answered = arrives + leg.times(3);
            self.queue.push(
                answered,
                GossipEvent::Arrival { to: from, from: target, dialled: Dialled::Answer, message },
            );
        } else {
            self.queue.push(arrives, GossipEvent::Arrival { to: target, from, dialled, message });
        }
    }

    /// Handles a message that arrives over a connection.
    pub(super) fn arrive(
        &mut self,
        to: PeerId,
        from: PeerId,
        dialled: Dialled,
        message: StreamMessage<V>,
        links: &mut impl Links,
    ) {
        match message {
            StreamMessage::PushPull(state) => {
                let local_state = Arc::new(self.peers.get(to).expect("it was addressed").full_state());
                self.reply(to, from, dialled, StreamMessage::PushPullReply(local_state), links);
                self.step(to, links, |peer, rng, effects| peer.merge(&state, rng, effects));
            }
            StreamMessage::PushPullReply(state) => self.step(to, links, |peer, rng, effects| {
                peer.merge(&state, rng, effects);
                peer.dialled(dialled, true, rng, effects);
            }),
            StreamMessage::BulkSync(sync) => {
                let news = self.news_among(&sync.records, to);
                self.step(to, links, |peer, rng, effects| {
                    peer.receive_records(sync.clock, &news, effects);
                    if sync.unsolicited {
                        peer.answer_records(from, &sync.networks, effects);
                    } else {
                        peer.records_came(from, rng, effects);
                    }
                });
            }
            StreamMessage::NothingNew => {
                self.step(to, links, |peer, rng, effects| peer.records_came(from, rng, effects));
            }
            StreamMessage::Ping => {
                // A process does not answer for its predecessor.
                if matches!(dialled, Dialled::Probe { target, .. } if target == to) {
                    self.reply(to, from, dialled, StreamMessage::PingReply, links);
                }
            }
            StreamMessage::PingReply => {
                self.step(to, links, |peer, rng, effects| peer.dialled(dialled, true, rng, effects));
            }
        }
    }

    /// Sends an answer over a connection.
    fn reply(
        &mut self,
        by: PeerId,
        to: PeerId,
        dialled: Dialled,
        message: StreamMessage<V>,
        links: &mut impl Links,
    ) {
        let (Some(here), Some(there)) = (self.host_of(by), self.host_of(to)) else { return };
        if let Some(delay) = links.answer(self.now, here, there) {
            self.queue.push(self.now + delay, GossipEvent::Arrival { to, from: by, dialled, message });
        }
    }
}

/// The longer of the delays in the two directions, if packets pass both ways.
fn round_trip(now: SimTime, here: HostId, there: HostId, links: &mut impl Links) -> Option<SimDuration> {
    let forth = links.connection(now, here, there)?;
    let back = links.answer(now, there, here)?;
    Some(forth.max(back))
}
