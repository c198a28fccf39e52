//! Long runs: their report, one incident in `why`, and what `sweep` and `compare` say about many of them.
use std::fs;
use std::path::{Path, PathBuf};

use expect_test::expect_file;
use serde_json::Value;

use crate::common::{folder, run};
use crate::transcripts::assert_cases;

const MONTH: &str = r#"name: month
params: { replicas: 1 }
cluster: { managers: 3, workers: 2, settings: { ties: seeded } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas ${replicas} -p 80:80 nginx" }
  - { at: 0s, docker: "service create --name db --constraint node.hostname==worker-1 db" }
  - { at: 30s, traffic: { name: users, to: "web:80", through: all, check: {}, rate: 2/s } }
failures:
  - { fault: { crash: all }, between: { exponential: 10d }, repair: { uniform: [1h, 1d] } }
until: 30d
expect:
  - { service: web, availability: { min: 99.99% } }
"#;

fn with_scenario(name: &str) -> PathBuf {
    let folder = folder(name);
    fs::write(folder.join("month.yaml"), MONTH).expect("it can be written");
    folder
}

fn transcript(folder: &Path, lines: &[&str]) -> String {
    let section = |line: &&str| {
        let ran = run(folder, &line.split(' ').collect::<Vec<_>>());
        format!("$ swarm-sim {line}\n{}{}exit code {}\n\n", ran.stdout, ran.stderr, ran.code)
    };
    lines.iter().map(section).collect()
}

fn json(folder: &Path, line: &str) -> Value {
    let ran = run(folder, &format!("{line} --format json").split(' ').collect::<Vec<_>>());
    serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{}{}", ran.stdout, ran.stderr))
}

#[test]
fn a_report_has_totals_and_why_tells_one_incident() {
    let lines = [
        "run month.yaml",
        "run month.yaml --lang ko",
        "why month.yaml incident",
        "why month.yaml incident --at 31d",
        "why month.yaml incident --until 1m",
        "shell month.yaml",
        "storm month.yaml",
    ];
    expect_file!["../testdata/long-runs/report.txt"]
        .assert_eq(&transcript(&with_scenario("long-report"), &lines));
}

#[test]
fn the_story_of_an_incident_has_only_its_own_late_requests() {
    let scenario = r#"name: two-crashes
cluster: { managers: 3, workers: 3, settings: { ties: by-id, fast_forward: true } }
timeline:
  - { at: 0s, docker: "service create --name web --replicas 6 -p 80:80 nginx:1.27" }
  - { at: 30s, traffic: { name: users, to: "web:80", through: [manager-1], rate: 10/s } }
  - { at: 1h, fault: { crash: worker-1 } }
  - { at: 2h, fault: { crash: worker-2 } }
until: 2d
"#;
    let folder = folder("long-late");
    fs::write(folder.join("two-crashes.yaml"), scenario).expect("it can be written");
    for at in ["1h", "2h"] {
        let told = run(&folder, &["why", "two-crashes.yaml", "incident", "--at", at]).stdout;
        assert!(told.contains("failed and 5 were late, after"), "{told}");
        assert!(told.contains(" 5 requests from \"users\", sent between"), "{told}");
    }
}

#[test]
fn many_runs_give_confidence_intervals_and_say_when_outages_were_too_few() {
    let lines = [
        "sweep month.yaml --seeds 0..8 --vary replicas=1,2 --out results",
        "compare month.yaml replicas=2 --seeds 0..8",
    ];
    let folder = with_scenario("long-sweep");
    assert_cases(expect_file!["../testdata/long-runs/many.txt"], lines, |line| transcript(&folder, &[line]));
}

#[test]
fn the_causes_add_up_to_the_totals_and_the_worst_goes_away_without_its_failure() {
    let folder = with_scenario("long-totals");
    let report = json(&folder, "run month.yaml");
    let sum = |list: &Value, pointer: &str| -> u64 {
        list.as_array().expect("a list").iter().filter_map(|item| item.pointer(pointer)?.as_u64()).sum()
    };
    let (services, causes) = (&report["summary"]["services"], &report["long_run"]["causes"]);
    let lost: u64 =
        ["failed", "late", "overdue"].iter().map(|key| sum(services, &format!("/requests/{key}"))).sum();
    assert!(lost > 0 && sum(causes, "/requests_not_in_time") == lost, "{causes} for {lost}");
    assert_eq!(
        sum(&report["incidents"], "/downtime_ns/db"),
        sum(services, "/downtime_ns") - sum(&report["incidents"], "/downtime_ns/web")
    );
    assert!(report["fast_forward"]["skipped_ns"].as_u64() > Some(29 * 86_400_000_000_000));
    let [simulated, requests] =
        ["simulated_requests", "requests"].map(|key| report["fast_forward"][key].as_u64());
    assert_eq!(requests, Some(sum(&report["traffic"], "/total/sent")));
    assert!(Some(lost / 2) < simulated && simulated < requests.map(|all| all / 10), "{simulated:?}");

    let worst = json(&folder, "why month.yaml incident");
    assert_eq!(worst["began_ns"], report["incidents"][0]["began_ns"]);
    assert_eq!(worst["without_cause"]["requests_not_in_time"], 0);
    let without = json(&folder, "run month.yaml --without 9");
    assert!(
        without["differences"].as_array().is_some_and(|differences| !differences.is_empty()),
        "{without}"
    );
}

#[test]
fn a_report_names_overload_failed_commands_and_faults_without_a_container() {
    let folder = folder("long-warnings");
    let text = r#"name: mistakes
cluster: { managers: 1 }
images: { web: { server: { takes: 100ms, at_once: 1, queue: 5 } } }
timeline:
  - { at: 0s, docker: "service create --name web -p 80:80 web" }
  - at: 9s
    traffic: { name: users, to: "web:80", through: all, rates: [{ at: 1h, rate: 1/s }, { at: 61m, rate: 30/s }, { at: 62m, rate: 1/s }] }
  - { at: 3h, every: 1d, docker: "service update --force wbe" }
failures: [{ fault: { kill_task: web.7 }, between: 1d }]
until: 2d"#;
    fs::write(folder.join("mistakes.yaml"), text).expect("written");
    let report = run(&folder, &["run", "mistakes.yaml"]).stdout;
    for part in
        ["commands that failed: 2. The first, on day 0 03:00", "found no container: 2", "\n  web: overload "]
    {
        assert!(report.contains(part), "{report}");
    }
}

#[test]
fn the_worst_incidents_include_the_longest_outage_of_a_service_without_users() {
    let folder = folder("long-without-users");
    let text = r#"name: quiet
cluster: { managers: 1, workers: 2 }
timeline:
  - { at: 0s, docker: "service create --name web -p 80:80 --constraint node.hostname==worker-1 web" }
  - { at: 0s, docker: "service create --name db --constraint node.hostname==worker-2 db" }
  - { at: 30s, traffic: { name: users, to: "web:80", through: manager-1, rate: 1/s } }
  - { at: 2d, fault: { crash: worker-2, for: 5h } }
failures: [{ fault: { crash: worker-1 }, between: 10h, repair: 1m }]
until: 4d"#;
    fs::write(folder.join("quiet.yaml"), text).expect("written");
    let report = run(&folder, &["run", "quiet.yaml"]).stdout;
    assert!(report.contains("day 2 00:00  crash of worker-2"), "{report}");
}

const CRON: &str = r#"name: cron
cluster: { managers: 1, workers: 1 }
timeline:
  - { at: 0s, docker: "service create -d --name db --constraint node.role==worker db" }
  - { at: 0s, docker: "service create -d --name backup --constraint node.role==manager --restart-delay 3m alpine sleep 20" }
  - { at: 0s, docker: "service create -d --name report --constraint node.role==worker --restart-delay 10m alpine sleep 20" }
failures: [{ fault: { crash: workers }, between: { exponential: 6h }, repair: 20m }]
expect: [{ service: db, availability: { min: 99% } }]
"#;

#[test]
fn a_periodic_task_is_no_outage_and_many_runs_say_how_long_they_are() {
    let folder = folder("long-cron");
    fs::write(folder.join("cron.yaml"), CRON).expect("it can be written");
    let lines = [
        "run cron.yaml --until 1d",
        "sweep cron.yaml --seeds 0..6 --until 8h --out results",
        "sweep cron.yaml --seeds 0..6 --until 9h --out results",
        "compare cron.yaml settings.heartbeat=20s --seeds 0..6 --until 8h",
    ];
    expect_file!["../testdata/long-runs/cron.txt"].assert_eq(&transcript(&folder, &lines));
}

#[test]
fn the_chart_of_harm_has_the_totals_of_the_report_and_the_error_budget() {
    let folder = with_scenario("long-chart");
    let result = json(&folder, "run month.yaml --report out");
    let services = result["summary"]["services"].as_array().expect("it has services");
    let requests = &services.iter().find(|service| service["name"] == "web").expect("web exists")["requests"];
    let lost: u64 = ["failed", "late", "overdue"].iter().filter_map(|key| requests[key].as_u64()).sum();
    let chart = fs::read_to_string(folder.join("out/harm.svg")).expect("a long run has this chart");
    // 30 days at two requests a second.
    let budget =
        format!("The objective of 99.99 % allows 518 requests, and the run has lost {lost} requests.");
    for text in [&budget, "db: cumulative downtime", "no suitable node", "time (days)"] {
        assert!(chart.contains(text), "the chart lacks: {text}");
    }
    run(&folder, &["run", "worker-failure", "--report", "out"]);
    assert!(!folder.join("out/harm.svg").exists());
}
