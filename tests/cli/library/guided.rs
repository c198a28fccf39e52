//! The guided search: hints, triggers, threads and the environment.
mod bugs;

use std::process::Command;

use expect_test::expect;
use swarm_sim::cases::{CheckFailure, ClusterCases, Coverage};
use swarm_sim::{Cluster, Harness, RunFailure, Scenario, ScenarioOptions, TaskState, UpdateState, secs};

use self::bugs::{BUGS, Bug, FIVE_HOSTS};

fn scenario(text: &str) -> Scenario {
    Scenario::parse(text, "case.yaml", &ScenarioOptions::default()).expect("it is a scenario")
}

fn is_updating(swarm: &Cluster) -> bool {
    swarm.service("app-1").update() == Some(UpdateState::Updating)
}

#[test]
fn each_bug_is_reached_by_hand_in_three_steps() {
    for bug in BUGS {
        let mut swarm = Harness::new().start(&scenario(FIVE_HOSTS));
        swarm.run_for(secs(10));
        for (step, (name, holds)) in bug.by_hand {
            let mut tasks = swarm.tasks("app-1").into_iter().chain(swarm.tasks("app-2"));
            let starting = tasks.find(|task| task.state == TaskState::Starting).and_then(|task| task.host);
            let step = step.replace("LEADER", swarm.leader().unwrap_or_default());
            let step = step.replace("STARTING", &starting.unwrap_or_default());
            if step.contains(": ") {
                swarm.fault(&step).expect("it is a fault");
            } else {
                swarm.docker(&step).expect("docker accepts it");
            }
            assert!(swarm.run_until(holds, secs(60)).is_ok(), "{}: {name}", bug.name());
        }
        assert!(bug.shows(&swarm), "{}", bug.name());
    }
}

/// The number of bugs that a search finds among some. Each counterexample has to show its bug without the hints.
fn found_among<'a>(
    bugs: impl Iterator<Item = &'a &'static Bug>,
    search: impl Fn(&Harness) -> Result<Coverage, CheckFailure>,
) -> usize {
    let mut count = 0;
    for &bug in bugs {
        let claim = Harness::new().always("no bug", move |swarm| !bug.shows(swarm));
        match search(&bug.hinted(claim.clone())).err().and_then(|found| found.scenario) {
            Some(text) => {
                assert!(matches!(claim.run(&scenario(&text)), Err(RunFailure::Invariant(_))), "{text}");
                count += 1;
            }
            None => println!("not found: {}", bug.name()),
        }
    }
    count
}

#[test]
fn hints_lead_to_nine_in_ten_bugs_with_the_default_budget() {
    let bugs: Vec<&Bug> = BUGS.iter().step_by(if effort::runs_all() { 1 } else { 10 }).collect();
    let around = ClusterCases::around_text(FIVE_HOSTS).expect("it is a scenario");
    let found = [
        found_among(bugs.iter(), |harness| ClusterCases::new().check(harness)),
        found_among(bugs.iter(), |harness| around.check(harness)),
    ];
    assert!(found.iter().all(|count| 10 * count >= 9 * bugs.len()), "{found:?} of {}", bugs.len());
}

#[test]
fn the_coverage_says_what_was_never_reached() {
    let harness = Harness::new()
        .sometimes("complete", |swarm| swarm.service("app-1").running() >= 5)
        .sometimes("degraded", |swarm| (1..5).contains(&swarm.service("app-1").running()))
        .sometimes("updating", is_updating);
    let cases = ClusterCases::around_text(FIVE_HOSTS).expect("it is a scenario");
    let coverage = cases.spare_managers().runs(48).check(&harness).expect("nothing is claimed");

    let situations = &coverage.situations;
    let names = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect::<Vec<_>>();
    assert!(situations.reached.contains_key(&names(&["`degraded`", "`updating`"])), "{coverage}");
    assert_eq!(situations.never[0], names(&["`complete`", "`degraded`"]));
    assert!(situations.never.contains(&names(&["no leader"])));
    expect!["Reached: `complete` in 48, `degraded` in 45, `updating` in 26, a Down node in 28, a drained node in 10, a starting task in 48, an update in 27, and 50 of their combinations. Never reached: `complete` + `degraded`; no leader."].assert_eq(&situations.to_string());
}

#[test]
fn a_trigger_acts_once_and_its_counterexample_needs_no_trigger() {
    let claim = Harness::new()
        .always("an update has a leader", |swarm| !is_updating(swarm) || swarm.leader().is_some());
    let harness = claim
        .clone()
        .when(
            "all run",
            |swarm| swarm.service("app-1").running() >= 2,
            |_| "docker: service update -d --force app-1",
        )
        .when("updating", is_updating, |swarm| {
            format!("fault: {{ crash: {}, for: 30s }}", swarm.leader().unwrap_or_default())
        });
    let found =
        ClusterCases::new().faults(&[]).commands(&[]).check(&harness).expect_err("the leader crashes");
    let text = found.scenario.expect("a case is to blame");
    expect![[r#"
        name: generated-case
        seed: 0
        cluster:
          managers:
            - { name: manager-1, zone: az1, labels: { zone: az1 } }
        timeline:
          - at: 0s
            docker:
              - service create -d --name app-1 --replicas 2 app
          - { at: 0.677583s, docker: "service update -d --force app-1" }
          - { at: 0.678958s, fault: { crash: manager-1, for: 30s } }
        until: 125s
        counterexample: { claim: "an update has a leader", at: 0.678958s }
    "#]]
    .assert_eq(&text);

    let with_triggers = harness.run(&scenario(&text)).expect_err("it still fails");
    assert_eq!(with_triggers, claim.run(&scenario(&text)).expect_err("the file has the steps"));
}

#[test]
fn a_trigger_has_the_trace_of_an_entry_in_a_file() {
    let text = FIVE_HOSTS.replace("until: 20s", "until: 90s");
    let is_up = |swarm: &Cluster| swarm.service("app-1").is_complete();
    for action in [
        "fault: { cut: [worker-1, all], for: 30s }",
        "fault: { crash: manager-1 }",
        "docker: service rm app-2",
    ] {
        let harness = Harness::new().when("up", is_up, move |_| action);
        let triggered = harness.run(&scenario(&text)).expect("nothing is claimed");
        let at = triggered.simulation().view().setup().timeline[2].at;

        let file = scenario(&text.replace("until:", &format!("  - {{ at: {at}, {action} }}\nuntil:")));
        for harness in [Harness::new(), harness] {
            let replayed = harness.run(&file).expect("nothing is claimed");
            assert_eq!(replayed.simulation().trace_hash(), triggered.simulation().trace_hash(), "{action}");
        }
    }
}

#[test]
fn a_wrong_or_idle_trigger_fails_the_test() {
    let failure = |holds: bool, action: &'static str| {
        let harness = Harness::new().after(secs(10)).when("now", move |_| holds, move |_| action);
        harness.run(&scenario(FIVE_HOSTS)).expect_err("it is a mistake").to_string()
    };
    let failures = [
        failure(true, "crash: worker-1"),
        failure(true, "fault: { crash: worker-9 }"),
        failure(true, "docker: service explode"),
        failure(false, "docker: service ls"),
    ];
    expect![[r#"
        invariant `the action of `now` is valid` does not hold at 10.000001s (seed 0): `crash: worker-1`: write `fault: { ... }` or `docker: ...`

        invariant `the action of `now` is valid` does not hold at 10.000001s (seed 0): `fault: { crash: worker-9 }`: fault:1:10: unknown host or zone `worker-9`
         1 | { crash: "worker-9" }
           |          ^^^^^^^^^^
           = in /crash
        help: hosts and zones: manager-1, manager-2, manager-3, worker-1, worker-2, default

        invariant `the action of `now` is valid` does not hold at 10.000001s (seed 0): `docker: service explode`: docker has no command `service explode` (commands: create, update, scale, rollback, rm, ls, ps, logs, inspect)

        `now` should hold sometimes, but never did, so the test does not cover it"#]].assert_eq(&failures.join("\n"));
}

/// Prints the results of two searches. The next test runs it with other variables.
#[test]
fn two_searches() {
    let bug = &BUGS[0];
    let hints = bug.hinted(Harness::new());
    let small = ClusterCases::new().workers(1..=2).services(1..=1).replicas(1..=2);
    let failure = small
        .check(&hints.clone().always("no bug", move |swarm| !bug.shows(swarm)))
        .expect_err("it is found");
    println!("<<{failure}>>");
    if std::env::var_os("SWARM_SIM_TIME").is_none() {
        let around = ClusterCases::around_text(FIVE_HOSTS).expect("it is a scenario");
        println!("<<{:?}>>", around.runs(40).check(&hints));
    }
}

/// What that test prints between its marks.
fn searched_with(variables: &str) -> Vec<String> {
    let mut test = Command::new(std::env::current_exe().expect("the test is a program"));
    test.args(["--exact", "library::guided::two_searches", "--nocapture"]);
    let output =
        test.envs(variables.split(' ').filter_map(|pair| pair.split_once('='))).output().expect("it runs");
    let printed = String::from_utf8_lossy(&output.stdout);
    printed.split("<<").skip(1).filter_map(|rest| rest.split(">>").next()).map(str::to_owned).collect()
}

#[test]
fn the_result_depends_on_the_seed_and_not_on_threads_and_a_failure_says_what_repeats_it() {
    let on_one = searched_with("SWARM_SIM_SEED=700 RAYON_NUM_THREADS=1");
    assert_eq!(on_one.len(), 2);
    assert_eq!(on_one, searched_with("SWARM_SIM_SEED=700 RAYON_NUM_THREADS=5"));

    let nightly = searched_with("SWARM_SIM_SEED=20270110 SWARM_SIM_TIME=10m").remove(0);
    let (_, advice) = nightly.split_once("To repeat this search, set ").expect("the failure says it");
    let variables = advice.lines().next().unwrap_or_default();
    assert!(variables.starts_with("SWARM_SIM_SEED=20270110 SWARM_SIM_RUNS="), "{nightly}");
    assert_eq!(searched_with(variables)[0], nightly);
}
