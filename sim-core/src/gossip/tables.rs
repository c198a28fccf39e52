//! The tables of one peer: the records of the networks in which it takes part, and the members of all networks (spec
//! networking 6.4, 8.1 and 8.2).
//!
//! As in the released engines, a node that fails takes its records and its memberships with it: the others drop them
//! until the node has returned and announces them again.
//!
//! All peers share the versions of the records, see [`Versions`].
use std::sync::Arc;

use super::broadcasts::{Broadcasts, USUAL_MESSAGES};
use super::group::Group;
use super::limits::{LEFT_NETWORK_LIFE, PACKET_BYTES, REAP_INTERVAL, TOMBSTONE_LIFE, retransmissions};
use super::message::{Membership, RecordKey, TableEvent, TableRecord};
use super::peer::{Multicast, PeerEffects, Recipients};
use super::versions::{VersionId, Versions, VersionsInOrder};
use super::{Payload, PeerId, TableChange};
use crate::kernel::{Digest, SimDuration, SimTime, SortedMap, SortedSet, StateDigest};
use crate::model::NetworkId;

/// A tombstone that expires this soon is dropped: at the next check, it would not have a whole second left to send.
const TOMBSTONE_MARGIN: SimDuration = SimDuration::from_secs(REAP_INTERVAL.as_secs() + 1);
/// Bytes for each message that is combined with others in a packet.
const COMPOUND_OVERHEAD: u32 = 4;

/// The deletion of an unknown record is passed on if its tombstone lives longer than this.
const PASSED_ON_ABOVE: SimDuration = SimDuration::from_nanos(TOMBSTONE_LIFE.as_nanos() / 6);

/// A network in which the peer itself takes part.
#[derive(Clone, Debug)]
struct Joined<V> {
    /// Records of other peers are passed on once the first bulk sync is complete.
    in_sync: bool,
    /// When the tombstones of deleted records are dropped.
    tombstones: SortedMap<VersionId, SimTime>,
    /// The entries of `tombstones`, ordered by the time at which they are dropped.
    expiries: SortedSet<(SimTime, VersionId)>,
    /// Sum over the hashes of all records, to compare the state of two peers quickly.
    sum: u64,
    /// The peer's own versions are sent before those of others.
    own: Broadcasts<RecordKey, TableEvent<V>>,
    relayed: Broadcasts<RecordKey, TableEvent<V>>,
    /// False until a version leaves the table. Until then, no record is relayed twice.
    has_dropped: bool,
}

/// Records and memberships of one peer.
#[derive(Clone, Debug)]
pub(super) struct Tables<V> {
    own: PeerId,
    /// Lamport time of the records.
    clock: u64,
    /// Lamport time of nodes and networks.
    pub(super) network_clock: u64,
    joined: SortedMap<NetworkId, Joined<V>>,
    groups: SortedMap<NetworkId, Group>,
    /// No tombstone expires before this time.
    first_expiry: Option<SimTime>,
}

impl<V: Payload> Tables<V> {
    pub(super) fn new(own: PeerId) -> Self {
        Tables {
            own,
            clock: 0,
            network_clock: 0,
            joined: SortedMap::new(),
            groups: SortedMap::new(),
            first_expiry: None,
        }
    }

    /// Adds a network whose members have taken part and been in sync since before the run began.
    pub(super) fn set_up(&mut self, group: &Group, versions: &mut Versions<V>) {
        self.network_clock = 1;
        if group.contains(self.own) {
            self.joined.insert(group.network(), Joined::new(true));
            versions.join(self.own, group.network());
        }
        self.groups.insert(group.network(), group.clone());
    }

    /// The members of a network, as far as this peer knows them.
    pub(super) fn group(&self, network: NetworkId) -> &[PeerId] {
        self.groups.get(&network).map_or(&[], Group::members)
    }

    /// The networks in which this peer takes part.
    pub(super) fn networks(&self) -> impl Iterator<Item = NetworkId> + '_ {
        self.joined.keys().copied()
    }

    /// The networks in which both this peer and another one take part.
    pub(super) fn common_networks(&self, with: PeerId) -> Vec<NetworkId> {
        self.networks().filter(|network| self.takes_part(with, *network)).collect()
    }

    /// The sum over all known memberships.
    pub(super) fn parts_sum(&self) -> u64 {
        self.groups.values().map(Group::sum).fold(0, u64::wrapping_add)
    }

    /// The sum over the records of a network.
    pub(super) fn sum(&self, network: NetworkId) -> Option<u64> {
        self.joined.get(&network).map(|joined| joined.sum)
    }

    /// The live records of a network, in the order of their keys.
    pub(super) fn records<'a>(
        &'a self,
        network: NetworkId,
        versions: &'a Versions<V>,
    ) -> impl Iterator<Item = (RecordKey, &'a V)> {
        let mut records: Vec<_> = versions.lacking(network, self.own, None).collect();
        records.sort_unstable_by_key(|record| record.key);
        records.into_iter().filter(|record| !record.deleted).map(|record| (record.key, &record.value))
    }

    /// True if this is another peer's record in a version that is newer than the known one, or a revived one.
    pub(super) fn is_news(&self, record: &TableRecord<V>, versions: &Versions<V>) -> bool {
        let known = || versions.find(self.own, record.network, record.key);
        match record.owner == self.own {
            true => self.is_revived(record, versions),
            false => known().is_none_or(|known| known.version < record.version),
        }
    }

    /// True for a record of this peer from before it last left the network, which a late message has brought back.
    fn is_revived(&self, record: &TableRecord<V>, versions: &Versions<V>) -> bool {
        record.owner == self.own
            && !record.deleted
            && self.takes_part(self.own, record.network)
            && versions.find(self.own, record.network, record.key).is_none()
    }

    /// Joins a network, and returns the version of this event. Records from before it last left became tombstones then (spec
    /// networking 8.1). They are only created when they matter: here, and when such a record comes back.
    pub(super) fn join(&mut self, now: SimTime, network: NetworkId, versions: &mut Versions<V>) -> u64 {
        self.network_clock += 1;
        let (own_id, version) = (self.own, self.network_clock);
        self.group_mut(network).join(own_id, version);
        if !self.joined.contains_key(&network) {
            self.joined.insert(network, Joined::new(false));
            versions.join(own_id, network);
            for (key, value) in versions.live_records(own_id, network) {
                self.put_own((network, key), value, Some(now + TOMBSTONE_LIFE), versions);
            }
        }
        version
    }

    /// Records that the first bulk sync after joining a network is complete.
    pub(super) fn set_in_sync(&mut self, network: NetworkId) {
        if let Some(joined) = self.joined.get_mut(&network) {
            joined.in_sync = true;
        }
    }

    /// Leaves a network and drops its records. Returns the version of this event.
    pub(super) fn leave(&mut self, now: SimTime, network: NetworkId, versions: &mut Versions<V>) -> u64 {
        self.network_clock += 1;
        let (own_id, version) = (self.own, self.network_clock);
        let until = now + LEFT_NETWORK_LIFE;
        self.group_mut(network).leave(own_id, version, until);
        self.expires(Some(until));
        self.leave_table(network, versions);
        version
    }

    /// Creates a new version of a record of this peer.
    pub(super) fn publish(
        &mut self,
        network: NetworkId,
        key: RecordKey,
        value: V,
        versions: &mut Versions<V>,
    ) {
        self.put_own((network, key), value, None, versions);
    }

    /// Deletes a record of this peer. Its tombstone stays for half an hour.
    pub(super) fn withdraw(
        &mut self,
        now: SimTime,
        network: NetworkId,
        key: RecordKey,
        versions: &mut Versions<V>,
    ) {
        let known = versions.find(self.own, network, key).filter(|known| !known.deleted);
        if let Some(value) = known.map(|known| known.value.clone()) {
            self.put_own((network, key), value, Some(now + TOMBSTONE_LIFE), versions);
        }
    }

    fn put_own(
        &mut self,
        (network, key): (NetworkId, RecordKey),
        value: V,
        expires: Option<SimTime>,
        versions: &mut Versions<V>,
    ) {
        self.expires(expires);
        let Some(joined) = self.joined.get_mut(&network) else { return };
        self.clock += 1;
        let deleted = expires.is_some();
        let id = versions.mint(network);
        let record = TableRecord::new(id, (network, key), (self.own, self.clock), value, deleted);
        let record = Arc::new(record);
        let residual = if deleted { TOMBSTONE_LIFE } else { SimDuration::ZERO };
        let known = versions.find(self.own, network, key).cloned();
        joined.replace(known.as_deref(), &record, expires);
        versions.replace(self.own, known.as_deref(), &record);
        joined.own.push(key, record.size_bytes, TableEvent { record, residual });
    }

    /// Handles a version of a record. It takes effect if it is newer than the known one, and if its owner takes part
    /// in the network.
    pub(super) fn receive(
        &mut self,
        now: SimTime,
        event: &TableEvent<V>,
        by_sync: bool,
        effects: &mut PeerEffects<V>,
    ) {
        let TableRecord { network, key, owner, version, deleted, .. } = *event.record;
        let PeerEffects { versions, changes, .. } = effects;
        self.clock = self.clock.max(version);
        if self.is_revived(&event.record, versions) {
            let value = event.record.value.clone();
            return self.put_own((network, key), value, Some(now + TOMBSTONE_LIFE), versions);
        }
        let Some(joined) = self.joined.get_mut(&network) else { return };
        let known = versions.find(self.own, network, key);
        if known.is_some_and(|known| known.version >= version) {
            return;
        }
        let takes_part = self.groups.get(&network).is_some_and(|group| group.contains(owner));
        if owner == self.own || !takes_part {
            return;
        }
        let known = known.cloned();
        let expires = deleted.then(|| now + event.residual);
        self.first_expiry = self.first_expiry.into_iter().chain(expires).min();
        joined.replace(known.as_deref(), &event.record, expires);
        versions.replace(self.own, known.as_deref(), &event.record);
        // The deletion of an unknown record is passed on only if it may be news to others.
        let unknown_deleted = known.is_none() && deleted;
        if joined.in_sync && (!unknown_deleted || by_sync && event.residual > PASSED_ON_ABOVE) {
            joined.relay(event, by_sync);
        }
        let previous = known.filter(|known| !known.deleted).map(|known| known.value.clone());
        let current = (!deleted).then(|| event.record.value.clone());
        if previous.is_some() || current.is_some() {
            changes.push(TableChange { network, key, previous, current });
        }
    }

    /// Advances the Lamport time to that of another peer's records.
    pub(super) fn witness(&mut self, clock: u64) {
        self.clock = self.clock.max(clock);
    }

    /// Handles a change of a peer's membership in a network. Returns true if it is news.
    pub(super) fn receive_part(
        &mut self,
        now: SimTime,
        part: Membership,
        is_active: bool,
        effects: &mut PeerEffects<V>,
    ) -> bool {
        let Membership { peer, network, version, leaving } = part;
        self.network_clock = self.network_clock.max(version);
        if peer == self.own {
            return false;
        }
        match self.groups.get(&network).and_then(|group| group.version(peer)) {
            Some(known) if known >= version => return false,
            None if leaving || !is_active => return false,
            Some(_) | None => {}
        }
        if leaving {
            let until = now + LEFT_NETWORK_LIFE;
            self.group_mut(network).leave(peer, version, until);
            self.expires(Some(until));
            self.forget_records(peer, Some(network), effects);
        } else {
            self.group_mut(network).join(peer, version);
        }
        true
    }

    /// Drops the records and memberships of a peer that is gone. A peer that considers itself gone continues to
    /// announce its own memberships: otherwise those that have lost it would never accept its records again (spec
    /// networking 8.4).
    pub(super) fn forget(&mut self, peer: PeerId, effects: &mut PeerEffects<V>) {
        self.forget_records(peer, None, effects);
        let is_own = peer == self.own;
        self.groups
            .values_mut()
            .for_each(|group| if is_own { group.unlist(peer) } else { group.forget(peer) });
    }

    /// All known memberships.
    pub(super) fn memberships(&self) -> Vec<Membership> {
        self.groups.values().flat_map(Group::memberships).collect()
    }

    /// Advances the Lamport time for a message with records, and returns it.
    pub(super) fn tick(&mut self) -> u64 {
        self.clock += 1;
        self.clock
    }

    /// All records of some networks, but not those that `receiver` has.
    pub(super) fn records_for(
        &self,
        receiver: Option<PeerId>,
        now: SimTime,
        networks: &[NetworkId],
        versions: &Versions<V>,
    ) -> Vec<TableEvent<V>> {
        let mut events = Vec::new();
        for (network, joined) in networks.iter().filter_map(|id| Some((*id, self.joined.get(id)?))) {
            let first = events.len();
            let lacking = versions.lacking(network, self.own, receiver);
            // The receiver may drop a tombstone before the message arrives.
            let tombstones = joined.tombstones.keys().map(|id| versions.get(network, *id));
            let tombstones =
                tombstones.filter(|record| receiver.is_some_and(|peer| versions.has(peer, record)));
            events.extend(lacking.chain(tombstones).map(|record| {
                let left =
                    joined.tombstones.get(&record.id).map_or(0, |expires| expires.since(now).as_secs());
                TableEvent { record: Arc::clone(record), residual: SimDuration::from_secs(left) }
            }));
            events[first..].sort_by_cached_key(|event| event.record.key);
        }
        events
    }

    /// True if the next tick has something to send.
    pub(super) fn has_queued(&self) -> bool {
        self.joined.values().any(Joined::has_queued)
    }

    /// Takes what is sent with one tick, network by network. The recipients are still missing.
    pub(super) fn take_packets(&mut self, into: &mut Vec<Multicast<V>>) {
        for (network, joined) in self.joined.iter_mut().filter(|(_, joined)| joined.has_queued()) {
            let limit = retransmissions(self.groups.get(network).map_or(0, |group| group.members().len()));
            let (mut records, mut room) = (Vec::with_capacity(USUAL_MESSAGES), PACKET_BYTES);
            joined.own.take(&mut room, COMPOUND_OVERHEAD, limit, &mut records);
            joined.relayed.take(&mut room, COMPOUND_OVERHEAD, limit, &mut records);
            into.push(Multicast { network: *network, records, to: Recipients::default() });
        }
    }

    /// True if everything that is queued fits into one packet per network, and all members have it already.
    pub(super) fn is_old_news(&self, versions: &mut Versions<V>) -> bool {
        self.joined.values().filter(|joined| joined.has_queued()).all(|joined| {
            let mut queued = joined.own.messages().chain(joined.relayed.messages());
            joined.fits_packet() && queued.all(|event| versions.rely_on_all(&event.record))
        })
    }

    /// Counts everything that is queued as sent with one tick. It must fit into one packet per network.
    pub(super) fn skip_packets(&mut self) -> impl Iterator<Item = NetworkId> + '_ {
        let queued = self.joined.iter_mut().filter(|(_, joined)| joined.has_queued());
        queued.map(|(network, joined)| {
            let limit = retransmissions(self.groups.get(network).map_or(0, |group| group.members().len()));
            joined.own.skip(limit);
            joined.relayed.skip(limit);
            *network
        })
    }

    /// The earliest time at which a tombstone may expire.
    pub(super) fn first_expiry(&self) -> Option<SimTime> {
        self.first_expiry
    }

    /// Drops the tombstones that expire before the next check.
    pub(super) fn reap(&mut self, now: SimTime, versions: &mut Versions<V>) {
        let limit = now + TOMBSTONE_MARGIN;
        for (network, joined) in &mut self.joined {
            while let Some((_, id)) =
                joined.expiries.first().copied().filter(|(expires, _)| *expires <= limit)
            {
                let record = Arc::clone(versions.get(*network, id));
                joined.remove(&record);
                versions.remove(self.own, &record, true);
            }
        }
        self.groups.values_mut().for_each(|group| group.reap(limit));
        let tombstones = self.joined.values().filter_map(|joined| Some(joined.expiries.first()?.0));
        self.first_expiry = tombstones.chain(self.groups.values().filter_map(Group::first_expiry)).min();
    }

    fn expires(&mut self, at: Option<SimTime>) {
        self.first_expiry = self.first_expiry.into_iter().chain(at).min();
    }

    /// Leaves all networks, because the process has ended.
    pub(super) fn leave_all(&mut self, versions: &mut Versions<V>) {
        let networks: Vec<NetworkId> = self.joined.keys().copied().collect();
        networks.into_iter().for_each(|network| self.leave_table(network, versions));
    }

    fn leave_table(&mut self, network: NetworkId, versions: &mut Versions<V>) {
        if self.joined.remove(&network).is_some() {
            versions.leave(self.own, network);
        }
    }

    /// True if a peer is in the group of a network.
    pub(super) fn takes_part(&self, peer: PeerId, network: NetworkId) -> bool {
        self.groups.get(&network).is_some_and(|group| group.contains(peer))
    }

    fn group_mut(&mut self, network: NetworkId) -> &mut Group {
        self.groups.entry(network).or_insert_with(|| Group::new(network))
    }

    fn forget_records(&mut self, owner: PeerId, network: Option<NetworkId>, effects: &mut PeerEffects<V>) {
        let PeerEffects { versions, changes, .. } = effects;
        for (id, joined) in &mut self.joined {
            if network.is_some_and(|network| network != *id) {
                continue;
            }
            for record in versions.of_owner(owner, self.own, *id) {
                joined.remove(&record);
                versions.remove(self.own, &record, true);
                if !record.deleted {
                    let previous = Some(record.value.clone());
                    changes.push(TableChange { network: *id, key: record.key, previous, current: None });
                }
            }
        }
    }

    /// Adds the tables to the state hash.
    pub(super) fn digest(&self, versions: &VersionsInOrder<'_, V>, digest: &mut Digest) {
        let Self { own, clock, network_clock, joined, groups, first_expiry } = self;
        own.digest(digest);
        digest.u64(*clock);
        digest.u64(*network_clock);
        digest.u64(joined.len() as u64);
        for (network, joined) in joined {
            network.digest(digest);
            joined.digest(versions.of_peer(*own, *network), digest);
        }
        groups.digest(digest);
        first_expiry.digest(digest);
    }
}

impl<V: Payload> Joined<V> {
    fn new(in_sync: bool) -> Self {
        let (own, relayed) = (Broadcasts::new(), Broadcasts::new());
        Joined {
            in_sync,
            tombstones: SortedMap::new(),
            expiries: SortedSet::new(),
            sum: 0,
            own,
            relayed,
            has_dropped: false,
        }
    }

    fn has_queued(&self) -> bool {
        !self.own.is_empty() || !self.relayed.is_empty()
    }

    fn fits_packet(&self) -> bool {
        let bytes = self.own.packed_bytes(COMPOUND_OVERHEAD) + self.relayed.packed_bytes(COMPOUND_OVERHEAD);
        bytes <= u64::from(PACKET_BYTES)
    }

    /// Stores a version of a record instead of the known one.
    fn replace(&mut self, known: Option<&TableRecord<V>>, by: &TableRecord<V>, expires: Option<SimTime>) {
        self.sum = self.sum.wrapping_add(by.hash);
        if let Some(expires) = expires {
            self.tombstones.insert(by.id, expires);
            self.expiries.insert((expires, by.id));
        }
        known.into_iter().for_each(|known| self.remove(known));
    }

    fn remove(&mut self, record: &TableRecord<V>) {
        self.sum = self.sum.wrapping_sub(record.hash);
        if let Some(expires) = self.tombstones.remove(&record.id) {
            self.expiries.remove(&(expires, record.id));
        }
        self.has_dropped = true;
    }

    fn relay(&mut self, event: &TableEvent<V>, by_sync: bool) {
        if by_sync && self.relayed.len() > super::limits::QUEUE_MAX_ON_SYNC {
            return;
        }
        let TableRecord { key, size_bytes, .. } = *event.record;
        if self.has_dropped {
            self.relayed.push(key, size_bytes, event.clone());
        } else {
            self.relayed.push_first(key, size_bytes, event.clone());
        }
    }

    /// Adds the tables of a network to the state hash, with these records.
    fn digest(&self, records: Vec<&TableRecord<V>>, digest: &mut Digest) {
        // The sum follows from the records.
        let Self { in_sync, tombstones, expiries: _, sum: _, own, relayed, has_dropped: _ } = self;
        digest.bool(*in_sync);
        digest.u64(records.len() as u64);
        for record in records {
            record.digest(digest);
            tombstones.get(&record.id).copied().digest(digest);
        }
        own.digest(digest);
        relayed.digest(digest);
    }
}

#[cfg(test)]
mod tests;
