//! Finds the scenarios in a folder.
use std::path::{Path, PathBuf};

use scenarios::keys;

use super::{Input, ScenarioSource, StackOptions};
use crate::failure::CliError;
use crate::files::entries;

/// The scenarios of a folder.
#[derive(Debug, Default)]
pub(crate) struct Found {
    pub(crate) sources: Vec<ScenarioSource>,
    /// Files that are not scenarios.
    pub(crate) skipped: Vec<PathBuf>,
}

impl ScenarioSource {
    /// All scenarios of a folder and its subfolders, or a single one. Stack files in a folder are skipped, because
    /// they are there for the scenarios that deploy them.
    pub(crate) fn find_all(name: &str) -> Result<Found, CliError> {
        let folder = Path::new(name);
        if !folder.is_dir() {
            return Ok(Found { sources: vec![Self::find(name)?], skipped: Vec::new() });
        }
        let mut files = Vec::new();
        collect_files(folder, &mut files)?;
        let mut found = Found::default();
        for path in files {
            // Reading a pipe or a device may never end. A broken link is read, so that it is reported.
            let input = (has_scenario_name(&path) && (path.is_file() || !path.exists()))
                .then(|| Input::read(&path.display().to_string(), false))
                .transpose()?;
            let is_in_subfolder = path.parent() != Some(folder);
            match input.filter(|input| is_scenario(input, is_in_subfolder)) {
                Some(input) => found.sources.push(input.to_scenario(&StackOptions::default())?),
                None => found.skipped.push(path),
            }
        }
        if found.sources.is_empty() {
            let problem = format!("there are no scenarios in {name}");
            let help = "scenario files end in .yaml, .yml or .json; to test a stack file, name it directly";
            return Err(CliError::refused(problem, help));
        }
        Ok(found)
    }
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

/// False for a stack file, and for anything without a cluster in a subfolder: reports and settings are often there.
fn is_scenario(input: &Input, is_in_subfolder: bool) -> bool {
    let lacks_cluster = || keys(&input.bytes).is_some_and(|keys| keys.iter().all(|key| key != "cluster"));
    !(input.is_stack || is_in_subfolder && lacks_cluster())
}

/// True for the extensions of YAML and JSON, in upper or lower case, unless the name is that of a Compose file.
fn has_scenario_name(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy().to_lowercase();
    let is_compose = name.starts_with("docker-compose") || name.starts_with("compose.");
    !is_compose && [".yaml", ".yml", ".json"].iter().any(|extension| name.ends_with(extension))
}
