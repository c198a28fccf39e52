//! Requests through the routing mesh: the recordings agree, falsified ones do not, and unknown input is rejected.
use std::fs;
use std::path::PathBuf;

use conformance::RecordingError;
use conformance::mesh::{MeshOptions, MeshReport, data, run};
use serde_json::{Value, json};

/// A change to a recording.
type Change = fn(&mut Value);

/// The first run of a variant.
fn recorded(file: &str, variant: &str) -> Value {
    let text = fs::read_to_string(data().join(format!("{file}.jsonl"))).expect("the recordings are readable");
    let mut lines = text.lines().map(|line| serde_json::from_str::<Value>(line).expect("a line is JSON"));
    lines.find(|line| line["variant"] == variant).expect("the variant exists")
}

fn compared(case: &str, runs: &[Value]) -> Result<MeshReport, RecordingError> {
    let file = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(format!("mesh-{case}.jsonl"));
    let lines: Vec<String> = runs.iter().map(Value::to_string).collect();
    fs::write(&file, lines.join("\n")).expect("the folder for temporary files can be written");
    let options = MeshOptions { seeds: 0..8 };
    run(&[file], &options)
}

/// One run for each mechanism. The long checks compare all of them.
#[test]
fn a_run_for_each_mechanism_agrees() {
    let runs = [
        recorded("00-readme", "stop-first"),
        recorded("01-one-replica", "stop-first-at-once"),
        recorded("01-one-replica", "stop-first-at-once-many-clients"),
        recorded("02-rolling", "start-first-port-added"),
        recorded("04-keep-alive", "finish"),
        recorded("05-power-loss", "worker"),
        recorded("06-container-killed", "three-replicas"),
        recorded("08-between-services", "vip-one-replica"),
        recorded("09-unhealthy", "one-replica"),
        recorded("12-no-task", "zero-one-zero"),
    ];
    let report = compared("mechanisms", &runs).expect("the recordings are readable");
    assert!(report.passed(), "{}", report.text());
}

/// Replaces the requests of a run with one window, so that its totals stay consistent.
fn lose(run: &mut Value, outcome: &str, count: u64, first_ms: i64, last_ms: i64) {
    let sent = run["requests"]["users"]["sent"].as_u64().expect("a count");
    let share = |(entry, count): (&str, u64)| {
        json!({
            "entry": entry, "outcome": outcome, "first_ms": first_ms, "last_ms": last_ms, "count": count,
            "took_ms": [0, 0], "sent": count,
        })
    };
    run["requests"]["users"] = json!({
        "sent": sent, "lost": count, "outcomes": { "ok": sent - count, outcome: count },
        "first_lost_ms": first_ms, "last_lost_ms": last_ms, "answered_by": {},
        "windows": ([("manager-1", count / 2), ("worker-1", count - count / 2)].map(share)),
    });
}

/// Most of the falsified figures are what the release 0.1.0 simulated.
#[test]
fn falsified_recordings_disagree() {
    let cases: [(&str, &str, Change, &str); 8] = [
        ("05-power-loss", "worker", |run| lose(run, "connect_timeout", 55, 0, 5_400), "lost: recorded 55"),
        (
            "06-container-killed",
            "three-replicas",
            |run| lose(run, "connect_timeout", 2, 0, 50),
            "only recorded",
        ),
        (
            "04-keep-alive",
            "finish",
            |run| lose(run, "closed", 2, 4_000, 4_500),
            "lost: recorded 2, simulated 0",
        ),
        (
            "04-keep-alive",
            "die",
            |run| lose(run, "closed", 3, 9_000, 9_500),
            "only recorded: 3 reset from 9000",
        ),
        ("01-one-replica", "stop-first-at-once", |run| run["traffic"][0]["addresses"] = json!(199), "late"),
        ("12-no-task", "zero-one-zero", |run| run["traffic"][0]["addresses"] = json!(199), "unanswered"),
        ("03-slow-requests", "die", |run| run["images"]["app:1"]["on_stop"] = json!("finish"), "simulated 0"),
        (
            "07-drain-and-scale",
            "drain",
            |run| run["requests"]["users"]["lost"] = json!(1),
            "`lost` contradicts",
        ),
    ];
    let runs = cases.map(|(file, variant, falsify, _)| {
        let mut run = recorded(file, variant);
        falsify(&mut run);
        run
    });
    let report = compared("falsified", &runs).expect("the recordings are readable");
    for (run, (.., difference)) in report.runs.iter().zip(cases) {
        assert!(
            run.differences.iter().any(|found| found.contains(difference)),
            "{difference}:\n{}",
            report.text()
        );
    }
    assert!(!report.passed());
}

#[test]
fn what_cannot_be_replayed_is_an_error() {
    let cases: [(Change, &str); 10] = [
        (|run| run["weather"] = json!("fine"), "unknown field `weather`"),
        (|run| run["steps"][0] = json!({ "at_ms": 0, "freeze": "worker-1" }), "unknown field `freeze`"),
        (|run| run["steps"][0] = json!({ "at_ms": 0 }), "must have one action"),
        (|run| run["steps"][0]["crash"] = json!("worker-1"), "must have one action"),
        (|run| run["steps"][0]["docker"] = json!("node update --availability drain nobody"), "nobody"),
        (|run| run["images"]["app:1"]["on_stop"] = json!("linger"), "linger"),
        (|run| run["traffic"][0]["retries"] = json!(1), "unknown field `retries`"),
        (|run| run["traffic"][0]["until_ms"] = json!(i64::MAX), "the time"),
        (|run| run["requests"] = json!({}), "the same sources"),
        (|run| run["kernel"] = json!("new"), "not a version"),
    ];
    for (damage, problem) in cases {
        let mut run = recorded("07-drain-and-scale", "drain");
        damage(&mut run);
        let error = compared("damaged", &[run]).expect_err(problem);
        assert!(error.problem.contains(problem) && error.line == Some(1), "{error}");
    }
}
