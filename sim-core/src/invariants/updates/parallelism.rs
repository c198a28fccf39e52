//! An update works on as many slots at once as its parallelism says. A slot is in work until its new task runs or ends (spec
//! orchestration 9.1, 9.3).
use crate::invariants::Exception;
use crate::invariants::ledger::{Ledger, Rollout, ServiceSlots, UpdaterWrite, is_live};
use crate::invariants::rule::{Rule, Tally, Verdict, ensure};
use crate::model::TaskState;

#[derive(Clone, Debug, Default)]
pub(crate) struct Parallelism;

impl Rule for Parallelism {
    fn update(
        &mut self,
        write: &UpdaterWrite<'_>,
        rollout: &Rollout,
        ledger: &Ledger,
        tally: &mut Tally,
    ) -> Verdict {
        ensure(!rollout.is_duplicate, || {
            format!("{} begins anew, although the spec is the same", rollout.name())
        })?;
        let (busy, limit) = (rollout.starting.len(), rollout.parallelism());
        if !write.begins_slot() || limit == rollout.outdated.len() {
            return Ok(());
        }
        tally.exercise();
        ensure(busy < limit, || {
            format!("{} works on {} slots instead of {limit}", rollout.name(), busy + 1)
        })?;
        let earlier = rollout.left_starting.iter().filter_map(|task| ledger.store.task(*task));
        let still_starting = earlier.filter(|task| is_live(task) && task.status.state < TaskState::Running);
        let is_inherited = rollout.service.meta.updated_at < ledger.began;
        let exception = if is_inherited { Exception::NewLeader } else { Exception::ChangedSpec };
        tally.excuses(exception, busy + still_starting.count() >= limit);
        Ok(())
    }

    fn service(&mut self, slots: &ServiceSlots<'_>, _ledger: &Ledger, _tally: &mut Tally) -> Verdict {
        let Some(rollout) = slots.rollout.filter(|rollout| rollout.is_under_way()) else { return Ok(()) };
        let (begun, wanted) = (rollout.begun, rollout.parallelism());
        ensure(begun >= wanted, || {
            format!("{} begins with {begun} slots instead of {wanted}", rollout.name())
        })
    }
}
