//! A control plane on three of five nodes, which no recording has.
use std::sync::Arc;

use expect_test::expect;
use kubernetes::NodeId;
use kubernetes::setup::{Action, Command, Place};

use crate::script::{N1, N2, N3, Script, story, web};

const WORDS: [&str; 9] = ["Majority", "Leader", "Elected", "Refused", "Size", "Bound", " n1", " n2", " n3"];

fn cluster() -> Script {
    let mut script = Script::new(5, 3).apply(0, web(2, |_| {}));
    script.0.nodes.iter_mut().for_each(|node| node.is_tainted = node.is_control_plane);
    script
}

fn scale(replicas: u64) -> Command {
    Command::Scale("web".to_owned(), replicas)
}

#[test]
fn commands_wait_for_the_next_leader_who_counts_from_its_own_start() {
    let script = cluster().at(20, Action::PowerOff(N1)).kubectl(21, scale(3));
    expect![[r#"
        20.00 LeaderLost
        38.83 Elected(Some(NodeId(1)))
        38.85 web:1 Size(3)
        38.88 web-3 Bound(NodeId(3))
        88.83 n1 Ready(false)
        88.85 n1 Tainted(true)
    "#]]
    .assert_eq(&story(&script.run(200), 10, &WORDS));
}

#[test]
fn the_loss_of_another_member_stops_nothing() {
    let script = cluster().at(20, Action::PowerOff(N2)).kubectl(21, scale(3));
    expect![[r#"
        21.00 web:1 Size(3)
        21.04 web-3 Bound(NodeId(3))
        71.59 n2 Ready(false)
        71.60 n2 Tainted(true)
    "#]]
    .assert_eq(&story(&script.run(200), 10, &WORDS));
}

#[test]
fn without_a_majority_commands_fail_and_pods_stay() {
    let script = cluster().at(20, Action::PowerOff(N2)).at(30, Action::PowerOff(N3)).kubectl(40, scale(5));
    let outcome = script.at(900, Action::Start(N2)).kubectl(930, scale(3)).run(1_000);
    expect![[r#"
        30.00 Majority(false)
        30.00 LeaderLost
        40.00 Refused(NoControlPlane)
        900.00 Majority(true)
        901.23 Elected(Some(NodeId(0)))
        930.00 web:1 Size(3)
        930.01 web-3 Bound(NodeId(3))
        951.23 n3 Ready(false)
        951.25 n3 Tainted(true)
    "#]]
    .assert_eq(&story(&outcome, 10, &WORDS));
    assert_eq!(story(&outcome, 10, &["web-1", "web-2"]), "");
}

#[test]
fn a_leader_goes_on_after_a_short_break_but_not_after_a_long_one() {
    let cut = |until| {
        let links = [N2, N3].map(|other| (Place::Node(N1), Place::Node(other)));
        let script =
            links.iter().fold(cluster(), |script, (from, to)| script.at(20, Action::Cut(*from, *to)));
        let script = links.iter().fold(script.kubectl(21, scale(3)), |script, (from, to)| {
            script.at(until, Action::Heal(*from, *to))
        });
        story(&script.run(200), 10, &WORDS)
    };
    expect![[r#"
        20.00 LeaderLost
        27.01 web:1 Size(3)
        27.04 web-3 Bound(NodeId(3))
    "#]]
    .assert_eq(&cut(27));
    expect![[r#"
        20.00 LeaderLost
        38.83 Elected(Some(NodeId(0)))
        38.85 web:1 Size(3)
        38.88 web-3 Bound(NodeId(3))
    "#]]
    .assert_eq(&cut(32));
}

#[test]
fn the_pods_of_a_deleted_node_are_removed_and_its_kubelet_stops_them() {
    let (script, n4) = (cluster(), NodeId(3));
    let spec = Arc::new(script.0.nodes[n4.0].clone());
    let script = script.kubectl(20, Command::DeleteNode(n4)).at(100, Action::Join(n4, spec));
    expect![[r#"
        20.00 n4 Deleted
        70.00 web-2 Deleting(NodeDeleted)
        70.00 web-2 Gone
        70.03 web-3 Bound(NodeId(4))
        70.21 web-2 container Stopped
        100.00 n4 Joined
    "#]]
    .assert_eq(&story(&script.run(200), 10, &[" n4", "Deleting", "Gone", "Bound", "Stopped"]));
}

#[test]
fn a_deleted_workload_takes_its_pods_along() {
    let script = cluster().kubectl(20, Command::Delete("web".to_owned())).kubectl(30, scale(3));
    expect![[r#"
        20.00 web Deleted
        20.01 web-1 Deleting(Unwanted)
        20.01 web-2 Deleting(Unwanted)
        20.02 web:1 Status(SetStatus { active: 0, ready: 0, available: 0 })
        20.57 web-1 Gone
        21.12 web-2 Gone
        30.00 Refused(NotFound)
    "#]]
    .assert_eq(&story(&script.run(200), 10, &["Delet", "Gone", "Status", "Refused"]));
}
