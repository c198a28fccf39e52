//! Claims, controllers, and tests that must not pass by mistake.
use std::panic::catch_unwind;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use expect_test::expect;
use swarm_sim::cases::{ClusterCases, FaultKind};
use swarm_sim::{
    Cluster, Harness, Machine, Requests, RunFailure, Scenario, ScenarioOptions, UpdateState, millis, secs,
};

pub(super) fn parse(text: &str) -> Scenario {
    Scenario::parse(text, "test.yaml", &ScenarioOptions::default())
        .unwrap_or_else(|errors| panic!("{errors}\n{text}"))
}

/// Four replicas on two workers, and further entries.
pub(super) fn web(entries: &str, until: u64) -> String {
    format!(
        "name: web\ncluster: {{ managers: [{{ name: m1, availability: drain }}], workers: [w1, w2] }}\nuntil: {until}s\ntimeline:\n  \
         - {{ at: 0s, docker: service create -d --name web --replicas 4 nginx }}\n{entries}"
    )
}

/// The first line of the failure.
pub(super) fn verdict(harness: &Harness, text: &str) -> String {
    let failure = harness.run(&parse(text)).err().map(|failure| failure.to_string());
    failure.map_or("passed".to_owned(), |text| text.lines().next().unwrap_or_default().to_owned())
}

pub(super) fn panic_of(act: impl FnOnce() + std::panic::UnwindSafe) -> String {
    *catch_unwind(act).expect_err("it panics").downcast::<String>().expect("with a text")
}

#[test]
fn eventually_counts_from_the_last_step_and_runs_on_after_the_end() {
    let heals = |within| {
        Harness::new().eventually("web heals", secs(within), |swarm| swarm.service("web").is_complete())
    };
    let crash = "  - { at: 20s, fault: { crash: w1 } }\n";
    let both = "  - { at: 20s, fault: { crash: [w1, w2] } }\n  - { at: 45s, fault: { restart: w2 } }\n";
    let lines = [
        verdict(&heals(30), &web(crash, 60)),
        verdict(&heals(10), &web(crash, 60)),
        verdict(&heals(30), &web(crash, 21)),
        verdict(&heals(10), &web(crash, 21)),
        verdict(&heals(26), &web(both, 90)),
        verdict(&heals(24), &web(both, 90)),
    ];
    expect![[r#"
        passed
        invariant `web heals` does not hold at 30s (seed 0): it has been false since 20s, for more than 10s
        passed
        invariant `web heals` does not hold at 30s (seed 0): it has been false since 20s, for more than 10s
        passed
        invariant `web heals` does not hold at 44s (seed 0): it has been false since 20s, for more than 24s"#]].assert_eq(&lines.join("\n"));
    assert_eq!(heals(30).run(&parse(&web(crash, 21))).expect("it heals").service("web").running(), 2);
}

#[test]
fn a_controller_does_not_put_off_a_deadline() {
    let restless = Harness::new().controller(secs(5), |_| ["service scale -d web=9"]).eventually(
        "web is small again",
        secs(40),
        |swarm| swarm.service("web").wanted() <= 4,
    );
    assert!(verdict(&restless, &web("", 120)).contains("does not hold at 45."));
}

#[test]
fn an_empty_test_fails() {
    let is_whole = |swarm: &Cluster| swarm.service("web").is_complete();
    let lines = [
        Harness::new().always("one may lack", |swarm| {
            swarm.service("wbe").running() + 1 >= swarm.service("wbe").wanted()
        }),
        Harness::new()
            .always("no errors", |swarm| swarm.tasks("wbe").iter().all(|task| task.error.is_empty())),
        Harness::new().sometimes("w1 is lost", |swarm| swarm.alive_on("w1") == Ok(0)).after(secs(10)),
        Harness::new().always("whole", is_whole).after(secs(31)),
        Harness::new().controller(secs(31), |_| None::<String>),
        Harness::new().controller(secs(10), |_| ["service scale -d wbe=3"]),
        Harness::new().controller(secs(10), |_| ["service scael web=3"]),
        Harness::new().always("whole", is_whole).sometimes("whole", is_whole).after(secs(10)),
    ];
    expect![[r#"
        the test asks for a service that never existed: unknown service `wbe`: did you mean `web`? services: web
        the test asks for a service that never existed: unknown service `wbe`: did you mean `web`? services: web
        `w1 is lost` should hold sometimes, but never did, so the test does not cover it
        nothing is checked: the run ends at 30s, before the claims begin
        nothing is checked: the run ends at 30s, before a controller first looks
        invariant `the commands of controllers are valid` does not hold at 10s (seed 0): `service scale -d wbe=3`: wbe: Error response from daemon: service wbe not found
        invariant `the commands of controllers are valid` does not hold at 10s (seed 0): `service scael web=3`: docker has no command `service scael` (did you mean `scale`? commands: create, update, scale, rollback, rm, ls, ps, logs, inspect)
        passed"#]].assert_eq(&lines.map(|harness| verdict(&harness, &web("", 30))).join("\n"));
}

#[test]
fn a_search_judges_sometimes_and_names_over_all_its_cases() {
    let check = |harness: Harness| {
        ClusterCases::new()
            .steps(0..=0)
            .runs(8)
            .check(&harness)
            .map_or_else(|failure| failure.to_string(), |passed| passed.to_string())
    };
    let exists = |name: &'static str| move |swarm: &Cluster| swarm.service(name).exists();
    let lines = [
        check(Harness::new().sometimes("three services", exists("app-3"))),
        check(Harness::new().always("no ninth", |swarm| !swarm.service("app-9").exists())),
        check(Harness::new().sometimes("no leader", |swarm| swarm.leader().is_none())),
        check(Harness::new().sometimes("twice", |_| true).sometimes("twice", |_| false)),
        check(Harness::new()),
        check(Harness::new().run_twice()),
    ];
    expect![[r#"
        no failure in 8 generated cases; `three services` held in 4
        Tasks ran in 8 of 8 cases (73 placed).
        Reached: `three services` in 4, a starting task in 8, and 1 of their combinations. Never reached: an update; no leader; a Down node; and 1 more.
        the test asks for a service that never existed: unknown service `app-9`: did you mean `app-1`? services: app-1, app-2, app-3
        `no leader` should hold sometimes, but never did, so the test does not cover it
        `twice` should hold sometimes, but never did, so the test does not cover it
        nothing is checked: the harness has no claim, and the cases have no expectation
        nothing is checked: the harness has no claim, and the cases have no expectation"#]].assert_eq(&lines.join("\n"));
}

#[test]
fn unknown_names_panic_with_a_suggestion() {
    let start = || {
        let mut swarm = Cluster::builder().workers(2).start();
        swarm.docker("service create --name web --replicas 4 nginx").expect("a valid command");
        swarm.run_for(secs(5));
        swarm
    };
    let killed = panic_of(|| start().kill_task("web.9"));
    let sent = panic_of(|| {
        let mut swarm = start();
        let source = swarm.send(Requests::to("web").from("wbe"));
        _ = swarm.requests(source);
    });
    expect![[r#"
        unknown task `web.9`: did you mean `web.1`? tasks: web.1, web.2, web.3, web.4
        no request was sent: unknown service `wbe`: did you mean `web`? services: web"#]]
    .assert_eq(&format!("{killed}\n{sent}"));
}

#[test]
fn the_commands_of_a_controller_replay_without_it() {
    // It looks at the very instant of the crash too.
    let scaler = |swarm: &Cluster| {
        let web = swarm.service("web");
        (web.running() < web.wanted()).then(|| format!("docker service scale -d web={}", web.wanted() + 1))
    };
    let text = web("  - { at: 20s, fault: { crash: w1 } }\n", 90);
    let claim = Harness::new().always("at most five", |swarm| swarm.service("web").wanted() <= 5);
    let Err(RunFailure::Invariant(failure)) = claim.clone().controller(secs(10), scaler).run(&parse(&text))
    else {
        panic!("the controller goes too far");
    };
    expect![[r#"
        timeline:
          - { at: 20.001s, id: controller-1, docker: "service scale -d web=5" }
          - { at: 30s, id: controller-2, docker: "service scale -d web=6" }
    "#]]
    .assert_eq(&format!("timeline:\n{}", failure.controller_commands));
    let Err(RunFailure::Invariant(replayed)) = claim.run(&parse(&(text + &failure.controller_commands)))
    else {
        panic!("so do its commands");
    };
    assert_eq!((replayed.time, &replayed.causes), (failure.time, &failure.causes));
}

#[test]
fn a_controller_that_only_looks_changes_nothing_and_also_acts_in_a_started_cluster() {
    let scenario = parse(&web("  - { at: 21s, fault: { crash: w1, for: 30s } }\n", 90));
    let hash =
        |harness: Harness| harness.run(&scenario).expect("nothing is claimed").simulation().trace_hash();
    assert_eq!(hash(Harness::new()), hash(Harness::new().controller(secs(7), |_| None::<String>)));
    let mut swarm = Harness::new().controller(secs(7), |_| ["service scale -d web=2"]).start(&scenario);
    assert_eq!(
        swarm.run_until(|swarm| swarm.service("web").wanted() == 2, secs(20)).map(|took| took.as_secs()),
        Ok(7)
    );
}

#[test]
fn a_second_run_exposes_state_that_outlasts_the_first() {
    let calls = Arc::new(AtomicU64::new(0));
    let shared =
        move |_: &Cluster| [format!("service scale -d web={}", calls.fetch_add(1, Ordering::Relaxed))];
    let mut replicas = 0;
    let private = move |_: &Cluster| {
        replicas += 1;
        [format!("service scale -d web={replicas}")]
    };
    assert_eq!(verdict(&Harness::new().controller(secs(10), private).run_twice(), &web("", 30)), "passed");
    expect!["two runs of the same scenario differ from 10s on: a policy or a controller depends on something else, such as the order of a `HashMap`, a clock, or state that outlasts a run"].assert_eq(&verdict(&Harness::new().controller(secs(10), shared).run_twice(), &web("", 30)));
}

#[test]
fn converge_waits_as_docker_does() {
    let text = "name: a\ncluster: { managers: 1, workers: 2 }\nuntil: 1h\n\
                images: { 'app:bad': { exit: { code: 1, after: 2s } }, job: { exit: { code: 0, after: 20s } } }";
    let mut swarm = Harness::new().start(&parse(text));
    let lines = [
        "service create --name web --replicas 3 app:1",
        "service update --image app:2 --update-delay 10s web",
        "service rollback web",
        "service update --image app:bad --update-failure-action rollback web",
        "service create --name once --mode replicated-job job",
        "service update --image app:bad --update-failure-action pause web",
        "service update --image app:1 --reserve-memory 100g web",
        "service rm web",
    ];
    let lines = lines.map(|line| {
        swarm.docker(line).expect("a valid command");
        swarm.converge(secs(100)).map_or_else(
            |error| format!("{} {}", error.service, error.problem),
            |took| format!("{} s", took.as_secs()),
        )
    });
    expect![[r#"
        5 s
        51 s
        15 s
        web was rolled back: task: non-zero exit (1)
        25 s
        web has a paused update: task: non-zero exit (1)
        web runs 0 of 3 tasks: no suitable node (insufficient resources on 3 nodes)
        5 s"#]]
    .assert_eq(&lines.join("\n"));
}

#[test]
fn details_have_labels_resources_images_and_slots() {
    let mut swarm = Cluster::builder().manager(Machine::new("m1").label("zone", "a")).workers(1).start();
    let commands = "service create --name web --reserve-cpu 0.5 --constraint node.labels.zone==a nginx:1.27\n\
                    service create --name agent --mode global agent";
    swarm.docker(commands).expect("valid commands");
    swarm.converge(secs(30)).expect("there is room");
    let nodes = swarm.nodes();
    let nodes: Vec<_> = nodes
        .iter()
        .map(|node| (&*node.host, node.label("zone"), node.reserved.nano_cpus, node.capacity.memory_bytes))
        .collect();
    assert_eq!(nodes, [("m1", "a", 500_000_000, 8 << 30), ("worker-1", "", 0, 8 << 30)]);
    let [web, agent] = ["web", "agent"].map(|service| swarm.tasks(service).remove(0));
    assert_eq!((&*web.name, web.slot, web.image(), agent.slot), ("web.1", Some(1), "nginx:1.27", None));
}

#[test]
fn a_database_of_a_stack_cannot_read_the_data_of_its_earlier_version()
-> Result<(), Box<dyn std::error::Error>> {
    let stack = |version| {
        format!(
            "services: {{ db: {{ image: 'postgres:{version}', environment: [POSTGRES_PASSWORD=x], volumes: ['data:/var/lib/postgresql/data'] }} }}\n\
             volumes: {{ data: {{}} }}"
        )
    };
    let mut swarm = Cluster::builder().known_images(&stack(16))?.known_images(&stack(17))?.start();
    swarm.docker_with_input("stack deploy -c - shop", &stack(16))?;
    swarm.converge(secs(60))?;
    swarm.run_for(secs(10));
    swarm.docker_with_input("stack deploy -c - shop", &stack(17))?;
    assert!(swarm.converge(secs(60)).is_err_and(|error| error.service == "shop_db"));
    Ok(())
}

#[test]
fn a_missed_deadline_replays_with_the_very_commands_of_the_controller() {
    let claim = Harness::new().eventually("no mark", secs(25), |swarm| {
        let mut services = swarm.store().into_iter().flat_map(|store| store.services());
        services.all(|service| service.spec.task.container.env != ["A=${x}$y"])
    });
    let marker = claim.clone().controller(secs(10), |_| ["service update -d --env-add 'A=${x}$y' app-1"]);
    let found = ClusterCases::new().check(&marker).expect_err("the mark stays");
    let replayed = claim.run(&parse(&found.scenario.expect("a case is to blame"))).err();
    assert_eq!(replayed.map(|failure| failure.to_string()), Some(found.failure.to_string()));
}

#[test]
fn converge_does_not_blame_a_task_that_a_rollback_has_given_up() {
    let mut swarm = Cluster::builder().workers(2).start();
    let lines = [
        "service create --name web --replicas 4 app",
        "service update --constraint-add node.labels.x==y web",
        "service rollback web",
    ];
    let problems = lines.map(|line| {
        swarm.docker(line).expect("a valid command");
        swarm.converge(secs(30)).err().map(|error| error.problem).unwrap_or_default()
    });
    assert!(problems[1].contains("constraints not satisfied"), "{problems:?}");
    assert_eq!(problems[2], "runs 3 of 4 tasks");
}

#[test]
fn faults_without_a_target_fail_a_search() {
    let harness = Harness::new().always("anything", |_| true);
    let generated = ClusterCases::new().workers(0..=0).spare_managers().runs(2);
    let around =
        ClusterCases::around_text(&web("", 30).replace(", availability: drain }], workers: [w1, w2]", " }]"))
            .expect("a scenario")
            .spare_managers()
            .runs(2);
    let outcomes = [
        generated.clone().faults(&[FaultKind::Crash]).check(&harness),
        around.clone().faults(&[FaultKind::Crash]).check(&harness),
    ];
    for outcome in outcomes {
        expect!["nothing is checked: no case can have a fault of [Crash]: allow more hosts or managers, or say `faults(&[])` to test without faults"].assert_eq(&outcome.expect_err("no worker can crash").to_string());
    }
    assert!(generated.faults(&[]).runs(8).check(&harness).is_ok());
    around.faults(&[]).runs(8).check(&harness).expect("it is meant to have no faults");
}

#[test]
fn no_event_is_blamed_for_what_has_never_held() {
    let text = web("", 30).replace("--replicas 4", "--replicas 4 --reserve-memory 5g");
    let harness = Harness::new().eventually("whole", secs(20), |swarm| swarm.service("web").is_complete());
    expect![[r#"
        invariant `whole` does not hold at 20s (seed 0): it has been false since 0s, for more than 20s
        It has never held since the claims began. At 20s, web runs 2 of 4 tasks: no suitable node (insufficient resources on 2 nodes; 1 node not available for new tasks).
    "#]].assert_eq(&harness.run(&parse(&text)).expect_err("two have no room").to_string());
    let (is_whole, late) =
        (|swarm: &Cluster| swarm.service("web").is_complete(), Harness::new().after(millis(19_999)));
    let scenario = parse(&(text + "  - { at: 20s, fault: { crash: w1 } }\n"));
    for harness in [late.clone().always("whole", is_whole), late.eventually("whole", secs(5), is_whole)] {
        let failure = harness.run(&scenario).expect_err("nor before the crash");
        assert!(failure.to_string().contains("It has never held"), "{failure}");
    }
}

#[test]
fn a_wrong_command_of_a_controller_replays_with_the_controller() {
    let typist = |swarm: &Cluster| {
        let verb = if swarm.service("app-1").wanted() == 9 { "scael" } else { "scale" };
        [format!("service {verb} -d app-1=9")]
    };
    let harness = Harness::new().controller(secs(10), typist).always("anything", |_| true);
    let found = ClusterCases::new().check(&harness).expect_err("its second command is wrong");
    let file = found.scenario.expect("a case is to blame");
    assert!(!file.contains("controller-"), "{file}");
    assert_eq!(harness.run(&parse(&file)).err(), Some(*found.failure));
}

#[test]
fn after_the_end_a_claim_is_decided_once_it_holds() {
    let latest = Arc::new(AtomicU64::new(0));
    let seen = Arc::clone(&latest);
    let harness = Harness::new().controller(secs(9), |_| ["service update -d --force web"]).eventually(
        "done",
        secs(60),
        move |swarm| {
            seen.fetch_max(swarm.now().as_nanos() / 1_000_000_000, Ordering::Relaxed);
            swarm.service("web").update() != Some(UpdateState::Updating)
        },
    );
    harness.run(&parse(&web("", 129))).expect("each new update ends the one before");
    assert_eq!(latest.load(Ordering::Relaxed), 135);
}

#[test]
fn claims_begin_on_time_although_nothing_happens() {
    let text = "name: quiet\ncluster: { managers: 1 }\nuntil: 125s\ntimeline:\n  - { at: 0s, docker: service create -d --name web nginx }\n  \
                - { at: 10s, fault: { crash: manager-1, for: 60s } }\n";
    let (late, is_alive) =
        (Harness::new().after(secs(20)), |swarm: &Cluster| swarm.service("web").alive() > 0);
    let lines =
        [late.clone().always("alive", is_alive), late.clone().eventually("alive", secs(20), is_alive)];
    expect![[r#"
        invariant `alive` does not hold at 20s (seed 0)
        invariant `alive` does not hold at 40s (seed 0): it has been false since 20s, for more than 20s"#]]
    .assert_eq(&lines.map(|harness| verdict(&harness, text)).join("\n"));
    let hash = |harness: Harness| harness.run(&parse(text)).expect("it holds").simulation().trace_hash();
    assert_eq!(hash(late.always("anything", |_| true)), hash(Harness::new()));
}
