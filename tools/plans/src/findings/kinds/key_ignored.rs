//! Docker ignores a key of the file.
use crate::findings::{Evidence, Kind, Level, ReportedFinding, Topic};
use crate::words::{list, plain};

pub(crate) const KIND: Kind = Kind {
    code: "key-ignored",
    level: Level::Warning,
    topic: Topic::Settings,
    meaning: "docker ignores a key, such as `depends_on`",
    find: find,
};

fn find(&Evidence { runs, is_new, .. }: &Evidence<'_>) -> Vec<ReportedFinding> {
    let mut findings = Vec::new();
    let waiting = runs.prepared.ignored.iter().filter(|(_, key)| key == "depends_on");
    let waiting: Vec<&str> = waiting.map(|(service, _)| service.as_str()).collect();
    // For a stack that runs already, this is nothing new.
    if is_new && !waiting.is_empty() {
        let (does, it) = if waiting.len() == 1 { ("does", "its") } else { ("do", "their") };
        let text = format!(
            "{} {does} not wait for {it} dependencies: Swarm ignores depends_on and starts all services at once.",
            list(&waiting)
        );
        findings.push(KIND.finding(None, text));
    }
    for (network, options) in &runs.outcomes[0].ignored_network_options {
        let text = format!(
            "The network {} exists and keeps its {}: docker does not change networks.",
            plain(network),
            list(options)
        );
        findings.push(KIND.finding(None, text));
    }
    findings
}
