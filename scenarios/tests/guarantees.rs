//! The invariants of scheduling: their page in the manual, and that an exception is counted where it applies, and only there.
use std::fmt::Write as _;

use expect_test::expect;
use scenarios::runner::{self, NoRunObserver, RunOptions};
use scenarios::{Scenario, ScenarioOptions, library};
use sim_core::invariants::{Exception, invariant_names};
use sim_core::model::Setup;

use crate::docs::page;

/// The exceptions that a scenario needs. It must break no invariant.
fn exceptions(text: &str) -> String {
    let scenario = Scenario::parse(text, "test", &ScenarioOptions::default())
        .unwrap_or_else(|errors| panic!("{errors}"));
    let options = RunOptions { check: true, ..RunOptions::default() };
    let simulation = runner::run(&scenario, options, &mut NoRunObserver).simulation;
    assert_eq!(simulation.violations(), []);
    let used = simulation.invariant_coverage().expect("the run is checked").exceptions;
    let names: Vec<&str> = Exception::ALL
        .iter()
        .filter(|(exception, _)| used.contains_key(exception))
        .map(|(_, name)| *name)
        .collect();
    if names.is_empty() { "none".to_owned() } else { names.join(", ") }
}

#[test]
fn the_manual_has_a_row_for_each_invariant_and_exception() {
    let page = page("swarm/guarantees.md");
    let rows = page.lines().filter_map(|line| line.strip_prefix("| `")?.split_once("` |"));
    let mut documented: Vec<&str> = rows.map(|(name, _)| name).filter(|name| !name.contains('|')).collect();
    let mut known = invariant_names(&Setup::default());
    known.extend(Exception::ALL.iter().map(|(_, name)| name));
    documented.sort_unstable();
    known.sort_unstable();
    assert_eq!(documented, known);
}

#[test]
fn scenarios_about_a_quirk_need_its_exception() {
    let mut transcript = String::new();
    for name in [
        "worker-crash",
        "drain-for-maintenance",
        "scaling-forgets-waiting-tasks",
        "update-stalls",
        "update-on-top-of-update",
        "rollback-is-not-certain",
        "crash-loop",
    ] {
        writeln!(transcript, "{name}: {}", exceptions(library::text(name).expect("it is built in")))
            .expect("a text takes everything");
    }
    expect![[r#"
        worker-crash: none
        drain-for-maintenance: none
        scaling-forgets-waiting-tasks: stranded-task
        update-stalls: hanging-update
        update-on-top-of-update: changed-spec
        rollback-is-not-certain: failing-node, new-leader
        crash-loop: given-up
    "#]]
    .assert_eq(&transcript);
}

#[test]
fn an_update_needs_an_exception_only_if_swarm_departs_from_the_plain_rule() {
    let mut transcript = String::new();
    for (create, update) in [
        ("app:1", "--image app:2"),
        ("--update-order start-first --update-delay 3s app:1", "--image app:2"),
        ("--mode global app:1", "--image app:2"),
        ("--update-failure-action rollback app:1", "--image crashes"),
        ("--update-delay 3s app:1", "--image crashes"),
        ("--stop-grace-period 50s stubborn", "--force"),
        ("--stop-grace-period 70s stubborn", "--force"),
        ("--restart-condition none --update-failure-action continue app:1", "--image crashes"),
        ("app:1", "--image slow"),
    ] {
        let replicas = if create.contains("global") { "" } else { "--replicas 3" };
        let text = format!(
            "
name: update
cluster: {{ managers: 1, workers: 2 }}
images: {{ crashes: {{ exit: {{ code: 1, after: 1s }} }}, stubborn: {{ ignores_stop: true }}, slow: {{ prepare: 10m }} }}
timeline:
  - {{ at: 1s, docker: 'service create -d --name web {replicas} {create}' }}
  - {{ at: 10s, docker: 'service update -d {update} web' }}
until: 250s
"
        );
        writeln!(transcript, "{create}, then {update}: {}", exceptions(&text))
            .expect("a text takes everything");
    }
    expect![[r#"
        app:1, then --image app:2: none
        --update-order start-first --update-delay 3s app:1, then --image app:2: none
        --mode global app:1, then --image app:2: none
        --update-failure-action rollback app:1, then --image crashes: none
        --update-delay 3s app:1, then --image crashes: failing-node, paused-update
        --stop-grace-period 50s stubborn, then --force: none
        --stop-grace-period 70s stubborn, then --force: stop-timeout
        --restart-condition none --update-failure-action continue app:1, then --image crashes: given-up
        app:1, then --image slow: slow-start
    "#]]
    .assert_eq(&transcript);
}

#[test]
fn a_job_needs_an_exception_only_if_swarm_departs_from_the_plain_rule() {
    let (replicated, global) = ("replicated-job --replicas 5 --max-concurrent 2", "global-job");
    let mut transcript = String::new();
    for (mode, rest, later) in [
        (replicated, "works", "service update -d --force job"),
        (replicated, "fails", "service update -d --image works job"),
        (replicated, "works", "node update --availability drain worker-1"),
        (replicated, "works", "service rm job"),
        (replicated, "--restart-max-attempts 1 fails", "service ls"),
        (global, "works", "service update -d --force job"),
        (global, "fails", "service update -d --image works job"),
        (global, "works", "node update --availability drain worker-1"),
        (global, "--restart-condition none works", "kill job.manager-1"),
        (global, "--restart-max-attempts 1 fails", "service ls"),
    ] {
        let text = format!(
            "
name: job
cluster: {{ managers: 1, workers: 1 }}
images: {{ works: {{ exit: {{ code: 0, after: 20s }} }}, fails: {{ exit: {{ code: 1, after: 3s }} }} }}
timeline:
  - {{ at: 1s, docker: 'service create -d --name job --mode {mode} {rest}' }}
  - {{ at: 15s, docker: '{later}' }}
until: 100s
"
        );
        let kind = mode.split(' ').next().expect("it has a word");
        writeln!(transcript, "{kind} {rest}, then {later}: {}", exceptions(&text))
            .expect("a text takes everything");
    }
    expect![[r#"
        replicated-job works, then service update -d --force job: none
        replicated-job fails, then service update -d --image works job: none
        replicated-job works, then node update --availability drain worker-1: none
        replicated-job works, then service rm job: none
        replicated-job --restart-max-attempts 1 fails, then service ls: none
        global-job works, then service update -d --force job: none
        global-job fails, then service update -d --image works job: none
        global-job works, then node update --availability drain worker-1: ignored-node
        global-job --restart-condition none works, then kill job.manager-1: vacant-slot
        global-job --restart-max-attempts 1 fails, then service ls: unlimited-retries
    "#]]
    .assert_eq(&transcript);
}

/// The update is committed after the orchestrator has read the failures, and before it writes their replacements.
#[test]
fn a_retry_that_meets_an_update_stays_in_the_old_run() {
    let text = "
name: retry
cluster: { managers: 1 }
images: { work: { exit: { code: 0, after: 30s } } }
timeline:
  - { at: 1s, docker: 'service create -d --name job --mode replicated-job --replicas 3 work' }
  - { at: 9s, fault: { slow_disk: manager-1, by: 1s, for: 5s } }
  - { at: 10s, docker: ['kill job.1', 'kill job.2'] }
  - { at: 11s, docker: 'service scale -d job=1' }
until: 200s
";
    expect!["none"].assert_eq(&exceptions(text));
}

#[test]
fn tasks_that_get_a_host_port_while_they_wait_can_share_a_node() {
    let text = "
name: ports
cluster: { managers: 3, settings: { ties: by-id } }
timeline:
  - { at: 1s, docker: 'service create -d --name web --replicas 7 --update-parallelism 0 --update-order start-first app:1' }
  - { at: 10s, docker: 'service update -d --force web' }
  - { at: 10010ms, docker: 'service update -d --publish-add mode=host,published=9000,target=80 web' }
until: 30s
";
    expect!["mixed-group"].assert_eq(&exceptions(text));
}

#[test]
fn a_second_task_of_a_slot_can_exceed_the_restart_limit() {
    let text = "
name: restarts
cluster: { managers: 3, settings: { ties: by-id } }
timeline:
  - { at: 1s, docker: 'service create -d --name web --replicas 2 --update-delay 30s --update-order start-first --restart-max-attempts 1 --restart-window 10s app' }
  - { at: 10s, docker: 'service update -d --force web' }
  - { at: 20s, fault: { kill_task: web.2 } }
  - { at: 50s, docker: 'node update --availability drain manager-2' }
  - { at: 60s, docker: 'node update --availability drain manager-1' }
until: 80s
";
    expect!["forgotten-restart"].assert_eq(&exceptions(text));
}

#[test]
fn a_stale_virtual_ip_outlasts_a_change_to_dns_round_robin() {
    let text = "
name: addresses
cluster: { managers: 1 }
timeline:
  - { at: 1s, docker: ['network create -d overlay --subnet 10.9.0.0/29 small', 'network create -d overlay --subnet 10.8.0.0/30 full'] }
  - { at: 2s, docker: ['service create -d --name filler --replicas 0 --network full app', 'service create -d --name db --replicas 0 --network small app'] }
  - { at: 10s, docker: 'service update -d --network-add full db' }
  - { at: 20s, docker: 'service update -d --network-rm full --endpoint-mode dnsrr db' }
  - { at: 40s, docker: 'service create -d --name web --replicas 3 --network small app' }
until: 60s
";
    expect!["none"].assert_eq(&exceptions(text));
}
