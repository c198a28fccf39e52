//! The state hash of gossip. The tables of the peers refer to the versions that all peers share, so these parts add
//! their fields by hand.
use super::{Gossip, Payload};
use crate::kernel::{Digest, StateDigest};

impl<V: Payload> StateDigest for Gossip<V> {
    fn digest(&self, digest: &mut Digest) {
        let Self {
            // The seed belongs to the run.
            streams: _,
            now,
            peers,
            peer_count,
            sites,
            versions,
            // These follow from the peers, and omitted work changes nothing.
            deferring: _,
            leaves_out: _,
            decides_early: _,
            packets: _,
            events: _,
            queue,
            reap_timers,
            // These are empty between events.
            changes: _,
            notices: _,
            spare: _,
        } = self;
        let versions = versions.in_order();
        now.digest(digest);
        digest.u64(peers.len() as u64);
        for (id, peer) in peers.iter() {
            id.digest(digest);
            peer.digest(&versions, digest);
        }
        digest.u32(*peer_count);
        sites.digest(digest);
        digest.u64((queue.len() + reap_timers.merged()) as u64);
    }
}
