//! Scenario files of format 1, as the first release read them: each is read and does what it expects.
use std::fs;
use std::path::Path;

use scenarios::runner::{self, NoRunObserver, RunOptions, Verdict};
use scenarios::{Scenario, ScenarioOptions};
use test_each_file::test_each_path;

test_each_path! { in "./tests/compat/format-1/run" as run => does_what_it_expects }
// These use every key, and describe no cluster that makes sense.
test_each_path! { in "./tests/compat/format-1/read" as read => is_read }

/// Files that expect a result which has been corrected since, each with the reason. They must still be read and run, and
/// each must still differ, so that the list stays true.
const CORRECTED: [(&str, &str); 3] = [
    (
        "one-node-swarm",
        "`network ls` also lists the networks of the engine, and `info` begins with lines about the engine",
    ),
    ("join-blocked-2377", "nodes cannot be promoted if the only manager advertises an unreachable address"),
    ("unhealthy-replaced", "`service ps --no-trunc` shows images with their digests"),
];

fn parsed(file: &Path) -> Scenario {
    let bytes = fs::read(file).expect("the file can be read");
    let scenario = Scenario::parse_bytes(&bytes, &file.to_string_lossy(), &ScenarioOptions::default());
    scenario.unwrap_or_else(|errors| panic!("{errors}"))
}

fn is_read(file: &Path) {
    assert!(!parsed(file).setup.hosts.is_empty());
}

fn does_what_it_expects(file: &Path) {
    let outcome = runner::run(&parsed(file), RunOptions::default(), &mut NoRunObserver);
    let failed = outcome.judgements.iter().filter(|one| one.verdict == Verdict::Failed);
    let failed: Vec<String> =
        failed.map(|one| format!("{}: {}: {}", one.at.line, one.expected, one.seen)).collect();
    let name = file.file_stem().and_then(|name| name.to_str()).expect("the files have names");
    match CORRECTED.iter().find(|(corrected, _)| *corrected == name) {
        Some((_, reason)) => assert!(!failed.is_empty(), "nothing differs any more, although {reason}"),
        None => assert!(failed.is_empty(), "{}", failed.join("\n")),
    }
}
