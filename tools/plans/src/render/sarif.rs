//! The alerts of documents as SARIF 2.1.0, which code scanning shows beside the lines of a pull request.
use std::path::Path;

use reports::document::{Alert, Block, Document, Entry, Region};
use serde_json::{Value, json};
use sim_core::kernel::SortedMap;
use stacks::paths::path_text;

use crate::findings::Level;

/// A kind of alert.
pub(super) struct Rule {
    pub(super) id: &'static str,
    pub(super) level: Level,
    /// Its explanation: sentences without their full stops, of which the first can stand alone.
    pub(super) sentences: Vec<String>,
}

pub(super) fn log(rules: &[Rule], document: &Document) -> Value {
    let mut results = Vec::new();
    for block in &document.blocks {
        let (Block::Entries(entries) | Block::Ranking { entries, .. }) = block else { continue };
        let mut counts = SortedMap::<&str, u64>::new();
        for (entry, alert) in entries.iter().filter_map(|entry| Some((entry, entry.alert.as_ref()?))) {
            let count = counts.entry(&alert.identity).or_default();
            *count += 1;
            results.push(result(entry, alert, *count, rules));
        }
    }
    json!({
        "$schema": "https://json.schemastore.org/sarif-2.1.0.json",
        "version": "2.1.0",
        "runs": [{
            "tool": { "driver": {
                "name": "swarm-sim",
                "semanticVersion": env!("CARGO_PKG_VERSION"),
                "rules": rules.iter().map(rule).collect::<Vec<_>>(),
            } },
            "columnKind": "unicodeCodePoints",
            "results": results,
        }],
    })
}

fn level(level: Level) -> &'static str {
    match level {
        Level::Note => "note",
        Level::Warning => "warning",
        Level::Problem => "error",
    }
}

fn rule(rule: &Rule) -> Value {
    let meaning = rule.sentences.join(". ");
    json!({
        "id": rule.id,
        "shortDescription": { "text": rule.sentences.first() },
        "fullDescription": { "text": meaning },
        "help": { "text": format!("{}: {meaning}.", rule.id) },
        "defaultConfiguration": { "level": level(rule.level) },
    })
}

/// `count` tells alerts with the same identity apart.
fn result(entry: &Entry, alert: &Alert, count: u64, rules: &[Rule]) -> Value {
    let message = entry.finding.paragraph();
    // In a message, brackets mark a link and braces a placeholder.
    let message = message.replace('[', "\\[").replace(']', "\\]").replace('{', "{{").replace('}', "}}");
    let mut result = json!({
        "ruleId": alert.rule,
        // Code scanning fails a check for each error, and knows no baseline but its own.
        "level": level(if alert.is_new && !alert.is_accepted { entry.finding.level } else { Level::Note }),
        "message": { "text": message },
        "locations": [{ "physicalLocation": physical_location(alert.at.as_ref()) }],
        "baselineState": if alert.is_new { "new" } else { "unchanged" },
        "partialFingerprints": { "swarmSimFinding/v1": format!("{}:{count}", alert.identity) },
        "suppressions": [],
        "properties": alert.properties,
    });
    if alert.is_accepted {
        result["suppressions"] = json!([{ "kind": "external", "status": "accepted" }]);
    }
    if let Some(index) = rules.iter().position(|rule| rule.id == alert.rule) {
        result["ruleIndex"] = index.into();
    }
    result
}

/// Code scanning refuses a whole log if one result has no location, or a line or column below 1. So an alert without a
/// file is put at the root of the repository.
fn physical_location(at: Option<&Region>) -> Value {
    let Some(at) = at else {
        return json!({ "artifactLocation": { "uri": "." }, "region": { "startLine": 1 } });
    };
    let line = at.line.max(1);
    let column = at.column.max(1);
    json!({
        "artifactLocation": { "uri": uri(&at.file) },
        "region": { "startLine": line, "startColumn": column, "endLine": line, "endColumn": column + at.width },
    })
}

/// The name of a file as a URI reference.
fn uri(file: &str) -> String {
    let path = path_text(Path::new(file));
    let parts: Vec<&str> = path.split('/').filter(|part| *part != ".").collect();
    let mut uri = String::new();
    if Path::new(file).has_root() {
        // A drive letter needs a slash before it.
        uri.push_str(if path.starts_with('/') { "file://" } else { "file:///" });
    }
    for byte in parts.join("/").bytes() {
        match byte.is_ascii_alphanumeric() || b"/-._~".contains(&byte) {
            true => uri.push(char::from(byte)),
            false => uri.push_str(&format!("%{byte:02X}")),
        }
    }
    uri
}
