//! The dump cannot tell if a secret or config has changed.
use crate::findings::{Evidence, Kind, Level, ReportedFinding, Topic};
use crate::words::{list, plain};

pub(crate) const KIND: Kind = Kind {
    code: "content-unknown",
    level: Level::Note,
    topic: Topic::Settings,
    meaning: "the dump cannot tell if a secret or config has changed",
    find: find,
};

fn find(evidence: &Evidence<'_>) -> Vec<ReportedFinding> {
    let unknown = &evidence.runs.prepared.unknown_files;
    if unknown.is_empty() {
        return Vec::new();
    }
    let text = format!(
        "The dump does not have the content of {}. If it has changed, docker refuses the deployment.",
        list(&unknown.iter().map(|name| plain(name)).collect::<Vec<_>>())
    );
    vec![KIND.finding(None, text)]
}
