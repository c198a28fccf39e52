//! User-defined invariants: when they are checked, what their failure says, and that they change nothing.
use std::panic::{AssertUnwindSafe, RefUnwindSafe, UnwindSafe, catch_unwind};

use expect_test::expect;
use scenarios::cluster::{Cluster, ClusterBuilder, Harness, RunFailure, secs};
use scenarios::runner::{NoRunObserver, RunOptions, run};
use scenarios::{Scenario, ScenarioOptions, library};
use sim_core::bench::WaitingScheduler;
use sim_core::model::NodeState;

use super::Played;

fn no_node_is_down(swarm: &Cluster) -> Result<(), String> {
    let down = swarm.nodes().into_iter().find(|node| node.state == NodeState::Down);
    down.map_or(Ok(()), |node| Err(format!("{} is Down", node.host)))
}

fn always_holds(_: &Cluster) -> Result<(), String> {
    Ok(())
}

/// A cluster in which the invariant is about to break.
fn doomed() -> Cluster {
    let mut swarm =
        Cluster::builder().workers(2).seed(7).invariant("no node is down", no_node_is_down).start();
    swarm.run_for(secs(10));
    swarm.crash("worker-2");
    swarm
}

fn panic_message(act: impl FnOnce()) -> String {
    let payload = catch_unwind(AssertUnwindSafe(act)).expect_err("it should have panicked");
    *payload.downcast::<String>().expect("the message is formatted")
}

#[test]
fn a_failure_names_the_invariant_the_time_the_seed_and_the_causes() {
    let failure = doomed().try_run(|swarm| swarm.run_for(secs(60))).expect_err("a node goes down");
    expect![[r#"
        invariant `no node is down` does not hold at 19.744343739s (seed 7): worker-2 is Down
        The event and its causes:
           19.744 s  worker-2 is Down: heartbeat failure
           10.000 s    because of the crash of worker-2
    "#]]
    .assert_eq(&failure.to_string());
}

#[test]
fn a_failure_panics_in_every_call_that_lets_time_pass() {
    let calls: [fn(&mut Cluster); 4] = [
        |swarm| swarm.run_for(secs(60)),
        |swarm| _ = swarm.run_until(|_| false, secs(60)),
        |swarm| (0..10_000).for_each(|_| swarm.next_instant(swarm.now() + secs(1))),
        // The client waits for an engine that does not answer.
        |swarm| {
            swarm.freeze("worker-1");
            _ = swarm.docker_on("worker-1", "info");
        },
    ];
    for call in calls {
        let message = panic_message(|| call(&mut doomed().fork()));
        assert!(message.starts_with("invariant `no node is down` does not hold at "), "{message}");
    }
}

#[test]
fn a_fork_reports_to_try_run_only_while_that_waits() {
    let caught = doomed().try_run(|swarm| swarm.fork().run_for(secs(60)));
    assert_eq!(caught.expect_err("the fork fails").message, "worker-2 is Down");
    let mut escaped = doomed().try_run(|swarm| swarm.fork()).expect("no time has passed");
    panic_message(|| escaped.run_for(secs(60)));
}

#[test]
fn an_invariant_that_is_already_broken_fails_when_it_is_added() {
    let mut swarm = Cluster::builder().workers(1).without_facts().start();
    swarm.crash("worker-1");
    swarm.run_for(secs(60));
    let failure = swarm.try_run(|swarm| swarm.add_invariant("up", no_node_is_down)).expect_err("it is down");
    assert!(failure.causes.contains("keeps no facts"), "{failure}");
}

#[test]
fn an_invariant_is_checked_between_the_events_of_one_instant() {
    let mut swarm = Cluster::builder().managers(3).start();
    swarm.docker("service create --name web --replicas 6 nginx").expect("a valid command");
    let mut latest = (swarm.now(), swarm.simulation().events());
    swarm.add_invariant("one event per instant", move |swarm| {
        let before = std::mem::replace(&mut latest, (swarm.now(), swarm.simulation().events()));
        if latest.0 == before.0 && latest.1 > before.1 { Err("two") } else { Ok(()) }
    });
    let failure = swarm.try_run(|swarm| swarm.run_for(secs(5))).expect_err("events share an instant");
    assert_eq!((failure.invariant.as_str(), failure.message.as_str()), ("one event per instant", "two"));
}

#[test]
fn a_fork_has_its_own_copy_of_the_state_of_an_invariant() {
    let mut swarm = Cluster::builder().workers(1).start();
    let mut checks = 0;
    swarm.add_invariant("few checks", move |_| {
        checks += 1;
        if checks < 20 { Ok(()) } else { Err("too many") }
    });
    let failures = [swarm.fork(), swarm].map(|mut copy| {
        copy.try_run(|copy| copy.docker("service create --name web nginx").map(|_| copy.run_for(secs(60))))
    });
    assert!(failures[0].is_err());
    assert_eq!(failures[0], failures[1]);
}

#[test]
fn invariants_change_no_hash() -> Played {
    let play = |builder: ClusterBuilder| {
        let mut swarm = builder.managers(3).workers(2).start();
        swarm
            .docker("service create --name web --replicas 4 --publish 8080:80 nginx")
            .expect("a valid command");
        swarm.crash("manager-1");
        swarm.run_for(secs(90));
        (swarm.simulation().trace_hash(), swarm.simulation().state_hash(), swarm.simulation().events())
    };
    assert_eq!(play(Cluster::builder()), play(Cluster::builder().invariant("true", always_holds)));
    for name in effort::named(library::short_runs()) {
        let scenario =
            Scenario::parse(library::text(name).expect("it is listed"), name, &ScenarioOptions::default())?;
        let plain = run(&scenario, RunOptions::default(), &mut NoRunObserver).simulation;
        let checked = Harness::new().invariant("true", always_holds).explained().run(&scenario)?;
        assert_eq!(checked.simulation().trace_hash(), plain.trace_hash(), "{name}");
    }
    Ok(())
}

#[test]
fn a_harness_reports_broken_invariants_and_failed_expectations() -> Played {
    let text = "name: a
cluster: { managers: 1, workers: 1 }
timeline: [{ at: 1s, fault: { crash: worker-1 } }]
expect: [{ at: 60s, cluster: { ready: 2 } }]
";
    let scenario = Scenario::parse(text, "a.yaml", &ScenarioOptions::default())?;
    let broken = Harness::new().invariant("up", no_node_is_down).run(&scenario).err();
    assert!(matches!(broken, Some(RunFailure::Invariant(_))), "{broken:?}");
    let failed = Harness::new().run(&scenario).expect_err("one node is ready");
    assert!(failed.to_string().starts_with("a.yaml:4: at 60s, cluster: ready 2: expected 2 "), "{failed}");
    Ok(())
}

#[test]
fn closures_and_policies_cost_no_auto_trait() {
    fn is_send<T: Clone + Send>() {}
    fn has_all<T: Send + Sync + UnwindSafe + RefUnwindSafe>() {}
    is_send::<Cluster>();
    has_all::<ClusterBuilder>();
    has_all::<WaitingScheduler<'_>>();
}
