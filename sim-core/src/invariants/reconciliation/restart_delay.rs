//! A replacement starts when its restart delay is over and the old task has stopped, neither earlier nor later. There is no
//! delay after a drain or in an update (spec orchestration 6.1, 6.5, 12).
use crate::cluster::SimulatedCluster;
use crate::invariants::Exception;
use crate::invariants::ledger::{Act, Ledger, Start, StartOrigin, TaskChange};
use crate::invariants::rule::{Rule, Tally, Verdict, ensure};
use crate::kernel::SimTime;
use crate::model::Task;

#[derive(Clone, Debug, Default)]
pub(crate) struct Delay;

impl Rule for Delay {
    fn task(&mut self, change: &TaskChange<'_>, ledger: &Ledger, tally: &mut Tally) -> Verdict {
        let (Act::Release, Some(start)) = (change.act, ledger.starts.get(&change.task.id)) else {
            return Ok(());
        };
        if !start.delay.is_zero() {
            tally.exercise();
        }
        let waited = change.at.since(start.since);
        let holds = waited >= start.delay || tally.excuses(Exception::AdoptedTask, start.is_in_updated_slot);
        ensure(holds, || {
            format!("{} starts after {waited} instead of {}", ledger.name(change.task), start.delay)
        })
    }

    fn at_rest(&mut self, _cluster: &SimulatedCluster, ledger: &Ledger, _tally: &mut Tally) -> Verdict {
        for (task, start) in &ledger.starts {
            let task = ledger.store.task(*task).expect("a waiting task is stored");
            let due = due(task, start, ledger);
            ensure(ledger.now <= due, || {
                format!("{} still waits, although its start was due at {due}", ledger.name(task))
            })?;
        }
        Ok(())
    }
}

/// The latest time at which a task is released.
fn due(task: &Task, start: &Start, ledger: &Ledger) -> SimTime {
    let has_ended = |old| ledger.store.task(old).is_some_and(|old| old.status.state.is_terminal());
    let own = match start.origin {
        // The rest of the delay counts from the first write of the leader.
        StartOrigin::EarlierLeader => ledger.first_rest.unwrap_or(ledger.now) + start.delay,
        StartOrigin::Restart | StartOrigin::Update if start.old.is_none_or(has_ended) => {
            start.since + start.delay
        }
        StartOrigin::Restart | StartOrigin::Update => {
            Start::timeout(start.since).max(start.since + start.delay)
        }
    };
    let updater =
        task.service.and_then(|service| ledger.rollouts.get(&service)).filter(|_| start.is_in_updated_slot);
    updater.map_or(own, |rollout| own.max(Start::timeout(rollout.last_progress)))
}
