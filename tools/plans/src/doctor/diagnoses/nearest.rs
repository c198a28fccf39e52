//! The node that comes nearest to taking a pending task, as the scheduler of the copy sees it.
use std::cmp::Reverse;
use std::sync::Arc;

use scenarios::Cluster;
use sim_core::internal::SortIndirect;
use sim_core::model::{Availability, HostId, TaskState};
use sim_core::model::{GenericResource, NodeRole, Setup, Task};

use super::nodes::successor;
use crate::doctor::case::Case;
use crate::doctor::copy;
use crate::doctor::group::Member;
use crate::trial::{filter_detail, free_memory};

pub(super) struct Nearest {
    pub(super) task: Arc<Task>,
    pub(super) host: HostId,
    /// The ID of the node.
    pub(super) node: String,
    /// The filter that is most in the way. Empty if the node passes all.
    pub(super) filter: &'static str,
    /// What each filter that rejects it has compared.
    pub(super) details: Vec<String>,
}

/// How far a node is from taking a task. The lowest rank wins, and earlier fields count more.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    is_rejected: bool,
    unmet_constraints: usize,
    is_drained_manager: bool,
    lacks_data: bool,
    failed_filters: usize,
    can_never_fit: bool,
    needs_more_than_activation: bool,
    is_new_to_service: bool,
    /// The Levenshtein distance between what the constraints ask for and what the node has, which is small for a typo.
    edit_distance: usize,
    is_excluded_manager: bool,
    free_memory: Reverse<i64>,
}

/// The node with the lowest [`Rank`] for the pending task of a replica. None if that task is not pending in the copy.
pub(super) fn of<'a>(
    case: &Case<'a>,
    (service, replica): Member<'_, 'a>,
    cluster: &Cluster,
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
    let constraints = task.spec.constraints();
    let with_data = case.data_nodes(service);
    let with_data: Vec<String> = with_data.iter().map(|node| case.hostname(node)).collect();
    let ranked = explanation.nodes.iter().filter_map(|assessed| {
        let node =
            store.node(assessed.node).filter(|node| assigned_host.is_none_or(|host| host == node.host))?;
        let id = copy
            .nodes
            .get(&node.host)
            .filter(|id| case.node(id).is_some_and(|old| successor(case, old).is_none()))?;
        let mut failed: Vec<_> = explanation
            .filters
            .iter()
            .copied()
            .zip(&assessed.verdicts)
            .filter(|(_, verdict)| !verdict.passes)
            .collect();
        failed.sort_indirect_by_key(|(filter, _)| (*filter != "constraints", *filter == "ready"));
        let filter = failed.first().map_or("", |(filter, _)| *filter);
        let unmet = constraints.iter().filter(|constraint| !constraint.holds_for(node, 0)).count();
        // A manager is drained to keep tasks off it. Other nodes that are away have had their share of them.
        let is_reserved = node.role == NodeRole::Manager && node.spec.availability == Availability::Drain;
        let is_unfit = failed.iter().any(|(filter, _)| ["platform", "plugins"].contains(filter))
            || is_too_small(&copy.setup, node.host, task);
        let lacks_data = service.replicas.len() == 1 && !with_data.contains(&case.hostname(id));
        let was_there = service.tasks().any(|task| case.hostname(&task.task.node_id) == case.hostname(id));
        let distance: usize = constraints
            .iter()
            .map(|constraint| strsim::levenshtein(&constraint.found_on(node, 0), constraint.value()).min(3))
            .sum();
        let rank = Rank {
            is_rejected: !failed.is_empty(),
            unmet_constraints: unmet,
            is_drained_manager: is_reserved,
            lacks_data,
            failed_filters: failed.len(),
            can_never_fit: is_unfit,
            needs_more_than_activation: filter != "ready",
            is_new_to_service: !was_there,
            edit_distance: distance,
            is_excluded_manager: node.role == NodeRole::Manager && unmet > 0,
            free_memory: Reverse(free_memory(node, store)),
        };
        let details = failed
            .iter()
            .map(|(filter, verdict)| filter_detail(filter, &verdict.detail, task, assessed.node, cluster))
            .collect();
        Some((rank, Nearest { task: Arc::clone(task), host: node.host, node: id.clone(), filter, details }))
    });
    ranked.min_by_key(|(rank, _)| *rank).map(|(_, nearest)| nearest)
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
