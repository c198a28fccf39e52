//! Writes files atomically, and never overwrites files that the program did not write.
use std::fs::{self, File};
use std::io::{self, BufWriter, Write};
use std::path::{Path, PathBuf};

use crate::failure::CliError;
use crate::source::STANDARD;

/// The start of `metrics.json`, which identifies a folder with a report.
const REPORT_MARK: &str = "{\n  \"schema\": \"swarm-sim/metrics/";

/// A file that is being written. A regular file gets its name when it is complete; an interrupted run leaves at most
/// `<name>.partial`. Pipes, devices and standard output are written directly.
pub(crate) struct NewFile {
    path: PathBuf,
    partial: Option<PathBuf>,
    writer: Box<dyn Write>,
    /// The first failed write. Later ones are skipped.
    error: Option<io::Error>,
}

impl NewFile {
    pub(crate) fn create(path: &Path) -> Result<Self, CliError> {
        if is_standard_output(path) {
            let writer = Box::new(BufWriter::new(io::stdout()));
            return Ok(NewFile { path: path.to_owned(), partial: None, writer, error: None });
        }
        let path = target(path);
        let failure = |path: &Path| {
            let path = path.to_owned();
            move |error| CliError::file(&path, "write", error)
        };
        if is_special(&path) {
            let file = File::options().write(true).open(&path).map_err(failure(&path))?;
            return Ok(NewFile { path, partial: None, writer: Box::new(BufWriter::new(file)), error: None });
        }
        let mut partial = path.as_os_str().to_owned();
        partial.push(".partial");
        let partial = PathBuf::from(partial);
        let file = File::create(&partial).map_err(failure(&partial))?;
        Ok(NewFile { path, partial: Some(partial), writer: Box::new(BufWriter::new(file)), error: None })
    }

    pub(crate) fn write(&mut self, text: &str) {
        if self.error.is_none() {
            self.error = self.writer.write_all(text.as_bytes()).err();
        }
    }

    /// Completes the file.
    pub(crate) fn finish(mut self) -> Result<(), CliError> {
        let written = self.error.take().map_or(Ok(()), Err).and_then(|()| self.writer.flush());
        let Some(partial) = self.partial else {
            // The reader of a pipe can close it early.
            let is_closed = |error: &io::Error| error.kind() == io::ErrorKind::BrokenPipe;
            return written.map_err(|error| match is_closed(&error) {
                true => CliError::BrokenPipe,
                false => CliError::file(&self.path, "write", error),
            });
        };
        let named = written.and_then(|()| fs::rename(&partial, &self.path));
        named.map_err(|error| {
            let _ = fs::remove_file(&partial);
            CliError::file(&self.path, "write", error)
        })
    }
}

/// True for `-` and for the names that a system has for standard output.
pub(crate) fn is_standard_output(path: &Path) -> bool {
    [STANDARD, "/dev/stdout", "/dev/fd/1", "/proc/self/fd/1"].iter().any(|name| path == Path::new(name))
}

/// True for what exists and is neither a file nor a folder: a pipe, a device or a socket.
fn is_special(path: &Path) -> bool {
    fs::metadata(path).is_ok_and(|data| !data.is_file() && !data.is_dir())
}

/// The file that a symbolic link leads to, so that the link itself is never replaced.
fn target(path: &Path) -> PathBuf {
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

/// True if two paths lead to the same file.
fn is_same_file(one: &Path, other: &Path) -> bool {
    #[cfg(unix)]
    {
        use std::os::unix::fs::MetadataExt;
        let id = |path| fs::metadata(path).map(|data| (data.dev(), data.ino()));
        matches!((id(one), id(other)), (Ok(one), Ok(other)) if one == other)
    }
    #[cfg(not(unix))]
    {
        matches!((fs::canonicalize(one), fs::canonicalize(other)), (Ok(one), Ok(other)) if one == other)
    }
}

/// True if two files are named in the same folder.
pub(crate) fn is_in_same_folder(first: &Path, second: &Path) -> bool {
    let folder = |path: &Path| std::path::absolute(path).ok()?.parent().map(Path::to_owned);
    folder(first) == folder(second)
}

/// Writes a whole file.
pub(crate) fn write(path: &Path, text: &str) -> Result<(), CliError> {
    let mut file = NewFile::create(path)?;
    file.write(text);
    file.finish()
}

/// Removes a file if it exists.
pub(crate) fn remove(path: &Path) -> Result<(), CliError> {
    match fs::remove_file(path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(CliError::file(path, "remove", error)),
        _ => Ok(()),
    }
}

/// Rejects an output file that exists, unless `force` is set, a folder that does not exist, and the scenario itself.
pub(crate) fn check_trace(path: &Path, scenario: &str, force: bool) -> Result<(), CliError> {
    if is_standard_output(path) || is_special(path) {
        return Ok(());
    }
    if path.is_dir() {
        return Err(CliError::refused(format!("{} is a folder", path.display()), "give the name of a file"));
    }
    let scenario = if scenario == STANDARD { "/dev/stdin" } else { scenario };
    if is_same_file(path, Path::new(scenario)) {
        let problem = format!("{} is the scenario itself", path.display());
        return Err(CliError::refused(problem, "choose another file"));
    }
    // A link may lead to an empty file that was made for the trace.
    let is_free = path.is_symlink() && fs::metadata(path).is_ok_and(|data| data.len() == 0);
    if path.exists() && !is_free && !force {
        let problem = format!("{} already exists", path.display());
        return Err(CliError::refused(problem, "use --force to replace it"));
    }
    check_parent(&target(path))
}

/// Rejects a folder with files that are not part of a report, unless `force` is set.
pub(crate) fn check_report(folder: &Path, names: &[&str], force: bool) -> Result<(), CliError> {
    if folder.exists() && !folder.is_dir() {
        let problem = format!("{} is not a folder", folder.display());
        return Err(CliError::refused(problem, "choose a folder for the report"));
    }
    if !folder.exists() {
        return check_parent(folder);
    }
    if force || is_report(folder, names).map_err(|error| CliError::file(folder, "read", error))? {
        return Ok(());
    }
    let problem = format!("{} contains files that are not part of a report", folder.display());
    Err(CliError::refused(problem, "choose another folder, or use --force to write the report there anyway"))
}

fn is_report(folder: &Path, names: &[&str]) -> io::Result<bool> {
    let mut is_empty = true;
    for entry in fs::read_dir(folder)? {
        is_empty = false;
        let name = entry?.file_name();
        if !names.iter().any(|known| name == *known) {
            return Ok(false);
        }
    }
    let metrics = fs::read_to_string(folder.join("metrics.json"));
    Ok(is_empty || metrics.is_ok_and(|text| text.starts_with(REPORT_MARK)))
}

fn check_parent(path: &Path) -> Result<(), CliError> {
    let parent = path.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."));
    if parent.is_dir() {
        return Ok(());
    }
    let problem = format!("the folder {} does not exist", parent.display());
    Err(CliError::refused(problem, "create it first"))
}
