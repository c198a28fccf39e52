//! `docker ps`: the containers of one host.
use super::calendar::date_and_time;
use super::service_json::labels_json;
use super::table::TextTable;
use super::words::{ellipsis, human_duration, pinned_image, short_image};
use super::{DisplayContext, SHORT_ID};
use crate::kernel::{SimTime, SortIndirect};
use crate::model::command::Listing;
use crate::model::image::ImageReference;
use crate::model::program::image_defaults::command_of;
use crate::model::program::usual::{command_line, usual_ports};
use crate::model::spec::{Mount, MountKind, TransportProtocol};
use crate::model::standalone::HostPort;
use crate::model::{Labels, NodeId, PortConfig, ServiceId, TaskId};
use crate::protocol::{ContainerListing, ContainerState};

pub(super) const COLUMNS: [(&str, &str); 14] = [
    ("ID", "CONTAINER ID"),
    ("Image", "IMAGE"),
    ("Command", "COMMAND"),
    ("RunningFor", "CREATED"),
    ("Status", "STATUS"),
    ("Ports", "PORTS"),
    ("Names", "NAMES"),
    ("CreatedAt", "CREATED AT"),
    ("State", "STATE"),
    ("HealthStatus", "HEALTH STATUS"),
    ("Labels", "LABELS"),
    ("Mounts", "MOUNTS"),
    ("LocalVolumes", "LOCAL VOLUMES"),
    ("Networks", "NETWORKS"),
];
/// The number of columns of the usual table.
const USUAL_COLUMNS: usize = 7;
const COMMAND_LENGTH: usize = 20;
const MOUNT_LENGTH: usize = 15;

/// Which containers are listed.
#[derive(Clone, Copy, Debug)]
pub(super) struct Selection {
    /// True if containers without a process are listed too.
    pub(super) all: bool,
    /// Lists only this many of the newest containers, whatever their state.
    pub(super) last: Option<usize>,
}

/// The containers as a list, the newest first.
pub(super) fn container_table(
    containers: &[ContainerListing],
    selection: Selection,
    listing: &Listing,
    view: DisplayContext,
) -> Result<String, String> {
    // Docker shows containers in any state if it was asked for a state.
    let any_state =
        selection.all || selection.last.is_some() || listing.filters.iter().any(|(key, _)| key == "status");
    let mut shown: Vec<&ContainerListing> = containers
        .iter()
        .filter(|container| {
            any_state || container.state == ContainerState::Running || container.is_restarting()
        })
        .filter(|container| passes(container, listing, view))
        .collect();
    shown
        .sort_indirect_by_key(|container| std::cmp::Reverse((container.times.created_at, container.task.id)));
    shown.truncate(selection.last.unwrap_or(usize::MAX));
    let mut table = TextTable::new(&COLUMNS, USUAL_COLUMNS);
    let cut = |text: String, length| if listing.no_trunc { text } else { ellipsis(&text, length) };
    for container in shown {
        let spec = &container.task.spec.container;
        let id = container.task.id.container_id(view.seed);
        let image = if listing.no_trunc { pinned_image(spec) } else { short_image(&spec.image) };
        let created_at = whole_seconds(container.times.created_at);
        let mounts: Vec<String> =
            spec.mounts.iter().map(|mount| cut(mount.source.clone(), MOUNT_LENGTH)).collect();
        let is_local = |mount: &&Mount| mount.kind == MountKind::Volume;
        let networks: Vec<&str> = match &container.standalone {
            Some(standalone) => {
                standalone.connections.iter().map(|connection| connection.request.network.as_str()).collect()
            }
            None => container.task.networks.iter().map(|attachment| attachment.network.name()).collect(),
        };
        table.add([
            if listing.no_trunc { id } else { id[..SHORT_ID].to_owned() }.into(),
            image.into(),
            format!("\"{}\"", cut(command(container), COMMAND_LENGTH)).into(),
            format!("{} ago", human_duration(view.now.since(created_at))).into(),
            status(container, view.now).into(),
            all_ports(container).into(),
            container.name.as_str().into(),
            date_and_time(created_at).into(),
            container.state_name().into(),
            container.health.map_or("", |health| health.name()).into(),
            labels_json(&labels(container, &container.name, view.seed)).into(),
            mounts.join(",").into(),
            spec.mounts.iter().filter(is_local).count().to_string().into(),
            networks.join(",").into(),
        ]);
    }
    // `docker ps -q` ignores a template.
    table.print(&Listing { format: listing.format.clone().filter(|_| !listing.quiet), ..listing.clone() })
}

/// The words that the service sets, and those of the image if they are known.
fn command(container: &ContainerListing) -> String {
    let words = command_of(&container.task.spec.container);
    if words.is_empty() { "…".to_owned() } else { command_line(&words) }
}

/// The API has only whole seconds.
pub(super) fn whole_seconds(time: SimTime) -> SimTime {
    SimTime::from_secs(time.as_nanos() / 1_000_000_000)
}

pub(super) fn status(container: &ContainerListing, now: SimTime) -> String {
    let times = container.times;
    let since = |time: Option<SimTime>| human_duration(now.since(time.unwrap_or(now)));
    match (container.state, container.health) {
        (ContainerState::Created, _) => "Created".to_owned(),
        (ContainerState::Exited(code), _) if container.is_restarting() => {
            format!("Restarting ({code}) {} ago", since(times.ended_at))
        }
        (ContainerState::Exited(code), _) => format!("Exited ({code}) {} ago", since(times.ended_at)),
        (ContainerState::Running, None) => format!("Up {}", since(times.started_at)),
        (ContainerState::Running, Some(health)) => {
            let prefix = if health.name() == "starting" { "health: " } else { "" };
            format!("Up {} ({prefix}{})", since(times.started_at), health.name())
        }
    }
}

/// The ports that a running container only exposes, and then those that are published.
fn all_ports(container: &ContainerListing) -> String {
    let is_published = |exposed: u16| {
        let mut ports = container.ports.iter();
        ports.any(|port| port.target_port == exposed && port.protocol == TransportProtocol::Tcp)
    };
    let exposed = usual_ports(&container.task.spec.container.image).iter();
    let has_own = container.state == ContainerState::Running
        && container.standalone.as_ref().is_none_or(|standalone| !standalone.shares_host());
    let exposed = exposed.filter(|port| has_own && !is_published(**port));
    let bindings = container.standalone.iter().flat_map(|standalone| &standalone.ports);
    let at_address: Vec<_> = bindings.filter(|host_port| !host_port.address.is_unspecified()).collect();
    let mut everywhere = container.ports.clone();
    everywhere.retain(|port| at_address.iter().all(|host_port| host_port.port != *port));
    let published = Some(ports(&everywhere)).filter(|text| !text.is_empty());
    let at_address = at_address.iter().map(|HostPort { address, port }| {
        format!("{address}:{}->{}/{}", port.published_port, port.target_port, port.protocol.name())
    });
    exposed
        .map(|port| format!("{port}/tcp"))
        .chain(at_address)
        .chain(published)
        .collect::<Vec<_>>()
        .join(", ")
}

/// The ports of the host that lead to a container, for IPv4 and IPv6. Neighbouring ports that keep their number are
/// merged into ranges and come first.
fn ports(ports: &[PortConfig]) -> String {
    let mut sorted: Vec<&PortConfig> = ports.iter().collect();
    sorted.sort_indirect_by_key(|port| (port.target_port, port.published_port, port.protocol));
    let (same, other): (Vec<&PortConfig>, Vec<&PortConfig>) =
        sorted.into_iter().partition(|port| port.published_port == port.target_port);
    let mut ranges: Vec<(u16, u16, &str)> = Vec::new();
    for port in same {
        let (number, protocol) = (port.target_port, port.protocol.name());
        let last = ranges.iter_mut().rev().find(|(_, _, of)| *of == protocol);
        match last.filter(|(_, last, _)| last.checked_add(1) == Some(number)) {
            Some((_, last, _)) => *last = number,
            None => ranges.push((number, number, protocol)),
        }
    }
    let both = |text: &dyn Fn(&str) -> String| [text("0.0.0.0"), text("[::]")];
    let ranges = ranges.iter().flat_map(|(first, last, protocol)| {
        let span = if first == last { first.to_string() } else { format!("{first}-{last}") };
        both(&|address| format!("{address}:{span}->{span}/{protocol}"))
    });
    let other = other.iter().flat_map(|port| {
        let PortConfig { published_port, target_port, protocol, .. } = port;
        both(&|address| format!("{address}:{published_port}->{target_port}/{}", protocol.name()))
    });
    ranges.chain(other).collect::<Vec<_>>().join(", ")
}

/// The labels of a container: its own, and those by which the engine finds its task, which has this name.
pub(super) fn labels(container: &ContainerListing, name: &str, seed: u64) -> Labels {
    let task = &container.task;
    let mut labels = task.spec.container.labels.clone();
    let service = (task.service, task.service_annotations.name.as_str());
    if container.standalone.is_none() {
        labels.extend(swarm_labels((task.id, name), service, task.node, seed));
    }
    labels
}

/// The labels that an engine adds to the container of a task. The task and its service come with their names.
pub(super) fn swarm_labels(
    task: (TaskId, &str),
    service: (Option<ServiceId>, &str),
    node: Option<NodeId>,
    seed: u64,
) -> [(String, String); 6] {
    [
        ("node.id", node.map_or(String::new(), |node| node.text(seed))),
        ("service.id", service.0.map_or(String::new(), |service| service.text(seed))),
        ("service.name", service.1.to_owned()),
        ("task", String::new()),
        ("task.id", task.0.text(seed)),
        ("task.name", task.1.to_owned()),
    ]
    .map(|(name, value)| (format!("com.docker.swarm.{name}"), value))
}

/// True if a container passes all filters.
fn passes(container: &ContainerListing, listing: &Listing, view: DisplayContext) -> bool {
    let matches = |key: &str, value: &str| match key {
        "id" => container.task.id.container_id(view.seed).starts_with(value),
        "name" => name_matches(&container.name, value),
        "status" => container.state_name() == value,
        "health" => container.health.map_or("none", |health| health.name()) == value,
        "exited" => matches!(container.state, ContainerState::Exited(code) if code.to_string() == value),
        "ancestor" => {
            let tagged = |text: &str| {
                ImageReference::parse(text).map(|image| image.tagged().without_digest().to_string())
            };
            tagged(&container.task.spec.container.image) == tagged(value)
        }
        "label" => has_label(&labels(container, &container.name, view.seed), value),
        "is-task" => (value == "true") == container.standalone.is_none(),
        _ => false,
    };
    passes_all(listing, matches)
}

/// True if an object passes all filters, given whether it matches one. Values of one key are alternatives, except for labels.
pub(super) fn passes_all(listing: &Listing, matches: impl Fn(&str, &str) -> bool) -> bool {
    listing.filters.iter().all(|(key, value)| {
        let mut values = listing.filters.iter().filter(|(other, _)| other == key);
        if key == "label" { matches(key, value) } else { values.any(|(_, value)| matches(key, value)) }
    })
}

/// True if labels pass the filter `name` or `name=value`.
#[must_use]
pub fn has_label(labels: &Labels, filter: &str) -> bool {
    let (name, value) = filter.split_once('=').map_or((filter, None), |(name, value)| (name, Some(value)));
    labels.get(name).is_some_and(|known| value.is_none_or(|value| known == value))
}

/// True if a part of the name matches. `^` and `$` stand for its ends; docker's names begin with a slash.
pub(super) fn name_matches(name: &str, pattern: &str) -> bool {
    let (from_start, pattern) = match pattern.strip_prefix('^') {
        Some(rest) => (true, rest),
        None => (false, pattern),
    };
    let pattern = pattern.strip_prefix('/').unwrap_or(pattern);
    match (from_start, pattern.strip_suffix('$')) {
        (true, Some(whole)) => name == whole,
        (true, None) => name.starts_with(pattern),
        (false, Some(end)) => name.ends_with(end),
        (false, None) => name.contains(pattern),
    }
}
