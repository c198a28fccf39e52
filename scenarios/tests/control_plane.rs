//! Cases of the control plane as scenarios: managers that come and go, and docker's output meanwhile.
use std::fs;
use std::path::Path;

use scenarios::runner::{self, NoRunObserver, RunOptions, Verdict};
use scenarios::{Scenario, ScenarioOptions};
use test_each_file::test_each_path;

const SEEDS: u64 = 5;

/// The failed expectations and violated invariants with a seed.
fn failures(text: &str, name: &str, seed: u64) -> Vec<String> {
    let options = ScenarioOptions { seed: Some(seed), ..ScenarioOptions::default() };
    let scenario = Scenario::parse(text, name, &options).unwrap_or_else(|errors| panic!("{errors}"));
    let outcome =
        runner::run(&scenario, RunOptions { check: true, ..RunOptions::default() }, &mut NoRunObserver);
    let failed = outcome.judgements.iter().filter(|judgement| judgement.verdict != Verdict::Passed);
    let failed = failed.map(|judgement| {
        format!("{name}:{} seed {seed}: {}: {}", judgement.at.line, judgement.expected, judgement.seen)
    });
    let violated =
        outcome.simulation.violations().iter().map(|violation| format!("{name} seed {seed}: {violation:?}"));
    failed.chain(violated).collect()
}

test_each_path! { in "./scenarios/testdata/control" => goes_as_expected }

fn goes_as_expected(file: &Path) {
    let text = fs::read_to_string(file).expect("the file can be read");
    let name = file.file_stem().and_then(|name| name.to_str()).expect("names are text");
    let failed: Vec<String> = effort::rows(0..SEEDS).flat_map(|seed| failures(&text, name, seed)).collect();
    assert!(failed.is_empty(), "{}", failed.join("\n"));
}
