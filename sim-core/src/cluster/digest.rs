//! The part of the cluster that the state hash covers.
use super::SimulatedCluster;
use crate::kernel::{Digest, StateDigest};

impl StateDigest for SimulatedCluster {
    fn digest(&self, digest: &mut Digest) {
        // The set-up never changes in a run, the outbox is empty between events, and the running managers follow from
        // the hosts.
        let Self {
            setup: _,
            seed: _,
            hosts,
            running_managers: _,
            net,
            stalls,
            messages,
            fault_facts: _,
            skipped: _,
            faults: _,
            // The managers contain the delays that apply.
            slow_disks: _,
            // It follows from the faults.
            shutting_down: _,
            // Only observers read it.
            last_store: _,
            half_open_connections,
            // These are events in the queue, or wait for gossip.
            dialled: _,
            late_answers: _,
            departing,
            outbox: _,
            record_changes: _,
            gossip_bridge,
            traffic,
            programs,
            standalones,
            second_awaited,
            // The proxies have the polls that follow from them.
            service_events: _,
            omits_proxies: _,
            listing: _,
            awaited: _,
            added_commands: _,
            command_details: _,
            open_from: _,
            // These only tell how far ahead the cluster may look.
            quiet: _,
            fast_forward: _,
            skipped_events: _,
        } = self;
        hosts.digest(digest);
        net.digest(digest);
        if !stalls.is_empty() {
            stalls.digest(digest);
        }
        gossip_bridge.digest(digest);
        digest.u64(*messages);
        half_open_connections.digest(digest);
        digest.debug(departing);
        programs.iter().for_each(|programs| programs.digest(digest));
        standalones.digest(digest);
        if traffic.has_sources() {
            traffic.digest(digest);
            digest.bool(*second_awaited);
        }
    }
}
