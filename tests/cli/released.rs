//! What the release fb6fe456 has written, opened by today's program.
use std::fs;
use std::path::{Path, PathBuf};

use crate::common::{files, folder, run};

fn released(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/compat/fb6fe456").join(name)
}

#[test]
fn its_library_passes_with_its_pinned_hashes() {
    let ran = run(&released(""), &["test", "library"]);
    assert_eq!(ran.code, 0, "{}{}", ran.stdout, ran.stderr);
    assert!(ran.stdout.contains("82 passed"), "{}", ran.stdout);
}

#[test]
fn a_sweep_that_it_planned_and_began_ends_with_its_results() {
    let folder = folder("released-sweep");
    for name in files(&released("sweep")) {
        fs::copy(released("sweep").join(&name), folder.join(name)).expect("it can be copied");
    }
    let shard = run(&folder, &["sweep", "--shard", "shard-0001.json"]);
    assert_eq!(shard.code, 0, "{}", shard.stderr);
    // With the shorter heartbeat, the node is Down earlier than the scenario expects.
    let merged = run(&folder, &["sweep", "--merge", "."]);
    assert_eq!(merged.code, 1, "{}", merged.stderr);
    let read = |file: PathBuf| fs::read_to_string(file).expect("it is there");
    assert_eq!(read(folder.join("runs.csv")), read(released("sweep-runs.csv")));
}
