//! Faults and repairs that changed nothing, and so are no reason for anything.

use sim_core::Recording;
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::{Fact, FactId, FactRecord, HostId, InfrastructureEvent, Subject};

/// For each fault, the hosts that it left as they were.
pub(crate) struct Unaffected<'a> {
    recording: &'a Recording,
    hosts: SortedMap<FactId, SortedSet<HostId>>,
}

impl<'a> Unaffected<'a> {
    pub(crate) fn of(recording: &'a Recording) -> Self {
        let mut hosts = SortedMap::<FactId, SortedSet<HostId>>::new();
        for record in &recording.facts {
            if let Fact::WithoutEffect(reason) = &record.fact {
                hosts.entry(record.cause).or_default().extend(reason.host());
            }
        }
        for record in recording.details() {
            if let Fact::Infrastructure(InfrastructureEvent::DiskNotFull { host }) = record.fact {
                hosts.entry(record.cause).or_default().insert(host);
            }
        }
        Unaffected { recording, hosts }
    }

    /// The hosts that some faults have left as they were.
    pub(crate) fn spared_by(&self, faults: &[FactId]) -> impl Iterator<Item = HostId> {
        faults.iter().filter_map(|fault| self.hosts.get(fault)).flatten().copied()
    }

    /// True for a fault that had no effect on any of its hosts, or none on the host in question.
    pub(crate) fn had_no_effect(&self, record: &FactRecord, asked: Subject) -> bool {
        let objects = &self.recording.census;
        let Some((fault, spared)) = record.fact.fault().zip(self.hosts.get(&record.id)) else {
            return false;
        };
        let is_asked = |host: &HostId| {
            asked == Subject::Host(*host) || objects.node_of_host(*host).map(Subject::Node) == Some(asked)
        };
        !spared.is_empty() && fault.hosts().iter().all(|host| spared.contains(host))
            || spared.iter().any(is_asked)
    }
}
