//! `swarm-sim plan --fix`: writes the advice of a plan into the stack files.
use std::fs::File;
use std::io::{self, Seek, Write};
use std::path::Path;

use plans::{FixedFiles, PlanOptions, PlanReport, Question};
use scenarios::limits;
use stacks::StackFile;

use super::plan::guarded;
use crate::failure::CliError;
use crate::files::{STANDARD, Transaction, is_same_file, read_regular};
use crate::{output, progress, signals};

/// Refuses what cannot be edited, before anything is read.
pub(crate) fn check<'a>(names: impl IntoIterator<Item = &'a String>) -> Result<(), CliError> {
    let is_stream = |name: &&String| {
        *name == STANDARD
            || name.starts_with("/dev/") && !name.starts_with("/dev/shm/")
            || Path::new(name).metadata().is_ok_and(|data| !data.is_file() && !data.is_dir())
    };
    match names.into_iter().find(is_stream) {
        Some(_) => Err(CliError::refused(
            "--fix cannot edit standard input or a pipe",
            "give the path of the stack file",
        )),
        None => Ok(()),
    }
}

/// True if the advice for a stack goes into a regular file that no other one of all stacks reads.
pub(crate) fn can_edit(files: &[StackFile], of_all: &[StackFile]) -> bool {
    files.iter().all(|file| Path::new(&file.name).is_file())
        && files.last().is_some_and(|last| of_all.iter().filter(|other| is_same(other, last)).count() == 1)
}

/// The advice for all stacks, as edits that are not yet written.
#[derive(Default)]
pub(crate) struct Fix {
    /// The files of each stack after the edits.
    pub(crate) files: Vec<Vec<StackFile>>,
    edits: Vec<Edit>,
    /// What to tell the user once the edits are written.
    remarks: Vec<String>,
}

struct Edit {
    old: StackFile,
    new_contents: Vec<u8>,
}

impl Fix {
    /// Tries the advice for each stack.
    pub(crate) fn find(stacks: &[(Question<'_>, PlanOptions)]) -> Result<Self, CliError> {
        let bar = progress::growing_bar("runs with advice");
        let fix_stack = |(question, options): &(Question<'_>, PlanOptions)| {
            progress::metered(&bar, |meter| plans::internal::metered_fix(question, options, meter))
        };
        let fixed_stacks: Vec<FixedFiles> = guarded(&bar, || stacks.iter().map(fix_stack).collect())?;
        let mut fix = Fix::default();
        for ((question, _), fixed) in stacks.iter().zip(&fixed_stacks) {
            let mut files = question.files;
            if let Some((old, new)) = files.iter().zip(&fixed.files).find(|(old, new)| old != new) {
                // Each stack that reads the file must have tried this very text.
                let has_other_text = |other: &FixedFiles| {
                    other.files.iter().any(|file| is_same(file, new) && file.contents != new.contents)
                };
                if let Some(index) = fixed_stacks.iter().position(has_other_text) {
                    let other = stacks[index].0.stack.unwrap_or("another stack");
                    fix.remarks.push(format!(
                        "Not written to {}, because {other} reads it too, and was not tried with this edit:",
                        old.name
                    ));
                } else {
                    fix.remarks.push(format!("Changed {}:", old.name));
                    if !fix.edits.iter().any(|edit| is_same(&edit.old, old)) {
                        fix.edits.push(Edit { old: old.clone(), new_contents: new.contents.clone() });
                    }
                    files = &fixed.files;
                }
                fix.remarks.extend(fixed.lines().iter().map(|line| format!("  {line}")));
            }
            fix.files.push(files.to_vec());
        }
        Ok(fix)
    }

    /// Writes all edits and the other outputs of the command, or none of them, and says what has changed.
    pub(crate) fn commit_with(&self, other_outputs: Transaction) -> Result<(), CliError> {
        let mut files = self.edits.iter().map(|edit| open(&edit.old)).collect::<Result<Vec<_>, _>>()?;
        signals::uninterrupted(|| {
            let written = overwrite(&mut files, &self.edits).and_then(|()| other_outputs.commit());
            written.inspect_err(|_| restore(&mut files, &self.edits))
        })?;
        self.remarks.iter().for_each(|line| output::print_remark(line));
        Ok(())
    }
}

/// Says which advice of the plan after a fix remains, and why.
pub(crate) fn list_unwritten(report: &PlanReport, before: &[StackFile], after: &[StackFile]) {
    let names = before.iter().map(|file| file.name.as_str()).collect::<Vec<_>>().join(", ");
    let lines = report.unwritten_advice();
    if !lines.is_empty() {
        output::print_remark(&format!("Not written to {names}:"));
        lines.iter().for_each(|line| output::print_remark(&format!("  {line}")));
    } else if before == after && report.findings.iter().all(|finding| finding.advice.is_empty()) {
        output::print_remark(&format!("{names}: no advice to apply"));
    }
}

fn is_same(file: &StackFile, other: &StackFile) -> bool {
    is_same_file(Path::new(&file.name), Path::new(&other.name))
}

/// Writes in place, which keeps owners, links and extended attributes.
fn overwrite(files: &mut [File], edits: &[Edit]) -> Result<(), CliError> {
    let failure = |edit: &Edit, error| CliError::file(Path::new(&edit.old.name), "write", error);
    // Empty lines take the room first, so that a full disk never meets a half-written text.
    for (file, edit) in files.iter_mut().zip(edits) {
        let mut padded = edit.old.contents.clone();
        padded.resize(padded.len().max(edit.new_contents.len()), b'\n');
        set_text(file, &padded).map_err(|error| failure(edit, error))?;
    }
    for (file, edit) in files.iter_mut().zip(edits) {
        set_text(file, &edit.new_contents).map_err(|error| failure(edit, error))?;
    }
    Ok(())
}

/// Gives all files their old text back.
fn restore(files: &mut [File], edits: &[Edit]) {
    for (file, Edit { old, .. }) in files.iter_mut().zip(edits) {
        if set_text(file, &old.contents).is_err()
            && std::fs::read(&old.name).ok().as_ref() != Some(&old.contents)
        {
            output::print_remark(&format!("{} could not be restored: check it", old.name));
        }
    }
}

/// Opens a stack file for writing, unless it has changed since it was read.
fn open(old: &StackFile) -> Result<File, CliError> {
    let path = Path::new(&old.name);
    let now = read_regular(path, &limits::STACK_FILE).map_err(|error| CliError::file(path, "read", error))?;
    if now != old.contents {
        return Err(CliError::refused(
            format!("{} has changed meanwhile", old.name),
            "run the command again",
        ));
    }
    if path.metadata().is_ok_and(|data| data.permissions().readonly()) {
        return Err(CliError::refused(
            format!("{} is read-only, so nothing was written", old.name),
            "make it writable, or leave out --fix",
        ));
    }
    File::options().write(true).open(path).map_err(|error| CliError::file(path, "write", error))
}

fn set_text(file: &mut File, text: &[u8]) -> io::Result<()> {
    file.rewind()?;
    file.write_all(text)?;
    file.set_len(text.len() as u64)?;
    file.sync_all()
}
