//! The plan cannot tell if a secret or config has changed.
use from_stack::inputs::Prepared;
use from_stack::words::{key, list, plain};
use sim_core::model::FileKind;

use crate::findings::{Evidence, Finding, Kind, Level, Topic};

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

fn find(evidence: &Evidence<'_>) -> Vec<Finding> {
    let Prepared { unknown_files, gaps, deploy, .. } = evidence.runs.prepared;
    let mut findings = Vec::new();
    for kind in FileKind::ALL {
        let files = deploy.files.iter().filter(|file| file.kind == kind);
        let names = files.map(|file| &file.annotations.name).filter(|name| gaps.uncompared.contains(name));
        let names: Vec<&str> = names.map(|name| key(&deploy.stack, name)).collect();
        let kind = kind.name();
        let name_list = list(&names.iter().map(|name| plain(name)).collect::<Vec<_>>());
        let text = match names.len() {
            0 => continue,
            1 => format!(
                "The {kind} {name_list} gets another file under the same name, and one of the two is missing."
            ),
            _ => format!(
                "The {kind}s {name_list} each get another file under the same name, and one of the two is missing."
            ),
        };
        let reason = format!("If they differ, docker refuses the deployment: give the {kind} a new name.");
        let finding = KIND.finding(None, text).about(names[0]).at_keys(&[&format!("{kind}s"), names[0]]);
        findings.push(finding.at_level(Level::Warning).because([reason]));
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
