//! The paths that every Docker host has.
use super::unix_path::is_within;

/// The folders whose contents on a real host are not known.
pub const SYSTEM_FOLDERS: [&str; 11] =
    ["/bin", "/boot", "/dev", "/etc", "/lib", "/proc", "/run", "/sbin", "/sys", "/usr", "/var"];
/// The other folders that every host has. They are empty.
pub const EMPTY_FOLDERS: [&str; 7] = ["/", "/home", "/media", "/mnt", "/opt", "/srv", "/tmp"];
/// What the engine and the system keep in the system's folders, and services often mount.
const STANDARD_PATHS: [&str; 6] = [
    "/etc/localtime",
    "/run/docker.sock",
    "/var/lib/docker/containers",
    "/var/lib/docker/volumes",
    "/var/log",
    "/var/run/docker.sock",
];

/// True for a path in a folder of the system. It may or may not exist.
#[must_use]
pub fn is_of_system(path: &str) -> bool {
    SYSTEM_FOLDERS.iter().any(|folder| is_within(path, folder))
}

/// True for a path that certainly exists on every host.
#[must_use]
pub fn is_on_every_host(path: &str) -> bool {
    let mut existing = SYSTEM_FOLDERS.iter().chain(&EMPTY_FOLDERS).chain(&STANDARD_PATHS);
    existing.any(|known| is_within(known, path))
}
