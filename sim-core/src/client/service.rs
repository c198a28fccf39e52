//! `docker service ls`.
use super::natural::natural_order;
use super::table::TextTable;
use super::words::short_image;
use super::{DisplayContext, short};
use crate::kernel::SortIndirect;
use crate::model::command::Listing;
use crate::model::spec::TransportProtocol;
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
    services.sort_indirect_by(|one, other| natural_order(one.service.name(), other.service.name()));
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
    let mut ranges: Vec<PortRange> = Vec::new();
    for port in ports {
        match ranges.last_mut().filter(|range| range.continues_with(port)) {
            Some(range) => (range.published.1, range.target.1) = (port.published_port, port.target_port),
            None => ranges.push(PortRange::of(port)),
        }
    }
    let texts: Vec<String> = ranges.iter().map(PortRange::text).collect();
    texts.join(", ")
}

/// A range of published ports that lead to a single port or to a range of ports.
struct PortRange {
    published: (u16, u16),
    target: (u16, u16),
    protocol: TransportProtocol,
}

impl PortRange {
    fn of(port: &PortConfig) -> Self {
        let PortConfig { published_port, target_port, protocol, .. } = *port;
        PortRange {
            published: (published_port, published_port),
            target: (target_port, target_port),
            protocol,
        }
    }

    /// True if the port extends the range on both sides. Several published ports may lead to one target port, but
    /// once the target ports form a range, none may repeat.
    fn continues_with(&self, port: &PortConfig) -> bool {
        let next = |end: u16, number: u16| number == end || Some(number) == end.checked_add(1);
        let targets_are_a_range = self.target.0 != self.target.1;
        port.protocol == self.protocol
            && next(self.published.1, port.published_port)
            && next(self.target.1, port.target_port)
            && !(targets_are_a_range && port.target_port <= self.target.1)
    }

    fn text(&self) -> String {
        let span = |(first, last): (u16, u16)| {
            if last > first { format!("{first}-{last}") } else { first.to_string() }
        };
        format!("*:{}->{}/{}", span(self.published), span(self.target), self.protocol.name())
    }
}
