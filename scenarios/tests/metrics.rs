//! Metrics mean what their names say: against a slow computation from the trace, and in examples.
mod impact;
mod oracle;
mod series;
mod trace;

use std::fs;
use std::path::Path;

use expect_test::expect_file;
use scenarios::runner::{self, NoRunObserver, RunOptions, RunOutcome, Verdict};
use scenarios::{Cluster, ManagerCondition, Scenario, ScenarioOptions, library};
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::record::Keep;
use storms::StormPlan;
use test_each_file::test_each_path;

test_each_path! { for ["yaml", "txt"] in "./scenarios/testdata/metrics" as examples => example }

fn parse(text: &str, name: &str) -> Scenario {
    Scenario::parse(text, name, &ScenarioOptions::default()).unwrap_or_else(|errors| panic!("{errors}"))
}

fn run(scenario: &Scenario) -> RunOutcome {
    runner::run(scenario, RunOptions { keep: Keep::Facts, ..RunOptions::default() }, &mut NoRunObserver)
}

/// A scenario whose expectations hold, with its table of metrics.
fn example([file, table]: [&Path; 2]) {
    let name = file.to_string_lossy();
    let mut scenario = parse(&fs::read_to_string(file).expect("readable"), &name);
    let outcome = run(&scenario);
    assert!(
        outcome.judgements.iter().all(|judged| judged.verdict == Verdict::Passed),
        "{:#?}",
        outcome.judgements
    );
    assert!(oracle::check(&name, &outcome));
    let metrics = reports::metrics_table(&outcome.recording).to_string();
    let lines = metrics.lines().filter(|line| !line.contains("Raft entries") && !line.contains("messages"));
    let table = table.canonicalize().expect("it exists");
    expect_file![table].assert_eq(&lines.flat_map(|line| [line, "\n"]).collect::<String>());
    scenario.expectations.clear();
    assert_eq!(run(&scenario).simulation.trace_hash(), outcome.simulation.trace_hash());
}

/// `METRIC_STORMS=1000` tries more.
#[test]
fn all_metrics_of_storms_follow_from_their_traces() {
    let storms = std::env::var("METRIC_STORMS").map_or(12, |count| count.parse().expect("a number"));
    let check = |seed: &u64| {
        let plan = StormPlan::drawn(*seed, 10);
        oracle::check(&plan.name(), &run(&parse(&plan.text(), "storm")))
    };
    assert!((0..storms).filter(check).count() as u64 > storms / 2);
}

/// The library has jobs, global services, health checks and restart policies.
#[test]
fn all_metrics_of_the_library_follow_from_their_traces() {
    let check = |name: &&str| {
        let scenario = parse(library::text(name).expect("it is listed"), name);
        scenario.setup.hosts.len() <= 10 && oracle::check(name, &run(&scenario))
    };
    assert!(effort::named(library::short_runs()).filter(check).count() > effort::share_of_named(60));
}

#[test]
fn the_story_says_when_a_manager_is_unreachable() {
    let text = "name: gone\ncluster: { managers: [m1, m2, m3] }\nuntil: 120s\n\
                timeline: [{ at: 30s, fault: { crash: m3, for: 20s } }]";
    let story = reports::story(&run(&parse(text, "gone")).recording).to_string();
    let lines = ["crash of m3", "m3 is Unreachable", "m3 is Down", "m3 is Reachable again"];
    let positions = lines.map(|line| story.find(line).unwrap_or_else(|| panic!("no `{line}` in\n{story}")));
    assert!(positions.is_sorted(), "{story}");
}

#[test]
fn a_program_sees_containers_die_and_managers_turn_unreachable() {
    let mut cluster = Cluster::builder().managers(3).start();
    cluster.docker("service create --name web --replicas 3 nginx").expect("it is valid");
    cluster.run_for(SimDuration::from_secs(10));
    cluster.crash("manager-3");
    let (web, crashed) = (cluster.service("web"), cluster.now());
    assert_eq!((web.alive(), web.reported(), cluster.alive_on("manager-3").ok()), (2, 3, Some(0)));
    let is_unreachable =
        |cluster: &Cluster| cluster.nodes()[2].manager == Some(ManagerCondition::Unreachable);
    let took = cluster.run_until(is_unreachable, SimDuration::from_secs(60)).expect("the leader notices");
    assert!(took < SimDuration::from_secs(5), "{took}");
    let recording = cluster.recording();
    let changes: Vec<(SimTime, bool)> =
        recording.reachability_changes().iter().map(|change| (change.time, change.is_reachable)).collect();
    assert!(matches!(changes[..], [(time, false)] if crashed < time && time <= cluster.now()), "{changes:?}");
}
