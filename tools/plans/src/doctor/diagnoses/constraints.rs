//! Repairs for placement constraints that no node meets: label a node, or change the constraints.
use scenarios::Cluster;
use scenarios::dump::internal::ServiceHistory;
use sim_core::kernel::SortedSet;
use sim_core::model::constraint::{Operator, label_name};

use super::nodes::successor;
use crate::doctor::case::Case;
use crate::doctor::commands::words;
use crate::doctor::copy;
use crate::doctor::draft::Candidate;
use crate::doctor::group::Group;

/// Above this Jaro similarity, the value in a constraint counts as a misspelling of the value that a node has.
const TYPO_SIMILARITY: f64 = 0.85;

/// The repairs that let the node with this ID take the tasks of a group. If that is the host of their data, which has lost its
/// labels by joining again, only labelling it is offered.
pub(super) fn for_group(group: &Group<'_, '_>, node: &str, cluster: &Cluster) -> Option<Vec<Candidate>> {
    let case = group.case;
    let repairs = for_services(case, &group.services(), node, cluster)?;
    let data_nodes: Vec<_> = group.services().iter().flat_map(|service| case.data_nodes(service)).collect();
    let has_rejoined =
        |old: &&str| case.node(old).and_then(|old| successor(case, old)).is_some_and(|new| new.id == node);
    if data_nodes.is_empty() || !data_nodes.iter().all(has_rejoined) {
        return Some(repairs);
    }
    let assumption = format!("you have checked that {} still has the data", case.hostname(node));
    let labellings =
        repairs.into_iter().filter(|repair| repair.commands.iter().all(|words| words[0] == "node"));
    Some(labellings.map(|repair| Candidate { moves_to_data: true, ..repair.assuming(&assumption) }).collect())
}

/// Up to two repairs, the likelier first: label the node with this ID, or remove or correct the constraints that it fails.
pub(super) fn for_services<'a>(
    case: &Case<'a>,
    services: &[&ServiceHistory<'a>],
    node: &str,
    cluster: &Cluster,
) -> Option<Vec<Candidate>> {
    let copy = case.copy.as_ref()?;
    let host = copy.host(node)?;
    let stored = cluster.store()?.nodes().find(|stored| stored.host == host)?;
    let mut missing_labels = SortedSet::new();
    let mut labels_suffice = true;
    let mut has_typo = false;
    let mut updates = Vec::new();
    for service in services {
        let written = &service.service.spec.task_template.placement.constraints;
        let parsed = copy::service(cluster, service.name())?.spec.task.constraints();
        let mut flags = Vec::new();
        for (constraint, text) in parsed.iter().zip(written) {
            if constraint.holds_for(stored, 0) {
                continue;
            }
            let wanted = constraint.value();
            let found = constraint.found_on(stored, 0);
            let is_equality = constraint.operator() == Operator::Equal;
            // A label is never overwritten: its present value may hold other services there.
            let label =
                label_name(constraint.key(), "node.labels.").filter(|_| is_equality && found.is_empty());
            labels_suffice &= label.is_some();
            missing_labels.extend(label.map(|label| format!("{label}={wanted}")));
            flags.extend(words(&["--constraint-rm", text]));
            if let Some(meant) = label.and_then(|label| similar_label(label, wanted, cluster)) {
                has_typo = true;
                flags.extend(["--constraint-add".to_owned(), format!("node.labels.{meant}=={wanted}")]);
            } else if is_equality
                && !constraint.key().eq_ignore_ascii_case("node.id")
                && strsim::jaro(&found, wanted) > TYPO_SIMILARITY
            {
                flags.extend(["--constraint-add".to_owned(), format!("{}=={found}", constraint.key())]);
            }
        }
        updates.push(case.update(service, &flags.iter().map(String::as_str).collect::<Vec<_>>()));
    }
    let is_data_node_unknown = services
        .iter()
        .any(|service| case.local_mount(service).is_some() && case.data_nodes(service).is_empty());
    let label = labels_suffice.then(|| labelling(case, node, missing_labels, is_data_node_unknown));
    // Without its constraint, a global database would start empty on every other node.
    let has_data = |name| {
        case.spec(name)
            .is_some_and(|spec| copy.setup.extensions().data_of(&spec.task.container.image).is_some())
    };
    let would_spread = services.iter().any(|service| service.is_per_node() && has_data(service.name()));
    let change = (!is_data_node_unknown && !would_spread)
        .then(|| Candidate::new("Change the constraint, if it is a mistake.", updates));
    Some(if has_typo { [change, label] } else { [label, change] }.into_iter().flatten().collect())
}

/// The repair that adds labels to the node with this ID. If any node could have the data, the user has to choose the node.
fn labelling(
    case: &Case<'_>,
    node: &str,
    labels: SortedSet<String>,
    is_data_node_unknown: bool,
) -> Candidate {
    let mut command = words(&["node", "update"]);
    for label in labels {
        command.extend(["--label-add".to_owned(), label]);
    }
    command.push(case.argument(node));
    let hostname = case.hostname(node);
    if !is_data_node_unknown {
        return Candidate::new(format!("Add the label, if {hostname} is the node that is meant."), [command]);
    }
    let text = "Add the label to a node. If the service has data from earlier, that must be the node that has it, which its history does not show: look with `docker volume ls` on each.";
    let candidate = Candidate::new(text, [command]).assuming(format!("that is {hostname}"));
    Candidate { stand_in: Some(case.argument(node)), ..candidate }
}

/// The label that was probably meant: no node has `name`, and one has this value under a name that differs by one typo.
fn similar_label<'c>(name: &str, value: &str, cluster: &'c Cluster) -> Option<&'c str> {
    // Short names, and names like `db1` and `db2`, are meant to differ.
    if name.len() <= 3 || name.ends_with(|c: char| c.is_ascii_digit()) {
        return None;
    }
    let store = cluster.store()?;
    let labels = || store.nodes().flat_map(|node| &node.spec.annotations.labels);
    let (meant, _) = labels()
        .find(|(label, found)| strsim::osa_distance(label, name) == 1 && found.eq_ignore_ascii_case(value))?;
    labels().all(|(label, _)| label != name).then_some(meant.as_str())
}
