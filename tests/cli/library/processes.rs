//! A controller as a process on a host: what it sees, how it dies, and what a counterexample says about it.
use std::sync::{Arc, Mutex};

use expect_test::expect;
use swarm_sim::cases::{ClusterCases, FaultKind};
use swarm_sim::controller::{self, Docker, Error};
use swarm_sim::policy::{NodeView, PlacementPolicy, Rank, TaskView};
use swarm_sim::{Cluster, Harness, RunFailure, Scenario, ScenarioOptions, secs};

fn parse(text: &str) -> Scenario {
    Scenario::parse(text, "test.yaml", &ScenarioOptions::default())
        .unwrap_or_else(|errors| panic!("{errors}"))
}

/// Three managers and two workers with the service web, and a controller `own` on a host that ticks every 30 s from 10 s on.
fn scenario(host: &str, entries: &str, until: u32) -> Scenario {
    parse(&format!(
        "name: test
cluster: {{ managers: 3, workers: 2 }}
controllers: [{{ name: own, on: {host}, every: 30s, from: 10s }}]
timeline:
  - {{ at: 0s, docker: service create -d --name web --replicas 2 --constraint node.role==worker app }}
{entries}
until: {until}s"
    ))
}

/// Runs a controller, and returns what it has said in each tick that came to its end, with the second of that end.
fn diary(
    scenario: &Scenario,
    mut tick: impl FnMut(&mut Docker) -> Result<String, Error> + Clone + Send + Sync + 'static,
) -> (String, Cluster) {
    let lines = Arc::new(Mutex::new(String::new()));
    let shared = Arc::clone(&lines);
    let own = controller::from_fn("own", move |docker| {
        let said = tick(docker).unwrap_or_else(|error| error.to_string());
        *shared.lock().unwrap() += &format!("{}: {said}\n", docker.now().as_nanos() / 1_000_000_000);
        Ok(())
    });
    let swarm = Harness::new().process(own).run(scenario).unwrap_or_else(|failure| panic!("{failure}"));
    let text = lines.lock().unwrap().clone();
    (text, swarm)
}

fn running(docker: &mut Docker) -> Result<String, Error> {
    Ok(docker.tasks("web")?.iter().filter(|task| task.status.state == "running").count().to_string())
}

fn add_replica(docker: &mut Docker) -> Result<String, Error> {
    let mut web = docker.service("web")?;
    *web.spec.mode.replicated.as_mut().unwrap().replicas.as_mut().unwrap() += 1;
    docker.update_service(&web).map(|()| "scaled".to_owned())
}

#[test]
fn it_sees_only_what_the_managers_know_and_nothing_without_a_quorum() {
    let faults = "
  - { at: 39s, fault: { crash: [worker-1, worker-2] } }
  - { at: 69s, fault: { crash: [manager-2, manager-3] } }
  - { at: 125s, fault: { crash: manager-1 } }";
    expect![[r#"
        10: 2
        40: 2
        70: 2
        100: Error response from daemon: rpc error: code = Unknown desc = The swarm does not have a leader. It's possible that too few managers are online. Make sure more than half of the managers are online.
    "#]].assert_eq(&diary(&scenario("manager-1", faults, 170), running).0);
}

#[test]
fn reads_change_no_hash() {
    let with = diary(&scenario("manager-2", "", 100), running).1;
    let without =
        diary(&scenario("manager-2", "", 100), |docker| docker.request("GET", "/containers/json", "")).1;
    assert_eq!(with.simulation().trace_hash(), without.simulation().trace_hash());
}

#[test]
fn requests_to_another_host_cross_the_network() {
    let faults = "
  - { at: 35s, fault: { cut: [worker-1, manager-1], for: 15s } }
  - { at: 65s, fault: { slow: [worker-1, manager-1], by: 2s, for: 15s } }
  - { at: 95s, fault: { cut: [worker-1, manager-1], for: 50s } }
  - { at: 155s, fault: { stop: manager-1 } }";
    let tick = |docker: &mut Docker| {
        assert!(docker.nodes().is_err_and(|error| error.to_string().contains("not a swarm manager")));
        docker.on("manager-1", |docker| Ok(docker.nodes()?.len().to_string()))
    };
    expect![[r#"
        10: 5
        50: 5
        74: 5
        130: no answer from the Docker daemon
        160: no answer from the Docker daemon
        190: no answer from the Docker daemon
    "#]]
    .assert_eq(&diary(&scenario("worker-1", faults, 200), tick).0);
}

#[test]
fn memory_dies_with_the_host_and_the_disk_only_with_itself() {
    let faults = "
  - { at: 45s, fault: { crash: manager-2, for: 5s } }
  - { at: 75s, fault: { stop: manager-2, for: 5s } }
  - { at: 105s, fault: { lose_disk: manager-2, for: 5s } }
  - { at: 155s, fault: { freeze: manager-2, for: 10s } }";
    let mut memory = 0;
    let tick = move |docker: &mut Docker| {
        docker.request("GET", "/containers/json", "")?;
        memory += 1;
        let disk = docker.load("ticks").unwrap_or_default() + "x";
        docker.save("ticks", &disk);
        Ok(format!("memory {memory}, disk {disk}"))
    };
    expect![[r#"
        10: memory 1, disk x
        40: memory 2, disk xx
        70: memory 1, disk xxx
        100: memory 2, disk xxxx
        130: memory 1, disk x
        190: memory 2, disk xx
    "#]]
    .assert_eq(&diary(&scenario("manager-2", faults, 200), tick).0);
}

#[test]
fn each_interrupt_has_its_effect_on_a_write() {
    let mut table = String::new();
    for by in [
        "kill",
        "fail",
        "lose_answer",
        "kill_after",
        "change",
        "pause, for: 9s",
        "crash, for: 5s",
        "lose_leader, for: 30s",
    ] {
        let entry = format!("  - {{ at: 10s, interrupt: {{ controller: own, request: 2, by: {by} }} }}");
        let (said, swarm) = diary(&scenario("manager-1", &entry, 39), add_replica);
        assert!(swarm.untested().is_empty(), "{:?}", swarm.untested());
        table += &format!("{by}: {} replicas; {}\n", swarm.service("web").wanted(), said.trim());
    }
    expect![[r#"
        kill: 2 replicas; 
        fail: 2 replicas; 10: Error response from daemon: rpc error: code = DeadlineExceeded desc = context deadline exceeded
        lose_answer: 3 replicas; 10: no answer from the Docker daemon
        kill_after: 3 replicas; 
        change: 2 replicas; 10: Error response from daemon: rpc error: code = Unknown desc = update out of sequence
        pause, for: 9s: 3 replicas; 19: scaled
        crash, for: 5s: 2 replicas; 
        lose_leader, for: 30s: 2 replicas; 25: Error response from daemon: rpc error: code = Unknown desc = raft: failed to process the request: node lost leader status
    "#]].assert_eq(&table);
}

#[test]
fn a_write_that_is_overtaken_on_its_way_is_out_of_sequence() {
    // Each way between the managers takes a second, so the other command falls between the engine's check and the leader's.
    for at in 13..16 {
        let entries = format!(
            "  - {{ at: 5s, fault: {{ slow: [manager-1, manager-2], by: 1s }} }}
  - {{ at: {at}500ms, on: manager-1, docker: service scale -d web=7 }}"
        );
        let (said, swarm) = diary(&scenario("manager-2", &entries, 39), add_replica);
        assert_eq!(swarm.service("web").wanted(), 7, "at {at}: {said}");
    }
}

#[test]
fn code_that_is_killed_has_no_further_effect() {
    struct Cleanup<'a>(&'a mut Docker);
    impl Drop for Cleanup<'_> {
        fn drop(&mut self) {
            self.0.save("cleaned", "yes");
            let _ = add_replica(self.0);
        }
    }
    let entry = "  - { at: 10s, interrupt: { controller: own, request: 1, by: kill } }";
    let (said, swarm) = diary(&scenario("manager-1", entry, 50), |docker| {
        if docker.now() > swarm_sim::SimTime::from_secs(30) {
            return Ok(format!("{:?}", docker.load("cleaned")));
        }
        running(Cleanup(docker).0)
    });
    assert_eq!((said.as_str(), swarm.service("web").wanted()), ("40: None\n", 2));
}

#[test]
fn mistakes_of_the_test_are_named() {
    let message = |harness: Harness, scenario: &Scenario| match harness.run(scenario) {
        Err(RunFailure::Controller(message)) => message + "\n",
        other => panic!("{other:?}"),
    };
    let with =
        |tick: fn(&mut Docker) -> Result<(), Error>| Harness::new().process(controller::from_fn("own", tick));
    let (declared, plain) = (scenario("manager-1", "", 100), parse("name: plain\ncluster: { managers: 1 }"));
    let messages = [
        message(Harness::new(), &declared),
        message(with(|_| Ok(())), &plain),
        message(with(|_| Ok(())), &declared),
        message(with(|docker| docker.request("GET", "/events", "").map(drop)), &declared),
        message(
            with(|docker| {
                loop {
                    docker.sleep(swarm_sim::millis(1))
                }
            }),
            &declared,
        ),
    ];
    expect![[r#"
        test.yaml:3: the scenario needs the controller own: give it with `Harness::process`
        the scenario does not declare the controller own: add it under `controllers`, or call `on(host, every)`
        the controller own has sent no request to Docker; it ended with exit code 0
        help: it must reach the engine through DOCKER_HOST, and not through a fixed socket or a context
        the controller own cannot be tested beyond its tick at 10s (`docker events`): a stream of events without `until` never ends, and a controller has to end each tick
        help: switch that part of the program off for the test
        the controller own does not end its tick at 10s: the maximum number of requests and sleeps in one tick of a controller is 10000
        help: end the tick instead of polling, and look again in the next one
    "#]].assert_eq(&messages.concat());
}

#[test]
fn a_controller_in_generated_cases_dies_with_its_host() {
    let mut has_to_end_drain = false;
    let maintenance = controller::from_fn("maintenance", move |docker| {
        let mut node = docker.node("worker-1")?;
        if has_to_end_drain || docker.load("begun").is_none() {
            docker.save("begun", "yes");
            node.spec.availability = if has_to_end_drain { "active" } else { "drain" }.to_owned();
            docker.update_node(&node)?;
            has_to_end_drain = !has_to_end_drain;
        }
        Ok(())
    });
    let harness = Harness::new().process(maintenance.on("manager-1", secs(20))).recovers(
        "no node stays drained",
        secs(90),
        |swarm| swarm.nodes().iter().all(|node| node.availability == swarm_sim::Availability::Active),
    );
    let cases = ClusterCases::new().workers(2..=3).services(1..=1).service_options(&[]).commands(&[]);
    let found = cases.faults(&[FaultKind::Crash]).check(&harness).expect_err("it forgets");
    let file = found.scenario.clone().expect("one case shows it");
    assert!(file.contains("crash: manager-1") && !file.contains("node update"), "{found}");
    assert!(matches!(harness.run(&parse(&file)), Err(RunFailure::Invariant(_))));
    assert!(matches!(Harness::new().run(&parse(&file)), Err(RunFailure::Controller(_))));
}

#[test]
fn a_controller_that_does_not_repeat_itself_is_named() {
    let calls = Arc::new(Mutex::new(0));
    let own = controller::from_fn("own", move |docker| {
        let mut count = calls.lock().unwrap();
        *count += 1;
        let name = format!("web-{count}");
        drop(count);
        let _ = docker.service(&name);
        Ok(())
    });
    let text = "name: a\ncluster: { managers: 1 }\nexpect: [{ at: 100s, cluster: { ready: 1 } }]";
    let cases = ClusterCases::around_text(text).expect("it is valid").runs(4);
    let coverage =
        cases.check(&Harness::new().process(own.on("manager-1", secs(20)))).expect("it does no harm");
    assert!(
        coverage
            .to_string()
            .contains("own does not repeat itself: two runs of one case differ from its tick at 20 s on"),
        "{coverage}"
    );
}

#[test]
fn a_correct_controller_with_short_ticks_is_not_blamed_for_a_late_election() {
    let keeper = controller::from_fn("own", |docker| match running(docker)?.as_str() {
        "2" if docker.service("web")?.spec.mode.replicated.unwrap().replicas == Some(2) => {
            add_replica(docker).map(drop)
        }
        _ => Ok(()),
    });
    // The leader returns at 88 s, is heard at 138 s, and forces an election that ends at 159 s.
    let text = "
name: short-ticks
cluster: { managers: 3, workers: 2 }
controllers: [{ name: own, on: manager-1, every: 5s, from: 30s }]
timeline: [{ at: 0s, docker: service create -d --name web --replicas 2 app }]
expect: [{ at: 130s, service: web, running: 3 }]";
    let cases =
        ClusterCases::around_text(text).expect("it is valid").faults(&[FaultKind::Crash]).max_steps(1);
    cases.runs(64).check(&Harness::new().process(keeper)).unwrap_or_else(|failure| panic!("{failure}"));
}

#[test]
fn a_fault_lands_just_before_a_function_looks() {
    let text = "
name: updater
cluster: { managers: 3, workers: 2 }
timeline:
  - { at: 0s, docker: 'service create -d --name web --replicas 1 app:1' }
until: 110s";
    let updater = |swarm: &Cluster| {
        let keep = if swarm.service("web").reported() == 0 { "--replicas 0" } else { "" };
        Some(format!("service update -d {keep} --image app:2 web"))
    };
    let harness = Harness::new().controller(secs(60), updater).after(secs(5));
    let harness = harness.always("never zero", |swarm| swarm.service("web").wanted() > 0);
    let cases = ClusterCases::around_text(text).unwrap().commands(&[]).faults(&[FaultKind::KillTask]);
    let found = cases.max_steps(1).check(&harness).expect_err("the task is being replaced");
    assert!(found.scenario.is_some_and(|file| file.contains("{ at: 58s, fault: { kill_task: web.1 } }")));
}

#[test]
fn the_counterexample_of_a_function_passes_once_that_is_repaired() {
    let harness = |most: u64| {
        let scaler = move |swarm: &Cluster| {
            let app = swarm.service("app-1");
            (app.reported() < app.wanted() && app.wanted() < most)
                .then(|| format!("service scale -d app-1={}", app.wanted() + 1))
        };
        Harness::new()
            .controller(secs(10), scaler)
            .always("at most ${12}", |swarm| swarm.service("app-1").wanted() <= 12)
    };
    let saved = parse(&ClusterCases::new().check(&harness(99)).unwrap_err().scenario.unwrap());
    assert!(harness(99).run(&saved).is_err());
    let untested = harness(12).run(&saved).unwrap().untested().to_vec();
    assert!(untested.iter().all(|entry| !entry.problem.contains("claim")), "{untested:?}");
    let alone = Harness::new().run(&saved).expect("the file has no expectation");
    assert_eq!(alone.service("app-1").wanted(), 13);
    assert!(
        alone
            .untested()
            .iter()
            .any(|entry| entry.problem.contains("breaks the property `at most ${12}` of a Rust test at"))
    );
}

#[test]
fn a_counterexample_says_that_it_needs_its_policy() {
    struct Pack;
    impl PlacementPolicy for Pack {
        fn rank(&self, _task: &TaskView<'_>, node: &NodeView<'_>) -> Rank {
            Rank::new().highest("tasks", node.tasks())
        }
    }
    let claim =
        Harness::new().always("spread", |swarm| swarm.alive_on("manager-1").is_ok_and(|count| count < 2));
    let cases = ClusterCases::new()
        .managers(1..=1)
        .workers(2..=2)
        .services(1..=1)
        .replicas(2..=2)
        .steps(0..=0)
        .service_options(&[]);
    let saved = parse(&cases.check(&claim.clone().policy(Pack)).unwrap_err().scenario.unwrap());
    let untested = claim.run(&saved).expect("Swarm spreads them").untested().to_vec();
    assert!(
        matches!(&untested[..], [only] if only.problem.contains("needs the placement policy")),
        "{untested:?}"
    );
}

#[test]
fn the_status_of_a_service_has_its_spec() {
    let mut swarm = Cluster::builder().start();
    swarm
        .docker("service create --name web --replicas 2 --label tier=front --update-parallelism 3 nginx:1.27")
        .unwrap();
    let web = swarm.service("web");
    assert_eq!((web.label("tier"), web.wanted()), ("front", 2));
    assert_eq!(web.spec().and_then(|spec| spec.update).map(|update| update.parallelism), Some(3));
    assert!(swarm.service("db").spec().is_none());
}
