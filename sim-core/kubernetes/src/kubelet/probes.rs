//! When the probes of a container change their result. That is computed in advance, so a healthy container costs nothing.
use sim_core::kernel::{SimDuration, SimTime};

use crate::agenda::Ticker;
use crate::setup::{Probes, Program};

/// The moments at which the probes of a container have a result.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Verdicts {
    /// The startup probe passes. An extra readiness probe follows at once.
    pub(super) passes: Option<SimTime>,
    /// The startup or the liveness probe has failed too often.
    pub(super) fails: Option<SimTime>,
}

impl Probes {
    /// The verdicts on a process that has started at this time. Probes keep the rhythm in which their pod was admitted,
    /// and count from `now`.
    pub(super) fn verdicts(
        self,
        program: &Program,
        admitted: SimTime,
        started: SimTime,
        now: SimTime,
    ) -> Verdicts {
        let healthy = program.healthy_from.map_or(SimTime::FAR_FUTURE, |age| started + age);
        let unhealthy = program.unhealthy_from.map_or(SimTime::FAR_FUTURE, |age| started + age);
        let more = |period: SimDuration, failures: u64| period.times(failures.saturating_sub(1));
        let startup = Ticker::new(admitted, self.startup_period);
        let gives_up = startup.after(now) + more(self.startup_period, self.startup_failures);
        let passes = startup.next(healthy).max(startup.after(now));
        if passes > gives_up || passes >= unhealthy {
            return Verdicts { passes: None, fails: Some(gives_up) };
        }
        let first_failure = Ticker::new(admitted, self.period).next(unhealthy);
        let fails = program.unhealthy_from.map(|_| first_failure + more(self.period, self.failures));
        Verdicts { passes: Some(passes), fails }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn verdicts(healthy: Option<u64>, unhealthy: Option<u64>) -> (Option<SimTime>, Option<SimTime>) {
        let mut program = Program::new(SimDuration::ZERO, SimDuration::ZERO);
        program.healthy_from = healthy.map(SimDuration::from_secs);
        program.unhealthy_from = unhealthy.map(SimDuration::from_secs);
        let started = SimTime::from_secs(1);
        let Verdicts { passes, fails } =
            Probes::default().verdicts(&program, SimTime::ZERO, started, started);
        (passes, fails)
    }

    #[test]
    fn three_failures_in_a_row_end_a_container() {
        let at = |seconds| Some(SimTime::from_secs(seconds));
        assert_eq!(verdicts(Some(0), None), (at(10), None));
        assert_eq!(verdicts(Some(29), None), (at(30), None));
        assert_eq!(verdicts(Some(30), None), (None, at(30)));
        assert_eq!(verdicts(None, None), (None, at(30)));
        assert_eq!(verdicts(Some(0), Some(44)), (at(10), at(70)));
        assert_eq!(verdicts(Some(0), Some(5)), (None, at(30)));
    }
}
