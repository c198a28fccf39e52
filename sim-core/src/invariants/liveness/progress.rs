//! An update that waits for no task takes its next slot after the delay, and completes after the monitor period (spec
//! orchestration 9.6).
use crate::invariants::Exception;
use crate::invariants::ledger::{Ledger, ServiceSlots, is_live};
use crate::invariants::rule::{Rule, Tally, Verdict, ensure};
use crate::kernel::SimDuration;
use crate::model::TaskId;

#[derive(Clone, Debug, Default)]
pub(crate) struct Progress;

impl Rule for Progress {
    fn service(&mut self, slots: &ServiceSlots<'_>, ledger: &Ledger, tally: &mut Tally) -> Verdict {
        let Some(rollout) = slots.rollout.filter(|rollout| rollout.is_under_way()) else { return Ok(()) };
        let is_lost = |task: &TaskId| ledger.store.task(*task).is_none_or(|task| !is_live(task));
        tally.excuses(Exception::HangingUpdate, rollout.starting.iter().any(is_lost));
        let has_slots_left = rollout.begun < rollout.outdated.len();
        let (has_to_wait, monitor) = match has_slots_left {
            true => (rollout.starting.len() >= rollout.parallelism(), SimDuration::ZERO),
            false => (!rollout.starting.is_empty(), rollout.final_monitor()),
        };
        if has_to_wait {
            return Ok(());
        }
        tally.exercise();
        // A frozen leader begins the monitor period late.
        let due = (rollout.last_progress + rollout.config.delay).max(ledger.last_thaw) + monitor;
        ensure(ledger.now <= due, || {
            format!("{} stands still, although its next step was due at {due}", rollout.name())
        })
    }
}
