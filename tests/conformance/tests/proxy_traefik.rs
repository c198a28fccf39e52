//! Requests through a real Traefik agree with the simulation, and the comparison notices when they do not.
use std::path::Path;

use conformance::proxy;
use conformance::report::Report;
use serde_json::{Value, json};

/// The report on the first line of a file that has a case, and is calm if it can be, after an edit.
fn edited(file: &str, case: &str, edit: impl Fn(&mut Value)) -> Report {
    let all = std::fs::read_to_string(proxy::data().join(file)).expect("the recordings exist");
    let mut lines = all.lines().map(|line| serde_json::from_str::<Value>(line).expect("lines are JSON"));
    let mut line = lines.find(|line| line["case"] == case && line["calm"] != false).expect("the case exists");
    edit(&mut line);
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("traefik-{case}.jsonl"));
    std::fs::write(&path, line.to_string()).expect("the folder can be written to");
    proxy::run(&[path]).expect("it is a recording").traefik
}

/// What differs first in each comparison that fails.
fn differences(report: &Report) -> Vec<&str> {
    report
        .classes
        .values()
        .flat_map(|class| &class.failed)
        .map(|case| case.difference.what.as_str())
        .collect()
}

#[test]
fn all_runs_and_cases_agree() {
    for (file, cases) in effort::rows([("a-proxy-labels.jsonl", 23), ("a-proxy-changes.jsonl", 2 * 123)]) {
        let report = proxy::run(&[proxy::data().join(file)]).expect("it is a recording");
        assert!(report.passed(), "{}", report.text());
        assert_eq!(report.traefik.cases(), cases);
    }
}

#[test]
fn a_list_that_no_poll_gives_is_noticed() {
    let report =
        edited("a-proxy-changes.jsonl", "02-start-first", |run| run["servers"][1]["tasks"] = json!([]));
    assert_eq!(differences(&report), ["list after a poll"]);
}

#[test]
fn another_status_is_noticed_by_both_replays() {
    let report = edited("a-proxy-changes.jsonl", "08-kill-only", |run| {
        run["requests"]["windows"][1]["status"] = json!("404");
    });
    assert!(differences(&report).contains(&"recorded requests"), "{report}");
    assert_eq!(differences(&report).len(), 2, "{report}");
}

#[test]
fn another_answer_or_log_is_noticed() {
    let report = edited("a-proxy-labels.jsonl", "wrong-port", |case| {
        case["requests"]["wp.test"] = json!({ "404": { "count": 200 } });
    });
    assert_eq!(differences(&report), ["answers for wp.test"]);
    let report = edited("a-proxy-labels.jsonl", "no-port-label", |case| case["log"] = json!([]));
    assert_eq!(differences(&report), ["log"]);
}
