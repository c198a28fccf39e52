//! The node on which to make room for a pending task, among those that its constraints allow.
//!
//! The copy's record says which filter has refused the task. A node with the data of the service, or one that is merely
//! unavailable, counts for more than the nodes of that filter.
use std::cmp::Reverse;
use std::sync::Arc;

use from_stack::trial::free_memory;
use scenarios::Cluster;
use sim_core::kernel::SortedMap;
use sim_core::model::obstacle::{Obstacle, PlacementFilter};
use sim_core::model::{Availability, GenericResource, HostId, NodeRole, Setup, Task, TaskId, TaskState};

use super::nodes::successor;
use crate::doctor::case::Case;
use crate::doctor::copy;
use crate::doctor::group::Member;

pub(super) struct Nearest {
    pub(super) task: Arc<Task>,
    pub(super) host: HostId,
    /// The ID of the node.
    pub(super) node: String,
    /// The filter that is most in the way. None if the node passes all.
    pub(super) filter: Option<PlacementFilter>,
    /// What each filter that rejects it has compared.
    pub(super) details: Vec<String>,
}

/// How far a node is from taking a task. The lowest rank wins, and earlier fields count more.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    is_rejected: bool,
    is_drained_manager: bool,
    lacks_data: bool,
    failed_filters: usize,
    can_never_fit: bool,
    needs_more_than_activation: bool,
    passes_recorded_filter: bool,
    is_new_to_service: bool,
    free_memory: Reverse<i64>,
}

/// The filter that has refused each pending task of the copy. A task that the scheduler has dropped has none.
pub(super) type Refusals = SortedMap<TaskId, PlacementFilter>;

pub(super) fn refusals(cluster: &Cluster) -> Refusals {
    let recording = cluster.recording();
    let record = recording.obstacles();
    let mut refusals = Refusals::new();
    for service in cluster.store().into_iter().flat_map(|store| store.services()) {
        let of_updates = record.updates(service.id).iter().flat_map(|update| &update.intervals);
        for interval in record.gaps(service.id).flat_map(|gap| &gap.intervals).chain(of_updates) {
            if let (Some(task), Obstacle::NoSuitableNode(refusal)) = (interval.task, interval.obstacle) {
                refusals.insert(task, refusal.filter);
            }
        }
    }
    refusals
}

/// The node with the lowest [`Rank`] for the pending task of a replica. None if that task is not pending in the copy, or
/// if no node meets its constraints.
pub(super) fn of<'a>(
    case: &Case<'a>,
    (service, replica): Member<'_, 'a>,
    cluster: &Cluster,
    refusals: &Refusals,
) -> Option<Nearest> {
    let copy = case.copy.as_ref()?;
    let store = cluster.store()?;
    let dumped = replica.witness().task;
    let assigned_host = copy.host(&dumped.node_id);
    let mut pending = store
        .tasks_of_service(copy::service(cluster, service.name())?.id)
        .filter(|task| task.status.state == TaskState::Pending);
    let task = pending.find(|task| {
        task.slot.0 == dumped.slot && task.node.and_then(|node| Some(store.node(node)?.host)) == assigned_host
    })?;
    let explanation = cluster.simulation().view().explain_now(task.id, cluster.now())?;
    let recorded = refusals.get(&task.id).copied();
    let with_data = case.data_nodes(service);
    let with_data: Vec<String> = with_data.iter().map(|node| case.hostname(node)).collect();
    let ranked = explanation.nodes.iter().filter_map(|assessed| {
        let node =
            store.node(assessed.node).filter(|node| assigned_host.is_none_or(|host| host == node.host))?;
        let id = copy
            .nodes
            .get(&node.host)
            .filter(|id| case.node(id).is_some_and(|old| successor(case, old).is_none()))?;
        let verdicts =
            explanation.filters.iter().zip(&assessed.verdicts).filter(|(_, verdict)| !verdict.passes);
        let (failed, details): (Vec<_>, Vec<_>) =
            verdicts.map(|(name, verdict)| (filter_named(name), verdict.detail.clone())).unzip();
        if failed.contains(&PlacementFilter::Constraints) {
            return None;
        }
        let filter = failed
            .iter()
            .copied()
            .min_by_key(|filter| (*filter == PlacementFilter::Ready, Some(*filter) != recorded));
        // A manager is drained to keep tasks off it. Other nodes that are away have had their share of them.
        let is_reserved = node.role == NodeRole::Manager && node.spec.availability == Availability::Drain;
        let is_unfit = failed
            .iter()
            .any(|filter| matches!(filter, PlacementFilter::Platform | PlacementFilter::Plugins))
            || is_too_small(&copy.setup, node.host, task);
        let lacks_data = service.replicas.len() == 1 && !with_data.contains(&case.hostname(id));
        let was_there = service.tasks().any(|task| case.hostname(&task.task.node_id) == case.hostname(id));
        let rank = Rank {
            is_rejected: !failed.is_empty(),
            is_drained_manager: is_reserved,
            lacks_data,
            failed_filters: failed.len(),
            can_never_fit: is_unfit,
            needs_more_than_activation: filter != Some(PlacementFilter::Ready),
            passes_recorded_filter: filter != recorded,
            is_new_to_service: !was_there,
            free_memory: Reverse(free_memory(node, store)),
        };
        Some((rank, Nearest { task: Arc::clone(task), host: node.host, node: id.clone(), filter, details }))
    });
    ranked.min_by_key(|(rank, _)| *rank).map(|(_, nearest)| nearest)
}

/// The filter with this name in the explanation of a placement.
fn filter_named(name: &str) -> PlacementFilter {
    use PlacementFilter::*;
    let name = name.replace(' ', "-");
    let filters = [Constraints, Platform, Plugins, Ready, Volumes, Resources, HostPorts, MaxReplicas];
    filters.into_iter().find(|filter| filter.name() == name).unwrap_or(Policy)
}

/// True if a host would lack what a task reserves even without other tasks.
fn is_too_small(setup: &Setup, host: HostId, task: &Task) -> bool {
    let Some(wanted) = task.spec.resources.as_ref().and_then(|resources| resources.reservations.as_ref())
    else {
        return false;
    };
    let capacity = &setup.hosts[host].resources;
    capacity.nano_cpus < wanted.nano_cpus
        || capacity.memory_bytes < wanted.memory_bytes
        || wanted.generic.iter().any(|wanted| {
            capacity.generic.iter().all(|offered| resource_kind(offered) != resource_kind(wanted))
        })
}

/// The name of a generic resource, such as `gpu`.
pub(super) fn resource_kind(resource: &GenericResource) -> &str {
    let (GenericResource::Discrete { kind, .. } | GenericResource::Named { kind, .. }) = resource;
    kind
}
