//! Code scanning wants the paths of files from the root of their repository.
use std::path::Path;

use plans::PlanSet;
use stacks::Location;

/// The plans as SARIF. A file outside of any repository keeps the name with which it was given.
pub(super) fn of(set: &PlanSet) -> serde_json::Value {
    let mut set = set.clone();
    let findings = set.reports.iter_mut().flat_map(|report| &mut report.findings);
    for at in findings.filter_map(|finding| finding.at.as_mut()) {
        if let Some(source) = at.file.strip_suffix(super::render::SUFFIX) {
            *at = Location { file: source.to_owned(), line: 1, column: 1, ..Location::default() };
        }
        if let Some(path) = in_repository(Path::new(&at.file)) {
            at.file = path;
        }
    }
    set.to_sarif()
}

fn in_repository(file: &Path) -> Option<String> {
    let file = file.canonicalize().ok()?;
    let root = file.ancestors().skip(1).find(|folder| folder.join(".git").exists())?;
    Some(file.strip_prefix(root).ok()?.to_str()?.to_owned())
}
