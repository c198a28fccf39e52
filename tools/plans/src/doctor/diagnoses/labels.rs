//! The repair that gives a node the labels that constraints ask for.
use dumps::history::{ServiceHistory, is_away};
use dumps::objects::is_active;
use scenarios::Cluster;
use sim_core::kernel::SortedSet;
use sim_core::model::Node;
use sim_core::model::constraint::{Constraint, Operator, label_name};

use super::nodes::successor;
use crate::doctor::case::Case;
use crate::doctor::commands::words;
use crate::doctor::draft::Candidate;

/// The nodes of the dump with their copies, without the old entries of hosts that have joined again.
pub(super) fn nodes<'n>(
    case: &'n Case<'_>,
    cluster: &'n Cluster,
) -> impl Iterator<Item = (&'n docker_api::Node, &'n Node)> {
    cluster.store().into_iter().flat_map(|store| store.nodes()).filter_map(|node| {
        let dumped = case.node(case.copy.as_ref()?.nodes.get(&node.host)?)?;
        successor(case, dumped).is_none().then_some((dumped, &**node))
    })
}

pub(super) fn is_available(node: &docker_api::Node) -> bool {
    !is_away(node) && is_active(node)
}

/// Labels the host that has the data of these services, or has met their constraints before. Without such a host, the user
/// has to choose one. None if labels would not be enough for any node.
pub(super) fn candidate<'a>(
    case: &Case<'a>,
    services: &[&ServiceHistory<'a>],
    constraints: &[Constraint],
    cluster: &Cluster,
) -> Option<Candidate> {
    let data_nodes: Vec<&str> = services.iter().flat_map(|service| case.data_nodes(service)).collect();
    let is_data_node_unknown =
        data_nodes.is_empty() && services.iter().any(|service| case.local_mount(service).is_some());
    let meant = if data_nodes.is_empty() { earlier_nodes(case, services[0]) } else { data_nodes.clone() };
    let meant: SortedSet<String> = meant.iter().map(|node| case.hostname(node)).collect();
    let is_meant = |node: &docker_api::Node| meant.contains(&node.description.hostname);
    let (node, labels) = nodes(case, cluster)
        .filter_map(|(dumped, node)| Some((dumped, missing_labels(constraints, node)?)))
        .min_by_key(|(node, labels)| {
            (!is_available(node), !is_meant(node), labels.len(), node.is_manager())
        })?;
    let mut command = words(&["node", "update"]);
    for label in labels {
        command.extend(["--label-add".to_owned(), label]);
    }
    command.push(case.argument(&node.id));
    let hostname = case.hostname(&node.id);
    if is_data_node_unknown || !is_meant(node) {
        let text = if is_data_node_unknown {
            "Add the label to a node. If the service has data from earlier, that must be the node that has it, which its history does not show: look with `docker volume ls` on each."
        } else {
            "Add the label to the node that is meant."
        };
        let candidate = Candidate::new(text, [command]).assuming(format!("that is {hostname}"));
        return Some(Candidate { stand_in: Some(case.argument(&node.id)), ..candidate });
    }
    let candidate =
        Candidate::new(format!("Add the label, if {hostname} is the node that is meant."), [command]);
    let has_rejoined =
        |old: &&str| case.node(old).and_then(|old| successor(case, old)).is_some_and(|new| new.id == node.id);
    if data_nodes.is_empty() || !data_nodes.iter().all(has_rejoined) {
        return Some(candidate);
    }
    let assumption = format!("you have checked that {hostname} still has the data");
    Some(Candidate { moves_to_data: true, ..candidate.assuming(assumption) })
}

/// The IDs of the nodes that have met the present constraints of a service, as its tasks or their old entries show.
fn earlier_nodes<'a>(case: &Case<'a>, service: &ServiceHistory<'a>) -> Vec<&'a str> {
    let constraints = &service.service.spec.task_template.placement.constraints;
    let placed = service.tasks().filter(|record| record.task.spec.placement.constraints == *constraints);
    let old_entries =
        case.dump.nodes.iter().filter(|node| case.allows(service.name(), &node.id) == Some(true));
    placed.map(|record| &*record.task.node_id).chain(old_entries.map(|node| &*node.id)).collect()
}

/// The labels with which a node would meet all constraints. None if it lacks something else, or has a label with another value,
/// which may hold other services there.
fn missing_labels(constraints: &[Constraint], node: &Node) -> Option<SortedSet<String>> {
    let mut labels = SortedSet::new();
    for constraint in constraints.iter().filter(|constraint| !constraint.holds_for(node, 0)) {
        let is_absent = constraint.operator() == Operator::Equal && constraint.found_on(node, 0).is_empty();
        let name = label_name(constraint.key(), "node.labels.").filter(|_| is_absent)?;
        labels.insert(format!("{name}={}", constraint.value()));
    }
    Some(labels)
}
