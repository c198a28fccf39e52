//! What a path leads to: links, pipes, devices and standard output.
use std::fs;
use std::path::{Path, PathBuf};

use stacks::paths::simplified_path;

/// The name of standard input as a scenario, and of standard output as a file.
pub(crate) const STANDARD: &str = "-";

pub(crate) const STANDARD_LABEL: &str = "standard input";

/// What messages call an input that the user has named.
pub(crate) fn label(name: &str) -> &str {
    if name == STANDARD { STANDARD_LABEL } else { name }
}

/// True for `-` and for the names that a system has for standard output.
pub(crate) fn is_standard_output(path: &Path) -> bool {
    [STANDARD, "/dev/stdout", "/dev/fd/1", "/proc/self/fd/1"].iter().any(|name| path == Path::new(name))
}

/// The folder of the file that standard output is redirected to, where the system tells.
pub(crate) fn folder_of_standard_output() -> Option<PathBuf> {
    let file = fs::read_link("/proc/self/fd/1").ok().filter(|file| file.is_file())?;
    file.parent().map(Path::to_owned)
}

/// True for what exists and is neither a file nor a folder: a pipe, a device or a socket.
pub(super) fn is_special(path: &Path) -> bool {
    fs::metadata(path).is_ok_and(|data| !data.is_file() && !data.is_dir())
}

/// The file that a symbolic link leads to, so that the link itself is never replaced.
pub(super) fn target(path: &Path) -> PathBuf {
    const LINKS_MAX: usize = 40;
    let mut path = path.to_owned();
    // For an open pipe, the link in /proc does not contain a path.
    for _ in 0..LINKS_MAX {
        match fs::read_link(&path) {
            Ok(next) if !is_special(&path) => path = path.parent().unwrap_or(Path::new("")).join(next),
            _ => break,
        }
    }
    path
}

/// The folder that contains a path; `.` for a bare name.
pub(super) fn parent(path: &Path) -> &Path {
    path.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

/// The absolute path without links and dots. Unlike [`fs::canonicalize`], it also works for a file that does not exist yet.
pub(crate) fn canonical(path: &Path) -> PathBuf {
    let path = target(path);
    let resolved = match (fs::canonicalize(&path), path.file_name()) {
        (Ok(canonical), _) => canonical,
        (Err(_), Some(name)) => {
            let folder = parent(&path);
            fs::canonicalize(folder).or_else(|_| std::path::absolute(folder)).unwrap_or_default().join(name)
        }
        (Err(_), None) => path.clone(),
    };
    simplified_path(resolved)
}

/// True if two paths lead to the same existing file.
pub(crate) fn is_same_file(first: &Path, second: &Path) -> bool {
    #[cfg(unix)]
    let id = |path: &Path| {
        use std::os::unix::fs::MetadataExt;
        fs::metadata(path).map(|data| (data.dev(), data.ino()))
    };
    #[cfg(not(unix))]
    let id = |path: &Path| fs::canonicalize(path);
    matches!((id(first), id(second)), (Ok(first), Ok(second)) if first == second)
}

/// True if two files are named in the same folder.
pub(crate) fn is_in_same_folder(first: &Path, second: &Path) -> bool {
    let folder = |path: &Path| std::path::absolute(path).ok()?.parent().map(Path::to_owned);
    folder(first) == folder(second)
}
