//! `run --without`: what differs if an entry of the timeline is left out.
use std::fs;
use std::path::{Path, PathBuf};

use expect_test::expect_file;
use serde_json::Value;

use crate::common::{folder, run};

const SHOP: &str = r#"name: shop
params: { late: 70s }
cluster: { managers: 1, workers: 2 }
timeline:
  - { at: 0s, docker: "service create --name web -p 80:80 --constraint node.hostname==worker-1 nginx" }
  - { at: 0s, docker: "service create --name cache redis" }
  - { at: 5s, traffic: { name: early, to: "web:80", through: [manager-1], rate: 1/s, for: 5s } }
  - { at: 10s, traffic: { name: users, to: "web:80", through: [manager-1], rate: 5/s, for: 60s } }
  - at: 20s
    fault:
      crash: worker-1
      for: 30s
  # Later
  - { at: 60s, docker: "service create --name cache redis" }
  - { at: 65s, docker: "network create -d overlay back" }
  - { at: "${late}", docker: "service create --name api --replicas 2 --network back api" }
expect:
  - { at: 80s, traffic: users, failed: 0 }
"#;

const VOLUME: &str = r#"name: volume
cluster: { managers: 1, workers: 2 }
timeline:
  - { at: 0s, docker: "service create --name db --mount source=data,target=/data --constraint node.role==worker db:1" }
  - at: 10s
    script: |
      docker node ls
      docker node update --availability drain worker-1
  - { at: 50s, note: The end }
"#;

fn with_scenarios(name: &str) -> PathBuf {
    let folder = folder(&format!("without-{name}"));
    for (file, text) in
        [("shop.yaml", SHOP), ("volume.yaml", VOLUME), ("stack.yml", "services: { a: { image: a } }")]
    {
        fs::write(folder.join(file), text).expect("written");
    }
    folder
}

/// Compares what some calls of `run` print with a file in `tests/testdata/without`.
fn check(name: &str, code: i32, calls: &[&str]) {
    let folder = with_scenarios(name);
    let call = |call: &&str| {
        let ran = run(&folder, &["run"].into_iter().chain(call.split(' ')).collect::<Vec<_>>());
        assert_eq!(ran.code, code, "{call}: {}", ran.stderr);
        format!("$ swarm-sim run {call}\n{}{}", ran.stdout, ran.stderr)
    };
    let expected = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("tests/testdata/without/{name}.txt"));
    expect_file![expected].assert_eq(&calls.iter().map(call).collect::<Vec<_>>().join("\n"));
}

#[test]
fn only_what_differs_is_shown() {
    check(
        "differences",
        0,
        &[
            "worker-failure --without 30s",
            "shop.yaml --without 20s",
            "shop.yaml --without 12 --without 9 --without 70s --lang ko",
            "shop.yaml --without 5s",
            "shop.yaml --without 6",
            "shop.yaml --without 60s",
            "shop.yaml --without 65s",
            "shop.yaml --without 75s --set late=75s --format json",
            "volume.yaml --without 8",
        ],
    );
}

#[test]
fn wrong_input_is_refused() {
    check(
        "errors",
        2,
        &[
            "worker-failure --without 60s",
            "shop.yaml --without 0s",
            "shop.yaml --without 13",
            "shop.yaml --without soon",
            "shop.yaml --without 10s",
            "stack.yml --without 0s",
        ],
    );
}

#[test]
fn flags_about_a_single_run_are_refused() {
    let folder = with_scenarios("flags");
    for flag in
        ["--also=kubernetes", "--json=a", "--trace=a", "--report=a", "--explain=web.1", "--raft", "--check"]
    {
        let ran = run(&folder, &["run", "shop.yaml", "--without", "20s", flag]);
        assert!(ran.code == 2 && ran.stderr.contains("cannot be used with"), "{flag}: {}", ran.stderr);
    }
}

#[test]
fn the_figures_are_those_of_the_file_without_the_entry() {
    let folder = with_scenarios("deleted");
    let restart = "  - { at: 30s, fault: { restart: worker-1 } }\n";
    let full = SHOP.replace("  # Later\n", restart);
    fs::write(folder.join("full.yaml"), &full).expect("written");
    fs::write(folder.join("deleted.yaml"), full.replace(restart, "")).expect("written");
    let json = |arguments: &[&str]| -> Value {
        let ran = run(&folder, &[&["run", "--format", "json", "--seed", "3"], arguments].concat());
        serde_json::from_str(&ran.stdout).expect("JSON")
    };
    let differences = &json(&["full.yaml", "--without", "30s"])["differences"];
    assert_eq!([&differences[0]["subject"], &differences[1]["subject"]], ["users", "web"]);
    for (key, file) in [("full", "full.yaml"), ("without", "deleted.yaml")] {
        let whole = json(&[file, "--no-advice", "--no-tie-check"]);
        assert_eq!(differences[0][key], whole["traffic"][1]["total"]["failed"], "{key}");
        let mut metrics = whole["metrics"].as_array().expect("a list").iter();
        let downtime =
            metrics.find(|metric| metric["name"] == "downtime_ns" && metric["labels"]["service"] == "web");
        let millis = |nanos: &Value| nanos.as_u64().expect("a number") / 1_000_000;
        assert_eq!(
            millis(&differences[1][key]),
            millis(&downtime.expect("it is measured")["value"]),
            "{key}"
        );
    }
}
