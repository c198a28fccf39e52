//! `swarm-sim plan --fix`: writes the advice of a plan into the stack files.
use std::path::Path;

use plans::{PlanOptions, Question};
use scenarios::limits;
use stacks::StackFile;

use super::plan::guarded;
use crate::failure::CliError;
use crate::files::{NewFile, STANDARD, read_regular};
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

/// Edits the files of a question, says what has changed, and returns them as they are now.
pub(crate) fn apply(question: &Question<'_>, options: &PlanOptions) -> Result<Vec<StackFile>, CliError> {
    let bar = progress::bar(0, "{pos} runs with advice, {elapsed}");
    let fixed = guarded(&bar, || plans::fix(question, options, &|| bar.inc(1)))?;
    let changed: Vec<(&StackFile, &StackFile)> =
        question.files.iter().zip(&fixed.files).filter(|(old, new)| old != new).collect();
    // No file is replaced before all are written.
    let mut written = Vec::new();
    for (old, new) in &changed {
        let path = Path::new(&old.name);
        let now =
            read_regular(path, &limits::STACK_FILE).map_err(|error| CliError::file(path, "read", error))?;
        if now != old.contents {
            return Err(CliError::refused(
                format!("{} has changed meanwhile", old.name),
                "run the command again",
            ));
        }
        let mut file = NewFile::replacing(path)?;
        file.write_bytes(&new.contents);
        file.check()?;
        written.push(file);
    }
    written.into_iter().try_for_each(NewFile::finish)?;
    let names =
        |files: Vec<&StackFile>| files.iter().map(|file| file.name.as_str()).collect::<Vec<_>>().join(", ");
    output::print_remark(&match changed.is_empty() {
        true => format!("{}: no advice to apply", names(question.files.iter().collect())),
        false => format!("Changed {}:", names(changed.iter().map(|(old, _)| *old).collect())),
    });
    fixed.lines().iter().for_each(|line| output::print_remark(&format!("  {line}")));
    Ok(fixed.files)
}
