//! Traces facts back to the commands and faults that caused them.
use std::sync::Arc;

use crate::kernel::SimTime;
use crate::model::{Fact, FactId, FactRecord, Fault};

/// A fault that was applied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FaultRecord {
    /// The fact that records it.
    pub id: FactId,
    /// When it was applied.
    pub time: SimTime,
    /// Its kind and its targets.
    pub fault: Arc<Fault>,
}

/// Maps every fact to the command or fault that its chain of causes leads back to, if any.
#[derive(Clone, Debug, Default)]
pub struct Origins {
    /// By fact: index of its nearest origin plus one, or zero if its chain has none.
    origin_of: Vec<u32>,
    origins: Vec<Origin>,
    fault_records: Vec<FaultRecord>,
}

/// A command, a fault, or the note that stands for a fault.
#[derive(Clone, Copy, Debug)]
struct Origin {
    id: FactId,
    /// The index of the record of the nearest fault in its chain, itself included.
    fault: Option<usize>,
}

impl Origins {
    /// Processes a fact. Facts must come in the order of their ids.
    pub fn learn(&mut self, record: &FactRecord) {
        if record.id.0 != self.origin_of.len() as u64 {
            assert!(record.id.0 > self.origin_of.len() as u64, "facts come in order");
            // The ids in between are those of extended facts.
            self.origin_of.resize(record.id.0 as usize, 0);
        }
        if matches!(record.fact, Fact::Command { .. } | Fact::Fault { .. } | Fact::Note { .. }) {
            return self.add_origin(record);
        }
        self.origin_of.push(self.origin_of.get(record.cause.0 as usize).copied().unwrap_or(0));
    }

    #[cold]
    fn add_origin(&mut self, record: &FactRecord) {
        let mut origin =
            Origin { id: record.id, fault: self.origin(record.cause).and_then(|origin| origin.fault) };
        if let Fact::Fault { fault } = &record.fact {
            origin.fault = Some(self.fault_records.len());
            self.fault_records.push(FaultRecord {
                id: record.id,
                time: record.time,
                fault: Arc::clone(fault),
            });
        }
        self.origins.push(origin);
        self.origin_of
            .push(u32::try_from(self.origins.len()).expect("a run has fewer than four billion commands"));
    }

    fn origin(&self, fact: FactId) -> Option<&Origin> {
        let number = *self.origin_of.get(fact.0 as usize)?;
        self.origins.get((number as usize).checked_sub(1)?)
    }

    /// The nearest command, fault or note in the chain of causes of a fact, which may be the fact itself. It takes constant
    /// time, however long the chain is.
    #[must_use]
    pub fn nearest(&self, fact: FactId) -> Option<FactId> {
        self.origin(fact).map(|origin| origin.id)
    }

    /// The fault that a fact leads back to, if any. This is the nearest one: the repair, if a fault caused a repair.
    #[must_use]
    pub fn fault_record(&self, fact: FactId) -> Option<&FaultRecord> {
        self.fault_records.get(self.origin(fact)?.fault?)
    }

    /// The fault that did the damage: the given one or, if that is a repair, the last fault before it that
    /// hit its hosts.
    #[must_use]
    pub fn damage(&self, fault_record: &FaultRecord) -> Option<&FaultRecord> {
        let before = self.fault_records.partition_point(|earlier| earlier.id < fault_record.id);
        let is_damage = |earlier: &&FaultRecord| {
            let hit = earlier.fault.hosts();
            let does_damage =
                !earlier.fault.is_repair() && !matches!(*earlier.fault, Fault::Readdress { .. });
            does_damage && fault_record.fault.hosts().iter().any(|host| hit.contains(host))
        };
        match fault_record.fault.is_repair() {
            true => self.fault_records[..before].iter().rev().find(is_damage),
            false => self.fault_records.get(before),
        }
    }

    /// All faults, in order.
    #[must_use]
    pub fn fault_records(&self) -> &[FaultRecord] {
        &self.fault_records
    }
}
