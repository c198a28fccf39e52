//! Runs for other viewers.
mod tables;

use std::fs;

use crate::common::{folder, run};
use serde_json::Value;

#[test]
fn a_trace_viewer_gets_hosts_tasks_and_causes() {
    let folder = folder("perfetto");
    let ran = run(&folder, &["run", "worker-failure", "--perfetto", "run.json"]);
    assert_eq!((ran.code, ran.stderr.as_str()), (0, ""));
    let text = fs::read_to_string(folder.join("run.json")).expect("it was written");
    let trace: Value = serde_json::from_str(&text).expect("it is JSON");
    let events = trace["traceEvents"].as_array().expect("it has events");
    let of = |phase: &'static str| events.iter().filter(move |event| event["ph"] == phase);
    // The two tasks that start on worker-2 end when it loses power.
    let worker =
        of("M").find(|event| event["args"]["name"] == "worker-2").expect("it has the host")["pid"].clone();
    let end = |event: &Value| event["ts"].as_u64().zip(event["dur"].as_u64()).map(|(ts, dur)| ts + dur);
    let runs = of("X").filter(|event| event["pid"] == worker && event["name"] == "runs");
    let ends: Vec<Option<u64>> = runs.map(end).collect();
    assert_eq!(ends, [Some(30_000_000)]);
    assert!(of("s").count() >= 7 && of("s").count() == of("f").count());
    let again = run(&folder, &["run", "worker-failure", "--perfetto", "run.json"]);
    assert_eq!(again.code, 0, "its own file is replaced");
}

#[test]
fn prometheus_gets_metrics_with_virtual_times() {
    let folder = folder("openmetrics");
    assert_eq!(run(&folder, &["run", "worker-failure", "--report", "out"]).code, 0);
    let text = fs::read_to_string(folder.join("out/metrics.txt")).expect("it was written");
    assert!(text.contains("# TYPE swarm_sim_tasks_running gauge\n") && text.ends_with("# EOF\n"), "{text}");
    assert!(text.contains("swarm_sim_tasks_running{service=\"web\"} 6 0.6"), "{text}");
}

#[test]
fn one_run_gives_both_the_text_and_the_json() {
    let folder = folder("json-file");
    let both = run(&folder, &["run", "worker-failure", "--json", "run.json"]);
    assert_eq!(both.stdout, run(&folder, &["run", "worker-failure"]).stdout, "{}", both.stderr);
    let json = fs::read_to_string(folder.join("run.json")).expect("the file is written");
    assert_eq!(json, run(&folder, &["run", "worker-failure", "--format", "json"]).stdout);
    assert_eq!(run(&folder, &["run", "worker-failure", "--json", "run.json"]).code, 0, "the file is its own");
}
