//! The summary's figures of utilization and of jobs as plain values, for sweeps.
use sim_core::kernel::{Ratio, SimDuration};

use super::jobs::Jobs;
use super::reservations::Reservations;
use crate::Run;

/// The use of the nodes at the end of a run.
#[derive(Clone, Copy, Debug)]
pub struct Utilization {
    /// The nodes with a task.
    pub nodes_in_use: u64,
    /// The reserved share of all CPUs.
    pub cpu: Ratio,
    /// The reserved share of all memory.
    pub memory: Ratio,
    /// The tasks that wait for a node.
    pub pending_tasks: u64,
}

/// All jobs of a run together.
#[derive(Clone, Copy, Debug)]
pub struct JobTimes {
    /// The completions that they need.
    pub completions_wanted: u64,
    /// From the first task to the last completion. `None` unless all are complete.
    pub makespan: Option<SimDuration>,
    /// The median and the longest waiting time of the tasks that have started.
    pub waiting: Option<[SimDuration; 2]>,
}

impl Utilization {
    /// `None` without reservations, or without time series.
    #[must_use]
    pub fn of(run: &Run<'_>) -> Option<Self> {
        let Reservations { nano_cpus, memory_bytes, nodes_in_use, pending_tasks, .. } =
            Reservations::of(run)?;
        Some(Utilization {
            nodes_in_use,
            cpu: nano_cpus.share(),
            memory: memory_bytes.share(),
            pending_tasks,
        })
    }
}

impl JobTimes {
    /// `None` without jobs, or without time series.
    #[must_use]
    pub fn of(run: &Run<'_>) -> Option<Self> {
        let all = Jobs::of(run.recording)?.together;
        Some(JobTimes {
            completions_wanted: all.completions_wanted,
            makespan: all.makespan,
            waiting: all.waiting,
        })
    }
}
