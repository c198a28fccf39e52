//! Finds the bug of the first attempt, shows that the repair has none, and compares it with SwarmKit's scheduler.
use std::collections::BTreeMap;

use own_policy::{FirstAttempt, ZoneSpread};
use proptest::prelude::*;
use proptest::test_runner::{RngSeed, TestError, TestRunner};
use swarm_sim::bench::placement::{SchedulerUnderTest, scenes};
use swarm_sim::cases::{ClusterCase, ClusterCases};
use swarm_sim::{Cluster, Harness, TaskState};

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

/// Runs the property test, and returns the failure and the shrunk case. `proptest!` would panic with both.
fn search(harness: Harness) -> Option<(String, ClusterCase)> {
    let harness = harness.invariant("every task finds a node", every_task_finds_a_node);
    let config = ProptestConfig {
        cases: 64,
        max_shrink_iters: 2_000,
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        ..ProptestConfig::default()
    };
    let outcome = TestRunner::new(config).run(&roomy_clusters(), |case| {
        harness.run(&case.scenario())?;
        Ok(())
    });
    match outcome {
        Ok(()) => None,
        Err(TestError::Fail(reason, case)) => Some((reason.to_string(), case)),
        Err(TestError::Abort(reason)) => panic!("{reason}"),
    }
}

#[test]
fn the_search_finds_the_bug_and_shrinks_it() {
    let (failure, case) = search(Harness::new().policy(FirstAttempt)).expect("the policy has a bug");
    println!("{failure}\n{case}");
    assert!(failure.contains("another zone has fewer replicas"));
    assert_eq!((case.host_count(), case.step_count()), (2, 1));
    let readme = include_str!("../README.md");
    assert!(readme.contains(&failure) && readme.contains(&case.to_string()), "the README shows both");
}

#[test]
fn the_search_finds_nothing_in_the_repair() {
    assert_eq!(search(Harness::new().policy(ZoneSpread)), None);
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
