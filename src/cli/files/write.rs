//! Writes files atomically, and removes those that the program itself has written.
use std::ffi::OsStr;
use std::fs::{self, File};
use std::io::{self, BufWriter, Write};
use std::path::{Path, PathBuf};

use super::checks::check_not_input;
use super::paths::{is_special, is_standard_output, target};
use super::read::head;
use crate::failure::CliError;
use crate::output;

/// Temporary files are called `swarm-sim-PID-N.partial`.
const TEMPORARY_PREFIX: &str = "swarm-sim-";
pub(super) const TEMPORARY_SUFFIX: &str = ".partial";

/// A file that is being written. A regular file gets its name when it is complete; a killed process leaves at most a
/// temporary file. Pipes, devices and standard output are written directly.
pub(crate) struct NewFile {
    path: PathBuf,
    temporary: Option<PathBuf>,
    writer: Box<dyn Write + Send>,
    /// The first failed write. Later ones are skipped.
    error: Option<io::Error>,
}

impl NewFile {
    /// Fails if the file is an input of the command.
    pub(crate) fn create(path: &Path) -> Result<Self, CliError> {
        Self::with_mode(path, 0o666)
    }

    /// The same for a file that, on Unix, only its owner may read.
    pub(crate) fn create_private(path: &Path) -> Result<Self, CliError> {
        Self::with_mode(path, 0o600)
    }

    fn with_mode(path: &Path, mode: u32) -> Result<Self, CliError> {
        if is_standard_output(path) {
            let writer = Box::new(BufWriter::new(io::stdout()));
            return Ok(NewFile { path: path.to_owned(), temporary: None, writer, error: None });
        }
        check_not_input(path)?;
        let path = target(path);
        let opened = match is_special(&path) {
            true => File::options().write(true).open(&path).map(|file| (file, None)),
            false => create_temporary(&path, mode).map(|(file, temporary)| (file, Some(temporary))),
        };
        let (file, temporary) = opened.map_err(|error| CliError::file(&path, "write", error))?;
        Ok(NewFile { path, temporary, writer: Box::new(BufWriter::new(file)), error: None })
    }

    pub(crate) fn write(&mut self, text: &str) {
        self.write_bytes(text.as_bytes());
    }

    pub(crate) fn write_bytes(&mut self, bytes: &[u8]) {
        if self.error.is_none() {
            self.error = self.writer.write_all(bytes).err();
        }
    }

    /// Fails if a write has failed, so that long work can stop early.
    pub(crate) fn check(&self) -> Result<(), CliError> {
        let Some(error) = &self.error else { return Ok(()) };
        Err(CliError::file(&self.path, "write", io::Error::new(error.kind(), error.to_string())))
    }

    /// Completes the file.
    pub(crate) fn finish(mut self) -> Result<(), CliError> {
        let written = self.error.take().map_or(Ok(()), Err).and_then(|()| self.writer.flush());
        let finished = match &self.temporary {
            Some(temporary) => written.and_then(|()| fs::rename(temporary, &self.path)),
            None => output::ignore_closed_pipe(written),
        };
        finished.map_err(|error| CliError::file(&self.path, "write", error))?;
        self.temporary = None;
        Ok(())
    }
}

impl Drop for NewFile {
    fn drop(&mut self) {
        if let Some(temporary) = &self.temporary {
            let _ = fs::remove_file(temporary);
        }
    }
}

/// Creates a file in the folder of `path`, under a name that is not in use.
fn create_temporary(path: &Path, mode: u32) -> io::Result<(File, PathBuf)> {
    let mut options = File::options();
    options.write(true).create_new(true);
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, mode);
    #[cfg(not(unix))]
    let _ = mode;
    let (process, mut number) = (std::process::id(), 0_u64);
    loop {
        let temporary =
            path.with_file_name(format!("{TEMPORARY_PREFIX}{process}-{number}{TEMPORARY_SUFFIX}"));
        match options.open(&temporary) {
            Err(error) if error.kind() == io::ErrorKind::AlreadyExists => number += 1,
            file => return Ok((file?, temporary)),
        }
    }
}

/// True for the file name of a temporary file of this program.
pub(crate) fn is_temporary(name: impl AsRef<OsStr>) -> bool {
    let name = name.as_ref().to_string_lossy();
    let numbers = name.strip_prefix(TEMPORARY_PREFIX).and_then(|rest| rest.strip_suffix(TEMPORARY_SUFFIX));
    let numbers = numbers.and_then(|numbers| numbers.split_once('-'));
    numbers.is_some_and(|(process, number)| process.parse::<u32>().is_ok() && number.parse::<u64>().is_ok())
}

/// Writes a whole file.
pub(crate) fn write(path: &Path, text: &str) -> Result<(), CliError> {
    write_with(path, |out| out.write_all(text.as_bytes()))
}

/// The same for content that a function writes piece by piece.
pub(crate) fn write_with(
    path: &Path,
    content: impl FnOnce(&mut dyn Write) -> io::Result<()>,
) -> Result<(), CliError> {
    let mut file = NewFile::create(path)?;
    file.error = content(&mut file.writer).err();
    file.finish()
}

/// Removes a file if it exists.
pub(crate) fn remove(path: &Path) -> Result<(), CliError> {
    match fs::remove_file(path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(CliError::file(path, "remove", error)),
        _ => Ok(()),
    }
}

/// Removes a chart that an earlier run has left. Any other file of that name stays.
pub(crate) fn remove_chart(path: &Path) -> Result<(), CliError> {
    if is_chart(path) { remove(path) } else { Ok(()) }
}

/// True for a file that begins as the charts of all versions do: with the `svg` element and a white background.
pub(super) fn is_chart(path: &Path) -> bool {
    let head = head(path);
    let mut lines = head.lines();
    lines.next().is_some_and(|line| line.starts_with("<svg width=\""))
        && lines.next().is_some_and(|line| {
            line.starts_with("<rect x=\"0\" y=\"0\" ")
                && line.ends_with(" opacity=\"1\" fill=\"#FFFFFF\" stroke=\"none\"/>")
        })
}
