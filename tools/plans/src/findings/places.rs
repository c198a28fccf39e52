//! Where a service keeps its data. It follows from the settings, so that it does not depend on the node that a run chooses.
use std::fmt;

use dumps::secrets::Secret;
use from_stack::dump::has_digest;
use from_stack::specs::{names_node, replicas, starts_first};
use from_stack::trial::quotations;
use from_stack::words::plain;
use reports::WritableMount;
use scenarios::profile::data_of;
use sim_core::kernel::SortIndirect;
use sim_core::model::command::STACK_LABEL;
use sim_core::model::setup::DataBehaviour;
use sim_core::model::spec::{Mount, MountKind};
use sim_core::model::{ContainerSpec, ServiceSpec, Storage, unix_path};

use super::commands::variable;
use super::configured::ConfiguredService;
use super::deployed::DeployedService;

/// The endings of single files that hold data, and not settings.
const DATA_FILES: [&str; 4] = [".db", ".sqlite", ".sqlite3", "/acme.json"];
/// The flags that set the data folder of MySQL and MariaDB, MongoDB, and Redis.
const DATA_FLAGS: [&str; 3] = ["--datadir", "--dbpath", "--dir"];
/// How the paths in `/dev` begin that can hold data: shared memory and disks.
const STORAGE_DEVICES: [&str; 8] = ["shm", "disk", "mapper", "md", "nvme", "sd", "vd", "xvd"];

/// A place whose files outlast a task. Displayed as `the volume shop_data`.
#[derive(Clone, Debug)]
pub(super) struct Place {
    pub(super) storage: Storage,
    /// The name of the volume, the path, or the address of the share.
    pub(super) source: Secret,
    /// What may be printed of the source.
    pub(super) name: String,
    /// The folder inside a volume.
    pub(super) folder: String,
}

impl Place {
    /// True if each node has a separate copy of this place.
    pub(super) fn is_local(&self) -> bool {
        matches!(self.storage, Storage::NamedVolume | Storage::HostPath)
    }

    fn is_volume(&self) -> bool {
        matches!(self.storage, Storage::NamedVolume | Storage::Plugin)
    }

    /// The place of `folder` inside this place.
    fn below(self, folder: &str) -> Self {
        let join = |path: String, part: &str| match path.is_empty() {
            true => part.to_owned(),
            false => format!("{}/{part}", path.trim_end_matches('/')),
        };
        let below =
            |path: &str| folder.split('/').filter(|part| !part.is_empty()).fold(path.to_owned(), join);
        match self.is_volume() {
            true => Place { folder: below(&self.folder), ..self },
            false => {
                Place { source: Secret::new(below(self.source.expose())), name: below(&self.name), ..self }
            }
        }
    }
}

impl PartialEq for Place {
    fn eq(&self, other: &Self) -> bool {
        (self.storage, &self.source, &self.folder) == (other.storage, &other.source, &other.folder)
    }
}

impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.folder.is_empty() {
            write!(f, "the folder {} of ", plain(&self.folder))?;
        }
        let kind = match self.storage == Storage::NetworkShare {
            true => "share",
            false if self.is_volume() => "volume",
            false => "host path",
        };
        write!(f, "the {kind} {}", plain(&self.name))
    }
}

/// A mount with data.
pub(super) struct DataMount<'a> {
    pub(super) mount: &'a Mount,
    pub(super) place: Place,
    /// True if the image says that its data is there.
    pub(super) is_declared: bool,
}

/// A path at which an image keeps its data.
pub(super) struct DataPath<'a> {
    pub(super) path: String,
    /// The mount that holds the path. `None` if the data ends with the task.
    pub(super) data_mount: Option<DataMount<'a>>,
}

/// True if `path` is `folder` or lies in it.
pub(super) fn contains(folder: &str, path: &str) -> bool {
    unix_path::is_within(path, folder)
}

pub(super) fn is_same_path(left: &str, right: &str) -> bool {
    contains(left, right) && contains(right, left)
}

/// The innermost mount that contains a path.
pub(super) fn mount_at<'a>(container: &'a ContainerSpec, path: &str) -> Option<&'a Mount> {
    container
        .mounts
        .iter()
        .filter(|mount| contains(&mount.target, path))
        .max_by_key(|mount| mount.target.len())
}

/// True for a volume that the files declare as external.
pub(super) fn is_external(mount: &Mount) -> bool {
    mount.kind == MountKind::Volume
        && !mount.source.is_empty()
        && !mount.options.labels.contains_key(STACK_LABEL)
}

/// True if two mounts name one volume. It keeps its first options, whatever they say.
pub(super) fn is_same_volume(left: &Mount, right: &Mount) -> bool {
    [left, right].iter().all(|mount| mount.kind == MountKind::Volume && !mount.source.is_empty())
        && left.source == right.source
}

/// The absolute path that the command of a database gives as its data folder.
fn data_flag(container: &ContainerSpec) -> Option<&str> {
    let mut words = container.args.iter().flat_map(|word| word.splitn(2, '='));
    words.find(|word| DATA_FLAGS.contains(word))?;
    words.next().filter(|path| path.starts_with('/'))
}

/// The name of the node, which RabbitMQ gives to its data folder. Empty if that is new for each task.
fn rabbitmq_node(container: &ContainerSpec) -> String {
    let is_long =
        variable(container, "RABBITMQ_USE_LONGNAME") == Some("true") || container.hostname.contains("{{");
    let host = container.hostname.split('.').next().filter(|_| !is_long).unwrap_or(&container.hostname);
    match variable(container, "RABBITMQ_NODENAME") {
        Some(name) if name.contains('@') => name.to_owned(),
        _ if host.is_empty() => String::new(),
        name => format!("{}@{host}", name.unwrap_or("rabbit")),
    }
}

/// True for a device such as a GPU or a serial port.
fn is_device(mount: &Mount) -> bool {
    let name = mount.source.strip_prefix("/dev/").filter(|_| mount.kind == MountKind::Bind);
    name.is_some_and(|name| !STORAGE_DEVICES.iter().any(|start| name.starts_with(start)))
}

impl<'a> DeployedService<'a> {
    /// The mounts with data that it has before and after the deployment, as they are afterwards.
    pub(super) fn lasting_mounts(&self) -> Vec<DataMount<'a>> {
        let before = self.before.filter(|_| self.plan.before() > 0);
        let old = before.map(|spec| self.data_mounts(spec)).unwrap_or_default();
        let mut mounts = self.data_mounts(self.after);
        mounts.retain(|new| old.iter().any(|old| old.place == new.place));
        mounts
    }

    /// True if replicas with local data may share a node only because the plan assumes too few nodes.
    pub(super) fn is_crowding_assumed(&self) -> bool {
        let constraints = self.after.task.constraints();
        let is_pinned = constraints.iter().any(names_node);
        let (managers, workers) = self.prepared.basis.nodes;
        let has_more_nodes = !self.prepared.knows_nodes()
            || managers + workers > 1
                && constraints.iter().any(|constraint| self.prepared.assumes(constraint));
        has_more_nodes
            && !is_pinned
            && replicas(self.after) > Some(1)
            && !starts_first(self.after)
            && self.data_mounts(self.after).iter().all(|data_mount| data_mount.place.is_local())
    }
}

impl<'a> ConfiguredService<'a> {
    /// True if two places are equal, or could be for some values of the unknown variables.
    pub(super) fn may_be_same(&self, left: &Place, right: &Place) -> bool {
        // The value of a variable may end with a slash.
        let differ = |left: &str, right: &str| match self.is_unknown(left) || self.is_unknown(right) {
            true => self.context.unknown.differ(&left.replace('/', ""), &right.replace('/', "")),
            false => left != right,
        };
        left.is_local() == right.is_local()
            && !differ(left.source.expose(), right.source.expose())
            && !differ(&left.folder, &right.folder)
    }

    /// The place behind a mount. None if its files end with the task.
    pub(super) fn place(&self, mount: &Mount) -> Option<Place> {
        let (storage, source) = mount.place(self.context.setup);
        let folder = mount.options.other.get("volume-subpath").map_or("", String::as_str);
        let lasts = !matches!(storage, Storage::Container | Storage::AnonymousVolume);
        let name =
            quotations::address(mount, self.context.setup).map_or(source.clone(), |secret| secret.address());
        lasts.then(|| {
            Place { storage, source: Secret::new(source), name, folder: String::new() }.below(folder)
        })
    }

    /// The place of a path in a mount.
    pub(super) fn place_in(&self, mount: &Mount, path: &str) -> Option<Place> {
        let rest = unix_path::relative_to(path, &mount.target);
        Some(self.place(mount)?.below(&rest.unwrap_or_default()))
    }

    /// What the image of `spec` declares about its data. `None` for a job.
    pub(super) fn data_behaviour(&self, spec: &ServiceSpec) -> Option<&'a DataBehaviour> {
        let container = &spec.task.container;
        let data_behaviour =
            self.context.own_data.get(container).or(self.context.setup.data_of(&container.image));
        data_behaviour.filter(|_| !spec.mode.is_job())
    }

    /// True if its data may be lost, both before and after the change.
    pub(super) fn is_cache(&self) -> bool {
        let mut versions = self.before.into_iter().chain([self.after]);
        versions.all(|spec| !data_of(spec, self.context.setup).value.matters())
    }

    /// True if a mount holds data that the image declares, and the service is not a cache.
    pub(super) fn has_declared_data(&self) -> bool {
        !self.is_cache() && self.data_mounts(self.after).iter().any(|data_mount| data_mount.is_declared)
    }

    /// The paths at which the image says that it keeps data.
    pub(super) fn data_paths(&self, spec: &'a ServiceSpec) -> Vec<DataPath<'a>> {
        let (Some(data_behaviour), container) = (self.data_behaviour(spec), &spec.task.container) else {
            return Vec::new();
        };
        let mut paths = data_behaviour.paths_of(container);
        match (paths.first_mut(), data_flag(container).filter(|_| self.known_image().is_some())) {
            (Some(_), Some(path)) if has_digest(path) => paths.clear(),
            (Some(first), Some(path)) => path.clone_into(first),
            _ => {}
        }
        paths
            .into_iter()
            .map(|path| DataPath { data_mount: self.mount_for_data(container, data_behaviour, &path), path })
            .collect()
    }

    /// The mount that keeps what the image writes to `path`: the innermost one above the path, or else one inside it.
    /// `None` if that data ends with the task.
    fn mount_for_data(
        &self,
        container: &'a ContainerSpec,
        data_behaviour: &DataBehaviour,
        path: &str,
    ) -> Option<DataMount<'a>> {
        // A `VOLUME` of the image hides a mount above it.
        let hides = |mount: &Mount, volume: &str| {
            contains(volume, path) && contains(&mount.target, volume) && !is_same_path(&mount.target, volume)
        };
        let above = mount_at(container, path)
            .filter(|mount| !data_behaviour.volumes.iter().any(|volume| hides(mount, volume)));
        let is_inside = |mount: &&Mount| contains(path, &mount.target) && self.seems_to_hold_data(mount);
        let mount = above.or_else(|| container.mounts.iter().find(is_inside))?;
        let mut place = self.place_in(mount, path)?;
        if self.known_image().is_some_and(|image| image.name() == "rabbitmq") {
            place = place.below(&rabbitmq_node(container));
        } else if data_behaviour.per_hostname {
            place = place.below(&container.hostname);
        }
        Some(DataMount { mount, place, is_declared: true })
    }

    /// The writable mounts whose files the next task is likely to need, those with declared data first.
    pub(super) fn data_mounts(&self, spec: &'a ServiceSpec) -> Vec<DataMount<'a>> {
        let mut mounts = self.writable_mounts(spec);
        mounts.retain(|data_mount| data_mount.is_declared || self.seems_to_hold_data(data_mount.mount));
        mounts.retain(|_| data_of(spec, self.context.setup).value.is_protected());
        mounts
    }

    /// The mounts that may hold data and outlast a task, those with declared data first.
    pub(super) fn writable_mounts(&self, spec: &'a ServiceSpec) -> Vec<DataMount<'a>> {
        let declared: Vec<&Mount> =
            self.data_paths(spec).into_iter().filter_map(|path| Some(path.data_mount?.mount)).collect();
        let with_place = |mount: &'a Mount| {
            Some(DataMount { mount, place: self.place(mount)?, is_declared: declared.contains(&mount) })
        };
        let mut mounts: Vec<DataMount<'a>> = WritableMount::all(spec)
            .map(WritableMount::mount)
            .filter(|mount| !is_device(mount))
            .filter_map(with_place)
            .collect();
        mounts.sort_indirect_by_key(|data_mount| !data_mount.is_declared);
        mounts
    }

    fn seems_to_hold_data(&self, mount: &Mount) -> bool {
        let (storage, source) = mount.place(self.context.setup);
        mount.seems_to_hold_data(storage, &source)
            || !mount.read_only && DATA_FILES.iter().any(|ending| mount.target.ends_with(ending))
    }
}
