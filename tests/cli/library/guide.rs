//! The examples of `README.md`, `docs/guides/rust.md` and `docs/reference/rust.md`.
use std::error::Error;

use proptest::prelude::*;
use swarm_sim::bench::placement::{SchedulerUnderTest, nothing_is_spent_twice, scenes_from_nothing};
use swarm_sim::cases::{ClusterCases, FaultKind};
use swarm_sim::policy::{NodeView, PlacementPolicy, Rank, TaskView};
use swarm_sim::{Cluster, Harness, secs};

use super::PAGES;

mod readme {
    use swarm_sim::Harness;
    use swarm_sim::cases::{ClusterCases, ServiceOption};

    #[test]
    fn no_node_is_overbooked() -> Result<(), Box<dyn std::error::Error>> {
        let harness = Harness::new()
            .always("reservations fit on their node", |swarm| {
                let nodes = swarm.node_details();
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
    assert!(PAGES.contains(&found), "{found}");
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
fn a_controller_goes_too_far() {
    let autoscaler = |swarm: &Cluster| {
        let app = swarm.service("app-1");
        (app.running() < app.wanted()).then(|| format!("service scale --detach app-1={}", app.wanted() + 1))
    };
    let harness = Harness::new()
        .controller(secs(10), autoscaler)
        .always("at most 12", |swarm| swarm.service("app-1").wanted() <= 12);
    let found =
        ClusterCases::new().check(&harness.run_twice()).expect_err("it makes up for tasks that have no room");

    assert!(found.scenario.is_some_and(|file| file.contains("app-1=13")));
}

/// Keeps the replicas of web 60 % busy.
fn autoscaler(swarm: &Cluster) -> Option<String> {
    let web = swarm.service("web");
    let busy = swarm.recent_load("web", secs(10)).utilization?.to_f64() * web.alive() as f64;
    let wanted = ((busy / 0.6).ceil() as u64).clamp(2, 20);
    (wanted != web.wanted()).then(|| format!("service scale --detach web={wanted}"))
}

fn keeps_up() -> Harness {
    Harness::new().controller(secs(15), autoscaler).recovers("users get fast answers", secs(90), |swarm| {
        let recent = swarm.recent_requests("users", secs(10));
        recent.failed == 0 && recent.latency.percentile(99).is_none_or(|p99| p99 < secs(1))
    })
}

#[test]
fn an_autoscaler_keeps_up_with_a_spike_unless_it_is_too_large() -> Result<(), Box<dyn Error>> {
    let spike = |rate: u32| {
        super::harness::parse(&format!(
            "
name: spike
cluster: {{ managers: [m1], workers: [w1] }}
images: {{ app: {{ on_stop: finish, server: {{ takes: 400ms, at_once: 1 }} }} }}
timeline:
  - {{ at: 0s, docker: service create -d --name web --replicas 2 -p 80:80 app }}
  - {{ at: 10s, traffic: {{ name: users, to: 'web:80', through: [m1], rate: 2/s, for: 290s }} }}
  - {{ at: 60s, traffic: {{ name: spike, to: 'web:80', through: [m1], rate: {rate}/s, for: 240s }} }}
until: 290s"
        ))
    };
    let scenario = spike(8);
    let swarm = keeps_up().series(secs(10)).run(&scenario)?;
    let availability = swarm.impact("web")?.availability().expect("web has users").to_f64();
    let recording = swarm.recording();
    let series = recording.series().expect("the harness records them");
    let web = series.services().iter().find(|service| service.name == "web").expect("it exists");
    let replicas: Vec<u64> = series.service(web).map(|sample| sample.replicas.serving).collect();

    // Ten requests a second keep four replicas busy, which is 60 % of seven.
    assert_eq!((replicas[3], replicas[28]), (2, 7), "{replicas:?}");
    assert!((0.5..1.0).contains(&availability), "{availability}");
    let failure = keeps_up().run(&spike(60)).expect_err("twenty replicas manage 50 requests a second");
    assert!(failure.to_string().contains("does not hold at 150s"), "{failure}");
    Ok(())
}

#[test]
fn a_cluster_as_a_value() -> Result<(), Box<dyn Error>> {
    let mut swarm = Cluster::builder().managers(3).workers(3).seed(7).start();
    swarm.docker("service create --name web --replicas 6 --publish 8080:80 nginx")?;
    swarm.converge(secs(30))?;
    swarm.crash("worker-2");
    swarm.run_until(|swarm| swarm.service("web").running() == 6, secs(60))?;
    assert!(swarm.try_why("web.5")?.to_string().contains("worker-2"));

    swarm.add_invariant("five replicas run", |swarm| match swarm.service("web").running() {
        5.. => Ok(()),
        running => Err(format!("only {running} do")),
    });
    let outcome = swarm.try_run(|swarm| {
        swarm.docker("service update --force --update-parallelism 2 web").expect("a valid command");
        swarm.run_for(secs(60));
    });
    let failure = outcome.expect_err("two replicas stop at once");

    assert!(PAGES.contains(&failure.to_string()), "{failure}");
    Ok(())
}

/// Prefers the node with the most free memory, and avoids nodes on which the service keeps failing.
struct MostFreeMemory;

impl PlacementPolicy for MostFreeMemory {
    fn filter(&self, _task: &TaskView<'_>, node: &NodeView<'_>) -> Result<(), String> {
        if node.recent_failures() < 3 { Ok(()) } else { Err("the service keeps failing there".to_owned()) }
    }

    fn rank(&self, _task: &TaskView<'_>, node: &NodeView<'_>) -> Rank {
        Rank::new().highest("free MiB", node.free().memory_bytes >> 20).then(node.swarmkit_rank())
    }
}

#[test]
fn a_policy_explains_itself() -> Result<(), Box<dyn Error>> {
    let mut swarm = Cluster::builder().workers(1).policy(MostFreeMemory).explained().start();
    swarm.docker("service create --name web --replicas 2 --reserve-memory 1g nginx")?;
    swarm.run_for(secs(5));
    let explanation = swarm.explain("web.2")?;

    assert!(PAGES.contains(&explanation), "{explanation}");
    Ok(())
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 32, max_shrink_iters: 2_000, ..ProptestConfig::default() })]

    #[test]
    fn no_node_is_overcommitted(case in ClusterCases::new().faults(&[FaultKind::Crash, FaultKind::Partition])) {
        let harness = Harness::new()
            .policy(MostFreeMemory)
            .always("reservations fit", |swarm| swarm.store().map_or(Ok(()), nothing_is_spent_twice));
        harness.run(&case.scenario())?;
    }
}

proptest! {
    #[test]
    fn the_policy_keeps_the_rules(scene in scenes_from_nothing()) {
        let scheduler = SchedulerUnderTest::with_policy(MostFreeMemory);
        scheduler.is_sound(&scene)?;
        scheduler.always(&scene, |store| {
            for task in store.tasks().filter(|task| task.node.is_none()) {
                prop_assert!(!task.status.err.is_empty(), "{:?} waits without a reason", task.id);
            }
            Ok(())
        })?;
    }
}
