//! Checks that hold for every store in which the scheduler placed all tasks, whatever has happened to them since.
//!
//! A task holds its reservations and ports from ASSIGNED to RUNNING, and counts towards the limit of replicas
//! while its desired state is COMPLETE or lower (spec scheduler 3.3). These checks recount all of it. They
//! also hold for whole clusters, as long as no node loses resources and no service lowers its limit.
use std::collections::{BTreeMap, BTreeSet};

use proptest::prelude::*;

use super::words::{self, ensure};
use crate::bench::Store;
use crate::model::{GenericResource, Node, PublishMode, Resources, Task, TaskState};

/// Checks that no node has given away more CPU, memory or generic resources than it has.
///
/// # Errors
/// The first node that has.
pub fn nothing_is_spent_twice(store: &Store) -> Result<(), TestCaseError> {
    for node in store.nodes() {
        let Some(described) = node.description.as_ref().and_then(|node| node.resources.as_ref()) else {
            continue;
        };
        let (mut spent, mut generic) = (Resources::default(), Vec::new());
        for task in holders(store, node) {
            let reserved = task.spec.resources.as_ref().and_then(|resources| resources.reservations.as_ref());
            spent.nano_cpus += reserved.map_or(0, |reserved| reserved.nano_cpus);
            spent.memory_bytes += reserved.map_or(0, |reserved| reserved.memory_bytes);
            generic.extend_from_slice(&task.assigned_generic);
        }
        let too_much = |reserved: String, capacity: String| {
            format!("tasks on {} reserve {reserved}, but it has {capacity}", words::node(store, node.id))
        };
        ensure(spent.nano_cpus <= described.nano_cpus, || {
            too_much(words::cpus(spent.nano_cpus), words::cpus(described.nano_cpus))
        })?;
        ensure(spent.memory_bytes <= described.memory_bytes, || {
            too_much(words::memory(spent.memory_bytes) + " of memory", words::memory(described.memory_bytes))
        })?;
        generic_is_there(&described.generic, &generic, too_much)?;
    }
    Ok(())
}

/// Checks that discrete resources do not exceed what the node has, and that no named resource is given away twice.
fn generic_is_there(
    described: &[GenericResource],
    spent: &[GenericResource],
    too_much: impl Fn(String, String) -> String,
) -> Result<(), TestCaseError> {
    let mut amounts: BTreeMap<&str, i64> = BTreeMap::new();
    let mut named = BTreeSet::new();
    for resource in spent {
        match resource {
            GenericResource::Discrete { kind, value } => *amounts.entry(kind).or_default() += value,
            GenericResource::Named { kind, value } => {
                ensure(named.insert((kind, value)), || {
                    too_much(format!("{kind}={value} twice"), "one".to_owned())
                })?;
                ensure(described.contains(resource), || {
                    too_much(format!("{kind}={value}"), "none".to_owned())
                })?;
            }
        }
    }
    for (kind, amount) in amounts {
        let there = described.iter().find_map(|resource| match resource {
            GenericResource::Discrete { kind: of, value } if of == kind => Some(*value),
            GenericResource::Discrete { .. } | GenericResource::Named { .. } => None,
        });
        ensure(there.is_some_and(|there| amount <= there), || {
            too_much(format!("{amount} of `{kind}`"), there.unwrap_or(0).to_string())
        })?;
    }
    Ok(())
}

/// Checks that no two tasks on a node use the same host port.
///
/// # Errors
/// The first port that two tasks use.
pub fn host_ports_are_unique(store: &Store) -> Result<(), TestCaseError> {
    for node in store.nodes() {
        let mut used = BTreeSet::new();
        for task in holders(store, node) {
            let ports = task.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
            let direct =
                ports.filter(|port| port.publish_mode == PublishMode::Host && port.published_port != 0);
            for port in direct {
                let is_new = used.insert((port.protocol, port.published_port));
                ensure(is_new, || {
                    let (protocol, host) = (port.protocol.name(), words::node(store, node.id));
                    format!("two tasks on {host} use the host port {}/{protocol}", port.published_port)
                })?;
            }
        }
    }
    Ok(())
}

/// Checks that no node has more active tasks of a service than the service allows per node.
///
/// # Errors
/// The first node that has.
pub fn limits_of_replicas_are_kept(store: &Store) -> Result<(), TestCaseError> {
    for node in store.nodes() {
        let active: Vec<&Task> = holders(store, node).filter(|task| task.is_active()).collect();
        for task in &active {
            let limit = task.spec.placement.as_ref().map_or(0, |placement| placement.max_replicas);
            let replicas = active.iter().filter(|other| other.service == task.service).count() as u64;
            ensure(limit == 0 || replicas <= limit, || {
                let (host, service) = (words::node(store, node.id), words::service(store, task.service));
                format!("{host} has {replicas} replicas of {service}, which allows {limit} per node")
            })?;
        }
    }
    Ok(())
}

/// The tasks that hold resources or ports on a node.
fn holders<'a>(store: &'a Store, node: &Node) -> impl Iterator<Item = &'a Task> {
    let holds = |task: &&Task| (TaskState::Assigned..=TaskState::Running).contains(&task.status.state);
    store.tasks_of_node(node.id).map(|task| &**task).filter(holds)
}
