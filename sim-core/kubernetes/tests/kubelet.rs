//! The kubelet, which no recording has: probes, back-off, pulls and termination.
use expect_test::expect;
use kubernetes::setup::{Action, Command, Exit, Probes, Template, Victim};

use crate::script::{N1, Script, seconds, story, web};

fn one_pod(change: impl FnOnce(&mut Template)) -> Script {
    Script::new(1, 0).apply(0, web(1, change))
}

#[test]
fn a_pod_is_ready_with_the_first_probe_that_passes() {
    let script = one_pod(|template| {
        (template.probes, template.program.healthy_from) = (Some(Probes::default()), Some(seconds(12)))
    });
    expect![[r#"
        0.01 web-1 Created
        0.02 web-1 Bound(NodeId(0))
        0.53 web-1 container Started
        0.67 web-1 Running
        0.69 web-1 Endpoint(Some(Unready))
        20.03 web-1 container Serves(true)
        20.03 web-1 Ready(true)
        20.05 web-1 Endpoint(Some(Ready))
    "#]]
    .assert_eq(&story(&script.run(60), 0, &["web-1"]));
}

#[test]
fn three_failed_probes_restart_the_container_in_its_pod() {
    let script = one_pod(|template| {
        (template.probes, template.program.unhealthy_from) = (Some(Probes::default()), Some(seconds(25)))
    });
    expect![[r#"
        50.03 web-1 container ProbeFailed
        50.03 web-1 Ready(false)
        50.03 web-1 container Signalled
        50.04 web-1 Endpoint(Some(Unready))
        50.23 web-1 container Stopped
        50.23 web-1 container Serves(false)
        51.17 web-1 container Started
        51.67 web-1 Restarted(1)
        60.03 web-1 container Serves(true)
        60.03 web-1 Ready(true)
        60.05 web-1 Endpoint(Some(Ready))
    "#]]
    .assert_eq(&story(&script.run(65), 20, &["web-"]));
    let script = one_pod(|template| {
        (template.probes, template.program.healthy_from) = (Some(Probes::default()), None)
    });
    expect![[r#"
        0.53 web-1 container Started
        30.03 web-1 container ProbeFailed
        31.17 web-1 container Started
        60.03 web-1 container ProbeFailed
        60.67 web-1 container BackOff(SimDuration(10000000000))
    "#]]
    .assert_eq(&story(&script.run(70), 0, &["Started", "Probe", "Ready", "BackOff"]));
}

#[test]
fn restarts_wait_longer_each_time_up_to_five_minutes() {
    let script = one_pod(|template| template.program.exit = Some(Exit::new(1, seconds(1))));
    expect![[r#"
        0.53 web-1 container Started
        2.17 web-1 container Started
        3.67 web-1 container BackOff(SimDuration(10000000000))
        16.23 web-1 container Started
        17.67 web-1 container BackOff(SimDuration(20000000000))
        39.11 web-1 container Started
        40.67 web-1 container BackOff(SimDuration(40000000000))
        83.11 web-1 container Started
        84.67 web-1 container BackOff(SimDuration(80000000000))
        166.62 web-1 container Started
        167.67 web-1 container BackOff(SimDuration(160000000000))
        333.57 web-1 container Started
        334.67 web-1 container BackOff(SimDuration(300000000000))
        635.75 web-1 container Started
        637.67 web-1 container BackOff(SimDuration(300000000000))
        946.66 web-1 container Started
        947.67 web-1 container BackOff(SimDuration(300000000000))
    "#]]
    .assert_eq(&story(&script.run(1_000), 0, &["Started", "BackOff"]));
}

#[test]
fn the_back_off_starts_over_after_ten_minutes_of_running() {
    let kill = || Action::KillContainer("web".to_owned(), Victim::Nth(0));
    let script = one_pod(|_| {}).at(10, kill()).at(20, kill()).at(700, kill());
    expect![[r#"
        10.00 web-1 container Exited(137)
        11.17 web-1 container Started
        20.00 web-1 container Exited(137)
        20.67 web-1 container BackOff(SimDuration(10000000000))
        33.23 web-1 container Started
        700.00 web-1 container Exited(137)
        701.17 web-1 container Started
    "#]]
    .assert_eq(&story(&script.run(800), 5, &["Exited", "Started", "BackOff"]));
}

#[test]
fn a_node_pulls_one_image_at_a_time_and_each_once() {
    let mut other =
        web(1, |template| (template.image, template.program.pull) = ("db:1".to_owned(), Some(seconds(5))));
    other.name = "db".to_owned();
    let script = one_pod(|template| template.program.pull = Some(seconds(10))).apply(1, other);
    let script = script.kubectl(30, Command::Scale("web".to_owned(), 2));
    expect![[r#"
        0.03 web-1 container Pulling
        1.05 db-1 container Pulling
        10.53 web-1 container Started
        15.53 db-1 container Started
        30.55 web-2 container Started
    "#]]
    .assert_eq(&story(&script.run(60), 0, &["Pull", "Started"]));
}

#[test]
fn a_pod_without_its_image_stays_pending_and_is_not_replaced() {
    let script = one_pod(|template| template.program.cannot_be_pulled = true);
    expect![[r#"
        0.01 web-1 Created
        0.02 web-1 Bound(NodeId(0))
        0.03 web-1 container PullFailed
        601.00 web Progress(ProgressDeadlineExceeded)
    "#]]
    .assert_eq(&story(&script.run(700), 0, &["web-", "Deadline"]));
}

#[test]
fn termination_runs_the_hook_then_signals_then_kills() {
    let stop = |pre_stop, obeys: bool| {
        let script = one_pod(|template| {
            (template.pre_stop, template.program.stop) = (seconds(pre_stop), obeys.then(|| seconds(1)))
        });
        let outcome = script.kubectl(10, Command::DeletePod("web-1".to_owned())).run(60);
        story(&outcome, 10, &["Deleting", "Signalled", "Stopped", "Gone"])
    };
    expect![[r#"
        10.00 web-1 Deleting(ByHand)
        15.01 web-1 container Signalled
        16.01 web-1 container Stopped
        16.67 web-1 Gone
    "#]]
    .assert_eq(&stop(5, true));
    expect![[r#"
        10.00 web-1 Deleting(ByHand)
        15.01 web-1 container Signalled
        40.01 web-1 container Stopped
        40.67 web-1 Gone
    "#]]
    .assert_eq(&stop(5, false));
    expect![[r#"
        10.00 web-1 Deleting(ByHand)
        40.01 web-1 container Signalled
        42.01 web-1 container Stopped
        42.67 web-1 Gone
    "#]]
    .assert_eq(&stop(45, false));
}

#[test]
fn containers_outlive_their_kubelet_but_only_it_restarts_them() {
    let kill = Action::KillContainer("web".to_owned(), Victim::On(N1));
    let script = one_pod(|_| {}).at(10, Action::StopKubelet(N1)).at(20, kill).at(30, Action::Start(N1));
    expect![[r#"
        20.00 web-1 container Exited(137)
        20.00 web-1 container Serves(false)
        30.01 web-1 Ready(false)
        30.02 web-1 Endpoint(Some(Unready))
        30.51 web-1 container Started
        30.51 web-1 container Serves(true)
        30.67 web-1 Restarted(1)
        30.67 web-1 Ready(true)
        30.68 web-1 Endpoint(Some(Ready))
    "#]]
    .assert_eq(&story(&script.run(60), 5, &["web-", "n1"]));
}

#[test]
fn a_pod_that_is_deleted_behind_a_cut_runs_until_its_node_is_back() {
    let (node, api) = (kubernetes::setup::Place::Node(N1), kubernetes::setup::Place::ControlPlane);
    let script = Script::new(2, 0)
        .apply(0, web(2, |_| {}))
        .at(10, Action::Cut(node, api))
        .at(500, Action::Heal(node, api));
    expect![[r#"
        56.59 n1 Ready(false)
        56.61 n1 Tainted(true)
        356.62 web-2 Deleting(Taint)
        357.16 web-3 container Started
        357.16 web-3 container Serves(true)
        505.95 n1 Ready(true)
        505.95 web-2 container Signalled
        506.15 web-2 container Stopped
        506.15 web-2 container Serves(false)
        506.59 n1 Tainted(false)
        506.67 web-2 Gone
    "#]]
    .assert_eq(&story(&script.run(600), 5, &["n1", "Deleting", "container", "Gone"]));
}
