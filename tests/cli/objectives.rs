//! Service level objectives as expectations.
use swarm_sim::{Harness, Scenario, ScenarioOptions};

use crate::common::{ProgramOutput, folder, run};

/// Answers take 20 ms, and a second more from 30 s to 40 s. From 60 s to 68 s, the only replica of `idle` is frozen.
const SCENARIO: &str = "name: objectives
params: { budget: 10% }
cluster: { managers: [m1], workers: [w1, w2] }
images: { app: { server: { takes: 20ms } } }
timeline:
  - { at: 0s, docker: 'service create -d --name web --constraint node.hostname==w1 -p 80:80 app' }
  - { at: 0s, docker: 'service create -d --name idle --constraint node.hostname==w2 app' }
  - { at: 0s, docker: 'service create -d --name stuck --constraint node.hostname==w3 -p 81:80 app' }
  - { at: 10050ms, traffic: { name: users, to: 'web:80', through: [m1], rate: 10/s, for: 100s } }
  - { at: 11s, traffic: { name: lost, to: 'stuck:81', through: [m1], rate: 1/s, for: 10s } }
  - { at: 30s, fault: { slow: [m1, w1], one_way: true, by: 1s, for: 10s } }
  - { at: 60s, fault: { freeze: w2, for: 8s } }
until: 120s
expect:
";

fn scenario(expectations: &[&str]) -> String {
    expectations.iter().fold(SCENARIO.to_owned(), |text, keys| text + &format!("  - {{ {keys} }}\n"))
}

fn call(name: &str, expectations: &[&str], arguments: &[&str]) -> ProgramOutput {
    let folder = folder(&format!("objectives-{name}"));
    std::fs::write(folder.join("a.yaml"), scenario(expectations)).expect("the file can be written");
    run(&folder, arguments)
}

/// Checks the verdict of each expectation, and a part of what it saw.
fn check(name: &str, flags: &[&str], cases: &[(&str, &str, &str)]) {
    let expectations: Vec<&str> = cases.iter().map(|(keys, ..)| *keys).collect();
    let arguments = [&["run", "a.yaml", "--format", "json", "--no-advice", "--no-tie-check"], flags].concat();
    let ran = call(name, &expectations, &arguments);
    let json: serde_json::Value = serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{ran:?}"));
    for (index, (keys, verdict, seen)) in cases.iter().enumerate() {
        let result = &json["expectations"][index];
        let has_seen = result["seen"].as_str().is_some_and(|text| text.contains(seen));
        assert!(result["verdict"] == *verdict && has_seen, "{keys}: {result}");
    }
}

#[test]
fn objectives_measure_their_window_and_their_error_budget() {
    let cases = [
        ("over: [10s, 30s], traffic: users, p99.9: 21ms, max: 21ms", "passed", "p99.9 0.0204s"),
        ("over: [10s, 31s], traffic: users, p95: 21ms", "passed", "p95 0.0204s"),
        ("over: [10s, 31s], traffic: users, p99: 21ms", "failed", "saw 1.0204s"),
        ("always: [11s, 50s], traffic: users, p95: 21ms", "failed", "saw 1.0204s"),
        ("traffic: users, late: 10%", "passed", "10 %, 100 of 1000 requests, 100 % of the error budget"),
        ("traffic: users, late: { max: 9.9999% }", "failed", "101 % of the error budget"),
        ("traffic: users, ok: 99%, failed: 0%", "passed", "1000 of 1000"),
        ("traffic: users, failed: 100%", "failed", "0 of 1000"),
        ("traffic: lost, refused: { min: 99% }, timeout: 1%", "passed", "10 of 10"),
        ("service: web, availability: 99.9%", "failed", "10000 % of the error budget"),
        ("over: [20s, 40s], traffic: users, availability: 50%", "passed", "100 of 200"),
        ("at: 29s, service: web, running: 1, availability: 100%", "passed", "0 of 190"),
        ("service: idle, downtime: 16s", "passed", "8.000 s, 50 % of the error budget"),
        ("over: [65s, 95s], service: idle, downtime: 2s", "failed", "saw 3.000 s"),
        ("over: [65s, 95s], service: idle, availability: 90%", "passed", "90 %, measured by uptime"),
    ];
    check("values", &[], &cases);
    check("step", &["--step", "7s"], &cases);
}

#[test]
fn an_objective_with_nothing_to_measure_does_not_pass() {
    let cases = [
        ("service: stuck, downtime: 1h", "failed", "no replica of stuck served"),
        ("over: [50s, 60s], service: stuck, availability: 1%", "failed", "no replica of stuck served"),
        ("over: [0s, 10s], traffic: users, failed: 1%", "failed", "no request was sent"),
        ("over: [0s, 10s], traffic: users, availability: 1%", "failed", "no request was sent"),
        ("traffic: lost, p50: 1h", "failed", "no request was answered"),
    ];
    check("nothing", &[], &cases);
    check(
        "cut-short",
        &["--until", "20s"],
        &[
            ("service: idle, downtime: 0s", "passed", "downtime 0.000 s"),
            ("at: 30s, service: idle, downtime: 0s", "not reached", "ended at 20.000 s"),
        ],
    );
}

#[test]
fn harnesses_and_sweeps_check_objectives() {
    let passes = |keys| {
        let scenario = Scenario::parse(&scenario(&[keys]), "a.yaml", &ScenarioOptions::default());
        Harness::new().run(&scenario.expect("it is valid")).is_ok()
    };
    assert!(passes("over: [10s, 30s], traffic: users, p99: 21ms, availability: 100%"));
    assert!(!passes("over: [10s, 31s], traffic: users, p99: 21ms"));
    let objective = "over: [10s, 110s], traffic: users, p50: 21ms, late: '${budget}'";
    let sweep =
        |values| call("sweep", &[objective], &["sweep", "a.yaml", "--seeds", "0..2", "--vary", values]);
    assert!(!sweep("budget=10%,11%").stdout.contains("late at most"));
    assert!(sweep("budget=10%,9%").stdout.contains("late at most 9%"));
}

#[test]
fn latency_bounds_that_format_1_accepted_still_open() {
    let exit_code = |keys| {
        call("odd-bounds", &[keys], &["test", "a.yaml", "--no-strict", "--fail-on", "expectations"]).code
    };
    assert_eq!(exit_code("at: 20s, traffic: users, p99: {}"), 0);
    assert_eq!(exit_code("at: 20s, traffic: users, p99: { min: 2s, max: 1s }"), 1);
    assert_eq!(exit_code("over: [10s, 20s], traffic: users, p99: { min: 2s, max: 1s }"), 2);
}
