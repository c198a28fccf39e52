//! Advice on the number and size of a service's tasks.
use sim_core::model::Failure;
use sim_core::model::command::SpecChange;

use super::{DataRisk, NO_TASK, Rule, Symptom};
use crate::change::{Change, ServiceOption};
use crate::draft::Draft;

const MIB: i64 = 1 << 20;
const GIB: i64 = 1 << 30;

pub(super) const SECOND_REPLICA: Rule = Rule {
    name: "replicas",
    explanation: "A second replica answers while the only task is replaced.",
    options: &[ServiceOption::Replicas],
    prevents: NO_TASK,
    prevents_delays: true,
    symptom: Some(Symptom::Outage),
    ..Rule::new(DataRisk::Concurrency, second_replica)
};

fn second_replica(draft: &mut Draft) -> Option<Change> {
    (draft.replicas()? == 1).then(|| scale(draft, 2))
}

pub(super) const TWICE_THE_REPLICAS: Rule = Rule {
    name: "replicas",
    explanation: "Twice as many replicas share the load of overloaded tasks.",
    options: &[ServiceOption::Replicas],
    prevents: &[Failure::TooSlow, Failure::QueueFull],
    prevents_delays: true,
    ..Rule::new(DataRisk::Concurrency, twice_the_replicas)
};

fn twice_the_replicas(draft: &mut Draft) -> Option<Change> {
    let replicas = draft.replicas()?;
    (replicas > 1 && !draft.has_final_replicas).then(|| scale(draft, replicas * 2))
}

pub(super) const FOUR_TIMES_THE_REPLICAS: Rule = Rule {
    explanation: "Four times as many replicas share a load that is too much for twice as many.",
    weight: 2,
    edit: four_times_the_replicas,
    ..TWICE_THE_REPLICAS
};

fn four_times_the_replicas(draft: &mut Draft) -> Option<Change> {
    let replicas = draft.replicas()?;
    (replicas > 0 && !draft.has_final_replicas).then(|| scale(draft, replicas * 4))
}

pub(super) const SMALLER_RESERVATION: Rule = Rule {
    name: "memory",
    explanation: "If no node has room for the next task, each task reserves only as much memory as is free.",
    options: &[ServiceOption::ReserveMemory],
    symptom: Some(Symptom::Unschedulable),
    ..Rule::new(DataRisk::Colocation, smaller_reservation)
};

fn smaller_reservation(draft: &mut Draft) -> Option<Change> {
    let reserved = draft.specs().next()?.task.resources.as_ref()?.reservations.as_ref()?.memory_bytes;
    let free = draft.free_memory.filter(|free| (64 * MIB..reserved).contains(free))?;
    // No service reserves what the system and the engine need.
    let free = if free > 8 * GIB { free / 10 * 9 } else { free };
    let (amount, unit, suffix) =
        if free >= GIB { (free / GIB, GIB, 'g') } else { (free / (64 * MIB) * 64, MIB, 'm') };
    draft.set_flag(&SpecChange::ReserveMemory(amount * unit));
    Some(Change::Settings(vec![ServiceOption::ReserveMemory.set_to(format!("{amount}{suffix}"))]))
}

fn scale(draft: &mut Draft, replicas: u64) -> Change {
    draft.raise_replicas(replicas);
    draft.has_final_replicas = true;
    Change::Settings(vec![ServiceOption::Replicas.set_to(replicas)])
}
