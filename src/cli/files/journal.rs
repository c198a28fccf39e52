//! A file that grows line by line under its final name, so that an interrupted command loses little.
use std::fs::File;
use std::io::Write;

use super::output::Output;
use super::receipt::Checksum;
use super::transaction::Transaction;
use crate::failure::CliError;
use crate::secrets::Masked;

/// It has no receipt while it grows, because an interruption would look like an edit.
pub(crate) struct Journal {
    output: Output,
    writer: Masked<File>,
}

impl Journal {
    /// Goes on with a file that exists.
    pub(crate) fn open(output: Output) -> Result<Self, CliError> {
        let file = File::options().append(true).open(&output.path);
        let file = file.map_err(|error| CliError::file(&output.path, "write", error))?;
        let mut transaction = Transaction::default();
        transaction.set_receipt(&output, None);
        transaction.commit()?;
        Ok(Journal { output, writer: Masked::new(file) })
    }

    pub(crate) fn append(&mut self, lines: &str) -> Result<(), CliError> {
        let written = self.writer.write_all(lines.as_bytes()).and_then(|()| self.writer.flush());
        written.map_err(|error| CliError::file(&self.output.path, "write", error))
    }

    pub(crate) fn finish(self) -> Result<(), CliError> {
        let checksum = Checksum::of_file(&self.output.path);
        let checksum = checksum.map_err(|error| CliError::file(&self.output.path, "read", error))?;
        let mut transaction = Transaction::default();
        transaction.set_receipt(&self.output, Some(self.output.receipt(checksum)));
        transaction.commit()
    }
}
