//! The controllers that a scenario declares: where they live, when they run, and where they are interrupted.
use reports::analysis::controllers::{Interruption, LoggedRequest, RequestSummary};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::HostId;

use crate::error::Location;

/// An entry of `controllers`.
#[derive(Clone, Debug)]
pub struct DeclaredController {
    /// Its name.
    pub name: String,
    /// The host of its process.
    pub host: HostId,
    /// The host whose engine its client talks to by default.
    pub engine: HostId,
    /// The interval of its ticks.
    pub every: SimDuration,
    /// Its first tick.
    pub from: SimTime,
    /// Where it is written.
    pub at: Location,
    /// The entries of the timeline that interrupt it.
    pub interrupts: Vec<DeclaredInterrupt>,
}

/// An entry of the timeline with the key `interrupt`.
#[derive(Clone, Debug)]
pub struct DeclaredInterrupt {
    /// The time of the tick that it hits: the first one that is not before the entry.
    pub tick: SimTime,
    /// Only requests with these words count. None if all do.
    pub command: Option<String>,
    /// The number of the request among those that count in that tick, from 1.
    pub request: usize,
    /// What happens.
    pub interruption: Interruption,
    /// Its line in the file.
    pub line: usize,
    /// False with `allow_no_effect`.
    pub expects_effect: bool,
}

impl DeclaredInterrupt {
    /// True if it is aimed at a request that follows some others in its tick.
    pub(crate) fn is_aimed_at(&self, request: &RequestSummary, earlier: &[LoggedRequest]) -> bool {
        let counts =
            |request: &RequestSummary| self.command.as_ref().is_none_or(|words| *words == request.words);
        counts(request)
            && earlier.iter().filter(|earlier| counts(&earlier.summary)).count() + 1 == self.request
    }
}

impl DeclaredController {
    /// Its first tick that is not before a time.
    #[must_use]
    pub fn tick_from(&self, time: SimTime) -> SimTime {
        let late = time.max(self.from).since(self.from);
        self.from + self.every.times(late.as_nanos().div_ceil(self.every.as_nanos()))
    }
}
