//! The cluster as a value: commands, faults and time in any order, copies, and the same results as a scenario file.
use std::error::Error;
use std::path::Path;
use std::sync::Arc;

use proptest::prelude::*;
use scenarios::cluster::{Cluster, CommandFailure, Machine, Requests, Service, millis, secs};
use scenarios::{Scenario, ScenarioOptions};
use sim_core::kernel::SimTime;
use sim_core::model::NodeState;
use sim_core::{NoObserver, Simulation};

fn shop() -> Cluster {
    let mut swarm = Cluster::builder().managers(3).workers(3).seed(7).start();
    swarm.docker("service create --name web --replicas 6 --publish 8080:80 nginx").expect("a good command");
    swarm
}

#[test]
fn services_survive_a_crash_and_say_why() -> Result<(), Box<dyn Error>> {
    let mut swarm = shop();
    swarm.run_until(|swarm| swarm.service("web").is_complete(), secs(10))?;
    swarm.crash("worker-2");
    let lost = swarm.service("web");
    assert!(lost.running() < 6 && lost.reported() == 6, "the managers have not noticed: {lost:?}");
    let healed = swarm.run_until(|swarm| swarm.service("web").running() == 6, secs(60))?;
    assert!((secs(10)..secs(25)).contains(&healed), "{healed}");
    assert_eq!(swarm.node("worker-2"), Some(NodeState::Down));
    assert!(swarm.tasks("web").iter().all(|task| task.error.is_empty()));
    let tasks = swarm.docker("service ps web")?;
    assert!(tasks.contains("worker-2"), "{tasks}");
    let why = swarm.try_why("web")?.to_string();
    assert!(why.contains("worker-2"), "{why}");
    Ok(())
}

#[test]
fn mistakes_are_explained() {
    let mut swarm = Cluster::builder().start();
    let refused = swarm.docker("service create --replica 3 nginx").expect_err("a wrong flag");
    assert!(refused.to_string().contains("--replica"), "{refused}");
    assert!(matches!(refused, CommandFailure::Refused { .. }));
    let failed = swarm.docker("docker service rm web").expect_err("an unknown service");
    assert!(matches!(failed, CommandFailure::Failed(_)));
    assert_eq!(failed.to_string(), "Error response from daemon: service web not found");
    let late = swarm.run_until(|swarm| swarm.service("web").exists(), secs(5)).expect_err("no such service");
    assert_eq!(late.now, swarm.now());
}

#[test]
fn machines_have_zones_and_labels() -> Result<(), Box<dyn Error>> {
    let disk = |name: &str, kind: &str| Machine::new(name).zone(kind).label("disk", kind);
    let builder = Cluster::builder().worker(disk("a", "ssd")).worker(disk("b", "hdd"));
    let mut swarm = builder.start();
    swarm.docker("service create --name db --constraint node.labels.disk==ssd postgres")?;
    swarm.run_until(|swarm| swarm.service("db").is_complete(), secs(30))?;
    assert_eq!(swarm.tasks("db")[0].host.as_deref(), Some("a"));
    Ok(())
}

#[test]
fn services_are_described_flag_by_flag() -> Result<(), Box<dyn Error>> {
    let mut swarm = Cluster::builder().worker(Machine::new("a").label("disk", "ssd")).workers(2).start();
    let db =
        Service::new("db", "postgres").replicas(2).constraint("node.labels.disk==ssd").reserve("0.5", "1g");
    let db = db.flag("env", "GREETING=it's a test");
    assert_eq!(
        db.to_string(),
        r"service create --name=db --replicas=2 --constraint=node.labels.disk==ssd --reserve-cpu=0.5 --reserve-memory=1g --env='GREETING=it'\''s a test' postgres"
    );
    swarm.create(&db)?;
    swarm.run_until(|swarm| swarm.service("db").is_complete(), secs(30))?;
    assert!(swarm.tasks("db").iter().all(|task| task.host.as_deref() == Some("a")));
    assert!(swarm.docker("service inspect db")?.contains("GREETING=it's a test"));
    let refused = swarm.create(&Service::new("web", "nginx").flag("replica", 3)).expect_err("a wrong flag");
    assert!(refused.to_string().contains("--replica"), "{refused}");
    Ok(())
}

#[test]
fn faults_are_written_as_in_scenario_files() -> Result<(), Box<dyn Error>> {
    let mut swarm = shop();
    let ready = |swarm: &Cluster| swarm.nodes().iter().filter(|node| node.state == NodeState::Ready).count();
    swarm.fault_after(secs(5), "cut: [[worker-1, worker-2], all], for: 60s")?;
    swarm.run_for(secs(60));
    assert_eq!(ready(&swarm), 4);
    swarm.run_for(secs(30));
    assert_eq!(ready(&swarm), 6);
    let error = swarm.fault("crash: worker-11").expect_err("an unknown host");
    assert!(error.to_string().contains("worker-1"), "{error}");
    let error = swarm.fault("cut: [worker-1").expect_err("no YAML");
    assert!(error.to_string().contains("cut: [worker-1"), "{error}");
    Ok(())
}

#[test]
fn requests_meet_the_cluster_as_it_is() -> Result<(), Box<dyn Error>> {
    let mut swarm = shop();
    swarm.run_until(|swarm| swarm.backends("worker-1", 8080).len() == 6, secs(10))?;
    let users = swarm.send(Requests::to("web").port(8080).every(millis(10)));
    let lucky = swarm.send(Requests::to("web").port(8080).through("worker-1").through("manager-1"));
    swarm.run_for(secs(10));
    assert_eq!((swarm.requests(users).total().sent, swarm.requests(users).total().failed()), (1_000, 0));
    swarm.crash("worker-2");
    swarm.run_for(secs(10));
    assert!(swarm.requests(users).total().failed() > 100, "{:?}", swarm.requests(users));
    let view = swarm.simulation().view();
    let entries: Vec<_> = swarm.requests(lucky).through().map(|(host, _)| view.host_name(host)).collect();
    assert_eq!(entries, ["manager-1", "worker-1"]);
    Ok(())
}

#[test]
fn copies_continue_like_the_original() {
    let mut swarm = shop();
    swarm.run_for(secs(3));
    let (snapshot, mut other) = (swarm.fork(), swarm.fork());
    other.crash("worker-1");
    let hashes = [swarm, snapshot.fork()].map(|mut copy| {
        copy.run_for(secs(60));
        (copy.simulation().trace_hash(), copy.simulation().state_hash())
    });
    assert_eq!(hashes[0], hashes[1]);
    other.run_for(secs(60));
    assert_ne!(other.simulation().trace_hash(), hashes[0].0);
}

#[test]
fn calls_give_the_same_facts_as_the_files_of_the_library() {
    effort::check_files("library", ["yaml"], calls_give_the_same_facts_as_a_file);
}

/// Nothing that happens between two calls may depend on what comes after them.
fn calls_give_the_same_facts_as_a_file([file]: [&Path; 1]) {
    let text = std::fs::read_to_string(file).expect("the file can be read");
    let scenario = Scenario::parse(&text, "library", &ScenarioOptions::default()).expect("a good scenario");
    let (end, mut setup) = (scenario.setup.until.min(SimTime::from_secs(3 * 86_400)), scenario.setup);
    setup.timeline.truncate(setup.timeline.partition_point(|entry| entry.at <= end));
    let mut whole = Simulation::new(Arc::new(setup.clone()), scenario.seed);
    whole.run_until(end, &mut NoObserver);
    let timeline = std::mem::take(&mut setup.timeline);
    let mut called = Simulation::new(Arc::new(setup), scenario.seed);
    for entry in timeline {
        called.run_before(entry.at, &mut NoObserver);
        called.stimulate(entry.stimulus, &mut NoObserver);
    }
    called.run_until(end, &mut NoObserver);
    assert_eq!((called.fact_count(), called.trace_hash()), (whole.fact_count(), whole.trace_hash()));
    assert_eq!(called.state_hash(), whole.state_hash());
}

#[test]
fn hashes_do_not_depend_on_where_a_run_pauses() {
    // Its tasks then look up names for their last requests while the cluster is quiet.
    let shop = scenarios::library::text("shop").expect("it is in the library");
    let longer_shop = shop.replace("for: 290s", "for: 330s");
    assert_ne!(shop, longer_shop);
    let library = effort::named(scenarios::library::short_runs())
        .map(|name| (name, scenarios::library::text(name).expect("it is in the library")));
    for (name, text) in library.chain([("longer shop", longer_shop.as_str())]) {
        let scenario = Scenario::parse(text, name, &ScenarioOptions::default()).expect("a good scenario");
        let (end, setup) = (scenario.setup.until, Arc::new(scenario.setup));
        let hashes = |pauses: u64| {
            let mut simulation = Simulation::new(Arc::clone(&setup), scenario.seed);
            for pause in 1..=pauses {
                simulation
                    .run_until(SimTime::from_nanos(end.as_nanos() / (pauses + 1) * pause), &mut NoObserver);
            }
            simulation.run_until(end, &mut NoObserver);
            (simulation.trace_hash(), simulation.state_hash())
        };
        assert_eq!([hashes(6), hashes(996)], [hashes(0); 2], "{name}");
    }
}

/// What may happen to a cluster.
#[derive(Clone, Debug)]
enum Call {
    Docker(&'static str),
    Crash(&'static str),
    Restart(&'static str),
    Wait(u64),
}

fn calls() -> impl Strategy<Value = Vec<Call>> {
    let commands = prop::sample::select(vec![
        "service scale web=1",
        "service scale web=9",
        "service update --force web",
    ]);
    let hosts = || prop::sample::select(vec!["manager-1", "worker-1", "worker-2"]);
    let call = prop_oneof![
        commands.prop_map(Call::Docker),
        hosts().prop_map(Call::Crash),
        hosts().prop_map(Call::Restart),
        (1..30_u64).prop_map(Call::Wait),
    ];
    prop::collection::vec(call, 0..12)
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 24, ..ProptestConfig::default() })]

    #[test]
    fn services_recover_once_all_machines_run(calls in calls()) {
        let mut swarm = shop();
        for call in calls {
            match call {
                // A manager without a quorum answers with an error.
                Call::Docker(line) => drop(swarm.docker(line)),
                Call::Crash(host) => swarm.crash(host),
                Call::Restart(host) => swarm.restart(host),
                Call::Wait(seconds) => swarm.run_for(secs(seconds)),
            }
        }
        for host in ["manager-1", "worker-1", "worker-2"] {
            swarm.restart(host);
        }
        if swarm.run_until(|swarm| swarm.service("web").is_complete(), secs(120)).is_err() {
            // Scaling can strand waiting tasks (spec scheduler 11). A forced update replaces them.
            swarm.docker("service update --force web").expect("managers run");
            let recovered = swarm.run_until(|swarm| swarm.service("web").is_complete(), secs(300));
            prop_assert!(recovered.is_ok(), "{}", swarm.try_why("web")?);
        }
        prop_assert!(swarm.now() > SimTime::ZERO);
    }
}
