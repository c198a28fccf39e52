//! The versions of records that peers have.
//!
//! What all nodes know alike is kept here once: the table of a peer is only a set of versions.
use std::sync::Arc;

use super::PeerId;
use super::message::{RecordKey, TableRecord};
use crate::kernel::{BitSet, SortedMap};
use crate::model::{IdMap, NetworkId, ObjectId};

/// Number of a version, among all versions of all records of its network.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct VersionId(u32);

impl ObjectId for VersionId {
    fn from_index(index: usize) -> Self {
        VersionId(u32::try_from(index).expect("a network has fewer than four billion versions"))
    }

    fn index(self) -> usize {
        self.0 as usize
    }
}

/// The versions of all networks.
#[derive(Clone, Debug)]
pub(super) struct Versions<V> {
    networks: IdMap<NetworkId, NetworkVersions<V>>,
    /// True if a peer lacks a version on which postponed ticks rely.
    is_missed: bool,
}

/// The versions of one network.
#[derive(Clone, Debug)]
struct NetworkVersions<V> {
    /// What each process that takes part has: one version for each record.
    tables: IdMap<PeerId, BitSet>,
    /// The number of the next version.
    next: u32,
    /// The versions that any peer has.
    versions: IdMap<VersionId, KnownVersion<V>>,
    of_record: IdMap<RecordKey, VersionsOfRecord>,
    of_owner: SortedMap<PeerId, Vec<VersionId>>,
}

/// A version that some peers have.
#[derive(Clone, Debug)]
struct KnownVersion<V> {
    record: Arc<TableRecord<V>>,
    /// Number of peers that have it.
    holders: u32,
    /// True if postponed ticks rely on the fact that all peers have it.
    relied_on: bool,
}

/// The versions of a record that any peer has. There is nearly always one.
#[derive(Clone, Debug)]
struct VersionsOfRecord {
    latest: VersionId,
    others: Vec<VersionId>,
}

/// The versions of each network, in the order of their keys.
#[derive(Debug)]
pub(super) struct VersionsInOrder<'a, V> {
    versions: &'a Versions<V>,
    networks: SortedMap<NetworkId, Vec<&'a TableRecord<V>>>,
}

impl<'a, V> VersionsInOrder<'a, V> {
    /// The table of a peer.
    pub(super) fn of_peer(&self, peer: PeerId, network: NetworkId) -> Vec<&'a TableRecord<V>> {
        let all = self.networks.get(&network).into_iter().flatten();
        all.copied().filter(|record| self.versions.has(peer, record)).collect()
    }
}

impl<V> Default for Versions<V> {
    fn default() -> Self {
        Versions { networks: IdMap::new(), is_missed: false }
    }
}

impl<V> NetworkVersions<V> {
    /// The versions that any peer has, in the order of their keys.
    fn in_order(&self) -> Vec<&TableRecord<V>> {
        let mut records: Vec<_> = self.versions.values().map(|known| &*known.record).collect();
        records.sort_unstable_by_key(|record| record.key);
        records
    }
}

impl<V> Versions<V> {
    /// A process takes part in a network from now on. Its table is empty.
    pub(super) fn join(&mut self, peer: PeerId, network: NetworkId) {
        self.network(network).tables.insert(peer, BitSet::default());
        self.is_missed = true;
    }

    /// A process leaves a network and drops its table.
    pub(super) fn leave(&mut self, peer: PeerId, network: NetworkId) {
        let table = self.network(network).tables.remove(peer).expect("only members leave a network");
        table.iter().for_each(|id| self.release(network, VersionId::from_index(id), true));
    }

    /// The number of a new version.
    pub(super) fn mint(&mut self, network: NetworkId) -> VersionId {
        let next = &mut self.network(network).next;
        *next += 1;
        VersionId(*next - 1)
    }

    /// A version that some peer has.
    pub(super) fn get(&self, network: NetworkId, id: VersionId) -> &Arc<TableRecord<V>> {
        let known = self.networks.get(network).and_then(|network| network.versions.get(id));
        &known.expect("a version is kept while any peer has it").record
    }

    /// True if the table of a peer has this version.
    pub(super) fn has(&self, peer: PeerId, record: &TableRecord<V>) -> bool {
        let table = self.networks.get(record.network).and_then(|network| network.tables.get(peer));
        table.is_some_and(|table| table.contains(record.id.index()))
    }

    /// The version of a record that is in the table of a peer.
    pub(super) fn find(
        &self,
        peer: PeerId,
        network: NetworkId,
        key: RecordKey,
    ) -> Option<&Arc<TableRecord<V>>> {
        let NetworkVersions { tables, of_record, .. } = self.networks.get(network)?;
        let (table, of_record) = (tables.get(peer)?, of_record.get(key)?);
        let mut ids = std::iter::once(&of_record.latest).chain(&of_record.others);
        let id = ids.find(|id| table.contains(id.index()))?;
        Some(self.get(network, *id))
    }

    /// The versions that a peer has and another one lacks, in no particular order.
    pub(super) fn lacking(
        &self,
        network: NetworkId,
        peer: PeerId,
        other: Option<PeerId>,
    ) -> impl Iterator<Item = &Arc<TableRecord<V>>> {
        let table = |peer| self.networks.get(network).and_then(|network| network.tables.get(peer));
        let others = other.and_then(table).unwrap_or(BitSet::EMPTY);
        let lacking = table(peer).into_iter().flat_map(|table| table.without(others));
        lacking.map(move |id| self.get(network, VersionId::from_index(id)))
    }

    /// All versions, for the state hash.
    pub(super) fn in_order(&self) -> VersionsInOrder<'_, V> {
        let networks = self.networks.iter().map(|(id, network)| (id, network.in_order())).collect();
        VersionsInOrder { versions: self, networks }
    }

    /// The versions of an owner's records that are in the table of a peer, in the order of their keys.
    pub(super) fn of_owner(
        &self,
        owner: PeerId,
        peer: PeerId,
        network: NetworkId,
    ) -> Vec<Arc<TableRecord<V>>> {
        let owned = self.networks.get(network).and_then(|network| network.of_owner.get(&owner));
        let owned = owned.into_iter().flatten().map(|id| self.get(network, *id));
        let mut owned: Vec<_> = owned.filter(|record| self.has(peer, record)).cloned().collect();
        owned.sort_unstable_by_key(|record| record.key);
        owned
    }

    /// The records of an owner that any peer has in a version that is not deleted.
    pub(super) fn live_records(&self, owner: PeerId, network: NetworkId) -> SortedMap<RecordKey, V>
    where
        V: Clone,
    {
        let owned = self.networks.get(network).and_then(|network| network.of_owner.get(&owner));
        let owned = owned.into_iter().flatten().map(|id| self.get(network, *id));
        owned.filter(|record| !record.deleted).map(|record| (record.key, record.value.clone())).collect()
    }

    /// Adds a version to the table of a peer.
    fn put(&mut self, peer: PeerId, record: &Arc<TableRecord<V>>) {
        let NetworkVersions { tables, versions, of_record, of_owner, .. } = self.network(record.network);
        tables.get_mut(peer).expect("only members have a table").insert(record.id.index());
        if let Some(known) = versions.get_mut(record.id) {
            known.holders += 1;
            return;
        }
        versions.insert(record.id, KnownVersion { record: Arc::clone(record), holders: 1, relied_on: false });
        of_owner.entry(record.owner).or_default().push(record.id);
        if let Some(of_record) = of_record.get_mut(record.key) {
            let before = std::mem::replace(&mut of_record.latest, record.id);
            of_record.others.push(before);
        } else {
            of_record.insert(record.key, VersionsOfRecord { latest: record.id, others: Vec::new() });
        }
    }

    /// Stores a version in the table of a peer, instead of the known one.
    pub(super) fn replace(&mut self, peer: PeerId, known: Option<&TableRecord<V>>, by: &Arc<TableRecord<V>>) {
        self.put(peer, by);
        known.into_iter().for_each(|known| self.remove(peer, known, false));
    }

    /// Removes a version from the table of a peer. `for_good`: the table has no newer one.
    pub(super) fn remove(&mut self, peer: PeerId, record: &TableRecord<V>, for_good: bool) {
        let table = self.network(record.network).tables.get_mut(peer).expect("only members have a table");
        table.remove(record.id.index());
        self.release(record.network, record.id, for_good);
    }

    fn release(&mut self, network: NetworkId, id: VersionId, for_good: bool) {
        let NetworkVersions { versions, of_record, of_owner, .. } = self.network(network);
        let known = versions.get_mut(id).expect("a peer had the version");
        known.holders -= 1;
        let is_missed = for_good && std::mem::take(&mut known.relied_on);
        if known.holders == 0 {
            let record = versions.remove(id).expect("found above").record;
            let owned = of_owner.get_mut(&record.owner).expect("it had this version");
            owned.retain(|other| *other != id);
            if owned.is_empty() {
                of_owner.remove(&record.owner);
            }
            let versions = of_record.get_mut(record.key).expect("it had this version");
            if versions.latest != id {
                versions.others.retain(|other| *other != id);
            } else if let Some(before) = versions.others.pop() {
                versions.latest = before;
            } else {
                of_record.remove(record.key);
            }
        }
        self.is_missed |= is_missed;
    }

    /// True if all members of a network have this version of a record or a newer one.
    /// [`Versions::take_missed`] reports when that may end.
    pub(super) fn rely_on_all(&mut self, record: &TableRecord<V>) -> bool {
        let NetworkVersions { tables, versions, of_record, .. } = self.network(record.network);
        let Some(of_record) = of_record.get(record.key) else { return false };
        let known = versions.get_mut(of_record.latest).expect("a version is kept while any peer has it");
        let all = record.version <= known.record.version && tables.len() == known.holders as usize;
        known.relied_on |= all;
        all
    }

    /// True if postponed ticks may have relied on something that has changed since the last call.
    pub(super) fn take_missed(&mut self) -> bool {
        std::mem::take(&mut self.is_missed)
    }

    fn network(&mut self, network: NetworkId) -> &mut NetworkVersions<V> {
        self.networks.get_or_insert_with(network, || NetworkVersions {
            tables: IdMap::new(),
            next: 0,
            versions: IdMap::new(),
            of_record: IdMap::new(),
            of_owner: SortedMap::new(),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::gossip::Payload;

    const NETWORK: NetworkId = NetworkId(0);
    const KEY: RecordKey = RecordKey(7);
    const PEERS: [PeerId; 2] = [PeerId(0), PeerId(70)];

    #[derive(Clone, Debug)]
    struct Nothing;

    impl Payload for Nothing {
        fn size_bytes(&self) -> u32 {
            0
        }
    }

    /// Versions in a network of two peers.
    fn versions() -> Versions<Nothing> {
        let mut versions = Versions::default();
        PEERS.iter().for_each(|peer| versions.join(*peer, NETWORK));
        versions.take_missed();
        versions
    }

    /// A new version of a record of the first peer.
    fn record(versions: &mut Versions<Nothing>, version: u64) -> Arc<TableRecord<Nothing>> {
        let id = versions.mint(NETWORK);
        Arc::new(TableRecord::new(id, (NETWORK, KEY), (PEERS[0], version), Nothing, false))
    }

    #[test]
    fn ticks_rely_on_a_version_until_a_peer_drops_it() {
        let mut versions = versions();
        let record = record(&mut versions, 3);
        versions.replace(PEERS[0], None, &record);
        assert!(!versions.rely_on_all(&record));
        versions.replace(PEERS[1], None, &record);
        assert!(versions.rely_on_all(&record));
        versions.remove(PEERS[1], &record, true);
        assert!(versions.take_missed() && !versions.rely_on_all(&record));
        versions.remove(PEERS[0], &record, true);
        assert!(!versions.take_missed(), "nothing relied on it any more");
    }

    #[test]
    fn a_table_has_the_version_of_its_peer_and_not_that_of_others() {
        let mut versions = versions();
        let (old, new) = (record(&mut versions, 3), record(&mut versions, 4));
        PEERS.iter().for_each(|peer| versions.replace(*peer, None, &old));
        versions.replace(PEERS[0], Some(&old), &new);
        let known = |peer| versions.find(peer, NETWORK, KEY).map(|record| record.version);
        assert_eq!(PEERS.map(known), [Some(4), Some(3)]);
        let lacking: Vec<u64> =
            versions.lacking(NETWORK, PEERS[0], Some(PEERS[1])).map(|record| record.version).collect();
        assert_eq!(lacking, [4]);
        assert!(versions.of_owner(PEERS[0], PEERS[1], NETWORK).iter().all(|record| record.version == 3));
        versions.leave(PEERS[1], NETWORK);
        assert_eq!(versions.in_order().of_peer(PEERS[0], NETWORK).len(), 1, "the old version is gone");
    }
}
