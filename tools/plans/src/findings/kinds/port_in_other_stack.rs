//! Two stacks that are planned together publish the same port.
use sim_core::model::{PortConfig, PublishMode};

use crate::findings::{Evidence, Kind, Level, ReportedFinding, Topic, claim};
use crate::words::{key, plain};

pub(crate) const KIND: Kind = Kind {
    code: "port-in-other-stack",
    level: Level::Problem,
    topic: Topic::Reachability,
    meaning: &["another of the given stacks publishes the same port, so a cluster cannot have both"],
    find,
};

fn find(evidence: &Evidence<'_>) -> Vec<ReportedFinding> {
    let prepared = evidence.runs.prepared;
    let stack = &prepared.deploy.stack;
    let others = prepared.neighbours.iter().filter(|other| other.stack != *stack);
    let ports = others.flat_map(|other| {
        other.ports.iter().map(|(service, port)| (format!("{}_{service}", other.stack), port))
    });
    let others: Vec<(String, &PortConfig)> = ports.collect();
    // If the cluster has the other port already, the runs show the refusal.
    let is_deployed = |name: &str, port: &PortConfig| {
        let specs = prepared.setup.initial.existing.services.iter().map(|service| &service.create.spec);
        let endpoints = specs.filter(|spec| spec.annotations.name == name).flat_map(|spec| &spec.endpoint);
        endpoints.flat_map(|endpoint| &endpoint.ports).any(|other| collide(port, other))
    };
    let mut findings = Vec::new();
    for spec in prepared.deploy.services.iter().map(|create| &create.spec) {
        let service = plain(key(stack, &spec.annotations.name));
        for port in spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports) {
            let other = others.iter().find(|(name, other)| collide(port, other) && !is_deployed(name, port));
            let Some((other, _)) = other.filter(|_| !prepared.unknown.is_port(port.published_port)) else {
                continue;
            };
            let number = port.published_port.to_string();
            let text = format!("{service} publishes port {number}, and so does {}", plain(other));
            let text = claim(text, ". On one cluster, docker refuses the stack that is deployed later.");
            let subject = format!("{number}/{}", port.protocol.name());
            findings.push(KIND.finding(Some(&service), text).about(&subject).at_keys(&["ports", &number]));
        }
    }
    findings
}

/// Ports in host mode only need different nodes.
fn collide(left: &PortConfig, right: &PortConfig) -> bool {
    (left.published_port, left.protocol) == (right.published_port, right.protocol)
        && [left, right].iter().any(|port| port.publish_mode == PublishMode::Ingress)
}
