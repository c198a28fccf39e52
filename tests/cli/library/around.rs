//! Cases around a scenario or a stack of the user.
use std::fs;

use expect_test::expect;
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::{RngSeed, TestError, TestRunner};
use swarm_sim::cases::{CasesAround, ClusterCases, CommandKind, FaultKind};
use swarm_sim::{Cluster, Harness, NodeState, scenario, secs};

use super::harness::parse;
use crate::common::folder;

const THREE: &str = "name: three
cluster: { managers: 1, workers: 3 }
timeline:
  # One on each worker.
  - { at: 0s, docker: service create -d --name web --replicas 3 --constraint node.role==worker nginx }
";

fn three() -> CasesAround {
    ClusterCases::around_text(THREE)
        .expect("it is a scenario")
        .faults(&[FaultKind::Crash])
        .commands(&[])
        .spare_managers()
}

fn keeps(replicas: u64) -> Harness {
    Harness::new()
        .after(secs(2))
        .always("enough run", move |swarm| swarm.service("web").running() >= replicas)
}

#[test]
fn a_search_goes_from_single_faults_to_pairs_and_keeps_the_file_as_it_is() {
    let found = three().check(&keeps(2)).expect_err("two workers can fail");
    let file = found.scenario.expect("a case is to blame");
    expect![[r#"
        name: three
        cluster: { managers: 1, workers: 3 }
        timeline:
          # One on each worker.
          - { at: 0s, docker: service create -d --name web --replicas 3 --constraint node.role==worker nginx }
          - { at: 3s, fault: { crash: worker-2, for: 60s } }
          - { at: 21s, fault: { crash: worker-1, for: 60s } }
        until: 207s
        counterexample: { claim: "enough run", at: 21s }
    "#]]
    .assert_eq(&file);
    assert_eq!(
        keeps(2).run(&parse(&file)).err().map(|failure| failure.to_string()),
        Some(found.failure.to_string())
    );
}

#[test]
fn bounds_decide_what_is_tried() {
    let few_are_down = |most: usize| {
        Harness::new().always("few are down", move |swarm: &Cluster| {
            swarm.nodes().iter().filter(|node| node.state == NodeState::Down).count() <= most
        })
    };
    let lines = [
        three().max_steps(1).check(&keeps(2)),
        three().at_once(1).runs(30).check(&few_are_down(1)),
        three().repaired(false).at_once(2).check(&few_are_down(2)),
        three().faults(&[]).commands(&[CommandKind::Scale, CommandKind::Pause]).max_steps(1).check(&keeps(3)),
    ];
    expect![[r#"
        no failure in 6 single faults at 1 moment
        Tasks ran in 6 of 6 cases (24 placed), and were hit by a fault or command in 6. Took effect: crash in 6.
        Reached: a Down node in 3, a starting task in 6, and 1 of their combinations. Never reached: an update; no leader; a drained node.
        no failure in 6 single faults at 1 moment, 16 pairs and 8 triples
        Tasks ran in 30 of 30 cases (151 placed), and were hit by a fault or command in 30. Took effect: crash in 30.
        Reached: a Down node in 18, a starting task in 30, and 1 of their combinations. Never reached: an update; no leader; a drained node.
        no failure in 3 single faults at 1 moment and 253 pairs
        Tasks ran in 256 of 256 cases (1404 placed), and were hit by a fault or command in 256. Took effect: crash in 256.
        Reached: a Down node in 256, a starting task in 256, and 1 of their combinations. Never reached: an update; no leader; a drained node.
        no failure in 4 single faults at 1 moment
        Tasks ran in 4 of 4 cases (13 placed), and were hit by a fault or command in 4. Took effect: scale in 1, pause in 3.
        Reached: a starting task in 4. Never reached: an update; no leader; a Down node; and 1 more."#]]
    .assert_eq(&lines.map(|result| result.expect("it holds").to_string()).join("\n"));
    assert!(three().faults(&[]).check(&keeps(1)).is_err(), "without any step, nothing is checked");
}

#[test]
fn as_a_strategy_it_shrinks_to_the_fewest_steps() {
    let config = ProptestConfig {
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        ..ProptestConfig::default()
    };
    let outcome =
        TestRunner::new(config).run(&three(), |case| Ok(keeps(3).run(&case.scenario()).map(drop)?));
    let Err(TestError::Fail(_, case)) = outcome else { panic!("no failing case") };
    assert_eq!(case.step_count(), 1, "{case}");
}

#[test]
fn a_stack_file_has_its_known_images_and_its_cluster() {
    let path = folder("around-stack").join("stack.yml");
    let stack = "services:\n  db: { image: 'postgres:17', environment: [POSTGRES_PASSWORD=x], volumes: ['data:/var/lib/postgresql/data'] }\n\
                 volumes: { data: {} }\nx-swarm-sim: { managers: 1, workers: 2 }\n";
    fs::write(&path, stack).expect("the folder is writable");
    assert_eq!(scenario::read(&path).expect("it is a stack file").setup.hosts.len(), 3);
    let cases =
        ClusterCases::around(&path).expect("it is a stack file").faults(&[]).commands(&[CommandKind::Drain]);
    assert!(
        cases.check(&Harness::new()).is_err_and(|failure| failure.scenario.is_none()),
        "a stack expects nothing by itself"
    );
    let found = cases
        .expect_survival()
        .without_expectations()
        .check(&Harness::new())
        .expect_err("the database can move");
    assert!(
        found.to_string().starts_with("case.yaml:") && found.to_string().contains("expected data kept"),
        "{found}"
    );
}

#[test]
fn files_that_cannot_be_used_say_why() {
    assert_eq!(scenario::read("worker-failure").expect("the library has it").name, "worker-failure");
    let error = scenario::read("worker-failur").expect_err("there is no such file").to_string();
    assert!(error.contains("there is the built-in scenario `worker-failure`"), "{error}");
    let error = ClusterCases::around_text("services: { web: { imagee: nginx } }")
        .expect_err("docker refuses it")
        .to_string();
    assert!(error.contains("imagee"), "{error}");
}

#[test]
fn a_slow_service_survives_as_it_does_in_a_storm() {
    let cases = |flags: &str| {
        let text = THREE.replace("--replicas 3", &format!("--replicas 3 {flags}"));
        ClusterCases::around_text(&text)
            .expect("it is a scenario")
            .faults(&[FaultKind::KillTask])
            .commands(&[])
            .max_steps(1)
            .expect_survival()
    };
    let slow = cases("--restart-delay 5m");
    expect![[r#"
        no failure in 2 single faults at 1 moment
        Tasks ran in 2 of 2 cases (8 placed), and were hit by a fault or command in 2. Took effect: kill_task in 2.
        Reached: a starting task in 2. Never reached: an update; no leader; a Down node; and 1 more."#]]
        .assert_eq(&slow.check(&Harness::new()).expect("it recovers").to_string());
    let case = slow.new_tree(&mut TestRunner::deterministic()).expect("a case").current();
    Harness::new().run(&case.scenario()).expect("it recovers");
    let found = slow.check(&keeps(3)).expect_err("it lacks a replica for a while");
    Harness::new()
        .run(&parse(&found.scenario.expect("a case is to blame")))
        .expect("it recovers in the file too");
    let found = cases("--restart-condition none").check(&Harness::new()).expect_err("it never does");
    let replayed = Harness::new().run(&parse(&found.scenario.expect("a case is to blame")));
    expect![[r#"
        test.yaml:10: at 3609s, service web: running at least 3, alive at least 3: expected at least 3 tasks listed as running, saw 2; expected at least 3 tasks alive, saw 2 since 3.078 s
    "#]].assert_eq(&replayed.expect_err("nor in the file").to_string());
}

#[test]
fn claims_that_begin_late_get_a_fault_that_they_can_see() {
    let found = three().max_steps(1).check(&keeps(3).after(secs(100))).expect_err("a crash takes a replica");
    expect![[r#"
        invariant `enough run` does not hold at 101s (seed 0)
        The event and its causes:
          101.000 s  web.3 has stopped with its host
          101.000 s    because of the crash of worker-1
    "#]]
    .assert_eq(&found.failure.to_string());
}

#[test]
fn an_unknown_key_of_the_cluster_is_an_error() {
    let error =
        ClusterCases::around_text("x-swarm-sim: { worker: 2 }\nservices: { web: { image: nginx } }\n");
    expect![[r#"
        <text>:1: x-swarm-sim: the unknown key `worker` is ignored; did you mean `workers`?
        help: correct or remove it"#]]
    .assert_eq(&error.expect_err("it would test another cluster").to_string());
}
