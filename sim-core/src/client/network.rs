//! `docker network ls`.
use std::sync::Arc;

use super::calendar::date_and_time;
use super::natural::natural_order;
use super::network_json::allocated_driver;
use super::table::TextTable;
use super::{DisplayContext, hex_id, short};
use crate::kernel::{SimTime, SortIndirect};
use crate::model::command::Listing;
use crate::model::{Network, NodeId};
use crate::protocol::Filters;

pub(super) const COLUMNS: [(&str, &str); 9] = [
    ("ID", "NETWORK ID"),
    ("Name", "NAME"),
    ("Driver", "DRIVER"),
    ("Scope", "SCOPE"),
    ("IPv4", "IPV4"),
    ("IPv6", "IPV6"),
    ("Internal", "INTERNAL"),
    ("Labels", "LABELS"),
    ("CreatedAt", "CREATED AT"),
];
/// The number of columns of the usual table.
const USUAL_COLUMNS: usize = 4;
/// The networks of every engine, with their drivers. The second one exists only in a swarm.
pub(super) const LOCAL_NETWORKS: [(&str, &str); 4] =
    [("bridge", "bridge"), (GATEWAY_NETWORK, "bridge"), ("host", "host"), ("none", "null")];
/// The network through which containers on overlay networks reach the world outside.
pub(super) const GATEWAY_NETWORK: &str = "docker_gwbridge";

/// A line of the list.
struct Row {
    id: String,
    name: String,
    driver: String,
    scope: &'static str,
    internal: bool,
    labels: String,
    created_at: SimTime,
}

/// The swarm's networks and those of the client's own engine as a list. `own` is the engine's node, if it is in a
/// swarm.
pub(crate) fn network_table(
    networks: &[Arc<Network>],
    own: Option<NodeId>,
    listing: &Listing,
    view: DisplayContext,
) -> Result<String, String> {
    let labels = |network: &Network| {
        let labels = network.spec.annotations.labels.iter().map(|(name, value)| format!("{name}={value}"));
        labels.collect::<Vec<_>>().join(",")
    };
    let of_swarm = networks.iter().map(|network| Row {
        id: network.id.text(view.seed),
        name: network.name().to_owned(),
        driver: allocated_driver(network).to_owned(),
        scope: if network.is_predefined() { "local" } else { "swarm" },
        internal: network.spec.internal,
        labels: labels(network),
        created_at: network.meta.created_at,
    });
    let is_new = |row: &Row| !networks.iter().any(|network| network.name() == row.name);
    let local = local_networks(own, view).filter(|row| is_new(row) && admits(&listing.filters, row));
    let mut rows: Vec<Row> = of_swarm.chain(local).collect();
    rows.sort_indirect_by(|one, other| natural_order(&one.name, &other.name));
    let id = |row: &Row| if listing.no_trunc { row.id.clone() } else { short(&row.id).to_owned() };
    let mut table = TextTable::new(&COLUMNS, USUAL_COLUMNS);
    for row in rows {
        table.add([
            id(&row).into(),
            row.name.into(),
            row.driver.into(),
            row.scope.into(),
            "true".into(),
            "false".into(),
            row.internal.to_string().into(),
            row.labels.into(),
            date_and_time(row.created_at).into(),
        ]);
    }
    table.print(listing)
}

/// The networks that an engine has without a swarm. Their ids are 64 hexadecimal digits, different on each engine.
fn local_networks(own: Option<NodeId>, view: DisplayContext) -> impl Iterator<Item = Row> {
    let present =
        LOCAL_NETWORKS.into_iter().filter(move |(name, _)| own.is_some() || *name != GATEWAY_NETWORK);
    present.map(move |(name, driver)| Row {
        id: local_network_id(name, own, view.seed),
        name: name.to_owned(),
        driver: driver.to_owned(),
        scope: "local",
        internal: false,
        labels: String::new(),
        created_at: SimTime::ZERO,
    })
}

/// The id of a network that an engine has for itself.
pub(super) fn local_network_id(name: &str, own: Option<NodeId>, seed: u64) -> String {
    hex_id(seed, name, &[own.map_or(0, |node| u64::from(node.0) + 1)])
}

/// True if a network of the engine passes the filters, which the manager has checked. It has no labels.
fn admits(filters: &Filters, row: &Row) -> bool {
    let matches = |key: &str, value: &str| match key {
        "name" => row.name.contains(value),
        "id" => row.id.starts_with(value),
        "driver" => row.driver == value,
        "scope" => row.scope == value,
        "type" => (value == "custom") == (row.name == GATEWAY_NETWORK),
        _ => false,
    };
    // Values of one key are alternatives.
    filters.iter().all(|(key, _)| {
        let mut values = filters.iter().filter(|(other, _)| other == key);
        values.any(|(_, value)| matches(key, value))
    })
}
