//! The key `extends`: a scenario with bases runs like the one file that a reader would merge by hand.
use std::collections::BTreeMap;

use scenarios::entries::WrittenEntry;
use scenarios::runner::{self, NoRunObserver, RunOptions, RunOutcome};
use scenarios::{Scenario, ScenarioOptions};
use stacks::{Client, FileError};

const BASE: &str = "\
name: base
about: Only the base says this.
params: { replicas: 2 }
cluster: { managers: 1, workers: [w1, w2], settings: { heartbeat: 2s, history: 1 } }
timeline:
  - { at: 0s, docker: 'service create --name web --replicas ${replicas} nginx' }
  - { at: 20s, fault: { crash: w1 } }
  - { at: +20s, fault: { restart: w1 } }
expect:
  - { at: 9s, service: web, running: '${replicas}' }
";

/// Reads the first of some files in the folder `/suite`.
fn read(files: &[(&str, &str)]) -> Result<Scenario, String> {
    let texts: BTreeMap<String, &str> =
        files.iter().map(|(name, text)| (format!("/suite/{name}"), *text)).collect();
    let read = |path: &str| texts.get(path).map(|text| text.as_bytes().to_vec()).ok_or(FileError::NotFound);
    let (name, text) = files[0];
    let root = Client { folder: "/suite".to_owned(), variables: BTreeMap::new(), files: &read };
    let client = Client { folder: root.folder_of(name), ..root.clone() };
    Scenario::parse_beside(text, name, &ScenarioOptions::default(), &client)
        .map_err(|errors| errors.to_string())
}

fn run(scenario: &Scenario) -> RunOutcome {
    runner::run(scenario, RunOptions::default(), &mut NoRunObserver)
}

fn error(files: &[(&str, &str)]) -> String {
    read(files).expect_err("the files are refused")
}

#[test]
fn mappings_merge_timelines_interleave_and_expectations_add_up() {
    let own = "\
extends: base.yaml
params: { replicas: 4 }
cluster: { workers: [w1, w2, w3], settings: { history: 3 } }
timeline:
  - { at: 10s, docker: service scale web=5 }
  - { at: +10s, fault: { crash: w2 } }
expect:
  - { at: 60s, service: web, running: 5 }
";
    let by_hand = "\
name: own
cluster: { managers: 1, workers: [w1, w2, w3], settings: { heartbeat: 2s, history: 3 } }
timeline:
  - { at: 0s, docker: service create --name web --replicas 4 nginx }
  - { at: 10s, docker: service scale web=5 }
  - { at: 20s, fault: { crash: w1 } }
  - { at: 20s, fault: { crash: w2 } }
  - { at: 40s, fault: { restart: w1 } }
until: 90s
";
    let scenario = read(&[("own.yaml", own), ("base.yaml", BASE)]).unwrap();
    assert_eq!((scenario.name.as_str(), scenario.about.as_str()), ("own", ""));

    let outcome = run(&scenario);
    let places: Vec<_> =
        outcome.judgements.iter().map(|judgement| (judgement.at.file.as_str(), judgement.at.line)).collect();
    assert_eq!(places, [("base.yaml", 10), ("own.yaml", 8)]);
    assert!(outcome.passed());

    let flat = scenario.flat_text().expect("it has a base");
    for text in [by_hand, &flat] {
        let single = read(&[("single.yaml", text)]).unwrap();
        assert_eq!(run(&single).simulation.trace_hash(), outcome.simulation.trace_hash(), "{text}");
    }

    let lines: Vec<String> = WrittenEntry::all(own, &scenario).iter().map(WrittenEntry::line_label).collect();
    assert_eq!(lines, ["6 (base.yaml)", "5", "7 (base.yaml)", "6", "8 (base.yaml)"]);
}

#[test]
fn paths_begin_at_the_file_that_has_them() {
    let files = [
        (
            "tests/own.yaml",
            "extends: ../common/middle.yaml\ntimeline: [{ at: 1s, docker: stack deploy -c stack.yml own }]",
        ),
        ("tests/stack.yml", "services: { near: { image: nginx } }"),
        (
            "common/middle.yaml",
            "extends: ./lowest/base.yaml\nfiles: { lowest/stack.yml: 'services: { far: { image: nginx } }' }",
        ),
        (
            "common/lowest/base.yaml",
            "cluster: { managers: 1 }\ntimeline: [{ at: 0s, docker: stack deploy -c stack.yml base }]",
        ),
    ];
    let scenario = read(&files).unwrap();
    let flat = scenario.flat_text().expect("it has bases");

    for scenario in [scenario, read(&[("tests/flat.yaml", &flat), files[1]]).unwrap()] {
        let outcome = run(&scenario);
        let services: Vec<&str> =
            outcome.recording.census.services().map(|(_, service)| service.name.as_str()).collect();
        assert_eq!(services, ["base_far", "own_near"]);
    }
}

#[test]
fn an_error_names_the_file_that_has_the_line() {
    let own = "extends: base.yaml\ncluster: { workers: [w2] }\ntimeline:\n  - { at: 1s, fault: { crash: w3 } }\nuntil: 1m\n";
    let errors = error(&[("own.yaml", own), ("base.yaml", BASE)]);
    let lines: Vec<&str> =
        errors.lines().filter(|line| line.contains(".yaml:") || line.contains(" = in ")).collect();
    assert_eq!(
        lines,
        [
            "own.yaml:4:31: unknown host or zone `w3`",
            "   = in /timeline/0/fault/crash",
            "base.yaml:7:32: unknown host or zone `w1`",
            "   = in /timeline/1/fault/crash",
            "base.yaml:8:35: unknown host or zone `w1`",
            "   = in /timeline/2/fault/restart",
        ]
    );
    assert!(errors.contains(" 7 |   - { at: 20s, fault: { crash: w1 } }"), "{errors}");
}

#[test]
fn what_was_not_tested_names_its_file_too() {
    let own = "extends: base.yaml\ntimeline:\n  - { at: 30s, fault: { restart: w1 } }\n";
    let outcome = run(&read(&[("own.yaml", own), ("base.yaml", BASE)]).unwrap());
    let places: Vec<_> = outcome.untested().iter().map(|entry| (entry.file.as_str(), entry.line)).collect();
    assert_eq!(places, [("base.yaml", 8)]);
}

#[test]
fn a_base_as_windows_saves_it_gives_the_same_run() {
    let saved = format!("\u{feff}{}", BASE.trim_end().replace('\n', "\r\n"));
    let [clean, saved] =
        [BASE, &saved].map(|base| read(&[("own.yaml", "extends: base.yaml"), ("base.yaml", base)]).unwrap());
    assert_eq!(saved.expectations[0].at.line, 10);
    assert_eq!(run(&saved).simulation.trace_hash(), run(&clean).simulation.trace_hash());
}

#[test]
fn wrong_bases_are_refused_at_the_key() {
    let first_line = |files: &[(&str, &str)]| error(files).lines().next().unwrap_or_default().to_owned();
    let own = ("a.yaml", "extends: b.yaml");
    assert_eq!(first_line(&[own]), "a.yaml:1:10: cannot read b.yaml: there is no such file");
    assert_eq!(
        first_line(&[("a.yaml", "extends: [b.yaml]")]),
        "a.yaml:1:10: expected the path of one scenario"
    );
    assert_eq!(first_line(&[own, ("b.yaml", "just words")]), "a.yaml:1:10: b.yaml is not a scenario");
    assert_eq!(
        first_line(&[own, ("b.yaml", "services: {}")]),
        "b.yaml:1:1: this is a Compose file, not a scenario"
    );
    assert_eq!(
        first_line(&[own, ("b.yaml", "extends: sub/../a.yaml")]),
        "b.yaml:1:10: the bases form a cycle: a.yaml extends b.yaml, which extends a.yaml"
    );

    let chain: Vec<(String, String)> =
        (0..20).map(|n| (format!("{n}.yaml"), format!("extends: {}.yaml", n + 1))).collect();
    let chain: Vec<(&str, &str)> = chain.iter().map(|(name, text)| (name.as_str(), text.as_str())).collect();
    assert!(
        first_line(&chain).starts_with("16.yaml:1:10: the maximum number of bases"),
        "{}",
        first_line(&chain)
    );

    let half = format!("# {}\n", "x".repeat(scenarios::BYTES_MAX / 2));
    let large =
        first_line(&[("a.yaml", &format!("extends: b.yaml\n{half}")), ("b.yaml", &format!("{BASE}{half}"))]);
    assert!(large.starts_with("a.yaml:1:10: the maximum size of a scenario"), "{large}");
}
