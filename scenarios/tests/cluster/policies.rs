//! Placement policies in whole clusters, and the checks of the bench that judge them.
use expect_test::expect;
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use scenarios::cluster::{Cluster, Machine, secs};
use sim_core::bench::lives::{lives, services_recover_with_policy};
use sim_core::bench::properties::{
    SchedulerUnderTest, host_ports_are_unique, limits_of_replicas_are_kept, nothing_is_spent_twice,
    roomy_scenes, scenes, scenes_from_nothing,
};
use sim_core::policy::{BuiltinFilter, NodeView, PlacementPolicy, Rank, TaskView};

use super::Played;

/// SwarmKit's filters and criteria.
struct Defaults;

impl PlacementPolicy for Defaults {}

/// Fills the fullest node first.
struct Pack;

impl PlacementPolicy for Pack {
    fn rank(&self, _task: &TaskView<'_>, node: &NodeView<'_>) -> Rank {
        Rank::new().highest("tasks", node.tasks())
    }
}

/// Drops one of SwarmKit's filters.
struct Ignores([BuiltinFilter; 1]);

impl PlacementPolicy for Ignores {
    fn replaces(&self) -> &[BuiltinFilter] {
        &self.0
    }
}

/// Allows one task per node.
struct Exclusive;

impl PlacementPolicy for Exclusive {
    fn filter(&self, _task: &TaskView<'_>, node: &NodeView<'_>) -> Result<(), String> {
        if node.tasks() == 0 { Ok(()) } else { Err("it has a task".to_owned()) }
    }
}

/// Puts a service with the label `beside` on the nodes of that service.
struct Affinity;

impl PlacementPolicy for Affinity {
    fn filter(&self, task: &TaskView<'_>, node: &NodeView<'_>) -> Result<(), String> {
        match task.service_label("beside") {
            "" => Ok(()),
            other if node.tasks_of(other).is_some_and(|tasks| tasks > 0) => Ok(()),
            other => Err(format!("no task of {other}")),
        }
    }
}

fn hosts_of(swarm: &Cluster, service: &str) -> Vec<String> {
    swarm.tasks(service).into_iter().filter_map(|task| task.host).collect()
}

#[test]
fn a_policy_survives_a_fork_and_a_change_of_leader() -> Played {
    let original = Cluster::builder().managers(3).workers(2).policy(Pack).checked().start();
    let mut swarm = original.fork();
    let leader = swarm.leader().expect("a settled cluster has one").to_owned();
    swarm.docker("service create --name first --replicas 3 --constraint node.hostname==worker-2 nginx")?;
    swarm.run_for(secs(5));
    swarm.crash(&leader);
    swarm.run_for(secs(90));
    assert!(swarm.leader().is_some_and(|new| new != leader));
    swarm.docker("service create --name second --replicas 4 nginx")?;
    swarm.run_until(|swarm| swarm.service("second").is_complete(), secs(30))?;
    assert_eq!(hosts_of(&swarm, "second"), ["worker-2"; 4]);
    Ok(())
}

#[test]
fn decisions_and_errors_give_the_reasons_of_the_policy() -> Played {
    let small = Machine::new("small").with(|host| host.resources.memory_bytes = 1 << 20);
    let mut swarm = Cluster::builder().workers(1).worker(small).policy(Exclusive).explained().start();
    swarm.docker("service create --name web --replicas 3 --reserve-memory 1g nginx")?;
    swarm.run_for(secs(5));
    swarm.docker("service create --name agent --mode global nginx")?;
    swarm.run_for(secs(5));
    let tasks = ["web.1", "web.2", "web.3", "agent.worker-1", "agent.small"];
    let explanations: Result<String, _> = tasks.iter().map(|task| swarm.explain(task)).collect();
    expect![[r#"
        web.1 at 5.730837779s
            manager-1  rejected by the policy: it has a task
            worker-1   rejected by the policy: it has a task
            small      rejected by the resources filter: needs 1 GiB, 1 MiB free of 1 MiB
          waits: no suitable node (insufficient resources on 1 node; policy rejects 2 nodes: it has a task)
        web.2 at 0.052435844s
          > manager-1  repeated failures: 0, tasks of the service: 0, all tasks: 0
            worker-1   repeated failures: 0, tasks of the service: 0, all tasks: 0
            small      rejected by the resources filter: needs 1 GiB, 1 MiB free of 1 MiB
          goes to manager-1: a tie with worker-1
        web.3 at 0.052435844s
          > worker-1   repeated failures: 0, tasks of the service: 0, all tasks: 0
            manager-1  rejected by the policy: it has a task
            small      rejected by the resources filter: needs 1 GiB, 1 MiB free of 1 MiB
          goes to worker-1: no other node passes the filters
        agent.worker-1 at 5.730837779s
            worker-1  rejected by the policy: it has a task
          waits: policy rejects 1 node: it has a task
        agent.small at 5.053481187s
          > small  repeated failures: 0, tasks of the service: 0, all tasks: 0
          goes to small, for which it was created
    "#]]
    .assert_eq(&explanations?);
    let error = "no suitable node (insufficient resources on 1 node; policy rejects 2 nodes: it has a task)";
    assert_eq!(swarm.tasks("web")[0].error, error);
    assert!(swarm.try_why("web.1")?.to_string().contains(error));
    Ok(())
}

#[test]
fn an_explanation_names_a_global_task_by_its_node_and_a_job_by_its_slot() -> Played {
    for builder in [Cluster::builder(), Cluster::builder().explained(), Cluster::builder().policy(Pack)] {
        let mut swarm = builder.workers(1).start();
        swarm.docker("service create --detach --name agent --mode global nginx")?;
        swarm.docker("service create --detach --name job --mode replicated-job nginx")?;
        swarm.run_for(secs(5));
        for task in ["agent.manager-1", "agent.worker-1", "job.0"] {
            let text = swarm.explain(task)?;
            assert!(
                text.trim_start_matches("If it were placed now: ").starts_with(&format!("{task} at ")),
                "{text}"
            );
        }
        let run = swarm.simulation();
        let of_swarmkit = run.explanations().iter().map(|decision| decision.text(|_| "node".to_owned()));
        let of_policy = run.policy_explanations().iter().map(|decision| decision.text(|_| "node".to_owned()));
        for text in of_swarmkit.chain(of_policy) {
            assert!(text.starts_with("agent.node at ") || text.starts_with("job.0 at "), "{text}");
        }
    }
    Ok(())
}

#[test]
fn the_explanation_names_the_key_that_decided() -> Played {
    let mut swarm = Cluster::builder().workers(1).policy(Pack).start();
    swarm.docker("service create --name web --replicas 3 nginx")?;
    swarm.run_for(secs(5));
    let explanation = swarm.explain("web.3")?;
    assert!(
        explanation.ends_with("worker-1: it ranks above manager-1 by tasks (2 against 0)\n"),
        "{explanation}"
    );
    Ok(())
}

#[test]
fn a_waiting_task_is_tried_again_when_another_one_is_placed() -> Played {
    let mut swarm = Cluster::builder().workers(2).policy(Affinity).start();
    swarm.docker("service create --name cache --label beside=db redis")?;
    swarm.run_for(secs(5));
    assert_eq!(swarm.tasks("cache")[0].error, "no suitable node (policy rejects 3 nodes: no task of db)");
    swarm.docker("service create --name db --constraint node.hostname==worker-2 postgres")?;
    swarm.run_until(|swarm| swarm.service("cache").is_complete(), secs(5))?;
    assert_eq!(hosts_of(&swarm, "cache"), ["worker-2"]);
    Ok(())
}

#[test]
fn a_check_of_the_store_works_as_an_invariant() {
    let overcommits = |builder: scenarios::cluster::ClusterBuilder| {
        let memory = |swarm: &Cluster| swarm.store().map_or(Ok(()), nothing_is_spent_twice);
        let mut swarm = builder.invariant("memory", memory).start();
        swarm
            .docker("service create --name web --replicas 3 --reserve-memory 3g nginx")
            .expect("a valid command");
        swarm.try_run(|swarm| swarm.run_for(secs(5))).is_err()
    };
    assert!(!overcommits(Cluster::builder().policy(Pack)));
    assert!(overcommits(Cluster::builder().policy(Ignores([BuiltinFilter::Resources]))));
}

/// Enough generated cases to catch each bad policy.
const CASES: u32 = 200;

/// True if a check holds for 200 values of a strategy, which are the same every time.
fn holds<S: Strategy>(
    cases: u32,
    strategy: S,
    check: impl Fn(&S::Value) -> Result<(), TestCaseError>,
) -> bool {
    let mut runner = TestRunner::deterministic();
    (0..cases).all(|_| check(&strategy.new_tree(&mut runner).expect("nothing is filtered").current()).is_ok())
}

#[test]
fn the_checks_of_the_bench_pass_good_schedulers() {
    let cases = effort::cases(CASES);
    for scheduler in [
        SchedulerUnderTest::with_policy(Defaults),
        SchedulerUnderTest::with_policy(Defaults).seeded_ties(3),
        SchedulerUnderTest::swarmkit(),
    ] {
        assert!(holds(cases, scenes(), |scene| scheduler.is_sound(scene)), "{scheduler:?}");
        assert!(holds(cases, scenes(), |scene| scheduler.never_moves_a_task(scene)), "{scheduler:?}");
        assert!(holds(cases, roomy_scenes(), |scene| scheduler.spreads_evenly(scene)), "{scheduler:?}");
        assert!(holds(cases, scenes(), |scene| scheduler.refuses_only_without_room(scene)), "{scheduler:?}");
    }
    assert!(holds(cases, lives(), |plan| services_recover_with_policy(plan, Defaults)));
}

#[test]
fn the_checks_of_the_bench_fail_bad_policies() {
    use BuiltinFilter::{Constraints, HostPorts, MaxReplicas, Resources};
    let ignores = |filter| SchedulerUnderTest::with_policy(Ignores([filter]));
    for filter in [Resources, Constraints, HostPorts, MaxReplicas] {
        assert!(!holds(CASES, scenes(), |scene| ignores(filter).is_sound(scene)), "{filter:?}");
    }
    assert!(!holds(CASES, scenes_from_nothing(), |scene| ignores(Resources)
        .always(scene, nothing_is_spent_twice)));
    assert!(
        !holds(CASES, scenes_from_nothing(), |scene| ignores(HostPorts).always(scene, host_ports_are_unique))
    );
    assert!(!holds(CASES, scenes_from_nothing(), |scene| ignores(MaxReplicas)
        .always(scene, limits_of_replicas_are_kept)));
    assert!(
        !holds(CASES, roomy_scenes(), |scene| SchedulerUnderTest::with_policy(Pack).spreads_evenly(scene))
    );
    assert!(!holds(CASES, scenes(), |scene| SchedulerUnderTest::with_policy(Exclusive)
        .refuses_only_without_room(scene)));
    assert!(!holds(CASES, lives(), |plan| services_recover_with_policy(plan, Exclusive)));
}

#[test]
fn built_in_invariants_respect_what_a_policy_replaces_or_rejects() {
    for (filter, flag) in [
        (BuiltinFilter::Resources, "--reserve-cpu 3"),
        (BuiltinFilter::Constraints, "--constraint node.role==worker"),
        (BuiltinFilter::MaxReplicas, "--replicas-max-per-node 1"),
    ] {
        let mut swarm = Cluster::builder().managers(1).workers(0).policy(Ignores([filter])).checked().start();
        swarm
            .docker(&format!("service create -d --name web --replicas 3 {flag} nginx"))
            .expect("a good command");
        swarm.run_for(secs(30));
        assert!(swarm.service("web").is_complete(), "{flag}");
    }
    let mut swarm = Cluster::builder().managers(1).workers(0).policy(Exclusive).checked().start();
    swarm.docker("service create -d --name web --replicas 2 nginx").expect("a good command");
    swarm.run_for(secs(30));
    assert!(!swarm.service("web").is_complete());
}
