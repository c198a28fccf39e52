//! Docker's flags for updates, rollbacks, restarts and modes in whole clusters, and docker's output meanwhile.
use std::fmt::Write as _;
use std::fs;
use std::path::Path;

use expect_test::expect_file;
use scenarios::runner::{NoRunObserver, RunOptions, RunOutcome, Verdict, run};
use scenarios::{Scenario, ScenarioOptions};
use sim_core::model::Fact;
use sim_core::record::Keep;
use test_each_file::test_each_path;

fn played(file: &Path, seed: Option<u64>) -> RunOutcome {
    let text = fs::read_to_string(file).expect("scenarios are text");
    let options = ScenarioOptions { seed, ..ScenarioOptions::default() };
    let name = file.display().to_string();
    let scenario = Scenario::parse(&text, &name, &options).unwrap_or_else(|errors| panic!("{errors}"));
    run(&scenario, RunOptions { keep: Keep::Facts, check: true, ..RunOptions::default() }, &mut NoRunObserver)
}

test_each_path! { for ["yaml"] in "./scenarios/testdata/updates" => goes_as_in_docker }

fn goes_as_in_docker([file]: [&Path; 1]) {
    for seed in 0..3 {
        let outcome = played(file, Some(seed));
        let failed = outcome.judgements.iter().filter(|judgement| judgement.verdict != Verdict::Passed);
        let failed: Vec<String> = failed
            .map(|judgement| format!("{}: {}: {}", judgement.at.line, judgement.expected, judgement.seen))
            .collect();
        assert!(failed.is_empty(), "seed {seed}:\n{}", failed.join("\n"));
        assert_eq!(outcome.simulation.violations(), []);
    }
}

#[test]
fn docker_prints_how_far_an_update_is() {
    let outcome = played(&Path::new(env!("CARGO_MANIFEST_DIR")).join("testdata/updates/tables.yaml"), None);
    let (mut text, mut lines) = (String::new(), Vec::new());
    for record in &outcome.recording.facts {
        if let Fact::Command { line, .. } = &record.fact {
            lines.push(line.clone());
        }
        if let Fact::Answer { command, stdout, .. } = &record.fact
            && let line = &lines[command.0 as usize]
            && !line.contains("--detach")
        {
            // Trailing padding of columns is removed.
            let printed: Vec<&str> = stdout.lines().map(str::trim_end).collect();
            writeln!(text, "{} $ docker {line}\n{}", record.time, printed.join("\n"))
                .expect("a text takes everything");
        }
    }
    expect_file!["../testdata/updates/tables.txt"].assert_eq(&text);
}
