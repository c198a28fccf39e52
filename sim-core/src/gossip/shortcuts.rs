//! Omits packets, probes and exchanges that have no news when they begin.
//!
//! Each shortcut needs healthy links and processes that react at once. The receiver would ignore whatever is omitted.
use super::events::GossipEvent;
use super::message::{Purpose, TableEvent, TableRecord};
use super::peer::{Peer, PeerTimer, Recipients};
use super::{Gossip, Links, Payload, PeerId};
use crate::kernel::{SimDuration, SortedMap};
use crate::model::HostId;

impl<V: Payload> Gossip<V> {
    /// The records in a message that a peer does not have yet. It would ignore the others.
    pub(super) fn news_among<'a>(&self, events: &'a [TableEvent<V>], to: PeerId) -> Vec<&'a TableEvent<V>> {
        events.iter().filter(|event| !self.leaves_out || self.is_news_to(to, &event.record)).collect()
    }

    /// Removes the recipients for which a packet of records contains no news.
    pub(super) fn strike_out_informed(
        &self,
        from: HostId,
        records: &[TableEvent<V>],
        to: &mut Recipients,
        links: &impl Links,
    ) {
        // Recipients that get the packet in any case need not be checked for each record.
        let at_hand = |host: HostId| {
            let site = self.sites.get(host).filter(|site| site.frozen.is_none())?;
            site.process.filter(|_| links.is_smooth(from, host))
        };
        let mut informed = to.map(|host| host.and_then(at_hand));
        for peer in &mut informed {
            *peer = peer.filter(|peer| !records.iter().any(|event| self.is_news_to(*peer, &event.record)));
        }
        for (host, _) in to.iter_mut().zip(informed).filter(|(_, informed)| informed.is_some()) {
            *host = None;
        }
    }

    fn is_news_to(&self, peer: PeerId, record: &TableRecord<V>) -> bool {
        !self.versions.has(peer, record)
            && self.peers.get(peer).expect("a process runs").tables.is_news(record, &self.versions)
    }

    /// True if a probe is certain to be answered, and neither peer has rumors to send.
    pub(super) fn is_effortless(&self, by: PeerId, target: PeerId, links: &impl Links) -> bool {
        let Some(prober) = self.peers.get(by) else { return false };
        let Some(host) = self.host_of(target) else { return false };
        let Some(probed) = self.ready_peer(host) else { return false };
        probed.id == target
            && prober.holds_for_alive(target)
            && !prober.has_rumors()
            && !probed.has_rumors()
            && links.is_smooth(prober.host, host)
            && links.is_smooth(host, prober.host)
    }

    /// True if all processes that run know each other and the same records, and know no other process to be alive.
    pub(crate) fn is_agreed(&self) -> bool {
        let peers: Vec<&Peer<V>> = self.sites.ids().filter_map(|host| self.ready_peer(host)).collect();
        let mut sums = SortedMap::new();
        peers.iter().all(|peer| {
            peer.active_count() == peers.len()
                && !peer.members.has_suspects()
                && peer.tables.networks().all(|network| {
                    let sum = peer.tables.sum(network);
                    *sums.entry(network).or_insert(sum) == sum
                })
        })
    }

    /// Postpones all events but those that forget old tombstones and nodes.
    pub(crate) fn postpone(&mut self, by: SimDuration) {
        self.stop_deferring();
        let forgets = |event: &GossipEvent<V>| {
            matches!(event, GossipEvent::Timer { timer: PeerTimer::Reap | PeerTimer::ReapNodes, .. })
        };
        self.queue.postpone(by, |event| !forgets(event));
    }

    /// True if the process of another host reacts to each packet at once, and every packet gets through.
    pub(super) fn answers_at_once(&self, host: HostId, other: HostId, links: &impl Links) -> bool {
        links.is_smooth(host, other) && links.is_smooth(other, host) && self.ready_peer(other).is_some()
    }

    /// True if an exchange between two peers would tell neither of them anything new.
    pub(super) fn know_the_same(
        &self,
        caller: PeerId,
        callee: PeerId,
        purpose: &Purpose,
        links: &impl Links,
    ) -> bool {
        let (Some(caller), Some(callee)) = (self.peers.get(caller), self.peers.get(callee)) else {
            return false;
        };
        self.answers_at_once(caller.host, callee.host, links)
            && match purpose {
                Purpose::PushPull => caller.sees_the_same(callee),
                Purpose::BulkSync { networks, .. } => {
                    networks.iter().all(|network| caller.tables.sum(*network) == callee.tables.sum(*network))
                }
                Purpose::Ping => false,
            }
    }
}
