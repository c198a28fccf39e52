//! kube-proxy, which no recording has: what becomes of 100 requests a second.
use std::collections::BTreeMap;

use expect_test::expect;
use kubernetes::NodeId;
use kubernetes::setup::{Action, Command, OnSignal, Place, Template};
use kubernetes::traffic::{Origin, Traffic};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::setup::Load;

use crate::script::{N1, N2, N3, Script, seconds, template, web};

/// The requests that are sent through a node from 10 s to 110 s, and from when to when each kind was lost.
fn requests(mut script: Script, entry: NodeId) -> String {
    let (load, span) =
        (Load::Constant(SimDuration::from_millis(10)), SimTime::from_secs(10)..SimTime::from_secs(110));
    script.0.traffic.push(Traffic::new("web", 8080, Origin::Outside(vec![entry], None), load, span));
    let tally = script.run(300).tallies.remove(0);
    let mut losses = BTreeMap::new();
    for ((second, loss), count) in tally.lost {
        let (sum, _, last) = losses.entry(loss).or_insert((0, second, second));
        (*sum, *last) = (*sum + count, second);
    }
    let lost = losses
        .iter()
        .map(|(loss, (sum, first, last))| format!(", {sum} {loss:?} from {first} s to {last} s"));
    format!("{} of {} answered{}", tally.answered, tally.sent, lost.collect::<String>())
}

#[test]
fn a_dead_node_gets_its_share_until_it_is_unknown() {
    let script = Script::new(3, 0).apply(0, web(6, |_| {})).at(20, Action::PowerOff(N1));
    expect!["8433 of 10000 answered, 1567 NodeLost from 20 s to 66 s"].assert_eq(&requests(script, N2));
}

#[test]
fn a_sleep_before_sigterm_ends_the_race_with_the_proxies() {
    let update = |pre_stop| {
        let abrupt = move |template: &mut Template| {
            (template.program.on_signal, template.pre_stop) = (OnSignal::Dies, seconds(pre_stop))
        };
        let update = Command::SetTemplate("web".to_owned(), template("web:2", abrupt));
        requests(Script::new(3, 0).apply(0, web(6, abrupt)).kubectl(20, update), N1)
    };
    expect!["9936 of 10000 answered, 64 Terminating from 20 s to 22 s"].assert_eq(&update(0));
    expect!["10000 of 10000 answered"].assert_eq(&update(3));
}

#[test]
fn without_ready_endpoints_terminating_ones_serve_and_then_nobody() {
    let script = Script::new(2, 0).apply(0, web(1, |template| template.program.stop = Some(seconds(20))));
    expect!["3005 of 10000 answered, 6956 NoEndpoint from 40 s to 109 s, 39 Terminating from 40 s to 40 s"]
        .assert_eq(&requests(script.kubectl(20, Command::Scale("web".to_owned(), 0)), N1));
}

#[test]
fn a_proxy_that_cannot_reach_the_api_keeps_its_rules() {
    let (node, api) = (Place::Node(N3), Place::ControlPlane);
    let script = Script::new(3, 0)
        .kubectl(0, Command::Cordon(N3))
        .apply(0, web(2, |_| {}))
        .at(20, Action::Cut(node, api));
    let script = script.kubectl(30, Command::DeletePod("web-1".to_owned())).at(60, Action::Heal(node, api));
    expect!["8533 of 10000 answered, 1467 Terminating from 30 s to 59 s"].assert_eq(&requests(script, N3));
}

#[test]
fn a_service_that_is_added_later_lists_the_running_pods() {
    let mut plain = web(2, |_| {});
    (plain.has_service, plain.node_ports) = (false, Vec::new());
    expect!["8998 of 10000 answered, 1002 NoEndpoint from 10 s to 20 s"]
        .assert_eq(&requests(Script::new(2, 0).apply(0, plain).apply(20, web(2, |_| {})), N1));
}
