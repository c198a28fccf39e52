//! Only one node can run a service.
use from_stack::trial::Action;
use from_stack::words::{list, plain};
use scenarios::sites::published_ports;
use sim_core::model::PublishMode;

use crate::findings::deployed::{self, DeployedService};
use crate::findings::{Finding, Kind, Level, Topic, claim};

pub(crate) const KIND: Kind = Kind {
    code: "one-node-only",
    level: Level::Warning,
    topic: Topic::Settings,
    meaning: &["a single node can run the service", "A note if it has local data or a port in host mode"],
    find: |evidence| deployed::each(evidence, single_node),
};

/// Reports a new service, or one with new constraints, for which a dump has only one eligible node.
fn single_node(service: &DeployedService<'_>) -> Option<Finding> {
    let is_placed_anew = service.plan.action == Action::Create
        || service.plan.fields.iter().any(|field| field.path == "deploy.placement.constraints");
    if !is_placed_anew || service.prepared.basis.cluster.is_none() {
        return None;
    }
    let name = service.name;
    let node = service.plan.nodes.first()?;
    if service.outcomes[0].eligible != 1 || service.plan.nodes.len() != 1 {
        return None;
    }
    let constraints = service.outcomes[0]
        .after
        .iter()
        .flat_map(|spec| &spec.task.placement)
        .flat_map(|placement| &placement.constraints);
    let constraints: Vec<String> = constraints.map(|constraint| plain(constraint)).collect();
    let reason = match constraints.is_empty() {
        true => String::new(),
        false => format!(": no other available node has {}", list(&constraints)),
    };
    let text = claim(
        format!("{name} can run on {node} only"),
        &format!("{reason}. If {node} fails, {name} stays down."),
    );
    // Local data and a port in host mode are reasons to pin a service.
    let has_reason = service.data_mounts(service.after).iter().any(|data_mount| data_mount.place.is_local())
        || published_ports(service.after).iter().any(|port| port.mode == PublishMode::Host);
    let is_single_node_cluster = service.prepared.basis.nodes == (1, 0);
    let level = if has_reason || is_single_node_cluster { Level::Note } else { KIND.level };
    Some(KIND.finding(Some(name), text).at_level(level))
}
