//! Writes one file atomically.
use std::fs::{self, File};
use std::io::{self, BufWriter, Write};
use std::path::{Path, PathBuf};

use super::checks::{check_not_folder, check_not_input};
use super::paths::{is_special, is_standard_output, target};
use super::temporary::{Access, Temporary};
use crate::failure::CliError;
use crate::{output, signals};

/// A file that is being written. A regular file gets its name when it is complete. Pipes, devices and standard output are
/// written directly.
pub(crate) struct NewFile {
    path: PathBuf,
    writer: Box<dyn Write + Send>,
    temporary: Option<Temporary>,
    /// The first failed write. Later ones are skipped.
    error: Option<io::Error>,
}

/// A complete file that still has its temporary name.
pub(super) struct StagedFile {
    /// The name that it is to get.
    pub(super) path: PathBuf,
    temporary: Temporary,
}

impl NewFile {
    /// Begins a file, which keeps the permissions of the one that it replaces. Fails for an input of the command.
    pub(crate) fn create(path: &Path) -> Result<Self, CliError> {
        Self::with_access(path, Access::Default)
    }

    /// Begins a file that, on Unix, only its owner may read. Fails for an input of the command.
    pub(crate) fn create_private(path: &Path) -> Result<Self, CliError> {
        Self::with_access(path, Access::OwnerOnly)
    }

    fn with_access(path: &Path, access: Access) -> Result<Self, CliError> {
        if is_standard_output(path) {
            let writer = Box::new(BufWriter::new(io::stdout()));
            return Ok(NewFile { path: path.to_owned(), temporary: None, writer, error: None });
        }
        check_not_input(path)?;
        check_not_folder(path)?;
        let path = target(path);
        let opened = match is_special(&path) {
            true => File::options().write(true).open(&path).map(|file| (None, file)),
            false => create_replacement(&path, access).map(|(temporary, file)| (Some(temporary), file)),
        };
        let (temporary, file) = opened.map_err(|error| CliError::file(&path, "write", error))?;
        Ok(NewFile { path, temporary, writer: Box::new(BufWriter::new(file)), error: None })
    }

    pub(crate) fn write(&mut self, text: &str) {
        self.write_with(|out| out.write_all(text.as_bytes()));
    }

    pub(super) fn write_with(&mut self, content: impl FnOnce(&mut dyn Write) -> io::Result<()>) {
        if self.error.is_none() {
            self.error = content(&mut self.writer).err();
        }
    }

    /// Fails if a write has failed, so that long work can stop early.
    pub(crate) fn check(&self) -> Result<(), CliError> {
        let Some(error) = &self.error else { return Ok(()) };
        Err(CliError::file(&self.path, "write", io::Error::new(error.kind(), error.to_string())))
    }

    /// Completes the file, and gives it its name.
    pub(crate) fn finish(self) -> Result<(), CliError> {
        self.stage()?.map_or(Ok(()), StagedFile::rename)
    }

    /// Completes and closes the file. `None` if it was written directly.
    pub(super) fn stage(mut self) -> Result<Option<StagedFile>, CliError> {
        let written = self.error.map_or_else(|| self.writer.flush(), Err);
        let written = if self.temporary.is_some() { written } else { output::ignore_closed_pipe(written) };
        written.map_err(|error| CliError::file(&self.path, "write", error))?;
        Ok(self.temporary.map(|temporary| StagedFile { path: self.path, temporary }))
    }
}

impl StagedFile {
    /// Gives the file its name, in place of any file that has it.
    pub(super) fn rename(self) -> Result<(), CliError> {
        let StagedFile { path, temporary } = self;
        signals::uninterrupted(|| {
            fs::rename(temporary.path(), &path).map_err(|error| CliError::file(&path, "write", error))?;
            temporary.keep();
            Ok(())
        })
    }
}

/// Creates the temporary file that will become `path`. A file that the user has made private stays so.
fn create_replacement(path: &Path, access: Access) -> io::Result<(Temporary, File)> {
    match fs::metadata(path) {
        Ok(old) if cfg!(unix) && access == Access::Default => {
            let (temporary, file) = Temporary::file_beside(path, Access::OwnerOnly)?;
            // Some file systems have no permissions.
            let _ = file.set_permissions(old.permissions());
            Ok((temporary, file))
        }
        _ => Temporary::file_beside(path, access),
    }
}

/// Writes a whole file.
pub(crate) fn write(path: &Path, text: &str) -> Result<(), CliError> {
    let mut file = NewFile::create(path)?;
    file.write(text);
    file.finish()
}
