//! Two stacks that are planned together publish the same port.
use from_stack::inputs::Prepared;
use from_stack::words::{key, plain};
use scenarios::profile::names::has_word;
use sim_core::model::{PortConfig, PublishMode};

use crate::findings::{Evidence, Finding, Kind, Level, Topic, claim};

pub(crate) const KIND: Kind = Kind {
    code: "port-in-other-stack",
    level: Level::Problem,
    topic: Topic::Reachability,
    meaning: &[
        "another of the given stacks publishes the same port, so a cluster cannot have both",
        "A warning if both take it from the same unset variable",
    ],
    find,
};

fn find(evidence: &Evidence<'_>) -> Vec<Finding> {
    let prepared = evidence.runs.prepared;
    let stack = &prepared.deploy.stack;
    let mut findings = Vec::new();
    for spec in prepared.deploy.services.iter().map(|create| &create.spec) {
        let service = plain(key(stack, &spec.annotations.name));
        for port in spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports) {
            let Some(other) = rival(prepared, &service, port) else { continue };
            let number = port.published_port.to_string();
            let is_known = !prepared.unknown.is_port(port.published_port);
            let written = prepared.unknown.show(&number);
            let (level, condition) = if is_known {
                (KIND.level, "On one cluster")
            } else {
                (Level::Warning, "If both get the same value")
            };
            let text = plain(&format!("{service} publishes port {written}, and so does {other}"));
            let text =
                claim(text, &format!(". {condition}, docker refuses the stack that is deployed later."));
            let subject = format!("{number}/{}", port.protocol.name());
            findings.push(
                KIND.finding(Some(&service), text)
                    .at_level(level)
                    .about(&subject)
                    .at_keys(&["ports", &number]),
            );
        }
    }
    findings
}

/// The full name of the first service of another planned stack that also publishes `port` of `service`.
fn rival(prepared: &Prepared, service: &str, port: &PortConfig) -> Option<String> {
    let stack = &prepared.deploy.stack;
    let folder = prepared
        .neighbours
        .iter()
        .find(|neighbour| neighbour.stack == *stack)
        .map(|neighbour| &neighbour.folder);
    let number = port.published_port.to_string();
    let is_known = !prepared.unknown.is_port(port.published_port);
    let written = prepared.unknown.show(&number);
    for other in prepared.neighbours.iter().filter(|other| other.stack != *stack) {
        for (name, _) in other.ports.iter().filter(|(_, other_port)| collide(port, other_port)) {
            // Stacks in different folders, and instances of one stack, often have their own value of `${PORT}`.
            let shares_value =
                name != service && (folder == Some(&other.folder) || has_word(&written, &[name, service]));
            let is_same_number = other.unknown.show(&number) == written && (is_known || shares_value);
            let full_name = format!("{}_{name}", other.stack);
            // If the cluster has the other port already, the runs show the refusal.
            if is_same_number && !is_deployed(prepared, &full_name, port) {
                return Some(full_name);
            }
        }
    }
    None
}

/// True if the cluster already has the service `name` with a port that collides with `port`.
fn is_deployed(prepared: &Prepared, name: &str, port: &PortConfig) -> bool {
    let specs = prepared.setup.initial.existing.services.iter().map(|service| &service.create.spec);
    let endpoints = specs.filter(|spec| spec.annotations.name == name).flat_map(|spec| &spec.endpoint);
    endpoints.flat_map(|endpoint| &endpoint.ports).any(|other| collide(port, other))
}

/// True if one cluster cannot publish both ports. Two ports in host mode only need different nodes.
fn collide(left: &PortConfig, right: &PortConfig) -> bool {
    (left.published_port, left.protocol) == (right.published_port, right.protocol)
        && [left, right].iter().any(|port| port.publish_mode == PublishMode::Ingress)
}
