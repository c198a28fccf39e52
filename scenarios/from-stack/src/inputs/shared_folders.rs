//! The folders that all nodes are assumed to have in common, because they are named after a network file system.
use reports::WritableMount;
use scenarios::profile::names::has_word;
use sim_core::kernel::SortedSet;
use sim_core::model::{ServiceSpec, Setup, Storage};

use crate::assumption::Assumption;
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

/// The code of the assumption.
pub const CODE: &str = "shared-folders";

/// Makes the folders that look shared the same on all nodes, unless the set-up says which ones are. Returns the assumption, if it
/// has made one that can matter.
pub(super) fn assume<'a>(
    setup: &mut Setup,
    specs: impl IntoIterator<Item = &'a ServiceSpec>,
) -> Option<Assumption> {
    if !setup.shared_folders.is_empty() {
        return None;
    }
    let mut folders = SortedSet::new();
    for mount in specs.into_iter().flat_map(WritableMount::all) {
        if let (Storage::HostPath, path) = mount.mount().place(setup) {
            folders.extend(mount_point(&path));
        }
    }
    let names = Names(None).any(&folders)?;
    let subjects: Vec<String> = folders.into_iter().collect();
    setup.shared_folders.clone_from(&subjects);
    let text = format!("Assumed from the name to be shared by all nodes: {names}.");
    (setup.hosts.len() > 1).then_some(Assumption { code: CODE, subjects, text })
}

/// The folder at which a network file system seems to be mounted, for a path inside it: `/mnt/nfs` for `/mnt/nfs/db`.
fn mount_point(path: &str) -> Option<String> {
    // The servers of such file systems keep their own data in `/var/lib`, and in bricks.
    if !path.starts_with('/') || has_word(path, &["brick", "bricks"]) {
        return None;
    }
    let folders: Vec<&str> = path.split('/').take(3).collect();
    let last = match folders.iter().position(|folder| has_word(folder, &SHARED_WORDS)) {
        Some(index) => index,
        None if path.starts_with("/mnt/share") => 2,
        None => return None,
    };
    let folder = folders[..=last].join("/");
    // A template or a variable stands for folders that are not known, and the address of a share can have a password.
    let is_plain = |character: char| character.is_alphanumeric() || "/-_. ".contains(character);
    folder.chars().all(is_plain).then_some(folder)
}
