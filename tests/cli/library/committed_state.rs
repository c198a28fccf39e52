//! Without a manager, claims see the last committed state, which only moves forward.
use std::collections::BTreeMap;

use swarm_sim::{Harness, Scenario, ScenarioOptions, secs};

#[test]
fn a_false_claim_fails_without_a_manager() {
    let text = "
name: blind
cluster: { managers: 1, workers: 1 }
timeline:
  - { at: 0s, docker: service create -d --name web --replicas 4 app }
  - { at: 30s, fault: { stop: manager-1 } }
until: 50s";
    let scenario = Scenario::parse(text, "blind.yaml", &ScenarioOptions::default()).expect("it is valid");
    let on_the_moon = Harness::new().after(secs(40)).always("all tasks are on the moon", |swarm| {
        swarm.tasks("web").iter().all(|task| task.host.as_deref() == Some("moon"))
    });
    assert!(on_the_moon.run(&scenario).is_err());

    let as_committed = Harness::new()
        .after(secs(40))
        .always("all is still listed", |swarm| swarm.tasks("web").len() == 4 && swarm.nodes().len() == 2);
    as_committed.run(&scenario).expect("the claim holds");
}

#[test]
fn the_states_of_tasks_do_not_go_back_when_the_only_manager_restarts() {
    let mut seen = BTreeMap::new();
    let harness = Harness::new().always("states move forward", move |swarm| {
        let mut tasks = swarm.store().into_iter().flat_map(|store| store.tasks());
        tasks.all(|task| seen.insert(task.id, task.status.state).is_none_or(|old| old <= task.status.state))
    });
    let text = include_str!("../../testdata/defaults/backwards.yaml");
    for seed in 0..8 {
        let text = format!("seed: {seed}\n{text}");
        let scenario =
            Scenario::parse(&text, "backwards.yaml", &ScenarioOptions::default()).expect("it is valid");
        harness.run(&scenario).expect("the claim holds");
    }
}

#[test]
fn the_state_of_a_service_is_never_stale() {
    use swarm_sim::cases::{ClusterCases, FaultKind};

    // One of the two is remembered between events, and the other is worked out anew.
    let harness = Harness::new().always("both ways agree", |swarm| {
        swarm.service_statuses().into_iter().all(|(name, status)| swarm.service(name) == status)
    });
    let cases = ClusterCases::wide().faults(FaultKind::ALL).runs(effort::cases(400));
    cases.check(&harness).expect("every change comes with a fact or a commit");
}
