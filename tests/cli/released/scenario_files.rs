//! Scenario files of format 1, as the first release read them: each is read and does what it expects, except for
//! the corrections in `corrected.txt`.
use std::fs;
use std::path::Path;

use scenarios::runner::{self, NoRunObserver, RunOptions, Verdict};
use scenarios::{Scenario, ScenarioOptions};
use sim_core::model::setup::Ties;
use test_each_file::test_each_path;

use super::corrected::assert_listed;

test_each_path! { in "./tests/compat/format-1/run" as run => does_what_it_expects }
// These use every key, and describe no cluster that makes sense.
test_each_path! { in "./tests/compat/format-1/read" as read => is_read }

fn parsed(file: &Path) -> Scenario {
    let bytes = fs::read(file).expect("the file can be read");
    let scenario = Scenario::parse_bytes(&bytes, &file.to_string_lossy(), &ScenarioOptions::default());
    scenario.unwrap_or_else(|errors| panic!("{errors}"))
}

fn is_read(file: &Path) {
    assert!(!parsed(file).setup.hosts.is_empty());
}

fn does_what_it_expects(file: &Path) {
    // The upgrade step for a file whose expectations name hosts.
    let mut scenario = parsed(file);
    if !fs::read_to_string(file).is_ok_and(|text| text.contains("ties: ")) {
        scenario.setup.settings.ties = Ties::ById;
    }
    let outcome = runner::run(&scenario, RunOptions::default(), &mut NoRunObserver);
    let path = file.to_string_lossy().replace('\\', "/");
    let (_, name) = path.rsplit_once("tests/compat/").expect("the file is in this package");
    let failed = || outcome.judgements.iter().filter(|judgement| judgement.verdict == Verdict::Failed);
    let changes = failed().map(|failed| format!("{name}:{}", failed.at.line)).collect();
    let details: String = failed()
        .map(|failed| format!("{}: {}: {}\n", failed.at.line, failed.expected, failed.seen))
        .collect();
    assert_listed(name, &changes, &details);
}
