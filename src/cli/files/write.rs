//! Writes one file under a temporary name.
use std::fs::{self, File};
use std::io::{self, BufWriter, Write};
use std::path::{Path, PathBuf};

use super::output::{Content, Output};
use super::paths::{is_special, is_standard_output, target};
use super::temporary::{Access, Temporary};
use crate::failure::CliError;
use crate::output;
use crate::secrets::{self, Masked};

/// A file that is being written. A regular file gets its name from a transaction. Pipes, devices and standard output are
/// written directly.
pub(crate) struct NewFile {
    output: Output,
    writer: Box<dyn Write + Send>,
    temporary: Option<Temporary>,
    /// The first failed write. Later ones are skipped.
    error: Option<io::Error>,
}

/// A complete file that still has its temporary name.
pub(super) struct StagedFile {
    pub(super) output: Output,
    /// The name that it is to get: that of the output, after any links.
    pub(super) path: PathBuf,
    pub(super) temporary: Temporary,
}

impl NewFile {
    /// Begins a file that is written piece by piece. Fails if something is in its way.
    pub(crate) fn create(output: Output) -> Result<Self, CliError> {
        output.check()?;
        // Nobody knows yet what a replay will contain.
        let is_private = matches!(output.content, Content::Private | Content::Replay);
        NewFile::open(output, is_private)
    }

    /// A whole file, with its receipt if that goes inside.
    pub(super) fn of_text(output: Output, text: &str) -> Result<Self, CliError> {
        let is_private = match output.content {
            Content::Private => true,
            Content::Replay => secrets::are_in(text),
            Content::Displayed | Content::Public => false,
        };
        let text = output.stamped(text);
        let mut file = NewFile::open(output, is_private)?;
        file.write(&text);
        Ok(file)
    }

    /// A file that is not private keeps the permissions of the one that it replaces.
    pub(super) fn open(output: Output, is_private: bool) -> Result<Self, CliError> {
        let path = target(&output.path);
        let failure = |error| CliError::file(&path, "write", error);
        let (temporary, writer): (_, Box<dyn Write + Send>) = if is_standard_output(&output.path) {
            if is_private {
                output::protect_standard_output();
            }
            (None, Box::new(io::stdout()))
        } else if is_special(&path) {
            (None, Box::new(File::options().write(true).open(&path).map_err(failure)?))
        } else {
            let access = if is_private { Access::OwnerOnly } else { Access::Default };
            let (temporary, file) = create_replacement(&path, access).map_err(failure)?;
            (Some(temporary), Box::new(file))
        };

        let writer: Box<dyn Write + Send> = match output.content {
            Content::Displayed => Box::new(Masked::new(writer)),
            Content::Replay | Content::Private | Content::Public => Box::new(BufWriter::new(writer)),
        };
        Ok(NewFile { output, temporary, writer, error: None })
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
        Err(CliError::file(&self.output.path, "write", io::Error::new(error.kind(), error.to_string())))
    }

    /// Completes and closes the file. `None` if it was written directly.
    pub(super) fn stage(mut self) -> Result<Option<StagedFile>, CliError> {
        let written = self.error.map_or_else(|| self.writer.flush(), Err);
        let written = if self.temporary.is_some() { written } else { output::ignore_closed_pipe(written) };
        let path =
            if self.temporary.is_some() { target(&self.output.path) } else { self.output.path.clone() };
        written.map_err(|error| CliError::file(&path, "write", error))?;
        Ok(self.temporary.map(|temporary| StagedFile { output: self.output, path, temporary }))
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
