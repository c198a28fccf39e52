//! A port in host mode answers on the nodes of its tasks only, and a task moves to another node.
use from_stack::trial::{Runs, ServiceOutcome, ServicePlan};
use from_stack::words::list;
use reports::plural;
use sim_core::model::PublishMode;

use crate::findings::{Finding, Kind, Level, Topic, how_often};

pub(crate) const KIND: Kind = Kind {
    code: "address-moves",
    level: Level::Warning,
    topic: Topic::Reachability,
    meaning: &["a task with a port in host mode can move to another node, and the port with it"],
    find: |evidence| evidence.each_service(moving_address),
};

/// Reports a service that keeps a port in host mode, and leaves one node for another in some run. A stated load
/// balancer finds the new node.
fn moving_address(runs: &Runs<'_>, service: &ServicePlan, outcomes: &[&ServiceOutcome]) -> Option<Finding> {
    let first = outcomes.first()?;
    let [before, after] = [first.before.as_deref()?, first.after.as_deref()?].map(|spec| {
        let ports = spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
        let host_ports =
            ports.filter(|port| port.publish_mode == PublishMode::Host && port.published_port > 0);
        host_ports.map(|port| port.published_port).collect::<std::collections::BTreeSet<u16>>()
    });
    let ports: Vec<String> = before.intersection(&after).map(u16::to_string).collect();
    let runs_with_move = outcomes
        .iter()
        .filter(|run| !run.nodes.is_subset(&run.nodes_before) && !run.nodes_before.is_subset(&run.nodes))
        .count();
    if ports.is_empty() || runs_with_move == 0 || runs.prepared.sites.follows_tasks(PublishMode::Host) {
        return None;
    }
    let name = &service.name;
    let frequency = how_often(runs_with_move, outcomes.len());
    let noun = plural(ports.len() as u64, "port", "ports");

    let text = format!(
        "{name} moves to another node{frequency}, and the address of its {noun} {} with it.",
        list(&ports)
    );
    let reason = "A port in host mode answers on the nodes of running tasks only. If clients know one address, tie the service to \
               that node with a constraint.";
    Some(
        KIND.finding(Some(name), text)
            .at_keys(&["ports"])
            .because([reason])
            .assumed_if(!runs.prepared.knows_nodes()),
    )
}
