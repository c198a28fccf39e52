//! The part of a write request that does not need the store's lock.
//!
//! Docker's client and engine read an object, change its spec and send it back with the version that they
//! read; the manager validates the spec before it opens a transaction (spec control-plane 4, 8.4). All of
//! that happens here when the request arrives. The prepared write, which waits for the lock, refers to
//! objects by id and fails if its object has changed in the meantime. A client that does something else
//! between its read and its write sends the version that it has read.
use std::sync::Arc;

use super::execute::ApiContext;
use super::files::{check_file, resolve_files};
use super::lookup::{find_file, find_network, find_node, find_service};
use super::name::generated_name;
use super::services::{check_changed_service, check_new_service};
use super::swarm::{changed_cluster_spec, updated_cluster, zero_spec};
use crate::kernel::SortIndirect;
use crate::model::command::{self, NetworkReference, NodeChange, ServiceCreate, SpecChange};
use crate::model::image::ImageReference;
use crate::model::spec::NetworkAttachmentConfig;
use crate::model::{
    Cluster, ClusterSpec, ContainerSpec, FileId, FileKind, FileSpec, NetworkId, NetworkSpec, NodeId,
    NodeRole, NodeSpec, Service, ServiceId, ServiceSpec, TaskSpec,
};
use crate::protocol::{ApiError, ApiResponse, ApiWrite, NodeQuery, ObjectKind, ReadVersion};
use crate::store::Store;

/// The outcome of preparing a write request.
#[derive(Clone, Debug)]
#[expect(clippy::large_enum_variant, reason = "it is returned once per request, and never stored")]
pub(crate) enum Prepared {
    /// There is nothing to write.
    Done(ApiResponse),
    /// A write that waits for the store's lock.
    Write(PreparedWrite),
}

/// A write that waits for the store's lock. Versions are those of the objects that the user read.
#[derive(Clone, Debug)]
pub(crate) enum PreparedWrite {
    CreateService(ServiceSpec),
    UpdateService { service: ServiceId, version: u64, spec: ServiceSpec },
    RollbackService { service: ServiceId, version: u64 },
    RemoveService(ServiceId),
    UpdateNode { node: NodeId, version: u64, spec: NodeSpec },
    RemoveNode { node: NodeId, force: bool },
    CreateNetwork(NetworkSpec),
    RemoveNetwork(NetworkId),
    CreateFile(FileSpec),
    UpdateFile { file: FileId, version: u64, spec: FileSpec },
    RemoveFile(FileId),
    UpdateSwarm { version: u64, spec: ClusterSpec },
    ReplaceCluster(Cluster),
    RotateJoinToken { version: u64, role: NodeRole },
    RotateUnlockKey { version: u64 },
}

/// Resolves the names in a request and validates the change.
///
/// # Errors
/// If an object that it names does not exist, or the change is invalid.
pub(super) fn prepare(
    request: ApiWrite,
    based_on: Option<ReadVersion>,
    store: &Store,
    api_context: &ApiContext,
) -> Result<Prepared, ApiError> {
    let seed = api_context.seed;
    if let Some(service) = based_on.and_then(|read| read.service).filter(|id| store.service(*id).is_none()) {
        return Err(ApiError::NoSuch { kind: ObjectKind::Service, reference: service.text(seed) });
    }
    let mut write = match request {
        ApiWrite::CreateService(create) => PreparedWrite::CreateService(new_spec(&create, store, seed)?),
        ApiWrite::UpdateService { service, changes } => {
            updated_service(find_service(store, &service, seed)?, &changes, store, seed)?
        }
        ApiWrite::ReplaceService { create, keeps_force, keeps_image } => {
            replaced_service(&create, keeps_force, keeps_image, store, seed)?
        }
        ApiWrite::ScaleService { service, replicas } => {
            scaled_service(find_service(store, &service, seed)?, replicas, store)?
        }
        ApiWrite::RollbackService { service } => {
            let service = find_service(store, &service, seed)?;
            // The client sends the spec that it read. The manager validates it as for an update and then ignores it.
            check_changed_service(store, service.id, &service.spec)?;
            PreparedWrite::RollbackService { service: service.id, version: service.meta.version }
        }
        ApiWrite::RemoveService { service } => {
            PreparedWrite::RemoveService(find_service(store, &service, seed)?.id)
        }
        ApiWrite::UpdateNode { node, change } => {
            let node = find_node(store, &node, seed)?;
            let spec = changed_node_spec(&node.spec, &change)?;
            PreparedWrite::UpdateNode { node: node.id, version: node.meta.version, spec }
        }
        ApiWrite::ReplaceNode { node, spec } => {
            let node = find_node(store, &node, seed)?;
            PreparedWrite::UpdateNode { node: node.id, version: node.meta.version, spec: *spec }
        }
        ApiWrite::SetNodeRole { node, role } => return with_role(&node, role, store, seed),
        ApiWrite::RemoveNode { node, force } => {
            PreparedWrite::RemoveNode { node: find_node(store, &node, seed)?.id, force }
        }
        ApiWrite::CreateNetwork(spec) => PreparedWrite::CreateNetwork(*spec),
        ApiWrite::RemoveNetwork { network } => {
            PreparedWrite::RemoveNetwork(find_network(store, &network, seed)?)
        }
        ApiWrite::CreateFile(spec) => {
            check_file(&spec)?;
            PreparedWrite::CreateFile(*spec)
        }
        ApiWrite::UpdateFile(spec) => {
            let file = find_file(store, spec.kind, &spec.annotations.name, seed)?;
            PreparedWrite::UpdateFile { file: file.id, version: file.meta.version, spec: *spec }
        }
        ApiWrite::RemoveFile { kind, file } => {
            PreparedWrite::RemoveFile(find_file(store, kind, &file, seed)?.id)
        }
        ApiWrite::UpdateSwarm(change) => {
            let cluster = stored_cluster(store)?;
            let spec = changed_cluster_spec(&cluster.spec, &change)?;
            PreparedWrite::UpdateSwarm { version: cluster.meta.version, spec }
        }
        ApiWrite::ConfigureSwarm(settings) => {
            let cluster = stored_cluster(store)?;
            PreparedWrite::ReplaceCluster(updated_cluster(cluster, &cluster.spec, &settings)?)
        }
        ApiWrite::ReplaceSwarm(update) => {
            PreparedWrite::ReplaceCluster(updated_cluster(stored_cluster(store)?, &zero_spec(), &update)?)
        }
        ApiWrite::RotateJoinToken(role) => {
            PreparedWrite::RotateJoinToken { version: stored_cluster(store)?.meta.version, role }
        }
        ApiWrite::RotateUnlockKey => {
            PreparedWrite::RotateUnlockKey { version: stored_cluster(store)?.meta.version }
        }
    };
    if let Some(read) = based_on
        && let PreparedWrite::UpdateService { version, .. }
        | PreparedWrite::RollbackService { version, .. }
        | PreparedWrite::UpdateNode { version, .. }
        | PreparedWrite::UpdateFile { version, .. } = &mut write
    {
        *version = read.version;
    }
    Ok(Prepared::Write(write))
}

/// True if a client has sent its registry credentials with the request.
pub(super) fn brings_credentials(request: &ApiWrite) -> bool {
    if let ApiWrite::CreateService(create) | ApiWrite::ReplaceService { create, .. } = request {
        return create.spec.task.container.pull_options.is_some();
    }
    matches!(request, ApiWrite::UpdateService { changes, .. } if changes.contains(&SpecChange::RegistryAuth))
}

/// The spec of a new service, with its networks and, if the user gave none, a generated name.
fn new_spec(create: &ServiceCreate, store: &Store, seed: u64) -> Result<ServiceSpec, ApiError> {
    let mut spec = resolved_spec(create, store, seed)?;
    if spec.annotations.name.is_empty() {
        spec.annotations.name = generated_name(store, seed);
    }
    check_new_service(store, &spec)?;
    Ok(spec)
}

/// The spec with the ids of the objects that the client names.
fn resolved_spec(create: &ServiceCreate, store: &Store, seed: u64) -> Result<ServiceSpec, ApiError> {
    let mut spec = create.spec.clone();
    let mut task = TaskSpec::clone(&spec.task);
    for reference in &create.networks {
        let network = find_network(store, &reference.network, seed)?;
        let NetworkReference { aliases, driver_options, .. } = reference.clone();
        task.networks.push(NetworkAttachmentConfig { network, aliases, driver_options });
    }
    if !task.container.take_network_order() {
        task.networks.sort_indirect_by_key(|attachment| attachment.network);
    }
    tag_image(&mut task.container);
    resolve_files(&mut task.container, store)?;
    spec.task = Arc::new(task);
    Ok(spec)
}

/// The spec of a service that exists from the start. References to what does not exist are left out.
pub(crate) fn existing_spec(create: &ServiceCreate, store: &Store, seed: u64) -> ServiceSpec {
    let mut known = create.clone();
    known.networks.retain(|reference| find_network(store, &reference.network, seed).is_ok());
    let container = &mut Arc::make_mut(&mut known.spec.task).container;
    for kind in FileKind::ALL {
        container.files_mut(kind).retain(|reference| store.file_by_name(kind, &reference.name).is_some());
    }
    resolved_spec(&known, store, seed).expect("the rest exists")
}

/// A service with another spec. With stack files the counter of `--force` stays, or the tasks would be replaced for nothing.
fn replaced_service(
    create: &ServiceCreate,
    keeps_force: bool,
    keeps_image: bool,
    store: &Store,
    seed: u64,
) -> Result<PreparedWrite, ApiError> {
    let service = find_service(store, &create.spec.annotations.name, seed)?;
    let mut spec = resolved_spec(create, store, seed)?;
    let task = Arc::make_mut(&mut spec.task);
    if keeps_force {
        task.force_update = service.spec.task.force_update;
    }
    if keeps_image {
        let present = &service.spec.task.container;
        task.container.image.clone_from(&present.image);
        task.container.digest = present.digest;
    }
    // An engine keeps the registry credentials of a service unless it gets new ones.
    let credentials = &mut Arc::make_mut(&mut spec.task).container.pull_options;
    if credentials.is_none() {
        credentials.clone_from(&service.spec.task.container.pull_options);
    }
    with_spec(service, spec, store)
}

/// The client sends the whole spec back. Whatever was changed, it also sorts the mounts and gives the image a
/// tag, which can make tasks outdated that the user did not want to touch.
fn updated_service(
    service: &Service,
    changes: &[SpecChange],
    store: &Store,
    seed: u64,
) -> Result<PreparedWrite, ApiError> {
    let mut spec = ServiceSpec::clone(&service.spec);
    for change in changes {
        change.apply(&mut spec, &|network| find_network(store, network, seed).ok())?;
    }
    let container = &mut Arc::make_mut(&mut spec.task).container;
    container
        .mounts
        .sort_indirect_by(|left, right| (&left.source, &left.target).cmp(&(&right.source, &right.target)));
    tag_image(container);
    container.forget_image_spelling();
    resolve_files(container, store)?;
    with_spec(service, spec, store)
}

fn scaled_service(service: &Service, count: u64, store: &Store) -> Result<PreparedWrite, ApiError> {
    let mut spec = ServiceSpec::clone(&service.spec);
    command::scale(&mut spec, count)?;
    with_spec(service, spec, store)
}

fn with_spec(service: &Service, mut spec: ServiceSpec, store: &Store) -> Result<PreparedWrite, ApiError> {
    spec.keep_equivalent(&service.spec);
    check_changed_service(store, service.id, &spec)?;
    Ok(PreparedWrite::UpdateService { service: service.id, version: service.meta.version, spec })
}

/// The client adds a tag to an image without tag or digest. It leaves malformed names for the manager to reject.
fn tag_image(container: &mut ContainerSpec) {
    if let Some(reference) = ImageReference::parse(&container.image) {
        container.image = reference.tagged().to_string();
    }
}

fn with_role(query: &NodeQuery, role: NodeRole, store: &Store, seed: u64) -> Result<Prepared, ApiError> {
    let node = find_node(store, query, seed)?;
    if node.spec.desired_role == role {
        return Ok(Prepared::Done(ApiResponse::RoleUnchanged(node.id)));
    }
    let spec = NodeSpec { desired_role: role, ..NodeSpec::clone(&node.spec) };
    Ok(Prepared::Write(PreparedWrite::UpdateNode { node: node.id, version: node.meta.version, spec }))
}

fn changed_node_spec(spec: &NodeSpec, change: &NodeChange) -> Result<NodeSpec, ApiError> {
    let mut spec = spec.clone();
    spec.desired_role = change.role.unwrap_or(spec.desired_role);
    spec.availability = change.availability.unwrap_or(spec.availability);
    spec.annotations.labels.extend(change.labels.add.clone());
    for label in &change.labels.remove {
        if spec.annotations.labels.remove(label).is_none() {
            return Err(ApiError::NoSuchNodeLabel { label: label.clone() });
        }
    }
    Ok(spec)
}

fn stored_cluster(store: &Store) -> Result<&Cluster, ApiError> {
    store.cluster().map(|cluster| &**cluster).ok_or(ApiError::NoCluster)
}
