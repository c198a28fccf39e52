//! The faults that have happened in a run.
use std::sync::Arc;

use super::Fault;
use crate::kernel::SimTime;
use crate::model::{Fact, FactId, FactRecord};

/// A fault or a repair that has happened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AppliedFault {
    /// The number of its fact.
    pub id: FactId,
    /// When it happened.
    pub time: SimTime,
    /// Its kind and its targets.
    pub kind: Arc<Fault>,
    /// For the end of a fault with a duration, that fault. Other repairs end all faults of their kind and targets.
    pub ends: Option<FactId>,
    /// Its index in the timeline, if that is known.
    pub(crate) entry: Option<usize>,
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

    /// Learns a fault from its fact alone, where there is no view of the run.
    pub(crate) fn learn(&mut self, record: &FactRecord) {
        if let Fact::Fault { fault } = &record.fact {
            let ends = self.get(record.cause).map(|of| of.id);
            self.add(AppliedFault {
                id: record.id,
                time: record.time,
                kind: Arc::clone(fault),
                ends,
                entry: None,
            });
        }
    }

    /// True if any of them concerns a link. A year of failing hosts has thousands that do not.
    pub(crate) fn has_link_faults(&self) -> bool {
        self.has_link_faults
    }

    /// The fault or repair with this number, if the fact is one.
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
