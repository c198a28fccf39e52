//! The data of the Network and Raft views, compared with the facts of the same run.
use std::collections::{BTreeMap, BTreeSet};

use reports::{PageView, page_json};
use scenarios::runner::{NoRunObserver, RunObserver, RunOptions, RunOutcome, run};
use scenarios::{Scenario, ScenarioOptions, library, reporting};
use serde_json::Value;
use sim_core::model::{Fact, ObjectId, RaftRole};
use sim_core::record::Keep;
use stacks::Client;

/// Scenarios with elections, changes of members, faults of links, proxies and calls.
const SCENARIOS: [&str; 9] = [
    "leader-crash",
    "quorum-lost",
    "zone-partition",
    "promote-demote",
    "force-new-cluster",
    "gossip-and-vxlan-blocked",
    "traefik-update",
    "request-chain",
    "healed-manager-disturbs",
];

struct Captures;

impl RunObserver for Captures {
    fn needs_capture(&self) -> bool {
        true
    }
}

fn play(text: &str, observer: &mut dyn RunObserver) -> (RunOutcome, Value) {
    let scenario =
        Scenario::parse_beside(text, "test", &ScenarioOptions::default(), &Client::without_files());
    let scenario = scenario.expect("the scenario is valid");
    let outcome = run(&scenario, RunOptions { keep: Keep::Facts, ..RunOptions::default() }, observer);
    let info = reporting::describe(&scenario, "test");
    let page = page_json(&reporting::finished_run(&info, &outcome, &[]), &PageView::default(), &[]);
    (outcome, serde_json::from_str(&page).expect("the page has JSON"))
}

fn captured(name: &str) -> (RunOutcome, Value) {
    play(library::text(name).expect("the library has it"), &mut Captures)
}

fn list(value: &Value) -> &[Value] {
    value.as_array().expect("it is a list")
}

/// The rows of a table of differences.
pub fn rows<const N: usize>(table: &Value) -> Vec<[i64; N]> {
    let mut row = [0; N];
    let add = |differences: &Value| {
        row.iter_mut()
            .zip(list(differences))
            .for_each(|(sum, more)| *sum += more.as_i64().expect("a number"));
        row
    };
    list(table).iter().map(add).collect()
}

#[test]
fn the_capture_changes_no_hash_and_agrees_with_the_facts() {
    for name in effort::rows(SCENARIOS) {
        let (outcome, page) = captured(name);
        let (plain, without) = play(library::text(name).expect("the library has it"), &mut NoRunObserver);
        assert_eq!(outcome.simulation.trace_hash(), plain.simulation.trace_hash(), "{name}");
        assert_eq!(outcome.state_hashes, plain.state_hashes, "{name}");
        assert!(without["raft"].is_null() && without["network"].is_null(), "{name}");
        check_raft(name, &outcome, &page["raft"]);
        check_network(name, &outcome, &page["network"]);
    }
}

fn check_raft(name: &str, outcome: &RunOutcome, raft: &Value) {
    let (states, entries, timers) =
        (rows::<4>(&raft["states"]), rows::<7>(&raft["entries"]), rows::<6>(&raft["timers"]));
    let messages = rows::<10>(&raft["messages"]);
    for record in &outcome.recording.facts {
        let time = (record.time.as_nanos() / 1_000) as i64;
        if let Some(place) = record.commit {
            let is_committed = |[at, index, took, .., log]: &[i64; 7]| {
                (*index as u64, *log as u32) == (place.index, place.log) && *took >= 0 && at + took <= time
            };
            assert!(entries.iter().any(is_committed), "{name}: {record:?}");
        }
        let Fact::RaftRole { host, role, term, .. } = record.fact else { continue };
        let (host, term) = (host.index() as i64, term as i64);
        let began = states.iter().find(|state| state[1..] == [host, role as i64, term]);
        let began = began.unwrap_or_else(|| panic!("{name}: {record:?}"))[0];
        assert!(began <= time, "{name}: {record:?}");
        if role == RaftRole::Candidate && name == "quorum-lost" {
            let fires = |[set, after, of, _, repeats, every]: &[i64; 6]| {
                *of == host && (0..=*repeats).any(|again| set + after + again * every == began)
            };
            assert!(timers.iter().any(fires), "{name}: no timer for {record:?}");
        }
        if role == RaftRole::Leader && name == "leader-crash" {
            let is_vote =
                |message: &&[i64; 10]| (message[1], message[3], message[4], message[9]) == (host, 1, 1, term);
            assert!(
                messages.iter().filter(is_vote).any(|message| message[0] + message[7] == began),
                "{name}: {record:?}"
            );
        }
    }
    for member in outcome.simulation.view().raft_members() {
        let log = list(&raft["logs"]).iter().find(|log| log[0] == member.host.index()).expect("it has a log");
        let [_, last, _, commit] = *rows::<4>(&log[1]).last().expect("it has a state");
        let expected = member.log_tail.last().map_or(member.snapshot, |(_, index)| *index);
        assert_eq!((last as u64, commit as u64), (expected, member.commit), "{name}");
    }
}

fn check_network(name: &str, outcome: &RunOutcome, network: &Value) {
    let mut ended: BTreeMap<(i64, bool), u64> = BTreeMap::new();
    for (way, counts) in rows::<7>(&network["flows"]["ways"]).iter().zip(list(&network["flows"]["counts"])) {
        *ended.entry((way[6], way[3] >= 0)).or_default() +=
            list(counts).iter().filter_map(Value::as_u64).sum::<u64>();
    }
    for (source, tally) in (0..).zip(&outcome.recording.tallies) {
        let counted = [false, true].map(|failed| ended.get(&(source, failed)).copied().unwrap_or(0));
        assert_eq!(counted, [tally.total().answered, tally.total().failed()], "{name}: source {source}");
    }
    let ingress = list(&network["networks"])
        .iter()
        .find(|network| network["ingress"] == true)
        .expect("every swarm has it");
    let (view, hosts) = (outcome.simulation.view(), rows::<6>(&network["hosts"]));
    let tasks: Vec<_> = outcome.recording.census.tasks().map(|(id, _)| id).collect();
    for host in view.setup().hosts.ids() {
        let states: Vec<_> = hosts.iter().filter(|state| state[1] == host.index() as i64).collect();
        let forgets = |pair: &&[&[i64; 6]]| pair[1][3] == 1 || pair[1][3] == 0 && pair[0][5] != pair[1][5];
        let since = states.windows(2).rfind(forgets).map_or(-1, |pair| pair[1][0]);
        let mut known = BTreeSet::new();
        for [task, time, event, on] in rows::<4>(&network["balancers"][host.index()]) {
            if ingress["id"] == on && time > since {
                if event == 2 {
                    known.remove(&tasks[task as usize])
                } else {
                    known.insert(tasks[task as usize])
                };
            }
        }
        let ports = view
            .store()
            .into_iter()
            .flat_map(|store| store.services())
            .flat_map(|service| service.published_ports());
        let real: BTreeSet<_> =
            ports.flat_map(|port| view.backends_of_port(host, port.published_port)).collect();
        assert_eq!(known, real, "{name}: {}", view.host_name(host));
    }
}

#[test]
fn a_command_that_has_failed_is_committed_minutes_later() {
    let (_, page) = captured("quorum-lost");
    let raft = &page["raft"];
    let says = |change: &Value| {
        raft["changes"][change[1].as_u64().expect("a kind") as usize]
            == serde_json::json!(["service-scaled", "9"])
    };
    let place = list(&raft["says"]).iter().position(says).expect("an entry scales the service");
    let command = &page["commands"][raft["says"][place][0].as_u64().expect("a command wrote it") as usize];
    assert_eq!(
        (&command["line"], &command["exit"]),
        (&"docker service scale --detach web=9".into(), &1.into())
    );
    let [at, _, took] = rows::<3>(&raft["entries"])[place];
    assert_eq!((at / 1_000_000, (at + took) / 1_000_000), (61, 332));
}

#[test]
fn a_fault_that_ends_leaves_the_other_faults_of_its_link() {
    let text = "name: links\ncluster: { managers: [ a ], workers: [ b ] }\nuntil: 9s\ntimeline:
      - { at: 1s, fault: { block: [ a, b ], port: 4789 } }
      - { at: 2s, fault: { cut: [ a, b ], for: 3s } }\n";
    let network = &play(text, &mut Captures).1["network"];
    let of_b =
        rows::<4>(&network["links"]).into_iter().filter(|[_, to, ..]| *to == 1).map(|[time, .., faults]| {
            let faults = &network["faults"][faults as usize];
            format!("{} s: cut {}, closed {}", time / 1_000_000, faults["cut"], faults["closed"])
        });
    let closed = "closed [false,false,true]";
    let expected = [
        format!("1 s: cut false, {closed}"),
        format!("2 s: cut true, {closed}"),
        format!("5 s: cut false, {closed}"),
    ];
    assert_eq!(of_b.collect::<Vec<_>>(), expected);
}

#[test]
fn a_busy_run_keeps_the_messages_after_each_command_and_names_the_gaps() {
    let text = "name: busy\ncluster: { managers: 5 }\nuntil: 400s\ntimeline:
      - { at: 1s, docker: service create -d --name web --replicas 60 nginx:1 }
      - { at: 20s, docker: service update -d --image nginx:2 web }
      - { at: 390s, docker: service rm web }\n";
    let raft = &play(text, &mut Captures).1["raft"];
    let gaps: Vec<[i64; 2]> = serde_json::from_value(raft["gaps"].clone()).expect("pairs of times");
    let sent: Vec<i64> = rows::<1>(&raft["messages"]).concat();
    assert!(!gaps.is_empty() && sent.len() < 6_000, "{gaps:?}, {} messages", sent.len());
    assert!(sent.iter().all(|time| gaps.iter().all(|[from, to]| time < from || time > to)));
    for second in [20, 390] {
        assert!(sent.iter().any(|time| time / 1_000_000 == second), "no message at {second} s");
    }
    assert!(raft.to_string().len() < 300_000, "{} bytes", raft.to_string().len());
}
