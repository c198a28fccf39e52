//! Where the time of an outage went, and what users saw: in the summary, JSON, CSV, the chart and Rust.
use std::fs;

use expect_test::expect;
use serde_json::Value;
use swarm_sim::metrics::ObstacleKind;
use swarm_sim::{Harness, Scenario, ScenarioOptions};

use crate::common::{folder, run, with_advice};

fn json(name: &str, scenario: &str) -> Value {
    let folder = folder(name);
    fs::write(folder.join("test.yaml"), scenario).expect("the folder is writable");
    serde_json::from_str(&run(&folder, &["run", "test.yaml", "--format", "json"]).stdout).expect("it is JSON")
}

fn library(name: &str) -> &'static str {
    scenarios::library::text(name).expect("it is built in")
}

#[test]
fn every_output_has_the_same_breakdown_of_the_time_to_heal() {
    let folder = folder("recoveries-outputs");
    let text = run(&folder, &["run", "worker-failure", "--report", "out"]).stdout;
    let line = "web healed in 15.9 s: 10.5 s until the loss was noticed, 5.0 s restart delay, 0.4 s start";
    assert!(text.contains(line), "{text}");
    let read = |file: &str| fs::read_to_string(folder.join("out").join(file)).expect("the report has it");
    expect![[r#"
        recovery,service,trigger,began_ns,ended_ns,healed,obstacle,filter,time_ns
        1,web,first-start,3155598,662016422,true,no-task,,3702524
        1,web,first-start,3155598,662016422,true,scheduling,,54758300
        1,web,first-start,3155598,662016422,true,start,,600400000
        2,web,fault,30000000000,45933526591,true,undetected-loss,,10530317837
        2,web,fault,30000000000,45933526591,true,no-task,,3133029
        2,web,fault,30000000000,45933526591,true,restart-delay,,4996866971
        2,web,fault,30000000000,45933526591,true,scheduling,,2808754
        2,web,fault,30000000000,45933526591,true,start,,400400000
    "#]]
    .assert_eq(&read("recoveries.csv"));
    assert!(read("recoveries.svg").contains("undetected loss 10.5 s"));

    let json = json("recoveries-json", library("worker-failure"));
    let parts = json["recoveries"][1]["breakdown"].as_array().expect("the crash follows the first start");
    let total: u64 = parts.iter().filter_map(|part| part["time_ns"].as_u64()).sum();
    assert_eq!(total, json["summary"]["services"][0]["time_to_heal_ns"]);

    let scenario =
        Scenario::parse(library("worker-failure"), "", &ScenarioOptions::default()).expect("it is valid");
    let recoveries = Harness::new().run(&scenario).expect("it passes").recoveries("web").expect("web exists");
    assert_eq!(recoveries[1].breakdown.total().as_nanos(), total);
    assert_eq!(recoveries[1].breakdown.main().map(|part| part.kind), Some(ObstacleKind::Undetected));
}

#[test]
fn the_outage_of_users_is_the_time_in_which_their_requests_failed() {
    for (replicas, rate) in [(1, 100), (1, 7), (1, 1), (3, 100)] {
        let scenario = format!(
            "
name: test
cluster: {{ managers: [{{ name: m1, availability: drain }}], workers: [w1, w2, w3] }}
timeline:
  - {{ at: 0s, docker: 'service create -d --name web --replicas {replicas} --restart-delay 12s -p 80:80 app' }}
  - {{ at: 5s, traffic: {{ name: users, to: 'web:80', through: [m1], rate: {rate}/s, for: 50s }} }}
  - {{ at: 20300ms, fault: {{ kill_task: web.1 }} }}
until: 70s
"
        );
        let web = &json("recoveries-users", &scenario)["summary"]["services"][0];
        let outage = web["user_outage_ns"].as_u64().expect("it has users") / 1_000_000;
        let failing = web["requests"]["failed"].as_u64().expect("it has users") * 1_000 / rate;
        let expected = if replicas == 1 { failing } else { 0 };
        assert!(
            outage.abs_diff(expected) <= 1_000 / rate + 100,
            "{replicas} replicas, {rate}/s: {outage} ms, not {expected} ms"
        );
        assert_eq!(outage > 10_000, replicas == 1);
    }
}

#[test]
fn trouble_without_lost_requests_is_an_incident_and_quiet_gaps_separate_incidents() {
    let mut transcript = String::new();
    for (create, change) in [
        ("--replicas 3 --replicas-max-per-node 1 app", "--label-add a=b"),
        ("--replicas 2 --replicas-max-per-node 1 --update-order start-first app", "--image app:2"),
        ("--replicas 2 --update-order start-first app", "--image absent"),
        ("--replicas 2 --update-order start-first --update-failure-action rollback app", "--image absent"),
        ("--replicas 2 --constraint node.hostname==w1 app", "--constraint-add node.hostname==m1"),
        ("leaks", "--label-add a=b"),
    ] {
        let scenario = format!(
            "
name: test
cluster: {{ managers: [m1], workers: [w1] }}
images: {{ absent: {{ missing: true }}, leaks: {{ exit: {{ code: 1, after: 400s }} }} }}
timeline:
  - {{ at: 0s, docker: 'service create -d --name web {create}' }}
  - {{ at: 20s, docker: 'service update -d {change} web' }}
until: 15m
"
        );
        transcript += &format!("{create}, then {change}\n");
        for incident in json("recoveries-incidents", &scenario)["incidents"].as_array().expect("it is a list")
        {
            transcript += &format!(
                "  {}: {}\n",
                incident["obstacle"],
                incident["summary"].as_str().expect("it is text")
            );
        }
    }
    expect![[r#"
        --replicas 3 --replicas-max-per-node 1 app, then --label-add a=b
          "no-suitable-node": Only 2 of the 3 replicas of web serve. No node can take web: it has reached its maximum of replicas per node on the 2 eligible nodes.
        --replicas 2 --replicas-max-per-node 1 --update-order start-first app, then --image app:2
          "no-suitable-node": The update of web has been stuck for 879.9 s, after web was updated at 20 s (line 7). No node can take web: it has reached its maximum of replicas per node on the 2 eligible nodes. With `start-first`, each old task keeps its place until the new one runs.
        --replicas 2 --update-order start-first app, then --image absent
          "pull-fails": The update of web was paused, after web was updated at 20 s (line 7). The image of web cannot be pulled: "pull access denied for absent, repository does not exist or may require 'docker login'". Swarm leaves the remaining tasks of web on the old version while the update is paused (see "paused-update" in docs/swarm/guarantees.md).
        --replicas 2 --update-order start-first --update-failure-action rollback app, then --image absent
          "pull-fails": The update of web was rolled back, after web was updated at 20 s (line 7). The image of web cannot be pulled: "pull access denied for absent, repository does not exist or may require 'docker login'".
        --replicas 2 --constraint node.hostname==w1 app, then --constraint-add node.hostname==m1
          "no-suitable-node": Only 1 of the 2 replicas of web serves, after web was updated at 20 s (line 7). Also, the update of web has been stuck for 879.9 s. No node can take web: its constraints have no node in common (`node.hostname==m1` matches m1; `node.hostname==w1` matches w1).
        leaks, then --label-add a=b
          "restart-delay": web was down for 5.4 s. The program of web exits with code 1 (its container ended after 400.0 s). The next task of web waited 5.0 s for the restart delay.
          "exits": web was down for 5.4 s. The program of web exits with code 1 (its container ended after 400.0 s, 2 times in a row).
    "#]].assert_eq(&transcript);
}

#[test]
fn an_incident_says_what_lies_behind_its_obstacle() {
    let folder = folder("recoveries-origins");
    let mut transcript = String::new();
    for (first, then) in [
        (
            "'network create -d overlay --subnet 10.9.0.0/30 n'",
            "docker: 'service create -d --name web --network n app'",
        ),
        (
            "'service create -d --name big --reserve-memory 7G app'",
            "docker: 'service create -d --name web --reserve-memory 2G app'",
        ),
        ("'service create -d --name web app', 'swarm update --autolock'", "fault: { crash: m1, for: 5s }"),
        ("'service create -d --name web app'", "fault: { stop: m1, for: 100d }"),
        (
            "'network create -d overlay n'",
            "docker: ['service create -d --name a --network n ping', 'service create -d --name b --network n pong']",
        ),
    ] {
        let until = if then.contains("100d") { "100d5m" } else { "5m" };
        let text = format!(
            "name: origins
cluster: {{ managers: [m1] }}
images: {{ ping: {{ needs: [{{ to: 'b:80', else: wait }}] }}, pong: {{ needs: [{{ to: 'a:80', else: wait }}] }} }}
timeline:
  - {{ at: 0s, docker: [{first}] }}
  - {{ at: 60s, {then} }}
until: {until}"
        );
        fs::write(folder.join("it.yaml"), text).expect("written");
        let report = with_advice::run(&folder, &["run", "it.yaml"]).stdout;
        let (_, findings) =
            report.split_once("\n  PROBLEM  ").unwrap_or_else(|| panic!("no problem after {then}"));
        for line in findings.lines().skip(1).take_while(|line| line.starts_with("    ")) {
            transcript += &format!("{}\n", line.trim_start());
        }
        transcript += "\n";
    }
    expect![[r#"
        Why: A task of web waits for an IP address, a subnet or a port to become free.
        The subnet 10.9.0.0/30 of the network n is used up: there is 1 usable address, taken by 1 virtual IP.
        Fix: Create the network n with the subnet 10.9.0.0/24. Tried from the start: web runs as specified at the end (the old network can only be removed once no service uses it).
        --subnet 10.9.0.0/24                                     it.yaml:5

        Why: No node can take web: its reservation does not fit on m1.
        Tasks of big hold reservations on m1, and Swarm evicts no task to make room.
        Fix: Lower the memory reservation of web to 1 GiB. Tried from the start: web runs as specified at the end (if the program needs more, add resources instead).
        --reserve-memory 1G                                      it.yaml:6

        Also, web has been down for 240.0 s.
        Why: The swarm's only manager is not available, so no task can be created or moved.
        m1 has restarted with autolock, and waits for the unlock key.
        The fault took the only replica of web, on m1.
        Without this fault: down for 0 s instead of 240 s; most of that also depends on `swarm update` at 0.03 s.
        Fix: Run `docker swarm unlock` on each manager after its restart, or turn autolock off. Not tried.

        Also, web has been down for 100 d.
        Why: The swarm's only manager is not available, so no task can be created or moved.
        The engine on m1 runs, but its swarm certificate has expired.
        The fault took the only replica of web, on m1.
        Fix: First back up /var/lib/docker/swarm of a manager. If another manager works, let the node leave and join again; if none does, create a new swarm, which has none of the services, secrets and configs. Then raise `--cert-expiry`. Not tried.

        Why: a cannot start without b.
        a and b wait for each other.
        b cannot start without a.
        Fix: Let a listen and pass its health check without waiting for what it needs; a name resolves only to healthy tasks. Not tried.

    "#]].assert_eq(&transcript);
}
