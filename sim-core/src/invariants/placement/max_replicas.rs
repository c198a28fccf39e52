//! A task is assigned only to a node that has fewer active tasks of its service than its spec allows (spec scheduler 7).
use super::{Demand, Filter};
use crate::invariants::ledger::Load;
use crate::policy::BuiltinFilter;

pub(crate) const FILTER: Filter = Filter {
    admits,
    objection: "has the maximum number of replicas",
    builtin: Some(BuiltinFilter::MaxReplicas),
};

fn admits(demand: &Demand<'_>, load: &Load) -> bool {
    let limit = demand.task.spec.placement.as_ref().map_or(0, |placement| placement.max_replicas);
    limit == 0 || load.active_of(demand.task.service).unsigned_abs() < limit
}
