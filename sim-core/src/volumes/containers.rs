//! What a container mounts, from its creation until its removal (spec volumes 1, 2).
use std::fmt;

use super::objects::{VolumeKey, is_same_driver};
use super::storage::{cleaned, relative};
use super::uses::{DataUse, uses_of};
use super::{VolumeSite, Volumes};
use crate::kernel::SimTime;
use crate::model::spec::{Mount, MountKind};
use crate::model::{DataCertainty, DataCopy, DataEvent, HostId, Storage, Task, TaskId, Volume, VolumeSpec};

/// The file system of a container.
#[derive(Clone)]
pub(super) struct ContainerMounts {
    host: HostId,
    is_standalone: bool,
    /// What lies outside all mounts.
    own: DataCopy,
    /// The mounts of the service in their order, then the volumes of the image.
    pub(super) mounts: Vec<Mounted>,
    /// Where its program writes.
    pub(super) uses: Vec<DataUse>,
    /// True while a process has its data open.
    pub(super) is_open: bool,
}

/// This text is a part of the state hash.
impl fmt::Debug for ContainerMounts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Whether a container has a service follows from its task.
        let ContainerMounts { host, is_standalone: _, own, mounts, uses, is_open } = self;
        let mut text = f.debug_struct("ContainerMounts");
        text.field("host", host).field("own", own).field("mounts", mounts).field("uses", uses);
        text.field("is_open", is_open).finish()
    }
}

/// One mount of a container.
#[derive(Clone, Debug)]
pub(super) struct Mounted {
    pub(super) target: String,
    pub(super) copy: DataCopy,
    volume: Option<VolumeKey>,
    /// True if its volume was created for this container, and is removed with it.
    pub(super) is_anonymous: bool,
}

impl ContainerMounts {
    /// The innermost mount that contains a path, with its position.
    pub(super) fn mount_at(&self, path: &str) -> Option<(usize, &Mounted)> {
        let above =
            self.mounts.iter().enumerate().filter(|(_, mount)| relative(path, &mount.target).is_some());
        above.max_by_key(|(_, mount)| mount.target.len())
    }

    /// The copy at a path.
    pub(super) fn copy_at(&self, path: &str) -> DataCopy {
        match self.mount_at(path) {
            Some((_, mount)) => mount.copy.below(relative(path, &mount.target).unwrap_or_default()),
            None => self.own.below(path),
        }
    }
}

impl Volumes {
    /// The copy that the container of a task sees at a path. `None` if there is no container, or if it has no mounts and its
    /// image does not describe its data.
    #[must_use]
    pub fn copy_at(&self, task: TaskId, path: &str) -> Option<DataCopy> {
        Some(self.containers.get(&task)?.copy_at(&cleaned(path)))
    }

    /// True if the container of a task has mounts or data.
    pub(crate) fn has_container(&self, task: TaskId) -> bool {
        !self.containers.is_empty() && self.containers.contains_key(&task)
    }

    /// The volumes of a task's container, each with the position and the target of its mount.
    pub(crate) fn mounted_by(&self, task: TaskId) -> impl Iterator<Item = (usize, &str, &Volume)> {
        let mounts = self.containers.get(&task).into_iter().flat_map(|container| &container.mounts);
        mounts.enumerate().filter_map(|(position, mount)| {
            Some((position, mount.target.as_str(), self.volumes.get(mount.volume.as_ref()?)?))
        })
    }

    /// Creates the volumes that a new container lacks, and mounts them. `mounts` have their templates expanded.
    pub(crate) fn create_container(
        &mut self,
        task: &Task,
        mounts: &[Mount],
        hostname: &dyn Fn() -> String,
        site: VolumeSite<'_>,
    ) {
        self.remove_container(task.id, true, site.now);
        let behaviour = site.setup.data_or_variables_of(&task.spec.container.image);
        self.takes_part |= behaviour.is_some_and(|data| data.applies_to(&task.spec.container));
        let certainty = if behaviour.is_some() { DataCertainty::Declared } else { DataCertainty::Likely };
        let own = DataCopy::new(Storage::Container, Some(site.host), &task.id.container_id(site.seed), 0);
        let mut container = ContainerMounts {
            host: site.host,
            is_standalone: task.service.is_none(),
            own,
            mounts: Vec::new(),
            uses: Vec::new(),
            is_open: false,
        };
        for mount in mounts {
            let target = cleaned(&mount.target);
            let plain = |copy| Mounted { target: target.clone(), copy, volume: None, is_anonymous: false };
            let mut mounted = match mount.kind {
                MountKind::Volume => self.mount(task.id, &target, spec_of(mount), certainty, site),
                MountKind::Bind => plain(self.copy_of_path(&mount.source, site)),
                MountKind::Tmpfs | MountKind::NamedPipe | MountKind::Cluster => {
                    plain(container.own.below(&target))
                }
            };
            // A volume in memory is empty whenever it is mounted anew.
            if mounted.copy.storage == Storage::Container {
                mounted.copy = container.own.below(&target);
            } else if let Some(folder) = mount.options.other.get("volume-subpath") {
                mounted.copy = mounted.copy.below(folder);
            }
            container.mounts.push(mounted);
        }
        for target in behaviour.into_iter().flat_map(|behaviour| &behaviour.volumes) {
            let target = cleaned(target);
            if container.mounts.iter().all(|mount| mount.target != target) {
                container.mounts.push(self.mount(task.id, &target, VolumeSpec::default(), certainty, site));
            }
        }
        container.uses = uses_of(task, behaviour, &container, site.host, hostname);
        self.containers.insert(task.id, container);
    }

    /// Mounts a volume, which is created if the engine does not know it.
    fn mount(
        &mut self,
        task: TaskId,
        target: &str,
        spec: VolumeSpec,
        certainty: DataCertainty,
        site: VolumeSite<'_>,
    ) -> Mounted {
        let is_anonymous = spec.name.is_empty();
        let spec = self.named(spec, site);
        let (key, event) = match self.find(&spec.name, site) {
            Some((key, known)) => {
                let (volume, driver) = (spec.name.as_str().into(), known.spec.driver.as_str());
                let event = if !spec.driver.is_empty() && !is_same_driver(&spec.driver, driver) {
                    Some(DataEvent::OtherDriver { volume, driver: driver.into() })
                } else {
                    let differs = !spec.options.is_empty() && spec.options != known.spec.options;
                    differs.then_some(DataEvent::OptionsIgnored { volume, created_at: known.created_at })
                };
                (key, event)
            }
            None => {
                let is_plain = spec.driver.is_empty() && spec.options.is_empty();
                let shared_on = self.shared_on.get(&spec.name).copied().filter(|_| is_plain);
                (self.insert(spec, site), shared_on.map(|shared_on| DataEvent::NotShared { shared_on }))
            }
        };
        let volume = self.volumes.get_mut(&key).expect("it was found or created");
        volume.containers.insert(task);
        let copy = volume.copy.clone();
        if let Some(event) = event {
            self.note(site.now, certainty, task, &copy, event);
        }
        Mounted { target: target.to_owned(), copy, volume: Some(key), is_anonymous }
    }

    /// Removes a container. The agent removes its anonymous volumes too; `docker rm` leaves them.
    pub(crate) fn remove_container(&mut self, task: TaskId, with_volumes: bool, now: SimTime) {
        self.close(task, now);
        let Some(container) = self.containers.remove(&task) else { return };
        let mut lost = self.copies_in(&container.own);
        for mount in container.mounts {
            let Some(key) = mount.volume else { continue };
            let Some(volume) = self.volumes.get_mut(&key) else { continue };
            volume.containers.remove(&task);
            if with_volumes && mount.is_anonymous && volume.containers.is_empty() {
                lost.extend(self.take(&key));
            }
        }
        self.destroy(lost, None);
    }

    /// Removes the containers of all tasks on a host, and leaves their volumes.
    pub(crate) fn forget_containers(&mut self, host: HostId, now: SimTime) {
        let on_host = self
            .containers
            .iter()
            .filter(|(_, container)| container.host == host && !container.is_standalone);
        for task in on_host.map(|(task, _)| *task).collect::<Vec<_>>() {
            self.remove_container(task, false, now);
        }
    }
}

/// The volume that a mount asks for.
pub(super) fn spec_of(mount: &Mount) -> VolumeSpec {
    VolumeSpec {
        name: mount.source.clone(),
        driver: mount.driver.clone(),
        options: mount.options.driver.clone(),
        labels: mount.options.labels.clone(),
    }
}
