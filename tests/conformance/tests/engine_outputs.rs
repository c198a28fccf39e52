//! What the docker client prints about a swarm, compared with real engines.
//!
//! Each file in `data/engines/outputs` has a command and its recorded output. The same swarm is simulated, and both
//! outputs must have the same lines, whatever their order. Ids, times and addresses do not count, nor does where the
//! scheduler placed a task.
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::fs;

use conformance::engines::{data, output_lines};
use expect_test::expect_file;
use scenarios::runner::{self, NoRunObserver, RunOptions};
use scenarios::{Scenario, ScenarioOptions};
use serde_json::{Value, json};
use sim_core::Keep;
use sim_core::model::Fact;

/// What was done before, with the second at which it was.
const COMMANDS: [(u32, &str); 12] = [
    (0, "network create -d overlay --attachable back"),
    (0, "network create -d overlay --subnet 10.9.0.0/24 --opt encrypted=false front"),
    (
        0,
        "service create -d --name web --replicas 3 --network back --publish 8080:80 --env A=1 --env B=2 --label tier=front --limit-memory 64m --constraint node.role!=nobody 10.77.0.100:5000/app:1",
    ),
    (
        0,
        "service create -d --name api --replicas 2 --network back --network front --endpoint-mode dnsrr --health-cmd true --health-interval 2s --cap-add NET_ADMIN --read-only --sysctl net.core.somaxconn=1024 --ulimit nofile=1000:2000 --hostname '{{.Service.Name}}-{{.Task.Slot}}' 10.77.0.100:5000/app:1",
    ),
    (
        0,
        "service create -d --name agent --mode global --publish mode=host,published=9100,target=9100 10.77.0.100:5000/app:1",
    ),
    (
        0,
        "service create -d --name once --mode replicated-job --replicas 2 10.77.0.100:5000/once:1 sh -c 'echo done'",
    ),
    (0, "service create -d --name stuck --constraint node.labels.disk==ssd 10.77.0.100:5000/app:1"),
    (18, "service update -d --env-add A=2 web"),
    (18, "service scale -d api=3"),
    (18, "node update --label-add disk=ssd h2"),
    (18, "node update --availability drain h3"),
    (30, "node update --availability active h3"),
];
/// When the outputs were recorded.
const LOOK: u32 = 50;
/// The image of the program that ends. Images have no contents in a simulation, so it needs a name of its own.
const THAT_ENDS: &str = "10.77.0.100:5000/once:1";
/// The recorded name of all images.
const IMAGE: &str = "10.77.0.100:5000/app:1";
/// Marks a command that was typed on another host than the manager.
const ON_WORKER: &str = "   # on the worker h2";

/// A recorded output.
struct Recorded {
    file: String,
    /// The host on which it was typed, and the words after `docker`.
    command: (String, String),
    output: String,
}

fn recorded() -> Vec<Recorded> {
    let folder = fs::read_dir(data().join("outputs")).expect("the recordings are there");
    let mut paths: Vec<_> = folder.map(|entry| entry.expect("a file can be listed").path()).collect();
    paths.sort();
    let read = |path: &std::path::PathBuf| {
        let text = fs::read_to_string(path).expect("a recording is a text");
        let (line, output) = text.split_once('\n').expect("a command and its output");
        let line = line.strip_prefix("$ docker ").expect("a docker command");
        let (line, host) = line.strip_suffix(ON_WORKER).map_or((line, "h1"), |line| (line, "h2"));
        Recorded {
            file: path.file_name().expect("a file has a name").to_string_lossy().into_owned(),
            command: (host.to_owned(), line.to_owned()),
            output: output.to_owned(),
        }
    };
    paths.iter().map(read).collect()
}

/// What the simulated client prints, by command.
fn simulated(recorded: &[Recorded]) -> BTreeMap<(String, String), String> {
    // Commands in a list run one after the other.
    let done = COMMANDS.chunk_by(|(previous, _), (next, _)| previous == next).map(|together| {
        let lines: Vec<&str> = together.iter().map(|(_, line)| *line).collect();
        json!({ "at": format!("{}s", together[0].0), "docker": lines })
    });
    let looks = recorded.iter().map(
        |Recorded { command: (host, line), .. }| json!({ "at": format!("{LOOK}s"), "on": host, "docker": line }),
    );
    let host = |number: u32| {
        let (name, ip) = (format!("h{number}"), format!("10.77.0.4{number}"));
        json!({ "name": name, "ip": ip, "cpus": 2, "memory": "25276178432b" })
    };
    let scenario = json!({
        "name": "outputs",
        "cluster": { "managers": [host(1)], "workers": [host(2), host(3)] },
        "images": {
            IMAGE: { "platforms": ["linux/amd64"] },
            THAT_ENDS: { "platforms": ["linux/amd64"], "exit": { "code": 0, "after": "1s" } },
        },
        "timeline": done.chain(looks).collect::<Vec<Value>>(),
        "until": format!("{}s", LOOK + 1),
    });
    let scenario = Scenario::parse(&scenario.to_string(), "outputs", &ScenarioOptions::default());
    let scenario = scenario.unwrap_or_else(|errors| panic!("{errors}"));
    let options = RunOptions { keep: Keep::Facts, ..RunOptions::default() };
    let recording = runner::run(&scenario, options, &mut NoRunObserver).recording;
    let (mut commands, mut outputs) = (BTreeMap::new(), BTreeMap::new());
    for record in &recording.facts {
        if let Fact::Command { command, host, line } = &record.fact {
            let line = line.strip_prefix("docker ").unwrap_or(line).to_owned();
            commands.insert(*command, (format!("h{}", host.0 + 1), line));
        } else if let Fact::Answer { command, stdout, stderr, .. } = &record.fact {
            outputs.insert(commands[command].clone(), format!("{stdout}{stderr}").replace(THAT_ENDS, IMAGE));
        }
    }
    outputs
}

/// The lines of an output without certificates, and without addresses and versions of objects, which depend on the order
/// of events.
fn without_chance(output: &str) -> BTreeSet<String> {
    let of_chance = |path: &str| ["Address", "Version.Index"].iter().any(|end| path.ends_with(end));
    let without = |line: String| match line.split_once(": ") {
        Some((path, _)) if of_chance(path) => path.to_owned(),
        _ => line,
    };
    // Simulated certificates have no contents.
    let is_certificate = |line: &str| line.len() > 35 && !line.contains([' ', ':']);
    output_lines(output).into_iter().filter(|line| !is_certificate(line)).map(without).collect()
}

#[test]
fn outputs_have_the_lines_of_real_engines() {
    let recorded = recorded();
    let simulated = simulated(&recorded);
    let mut differences = String::new();
    for Recorded { file, command, output } in &recorded {
        let (real, ours) = (without_chance(output), without_chance(&simulated[command]));
        let only = |left: &BTreeSet<String>, right: &BTreeSet<String>| -> Vec<String> {
            left.difference(right).cloned().collect()
        };
        let (missing, added) = (only(&real, &ours), only(&ours, &real));
        if !missing.is_empty() || !added.is_empty() {
            writeln!(differences, "{file}").expect("a text takes everything");
        }
        missing
            .iter()
            .for_each(|line| writeln!(differences, "  real: {line}").expect("a text takes everything"));
        added
            .iter()
            .for_each(|line| writeln!(differences, "  here: {line}").expect("a text takes everything"));
    }
    expect_file!["../data/engines/outputs.differences.txt"].assert_eq(&differences);
}
