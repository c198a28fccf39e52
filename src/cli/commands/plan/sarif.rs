//! Code scanning wants the paths of files from the root of their repository.
use std::path::Path;

use plans::PlanSet;
use stacks::{Location, StackFile};

/// The plans as SARIF. `files` has the stack files of each plan. A file outside of any repository keeps the name with which
/// it was given.
pub(super) fn of(set: &PlanSet, files: &[Vec<StackFile>]) -> serde_json::Value {
    let mut set = set.clone();
    for (report, stack_files) in set.reports.iter_mut().zip(files) {
        for finding in &mut report.findings {
            let at = finding.at.get_or_insert_with(|| start_of(&stack_files[0].name));
            if let Some(source) = at.file.strip_suffix(crate::source::render::SUFFIX) {
                *at = start_of(source);
            }
            if let Some(path) = in_repository(Path::new(&at.file)) {
                at.file = path;
            }
        }
    }
    set.to_sarif()
}

fn start_of(file: &str) -> Location {
    Location { file: file.to_owned(), line: 1, column: 1, ..Location::default() }
}

fn in_repository(file: &Path) -> Option<String> {
    let file = file.canonicalize().ok()?;
    let root = file.ancestors().skip(1).find(|folder| folder.join(".git").exists())?;
    Some(file.strip_prefix(root).ok()?.to_str()?.to_owned())
}
