//! A task is assigned only to a node that meets its constraints (spec scheduler 12).
use super::{Demand, Filter};
use crate::invariants::ledger::{Load, meets};
use crate::policy::BuiltinFilter;

pub(crate) const FILTER: Filter =
    Filter { admits, objection: "does not meet its constraints", builtin: Some(BuiltinFilter::Constraints) };

fn admits(demand: &Demand<'_>, load: &Load) -> bool {
    meets(demand.constraints.get_or_init(|| demand.task.spec.constraints()), &load.node, demand.seed)
}
