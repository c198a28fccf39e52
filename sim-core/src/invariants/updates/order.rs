//! With stop-first, the old tasks of a slot are told to stop when the new one is created. With start-first, they are told
//! when the new one runs, and not before (spec orchestration 9.4).
use std::sync::Arc;

use crate::invariants::Exception;
use crate::invariants::ledger::{Ledger, Rollout, ServiceSlots, SlotKey, UpdaterWrite, is_live, slot_key};
use crate::invariants::rule::{Rule, Tally, Verdict, ensure};
use crate::model::{Task, UpdateOrder};
use crate::protocol::UpdaterAction;

#[derive(Clone, Debug, Default)]
pub(crate) struct Order;

impl Rule for Order {
    fn update(
        &mut self,
        write: &UpdaterWrite<'_>,
        rollout: &Rollout,
        ledger: &Ledger,
        tally: &mut Tally,
    ) -> Verdict {
        let starts_first = rollout.config.order == UpdateOrder::StartFirst;
        if let Some(new) = write.created() {
            tally.exercise();
            let old = live_old_tasks(slot_key(&rollout.service, new), rollout, ledger);
            ensure(starts_first || write.stopped().count() == old.count(), || {
                format!(
                    "{} is created while the old task goes on, although the order is stop-first",
                    ledger.name(new)
                )
            })?;
        }
        for old in write.stopped().filter(|_| starts_first) {
            let slot = slot_key(&rollout.service, old);
            let has_run =
                rollout.new_tasks.values().rev().any(|new| new.slot == slot && new.ran_at.is_some());
            let holds = has_run || tally.excuses(Exception::AdoptedTask, write.action == UpdaterAction::Keep);
            ensure(holds, || {
                format!(
                    "{} is stopped before the new task runs, although the order is start-first",
                    ledger.name(old)
                )
            })?;
        }
        Ok(())
    }

    fn service(&mut self, slots: &ServiceSlots<'_>, ledger: &Ledger, _tally: &mut Tally) -> Verdict {
        let Some(rollout) = slots.rollout else { return Ok(()) };
        for new in rollout.new_tasks.values().filter(|new| new.ran_at.is_some()) {
            if let Some(old) = live_old_tasks(new.slot, rollout, ledger).next() {
                return Err(format!("{} goes on, although its new task runs", ledger.name(old)));
            }
        }
        Ok(())
    }
}

/// The tasks that a slot had when the updater started, if they are still live.
fn live_old_tasks<'a>(
    slot: SlotKey,
    rollout: &'a Rollout,
    ledger: &'a Ledger,
) -> impl Iterator<Item = &'a Arc<Task>> {
    let old = rollout.outdated.get(&slot).into_iter().flatten();
    old.filter_map(|task| ledger.store.task(task.id)).filter(|task| is_live(task))
}
