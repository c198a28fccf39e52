//! Tracks which fault makes which host or path unreachable (decisions: trace).
//!
//! A timer that fires because a message is missing would otherwise be attributed to the last event that went well.
//! The cluster records each outage here, and components look up its cause before they react to a missing message.
//! After a repair, a retry counts as caused by the fault, and its success as caused by the repair.

use crate::kernel::{SimTime, SortedMap};
use crate::model::{FactId, Heading, HostId, SwarmPort};

/// The headings of messages between managers and agents.
const HEADINGS: [Heading; 2] = [Heading::To(SwarmPort::Management), Heading::Back];

/// The faults behind outages.
#[derive(Clone, Debug, Default)]
pub(crate) struct Outages {
    hosts: SortedMap<HostId, FactId>,
    /// When suspended hosts last resumed, and the fault that had suspended them. Whatever is late on such a host at
    /// that instant is late because of this fault.
    resumed: SortedMap<HostId, (SimTime, FactId)>,
    paths: SortedMap<(HostId, HostId, Heading), PathOutage>,
    /// The faults that slow down managers: these answer late, because they must write to their disk first.
    disks: SortedMap<HostId, FactId>,
    /// The last leader that each host's manager knew, to which the manager forwards requests.
    leaders: SortedMap<HostId, HostId>,
    /// What made each host reachable again the last time.
    returns: SortedMap<HostId, FactId>,
    /// The last repair of each path.
    repairs: SortedMap<(HostId, HostId), FactId>,
}

/// A path on which a message was lost, and none has got through since.
#[derive(Clone, Copy, Debug)]
struct PathOutage {
    fault: FactId,
    /// The first repair after which a message would get through.
    repair: Option<FactId>,
}

impl Outages {
    /// Records that a fault makes a host unreachable.
    pub(crate) fn host_unreachable(&mut self, host: HostId, fact: FactId) {
        self.hosts.insert(host, fact);
    }

    /// The fault that makes a host unreachable.
    pub(crate) fn of_host(&self, host: HostId) -> Option<FactId> {
        self.hosts.get(&host).copied()
    }

    /// Records the fact that makes a host reachable again.
    pub(crate) fn host_reachable(&mut self, host: HostId, fact: FactId) {
        if self.hosts.remove(&host).is_some() {
            self.returns.insert(host, fact);
        }
    }

    /// Records that a suspended host has resumed because of this fact.
    pub(crate) fn host_resumes(&mut self, host: HostId, now: SimTime, fact: FactId) {
        if let Some(fault) = self.hosts.remove(&host) {
            self.resumed.insert(host, (now, fault));
            self.returns.insert(host, fact);
        }
    }

    /// The last repair without which nothing from one host would have reached another.
    pub(crate) fn repair(&self, from: HostId, to: HostId) -> Option<FactId> {
        let paths = [(from, to), (to, from)].into_iter().filter_map(|path| self.repairs.get(&path));
        self.returns.get(&from).into_iter().chain(paths).max().copied()
    }

    /// Records that the manager of a host forwards requests to this leader.
    pub(crate) fn follows(&mut self, host: HostId, leader: HostId) {
        self.leaders.insert(host, leader);
    }

    /// The fault because of which a host gets no answer from this manager, or from the leader behind it.
    pub(crate) fn of_manager(&self, here: HostId, manager: HostId, now: SimTime) -> Option<FactId> {
        let behind = || self.cause(manager, *self.leaders.get(&manager)?, now);
        self.cause(here, manager, now).or_else(behind)
    }

    /// Records the fact that makes the disk of a host slow; none: it has its normal speed again.
    pub(crate) fn slow_disk(&mut self, host: HostId, fact: Option<FactId>) {
        match fact {
            Some(fact) => self.disks.insert(host, fact),
            None => self.disks.remove(&host),
        };
    }

    /// The fault that interrupts or delays the communication between two hosts.
    pub(crate) fn cause_of_delay(&self, here: HostId, there: HostId, now: SimTime) -> Option<FactId> {
        let slowness = self.disks.get(&there).max(self.disks.get(&here)).copied();
        self.cause(here, there, now).max(slowness)
    }

    /// Records that a fault has lost or delayed a message between two hosts.
    pub(crate) fn path_unreachable(&mut self, from: HostId, to: HostId, heading: Heading, fact: FactId) {
        self.paths.insert((from, to, heading), PathOutage { fault: fact, repair: None });
    }

    /// Records that the outage of the host `to` goes on for one path, although a `repair` is about to end it for the host.
    pub(crate) fn path_outlasts_host(&mut self, from: HostId, to: HostId, heading: Heading, repair: FactId) {
        if let Some(fault) = self.of_host(to) {
            self.paths
                .entry((from, to, heading))
                .or_insert_with(|| PathOutage { fault, repair: Some(repair) });
        }
    }

    /// Records a repair for all paths that are open again.
    pub(crate) fn paths_repaired(
        &mut self,
        repair: FactId,
        is_open: impl Fn(HostId, HostId, Heading) -> bool,
    ) {
        for ((from, to, heading), path) in &mut self.paths {
            if is_open(*from, *to, *heading) {
                path.repair.get_or_insert(repair);
            }
        }
    }

    /// Records that a message got through. Returns the repair that made this possible, if there was one.
    pub(crate) fn path_reachable(&mut self, from: HostId, to: HostId, heading: Heading) -> Option<FactId> {
        if self.paths.is_empty() {
            return None;
        }
        let repair = self.paths.remove(&(from, to, heading))?.repair?;
        self.repairs.insert((from, to), repair);
        Some(repair)
    }

    /// True if no message has been lost on a path since the last one that got through.
    pub(crate) fn is_open(&self, from: HostId, to: HostId, heading: Heading) -> bool {
        self.paths.is_empty() || !self.paths.contains_key(&(from, to, heading))
    }

    /// The latest fault that interrupts the communication between two hosts, in either direction.
    pub(crate) fn cause(&self, here: HostId, there: HostId, now: SimTime) -> Option<FactId> {
        let resumed = self.resumed.get(&here).filter(|(at, _)| *at == now).map(|(_, fault)| *fault);
        let host = self.hosts.get(&there).copied().max(resumed);
        host.max(self.of_path(there, here)).max(self.of_path(here, there))
    }

    fn of_path(&self, from: HostId, to: HostId) -> Option<FactId> {
        let faults = HEADINGS.iter().filter_map(|heading| self.paths.get(&(from, to, *heading)));
        faults.map(|path| path.fault).max()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const HERE: HostId = HostId(1);
    const THERE: HostId = HostId(2);
    const NOW: SimTime = SimTime::ZERO;

    #[test]
    fn a_message_that_gets_through_after_a_repair_is_caused_by_it() {
        let mut outages = Outages::default();
        outages.path_unreachable(THERE, HERE, Heading::Back, FactId(5));
        assert_eq!(outages.cause(HERE, THERE, NOW), Some(FactId(5)));
        outages.paths_repaired(FactId(6), |_, _, _| false);
        outages.paths_repaired(FactId(7), |_, _, _| true);
        outages.paths_repaired(FactId(8), |_, _, _| true);
        assert_eq!(outages.cause(HERE, THERE, NOW), Some(FactId(5)), "the outage keeps its cause");
        assert_eq!(outages.path_reachable(THERE, HERE, Heading::Back), Some(FactId(7)));
        assert_eq!(outages.path_reachable(THERE, HERE, Heading::Back), None);
        assert_eq!(outages.cause(HERE, THERE, NOW), None);
        assert_eq!(outages.repair(THERE, HERE), Some(FactId(7)), "it is known for later");
    }

    #[test]
    fn whatever_is_late_when_a_host_resumes_is_caused_by_its_suspension() {
        let mut outages = Outages::default();
        outages.host_unreachable(HERE, FactId(3));
        let thawed = SimTime::from_secs(9);
        outages.host_resumes(HERE, thawed, FactId(4));
        assert_eq!(outages.cause(HERE, THERE, thawed), Some(FactId(3)));
        assert_eq!(outages.cause(THERE, HERE, thawed), None, "it is reachable again");
        assert_eq!(outages.cause(HERE, THERE, SimTime::from_secs(10)), None);
        assert_eq!(outages.repair(HERE, THERE), Some(FactId(4)));
        assert_eq!(outages.repair(THERE, HERE), None, "this host was never away");
    }

    #[test]
    fn answers_that_get_through_do_not_end_an_outage_of_requests() {
        let (mut outages, request) = (Outages::default(), Heading::To(SwarmPort::Management));
        outages.path_unreachable(HERE, THERE, request, FactId(5));
        assert_eq!(outages.path_reachable(HERE, THERE, Heading::Back), None);
        assert_eq!(outages.cause(HERE, THERE, NOW), Some(FactId(5)));
    }
}
