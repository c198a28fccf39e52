//! A port is open to more clients than the file suggests.
use from_stack::words::list;
use scenarios::known_images;
use sim_core::model::command::ServiceCreate;
use sim_core::model::{PortConfig, PublishMode};

use crate::findings::reach::{self, Layout, full_name, listening};
use crate::findings::{Finding, Kind, Level, Topic, claim};

pub(crate) const KIND: Kind = Kind {
    code: "port-exposed",
    level: Level::Warning,
    topic: Topic::Reachability,
    meaning: &[
        "Swarm ignores the address in `127.0.0.1:9000:9000`, or the change publishes the port of a database, cache or queue",
    ],
    find: |evidence| reach::in_plan(evidence, check),
};

/// Known images that ask for no password by default.
const OPEN_IMAGES: [&str; 6] =
    ["alertmanager", "cadvisor", "consul", "node-exporter", "prometheus", "pushgateway"];

pub(crate) fn check(after: &Layout<'_>, before: &Layout<'_>) -> Vec<Finding> {
    let check_service = |service: &&ServiceCreate| {
        ignored_address(service, after).or_else(|| newly_published(service, before, after))
    };
    after.services.iter().filter_map(check_service).collect()
}

/// Reports ports that the file binds to an address such as 127.0.0.1, which Swarm ignores.
fn ignored_address(service: &ServiceCreate, layout: &Layout<'_>) -> Option<Finding> {
    let mut ports = layout.ignored(service).bound_ports;
    // With a dump, the stack as it was has no files of its own.
    ports.retain(|port| {
        listening::published(service).any(|mapping| u32::from(mapping.target_port) == port.target)
    });
    let first = ports.first()?;
    let name = layout.name(service);
    let number =
        |port: &stacks::BoundPort| if port.published == 0 { port.target } else { port.published }.to_string();
    let numbers: Vec<String> = ports.iter().map(number).collect();
    let (noun, verb) = if ports.len() == 1 { ("Port", "is") } else { ("Ports", "are") };
    let text = format!("{noun} {} of {name} {verb} open on all addresses of all nodes", list(&numbers));
    let text = claim(text, &format!(": Swarm ignores {}.", first.address));
    let remedy = format!(
        "Remove it from ports, since services on its networks reach {name}:{} without that, or close it in a firewall in front \
         of the nodes.",
        first.target
    );
    let finding =
        layout.finding(&KIND, Level::Warning, service, &["ports", &first.target.to_string()], (text, remedy));
    Some(finding.about(&numbers.join(" ")))
}

/// Reports an existing service that starts to publish a port which is usually for other services only.
fn newly_published(service: &ServiceCreate, before: &Layout<'_>, layout: &Layout<'_>) -> Option<Finding> {
    let old = before.service(full_name(service))?;
    let image = known_images::of_reference(&service.spec.task.container.image);
    let open_image = image.map(known_images::KnownImage::name).filter(|name| OPEN_IMAGES.contains(name));
    let is_new =
        |port: &&PortConfig| listening::published(old).all(|mapping| mapping.target_port != port.target_port);
    let mut ports = listening::published(service).filter(is_new);
    let (port, program) =
        ports.find_map(|port| Some((port, listening::internal_program(port.target_port).or(open_image)?)))?;
    let name = layout.name(service);
    let target = port.target_port;
    let nodes = if port.publish_mode == PublishMode::Ingress { "all nodes" } else { "its nodes" };
    let text = format!("{name} now publishes its port {target} ({program}) on all addresses of {nodes}.");
    let remedy = format!(
        "Services on its networks reach {name}:{target} without that, and rules of ufw do not close it."
    );
    Some(
        layout
            .finding(&KIND, Level::Warning, service, &["ports", &target.to_string()], (text, remedy))
            .about(&target.to_string()),
    )
}
