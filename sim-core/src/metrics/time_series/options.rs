//! What time series contain, and the length of their step.
use std::fmt;

use crate::kernel::{SimDuration, SimTime};

/// The most steps that a run may have.
pub const STEPS_MAX: u64 = 100_000;
/// The most rows that the table of nodes may have: hosts times steps.
pub const NODE_ROWS_MAX: u64 = 10_000_000;
/// The most steps that a run has with the default step.
const DEFAULT_STEPS_MAX: u64 = 1_500;
/// The most rows that the table of nodes has with the default step.
const DEFAULT_NODE_ROWS_MAX: u64 = 150_000;
/// The default steps below a day, in seconds.
const ROUND_STEPS: [u64; 16] =
    [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 21_600, 43_200];
const DAY: u64 = 86_400;

/// How time series are recorded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SeriesOptions {
    pub(crate) step: SimDuration,
    pub(crate) has_all_tasks: bool,
}

/// Why a step cannot be used.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepError {
    /// It is zero, or has a fraction of a second. Requests are counted by the second.
    NotWholeSeconds,
    /// The tables would have too many rows.
    TooShort {
        /// The shortest step for this run.
        min: SimDuration,
    },
    /// It is longer than the run.
    TooLong {
        /// The longest step for this run.
        max: SimDuration,
    },
}

impl SeriesOptions {
    /// The default for a run of `hosts` that ends at `until`: the shortest round step that gives at most 1 500 steps, or fewer
    /// with more than a hundred hosts.
    #[must_use]
    pub fn automatic(until: SimTime, hosts: usize) -> Self {
        let min = shortest_seconds(until, hosts, DEFAULT_STEPS_MAX, DEFAULT_NODE_ROWS_MAX);
        let seconds = ROUND_STEPS.into_iter().find(|step| *step >= min).unwrap_or(min.next_multiple_of(DAY));
        SeriesOptions { step: SimDuration::from_secs(seconds), has_all_tasks: true }
    }

    /// A chosen step for a run of `hosts` that ends at `until`, if its end is known.
    ///
    /// # Errors
    /// If the step is not whole seconds, or does not fit the length of the run.
    pub fn with_step(step: SimDuration, until: Option<SimTime>, hosts: usize) -> Result<Self, StepError> {
        if step.is_zero() || step != SimDuration::from_secs(step.as_secs()) {
            return Err(StepError::NotWholeSeconds);
        }
        if let Some(until) = until {
            let min = SimDuration::from_secs(shortest_seconds(until, hosts, STEPS_MAX, NODE_ROWS_MAX));
            let max = SimDuration::from_secs(whole_seconds(until));
            if step < min {
                return Err(StepError::TooShort { min });
            } else if step > max {
                return Err(StepError::TooLong { max });
            }
        }
        Ok(SeriesOptions { step, has_all_tasks: true })
    }

    /// Keeps rows only for the tasks of jobs, which saves memory in a long crash loop.
    #[must_use]
    pub fn without_task_table(self) -> Self {
        SeriesOptions { has_all_tasks: false, ..self }
    }
}

fn whole_seconds(until: SimTime) -> u64 {
    until.as_nanos().div_ceil(1_000_000_000).max(1)
}

fn shortest_seconds(until: SimTime, hosts: usize, steps_max: u64, node_rows_max: u64) -> u64 {
    let steps = (node_rows_max / hosts.max(1) as u64).clamp(1, steps_max);
    whole_seconds(until).div_ceil(steps)
}

impl fmt::Display for StepError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            StepError::NotWholeSeconds => {
                f.write_str("the step must be a whole number of seconds, at least 1s")
            }
            StepError::TooShort { min } => {
                write!(f, "the step gives too many rows for this run; it must be at least {}s", min.as_secs())
            }
            StepError::TooLong { max } => {
                write!(f, "the step is longer than the run; it can be at most {}s", max.as_secs())
            }
        }
    }
}

impl std::error::Error for StepError {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_default_step_grows_with_the_run_and_the_cluster() {
        let step =
            |(seconds, hosts)| SeriesOptions::automatic(SimTime::from_secs(seconds), hosts).step.as_secs();
        let runs = [(0, 0), (1_200, 4), (1_200, 1_000), (DAY, 6), (365 * DAY, 6), (3_650 * DAY, 6)];
        assert_eq!(runs.map(step), [1, 1, 10, 60, 21_600, 3 * DAY]);
    }

    #[test]
    fn a_chosen_step_must_fit_the_run() {
        let until = Some(SimTime::from_secs(5 * DAY));
        let error = |millis| SeriesOptions::with_step(SimDuration::from_millis(millis), until, 6).err();
        assert_eq!([0, 5_500].map(error), [Some(StepError::NotWholeSeconds); 2]);
        assert_eq!(error(4_000), Some(StepError::TooShort { min: SimDuration::from_secs(5) }));
        assert_eq!(error(5_000), None);
        assert_eq!(error(6_000 * DAY), Some(StepError::TooLong { max: SimDuration::from_secs(5 * DAY) }));
    }
}
