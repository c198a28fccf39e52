//! `why` and `run` read the same record, and follow the same chains of causes.
use std::path::Path;

use expect_test::expect;
use serde_json::Value;

use crate::common::with_advice::run;

fn output(line: &str) -> String {
    let arguments: Vec<&str> = line.split(' ').chain(["--no-tie-check"]).collect();
    run(Path::new("tests/testdata/why"), &arguments).stdout
}

fn json(line: &str) -> Value {
    serde_json::from_str(&output(&format!("{line} --format json"))).expect("JSON")
}

/// The lines below a heading, without their indentation.
fn section(line: &str, heading: &str) -> String {
    let text = output(line);
    let section = text.split("\n\n").find_map(|part| part.strip_prefix(heading)).expect(&text);
    section.trim().lines().map(str::trim).collect::<Vec<_>>().join("\n")
}

#[test]
fn a_service_has_the_findings_of_the_run_with_their_fixes() {
    for (file, service) in
        effort::rows([("no-health-check", "app"), ("on-failure", "web"), ("stuck-update", "api")])
    {
        let told =
            section(&format!("why {file}.yaml {service}"), "Problems and warnings so far").replace('\n', " ");
        let finding = &json(&format!("run {file}.yaml"))["answer"]["findings"][0];
        for sentence in [&finding["summary"], &finding["why"][0], &finding["fixes"][0]["text"]] {
            assert!(told.contains(sentence.as_str().expect("a sentence")), "{sentence}: {told}");
        }
    }
}

#[test]
fn a_recovery_shows_where_its_time_went() {
    expect!["web healed in 15.9 s (from 30 s): 10.5 s until the loss was noticed, 5.0 s restart delay, 0.4 s start"].assert_eq(&section("why worker-failure web", "Where the time went"));
}

#[test]
fn the_breakdown_adds_up_to_the_downtime() {
    let answer = json("why on-failure.yaml web");
    let parts = answer["downtime_breakdown"].as_array().expect("a list");
    let total: u64 = parts.iter().filter_map(|part| part["time_ns"].as_u64()).sum();
    assert_eq!(answer["impact"]["downtime_ns"], total);
    assert_eq!(answer["recoveries"][1]["remaining"], "restarts-given-up");
}

#[test]
fn recorded_problems_have_the_codes_of_doctor() {
    for (question, code) in [
        ("on-failure.yaml web", Some("not-restarted")),
        ("stuck-update.yaml api", Some("no-node-resources")),
        ("slow-start.yaml test", Some("unhealthy")),
        ("rollback-secret.yaml api", Some("secret-missing")),
        ("split.yaml db --at 70s", Some("data-left-behind")),
        ("../doctor/scenarios/pinned-worker-lost-power.yaml cache", Some("node-down")),
        ("../doctor/scenarios/traefik-router-name-clash.yaml blog", Some("no-route")),
        ("worker-failure web --at 43s", None),
    ] {
        assert_eq!(json(&format!("why {question}"))["diagnoses"][0]["code"].as_str(), code, "{question}");
    }
}

#[test]
fn elections_that_nobody_wins_are_one_line() {
    expect![[r#"
        60.000 s  fault: crash of manager-1 to manager-3
        65.707 s    manager-4 and manager-5 cannot reach a leader (278 attempts, the last at 599.434 s)
        69.025 s    manager-4 and manager-5 ask for votes in terms 3 to 44 (42 times, the last at 586.824 s)"#]].assert_eq(&section("run no-quorum.yaml --until 10m --no-advice", "Story"));
}
