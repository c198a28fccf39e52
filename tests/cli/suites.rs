//! A folder of scenarios that share a base, in each command that takes a scenario.
use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use crate::common::{files, folder, run, with_advice};

const BASE: &str = "\
cluster: { managers: [{ name: m1, availability: drain }], workers: [w1, w2] }
timeline:
  - { at: 0s, docker: service create --name web nginx }
expect:
  - { always: [10s, 60s], service: web, alive: 1, because: 'A & B <must> \"stay\" \\up' }
";

/// `crash.yaml` fails with the seeds that put the only task on w1.
fn suite(name: &str) -> PathBuf {
    let folder = folder(name);
    fs::create_dir(folder.join("tests")).expect("created");
    write(&folder, "base.yaml", BASE);
    write(&folder, "tests/calm.yaml", "extends: ../base.yaml\n");
    write(
        &folder,
        "tests/crash.yaml",
        "extends: ../base.yaml\ntimeline: [{ at: 20s, fault: { crash: w1 } }]\n",
    );
    folder
}

fn write(folder: &Path, name: &str, text: &str) {
    fs::write(folder.join(name), text).expect("written");
}

fn json_of(folder: &Path, arguments: &[&str]) -> Value {
    let ran = with_advice::run(folder, &[arguments, &["--format", "json"]].concat());
    serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{}{}", ran.stdout, ran.stderr))
}

#[test]
fn equal_failures_are_one_group_whose_command_replays_the_first() {
    let folder = suite("suite-groups");
    let report = json_of(&folder, &["test", ".", "--seeds", "1..13"]);
    let names: Vec<&Value> =
        report["scenarios"].as_array().expect("a list").iter().map(|scenario| &scenario["name"]).collect();
    assert_eq!(names, ["calm", "crash"], "the base has no name, so it is no test");

    let [failure] = &report["scenarios"][1]["failures"].as_array().expect("a list")[..] else {
        panic!("{report:#}")
    };
    let fails = |seed: &u64| {
        run(&folder, &["run", "tests/crash.yaml", "--no-advice", "--seed", &seed.to_string()]).code == 1
    };
    let seeds: Vec<u64> = (1..13).filter(fails).collect();
    assert!((2..11).contains(&seeds.len()), "{seeds:?}");
    assert_eq!((&failure["seeds"], &report["failed"]), (&json!(seeds), &json!(seeds.len())));
    assert_eq!(failure["replay"], format!("swarm-sim run ./tests/crash.yaml --seed {}", seeds[0]));
    assert_eq!(
        (&failure["problems"][0]["file"], &failure["problems"][0]["line"]),
        (&json!("base.yaml"), &json!(5))
    );

    let text = run(&folder, &["test", "tests/crash.yaml", "--seeds", "1..13"]).stdout;
    assert!(text.contains(&format!("FAIL crash ({} of 12 seeds: {}", seeds.len(), seeds[0])), "{text}");
    assert_eq!(text.matches("w1 crashed").count(), 1, "{text}");
}

#[test]
fn a_fix_names_the_base_that_has_the_line() {
    let folder = suite("suite-fix");
    write(&folder, "base.yaml", &BASE.replace("alive: 1", "alive: { min: 1 }"));
    write(
        &folder,
        "own.yaml",
        "extends: base.yaml\ntimeline: [{ at: 20s, fault: { crash: { host_of: web.1 } } }]\n",
    );
    let summary = with_advice::run(&folder, &["run", "own.yaml", "--brief"]).stdout;
    let words = summary.split_whitespace().collect::<Vec<_>>().join(" ");
    for part in ["(line 2)", "base.yaml:3", "the expectation in line 5 (base.yaml) holds"] {
        assert!(words.contains(part), "{part} is not in\n{summary}");
    }
}

#[test]
fn counterexamples_and_shards_run_without_the_base() {
    let folder = suite("suite-self-contained");
    assert_eq!(run(&folder, &["storm", "tests/calm.yaml", "--runs", "20", "--out", "found"]).code, 1);
    let planned =
        run(&folder, &["sweep", "tests/crash.yaml", "--seeds", "0..4", "--plan", "shards", "--shards", "1"]);
    assert_eq!(planned.code, 0, "{}", planned.stderr);
    fs::remove_file(folder.join("base.yaml")).expect("removed");

    let found = files(&folder.join("found"))
        .into_iter()
        .find(|name| name.ends_with(".yaml"))
        .expect("a counterexample");
    assert_eq!(run(&folder, &["test", &format!("found/{found}")]).code, 1);
    let shard =
        files(&folder.join("shards")).into_iter().find(|name| name.starts_with("shard")).expect("a shard");
    let ran = run(&folder, &["sweep", "--shard", &format!("shards/{shard}")]);
    assert_eq!(ran.code, 0, "{}", ran.stderr);
}

#[test]
fn the_advised_pause_is_safe_and_the_one_before_it_is_not() {
    let folder = folder("suite-pause");
    let with_pause = |seconds: u64| {
        let text = format!(
            "name: round\ncluster: {{ managers: [{{ name: m1, availability: drain }}], workers: 4 }}\n\
             images: {{ web: {{ health: {{ after: 45s, interval: 1s, start_period: 2m }} }} }}\n\
             timeline:\n  - {{ at: 0s, docker: service create --name web --replicas 2 --replicas-max-per-node 1 web }}\n  \
             - {{ at: 60s, maintain: {{ hosts: workers, down: 5s, pause: {seconds}s }} }}\n\
             until: 10m\nexpect: [{{ always: [60s, 10m], service: web, running: {{ min: 1 }} }}]\n"
        );
        write(&folder, "round.yaml", &text);
    };
    with_pause(1);
    let report = json_of(&folder, &["run", "round.yaml"]);
    let fix = &report["answer"]["findings"][0]["fixes"][0];

    // A replacement is healthy 45 s after a drain, of which the reboot takes 5 s and the steps around it a few more.
    assert_eq!(fix["edits"], json!([{ "text": "pause: 40s", "file": "round.yaml", "line": 6 }]), "{fix:#}");
    assert!(
        fix["text"].as_str().is_some_and(|text| text.contains("so that the round takes 156 s")),
        "{fix:#}"
    );
    for (seconds, code) in [(40, 0), (30, 1)] {
        with_pause(seconds);
        assert_eq!(run(&folder, &["test", "round.yaml", "--seeds", "0..8"]).code, code, "{seconds} s");
    }
}
