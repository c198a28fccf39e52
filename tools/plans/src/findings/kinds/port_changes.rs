//! A service no longer publishes a port, and publishes another one in its place.
use from_stack::trial::{DeclaredIn, End, Runs, ServiceOutcome, ServicePlan};
use from_stack::words::{list, span};
use reports::plural;
use scenarios::sites::Way;
use sim_core::kernel::SortedSet;
use sim_core::model::{PublishMode, ServiceSpec, TransportProtocol};

use crate::findings::{Finding, Kind, Level, Topic};

pub(crate) const KIND: Kind = Kind {
    code: "port-changes",
    level: Level::Warning,
    topic: Topic::Reachability,
    meaning: &[
        "a published port closes, so its clients have to change",
        "The same if it leaves the routing mesh, and so closes on the nodes without a task",
        "A note if no other port opens, unless it is 80 or 443",
    ],
    find: |evidence| [evidence.each_service(changed_ports), evidence.each_service(leaves_mesh)].concat(),
};

/// Reports the published ports that a service gives up and no other service of the stack takes, with those that it
/// opens.
fn changed_ports(runs: &Runs<'_>, service: &ServicePlan, outcomes: &[&ServiceOutcome]) -> Option<Finding> {
    let first = outcomes.first()?;
    let before = ports(first.before.as_deref()?);
    let after = ports(first.after.as_deref()?);
    let of_stack: SortedSet<_> =
        runs.prepared.deploy.services.iter().flat_map(|create| ports(&create.spec)).collect();
    let closed: Vec<_> = before.difference(&after).filter(|port| !of_stack.contains(port)).collect();
    let opened: Vec<_> = after.difference(&before).collect();
    if closed.is_empty() {
        return None;
    }
    let name = &service.name;
    let closes = plural(closed.len() as u64, "closes", "close");
    let opens = match opened.len() {
        0 => String::new(),
        1 => format!(", port {} opens", numbers(&opened)),
        _ => format!(", ports {} open", numbers(&opened)),
    };
    let noun = plural(closed.len() as u64, "Port", "Ports");
    let text = format!("{noun} {} of {name} {closes}{opens}.", numbers(&closed));
    let mut finding = KIND.finding(Some(name), text).at_keys(&["ports"]).about(&numbers(&closed));
    let new_ways =
        outcomes.iter().flat_map(|run| &run.ways).filter(|way| way.declared_in == DeclaredIn::NewFiles);
    if let Some(slowest) = new_ways.max_by_key(|way| (way.loss.is_lasting, way.loss.span.1))
        && let Way::Port(port) = slowest.source.way
    {
        finding.reasons.push(match slowest.loss.is_lasting {
            true => format!("Requests to port {} still fail when the deployment is over.", port.published),
            false => {
                format!("Port {} answers all requests after {}.", port.published, span(slowest.loss.span.1))
            }
        });
    }
    if opened.is_empty() && closed.iter().all(|(number, _)| ![80, 443].contains(number)) {
        finding.level = Level::Note;
    }
    Some(finding)
}

/// Reports ports that change from the routing mesh to host mode, unless the service runs on every node.
fn leaves_mesh(runs: &Runs<'_>, service: &ServicePlan, outcomes: &[&ServiceOutcome]) -> Option<Finding> {
    let first = outcomes.first().filter(|run| run.end == End::Converged && !run.is_down)?;
    let in_mode = |spec: &ServiceSpec, mode| -> SortedSet<_> {
        let mappings = spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
        let matching = mappings.filter(|port| port.published_port > 0 && port.publish_mode == mode);
        matching.map(|port| (port.published_port, port.protocol)).collect()
    };
    let before = in_mode(first.before.as_deref()?, PublishMode::Ingress);
    let after = in_mode(first.after.as_deref()?, PublishMode::Host);
    let left: Vec<_> = before.intersection(&after).collect();
    let is_followed = runs.prepared.sites.follows_tasks(PublishMode::Host);
    if left.is_empty() || is_followed || first.nodes.len() >= runs.prepared.setup.hosts.values().count() {
        return None;
    }
    let (noun, closes) = if left.len() == 1 { ("Port", "closes") } else { ("Ports", "close") };
    let text = format!(
        "{noun} {} of {} {closes} on the nodes that have none of its tasks.",
        numbers(&left),
        service.name
    );
    let reason = "Host mode bypasses the routing mesh. Clients, DNS and load balancers must use the nodes of the tasks.";
    Some(KIND.finding(Some(&service.name), text).because([reason]).at_keys(&["ports"]).about("host mode"))
}

/// The ports that a service publishes under a number of its own choice.
fn ports(spec: &ServiceSpec) -> SortedSet<(u16, TransportProtocol)> {
    let ports = spec.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
    ports.filter(|port| port.published_port > 0).map(|port| (port.published_port, port.protocol)).collect()
}

/// Lists ports for a sentence: `80 and 53/udp`.
fn numbers(ports: &[&(u16, TransportProtocol)]) -> String {
    let text = |(number, protocol): &&(u16, TransportProtocol)| match protocol {
        TransportProtocol::Tcp => number.to_string(),
        TransportProtocol::Udp => format!("{number}/udp"),
        TransportProtocol::Sctp => format!("{number}/sctp"),
    };
    list(&ports.iter().map(text).collect::<Vec<_>>())
}
