//! `swarm-sim doctor`, and the same present in `why`, `audit` and `plan`.
mod evidence;
mod imports;
mod obstacles;
mod pasted;
mod ruled_out;

use std::fs;
use std::path::Path;
use std::sync::Arc;

use dumps::engine::LocalEngine;
use dumps::read::read_with_engine;
use dumps::{Dump, DumpFile};
use expect_test::expect_file;
use from_stack::dump::{Digests, conceal_with_engine};
use plans::doctor::Checkup;
use scenarios::budget::Meter;
use scenarios::cluster::secs;
use scenarios::{Cluster, Scenario, ScenarioOptions};
use serde_json::Value;
use sim_core::cluster::engine_api::engine_document;
use sim_core::kernel::{SimDuration, SimTime};
use sim_core::model::HostId;
use sim_core::{EngineQuery, Keep};

use crate::common::{files, run};

#[test]
fn broken_clusters_are_diagnosed_and_repaired() {
    effort::check_files("tests/testdata/doctor/scenarios", ["yaml", "txt"], is_diagnosed);
}

#[test]
fn commands_agree_on_dumps() {
    effort::check_files("tests/testdata/doctor/dumps", ["json", "txt"], commands_agree_on_dump);
}

/// A scenario at its start, and its length.
fn started(text: &str) -> (Cluster, SimDuration) {
    let mut scenario = Scenario::parse(text, "the case", &ScenarioOptions::default())
        .unwrap_or_else(|errors| panic!("{errors}\n{text}"));
    let until = std::mem::replace(&mut scenario.setup.until, SimTime::FAR_FUTURE);
    (Cluster::new(Arc::new(scenario.setup), scenario.seed, Keep::Facts), until.since(SimTime::ZERO))
}

fn read(contents: impl Into<Vec<u8>>) -> (Dump, LocalEngine) {
    read_with_engine(&[DumpFile { name: "dump.json".to_owned(), contents: contents.into() }])
        .expect("it is a dump")
}

/// What `swarm-sim dump` keeps of the answers of the first host.
fn dump(cluster: &Cluster) -> (Dump, LocalEngine) {
    let engine = cluster.simulation().engine(HostId(0)).expect("it runs");
    let services =
        cluster.services().map(|name| EngineQuery::Service { service: name.to_owned(), defaults: true });
    let queries = [
        EngineQuery::Info,
        EngineQuery::Nodes(Vec::new()),
        EngineQuery::Tasks(Vec::new()),
        EngineQuery::Networks(Vec::new()),
        EngineQuery::Network("ingress".to_owned()),
    ];
    let answers = queries
        .into_iter()
        .chain(services)
        .flat_map(|query| engine_document(engine, &query, SimDuration::ZERO));
    let (dump, engine) = read(answers.map(|answer| answer.to_string()).collect::<String>());
    read(conceal_with_engine(dump, &engine, &Digests::with_new_salt(None).expect("there is a salt")))
}

fn checkup(cluster: &Cluster) -> Checkup {
    let (dump, engine) = dump(cluster);
    Checkup::of_dump(&dump, &engine, Meter::SILENT)
}

/// The diagnosis sees only the dump. The commands of each repair then run on the cluster that has the true cause.
fn is_diagnosed([scenario, expected]: [&Path; 2]) {
    let text = fs::read_to_string(scenario).expect("it is there");
    let (mut cluster, length) = started(&text);
    cluster.run_for(length);
    let found = checkup(&cluster);
    assert_eq!(found.diagnoses.is_empty(), text.contains("name: healthy-"), "{}", found.to_text(true));
    obstacles::assert_recorded(&cluster, &found, &text);
    let mut transcript = found.to_text(true).to_string();
    for row in &found.diagnoses {
        let has_blank = |line: &String| line.contains("NODE");
        for repair in row
            .repairs
            .iter()
            .filter(|repair| !repair.commands.is_empty() && !repair.commands.iter().any(has_blank))
        {
            let mut repaired = cluster.fork();
            for command in repair.commands.iter().filter(|line| !line.starts_with("docker login")) {
                repaired.docker_on("m1", command).unwrap_or_else(|error| panic!("{command}: {error}"));
            }
            repaired.run_for(secs(200));
            let remains = checkup(&repaired)
                .diagnoses
                .iter()
                .any(|diagnosis| diagnosis.code == row.code && diagnosis.services == row.services);
            assert!(!remains || repair.assumption.is_some() || repair.tried.is_none(), "{repair:?}");
            transcript += &format!(
                "\n{}: {}",
                if remains { "not enough alone" } else { "repairs it" },
                repair.commands.join("; ")
            );
        }
    }
    expect_file![expected].assert_eq(&format!("{}\n", transcript.trim_end()));
}

/// The diagnoses of a dump, and the plans for the stack files beside it.
fn commands_agree_on_dump([dump, expected]: [&Path; 2]) {
    let (folder, name) =
        (dump.parent().expect("a folder"), dump.file_name().and_then(|name| name.to_str()).expect("a name"));
    let json = |arguments: &[&str]| -> Value {
        serde_json::from_str(&run(folder, &[arguments, &["--format", "json"]].concat()).stdout).expect("JSON")
    };
    let (doctor, found) = (run(folder, &["doctor", name]), json(&["doctor", name]));
    assert_eq!(doctor.code, i32::from(found["verdict"] == "problem"));
    let mut transcript = doctor.stdout;
    if let Some(text) = found["diagnoses"][0]["text"].as_str() {
        let row = &found["diagnoses"][0];
        let subject = row["services"][0].as_str().or(row["nodes"][0].as_str()).expect("it has a subject");
        assert_eq!(json(&["why", name, subject])["summary"][0], text);
        assert_eq!(
            json(&["audit", name])["risks"][0]["text"],
            format!("{}: {text}", if row["level"] == "problem" { "Broken already" } else { "Now" })
        );
    }
    for file in files(folder)
        .iter()
        .filter(|file| file.starts_with(name.trim_end_matches(".json")) && file.ends_with(".yml"))
    {
        let plan = run(folder, &["plan", "-c", file, "--cluster", name]).stdout;
        transcript += &format!("\n$ plan -c {file}\n{}", plan.split("\nBased on").next().unwrap_or_default());
    }
    expect_file![expected].assert_eq(&transcript);
    imports::stays_as_it_is(&read(fs::read(dump).expect("it is there")).0);
}

#[test]
fn a_service_cannot_move_to_another_platform() {
    let audit = run(Path::new("tests/testdata/doctor/dumps"), &["audit", "one-platform.json"]).stdout;
    assert!(audit.contains("If pc fails or is drained, app is down until the node is back."), "{audit}");
}

#[test]
fn a_comparison_says_what_becomes_of_the_faults_of_a_dump() {
    for (dump, expected) in
        [("closed-port.json", "Down from the start"), ("crash-loop.json", "tasks that fail or wait")]
    {
        let output = run(
            Path::new("tests/testdata/doctor/dumps"),
            &["run", dump, "--also", "kubernetes", "--details"],
        )
        .stdout;
        assert!(output.split_whitespace().collect::<Vec<_>>().join(" ").contains(expected), "{output}");
    }
}

#[test]
fn the_end_of_the_root_certificate_is_announced() {
    let (mut dump, engine) = dump(&started("name: a\ncluster: { managers: 1 }\n").0);
    let day = std::time::Duration::from_secs(24 * 60 * 60);
    for (days_left, verdict) in [(31, "fine"), (29, "warning"), (0, "problem")] {
        dump.taken_at = engine.root_expiry.map(|end| end - day * days_left);
        assert_eq!(Checkup::of_dump(&dump, &engine, Meter::SILENT).to_json()["verdict"], verdict);
    }
}

#[test]
fn the_manual_has_all_diagnoses() {
    let page = include_str!("../../docs/appendix/diagnoses.md");
    let introduction = page.split("\n## ").next().unwrap_or_default();
    expect_file!["../../docs/appendix/diagnoses.md"]
        .assert_eq(&format!("{introduction}{}", plans::doctor::page()));
}

#[test]
fn a_later_question_about_a_dump_keeps_its_diagnoses() {
    let arguments = ["why", "node-down.json", "shop_cache", "--until", "60s"];
    let output = run(Path::new("tests/testdata/doctor/dumps"), &arguments).stdout;
    assert!(output.contains("At the moment of the dump: shop_cache runs on"), "{output}");
}

#[test]
fn an_image_that_docker_keeps_does_not_go_back() {
    for (resolve, goes_back) in [("always", true), ("never", false)] {
        let arguments =
            ["plan", "-c", "by-hand-stack.yml", "--cluster", "by-hand.json", "--resolve-image", resolve];
        let output = run(Path::new("tests/testdata/doctor/dumps"), &arguments).stdout;
        assert_eq!(output.contains("to the older shop/app:1.0"), goes_back, "{output}");
    }
}

#[test]
fn start_first_does_no_harm_while_no_old_task_runs() {
    let arguments = "plan -c orders.yml --stack orders --cluster two-postgres.json --fail-on new";
    let ran = run(Path::new("tests/testdata/doctor/dumps"), &arguments.split(' ').collect::<Vec<_>>());
    assert!(ran.code == 0 && ran.stdout.contains("As before, data is at risk"), "{}", ran.stdout);
}

#[test]
fn scaling_back_ends_the_rejections_in_a_full_subnet() {
    let arguments = ["plan", "-c", "subnet-just-full-back.yml", "--cluster", "subnet-just-full.json"];
    let ran = run(Path::new("tests/testdata/doctor"), &arguments);
    assert!(ran.code == 0 && ran.stdout.contains("This deployment repairs it."), "{}", ran.stdout);
}

#[test]
fn going_back_to_the_previous_spec_is_marked_as_assumed() {
    let arguments = "plan -c upgrade-goes-on-back.yml --cluster upgrade-goes-on.json --format json";
    let ran = run(Path::new("tests/testdata/doctor/dumps"), &arguments.split(' ').collect::<Vec<_>>());
    let plan: Value = serde_json::from_str(&ran.stdout).expect("JSON");
    assert!(plan["broken_now"][0]["repaired"] == true && plan["broken_now"][0]["assumed"] == true, "{plan}");
}
