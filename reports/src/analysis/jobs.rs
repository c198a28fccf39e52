//! How long jobs took, and how long their tasks waited to start.
use sim_core::Recording;
use sim_core::kernel::{SimDuration, SortIndirect};
use sim_core::metrics::time_series::{JobRun, TimeSeries};

/// All executions of jobs.
pub(crate) struct Jobs {
    pub(crate) together: Progress,
    /// Each execution with the name of its job.
    pub(crate) each: Vec<(String, Progress)>,
}

/// How far one or more executions have come.
pub(crate) struct Progress {
    pub(crate) completions: u64,
    pub(crate) completions_wanted: u64,
    /// From the first task to the last completion. `None` unless all are complete.
    pub(crate) makespan: Option<SimDuration>,
    /// The median and the longest time from the creation of a task to the start of its container.
    pub(crate) waiting: Option<[SimDuration; 2]>,
    /// The tasks whose containers have not started, which have no waiting time.
    pub(crate) not_started: usize,
}

impl Jobs {
    /// `None` without jobs, or without time series.
    pub(crate) fn of(recording: &Recording) -> Option<Jobs> {
        let series = recording.series().filter(|series| !series.jobs().is_empty())?;
        let named = |job: &JobRun| {
            (recording.census.service_name(job.service), Progress::of(std::slice::from_ref(job), series))
        };
        Some(Jobs {
            together: Progress::of(series.jobs(), series),
            each: series.jobs().iter().map(named).collect(),
        })
    }
}

impl Progress {
    fn of(jobs: &[JobRun], series: TimeSeries<'_>) -> Progress {
        let tasks = jobs.iter().flat_map(|job| &job.tasks);
        let mut waits: Vec<SimDuration> =
            tasks.clone().filter_map(|task| series.task(*task)?.waiting_time()).collect();
        waits.sort_indirect();
        let is_complete = jobs.iter().all(|job| job.completed.is_some());
        let start = jobs.iter().map(|job| job.started).min();
        let end = jobs.iter().filter_map(|job| job.completed).max().filter(|_| is_complete);
        Progress {
            completions: jobs.iter().map(|job| job.completions).sum(),
            completions_wanted: jobs.iter().map(|job| job.completions_wanted).fold(0, u64::saturating_add),
            makespan: start.zip(end).map(|(start, end)| end.since(start)),
            waiting: waits.last().map(|longest| [waits[(waits.len() - 1) / 2], *longest]),
            not_started: tasks.count() - waits.len(),
        }
    }
}
