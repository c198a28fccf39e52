//! Checks the outputs of a command before it does its work, so that no file is lost and no long run is wasted.
use std::path::{Path, PathBuf};

use super::output::Output;
use super::paths::{canonical, is_same_file, is_special, is_standard_output, parent, target};
use super::read::is_input;
use crate::failure::CliError;
use crate::files::STANDARD;

/// Rejects an output that would replace a file of the user or the scenario itself, or whose folder does not exist.
pub(crate) fn check_output_file(output: &Output, scenario: &str) -> Result<(), CliError> {
    let path = output.path();
    if is_stream(path) {
        return Ok(());
    }
    check_not_folder(path)?;
    let scenario = if scenario == STANDARD { "/dev/stdin" } else { scenario };
    if is_same_file(path, Path::new(scenario)) {
        let problem = format!("{} is the scenario itself", path.display());
        return Err(CliError::refused(problem, "choose another file"));
    }
    if is_same_file(path, Path::new("/dev/stdout")) {
        let problem = format!("standard output goes to {} too", path.display());
        return Err(CliError::refused(problem, "choose another file, or write `-` for standard output"));
    }
    output.check()?;
    check_parent(&target(path))
}

/// Rejects an output that is an input of the command, or that would replace another output. Each comes with its flag.
/// Call it after all inputs have been read.
pub(crate) fn check_distinct(outputs: &[(&str, PathBuf)]) -> Result<(), CliError> {
    let mut seen: Vec<(&str, PathBuf)> = Vec::new();
    for (flag, path) in outputs.iter().filter(|(_, path)| !is_stream(path)) {
        check_not_input(path)?;
        let canonical = canonical(path);
        if let Some((earlier, _)) = seen.iter().find(|(_, earlier)| *earlier == canonical) {
            let problem = format!("{earlier} and {flag} would both write {}", path.display());
            return Err(CliError::refused(problem, "give each output a name of its own"));
        }
        seen.push((flag, canonical));
    }
    Ok(())
}

/// True for an output that is written directly, and cannot be replaced: standard output, a pipe or a device.
pub(crate) fn is_stream(path: &Path) -> bool {
    is_standard_output(path) || is_special(path)
}

pub(super) fn check_not_folder(path: &Path) -> Result<(), CliError> {
    if path.is_dir() {
        return Err(CliError::refused(format!("{} is a folder", path.display()), "give the name of a file"));
    }
    Ok(())
}

pub(super) fn check_not_input(path: &Path) -> Result<(), CliError> {
    if !is_input(path) {
        return Ok(());
    }
    let problem = format!("{} is an input of this command", path.display());
    Err(CliError::refused(problem, "write the output somewhere else: not even --force replaces an input"))
}

/// Rejects a path that exists and is not a folder. `contents` is what is to be written there.
pub(crate) fn check_folder(folder: &Path, contents: &str) -> Result<(), CliError> {
    if folder.exists() && !folder.is_dir() {
        let problem = format!("{} is not a folder", folder.display());
        return Err(CliError::refused(problem, format!("choose a folder for {contents}")));
    }
    Ok(())
}

/// Rejects a path whose folder does not exist.
pub(crate) fn check_parent(path: &Path) -> Result<(), CliError> {
    let parent = parent(path);
    if parent.is_dir() {
        return Ok(());
    }
    let problem = format!("the folder {} does not exist", parent.display());
    Err(CliError::refused(problem, "create it first"))
}
