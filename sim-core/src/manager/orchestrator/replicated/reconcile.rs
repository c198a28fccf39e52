//! Adjusts the number of a service's slots to its spec (spec orchestration 7.2).
use crate::kernel::SortedMap;
use std::cmp::Ordering;
use std::sync::Arc;

use super::super::slot::{SlotTasks, sorted_by_worth, tasks_by};
use super::super::step::OrchestratorStep;
use super::super::task::NewTask;
use super::Orchestrator;
use crate::manager::loops::{Context, MAIN_ROUTINE, Step};
use crate::model::{FactId, Service, ServiceMode, Slot};

/// The slots of a service. Runnable ones count as replicas and contain only the tasks that an update must
/// check; dead ones contain all their tasks.
#[derive(Clone)]
struct Slots {
    runnable: SortedMap<Slot, SlotTasks>,
    dead: SortedMap<Slot, SlotTasks>,
}

impl Orchestrator {
    pub(super) fn reconcile(&mut self, service: &Arc<Service>, cause: FactId, context: &mut Context<'_>) {
        let ServiceMode::Replicated { replicas } = service.spec.mode else {
            unreachable!("only replicated services are reconciled here")
        };
        context.effects.set_cause(cause);
        let Slots { runnable, mut dead } = self.slots_of(service, context);
        let mut steps = Vec::new();
        let mut kept: Vec<SlotTasks>;
        let count = runnable.len() as u64;
        match replicas.cmp(&count) {
            Ordering::Greater | Ordering::Equal => {
                for slot in free_slots(&runnable).take((replicas - count) as usize) {
                    // The old tasks of a reused slot stay as its history.
                    dead.remove(&slot);
                    let task = NewTask { service: Arc::clone(service), slot, node: None, iteration: None };
                    steps.push(OrchestratorStep::Create(task));
                }
                steps.extend(deletions(dead));
                kept = runnable.into_values().collect();
                self.tie_break.order(&mut kept);
            }
            Ordering::Less => {
                let mut slots = sorted_by_worth(runnable);
                let surplus = slots.split_off(replicas as usize);
                steps.extend(deletions(dead));
                steps.extend(surplus.iter().flatten().map(|task| OrchestratorStep::Remove(task.id)));
                kept = slots;
            }
        }
        self.supervisors.update.update(service, kept, context);
        context.batch(MAIN_ROUTINE, steps.into_iter().map(|step| (Step::from(step), cause)));
    }

    fn slots_of(&mut self, service: &Service, context: &Context<'_>) -> Slots {
        let mut slots = Slots { runnable: SortedMap::new(), dead: SortedMap::new() };
        for (slot, tasks) in tasks_by(context.store, service.id, |task| task.slot) {
            let updatable = self.supervisors.restart.updatable_tasks_in_slot(&tasks, service);
            if updatable.is_empty() {
                slots.dead.insert(slot, tasks);
            } else {
                slots.runnable.insert(slot, updatable);
            }
        }
        slots
    }
}

/// Free slot numbers in order, starting at 1.
fn free_slots(taken: &SortedMap<Slot, SlotTasks>) -> impl Iterator<Item = Slot> {
    (1..=u32::MAX).map(Slot).filter(|slot| !taken.contains_key(slot))
}

/// Deletes the tasks of dead slots in any state; their agents then stop them.
fn deletions(dead: SortedMap<Slot, SlotTasks>) -> impl Iterator<Item = OrchestratorStep> {
    dead.into_values().flatten().map(|task| OrchestratorStep::Delete(task.id))
}
