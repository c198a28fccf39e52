//! Where the files of a volume or a bind mount really are (spec volumes 2).
use super::containers::spec_of;
use super::{VolumeSite, Volumes};
use crate::model::setup::Setup;
use crate::model::spec::{Mount, MountKind};
use crate::model::{ANONYMOUS_LABEL, DataCopy, LOCAL_DRIVER, Storage, VolumeSpec};

/// The values of the option `type` that mount something from another machine.
const NETWORK_FILE_SYSTEMS: [&str; 9] =
    ["nfs", "nfs3", "nfs4", "cifs", "smb3", "smbfs", "ceph", "glusterfs", "lustre"];
/// A plugin that keeps a volume in the host's folder that the option `mountpoint` names.
const LOCAL_PLUGIN: &str = "local-persist";

impl Volumes {
    /// The copy behind a new volume.
    pub(super) fn copy_of_volume(&self, spec: &VolumeSpec, site: VolumeSite<'_>) -> DataCopy {
        match place_of_volume(spec) {
            (Storage::HostPath, path) => self.copy_of_path(&path, site),
            (Storage::NetworkShare, address) => DataCopy::new(Storage::NetworkShare, None, &address, 0),
            (Storage::Plugin, name) => DataCopy::new(Storage::Plugin, None, &name, self.created),
            (storage, name) => DataCopy::new(storage, Some(site.host), &name, self.created),
        }
    }

    /// The copy in a folder of a host.
    pub(super) fn copy_of_path(&self, path: &str, site: VolumeSite<'_>) -> DataCopy {
        let path = cleaned(path);
        if is_shared_folder(&site.setup.shared_folders, &path) {
            return DataCopy::new(Storage::SharedFolder, None, &path, 0);
        }
        let disk = self.lost_disks.get(&site.host).copied().unwrap_or(0);
        DataCopy::new(Storage::HostPath, Some(site.host), &path, disk)
    }
}

/// The kind of place that holds the files of a volume, and its name, path or address.
fn place_of_volume(spec: &VolumeSpec) -> (Storage, String) {
    let option = |name: &str| spec.options.get(name).map_or("", String::as_str);
    let (kind, device) = (option("type"), option("device"));
    let named_after_volume = |storage| (storage, spec.name.clone());
    if spec.driver.contains(LOCAL_PLUGIN) && !option("mountpoint").is_empty() {
        (Storage::HostPath, cleaned(option("mountpoint")))
    } else if !spec.driver.is_empty() && spec.driver != LOCAL_DRIVER {
        named_after_volume(Storage::Plugin)
    } else if NETWORK_FILE_SYSTEMS.contains(&kind) {
        (Storage::NetworkShare, share(device, option("o")))
    } else if kind == "tmpfs" {
        named_after_volume(Storage::Container)
    } else if device.starts_with('/') {
        (Storage::HostPath, cleaned(device))
    } else if spec.name.is_empty() || spec.labels.contains_key(ANONYMOUS_LABEL) {
        named_after_volume(Storage::AnonymousVolume)
    } else {
        named_after_volume(Storage::NamedVolume)
    }
}

impl Mount {
    /// The kind of place that holds its files on a host that does not have its volume yet, and the name, path or address
    /// of that place. An address has no credentials.
    #[doc(hidden)]
    #[must_use]
    pub fn place(&self, setup: &Setup) -> (Storage, String) {
        let (storage, source) = match self.kind {
            MountKind::Volume => place_of_volume(&spec_of(self)),
            MountKind::Bind => (Storage::HostPath, cleaned(&self.source)),
            MountKind::Cluster => (Storage::Plugin, self.source.clone()),
            MountKind::Tmpfs | MountKind::NamedPipe => (Storage::Container, String::new()),
        };
        let is_shared = storage == Storage::HostPath && is_shared_folder(&setup.shared_folders, &source);
        (if is_shared { Storage::SharedFolder } else { storage }, source)
    }
}

/// True if all hosts see the same files at this path.
pub(crate) fn is_shared_folder(shared: &[String], path: &str) -> bool {
    shared.iter().any(|folder| relative(path, folder).is_some())
}

/// The server and path of a share, such as `10.0.0.5:/export`. It has no credentials, so that reports can show it.
fn share(device: &str, mount_options: &str) -> String {
    let device = device.rsplit_once('@').map_or(device, |(_, address)| address);
    let address = mount_options.split(',').find_map(|option| option.strip_prefix("addr="));
    match (device.split_once(":/"), address) {
        (Some((server, path)), _) => format!("{}:{}", address.unwrap_or(server), cleaned(path)),
        (None, Some(address)) if !device.starts_with("//") => format!("{address}:{}", cleaned(device)),
        (None, _) => device.trim_end_matches('/').to_owned(),
    }
}

/// An absolute path without empty parts, `.` and `..`.
pub(super) fn cleaned(path: &str) -> String {
    let mut parts = Vec::new();
    for part in path.split('/') {
        match part {
            "" | "." => {}
            ".." => drop(parts.pop()),
            name => parts.push(name),
        }
    }
    format!("/{}", parts.join("/"))
}

/// The rest of a path that is a folder or lies below it.
pub(super) fn relative<'a>(path: &'a str, folder: &str) -> Option<&'a str> {
    path.strip_prefix(folder.trim_end_matches('/')).filter(|rest| rest.is_empty() || rest.starts_with('/'))
}
