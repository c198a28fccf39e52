//! A task is assigned only to a node that has its reservations left (spec scheduler 6.2).
use super::{Demand, Filter};
use crate::invariants::ledger::{Load, reserved};
use crate::model::GenericResource;
use crate::policy::BuiltinFilter;

pub(crate) const FILTER: Filter = Filter {
    admits,
    objection: "lacks the resources that the task reserves",
    builtin: Some(BuiltinFilter::Resources),
};

fn admits(demand: &Demand<'_>, load: &Load) -> bool {
    let (wanted, capacity) = (reserved(demand.task), Load::capacity(&load.node));
    if wanted.nano_cpus == 0 && wanted.memory_bytes == 0 && wanted.generic.is_empty() {
        return true;
    }
    let is_left = |resource: &GenericResource| {
        let GenericResource::Discrete { kind, value } = resource else { return false };
        let total: i64 = capacity.generic.iter().filter(|offered| offered.kind() == kind).map(amount).sum();
        total - load.generic.get(kind).copied().unwrap_or(0) >= (*value).max(1)
    };
    wanted.nano_cpus <= capacity.nano_cpus - load.nano_cpus
        && wanted.memory_bytes <= capacity.memory_bytes - load.memory_bytes
        && wanted.generic.iter().all(is_left)
}

fn amount(resource: &GenericResource) -> i64 {
    match resource {
        GenericResource::Discrete { value, .. } => *value,
        GenericResource::Named { .. } => 1,
    }
}
