//! The state of an update, for explanations.
use super::super::restart::StartWaits;
use crate::kernel::SimTime;
use crate::model::{ServiceId, TaskId};

/// The progress of an update, and what it is waiting for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UpdateWaits {
    /// The service.
    pub service: ServiceId,
    /// What the update is doing.
    pub phase: UpdatePhase,
    /// Slots that were outdated when it started.
    pub slots: u64,
    /// Slots that are done.
    pub slots_done: u64,
    /// Tasks created by this update that have failed.
    pub failures: u64,
    /// What each busy worker is waiting for.
    pub workers: Vec<SlotWaits>,
}

/// The phase of an update.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UpdatePhase {
    /// Starting, or writing a status.
    Writing,
    /// Handing out slots to workers.
    Dispatching,
    /// Waiting for the last workers. No more slots are handed out.
    Draining,
    /// All slots are done; watching for failures.
    Monitoring {
        /// The end of the monitoring period.
        until: SimTime,
    },
}

/// What a worker is waiting for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SlotWaits {
    /// The end of its write.
    Write,
    /// The start of a task that may not run yet.
    Start {
        /// The task.
        task: TaskId,
        /// What the task is waiting for. None while its start is being written.
        #[doc(hidden)]
        waits: Option<StartWaits>,
    },
    /// A new task to reach state RUNNING. There is no timeout.
    Run {
        /// The task.
        task: TaskId,
    },
    /// The end of the delay between two slots.
    Delay {
        /// The end of the delay.
        until: SimTime,
    },
}
