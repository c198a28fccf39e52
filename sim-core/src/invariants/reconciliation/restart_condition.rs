//! A task that ends or loses its node is replaced exactly if its restart condition says so, by a task with the present spec
//! of its service (spec orchestration 6.1, 6.2).
use super::is_up_to_policy;
use crate::invariants::Exception;
use crate::invariants::ledger::{Act, Ledger, ServiceSlots, TaskChange};
use crate::invariants::rule::{Rule, Tally, Verdict, ensure};
use crate::model::{RestartCondition, Task, TaskState};

#[derive(Clone, Debug, Default)]
pub(crate) struct Condition;

impl Rule for Condition {
    fn task(&mut self, change: &TaskChange<'_>, ledger: &Ledger, tally: &mut Tally) -> Verdict {
        let (task, Act::Stop(replacement)) = (change.task, change.act) else { return Ok(()) };
        let wrong = |what: &str| format!("{} is {} and {what}", ledger.name(task), task.status.state);
        if let Some(new) = replacement {
            tally.exercise();
            ensure(asks_for_restart(task), || wrong("is replaced against its restart condition"))?;
            let is_present = ledger.service_of(new).is_some_and(|service| service.spec.task == new.spec);
            return ensure(is_present, || wrong("is replaced by a task with an old spec"));
        }
        let has_limit = task.spec.restart.is_some_and(|policy| policy.max_attempts > 0);
        ensure(has_limit || !asks_for_restart(task) || !is_up_to_policy(change, ledger), || {
            wrong("is not replaced")
        })
    }

    fn service(&mut self, slots: &ServiceSlots<'_>, ledger: &Ledger, tally: &mut Tally) -> Verdict {
        for task in slots.live_tasks().filter(|task| task.status.state.is_terminal()) {
            let waits = tally.excuses(Exception::PostponedRestart, ledger.may_wait(task));
            ensure(waits, || {
                format!("{} is {}, and nothing is done about it", ledger.name(task), task.status.state)
            })?;
        }
        Ok(())
    }
}

pub(super) fn asks_for_restart(task: &Task) -> bool {
    match task.spec.restart.map(|policy| policy.condition) {
        None | Some(RestartCondition::Any) => true,
        Some(RestartCondition::OnFailure) => task.status.state != TaskState::Complete,
        Some(RestartCondition::None) => false,
    }
}
