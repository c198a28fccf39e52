//! Work that a run can leave out if its question does not need it.
use std::sync::Arc;

use super::Simulation;
use crate::kernel::{SimDuration, SimTime};
use crate::model::setup::Needs;

impl Simulation {
    /// Leaves out the heartbeats and Raft ticks once nothing else can happen before `end`. Facts and metrics stay the same, but the
    /// state hash and the number of events do not. The run must not go beyond `end`, and nothing may be added to its timeline.
    #[doc(hidden)]
    pub fn stop_when_settled(&mut self, end: SimTime) {
        // Fast-forward is cheaper, and has to see the routine to decide as it does in the whole run.
        if self.cluster.fast_forward.is_none() {
            self.cluster.promise_end(end);
        }
    }

    /// Leaves out the polls of proxies, and gossip unless tasks can notice that. Tasks run as always, but no request may be sent
    /// from now on.
    #[doc(hidden)]
    pub fn omit_routing(&mut self) {
        self.cluster.omits_proxies = true;
        let has_needs = self.cluster.setup.needs.values().any(|needs| *needs != Needs::default());
        if !has_needs && !self.cluster.setup.without_gossip && self.cluster.net.are_smooth() {
            Arc::make_mut(&mut self.cluster.setup).without_gossip = true;
            self.cluster.end_gossip();
        }
    }

    /// The number of gossip's events, and of the changes that nodes have learned from them.
    #[doc(hidden)]
    #[must_use]
    pub fn gossip_steps(&self) -> u64 {
        self.cluster.gossip_steps()
    }

    /// Jumps over steady periods until the end of the set-up, if that has the setting. Call this before the run. Until then, entries
    /// may only be added to the timeline at the stops of the setting.
    #[doc(hidden)]
    pub fn allow_fast_forward(&mut self) {
        self.cluster.begin_fast_forward(&mut self.effects);
    }

    /// The time that fast-forward has jumped over so far. None if the run is exact.
    #[doc(hidden)]
    #[must_use]
    pub fn skipped_time(&self) -> Option<SimDuration> {
        self.view().skipped_time(self.now())
    }

    /// Ends all sources of requests now. Requests in flight go on.
    #[doc(hidden)]
    pub fn stop_traffic(&mut self) {
        self.cluster.traffic.end_sources(self.effects.now());
    }
}
