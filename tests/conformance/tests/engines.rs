//! Recordings of real engines: damaged ones are rejected with their line, unknown ones are reported by name, and a
//! difference is found.
use std::fmt::Write as _;
use std::fs;
use std::path::PathBuf;

use conformance::RecordingError;
use conformance::engines::{EngineOptions, EngineReport, KNOWN_DIFFERENCES, Verdict, data, run};
use expect_test::expect;
use serde_json::{Value, json};

const BY_HAND: &str = "d-container-by-hand.jsonl";
const KILLED: &str = "docker kill, restart condition any, running, no health check";

/// The first recording of a variant.
fn recorded(file: &str, variant: &str) -> Value {
    let text = fs::read_to_string(data().join(file)).expect("the recordings are readable");
    let mut lines = text.lines().map(|line| serde_json::from_str::<Value>(line).expect("a line is JSON"));
    lines.find(|line| line["variant"] == variant).expect("the variant exists")
}

fn compared(case: &str, recordings: &[Value]) -> Result<EngineReport, RecordingError> {
    let file = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(format!("engines-{case}.jsonl"));
    let lines: Vec<String> = recordings.iter().map(Value::to_string).collect();
    fs::write(&file, lines.join("\n")).expect("the folder for temporary files can be written");
    run(&[file], &EngineOptions::default())
}

/// The event of a timeline that reports the end of the killed task.
fn end_of_task(run: &mut Value) -> &mut Value {
    let events = run["timeline"].as_array_mut().expect("a timeline is a list");
    events.iter_mut().find(|event| event["state"] == "failed").expect("the killed task failed")
}

/// A change that damages a recording.
type Change = fn(&mut Value);

#[test]
fn damaged_recordings_are_rejected_with_their_line() {
    let spoiled: [(&str, Change); 13] = [
        ("no-topic", |run| run["topic"] = json!(" ")),
        ("run", |run| run["run"] = json!(0)),
        ("no-timeline", |run| run["timeline"] = json!(null)),
        ("nothing", |run| (run["timeline"], run["final"]) = (json!([]), json!({}))),
        ("state", |run| end_of_task(run)["state"] = json!("broken")),
        ("desired", |run| end_of_task(run)["desired"] = json!(7)),
        ("backwards", |run| end_of_task(run)["state"] = json!("new")),
        ("task", |run| end_of_task(run)["task"] = json!("kill-any")),
        ("number", |run| end_of_task(run)["task"] = json!("kill-any.1#0")),
        ("time", |run| end_of_task(run)["reported"] = json!("soon")),
        ("long", |run| end_of_task(run)["ms"] = json!(1e12)),
        ("order", |run| end_of_task(run)["ms"] = json!(3_000_000)),
        ("row", |run| run["final"]["ps"][0] = json!("kill-any.1|h1|Running|Jogging 3 seconds ago|")),
    ];
    let good = recorded(BY_HAND, KILLED);
    let mut errors = String::new();
    for (case, spoil) in spoiled {
        let mut bad = good.clone();
        spoil(&mut bad);
        let error = compared(case, &[good.clone(), bad]).expect_err("the line is damaged");
        // The position in the line depends on the order in which the test writes the fields.
        let problem = error.problem.split(" at line ").next().expect("there is a first part");
        writeln!(errors, "{case}: line {}: {problem}", error.line.expect("the error is in a line"))
            .expect("a text takes everything");
    }
    expect![[r#"
        no-topic: line 2: topic: must not be empty
        run: line 2: run: runs are counted from 1
        no-timeline: line 2: invalid type: null, expected a sequence
        nothing: line 2: the run has neither a timeline nor a final table
        state: line 2: state: unknown state "broken"
        desired: line 2: desired: 7 is not a text
        backwards: line 2: kill-any.1: a task never goes back to NEW
        task: line 2: "kill-any" is not the name of a task
        number: line 2: "kill-any.1#0" is not the name of a task
        time: line 2: reported: "soon" is not a time
        long: line 2: ms: 1000000000000 is more than can be replayed
        order: line 2: ms: 1501 comes after 3000000
        row: line 2: ps: unknown state "Jogging"
    "#]]
    .assert_eq(&errors);
}

#[test]
fn what_is_unknown_is_reported_by_name() {
    let mut runs = vec![recorded(BY_HAND, KILLED); 3];
    runs[0]["topic"] = json!("z-earthquake");
    runs[1]["variant"] = json!("docker juggle, restart condition any, running, no health check");
    runs[2]["variant"] = json!("nothing of the kind");
    let report = compared("unknown", &runs).expect("the lines are sound");
    expect![[r#"
        d-container-by-hand, docker juggle, restart condition any, running, no health check: not compared: unknown variant: docker juggle
        d-container-by-hand, nothing of the kind: not compared: unknown variant: nothing of the kind
        z-earthquake, docker kill, restart condition any, running, no health check: not compared: unknown topic

        topic                agree  differ  known  not compared
        d-container-by-hand      0       0      0             2
        z-earthquake             0       0      0             1
    "#]]
    .assert_eq(&report.text());
    assert!(report.passed(), "variants that cannot be compared do not count as differences");
}

#[test]
fn a_planted_difference_is_found() {
    let good = recorded(BY_HAND, KILLED);
    let report = compared("good", std::slice::from_ref(&good)).expect("the line is sound");
    assert_eq!(report.variants[0].verdict, Verdict::Agrees, "{}", report.text());

    let mut other_text = good.clone();
    for event in other_text["timeline"].as_array_mut().expect("a timeline is a list") {
        if event["state"] == "failed" {
            event["error"] = json!("task: non-zero exit (9)");
        }
    }
    let report = compared("text", &[other_text.clone()]).expect("the line is sound");
    assert!(!report.passed(), "{}", report.text());
    assert!(report.text().contains("non-zero exit (9)"), "{}", report.text());
    // Each recorded outcome is right.
    let report = compared("both", &[other_text, good.clone()]).expect("the lines are sound");
    assert!(report.passed(), "{}", report.text());

    let mut not_replaced = good.clone();
    let events = not_replaced["timeline"].as_array_mut().expect("a timeline is a list");
    events.retain(|event| event["task"] != "kill-any.1#2");
    assert!(!compared("not-replaced", &[not_replaced]).expect("the line is sound").passed());

    let mut late = good;
    for event in late["timeline"].as_array_mut().expect("a timeline is a list") {
        for key in ["ms", "reported"] {
            if let Some(ms) = event[key].as_i64().filter(|ms| *ms > 0) {
                event[key] = json!(ms * 20);
            }
        }
    }
    assert!(!compared("late", &[late]).expect("the line is sound").passed());
}

#[test]
fn recordings_are_read_and_known_differences_still_occur() {
    let files: Vec<PathBuf> = effort::named(effort::files(data(), "jsonl")).collect();
    let report = run(&files, &EngineOptions::default()).expect("the recordings are readable");
    let unknown = report.variants.iter().filter(
        |variant| matches!(&variant.verdict, Verdict::NotCompared(reason) if reason.starts_with("unknown")),
    );
    assert_eq!(unknown.count(), 0, "{}", report.text());
    if effort::runs_all_named() {
        let differences = report.differences();
        for known in KNOWN_DIFFERENCES {
            assert!(differences.iter().any(|name| name == known.figure), "{} agrees now", known.figure);
        }
    }
}
