//! A config names a file that does not exist, and that the old files did not need.
use from_stack::inputs::MissingFile;
use from_stack::words::plain;

use crate::findings::{Evidence, Finding, Kind, Level, Topic};

pub(crate) const KIND: Kind = Kind {
    code: "file-missing",
    level: Level::Warning,
    topic: Topic::Settings,
    meaning: &["a config names a new file that is missing, and that Git does not ignore"],
    find,
};

fn find(evidence: &Evidence<'_>) -> Vec<Finding> {
    let finding = |MissingFile { config, file }: &MissingFile| {
        let text = format!("The file {} of the config {} does not exist.", plain(file), plain(config));
        let reason = "Docker refuses the deployment unless a script creates the file first.";
        KIND.finding(None, text).about(file).at_keys(&["configs", config, "file"]).because([reason])
    };
    evidence.runs.prepared.gaps.missing.iter().map(finding).collect()
}
