//! Wide clusters have every feature, and the basic ones never change.
use std::collections::BTreeMap;

use swarm_sim::Harness;
use swarm_sim::cases::ClusterCases;
use swarm_sim::model::Fact;
use swarm_sim::model::details::ErrorKind;

#[test]
fn every_feature_occurs_in_the_cases_of_one_check() {
    let features = [
        "--reserve-memory",
        "--reserve-cpu",
        "--generic-resource",
        "generic: { gpu",
        "node.role==",
        "node.labels.disk==",
        "node.labels.zone!=",
        "node.hostname!=",
        "--placement-pref",
        "linux/arm64",
        "amd64-app",
        "--log-driver",
        "--replicas-max-per-node",
        "--mode global ",
        "--mode replicated-job",
        "--mode global-job",
        "--publish 800",
        "mode=host",
        "--health-cmd",
        "start-first",
        "--update-parallelism",
        "--update-delay",
        "--update-failure-action rollback",
        "--restart-max-attempts",
        "--restart-condition",
        "service scale",
        "--force app",
        ":2 app",
        ":failing app",
        ":missing app",
        "service rollback",
        "service rm",
        "--availability pause",
        "--availability drain",
        "availability: pause",
        "availability: drain",
        "--label-add",
        "--label-rm",
        "node rm",
        "crash: ",
        "stop: ",
        "kill: ",
        "freeze: ",
        "cut: ",
        "kill_task: ",
        "all] }",
    ];
    let cases: Vec<String> = (0..256).map(|seed| ClusterCases::wide().case(seed).to_string()).collect();
    let counts: BTreeMap<_, _> =
        features.map(|feature| (feature, cases.iter().filter(|case| case.contains(feature)).count())).into();
    assert!(counts.values().all(|count| *count >= 5), "{counts:#?}");
}

#[test]
fn docker_accepts_each_service_and_the_invariants_of_swarm_hold() {
    for seed in effort::sample(0..60) {
        let case = ClusterCases::wide().case(seed);
        let swarm = Harness::new()
            .checked()
            .run(&case.scenario())
            .unwrap_or_else(|failure| panic!("{failure}{case}"));
        assert_eq!(
            swarm.objects().services().count(),
            case.to_string().matches("service create").count(),
            "{case}"
        );
        for record in swarm.facts() {
            let Fact::Answer { command, .. } = record.fact else { continue };
            let errors = &swarm.command_details(command).errors;
            let has_removal = case.to_string().contains(" rm ");
            assert!(
                has_removal || errors.iter().all(|error| error.kind != ErrorKind::NotFound),
                "{errors:?}{case}"
            );
        }
    }
    (60..500).for_each(|seed| _ = ClusterCases::wide().replicas(0..=8).case(seed).scenario());
}

#[test]
fn the_default_strategy_keeps_its_cases() {
    let mut digest = sim_core::kernel::Digest::new();
    (0..1_000).for_each(|seed| digest.bytes(ClusterCases::new().case(seed).to_string().as_bytes()));
    assert_eq!(format!("{:016x}", digest.finish()), "8009907bf5a94513");
}
