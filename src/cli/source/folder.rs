//! Finds the scenarios in a folder.
use std::path::{Path, PathBuf};

use scenarios::extends::base_of;
use scenarios::keys;
use sim_core::kernel::SortedSet;

use super::input::{Contents, recognize};
use super::{Input, ScenarioSource};
use crate::failure::CliError;
use crate::files::{canonical, entries};

/// The scenarios of a folder.
#[derive(Default)]
pub(crate) struct Found {
    pub(crate) inputs: Vec<Input>,
    /// Files that are not scenarios.
    pub(crate) skipped: Vec<PathBuf>,
}

/// All scenarios of a folder and its subfolders. Stack files are skipped, because they are there for the scenarios that
/// deploy them.
pub(crate) fn scenarios_in(folder: &Path) -> Result<Found, CliError> {
    let mut files = Vec::new();
    collect_files(folder, &mut files)?;
    let mut found = Found::default();
    for path in files {
        // Reading a pipe or a device may never end. A broken link is read, so that it is reported.
        let contents = (has_scenario_name(&path) && (path.is_file() || !path.exists()))
            .then(|| recognize(&path.display().to_string(), false))
            .transpose()?;
        let is_in_subfolder = path.parent() != Some(folder);
        match contents {
            // Reports and settings are often in subfolders.
            Some(Contents::Other(input)) if !(is_in_subfolder && lacks_cluster(&input)) => {
                found.inputs.push(*input)
            }
            Some(_) | None => found.skipped.push(path),
        }
    }
    remove_bases(&mut found.inputs);
    if found.inputs.is_empty() {
        let problem = format!("there are no scenarios in {}", folder.display());
        let help = "scenario files end in .yaml, .yml or .json; to test a stack file, name it directly";
        return Err(CliError::refused(problem, help));
    }
    Ok(found)
}

/// All files of a folder, sorted. Hidden files, pinned hashes and symbolic links to folders are left out.
fn collect_files(folder: &Path, files: &mut Vec<PathBuf>) -> Result<(), CliError> {
    for path in entries(folder)? {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        if name.starts_with('.') || name == "hashes.txt" {
            continue;
        }
        if !path.is_dir() {
            files.push(path);
        } else if !path.is_symlink() {
            collect_files(&path, files)?;
        }
    }
    Ok(())
}

/// Removes the files that are only there to be extended: those that have neither a name nor a base of their own.
fn remove_bases(inputs: &mut Vec<Input>) {
    let mut bases = SortedSet::new();
    for (source, file) in inputs.iter().filter_map(scenario_file) {
        bases.extend(base_of(&source.bytes).map(|base| canonical(&file.with_file_name(base))));
    }

    let is_mere_base = |(source, file): (&ScenarioSource, &Path)| {
        bases.contains(&canonical(file)) && lacks_keys(source, &["name", "extends"])
    };
    inputs.retain(|input| bases.is_empty() || !scenario_file(input).is_some_and(is_mere_base));
}

fn scenario_file(input: &Input) -> Option<(&ScenarioSource, &Path)> {
    let Input::Scenario(source) = input else { return None };
    Some((source, source.file.as_deref()?))
}

/// True for YAML that neither has a cluster nor inherits one.
fn lacks_cluster(input: &Input) -> bool {
    let Input::Scenario(source) = input else { return false };
    lacks_keys(source, &["cluster", "extends"])
}

/// True for YAML that has none of these keys.
fn lacks_keys(source: &ScenarioSource, wanted: &[&str]) -> bool {
    keys(&source.bytes).is_some_and(|keys| keys.iter().all(|key| !wanted.contains(&key.as_str())))
}

/// True for the extensions of YAML and JSON, in upper or lower case, unless the name is that of a Compose file.
fn has_scenario_name(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy().to_lowercase();
    let is_compose = name.starts_with("docker-compose") || name.starts_with("compose.");
    !is_compose && [".yaml", ".yml", ".json"].iter().any(|extension| name.ends_with(extension))
}
