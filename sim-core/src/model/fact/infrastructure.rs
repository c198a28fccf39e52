//! Facts about what a swarm depends on: disks, firewalls and the credentials of registries.

use super::FactPart;
use crate::kernel::SimTime;
use crate::model::{HostId, TaskId};

/// Something that happened to a disk, a firewall or registry credentials.
#[derive(Clone, Debug, PartialEq, Eq, FactPart)]
#[non_exhaustive]
#[expect(missing_docs, reason = "most fields explain themselves")]
pub enum InfrastructureEvent {
    /// A disk that was to be freed was not full.
    DiskNotFull { host: HostId },
    /// A task could not be prepared or started, because the disk is full. Its cause is that fault.
    NoSpace { task: TaskId, host: HostId },
    /// A manager has stopped, because a write to its log failed halfway.
    LogTorn {
        host: HostId,
        /// True if it can read the log again once the disk has space.
        is_repairable: bool,
    },
    /// A manager has cut that write off its log, and starts.
    LogRepaired { host: HostId },
    /// A registry has refused a pull, because the token in the task's spec is too old.
    TokenExpired { task: TaskId, host: HostId, issued: SimTime, expired: SimTime },
    /// The swarm that a host has created uses a port other than 4789 for packets between containers.
    DataPathPort { host: HostId, port: u64 },
}
