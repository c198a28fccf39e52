//! Which places of a container hold data (spec volumes 3, 4).
//!
//! An image can say so. Otherwise the mounts are all there is to go by, and most of the rules here keep a run from warning
//! of things that are meant to be as they are.
use std::sync::Arc;

use super::containers::{ContainerMounts, Mounted};
use super::replicas::{DataSet, Member, ReplicaKey};
use super::storage::{cleaned, relative};
use crate::model::setup::{DataBehaviour, runs_program};
use crate::model::spec::Mount;
use crate::model::{ContainerSpec, DataCertainty, DataCopy, HostId, Slot, Storage, Task};

/// Folders of a host that belong to its system. Tasks mount them to reach the host that they run on.
const SYSTEM_FOLDERS: [&str; 14] = [
    "/bin",
    "/boot",
    "/dev",
    "/etc",
    "/lib",
    "/proc",
    "/run",
    "/sbin",
    "/sys",
    "/tmp",
    "/usr",
    "/var/lib/docker",
    "/var/log",
    "/var/run",
];
/// Exceptions within the system folders, below which people do keep data.
const DATA_FOLDERS: [&str; 2] = ["/usr/local", "/var/lib/docker/volumes"];
/// Places of a host that hold no data for certain.
const WITHOUT_DATA: [&str; 4] = ["/proc", "/sys", "/etc/localtime", "/etc/timezone"];
/// Fields of templates that give each task or each node a place of its own on purpose.
const CHANGING_FIELDS: [&str; 3] = [".Task.ID", ".Task.Name", ".Node."];

/// A place to which the program of a container writes.
#[derive(Clone, Debug)]
pub(super) struct DataUse {
    pub(super) replica: ReplicaKey,
    pub(super) copy: DataCopy,
    /// How sure it is that the next task needs what is written there. `None` if nothing suggests that.
    pub(super) certainty: Option<DataCertainty>,
}

/// The places to which the program of a task writes.
pub(super) fn uses_of(
    task: &Task,
    behaviour: Option<&DataBehaviour>,
    container: &ContainerMounts,
    host: HostId,
    hostname: &dyn Fn() -> String,
) -> Vec<DataUse> {
    let spec = &task.spec.container;
    let service: Arc<str> = task.service_annotations.name.as_str().into();
    let member = if task.slot == Slot(0) { Member::Host(host) } else { Member::Slot(task.slot.0) };
    let key = |set| ReplicaKey { service: Arc::clone(&service), member, set };
    let is_job = task.job_iteration.is_some();
    let mut uses = Vec::new();
    // A job is usually a tool of the image, such as a backup, and not its program.
    let behaviour = behaviour.filter(|behaviour| {
        !behaviour.paths.is_empty() && !is_job && runs_program(spec, &behaviour.commands)
    });
    for (index, path) in behaviour.into_iter().flat_map(|behaviour| paths(behaviour, &spec.env)).enumerate() {
        let mut path = mounted_below(&path, &spec.mounts, container).unwrap_or(path);
        if behaviour.is_some_and(|behaviour| behaviour.per_hostname) {
            path = format!("{path}/{}", hostname());
        }
        let mount = container.mount_at(&path).and_then(|(place, _)| spec.mounts.get(place));
        if !mount.is_some_and(|mount| mount.read_only) {
            let (copy, certainty) = (container.copy_at(&path), Some(DataCertainty::Declared));
            uses.push(DataUse { replica: key(DataSet::OfImage(index)), copy, certainty });
        }
    }
    let is_replica = behaviour.is_none() && !is_job && task.slot != Slot(0);
    for (mount, mounted) in spec.mounts.iter().zip(&container.mounts) {
        if may_hold_data(mount, mounted) && uses.iter().all(|known| known.copy != mounted.copy) {
            let certainty = match mounted.copy.storage {
                Storage::HostPath => DataCertainty::Possible,
                Storage::NamedVolume
                | Storage::AnonymousVolume
                | Storage::Container
                | Storage::NetworkShare
                | Storage::SharedFolder
                | Storage::Plugin => DataCertainty::Likely,
            };
            uses.push(DataUse {
                replica: key(DataSet::Mount(mounted.target.as_str().into())),
                copy: mounted.copy.clone(),
                certainty: (is_replica && !mount.changes_on_purpose()).then_some(certainty),
            });
        }
    }
    uses
}

/// The data paths of a program with this environment.
fn paths(behaviour: &DataBehaviour, environment: &[String]) -> Vec<String> {
    let mut paths: Vec<String> = behaviour.paths.iter().map(|path| cleaned(path)).collect();
    let value = |name: &String| {
        environment.iter().rev().find_map(|entry| entry.strip_prefix(name.as_str())?.strip_prefix('='))
    };
    if let Some((first, moved)) = paths.first_mut().zip(behaviour.variable.as_ref().and_then(value))
        && moved.starts_with('/')
    {
        *first = cleaned(moved);
    }
    paths
}

/// If the service mounts nothing that contains a data path, the target of a mount inside it. The data is then taken to be there.
fn mounted_below(path: &str, mounts: &[Mount], container: &ContainerMounts) -> Option<String> {
    if container.mount_at(path).is_some_and(|(place, _)| place < mounts.len()) {
        return None;
    }
    let is_inside = |(mount, mounted): &(&Mount, &Mounted)| {
        relative(&mounted.target, path).is_some() && may_hold_data(mount, mounted)
    };
    mounts.iter().zip(&container.mounts).find(is_inside).map(|(_, mounted)| mounted.target.clone())
}

/// True if no program can keep data at a path of a host: it is a socket, the time zone, or an interface of the kernel.
#[must_use]
pub fn cannot_hold_data(path: &str) -> bool {
    let path = cleaned(path);
    let is_socket = path.rsplit_once('.').is_some_and(|(_, ending)| ending == "sock");
    is_socket || WITHOUT_DATA.iter().any(|place| relative(&path, place).is_some())
}

/// True if a path of a host belongs to its system. Tasks usually mount it to reach the host, and not to keep data.
fn is_host_system(path: &str) -> bool {
    if !path.starts_with('/') {
        return false;
    }
    let path = cleaned(path);
    let is_in = |folder: &&str| relative(&path, folder).is_some();
    let is_below = |folder: &&str| relative(&path, folder).is_some_and(|rest| !rest.is_empty());
    cannot_hold_data(&path)
        || path == "/"
        || SYSTEM_FOLDERS.iter().any(is_in) && !DATA_FOLDERS.iter().any(is_below)
}

fn may_hold_data(mount: &Mount, mounted: &Mounted) -> bool {
    !mounted.is_anonymous && mount.seems_to_hold_data(mounted.copy.storage, &mounted.copy.source)
}

impl Mount {
    /// True if what a task writes to it outlasts the task, and it is neither a part of the host's system nor a single file.
    /// The arguments are its [place](Mount::place).
    #[must_use]
    pub fn seems_to_hold_data(&self, storage: Storage, source: &str) -> bool {
        let target = cleaned(&self.target);
        let ending = target.rsplit('/').next().and_then(|name| name.rsplit_once('.'));
        let is_file =
            ending.is_some_and(|(stem, ending)| !stem.is_empty() && ending.starts_with(char::is_alphabetic));
        !self.read_only
            && match storage {
                Storage::HostPath => !is_host_system(source) && !is_file,
                Storage::SharedFolder => !is_file,
                Storage::NamedVolume | Storage::NetworkShare | Storage::Plugin => true,
                Storage::AnonymousVolume | Storage::Container => false,
            }
    }

    /// True if a template gives each task or each node a place of its own.
    #[must_use]
    pub fn changes_on_purpose(&self) -> bool {
        let mut texts = self.options.driver.values().chain([&self.source]);
        texts.any(|text| CHANGING_FIELDS.iter().any(|field| text.contains(field)))
    }
}

impl DataBehaviour {
    /// The paths at which a container keeps data. None if it runs a tool of the image, and not its program.
    #[must_use]
    pub fn paths_of(&self, container: &ContainerSpec) -> Vec<String> {
        if runs_program(container, &self.commands) { paths(self, &container.env) } else { Vec::new() }
    }
}
