//! Each of the parallel workers of an update waits for the delay before it takes its next slot (spec orchestration 9.3).
use crate::invariants::ledger::{Ledger, Rollout, UpdaterWrite};
use crate::invariants::rule::{Rule, Tally, Verdict, ensure};

#[derive(Clone, Debug, Default)]
pub(crate) struct Delay;

impl Rule for Delay {
    fn update(
        &mut self,
        write: &UpdaterWrite<'_>,
        rollout: &Rollout,
        _ledger: &Ledger,
        tally: &mut Tally,
    ) -> Verdict {
        let delay = rollout.config.delay;
        if !write.begins_slot() || delay.is_zero() || rollout.arrivals.is_empty() {
            return Ok(());
        }
        tally.exercise();
        let waiting =
            rollout.arrivals.len() - rollout.arrivals.partition_point(|arrival| *arrival + delay <= write.at);
        let has_free_worker = rollout.starting.len() + waiting < rollout.parallelism();
        ensure(has_free_worker, || {
            format!("{} takes the next slot before its delay of {delay} is over", rollout.name())
        })
    }
}
