//! The examples of `README.md` and `docs/guides/rust.md`.
use std::error::Error;

use swarm_sim::cases::{ClusterCases, FaultKind};
use swarm_sim::{Harness, secs};

use super::pages;

mod readme {
    use swarm_sim::Harness;
    use swarm_sim::cases::{ClusterCases, ServiceOption};

    #[test]
    fn no_node_is_overbooked() -> Result<(), Box<dyn std::error::Error>> {
        let harness = Harness::new()
            .always("reservations fit on their node", |swarm| {
                let nodes = swarm.nodes();
                nodes.iter().all(|node| node.reserved.memory_bytes <= node.capacity.memory_bytes)
            })
            .sometimes("a task waits for memory", |swarm| {
                swarm.tasks("app-1").iter().any(|task| task.error.contains("insufficient resources"))
            });
        ClusterCases::new().service_options(&[ServiceOption::ReserveMemory]).runs(30).check(&harness)?;
        Ok(())
    }
}

mod first {
    use swarm_sim::cases::{ClusterCases, FaultKind};
    use swarm_sim::{Harness, secs};

    #[test]
    fn a_lost_worker_is_replaced() -> Result<(), Box<dyn std::error::Error>> {
        let harness =
            Harness::new().recovers("app-1 heals", secs(60), |swarm| swarm.service("app-1").is_complete());
        let cases = ClusterCases::new().workers(1..=3).faults(&[FaultKind::Crash]);
        cases.service_options(&[]).spare_managers().check(&harness)?;
        Ok(())
    }
}

#[test]
fn the_first_property_fails_as_the_page_shows() {
    let harness =
        Harness::new().recovers("app-1 heals", secs(15), |swarm| swarm.service("app-1").is_complete());
    let outcome = ClusterCases::new()
        .workers(1..=3)
        .faults(&[FaultKind::Crash])
        .service_options(&[])
        .spare_managers()
        .check(&harness);

    let found = outcome.expect_err("Swarm needs longer to notice a crash").to_string();
    assert!(pages().contains(&found), "{found}");
}

#[test]
fn faults_around_a_scenario() -> Result<(), Box<dyn Error>> {
    let harness = Harness::new()
        .after(secs(40))
        .always("the shop has an application", |swarm| swarm.service("shop_app").alive() > 0);
    let cases = ClusterCases::around("shop")?.without_expectations().faults(&[FaultKind::Crash]);
    let found = cases.check(&harness).expect_err("one host can take it down");

    assert!(found.to_string().contains("the shop has an application"), "{found}");
    Ok(())
}

#[test]
fn a_controller_of_your_own() -> Result<(), Box<dyn Error>> {
    let labeller = swarm_sim::controller::from_fn("labeller", |docker| {
        let mut web = docker.service("web")?;
        web.spec.labels.insert("seen".to_owned(), "yes".to_owned());
        docker.update_service(&web)
    });
    let scenario = "
        name: labels
        cluster: { managers: 3 }
        controllers: [{ name: labeller, on: manager-1, every: 30s }]
        timeline: [{ at: 0s, docker: service create -d --name web --replicas 2 nginx }]
        expect: [{ at: 200s, service: web, running: 2 }]";
    ClusterCases::around_text(scenario)?.runs(20).check(&Harness::new().process(labeller))?;
    Ok(())
}

#[test]
fn hints_guide_the_search() {
    use swarm_sim::{Cluster, NodeState, UpdateState};

    let updates = |swarm: &Cluster| swarm.service("app-1").update() == Some(UpdateState::Updating);
    let lacks_node = |swarm: &Cluster| swarm.nodes().iter().any(|node| node.state == NodeState::Down);
    let harness = Harness::new()
        .sometimes("app-1 is updating", updates)
        .sometimes("a node is Down", lacks_node)
        .always("no bug", move |swarm| !(updates(swarm) && lacks_node(swarm) && swarm.leader().is_none()));
    let found = ClusterCases::new().check(&harness).expect_err("three steps reach it");

    assert!(found.scenario.is_some(), "{found}");
}

#[test]
fn a_step_of_your_own() -> Result<(), Box<dyn Error>> {
    let harness = Harness::new()
        .when("app-1 runs", |swarm| swarm.service("app-1").is_complete(), |_| "fault: { kill_task: app-1.1 }")
        .recovers("app-1 heals", secs(30), |swarm| swarm.service("app-1").is_complete());
    ClusterCases::new().service_options(&[]).steps(0..=0).runs(20).check(&harness)?;
    Ok(())
}

mod state_machine {
    use proptest::prelude::*;
    use swarm_sim::{Cluster, secs};

    #[derive(Clone, Debug)]
    enum Operation {
        Scale(u64),
        Crash(u8),
        Restart(u8),
    }

    fn operation() -> impl Strategy<Value = Operation> {
        prop_oneof![
            (1..6_u64).prop_map(Operation::Scale),
            (1..3_u8).prop_map(Operation::Crash),
            (1..3_u8).prop_map(Operation::Restart),
        ]
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(32))]
        #[test]
        fn the_replicas_follow_the_model(operations in prop::collection::vec(operation(), 1..8)) {
            let mut swarm = Cluster::builder().workers(2).start();
            swarm.docker("service create -d --name web nginx")?;
            let mut replicas = 1;
            for operation in operations {
                match operation {
                    Operation::Scale(count) => {
                        swarm.docker(&format!("service scale -d web={count}"))?;
                        replicas = count;
                    }
                    Operation::Crash(worker) => swarm.crash(&format!("worker-{worker}")),
                    Operation::Restart(worker) => swarm.restart(&format!("worker-{worker}")),
                }
                swarm.run_for(secs(60));
                prop_assert_eq!(swarm.service("web").running(), replicas, "\n{}", swarm.to_scenario()?);
            }
        }
    }
}
