//! A new config names a file that does not exist.
use sim_core::model::{FileKind, FileSpec};

use crate::findings::{Evidence, Kind, Level, ReportedFinding, Topic};
use crate::words::{key, plain};

pub(crate) const KIND: Kind = Kind {
    code: "file-missing",
    level: Level::Warning,
    topic: Topic::Refusal,
    meaning: "the file of a new config is missing, and Git does not ignore it",
    find,
};

fn find(evidence: &Evidence<'_>) -> Vec<ReportedFinding> {
    let prepared = evidence.runs.prepared;
    let is_new = |config: &&FileSpec| {
        let mut old = prepared.was.iter().flat_map(|was| &was.files);
        let mut existing = prepared.setup.initial.existing.files.iter();
        config.kind == FileKind::Config
            && !old.any(|old| old.data == config.data)
            && !existing.any(|old| old.annotations.name == config.annotations.name)
    };
    let finding = |config: &FileSpec| {
        let file =
            prepared.unknown.file_with(&config.data).filter(|file| prepared.gaps.missing.contains(file))?;
        let name = key(&prepared.deploy.stack, &config.annotations.name);
        let text = format!("The file {} of the config {} does not exist.", plain(&file), plain(name));
        let mut finding = KIND.finding(None, text).about(&file).at_keys(&["configs", name, "file"]);
        finding
            .reasons
            .push("Docker refuses the deployment unless a script creates the file first.".to_owned());
        Some(finding)
    };
    prepared.deploy.files.iter().filter(is_new).filter_map(finding).collect()
}
