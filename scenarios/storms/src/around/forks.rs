//! Starts the cases of crash points from forks of one run, instead of from time zero.
use scenarios_core::cluster::Harness;
use scenarios_core::internal::{PausedRun, can_fork};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::{HostId, ObjectId};

use super::base::Base;
use super::case::Case;

/// Makes a fork for one case after the other. Cases share a run as long as they come in order of time, and have the same end.
pub struct Forks<'a> {
    base: &'a Base,
    harness: Option<&'a Harness>,
    /// The run without added steps, and its end.
    shared: Option<(PausedRun, SimTime)>,
}

impl<'a> Forks<'a> {
    /// Runs nothing yet.
    #[must_use]
    pub fn new(base: &'a Base, harness: Option<&'a Harness>) -> Self {
        Forks { base, harness, shared: None }
    }

    /// The run of a case, just before its crash. None if the case has to be run from its text.
    pub fn fork(&mut self, case: &Case) -> Option<PausedRun> {
        if !case.may_fork || !can_fork(&self.base.scenario.setup) {
            return None;
        }
        let crash = case.steps.first()?;
        let host = HostId::from_index(crash.host()?);
        let end = self.base.end(case);
        let mut run = match self.shared.take() {
            Some((run, shared_end)) if shared_end == end && run.now() < crash.time() => run,
            Some(_) | None => PausedRun::new(&self.base.without_steps(end), self.harness)?,
        };
        let fork = run.fork_with_crash(crash.time(), host, crash.lasts.map(SimDuration::from_secs));
        self.shared = Some((run, end));
        Some(fork)
    }
}
