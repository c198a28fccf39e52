//! `swarm-sim plan --fix`: writes the advice of a plan into the stack files.
use std::path::Path;

use from_stack::inputs::Question;
use plans::{FixedFiles, Plan, PlanOptions};
use stacks::StackFile;

use super::plan::guarded;
use crate::failure::CliError;
use crate::files::{Edit, STANDARD, Transaction, edit_in_place, is_same_file};
use crate::{output, progress};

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

impl Fix {
    /// Tries the advice for each stack.
    pub(crate) fn find(stacks: &[(Question<'_>, PlanOptions)]) -> Result<Self, CliError> {
        let bar = progress::growing_bar("runs with advice");
        let fix_stack = |(question, options): &(Question<'_>, PlanOptions)| {
            progress::metered(&bar, |meter| plans::plan::metered_fix(question, options, meter))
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
                    if !fix.edits.iter().any(|edit| is_same_file(&edit.path, old.name.as_ref())) {
                        let path = old.name.clone().into();
                        fix.edits.push(Edit { path, old: old.contents.clone(), new: new.contents.clone() });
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
        edit_in_place(&self.edits, other_outputs)?;
        self.remarks.iter().for_each(|line| output::print_remark(line));
        Ok(())
    }
}

/// Says which advice of the plan after a fix remains, and why.
pub(crate) fn list_unwritten(report: &Plan, before: &[StackFile], after: &[StackFile]) {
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
