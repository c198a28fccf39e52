//! What `storm FILE` has not tested, and the faults that it tries only on request.
use expect_test::expect;
use serde_json::{Value, json};

use super::{SCENARIO, storm, with_file};
use crate::common::run;

const ZONES: &str = "name: zones
cluster:
  managers: [{ name: m1, zone: c, availability: drain }]
  workers: [{ name: a1, zone: a }, { name: a2, zone: a }, { name: b1, zone: b, availability: pause }]
timeline:
  - { at: 0s, docker: service create -d --name web --replicas 2 app }
";

#[test]
fn what_no_case_has_tested_fails_only_with_strict() {
    let text = "name: idle
cluster: { managers: 1, workers: 1 }
images: { shop/wbe: { start: 20s } }
timeline:
  - { at: 0s, docker: service create -d --name web --replicas 2 shop/web }
  - { at: 0s, docker: service create -d --name big --reserve-memory 99g shop/big }
expect:
  - { at: 1s, node: worker-1, status: Ready }
  - { always: [10s, 100s], service: big, running: { max: 1 } }
  - { never: [10s, 100s], service: web, update: paused }
  - { at: 200s, service: web, running: 2 }
";
    let folder = with_file("storm-untested", "idle.yaml", text);
    let line = "idle.yaml --faults freeze,zone --runs 6";
    expect![[r#"
        No failure of idle.yaml in 4 single faults at 2 moments and 2 pairs. But 5 items were not tested, so
        the search fails.

        2 expectations held in all of them.
        Tasks ran in 6 of 6 cases (16 placed), and were hit by a fault or command in 6. Took effect: freeze
        in 6.
        Reached: a Down node in 4, a starting task in 6, and 1 of their combinations. Never reached: an
        update; no leader; a drained node.
        Not tested: no case had `zone`. It needs enough runs and hosts in two zones, not all with a spared
                    manager. Otherwise leave it out.
        Not tested: no task of big ran in any case: no suitable node (insufficient resources on 2 nodes).
                    Run one case to see what it waits for.
        Not tested: idle.yaml:3: no service or container used the image `shop/wbe`. Did you mean `shop/web`?
        Not tested: idle.yaml:8: this expectation ends before the first faults, at 3 s. Let it last longer,
                    or leave it to `swarm-sim test`.
        Not tested: idle.yaml:10: this expectation passed without evidence: web had no rolling update in
                    that time. Let the window cover an update that replaces tasks.
        The single faults began at 3 s and 10 s.
        Each fault is repaired. With another placement of the tasks, other hosts can matter.
        exit 1
    "#]]
    .assert_eq(&storm(&folder, line));
    assert!(storm(&folder, &format!("{line} --strict")).ends_with("exit 1\n"));

    let arguments = format!("storm {line} --strict --format json");
    let printed = run(&folder, &arguments.split(' ').collect::<Vec<_>>()).stdout;
    let answer: Value = serde_json::from_str(&printed).expect("it is JSON");
    let entries = answer["untested"].as_array().expect("it is a list").iter();
    let entries: Value =
        entries.map(|entry| json!([entry["kind"], entry["subject"], entry["line"]])).collect();
    expect![[r#"[false,[["fault","zone",0],["service","big",0],["image","shop/wbe",3],["expectation","",8],["expectation","",10]],{"cases":6,"tasks_placed":16,"cases_with_tasks":6,"cases_with_hits":6,"took_effect":[{"kind":"freeze","cases":6}]}]"#]].assert_eq(&json!([answer["passed"], entries, answer["exercised"]]).to_string());

    // An added update gives the expectation of line 10 its evidence.
    assert!(!storm(&folder, "idle.yaml --faults update --runs 4").contains("idle.yaml:10"));
}

#[test]
fn a_search_that_reaches_everything_passes_with_strict() {
    let folder = with_file("storm-strict", "pair.yaml", SCENARIO);
    assert!(storm(&folder, "pair.yaml --faults freeze --at-once 1 --runs 10 --strict").ends_with("exit 0\n"));
    // One host has no link to cut, which only counts if that was asked for.
    let alone = "name: alone\ncluster: { managers: 1 }\ntimeline: [{ at: 0s, docker: service create -d --name web app }]\n\
                 expect: [{ at: 400s, service: web, running: 1 }]\n";
    let folder = with_file("storm-alone", "alone.yaml", alone);
    let printed = storm(&folder, "alone.yaml --runs 8 --strict");
    assert!(printed.ends_with("exit 0\n"), "{printed}");
    assert!(storm(&folder, "alone.yaml --faults crash,cut --runs 2 --strict").contains("no case had `cut`"));
    expect![[r#"
        error: all hosts of alone.yaml are in one zone
        help: give them a `zone` in the scenario or a node label `zone`, or allow more kinds with --faults
        exit 2
    "#]]
    .assert_eq(&storm(&folder, "alone.yaml --faults zone"));
}

#[test]
fn declared_zones_are_lost_by_default() {
    let folder = with_file("storm-zones", "zones.yaml", ZONES);
    let printed = storm(&folder, "zones.yaml --runs 40");
    assert!(printed.contains("zone a (a1 and a2) loses power"), "{printed}");
    expect![[r#"
        One fault is enough to break zones.yaml.

        1. web is down for 61 s
           if:    at 3 s: zone a (a1 and a2) loses power for 60 s
           why:   no replica of web serves, because of the crash of a1 and a2 at 3 s; the managers need time
                  to notice that web has lost its task on a1
           swarm-sim run storms/1-zones.yaml

        Tried 3 single faults at 1 moment. 1 other check held in all of them.
        Tasks ran in 3 of 3 cases (9 placed), and were hit by a fault or command in 1. Took effect: zone in
        3.
        The single faults began at 3 s.
        The search looks for a service that has downtime, loses its data, or does not recover.
        Each fault is repaired. With another placement of the tasks, other hosts can matter.
        exit 1
    "#]]
    .assert_eq(&storm(&folder, "zones.yaml --faults zone --runs 3"));
}

#[test]
fn labels_make_zones_too_and_an_outage_repairs_no_host_of_the_scenario() {
    let text = "name: racks
cluster:
  managers: [{ name: m1, labels: { rack: r1 }, availability: drain }]
  workers: [{ name: w1, labels: { rack: r2 } }, { name: w2, labels: { rack: r2 } }, { name: w3, labels: { rack: r2 }, down: true }]
timeline:
  - { at: 0s, docker: service create -d --name web --replicas 2 app }
expect:
  - { always: [5s, 100s], service: web, alive: { min: 1 } }
  - { at: 200s, node: w3, status: Down }
";
    let printed = storm(&with_file("storm-racks", "racks.yaml", text), "racks.yaml --faults zone --runs 4");
    assert!(printed.contains("the zone with rack=r2 (w1 and w2) loses power for 60 s"), "{printed}");
    assert!(!printed.contains("line 9"), "{printed}");
}

#[test]
fn a_slow_link_breaks_a_limit_on_failed_requests() {
    let text = "name: far
cluster: { managers: 1, workers: 1 }
timeline:
  - { at: 0s, docker: service create -d --name web -p 80:80 --constraint node.role==worker app }
  - { at: 10s, traffic: { name: users, to: 'web:80', through: [manager-1], rate: 1/s, timeout: 1s, for: 30s } }
expect:
  - { at: 50s, traffic: users, failed: 0 }
";
    let printed = storm(&with_file("storm-slow-link", "far.yaml", text), "far.yaml --faults slow --runs 2");
    assert!(
        printed.contains("are 2 s slower in each direction for 60 s") && printed.ends_with("exit 1\n"),
        "{printed}"
    );
}
