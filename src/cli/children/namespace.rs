//! A mount namespace in which the usual paths of Docker's socket lead to another socket.
use std::ffi::OsString;
use std::fs::{self, File};
use std::io;
use std::os::fd::AsRawFd;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};

use nix::mount::{MsFlags, mount};
use nix::sched::{CloneFlags, unshare};
use nix::unistd::{getegid, geteuid};

/// Clients have `docker.sock` in these folders built in. The second one is usually a link to the first.
const RUNTIME_FOLDERS: [&str; 2] = ["/run", "/var/run"];
const SOCKET: &str = "docker.sock";
const NOTHING: Option<&str> = None;

pub(crate) struct Redirection {
    /// Where all paths lead.
    pub(crate) socket: PathBuf,
    /// The sockets of real engines.
    pub(crate) covered: Vec<PathBuf>,
}

impl Redirection {
    pub(super) fn arguments(&self) -> impl Iterator<Item = &PathBuf> {
        std::iter::once(&self.socket).chain(&self.covered)
    }

    pub(super) fn of_arguments(arguments: &[OsString]) -> Option<Self> {
        let (socket, covered) = arguments.split_first()?;
        Some(Redirection { socket: socket.into(), covered: covered.iter().map(PathBuf::from).collect() })
    }

    /// Moves this process into a new namespace. Nothing outside of it changes.
    pub(super) fn enter(&self) -> io::Result<()> {
        new_mount_namespace()?;
        mount(NOTHING, "/", NOTHING, MsFlags::MS_REC | MsFlags::MS_SLAVE, NOTHING)?;

        for real in self.covered.iter().filter(|real| real.exists()) {
            bind(&self.socket, real)?;
        }
        // The socket may be missing here, or be made anew by an engine that restarts. So these folders get a copy of their own.
        let mut folders: Vec<PathBuf> = RUNTIME_FOLDERS.iter().flat_map(fs::canonicalize).collect();
        folders.dedup();
        for folder in folders {
            mirror_without_socket(&folder)?;
            symlink(&self.socket, folder.join(SOCKET))?;
        }
        Ok(())
    }
}

/// Without the right to do so, a user namespace gives it. The user keeps their own ids there.
fn new_mount_namespace() -> io::Result<()> {
    if unshare(CloneFlags::CLONE_NEWNS).is_ok() {
        return Ok(());
    }
    let (user, group) = (geteuid(), getegid());
    unshare(CloneFlags::CLONE_NEWUSER | CloneFlags::CLONE_NEWNS)?;
    fs::write("/proc/self/setgroups", "deny")?;
    fs::write("/proc/self/uid_map", format!("{user} {user} 1"))?;
    fs::write("/proc/self/gid_map", format!("{group} {group} 1"))
}

/// Covers a folder with one in memory, in which each entry but the socket leads to the original.
fn mirror_without_socket(folder: &Path) -> io::Result<()> {
    let handle = File::open(folder)?;
    let original = PathBuf::from(format!("/proc/self/fd/{}", handle.as_raw_fd()));
    let entries = fs::read_dir(folder)?.collect::<io::Result<Vec<_>>>()?;
    mount(Some("tmpfs"), folder, Some("tmpfs"), MsFlags::MS_NOSUID | MsFlags::MS_NODEV, Some("mode=755"))?;

    for name in entries.iter().map(fs::DirEntry::file_name).filter(|name| name != SOCKET) {
        match mirror_entry(&original.join(&name), &folder.join(&name)) {
            // It has been removed meanwhile, or the user could not use it anyway.
            Err(error)
                if matches!(error.kind(), io::ErrorKind::NotFound | io::ErrorKind::PermissionDenied) => {}
            mirrored => mirrored?,
        }
    }
    Ok(())
}

fn mirror_entry(original: &Path, copy: &Path) -> io::Result<()> {
    let kind = original.symlink_metadata()?.file_type();
    if kind.is_symlink() {
        return symlink(fs::read_link(original)?, copy);
    }
    if kind.is_dir() {
        fs::create_dir(copy)?;
    } else {
        File::create_new(copy)?;
    }
    bind(original, copy)
}

fn bind(source: &Path, target: &Path) -> io::Result<()> {
    Ok(mount(Some(source), target, NOTHING, MsFlags::MS_BIND | MsFlags::MS_REC, NOTHING)?)
}
