//! The chains of causes that explain a pod.
use expect_test::expect;
use kubernetes::Outcome;
use kubernetes::setup::{Action, Amount, Budget, Command, Exit, JobSpec, Kind, Probes, Template, Workload};

use crate::script::{N1, N2, Script, line, seconds, template, web};

/// The causes of the last fact with this text, the first one first.
fn why(outcome: &Outcome, text: &str) -> String {
    let record =
        outcome.facts.iter().rfind(|record| line(outcome, record).contains(text)).expect("it happened");
    let lines: Vec<String> = outcome.chain(record.id).map(|record| line(outcome, record)).collect();
    lines.into_iter().rev().collect()
}

#[test]
fn a_replacement_goes_back_to_the_loss_of_the_node() {
    let script =
        Script::new(3, 0).apply(0, web(3, |_| {})).at(20, Action::PowerOff(N1)).at(500, Action::Start(N1));
    let outcome = script.run(600);
    expect![[r#"
        20.00 Step(1)
        66.59 n1 Ready(false)
        66.61 n1 Tainted(true)
        366.62 web-3 Deleting(Taint)
        366.63 web-4 Created
        366.65 web-4 Bound(NodeId(1))
        367.16 web-4 container Started
        367.41 web-4 Ready(true)
        367.43 web-4 Endpoint(Some(Ready))
    "#]]
    .assert_eq(&why(&outcome, "web-4 Endpoint(Some(Ready))"));
    expect![[r#"
        500.00 Step(2)
        500.00 n1 Ready(true)
        501.59 n1 Tainted(false)
    "#]]
    .assert_eq(&why(&outcome, "n1 Tainted(false)"));
    expect![[r#"
        500.00 Step(2)
        500.00 n1 Ready(true)
        500.00 web-3 Gone
    "#]]
    .assert_eq(&why(&outcome, "Gone"));
}

#[test]
fn an_old_pod_goes_because_a_new_one_is_available() {
    let probed = |template: &mut Template| template.probes = Some(Probes::default());
    let mut workload = web(1, probed);
    workload.min_ready = seconds(5);
    let script = Script::new(2, 0)
        .apply(0, workload)
        .kubectl(30, Command::SetTemplate("web".to_owned(), template("web:2", probed)));
    expect![[r#"
        30.00 Step(1)
        30.00 web Applied
        30.01 web:2 Size(1)
        30.03 web-2 Created
        30.05 web-2 Bound(NodeId(0))
        30.56 web-2 container Started
        40.06 web-2 Ready(true)
        45.00 web:2 Status(SetStatus { active: 1, ready: 1, available: 1 })
        45.01 web:1 Size(0)
        45.02 web-1 Deleting(Unwanted)
        45.04 web-1 container Signalled
        45.24 web-1 container Stopped
        45.41 web-1 Gone
    "#]]
    .assert_eq(&why(&script.run(100), "web-1 Gone"));
}

#[test]
fn a_pending_pod_is_bound_because_of_what_made_room() {
    let script = Script::new(2, 0)
        .kubectl(0, Command::Cordon(N2))
        .apply(0, web(2, |template| template.requests.cpu = 3_000));
    let outcome = script.kubectl(20, Command::Uncordon(N2)).run(30);
    expect![[r#"
        0.00 Step(1)
        0.00 web Applied
        0.00 web:1 Size(2)
        0.01 web-2 Created
        0.03 web-2 Unschedulable("0/2 nodes are available: 1 Insufficient cpu, 1 node(s) were unschedulable.")
    "#]]
    .assert_eq(&why(&outcome, "Unschedulable"));
    expect![[r#"
        20.00 Step(2)
        20.00 n2 Cordoned(false)
        20.01 web-2 Bound(NodeId(1))
    "#]]
    .assert_eq(&why(&outcome, "web-2 Bound"));
}

#[test]
fn a_job_tries_again_and_fails_because_of_its_failed_pods() {
    let mut job = JobSpec::new(1, 1);
    job.backoff_limit = 1;
    let failing = template("job:1", |template| template.program.exit = Some(Exit::new(3, seconds(1))));
    let script = Script::new(1, 0).apply(0, Workload::new("batch", Kind::Job(job), failing));
    expect![[r#"
        0.00 Step(0)
        0.00 batch Applied
        0.00 batch-1 Created
        0.01 batch-1 Bound(NodeId(0))
        0.52 batch-1 container Started
        1.52 batch-1 container Exited(3)
        1.67 batch-1 Finished(false)
        11.00 batch-2 Created
        11.01 batch-2 Bound(NodeId(0))
        11.53 batch-2 container Started
        12.53 batch-2 container Exited(3)
        12.67 batch-2 Finished(false)
        12.68 batch Failed
    "#]]
    .assert_eq(&why(&script.run(60), "batch Failed"));
}

#[test]
fn an_eviction_that_a_budget_delays_goes_back_to_the_drain() {
    let mut workload = web(4, |_| {});
    workload.budget = Some(Budget::MaxUnavailable(Amount::Pods(1)));
    let script = Script::new(2, 0).apply(0, workload).kubectl(20, Command::Drain(N1));
    expect![[r#"
        20.00 Step(1)
        25.01 web-3 Deleting(Drain)
        25.03 web-6 Created
        25.03 web-6 Bound(NodeId(1))
    "#]]
    .assert_eq(&why(&script.run(60), "web-6 Bound"));
}

#[test]
fn a_daemon_is_replaced_because_its_predecessor_is_gone() {
    let script =
        Script::new(2, 0).apply(0, Workload::new("agent", Kind::DaemonSet, template("agent:1", |_| {})));
    let script = script.kubectl(20, Command::SetTemplate("agent".to_owned(), template("agent:2", |_| {})));
    expect![[r#"
        20.00 Step(1)
        20.00 agent Applied
        20.00 agent-1 Deleting(Unwanted)
        20.01 agent-1 container Signalled
        20.21 agent-1 container Stopped
        20.67 agent-1 Gone
        20.69 agent-3 Created
        20.70 agent-3 Bound(NodeId(0))
        21.22 agent-3 container Started
        21.67 agent-3 Ready(true)
        21.67 agent-2 Deleting(Unwanted)
        21.68 agent-2 container Signalled
        21.88 agent-2 container Stopped
        22.41 agent-2 Gone
        22.43 agent-4 Created
    "#]]
    .assert_eq(&why(&script.run(60), "agent-4 Created"));
}
