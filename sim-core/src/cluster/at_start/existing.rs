//! Adds the objects that a swarm has from the start, with the addresses and ports that its allocator has given them.
use std::sync::Arc;

use super::INDEX_AT_START;
use crate::client::NodeIds;
use crate::kernel::{SimTime, SortIndirect};
use crate::manager::allocator::{AllocatorStep, Need, NewAllocator, write};
use crate::manager::api::existing_spec;
use crate::model::command::ServiceCreate;
use crate::model::initial_state::InitialIngress;
use crate::model::setup::{ExistingObjects, ExistingService, ExistingTask};
use crate::model::{
    File, HostId, JobStatus, Meta, Network, NetworkSpec, NodeId, ObjectId, Service, ServiceSpec, Setup, Task,
    TaskState, TaskStatus, UpdateStatus,
};
use crate::protocol::Effects;
use crate::store::{Store, Transaction};

/// The versions of the specs that services had before and have now.
const FORMER_SPEC: u64 = 0;
const PRESENT_SPEC: u64 = 1;

/// Adds the objects. Nodes are numbered in the order of `members`.
pub(super) fn add(setup: &Setup, members: &[HostId], seed: u64, store: &mut Store, effects: &mut Effects) {
    let existing = &setup.initial.existing;
    let networks = networks_in_allocation_order(setup);
    if *existing == ExistingObjects::default() && networks.is_empty() {
        return;
    }
    let nth_node = |name: &str, number: u32| {
        let host = setup.host(name).filter(|_| number == 1)?;
        members.iter().position(|member| *member == host).map(NodeId::from_index)
    };
    let mut commit = |store: &mut Store, write: &mut dyn FnMut(&mut Transaction<'_>)| {
        let cause = effects.cause();
        let ids = &mut effects.ids.objects;
        let mut transaction = Transaction::new(store, ids, SimTime::ZERO, INDEX_AT_START - 1, cause);
        write(&mut transaction);
        let changes = transaction.into_changes();
        store.apply(&changes);
    };
    commit(store, &mut |transaction| {
        // A set-up may ask for an object that the swarm has already, such as the ingress network.
        for &spec in &networks {
            if transaction.store().network_by_name(&spec.annotations.name).is_some() {
                continue;
            }
            let network = Network::new(transaction.mint_network(), spec.clone());
            transaction.create_network(network).expect("networks have different names");
        }
        for spec in &existing.files {
            if transaction.store().file_by_name(spec.kind, &spec.annotations.name).is_some() {
                continue;
            }
            let id = transaction.mint_file();
            let file = File { id, meta: Meta::default(), spec: Arc::new(spec.clone()) };
            transaction.create_file(file).expect("files of a kind have different names");
        }
    });
    let mut flags = Vec::new();
    let mut allocator = NewAllocator::of(store, &setup.networking);
    for need in [Need::Networks, Need::Services, Need::Tasks, Need::Nodes] {
        // Services refer to networks, so they come after them.
        if matches!(need, Need::Services) {
            for service in &existing.services {
                let spec = |create: &ServiceCreate| {
                    let mut create = create.clone();
                    NodeIds { seed, nth_node: &nth_node }.fill_service(&mut create);
                    Arc::new(existing_spec(&create, store, seed))
                };
                let (present, previous) = (spec(&service.create), service.previous.as_ref().map(spec));
                let older = service.tasks.iter().map(|task| task.older.as_deref().map(spec));
                let older: Vec<Option<Arc<ServiceSpec>>> = older.collect();
                commit(store, &mut |transaction| {
                    let added = add_service(service, Arc::clone(&present), previous.clone(), transaction);
                    // What has ended is older than what runs.
                    let mut tasks: Vec<_> = service.tasks.iter().zip(&older).enumerate().collect();
                    tasks.sort_indirect_by_key(|(_, (task, _))| {
                        (!task.state.is_terminal(), task.state < TaskState::Running)
                    });
                    for (index, (task, older)) in tasks {
                        let mut task = new_task(task, &added, older.as_deref(), members, transaction);
                        if let Some(known) = setup.initial_state.tasks.get(&(added.name().to_owned(), index))
                        {
                            task.desired_state = known.desired.unwrap_or(task.desired_state);
                            flags.extend(known.flags.iter().map(|flag| (task.id, *flag)));
                        }
                        transaction.create_task(task).expect("the id is new");
                    }
                });
            }
        }
        let steps: Vec<AllocatorStep> = allocator.steps_for(need, store);
        commit(store, &mut |transaction| {
            for step in &steps {
                write(step, transaction).expect("nothing else writes");
            }
        });
    }
    effects.task_flags.extend(flags);
}

/// The existing networks and a custom ingress network. That comes first if it asks for a subnet, and otherwise last,
/// so that it neither loses its subnet to another network nor takes one away.
fn networks_in_allocation_order(setup: &Setup) -> Vec<&NetworkSpec> {
    let mut networks: Vec<&NetworkSpec> = setup.initial.existing.networks.iter().collect();
    if let InitialIngress::Custom(ingress) = &setup.initial_state.ingress {
        let index = if ingress.subnets.is_empty() { networks.len() } else { 0 };
        networks.insert(index, ingress);
    }
    networks
}

fn add_service(
    existing: &ExistingService,
    spec: Arc<ServiceSpec>,
    previous_spec: Option<Arc<ServiceSpec>>,
    transaction: &mut Transaction<'_>,
) -> Service {
    let now = transaction.now();
    let service = Service {
        spec_version: Some(PRESENT_SPEC),
        previous_spec_version: previous_spec.as_ref().map(|_| FORMER_SPEC),
        previous_spec,
        update_status: existing.update.map(|state| UpdateStatus {
            state,
            started_at: Some(now),
            completed_at: None,
            message: "".into(),
        }),
        job_status: spec.mode.is_job().then_some(JobStatus { iteration: 0, last_execution: now }),
        ..Service::new(transaction.mint_service(), spec)
    };
    transaction.create_service(service.clone()).expect("services have different names");
    service
}

/// A task. `older` is what it runs if its service asks for something else now.
fn new_task(
    existing: &ExistingTask,
    service: &Service,
    older: Option<&ServiceSpec>,
    members: &[HostId],
    transaction: &mut Transaction<'_>,
) -> Task {
    let spec = older.unwrap_or(&service.spec);
    let now = transaction.now();
    let mut task = Task::new(transaction.mint_task(), Arc::clone(&spec.task), now);
    task.service = Some(service.id);
    task.slot = existing.slot;
    if existing.state > TaskState::Pending || service.spec.mode.is_per_node() {
        let node = members.iter().position(|member| *member == existing.host).expect("tasks run on members");
        task.node = Some(NodeId::from_index(node));
    }
    task.spec_version = Some(if older.is_some() { FORMER_SPEC } else { PRESENT_SPEC });
    task.service_annotations = Arc::new(service.spec.annotations.clone());
    task.job_iteration = service.job_status.map(|status| status.iteration);
    let is_running = existing.state == TaskState::Running;
    task.desired_state = match (!existing.state.is_terminal(), spec.mode.is_job()) {
        (_, true) => TaskState::Complete,
        (true, false) => TaskState::Running,
        (false, false) => TaskState::Shutdown,
    };
    task.status = TaskStatus {
        state: existing.state,
        timestamp: Some(now),
        message: if is_running { "started" } else { "" }.into(),
        err: existing.error.clone().into(),
        ..TaskStatus::default()
    };
    task
}
