//! Generated cases: they keep their limits, shrink, and replay in the program.
use std::fs;

use proptest::prelude::*;
use proptest::test_runner::{RngSeed, TestError, TestRunner};
use serde_json::Value;
use swarm_sim::cases::{ClusterCase, ClusterCases, CommandKind, FaultKind};
use swarm_sim::{Cluster, Harness, NodeState};

use crate::common::{folder, run};

/// The shrunk case in which a node goes down.
fn shrunk(cases: &ClusterCases, seed: u64) -> ClusterCase {
    let no_node_is_down = |swarm: &Cluster| {
        prop_assert!(swarm.nodes().iter().all(|node| node.state != NodeState::Down));
        Ok(())
    };
    let harness = Harness::new().invariant("no node is down", no_node_is_down);
    let config = ProptestConfig {
        rng_seed: RngSeed::Fixed(seed),
        failure_persistence: None,
        ..ProptestConfig::default()
    };
    match TestRunner::new(config).run(cases, |case| Ok(harness.run(&case.scenario()).map(drop)?)) {
        Err(TestError::Fail(_, case)) => case,
        other => panic!("no failing case: {other:?}"),
    }
}

#[test]
fn a_failing_case_shrinks_to_one_fault_in_the_smallest_cluster() {
    let cases = ClusterCases::new().faults(&[FaultKind::Crash]).spare_managers();
    for seed in 0..3 {
        let case = shrunk(&cases, seed);
        let text = case.to_string();
        assert_eq!((case.host_count(), case.step_count()), (2, 1), "{text}");
        assert!(text.contains("--name app-1 --replicas 1 app\n") && !text.contains("app-2"), "{text}");
        assert!(text.contains("fault: { crash: worker-1, for: "), "{text}");
    }
}

#[test]
fn shrinking_keeps_the_lower_limits() {
    let case = shrunk(&ClusterCases::new().managers(3..=3).workers(2..=4).replicas(4..=6).steps(2..=4), 0);
    assert_eq!((case.host_count(), case.step_count()), (5, 2), "{case}");
    assert!(case.to_string().contains("--replicas 4"), "{case}");
}

#[test]
fn cases_have_only_the_chosen_kinds_of_steps() {
    let chosen =
        ClusterCases::new().faults(&[FaultKind::Freeze]).commands(&[CommandKind::Scale]).spare_managers();
    let texts = |cases: &ClusterCases| (0..100).map(|seed| cases.case(seed).to_string()).collect::<String>();
    let (all, some) = (texts(&ClusterCases::new()), texts(&chosen));
    for step in ["freeze: worker", "service scale"] {
        assert!(some.contains(step), "{step}");
    }
    for step in ["freeze: manager", "crash:", "stop:", "kill:", "cut:", "kill_task:", "--force", "drain"] {
        assert!(all.contains(step) && !some.contains(step), "{step}");
    }
}

#[test]
#[should_panic(expected = "the number of managers must be at least 1")]
fn a_cluster_without_managers_is_refused() {
    let _ = ClusterCases::new().managers(0..=3);
}

#[test]
fn a_printed_case_replays_in_the_program_to_the_same_trace_hash() {
    let folder = folder("generated-case");
    let harness = Harness::new().checked().invariant("true", |_| Ok::<(), String>(()));
    for seed in effort::sample(0..12) {
        let case = ClusterCases::new().case(seed);
        // As proptest prints it.
        fs::write(folder.join("case.yaml"), format!("{case:#?}")).expect("the folder is writable");
        let ran = run(&folder, &["run", "case.yaml", "--format", "json"]);
        assert_eq!(ran.code, 0, "{}{case}", ran.stderr);
        let result: Value = serde_json::from_str(&ran.stdout).expect("the program prints JSON");
        let swarm = harness.run(&case.scenario()).expect("nothing can fail");
        assert_eq!(result["hash"]["trace"], format!("{:016x}", swarm.simulation().trace_hash()), "{case}");
    }
}

#[test]
fn every_case_is_a_valid_scenario() {
    for seed in 0..300 {
        let case = ClusterCases::new().replicas(0..=8).case(seed);
        assert_eq!(case.scenario().setup.hosts.len(), case.host_count());
    }
}
