//! The time until an agent's next heartbeat (spec control-plane 6.3).
use std::sync::Arc;

use crate::kernel::{SimDuration, StateDigest, Stream};
use crate::model::{HostId, IdMap, Setup};

/// Chooses heartbeat periods, with one random stream per host. A stream outlives leaderships and is created
/// on first use.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct HeartbeatPeriods {
    #[digest(skip = "constant during a run")]
    pub(super) setup: Arc<Setup>,
    #[digest(skip = "constant during a run")]
    pub(super) seed: u64,
    #[digest(skip = "constant during a run")]
    manager: HostId,
    period: SimDuration,
    #[digest(skip = "constant during a run")]
    epsilon: SimDuration,
    streams: IdMap<HostId, Stream>,
}

/// The state of a node's heartbeats at the start of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct HeartbeatAtStart {
    /// The period in the answer to the last heartbeat.
    pub(crate) period: SimDuration,
    /// Time since the last heartbeat, less than the period.
    pub(crate) age: SimDuration,
}

impl HeartbeatPeriods {
    /// The periods that the manager on this host sends to agents.
    pub(crate) fn new(setup: Arc<Setup>, seed: u64, manager: HostId, epsilon: SimDuration) -> Self {
        let period = setup.settings.cluster.heartbeat_period;
        HeartbeatPeriods { setup, seed, manager, period, epsilon, streams: IdMap::new() }
    }

    /// The name of the manager's host.
    pub(super) fn manager(&self) -> &str {
        self.name(self.manager)
    }

    /// Changes the cluster's period. Periods that were already sent stay in force.
    pub(super) fn set_period(&mut self, period: SimDuration) {
        self.period = period;
    }

    /// The shortest period that a node can get now.
    pub(super) fn shortest(&self) -> SimDuration {
        self.period.saturating_sub(self.epsilon)
    }

    /// A period for the node on this host, uniform around that of the cluster.
    pub(super) fn choose(&mut self, host: HostId) -> SimDuration {
        let (period, epsilon) = (self.period, self.epsilon);
        if epsilon.is_zero() {
            return period;
        }
        (period + self.stream(host).span(SimDuration::ZERO, epsilon.times(2))).saturating_sub(epsilon)
    }

    /// Chooses periods likewise, in nanoseconds, until `take` returns false.
    #[inline(always)]
    pub(super) fn choose_while(&mut self, host: HostId, mut take: impl FnMut(u64) -> bool) {
        let [period, epsilon] = [self.period, self.epsilon].map(SimDuration::as_nanos);
        if epsilon == 0 {
            while take(period) {}
        } else {
            self.stream(host).draw_while(
                2 * epsilon,
                #[inline(always)]
                |offset| take((period + offset).saturating_sub(epsilon)),
            );
        }
    }

    /// The state of a node's heartbeats at a random moment.
    pub(crate) fn choose_at_start(&mut self, host: HostId) -> HeartbeatAtStart {
        let period = self.choose(host);
        let age = self.stream(host).span(SimDuration::ZERO, period);
        HeartbeatAtStart { period, age }
    }

    /// See `Host::prefetch`.
    pub(super) fn prefetch(&self, host: HostId) -> u64 {
        self.streams.get(host).map_or(0, Stream::drawn)
    }

    fn stream(&mut self, host: HostId) -> &mut Stream {
        if !self.streams.contains(host) {
            let name = format!("heartbeat/{}/{}", self.manager(), self.name(host));
            self.streams.insert(host, Stream::named(self.seed, &name));
        }
        self.streams.get_mut(host).expect("created above")
    }

    fn name(&self, host: HostId) -> &str {
        &self.setup.hosts[host].name
    }
}

#[cfg(test)]
mod tests {
    use std::net::Ipv4Addr;

    use super::*;
    use crate::model::ZoneId;
    use crate::model::setup::HostSetup;

    fn periods(seed: u64, period_ms: u64, epsilon_ms: u64) -> HeartbeatPeriods {
        let mut setup = Setup::default();
        for (id, name) in ["m1", "w1", "w2"].into_iter().enumerate() {
            let host = HostSetup::new(name, ZoneId(0), Ipv4Addr::LOCALHOST);
            setup.hosts.insert(HostId(id as u32), host);
        }
        setup.settings.cluster.heartbeat_period = SimDuration::from_millis(period_ms);
        HeartbeatPeriods::new(Arc::new(setup), seed, HostId(0), SimDuration::from_millis(epsilon_ms))
    }

    #[test]
    fn dsp_007_periods_stay_within_epsilon_and_fill_the_range() {
        // DSP-007
        let mut periods = periods(1, 100, 50);
        let drawn: Vec<SimDuration> = (0..1024).map(|_| periods.choose(HostId(1))).collect();
        let (low, high) = (SimDuration::from_millis(50), SimDuration::from_millis(150));
        assert!(drawn.iter().all(|period| (low..high).contains(period)));
        assert!(drawn.iter().any(|period| *period < SimDuration::from_millis(55)));
        assert!(drawn.iter().any(|period| *period > SimDuration::from_millis(145)));
    }

    #[test]
    fn without_epsilon_the_period_is_exact() {
        assert_eq!(periods(1, 5_200, 0).choose(HostId(1)), SimDuration::from_millis(5_200));
    }

    #[test]
    fn one_host_does_not_shift_the_periods_of_another() {
        let (mut first, mut second) = (periods(7, 5_000, 500), periods(7, 5_000, 500));
        first.choose(HostId(1));
        assert_eq!(first.choose(HostId(2)), second.choose(HostId(2)));
        assert_eq!(first.choose(HostId(2)), second.choose(HostId(2)));
    }

    #[test]
    fn a_heartbeat_at_start_is_younger_than_its_period() {
        let mut periods = periods(3, 5_000, 500);
        for _ in 0..1_000 {
            let HeartbeatAtStart { period, age } = periods.choose_at_start(HostId(1));
            assert!(age < period);
        }
    }
}
