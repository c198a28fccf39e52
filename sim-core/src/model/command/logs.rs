//! Options of `docker logs` and `docker service logs`.
use crate::kernel::{SimDuration, SimTime};

/// Which lines are printed, and how.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LogOptions {
    /// `--follow`: the client waits for further lines.
    pub follow: bool,
    /// `--timestamps`.
    pub timestamps: bool,
    /// `--details`: attributes of each line, of which there are none.
    pub details: bool,
    /// `--tail`: only this many lines of each container.
    pub tail: Option<usize>,
    /// `--since`: no older lines.
    pub since: Option<LogMoment>,
    /// `--until`: no later lines.
    pub until: Option<LogMoment>,
}

/// How `service logs` names the tasks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LogPrefix {
    /// `--raw`: not at all.
    pub raw: bool,
    /// `--no-task-ids`: without their ids.
    pub no_task_ids: bool,
    /// `--no-trunc`: with full ids.
    pub no_trunc: bool,
    /// `--no-resolve`: with the ids of services and nodes.
    pub no_resolve: bool,
}

/// A time as the user gives it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LogMoment {
    /// A duration before the time at which the command runs.
    Ago(SimDuration),
    /// At this time.
    At(SimTime),
}

impl LogMoment {
    /// The time, for a command that runs now.
    pub(crate) fn at(self, now: SimTime) -> SimTime {
        match self {
            LogMoment::Ago(span) => SimTime::from_nanos(now.as_nanos().saturating_sub(span.as_nanos())),
            LogMoment::At(time) => time,
        }
    }
}
