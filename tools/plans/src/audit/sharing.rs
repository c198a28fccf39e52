//! Which data several nodes or several services have in common.
use reports::WritableMount;
use sim_core::model::spec::Mount;
use sim_core::model::{ServiceSpec, Setup, Storage};

use super::model::{Model, Service};

/// True for data that outlasts a task, and that each node has for itself.
pub(super) fn is_local(storage: Storage) -> bool {
    matches!(storage, Storage::NamedVolume | Storage::HostPath)
}

/// True for data that any node can open.
pub(super) fn is_shared(storage: Storage) -> bool {
    matches!(storage, Storage::NetworkShare | Storage::SharedFolder)
}

/// The volumes and paths to which a service can write, each with its kind of storage.
fn writable_places<'a>(
    setup: &'a Setup,
    spec: &'a ServiceSpec,
) -> impl Iterator<Item = (Storage, String)> + 'a {
    WritableMount::all(spec).map(WritableMount::mount).map(|mount: &Mount| mount.place(setup))
}

/// True if a service writes only to places that all nodes have, or that follow its task.
pub(super) fn has_only_shared_data(setup: &Setup, spec: &ServiceSpec) -> bool {
    let is_shared = |(storage, _): (Storage, String)| {
        matches!(storage, Storage::SharedFolder | Storage::NetworkShare | Storage::Plugin)
    };
    writable_places(setup, spec).next().is_some() && writable_places(setup, spec).all(is_shared)
}

/// True if replicas on different nodes write to one place.
pub(super) fn is_shared_by_replicas(setup: &Setup, service: &Service, source: &str) -> bool {
    service.hosts.len() > 1
        && writable_places(setup, &service.spec).any(|(storage, place)| place == source && !is_local(storage))
}

/// True if another running service can write to a place.
pub(super) fn has_other_writer(model: &Model, service: &Service, source: &str) -> bool {
    let others = model.services.values().filter(|other| other.id != service.id && !other.hosts.is_empty());
    others.flat_map(|other| writable_places(&model.setup, &other.spec)).any(|(_, place)| place == source)
}
