//! Traces facts back to the commands and faults that caused them.
use crate::model::{Fact, FactId, FactRecord};

/// Maps every fact to the command or fault that its chain of causes leads back to, if any.
#[derive(Clone, Debug, Default)]
pub struct Origins {
    /// By fact: index of its nearest origin plus one, or zero if its chain has none.
    origin_of: Numbers,
    origins: Vec<Origin>,
}

/// A command, a fault or a note. A note by an author causes nothing.
#[derive(Clone, Copy, Debug)]
struct Origin {
    id: FactId,
    /// The nearest fault in its chain, itself included.
    fault: Option<FactId>,
}

/// A list of numbers in which long runs of equal ones take little memory.
#[derive(Clone, Debug, Default)]
struct Numbers {
    /// Each has `BLOCK` numbers, or one that stands for them all.
    blocks: Vec<Box<[u32]>>,
    /// The latest numbers, which do not fill a block yet.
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
            // The ids in between are those of details.
            (self.origin_of.len() as u64..record.id.0).for_each(|_| self.origin_of.push(0));
        }
        if matches!(record.fact, Fact::Command { .. } | Fact::Fault { .. } | Fact::Note { .. }) {
            return self.add_origin(record);
        }
        self.origin_of.push(self.origin_of.get(record.cause.0 as usize).unwrap_or(0));
    }

    #[cold]
    fn add_origin(&mut self, record: &FactRecord) {
        let fault = record.fact.fault().map(|_| record.id).or(self.nearest_fault(record.cause));
        self.origins.push(Origin { id: record.id, fault });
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

    /// The nearest fault or repair in that chain.
    pub(crate) fn nearest_fault(&self, fact: FactId) -> Option<FactId> {
        self.origin(fact)?.fault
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
