//! Docker refuses the old files, so they cannot be what runs now.
use from_stack::words::plain;

use crate::findings::{Evidence, Finding, Kind, Level, Topic};

pub(crate) const KIND: Kind = Kind {
    code: "old-files-invalid",
    level: Level::Note,
    topic: Topic::Settings,
    meaning: &["docker refuses the files of `--was`, so the plan is that of a first deployment"],
    find: |evidence| find(evidence).into_iter().collect(),
};

fn find(evidence: &Evidence<'_>) -> Option<Finding> {
    let error = plain(evidence.runs.prepared.gaps.old_refusal.as_ref()?.trim_end_matches('.'));
    Some(KIND.finding(
        None,
        format!("Docker refuses the old files, so this is planned as a first deployment: {error}."),
    ))
}
