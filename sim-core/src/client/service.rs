//! `docker service ls`.
use super::natural::natural_order;
use super::table::TextTable;
use super::words::short_image;
use super::{DisplayContext, short};
use crate::kernel::SortIndirect;
use crate::model::command::Listing;
use crate::model::{PortConfig, PublishMode, Service, ServiceMode};
use crate::protocol::ServiceListing;

pub(super) const COLUMNS: [(&str, &str); 6] = [
    ("ID", "ID"),
    ("Name", "NAME"),
    ("Mode", "MODE"),
    ("Replicas", "REPLICAS"),
    ("Image", "IMAGE"),
    ("Ports", "PORTS"),
];
/// The fields of a service in the engine's API.
pub(super) const FIELDS: [&str; 9] = [
    "ID",
    "Version",
    "CreatedAt",
    "UpdatedAt",
    "Spec",
    "PreviousSpec",
    "Endpoint",
    "UpdateStatus",
    "JobStatus",
];

/// The services as a list.
pub(crate) fn service_table(
    services: &[ServiceListing],
    listing: &Listing,
    view: DisplayContext,
) -> Result<String, String> {
    let mut services: Vec<&ServiceListing> = services.iter().collect();
    services.sort_indirect_by(|left, right| natural_order(left.service.name(), right.service.name()));
    let id = |service: &Service| short(&service.id.text(view.seed)).to_owned();
    let mut table = TextTable::new(&COLUMNS, COLUMNS.len());
    for listed in services {
        let service = &listed.service;
        table.add([
            id(service).into(),
            service.name().into(),
            mode(service.spec.mode).into(),
            replicas(listed).into(),
            short_image(&service.spec.task.container.image).into(),
            ports(service).into(),
        ]);
    }
    table.print(listing)
}

fn mode(mode: ServiceMode) -> &'static str {
    match mode {
        ServiceMode::Replicated { .. } => "replicated",
        ServiceMode::Global => "global",
        ServiceMode::ReplicatedJob { .. } => "replicated job",
        ServiceMode::GlobalJob => "global job",
    }
}

/// The replica count, such as `3/5`. Replicated services add their limit per node, jobs their progress.
fn replicas(listed: &ServiceListing) -> String {
    let ServiceListing { service, running, desired, completed } = listed;
    match service.spec.mode {
        ServiceMode::ReplicatedJob { total_completions, .. } => {
            format!("{running}/{desired} ({completed}/{total_completions} completed)")
        }
        ServiceMode::GlobalJob => {
            format!("{running}/{desired} ({completed}/{} completed)", desired + completed)
        }
        ServiceMode::Replicated { .. } => {
            match service.spec.task.placement.as_ref().map_or(0, |placement| placement.max_replicas) {
                0 => format!("{running}/{desired}"),
                most => format!("{running}/{desired} (max {most} per node)"),
            }
        }
        ServiceMode::Global => format!("{running}/{desired}"),
    }
}

/// The published ingress ports. Adjacent ones are merged into ranges: `*:8080-8081->80-81/tcp`.
fn ports(service: &Service) -> String {
    let given = service.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
    let mut ports: Vec<&PortConfig> =
        given.filter(|port| port.publish_mode == PublishMode::Ingress).collect();
    ports.sort_indirect_by_key(|port| (port.protocol.name(), port.published_port));
    // The first and the last port of each.
    let mut ranges: Vec<(&PortConfig, &PortConfig)> = Vec::new();
    for port in ports {
        match ranges.last_mut().filter(|(first, last)| continues(first, last, port)) {
            Some((_, last)) => *last = port,
            None => ranges.push((port, port)),
        }
    }
    let span =
        |first: u16, last: u16| if last > first { format!("{first}-{last}") } else { first.to_string() };
    let text = |(first, last): (&PortConfig, &PortConfig)| {
        let published = span(first.published_port, last.published_port);
        format!("*:{published}->{}/{}", span(first.target_port, last.target_port), first.protocol.name())
    };
    ranges.into_iter().map(text).collect::<Vec<_>>().join(", ")
}

/// True if a port extends a range on both sides. Several published ports may lead to one target port, but once the
/// target ports form a range, none may repeat.
fn continues(first: &PortConfig, last: &PortConfig, port: &PortConfig) -> bool {
    let next = |end: u16, number: u16| number == end || Some(number) == end.checked_add(1);
    let targets_are_a_range = first.target_port != last.target_port;
    port.protocol == first.protocol
        && next(last.published_port, port.published_port)
        && next(last.target_port, port.target_port)
        && !(targets_are_a_range && port.target_port <= last.target_port)
}
