//! Read-only answers of the control API.
use std::sync::Arc;

use super::filters::Conditions;
use super::lookup::{find_node, find_service};
use crate::kernel::SortIndirect;
use crate::model::{NodeId, NodeRole, Service, ServiceId, ServiceMode, Task, TaskState};
use crate::protocol::{
    ApiError, Filters, MemberList, NodeListing, NodeQuery, ServiceDetails, ServiceListing, SwarmDetails,
    TaskListing,
};
use crate::store::Store;

const SERVICE_FILTERS: [&str; 5] = ["id", "label", "mode", "name", "runtime"];
const TASK_FILTERS: [&str; 7] = ["desired-state", "id", "label", "name", "node", "runtime", "service"];
const NODE_FILTERS: [&str; 6] = ["id", "label", "membership", "name", "node.label", "role"];

/// The services that match the filters, with the state of their tasks.
///
/// # Errors
/// If a filter is not supported.
pub fn list_services(store: &Store, filters: &Filters, seed: u64) -> Result<Vec<ServiceListing>, ApiError> {
    let conditions = Conditions::new(filters, &SERVICE_FILTERS, seed)?;
    let services = store.services().filter(|service| conditions.admit_service(service));
    Ok(services.map(|service| service_status(store, service)).collect())
}

/// A service with the state of its tasks, as `docker service ls` counts it. A task that is observed RUNNING
/// counts even if its node is down or it is being stopped. For a global service, the desired number is that
/// of the tasks whose desired state is RUNNING (for jobs: those of the current iteration with desired state
/// COMPLETE that are not yet complete).
#[must_use]
pub fn service_status(store: &Store, service: &Arc<Service>) -> ServiceListing {
    let desired = match service.spec.mode {
        ServiceMode::Replicated { replicas } => replicas,
        ServiceMode::ReplicatedJob { max_concurrent, .. } => max_concurrent,
        ServiceMode::Global | ServiceMode::GlobalJob => 0,
    };
    let mut listing = ServiceListing { service: Arc::clone(service), running: 0, desired, completed: 0 };
    let iteration = service.job_status.map(|status| status.iteration);
    for task in store.tasks_of_service(service.id) {
        if iteration.is_some() && task.job_iteration != iteration {
            continue;
        }
        let state = task.status.state;
        listing.running += u64::from(state == TaskState::Running);
        listing.completed += u64::from(iteration.is_some() && state == TaskState::Complete);
        listing.desired += u64::from(service.spec.mode.is_per_node() && is_outstanding(task));
    }
    listing
}

fn is_outstanding(task: &Task) -> bool {
    task.desired_state == TaskState::Running
        || (task.desired_state == TaskState::Complete && task.status.state != TaskState::Complete)
}

/// The tasks of services. The listing reports missing services as errors.
///
/// # Errors
/// If a filter is not supported, or a prefix of an id is ambiguous.
pub fn list_service_tasks(
    store: &Store,
    services: &[String],
    filters: &Filters,
    seed: u64,
) -> Result<TaskListing, ApiError> {
    let conditions = task_conditions(filters, seed)?;
    let mut listing = TaskListing::default();
    let mut found = Vec::new();
    for reference in services {
        match find_service_to_list(store, reference, seed)? {
            Some(service) => found.push(service),
            None => listing.errors.push(ApiError::NoSuchService { reference: reference.clone() }),
        }
    }
    if !found.is_empty() {
        // The client adds the services to the user's `service` filter, and a task must match only one of all these.
        found.extend(wanted_services(store, &conditions, seed)?);
    }
    found.sort_indirect();
    found.dedup();
    let nodes = wanted_nodes(store, &conditions, seed)?;
    let tasks = found.into_iter().flat_map(|service| store.tasks_of_service(service));
    let on_node = |task: &&Arc<Task>| nodes.is_empty() || task.node.is_some_and(|node| nodes.contains(&node));
    fill(&mut listing, tasks.filter(on_node), &conditions, store);
    Ok(listing)
}

/// All tasks that match the filters.
///
/// # Errors
/// If a filter is not supported.
pub(crate) fn list_tasks(store: &Store, filters: &Filters, seed: u64) -> Result<TaskListing, ApiError> {
    let conditions = task_conditions(filters, seed)?;
    let (nodes, services) =
        (wanted_nodes(store, &conditions, seed)?, wanted_services(store, &conditions, seed)?);
    let is_wanted = |task: &&Arc<Task>| {
        (nodes.is_empty() || task.node.is_some_and(|node| nodes.contains(&node)))
            && (services.is_empty() || task.service.is_some_and(|service| services.contains(&service)))
    };
    let mut listing = TaskListing::default();
    fill(&mut listing, store.tasks().filter(is_wanted), &conditions, store);
    Ok(listing)
}

/// The tasks of nodes, node by node. The listing reports missing nodes as errors.
///
/// The client sends one request per node and adds each node to the user's `node` filter. So the tasks of the
/// first node appear again with those of the second.
///
/// # Errors
/// If a filter is not supported.
pub fn list_node_tasks(
    store: &Store,
    nodes: &[NodeQuery],
    filters: &Filters,
    seed: u64,
) -> Result<TaskListing, ApiError> {
    let conditions = task_conditions(filters, seed)?;
    let mut listing = TaskListing::default();
    let services = wanted_services(store, &conditions, seed)?;
    let of_service =
        |task: &&Arc<Task>| services.is_empty() || task.service.is_some_and(|id| services.contains(&id));
    let mut asked = wanted_nodes(store, &conditions, seed)?;
    for query in nodes {
        match find_node(store, query, seed) {
            Ok(node) => {
                asked.retain(|known| *known != node.id);
                asked.push(node.id);
                let tasks = asked.iter().flat_map(|node| store.tasks_of_node(*node));
                fill(&mut listing, tasks.filter(of_service), &conditions, store);
            }
            Err(error) => listing.errors.push(error),
        }
    }
    Ok(listing)
}

/// Services with the networks that their description needs.
#[must_use]
pub fn inspect_services(
    store: &Store,
    services: &[String],
    seed: u64,
) -> Vec<Result<ServiceDetails, ApiError>> {
    let details = |reference: &String| {
        let service = find_service(store, reference, seed).map_err(with_client_text)?;
        let attached = service.spec.task.networks.iter().map(|attachment| attachment.network);
        let addressed =
            service.endpoint.iter().flat_map(|endpoint| &endpoint.virtual_ips).map(|ip| ip.network);
        let networks = attached.chain(addressed).filter_map(|id| Some((id, Arc::clone(store.network(id)?))));
        let networks = networks.collect();
        Ok(ServiceDetails { service: Arc::clone(service), networks })
    };
    services.iter().map(details).collect()
}

/// `docker service inspect` has its own error text for a missing service.
fn with_client_text(error: ApiError) -> ApiError {
    if let ApiError::NoSuch { reference, .. } = &error
        && !reference.is_empty()
    {
        return ApiError::NoSuchService { reference: reference.clone() };
    }
    error
}

/// The nodes that match the filters.
///
/// # Errors
/// If a filter or its value is not supported.
pub fn list_nodes(
    store: &Store,
    filters: &Filters,
    members: &MemberList,
    seed: u64,
) -> Result<Vec<NodeListing>, ApiError> {
    let conditions = Conditions::new(filters, &NODE_FILTERS, seed)?;
    let is_role = |word: &str| {
        [NodeRole::Worker, NodeRole::Manager].iter().any(|role| role.name().eq_ignore_ascii_case(word))
    };
    let is_membership =
        |word: &str| ["pending", "accepted"].iter().any(|known| known.eq_ignore_ascii_case(word));
    check_words(&conditions, "role", is_role)?;
    check_words(&conditions, "membership", is_membership)?;
    let nodes = store.nodes().filter(|node| conditions.admit_node(node));
    Ok(nodes.map(|node| NodeListing { node: Arc::clone(node), manager: members.get(node.id) }).collect())
}

/// Nodes with their status as managers.
#[must_use]
pub fn inspect_nodes(
    store: &Store,
    nodes: &[NodeQuery],
    members: &MemberList,
    seed: u64,
) -> Vec<Result<NodeListing, ApiError>> {
    let details = |query: &NodeQuery| {
        let node = find_node(store, query, seed)?;
        Ok(NodeListing { node: Arc::clone(node), manager: members.get(node.id) })
    };
    nodes.iter().map(details).collect()
}

/// The swarm, and the node from which the request comes.
///
/// # Errors
/// If there is no cluster object.
pub(crate) fn inspect_swarm(
    store: &Store,
    own_node: Option<NodeId>,
    members: &MemberList,
) -> Result<SwarmDetails, ApiError> {
    let cluster = Arc::clone(store.cluster().ok_or(ApiError::NoCluster)?);
    let node = own_node.and_then(|own_node| store.node(own_node));
    let own = node.map(|node| NodeListing { node: Arc::clone(node), manager: members.get(node.id) });
    Ok(SwarmDetails { cluster, own })
}

/// The service lookup of `docker service ps`: only an ambiguous prefix of an id fails the whole command.
fn find_service_to_list(store: &Store, reference: &str, seed: u64) -> Result<Option<ServiceId>, ApiError> {
    let mut all = store.services();
    match find_service(store, reference, seed) {
        // This client sends an empty text as a filter, which every id matches.
        _ if reference.is_empty() => match (all.next(), all.next()) {
            (only, None) => Ok(only.map(|service| service.id)),
            (_, Some(_)) => Err(ApiError::SeveralServices { prefix: String::new() }),
        },
        Ok(service) => Ok(Some(service.id)),
        Err(ApiError::Ambiguous { reference, .. }) => Err(ApiError::SeveralServices { prefix: reference }),
        Err(_) => Ok(None),
    }
}

fn task_conditions(filters: &Filters, seed: u64) -> Result<Conditions<'_>, ApiError> {
    let conditions = Conditions::new(filters, &TASK_FILTERS, seed)?;
    check_words(&conditions, "desired-state", |word| TaskState::from_name(word).is_some())?;
    Ok(conditions)
}

/// Rejects filter values that are neither known nor empty.
fn check_words(
    conditions: &Conditions<'_>,
    key: &'static str,
    known: impl Fn(&str) -> bool,
) -> Result<(), ApiError> {
    match conditions.values(key).find(|word| !word.is_empty() && !known(word)) {
        Some(word) => Err(ApiError::InvalidFilterValue { key, value: word.to_owned() }),
        None => Ok(()),
    }
}

/// Adds the tasks that match the filters, with the names of their services and nodes.
fn fill<'a>(
    listing: &mut TaskListing,
    tasks: impl Iterator<Item = &'a Arc<Task>>,
    conditions: &Conditions<'_>,
    store: &Store,
) {
    for task in tasks.filter(|task| conditions.admit_task(task)) {
        listing.tasks.push(Arc::clone(task));
        add_names(listing, task, store);
    }
}

/// The nodes in the user's `node` filter.
fn wanted_nodes(store: &Store, conditions: &Conditions<'_>, seed: u64) -> Result<Vec<NodeId>, ApiError> {
    let named = conditions.values("node");
    named.map(|text| Ok(find_node(store, &NodeQuery::Text(text.to_owned()), seed)?.id)).collect()
}

/// The services in the user's `service` filter.
fn wanted_services(
    store: &Store,
    conditions: &Conditions<'_>,
    seed: u64,
) -> Result<Vec<ServiceId>, ApiError> {
    conditions.values("service").map(|text| Ok(find_service(store, text, seed)?.id)).collect()
}

fn add_names(listing: &mut TaskListing, task: &Task, store: &Store) {
    if let Some(service) = task.service.and_then(|id| store.service(id)) {
        listing.services.entry(service.id).or_insert_with(|| service.name().to_owned());
    }
    let Some(node) = task.node.and_then(|id| store.node(id)) else { return };
    let given = &node.spec.annotations.name;
    let name = if given.is_empty() { node.hostname() } else { given };
    if !name.is_empty() {
        listing.nodes.entry(node.id).or_insert_with(|| name.to_owned());
    }
}
