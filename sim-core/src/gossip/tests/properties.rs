//! Properties of gossip over many seeds.
use std::sync::Arc;

use proptest::prelude::*;

use super::super::group::Group;
use super::super::limits::TOMBSTONE_LIFE;
use super::super::message::{Membership, TableEvent, TableRecord};
use super::super::peer::PeerEffects;
use super::super::tables::Tables;
use super::super::versions::VersionId;
use super::super::{PeerId, RecordKey, TableChange};
use super::{GossipWorld, TestLinks, TestRecord};
use crate::kernel::{Ppm, SimDuration, SimTime};
use crate::model::{HostId, NetworkId, ObjectId};

fn event(version: u64, value: u32, deleted: bool) -> TableEvent<TestRecord> {
    let (network, key, owner) = (NetworkId(0), RecordKey(7), PeerId(1));
    let id = VersionId::from_index(version as usize);
    let record = TableRecord::new(id, (network, key), (owner, version), TestRecord(value), deleted);
    let residual = if deleted { TOMBSTONE_LIFE } else { SimDuration::ZERO };
    TableEvent { record: Arc::new(record), residual }
}

/// Peer 0, which knows that peer 1 takes part in the network.
struct OnePeer {
    tables: Tables<TestRecord>,
    effects: PeerEffects<TestRecord>,
}

impl OnePeer {
    fn new() -> Self {
        let (mut tables, mut effects) = (Tables::new(PeerId(0)), PeerEffects::default());
        let group = Group::at_start(NetworkId(0), &[PeerId(0), PeerId(1), PeerId(2)]);
        tables.set_up(&group, &mut effects.versions);
        OnePeer { tables, effects }
    }

    fn receive(&mut self, event: &TableEvent<TestRecord>) -> Vec<TableChange<TestRecord>> {
        self.tables.receive(SimTime::from_secs(1), event, false, &mut self.effects);
        std::mem::take(&mut self.effects.changes)
    }

    /// True if it has the record or its tombstone.
    fn has_record(&self) -> bool {
        !self.tables.is_news(&event(1, 0, false).record, &self.effects.versions)
    }
}

#[test]
fn an_older_creation_after_a_deletion_is_ignored() {
    // NET-131
    let mut peer = OnePeer::new();
    assert!(peer.receive(&event(5, 1, true)).is_empty());
    assert!(peer.receive(&event(4, 1, false)).is_empty());
    assert_eq!(peer.tables.records(NetworkId(0), &peer.effects.versions).count(), 0);
}

#[test]
fn an_update_before_the_creation_counts_as_creation() {
    // NET-132
    let mut peer = OnePeer::new();
    let changes = peer.receive(&event(5, 2, false));
    assert_eq!((changes[0].previous, changes[0].current), (None, Some(TestRecord(2))));
    assert!(peer.receive(&event(4, 1, false)).is_empty());
}

#[test]
fn records_of_peers_outside_the_network_are_ignored() {
    // NET-135
    let mut peer = OnePeer::new();
    let part = Membership { peer: PeerId(1), network: NetworkId(0), version: 9, leaving: true };
    assert!(peer.tables.receive_part(SimTime::from_secs(1), part, true, &mut peer.effects));
    assert!(peer.receive(&event(5, 1, false)).is_empty());
    assert!(!peer.has_record());
}

/// Cuts off the first nodes. Returns when each of them has lost the records of all others, in milliseconds after the
/// cut, and the same times for the other nodes.
fn lost_after_a_cut(nodes: u32, cut_off: u32, seed: u64) -> (Vec<u64>, Vec<u64>) {
    let mut world = GossipWorld::at_start(nodes, seed);
    (0..nodes).for_each(|host| world.publish(HostId(host), host, 1));
    world.run_until(SimTime::from_secs(20));
    world.links.island = (0..cut_off).map(HostId).collect();
    let mut lost = vec![0; nodes as usize];
    for (at, by, change) in world.run_until(SimTime::from_secs(140)) {
        assert!(change.current.is_none(), "a cut creates no records");
        lost[by.0 as usize] = at.since(SimTime::from_secs(20)).as_millis();
    }
    for host in 0..nodes {
        let own_side = |other: &u32| (host < cut_off) == (*other < cut_off);
        let known = (0..nodes).filter(own_side).filter(|other| *other != host).count();
        let others = world.known(HostId(host)).into_keys().filter(|key| key.0 != host).count();
        assert_eq!(others, known, "n{} knows its own side only", host + 1);
    }
    let others = lost.split_off(cut_off as usize);
    (lost, others)
}

#[test]
fn two_nodes_that_are_cut_off_from_four_lose_the_last_of_them_within_fifty_seconds() {
    // NET-116, with the mechanism of spec networking 8.5. Each of the two detects the failure of the four one after
    // the other, with probes that take 1, 4, 7, 8 and 8 s as its own health score gets worse. Only the other one can
    // confirm a suspicion, which then takes 11.4 s, and up to 24 s if the other one probes that node late.
    let (mut earliest, mut latest, mut late) = (u64::MAX, 0, 0);
    for seed in 0..60 {
        let (cut_off, others) = lost_after_a_cut(6, 2, seed);
        // They have two failures to detect, and enough members to confirm each.
        assert!(others.iter().all(|at| (5_000..20_000).contains(at)), "seed {seed}: {others:?}");
        for at in cut_off {
            earliest = earliest.min(at);
            latest = latest.max(at);
            late += u32::from(at >= 35_000);
        }
    }
    assert!(earliest >= 12_400, "a failed probe, and a suspicion with one confirmation: {earliest}");
    assert!((35_000..50_000).contains(&latest), "{latest}");
    assert!((1..=40).contains(&late), "{late} of 120 nodes after 35 s");
}

#[test]
fn tombstones_are_dropped_after_half_an_hour() {
    let mut peer = OnePeer::new();
    peer.receive(&event(5, 1, true));
    peer.tables.reap(SimTime::from_secs(29 * 60), &mut peer.effects.versions);
    assert!(peer.has_record());
    peer.tables.reap(SimTime::from_secs(30 * 60), &mut peer.effects.versions);
    assert!(!peer.has_record());
}

#[test]
fn the_queue_does_not_grow_while_records_are_deleted_for_hours() {
    let mut world = GossipWorld::at_start(6, 0);
    let mut queued = Vec::new();
    for step in 0..2_400 {
        let (owner, key) = (HostId(step % 6), RecordKey(step));
        world.publish(owner, step, step);
        world.run_until(SimTime::from_secs(u64::from(6 * step + 1)));
        world.operate(owner, super::Operation::Withdraw { network: NetworkId(0), key });
        world.run_until(SimTime::from_secs(u64::from(6 * step + 6)));
        queued.push(world.gossip.queue.len());
    }
    assert!(world.gossip.reap_timers.merged() > 100, "{:?}", world.gossip.reap_timers);
    assert!(queued.iter().all(|events| *events < 100), "{:?}", queued.iter().max());
}

/// Publishes records of several nodes, one of which is gone for a while.
fn busy_run(seed: u64, leaves_out: bool) -> (GossipWorld, Vec<(SimTime, HostId, RecordKey)>) {
    let mut world = GossipWorld::at_start(12, seed);
    if !leaves_out {
        world.gossip.leave_nothing_out();
    }
    let mut seen = Vec::new();
    for step in 0..60 {
        let end = SimTime::from_millis(1_300 * (step + 1));
        seen.extend(world.run_until(end).into_iter().map(|(at, host, change)| (at, host, change.key)));
        world.publish(HostId((step % 12) as u32), (step % 17) as u32, step as u32);
        match step {
            10 => world.gossip.stop(world.now, HostId(5), false),
            40 => {
                let bootstrap = [HostId(0), HostId(1)];
                world.gossip.start(world.now, HostId(5), &bootstrap, &mut world.links);
            }
            _ => {}
        }
    }
    (world, seen)
}

#[test]
fn omissions_change_nothing() {
    for seed in 0..4 {
        let (short, seen) = busy_run(seed, true);
        let (long, seen_in_full) = busy_run(seed, false);
        assert_eq!(seen, seen_in_full, "seed {seed}");
        assert!(short.gossip.packets() * 2 < long.gossip.packets());
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]

    /// Whatever is lost or duplicated, all nodes know the same records 180 s after the last change.
    #[test]
    fn all_nodes_agree_in_the_end(
        seed in 0u64..1_000,
        hosts in 2u32..9,
        loss in 0u32..40,
        twice in any::<bool>(),
        changes in prop::collection::vec((0u32..9, 0u32..6, any::<bool>(), 0u64..3_000), 1..30),
    ) {
        let mut world = GossipWorld::at_start(hosts, seed);
        world.links = TestLinks::new(seed);
        world.links.twice = twice;
        world.links.loss.insert(HostId(0), Ppm(loss * 10_000));
        for (owner, number, publishes, pause) in changes {
            let owner = HostId(owner % hosts);
            // A record has one owner, so the keys of different nodes differ.
            let key = owner.0 * 10 + number;
            let end = world.now + SimDuration::from_millis(pause);
            world.run_until(end);
            if publishes {
                world.publish(owner, key, pause as u32);
            } else {
                let (network, key) = (NetworkId(0), RecordKey(key));
                world.operate(owner, super::Operation::Withdraw { network, key });
            }
        }
        world.links.loss.clear();
        world.run_until(world.now + SimDuration::from_secs(180));
        let first = world.known(HostId(0));
        for host in 1..hosts {
            prop_assert_eq!(&world.known(HostId(host)), &first, "n{}", host + 1);
        }
    }
}
