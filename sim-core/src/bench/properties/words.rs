//! How failures name nodes, tasks, filters and amounts.
use std::fmt::Display;

use proptest::test_runner::TestCaseError;

use crate::bench::Store;
use crate::model::{NodeId, ServiceId};

/// The filters in the order of the reference.
pub(super) const FILTERS: [&str; 6] =
    ["ready and active", "resources", "constraints", "platform", "host ports", "replicas per node"];

/// Fails with this message alone, unless the condition holds.
pub(super) fn ensure<M: Display>(holds: bool, message: impl FnOnce() -> M) -> Result<(), TestCaseError> {
    if holds { Ok(()) } else { Err(TestCaseError::fail(message().to_string())) }
}

/// The nodes of a scene have no hostnames, and are called by their index.
pub(super) fn scene_node(node: NodeId) -> String {
    format!("nodes[{}]", node.0)
}

pub(super) fn node(store: &Store, id: NodeId) -> String {
    let name = store
        .node(id)
        .and_then(|node| node.description.as_ref())
        .map(|description| description.hostname.clone());
    name.filter(|name| !name.is_empty()).unwrap_or_else(|| scene_node(id))
}

pub(super) fn service(store: &Store, id: Option<ServiceId>) -> &str {
    id.and_then(|id| store.service(id)).map_or("a removed service", |service| service.name())
}

/// Scenes count in the smallest units.
pub(super) fn cpus(nano_cpus: i64) -> String {
    match nano_cpus {
        1..1_000_000 => format!("{nano_cpus} nano-CPUs"),
        _ if nano_cpus % 1_000_000_000 == 0 => format!("{} CPUs", nano_cpus / 1_000_000_000),
        _ => format!("{}.{:03} CPUs", nano_cpus / 1_000_000_000, nano_cpus / 1_000_000 % 1_000),
    }
}

pub(super) fn memory(bytes: i64) -> String {
    let unit = [(30, "GiB"), (20, "MiB")].into_iter().find(|(bits, _)| bytes % (1 << bits) == 0);
    unit.map_or(format!("{bytes} bytes"), |(bits, name)| format!("{} {name}", bytes >> bits))
}
