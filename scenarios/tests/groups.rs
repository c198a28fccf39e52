//! Expectations with `per`, and the same question in Rust.
use scenarios::cluster::{Harness, secs};
use scenarios::runner::{self, NoRunObserver, RunOptions, Verdict};
use scenarios::{Scenario, ScenarioOptions};

/// Each worker gets one task. The manager has a zone of its own, which the constraint does not allow.
const CLUSTER: &str = "\
name: groups
cluster:
  managers: [{ name: m1, zone: d, labels: { disk: hdd } }]
  workers:
    - { name: a1, zone: a, labels: { disk: ssd } }
    - { name: a2, zone: a, labels: { disk: ssd } }
    - { name: b1, zone: b }
timeline:
  - { at: 0s, docker: service create --name web --replicas 3 --constraint node.role==worker nginx }
";

fn read(entries: &str, expectation: &str) -> Result<Scenario, String> {
    let text = format!("{CLUSTER}{entries}\nexpect: [{{ service: web, {expectation} }}]\n");
    Scenario::parse(&text, "groups.yaml", &ScenarioOptions::default()).map_err(|errors| errors.to_string())
}

/// The result of an expectation, with what was not tested.
fn judged(entries: &str, expectation: &str) -> String {
    let outcome =
        runner::run(&read(entries, expectation).unwrap(), RunOptions::default(), &mut NoRunObserver);
    match (&outcome.judgements[0], outcome.untested()) {
        (judgement, []) if judgement.verdict == Verdict::Passed => "holds".to_owned(),
        (judgement, []) => judgement.seen.split(" since ").next().unwrap_or_default().to_owned(),
        (_, untested) => untested[0].problem.clone(),
    }
}

#[test]
fn a_count_holds_in_each_group_that_the_constraints_allow() {
    assert_eq!(judged("", "at: 20s, per: node, alive: 1"), "holds");
    assert_eq!(judged("", "at: 20s, per: zone, running: { min: 1 }"), "holds");
    assert_eq!(judged("", "at: 20s, per: node.labels.disk, alive: 2"), "holds");
    assert_eq!(
        judged("", "at: 20s, per: zone, alive: 1"),
        "expected 1 task alive per zone, saw 2 in a, 1 in b (no placement can do that with replicas set to 3)"
    );
}

#[test]
fn a_group_counts_while_it_is_down_or_drained() {
    let crash = "  - { at: 30s, fault: { crash: b1, for: 5s } }";
    assert_eq!(
        judged(crash, "always: [20s, 60s], per: zone, alive: { min: 1 }"),
        "expected at least 1 task alive per zone, saw 2 in a, 0 in b at 30.000 s"
    );
    let drain = "  - { at: 30s, docker: node update --availability drain b1 }";
    assert_eq!(
        judged(drain, "at: 60s, per: zone, alive: { min: 1 }"),
        "expected at least 1 task alive per zone, saw 3 in a, 0 in b (down, drained or paused)"
    );
}

#[test]
fn a_failure_is_not_dated_by_the_time_of_its_check() {
    let entries = "  - { at: 30s, docker: node update --availability drain b1 }\n  \
                   - { at: 50s, docker: node update --availability active b1 }";
    let scenario = read(entries, "at: 200s, per: zone, alive: { min: 1 }").unwrap();
    let outcome = runner::run(&scenario, RunOptions::default(), &mut NoRunObserver);
    let seen = &outcome.judgements[0].seen;
    assert!(seen.contains("saw 3 in a, 0 in b since 50.0"), "{seen}");
}

#[test]
fn a_new_label_makes_a_new_group_at_once() {
    let label = "  - { at: 30s, docker: node update --label-add disk=nvme b1 }";
    let seen = judged(label, "always: [20s, 60s], per: node.labels.disk, alive: 2");
    assert!(seen.contains("saw 1 in nvme, 2 in ssd"), "{seen}");
}

#[test]
fn nothing_passes_without_a_group_or_with_dead_tasks() {
    assert_eq!(
        judged("", "at: 20s, per: node.labels.rack, alive: { min: 1 }"),
        "no node that web may use has the label rack"
    );
    let seen = judged("  - { at: 30s, fault: { crash: b1 } }", "at: 31s, per: zone, running: { min: 1 }");
    assert!(seen.contains("although its container is gone"), "{seen}");
}

#[test]
fn what_per_cannot_mean_is_refused() {
    for (expectation, problem) in [
        ("at: 9s, per: rack, alive: 1", "invalid grouping `rack`"),
        ("at: 9s, per: zone", "this expectation has no condition"),
        ("at: 9s, per: zone, alive: 1, pending: 0", "`per` only applies to `running` and `alive`"),
        ("never: [1s, 9s], per: zone, alive: 0", "with `never`, it is ambiguous"),
    ] {
        let errors = read("", expectation).expect_err("it is refused");
        assert!(errors.contains(problem), "{errors}");
    }
}

#[test]
fn a_cluster_gives_the_same_counts() {
    let mut cluster = Harness::new().start(&read("", "at: 20s, running: 3").unwrap());
    cluster.run_for(secs(20));
    cluster.crash("a2");

    let groups = cluster.tasks_per("web", "zone").unwrap();
    let counts: Vec<_> =
        groups.iter().map(|(zone, tasks)| (zone.as_str(), tasks.running, tasks.alive)).collect();
    assert_eq!(counts, [("a", 2, 1), ("b", 1, 1)]);
    assert_eq!(groups["a"].hosts, ["a1", "a2"]);
    assert!(cluster.tasks_per("web", "zones").unwrap_err().to_string().contains("did you mean `zone`"));
}
