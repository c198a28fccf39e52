//! Problems that users of Swarm have reported in public, each as a scenario that ends as its thread does.
use std::path::Path;

use crate::common::run;

#[test]
fn scenarios_end_as_reported() {
    effort::check_files("tests/testdata/reports", ["yaml"], |[file]| ends_as_reported(file));
}

fn ends_as_reported(file: &Path) {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let output = run(root, &["run", &file.to_string_lossy(), "--check", "--no-advice"]);
    assert_eq!(output.code, 0, "{}{}", output.stdout, output.stderr);
    assert!(output.stdout.contains(" hold"), "it expects nothing:\n{}", output.stdout);
}
