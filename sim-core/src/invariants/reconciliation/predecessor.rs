//! After a drain and in a stop-first update, the new task starts only when the old one has stopped (spec orchestration 6.5).
use crate::invariants::Exception;
use crate::invariants::ledger::{Act, Ledger, Start, StartOrigin, TaskChange};
use crate::invariants::rule::{Rule, Tally, Verdict, ensure};
use crate::model::{Node, NodeState};

#[derive(Clone, Debug, Default)]
pub(crate) struct Predecessor;

impl Rule for Predecessor {
    fn task(&mut self, change: &TaskChange<'_>, ledger: &Ledger, tally: &mut Tally) -> Verdict {
        let (Act::Release, Some(start)) = (change.act, ledger.starts.get(&change.task.id)) else {
            return Ok(());
        };
        let Some(old) = start.old.and_then(|old| ledger.store.task(old)) else { return Ok(()) };
        tally.exercise();
        let was_down = |node: &Node| {
            node.status.state == NodeState::Down || ledger.down_until.get(&node.id) >= Some(&start.since)
        };
        let holds = old.status.state.is_terminal()
            || tally.excuses(
                Exception::LostOldTask,
                old.node.is_some() && ledger.node_of(old).is_none_or(was_down),
            )
            || tally.excuses(Exception::NewLeader, start.origin == StartOrigin::EarlierLeader)
            || tally.excuses(Exception::StopTimeout, change.at >= Start::timeout(start.since))
            || tally.excuses(Exception::AdoptedTask, start.is_in_updated_slot);
        ensure(holds, || {
            format!("{} starts while {} is {}", ledger.name(change.task), ledger.name(old), old.status.state)
        })
    }
}
