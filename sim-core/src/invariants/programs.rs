//! A program is not healthy while it lacks what it needs, and the kernel kills only for a reason (spec programs).

use super::Invariant;
use crate::kernel::SortedSet;
use crate::model::setup::HealthChecks;
use crate::model::{
    ContainerEvent, Fact, FactRecord, NeedFact, NeedReaction, OomKill, OomScope, Setup, TaskId,
};

/// Follows the facts about needs and memory.
#[derive(Clone, Debug, Default)]
pub(super) struct Programs {
    /// The tasks whose program or health check lacks something.
    lacking: SortedSet<TaskId>,
    /// The task whose main process the kernel has just killed.
    killed: Option<TaskId>,
    /// True if a check such as `true` can pass while its program still waits.
    evaluates_checks: bool,
}

impl Invariant for Programs {
    fn after_fact(&mut self, record: &FactRecord) -> Result<(), String> {
        let fact = &record.fact;
        if fact.is_detail() || matches!(fact, Fact::Fault { .. } | Fact::Note { .. }) {
            return self.after_other(fact);
        }
        let killed = self.killed.take();
        let Fact::Container { task, event, .. } = *fact else {
            return killed.map_or(Ok(()), |task| Err(format!("{task:?} survives its kill")));
        };
        if killed.is_some_and(|killed| (killed, ContainerEvent::Exited { code: 137 }) != (task, event)) {
            return Err(format!("{killed:?} was killed, but {task:?} has the event {event:?}"));
        }
        if event == ContainerEvent::Started {
            self.lacking.remove(&task);
        }
        if event == ContainerEvent::Healthy && self.lacking.contains(&task) {
            return Err(format!("{task:?} is healthy without what it needs"));
        }
        Ok(())
    }
}

impl Programs {
    pub(super) fn new(setup: &Setup) -> Self {
        Programs { evaluates_checks: setup.health_checks == HealthChecks::ByCommand, ..Programs::default() }
    }

    fn after_other(&mut self, fact: &Fact) -> Result<(), String> {
        if let Fact::Need(event) = fact {
            match event {
                NeedFact::Missing(missing)
                    if self.evaluates_checks && missing.reaction != NeedReaction::FailsCheck =>
                {
                    false
                }
                NeedFact::Missing(missing) => self.lacking.insert(missing.task),
                NeedFact::Met { task, .. } | NeedFact::MetInCheck { task } => self.lacking.remove(task),
            };
        }
        let Fact::OutOfMemory(kill) = fact else { return Ok(()) };
        let OomKill { task, scope, available_bytes, used_bytes, is_child, .. } = *kill;
        self.killed = (!is_child).then_some(task);
        if scope == OomScope::Container && used_bytes < available_bytes {
            return Err(format!("{task:?} is killed with {used_bytes} of {available_bytes} bytes"));
        }
        Ok(())
    }
}
