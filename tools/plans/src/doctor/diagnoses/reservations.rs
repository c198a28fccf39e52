//! Reservations that fit on no node: who holds the room, how much is left, and how much is lacking.
use advice::evidence::Evidence;
use from_stack::trial::eligible_nodes;
use from_stack::words::distinct;
use scenarios::Cluster;
use sim_core::model::{GenericResource, HostId, Resources, TaskSpec, TaskState};

use super::nearest::{Nearest, resource_kind};
use crate::doctor::case::wanted;
use crate::doctor::copy;
use crate::doctor::draft::Candidate;
use crate::doctor::group::Group;

/// How often a reservation is halved at most.
const HALVINGS_MAX: u32 = 12;

/// The names of the services whose running tasks reserve something on a host.
pub(super) fn holders(cluster: &Cluster, host: HostId) -> Option<Vec<&String>> {
    let store = cluster.store()?;
    let node = store.nodes().find(|node| node.host == host)?;
    let running = store.tasks_of_node(node.id).filter(|task| task.status.state == TaskState::Running);
    let reserving = running
        .filter(|task| reservations(&task.spec).is_some_and(|reserved| *reserved != Resources::default()));
    Some(distinct(reserving.map(|task| &task.service_annotations.name)))
}

/// The repair that gives the nearest node room for all waiting replicas. For a global service, all its nodes get that.
pub(super) fn larger_nodes(group: &Group<'_, '_>, nearest: &Nearest) -> Option<Candidate> {
    let case = group.case;
    let service = group.service();
    let reserved = reservations(&case.spec(service.name())?.task)?.clone();
    let task_count = group.members.len() as i64;
    let hosts =
        if service.is_per_node() { case.allowed[service.name()].clone() } else { [nearest.host].into() };
    let text = if case.data_nodes(service).is_empty() {
        "Give the nodes what they lack, or add one.".to_owned()
    } else {
        format!("Give {} what it lacks. A new node would not have the data.", case.hostname(&nearest.node))
    };
    Some(Candidate::new(text, group.pins()).assuming("there is room then").changing(move |setup| {
        for id in &hosts {
            if let Some(host) = setup.hosts.get_mut(*id) {
                add_room(&mut host.resources, &reserved, task_count);
            }
        }
    }))
}

/// Adds the CPUs and the memory that so many tasks reserve, and plenty of each generic resource that they count.
fn add_room(capacity: &mut Resources, reserved: &Resources, task_count: i64) {
    capacity.nano_cpus = capacity.nano_cpus.saturating_add(reserved.nano_cpus.saturating_mul(task_count));
    capacity.memory_bytes =
        capacity.memory_bytes.saturating_add(reserved.memory_bytes.saturating_mul(task_count));
    for resource in &reserved.generic {
        if let GenericResource::Discrete { kind, .. } = resource {
            capacity.generic.retain(|offered| resource_kind(offered) != kind);
            capacity.generic.push(GenericResource::Discrete { kind: kind.clone(), value: i32::MAX.into() });
        }
    }
}

/// How much room the nodes have for a service, as the rules of advice need it.
pub(super) fn room(group: &Group<'_, '_>, cluster: &Cluster) -> Option<Evidence> {
    let service = copy::service(cluster, group.service().name())?;
    Some(Evidence {
        suitable_nodes: eligible_nodes(service, cluster.store()?, 0).count() as u64,
        fitting_memory_bytes: fitting_amount(group, cluster, |resources| resources.memory_bytes),
        fitting_nano_cpus: fitting_amount(group, cluster, |resources| resources.nano_cpus),
        ..Evidence::default()
    })
}

/// The reservation of the resource that `amount` reads, halved until all replicas fit.
/// None if the present reservation fits, or no smaller one does.
fn fitting_amount(group: &Group<'_, '_>, cluster: &Cluster, amount: fn(&Resources) -> i64) -> Option<i64> {
    let store = cluster.store()?;
    let service = copy::service(cluster, group.service().name())?;
    let reserved = |spec: &TaskSpec| reservations(spec).map_or(0, amount);
    // For each node: what is free now, and what would be free without the tasks of this service.
    let mut free_now = Vec::new();
    let mut free_without_service = Vec::new();
    for node in eligible_nodes(service, store, 0) {
        let Some(capacity) = node.description.as_ref().and_then(|description| description.resources.as_ref())
        else {
            continue;
        };
        let mut free = amount(capacity);
        let mut left_by_others = free;
        for task in store
            .tasks_of_node(node.id)
            .filter(|task| (TaskState::Assigned..=TaskState::Running).contains(&task.status.state))
        {
            free = free.saturating_sub(reserved(&task.spec));
            if task.service != Some(service.id) {
                left_by_others = left_by_others.saturating_sub(reserved(&task.spec));
            }
        }
        free_now.push(free.max(0));
        free_without_service.push(left_by_others.max(0));
    }
    let fits = |size: &i64| match wanted(group.service()) {
        _ if *size <= 0 => false,
        Some(replicas) => places(&free_without_service, *size) >= replicas,
        None => free_without_service.iter().all(|free| free >= size),
    };
    let present = reserved(&service.spec.task);
    if fits(&present) {
        return None;
    }
    let sizes: Vec<i64> = (1..=HALVINGS_MAX).map(|halvings| present >> halvings).filter(fits).collect();
    // An update may begin with the replicas that wait, while the others still hold their room.
    let waiting =
        group.service().replicas.iter().filter(|replica| replica.working().is_none()).count() as u64;
    sizes.iter().find(|size| places(&free_now, **size) >= waiting).or(sizes.first()).copied()
}

/// How many tasks of this size fit on nodes with these free amounts.
fn places(free_amounts: &[i64], size: i64) -> u64 {
    free_amounts.iter().map(|free| (free / size) as u64).fold(0, u64::saturating_add)
}

fn reservations(spec: &TaskSpec) -> Option<&Resources> {
    spec.resources.as_ref()?.reservations.as_ref()
}
