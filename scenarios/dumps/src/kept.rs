//! The fields of the Engine API's objects that a dump keeps.
//!
//! A dump is written from what was read, and users share it. So it keeps only what a scenario or a diagnosis needs.
use docker_api::{BindOptions, IpamPool, Network, Node, Service, Task, TaskSpec, TmpfsOptions};

pub(crate) fn node(node: Node) -> Node {
    let Node { id, spec, description, status, manager_status, .. } = node;
    Node { id, spec, description, status, manager_status, ..Node::default() }
}

pub(crate) fn service(service: Service) -> Service {
    let Service { id, version, mut spec, mut previous_spec, update_status, .. } = service;
    for spec in std::iter::once(&mut spec).chain(&mut previous_spec) {
        clear_beyond_stack_files(&mut spec.task_template);
        for port in &mut spec.endpoint_spec.ports {
            port.name.clear();
        }
    }
    Service { id, version, spec, previous_spec, update_status, ..Service::default() }
}

pub(crate) fn task(task: Task) -> Task {
    let Task { mut spec, service_id, node_id, slot, created_at, status, desired_state, .. } = task;
    clear_beyond_stack_files(&mut spec);
    Task { spec, service_id, node_id, slot, created_at, status, desired_state, ..Task::default() }
}

pub(crate) fn network(mut network: Network) -> Network {
    network.created.clear();
    network.ipam.options.clear();
    for pool in &mut network.ipam.config {
        *pool = IpamPool { subnet: pool.subnet.clone(), ..IpamPool::default() };
    }
    network
}

/// Clears what no stack file can set. A dumped service is compared with what its stack file gives, and such a field
/// would always differ.
fn clear_beyond_stack_files(spec: &mut TaskSpec) {
    let container = &mut spec.container_spec;
    container.groups.clear();
    container.oom_score_adj = 0;
    container.privileges.seccomp = None;
    container.privileges.app_armor = None;

    for mount in &mut container.mounts {
        if let Some(bind) = &mut mount.bind_options {
            *bind = BindOptions { propagation: bind.propagation.clone(), ..BindOptions::default() };
        }
        if let Some(tmpfs) = &mut mount.tmpfs_options {
            *tmpfs = TmpfsOptions { size_bytes: tmpfs.size_bytes, ..TmpfsOptions::default() };
        }
    }

    let resources = &mut spec.resources;
    resources.swap_bytes = None;
    resources.memory_swappiness = None;
    for amounts in [&mut resources.limits, &mut resources.reservations].into_iter().flatten() {
        for generic in &mut amounts.generic_resources {
            generic.named_resource_spec = None;
        }
    }
}
