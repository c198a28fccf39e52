//! `docker node ls` and `docker node inspect --pretty`.
use std::collections::BTreeMap;
use std::fmt::Write;

use super::DisplayContext;
use super::calendar::date_and_time;
use super::natural::natural_order;
use super::table::TextTable;
use super::words::{bytes_size, pairs, pretty, write_section};
use crate::kernel::SortIndirect;
use crate::model::command::Listing;
use crate::model::{Node, NodeDescription, NodeId};
use crate::protocol::{ManagerStatus, NodeListing};

/// The first column of the usual table combines two fields.
pub(super) const COLUMNS: [(&str, &str); 9] = [
    ("", "ID  "),
    ("Hostname", "HOSTNAME"),
    ("Status", "STATUS"),
    ("Availability", "AVAILABILITY"),
    ("ManagerStatus", "MANAGER STATUS"),
    ("EngineVersion", "ENGINE VERSION"),
    ("ID", "ID"),
    ("Self", ""),
    ("TLSStatus", "TLS STATUS"),
];
/// The number of columns of the usual table.
const USUAL_COLUMNS: usize = 6;
/// The fields of a node in the engine's API.
pub(super) const FIELDS: [&str; 8] =
    ["ID", "Version", "CreatedAt", "UpdatedAt", "Spec", "Description", "Status", "ManagerStatus"];
/// The port on which managers listen (spec control-plane 1.3).
const MANAGER_PORT: u16 = 2377;

/// The nodes as a list. An asterisk marks the node of the client's own engine.
pub(crate) fn node_table(
    nodes: &[NodeListing],
    own_node: Option<NodeId>,
    listing: &Listing,
    view: DisplayContext,
) -> Result<String, String> {
    let mut nodes: Vec<&NodeListing> = nodes.iter().collect();
    nodes.sort_indirect_by(|left, right| natural_order(left.node.hostname(), right.node.hostname()));
    let mut table = TextTable::new(&COLUMNS, USUAL_COLUMNS);
    for NodeListing { node, manager } in nodes {
        let (id, is_own) = (node.id.text(view.seed), Some(node.id) == own_node);
        table.add([
            format!("{id} {}", if is_own { '*' } else { ' ' }).into(),
            node.hostname().into(),
            pretty(node.status.state.name()).into(),
            pretty(node.spec.availability.name()).into(),
            manager.map_or("", manager_status).into(),
            engine_version(node).into(),
            id.into(),
            is_own.into(),
            // Root certificates never change here.
            "Ready".into(),
        ]);
    }
    table.print(listing)
}

fn manager_status(manager: ManagerStatus) -> &'static str {
    if manager.leader { "Leader" } else { reachability(manager) }
}

fn reachability(manager: ManagerStatus) -> &'static str {
    if manager.reachable { "Reachable" } else { "Unreachable" }
}

fn engine_version(node: &Node) -> &str {
    let engine = node.description.as_ref().and_then(|description| description.engine.as_ref());
    engine.map_or("", |engine| &engine.version)
}

/// The human-readable description of a node. TLS information is left out, because certificates have no contents here.
#[must_use]
pub(crate) fn node_pretty(listed: &NodeListing, view: DisplayContext) -> String {
    let NodeListing { node, manager } = listed;
    let mut text = format!("ID:\t\t\t{}", node.id.text(view.seed));
    let name = &node.spec.annotations.name;
    if !name.is_empty() {
        let _ = write!(text, "\nName:\t\t\t{name}");
    }
    write_section(&mut text, "\nLabels:", pairs(&node.spec.annotations.labels, " - ", "="));
    let _ = write!(text, "\nHostname:              \t{}", node.hostname());
    let _ = write!(text, "\nJoined at:             \t{}", pretty(&date_and_time(node.meta.created_at)));
    write_status(&mut text, node);
    if let Some(manager) = manager {
        write_manager(&mut text, node, *manager);
    }
    write_description(&mut text, node.description.as_deref().unwrap_or(&NodeDescription::default()));
    text.push('\n');
    text
}

fn write_status(text: &mut String, node: &Node) {
    let _ = write!(text, "\nStatus:\n State:\t\t\t{}", pretty(node.status.state.name()));
    if !node.status.message.is_empty() {
        let _ = write!(text, "\n Message:              \t{}", pretty(&node.status.message));
    }
    let _ = write!(text, "\n Availability:         \t{}", pretty(node.spec.availability.name()));
    if let Some(address) = node.status.address {
        let _ = write!(text, "\n Address:\t\t{address}");
    }
}

fn write_manager(text: &mut String, node: &Node, manager: ManagerStatus) {
    let address = manager_address(node);
    let leader = if manager.leader { "Yes" } else { "No" };
    let _ = write!(
        text,
        "\nManager Status:\n Address:\t\t{address}\n Raft Status:\t\t{}\n Leader:\t\t{leader}",
        reachability(manager)
    );
}

/// The address on which the node's manager listens. Empty while the node's address is unknown.
pub(super) fn manager_address(node: &Node) -> String {
    node.status.address.map_or(String::new(), |address| format!("{address}:{MANAGER_PORT}"))
}

fn write_description(text: &mut String, description: &NodeDescription) {
    let NodeDescription { hostname: _, platform, resources, engine } = description;
    let platform = platform.clone().unwrap_or_default();
    let resources = resources.clone().unwrap_or_default();
    let engine = engine.clone().unwrap_or_default();
    let memory = if resources.memory_bytes == 0 { String::new() } else { bytes_size(resources.memory_bytes) };
    let _ = write!(
        text,
        "\nPlatform:\n Operating System:\t{}\n Architecture:\t\t{}",
        platform.os, platform.architecture
    );
    let _ = write!(
        text,
        "\nResources:\n CPUs:\t\t\t{}\n Memory:\t\t{memory}",
        resources.nano_cpus / 1_000_000_000
    );
    let mut plugins: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for (kind, name) in &engine.plugins {
        plugins.entry(kind).or_default().push(name);
    }
    let plugins = plugins.iter().map(|(kind, names)| format!(" {kind}:\t\t{}", names.join(", ")));
    write_section(text, "\nPlugins:", plugins);
    let _ = write!(text, "\nEngine Version:\t\t{}", engine.version);
    write_section(text, "\nEngine Labels:", pairs(&engine.labels, " - ", "="));
}
