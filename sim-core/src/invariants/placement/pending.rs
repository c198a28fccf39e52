//! No task stays pending while a node fits (spec scheduler 5.1, 10, 11).
use super::Demand;
use crate::cluster::SimulatedCluster;
use crate::invariants::Exception;
use crate::invariants::ledger::{Ledger, Load};
use crate::invariants::rule::{Rule, Tally, Verdict, ensure};
use crate::kernel::SortedSet;
use crate::model::Task;
use crate::model::initial_state::TaskFlag;

#[derive(Clone, Debug, Default)]
pub(crate) struct Pending;

impl Rule for Pending {
    fn at_rest(&mut self, _cluster: &SimulatedCluster, ledger: &Ledger, tally: &mut Tally) -> Verdict {
        if !ledger.recent.has_commits {
            return Ok(());
        }
        let mut fit_nowhere = SortedSet::new();
        for task in ledger
            .scheduler
            .pending
            .values()
            .filter(|task| task.is_active() && ledger.service_of(task).is_some())
        {
            let equal_tasks = (task.service, task.spec_version, task.node);
            if fit_nowhere.contains(&equal_tasks) {
                continue;
            }
            tally.exercise();
            let demand = Demand::of(task, ledger);
            let suitable = match task.node {
                Some(_) => ledger.loads.of_task(task).filter(|load| demand.fits(load)),
                None => ledger.loads.0.values().find(|load| demand.fits(load)),
            };
            let Some(load) = suitable else {
                fit_nowhere.insert(equal_tasks);
                continue;
            };
            ensure(may_wait(task, load, ledger, tally), || {
                format!("{} is pending, although {} fits", ledger.name(task), load.node.hostname())
            })?;
        }
        Ok(())
    }
}

fn may_wait(task: &Task, suitable: &Load, ledger: &Ledger, tally: &mut Tally) -> bool {
    let view = &ledger.scheduler;
    let has_limit = task.spec.placement.as_ref().is_some_and(|placement| placement.max_replicas > 0);
    tally.excuses(Exception::OtherScheduler, ledger.settings.policy.is_some())
        || tally.excuses(Exception::ImportedState, ledger.settings.has_flag(task, TaskFlag::Stuck))
        || tally.excuses(Exception::StrandedTask, view.stranded.contains(&task.id))
        || tally.excuses(
            Exception::StoppingReplica,
            has_limit && view.stopping.contains(&(suitable.node.id, task.service)),
        )
        || tally.excuses(Exception::DiscardedDecision, task.node.is_none() && !view.unwritten.is_empty())
}
