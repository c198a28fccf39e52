//! A replicated service has as many slots with a live task as it has replicas, and a removed service has none (spec
//! orchestration 5.5, 7.2).
use crate::cluster::SimulatedCluster;
use crate::invariants::Exception;
use crate::invariants::ledger::{Act, Ledger, ServiceSlots, TaskChange, is_live, may_give_up};
use crate::invariants::rule::{Rule, Tally, Verdict, ensure};
use crate::model::{Service, ServiceMode, TaskState};
use crate::protocol::LoopKind;

#[derive(Clone, Debug, Default)]
pub(crate) struct Slots;

impl Rule for Slots {
    fn task(&mut self, change: &TaskChange<'_>, ledger: &Ledger, _tally: &mut Tally) -> Verdict {
        let task = change.task;
        let (LoopKind::Replicated, Act::Add, Some(service)) = (change.writer, change.act, task.service)
        else {
            return Ok(());
        };
        let is_free = !ledger
            .store
            .tasks_of_slot(service, task.slot)
            .any(|other| other.desired_state == TaskState::Running);
        let is_wanted =
            ledger.recent_services(task).any(|service| (1..=replicas(service)).contains(&task.slot.0.into()));
        ensure(is_free && is_wanted, || {
            format!("{} is added, but not in the lowest free slot", ledger.name(task))
        })
    }

    fn service(&mut self, slots: &ServiceSlots<'_>, _ledger: &Ledger, tally: &mut Tally) -> Verdict {
        let service = slots.service;
        let ServiceMode::Replicated { replicas } = service.spec.mode else { return Ok(()) };
        tally.exercise();
        let (mut live, mut given_up) = (0, slots.unreconciled.given_up.clone());
        let mut emptied = slots.unreconciled.handed_over.clone();
        for (slot, tasks) in &slots.slots {
            if tasks.iter().any(|task| is_live(task)) {
                live += 1;
                given_up.remove(slot);
                emptied.remove(slot);
            } else if tasks.iter().any(|task| may_give_up(task)) {
                given_up.insert(*slot);
            }
        }
        let (given_up, unseen) = (given_up.len() as u64, slots.unreconciled.unseen.len() as u64);
        let holds = live == replicas
            || tally.excuses(Exception::GivenUp, (live..=live + given_up).contains(&replicas))
            || tally.excuses(
                Exception::LostSuccessor,
                (live..=live + given_up + emptied.len() as u64).contains(&replicas),
            )
            || tally.excuses(Exception::UnseenReplacement, (replicas..=replicas + unseen).contains(&live));
        ensure(holds, || {
            format!("{} has {live} slots with a live task instead of {replicas}", service.name())
        })
    }

    fn at_rest(&mut self, _cluster: &SimulatedCluster, ledger: &Ledger, _tally: &mut Tally) -> Verdict {
        for service in
            ledger.recent.touched.iter().filter(|service| ledger.store.service(**service).is_none())
        {
            let mut tasks = ledger.store.tasks_of_service(*service);
            if let Some(task) = tasks.find(|task| is_live(task) && task.job_iteration.is_none()) {
                return Err(format!("{} outlives its service", ledger.name(task)));
            }
        }
        Ok(())
    }
}

fn replicas(service: &Service) -> u64 {
    if let ServiceMode::Replicated { replicas } = service.spec.mode { replicas } else { 0 }
}
