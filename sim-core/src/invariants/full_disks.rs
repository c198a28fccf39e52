//! Nothing is pulled on a host whose disk is full, and a manager whose log is torn does not lead.
use super::Invariant;
use crate::kernel::{SortedMap, SortedSet};
use crate::model::{
    ContainerEvent, Fact, FactId, FactRecord, Fault, HostId, InfrastructureEvent, ManagerEvent,
};

/// Follows the faults of disks.
#[derive(Clone, Debug, Default)]
pub(super) struct FullDisks {
    /// The disks that are certainly full, each with its fault. After a repair, an overlapping fault may still be in force.
    full: SortedMap<HostId, FactId>,
    /// The hosts with a torn log.
    torn: SortedSet<HostId>,
}

impl Invariant for FullDisks {
    #[expect(clippy::wildcard_enum_match_arm, reason = "other events are not about disks")]
    fn after_fact(&mut self, record: &FactRecord) -> Result<(), String> {
        match &record.fact {
            Fact::Container { task, host, event: ContainerEvent::Pulling } => {
                if let Some(fault) = self.full.get(host) {
                    return Err(format!(
                        "{host:?} pulls for {task:?}, although {fault:?} has filled its disk"
                    ));
                }
            }
            Fact::Leadership { host, active: true } if self.torn.contains(host) => {
                return Err(format!("{host:?} leads with a torn log"));
            }
            // A manager that joins or creates a swarm has a new log.
            Fact::Manager { host, event: ManagerEvent::Started }
            | Fact::Infrastructure(InfrastructureEvent::LogRepaired { host }) => {
                self.torn.remove(host);
            }
            Fact::Infrastructure(InfrastructureEvent::LogTorn { host, .. }) => {
                self.torn.insert(*host);
            }
            Fact::Fault { fault } if let Fault::DiskFull { hosts, .. } = &**fault => {
                for host in hosts {
                    self.full.insert(*host, record.id);
                }
            }
            Fact::Fault { fault } if let Fault::FreeDisk { hosts } | Fault::LoseDisk { hosts } = &**fault => {
                self.full.retain(|host, _| !hosts.contains(host));
            }
            _ => {}
        }
        Ok(())
    }
}
