//! Every flag that `service create` and `service update` accept reaches the service, as `service inspect` shows it.
use std::collections::BTreeMap;

use scenarios::runner::{self, NoRunObserver, RunOptions};
use scenarios::{Scenario, ScenarioOptions};
use sim_core::Keep;
use sim_core::model::Fact;

/// Options of which the flags for updates remove one each.
const FULL: &str = "--constraint node.role==worker --container-label a=b --dns 8.8.8.8 --dns-option ndots:2 \
     --dns-search example.com --env A=2 --generic-resource gpu=1 --group staff --host db:10.0.0.1 --label a=b \
     --mount type=volume,target=/data --network back --placement-pref spread=node.labels.zone --publish 8081:80 \
     --sysctl net.core.somaxconn=1024 --ulimit nofile=1024 --cap-add CHOWN --health-cmd true --secret old --config older";

/// Flags of which the service shows nothing, because they are about the command itself. The services here have no
/// version to which `--rollback` could return.
const ABOUT_THE_COMMAND: [&str; 5] =
    ["detach", "no-resolve-image", "quiet", "rollback", "with-registry-auth"];
/// Flags that docker ignores: without a log driver, for services other than jobs, and in an update. The only isolation on
/// Linux is the default one.
const IGNORED: [&str; 4] = ["log-opt", "max-concurrent", "health-start-interval", "isolation"];

/// The flags of a command with their values, from the list that also the parser is checked with.
pub(crate) fn flags(command: &str) -> Vec<&'static str> {
    let all = include_str!("../docker/commands/testdata/flags.txt");
    let begins = |line: &&str| !line.starts_with(command);
    all.lines().skip_while(begins).skip(1).map_while(|line| line.strip_prefix("  ")).collect()
}

fn file(timeline: &str) -> String {
    format!(
        "name: flags\ncluster: {{ managers: [ m1 ], workers: [ w1 ] }}\ntimeline:\n{timeline}until: 20s\n"
    )
}

/// A line with the second at which it is typed.
type Typed = (u32, String);

fn entry((at, line): &Typed) -> String {
    let input = if line.ends_with(" -") { ", input: x" } else { "" };
    format!("  - {{ at: {at}s, docker: '{}'{input} }}\n", line.replace('\'', "''"))
}

/// What the services refer to.
fn prepared() -> Vec<Typed> {
    let names = ["secret create key", "secret create old", "config create settings", "config create older"];
    let files = names.map(|command| (0, format!("{command} -")));
    let network = (0, "network create -d overlay back".to_owned());
    files.into_iter().chain([network]).collect()
}

/// True if the line is not refused when the file is read.
fn is_accepted(line: &str) -> bool {
    Scenario::parse(&file(&entry(&(1, line.to_owned()))), "flags.yaml", &ScenarioOptions::default()).is_ok()
}

/// What each command printed, by its line.
fn printed(mut typed: Vec<Typed>) -> BTreeMap<String, String> {
    typed.sort_by_key(|(at, _)| *at);
    let timeline: String = typed.iter().map(entry).collect();
    let scenario = Scenario::parse(&file(&timeline), "flags.yaml", &ScenarioOptions::default());
    let scenario = scenario.unwrap_or_else(|errors| panic!("{errors}"));
    let options = RunOptions { keep: Keep::Facts, ..RunOptions::default() };
    let recording = runner::run(&scenario, options, &mut NoRunObserver).recording;
    let (mut lines, mut outputs) = (BTreeMap::new(), BTreeMap::new());
    for record in &recording.facts {
        if let Fact::Command { command, line, .. } = &record.fact {
            lines.insert(*command, line.strip_prefix("docker ").unwrap_or(line).to_owned());
        } else if let Fact::Answer { command, stdout, stderr, .. } = &record.fact {
            outputs.insert(lines[command].clone(), format!("{stdout}{stderr}"));
        }
    }
    outputs
}

fn inspect(service: &str) -> String {
    format!("service inspect --format \"{{{{json .Spec}}}}\" {service}")
}

/// Like [`inspect`], but quoted differently, so that a timeline can have both lines.
fn inspect_again(service: &str) -> String {
    format!("service inspect --format '{{{{json .Spec}}}}' {service}")
}

#[test]
fn flags_of_new_services_show() {
    let flags = flags("service create");
    assert!(flags.len() > 60, "{flags:?}");
    let accepted: Vec<(String, &str)> = flags
        .into_iter()
        .enumerate()
        .map(|(number, flag)| (format!("s{number:03}"), flag))
        .filter(|(name, flag)| is_accepted(&format!("service create -d --name {name} --{flag} nginx")))
        .collect();
    let mut typed = prepared();
    typed.push((1, "service create -d --name bare nginx".to_owned()));
    typed.push((5, inspect("bare")));
    for (name, flag) in &accepted {
        typed.push((1, format!("service create -d --name {name} --{flag} nginx")));
        typed.push((5, inspect(name)));
    }
    let printed = printed(typed);
    let bare = &printed[&inspect("bare")];
    let unseen = accepted.iter().filter(|(name, _)| printed[&inspect(name)].replace(name, "bare") == *bare);
    check(unseen.map(|(_, flag)| *flag));
}

#[test]
fn flags_of_updates_show() {
    let mut typed = prepared();
    let mut accepted = Vec::new();
    for (number, flag) in flags("service update").into_iter().enumerate() {
        if !is_accepted(&format!("service update -d --{flag} web")) {
            continue;
        }
        // A flag that adds something shows with the first service, and one that removes something with the second.
        let names = [format!("p{number:03}"), format!("f{number:03}")];
        for (name, options) in names.iter().zip(["", FULL]) {
            // Only one service can publish a port.
            let options = options.replace("8081", &(9_000 + number).to_string());
            typed.push((1, format!("service create -d --name {name} {options} nginx")));
            typed.push((5, inspect(name)));
            typed.push((8, format!("service update -d --{flag} {name}")));
            typed.push((12, inspect_again(name)));
        }
        accepted.push((names, flag));
    }
    let printed = printed(typed);
    let is_same = |name: &String| printed[&inspect(name)] == printed[&inspect_again(name)];
    let unseen = accepted.iter().filter(|(names, _)| names.iter().all(is_same));
    check(unseen.map(|(_, flag)| *flag));
}

/// Only some flags may show nothing.
fn check(unseen: impl Iterator<Item = &'static str>) {
    let names = unseen.map(|flag| flag.split(' ').next().unwrap_or(flag));
    let wrong: Vec<&str> =
        names.filter(|flag| !ABOUT_THE_COMMAND.contains(flag) && !IGNORED.contains(flag)).collect();
    assert!(wrong.is_empty(), "{wrong:?}");
}
