//! A task is assigned only to a node on which no other task holds one of its host-mode ports (spec scheduler 7).
use super::{Demand, Filter};
use crate::invariants::ledger::{Load, host_ports};
use crate::policy::BuiltinFilter;

pub(crate) const FILTER: Filter = Filter {
    admits,
    objection: "has a task with the same host port",
    builtin: Some(BuiltinFilter::HostPorts),
};

fn admits(demand: &Demand<'_>, load: &Load) -> bool {
    host_ports(demand.task).all(|port| load.ports.get(&port).is_none_or(|holders| *holders == 0))
}
