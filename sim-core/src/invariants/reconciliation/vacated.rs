//! No live task stays on a node that is Down, drained or removed (spec orchestration 14).
use crate::invariants::Exception;
use crate::invariants::ledger::{Act, Ledger, ServiceSlots, TaskChange, must_be_vacated};
use crate::invariants::rule::{Rule, Tally, Verdict, ensure};
use crate::model::{ServiceMode, TaskState};

#[derive(Clone, Debug, Default)]
pub(crate) struct Vacated;

impl Rule for Vacated {
    fn task(&mut self, change: &TaskChange<'_>, ledger: &Ledger, tally: &mut Tally) -> Verdict {
        if matches!(change.act, Act::Stop(_)) && ledger.node_of(change.task).is_some_and(must_be_vacated) {
            tally.exercise();
        }
        Ok(())
    }

    fn service(&mut self, slots: &ServiceSlots<'_>, ledger: &Ledger, tally: &mut Tally) -> Verdict {
        let is_global = slots.service.spec.mode == ServiceMode::Global;
        for task in slots.live_tasks().filter(|task| task.node.is_some()) {
            let node = ledger.node_of(task);
            let is_late = node.is_none_or(|node| task.meta.created_at >= node.meta.updated_at);
            let holds = node.is_some_and(|node| !must_be_vacated(node))
                || tally.excuses(Exception::PostponedRestart, !is_global && ledger.may_wait(task))
                || tally.excuses(
                    Exception::UnseenReplacement,
                    is_global && is_late && task.status.state <= TaskState::Pending,
                );
            ensure(holds, || {
                format!("{} stays, although the node is Down, drained or removed", ledger.name(task))
            })?;
        }
        Ok(())
    }
}
