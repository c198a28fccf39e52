//! The faults that are in force between two hosts at some time.
use sim_core::Recording;
use sim_core::internal::{AppliedFault, FaultKind, Faults};
use sim_core::kernel::SimTime;
use sim_core::model::{HostId, Place, Setup};

/// The faults of links in a run, and their repairs.
pub(crate) struct LinkFaults<'a> {
    records: Vec<&'a AppliedFault>,
    /// Has the zone of each host. Without it, faults between zones are not found.
    setup: Option<&'a Setup>,
}

impl<'a> LinkFaults<'a> {
    pub(crate) fn of(recording: &'a Recording, setup: Option<&'a Setup>) -> Self {
        let faults = recording.census.faults().all().iter().filter(|fault| fault.kind.link().is_some());
        LinkFaults { records: faults.collect(), setup }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.records.is_empty()
    }

    /// The faults between two hosts, in either direction, that have begun and not been repaired at a time.
    pub(crate) fn between(&self, hosts: [HostId; 2], at: SimTime) -> Vec<&'a AppliedFault> {
        let mut in_force: Vec<&AppliedFault> = Vec::new();
        let begun = self.records.iter().take_while(|fault| fault.time <= at);
        for fault in begun.filter(|fault| self.connects(&fault.kind, hosts)) {
            if fault.kind.is_repair() {
                // The end of a fault with a duration leaves the others in force.
                in_force.retain(|other| fault.ends.is_some_and(|ended| ended != other.id));
            } else {
                in_force.push(fault);
            }
        }
        in_force
    }

    fn connects(&self, fault: &FaultKind, [first, second]: [HostId; 2]) -> bool {
        let contains = |place: Place, host: HostId| match place {
            Place::Host(other) => other == host,
            Place::Zone(zone) => {
                self.setup.and_then(|setup| setup.hosts.get(host)).is_some_and(|host| host.zone == zone)
            }
        };
        let Some((from, to, _)) = fault.link().filter(|_| first != second) else { return false };
        contains(from, first) && contains(to, second) || contains(from, second) && contains(to, first)
    }
}
