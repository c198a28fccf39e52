//! A global service has a live task on each Active node that is not Down and meets its constraints, and gets none on other
//! nodes (spec orchestration 8).
use crate::invariants::Exception;
use crate::invariants::ledger::{
    Act, Ledger, ServiceSlots, SlotKey, TaskChange, is_live, may_give_up, meets, must_be_vacated,
};
use crate::invariants::rule::{Rule, Tally, Verdict, ensure};
use crate::model::{Availability, ServiceMode};
use crate::protocol::LoopKind;

#[derive(Clone, Debug, Default)]
pub(crate) struct Global;

impl Rule for Global {
    fn task(&mut self, change: &TaskChange<'_>, ledger: &Ledger, tally: &mut Tally) -> Verdict {
        let task = match change.act {
            _ if change.writer != LoopKind::Global => return Ok(()),
            Act::Add => change.task,
            Act::Stop(Some(replacement)) => replacement,
            Act::Stop(None) | Act::Release | Act::Remove | Act::Delete | Act::Reject => return Ok(()),
        };
        let present = ledger.service_of(task).zip(ledger.node_of(task));
        let was_eligible =
            |node| ledger.recent_services(task).any(|service| ledger.is_eligible(service, node));
        let holds = present.is_some_and(|(service, node)| ledger.is_eligible(service, node))
            || tally.excuses(Exception::StaleView, ledger.recent_nodes(task).any(was_eligible))
            || tally.excuses(Exception::PostponedRestart, ledger.has_just_waited(change.task));
        ensure(holds, || format!("{} is created, although the node is not eligible", ledger.name(task)))
    }

    fn service(&mut self, slots: &ServiceSlots<'_>, ledger: &Ledger, tally: &mut Tally) -> Verdict {
        let service = slots.service;
        if service.spec.mode != ServiceMode::Global {
            return Ok(());
        }
        tally.exercise();
        let constraints = service.spec.task.constraints();
        for node in ledger.store.nodes().filter(|node| !must_be_vacated(node)) {
            let key = SlotKey::Node(Some(node.id));
            let tasks = slots.slots.get(&key).map_or(&[][..], Vec::as_slice);
            let matches = meets(&constraints, node, ledger.settings.seed);
            match tasks.iter().find(|task| is_live(task)) {
                None if matches && node.spec.availability == Availability::Active => {
                    let is_given_up = tasks.iter().any(|task| may_give_up(task))
                        || slots.unreconciled.given_up.contains(&key);
                    let holds = tally.excuses(Exception::GivenUp, is_given_up)
                        || tally.excuses(Exception::ReapedTask, slots.unreconciled.reaped.contains(&key))
                        || tally
                            .excuses(Exception::LostSuccessor, slots.unreconciled.handed_over.contains(&key));
                    ensure(holds, || format!("{} has no task on {}", service.name(), node.hostname()))?;
                }
                // After a change of the node, this is the job of the constraint enforcer.
                Some(task) if !matches && node.meta.version < service.meta.version => {
                    let is_late = task.meta.created_at >= service.meta.updated_at;
                    ensure(tally.excuses(Exception::UnseenReplacement, is_late), || {
                        format!(
                            "{} stays, although the constraints of its service exclude the node",
                            ledger.name(task)
                        )
                    })?;
                }
                Some(_) | None => {}
            }
        }
        Ok(())
    }
}
