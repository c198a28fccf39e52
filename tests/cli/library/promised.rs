//! The Rust names that the manual mentions outside its examples. A program that uses them must go on compiling.
use swarm_sim::{Cluster, secs};
#[expect(unused_imports, reason = "the test is that they resolve")]
use {
    reports::{page_json_in, story_in, why_in},
    scenarios::runner::run_in,
    swarm_sim::controller::api,
    swarm_sim::scenario::{RunOutcome, Untested, read},
    swarm_sim::{Availability, ClusterBuilder, Harness, Machine, NodeState, Requests, RunFailure, Scenario},
    swarm_sim::{
        ScenarioOptions, Service, TaskState, UpdateState, bench, cases, engine, kubernetes, metrics, model,
        policy,
    },
};

#[test]
fn a_cluster_shows_its_store_facts_metrics_and_simulation() {
    let mut swarm = Cluster::builder().workers(1).start();
    swarm.docker("service create --name web nginx").expect("the command is valid");
    swarm.run_for(secs(10));

    assert_eq!(swarm.store().map(|store| store.tasks().count()), Some(1));
    assert!(swarm.facts().iter().any(|record| matches!(record.fact, model::Fact::Command { .. })));
    assert!(!swarm.metrics().is_empty());
    assert_eq!(swarm.simulation().now(), swarm.now());
    assert_eq!(swarm.node_details(), swarm.nodes());
}

#[test]
fn a_plan_can_be_told_to_tolerate_its_inputs() {
    let mut options = plans::PlanOptions::default();
    assert!(!options.inputs.allows_unknown);
    options.inputs = plans::Inputs::tolerant();
    assert!(options.inputs.allows_unknown);
}
