//! Which data several nodes or several services have in common.
use reports::WritableMount;
use scenarios::advice::internal::has_word;
use sim_core::kernel::SortedSet;
use sim_core::model::spec::Mount;
use sim_core::model::{ServiceSpec, Setup, Storage};

use super::model::{Model, Service};
use crate::words::Names;

/// Words in the mount point of a network file system.
const SHARED_WORDS: [&str; 13] = [
    "ceph",
    "cephfs",
    "cifs",
    "efs",
    "gfs",
    "gluster",
    "glusterfs",
    "juicefs",
    "lustre",
    "moosefs",
    "nas",
    "nfs",
    "smb",
];

/// True for a host path that is named after a network file system, unless the inputs say which paths are shared.
pub(super) fn looks_shared(setup: &Setup, storage: Storage, path: &str) -> bool {
    // The servers of such file systems keep their own data in `/var/lib`, and in bricks.
    let is_mount_point = path.split('/').take(3).any(|folder| has_word(folder, &SHARED_WORDS))
        && !has_word(path, &["brick", "bricks"]);
    storage == Storage::HostPath
        && setup.extensions().shared_folders.is_empty()
        && (is_mount_point || path.starts_with("/mnt/share"))
}

/// True for data that outlasts a task, and that each node has for itself.
pub(super) fn is_local(setup: &Setup, storage: Storage, source: &str) -> bool {
    matches!(storage, Storage::NamedVolume | Storage::HostPath) && !looks_shared(setup, storage, source)
}

/// The volumes and paths to which a service can write, each with its kind of storage.
fn writable_places<'a>(
    setup: &'a Setup,
    spec: &'a ServiceSpec,
) -> impl Iterator<Item = (Storage, String)> + 'a {
    WritableMount::all(spec).map(WritableMount::mount).map(|mount: &Mount| mount.place(setup))
}

/// The writable paths of a service that only look shared. The simulation still gives each node its own copy.
pub(super) fn paths_that_look_shared<'a>(
    setup: &'a Setup,
    spec: &'a ServiceSpec,
) -> impl Iterator<Item = String> + 'a {
    writable_places(setup, spec)
        .filter(|(storage, path)| looks_shared(setup, *storage, path))
        .map(|(_, path)| path)
}

/// True if a service writes only to places that all nodes have, or that follow its task.
pub(super) fn has_only_shared_data(setup: &Setup, spec: &ServiceSpec) -> bool {
    let is_shared = |(storage, source): (Storage, String)| {
        matches!(storage, Storage::SharedFolder | Storage::NetworkShare | Storage::Plugin)
            || looks_shared(setup, storage, &source)
    };
    writable_places(setup, spec).next().is_some() && writable_places(setup, spec).all(is_shared)
}

/// True if replicas on different nodes write to one place.
pub(super) fn is_shared_by_replicas(setup: &Setup, service: &Service, source: &str) -> bool {
    service.hosts.len() > 1
        && writable_places(setup, &service.spec)
            .any(|(storage, place)| place == source && !is_local(setup, storage, source))
}

/// True if another running service can write to a place.
pub(super) fn has_other_writer(model: &Model, service: &Service, source: &str) -> bool {
    let others = model.services.values().filter(|other| other.id != service.id && !other.hosts.is_empty());
    others.flat_map(|other| writable_places(&model.setup, &other.spec)).any(|(_, place)| place == source)
}

/// The sentence that names the paths which only look shared.
pub(super) fn caveat(model: &Model) -> Option<String> {
    let paths: SortedSet<String> = model
        .services
        .values()
        .flat_map(|service| paths_that_look_shared(&model.setup, &service.spec))
        .collect();
    let paths = Names(None).any(paths).filter(|_| model.hosts.len() > 1)?;
    Some(format!("Assumed from the name to be shared by all nodes: {paths}."))
}
