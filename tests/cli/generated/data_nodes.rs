//! A database writes its data on a served cluster, and is then stopped, renamed or placed anew while nodes are drained or paused.
//! The test knows the node with the data, and holds the plan against that.
use std::fs;

use serde_json::{Value, json};

use super::client::{self, STACK, get};
use super::stacks::Dice;
use super::{check_all, items, plan, seeds};
use crate::common::folder;
use crate::serve::Served;

const CLUSTER: &str =
    "{managers: [m], workers: [{name: a, labels: {tier: db}}, {name: b, labels: {tier: db}}, c]}";
/// Each with the nodes that meet it.
const CONSTRAINTS: [(&str, &[&str]); 7] = [
    ("", &["m", "a", "b", "c"]),
    ("node.role==worker", &["a", "b", "c"]),
    ("node.role==manager", &["m"]),
    ("node.labels.tier==db", &["a", "b"]),
    ("node.labels.tier==db, node.hostname!=a", &["b"]),
    ("node.hostname==a", &["a"]),
    ("node.hostname==b", &["b"]),
];

#[test]
fn a_plan_says_so_if_a_database_can_start_without_its_data() {
    check_all(seeds(80), check);
}

fn service(name: &str, version: &str, size: &str, constraints: &str) -> String {
    let settings = "environment: {POSTGRES_PASSWORD: x}, volumes: ['data:/var/lib/postgresql/data']";
    format!(
        "  {name}: {{image: 'postgres:{version}', {settings}, deploy: {{{size}, placement: {{constraints: [{constraints}]}}}}}}\n"
    )
}

fn file(services: &str) -> String {
    format!("x-swarm-sim: {CLUSTER}\nservices:\n{services}volumes: {{data: {{}}}}\n")
}

/// Lets the cluster settle, and returns the nodes on which tasks run.
fn settle(served: &Served) -> Vec<String> {
    served.ask("POST /simulator", "run 60s");
    let hostname = |task: &Value| {
        let node = get(served, &format!("/nodes/{}", task["NodeID"].as_str()?));
        node["Description"]["Hostname"].as_str().map(str::to_owned)
    };
    items(&get(served, "/tasks"))
        .filter(|task| task["Status"]["State"] == "running")
        .filter_map(hostname)
        .collect()
}

fn set_availability(served: &Served, name: &str, availability: &str) {
    let mut node = get(served, &format!("/nodes/{name}"));
    node["Spec"]["Availability"] = json!(availability);
    let line = format!("POST /nodes/{name}/update?version={}", node["Version"]["Index"]);
    assert_eq!(served.ask(&line, &node["Spec"].to_string()).0, 200);
}

fn check(seed: u64) -> Vec<String> {
    let (mut dice, folder) = (Dice(seed), folder(&format!("data-{seed}-files")));
    let write = |name: &str, text: &str| fs::write(folder.join(name), text).expect("the folder is there");
    let cluster = CLUSTER.replacen('{', "{settings: {ties: seeded}, ", 1);
    write("served.yaml", &format!("name: served\nseed: {}\ncluster: {cluster}\n", 1_000 + seed));
    write("images.yml", "images: {}\n");
    let served = Served::with(
        &format!("data-{seed}"),
        &["--speed", "0", &folder.join("served.yaml").to_string_lossy()],
    );

    let (before, _) = CONSTRAINTS[dice.below(CONSTRAINTS.len())];
    let stopped = service("db", "16.3", "replicas: 0", before);
    let mut old = file(&service("db", "16.3", "replicas: 1", before));
    assert!(client::deploy(&served, &old, false));
    let mut data = settle(&served).remove(0);
    let is_stopped = dice.one_in(2);
    if is_stopped {
        old = file(&stopped);
        assert!(client::deploy(&served, &old, false) && settle(&served).is_empty());
    }
    let away = [Some(data.clone()), Some("b".to_owned()), None, None][dice.below(4)].clone();
    away.iter().for_each(|node| set_availability(&served, node, ["drain", "pause"][dice.below(2)]));
    // The copy that a running task uses is the one that counts.
    data = settle(&served).pop().unwrap_or(data);
    write("old.yml", &old);
    write("dump.json", &client::dump(&served));

    let (after, allowed) = CONSTRAINTS[dice.below(CONSTRAINTS.len())];
    let name = ["db", "pg"][dice.below(2)];
    let is_global = name == "pg" && dice.one_in(5);
    let services = service(name, "16.4", if is_global { "mode: global" } else { "replicas: 1" }, after);
    let new = file(&(services + if name == "pg" && dice.one_in(2) { &stopped } else { "" }));
    write("new.yml", &new);
    let has_dump = away.is_some() || dice.one_in(2);
    let inputs = if has_dump { "--cluster dump.json" } else { "--was old.yml" };
    let arguments = format!("-c new.yml --stack {STACK} --prune {inputs}");
    write("plan.txt", &arguments);
    let (plan, _) = plan(&folder, &arguments);
    assert!(client::deploy(&served, &new, true));
    let has_its_data = settle(&served).contains(&data);

    let takers: Vec<&str> = allowed.iter().copied().filter(|node| away.as_deref() != Some(node)).collect();
    let can_leave =
        if is_global { !takers.contains(&&*data) } else { takers != [&*data] } && !takers.is_empty();
    let finding = items(&plan["findings"]).find(|finding| finding["code"] == "volume-left-behind");
    let (level, text) = finding.map_or(("", ""), |finding| {
        (finding["level"].as_str().unwrap_or_default(), finding["text"].as_str().unwrap_or_default())
    });
    let is_shown = has_dump && !is_stopped;
    let checks = [
        (can_leave && finding.is_none(), "it can start without its data, and no finding says so"),
        (
            can_leave && is_shown && level != "problem",
            "it can start without its data, and that is no problem",
        ),
        (can_leave && (is_stopped || name == "pg") && level == "note", "that risk is only a note"),
        (has_its_data && !can_leave && is_shown && finding.is_some(), "it keeps its data in any case"),
        (
            has_its_data && finding.is_some() && !text.contains(" may "),
            "it is certain to lose what it has kept",
        ),
    ];
    let wrong: Vec<String> = checks
        .into_iter()
        .filter(|(is_wrong, _)| *is_wrong)
        .map(|(_, complaint)| format!("{complaint} ({data}): {text}"))
        .collect();
    if wrong.is_empty() {
        let _ = [&folder, &served.folder].map(fs::remove_dir_all);
    }
    wrong
}
