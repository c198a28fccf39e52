//! Changes a user's own files in place, which keeps their owners, links and extended attributes.
use std::fs::File;
use std::io::{self, Seek, Write};
use std::path::PathBuf;

use scenarios::limits;
use sim_core::kernel::SortIndirect;

use super::lock::wait_for_lock;
use super::paths::canonical;
use super::transaction::Transaction;
use crate::failure::CliError;
use crate::{output, signals};

pub(crate) struct Edit {
    pub(crate) path: PathBuf,
    /// What the file had when the command read it.
    pub(crate) old: Vec<u8>,
    pub(crate) new: Vec<u8>,
}

/// Writes all edits and the other outputs of the command, or none of them.
pub(crate) fn edit_in_place(edits: &[Edit], mut other_outputs: Transaction) -> Result<(), CliError> {
    // All commands lock in one order, so no two wait for each other.
    let mut edits: Vec<&Edit> = edits.iter().collect();
    edits.sort_indirect_by_key(|edit| canonical(&edit.path));
    let mut files = edits.iter().map(|edit| open(edit)).collect::<Result<Vec<_>, _>>()?;
    other_outputs.prepare()?;

    signals::uninterrupted(|| {
        let written = overwrite(&mut files, &edits).and_then(|()| other_outputs.apply());
        written.inspect_err(|_| restore(&mut files, &edits))
    })
}

/// Opens and locks a file for writing, unless it has changed since it was read.
fn open(Edit { path, old, .. }: &Edit) -> Result<File, CliError> {
    if path.metadata().is_ok_and(|data| data.permissions().readonly()) {
        let problem = format!("{} is read-only, so nothing was written", path.display());
        return Err(CliError::refused(problem, "make it writable, or leave out --fix"));
    }
    let file = File::options().read(true).write(true).open(path);
    let file = file.map_err(|error| CliError::file(path, "write", error))?;
    wait_for_lock(&file, path)?;

    let now = limits::STACK_FILE.read(&file).map_err(|error| CliError::file(path, "read", error))?;
    if now != *old {
        return Err(CliError::refused(
            format!("{} has changed meanwhile", path.display()),
            "run the command again",
        ));
    }
    Ok(file)
}

fn overwrite(files: &mut [File], edits: &[&Edit]) -> Result<(), CliError> {
    // Empty lines take the room first, so that a full disk never meets a half-written text.
    for (file, edit) in files.iter_mut().zip(edits) {
        let mut padded = edit.old.clone();
        padded.resize(padded.len().max(edit.new.len()), b'\n');
        set_text(file, &padded).map_err(|error| CliError::file(&edit.path, "write", error))?;
    }
    for (file, edit) in files.iter_mut().zip(edits) {
        set_text(file, &edit.new).map_err(|error| CliError::file(&edit.path, "write", error))?;
    }
    Ok(())
}

/// Gives all files their old text back.
fn restore(files: &mut [File], edits: &[&Edit]) {
    for (file, Edit { path, old, .. }) in files.iter_mut().zip(edits) {
        if set_text(file, old).is_err() && std::fs::read(path).ok().as_ref() != Some(old) {
            output::print_remark(&format!("{} could not be restored: check it", path.display()));
        }
    }
}

fn set_text(file: &mut File, text: &[u8]) -> io::Result<()> {
    file.rewind()?;
    file.write_all(text)?;
    file.set_len(text.len() as u64)?;
    file.sync_all()
}
