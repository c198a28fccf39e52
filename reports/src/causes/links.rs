//! The faults that are in force between two hosts at some time.
use sim_core::Recording;
use sim_core::kernel::SimTime;
use sim_core::model::{Fact, FactRecord, Fault, HostId, Place, Setup};

/// The faults of links in a run, and their repairs.
pub(crate) struct LinkFaults<'a> {
    records: Vec<(&'a FactRecord, &'a Fault)>,
    /// Has the zone of each host. Without it, faults between zones are not found.
    setup: Option<&'a Setup>,
}

impl<'a> LinkFaults<'a> {
    pub(crate) fn of(recording: &'a Recording, setup: Option<&'a Setup>) -> Self {
        let faults = recording.origins.fault_records().iter().filter_map(|fault| {
            let record = recording.fact(fault.id)?;
            let Fact::Fault { fault } = &record.fact else { return None };
            fault.link().map(|_| (record, &**fault))
        });
        LinkFaults { records: faults.collect(), setup }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.records.is_empty()
    }

    /// The faults between two hosts, in either direction, that have begun and not been repaired at a time.
    pub(crate) fn between(&self, hosts: [HostId; 2], at: SimTime) -> Vec<(&'a FactRecord, &'a Fault)> {
        let mut in_force: Vec<(&FactRecord, &Fault)> = Vec::new();
        for &(record, fault) in self.records.iter().take_while(|(record, _)| record.time <= at) {
            if !self.connects(fault, hosts) {
                continue;
            }
            if !fault.is_repair() {
                in_force.push((record, fault));
            } else if self.records.binary_search_by_key(&record.cause, |(other, _)| other.id).is_ok() {
                // The end of a fault with a duration leaves the others in force.
                in_force.retain(|(other, _)| other.id != record.cause);
            } else {
                in_force.clear();
            }
        }
        in_force
    }

    fn connects(&self, fault: &Fault, [first, second]: [HostId; 2]) -> bool {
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
