//! `sometimes` expectations guide `storm`, and the environment sets its budget.
use expect_test::expect;

use super::{storm, with_file};
use crate::common::{command, finish, run};

/// The hints hold in no run without faults.
const HINTED: &str = "name: hinted
cluster: { managers: 3, workers: 2 }
timeline:
  - { at: 0s, docker: service create -d --name web --replicas 3 --update-delay 10s app }
expect:
  - { sometimes: [10s, 100s], service: web, update: updating }
  - { sometimes: [10s, 100s], node: worker-1, status: Down }
  - { at: 300s, service: web, running: 3 }
";

#[test]
fn the_result_says_which_hints_were_reached_together() {
    let folder = with_file("hints-reached", "hinted.yaml", HINTED);
    expect![[r#"
        No failure of hinted.yaml in 11 single faults at 1 moment, 25 pairs and 24 triples. Faults at other
        moments may still break it.

        1 expectation held in all of them.
        Tasks ran in 60 of 60 cases (317 placed), and were hit by a fault or command in 54. Took effect:
        crash in 58, update in 30.
        Reached: `line 6` in 30, `line 7` in 31, a Down node in 50, a starting task in 60, an update in 30,
        no leader in 35, and 35 of their combinations. Never reached: a drained node.
        The single faults began at 3 s.
        Not tried: crashes while services first start.
        Each fault is repaired. With another placement of the tasks, other hosts can matter.
        exit 0
    "#]]
    .assert_eq(&storm(&folder, "hinted.yaml --faults update,crash --runs 60"));

    let json = run(
        &folder,
        &["storm", "hinted.yaml", "--faults", "update,crash", "--runs", "60", "--format", "json"],
    );
    let json: serde_json::Value = serde_json::from_str(&json.stdout).expect("it is JSON");
    let reached = json["situations"]["reached"].as_array().expect("it is a list");
    assert!(reached.iter().any(|entry| entry["conditions"] == serde_json::json!(["`line 6`", "`line 7`"])));
}

#[test]
fn a_hint_that_no_case_reaches_fails_the_search() {
    let folder = with_file("hints-missed", "hinted.yaml", HINTED);
    let printed = storm(&folder, "hinted.yaml --faults update --runs 10");
    assert!(printed.contains("hinted.yaml:7: this `sometimes` has held in no case"), "{printed}");
    assert!(printed.ends_with("exit 1\n"), "{printed}");
}

#[test]
fn a_counterexample_has_no_hint_that_only_faults_reach() {
    let text = HINTED.replace(
        "at: 300s, service: web, running: 3",
        "always: [10s, 100s], service: web, alive: { min: 1 }",
    );
    let folder = with_file("hints-left-out", "hinted.yaml", &text);
    let printed = storm(&folder, "hinted.yaml --runs 400");
    assert!(printed.starts_with("3 faults together break hinted.yaml."), "{printed}");
    let file = std::fs::read_to_string(folder.join("storms/1-hinted.yaml")).expect("it is written");
    assert!(file.contains("always") && !file.contains("sometimes"), "{file}");
}

#[test]
fn the_environment_sets_seed_runs_and_time() {
    let folder = with_file("hints-environment", "hinted.yaml", HINTED);
    let storm = |jobs: &str, variables: &[(&str, &str)]| {
        let mut storm =
            command(&folder, &["storm", "hinted.yaml", "--faults", "update,crash", "--jobs", jobs]);
        storm.envs(variables.iter().copied());
        let ran = finish(storm);
        format!("{}{}exit {}", ran.stdout, ran.stderr, ran.code)
    };
    let with_seed = |seed, jobs| storm(jobs, &[("SWARM_SIM_SEED", seed), ("SWARM_SIM_RUNS", "50")]);
    assert_eq!(with_seed("1", "1"), with_seed("1", "3"));
    assert_ne!(with_seed("1", "1"), with_seed("2", "1"));
    assert!(storm("1", &[("SWARM_SIM_TIME", "1ms")]).contains("single faults"));
    expect![[r#"
        error: SWARM_SIM_TIME is `10`, but it takes a duration above zero and below a century, such as 90s or 10m
        help: correct the variable, or unset it
        exit 2"#]]
    .assert_eq(&storm("1", &[("SWARM_SIM_TIME", "10")]));
}
