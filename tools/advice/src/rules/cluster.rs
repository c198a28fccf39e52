//! Advice on the nodes, the managers and the heartbeat of a swarm.
use scenarios::profile::keeps_data;
use sim_core::kernel::SimDuration;
use sim_core::model::command::{DockerCommand, NodeChange, NodeCommand, NodeReference, SwarmCommand};
use sim_core::model::{Availability, ClusterSpec, ZoneId};

use super::{DataRisk, Rule};
use crate::change::Change;
use crate::draft::timeline::{MARGIN, When};
use crate::draft::{Draft, commands_mut, whole_seconds};
use crate::evidence::{Evidence, NodeLabel};

/// A longer heartbeat period would leave the tasks of a dead node unreplaced for over three minutes.
const HEARTBEAT_MAX_SECONDS: u64 = 60;
/// Docker advises against more managers.
const MANAGERS_MAX: usize = 7;

pub(crate) const DEMOTE_DEAD_MANAGERS: Rule = Rule {
    name: "demotion",
    explanation: "A dead manager is demoted while there is still a quorum, so that it no longer counts towards the majority.",
    is_precaution: true,
    ..Rule::new(DataRisk::None, demote_dead_managers)
};

fn demote_dead_managers(draft: &mut Draft) -> Option<Change> {
    let names = draft.evidence.dead_managers.clone();
    demote(draft, &names, MARGIN.times(2))
}

pub(crate) const MORE_MANAGERS: Rule = Rule {
    name: "managers",
    explanation: "Workers are promoted until the number of managers is odd and at least three, or two more than that, first in the zones \
                  with the fewest managers. Not if a service with data is placed by role.",
    is_precaution: true,
    variants: 2,
    ..Rule::new(DataRisk::None, more_managers)
};

fn more_managers(draft: &mut Draft) -> Option<Change> {
    let (mut managers, mut workers) = roles(draft)?;
    let wanted = (managers.len() | 1).max(3) + 2 * draft.variant;
    if wanted > MANAGERS_MAX {
        return None;
    }

    let mut promoted = Vec::new();
    while managers.len() < wanted {
        let worker = workers.remove(in_emptiest_zone(&workers, &managers)?);
        promoted.push(worker.0.clone());
        managers.push(worker);
    }
    promote(draft, &promoted)
}

pub(crate) const MANAGERS_IN_ZONES: Rule = Rule {
    name: "zones of managers",
    explanation: "Managers of a crowded zone swap their role with workers of other zones, so that no zone has a majority. Not if a service \
                  with data is placed by role.",
    is_precaution: true,
    ..Rule::new(DataRisk::None, managers_in_zones)
};

fn managers_in_zones(draft: &mut Draft) -> Option<Change> {
    let (mut managers, mut workers) = roles(draft)?;
    let (mut promoted, mut demoted) = (Vec::new(), Vec::new());
    while let Some(worker) = in_emptiest_zone(&workers, &managers) {
        let crowded = (0..managers.len()).max_by_key(|index| count_in(managers[*index].1, &managers))?;
        if count_in(managers[crowded].1, &managers) < count_in(workers[worker].1, &managers) + 2 {
            break;
        }
        let worker = workers.remove(worker);
        promoted.push(worker.0.clone());
        demoted.push(std::mem::replace(&mut managers[crowded], worker).0);
    }
    Some(Change::Several(vec![promote(draft, &promoted)?, demote(draft, &demoted, MARGIN)?]))
}

/// Nodes with their zones.
type Nodes = Vec<(String, ZoneId)>;

/// The managers and the workers. None if no quorum was lost, or if another role could move a service away from its data.
fn roles(draft: &Draft) -> Option<(Nodes, Nodes)> {
    for create in draft.all_definitions() {
        let mut constraints = create.spec.task.constraints().into_iter();
        let is_placed_by_role =
            constraints.any(|constraint| constraint.key().eq_ignore_ascii_case("node.role"));
        if is_placed_by_role && keeps_data(&draft.setup, &create.spec) {
            return None;
        }
    }
    let Evidence { managers, workers, .. } = &draft.evidence;
    (!managers.is_empty()).then(|| (managers.clone(), workers.clone()))
}

fn count_in(zone: ZoneId, nodes: &[(String, ZoneId)]) -> usize {
    nodes.iter().filter(|(_, other)| *other == zone).count()
}

/// The index of the first worker in a zone with the fewest managers.
fn in_emptiest_zone(workers: &[(String, ZoneId)], managers: &[(String, ZoneId)]) -> Option<usize> {
    (0..workers.len()).min_by_key(|index| count_in(workers[*index].1, managers))
}

fn promote(draft: &mut Draft, names: &[String]) -> Option<Change> {
    change_roles(draft, "promote", names, MARGIN.times(2), |nodes| NodeCommand::Promote { nodes })
}

fn demote(draft: &mut Draft, names: &[String], lead: SimDuration) -> Option<Change> {
    change_roles(draft, "demote", names, lead, |nodes| NodeCommand::Demote { nodes })
}

/// Adds a command that comes so long before the loss of the quorum.
fn change_roles(
    draft: &mut Draft,
    verb: &str,
    names: &[String],
    lead: SimDuration,
    command: fn(Vec<NodeReference>) -> NodeCommand,
) -> Option<Change> {
    if names.is_empty() {
        return None;
    }
    let mut words = vec!["node", verb];
    words.extend(names.iter().map(String::as_str));
    let nodes = names.iter().cloned().map(NodeReference::Name).collect();
    draft.add_command(When::Before(lead), &words, DockerCommand::Node(command(nodes)))
}

pub(crate) const ACTIVATE_NODE: Rule = Rule {
    name: "availability",
    explanation: "A drained or paused node that the service needs is made active again.",
    needs_obstacle: true,
    ..Rule::new(DataRisk::Rescheduling, activate_node)
};

fn activate_node(draft: &mut Draft) -> Option<Change> {
    let node = draft.evidence.inactive_node.clone()?;
    let change = NodeChange { availability: Some(Availability::Active), ..NodeChange::default() };
    update_node(draft, &node, ["--availability", "active"], change)
}

pub(crate) const LABEL_NODE: Rule = Rule {
    name: "node label",
    explanation: "A node gets the label that a constraint asks for.",
    ..Rule::new(DataRisk::Rescheduling, label_node)
};

fn label_node(draft: &mut Draft) -> Option<Change> {
    let NodeLabel { node, key, value } = draft.evidence.missing_label.clone()?;
    let label = format!("{key}={value}");
    let mut change = NodeChange::default();
    change.labels.add.insert(key, value);
    update_node(draft, &node, ["--label-add", &label], change)
}

fn update_node(
    draft: &mut Draft,
    node: &str,
    [flag, value]: [&str; 2],
    change: NodeChange,
) -> Option<Change> {
    let command = NodeCommand::Update { node: NodeReference::Name(node.to_owned()), change };
    draft.add_command(When::After, &["node", "update", flag, value, node], DockerCommand::Node(command))
}

pub(crate) const LONGER_HEARTBEAT: Rule = Rule {
    name: "heartbeat",
    explanation: "With a longer heartbeat period, a node keeps its tasks through a short interruption. A real failure is noticed later.",
    caveat: Some("repair-caveat-heartbeat"),
    // Against a host that is really gone, it only helps if the host happens to return in time.
    needs_obstacle: true,
    ..Rule::new(DataRisk::None, longer_heartbeat)
};

fn longer_heartbeat(draft: &mut Draft) -> Option<Change> {
    let silence = whole_seconds(draft.evidence.silence?);
    let seconds = (silence + 1).next_multiple_of(10).min(HEARTBEAT_MAX_SECONDS);
    // A node is down three periods after its last heartbeat, which may be one period old when the silence begins.
    if silence >= 2 * seconds {
        return None;
    }
    set_heartbeat(draft, SimDuration::from_secs(seconds), Ord::max)
}

pub(crate) const DEFAULT_HEARTBEAT: Rule = Rule {
    name: "heartbeat",
    explanation: "With the default heartbeat period instead of a longer one, the loss of a node is noticed sooner.",
    caveat: Some("repair-caveat-short-heartbeat"),
    ..Rule::new(DataRisk::Rescheduling, default_heartbeat)
};

fn default_heartbeat(draft: &mut Draft) -> Option<Change> {
    set_heartbeat(draft, ClusterSpec::default().heartbeat_period, Ord::min)
}

/// Bounds the heartbeat period of the settings and of all commands. None if they are all within the bound.
fn set_heartbeat(
    draft: &mut Draft,
    period: SimDuration,
    bound: fn(SimDuration, SimDuration) -> SimDuration,
) -> Option<Change> {
    let mut has_changed = false;
    let mut set = |current: &mut SimDuration| {
        has_changed |= bound(*current, period) != *current;
        *current = bound(*current, period);
    };
    set(&mut draft.setup.settings.cluster.heartbeat_period);
    for command in commands_mut(&mut draft.setup) {
        if let DockerCommand::Swarm(SwarmCommand::Update(change) | SwarmCommand::Init { change, .. }) =
            command
        {
            change.heartbeat_period.iter_mut().for_each(&mut set);
        }
    }
    has_changed.then_some(Change::Heartbeat(period))
}
