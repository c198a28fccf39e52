//! A task is assigned only to a node that is Ready and Active (spec scheduler 7).
use super::{Demand, Filter};
use crate::invariants::ledger::Load;
use crate::model::{Availability, NodeState};

pub(crate) const FILTER: Filter = Filter { admits, objection: "is not Ready and Active", builtin: None };

fn admits(_demand: &Demand<'_>, load: &Load) -> bool {
    (load.node.status.state, load.node.spec.availability) == (NodeState::Ready, Availability::Active)
}
