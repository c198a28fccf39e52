//! What specs ask of tasks and nodes. These rules are written a second time on purpose, so that a defect in a control loop
//! does not hide itself. Only the parser of constraints is shared.
use std::net::IpAddr;

use crate::model::constraint::{Operator, label_name};
use crate::model::{
    Availability, Constraint, Node, NodeId, NodeState, RestartCondition, Service, Slot, Task, TaskSpec,
    TaskState, UpdateState,
};

/// A replica of a service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum SlotKey {
    Number(Slot),
    Node(Option<NodeId>),
}

pub(crate) fn slot_key(service: &Service, task: &Task) -> SlotKey {
    if service.spec.mode.is_per_node() { SlotKey::Node(task.node) } else { SlotKey::Number(task.slot) }
}

/// True if the task of a replicated or global service is meant to run, now or after a wait.
pub(crate) fn is_live(task: &Task) -> bool {
    task.desired_state <= TaskState::Running
}

/// True if a task has neither ended nor been told to stop.
pub(crate) fn is_open(task: &Task) -> bool {
    task.is_active() && !task.status.state.is_terminal()
}

/// True if the restart policy of a task can refuse to replace it.
pub(crate) fn may_give_up(task: &Task) -> bool {
    task.spec.restart.is_some_and(|policy| {
        let has_completed =
            policy.condition == RestartCondition::OnFailure && task.status.state == TaskState::Complete;
        policy.condition == RestartCondition::None || has_completed || policy.max_attempts > 0
    })
}

/// True if no task may stay on a node (spec orchestration 1.3).
pub(crate) fn must_be_vacated(node: &Node) -> bool {
    matches!((node.status.state, node.spec.availability), (NodeState::Down, _) | (_, Availability::Drain))
}

pub(crate) fn update_state(service: &Service) -> Option<UpdateState> {
    service.update_status.as_ref().map(|status| status.state)
}

/// True if an update has to replace a task (spec orchestration 5.2).
pub(crate) fn is_outdated(task: &Task, service: &Service, node: Option<&Node>, seed: u64) -> bool {
    if task.spec_version.is_some_and(|version| Some(version) == service.spec_version) {
        return false;
    }
    let wanted = &*service.spec.task;
    if has_only_old_placement(task, service) {
        return !node.is_some_and(|node| meets(&wanted.constraints(), node, seed));
    }
    let endpoint = service.spec.endpoint.clone().unwrap_or_default();
    if task.endpoint.as_ref().is_some_and(|current| current.spec != endpoint) {
        return true;
    }
    let has_image = is_live(task) && (TaskState::Ready..=TaskState::Running).contains(&task.status.state);
    if has_image && task.spec.container.pull_options != wanted.container.pull_options {
        let mut own = TaskSpec::clone(&task.spec);
        own.container.pull_options.clone_from(&wanted.container.pull_options);
        return own != *wanted;
    }
    *task.spec != *wanted
}

/// True if the spec of a task differs from that of its service in the placement, and in nothing else.
pub(crate) fn has_only_old_placement(task: &Task, service: &Service) -> bool {
    let wanted = &*service.spec.task;
    task.spec.placement != wanted.placement
        && *wanted == TaskSpec { placement: wanted.placement.clone(), ..TaskSpec::clone(&task.spec) }
}

/// True if a node meets all constraints (spec scheduler 12.2).
pub(crate) fn meets(constraints: &[Constraint], node: &Node, seed: u64) -> bool {
    constraints
        .iter()
        .all(|constraint| has_value(constraint, node, seed) == Some(constraint.operator() == Operator::Equal))
}

/// Whether a node has the value that a constraint names. None if the key or the address makes no sense.
fn has_value(constraint: &Constraint, node: &Node, seed: u64) -> Option<bool> {
    let (key, value) = (constraint.key(), constraint.value());
    let is = |own: &str| Some(folded(own).eq(folded(value)));
    if let Some(label) = label_name(key, "node.labels.") {
        return is(node.label(label));
    }
    if let Some(label) = label_name(key, "engine.labels.") {
        return is(node.engine_label(label));
    }
    let platform = node.description.as_ref().and_then(|description| description.platform.as_ref());
    match folded(key).collect::<String>().as_str() {
        "node.id" => is(&node.id.text(seed)),
        "node.hostname" => is(node.hostname()),
        "node.role" => is(node.role.name()),
        "node.platform.os" => is(platform.map_or("", |platform| &platform.os)),
        "node.platform.arch" => is(platform.map_or("", |platform| &platform.architecture)),
        "node.ip" => is_in_range(node.status.address, value),
        _ => None,
    }
}

/// Unicode's simple case folding, as far as it leads to ASCII letters.
fn folded(text: &str) -> impl Iterator<Item = char> {
    text.chars().map(|letter| match letter {
        '\u{212a}' => 'k',
        '\u{17f}' => 's',
        _ => letter.to_ascii_lowercase(),
    })
}

/// `range` is an address or a network in CIDR notation.
fn is_in_range(address: Option<IpAddr>, range: &str) -> Option<bool> {
    let bits = |address| match address {
        IpAddr::V4(address) => address.to_ipv6_mapped().to_bits(),
        IpAddr::V6(address) => address.to_bits(),
    };
    let (network, prefix) =
        range.split_once('/').map_or((range, None), |(network, prefix)| (network, Some(prefix)));
    let network: IpAddr = network.parse().ok()?;
    let width: u32 = if network.is_ipv4() { 32 } else { 128 };
    let host_bits = match prefix {
        Some(prefix) if prefix.starts_with('+') => return None,
        Some(prefix) => width.checked_sub(prefix.parse().ok()?)?,
        None => 0,
    };
    let is_ipv4 = network.to_canonical().is_ipv4() && host_bits <= 32;
    let same_family = address.filter(|address| address.to_canonical().is_ipv4() == is_ipv4);
    Some(same_family.is_some_and(|address| (bits(address) ^ bits(network)).unbounded_shr(host_bits) == 0))
}
