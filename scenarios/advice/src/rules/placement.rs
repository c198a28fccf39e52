//! Advice on where the tasks of a service run.
use sim_core::model::command::SpecChange;
use sim_core::model::{ServiceSpec, Setup};

use super::{DataRisk, NO_TASK, Rule};
use crate::change::{Change, ServiceOption};
use crate::draft::Draft;
use crate::safety::keeps_data;

const MIB: u64 = 1 << 20;

pub(super) const SPREAD: Rule = Rule {
    name: "spread",
    explanation: "A limit for each node keeps the replicas from gathering on the nodes that survive, since Swarm does not rebalance. Not with `start-first`, which needs room for one more.",
    options: &[ServiceOption::MaxReplicasPerNode],
    prevents: NO_TASK,
    ..Rule::new(DataRisk::Relocation, spread)
};

fn spread(draft: &mut Draft) -> Option<Change> {
    let replicas = draft.replicas_max()?;
    let has_limit =
        draft.specs().flat_map(|spec| &spec.task.placement).any(|placement| placement.max_replicas > 0);
    if replicas < 2 || draft.placement.nodes == 0 || has_limit || draft.starts_first() {
        return None;
    }
    // If all replicas were on one node, another one may have come too late for them.
    let limit = replicas.div_ceil(draft.placement.nodes.max(2));
    draft.has_final_replicas = true;
    let has_changed = draft.set_flag(&SpecChange::MaxReplicasPerNode(limit));
    has_changed.then(|| Change::Settings(vec![ServiceOption::MaxReplicasPerNode.set_to(limit)]))
}

pub(super) const RESERVE_MEMORY: Rule = Rule {
    name: "reservations",
    explanation: "If a host runs out of memory, its services reserve what they use, so that the scheduler keeps them apart. Not if one of them has data.",
    options: &[ServiceOption::ReserveMemory],
    prevents: NO_TASK,
    ..Rule::new(DataRisk::Relocation, reserve_memory)
};

fn reserve_memory(draft: &mut Draft) -> Option<Change> {
    let services = draft.placement.short_of_memory.clone();
    if services.values().flatten().any(|spec| keeps_data(&draft.setup, spec)) {
        return None;
    }
    let mut settings = Vec::new();
    for (service, specs) in services {
        let Some(used) = specs.iter().filter_map(|spec| unreserved_use(spec, &draft.setup)).max() else {
            continue;
        };
        let mebibytes = used.div_ceil(MIB);
        let bytes = i64::try_from(mebibytes.checked_mul(MIB)?).ok()?;
        if draft.set_flag_of(&service, &SpecChange::ReserveMemory(bytes)) {
            settings.push((service, ServiceOption::ReserveMemory.set_to(format!("{mebibytes}m"))));
        }
    }
    (!settings.is_empty()).then_some(Change::SettingOfEach(settings))
}

/// The bytes that a task uses, if it reserves fewer. For a leak without a ceiling, those at its start.
fn unreserved_use(spec: &ServiceSpec, setup: &Setup) -> Option<u64> {
    let memory = setup.extensions().memory_of(&spec.task.container.image);
    let used = memory.ceiling.unwrap_or(memory.initial);
    let reservations = spec.task.resources.as_ref().and_then(|resources| resources.reservations.as_ref());
    (used > reservations.map_or(0, |reserved| reserved.memory_bytes.unsigned_abs())).then_some(used)
}
