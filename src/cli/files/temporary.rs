//! Files and folders that are removed when their value is dropped, or when a signal ends the process.
//!
//! Each constructor fails if its path exists, so nothing is removed that this process has not created.
use std::ffi::OsStr;
use std::fs::{self, DirBuilder, File};
use std::hash::{BuildHasher, RandomState};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU64, Ordering};

use super::paths::canonical;
use crate::signals::{self, Cleanup};

/// Temporary files are called `swarm-sim-PID-N.partial`.
const PREFIX: &str = "swarm-sim-";
const TEMPORARY_SUFFIX: &str = ".partial";

/// Who may use a new file or folder, on Unix.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Access {
    /// The umask decides.
    Default,
    OwnerOnly,
}

/// A path that this process has created, and will remove.
pub(crate) struct Temporary {
    path: PathBuf,
    removal: Cleanup,
}

impl Temporary {
    /// A private folder among the temporary files of the system. It is removed with all its contents.
    pub(crate) fn scratch_folder() -> io::Result<Self> {
        let create = |path: &Path| create_folder(path, Access::OwnerOnly);
        Self::create(canonical(&random_temporary_path()), create, remove_tree).map(|(folder, ())| folder)
    }

    /// A folder into which the user may put files too. It is removed only if it is empty.
    pub(crate) fn folder(path: &Path, access: Access) -> io::Result<Self> {
        let create = |path: &Path| create_folder(path, access);
        Self::create(path.to_owned(), create, |path| fs::remove_dir(path)).map(|(folder, ())| folder)
    }

    /// A listening socket. A file that has taken its place meanwhile is not removed.
    #[cfg(unix)]
    pub(crate) fn socket(path: &Path) -> io::Result<(Self, tokio::net::UnixListener)> {
        use std::os::unix::fs::FileTypeExt;
        let remove = |path: &Path| {
            if path.symlink_metadata()?.file_type().is_socket() { fs::remove_file(path) } else { Ok(()) }
        };
        Self::create(path.to_owned(), |path| tokio::net::UnixListener::bind(path), remove)
    }

    /// An empty file in the folder of `neighbour`, so that it can be renamed to that.
    pub(super) fn file_beside(neighbour: &Path, access: Access) -> io::Result<(Self, File)> {
        static NEXT_NUMBER: AtomicU64 = AtomicU64::new(0);
        let mut options = File::options();
        options.write(true).create_new(true);
        if access == Access::OwnerOnly {
            #[cfg(unix)]
            std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
        }
        loop {
            let number = NEXT_NUMBER.fetch_add(1, Ordering::Relaxed);
            let name = format!("{PREFIX}{}-{number}{TEMPORARY_SUFFIX}", std::process::id());
            let path = neighbour.with_file_name(name);
            match Self::create(path, |path| options.open(path), |path| fs::remove_file(path)) {
                Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {}
                created => return created,
            }
        }
    }

    fn create<T>(
        path: PathBuf,
        create: impl FnOnce(&Path) -> io::Result<T>,
        remove: fn(&Path) -> io::Result<()>,
    ) -> io::Result<(Self, T)> {
        signals::uninterrupted(|| {
            let handle = create(&path)?;
            let created = path.clone();
            let removal = Cleanup::new(move || drop(remove(&created)));
            Ok((Temporary { path, removal }, handle))
        })
    }

    pub(crate) fn path(&self) -> &Path {
        &self.path
    }

    /// Cancels the removal.
    pub(super) fn keep(self) {
        self.removal.cancel();
    }
}

/// A path among the temporary files of the system that nobody can guess. It is short enough for a folder of sockets.
pub(crate) fn random_temporary_path() -> PathBuf {
    std::env::temp_dir().join(format!("{PREFIX}{:08x}", RandomState::new().hash_one(()) >> 32))
}

fn create_folder(path: &Path, access: Access) -> io::Result<()> {
    folder_builder(access).create(path)
}

pub(super) fn folder_builder(access: Access) -> DirBuilder {
    let mut builder = DirBuilder::new();
    if access == Access::OwnerOnly {
        #[cfg(unix)]
        std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    }
    builder
}

/// Removes a folder with its contents, even if another program has made read-only folders in it. Follows no links.
fn remove_tree(folder: &Path) -> io::Result<()> {
    if fs::remove_dir_all(folder).is_ok() {
        return Ok(());
    }
    #[cfg(unix)]
    fs::set_permissions(folder, std::os::unix::fs::PermissionsExt::from_mode(0o700))?;
    for entry in fs::read_dir(folder)?.flatten() {
        // What belongs to another user, such as root in a container, must not keep the rest from being removed.
        let _ = match entry.file_type().is_ok_and(|kind| kind.is_dir()) {
            true => remove_tree(&entry.path()),
            false => fs::remove_file(entry.path()),
        };
    }
    fs::remove_dir(folder)
}

/// True for the file name of a temporary file of this program.
pub(crate) fn is_temporary(name: impl AsRef<OsStr>) -> bool {
    creator(name.as_ref()).is_some()
}

/// True for a temporary file whose process was killed. Always false on a system without `/proc`, which cannot tell.
pub(super) fn is_abandoned(path: &Path) -> bool {
    let Some(process) = path.file_name().and_then(creator) else { return false };
    let program_of_creator = fs::read(format!("/proc/{process}/comm")).ok();
    fs::read("/proc/self/comm").is_ok_and(|program| Some(program) != program_of_creator)
}

/// The process ID in the name of a temporary file.
fn creator(name: &OsStr) -> Option<u32> {
    let (process, number) =
        name.to_str()?.strip_prefix(PREFIX)?.strip_suffix(TEMPORARY_SUFFIX)?.split_once('-')?;
    number.parse::<u64>().ok().and(process.parse().ok())
}
