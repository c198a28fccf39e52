//! Counts the instructions of some short runs, and compares them with `instructions.txt`.
//!
//! Unlike a time, a count does not depend on the load of the machine. Valgrind counts, so that is only done on request:
//! with `--check`, or with `--update` to write the file. Without either, as in a run of all tests, nothing happens.
use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::path::Path;
use std::process::{Child, Command, ExitCode, Stdio};
use std::sync::Arc;

use benches::queue::{Hold, Workload};
use benches::raft::{RaftLoad, RaftWrites};
use benches::rolling::{Rolling, Size};
use benches::scheduler::{SchedulerLoad, store_of};
use scenarios::cluster::{Cluster, secs};
use scenarios::runner::{self, NoRunObserver, RunOptions};
use scenarios::ties::{Scope, TieCheck};
use scenarios::{Scenario, ScenarioOptions, library};
use sim_core::bench::{LoopSettings, WaitingScheduler};
use sim_core::kernel::EventQueue;
use sim_core::model::Sabotage;
use sim_core::record::Keep;
use sim_core::{NoObserver, Simulation};
use storms::{StormPlan, first_finding};

/// A count may grow by this much, in percent.
const GROWTH_MAX: u64 = 5;

const BENCHES: [(&str, fn()); 11] = [
    ("queue", queue),
    ("placement", placement),
    ("rolling-update", rolling_update),
    ("raft", raft),
    ("small-runs", small_runs),
    ("copies", copies),
    ("idle-cluster", idle_cluster),
    ("published-ports", published_ports),
    ("traffic", traffic),
    ("storm", storm),
    ("further-runs", further_runs),
];

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    match arguments.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["--check"] => check(),
        ["--update"] => {
            std::fs::write(file(), text(&counts())).expect("the file can be written");
            ExitCode::SUCCESS
        }
        ["--run", name] => {
            let (_, run) = BENCHES.iter().find(|(known, _)| *known == name).expect("the bench exists");
            run();
            ExitCode::SUCCESS
        }
        _ => ExitCode::SUCCESS,
    }
}

fn file() -> std::path::PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/instructions.txt")
}

fn text(counts: &BTreeMap<String, u64>) -> String {
    counts.iter().fold(String::new(), |mut text, (name, count)| {
        writeln!(text, "{name} {count}").expect("a string takes everything");
        text
    })
}

fn check() -> ExitCode {
    let known = std::fs::read_to_string(file()).expect("the file can be read");
    let known: BTreeMap<&str, u64> = known
        .lines()
        .filter_map(|line| line.split_once(' '))
        .map(|(name, count)| (name, count.parse().expect("a count is a number")))
        .collect();
    let mut passed = true;
    for (name, count) in counts() {
        let Some(before) = known.get(name.as_str()) else {
            println!("{name}: {count} instructions, not in the file yet");
            passed = false;
            continue;
        };
        let change = (count as f64 / *before as f64 - 1.0) * 100.0;
        let grows = count > before + before * GROWTH_MAX / 100;
        let verdict = if grows { "FAILED: " } else { "" };
        println!("{verdict}{name}: {count} instructions, {change:+.1} %");
        passed &= !grows;
    }
    if passed { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

/// The instructions of each bench, all of which run at the same time.
fn counts() -> BTreeMap<String, u64> {
    let running: Vec<(&str, Child)> = BENCHES.iter().map(|(name, _)| (*name, start(name))).collect();
    running.into_iter().map(|(name, child)| (name.to_owned(), count(name, child))).collect()
}

fn start(name: &str) -> Child {
    let executable = std::env::current_exe().expect("the program knows its path");
    Command::new("valgrind")
        .args(["--tool=callgrind", "--callgrind-out-file=/dev/null"])
        .arg(executable)
        .args(["--run", name])
        .stdout(Stdio::null())
        .stderr(Stdio::piped())
        .spawn()
        .expect("valgrind is installed")
}

fn count(name: &str, child: Child) -> u64 {
    let output = child.wait_with_output().expect("valgrind was started");
    let text = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{name} failed:\n{text}");
    let total = text.lines().find_map(|line| line.split_once("Collected : "));
    total
        .and_then(|(_, count)| count.trim().parse().ok())
        .expect("callgrind prints the number of instructions")
}

fn simulation(text: &str, seed: u64) -> Simulation {
    let scenario = Scenario::parse(text, "bench.yaml", &ScenarioOptions::default());
    let setup = scenario.unwrap_or_else(|errors| panic!("{errors}")).setup;
    Simulation::new(Arc::new(setup), seed)
}

/// Runs a scenario to its end, once for each seed.
fn run(text: &str, seeds: u64) {
    for seed in 0..seeds {
        let mut simulation = simulation(text, seed);
        let until = simulation.view().setup().until;
        simulation.run_until(until, &mut NoObserver);
    }
}

fn queue() {
    let mut workload = Hold::<EventQueue<[u64; 3]>>::new(10_000);
    (0..1_000_000).for_each(|_| workload.step());
}

fn placement() {
    let bench = store_of(&SchedulerLoad { nodes: 1_000, tasks: 10_000, ..SchedulerLoad::default() });
    for _ in 0..10 {
        let mut scheduler = WaitingScheduler::new(bench.store(), &LoopSettings::default());
        assert_eq!(scheduler.decide(), 10_000);
    }
}

fn rolling_update() {
    Rolling::new(Size { nodes: 100, replicas: 1_000, parallelism: 50 }).update();
}

fn raft() {
    RaftWrites::new(RaftLoad { managers: 3, entries: 1_000, disks: true }).commit();
}

fn small_runs() {
    let text = "
name: small
cluster: { managers: 3, workers: 5 }
timeline:
  - { at: 1s, docker: 'service create --name web --replicas 5 app:1' }
  - { at: 20s, fault: { crash: [worker-1] } }
until: 60s
";
    run(text, 50);
}

fn copies() {
    let mut swarm = Cluster::builder().managers(3).workers(97).start();
    swarm.docker("service create --name web --replicas 500 nginx").expect("a good command");
    swarm.run_until(|swarm| swarm.service("web").is_complete(), secs(300)).expect("there is room");
    for _ in 0..100 {
        swarm.fork().run_for(secs(1));
    }
}

fn idle_cluster() {
    run("{ name: idle, cluster: { managers: 7, workers: 1000 }, until: 1h }", 1);
}

fn published_ports() {
    let text = "
name: published
cluster: { managers: 3, workers: 50 }
timeline:
  - { at: 1s, docker: 'service create --name web --replicas 300 --publish 8080:80 app:1' }
until: 60s
";
    run(text, 1);
}

fn traffic() {
    let text = "
name: traffic
cluster: { managers: 3, workers: 17 }
timeline:
  - { at: 0s, docker: 'service create --name web --replicas 50 --publish 8080:80 nginx' }
  - { at: 60s, traffic: { name: users, to: 'web:8080', through: all, rate: 10000/s, for: 10s } }
until: 75s
";
    run(text, 1);
}

fn storm() {
    for seed in 0..3 {
        assert_eq!(first_finding(&StormPlan::drawn(seed, 5), Sabotage::default()), None, "storm {seed}");
    }
}

fn further_runs() {
    let text = library::text("shop").expect("the library has it");
    let scenario = Scenario::parse(text, "shop", &ScenarioOptions::default()).expect("it is valid");
    let options = RunOptions { keep: Keep::Facts, ..RunOptions::default() };
    let check = TieCheck::new(&scenario, &runner::run(&scenario, options, &mut NoRunObserver), Scope::Run);
    assert!((1..=4).all(|tie_seed| check.draw(tie_seed).is_some()));
}
