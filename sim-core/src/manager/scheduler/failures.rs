//! Recent task failures on a node, by service and spec version (spec scheduler 9).
//!
//! They only affect the ranking of nodes, are kept in memory, and are lost with the leadership.

use crate::kernel::{SimDuration, SimTime, SortedMap, StateDigest};
use crate::model::{ServiceId, Task};

/// How long failures count (spec scheduler 1).
const MONITOR_FAILURES: SimDuration = SimDuration::from_secs(5 * 60);
/// With at least this many failures, they come first in the ranking of a node (spec scheduler 1).
pub const MAX_FAILURES: u32 = 5;

/// A service with one version of its spec: an update starts without failures.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, StateDigest)]
pub(super) struct VersionedService {
    pub(super) service: Option<ServiceId>,
    spec_version: u64,
}

impl VersionedService {
    pub(super) fn of(task: &Task) -> Self {
        VersionedService { service: task.service, spec_version: task.spec_version.unwrap_or(0) }
    }
}

/// Times of failures by service version, in ascending order.
#[derive(Clone, Debug, StateDigest)]
pub(super) struct RecentFailures {
    times: SortedMap<VersionedService, Vec<SimTime>>,
    last_cleanup: SimTime,
}

impl RecentFailures {
    pub(super) fn new(now: SimTime) -> Self {
        RecentFailures { times: SortedMap::new(), last_cleanup: now }
    }

    /// Records that a task of this service version has failed or was rejected.
    pub(super) fn record(&mut self, service: VersionedService, now: SimTime) {
        if now.since(self.last_cleanup) >= MONITOR_FAILURES {
            // Times are ascending, so if the last one is old, all are.
            self.times.retain(|_, times| times.last().is_some_and(|last| is_fresh(*last, now)));
            self.last_cleanup = now;
        }
        let times = self.times.entry(service).or_default();
        times.retain(|time| is_fresh(*time, now));
        times.push(now);
    }

    /// The number of failures for the ranking. One at exactly the time limit still counts, although the next
    /// call of `record` drops it.
    pub(super) fn count(&self, service: VersionedService, now: SimTime) -> u32 {
        if self.times.is_empty() {
            return 0;
        }
        let times = self.times.get(&service).map_or(&[][..], Vec::as_slice);
        let old = times.partition_point(|time| now.since(*time) > MONITOR_FAILURES);
        (times.len() - old) as u32
    }

    /// True if there are any failures of this service version on record, even old ones.
    pub(super) fn knows(&self, service: VersionedService) -> bool {
        !self.times.is_empty() && self.times.contains_key(&service)
    }
}

fn is_fresh(time: SimTime, now: SimTime) -> bool {
    now.since(time) < MONITOR_FAILURES
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failure_five_minutes_old_counts_until_the_next_one() {
        // SCH-123: ages 6 min, 5 min and 4 min.
        let service = VersionedService { service: None, spec_version: 1 };
        let now = SimTime::from_secs(600);
        let mut failures = RecentFailures::new(SimTime::ZERO);
        for seconds in [240, 300, 360] {
            failures.record(service, SimTime::from_secs(seconds));
        }
        assert_eq!(failures.count(service, now), 2);
        failures.record(service, now);
        assert_eq!(failures.count(service, now), 2, "now the failure from five minutes ago is dropped");
        assert_eq!(failures.count(service, now + SimDuration::from_secs(61)), 1);
    }

    #[test]
    fn a_new_spec_version_starts_without_failures() {
        let mut failures = RecentFailures::new(SimTime::ZERO);
        let old = VersionedService { service: Some(ServiceId(1)), spec_version: 1 };
        failures.record(old, SimTime::ZERO);
        let new = VersionedService { spec_version: 2, ..old };
        assert_eq!((failures.count(old, SimTime::ZERO), failures.count(new, SimTime::ZERO)), (1, 0));
        assert!(failures.knows(old) && !failures.knows(new));
    }

    #[test]
    fn a_cleanup_drops_services_with_only_old_failures() {
        let mut failures = RecentFailures::new(SimTime::ZERO);
        let [first, second] =
            [1, 2].map(|id| VersionedService { service: Some(ServiceId(id)), spec_version: 1 });
        failures.record(first, SimTime::ZERO);
        failures.record(second, SimTime::from_secs(299));
        assert!(failures.knows(first));
        failures.record(second, SimTime::from_secs(300));
        assert!(!failures.knows(first));
        assert_eq!(failures.count(second, SimTime::from_secs(300)), 2);
    }
}
