//! An update completes only after all its slots are done and the monitor period is over (spec orchestration 9.6, 9.7).
use crate::invariants::Exception;
use crate::invariants::ledger::{Ledger, Rollout, UpdaterWrite, update_state};
use crate::invariants::rule::{Rule, Tally, Verdict, ensure};
use crate::model::{FailureAction, UpdateState};
use crate::protocol::UpdaterAction;

#[derive(Clone, Debug, Default)]
pub(crate) struct Monitor;

impl Rule for Monitor {
    fn update(
        &mut self,
        write: &UpdaterWrite<'_>,
        rollout: &Rollout,
        ledger: &Ledger,
        tally: &mut Tally,
    ) -> Verdict {
        if write.action != UpdaterAction::Complete {
            return Ok(());
        }
        if let Some((old, new)) = write.service() {
            let was_rollback = update_state(old) == Some(UpdateState::RollbackStarted);
            let expected = if was_rollback { UpdateState::RollbackCompleted } else { UpdateState::Completed };
            ensure(update_state(new) == Some(expected), || {
                format!("{} does not end as {}", rollout.name(), expected.name())
            })?;
        }
        if rollout.has_failed {
            let goes_on = rollout.is_rollback() && rollout.config.failure_action == FailureAction::Rollback;
            return ensure(tally.excuses(Exception::FailedRollback, goes_on), || {
                format!("{} completes after it has failed", rollout.name())
            });
        }
        let left = rollout.outdated.len().saturating_sub(rollout.begun) + rollout.starting.len();
        ensure(left == 0, || format!("{} completes with {left} slots to go", rollout.name()))?;
        let Some(end) = rollout.earliest_end() else {
            tally.excuses(Exception::NewLeader, rollout.service.meta.updated_at < ledger.began);
            return Ok(());
        };
        tally.exercise();
        ensure(write.at >= end, || {
            format!("{} completes before its monitor period ends at {end}", rollout.name())
        })
    }
}
