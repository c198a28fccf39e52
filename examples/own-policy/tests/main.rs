//! Finds the bugs of the first attempts, shows that the repairs have none, and compares the policy with SwarmKit's scheduler.
use std::collections::BTreeMap;

use own_policy::{FirstAttempt, ZoneSpread, rebalancer};
use proptest::prelude::*;
use swarm_sim::bench::placement::{SchedulerUnderTest, scenes};
use swarm_sim::cases::{CheckFailure, ClusterCases, Coverage};
use swarm_sim::{Cluster, Harness, TaskState, secs};

/// Clusters in which every task can run somewhere: services ask for nothing, and a manager is always available.
fn roomy_clusters() -> ClusterCases {
    ClusterCases::new().managers(1..=1).service_options(&[]).spare_managers()
}

fn every_task_finds_a_node(swarm: &Cluster) -> Result<(), String> {
    let mut tasks = swarm.services().flat_map(|service| swarm.tasks(service));
    match tasks.find(|task| task.state == TaskState::Pending && !task.error.is_empty()) {
        Some(task) => Err(format!("{} waits: {}", task.name, task.error)),
        None => Ok(()),
    }
}

fn search(harness: Harness) -> Result<Coverage, CheckFailure> {
    roomy_clusters().runs(64).check(&harness.always("every task finds a node", every_task_finds_a_node))
}

/// Prints a failure, which the README must show.
fn show(found: &CheckFailure) {
    println!("{found}");
    let (readme, file) =
        (include_str!("../README.md"), found.scenario.as_deref().expect("a case is to blame"));
    assert!(readme.contains(&found.failure.to_string()) && readme.contains(file), "the README shows both");
}

#[test]
fn the_search_finds_the_bug_and_shrinks_it() {
    show(&search(Harness::new().policy(FirstAttempt)).expect_err("the policy has a bug"));
}

#[test]
fn the_search_finds_nothing_in_the_repair() -> Result<(), CheckFailure> {
    search(Harness::new().policy(ZoneSpread)).map(drop)
}

fn search_with(controller: fn(&Cluster) -> Vec<String>) -> Result<Coverage, CheckFailure> {
    let is_even = |swarm: &Cluster| !rebalancer::is_uneven(swarm, "app-1");
    let harness = Harness::new()
        .controller(secs(20), controller)
        .recovers("replicas are even and at rest", secs(120), move |swarm| {
            is_even(swarm) && rebalancer::is_idle(swarm, "app-1")
        })
        .sometimes("they are uneven", move |swarm| !is_even(swarm));
    roomy_clusters().services(1..=1).runs(64).check(&harness)
}

#[test]
fn the_search_finds_the_bug_of_the_controller() {
    show(&search_with(rebalancer::first_attempt).expect_err("the controller has a bug"));
}

#[test]
fn the_search_finds_nothing_in_the_patient_controller() -> Result<(), CheckFailure> {
    search_with(rebalancer::patient).map(|coverage| println!("{coverage}"))
}

proptest! {
    /// The scheduler alone, with reservations, constraints and ports.
    #[test]
    fn the_repair_passes_the_checks_of_the_bench(scene in scenes()) {
        let scheduler = SchedulerUnderTest::with_policy(ZoneSpread);
        scheduler.is_sound(&scene)?;
        scheduler.refuses_only_without_room(&scene)?;
    }
}

/// The percentage of the running replicas of `app-1` that an outage of its fullest zone would take down.
fn exposure(swarm: &Cluster) -> u32 {
    let store = swarm.store().expect("the manager is spared");
    let service = store.service_by_name("app-1").expect("every case has it");
    let mut replicas: BTreeMap<&str, u32> = BTreeMap::new();
    for task in store.tasks_of_service(service.id).filter(|task| task.desired_state == TaskState::Running) {
        let node = task.node.and_then(|node| store.node(node)).expect("every task finds a node");
        *replicas.entry(node.label("zone")).or_default() += 1;
    }
    100 * replicas.values().max().expect("there are replicas") / replicas.values().sum::<u32>()
}

#[test]
fn the_repair_loses_fewer_replicas_with_a_zone_than_swarmkit() -> Result<(), Box<dyn std::error::Error>> {
    const SEEDS: u32 = 100;
    let clusters = roomy_clusters().workers(4..=8).services(1..=1).replicas(3..=9);
    let (swarmkit, policy) = (Harness::new(), Harness::new().policy(ZoneSpread));
    let (mut sums, mut better, mut worse) = ((0, 0), 0, 0);
    for seed in 0..SEEDS {
        let scenario = clusters.case(seed.into()).scenario();
        let (theirs, ours) = (exposure(&swarmkit.run(&scenario)?), exposure(&policy.run(&scenario)?));
        sums = (sums.0 + theirs, sums.1 + ours);
        better += u32::from(ours < theirs);
        worse += u32::from(ours > theirs);
    }
    let summary = format!(
        "replicas in the fullest zone, mean of {SEEDS} seeds: SwarmKit {} %, ZoneSpread {} %\n\
         ZoneSpread is better with {better} seeds and worse with {worse}\n",
        sums.0 / SEEDS,
        sums.1 / SEEDS
    );
    println!("{summary}");
    assert!(sums.1 < sums.0 && better > 5 * worse);
    assert!(include_str!("../README.md").contains(&summary), "the README shows it");
    Ok(())
}
