//! Searches that ask for it lose a zone or slow a link, and their counterexamples shrink and replay.
use expect_test::expect;
use swarm_sim::cases::{CheckFailure, ClusterCases, FaultKind};
use swarm_sim::policy::{NodeView, PlacementPolicy, Rank, TaskView};
use swarm_sim::{Cluster, Harness, NodeState, secs};

use super::harness::parse;

/// Fills one zone, or with `false` spreads over them.
struct ByZone(bool);

impl PlacementPolicy for ByZone {
    fn rank(&self, task: &TaskView<'_>, node: &NodeView<'_>) -> Rank {
        let in_zone = task.nodes().iter().filter(|other| other.label("zone") == node.label("zone"));
        let tasks = in_zone.map(NodeView::tasks_of_service).sum::<u32>();
        let rank = if self.0 {
            Rank::new().highest("in the zone", tasks)
        } else {
            Rank::new().lowest("in the zone", tasks)
        };
        rank.then(node.swarmkit_rank())
    }
}

const ZONES: &str = "name: zones
cluster:
  managers: [{ name: m1, zone: c, availability: drain }]
  workers:
    - { name: a1, zone: a, labels: { zone: a } }
    - { name: a2, zone: a, labels: { zone: a } }
    - { name: b1, zone: b, labels: { zone: b } }
timeline:
  - { at: 0s, docker: service create -d --name web --replicas 3 app }
until: 60s
";

/// The file of a counterexample, which must fail in the same way when it is read again.
fn replayed(found: CheckFailure, harness: &Harness) -> String {
    let file = found.scenario.expect("a case is to blame");
    assert_eq!(harness.run(&parse(&file)).err(), Some(*found.failure), "{file}");
    file
}

#[test]
fn only_the_outage_of_a_zone_shows_that_a_policy_fills_one() {
    let claim =
        Harness::new().after(secs(5)).always("web is alive", |swarm| swarm.service("web").alive() > 0);
    let (fills, spreads) = (claim.clone().policy(ByZone(true)), claim.policy(ByZone(false)));
    let cases = ClusterCases::around_text(ZONES).expect("it is a scenario").max_steps(1);
    let of_hosts = cases.clone().faults(&[FaultKind::Crash, FaultKind::Partition]);
    of_hosts.check(&fills).expect("no single host has all replicas");
    cases.check(&fills).expect_err("zones are lost by default");
    let outages = cases.faults(&[FaultKind::ZoneOutage]).commands(&[]).strict();
    expect![[r#"
        name: zones
        cluster:
          managers: [{ name: m1, zone: c, availability: drain }]
          workers:
            - { name: a1, zone: a, labels: { zone: a } }
            - { name: a2, zone: a, labels: { zone: a } }
            - { name: b1, zone: b, labels: { zone: b } }
        timeline:
          - { at: 0s, docker: service create -d --name web --replicas 3 app }
          - { at: 3s, fault: { crash: a, for: 60s } }
        until: 189s
        counterexample: { claim: "web is alive", at: 5s, policy: true }
    "#]]
    .assert_eq(&replayed(outages.check(&fills).expect_err("zone a has them all"), &fills));
    outages.check(&spreads).expect("zone b has a replica");
}

fn down(swarm: &Cluster) -> usize {
    swarm.nodes().iter().filter(|node| node.state == NodeState::Down).count()
}

#[test]
fn a_generated_outage_shrinks_to_the_hosts_that_it_needs() {
    let harness = Harness::new().always("at most one node is down", |swarm| down(swarm) <= 1);
    let cases = ClusterCases::new().faults(&[FaultKind::ZoneOutage]).steps(0..=1).spare_managers();
    expect![[r#"
        name: generated-case
        seed: 0
        cluster:
          managers:
            - { name: manager-1, zone: az1, labels: { zone: az1 } }
          workers:
            - { name: worker-1, zone: az2, labels: { zone: az2 } }
            - { name: worker-2, zone: az2, labels: { zone: az2 } }
        timeline:
          - at: 0s
            docker:
              - service create -d --name app-1 --replicas 1 app
          - { at: 5s, fault: { crash: az2, for: 16s } }
        until: 141s
        counterexample: { claim: "at most one node is down", at: 20.478957527s }
    "#]]
    .assert_eq(&replayed(cases.check(&harness).expect_err("a zone can have two workers"), &harness));
}

#[test]
fn an_outage_leaves_another_zone_and_spares_managers() {
    let cases = ClusterCases::new().faults(&[FaultKind::ZoneOutage]).commands(&[]).steps(1..=1).runs(24);
    let some_host_runs = Harness::new()
        .always("a host runs", |swarm| {
            let setup = swarm.simulation().view().setup();
            setup.hosts.values().any(|host| swarm.alive_on(&host.name) != Ok(0))
        })
        .after(secs(4));
    cases.clone().service_options(&[]).replicas(8..=8).check(&some_host_runs).expect("each host has a task");
    let has_leader = Harness::new().always("a manager leads", |swarm| swarm.leader().is_some());
    cases.check(&has_leader).expect_err("a zone can have the leader");
    cases.spare_managers().strict().check(&has_leader).expect("only zones of workers fail");
}

#[test]
fn a_slow_link_shrinks_to_the_least_delay_that_does_harm() {
    let harness = Harness::new().always("no node is down", |swarm| down(swarm) == 0);
    let cases = ClusterCases::new().faults(&[FaultKind::SlowLink]).spare_managers();
    expect![[r#"
        name: generated-case
        seed: 0
        cluster:
          managers:
            - { name: manager-1, zone: az1, labels: { zone: az1 } }
          workers:
            - { name: worker-1, zone: az1, labels: { zone: az1 } }
        timeline:
          - at: 0s
            docker:
              - service create -d --name app-1 --replicas 1 app
          - { at: 5s, fault: { slow: [worker-1, all], by: 5s, for: 21s } }
        until: 146s
        counterexample: { claim: "no node is down", at: 29.28027089s }
    "#]]
    .assert_eq(&replayed(cases.check(&harness).expect_err("heartbeats can be too late"), &harness));

    let around = ClusterCases::around_text(ZONES).expect("it is a scenario").max_steps(1).commands(&[]);
    around.faults(&[FaultKind::SlowLink]).strict().check(&harness).expect("with 2 s, they are in time");
}

/// Fills the fullest node first.
struct Pack;

impl PlacementPolicy for Pack {
    fn rank(&self, _task: &TaskView<'_>, node: &NodeView<'_>) -> Rank {
        Rank::new().highest("tasks", node.tasks())
    }
}

#[test]
fn survival_finds_a_policy_that_fills_a_host_or_a_zone_and_the_invariants_do_not() {
    let cases = ClusterCases::around_text(ZONES).expect("it is a scenario").max_steps(1).commands(&[]);
    let policies = [Harness::new().policy(Pack), Harness::new().policy(ByZone(true)), Harness::new()];
    let passes = |kind| {
        let survival = cases.clone().faults(&[kind]).expect_survival();
        policies.each_ref().map(|harness| survival.check(harness).is_ok())
    };
    assert_eq!(passes(FaultKind::Crash), [false, true, true]);
    assert_eq!(passes(FaultKind::ZoneOutage), [false, false, true]);
    for harness in policies {
        cases.clone().faults(&[FaultKind::ZoneOutage]).check(&harness.checked()).expect("Swarm allows it");
    }
}
