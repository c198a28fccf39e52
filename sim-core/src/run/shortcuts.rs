//! Work that a run can leave out if its question does not need it.
use super::Simulation;
use crate::kernel::SimTime;

impl Simulation {
    /// Leaves out the heartbeats and Raft ticks once nothing else can happen before `end`. Facts and metrics stay the same, but the
    /// state hash and the number of events do not. The run must not go beyond `end`, and nothing may be added to its timeline.
    #[doc(hidden)]
    pub fn stop_when_settled(&mut self, end: SimTime) {
        self.cluster.promise_end(end);
    }

    /// Ends all sources of requests now. Requests in flight go on.
    #[doc(hidden)]
    pub fn stop_traffic(&mut self) {
        self.cluster.traffic.end_sources(self.effects.now());
    }
}
