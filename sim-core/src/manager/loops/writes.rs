//! The queue of writes that wait for the store's lock, and the one that holds it.
#[cfg(test)]
mod tests;

use std::collections::VecDeque;
use std::fmt;
use std::sync::Arc;

use super::{ControlLoop, Routine};
use crate::kernel::{Renamed, SortedMap, SortedSet, StateDigest};
use crate::manager::allocator::AllocatorStep;
use crate::manager::api::ApiStep;
use crate::manager::ca::CaStep;
use crate::manager::dispatcher::DispatcherStep;
use crate::manager::enforcer::EnforcerStep;
use crate::manager::orchestrator::OrchestratorStep;
use crate::manager::reaper::ReaperStep;
use crate::manager::role_manager::RoleStep;
use crate::manager::scheduler::SchedulerStep;
use crate::model::FactId;
use crate::protocol::{Effects, LoopKind, Writer};
use crate::store::{
    BATCH_BYTES, CHANGES_PER_TRANSACTION_MAX, ChangeSet, Store, StoreError, TRANSACTION_BYTES_MAX,
    Transaction,
};

/// A step that a loop writes: one variant per loop, with the loop's own type.
#[derive(Clone, Debug, StateDigest)]
#[digest(value = Renamed(self, &[("{ routine: ", "{ strand: ")]))]
pub(crate) enum Step {
    Api(ApiStep),
    Allocator(AllocatorStep),
    Scheduler(SchedulerStep),
    Dispatcher(DispatcherStep),
    ConstraintEnforcer(EnforcerStep),
    Reaper(ReaperStep),
    Orchestrator(OrchestratorStep),
    CertificateAuthority(CaStep),
    RoleManager(RoleStep),
}

/// The outcome of a write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum WriteOutcome {
    /// Committed and applied on this manager.
    Committed,
    /// The transaction changed nothing, so there was nothing to commit.
    Unchanged,
    /// Abandoned, or the last part was not committed. Earlier parts of a batch stay.
    Failed(WriteError),
}

/// Why a write failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum WriteError {
    /// The step returned an error.
    Store(StoreError),
    /// The entry would exceed the size limit of Raft messages.
    TooLarge,
    /// Raft rejected the proposal, as it does while leadership is being transferred.
    Dropped,
    /// The manager no longer leads. The write may still be committed (spec control-plane 3.2).
    LostLeadership,
}

impl fmt::Display for WriteError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            WriteError::Store(error) => error.fmt(f),
            WriteError::TooLarge => f.write_str("raft: raft message is too large and can't be sent"),
            WriteError::Dropped => f.write_str("raft proposal dropped"),
            WriteError::LostLeadership => {
                f.write_str("raft: failed to process the request: node lost leader status")
            }
        }
    }
}

/// A write with its remaining steps.
#[derive(Clone, Debug, StateDigest)]
pub(crate) struct Write {
    pub(super) routine: Routine,
    pub(super) cause: FactId,
    splits: bool,
    steps: VecDeque<(Step, FactId)>,
}

impl Write {
    pub(super) fn update(routine: Routine, step: Step, cause: FactId) -> Self {
        Write { routine, cause, splits: false, steps: VecDeque::from([(step, cause)]) }
    }

    pub(super) fn batch(
        routine: Routine,
        steps: impl IntoIterator<Item = (Step, FactId)>,
        cause: FactId,
    ) -> Self {
        Write { routine, cause, splits: true, steps: steps.into_iter().collect() }
    }

    /// The author of its next transaction.
    pub(super) fn writer(&self) -> Writer {
        let updater = match self.steps.front() {
            Some((Step::Orchestrator(OrchestratorStep::Update(step)), _)) => step.purpose(),
            _ => None,
        };
        Writer { kind: self.routine.owner, updater }
    }

    pub(super) fn is_complete(&self) -> bool {
        self.steps.is_empty()
    }

    /// Runs steps until the transaction is full or none are left. Does not change the store.
    pub(super) fn run(
        &mut self,
        owner: &mut dyn ControlLoop,
        store: &mut Store,
        effects: &mut Effects,
        version: u64,
    ) -> Result<Arc<ChangeSet>, WriteError> {
        let now = effects.now();
        let mut transaction = Transaction::new(store, &mut effects.ids.objects, now, version, self.cause);
        let mut result = Ok(());
        while let Some((step, cause)) = self.steps.pop_front() {
            transaction.set_cause(cause);
            let written = owner.write_for(self.routine.number, &step, &mut transaction);
            result = written.map_err(WriteError::Store);
            let full = transaction.change_count() >= CHANGES_PER_TRANSACTION_MAX
                || transaction.size_bytes() >= BATCH_BYTES;
            if result.is_err() || (self.splits && full) {
                break;
            }
        }
        let changes = transaction.into_changes();
        result?;
        if changes.size_bytes() > TRANSACTION_BYTES_MAX {
            return Err(WriteError::TooLarge);
        }
        Ok(changes)
    }
}

/// The queue for the lock of the store.
#[derive(Clone, Debug, Default, StateDigest)]
pub(crate) struct Writes {
    waiting: VecDeque<Write>,
    holder: Option<Write>,
    #[digest(skip = "follows from the writes")]
    outstanding: SortedMap<Routine, u32>,
    /// How many writes were ever queued.
    #[digest(skip = "tells whether there is a new one")]
    pushed: u64,
    /// Routines whose turn was interrupted by their own write.
    interrupted: SortedSet<Routine>,
}

impl Writes {
    pub(super) fn push(&mut self, write: Write) {
        *self.outstanding.entry(write.routine).or_default() += 1;
        self.pushed += 1;
        self.waiting.push_back(write);
    }

    /// How many writes were ever queued.
    pub(super) fn pushed(&self) -> u64 {
        self.pushed
    }

    /// Drops the writes of a routine that still wait for the lock.
    pub(super) fn withdraw(&mut self, routine: Routine) {
        if !self.is_waiting(routine) {
            return;
        }
        self.interrupted.remove(&routine);
        let before = self.waiting.len();
        self.waiting.retain(|write| write.routine != routine);
        for _ in self.waiting.len()..before {
            self.release(routine);
        }
    }

    pub(super) fn take_next(&mut self) -> Option<Write> {
        let write = self.waiting.pop_front()?;
        self.release(write.routine);
        Some(write)
    }

    /// Takes the next write of one loop, even if writes of other loops come before it.
    pub(super) fn take_next_of(&mut self, owner: LoopKind) -> Option<Write> {
        let place = self.waiting.iter().position(|write| write.routine.owner == owner)?;
        let write = self.waiting.remove(place)?;
        self.release(write.routine);
        Some(write)
    }

    pub(super) fn lock(&mut self, write: Write) {
        assert!(self.holder.is_none(), "only one write can hold the lock");
        *self.outstanding.entry(write.routine).or_default() += 1;
        self.holder = Some(write);
    }

    pub(super) fn unlock(&mut self) -> Option<Write> {
        let write = self.holder.take()?;
        self.release(write.routine);
        Some(write)
    }

    pub(super) fn is_locked(&self) -> bool {
        self.holder.is_some()
    }

    pub(super) fn has_waiting(&self) -> bool {
        !self.waiting.is_empty()
    }

    /// True while a write of the routine is outstanding.
    pub(super) fn is_waiting(&self, routine: Routine) -> bool {
        self.outstanding.contains_key(&routine)
    }

    /// Marks the routine's turn as interrupted until its writes are done.
    pub(super) fn interrupt(&mut self, routine: Routine) {
        self.interrupted.insert(routine);
    }

    pub(super) fn is_interrupted(&self, routine: Routine) -> bool {
        self.interrupted.contains(&routine)
    }

    /// True if the routine's interrupted turn resumes now.
    pub(super) fn resume(&mut self, routine: Routine) -> bool {
        !self.is_waiting(routine) && self.interrupted.remove(&routine)
    }

    fn release(&mut self, routine: Routine) {
        let count = self.outstanding.get_mut(&routine).expect("a write was counted when it was queued");
        *count -= 1;
        if *count == 0 {
            self.outstanding.remove(&routine);
        }
    }
}
