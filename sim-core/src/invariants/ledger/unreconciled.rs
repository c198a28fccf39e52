//! Changes of slots that an orchestrator does not react to until their service changes again.
use super::{Ledger, SlotKey, is_live, may_give_up, slot_key};
use crate::kernel::SortedSet;
use crate::model::{Service, Task, TaskState};
use crate::protocol::{LoopKind, Writer};
use crate::store::Delta;

/// What has happened to the slots of a service since it last changed.
#[derive(Clone, Debug, Default)]
pub(crate) struct Unreconciled {
    /// The slots with a replacement that the reconciliation of that change may have missed.
    pub(crate) unseen: SortedSet<SlotKey>,
    /// The slots from which the reaper has deleted a task that [may have been given up](may_give_up).
    pub(crate) given_up: SortedSet<SlotKey>,
    /// The slots from which the reaper has deleted a task that had ended, but was not replaced yet.
    pub(crate) reaped: SortedSet<SlotKey>,
    /// The slots in which an updater has stopped a task in favour of another one.
    pub(crate) handed_over: SortedSet<SlotKey>,
}

impl Ledger {
    pub(super) fn note_if_unreconciled(&mut self, delta: &Delta<Task>, writer: Writer) {
        let task = delta.object();
        let is_replacement = delta.old.is_none() && task.desired_state == TaskState::Ready;
        let is_reaped = writer.kind == LoopKind::Reaper;
        let Some(service) = self.service_of(task).filter(|_| is_replacement || is_reaped) else { return };
        let (id, slot) = (service.id, slot_key(service, task));
        let is_unseen = is_replacement && self.may_be_missed(task, service);
        let slots = self.unreconciled.entry(id).or_default();
        slots.unseen.extend(is_unseen.then_some(slot));
        slots.given_up.extend((is_reaped && may_give_up(task)).then_some(slot));
        slots.reaped.extend((is_reaped && is_live(task) && task.status.state.is_terminal()).then_some(slot));
    }

    /// An orchestrator reads the slots of a changed service without the store's lock, so it can miss a replacement that is
    /// written before the leader's next rest. The updater that it starts itself writes later, but can revive a slot whose
    /// tasks were reaped, and for which the orchestrator has filled another. So can an earlier updater with an equal spec,
    /// which goes on (spec orchestration 9.1).
    fn may_be_missed(&self, task: &Task, service: &Service) -> bool {
        let is_recent = self.recent.services.contains_key(&service.id);
        let updater =
            self.rollouts.get(&service.id).filter(|rollout| rollout.new_tasks.contains_key(&task.id));
        let Some(updater) = updater else { return is_recent };
        let mut tasks = self.store.tasks_of_slot(service.id, task.slot);
        let revives = tasks.all(|other| other.id == task.id || !is_live(other));
        if updater.service.spec_version == service.spec_version {
            revives
        } else {
            is_recent || (revives && updater.service.spec == service.spec)
        }
    }
}
