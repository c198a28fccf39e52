//! Checks the outputs of a command before it does its work, so that no file is lost and no long run is wasted.
use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use super::paths::{canonical, is_same_file, is_special, is_standard_output, parent, target};
use super::read::{head, is_input};
use super::temporary::{TEMPORARY_SUFFIX, is_temporary};
use crate::failure::CliError;
use crate::files::STANDARD;

/// The start of `metrics.json`, which identifies a folder with a report.
const REPORT_MARK: &str = "{\n  \"schema\": \"swarm-sim/metrics/";

/// Rejects an output file that exists, unless `force` is set, a folder that does not exist, and the scenario itself.
pub(crate) fn check_output_file(path: &Path, scenario: &str, force: bool) -> Result<(), CliError> {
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
    // A link may lead to an empty file that was made for the trace.
    let is_free = path.is_symlink() && fs::metadata(path).is_ok_and(|data| data.len() == 0);
    if path.exists() && !is_free && !force {
        let problem = format!("{} already exists", path.display());
        return Err(CliError::refused(problem, "use --force to replace it"));
    }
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

/// Rejects a folder with files that are not part of a report, unless `force` is set. `names` are the files of a report.
pub(crate) fn check_report(folder: &Path, names: &[String], force: bool) -> Result<(), CliError> {
    check_folder(folder, "the report")?;
    if !folder.exists() {
        return check_parent(folder);
    }
    if let Some(path) =
        names.iter().map(|name| folder.join(name)).find(|path| path.exists() && !path.is_file())
    {
        let problem = format!("{} is not a regular file", path.display());
        return Err(CliError::refused(problem, "remove it, or choose another folder"));
    }
    if force || has_only_report(folder, names).map_err(|error| CliError::file(folder, "read", error))? {
        return Ok(());
    }
    let problem = format!("{} contains files that are not part of a report", folder.display());
    Err(CliError::refused(problem, "choose another folder, or use --force to write the report there anyway"))
}

/// True if a report has been written to this folder.
pub(crate) fn is_report(folder: &Path) -> bool {
    head(&folder.join("metrics.json")).starts_with(REPORT_MARK)
}

/// True if a folder has nothing but an earlier report, and what a killed run has left of one.
fn has_only_report(folder: &Path, names: &[String]) -> io::Result<bool> {
    let is_report = is_report(folder);
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        let is_ours = match name.strip_suffix(TEMPORARY_SUFFIX) {
            // Version 0.1.0 named a temporary file after its target.
            Some(target) => is_temporary(&name) || names.iter().any(|name| name == target),
            None => {
                is_report && names.contains(&name) && (!name.ends_with(".svg") || is_chart(&entry.path()))
            }
        };
        if !is_ours {
            return Ok(false);
        }
    }
    Ok(true)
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

fn check_parent(path: &Path) -> Result<(), CliError> {
    let parent = parent(path);
    if parent.is_dir() {
        return Ok(());
    }
    let problem = format!("the folder {} does not exist", parent.display());
    Err(CliError::refused(problem, "create it first"))
}
