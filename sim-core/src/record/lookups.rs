//! Finds the faults and details that belong to a fact.
use super::Recording;
use crate::model::{
    AppliedFault, ContainerEvent, Fact, FactId, FactRecord, OomKill, ProxyFact, ProxyFailure,
};

impl Recording {
    /// The kept facts that are [details](Fact::is_detail), in order.
    pub fn details(&self) -> impl DoubleEndedIterator<Item = &FactRecord> {
        self.details.iter().filter_map(|id| self.fact(*id))
    }

    /// The nearest fault or repair in the chain of causes of a fact, which may be the fact itself.
    #[must_use]
    pub fn fault_behind(&self, fact: FactId) -> Option<&AppliedFault> {
        self.census.faults.get(self.origins.nearest_fault(fact)?)
    }

    /// The part of a proxy in the failed requests of a fact, if it had one.
    #[must_use]
    pub fn proxy_failure(&self, failed: FactId) -> Option<&ProxyFailure> {
        proxy_failure(&self.facts, failed)
    }

    /// If a fact is the end of a container that the kernel has killed, that kill. It explains the end better than its cause does.
    #[must_use]
    pub fn kill_behind(&self, record: &FactRecord) -> Option<&OomKill> {
        let Fact::Container { task, event: ContainerEvent::Exited { .. }, .. } = record.fact else {
            return None;
        };

        // Only details come between a kill and the end of its container (invariants/programs.rs).
        let earlier = &self.facts[..self.facts.partition_point(|other| other.id < record.id)];
        for other in earlier.iter().rev().take_while(|other| other.fact.is_detail()) {
            if let Fact::OutOfMemory(kill) = &other.fact
                && kill.task == task
                && !kill.is_child
            {
                return Some(kill);
            }
        }
        None
    }
}

/// A proxy records its part directly after the fact of the failed requests.
pub(super) fn proxy_failure(facts: &[FactRecord], failed: FactId) -> Option<&ProxyFailure> {
    let next = facts.get(facts.partition_point(|record| record.id <= failed))?;
    let Fact::Proxy(ProxyFact::Loses(failure)) = &next.fact else { return None };
    (next.cause == failed).then_some(failure)
}
