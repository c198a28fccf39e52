//! Chance is not stated as certain: the line about ties, and the flag `--ties`.
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use scenarios::library;
use serde_json::Value;

use crate::common::as_typed::run;
use crate::common::folder;

const ONE_REPLICA: &str = r#"name: one-replica
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create --name db -p 5432:5432 shop/db" }
  - { at: 10s, traffic: { name: users, to: "db:5432", through: [manager-1], rate: 2/s, for: 20s } }
  - { at: 15s, fault: { crash: worker-1 } }
until: 45s
"#;
const NO_LOSS: &str = "expect:\n  - { at: 45s, traffic: users, failed: 0 }\n";

/// `pinned` fits only if `free` is elsewhere, or comes later.
const STACK: &str = "services:
  free: { image: a, deploy: { resources: { reservations: { memory: 6G } } } }
  pinned:
    image: b
    deploy: { resources: { reservations: { memory: 6G } }, placement: { constraints: [node.hostname == worker-1] } }
";
const DEPLOY: &str = "name: deploy
cluster: { managers: 1, workers: 1, settings: { ties: by-id } }
timeline: [ { at: 0s, docker: stack deploy -c stack.yml s } ]
until: 10s
";

const VOLUME: &str = r#"name: volume
cluster: { managers: 1, workers: 2, settings: { ties: by-id } }
timeline:
  - { at: 0s, docker: "service create --name db --mount type=volume,source=data,target=/data db:1" }
  - { at: 10s, docker: "service update --image db:2 db" }
until: 30s
"#;

/// A folder with the scenario `a.yaml` and the stack file `stack.yml`.
fn with_scenario(name: &str, text: &str) -> PathBuf {
    let folder = folder(&format!("ties-{name}"));
    fs::write(folder.join("a.yaml"), text).expect("written");
    fs::write(folder.join("stack.yml"), STACK).expect("written");
    folder
}

fn line(folder: &Path, arguments: &[&str]) -> Option<String> {
    let ran = run(folder, arguments);
    assert!(ran.code < 2, "{}", ran.stderr);
    let mut lines = ran.stdout.lines().filter(|line| line.contains("A real swarm may differ"));
    let first = lines.next().map(str::to_owned);
    assert_eq!(lines.next(), None);
    first
}

fn assert_says(folder: &Path, arguments: &[&str], expected: &str) -> String {
    let line = line(folder, arguments).unwrap_or_default();
    assert!(line.contains(expected), "{arguments:?}: {line}");
    line
}

/// The words between the backticks of a line.
fn advised(line: &str) -> Vec<&str> {
    line.split('`').nth(1).expect("the line has advice").split(' ').collect()
}

fn json(folder: &Path, arguments: &[&str]) -> Value {
    let ran = run(folder, &[arguments, &["--format", "json", "--no-advice"]].concat());
    serde_json::from_str(&ran.stdout).expect("the output is JSON")
}

#[test]
fn a_verdict_that_depends_on_a_tie_comes_with_flags_that_show_the_other() {
    let folder = with_scenario("verdict", &format!("{ONE_REPLICA}{NO_LOSS}"));
    let line = assert_says(&folder, &["run", "a.yaml"], "the expectation in line 9 fails");
    let ties = &json(&folder, &["run", "a.yaml"])["ties"];
    assert_eq!((&ties["decided"], &ties["draws"]), (&true.into(), &20.into()));
    let differences = ties["differences"].as_array().expect("a list");
    let kinds: Vec<&Value> = differences.iter().map(|difference| &difference["kind"]).collect();
    assert_eq!(kinds, ["expectation", "lost requests", "fault"]);
    let other = run(&folder, &[&["run", "a.yaml", "--no-advice"], &advised(&line)[..]].concat());
    assert_eq!(other.code, 1);
    assert!(other.stdout.contains("the expectation in line 9 holds"), "{}", other.stdout);
}

#[test]
fn many_seeds_say_that_they_do_not_vary_ties() {
    let folder = with_scenario("seeds", &format!("{ONE_REPLICA}{NO_LOSS}"));
    let line = assert_says(&folder, &["test", "a.yaml", "--seeds", "0..3"], "line 9 fails");
    assert_eq!(run(&folder, &advised(&line)[1..]).code, 1);
    let seeded = run(&folder, &["test", "a.yaml", "--seeds", "0..12", "--ties", "seeded"]);
    assert!(seeded.stdout.contains("PASS") && seeded.stdout.contains("FAIL"), "{}", seeded.stdout);
    assert!(!seeded.stdout.contains("may differ"), "{}", seeded.stdout);
}

#[test]
fn why_names_the_tie_that_concerns_its_subject() {
    let folder = with_scenario("why", ONE_REPLICA);
    assert_says(&folder, &["why", "a.yaml", "users"], "traffic users loses");
    assert_says(&folder, &["why", "a.yaml", "db.1"], "instead of manager-1");
    assert_eq!(json(&folder, &["why", "a.yaml", "db"])["ties"]["decided"], true);
    assert_eq!(line(&folder, &["why", "a.yaml", "db", "--at", "14s"]), None, "nothing has happened yet");
}

#[test]
fn scarce_memory_and_volumes_need_no_expectation() {
    let stack = with_scenario("memory", DEPLOY);
    assert_says(&stack, &["run", "a.yaml"], "s_pinned ends with 0 tasks listed as running instead of 1");
    assert_eq!(line(&stack, &["why", "a.yaml", "s_free"]), None);
    assert_says(&with_scenario("volume", VOLUME), &["run", "a.yaml"], "leaves its data behind");
}

#[test]
fn harmless_ties_are_not_mentioned() {
    let folder = with_scenario(
        "harmless",
        &VOLUME.replace("--mount type=volume,source=data,target=/data", "--replicas 2"),
    );
    assert_eq!(line(&folder, &["run", "a.yaml"]), None);
    assert_eq!(json(&folder, &["run", "a.yaml"])["ties"]["decided"], false);
}

#[test]
fn a_large_run_is_not_repeated_but_knows_the_tie_of_a_task() {
    let folder = with_scenario("large", &ONE_REPLICA.replace("2/s", "4000/s"));
    let ties = &json(&folder, &["run", "a.yaml"])["ties"];
    assert_eq!((&ties["decided"], &ties["draws"]), (&Value::Null, &0.into()));
    assert_says(
        &folder,
        &["why", "a.yaml", "db.1"],
        "db.1 could as well be on worker-1 instead of manager-1",
    );
}

#[test]
fn only_seeded_ties_shuffle_the_services_of_a_stack() {
    let folder = with_scenario("order", DEPLOY);
    let first_services = |ties: &str| -> BTreeSet<String> {
        let first = |seed: u8| {
            let run = json(
                &folder,
                &["run", "a.yaml", "--ties", ties, "--seed", &seed.to_string(), "--until", "1s"],
            );
            let printed = run["commands"][0]["answer"]["stdout"].as_str().expect("it was answered");
            printed
                .lines()
                .find_map(|line| line.strip_prefix("Creating service "))
                .expect("a service")
                .to_owned()
        };
        (0..6).map(first).collect()
    };
    assert_eq!(first_services("by-id"), ["s_free".to_owned()].into());
    assert_eq!(first_services("seeded").len(), 2);
}

#[test]
fn the_flag_means_the_setting() {
    let folder = with_scenario("flag", VOLUME);
    let output = |flags: &[&str]| run(&folder, &[&["run", "a.yaml"], flags].concat());
    assert_eq!(output(&["--ties", "seeded"]).stdout, output(&["--set", "settings.ties=seeded"]).stdout);
    assert_eq!(output(&["--ties", "by-id", "--set", "settings.ties=seeded"]).code, 2);
    assert_eq!(output(&["--ties", "random"]).code, 2);
    assert_eq!(run(&folder, &["test", "a.yaml", "--update", "--ties", "seeded"]).code, 2);
    let plan = |ties| {
        run(&folder, &["plan", "-c", "stack.yml", "--managers", "1", "--workers", "1", "--ties", ties])
    };
    assert_ne!(plan("by-id").stdout, plan("seeded").stdout);
}

#[test]
fn new_scenarios_leave_ties_to_the_seed() {
    let folder = with_scenario("new", "");
    let node = r#"[{"ID": "n1", "Spec": {"Role": "manager"}, "Description": {"Hostname": "one"}, "Status": {"State": "ready"}}]"#;
    fs::write(folder.join("dump.json"), node).expect("written");
    for arguments in [&["new"][..], &["new", "stack.yml"], &["import", "dump.json"]] {
        let ran = run(&folder, arguments);
        let file = scenarios::edit::value(&ran.stdout).expect("it prints YAML");
        assert!(
            file["cluster"].is_object() && file["cluster"]["settings"]["ties"].is_null(),
            "{arguments:?}: {}",
            ran.stderr
        );
    }
}

/// `SEEDS=0..20` tries more seeds.
#[test]
fn the_library_holds_with_any_seed_unless_a_scenario_is_about_a_tie() {
    let seeds = std::env::var("SEEDS").unwrap_or_else(|_| format!("0..{}", effort::cases(3)));
    let is_about_a_tie = |name: &&str| {
        let file = library::text(name).and_then(scenarios::edit::value).expect("it is YAML");
        file["cluster"]["settings"]["ties"] == "by-id"
    };
    let (exceptions, others): (Vec<&str>, Vec<&str>) = library::short_runs().partition(is_about_a_tie);
    assert_eq!(exceptions, ["stale-backends", "update-stalls"]);
    let others: Vec<&str> = effort::named(others).collect();
    let ran = run(&folder("ties-library"), &[&["test", "--seeds", &seeds], &others[..]].concat());
    let failures: Vec<&str> = ran.stdout.lines().filter(|line| !line.starts_with("PASS")).collect();
    assert_eq!(ran.code, 0, "{}{}", failures.join("\n"), ran.stderr);
}
