//! The events of a run as metrics and reports read them: one exhaustive type for facts, faults and all that is newer.
use std::sync::Arc;

use super::{DataFact, Fact, FactId, FaultKind, HostId, MemoryShare, NeedFact, OomKill, ProxyFact, TaskId};
use crate::compat::faults::ReleasedFault;
use crate::kernel::SimTime;
use crate::kernel::trace::Record;

/// An event with its number, time and cause.
pub type EventRecord<'a> = Record<Event<'a>>;

/// Something that happened in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "the fields explain themselves")]
pub enum Event<'a> {
    /// A fact about the swarm, its clients or its requests. It is never a fault or a note.
    Core(&'a Fact),
    /// A fault or a repair.
    Fault(&'a FaultKind),
    /// A note by the author of the scenario.
    Note(&'a str),
    /// A disk that was to be freed was not full.
    DiskNotFull { host: HostId },
    /// A task could not be prepared or started, because the disk is full. Its cause is that fault.
    NoSpace { task: TaskId, host: HostId },
    /// A manager has stopped, because a write to its log failed halfway.
    LogTorn { host: HostId, is_repairable: bool },
    /// A manager has cut that write off its log, and starts.
    LogRepaired { host: HostId },
    /// A registry has refused a pull, because the token in the task's spec is too old.
    TokenExpired { task: TaskId, host: HostId, issued: SimTime, expired: SimTime },
    /// The swarm that a host has created uses a port other than 4789 for packets between containers.
    DataPathPort { host: HostId, port: u64 },
    /// Something that a proxy has done.
    Proxy(&'a ProxyFact),
    /// The kernel killed a program for lack of memory.
    OutOfMemory(&'a OomKill),
    /// A program used memory on a host that ran out of it.
    MemoryInUse(&'a MemoryShare),
    /// A program or its health check looked for another service.
    Need(&'a NeedFact),
    /// Something has happened to the data of a task whose image describes it.
    Data(&'a DataFact),
    /// Something has happened to a container that belongs to no service.
    Standalone(&'a super::StandaloneFact),
}

/// A fault or a repair that has happened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AppliedFault {
    /// The number of its event.
    pub id: FactId,
    /// When it happened.
    pub time: SimTime,
    /// Its kind and its targets.
    pub kind: Arc<FaultKind>,
    /// For the end of a fault with a duration, that fault. Other repairs end all faults of their kind and targets.
    pub ends: Option<FactId>,
    /// Its index in the timeline, if that is known.
    pub(crate) entry: Option<usize>,
    pub(crate) released: ReleasedFault,
}

/// The faults and repairs of a run so far, in order.
#[derive(Clone, Debug, Default)]
pub struct FaultLog {
    faults: Vec<AppliedFault>,
    has_link_faults: bool,
}

impl FaultLog {
    /// Adds a fault unless it is known.
    pub(crate) fn add(&mut self, fault: AppliedFault) {
        if self.faults.last().is_none_or(|last| last.id < fault.id) {
            self.has_link_faults |= fault.kind.link().is_some();
            self.faults.push(fault);
        }
    }

    /// True if any of them concerns a link. A year of failing hosts has thousands that do not.
    pub(crate) fn has_link_faults(&self) -> bool {
        self.has_link_faults
    }

    /// The fault or repair with this number, if the event is one.
    #[must_use]
    pub fn get(&self, id: FactId) -> Option<&AppliedFault> {
        self.faults.get(self.before(id).len()).filter(|fault| fault.id == id)
    }

    /// The faults that were applied before the fact `id`.
    #[must_use]
    pub fn before(&self, id: FactId) -> &[AppliedFault] {
        &self.faults[..self.faults.partition_point(|fault| fault.id < id)]
    }

    /// All applied faults, in order.
    #[must_use]
    pub fn all(&self) -> &[AppliedFault] {
        &self.faults
    }
}
