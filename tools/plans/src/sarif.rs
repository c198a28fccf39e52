//! The findings of plans as SARIF 2.1.0, which code scanning shows beside the lines of a pull request.
use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::findings::kinds::KINDS;
use crate::findings::{Kind, Level, ReportedFinding};
use crate::plan::{PlanReport, PlanSet};
use crate::text::findings::sentence;

impl PlanSet {
    /// The findings of all stacks as one SARIF log. Files have the names that the findings have for them.
    #[must_use]
    pub fn to_sarif(&self) -> Value {
        let results = self.reports.iter().flat_map(results);
        json!({
            "$schema": "https://json.schemastore.org/sarif-2.1.0.json",
            "version": "2.1.0",
            "runs": [{
                "tool": { "driver": {
                    "name": "swarm-sim",
                    "semanticVersion": env!("CARGO_PKG_VERSION"),
                    "rules": KINDS.iter().map(|kind| rule(kind)).collect::<Vec<_>>(),
                } },
                "columnKind": "unicodeCodePoints",
                "results": results.collect::<Vec<_>>(),
            }],
        })
    }
}

fn level(level: Level) -> &'static str {
    match level {
        Level::Note => "note",
        Level::Warning => "warning",
        Level::Problem => "error",
    }
}

fn rule(kind: &Kind) -> Value {
    let meaning = without_links(kind.meaning);
    let short = meaning.split(". ").next().unwrap_or_default();
    let help = format!("{}: {meaning}.", kind.code);
    json!({
        "id": kind.code,
        "shortDescription": { "text": short },
        "fullDescription": { "text": meaning },
        "help": { "text": help },
        "defaultConfiguration": { "level": level(kind.level) },
    })
}

/// Markdown without its links, which lead to pages beside the manual.
fn without_links(markdown: &str) -> String {
    let (mut text, mut rest) = (String::new(), markdown);
    while let Some((before, after)) = rest.split_once("](") {
        let (outside, label) = before.rsplit_once('[').unwrap_or((before, ""));
        text.extend([outside, label]);
        rest = after.split_once(')').map_or("", |(_, after)| after);
    }
    text + rest
}

fn results(report: &PlanReport) -> Vec<Value> {
    let mut counts = BTreeMap::<String, u64>::new();
    let result = |finding: &ReportedFinding| {
        // Neither lines nor figures are part of it, so a finding stays the same one when they change.
        let service = finding.service.as_deref().unwrap_or_default();
        let identity = format!("{}/{service}/{}/{}", report.plan.stack, finding.code, finding.subject);
        let count = counts.entry(identity.clone()).or_default();
        *count += 1;
        result(report, finding, &format!("{identity}:{count}"))
    };
    report.findings.iter().map(result).collect()
}

fn result(report: &PlanReport, finding: &ReportedFinding, fingerprint: &str) -> Value {
    let first = sentence(report, finding);
    let sentences: Vec<&str> = std::iter::once(&first).chain(&finding.reasons).map(String::as_str).collect();
    // In a message, brackets mark a link and braces a placeholder.
    let message = sentences.join(" ").replace('[', "\\[").replace(']', "\\]");
    let message = message.replace('{', "{{").replace('}', "}}");
    let mut result = json!({
        "ruleId": finding.code,
        // Code scanning fails a check for each error, and knows no baseline but its own.
        "level": level(if finding.is_new && !finding.is_accepted { finding.level } else { Level::Note }),
        "message": { "text": message },
        "baselineState": if finding.is_new { "new" } else { "unchanged" },
        "partialFingerprints": { "swarmSimFinding/v1": fingerprint },
        "suppressions": [],
        "properties": { "stack": report.plan.stack, "service": finding.service, "level": finding.level.name() },
    });
    if finding.is_accepted {
        result["suppressions"] = json!([{ "kind": "external", "status": "accepted" }]);
    }
    if let Some(index) = KINDS.iter().position(|kind| kind.code == finding.code) {
        result["ruleIndex"] = index.into();
    }
    if let Some(at) = &finding.at {
        result["locations"] = json!([{ "physicalLocation": {
            "artifactLocation": { "uri": uri(&at.file) },
            "region": {
                "startLine": at.line,
                "startColumn": at.column,
                "endLine": at.line,
                "endColumn": at.column + at.width,
            },
        } }]);
    }
    result
}

/// The name of a file as a URI reference.
fn uri(file: &str) -> String {
    let path = file.replace('\\', "/");
    let parts: Vec<&str> = path.split('/').filter(|part| *part != ".").collect();
    let mut uri = String::from(if path.starts_with('/') { "file://" } else { "" });
    for byte in parts.join("/").bytes() {
        match byte.is_ascii_alphanumeric() || b"/-._~".contains(&byte) {
            true => uri.push(char::from(byte)),
            false => uri.push_str(&format!("%{byte:02X}")),
        }
    }
    uri
}
