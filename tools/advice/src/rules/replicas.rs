//! Advice on the number and size of a service's tasks.
use sim_core::model::command::SpecChange;
use sim_core::model::{Failure, Resources, ServiceSpec};

use super::{DataRisk, NO_TASK, Rule, Symptom};
use crate::change::{Change, ServiceOption};
use crate::draft::Draft;

const MIB: i64 = 1 << 20;
const GIB: i64 = 1 << 30;
const TENTH_OF_CPU: i64 = 100_000_000;

/// `replicas: 2`.
pub const SECOND_REPLICA: Rule = Rule {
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

pub(crate) const TWICE_THE_REPLICAS: Rule = Rule {
    name: "replicas",
    explanation: "Twice as many replicas share the load of overloaded tasks.",
    options: &[ServiceOption::Replicas],
    prevents: &[Failure::TooSlow, Failure::QueueFull],
    prevents_delays: true,
    weight: 2,
    ..Rule::new(DataRisk::Concurrency, twice_the_replicas)
};

fn twice_the_replicas(draft: &mut Draft) -> Option<Change> {
    let replicas = draft.replicas()?;
    (replicas > 1 && !draft.has_final_replicas).then(|| scale(draft, replicas * 2))
}

pub(crate) const FOUR_TIMES_THE_REPLICAS: Rule = Rule {
    explanation: "Four times as many replicas share a load that is too much for twice as many.",
    weight: 4,
    edit: four_times_the_replicas,
    ..TWICE_THE_REPLICAS
};

fn four_times_the_replicas(draft: &mut Draft) -> Option<Change> {
    let replicas = draft.replicas()?;
    (replicas > 0 && !draft.has_final_replicas).then(|| scale(draft, replicas * 4))
}

pub(crate) const SCALED_REPLICAS: Rule = Rule {
    name: "replicas",
    explanation: "The stack file gets the replicas to which the service was scaled, so that a deployment does not undo that.",
    options: &[ServiceOption::Replicas],
    ..Rule::new(DataRisk::Concurrency, scaled_replicas)
};

fn scaled_replicas(draft: &mut Draft) -> Option<Change> {
    let replicas = draft.evidence.scaled_replicas.filter(|replicas| *replicas > 0)?;
    draft.advise(&SpecChange::Replicas(replicas), ServiceOption::Replicas.set_to(replicas))
}

/// A reservation of memory that fits.
pub const SMALLER_RESERVATION: Rule = Rule {
    name: "memory",
    explanation: "If no node has room for the next task, each task reserves only as much memory as is free.",
    options: &[ServiceOption::ReserveMemory],
    symptom: Some(Symptom::Unschedulable),
    caveat: Some("repair-caveat-reservation"),
    ..Rule::new(DataRisk::Colocation, smaller_reservation)
};

fn smaller_reservation(draft: &mut Draft) -> Option<Change> {
    let reserved = reservations(draft).map(|reserved| reserved.memory_bytes).max()?;
    let free = draft.evidence.fitting_memory_bytes.filter(|free| (64 * MIB..reserved).contains(free))?;
    // No service reserves what the system and the engine need.
    let free = if free > 8 * GIB { free / 10 * 9 } else { free };
    let (amount, unit, suffix) =
        if free >= GIB { (free / GIB, GIB, 'g') } else { (free / (64 * MIB) * 64, MIB, 'm') };
    if !draft.is_plan() && amount * unit < peak_memory(draft)? {
        return None;
    }
    let setting = ServiceOption::ReserveMemory.set_to(format!("{amount}{suffix}"));
    let is_too_much =
        |spec: &ServiceSpec| reservation(spec).is_some_and(|reserved| reserved.memory_bytes > amount * unit);
    draft.correct(&SpecChange::ReserveMemory(amount * unit), setting, is_too_much)
}

fn scale(draft: &mut Draft, replicas: u64) -> Change {
    draft.raise_replicas(replicas);
    draft.has_final_replicas = true;
    Change::Settings(vec![ServiceOption::Replicas.set_to(replicas)])
}

/// A reservation of CPUs with which all replicas fit.
pub const SMALLER_CPU_RESERVATION: Rule = Rule {
    name: "CPUs",
    explanation: "If no node has room for the next task, each task reserves only as many CPUs as are free.",
    options: &[ServiceOption::ReserveCpu],
    caveat: Some("repair-caveat-reservation"),
    ..Rule::new(DataRisk::Colocation, smaller_cpu_reservation)
};

fn smaller_cpu_reservation(draft: &mut Draft) -> Option<Change> {
    let reserved = reservations(draft).map(|reserved| reserved.nano_cpus).max()?;
    let free = draft.evidence.fitting_nano_cpus.filter(|free| (TENTH_OF_CPU..reserved).contains(free))?;
    let tenths = free / TENTH_OF_CPU;
    let setting = ServiceOption::ReserveCpu.set_to(format!("{}.{}", tenths / 10, tenths % 10));
    let nano_cpus = tenths * TENTH_OF_CPU;
    let is_too_much =
        |spec: &ServiceSpec| reservation(spec).is_some_and(|reserved| reserved.nano_cpus > nano_cpus);
    draft.correct(&SpecChange::ReserveCpu(nano_cpus), setting, is_too_much)
}

/// The reservations of the planned spec, or of all specs of a run.
fn reservations(draft: &Draft) -> impl Iterator<Item = &Resources> {
    let specs = draft.versions().take(if draft.is_plan() { 1 } else { usize::MAX });
    specs.filter_map(reservation)
}

fn reservation(spec: &ServiceSpec) -> Option<&Resources> {
    spec.task.resources.as_ref()?.reservations.as_ref()
}

/// A memory limit above what the program uses.
pub const HIGHER_MEMORY_LIMIT: Rule = Rule {
    name: "memory limit",
    explanation: "The memory limit is a quarter above what the program uses. Not against a leak, which reaches any limit.",
    options: &[ServiceOption::LimitMemory],
    ..Rule::new(DataRisk::None, higher_memory_limit)
};

fn higher_memory_limit(draft: &mut Draft) -> Option<Change> {
    let used = peak_memory(draft)?;
    let is_too_low = |spec: &ServiceSpec| {
        let limits = spec.task.resources.as_ref().and_then(|resources| resources.limits);
        limits.is_some_and(|limits| (1..=used).contains(&limits.memory_bytes))
    };
    let mebibytes = (used / MIB * 5 / 4 / 64 + 1) * 64;
    let setting = ServiceOption::LimitMemory.set_to(format!("{mebibytes}m"));
    draft.correct(&SpecChange::LimitMemory(mebibytes.checked_mul(MIB)?), setting, is_too_low)
}

/// The most bytes that a task of the service uses. None if that grows without bound.
fn peak_memory(draft: &Draft) -> Option<i64> {
    let mut peak = 0;
    for spec in draft.versions() {
        let memory = draft.setup.memory_of(&spec.task.container.image);
        peak = peak.max(if memory.growth_per_hour == 0 { memory.initial } else { memory.ceiling? });
    }
    i64::try_from(peak).ok()
}
