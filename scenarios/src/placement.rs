//! The tasks of a service in each group of nodes, as the key `per` of an expectation counts them.
use std::collections::BTreeMap;
use std::fmt;

use sim_core::View;
use sim_core::kernel::SortedMap;
use sim_core::metrics::ObjectIndex;
use sim_core::model::{HostId, Node, TaskState, constraint};

use crate::zones;

const LABEL_PREFIX: &str = "node.labels.";

/// What divides nodes into groups.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Grouping {
    /// Each node is a group.
    Node,
    /// The zones of the hosts or, if they have none, a node label that names zones.
    Zone,
    /// The values of this node label.
    Label(String),
}

/// The tasks of a service in one group of nodes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct GroupTasks {
    /// The hosts of the group that the constraints of the service allow.
    pub hosts: Vec<String>,
    /// The tasks that the managers list as running, as for the expectation `running`.
    pub running: u64,
    /// The containers that really run, as for the expectation `alive`.
    pub alive: u64,
}

impl Grouping {
    /// The forms that a file can write.
    pub(crate) const FORMS: [&str; 3] = ["node", "zone", "node.labels.KEY"];

    /// None if the text has none of the [`FORMS`](Self::FORMS).
    pub(crate) fn parse(text: &str) -> Option<Self> {
        match text.to_lowercase().as_str() {
            "node" => Some(Grouping::Node),
            "zone" => Some(Grouping::Zone),
            _ => constraint::label_name(text, LABEL_PREFIX).map(|label| Grouping::Label(label.to_owned())),
        }
    }
}

/// As a file writes it.
impl fmt::Display for Grouping {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Grouping::Node => f.write_str("node"),
            Grouping::Zone => f.write_str("zone"),
            Grouping::Label(label) => write!(f, "{LABEL_PREFIX}{label}"),
        }
    }
}

/// The groups that have a node which the constraints of a service allow, whether that is up, down or drained. A node without the
/// label is in no group. Empty if there is no such service.
pub(crate) fn tasks_per(
    name: &str,
    grouping: &Grouping,
    objects: &ObjectIndex,
    view: View<'_>,
) -> BTreeMap<String, GroupTasks> {
    let mut groups = BTreeMap::<String, GroupTasks>::new();
    let Some(store) = view.committed_store() else { return groups };
    let Some(service) = store.service_by_name(name) else { return groups };

    let setup = view.setup();
    let zone_label = if *grouping == Grouping::Zone { zones::dividing_label(setup) } else { None };
    let group_of = |node: &Node| match (grouping, zone_label) {
        (Grouping::Node, _) => Some(setup.hosts[node.host].name.clone()),
        (Grouping::Zone, None) => setup.zones.get(setup.hosts[node.host].zone).cloned(),
        (Grouping::Zone, Some(label)) => node.spec.annotations.labels.get(label).cloned(),
        (Grouping::Label(label), _) => node.spec.annotations.labels.get(label).cloned(),
    };

    // A host that has joined again has several nodes, and the newest one counts.
    let newest: SortedMap<HostId, &Node> = store.nodes().map(|node| (node.host, &**node)).collect();
    let constraints = service.spec.task.constraints();
    let mut group_of_host = SortedMap::new();
    for (host, node) in newest {
        if let Some(group) =
            group_of(node).filter(|_| constraint::node_matches(&constraints, node, view.seed()))
        {
            groups.entry(group.clone()).or_default().hosts.push(setup.hosts[host].name.clone());
            group_of_host.insert(host, group);
        }
    }

    for task in store.tasks_of_service(service.id) {
        let is_listed = task.status.state == TaskState::Running
            && matches!(task.desired_state, TaskState::Running | TaskState::Complete);
        let host = task.node.and_then(|node| store.node(node)).map(|node| node.host);
        if let Some(group) = host.and_then(|host| groups.get_mut(group_of_host.get(&host)?)) {
            group.running += u64::from(is_listed);
        }
    }
    for host in objects.hosts_of_containers(service.id) {
        if let Some(group) = group_of_host.get(&host).and_then(|group| groups.get_mut(group)) {
            group.alive += 1;
        }
    }
    groups
}
