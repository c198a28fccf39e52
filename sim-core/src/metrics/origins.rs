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
    origin_of: Numbers,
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

/// A list of numbers in which long runs of equal ones take little memory.
#[derive(Clone, Debug, Default)]
struct Numbers {
    /// Each has `BLOCK` numbers, or one that stands for them all.
    blocks: Vec<Box<[u32]>>,
    /// Those that do not fill a block yet.
    rest: Vec<u32>,
}

const BLOCK: usize = 1_024;

impl Numbers {
    fn len(&self) -> usize {
        self.blocks.len() * BLOCK + self.rest.len()
    }

    fn get(&self, index: usize) -> Option<u32> {
        match self.blocks.get(index / BLOCK) {
            Some(block) => block.get(index % BLOCK).or(block.first()).copied(),
            None => self.rest.get(index - self.blocks.len() * BLOCK).copied(),
        }
    }

    fn push(&mut self, number: u32) {
        self.rest.push(number);
        if self.rest.len() == BLOCK {
            let is_uniform = self.rest.iter().all(|other| *other == number);
            self.blocks.push(self.rest[..if is_uniform { 1 } else { BLOCK }].into());
            self.rest.clear();
        }
    }
}

impl Origins {
    /// Processes a fact. Facts must come in the order of their ids.
    pub fn learn(&mut self, record: &FactRecord) {
        if record.id.0 != self.origin_of.len() as u64 {
            assert!(record.id.0 > self.origin_of.len() as u64, "facts come in order");
            // The ids in between are those of extended facts.
            (self.origin_of.len() as u64..record.id.0).for_each(|_| self.origin_of.push(0));
        }
        if matches!(record.fact, Fact::Command { .. } | Fact::Fault { .. } | Fact::Note { .. }) {
            return self.add_origin(record);
        }
        self.origin_of.push(self.origin_of.get(record.cause.0 as usize).unwrap_or(0));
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
        let number = self.origin_of.get(fact.0 as usize)?;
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_read_back_from_uniform_and_mixed_blocks() {
        let all: Vec<u32> =
            (0..4 * BLOCK + 7).map(|index| u32::from(index > 2_500) + u32::from(index == 4_100)).collect();
        let mut numbers = Numbers::default();
        all.iter().for_each(|number| numbers.push(*number));
        assert_eq!(numbers.blocks.iter().map(|block| block.len()).collect::<Vec<_>>(), [1, 1, BLOCK, 1]);
        assert!((0..all.len() + 2 * BLOCK).all(|index| numbers.get(index) == all.get(index).copied()));
    }
}
