//! A search says what its cases have exercised, and a strict one fails if they never reached their situation.
use expect_test::expect;
use reports::analysis::untested::Untested;
use swarm_sim::cases::{CasesAround, CheckFailure, ClusterCases, CommandKind, Coverage, FaultKind};
use swarm_sim::policy::{NodeView, PlacementPolicy, TaskView};
use swarm_sim::scenario::UntestedKind;
use swarm_sim::{Cluster, Harness, RunFailure, secs};

/// The label is called `zone`.
struct Misspelt;

impl PlacementPolicy for Misspelt {
    fn filter(&self, _task: &TaskView<'_>, node: &NodeView<'_>) -> Result<(), String> {
        if node.label("zones").is_empty() { Err("no zone".to_owned()) } else { Ok(()) }
    }
}

struct AcceptsAll;

impl PlacementPolicy for AcceptsAll {}

fn anything() -> Harness {
    Harness::new().always("anything", |_| true)
}

/// One manager and two workers, with a service for each of these flags.
fn around(services: &[&str]) -> CasesAround {
    let mut text = "name: few\ncluster: { managers: [m1], workers: [w1, w2] }\ntimeline:\n".to_owned();
    for flags in services {
        text += &format!("  - {{ at: 0s, docker: service create -d {flags} app }}\n");
    }
    ClusterCases::around_text(&text).expect("it is a scenario").max_steps(1)
}

/// What a check has not tested, and whether it has failed for that.
fn outcome(checked: Result<Coverage, CheckFailure>) -> String {
    match checked.map_err(|found| *found.failure) {
        Ok(coverage) => problems(&coverage.untested),
        Err(RunFailure::NotTested(untested)) => format!("fails: {}", problems(&untested)),
        Err(other) => panic!("{other}"),
    }
}

fn problems(untested: &[Untested]) -> String {
    untested.iter().map(|entry| format!("{}: {}\n", entry.kind.name(), entry.problem)).collect()
}

#[test]
fn a_policy_that_places_no_task_fails_the_check() {
    let harness = Harness::new().policy(Misspelt).checked();
    let cases = ClusterCases::new().runs(8);
    let found = cases.check(&harness).expect_err("nothing was tested");
    let RunFailure::NotTested(untested) = *found.failure else { panic!("{}", found.failure) };
    assert_eq!((untested.len(), found.scenario), (1, None));
    assert!(super::pages().contains(&untested[0].to_string()), "the guide shows it");
    let found = around(&["--name web"]).runs(4).check(&harness).expect_err("nor around a scenario");
    expect![[r#"
        nothing has failed, but something was not tested
        Not tested: no task got a node in any case: no suitable node (policy rejects 3 nodes: no zone). Check the placement policy, the constraints and the reservations."#]].assert_eq(&found.to_string());
}

#[test]
fn searches_that_reach_everything_pass_a_strict_check() {
    let harness = anything().policy(AcceptsAll);
    let generated = ClusterCases::wide().faults(FaultKind::ALL).strict().check(&harness);
    let exercised = generated.expect("every kind hits a task").exercised;
    assert_eq!((exercised.faults.len(), exercised.commands.len()), (FaultKind::ALL.len(), 9));
    around(&["--name web --replicas 3"]).strict().check(&harness).expect("so it does around a scenario");
}

#[test]
fn the_figures_are_those_of_the_runs() {
    // Three hosts crash for 60 s and for 5 s. Only w1 has a task, which the longer crash cannot move.
    let pinned = around(&["--name web --constraint node.hostname==w1"]).faults(&[FaultKind::Crash]);
    let exercised = pinned.commands(&[CommandKind::Drain]).check(&anything()).expect("it holds").exercised;
    assert_eq!((exercised.cases, exercised.cases_with_tasks, exercised.cases_with_hits), (9, 9, 3));
    assert_eq!((exercised.faults[&FaultKind::Crash], exercised.commands[&CommandKind::Drain]), (6, 3));

    // A kill has an effect unless its container is missing, which the list of a single run says too.
    let cases = ClusterCases::new().faults(&[FaultKind::KillTask]).commands(&[]).steps(1..=1).runs(40);
    let is_effective = |seed: &u64| {
        let swarm = anything().run(&cases.case(*seed).scenario()).expect("it holds");
        swarm.untested().iter().all(|entry| entry.kind != UntestedKind::Fault)
    };
    let effective = (0..40).filter(is_effective).count() as u64;
    assert!(effective < 40, "some task has no room");
    assert_eq!(cases.check(&anything()).expect("it holds").exercised.faults[&FaultKind::KillTask], effective);
}

#[test]
fn generated_cases_list_what_none_of_them_has_reached() {
    let few = || ClusterCases::new().service_options(&[]).services(1..=1).commands(&[]).runs(6);
    let calm = || few().steps(0..=0);
    let scales =
        |swarm: &Cluster| (swarm.service("app-1").wanted() < 20).then_some("service scale -d app-1=20");
    let sleeps =
        |swarm: &Cluster| (swarm.service("app-1").wanted() > 99).then_some("service scale -d app-1=9");
    let is_refused = |_: &Cluster| ["node demote manager-1"];
    let controllers =
        anything().controller(secs(60), sleeps).controller(secs(60), scales).controller(secs(60), is_refused);
    let lists = [
        calm().check(&anything()),
        calm().replicas(0..=0).check(&anything()),
        calm().managers(1..=1).check(&controllers),
        few()
            .managers(1..=1)
            .workers(0..=0)
            .faults(&[FaultKind::Crash, FaultKind::SlowLink])
            .check(&anything()),
        few().zones(1).faults(&[FaultKind::Crash, FaultKind::ZoneOutage]).check(&anything()),
        few().faults(&[]).commands(&[CommandKind::Rollback]).check(&anything()),
    ];
    expect![[r#"
        --
        fails: service: no task ran in any case, because no service has replicas
        --
        controller: controller 1 never sent a command that docker accepted
        controller: controller 3 never sent a command that docker accepted
        --
        fault: no case had `slow`
        --
        fault: no case had `zone`
        --
        fails: command: `rollback` never took effect
    "#]]
    .assert_eq(&lists.map(outcome).join("--\n"));
}

#[test]
fn cases_around_a_scenario_list_what_none_of_them_has_reached() {
    let on_manager = "--name proxy --constraint node.role==manager";
    let on_workers = "--name web --replicas 2 --constraint node.role==worker";
    let crashes = |services: &[&str]| around(services).faults(&[FaultKind::Crash]).commands(&[]);
    let lists = [
        crashes(&[on_manager]).spare_managers().check(&anything()),
        crashes(&[on_manager, on_workers])
            .commands(&[CommandKind::Update])
            .spare_managers()
            .check(&anything()),
        crashes(&[on_workers, "--name big --reserve-memory 99g", "--name off --replicas 0"])
            .check(&anything()),
        crashes(&["--name agent --mode global"]).check(&anything().policy(AcceptsAll)),
        crashes(&["--name once --mode replicated-job"]).expect_survival().check(&anything()),
        crashes(&["--name web --replicas 2 --constraint node.role==manager"])
            .spare_managers()
            .expect_survival()
            .check(&Harness::new()),
    ];
    expect![[r#"
        fault: `crash` never hit a running task
        --
        service: no fault hit a running task of proxy
        --
        service: no task of big ran in any case: no suitable node (insufficient resources on 3 nodes)
        --
        placement: the placement policy never chose a node
        --
        fails: service: no service has to survive
        --
        fault: `crash` never hit a running task
    "#]]
    .assert_eq(&lists.map(outcome).join("--\n"));
}
