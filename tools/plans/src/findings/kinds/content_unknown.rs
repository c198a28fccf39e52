//! The plan cannot tell if a secret or config has changed.
use crate::findings::{Evidence, Kind, Level, ReportedFinding, Topic};
use crate::inputs::Prepared;
use crate::words::{key, list, plain};

pub(crate) const KIND: Kind = Kind {
    code: "content-unknown",
    level: Level::Note,
    topic: Topic::Settings,
    meaning: &[
        "the dump cannot tell if a secret or config has changed",
        "A warning if it gets another file, and one of the two is missing",
    ],
    find,
};

fn find(evidence: &Evidence<'_>) -> Vec<ReportedFinding> {
    let Prepared { unknown_files, gaps, deploy, .. } = evidence.runs.prepared;
    let mut findings = Vec::new();
    for file in deploy.files.iter().filter(|file| gaps.uncompared.contains(&file.annotations.name)) {
        let (kind, name) = (file.kind.name(), key(&deploy.stack, &file.annotations.name));
        let text = format!(
            "The {kind} {} gets another file under the same name, and one of the two is missing.",
            plain(name)
        );
        let why = format!("If they differ, docker refuses the deployment: give the {kind} a new name.");
        let finding = KIND.finding(None, text).about(name).at_keys(&[&format!("{kind}s"), name]);
        findings.push(finding.at_level(Level::Warning).because([why]));
    }
    if !unknown_files.is_empty() {
        let text = format!(
            "The dump does not have the content of {}. If it has changed, docker refuses the deployment.",
            list(&unknown_files.iter().map(|name| plain(name)).collect::<Vec<_>>())
        );
        findings.push(KIND.finding(None, text));
    }
    findings
}
