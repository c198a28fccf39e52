//! Advice on where the tasks of a service run.
use std::sync::Arc;

use scenarios::profile::keeps_data;
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::command::SpecChange;
use sim_core::model::{ServiceSpec, Setup};

use super::{DataRisk, NO_TASK, Rule};
use crate::change::{Change, ServiceOption};
use crate::draft::Draft;
use crate::draft::timeline::{MARGIN, When};

const MIB: u64 = 1 << 20;
/// The most labels of nodes over which a spread is tried.
const LABELS_MAX: usize = 6;

pub(crate) const SPREAD: Rule = Rule {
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

pub(crate) const SPREAD_BY_LABEL: Rule = Rule {
    name: "placement preference",
    explanation: "A preference spreads the replicas over the values of a label that differs among the nodes, such as their zone.",
    prevents: NO_TASK,
    variants: LABELS_MAX,
    ..Rule::new(DataRisk::Relocation, spread_by_label)
};

fn spread_by_label(draft: &mut Draft) -> Option<Change> {
    let mut values = SortedMap::<&String, SortedSet<&String>>::new();
    for (key, value) in draft.setup.hosts.values().flat_map(|host| &host.labels) {
        values.entry(key).or_default().insert(value);
    }
    values.retain(|_, values| values.len() > 1);
    let label = format!("node.labels.{}", values.keys().nth(draft.variant)?);

    let is_spread = draft
        .versions()
        .flat_map(|spec| &spec.task.placement)
        .any(|placement| placement.preferences.contains(&label));
    let applies = draft.replicas_max()? > 1 && !is_spread;
    let flag = SpecChange::Preferences { add: vec![label.clone()], remove: Vec::new() };
    (applies && draft.set_flag(&flag)).then_some(Change::Spread(label))
}

pub(crate) const RESERVE_MEMORY: Rule = Rule {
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
    let memory = setup.memory_of(&spec.task.container.image);
    let used = memory.ceiling.unwrap_or(memory.initial);
    let reservations = spec.task.resources.as_ref().and_then(|resources| resources.reservations.as_ref());
    (used > reservations.map_or(0, |reserved| reserved.memory_bytes.unsigned_abs())).then_some(used)
}

/// A higher `max_replicas_per_node`.
pub const MORE_PER_NODE: Rule = Rule {
    name: "replicas per node",
    explanation: "The limit for each node is raised until all replicas fit on the available nodes.",
    options: &[ServiceOption::MaxReplicasPerNode],
    ..Rule::new(DataRisk::Colocation, more_per_node)
};

fn more_per_node(draft: &mut Draft) -> Option<Change> {
    let limits =
        draft.versions().flat_map(|spec| &spec.task.placement).map(|placement| placement.max_replicas);
    let current = limits.max().filter(|limit| *limit > 0)?;
    let needed = match draft.evidence.suitable_nodes {
        0 => 0,
        nodes => draft.replicas_max()?.div_ceil(nodes),
    };
    let limit = needed.max(current.saturating_add(1));
    let has_limit =
        |spec: &ServiceSpec| spec.task.placement.iter().any(|placement| placement.max_replicas > 0);
    let setting = ServiceOption::MaxReplicasPerNode.set_to(limit);
    draft.correct(&SpecChange::MaxReplicasPerNode(limit), setting, has_limit)
}

pub(crate) const CORRECT_CONSTRAINT: Rule = Rule {
    name: "constraint",
    explanation: "A constraint that no node meets is spelled as the nodes spell it.",
    ..Rule::new(DataRisk::Rescheduling, correct_constraint)
};

fn correct_constraint(draft: &mut Draft) -> Option<Change> {
    let corrected = draft.evidence.corrected_constraint.clone()?;
    replace_constraint(draft, Some(corrected))
}

pub(crate) const REMOVE_CONSTRAINT: Rule = Rule {
    name: "constraint",
    explanation: "A constraint that no available node meets is removed. Not if the service mounts anything of its node.",
    weight: 3,
    ..Rule::new(DataRisk::Relocation, remove_constraint)
};

fn remove_constraint(draft: &mut Draft) -> Option<Change> {
    if draft.versions().any(|spec| !spec.task.container.mounts.is_empty()) {
        return None;
    }
    replace_constraint(draft, None)
}

/// Replaces or removes the unmet constraint wherever the service is given it.
fn replace_constraint(draft: &mut Draft, new: Option<String>) -> Option<Change> {
    let old = draft.evidence.unmet_constraint.clone()?;
    let mut has_changed = false;
    let mut replace = |constraints: &mut Vec<String>| {
        if constraints.contains(&old) {
            constraints.retain(|constraint| *constraint != old);
            constraints.extend(new.clone());
            has_changed = true;
        }
    };
    draft.edit_specs(|spec| {
        if let Some(placement) = &mut Arc::make_mut(&mut spec.task).placement {
            replace(&mut placement.constraints);
        }
    });
    draft.edit_updates(|change| {
        if let SpecChange::Constraints { add, .. } = change {
            replace(add);
        }
    });
    has_changed.then_some(Change::Constraint { old, new })
}

pub(crate) const MOVE_BEFORE_DRAIN: Rule = Rule {
    name: "move before a drain",
    explanation: "A drain ignores `start-first`, so an update moves the tasks off the node before it is drained.",
    caveat: Some("repair-caveat-drain"),
    is_precaution: true,
    ..Rule::new(DataRisk::Concurrency, move_before_drain)
};

fn move_before_drain(draft: &mut Draft) -> Option<Change> {
    let constraint =
        format!("node.hostname!={}", draft.evidence.drained_node.as_ref().filter(|_| draft.starts_first())?);
    let period = draft.evidence.period.as_ref()?;
    let lead = period.end.since(period.start) + MARGIN;
    let change = SpecChange::Constraints { add: vec![constraint.clone()], remove: Vec::new() };
    draft.add_update(When::Before(lead), &["--constraint-add", &constraint], change)
}

pub(crate) const PIN_TO_NODE: Rule = Rule {
    name: "pin",
    explanation: "A single replica is pinned to the node on which it first ran, so that no second copy starts while that node is cut off.",
    caveat: Some("repair-caveat-pinned"),
    ..Rule::new(DataRisk::None, pin_to_node)
};

fn pin_to_node(draft: &mut Draft) -> Option<Change> {
    let constraint = format!("node.hostname=={}", draft.evidence.lost_node.as_ref()?);
    let has_changed = draft.set_flag(&SpecChange::Constraints { add: vec![constraint], remove: Vec::new() });
    has_changed.then_some(Change::Described("a constraint to the node on which it first ran"))
}
