//! The interface of an invariant of scheduling.
use std::fmt;

use super::Exception;
use super::ledger::{Group, Ledger, Rollout, ServiceSlots, TaskChange, UpdaterWrite};
use crate::cluster::SimulatedCluster;
use crate::kernel::SortedMap;
use crate::model::{Node, Task};

/// What is wrong, if an invariant is broken.
pub(super) type Verdict = Result<(), String>;

crate::kernel::clone_boxed!(pub(super) CloneRule for Rule);

/// An invariant of scheduling, for one leadership. The ledger shows the state before the change that is being judged.
///
/// A leader is *at rest* if its loops have handled every commit and have nothing to write. Whatever Swarm does without
/// a timer must be done by then, however slow the disks and links are.
pub(super) trait Rule: fmt::Debug + Send + CloneRule {
    /// Judges the nodes that the scheduler has chosen for equal tasks in one tick.
    fn group(&mut self, _group: &Group<'_>, _ledger: &Ledger, _tally: &mut Tally) -> Verdict {
        Ok(())
    }

    /// Judges the committed assignment of a task.
    fn assignment(&mut self, _task: &Task, _ledger: &Ledger, _tally: &mut Tally) -> Verdict {
        Ok(())
    }

    /// Sees a node that has changed, or that a new leader finds.
    fn node(&mut self, _node: &Node, _ledger: &Ledger, _tally: &mut Tally) -> Verdict {
        Ok(())
    }

    /// Judges what an orchestrator or the constraint enforcer has done to a task, outside of updates.
    fn task(&mut self, _change: &TaskChange<'_>, _ledger: &Ledger, _tally: &mut Tally) -> Verdict {
        Ok(())
    }

    /// Judges a transaction of an updater.
    fn update(
        &mut self,
        _write: &UpdaterWrite<'_>,
        _rollout: &Rollout,
        _ledger: &Ledger,
        _tally: &mut Tally,
    ) -> Verdict {
        Ok(())
    }

    /// Judges a replicated or global service while the leader is at rest, if it has changed or an update is under way.
    fn service(&mut self, _slots: &ServiceSlots<'_>, _ledger: &Ledger, _tally: &mut Tally) -> Verdict {
        Ok(())
    }

    /// Judges the whole swarm while the leader is at rest.
    fn at_rest(&mut self, _cluster: &SimulatedCluster, _ledger: &Ledger, _tally: &mut Tally) -> Verdict {
        Ok(())
    }
}

/// How often an invariant had something to decide, and which exceptions it has made.
#[derive(Clone, Debug, Default)]
pub(super) struct Tally {
    pub(super) exercised: u64,
    pub(super) exceptions: SortedMap<Exception, u64>,
}

impl Tally {
    /// Counts a situation in which the invariant could have been broken.
    pub(super) fn exercise(&mut self) {
        self.exercised += 1;
    }

    /// Counts an exception if it applies, and returns whether it does.
    pub(super) fn excuses(&mut self, exception: Exception, applies: bool) -> bool {
        if applies {
            *self.exceptions.entry(exception).or_default() += 1;
        }
        applies
    }
}

/// Fails with a description unless a condition holds.
pub(super) fn ensure(holds: bool, problem: impl FnOnce() -> String) -> Verdict {
    if holds { Ok(()) } else { Err(problem()) }
}
